// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps that only an evening with several cards has: the next card, and what follows a verdict.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Progress } from "../core/answers";
import { host } from "../core/host";
import { answerOf } from "../core/jobs";
import { messageText } from "../core/messages";
import { type Step } from "../core/offload";
import { big, soft, warning, wrong } from "../core/parts";
import { preparationBar } from "../core/progress";
import { APART, say } from "../core/text";
import { type Run, world } from "../core/world";
import {
    hasChangedFile, isFolder, isMakingProxies, isTooLarge, notesOf, rollOf, stepOf, unsafeLine,
    verdictOf,
} from "../shoot/cards";
import { justFinishedCard, wholeRun } from "../shoot/evening";
import { emptyReader, lockersFor, runningHead } from "./card_parts";
import { pauseButton } from "./copying";
import { eveningHead } from "./evening_list";
import { cardsInUseNote, proxyProgress } from "./proxies";
import { replyButton } from "./questions";

/** A card that has failed gets no step for pulling it out. */
function failedCardNote(one: Run) {
    const failed = justFinishedCard(one), answer = failed && verdictOf(failed);
    const reason = answer?.reason_messages?.[0] ?? answer?.error_message;
    if (answer && isFolder(failed) && isTooLarge(failed))
        return wrong([unsafeLine([failed]), APART, _("The disks have no room for this folder."),
            " ", _("To store less, choose a folder inside it.")]);
    return answer && wrong([
        isFolder(failed) ? [unsafeLine([failed]), APART]
            : [say(_("%s is not backed up. Try it again, or put it aside with its tape on."),
                rollOf(failed)), " "],
        reason && messageText(reason), isFolder(failed) && hasChangedFile(failed) &&
            [" ", _("Close the program that uses it, and choose the folder again.")]]);
}

export function nextCardView(one: Run, step: Step) {
    // A refusal must not be read for the card that was put in after it.
    const refusal = notesOf(one).plugsAtStep === world.plugs && step.problem_message;
    return [runningHead(one, 0, false),
        make("div stack", { id: "at-step-next-card" }, failedCardNote(one),
            wrong(refusal && messageText(refusal)),
            // Unasked, an interview could be encrypted for the previous card's readers.
            lockersFor().length > 0 ? host.backup.nextCard()
                : warning(_("Unlock Safelight to add another card.")),
            make("div actions claim", {},
                replyButton(one, "no", _("No more cards: continue"), "no", "large")))];
}

/** A box that asks for the next card. */
export function nextCardReader(chooser: Content) {
    return emptyReader(_("Put the next card into the reader"),
        soft(_("Keep the copied cards near you, with their tape on. Each goes in once more.")),
        chooser);
}

/** The command recognises a card by its files. An unexpected one may have the wrong tape. */
export function otherCardNote(one: Run) {
    const step = stepOf(one);
    return one.card && step?.step === "return-card" && step.roll !== rollOf(one) && warning(say(
        _("The card in the reader is %s, not %s. Any order is fine, but check its tape."),
        rollOf(one), step.roll ?? ""));
}

/** A card has its verdict, and the command has not yet asked for the next one. */
export function afterVerdictView(one: Run) {
    const busy = isMakingProxies(one);
    return [eveningHead(one, !busy && pauseButton(wholeRun(one))),
        busy ? [cardsInUseNote(), proxyProgress(one)] : make("section card stack",
            { id: "at-looking" }, big(_("Leave everything plugged in.")),
            answerOf<Progress>(one.later_progress ?? "").task === "update-read-back" &&
                soft(_("Safelight now also verifies the rolls that an update has copied.")),
            preparationBar(one))];
}
