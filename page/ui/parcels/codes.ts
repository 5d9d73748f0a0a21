// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sender enters the receiver's message. The program finds its codes and the editor's request.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button, field, fileButton, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { failedWith, problemText } from "../core/messages";
import { big, heading, pageHead, soft, warning, wrong } from "../core/parts";
import { type Back, BACK, draw, moment, question, waitingBar } from "../core/screen";
import { session } from "../core/session";
import { say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { abroadCount, abroadFacts, comparedRolls, comparisonCard, type Remedy } from "./comparison";
import { requestNotes } from "./cut_request";
import { packParcels } from "./pack";
import { readOut } from "./parts";

type CodesAnswer = AnswerOf<"parcels-message">;

interface Entered {
    message: Blob;
    answer: CodesAnswer;
}

async function enter(message: Blob, key: Key): Promise<Entered> {
    return { message, answer: await run("parcels-message", { upload: message }, key) };
}

function isAccepted(answer: CodesAnswer) {
    return answer.exit === 0 || (answer.again && failedWith(answer, "nothing-arrived"));
}

/** The form stays on the screen, so that one wrong digit can be corrected. */
function askCodes(key: Key, refusal?: Entered) {
    let refused = refusal, busy = false;
    const verify = async (message: Blob, done: (accepted: Entered) => void, found?: string) => {
        [refused, busy] = [undefined, true];
        draw();
        const undone = found ? await run("undo-loss", { keeper: found }, key) : undefined;
        const entered = undone?.exit ? { message, answer: undone } : await enter(message, key);
        [refused, busy] = [entered, false];
        return isAccepted(entered.answer) ? done(entered) : draw();
    };
    const undoButton = ({ message, answer }: Entered, done: (accepted: Entered) => void) => {
        const keeper = String(answer.error_message?.values?.keeper);
        return failedWith(answer, "message-counts-lost") && actions(button("undo-loss",
            make("span", {}, say(_("“%s” is safe abroad"), keeper)),
            () => verify(message, done, keeper)));
    };
    return question<Entered | Back>("parcels-codes", (done) => form("codes-form",
        () => busy || verify(new Blob([typed("codes")]), done),
        heading(_("Enter the receiver's message")),
        big(_("Be sure who is speaking. These rolls are left out of later parcels.")),
        field("codes", _("Type the codes, or paste the whole message"),
            { required: true, rows: 4, dir: "ltr", maxlength: 1_000_000 }),
        !busy && fileButton("message", _("Choose the message as a file"),
            ([file]) => verify(file, done)),
        wrong(refused && problemText(refused.answer)), refused && undoButton(refused, done),
        busy ? [soft(_("One moment.")), waitingBar()]
            : actions(submit(_("Continue")), back(done))));
}

function lostByHand({ again_by_hand: numbers, request }: CodesAnswer) {
    return numbers ?? request?.earlier_parcels;
}

function enteredView(key: Key, answer: CodesAnswer,
    done: (next: "again" | "done" | Remedy) => void) {
    const { rolls = [], other_codes: others = [], request, abroad } = answer;
    const whole = abroad?.answer !== "not-whole" && abroad, again = lostByHand(answer);
    return [
        pageHead(whole ? abroadCount(whole)
            : request && rolls.length === 0 ? _("The editor has asked for originals")
                : say(_("Rolls confirmed as arrived: %s"), rolls.length),
        whole && abroadFacts(whole), button("done", _("Continue"), () => done("done"), "main")),
        whole ? comparisonCard(whole, done) : abroad &&
            warning(_("This message is cut off or changed. Keep your disks, and ask for the whole message as a file.")),
        requestNotes(request), warningNotes(answer),
        others.length > 0 && (!whole || whole.own_cards_only) && big(say(
            _("Codes that this key does not know: %s. Pass the message on to the other senders."),
            others.length)),
        again && [big(_("The receiver still waits for these parcels:"), " ", readOut(again)),
            actions(button("again", _("Make lost parcels again"), () => done("again")))],
        whole && comparedRolls(key, whole, done)];
}

/** Returns the numbers of the confirmed rolls. After a remedy, the message is compared again. */
export async function enterCodes(firstKey: Key): Promise<string[]> {
    let key = firstKey, entered = await askCodes(key);
    while (entered !== BACK) {
        const { message, answer } = entered, view = enteredView.bind(undefined, key, answer);
        const next = await question<"again" | "done" | Remedy>("parcels-confirmed", view);
        if (next === "again")
            await packParcels(key, false, { again: lostByHand(answer) });
        if (typeof next === "string")
            return answer.rolls?.map((roll) => roll.number) ?? [];
        await next();
        key = session.key ?? key;
        if (await host.allowWriting() === BACK)
            break;
        moment();
        entered = await enter(message, key);
        if (!isAccepted(entered.answer))
            entered = await askCodes(key, entered);
    }
    return [];
}
