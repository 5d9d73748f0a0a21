// SPDX-License-Identifier: GPL-3.0-or-later
//
// The new administrator answers the program's questions, and revokes the previous key (ASK-3).

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button, form, submit } from "../core/controls";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, pageHead, soft, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { type Question } from "../core/status";
import { listed, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Takeover } from "./answers";
import { openQuestionsText, showOpenQuestions } from "./open_questions";
import { decisionColumns, explainFailure } from "./parts";
import {
    adviceOnReplies, questionRows, type Replies, replyFields, silentKeepersWarning,
} from "./questions";
import { keptWorkText, revocationNotes } from "./revocation";
import { afterSeizure } from "./seizure";
import { loadTeam, type Team } from "./team_state";

type Step = "questions" | "seized" | "later";

function askBeforeOffice(plan: Takeover, replies: Replies) {
    return question<void | Back>("take-office", (done) => {
        const title = _("Take office as administrator"), asks = plan.questions.length > 0;
        const decision = form("take-office", done, asks && [adviceOnReplies(),
            soft(_("Without a Yes now, a blocked key stays blocked for ever. The other questions can wait."))],
        silentKeepersWarning(plan),
        warning(_("The previous administrator's key will be revoked, for ever.")),
        actions(submit(_("Take office")), back(done)),
        warningNotes(plan, "keeper-unreachable", "journal-untrusted"));
        return !asks ? [heading(title), decision]
            : [pageHead(title, _("A thief may have used the previous administrator's key.")),
                decisionColumns(questionRows(plan.questions, replies), decision)];
    });
}

function namesLine(id: string, sentence: string, names: string[]) {
    return names.length > 0 && make("p big", { id }, make("b", {}, say(sentence, listed(names))));
}

/** A question about rolls has the name of their author, whose own state is another matter. */
function subjectsOf(questions: Question[]) {
    return questions.filter((one) => one.about !== "rolls").map((one) => one.name);
}

function outcomeLines(result: Takeover, { people, kits, questions, refused }: Team) {
    const blocked = [...people, ...kits].filter((one) => one.revoked);
    return [make("p big", { id: "old-key", "data-closed": String(result.closed) },
        make("b", {}, _("The previous administrator's key is blocked."))),
    namesLine("blocked", _("Blocked: %s."), [...subjectsOf(refused),
        ...blocked.filter((one) => one.role !== "maker").map((one) => one.alias)]),
    namesLine("unconfirmed", _("Unconfirmed: %s."), subjectsOf(questions)),
    big(keptWorkText(blocked)), silentKeepersWarning(result), result.missing > 0 &&
        warning(_("Part of the journal is missing. Ask the others which keys were revoked."))];
}

/** An unconfirmed disk gets no new footage key, so its question comes before that step. */
function nextSteps(result: Takeover, { questions }: Team, done: (step: Step) => void) {
    const isNew = (one: Question) =>
        !result.questions.some(({ about, key }) => about === one.about && key === one.key);
    const asksFirst = questions.some((one) => one.about === "keeper" || isNew(one));
    return [heading(_("What to do next")), questions.length > 0 && [
        big(openQuestionsText(questions.length)), button("open-questions", _("See the questions"),
            () => done("questions"), asksFirst ? "main" : "")],
    big(_("If the old key was taken, new footage needs new keys.")),
    actions(button("seized", _("A laptop or key was taken"), () => done("seized"),
        asksFirst ? "" : "main"), button("continue", _("Later"), () => done("later"), "link"))];
}

async function showOutcome(result: Takeover, key: Key): Promise<unknown> {
    const team = await loadTeam(key);
    const step = await question<Step>("in-office", (done) => [
        pageHead(_("You are now the only administrator")),
        decisionColumns([outcomeLines(result, team), revocationNotes(result)],
            nextSteps(result, team, done))]);
    if (step !== "questions")
        return step === "seized" && afterSeizure(key);
    await showOpenQuestions(key);
    return showOutcome(result, key);
}

export async function takeOffice({ key }: Team) {
    const replies: Replies = new Map();
    moment();
    const plan = await run("try-settle", {}, key);
    if (plan.exit !== 0)
        return explainFailure(() => _("Nothing was changed"), plan);
    if (await askBeforeOffice(plan, replies) === BACK)
        return undefined;
    moment();
    const result = await run("settle-replies", replyFields(replies), key);
    return result.exit === 0 ? showOutcome(result, key)
        : explainFailure(() => _("You have not taken office yet"), result);
}
