// SPDX-License-Identifier: GPL-3.0-or-later
//
// A member asks the trustees for a locker, through the journal or as a file, and unlocks it with
// the answers that come back.

import { type Content, make } from "../../common/dom";
import { numberedName } from "../../common/hand_on";
import { _ } from "../../common/language";
import { CLAIMED_NAME_MAX, withClaimedName } from "../core/claimed_name";
import { actions, back, button, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { isTrust, type Key, type Locker } from "../core/keys";
import { goTo } from "../core/navigation";
import { useKey } from "../core/open_key";
import { big, heading, pill, sixNumbers, small, warning, wrong } from "../core/parts";
import { pathOf } from "../core/paths";
import { type Back, BACK, moment, never, question, type View } from "../core/screen";
import {
    ENTRUSTED_KEY_LOCKER, lockerContents, REHEARSAL_LOCKER, TESTIMONY_LOCKER,
} from "../core/terms";
import { named, say } from "../core/text";
import { showTestimony } from "../testimony/testimony";
import { type Asking } from "./answers";
import { dropZone, routeFiles } from "./drop";
import {
    explainFailure, journalNotes, NOT_FOR_ME, productionsOf, runForFile, sendFile,
    tell, type WithFile,
} from "./parts";
import { enterPeople } from "./team";
import { confirmUnlocking, needsUnlockWarning } from "./unlock_warning";

/** Also updates the key, because the other places use its lockers. */
export async function readLockers(key: Key, fields: JobFields = {}, showWaiting = () => moment()):
    Promise<Locker[]> {
    showWaiting();
    const { lockers = key.lockers } = await run("unlock", fields, key);
    return Object.assign(key, { lockers }).lockers;
}

export function needsTrustees(locker: Locker) {
    return locker.state === "shut" && locker.quorum;
}

/**
 * @param reason empty: only collects the answers
 * @returns the answer of `unlock`; with `blob` if no journal could be read
 */
async function askTrustees(locker: Locker, key: Key, reason: string): Promise<WithFile<Asking>> {
    const fields = { locker: pathOf(locker, "locker") };
    moment();
    const asking = await run(reason ? "ask" : "collect", { ...fields, text: reason }, key);
    if (asking.trustees || asking.error_kind === "no-reason")
        return asking;
    return reason
        ? runForFile("ask-by-file", { ...fields, upload: new Blob([reason]) }, key)
        : runForFile("request-file", fields, key);
}

export async function saveRequest(asking: WithFile<Asking>, key: Key) {
    const made = asking.blob ? asking
        : await runForFile("request-file", { locker: pathOf(asking, "locker") }, key);
    if (made.open)
        return showUnlocked([made.locker], key);
    if (!made.blob)
        return explainFailure(() => _("The file was not made"), made);
    return sendFile("request-made", made.blob, numberedName("request"), () => [
        heading(_("Send your request")),
        big(made.locker === ENTRUSTED_KEY_LOCKER
            ? _("Send this file to each trustee, and call them.")
            : _("Send this file to the administrator, who passes it on to the trustees."))],
    () => [big(_("If somebody asks for the code of your request, read this:")), sixNumbers(made),
        big(_("When the answers come, drop their file on this page."))]);
}

export function reasonForm(done: (reason: string) => void, value?: string) {
    return form("ask", () => done(withClaimedName(typed("requester"), typed("reason"))),
        field("requester", [_("What do the trustees call you?"),
            small(_("A nickname is enough."))],
        { maxlength: CLAIMED_NAME_MAX }),
        field("reason", _("Why do you need it? The trustees read this."),
            { required: true, maxlength: 250, value }),
        big(_("Once they approve, your key can read this for ever. Keep it away from the set.")),
        submit(_("Ask the trustees")));
}

function rehearsalReason() {
    return _("This is only a test. It opens no footage.");
}

function askFirstReason() {
    return question<string>("first-request", (done) => [heading(_("Ask for the footage")),
        big(_("The footage stays locked until the trustees approve your request.")),
        reasonForm(done, _("To edit the film")),
        button("later", _("Not now"), () => done(""), "link")]);
}

/** Right after joining, so that the trustees can answer when they accept their invitations. */
export async function offerFirstRequest(key: Key) {
    const locker = (await readLockers(key)).filter(needsTrustees)
        .find((one) => one.locker === (isTrust(key) ? REHEARSAL_LOCKER : "camera"));
    if (!locker)
        return;
    let asking = await askTrustees(locker, key, "");
    if (asking.error_kind === "no-reason") {
        const reason = isTrust(key) ? rehearsalReason() : await askFirstReason();
        if (!reason)
            return;
        asking = await askTrustees(locker, key, reason);
    }
    await (asking.request || asking.open ? saveRequest(asking, key)
        : explainFailure(() => say(_("Locked: %s"), lockerContents(locker.locker)), asking));
}

export function isRefused(asking: Asking) {
    return asking.trustees !== undefined &&
        asking.trustees.length - asking.no - asking.lied < asking.quorum;
}

function answersView(asking: Asking) {
    const said: Record<string, Content> = { yes: pill(_("has approved"), "check", "act"),
        no: pill(_("has refused"), "x", "bad"), lied: pill(_("invalid answer"), "alert", "bad") };
    const missing = asking.quorum - asking.yes;
    return [big(isRefused(asking) ? _("Too many trustees have refused.")
        : missing === 1 ? _("One more approval will unlock it.")
            : say(_("%s more approvals will unlock it."), missing)),
    actions(asking.trustees?.map((one) => make("div trustee-answer", {},
        make("b", {}, named(one.alias)), ": ",
        said[one.said] ?? pill(_("no answer yet"), "clock"))))];
}

export function pendingView(asking: Asking, key: Key, onSave: () => unknown) {
    return [answersView(asking),
        big(_("Call the trustees. They will ask for this verification code:")), sixNumbers(asking),
        button("save-request", _("Save the request as a file"), onSave),
        dropZone((files) => routeFiles(files, key)), journalNotes(asking)];
}

export async function askForLocker(locker: Locker, key: Key) {
    const title = () => say(_("Locked: %s"), lockerContents(locker.locker));
    if (!await confirmUnlocking(locker.locker, key))
        return undefined;
    for (let reason = ""; ;) {
        const asking = await askTrustees(locker, key, reason);
        if (asking.open)
            return showUnlocked([locker.locker], key);
        if (!asking.request && asking.error_kind !== "no-reason")
            return explainFailure(title, asking);
        if (asking.asked && (asking.blob || isTrust(key))) // it reaches nobody unless it is saved
            return saveRequest(asking, key);
        if (asking.asked || (asking.request && !isRefused(asking)))
            return await question<boolean>("asked", (done) => [heading(title()),
                pendingView(asking, key, () => done(true)),
                button("continue", _("Continue"), () => done(false), "main"),
            ]) && saveRequest(asking, key);
        const typedNow = isTrust(key) && locker.locker === REHEARSAL_LOCKER ? rehearsalReason()
            : await question<string | Back>("ask", (done) => [heading(title()),
                isRefused(asking) && warning(_("Too many trustees have refused.")),
                reasonForm(done), back(done)]);
        if (typedNow === BACK)
            return undefined;
        reason = typedNow;
    }
}

// ---- answers that came as files ----

async function showUnlocked(lockers: string[], key: Key, above: View = () => []) {
    if (isTrust(key))
        return enterPeople(key);
    const isTestimony = lockers.every((name) => name.split("-")[0] === TESTIMONY_LOCKER);
    if (await question<void | Back>("unlocked", (done) => [above(),
        lockers.map((name) => heading(say(_("Unlocked: %s"), lockerContents(name)))),
        button("film", isTestimony ? _("Continue") : _("Go to the film"), done, "main"),
        back(done)]) === BACK ||
        await host.people.chooseKeepers() === BACK)
        return undefined;
    await readLockers(key);
    useKey(key);
    if (isTestimony)
        goTo("publish", showTestimony);
    else
        goTo("footage");
    return never();
}

/** @returns the state after the last file; `foreign` if any answer did not count */
async function addAnswers(files: Blob[], locker: Locker, key: Key) {
    const all: Asking[] = [];
    for (const upload of files)
        all.push(await run("take-answers", { locker: pathOf(locker, "locker"), upload }, key));
    return { ...all.reduce((earlier, later) => ({ ...earlier, ...later })),
        foreign: all.some((one) => !one.request) };
}

/** The administrator also drops acceptances, which look like answers but unlock nothing. */
async function mayAddAnswers(locker: Locker, key: Key) {
    if (!await needsUnlockWarning(key))
        return true;
    const { request, open } = await askTrustees(locker, key, "");
    return !request || open || confirmUnlocking(locker.locker, key);
}

/**
 * An answer does not show which request it is for, so each locked locker is tried.
 * @param anyKey of the key folder
 * @returns the key of the production that has answers
 */
export async function takeAnswers(files: Blob[], anyKey: Key): Promise<Key | undefined> {
    const all: (Asking & { foreign: boolean, key: Key })[] = [];
    let declined: Key | undefined;
    for (const key of productionsOf(anyKey))
        for (const locker of (await readLockers(key)).filter(needsTrustees))
            if (await mayAddAnswers(locker, key))
                all.push({ ...await addAnswers(files, locker, key), key });
            else
                declined = key;
    const failed = all.find((one) => one.code === "system" || one.exit === -1);
    if (failed)
        await explainFailure(() => _("The file was not opened"), failed);
    const open = all.filter((one) => one.open);
    const partial = all.filter((one) => !one.open && one.yes + one.no + one.lied > 0);
    if (open.length > 0)
        await showUnlocked(open.map((one) => one.locker), open[0].key);
    else if (partial.length > 0)
        await tell("answers-missing", () => [partial.map((one) => [
            heading(say(_("Locked: %s"), lockerContents(one.locker))), answersView(one)]),
        wrong(partial.every((one) => one.foreign) &&
            _("This file has answers to another request.")),
        dropZone((more) => routeFiles(more, anyKey))]);
    else if (declined)
        await tell("answers-declined", () => [heading(_("The file was not opened")),
            warning(_("If this file has the trustees' approvals, delete it and its message. Together with your key, they unlock the footage."))]);
    return (open[0] || partial[0] || failed)?.key ?? declined;
}

/** The answers are somebody else's, or have unlocked their locker before. */
export async function refuseAnswers(key: Key) {
    const open = (await readLockers(key)).filter((one) => one.state !== "shut")
        .map((one) => one.locker);
    return open.length > 0
        ? showUnlocked(open, key, () => [heading(_("This file unlocks nothing new"))])
        : explainFailure(() => _("This file cannot be used here"), NOT_FOR_ME);
}
