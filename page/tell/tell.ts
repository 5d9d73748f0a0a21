// SPDX-License-Identifier: GPL-3.0-or-later
//
// The script of tell.html, on which a witness describes what happened. The testimony is encrypted
// to the people who gave the witness the page. The page asks one question and has no required
// fields. Nothing remains in it once the testimony is encrypted or the page is closed.

import { part } from "../common/basics";
import { copy, handOn, save } from "../common/hand_on";
import { _, languages, offerLanguages, translate } from "../common/language";
import { piecesOf } from "../common/long_work";
import { isRecipient, seal } from "../common/seal";
import { eraseField, field, showSection } from "../common/sections";
import { memoryBytes, start } from "../common/wasm";

const BYTES_MAX = 2 ** 30; // a browser has to hold all of it, encrypted
const FILES_MAX = 200; // whoever takes them in has room for some more
const MESSAGE_MAX = 4096; // letters: messengers cut a longer message in two
const BLOCK = 512; // of a tar
const NAME = "notes.txt"; // Chrome reports a saved .age to Google, but no .txt
// Chrome shares only listed types, and 50 MiB at most. ASCII armor is text, and a third larger.
const SHARED_MAX = 50 * 2 ** 20;
const ARMORED_MAX = SHARED_MAX * 3 / 4;
/** By media type, for a file whose name has no extension. */
const EXTENSIONS: Record<string, string> =
    { jpeg: "jpg", mpeg: "mp3", plain: "txt", quicktime: "mov", "x-m4a": "m4a" };

let files: File[] = [];
/** The name of the one that is being read; "": none is. */
let reading = "";
/** Says again in another language what the script has said. */
let complaint = () => "";

function encoded(text: string) {
    return new TextEncoder().encode(text);
}

// ---- what is encrypted: a tar, which every system opens ----

/** It has no owner and no time, and never the file's original name. */
function tarHeader(name: string, bytes: number) {
    const head = new Uint8Array(BLOCK);
    const octal = (number: number, count: number) =>
        number.toString(8).padStart(count, "0") + "\0";
    const fields = [
        [0, name], [100, octal(0o600, 7)], [108, octal(0, 7)], [116, octal(0, 7)],
        [124, octal(bytes, 11)], [136, octal(0, 11)], [148, " ".repeat(8)], [156, "0"],
        [257, "ustar\x0000"],
    ];
    for (const [at, text] of fields)
        head.set(encoded(String(text)), Number(at));
    head.set(encoded(octal(head.reduce((sum, byte) => sum + byte, 0), 6)), 148);
    return head;
}

function tarPadding(bytes: number) {
    return new Uint8Array((BLOCK - bytes % BLOCK) % BLOCK);
}

function extensionOf(file: File) {
    const [, named] = /\.([a-z0-9]{1,5})$/i.exec(file.name) || [];
    const [, kind] = /^\w+\/([\w-]+)/.exec(file.type) || [];
    return named ? named.toLowerCase()
        : EXTENSIONS[kind] || (/^\w{1,5}$/.test(kind) ? kind : "bin");
}

/** @param progress receives the part that was read, from 0 to 1 */
async function* tarOf(text: Uint8Array, more: File[], progress: (fraction: number) => void) {
    const all = more.reduce((sum, file) => sum + file.size, 1);
    let done = 0;
    reading = "";
    yield tarHeader("text.txt", text.length);
    yield text;
    yield tarPadding(text.length);
    for (const [i, file] of more.entries()) {
        reading = file.name;
        if (file.size === 0) // so is one that went away
            throw new Error("nothing is in it");
        yield tarHeader(`${i + 1}.${extensionOf(file)}`, file.size);
        for await (const piece of piecesOf(file)) {
            yield piece;
            done += piece.length;
            progress(done / all);
        }
        yield tarPadding(file.size);
    }
    yield new Uint8Array(2 * BLOCK);
}

/** Whom it is for: `safelight testimony page` wrote it into the page. */
function recipient() {
    return part("recipient").textContent || "";
}

// ---- screens ----

/** @param sentence in the language of the moment */
function complain(sentence: () => string) {
    complaint = sentence;
    (document.querySelector(".wrong") as HTMLElement).textContent = sentence();
}

function listFiles() {
    part("re-encoded").hidden = !files.some((file) => file.type.startsWith("video/"));
    part("files").replaceChildren(...files.map((file) => {
        const line = document.createElement("li"), remove = document.createElement("button");
        const name = document.createElement("bdi");
        name.textContent = file.name;
        remove.textContent = _("Remove");
        remove.className = "link";
        remove.onclick = () => setFiles(files.filter((one) => one !== file));
        line.append(name, remove);
        return line;
    }));
}

function setFiles(all: File[]) {
    files = all;
    complain(() => "");
    listFiles();
}

function forget() {
    eraseField("told");
    setFiles([]);
}

/**
 * A short text becomes a message, all else a file.
 * @param added whether there were files
 */
async function handOver(encrypted: Blob, added: boolean, armored: boolean) {
    const letters = encrypted.size <= MESSAGE_MAX ? await encrypted.text() : "";
    const file = new File([encrypted], NAME, { type: "text/plain" });
    handOn(part("send"), letters ? { text: letters } : { files: [file] },
        !armored || encrypted.size > SHARED_MAX);
    field("letters").value = letters;
    part("pasted").hidden = letters === "";
    const first = !part("send").hidden ? "send" : letters ? "copy" : "save";
    for (const id of ["copy", "save"])
        part(id).className = id === first ? "main" : "";
    part("added").hidden = !added;
    part("copy").textContent = _("Copy");
    part("saved").hidden = true;
    part("save").onclick = () => {
        save(encrypted, NAME);
        part("saved").hidden = false;
    };
    showSection("locked");
}

async function encryptInput() {
    const text = encoded(field("told").value), added = files.length > 0;
    const bytes = files.reduce((sum, one) => sum + one.size, 0), armored = bytes <= ARMORED_MAX;
    if (text.length === 0 && !added)
        return complain(() => _("There is nothing to send yet. Write something, or add a file."));
    if (files.length > FILES_MAX || bytes > BYTES_MAX)
        return complain(() =>
            _("These files are too large, or too many. Remove some, and send them later."));
    showSection("locking");
    try {
        const bar = part("bar") as HTMLProgressElement;
        const tar = tarOf(text, files, (read) => { bar.value = read; });
        const encrypted = await seal(recipient(), tar, armored);
        await handOver(encrypted, added, armored);
        forget();
    } catch {
        showSection("tell");
        complain(() => reading === ""
            ? _("This page has failed. Close it, open it again, and try once more.")
            : _("This file cannot be read, or is too large. Remove it, and try again:") + " " +
                reading);
    }
}

// ---- the page ----

function listen() {
    const input = part("add") as HTMLInputElement;
    input.onchange = () => {
        setFiles([...files, ...input.files || []]);
        input.value = ""; // the same file may be chosen again
    };
    part("lock").onclick = encryptInput;
    part("copy").onclick = () => {
        if (copy("letters"))
            part("copy").textContent = _("Copied");
    };
    document.addEventListener("click", (event) => {
        const pressed = (event.target as Element).closest("[data-go]");
        if (pressed !== null)
            showSection((pressed as HTMLElement).dataset.go || "");
    });
    document.addEventListener("dragover", (event) => event.preventDefault());
    document.addEventListener("drop", (event) => {
        event.preventDefault();
        if (event.dataTransfer !== null && !part("tell").hidden)
            setFiles([...files, ...event.dataTransfer.files]);
    });
    window.addEventListener("pagehide", forget);
}

async function begin() {
    await start();
    crypto.getRandomValues(new Uint8Array(1)); // Without it, the page keeps its first sentence.
    // Many readers of Persian have a phone in English, with Persian as its second language.
    translate(navigator.languages.some((name) => /^fa\b/.test(name)) ? "fa" : undefined);
    offerLanguages(() => {
        listFiles();
        complain(complaint);
    }, "fa");
    part("bare").hidden = true;
    part("page").hidden = false;
    part("hosted").hidden = !location.protocol.startsWith("http");
    if (!isRecipient(recipient())) {
        part("page").textContent =
            _("Do not use this page. It was altered or is incomplete. Ask for a new copy.");
        return;
    }
    listen();
    showSection("safe");
}

// The tests use these through the browser's debugging protocol.
Object.assign(globalThis, { languages, memoryBytes, part, showSection });

begin();
