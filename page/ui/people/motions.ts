// SPDX-License-Identifier: GPL-3.0-or-later
//
// Motions for a new administrator or new trustees: shows one as `safelight motion` does
// (src/programs/cli/cmd_motion.c), and offers this person's next step in it.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, form, submit } from "../core/controls";
import { run } from "../core/jobs";
import { details, problemOf } from "../core/messages";
import { big, heading, sixNumbers, soft, warning } from "../core/parts";
import { moment, question } from "../core/screen";
import { listed, say } from "../core/text";
import { type Told } from "../core/told";
import { giveAnswer, isRecorded, tryAnswer } from "./answer";
import { mailAge } from "./mail";
import { codeCheck, dateOf, explainFailure, tell } from "./parts";
import { invitePerson } from "./propose";

export function motionTitle(line: Told) {
    return line.what === "maker" ? say(_("Make %s the administrator"), line.alias)
        : say(_("Replace the trustees with %s"),
            listed(line.newcomers.map((one: Told) => one.alias)));
}

export function motionProgress(line: Told) {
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

/**
 * Who gets what, with their codes.
 * @param asks each code must be ticked
 */
export function motionPeople(line: Told, asks: boolean) {
    const person = (one: Told, i: number) => make("div box", {},
        big(say(_("Call %s, on a number that you already have. They must read you:"), one.alias)),
        sixNumbers(one), one.accepted && make("p", {}, _("This person has accepted.")),
        asks && codeCheck("called-" + i));
    if (line.what === "maker")
        return [warning(say(_("%s will replace every current administrator."), line.alias)),
            make("p", {}, _("An administrator adds people and keepers, but unlocks no locker.")),
            person(line, 0),
            soft(say(_("They find it under “%1$s”, after they click “%2$s”."),
                _("The code of your own key"), _("Save my contact file again")))];
    const count = line.newcomers.length;
    return [warning(say(_("Any %1$s of these %2$s people can then unlock every locker, for ever."),
        line.quorum, count)),
    line.quorum < line.quorum_before &&
        warning(say(_("That is fewer than today: %s are needed now."), line.quorum_before)),
    count < 2 * line.quorum - 1 && warning(say(
        _("If %s of them lose their shares, no locker can ever be unlocked again."),
        count - line.quorum + 1)), line.newcomers.map(person)];
}

function motionHead(line: Told) {
    return [heading(motionTitle(line)), make("p big", { id: "progress", "data-next": line.next },
        motionProgress(line)), details([line.why_not]),
    line.who && line.claimed !== 0 && soft(say(_("Proposed by %1$s on %2$s, by their own clock."),
        line.who, dateOf(line.claimed))),
    line.revoked && !line.holds &&
        warning(_("The key that proposed this motion has been revoked.")),
    line.said_yes && make("p", {}, _("You voted for this motion."))];
}

function voteForm(line: Told, done: (answer: string) => void) {
    return form("vote", () => done("approve"), motionPeople(line, true),
        warning(_("A yes cannot be revoked. Say yes only if you would decide so alone.")),
        !line.holds && soft(_("To say no, do nothing. All members can see who voted yes.")),
        submit(!line.holds ? _("Yes, vote for it") : line.next === "deal"
            ? _("Yes, hand my share on") : _("Yes, confirm the handover")));
}

async function takeShare(key: Told) {
    moment();
    const taken = await run("take-share", {}, key);
    if (!isRecorded(taken, "number"))
        return explainFailure(() => _("You have no share yet"), taken);
    return tell("share-taken", () => [heading(_("Your share is valid, and is on your USB stick"))]);
}

/** @param known as it was listed */
export async function openMotion(known: Told, desk: Told) {
    const { key, state } = desk;
    const takes = known.mine && known.next === "accept";
    const votes = state.role === "trustee" && !known.why_not && !takes &&
        (known.holds ? known.mine : !known.said_yes);
    const tried = votes ? await tryAnswer("try-approve", known.order, key) : { exit: 0 };
    const line = tried.would_vote || known;
    const invites = state.source === "keepers" && ["deal", "accept"].includes(line.next) && !takes;
    const step = await question("motion", (done) => [motionHead(line), mailAge(state),
        takes && button("take-share", _("Take over my share"), () => done("take"), "main"),
        tried.exit !== 0 && make("div box", {}, problemOf(tried)),
        tried.would_vote ? voteForm(line, done) : !takes && motionPeople(line, false),
        invites && button("invite", _("Invite a new trustee"), () => done("invite")), back(done)]);
    if (step === "approve")
        await giveAnswer("approve", { id: line.order }, key, tried);
    else if (step === "take")
        await takeShare(key);
    else if (step === "invite")
        await invitePerson(desk);
}
