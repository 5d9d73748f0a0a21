// SPDX-License-Identifier: GPL-3.0-or-later
//
// Verifies a film's folder. The C code checks the signatures on the list, then hashes every listed
// file piece by piece. If a file is missing, it also hashes the unlisted files. The verdict comes
// last.
"use strict";

/* global LETTER, LETTER_MAX, SIGNATURE_MAX, _, add, addName, answer, ask, breathe, bytesOf, day */
/* global given, known, piecesOf, signed, tellLater, tellNotes */
/* exported judgeFilm, judgeFilmAgain, showFilm */

const OBJECTION = LETTER + 17; // SLOT_OBJECTION in voice/inputs.h

/**
 * The last question to the C. It still knows what it has read.
 * @type {[string, Map<number, Uint8Array>]}
 */
let asked = ["", new Map()];

/** What it finds, once more: in another language, say. */
function judgeFilmAgain() {
    return ask(...asked);
}

/** @param {string} text */
function encoded(text) {
    return new TextEncoder().encode(text);
}

/**
 * The small files at the top of a folder: the list, signatures, and what wants the film back.
 * @param {Map<string, File>} folder by path
 */
async function textsOf(folder) {
    /** @type {Map<string, Given>} */
    const texts = new Map();
    for (const [path, file] of folder)
        if (!path.includes("/") && (file.size <= LETTER_MAX || path.endsWith(".txt")))
            texts.set(path, await given(file));
    return texts;
}

/**
 * Files go through the hash of the C, one after the other, which is then told which one it was.
 * False once nobody waits for it.
 * @param {[string, File | undefined][]} files
 * @param {function(): boolean} goesOn
 * @param {function(number): void} progress
 * @param {function(string, File | undefined): void} then
 */
async function readAll(files, goesOn, progress, then) {
    const all = files.reduce((sum, [, file]) => sum + (file ? file.size : 0), 1);
    let done = 0;
    for (const [path, file] of files) {
        for await (const piece of file !== undefined ? piecesOf(file) : []) {
            if (!goesOn())
                return false;
            ask("page_film_hash_chunk", new Map([[0, piece]]));
            done += piece.length;
            progress(done / all);
            await breathe();
        }
        if (!goesOn())
            return false;
        then(path, file);
    }
    return true;
}

/**
 * What arrived under another name gets the one in the list, too.
 * @param {Map<string, File>} folder
 * @param {string[]} names in the list
 * @param {function(): boolean} goesOn
 * @param {function(number): void} progress
 * @returns {Promise<Set<string> | undefined>} the names that these have here
 */
async function findElsewhere(folder, names, goesOn, progress) {
    /** @type {Set<string>} */
    const theirs = new Set();
    const strays = [...folder].filter(([path]) => !names.includes(path));
    const whole = names.every((name) => folder.has(name)) ||
        await readAll(strays, goesOn, progress, (path, file) => {
            const inputs = new Map([[0, encoded(path)]]);
            for (const [, name] of ask("page_film_match_renamed_file", inputs)) {
                theirs.add(path);
                folder.set(name, /** @type {File} */ (file));
            }
        });
    return whole ? theirs : undefined;
}

/**
 * The withdrawal of this film, whatever it is called.
 * @param {Map<string, Given>} texts
 */
function findWithdrawal(texts) {
    const name = "WITHDRAWAL.txt";
    const [found] = [...texts].find(([, text]) =>
        ask("page_film_add_withdrawal", new Map([[0, text.bytes]])).length > 0) || [name];
    return texts.has(name) ? name : found;
}

/**
 * What the C finds; undefined once `goesOn` says that nobody waits for it.
 * @param {Map<string, File>} folder by path; a file of another name gets the one in the list, too
 * @param {function(): boolean} goesOn
 * @param {function(number): void} progress told the part that was read, from 0 to 1
 */
async function judgeFilm(folder, goesOn, progress) {
    const paths = [...folder.keys()].sort(), texts = await textsOf(folder);
    if (!goesOn())
        return undefined;
    asked = ["page_film_begin_check",
        new Map([...known(texts), ...signed(texts, "RELEASE.txt", LETTER)])];
    const begun = judgeFilmAgain();
    if (new Map(begun).has("code"))
        return begun;
    const names = begun.map(([, name]) => name);
    const then = (/** @type {string} */ name, /** @type {File | undefined} */ file) => {
        const read = new Map([[0, encoded(name)]]);
        if (file === undefined)
            read.set(1, encoded("missing"));
        ask("page_film_finish_file", read);
    };
    if (!await readAll(names.map((name) => [name, folder.get(name)]), goesOn, progress, then))
        return undefined;
    const theirs = await findElsewhere(folder, names, goesOn, progress);
    if (theirs === undefined)
        return undefined;
    for (const path of names.length > 0 ? paths.filter((one) => !theirs.has(one)) : []) {
        const file = /** @type {File} */ (folder.get(path)), small = file.size <= SIGNATURE_MAX;
        const bytes = small && !names.includes(path) ? await bytesOf(file) : encoded("");
        if (!goesOn())
            return undefined;
        ask("page_film_count_extra_file", new Map([[0, encoded(path)], [1, bytes]]));
    }
    tellLater(texts);
    asked = ["page_film_verdict", new Map([...known(texts),
        ...signed(texts, findWithdrawal(texts), LETTER),
        ...signed(texts, "OBJECTION.txt", OBJECTION)])];
    return judgeFilmAgain();
}

/**
 * The film itself, where a browser can play it: of the files that are whole the largest, with its
 * subtitles, which have its name, their language, and end in .vtt.
 * @param {Element} where
 * @param {Map<string, File>} folder
 */
function play(where, folder) {
    const [name, film] = [...folder].filter(([path]) => /\.(mp4|m4v|webm)$/i.test(path))
        .reduce((one, other) => other[1].size > one[1].size ? other : one, ["", new File([], "")]);
    if (film.size === 0)
        return;
    const video = /** @type {HTMLVideoElement} */ (add(where, "video", ""));
    video.controls = true;
    video.addEventListener("error", () => {
        video.remove();
        add(where, "p", _("This browser cannot play the film. Try another program."), "note");
    });
    video.src = URL.createObjectURL(film);
    const stem = name.replace(/[^.]*$/, "");
    for (const [path, file] of folder)
        if (path.startsWith(stem) && path.endsWith(".vtt")) {
            const track = /** @type {HTMLTrackElement} */ (add(video, "track", ""));
            track.kind = "subtitles";
            track.label = track.srclang = path.slice(stem.length, -".vtt".length);
            track.src = URL.createObjectURL(file);
        }
}

/**
 * @param {[string, string][]} told
 * @param {Map<string, File>} folder
 */
function showFilm(told, folder) {
    const all = new Map(told);
    const verdict = answer(all.get("code") || "failed", all.get("sentence") || "",
        all.has("heirs"));
    /** @type {Object<string, string>} */
    const words = {
        "film": _("Film:"), "cut": _("Cut:"),
        "not-before": _("The film-makers ask you not to show the film before"),
        "contact": _("Contact:"),
    };
    for (const [what, text] of told)
        if (what in words)
            addName(verdict, words[what], what === "not-before" ? day(text) : text);
    tellNotes(verdict, told);
    const theirs = told.filter(([what]) => what === "whole").map(([, path]) => path);
    play(verdict, new Map([...folder].filter(([path]) => theirs.includes(path))));
}
