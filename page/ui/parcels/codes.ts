// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sender enters the receiver's codes. The program finds them in the text, and verifies them.

import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button, field, form, submit, typed } from "../core/controls";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { problemText } from "../core/messages";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { type Back, BACK, draw, question } from "../core/screen";
import { say } from "../core/text";

type CodesAnswer = AnswerOf<"parcels-codes">;

/** A job's field is short. The final line break makes it a message, in which only codes count. */
function messageFields(text: string) {
    const pieces = (text + "\n").match(/[^]{0,1000}\s|[^]{1,1000}/g) ?? [];
    return Object.fromEntries(pieces.map((piece, i) => ["each" + i, piece]));
}

/** The form stays on the screen, so that one wrong digit can be corrected. */
function askCodes(key: Key) {
    let answer: CodesAnswer | undefined, busy = false;
    const verify = async (done: (accepted: CodesAnswer) => void) => {
        [answer, busy] = [undefined, true];
        draw();
        answer = await run("parcels-codes", messageFields(typed("codes")), key);
        busy = false;
        return answer.exit === 0 ? done(answer) : draw();
    };
    return question<CodesAnswer | Back>("parcels-codes", (done) => form("codes-form",
        () => busy || verify(done), heading(_("Enter the receiver's codes")),
        big(_("The receiver sees a code of ten digits for each roll that has arrived.")),
        field("codes", _("Type the codes, or paste the whole message"),
            { required: true, rows: 4, dir: "ltr", maxlength: 20000 }),
        wrong(answer && problemText(answer)),
        warning(_("Be sure who is speaking. These rolls are left out of later parcels.")),
        busy ? soft(_("One moment.")) : actions(submit(_("Continue")), back(done))));
}

/** Returns the numbers of the confirmed rolls. */
export async function enterCodes(key: Key): Promise<string[]> {
    const answer = await askCodes(key);
    if (answer === BACK)
        return [];
    await question("parcels-confirmed", (done) => [
        heading(say(_("Rolls confirmed as arrived: %s"), answer.rolls.length)),
        answer.other_codes.length > 0 && big(say(
            _("Codes that this key does not know: %s. Pass the message on to the other senders."),
            answer.other_codes.length)),
        big(_("If the receiver asks for parcels, or an uploaded roll gets no code, choose “Make lost parcels again”.")),
        actions(button("done", _("Continue"), done, "main"))]);
    return answer.rolls.map((roll) => roll.number);
}
