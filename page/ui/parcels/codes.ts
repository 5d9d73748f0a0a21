// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sender enters the receiver's message. The program finds its codes and the editor's request.

import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button, field, fileButton, form, submit, typed } from "../core/controls";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { failedWith, problemText } from "../core/messages";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { type Back, BACK, draw, question } from "../core/screen";
import { say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { requestNotes } from "./cut_request";
import { packParcels } from "./pack";
import { readOut } from "./parts";

type CodesAnswer = AnswerOf<"parcels-message">;

/** The form stays on the screen, so that one wrong digit can be corrected. */
function askCodes(key: Key) {
    let answer: CodesAnswer | undefined, busy = false;
    const verify = async (message: Blob, done: (accepted: CodesAnswer) => void) => {
        [answer, busy] = [undefined, true];
        draw();
        answer = await run("parcels-message", { upload: message }, key);
        busy = false;
        return answer.exit === 0 || (answer.again && failedWith(answer, "nothing-arrived"))
            ? done(answer) : draw();
    };
    return question<CodesAnswer | Back>("parcels-codes", (done) => form("codes-form",
        () => busy || verify(new Blob([typed("codes")]), done),
        heading(_("Enter the receiver's message")),
        big(_("The receiver sees a code of ten digits for each roll that has arrived.")),
        field("codes", _("Type the codes, or paste the whole message"),
            { required: true, rows: 4, dir: "ltr", maxlength: 1_000_000 }),
        !busy && fileButton("message", _("Choose the message as a file"),
            ([file]) => verify(file, done)),
        wrong(answer && problemText(answer)),
        warning(_("Be sure who is speaking. These rolls are left out of later parcels.")),
        busy ? soft(_("One moment.")) : actions(submit(_("Continue")), back(done))));
}

/** Returns the numbers of the confirmed rolls. */
export async function enterCodes(key: Key): Promise<string[]> {
    const answer = await askCodes(key);
    if (answer === BACK)
        return [];
    const { rolls = [], other_codes: others = [], request } = answer;
    const again = answer.again ?? request?.earlier_parcels;
    const next = await question<"again" | "done">("parcels-confirmed", (done) => [
        heading(request && rolls.length === 0 ? _("The editor has asked for originals")
            : say(_("Rolls confirmed as arrived: %s"), rolls.length)),
        requestNotes(request), warningNotes(answer),
        others.length > 0 && big(say(
            _("Codes that this key does not know: %s. Pass the message on to the other senders."),
            others.length)),
        again && big([_("The receiver still waits for these parcels:"), " ", readOut(again)]),
        actions(button("done", _("Continue"), () => done("done"), "main"),
            again && button("again", _("Make lost parcels again"), () => done("again")))]);
    if (next === "again")
        await packParcels(key, false, { again });
    return rolls.map((roll) => roll.number);
}
