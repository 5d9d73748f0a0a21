// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks a trustee one question for each reason why an approval needs --vouch (ARREST-8). A dry run
// with that option gives no answer, and reports each reason as a warning.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { messageText } from "../core/messages";
import { big, heading, row, tile, warning } from "../core/parts";
import { moment, question } from "../core/screen";
import { warningsOf } from "../core/warnings";
import { type Preview } from "./answers";
import { tell } from "./parts";
import { phoneWarning } from "./questions";

function aboutKey() {
    return [_("Does only its owner have this key?"),
        _("First call somebody who has seen the key's owner. Ask whether the owner was arrested, or their computer was taken.")];
}

function aboutAdministrator() {
    return [_("Is this person still the administrator?"),
        _("Call another trustee, not the person who asks. Ask whether the administrator was replaced.")];
}

function aboutAuthor() {
    return [_("Did the owner of the key really write this?"),
        _("Ask two people who would know whether the owner prepared it, and would want it used now.")];
}

/** For each kind of warning: the question, and whom to call. */
const QUESTIONS: Record<string, (tried: Preview) => string[]> = {
    "sender-unconfirmed": () => [_("Do you know who made this request?"),
        _("Ask who made this request, and whether their key is still safe.")],
    "sender-revoked": (tried) => tried.would_sign ? aboutAuthor() : aboutKey(),
    "sender-paused": aboutKey,
    "maybe-replaced": aboutAdministrator,
    "voted-to-replace": aboutAdministrator,
    "author-undecided": aboutAuthor,
    "author-rejected": aboutAuthor,
};

export const DOUBT_KINDS = Object.keys(QUESTIONS);

export function doubtsOf(tried: Preview) {
    return warningsOf(tried).filter(({ kind = "" }) => DOUBT_KINDS.includes(kind));
}

/** Comes before the advice to call the requester, whose phone the police may have. */
export function adviceBeforeCall(tried: Preview) {
    const advice = new Set(doubtsOf(tried).filter(({ kind }) => kind !== "sender-unconfirmed")
        .map(({ kind = "" }) => QUESTIONS[kind](tried)[1]));
    return advice.size > 0 && [[...advice].map((text) => row(tile("phone"), text)), phoneWarning(),
        big(_("Go on only if no doubt remains:"))];
}

/** Returns whether every answer was Yes. No is the main button, because Yes is permanent. */
export async function askAboutDoubts(tried: Preview) {
    for (const doubt of doubtsOf(tried)) {
        const wording = () => QUESTIONS[doubt.kind ?? ""](tried);
        moment();
        const isSure = await question<boolean>("vouch", (done) =>
            make("div stack", { "data-doubt": doubt.kind }, heading(wording()[0]),
                warning(messageText(doubt)), row(tile("phone"), wording()[1]),
                actions(button("unsure", _("No, or not sure"), () => done(false), "main"),
                    // The second half of a double click must not answer the next question.
                    make("button", { "data-does": "vouch",
                        onclick: (click: MouseEvent) => click.detail < 2 && done(true) },
                    _("Yes, I am sure")))));
        if (!isSure) {
            await tell("not-vouched", () => [heading(_("No answer was given")),
                big(_("Tell the other trustees. You can open this again when you know more."))]);
            return false;
        }
    }
    return true;
}
