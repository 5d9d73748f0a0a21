// SPDX-License-Identifier: GPL-3.0-or-later
//
// A member asks the trustees for a locker, through the journal or as a file, and unlocks it with
// the answers that come back.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { big, heading, sixNumbers, warning, wrong } from "../core/parts";
import { pathOf } from "../core/paths";
import { go, moment, never, question, type View } from "../core/screen";
import { session } from "../core/session";
import { named, say } from "../core/text";
import { type Told } from "../core/told";
import { dropWarnings } from "../core/warnings";
import { showFootage } from "../footage/footage";
import { dropZone, routeFiles } from "./drop";
import {
    dropAwayWarnings, explainFailure, ownFileName, productionsOf, runForFile, sendFile, tell,
} from "./parts";

export async function readLockers(key: Told): Promise<Told[]> {
    moment();
    const { lockers = [] } = await run("unlock", {}, key);
    await dropAwayWarnings(false);
    return lockers;
}

export function needsTrustees(locker: Told) {
    return locker.state === "shut" && locker.quorum;
}

/**
 * @param reason empty: only collects the answers
 * @returns the answer of `unlock`; with `blob` if no journal could be read
 */
async function askTrustees(locker: Told, key: Told, reason: string): Promise<Told> {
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

/** @param asking the answer of `unlock` */
export async function saveRequest(asking: Told, key: Told) {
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

export function reasonForm(done: (reason: string) => void, value?: string) {
    return form("ask", () => done(typed("reason")),
        field("reason", _("Why do you need this locker? The trustees read this."),
            { required: true, maxlength: 250, value }), submit(_("Ask the trustees")));
}

/** Right after joining, so that the trustees can answer when they accept their invitations. */
export async function offerFirstRequest(key: Told) {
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

/** @param asking the answer of `unlock` */
export function isRefused(asking: Told) {
    return asking.trustees?.length - asking.no - asking.lied < asking.quorum;
}

/** @param asking the answer of `unlock` */
function answersView(asking: Told) {
    const said: Record<string, string> = { yes: _("has approved"), no: _("has refused"), lied: _("invalid answer") };
    const missing = asking.quorum - asking.yes;
    return [big(isRefused(asking) ? _("Too many trustees have refused.")
        : missing === 1 ? _("One more approval will unlock the locker.")
            : say(_("%s more approvals will unlock the locker."), missing)),
    asking.trustees.map((one: Told) => make("div raid", {},
        make("b", {}, named(one.alias)), ": ", said[one.said] || _("no answer yet")))];
}

/** @param asking the answer of `unlock` */
export function pendingView(asking: Told, key: Told, onSave: () => any) {
    return [answersView(asking),
        big(_("Call the trustees. They will ask for this verification code:")), sixNumbers(asking),
        button("save-request", _("Save the request as a file"), onSave),
        dropZone((files) => routeFiles(files, key))];
}

export async function askForLocker(locker: Told, key: Told) {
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

async function showUnlocked(lockers: string[], key: Told, above: View = () => []) {
    if (await question("unlocked", (done) => [above(),
        lockers.map((name) => heading(say(_("The locker %s is unlocked"), name))),
        button("film", _("Go to the film"), done, "main"), back(done)]) === -1 ||
        await host.people.chooseKeepers() === -1)
        return undefined;
    session.unlocked.set(key.id, key);
    go(showFootage, key);
    return never();
}

/** @returns the last answer of `unlock`; `foreign` if any answer did not count */
async function addAnswers(files: Blob[], locker: Told, key: Told): Promise<Told> {
    let asking = {} as Told;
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
 * @param anyKey of the key folder
 * @returns the key of the production that has answers
 */
export async function takeAnswers(files: Blob[], anyKey: Told): Promise<Told | undefined> {
    const all = [] as Told[];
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

/** The answers are somebody else's, or have unlocked their locker before. */
export async function refuseAnswers(key: Told) {
    const open = (await readLockers(key)).filter((one: Told) => one.state !== "shut")
        .map((one: Told) => one.locker);
    return open.length > 0
        ? showUnlocked(open, key, () => [heading(_("This file unlocks nothing new"))])
        : explainFailure(() => _("This file cannot be used here"), { error_kind: "not-for-me" });
}
