// SPDX-License-Identifier: GPL-3.0-or-later
//
// Screen handling for safelight.html: one screen at a time, each with one question. A task
// (journeys.js) is a function that awaits the user's answers. Returning to the start abandons it.

import { part } from "../common/basics";
import { copy, save } from "../common/hand_on";
import { _, digits, offerLanguages, translate } from "../common/language";
import { ask, start } from "../common/wasm";

/** By the name on its button. */
export const journeys: Map<string, () => Promise<void>> = new Map();

export const FILE_MAX = 1 << 21;

/** What fills the screen that is shown, in the language of the moment. */
let fill = () => {};
let shownAt = 0;
export let run = 0; // the journey that is on its way
let owner = ""; // whose key is open, as it appears in file names

// ---- words ----

/** A sentence of the table in the page. */
export function said(code: string) {
    return part("say-" + code).textContent || "";
}

/** Digits of any keyboard as ASCII's. */
export function plainDigits(typed: string) {
    return typed.replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) =>
        String(digit.charCodeAt(0) & 15));
}

/**
 * Put a sentence there, with what stands for its %s kept apart: a name may be written from another
 * side.
 */
export function put(id: string, sentence: string, ...values: string[]) {
    const place = part(id);
    let next = 0;
    place.textContent = "";
    for (const piece of sentence.split(/(%(?:\d\$)?s)/)) {
        const found = /^%(?:(\d)\$)?s$/.exec(piece);
        if (found === null)
            place.append(piece);
        else
            place.append(bdi(values[found[1] ? Number(found[1]) - 1 : next++]));
    }
}

export function bdi(text: string) {
    const element = document.createElement("bdi");
    element.dir = "auto";
    element.textContent = text;
    return element;
}

// ---- screens ----

function here() {
    const section = document.querySelector("section:not([hidden])");
    if (section === null)
        throw new Error("no screen");
    return section;
}

function allow(ticked: boolean) {
    const yes = here().querySelector("[data-answer=yes]");
    if (yes !== null && here().querySelector(".tick") !== null)
        (yes as HTMLButtonElement).disabled = !ticked;
}

export function show(id: string, filled?: () => void) {
    for (const section of document.querySelectorAll("section"))
        section.hidden = section.id !== id;
    part("again").hidden = id === "start";
    for (const box of here().querySelectorAll("input[type=checkbox]"))
        (box as HTMLInputElement).checked = false;
    allow(false);
    complain("");
    fill = filled || (() => {});
    fill();
    const heading = here().querySelector("h1") as HTMLElement;
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
    window.scrollTo(0, 0);
    shownAt = performance.now();
}

/**
 * Say what is wrong on this screen, and the way out.
 * @param where a number that stands in the sentence
 */
export function complain(code: string, where?: string) {
    const place = here().querySelector(".wrong") as HTMLElement | null;
    if (place === null)
        return;
    place.dataset.code = code;
    place.dataset.where = where || "";
    place.textContent = code === "" ? "" : said(code).replace("%s", digits(where || 0));
}

// ---- waiting for people ----

/** Let the C do something with texts and files; what it finds, by name. */
export async function attempt(call: string, ...files: (string | Uint8Array)[]): Promise<Map<string, string>> {
    const mine = run;
    part("busy").hidden = false;
    await new Promise((done) => setTimeout(done, 50)); // the word is to be seen before all stands
    if (mine !== run)
        return new Promise(() => {});
    try {
        return new Map(ask(call, new Map(files.map((what, place) =>
            [place, typeof what === "string" ? new TextEncoder().encode(what) : what]))));
    } catch (broken) {
        return new Map([["wrong", "failed"]]);
    } finally {
        part("busy").hidden = true;
        shownAt = performance.now(); // what was clicked meanwhile was meant for nothing
    }
}

/** Wait until the form of this screen was sent and `tried` found nothing wrong. */
export function unlessWrong(tried: () => Promise<Map<string, string>>): Promise<Map<string, string>> {
    const form = here().querySelector("form") as HTMLFormElement;
    return new Promise((done) => {
        form.onsubmit = async (event) => {
            event.preventDefault();
            complain("");
            const told = await tried();
            if (told.has("wrong"))
                complain(told.get("wrong") || "failed", told.get("place"));
            else
                done(told);
        };
    });
}

/** Wait for yes or no. */
export function choose(): Promise<boolean> {
    return new Promise((done) => {
        for (const button of here().querySelectorAll("[data-answer]"))
            (button as HTMLElement).onclick = () =>
                done((button as HTMLElement).dataset.answer === "yes");
    });
}

export function press(id: string): Promise<void> {
    return new Promise((done) => { part(id).onclick = () => done(); });
}

// ---- files and texts ----

/**
 * What this screen was given last: a file that was chosen, or what was typed or pasted since, which
 * took that file away.
 */
export async function given(): Promise<Uint8Array> {
    const file = here().querySelector("input[type=file]") as HTMLInputElement;
    const picked = file.files && file.files[0];
    const text = here().querySelector("textarea");
    if (picked)
        return new Uint8Array(await new Response(picked.slice(0, FILE_MAX)).arrayBuffer());
    return new TextEncoder().encode(text === null ? "" : text.value);
}

function written(id: string) {
    return (part(id) as HTMLTextAreaElement).value;
}

/** Keeps only letters and digits, of any script, so that every system accepts the file names. */
export function nameFilesAfter(name: string) {
    owner = (name.match(/[\p{L}\p{M}\p{N}]+/gu) || []).join("-");
}

/** The program recognises the prefix of a contact file's name (context/files.c). */
export function fileName(kind: string) {
    return ["safelight", kind, owner].filter(Boolean).join("-") + ".txt";
}

// ---- the page ----

function beginning() {
    run++;
    owner = "";
    ask("page_forget", new Map());
    for (const field of document.querySelectorAll("input, textarea"))
        (field as HTMLInputElement).value = "";
    for (const open of document.querySelectorAll("details"))
        open.open = false;
    translate(); // "Copied" is "Copy" again
    show("start");
}

function act(pressed: HTMLElement) {
    const { go, copy: from, save: what, as } = pressed.dataset;
    const journey = journeys.get(go || "");
    if (journey) {
        run++;
        journey();
    }
    if (from && copy(from))
        pressed.textContent = said("copied");
    if (what)
        save(written(what), fileName(as || ""));
}

/** What the language of the moment has to fill anew. */
function sayAgain() {
    fill();
    for (const input of document.querySelectorAll("[type=file]"))
        named(input as HTMLInputElement);
    const place = here().querySelector(".wrong") as HTMLElement | null;
    const { code, where } = place === null ? { code: "", where: "" } : place.dataset;
    complain(code || "", where);
}

/** The name of a chosen file stands on its button; without one its own words do. */
function named(input: HTMLInputElement) {
    const label = input.parentElement && input.parentElement.querySelector("span");
    const own = label && label.dataset.say;
    if (label && own && input.files)
        label.replaceChildren(input.files.length > 0 ? bdi(input.files[0].name) : _(own));
}

/** What is typed or pasted counts from now on, and no file from before. */
function preferText(event: Event) {
    const text = event.target as HTMLElement;
    const file = here().querySelector("[type=file]") as HTMLInputElement | null;
    if (file === null || text.tagName !== "TEXTAREA")
        return;
    file.value = "";
    named(file);
}

function chosen(event: Event) {
    const input = event.target as HTMLInputElement;
    if (input.type === "checkbox")
        allow(input.checked);
    if (input.type !== "file" || !input.files)
        return;
    named(input);
    if (input.files.length === 0)
        return;
    if (!here().querySelector("[type=password]") && input.form)
        input.form.dispatchEvent(new Event("submit", { cancelable: true }));
}

async function begin() {
    await start();
    crypto.getRandomValues(new Uint8Array(1)); // a browser without stays at the first sentence
    translate();
    offerLanguages(sayAgain);
    part("bare").hidden = true;
    part("page").hidden = false;
    // A second click on a button that took long must not press what has come in its place.
    document.addEventListener("click", (event) => {
        if (event.timeStamp < shownAt) {
            event.preventDefault();
            event.stopPropagation();
        }
    }, true);
    document.addEventListener("click", (event) => {
        const pressed = (event.target as Element).closest("button");
        if (pressed !== null)
            act(pressed);
    });
    document.addEventListener("change", chosen);
    document.addEventListener("input", preferText);
    document.addEventListener("dragover", (event) => event.preventDefault());
    document.addEventListener("drop", (event) => {
        event.preventDefault();
        const input = here().querySelector("[type=file]") as HTMLInputElement | null;
        if (input === null || event.dataTransfer === null)
            return;
        input.files = event.dataTransfer.files;
        input.dispatchEvent(new Event("change", { bubbles: true }));
    });
    part("again").onclick = beginning;
    beginning();
}

begin();
