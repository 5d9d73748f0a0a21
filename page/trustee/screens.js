// SPDX-License-Identifier: GPL-3.0-or-later
//
// Screen handling for safelight.html: one screen at a time, each with one question. A task
// (journeys.js) is a function that awaits the user's answers. Returning to the start abandons it.
"use strict";

/* global _, ask, copy, digits, offerLanguages, part, save, start, translate */
/* exported attempt, choose, given, journeys, nameFilesAfter, plainDigits, press, put */
/* exported unlessWrong */

/** By the name on its button. @type {Map<string, function(): Promise<void>>} */
const journeys = new Map();

const FILE_MAX = 1 << 21;

/** What fills the screen that is shown, in the language of the moment. */
let fill = () => {};
let shownAt = 0;
let run = 0; // the journey that is on its way
let owner = ""; // whose key is open, as it appears in file names

// ---- words ----

/**
 * A sentence of the table in the page.
 * @param {string} code
 */
function said(code) {
    return part("say-" + code).textContent || "";
}

/**
 * Digits of any keyboard as ASCII's.
 * @param {string} typed
 */
function plainDigits(typed) {
    return typed.replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) =>
        String(digit.charCodeAt(0) & 15));
}

/**
 * Put a sentence there, with what stands for its %s kept apart: a name may be written from another
 * side.
 * @param {string} id
 * @param {string} sentence
 * @param {...string} values
 */
function put(id, sentence, ...values) {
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

/** @param {string} text */
function bdi(text) {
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

/** @param {boolean} ticked */
function allow(ticked) {
    const yes = here().querySelector("[data-answer=yes]");
    if (yes !== null && here().querySelector(".tick") !== null)
        /** @type {HTMLButtonElement} */ (yes).disabled = !ticked;
}

/**
 * @param {string} id
 * @param {function(): void} [filled]
 */
function show(id, filled) {
    for (const section of document.querySelectorAll("section"))
        section.hidden = section.id !== id;
    part("again").hidden = id === "start";
    for (const box of here().querySelectorAll("input[type=checkbox]"))
        /** @type {HTMLInputElement} */ (box).checked = false;
    allow(false);
    complain("");
    fill = filled || (() => {});
    fill();
    const heading = /** @type {HTMLElement} */ (here().querySelector("h1"));
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
    window.scrollTo(0, 0);
    shownAt = performance.now();
}

/**
 * Say what is wrong on this screen, and the way out.
 * @param {string} code
 * @param {string} [where] a number that stands in the sentence
 */
function complain(code, where) {
    const place = /** @type {HTMLElement | null} */ (here().querySelector(".wrong"));
    if (place === null)
        return;
    place.dataset.code = code;
    place.dataset.where = where || "";
    place.textContent = code === "" ? "" : said(code).replace("%s", digits(where || 0));
}

// ---- waiting for people ----

/**
 * Let the C do something with texts and files; what it finds, by name.
 * @param {string} call
 * @param {...(string | Uint8Array)} files
 * @returns {Promise<Map<string, string>>}
 */
async function attempt(call, ...files) {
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

/**
 * Wait until the form of this screen was sent and `tried` found nothing wrong.
 * @param {function(): Promise<Map<string, string>>} tried
 * @returns {Promise<Map<string, string>>}
 */
function unlessWrong(tried) {
    const form = /** @type {HTMLFormElement} */ (here().querySelector("form"));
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

/**
 * Wait for yes or no.
 * @returns {Promise<boolean>}
 */
function choose() {
    return new Promise((done) => {
        for (const button of here().querySelectorAll("[data-answer]"))
            /** @type {HTMLElement} */ (button).onclick = () =>
                done(/** @type {HTMLElement} */ (button).dataset.answer === "yes");
    });
}

/**
 * @param {string} id
 * @returns {Promise<void>}
 */
function press(id) {
    return new Promise((done) => { part(id).onclick = () => done(); });
}

// ---- files and texts ----

/**
 * What this screen was given last: a file that was chosen, or what was typed or pasted since, which
 * took that file away.
 * @returns {Promise<Uint8Array>}
 */
async function given() {
    const file = /** @type {HTMLInputElement} */ (here().querySelector("input[type=file]"));
    const picked = file.files && file.files[0];
    const text = here().querySelector("textarea");
    if (picked)
        return new Uint8Array(await new Response(picked.slice(0, FILE_MAX)).arrayBuffer());
    return new TextEncoder().encode(text === null ? "" : text.value);
}

/** @param {string} id */
function written(id) {
    return /** @type {HTMLTextAreaElement} */ (part(id)).value;
}

/**
 * Keeps only letters and digits, of any script, so that every system accepts the file names.
 * @param {string} name
 */
function nameFilesAfter(name) {
    owner = (name.match(/[\p{L}\p{M}\p{N}]+/gu) || []).join("-");
}

/**
 * The program recognises the prefix of a contact file's name (context/files.c).
 * @param {string} kind
 */
function fileName(kind) {
    return ["safelight", kind, owner].filter(Boolean).join("-") + ".txt";
}

// ---- the page ----

function beginning() {
    run++;
    owner = "";
    ask("page_forget", new Map());
    for (const field of document.querySelectorAll("input, textarea"))
        /** @type {HTMLInputElement} */ (field).value = "";
    for (const open of document.querySelectorAll("details"))
        open.open = false;
    translate(); // "Copied" is "Copy" again
    show("start");
}

/** @param {HTMLElement} pressed */
function act(pressed) {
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
        named(/** @type {HTMLInputElement} */ (input));
    const place = /** @type {HTMLElement | null} */ (here().querySelector(".wrong"));
    const { code, where } = place === null ? { code: "", where: "" } : place.dataset;
    complain(code || "", where);
}

/**
 * The name of a chosen file stands on its button; without one its own words do.
 * @param {HTMLInputElement} input
 */
function named(input) {
    const label = input.parentElement && input.parentElement.querySelector("span");
    const own = label && label.dataset.say;
    if (label && own && input.files)
        label.replaceChildren(input.files.length > 0 ? bdi(input.files[0].name) : _(own));
}

/**
 * What is typed or pasted counts from now on, and no file from before.
 * @param {Event} event
 */
function preferText(event) {
    const text = /** @type {HTMLElement} */ (event.target);
    const file = /** @type {HTMLInputElement | null} */ (here().querySelector("[type=file]"));
    if (file === null || text.tagName !== "TEXTAREA")
        return;
    file.value = "";
    named(file);
}

/** @param {Event} event */
function chosen(event) {
    const input = /** @type {HTMLInputElement} */ (event.target);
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
        const pressed = /** @type {Element} */ (event.target).closest("button");
        if (pressed !== null)
            act(pressed);
    });
    document.addEventListener("change", chosen);
    document.addEventListener("input", preferText);
    document.addEventListener("dragover", (event) => event.preventDefault());
    document.addEventListener("drop", (event) => {
        event.preventDefault();
        const input = /** @type {HTMLInputElement | null} */ (here().querySelector("[type=file]"));
        if (input === null || event.dataTransfer === null)
            return;
        input.files = event.dataTransfer.files;
        input.dispatchEvent(new Event("change", { bubbles: true }));
    });
    part("again").onclick = beginning;
    beginning();
}

begin();
