// SPDX-License-Identifier: GPL-3.0-or-later
//
// A member asks the trustees for a locker, through the journal or as a file, and unlocks it with
// the answers that come back.
"use strict";

/* global _, back, big, button, dropAwayWarnings, dropWarnings, dropZone, explainFailure, field,
   form, go, heading, held, make, moment, named, never, ownFileName, pathOf, peopleHost,
   productionsOf, question, routeFiles, run, runForFile, say, sendFile, sixNumbers, submit, tell,
   theFilm, typed, warning, wrong */
/* exported askForLocker, offerFirstRequest, refuseAnswers, takeAnswers */

/**
 * @param {Told} key
 * @returns {Promise<Told[]>}
 */
async function readLockers(key) {
    moment();
    const { lockers = [] } = await run("unlock", {}, key);
    await dropAwayWarnings(false);
    return lockers;
}

/** @param {Told} locker */
function needsTrustees(locker) {
    return locker.state === "shut" && locker.quorum;
}

/**
 * @param {Told} locker
 * @param {Told} key
 * @param {string} reason empty: only collects the answers
 * @returns {Promise<Told>} the answer of `unlock`; with `blob` if no journal could be read
 */
async function askTrustees(locker, key, reason) {
    const fields = { locker: pathOf(locker, "locker") };
    moment();
    const asking = await run(reason ? "ask" : "collect", { ...fields, text: reason }, key);
    if (asking.trustees || asking.error_kind === "no-reason")
        return asking;
    const byFile = await (reason
        ? runForFile("ask-by-file", { ...fields, upload: new Blob([reason]) }, key)
        : runForFile("request-file", fields, key));
    await dropAwayWarnings(false);
    return byFile;
}

/**
 * @param {Told} asking the answer of `unlock`
 * @param {Told} key
 */
async function saveRequest(asking, key) {
    const made = asking.blob ? asking
        : await runForFile("request-file", { locker: pathOf(asking, "locker") }, key);
    if (made.open)
        return showUnlocked([made.locker], key);
    if (!made.blob)
        return explainFailure(() => _("The file was not made"), made);
    return sendFile("request-made", made.blob, await ownFileName(key, "request"), () => [
        heading(_("Send your request")),
        big(_("Send this file to the administrator, who passes it on to the trustees."))],
    () => [big(_("If somebody asks for the code of your request, read this:")), sixNumbers(made),
        big(_("When the answers come, drop their file on this page."))]);
}

/**
 * @param {(reason: string) => void} done
 * @param {string} [value]
 */
function reasonForm(done, value) {
    return form("ask", () => done(typed("reason")),
        field("reason", _("Why do you need this locker? The trustees read this."),
            { required: true, maxlength: 250, value }), submit(_("Ask the trustees")));
}

/**
 * Right after joining, so that the trustees can answer when they accept their invitations.
 * @param {Told} key
 */
async function offerFirstRequest(key) {
    const locker = (await readLockers(key)).filter(needsTrustees)
        .find((one) => one.locker === "camera");
    if (!locker)
        return;
    let asking = await askTrustees(locker, key, "");
    if (asking.error_kind === "no-reason") {
        const reason = await question("first-request", (done) => [heading(_("Ask for the footage")),
            big(_("The footage stays locked until the trustees approve your request.")),
            reasonForm(done, _("To edit the film")),
            button("later", _("Not now"), () => done(""), "link")]);
        if (!reason)
            return;
        asking = await askTrustees(locker, key, reason);
    }
    await (asking.request || asking.open ? saveRequest(asking, key)
        : explainFailure(() => say(_("The locker %s is locked"), locker.locker), asking));
}

/** @param {Told} asking the answer of `unlock` */
function isRefused(asking) {
    return asking.trustees?.length - asking.no - asking.lied < asking.quorum;
}

/** @param {Told} asking the answer of `unlock` */
function answersView(asking) {
    /** @type {Object<string, string>} */
    const said = { yes: _("has approved"), no: _("has refused"), lied: _("invalid answer") };
    const missing = asking.quorum - asking.yes;
    return [big(isRefused(asking) ? _("Too many trustees have refused.")
        : missing === 1 ? _("One more approval will unlock the locker.")
            : say(_("%s more approvals will unlock the locker."), missing)),
    asking.trustees.map((/** @type {Told} */ one) => make("div raid", {},
        make("b", {}, named(one.alias)), ": ", said[one.said] || _("no answer yet")))];
}

/**
 * @param {Told} asking the answer of `unlock`
 * @param {Told} key
 * @param {() => any} onSave
 */
function pendingView(asking, key, onSave) {
    return [answersView(asking),
        big(_("Call the trustees. They will ask for this verification code:")), sixNumbers(asking),
        button("save-request", _("Save the request as a file"), onSave),
        dropZone((files) => routeFiles(files, key))];
}

/**
 * @param {Told} locker
 * @param {Told} key
 */
async function askForLocker(locker, key) {
    const title = () => say(_("The locker %s is locked"), locker.locker);
    for (let reason = ""; ;) {
        const asking = await askTrustees(locker, key, reason);
        if (asking.open)
            return showUnlocked([locker.locker], key);
        if (!asking.request && asking.error_kind !== "no-reason")
            return explainFailure(title, asking);
        if (asking.asked && asking.blob) // it reaches nobody unless it is saved
            return saveRequest(asking, key);
        if (asking.asked || (asking.request && !isRefused(asking)))
            return await question("asked", (done) => [heading(title()),
                pendingView(asking, key, () => done(true)),
                button("continue", _("Continue"), () => done(false), "main"),
            ]) && saveRequest(asking, key);
        const typedNow = await question("ask", (done) => [heading(title()),
            isRefused(asking) && warning(_("Too many trustees have refused.")),
            reasonForm(done), back(done)]);
        if (typedNow === -1)
            return undefined;
        reason = typedNow;
    }
}

// ---- answers that came as files ----

/**
 * @param {string[]} lockers
 * @param {Told} key
 * @param {View} [above]
 */
async function showUnlocked(lockers, key, above = () => []) {
    if (await question("unlocked", (done) => [above(),
        lockers.map((name) => heading(say(_("The locker %s is unlocked"), name))),
        button("film", _("Go to the film"), done, "main"), back(done)]) === -1 ||
        await peopleHost.chooseKeepers() === -1)
        return undefined;
    held.set(key.id, key);
    go(theFilm, key);
    return never();
}

/**
 * @param {Blob[]} files
 * @param {Told} locker
 * @param {Told} key
 * @returns {Promise<Told>} the last answer of `unlock`; `foreign` if any answer did not count
 */
async function addAnswers(files, locker, key) {
    let asking = /** @type {Told} */ ({});
    for (const upload of files) {
        const got = await run("take-answers", { locker: pathOf(locker, "locker"), upload }, key);
        asking = { ...asking, ...got, foreign: asking.foreign || !got.request };
    }
    await dropAwayWarnings(false);
    dropWarnings(/answer is encrypted for somebody else/); // the screen says so
    return asking;
}

/**
 * An answer does not show which request it is for, so each locked locker is tried.
 * @param {Blob[]} files
 * @param {Told} anyKey of the key folder
 * @returns {Promise<Told | undefined>} the key of the production that has answers
 */
async function takeAnswers(files, anyKey) {
    const all = /** @type {Told[]} */ ([]);
    for (const key of productionsOf(anyKey))
        for (const locker of (await readLockers(key)).filter(needsTrustees))
            all.push({ ...await addAnswers(files, locker, key), key });
    const failed = all.find((one) => one.code === "system" || one.exit === -1);
    if (failed)
        await explainFailure(() => _("The file was not opened"), failed);
    const open = all.filter((one) => one.open);
    const partial = all.filter((one) => !one.open && one.yes + one.no + one.lied > 0);
    if (open.length > 0)
        await showUnlocked(open.map((one) => one.locker), open[0].key);
    else if (partial.length > 0)
        await tell("answers-missing", () => [partial.map((one) => [
            heading(say(_("The locker %s is locked"), one.locker)), answersView(one)]),
        wrong(partial.every((one) => one.foreign) &&
            _("This file has answers to another request.")),
        dropZone((more) => routeFiles(more, anyKey))]);
    return (open[0] || partial[0] || failed)?.key;
}

/**
 * The answers are somebody else's, or have unlocked their locker before.
 * @param {Told} key
 */
async function refuseAnswers(key) {
    const open = (await readLockers(key)).filter((/** @type {Told} */ one) => one.state !== "shut")
        .map((/** @type {Told} */ one) => one.locker);
    return open.length > 0
        ? showUnlocked(open, key, () => [heading(_("This file unlocks nothing new"))])
        : explainFailure(() => _("This file cannot be used here"), { error_kind: "not-for-me" });
}
