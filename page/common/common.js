// SPDX-License-Identifier: GPL-3.0-or-later
//
// Code shared by all pages: translation into the user's language, and calls into this project's C
// code, which makes all decisions. The C is compiled to WebAssembly; in a browser without
// WebAssembly, the same code runs as JavaScript.
"use strict";

/* global compiled */
/* exported ask, askBytes, breathe, date, day, offerLanguages, piecesOf, spoken, start */

/**
 * What the C has for the script: common/page.c.
 * @typedef {{
 *   memory: {buffer: ArrayBuffer},
 *   page_reset_call: function(): void,
 *   page_alloc_input: function(number, number): number,
 *   page_output: function(): number,
 *   page_output_size: function(): number,
 *   [call: string]: any
 * }} Rooms
 */

/** @type {Rooms} */
let rooms;

/** @param {string} id */
function part(id) {
    const found = document.getElementById(id);
    if (found === null)
        throw new Error("no part " + id);
    return found;
}

// ---- sentences: the build took them from po/, by language ----

/** @type {Object<string, Object<string, string>>} */
const catalogue = JSON.parse(part("catalogue").textContent || "{}");
const languages = ["en", ...Object.keys(catalogue)];
let language = navigator.languages.map((name) => name.split("-")[0])
    .find((name) => languages.includes(name)) || "en";

/** @param {string} sentence */
function _(sentence) {
    const known = catalogue[language] || {};
    return Object.prototype.hasOwnProperty.call(known, sentence) ? known[sentence] : sentence;
}

/** The reader's own kind of the chosen language: fa-IR and not fa. */
function locale() {
    return navigator.languages.find((name) => name.split("-")[0] === language) || language;
}

/**
 * A number as the reader writes it.
 * @param {string | number} number
 */
function digits(number) {
    return new Intl.NumberFormat(locale(), { useGrouping: false }).format(Number(number));
}

/**
 * A sentence of the C: the numbers in it, which word() has marked, as the reader writes them.
 * @param {string} sentence
 */
function spoken(sentence) {
    return sentence.split("\x02").map((piece) => {
        const [before, number] = piece.split("\x01");
        return number === undefined ? before : before + digits(number);
    }).join("");
}

/**
 * A day, also in the other calendar that people there have.
 * @param {Date} when
 * @param {Intl.DateTimeFormatOptions} how
 * @returns {string[]} the day as they know it, and the other
 */
function calendars(when, how) {
    const other = language === "fa" ? "persian" : language === "ar" ? "islamic-umalqura" : "";
    const say = (/** @type {string} */ calendar, /** @type {Intl.DateTimeFormatOptions} */ more) =>
        new Intl.DateTimeFormat(locale() + "-u-ca-" + calendar, { dateStyle: "long", ...more })
            .format(when);
    return other ? [say(other, how), say("gregory", { timeZone: how.timeZone })]
        : [say("gregory", how)];
}

/**
 * A day and a time.
 * @param {Date} when
 */
function date(when) {
    const [theirs, other] = calendars(when, { timeStyle: "short" });
    return other ? theirs + "\n(" + other + ")" : theirs;
}

/**
 * A day as the makers wrote it, 2027-05-14.
 * @param {string} written
 */
function day(written) {
    const [theirs, other] = calendars(new Date(written + "T00:00Z"), { timeZone: "UTC" });
    return other ? theirs + " (" + other + ")" : theirs;
}

/**
 * Put the page's own sentences into the reader's language, or another. Lists count in its digits.
 * @param {string} [other]
 */
function translate(other) {
    language = other || language;
    document.documentElement.lang = language;
    document.documentElement.dir = ["ar", "fa", "he", "ur"].includes(language) ? "rtl" : "ltr";
    document.documentElement.dataset.digits =
        new Intl.NumberFormat(locale()).resolvedOptions().numberingSystem;
    part("languages").setAttribute("aria-label", _("Language"));
    for (const element of document.querySelectorAll("[data-say]")) {
        const mark = /** @type {HTMLElement} */ (element).dataset;
        mark.say = mark.say || (element.textContent || "").trim();
        element.textContent = _(mark.say);
    }
}

/**
 * A language is called by its own name.
 * @param {function(): void} chosen says again what a script has said
 * @param {string} [first] whose readers are to find it at once
 */
function offerLanguages(chosen, first) {
    const choice = /** @type {HTMLSelectElement} */ (part("languages"));
    const others = languages.filter((name) => name !== first);
    for (const name of first && languages.includes(first) ? [first, ...others] : others) {
        const own = new Intl.DisplayNames([name], { type: "language" }).of(name) || name;
        const option = new Option(own, name, false, name === language);
        option.lang = name;
        choice.append(option);
    }
    choice.hidden = languages.length < 2;
    choice.onchange = () => {
        translate(choice.value);
        chosen();
    };
}

// ---- long work ----

const BREATH = 50; // milliseconds: a click is answered by then
let breathed = 0;

/**
 * Whoever works for long calls this again and again: the browser draws and hears the reader
 * meanwhile. A message comes at once also where nobody looks at the page; a timer would be held
 * back there.
 */
async function breathe() {
    if (performance.now() - breathed < BREATH)
        return;
    await new Promise((done) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => {
            port1.close();
            breathed = performance.now();
            done(0);
        };
        port2.postMessage(0);
    });
}

const PIECE = 1 << 19; // the C has room for it

/**
 * A file from its beginning to its end: a film has no room in memory.
 * @param {File} file
 */
async function* piecesOf(file) {
    const reader = /** @type {ReadableStream<Uint8Array>} */ (new Response(file).body).getReader();
    let left = file.size;
    try {
        for (let got = await reader.read(); got.value !== undefined; got = await reader.read()) {
            left -= got.value.length;
            for (let at = 0; at < got.value.length; at += PIECE)
                yield got.value.subarray(at, at + PIECE);
        }
    } finally {
        reader.cancel();
    }
    if (left !== 0)
        throw new Error("the disk went away, or somebody writes the file");
}

// ---- the C ----

/** @param {Uint8Array} bytes */
function textOf(bytes) {
    return new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
}

/** Where the C finds each translated sentence. @type {Map<string, number>} */
const translated = new Map();

/**
 * The C asks for a sentence: its place in memory, or that of its translation.
 * @param {number} at
 */
function word(at) {
    const memory = new Uint8Array(rooms.memory.buffer);
    const sentence = textOf(memory.slice(at, memory.indexOf(0, at)));
    if (_(sentence) === sentence)
        return at;
    // No name has these two signs: the C escapes them there.
    const marked = _(sentence).replace(/%(?:\d\$)?[lz]?u/g, "\x01$&\x02");
    const known = translated.get(marked);
    if (known !== undefined)
        return known;
    const bytes = new TextEncoder().encode(marked + "\0");
    const place = rooms.page_alloc_translation(bytes.length);
    new Uint8Array(rooms.memory.buffer).set(bytes, place);
    translated.set(marked, place);
    return place;
}

/**
 * Random bytes for the C, from the browser.
 * @param {number} at
 * @param {number} count
 */
function random(at, count) {
    const most = 65536; // a browser gives no more at once
    for (let done = 0; done < count; done += most)
        crypto.getRandomValues(new Uint8Array(rooms.memory.buffer, at + done,
            Math.min(most, count - done)));
}

function halt() {
    throw new Error("the C stopped");
}

/** A page has no files: the C hears that this one is not open. */
function noFile() {
    return 8;
}

/** What the C may want from outside. Its memory is looked up anew each time. */
const outside = {
    env: { emscripten_notify_memory_growth: () => {}, abort: halt }, page: { random, word },
    wasi_snapshot_preview1: { proc_exit: halt, fd_close: noFile },
};

/** Make the C ready. */
async function start() {
    const wasm = Uint8Array.from(atob(part("wasm").textContent || ""), (c) => c.charCodeAt(0));
    try {
        const made = await WebAssembly.instantiate(wasm, outside);
        rooms = /** @type {any} */ (made.instance.exports);
    } catch (refused) { // switched off, or too old for it
        // Some compilers look for all of it in one heap, others by where it comes from.
        rooms = compiled({
            ...outside.env, ...outside.page, ...outside.wasi_snapshot_preview1, ...outside,
        });
    }
}

/**
 * Let the C judge files, each under its number; what it finds comes as names and values.
 * @param {string} call
 * @param {Map<number, Uint8Array>} files
 * @returns {[string, Uint8Array][]}
 */
function askBytes(call, files) {
    rooms.page_reset_call();
    files.forEach((bytes, place) => {
        const at = rooms.page_alloc_input(place, bytes.length);
        new Uint8Array(rooms.memory.buffer).set(bytes, at);
    });
    rooms[call]();
    const told = rooms.memory.buffer.slice(rooms.page_output(),
        rooms.page_output() + rooms.page_output_size());
    /** @type {Uint8Array[]} */
    const words = [];
    for (let at = 0; at < told.byteLength;) {
        const count = new DataView(told).getUint32(at, true);
        words.push(new Uint8Array(told, at + 4, count));
        at += 4 + count;
    }
    rooms.page_reset_call();
    return words.flatMap((name, i) => i % 2 === 0 ? [[textOf(name), words[i + 1]]] : []);
}

/**
 * The same where all that it finds is text.
 * @param {string} call
 * @param {Map<number, Uint8Array>} files
 * @returns {[string, string][]}
 */
function ask(call, files) {
    return askBytes(call, files).map(([name, value]) => [name, textOf(value)]);
}
