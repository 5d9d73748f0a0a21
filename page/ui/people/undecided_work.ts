// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one list of undecided work (ARREST-1). The administrator answers there, changes a No, or
// closes a key (ARREST-5). Everybody else can read it.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { hasKind } from "../core/messages";
import { big, heading, pageHead, soft, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { personName } from "../core/terms";
import { listed, say } from "../core/text";
import { warningNotes, warningsOf } from "../core/warnings";
import { world } from "../core/world";
import {
    confirmOrCancel, mayChangeKeepers, otherKeyButton, runKeeperChange,
} from "../keepers/parts";
import { type KeyWork, type WorkAnswer, type WorkItem } from "./answers";
import { eachField } from "./kit";
import { decisionColumns, explainFailure, tell } from "./parts";
import {
    groupWork, phoneWarning, WORK_ANSWERS, workAnswered, type WorkGroup, workOwner, workQuestion,
    workTotals,
} from "./work_question";

/** The window's server takes 4 KiB in one field, and 64 KiB in one request. */
const IDS_IN_FIELD = 100, FIELDS_IN_JOB = 10;

/** Returns false if the user has cancelled it. Otherwise the list is read again. */
type WorkTask = () => Promise<unknown>;

export function undecidedText(count: number) {
    return say(_("Open questions about the work of revoked or unknown keys: %s."), count);
}

/** For the result of a revocation. */
export function undecidedNote({ work = [] }: KeyWork): Content {
    const count = work.filter((one) => one.answer === "unsure" && one.kind !== "consent").length;
    return count > 0 && make("p", { id: "undecided-note" }, undecidedText(count), " ",
        _("See Undecided work, under People."));
}

/** An absent disk may have been seized with the key, so no sentence asks to plug it in. */
export function revocationNotes(answer: Answer): Content {
    const away = warningsOf(answer).filter((one) => one.kind === "keeper-away-at-revocation")
        .map((one) => String(one.values?.keeper));
    const others = warningNotes({ warning_messages: warningsOf(answer).filter((one) =>
        !(one.kind === "keeper-spooled" && hasKind(one, "disk-gone"))) },
    "keeper-away-at-revocation", "keeper-unreachable");
    return away.length === 0 ? others : [soft(say(
        _("Not connected: %s. If more work of this key is found there later, you are asked about it."),
        listed(away))), others];
}

export function silentKeepersWarning({ silent = [] }: KeyWork) {
    return silent.length > 0 && warning(say(
        _("These keepers did not answer, and may hold more work: %s. Connect them if you can."),
        listed(silent)));
}

function batchesOf<T>(all: T[], size: number) {
    return Array.from({ length: Math.ceil(all.length / size) },
        (unused, i) => all.slice(i * size, (i + 1) * size));
}

async function recordWorkAnswer(job: "trust-work" | "reject-work", items: WorkItem[], key: Key) {
    const fields = batchesOf(items.map((item) => item.id), IDS_IN_FIELD).map((ids) => ids.join());
    for (const batch of batchesOf(fields, FIELDS_IN_JOB))
        if (!await runKeeperChange(job, eachField(batch), key))
            return false;
    return true;
}

function confirmTrust(items: WorkItem[]) {
    const groups = groupWork(items);
    return question<boolean>("confirm-trust", (done) => [pageHead(_("Trust this work for ever?")),
        decisionColumns(workQuestion(groups, [], ["yes"]),
            [warning(_("This cannot be undone. Nothing has been changed yet.")),
                confirmOrCancel(_("Yes, trust it"), done)])]);
}

async function saveWorkAnswers(trusted: WorkItem[], rejected: WorkItem[], key: Key) {
    if (trusted.length > 0 && !await confirmTrust(trusted))
        return false;
    if (await recordWorkAnswer("reject-work", rejected, key))
        await recordWorkAnswer("trust-work", trusted, key);
    return true;
}

function closingLabel({ who }: WorkItem) {
    return who ? say(_("Close the key of %s"), who) : _("Reject all unknown keys");
}

/** @param item any work of the key to close */
async function closeWorkKey(item: WorkItem, groups: WorkGroup[], list: KeyWork, key: Key) {
    const job = item.who ? "close-key" : "reject-unknown", fields = { id: item.id };
    const own = groups.filter((group) => workOwner(group.items[0]) === workOwner(item));
    if (!await mayChangeKeepers())
        return false;
    moment();
    const plan = await run(`try-${job}`, fields, key);
    if (plan.exit !== 0)
        return explainFailure(() => _("Nothing was changed"), plan);
    if (!await question<boolean>("confirm-close", (done) => [pageHead(closingLabel(item)),
        decisionColumns(workQuestion(own, [], ["no"]), [
            big(_("This answers No to all this work, and to any that appears later, even a withdrawal of consent. You are not asked again.")),
            silentKeepersWarning(plan), confirmOrCancel(_("Reject all of it"), done),
            warningNotes(plan, "keeper-unreachable", "journal-untrusted")])]))
        return false;
    moment();
    const { silent = [] } = list.silent?.length ? await run(`try-${job}`, fields, key) : plan;
    // A keeper that was connected meanwhile may hold real work, which the user must see first.
    return list.silent?.some((name) => !silent.includes(name))
        ? tell("keeper-returned", () => [heading(_("Nothing was changed")),
            big(_("Another keeper has answered. Read the list again before you reject everything."))])
        : runKeeperChange(job, fields, key);
}

/** A key cannot be closed while answers are unsaved: that would turn each Yes into a No. */
function workButtons(groups: WorkGroup[], stored: WorkAnswer, list: KeyWork, key: Key,
    start: (task: WorkTask) => void) {
    const trusted = workAnswered(groups, "yes");
    const rejected = stored === "no" ? [] : workAnswered(groups, "no");
    if (trusted.length + rejected.length > 0)
        return button("save-answers", _("Save the answers"),
            () => start(() => saveWorkAnswers(trusted, rejected, key)), "main");
    const owners = new Map(groups.map(({ items: [item] }) => [workOwner(item), item]));
    return stored !== "no" && [groups.length > 0 &&
        soft(_("If the rest is a thief's work, you can end these questions.")),
    actions([...owners].map(([owner, item]) => button("close-" + owner, closingLabel(item),
        () => start(() => closeWorkKey(item, groups, list, key)))),
    button("rejected-work", _("Change an earlier No"), () => start(() => showWork(key, "no"))))];
}

/** @param stored the answer that the listed work has in the journal */
async function showWork(key: Key, stored: "unsure" | "no"): Promise<undefined> {
    const rejected = stored === "no";
    const offered = WORK_ANSWERS.filter((answer) => !rejected || answer !== "unsure");
    moment();
    const list = await run(rejected ? "rejected-work" : "undecided-work", {}, key);
    if (list.exit !== 0)
        return explainFailure(() => _("The journal cannot be read"), list);
    const groups = groupWork(rejected ? list.rejected_work : list.undecided_work, stored);
    const view = (done: (task: WorkTask | Back) => void) => [
        pageHead(rejected ? _("Rejected work") : _("Undecided work")),
        decisionColumns(groups.length === 0 ? big(_("The connected keepers have no such work."))
            : workQuestion(groups, list.administrator ? offered : [], offered),
        [silentKeepersWarning(list), list.over_entries > 0 &&
            warning(_("This list may be incomplete: a key has written too much.")),
        list.administrator ? [workTotals(groups), workButtons(groups, stored, list, key, done)]
            : groups.length > 0 && [
                big(_("Only the administrator can answer. Tell them what you know. If they were arrested, call a trustee.")),
                phoneWarning(), otherKeyButton()],
        actions(!!list.silent?.length && button("connect",
            world.choosesDisks ? _("Choose more keepers' disks") : _("Try again"),
            () => done(() => host.chooseKeepers(true))), back(done)),
        warningNotes(list, "journal-untrusted", "keeper-unreachable")])];
    for (;;) {
        const task = await question(rejected ? "rejected-work" : "undecided-work", view);
        if (task === BACK)
            return undefined;
        if (await task() !== false)
            return showWork(key, stored);
    }
}

export function showUndecidedWork(key: Key) {
    return showWork(key, "unsure");
}

/** The first kit has the film's name, and must not be taken for the film's key. */
export function revocationTitle({ role, alias }: { role: string, alias: string }) {
    return role === "kit" ? say(_("Revoke the kit “%s”?"), alias)
        : say(_("Revoke the key of %s?"), personName(alias));
}
