// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens for members and trustees begin here: the ways to get a key, and the desk, which lists
// what waits for the owner of a key. `peopleHost` (window_people.js, or page/app/people.js) finds
// sticks and keepers.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { big, heading, soft } from "../core/parts";
import { moment, question } from "../core/screen";
import { APART, named, say } from "../core/text";
import { type Told } from "../core/told";
import { answerRequest, answerText, waitingRule } from "./answer";
import { dropZone, routeFiles } from "./drop";
import { contactAgain, joinWithInvitation, joinWithKeyFile, makeKeys } from "./join";
import {
    carryReplies, forgetJournalFile, mailAge, makeJournalFile, makeReplyFile, openJournalFile,
} from "./mail";
import { motionProgress, motionTitle, openMotion } from "./motions";
import { dropAwayWarnings, explainFailure, ownKeyCode } from "./parts";
import { invitePerson, proposeAdministrator, proposeTrustees, takeOffice } from "./propose";
import { comeBack, writeOwnPhrase } from "./recovery_phrase";
import { askForLocker, needsTrustees, readLockers } from "./request";

/** what a button of the desk does */
export type Task = (desk: Told) => any;

// ---- the desk ----

/** Two administrators are in force until the new one revokes the old key. */
async function mayTakeOffice({ key, state, motions }: Told) {
    const appointed = motions.some((one: Told) => one.what === "maker" && one.holds);
    const all = state.role === "maker" && state.source === "keepers" && appointed &&
        (await run("people", {}, key)).people;
    return all && all.filter((one: Told) =>
        one.role === "maker" && !one.revoked).length > 1;
}

/** @returns with `failed` if it could not be read */
export async function readDesk(key: Told): Promise<Told> {
    moment();
    const state = await run("mail-state", {}, key);
    await dropAwayWarnings(state.waiting > 0);
    const desk: Told = { key, state, requests: [], texts: [], motions: [], lockers: [] };
    if (state.exit === 0 && state.role !== "trustee")
        desk.lockers = await readLockers(key);
    if (state.exit !== 0 || !["keepers", "mail"].includes(state.source))
        return { ...desk, failed: state.exit !== 0 && state };
    const list = await run(state.role === "trustee" ? "requests" : "motions", {}, key);
    if (list.exit !== 0)
        return { ...desk, failed: list };
    Object.assign(desk, { ready: true, requests: list.requests || [], texts: list.texts || [],
        motions: list.orders });
    return { ...desk, unsettled: await mayTakeOffice(desk) };
}

export function deskItems({ requests, texts, motions, lockers, unsettled }: Told): {does: string, title: any, about: any, due: boolean, task: Task}[] {
    const answer = (one: Told) => one.said_yes ? _("You have said yes.")
        : one.said_no ? _("You have said no.") : one.expired ? _("This request has expired.")
            : one.revoked && _("revoked");
    const item = (does: string, title: any, about: any,
        due: any, task: Task) =>
        ({ does, title, about, due: Boolean(due), task });
    return [
        ...unsettled ? [item("take-office", _("Take office as administrator"), "", true,
            takeOffice)] : [],
        ...motions.map((one: Told) => item("motion-" + one.order, motionTitle(one),
            motionProgress(one), !one.why_not && (!one.holds || (one.next && one.next !== "done")),
            (desk) => openMotion(one, desk))),
        ...requests.map((one: Told) => item("request-" + one.request,
            say(_("%1$s asks to unlock the locker %2$s"), one.who || "?", one.locker),
            answer(one) || named(one.reason), !one.answered && !one.expired && !one.revoked,
            (desk) => answerRequest(one, desk))),
        ...texts.map((one: Told) => item("text-" + one.text,
            say(_("%s asks you to sign a text"), one.who || "?"),
            answer(one) || (one.wait_days > 0 && waitingRule(one)), !one.answered,
            (desk) => answerText(one, desk))),
        ...lockers.filter(needsTrustees).map((one: Told) => item(
            "locker-" + one.locker,
            say(_("The locker %s is locked"), one.locker),
            _("Ask the trustees, or collect their answers."), true,
            (desk) => askForLocker(one, desk.key))),
    ];
}

/** Where the journal comes from, and what must go back. */
export function sourceBoxes(state: Told, offer: (does: string, words: any, task: Task, kind?: string) => any) {
    const none = state.source !== "mail";
    return [state.waiting > 0 && make("div box", { id: "reply-due" },
        heading(_("Send your reply")),
        make("p", {}, _("No journal file shows yet that your answers have arrived.")),
        offer("reply", _("Make the reply file"), makeReplyFile, "main")),
    state.source !== "keepers" && make("div box", { id: "source", "data-source": state.source },
        !none ? mailAge(state) : [heading(_("No keeper is connected")),
            big(state.source === "outdated"
                ? _("Your journal file is out of date. Ask for a new one.")
                : _("Connect a keeper, or ask somebody in the production for a journal file."))],
        offer("open-journal", _("Open a journal file"), openJournalFile, none ? "main" : ""),
        // A file can show answers that its sender never stored, or that a keeper lost later.
        !none && state.waiting === 0 && offer("reply", _("Make the reply file"), makeReplyFile),
        offer("keepers", _("Connect a keeper"), () => host.people.chooseKeepers(true)))];
}

function moreTasks(state: Told, offer: (does: string, words: any, task: Task, kind?: string) => any) {
    const near = state.source === "keepers";
    return [near && make("section", {}, heading(_("For people who have no keeper")),
        offer("make-journal", _("Make a journal file"), makeJournalFile),
        offer("carry", _("Carry in a reply file"), carryReplies)),
    make("section", {}, heading(_("Changes of people")),
        near && offer("invite", _("Invite somebody"), invitePerson),
        state.quorum > 0 && [
            offer("propose-administrator", _("Propose a new administrator"), proposeAdministrator),
            offer("propose-trustees", _("Propose new trustees"), proposeTrustees)],
        ownKeyCode(state)),
    near && make("section", {},
        offer("write-phrase", _("Write down my recovery phrase"), writeOwnPhrase))];
}

function deskView(desk: Told, done: (answer: Task | number) => void) {
    const { state, key } = desk;
    const offer: Parameters<typeof moreTasks>[1] = (does, words, task, kind) => button(does, words, () => done(task), kind);
    const items = deskItems(desk), due = items.filter((one) => one.due);
    const row = (one: typeof items[0]) => offer(one.does,
        [make("b", {}, one.title), make("span", {}, one.about)], one.task, "item");
    const files = dropZone((chosen) => routeFiles(chosen, key));
    return [heading(state.role === "trustee" ? _("You are a trustee")
        : state.role === "maker" ? _("You are the administrator") : _("You are a member")),
    soft(named(key.name), key.disk && [APART, named(key.disk.name)]),
    !desk.ready && [due.map(row), files], sourceBoxes(state, offer),
    desk.ready && [make("section", { id: "due" }, heading(due.length > 0 ? _("What is waiting")
        : _("Nothing is waiting for you")), due.map(row), items.length > due.length &&
            make("details", {}, make("summary", {}, _("Earlier requests and motions")),
                items.filter((one) => !one.due).map(row)),
    offer("again", _("Check again"), () => {})), files, moreTasks(state, offer)], back(done)];
}

async function workAtDesk(key: Told) {
    while (await host.people.mayWrite() !== -1) {
        const desk = await readDesk(key);
        if (desk.failed?.error_kind === "mail-bad-copy") {
            if (await forgetJournalFile(key))
                continue;
            break;
        }
        if (desk.failed)
            return explainFailure(() => _("The journal cannot be read"), desk.failed);
        const task = await question("desk", (done) => deskView(desk, done));
        if (task === -1)
            break;
        await task(desk);
    }
    return undefined;
}

/** @param first the task that a dropped file starts */
export async function helpSomebody(first?: () => any) {
    for (; ; first = undefined) {
        const start = first || await question("people", (done) => {
            const offer = (does: string, title: any,
                about: string, task: () => any) => button(does,
                [make("b", {}, title), make("span", {}, about)], () => done(task), "item");
            return [heading(_("Be a member or a trustee")),
                offer("desk", _("See what is waiting for me"),
                    _("Answer, sign, vote, or ask for a locker."), host.people.chooseKey),
                offer("new-key", _("First time: make my contact file"),
                    _("You need a USB stick for your key."), makeKeys),
                offer("join", _("Accept an invitation"),
                    _("You need the USB stick with your key."), joinWithInvitation),
                offer("key-file", say(_("I have a key file from %s"), "safelight.html"),
                    _("You need a USB stick for your key."), joinWithKeyFile),
                offer("come-back", _("I lost my key or my passphrase"),
                    _("You need your recovery phrase and a USB stick."), comeBack),
                dropZone(routeFiles),
                button("contact-again", _("Save my contact file again"), () => done(contactAgain),
                    "link")];
        });
        const key = await start();
        if (key?.paths)
            await workAtDesk(key);
    }
}
