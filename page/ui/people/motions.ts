// SPDX-License-Identifier: GPL-3.0-or-later
//
// Motions for a new administrator or new trustees: shows one as `safelight motion` does
// (src/programs/cli/cmd_motion.c), and offers this person's next step in it.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, form, submit } from "../core/controls";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { messageList } from "../core/messages";
import { big, heading, pageHead, sixNumbers, small, soft, warning } from "../core/parts";
import { type Back, moment, question } from "../core/screen";
import { personName } from "../core/terms";
import { listed, say } from "../core/text";
import { callRow, giveAnswer, isRecorded, tryAnswer } from "./answer";
import { type Candidate, type Motion, type Preview } from "./answers";
import { mailAge } from "./mail";
import {
    codeCheck, dateOf, decisionColumns, explainFailure, failureBox, journalNotes, tell,
} from "./parts";
import { invitePerson } from "./propose";
import { hasKeeper, type Team } from "./team_state";

export function motionTitle(line: Motion) {
    return line.what === "maker" ? say(_("Make %s the administrator"), line.alias)
        : say(_("Replace the trustees with %s"),
            listed(line.newcomers.map((one) => one.alias)));
}

export function motionProgress(line: Motion) {
    const who = listed(String(line.waits_for).split(" "));
    if (line.why_not)
        return _("This motion cannot go on.");
    if (!line.holds)
        return say(_("Votes: %1$s. Needed: %2$s."), line.yes, line.need);
    if (line.next === "deal")
        return say(_("Passed. These trustees must hand their shares on: %s."), who);
    if (line.next === "accept")
        return say(_("These new trustees must take over their shares: %s."), who);
    return line.next === "hand-over"
        ? say(_("These old trustees must confirm the handover: %s."), who) : _("Complete.");
}

/** @param asks each person's code must be ticked */
export function motionPeople(line: Motion, asks: boolean) {
    const person = (one: Candidate, i: number) => make("div stack candidate", {},
        callRow(one.alias), sixNumbers(one), one.accepted && big(_("This person has accepted.")),
        asks && codeCheck("called-" + i));
    return line.what !== "maker" ? line.newcomers.map(person) : [person(line, 0),
        small(say(_("They find it under “%1$s”, after they click “%2$s”."),
            _("The code of your own key"), _("Save my contact file again")))];
}

export function motionEffects(line: Motion) {
    if (line.what === "maker")
        return [warning(say(_("%s will replace every current administrator."), line.alias)),
            big(_("An administrator adds people and keepers, but unlocks no footage."))];
    const count = line.newcomers.length;
    return [warning(say(_("Any %1$s of these %2$s people can then unlock the whole film, for ever."),
        line.quorum, count)),
    line.quorum < line.quorum_before &&
        warning(say(_("That is fewer than today: %s are needed now."), line.quorum_before)),
    count < 2 * line.quorum - 1 && warning(say(
        _("If %s of them lose their shares, the film can never be unlocked again."),
        count - line.quorum + 1))];
}

function motionState(line: Motion) {
    return [make("h2", { id: "progress", "data-next": line.next }, motionProgress(line)),
        messageList([line.why_not_message]),
        line.revoked && !line.holds &&
            warning(_("The key that proposed this motion is blocked.")),
        line.said_yes && big(_("You voted for this motion."))];
}

function voteButton(line: Motion) {
    return [warning(_("A yes cannot be revoked. Say yes only if you would decide so alone.")),
        !line.holds && soft(_("To say no, do nothing. The whole team can see who voted yes.")),
        submit(!line.holds ? _("Yes, vote for it") : line.next === "deal"
            ? _("Yes, hand my share on") : _("Yes, confirm the handover"))];
}

async function takeShare(key: Key) {
    moment();
    const taken = await run("take-share", {}, key);
    if (!isRecorded(taken, "number"))
        return explainFailure(() => _("You have no share yet"), taken);
    return tell("share-taken", () => [heading(_("Your share is valid, and is on your USB stick"))]);
}

/** @param known as it was listed */
export async function openMotion(known: Motion, team: Team) {
    const { key, state } = team;
    const takes = known.mine && known.next === "accept";
    const votes = state.role === "trustee" && !known.why_not && !takes &&
        (known.holds ? known.mine : !known.said_yes);
    const tried: Preview =
        votes ? await tryAnswer("try-approve", known.order, key) : { exit: 0 };
    const line = tried.would_vote || known;
    const invites = hasKeeper(team) && ["deal", "accept"].includes(line.next ?? "") && !takes;
    const asks = tried.would_vote !== undefined;
    const step = await question<string | Back>("motion", (done) => {
        const head = pageHead(motionTitle(line), line.who && line.claimed !== 0 &&
            say(_("Proposed by %1$s on %2$s, by their own clock."), personName(line.who),
                dateOf(line.claimed)));
        const decision = [motionState(line), tried.exit !== 0 && failureBox(tried),
            takes ? button("take-share", _("Take over my share"), () => done("take"), "main")
                : motionEffects(line), asks && voteButton(line),
            invites && button("invite", _("Invite a new trustee"), () => done("invite")),
            back(done)];
        const notes = [mailAge(state), journalNotes(tried)];
        const body = takes ? make("section card stack", {}, notes, decision)
            : decisionColumns([notes, motionPeople(line, asks)], decision);
        return [head, asks ? form("vote", () => done("approve"), body) : body];
    });
    if (step === "approve")
        await giveAnswer("approve", line.order, key, tried);
    else if (step === "take")
        await takeShare(key);
    else if (step === "invite")
        await invitePerson(team);
}
