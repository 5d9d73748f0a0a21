// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the questions that the program asks after an arrest, and collects the replies. No reply is
// chosen beforehand, and only a Yes gives access (ASK-3).

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { messageLines } from "../core/messages";
import { big, folded, warning } from "../core/parts";
import { draw } from "../core/screen";
import { type Question } from "../core/status";
import { phoneAdvice } from "../core/terms";
import { listed, say } from "../core/text";
import { type KeyWork, type Reply } from "./answers";
import { eachField } from "./kit";

/** Further questions of one kind are folded, so that a thief cannot bury another kind. */
const SHOWN_OF_A_KIND = 8;

/** What the user has chosen, by the question's ID. */
export type Replies = Map<string, Reply>;

/** The list of rejected work also has each revocation that a Yes has lifted. */
export function notTrusted(questions: Question[] = []) {
    return questions.filter((one) => one.state !== "trusted");
}

export function givenReplies(replies: Replies) {
    return [...replies].filter(([, reply]) => reply !== "none").map((pair) => pair.join("="));
}

export function replyFields(replies: Replies) {
    const given = givenReplies(replies);
    return eachField(given.length > 0 ? given : ["none"]);
}

function questionRow({ id, about, name, lines }: Question, replies?: Replies) {
    const labels: [Reply, string][] = [["yes", _("Yes")], ["no", _("No")], ["none", _("Not sure")]];
    const toggles = replies && labels.map(([reply, label]) => make("button", {
        type: "button", "data-reply": reply, "aria-pressed": String(replies.get(id) === reply),
        onclick: () => {
            replies.set(id, reply);
            draw();
        } }, label));
    return make("div row wrap question", { "data-about": about, "data-name": name },
        make("div grow", { id: "ask-" + id }, lines.map((line) => messageLines([line]))),
        toggles && make("div replies", { role: "group", "aria-labelledby": "ask-" + id }, toggles));
}

/** @param replies without it, the questions can only be read */
export function questionRows(questions: Question[], replies?: Replies) {
    return [...new Set(questions.map((one) => one.about))].map((about) => {
        const rows = questions.filter((one) => one.about === about)
            .map((one) => questionRow(one, replies));
        const more = rows.splice(SHOWN_OF_A_KIND);
        return [rows,
            more.length > 0 && folded(say(_("More of the same kind: %s"), more.length), more)];
    });
}

export function phoneWarning() {
    return warning(phoneAdvice());
}

export function adviceOnReplies() {
    return [big(_("Choose Yes only for what you recognise. A Yes is final.")), phoneWarning()];
}

export function silentKeepersWarning({ silent = [] }: KeyWork) {
    return silent.length > 0 && warning(say(
        _("These keepers did not answer, and may hold more work: %s. Connect them if you can."),
        listed(silent)));
}
