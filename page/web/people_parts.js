// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the screens for members and trustees have in common: choosing a file, comparing a code,
// saving a file to send, and explaining a failure.
"use strict";

/* global _, back, begin, big, button, date, day, dropWarnings, ending, field, form, heading, hear,
   make, moment, outputOf, peopleHost, question, run, save, sixNumbers, submit, UPLOAD_BYTES,
   warning, whatFailed, within, world */
/* exported askFiles, codeCheck, codeOf, compareCode, dateOf, dayOf, dropAwayWarnings,
   explainFailure, ownFileName, ownKeyCode, productionsOf, runForFile, sendFile, tell */

/** @param {number} seconds since 1970 */
function dateOf(seconds) {
    const when = new Date(seconds * 1000);
    return Number.isNaN(when.getTime()) ? "?" : date(when).replace("\n", " ");
}

/** @param {number} seconds since 1970; the day is counted in UTC */
function dayOf(seconds) {
    const when = new Date(seconds * 1000), year = when.getUTCFullYear();
    return year >= 0 && year <= 9999 ? day(when.toISOString().slice(0, 10)) : "?";
}

/**
 * @param {string} name of the screen
 * @param {View} view its heading and text
 * @param {boolean} [multiple]
 * @returns {Promise<Blob[]>} none: back
 */
async function askFiles(name, view, multiple = false) {
    const files = await question(name, (done) => [view(),
        field("file", multiple ? _("Choose the files") : _("Choose the file"), {
            type: "file", multiple: multiple && "",
            onchange: (/** @type {any} */ event) =>
                event.target.files.length > 0 && done([...event.target.files]),
        }), back(done)]);
    moment();
    return files === -1 ? [] : copyFiles(files);
}

/**
 * Copies into memory: the file whose code is compared must be the file that is used.
 * @param {File[]} files
 * @returns {Promise<Blob[]>}
 */
function copyFiles(files) {
    return within(Promise.all(files.map((file) => file.slice(0, UPLOAD_BYTES).arrayBuffer()
        .then((bytes) => new File([bytes], file.name), () => new File([], file.name)))));
}

/**
 * One of the verification codes in a command's answer.
 * @param {Told} answer
 * @param {string} key
 */
function codeOf(answer, key) {
    return sixNumbers({ words: answer[key], words_numbers: answer[key + "_numbers"] });
}

/**
 * Folded, so that nobody reads it out in place of another code.
 * @param {Told} answer
 */
function ownKeyCode(answer) {
    return make("details", { id: "own-key" }, make("summary", {}, _("The code of your own key")),
        make("p", {}, _("The trustees ask for this code before they make you the administrator.")),
        codeOf(answer, "key_words"));
}

/**
 * The form around it cannot be sent until it is ticked.
 * @param {string} id
 * @param {any} [words]
 */
function codeCheck(id, words = _("I called. All six numbers are the same.")) {
    return make("label check", {}, make("input", { id, type: "checkbox", required: "" }),
        make("span", {}, words));
}

/**
 * @param {string} name of the screen
 * @param {View} view whom to call, and the codes
 * @returns {Promise<boolean>}
 */
async function compareCode(name, view) {
    const same = await question(name, (done) => [form("compare", () => done(true), view(),
        warning(_("If any number differs, stop. Somebody may have replaced the file.")),
        codeCheck("called"), submit(_("Continue")),
        button("no", _("No: cancel"), () => done(false)))]);
    moment();
    return same;
}

/**
 * @param {string} name of the screen
 * @param {View} view
 */
function tell(name, view) {
    return question(name, (done) => [view(), button("continue", _("Continue"), done, "main")]);
}

/**
 * The desk says whether a keeper is connected, and whether a reply is due.
 * @param {boolean} replyDue
 */
async function dropAwayWarnings(replyDue) {
    await within(hear());
    dropWarnings(/^none of the \d+ keepers is reachable/);
    if (replyDue)
        dropWarnings(/its data is waiting in the spool/);
}

/** @param {string} [kind] the reason code */
function mailProblem(kind = "") {
    /** @type {Object<string, () => string>} */
    const all = {
        "not-for-me": () => _("That file belongs to another production or person."),
        "mail-damaged": () => _("That is the wrong file, or it was damaged. Ask for it again."),
        "mail-foreign": () => _("That file belongs to another production or person."),
        "mail-is-reply": () => _("That is a reply file. Give it to somebody who has the keepers."),
        "mail-is-journal": () => _("That is a journal file. Ask the trustee for their reply file."),
        "mail-stranger": () => _("The sender is not known in this production. Call the others."),
        "mail-revoked": () => _("That key is revoked, and may be stolen. Warn the others."),
        "mail-inviter": () => _("Ask the person who invited you for a journal file of their own."),
        "mail-nothing": () => _("You have no answers to send."),
        "mail-too-large": () => _("The journal is too large for mail. Carry a keeper's disk."),
    };
    return all[kind]?.();
}

/**
 * @param {() => any} words the heading
 * @param {Told} answer
 */
function explainFailure(words, answer) {
    const known = () => mailProblem(answer.error_kind);
    return question("people-failed", (done) => [heading(words()),
        make("div box", { "data-kind": answer.error_kind },
            known() ? big(known()) : whatFailed(answer)),
        button("continue", _("Back"), done, "main")]);
}

/**
 * Runs a job that writes {file}.
 * @param {Parameters<typeof begin>} what
 * @returns {Promise<Told>} its answer, with `blob` if it succeeded
 */
async function runForFile(...what) {
    moment();
    const begun = await within(begin(...what));
    const answer = await within(ending(begun));
    const blob = answer.exit === 0 && await within(outputOf(begun));
    return blob ? { ...answer, blob } : { ...answer, exit: answer.exit || -1 };
}

/**
 * @param {string} name of the screen
 * @param {Blob} blob
 * @param {string} fileName with only an extension, the file is named after the time
 * @param {View} what is above the button
 * @param {View} [then] is below it
 * @returns {Promise<boolean>} whether it was saved
 */
async function sendFile(name, blob, fileName, what, then = () => []) {
    const file = !fileName.startsWith(".") ? fileName
        : new Date().toISOString().replace(/\D/g, "").slice(0, 14) + fileName;
    for (let saved = false; ;) {
        const again = await question(name, (done) => [what(),
            button("save", _("Save the file"), () => done(true), saved ? "" : "main"),
            saved && big(_("The file is in your Downloads folder:"), " ",
                make("bdi", { lang: "en" }, file)),
            then(), saved ? button("continue", _("Continue"), () => done(false), "main")
                : back(() => done(false))]);
        if (!again)
            return saved;
        if (await peopleHost.mayWrite() === -1)
            continue;
        save(new Blob([blob], { type: "application/octet-stream" }), file);
        saved = true;
    }
}

/**
 * A member's name is only in the journal: without one, the file is named after its kind alone.
 * @param {Told} key
 * @param {string} kind
 */
async function ownFileName(key, kind) {
    const state = await run("mail-state", {}, key);
    const me = state.role === "trustee"
        ? state.trustees[(await run("verify-share", {}, key)).number - 1]
        : state.source === "keepers" && (await run("people", {}, key)).people
            ?.find((/** @type {Told} */ one) => one.words === state.key_words);
    await dropAwayWarnings(true);
    return (me ? me.alias + "-" : "") + kind + ".txt";
}

/**
 * The productions in a key's folder, last joined first: `accept` names them film, film-2 and so on.
 * @param {Told} key
 * @returns {Told[]} with that key's passphrase
 */
function productionsOf(key) {
    const others = world.keys.filter((one) =>
        one.paths.home === key.paths.home && one.id !== key.id);
    return /** @type {Told[]} */ ([key, ...others])
        .sort((a, b) => b.name.localeCompare(a.name, "en", { numeric: true }))
        .map((one) => ({ ...one, passphrase: key.passphrase }));
}
