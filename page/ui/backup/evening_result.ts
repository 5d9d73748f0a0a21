// SPDX-License-Identifier: GPL-3.0-or-later
//
// The end of an evening: each card's own verdict, and one list of what to do with cards and disks.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { type Key } from "../core/keys";
import { messageLines } from "../core/messages";
import { goTo } from "../core/navigation";
import { type Verdict } from "../core/offload";
import { pageHead } from "../core/parts";
import { APART, listed, named, say } from "../core/text";
import { type Run } from "../core/world";
import { sendAbroad } from "../parcels/send";
import { colourOf, isFolder, rollOf, timeOf, verdictOf } from "../shoot/cards";
import { eveningOf, wholeRun } from "../shoot/evening";
import { updateCard } from "../shoot/update";
import { leaveCard } from "./backup";
import { redCardsStripe, runWarnings, waitingCount } from "./card_parts";
import { eveningList } from "./evening_list";
import { proxyPill, sendTask } from "./proxies";
import { raidPanel, remarksOf, taskList, tasksAfterCards } from "./verdict";

interface Finished {
    one: Run;
    answer: Verdict;
}

function namesOf(cards: Finished[]) {
    return listed(cards.map(({ one }) => rollOf(one)));
}

function cardTasks(cards: Finished[]) {
    const safe = cards.filter(({ one }) => colourOf(one) !== "red");
    const red = cards.filter((card) => !safe.includes(card));
    const toFormat = safe.filter(({ one }) => !isFolder(one));
    const stopped = safe.filter(({ answer }) => answer.proxies?.stopped);
    return [
        red.length > 0 && [say(_("Keep these cards with you, with their tape on: %s"),
            namesOf(red)), _("Click “Show” on such a card to see what to do.")],
        safe.length > 0 && [_("Write each verdict on the card report, with its number"),
            safe.map(({ one, answer }) => make("span report-number", {}, named(rollOf(one)), APART,
                named(answer.number), APART, named(timeOf(one))))],
        stopped.length > 0 && [say(_("Proxy clips are missing for: %s"), namesOf(stopped)),
            _("Click “Show” on such a card to see what to do.")],
        toFormat.length > 0 && [say(_("Format only the cards whose tape says: %s"),
            namesOf(toFormat)),
        _("This page relies on your answers. If one was not true, keep the card."), " ",
        _("A formatted card can still be read if it is taken.")],
        safe.length > 0 && sendTask({ ...safe[0].answer, proxies: undefined })];
}

/** Cards of one camera usually have the same remarks, which then appear once. */
function remarksByCard(cards: Finished[]) {
    const groups = new Map<string, { lines: Content, cards: Finished[] }>();
    for (const card of cards) {
        const lines = make("div", {}, messageLines(remarksOf(card.answer)),
            proxyPill(card.one, card.answer));
        const text = lines.textContent;
        if (text)
            groups.set(text, { lines, cards: [...groups.get(text)?.cards ?? [], card] });
    }
    return groups.size > 0 && make("section card stack", { id: "remarks" },
        make("h2", {}, _("Remarks")), [...groups.values()].map((group) =>
            make("div", {}, make("b", {}, named(namesOf(group.cards))), group.lines)));
}

/** @param first any card of the evening */
export function eveningResult(first: Run, key?: Key) {
    const cards = eveningOf(first).flatMap((one) => {
        const answer = verdictOf(one);
        return answer ? [{ one, answer }] : [];
    });
    const lastSafe = cards.filter(({ one }) => colourOf(one) !== "red").pop();
    const { one, answer } = lastSafe ?? cards[0];
    return [pageHead(_("Tonight's cards"), "", waitingCount(one), key && [
        lastSafe && button("send-abroad", _("Send abroad"), () => goTo("keepers", sendAbroad)),
        button("next-card", _("Back up another card"), () => leaveCard(one))]),
    redCardsStripe(),
    make("div stack", { id: "at-verdicts" }, eveningList(one), updateCard(),
        make("div two verdict-panels", {},
            taskList(...cardTasks(cards), ...tasksAfterCards(one, answer, key)),
            make("div col", {}, runWarnings(wholeRun(one)), remarksByCard(cards),
                key && raidPanel(one, key))))];
}
