// SPDX-License-Identifier: GPL-3.0-or-later
//
// A trustee answers a request to unlock a locker. The screen shows all that `safelight approve`
// shows (src/programs/cli/request_text.c), from a dry run that has just made the command's checks.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { unknownRequesterTitle, withoutClaimedName } from "../core/claimed_name";
import { actions, back, button, form, submit } from "../core/controls";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, pageHead, row, sixNumbers, small, soft, tile, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import {
    accessTo, entrustedKeyWarning, isEntrustedKey, personName, phoneAdviceAbout,
} from "../core/terms";
import { named, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import {
    type AnswerJob, type ApproveJob, type Asker, type LockerRequest, type Matter, type Preview,
    type Testimony,
} from "./answers";
import { mailAge } from "./mail";
import {
    codeCheck, dateOf, dayOf, decisionColumns, explainFailure, failureBox, journalNotes, tell,
} from "./parts";
import { initialOf } from "./roster";
import { type Team } from "./team_state";
import { adviceBeforeCall, askAboutDoubts, DOUBT_KINDS, doubtsOf } from "./vouch";

/**
 * Exit 6 means that an entry is written, but no keeper has it yet.
 * @param key is in the answer only if the command did its work
 */
export function isRecorded<T extends Answer>(answer: T, key: keyof T) {
    return answer.exit === 0 || (answer.exit === 6 && answer[key] !== undefined);
}

export function tryAnswer(job: `try-${ApproveJob}`, id: string, key: Key) {
    moment();
    return run(job, { id }, key);
}

/** What can change while the trustee is on the telephone, and with it the meaning of a yes. */
export function groundsOf(tried: Preview) {
    const line = tried.would_approve || tried.would_sign || tried.would_vote;
    return JSON.stringify([Object.keys(tried).filter((name) => name.startsWith("would_")),
        doubtsOf(tried).map((one) => one.kind),
        ["holds", "next", "revoked", "early", "heard", "namesakes"]
            .map((name) => line && Reflect.get(line, name))]);
}

/** @param tried the dry run that the screen showed */
export async function giveAnswer(job: AnswerJob, id: string, key: Key, tried: Preview) {
    if (job !== "refuse" && doubtsOf(tried).length > 0) {
        if (!await askAboutDoubts(tried))
            return undefined;
        job = job === "sign-early" ? "sign-anyway" : "vouch";
    }
    const now = job === "refuse" ? tried : await tryAnswer(`try-${job}`, id, key);
    if (now.exit !== 0 && job !== "refuse")
        return explainFailure(() => _("No answer was given"), now);
    if (groundsOf(now) !== groundsOf(tried))
        return tell("answer-outdated", () => [heading(_("No answer was given")),
            big(_("Something has changed since you opened this. Open it and read it again."))]);
    moment();
    const answer = await run(job, { id }, key);
    if (!isRecorded(answer, "yes"))
        return explainFailure(() => _("No answer was given"), answer);
    return tell(answer.exit === 0 ? "answer-sent" : "answer-waits", () => answer.exit === 0
        ? [heading(_("Your answer is in the journal")),
            warningNotes(answer, "entrusted-key", ...DOUBT_KINDS)]
        : [heading(_("Your answer is saved, but not sent yet")),
            big(_("When you have answered everything, save the reply file and send it back."))]);
}

/** @param line a request or a text */
export function askerWarnings(line: Asker) {
    return [line.namesakes > 0 && warning(say(
        _("Another key is also called %1$s. This one was added on %2$s."),
        personName(line.who ?? "?"), dateOf(line.named))),
    line.revoked && warning(_("That key is blocked, and may be stolen. Warn the others.")),
    line.sent > 8 && warning(say(_("This person has sent %s requests."), line.sent))];
}

export function earlierAnswer(line: Matter) {
    return line.answered && make("p big", { id: "answered" }, line.said_yes
        ? _("You have said yes.") : line.said_no ? _("You have said no.")
            : _("You have answered this on another computer."));
}

export function refusal(line: { answered: boolean }, done: (answer: "refuse") => void) {
    return !line.answered && button("refuse", _("No, refuse"), () => done("refuse"));
}

// ---- a request ----

function statementBox(about: Testimony) {
    return make("div stack", {}, heading(_("This is one person's testimony")),
        about.author ? big(say(_("Author: %s"), personName(about.author)))
            : warning(_("The author's name cannot be checked.")),
        about.author && !about.name_signed &&
            soft(_("The name comes from the journal. The author did not sign it.")),
        about.written !== 0 && make("p", {}, _("Written on"), ": ", dayOf(about.written)),
        about.disputed && warning(_("The author's name may be false.")),
        askerWarnings({ ...about, who: about.author }),
        about.words && [make("p", {}, _("The verification code of the author's key:")),
            sixNumbers(about)]);
}

export type RequestDecision = "approve" | "refuse" | "differ";

export function requestTitle({ who, locker, statement, reason }: LockerRequest) {
    const access = accessTo(statement ? undefined : locker);
    return who ? say(_("%1$s asks to %2$s"), personName(who), access)
        : unknownRequesterTitle(reason, access);
}

export function approvalsNeeded(need: number, line: Matter) {
    return say(_("Approvals needed: %1$s of %2$s."), need, line.trustees);
}

export function requestWarnings(line: LockerRequest) {
    return [isEntrustedKey(line.locker) && warning(entrustedKeyWarning()),
        ...askerWarnings(line), line.expired && warning(_("This request has expired.")),
        line.locker_trusted === false &&
            warning(_("A previous administrator created this part of the film, and it was cancelled.")),
        line.statement && statementBox(line.statement)];
}

function reasonQuote(line: LockerRequest) {
    return make("blockquote reason", {},
        small(_("The requester's reason, which nobody has checked:")),
        named(withoutClaimedName(line.reason)));
}

function requestFacts(line: LockerRequest) {
    return small([
        line.claimed !== 0 && say(_("Sent on %s, by their own clock."), dateOf(line.claimed)),
        line.expires !== 0 && say(_("The request expires on %s."), dateOf(line.expires)),
        line.later && _("This part of the film was added after the setup."),
        _("All approvals for this part of the film add up, whoever asked, and whenever."),
        line.others > 0 && say(_("Number of other requests for it: %s."), line.others),
    ].map((sentence) => sentence && [sentence, " "]));
}

export function callRow(who = "") {
    return row(tile("phone"),
        say(_("Call %s, on a number that you already have. They must read you:"),
            personName(who || "?")), phoneAdviceAbout(who));
}

/** @param call says whom to call */
export function approvalForm(line: LockerRequest, call: Content,
    done: (decision: RequestDecision) => void) {
    return form("approve", () => done("approve"), call, sixNumbers(line), codeCheck("called"),
        warning(_("A yes cannot be revoked. Say yes only if you would decide so alone.")),
        actions(submit(_("Yes, approve")), refusal(line, done),
            button("differ", _("The codes differ"), () => done("differ"))));
}

/** A request without warnings, inside People. */
export function requestPanel(line: LockerRequest, done: (decision: RequestDecision) => void) {
    return make("section card first stack", { id: "request-" + line.request },
        make("div row", {}, initialOf(line.who ?? "", "act"), make("div grow", {},
            make("h2 title", {}, requestTitle(line)), small(approvalsNeeded(line.quorum, line)))),
        reasonQuote(line), approvalForm(line, callRow(line.who), done), requestFacts(line));
}

/** A request on a screen of its own. */
export function requestScreen(line: LockerRequest, warnings: Content, decision: Content) {
    return [pageHead(requestTitle(line), approvalsNeeded(line.quorum, line)),
        decisionColumns([warnings, requestWarnings(line), reasonQuote(line), requestFacts(line)],
            [earlierAnswer(line), decision])];
}

export function codesDiffer(line: { answered: boolean }) {
    return question<"refuse" | Back>("codes-differ", (done) => [heading(_("Do not approve")),
        warning(_("Somebody else may have sent this request. Warn the others.")),
        actions(refusal(line, done), back(done))]);
}

export async function decideRequest(decision: RequestDecision | Back, line: LockerRequest,
    key: Key, tried: Preview) {
    const job = decision === "differ" ? await codesDiffer(line) : decision;
    if (job !== BACK)
        await giveAnswer(job, line.request, key, tried);
}

export async function answerRequest(known: LockerRequest, { key, state }: Team) {
    const tried = await tryAnswer("try-vouch", known.request, key);
    const line = tried.would_approve ?? known;
    const calls = () => [adviceBeforeCall(tried), callRow(line.who)];
    const decision = await question<RequestDecision | Back>("request", (done) =>
        requestScreen(line, [mailAge(state), journalNotes(tried)], [
            tried.exit !== 0 ? [failureBox(tried), refusal(line, done)] : tried.would_approve &&
                !line.said_yes && approvalForm(line, calls(), done), back(done)]));
    await decideRequest(decision, line, key, tried);
}
