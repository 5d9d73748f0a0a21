// SPDX-License-Identifier: GPL-3.0-or-later
//
// What waits for the owner of a key: requests, texts, motions, locked lockers, and mail to send.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { withoutClaimedName } from "../core/claimed_name";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { goTo } from "../core/navigation";
import { row, tile } from "../core/parts";
import { never } from "../core/screen";
import { lockerContents } from "../core/terms";
import { named, say } from "../core/text";
import { addKeeper } from "../keepers/replace_disk";
import { answerRequest, requestTitle } from "./answer";
import { type LockerRequest, type Matter } from "./answers";
import { mailAge, makeReplyFile, openJournalFile } from "./mail";
import { motionProgress, motionTitle, openMotion } from "./motions";
import { openQuestionsText, showOpenQuestions } from "./open_questions";
import { confirmationTexts, confirmLocker, unconfirmedLockers } from "./replacement";
import { askForLocker, needsTrustees } from "./request";
import { answerText, textTitle, waitingRule } from "./sign_text";
import { takeOffice } from "./take_office";
import {
    hasOnlyParcels, isAdministrator, mayTakeOffice, type StartTask, type Team, type TeamTask,
} from "./team_state";

export interface WaitingItem {
    does: string;
    sign: Icon;
    title: Content;
    about: Content;
    /** It is not finished. */
    due: boolean;
    /** Nobody is waiting for the owner of this key to act on it. */
    optional?: boolean;
    task: TeamTask;
}

function outcomeOf(one: Matter) {
    return (one.said_yes && _("You have said yes.")) || (one.said_no && _("You have said no.")) ||
        (one.expired && _("This request has expired.")) || (one.revoked && _("blocked"));
}

export function isRequestDue(one: LockerRequest) {
    return !one.answered && !one.expired && !one.revoked;
}

function leaveToAddKeeper() {
    goTo("keepers", addKeeper);
    return never();
}

/** Taking office needs a real keeper. */
function officeItem(team: Team): WaitingItem {
    return hasOnlyParcels(team)
        ? { does: "fill-disks", sign: "disk", due: true, task: leaveToAddKeeper,
            title: say(_("First fill %s empty disks from the parcels"), team.state.disks_needed),
            about: _("For each disk, click “Add a keeper” under Keepers. Then take office here.") }
        : { does: "take-office", sign: "key", due: true, task: takeOffice,
            title: _("Take office as administrator"), about: "" };
}

export function waitingItems(team: Team): WaitingItem[] {
    const { key, state, requests, texts, motions } = team;
    const open: WaitingItem = { does: "open-questions", sign: "alert", due: true,
        title: _("Open questions"), about: openQuestionsText(team.questions.length),
        optional: !isAdministrator(team), task: () => showOpenQuestions(key) };
    return [
        ...mayTakeOffice(team) ? [officeItem(team)] : [],
        ...team.questions.length > 0 ? [open] : [],
        ...motions.map((one): WaitingItem => ({
            does: "motion-" + one.order, sign: "people", title: motionTitle(one),
            about: motionProgress(one), task: () => openMotion(one, team),
            optional: one.holds ? !one.mine : state.role !== "trustee" || one.said_yes,
            due: !one.why_not && (!one.holds || (one.next || "done") !== "done") })),
        ...requests.map((one): WaitingItem => ({
            does: "request-" + one.request, sign: "phone", title: requestTitle(one),
            about: outcomeOf(one) || named(withoutClaimedName(one.reason)),
            due: isRequestDue(one), task: () => answerRequest(one, team) })),
        ...texts.map((one): WaitingItem => ({
            does: "text-" + one.text, sign: "paper", title: textTitle(one),
            about: outcomeOf(one) || (one.wait_days > 0 && waitingRule(one)), due: !one.answered,
            optional: one.early, task: () => answerText(one, team) })),
        ...unconfirmedLockers(key).map((one): WaitingItem => ({
            does: "confirm-" + one.locker, sign: "phone", due: true, optional: true,
            ...confirmationTexts(one), task: () => confirmLocker(one, key) })),
        ...key.lockers.filter((one) => state.role !== "trustee" && needsTrustees(one))
            .map((one): WaitingItem => ({
                does: "locker-" + one.locker, sign: "lock", due: true, optional: true,
                title: say(_("Locked: %s"), lockerContents(one.locker)),
                about: _("Ask the trustees, or collect their answers."),
                task: () => askForLocker(one, key) })),
    ];
}

/** What must be sent back, and where the journal comes from if no keeper is connected. */
export function mailPanels(team: Team, start: StartTask) {
    const { state } = team, byMail = state.source === "mail", replyDue = state.waiting > 0;
    const isConnected = state.source === "keepers";
    const reply = (kind = "") =>
        button("reply", _("Make the reply file"), () => start(makeReplyFile), kind);
    return [replyDue && make("section card first stack", { id: "reply-due" },
        row(tile("mail", "act"), _("Send your reply"),
            _("No journal file shows yet that your answers have arrived.")), reply("main")),
    !isConnected && make("section card stack", { id: "source", "data-source": state.source },
        byMail ? mailAge(state) : row(tile("disk", "warn"), _("No keeper is connected"),
            state.source === "outdated" ? _("Your journal file is out of date. Ask for a new one.")
                : state.source === "parcels" ? _("You have a copy from parcels")
                : (state.role !== "maker" || state.quorum > 0) &&
                    _("Connect a keeper, or ask somebody in the team for a journal file.")),
        actions(button("keepers", _("Connect a keeper"),
            () => start(() => host.people.chooseKeepers(true))),
        button("open-journal", _("Open a journal file"),
            () => start(() => openJournalFile(team.key))),
        // A file can show answers that its sender never stored, or that a keeper lost later.
        byMail && !replyDue && reply()))];
}
