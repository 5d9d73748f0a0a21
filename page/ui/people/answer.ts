// SPDX-License-Identifier: GPL-3.0-or-later
//
// A trustee answers a request to unlock a locker, or signs a text. Each screen shows all that
// `safelight approve` shows (src/programs/cli/request_text.c, text_to_sign.c), from a dry run that
// has just made the command's checks. people_motions.js has the votes.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, form, submit } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { details, problemOf } from "../core/messages";
import { big, heading, sixNumbers, soft, warning } from "../core/parts";
import { poll } from "../core/poll";
import { moment, question, within } from "../core/screen";
import { named, plain, say } from "../core/text";
import { type Told } from "../core/told";
import { mailAge } from "./mail";
import { codeCheck, dateOf, dayOf, explainFailure, tell } from "./parts";

/**
 * Exit 6 means that an entry is written, but no keeper has it yet.
 * @param key is in the answer only if the command did its work
 */
export function isRecorded(answer: Told, key: string) {
    return answer.exit === 0 || (answer.exit === 6 && answer[key] !== undefined);
}

export async function tryAnswer(job: string, id: string, key: Told) {
    moment();
    const tried = await run(job, { id }, key);
    await within(poll()); // its warnings must be on the screen before the question
    return tried;
}

/** What can change while the trustee is on the telephone, and with it the meaning of a yes. */
export function groundsOf(tried: Told) {
    const line = tried.would_approve || tried.would_sign || tried.would_vote;
    return JSON.stringify([Object.keys(tried).filter((name) => name.startsWith("would_")),
        ["holds", "next", "revoked", "early", "heard", "namesakes"].map((name) => line?.[name])]);
}

/** @param tried the dry run that the screen showed */
export async function giveAnswer(job: string, fields: {id: string}, key: Told, tried: Told) {
    const now = job === "refuse" ? tried : await tryAnswer("try-" + job, fields.id, key);
    if (now.exit !== 0 && job !== "refuse")
        return explainFailure(() => _("No answer was given"), now);
    if (groundsOf(now) !== groundsOf(tried))
        return tell("answer-outdated", () => [heading(_("No answer was given")),
            big(_("Something has changed since you opened this. Open it and read it again."))]);
    moment();
    const answer = await run(job, fields, key);
    if (!isRecorded(answer, "yes"))
        return explainFailure(() => _("No answer was given"), answer);
    return tell(answer.exit === 0 ? "answer-sent" : "answer-waits", () => answer.exit === 0
        ? [heading(_("Your answer is in the journal"))]
        : [heading(_("Your answer is saved, but not sent yet")),
            big(_("When you have answered everything, save the reply file and send it back."))]);
}

/** @param line a request or a text */
function askerWarnings(line: Told) {
    return [line.namesakes > 0 && warning(say(
        _("Another key is also called %1$s. This one was added on %2$s."),
        line.who, dateOf(line.named))),
    line.revoked && warning(_("That key is revoked, and may be stolen. Warn the others.")),
    line.sent > 8 && warning(say(_("This person has sent %s requests."), line.sent))];
}

function earlierAnswer(line: Told) {
    return line.answered && make("p big", { id: "answered" }, line.said_yes
        ? _("You have said yes.") : line.said_no ? _("You have said no.")
            : _("You have answered this on another computer."));
}

export function refusal(line: Told, done: (answer: string) => void) {
    return !line.answered && button("refuse", _("No, refuse"), () => done("refuse"));
}

// ---- a request ----

function statementBox(about: Told) {
    return make("div box", {}, heading(_("This is one person's testimony")),
        about.author ? big(say(_("Author: %s"), about.author))
            : warning(_("The author's name cannot be checked.")),
        about.author && !about.name_signed &&
            soft(_("The name comes from the journal. The author did not sign it.")),
        about.written !== 0 && make("p", {}, _("Written on"), ": ", dayOf(about.written)),
        about.words && [make("p", {}, _("The verification code of the author's key:")),
            sixNumbers(about)],
        about.disputed && warning(_("The author's name may be false.")),
        askerWarnings({ ...about, who: about.author }));
}

export function requestView(line: Told) {
    return [heading(line.who ? say(_("%1$s asks to unlock the locker %2$s"), line.who, line.locker)
        : say(_("Somebody asks to unlock the locker %s"), line.locker)),
        askerWarnings(line), line.statement && statementBox(line.statement),
        line.later && make("p", {}, _("This locker was added after the production was set up.")),
        line.locker_trusted === false &&
            warning(_("A previous administrator created this locker, and it was cancelled.")),
        make("div box", {}, make("b", {}, _("Their reason, which nobody has checked:")),
            big(named(line.reason)),
            soft(line.claimed !== 0 &&
                say(_("Sent on %s, by their own clock."), dateOf(line.claimed)), " ",
                line.expires !== 0 && say(_("Expires on %s."), dateOf(line.expires)))),
        line.expired && warning(_("This request has expired.")),
        make("p", {}, say(_("Approvals needed: %1$s of %2$s."), line.quorum, line.trustees), " ",
            _("All approvals for this locker add up, whoever asked, and whenever."), " ",
            line.others > 0 && say(_("Other requests for this locker: %s."), line.others)),
        earlierAnswer(line)];
}

export async function answerRequest(listed: Told, desk: Told) {
    const id = listed.request;
    const tried = await tryAnswer("try-approve", id, desk.key);
    const line = tried.would_approve || listed;
    const job = await question("request", (done) => [requestView(line), mailAge(desk.state),
        tried.exit !== 0 ? [make("div box", {}, problemOf(tried)), refusal(line, done)]
            : tried.would_approve && !line.said_yes && form("approve", () => done("approve"),
                big(say(_("Call %s, on a number that you already have. They must read you:"),
                    line.who || "?")), sixNumbers(line), codeCheck("called"),
                warning(_("A yes cannot be revoked. Say yes only if you would decide so alone.")),
                submit(_("Yes, approve")), refusal(line, done)), back(done)]);
    if (job !== -1)
        await giveAnswer(job, { id }, desk.key, tried);
}

// ---- a text ----

function purposeWarning(line: Told) {
    if (line.hands_on)
        return _("This text passes your power to sign for the film to the keys that it lists.");
    if (line.purpose === "voice")
        return _("This text lists the keys that will sign for the film-makers.");
    if (line.purpose === "release")
        return _("This text releases a film. Sign only if you or somebody you trust watched it.");
    return line.purpose === "withdrawal" &&
        _("This text withdraws a film that was released. Sign it only if nobody is forcing you.");
}

export function waitingRule(line: Told) {
    return say(_("Sign only after %s days without news from this person."), line.wait_days);
}

function waitingBox(line: Told) {
    return make("div box", {}, big(waitingRule(line)),
        line.early && warning(_("The waiting time is not over.")),
        make("p", {}, say(_("Days without a check-in, as counted with the keepers: %s."),
            line.silent_days), " ",
        say(_("You first saw this text on %1$s. Check-ins since then: %2$s."),
            dateOf(line.first_seen), line.heard)),
        line.heard === 0 &&
            warning(_("Somebody who took this person's key could have written this text.")),
        make("p", {}, _("Speak to two people who would know. The person may be ill, or offline.")));
}

/** All texts but letters are written by the command, in English. */
function textContent(line: Told) {
    return make("div paper signed", { id: "content", lang: line.purpose !== "letter" && "en" },
        line.content.replace(/\n$/, "").split("\n").map((text: string) =>
            make("p", { dir: "auto" }, plain(text))));
}

function textView(line: Told) {
    return [heading(say(_("%s asks you to sign a text"), line.who || "?")), askerWarnings(line),
        purposeWarning(line) && warning(purposeWarning(line)),
        line.content !== undefined && textContent(line),
        soft(say(_("Sent on %s, by their own clock."), dateOf(line.claimed))),
        line.wait_days > 0 && waitingBox(line),
        make("p", {}, say(_("Approvals needed: %1$s of %2$s."), line.need, line.trustees), " ",
            _("The text then speaks for the film-makers, permanently.")), earlierAnswer(line)];
}

function callAboutText(line: Told) {
    return [big(say(_("Call %s, on a number that you already have. They must read you:"),
        line.who || "?")),
    make("p paper", { lang: "en", dir: "ltr" }, line.text.slice(0, 32).match(/.{4}/g).join(" ")),
    soft(_("This is the start of the text's SHA-256. If any character differs, do not sign."))];
}

/** @param anyway the command refuses unless the trustee knows better */
function signingForm(line: Told, anyway: boolean, done: (answer: string) => void) {
    const absent = anyway || line.wait_days > 0; // such a text is for when nobody can call them
    const signing = form("sign", () => done(anyway ? "sign-anyway" : "approve"),
        line.purpose === "release" && host.people.chooseWatched && make("p", {},
            button("watched", _("Compare with the film that I watched"), () => done("watched"))),
        !absent && callAboutText(line), codeCheck("called", absent
            ? _("I cannot call. Two people confirm that this text is theirs, and is due now.")
            : _("I have read all of it, and spoken with the person who asks.")),
        warning(_("A signature cannot be revoked. The text must be right today and in ten years.")),
        submit(_("Yes, sign it")), refusal(line, done));
    return !line.early ? signing : make("details", { id: "early" },
        make("summary", {}, _("Answer before the waiting time is over")), signing);
}

async function compareWatched(id: string, key: Told) {
    const tried = await host.people.chooseWatched?.((disk) => run("try-watched", { id, disk }, key));
    if (tried?.exit === 0)
        await tell("watched-same", () => [heading(_("The text lists exactly these files"))]);
    else if (tried?.error_kind === "page-unchecked")
        await tell("watched-but-page", () => [heading(_("The film's files are the same")),
            warning(say(_("The release also includes %s, which the app cannot check."),
                "voice.html")),
            big(_("Ask a trustee who has the installed program to compare too."))]);
    else if (tried)
        await explainFailure(() => _("Do not sign: the comparison failed"), tried);
}

export async function answerText(listed: Told, desk: Told) {
    const id = listed.text, anyway = Boolean(listed.early || listed.revoked);
    const tried = await tryAnswer(anyway ? "try-sign-anyway" : "try-approve", id, desk.key);
    const line = tried.would_sign || listed;
    for (;;) {
        const job = await question("text", (done) => [textView(line), mailAge(desk.state),
            // Without `would_sign`, the id is also a motion's, and a yes would be a vote.
            tried.would_sign ? !line.said_yes && signingForm(line, anyway, done)
                : tried.exit !== 0 ? [make("div box", {}, problemOf(tried)), refusal(line, done)]
                    : details([line.why_not]), back(done)]);
        if (job !== "watched")
            return job === -1 ? undefined : giveAnswer(job, { id }, desk.key, tried);
        await compareWatched(id, desk.key);
    }
}
