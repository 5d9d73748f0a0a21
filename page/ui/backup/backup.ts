// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place "Back up": one screen from the card to the evening's result. The card that was clicked
// last has the top of the screen.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { resultOf } from "../core/jobs";
import { type Key, keyWords, offloadLockers } from "../core/keys";
import { maskedIfLocked } from "../core/messages";
import { goOutside, goTo } from "../core/navigation";
import { big, pageHead, row, small, tile } from "../core/parts";
import { draw, go, show, stage } from "../core/screen";
import { session, sessionState } from "../core/session";
import { sharedStatus } from "../core/shared_status";
import { type Run, world } from "../core/world";
import { eraseButton } from "../erase/erase";
import { restoreKey } from "../people/recovery_phrase";
import { confirmationRows, confirmLocker } from "../people/replacement";
import { finishSetup } from "../setup/finish";
import {
    canBackUp, colourOf, confirmedSteps, guidedRun, hasBegunUpdate, isCurrent, isGuided, offloads,
    redCards, rollOf, safeLine, stepOf, verdictOf,
} from "../shoot/cards";
import { wholeRun } from "../shoot/evening";
import { openKitButton } from "../shoot/other_kits";
import { taskPanel } from "../shoot/task_list";
import { stopUpdateForBackup } from "../shoot/update";
import { redCardsStripe } from "./card_parts";
import { copyingView } from "./copying";
import { beforeTheFirstCard, keeperShelf, otherCards, waitingData } from "./overview";
import { cardsInUseNote } from "./proxies";
import { guidedView } from "./questions";
import { resultView } from "./result";
import { sheetLink } from "./sheet";

const viewing = sessionState(() => ({
    /** The last run that was begun, in any window. */
    newest: 0,
    /** The run at the top. With 0, the screen asks for a card. */
    chosen: 0,
    /** One card of that run, if it has several. With "", the first that is not safe. */
    roll: "",
    /** What the top showed when it was last scrolled into view. */
    revealed: "",
}));

export function showCard(one?: Run) {
    shownCard();
    Object.assign(viewing(), { chosen: one?.run ?? 0, roll: one?.card?.roll ?? "" });
    draw();
}

/** From another place. */
export function openCard(one: Run) {
    showCard(one);
    goTo("backup");
}

export async function leaveCard(one: Run) {
    if (hasBegunUpdate(one))
        await stopUpdateForBackup();
    host.backup.close(one);
    showCard();
}

function shownCard() {
    const state = viewing(), newest = offloads().pop()?.run ?? 0;
    if (newest > state.newest)
        Object.assign(state, { newest, chosen: newest, roll: "" });
    const cards = offloads().filter((one) => one.run === state.chosen && isCurrent(one));
    const guided = guidedRun();
    return (guided && !hasBegunUpdate(guided) ? guided : undefined) ??
        cards.find((one) => rollOf(one) === state.roll) ??
        cards.find((one) => colourOf(one) === "red") ?? cards.pop() ?? guided;
}

function isBeingGuided(one: Run) {
    return isGuided(one) && !(one.card ? resultOf(one) || hasBegunUpdate(one) : verdictOf(one));
}

function hasResult(one: Run) {
    return !isBeingGuided(one) && verdictOf(one) !== undefined;
}

function cardView(one: Run, key?: Key) {
    return hasResult(one) ? resultView(one, key)
        : isBeingGuided(one) ? guidedView(one) : copyingView(one);
}

/** The screen keeps its name, so draw() does not know when it has something new to read. */
function keepInView(one?: Run) {
    const step = one && stepOf(one), listens = step?.step !== "return-disk" && !one?.step_answered;
    const now = [one?.run, viewing().roll, one && verdictOf(one)?.exit, step?.step, listens].join();
    if (now !== viewing().revealed)
        queueMicrotask(() => {
            window.scrollTo(0, 0);
            if (document.activeElement === document.body)
                (document.querySelector<HTMLElement>("main .order") ?? document.querySelector("h1"))
                    ?.focus({ preventScroll: true });
        });
    viewing().revealed = now;
}

function kitButtons(key: Key, kind: string) {
    return [openKitButton(key, kind),
        !key.kit && !key.memory && offloadLockers(key).length > 0 &&
            button("make-kit", _("Make a kit"), () => go(finishSetup, key))];
}

function kitNeeded(key: Key) {
    return make("section card stack", { id: "at-kit-needed" },
        make("h2 title", {}, _("This key cannot back up cards")),
        big(_("Use a kit, or put your key onto a USB stick first.")),
        actions(kitButtons(key, "main"), key.memory &&
            button("key-to-stick", _("Put my key onto a USB stick"), () => goOutside(restoreKey))));
}

function keyNote(key: Key) {
    if (key.kit)
        return small(_("A kit cannot show footage. To watch it, click “Use another key”."));
    return [!key.own && make("section card list", {}, row(tile("key"),
        _("Your key can read the film, and must stay plugged in for a backup"),
        _("A kit backs up cards, but cannot read the film."), kitButtons(key, "")))];
}

function newLockers(key: Key) {
    return confirmationRows(key, (locker) => go(async () => {
        await confirmLocker(locker, key);
        goTo("backup");
    }));
}

function backupView(key: Key) {
    const one = shownCard(), usable = canBackUp(key);
    sharedStatus(key); // This also stops its reading while a backup runs.
    keepInView(one);
    const card = one && maskedIfLocked(one, () => cardView(one, key));
    if (one && isBeingGuided(one))
        return card;
    const alerts = one ? undefined : beforeTheFirstCard(key);
    return [make("div stack", { id: "top" },
        one ? card : [pageHead(_("Back up"), "", eraseButton(_("Erase a card or disk"), "link"),
            sheetLink()), alerts?.banner, cardsInUseNote(), newLockers(key)]),
    make("div stack", { id: "cards" },
        usable ? host.backup.newCards(key, !one) : !one && kitNeeded(key)),
    make("div stack", { id: "rest" },
        alerts && [taskPanel(alerts.tasks), keeperShelf(key)],
        !(one && hasResult(one)) && otherCards(key, one),
        waitingData(key), !one && usable && keyNote(key),
        world.windows > 1 && small(_("Another window is open. Both show the same cards.")),
        // A kit's file is often named after the film (P1).
        !key.kit && !one && small(_("Encrypted for:"), " ", keyWords(key)))];
}

/** A backup, from its steps to its verdict, for the lock screen. It needs no key. */
export function lockedBackupView(): Content {
    const one = shownCard();
    if (one === undefined)
        return false;
    keepInView(one);
    return [cardView(one), !hasResult(one) && otherCards(undefined, one)];
}

export function showBackup(key: Key) {
    show("backup", () => backupView(session.key ?? key));
}

/**
 * Names the cards that are not safe, above every other screen but Start. A window that was opened
 * again also shows the other verdicts, before it has the passphrase.
 */
export function backupBanner(): Content {
    const [red] = redCards().filter(isCurrent);
    const open = () => openCard(wholeRun(red));
    return !["backup", "start"].includes(stage.name) && [
        red && stage.name !== "home" && // Home's own banner names them.
            redCardsStripe(undefined, session.key && button("open-card", _("Show"), open)),
        !session.key && offloads().filter((one) => isCurrent(one) && colourOf(one) !== "red")
            .map((one) => make("p box", {}, safeLine(one), " ", small(confirmedSteps([one])))),
        cardsInUseNote()];
}
