// SPDX-License-Identifier: GPL-3.0-or-later
//
// A trustee signs a text. The screen shows all that `safelight approve` shows
// (src/programs/cli/text_to_sign.c).

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button, form, submit } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { messageList } from "../core/messages";
import { big, heading, pageHead, small, soft, textCode, warning } from "../core/parts";
import { type Back, BACK, question } from "../core/screen";
import { personName } from "../core/terms";
import { plain, say } from "../core/text";
import {
    approvalsNeeded, askerWarnings, callRow, earlierAnswer, giveAnswer, refusal, tryAnswer,
} from "./answer";
import { type AnswerJob, type TextToSign } from "./answers";
import { mailAge } from "./mail";
import {
    codeCheck, dateOf, decisionColumns, explainFailure, failureBox, journalNotes, tell,
} from "./parts";
import { type Team } from "./team_state";

function purposeWarning(line: TextToSign) {
    if (line.hands_on)
        return _("This text passes your power to sign for the film to the keys that it lists.");
    if (line.purpose === "voice")
        return _("This text lists the keys that will sign for the film-makers.");
    if (line.purpose === "release")
        return _("This text releases a film. Sign only if you or somebody you trust watched it.");
    return line.purpose === "withdrawal" &&
        _("This text withdraws a film that was released. Sign it only if nobody is forcing you.");
}

export function waitingRule(line: TextToSign) {
    return say(_("Sign only after %s days without news from this person."), line.wait_days);
}

function waitingBox(line: TextToSign) {
    return make("div stack", {}, big(waitingRule(line)),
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
function textContent(line: TextToSign) {
    return make("div paper signed", { id: "content", lang: line.purpose !== "letter" && "en" },
        line.content?.replace(/\n$/, "").split("\n").map((text) =>
            make("p", { dir: "auto" }, plain(text))));
}

export function textTitle(line: TextToSign) {
    return say(_("%s asks you to sign a text"), personName(line.who || "?"));
}

function textView(line: TextToSign) {
    return [askerWarnings(line), purposeWarning(line) && warning(purposeWarning(line)),
        line.content !== undefined && textContent(line),
        small(say(_("Sent on %s, by their own clock."), dateOf(line.claimed)))];
}

function callAboutText(line: TextToSign) {
    return [callRow(line.who), textCode(line.text),
        soft(_("If any number differs, do not sign."))];
}

/** @param anyway the command refuses unless the trustee knows better */
function signingForm(line: TextToSign, anyway: boolean,
    done: (answer: AnswerJob | "watched") => void) {
    const absent = anyway || line.wait_days > 0; // such a text is for when nobody can call them
    const signing = form("sign", () => done(line.early ? "sign-early" : "approve"),
        line.purpose === "release" && host.people.chooseWatched && make("p", {},
            button("watched", _("Compare with the film that I watched"), () => done("watched"),
                "link")),
        !absent && callAboutText(line), codeCheck("called", absent
            ? _("I cannot call. Two people confirm that this text is theirs, and is due now.")
            : _("I have read all of it, and spoken with the person who asks.")),
        warning(_("A signature cannot be revoked. The text must be right today and in ten years.")),
        actions(submit(_("Yes, sign it")), refusal(line, done)));
    return !line.early ? signing : make("details", { id: "early" },
        make("summary", {}, _("Answer before the waiting time is over")), signing);
}

async function compareWatched(id: string, key: Key) {
    const tried =
        await host.people.chooseWatched?.((disk) => run("try-watched", { id, disk }, key));
    if (tried?.exit === 0)
        await tell("watched-same", () => [heading(_("The text lists exactly these files"))]);
    else if (tried)
        await explainFailure(() => _("Do not sign: the comparison failed"), tried);
}

export async function answerText(known: TextToSign, { key, state }: Team) {
    const id = known.text, anyway = Boolean(known.early || known.revoked);
    const tried = await tryAnswer(known.early ? "try-sign-anyway" : "try-vouch", id, key);
    const line = tried.would_sign ?? known;
    for (;;) {
        const job = await question<AnswerJob | "watched" | Back>("text", (done) => [
            pageHead(textTitle(line), [approvalsNeeded(line.need, line), " ",
                _("The text then speaks for the film-makers, permanently.")]),
            decisionColumns([mailAge(state), journalNotes(tried), textView(line)], [
                line.wait_days > 0 && waitingBox(line), earlierAnswer(line),
                // Without `would_sign`, the id is also a motion's, and a yes would be a vote.
                tried.would_sign ? !line.said_yes && signingForm(line, anyway, done)
                    : tried.exit !== 0 ? [failureBox(tried), refusal(line, done)]
                        : [big(_("This text cannot be signed.")),
                            messageList([line.why_not_message])],
                back(done)])]);
        if (job !== "watched")
            return job === BACK ? undefined : giveAnswer(job, id, key, tried);
        await compareWatched(id, key);
    }
}
