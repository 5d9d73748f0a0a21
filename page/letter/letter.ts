// SPDX-License-Identifier: GPL-3.0-or-later
//
// Script of letter.html, where a person reads a joint letter and encrypts their name for it. The C
// code validates the letter and the name (letter.c). The page keeps no copy and gives no receipt,
// because either would be evidence.

import { part, textOf } from "../common/basics";
import { copy, handOn, save } from "../common/hand_on";
import { whenIdle } from "../common/idle";
import { _, digits, languages, offerLanguages, translate } from "../common/language";
import { seal } from "../common/seal";
import { eraseField, field, showSection } from "../common/sections";
import { ask, askBytes, start } from "../common/wasm";

/** What the C found in the letter. */
let letter: Map<string, string> = new Map();
/** What is wrong with what was typed, as the C calls it; "": nothing. */
let wrong = "";

// ---- the letter ----

/** Voice, letter and signatures, a line for each: `safelight letter make` wrote them. */
function readLetter() {
    try {
        const files = (part("given").textContent || "").trim().split(/\r?\n/).slice(0, 18)
            .map((line) => Uint8Array.from(atob(line), (c) => c.charCodeAt(0)));
        return new Map(ask("page_read_letter", new Map(files.entries())));
    } catch { // no base 64
        return new Map([["wrong", "altered"]]);
    }
}

// ---- screens ----

/** What the script says, in the language of the moment. */
function say() {
    const complaints: Record<string, string> = {
        "no-name": _("Write your name first."),
        "no-reach":
          _("Write how we can reach you. We publish your name only if we can ask you to confirm."),
        "long": _("What you typed is too long. Make it shorter."),
        "sign": _("A character that you typed cannot be published. Use letters and digits."),
        "failed": _("This page has failed. Close it, open it again, and try once more."),
    };
    const names = digits(letter.get("names") || 0);
    part("short").textContent =
        _("This letter will be published only with %s names or more.").replace("%s", names);
    part("only").textContent =
        _("Your name will be published only if at least %s people have signed.")
            .replace("%s", names);
    part("wrong").textContent = complaints[wrong] || "";
}

function forgetTyped() {
    ["name", "reach"].forEach(eraseField);
}

/** The encrypted text shows that somebody has signed here. */
function forgetAll() {
    forgetTyped();
    field("letters").value = "";
    part("send").onclick = part("save").onclick = null;
    wrong = "";
    say();
    showSection("read");
}

// ---- signing ----

/** Whoever collects saves many into one folder: no two are called alike. */
function fileName() {
    return `notes-${crypto.getRandomValues(new Uint32Array(1))[0]}.txt`;
}

function handOver(letters: string) {
    const name = fileName();
    handOn(part("send"), { text: letters });
    field("letters").value = letters;
    part("copy").className = part("send").hidden ? "main" : "";
    part("save").className = "";
    part("copy").textContent = _("Copy");
    part("saved").hidden = true;
    part("saved-as").textContent = name;
    part("save").onclick = () => {
        save(letters, name);
        part("saved").hidden = false;
    };
    showSection("locked");
}

async function* once(plain: Uint8Array) {
    yield plain;
}

async function encryptInput() {
    // The browser composes accents: the tables that the C has for it would treble the page.
    const typed = ["name", "reach"].map((id) =>
        new TextEncoder().encode(field(id).value.normalize("NFC").replace(/\s+/g, " ")));
    const result = new Map(askBytes("page_encode_signer", new Map(typed.entries())));
    const said = (what: string) => textOf(result.get(what) || new Uint8Array());
    const plain = result.get("plain");
    wrong = said("wrong");
    if (result.has("field"))
        field(said("field")).focus();
    field("lock").disabled = true; // a second tap would seal it twice
    try {
        if (plain !== undefined) {
            handOver(await (await seal(letter.get("recipient") || "", once(plain), true)).text());
            forgetTyped();
        }
    } catch {
        wrong = "failed";
    }
    for (const bytes of [...typed, plain])
        bytes?.fill(0);
    field("lock").disabled = false;
    say();
}

// ---- the page ----

function listen() {
    part("lock").onclick = encryptInput;
    part("copy").onclick = () => {
        if (copy("letters"))
            part("copy").textContent = _("Copied");
    };
    document.addEventListener("click", (event) => {
        const pressed = (event.target as Element).closest("[data-go]");
        if (pressed !== null && !part("locked").hidden)
            forgetAll();
        else if (pressed !== null)
            showSection((pressed as HTMLElement).dataset.go || "");
    });
    // Enter signs nothing: it goes on to what comes next.
    part("sign").onkeydown = (event) => {
        const id = (event.target as Element).id;
        if (event.key !== "Enter" || event.isComposing || !["name", "reach"].includes(id))
            return;
        event.preventDefault();
        part(id === "name" ? "reach" : "lock").focus();
    };
    window.addEventListener("pagehide", forgetAll);
    whenIdle(forgetTyped);
}

async function begin() {
    await start();
    crypto.getRandomValues(new Uint8Array(1)); // Without it, the page keeps its first sentence.
    // Many readers of Persian have a phone in English, with Persian as its second language.
    translate(navigator.languages.some((name) => /^fa\b/.test(name)) ? "fa" : undefined);
    letter = readLetter();
    part("bare").hidden = true;
    part("page").hidden = false;
    part("hosted").hidden = !location.protocol.startsWith("http");
    if (letter.has("wrong")) {
        for (const id of ["read", "sign", "locked"])
            part(id).remove();
        offerLanguages(() => {}, "fa");
        return showSection("altered");
    }
    offerLanguages(say, "fa");
    // Its last line is for programs: the page says it in words.
    part("text").textContent =
        (letter.get("letter") || "").split("\n").slice(0, -2).join("\n").trimEnd();
    say();
    listen();
    showSection("read");
}

// The tests use these through the browser's debugging protocol.
Object.assign(globalThis, { languages, part, showSection });

begin();
