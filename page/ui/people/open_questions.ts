// SPDX-License-Identifier: GPL-3.0-or-later
//
// The open questions (ASK-1). The administrator answers them, changes an earlier No, or ends a
// thief's repeated work by closing the key (ARREST-5). Everybody else can read them.

import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { messageLines } from "../core/messages";
import { mayChangeKeepers } from "../core/navigation";
import { big, heading, pageHead, soft, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { personName } from "../core/terms";
import { say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { confirmOrCancel, otherKeyButton, runKeeperChange } from "../keepers/parts";
import { type WorkItem } from "./answers";
import { decisionColumns, explainFailure, tell } from "./parts";
import {
    adviceOnReplies, givenReplies, notTrusted, phoneWarning, questionRows, type Replies,
    replyFields, silentKeepersWarning,
} from "./questions";

type Listing = AnswerOf<"undecided-work">;

/** The questions are read again after it. */
type Task = () => unknown;

export function openQuestionsText(count: number) {
    return say(_("Questions that the administrator must answer: %s."), count);
}

/** All unknown keys count as one, because a thief can make any number of them. */
function authorOf(item: WorkItem) {
    return item.who ? item.key : "unknown";
}

function closingLabel({ who }: WorkItem) {
    return who ? say(_("Block all new work by %s"), personName(who))
        : _("Block all work by unknown keys");
}

/** @param item any work of the key to close */
async function closeKey(item: WorkItem, list: Listing, key: Key) {
    const job = item.who ? "close-key" : "reject-unknown", fields = { id: item.id };
    const work = list.undecided_work?.filter((one) => authorOf(one) === authorOf(item)) ?? [];
    if (!await mayChangeKeepers())
        return undefined;
    moment();
    const plan = await run(`try-${job}`, fields, key);
    if (plan.exit !== 0)
        return explainFailure(() => _("Nothing was changed"), plan);
    if (!await question<boolean>("confirm-close", (done) => [pageHead(closingLabel(item)),
        decisionColumns(messageLines(work.flatMap((one) => one.acts)), [
            big(_("This answers No to all this work, and to any that appears later. You are not asked again.")),
            silentKeepersWarning(plan), confirmOrCancel(_("Block all of it"), done),
            warningNotes(plan, "keeper-unreachable", "journal-untrusted")])]))
        return undefined;
    moment();
    const { silent = [] } = list.silent?.length ? await run(`try-${job}`, fields, key) : plan;
    // A keeper that was connected meanwhile may hold real work, which the user must see first.
    return list.silent?.some((name) => !silent.includes(name))
        ? tell("keeper-returned", () => [heading(_("Nothing was changed")),
            big(_("Another keeper has answered. Read the list again before you block everything."))])
        : runKeeperChange(job, fields, key);
}

/** Work without a question, such as a withdrawal of consent, can be repeated too. */
function otherTasks(list: Listing, key: Key, start: (task: Task) => void) {
    const authors = new Map(list.undecided_work?.map((item) => [authorOf(item), item]));
    return [authors.size > 0 && soft(_("If a thief keeps writing, you can end that.")),
        actions([...authors].map(([author, item]) => button("close-" + author, closingLabel(item),
            () => start(() => closeKey(item, list, key)), "link")),
        button("earlier-no", _("Change an earlier No"),
            () => start(() => showOpenQuestions(key, true)), "link"))];
}

/** @param again shows instead the questions whose answer was No */
export async function showOpenQuestions(key: Key, again = false): Promise<undefined> {
    moment();
    const list = await run(again ? "rejected-work" : "undecided-work", {}, key);
    if (list.exit !== 0)
        return explainFailure(() => _("The journal cannot be read"), list);
    const { administrator } = list, questions = notTrusted(list.questions);
    const replies: Replies = new Map();
    const save = () => runKeeperChange(again ? "reply-again" : "reply", replyFields(replies), key);
    // The other tasks would discard the replies that are not saved yet.
    const tasks = (start: (task: Task) => void) => givenReplies(replies).length > 0
        ? button("save-answers", _("Save the answers"), () => start(save), "main")
        : !again && otherTasks(list, key, start);
    const task = await question<Task | Back>(again ? "earlier-no" : "open-questions", (done) => [
        pageHead(again ? _("Change an earlier No") : _("Open questions")),
        decisionColumns(questions.length === 0 ? big(_("There is nothing to answer."))
            : questionRows(questions, administrator ? replies : undefined),
        [questions.length > 0 && (administrator ? adviceOnReplies() : [
            big(_("Only the administrator can answer. Tell them what you know. If they were arrested, call a trustee.")),
            phoneWarning(), otherKeyButton()]),
        silentKeepersWarning(list), list.over_entries > 0 &&
            warning(_("This list may be incomplete: a key has written too much.")),
        administrator && tasks(done),
        actions(!!list.silent?.length && button("connect",
            world.choosesDisks ? _("Choose more keepers' disks") : _("Try again"),
            () => done(() => host.chooseKeepers(true))), back(done)),
        warningNotes(list, "journal-untrusted", "keeper-unreachable")])]);
    if (task === BACK)
        return undefined;
    await task();
    return showOpenQuestions(key, again);
}
