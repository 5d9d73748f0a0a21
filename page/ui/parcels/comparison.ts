// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows whether every card is abroad. The program decides that (WRAP-5), and nothing here does.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { button, type StateCard, stateCard } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { requireMemberKey } from "../core/open_key";
import { big, listPanel, row, soft, tile, warning } from "../core/parts";
import { type AbroadCount } from "../core/status";
import { personName } from "../core/terms";
import { dateOf, facts, listed, named, say } from "../core/text";
import { world } from "../core/world";
import { giveUpUnfinishedRoll } from "../keepers/give_up";
import { showOpenQuestions } from "../people/open_questions";
import { type ComparedRoll, type Comparison } from "./answers";
import { nextSteps } from "./next_steps";
import { firstRows, readOut } from "./parts";

/** A few screens, after which the same message may get another answer. */
export type Remedy = () => Promise<unknown>;
type Choose = (remedy: Remedy) => void;

export function abroadCount(count: AbroadCount) {
    return say(count.own_cards_only ? _("Cards abroad from this key: %s of %s")
        : count.lacks_newest_set ? _("Cards abroad: %s of the %s seen so far")
            : _("Cards abroad: %s of %s"), count.arrived, count.cards);
}

export function abroadFacts({ spare, time }: AbroadCount) {
    return facts(say(_("Message of %s"), dateOf(time)),
        spare > 0 ? _("with a spare copy") : _("without a spare copy"));
}

function moreDisksButton(choose: Choose) {
    return button("connect", world.choosesDisks ? _("Choose another disk") : _("Try again"),
        () => choose(() => host.chooseKeepers(true)));
}

function memberKeyButton(choose: Choose) {
    return button("member-key", _("Use the film's key"), () => choose(requireMemberKey));
}

function obstacleOf({ answer, person }: Comparison, choose: Choose): [Content, Content?] {
    switch (answer) {
    case "one-copy":
        return [_("One dead disk abroad would lose footage.")];
    case "no-key":
        return [_("No key that is known abroad opens every card.")];
    case "stale":
        return [_("A message about the disks abroad is out of date, or a computer's clock is wrong.")];
    case "own-cards-only":
        return [_("A kit knows only its own cards."), memberKeyButton(choose)];
    case "no-disk":
        return [_("No disk with cards is plugged in, so nothing was compared."),
            moreDisksButton(choose)];
    case "journal-incomplete":
        return [_("These disks lack some records, so plug in a newer disk too. If none is here, carry these disks abroad too."),
            moreDisksButton(choose)];
    case "kit-spool":
        return [_("A kit's card still waits on this computer. Open that kit, and click “Send waiting data”.")];
    case "no-recovery-record":
        return [person
            ? say(_("The recovery phrase of %s needs a record that is not abroad yet."),
                personName(person))
            : _("Your recovery phrase needs a record that is not abroad yet.")];
    case "parcels-only":
        return [_("This message is about parcels. Enter the receiver's newest message about the disks.")];
    default:
        return [_("Some cards are not abroad yet.")];
    }
}

function yesCard(abroad: Comparison): StateCard {
    const films = abroad.other_films;
    const unshared = abroad.compared.filter((disk) => films.every((one) => one.keeper !== disk));
    const keep = films.map(({ keeper, film }) => film
        ? say(_("Keep the disk “%s”: it also holds the film “%s”."), keeper, film)
        : say(_("Keep the disk “%s”: it also holds another film."), keeper));
    const basis = soft(abroad.read.length > 0 &&
        [say(_("The receiver has read: %s."), listed(abroad.read)), " "], abroad.unplugged &&
        _("The spare copy rests on the receiver's claim to have unplugged each disk."));
    if (unshared.length === 0)
        return { sign: ["disk", ""], title: keep[0], text: [keep.slice(1).map((one) => big(one)),
            big(_("Only this film's cards are abroad, if the receiver's disks are abroad.")), basis] };
    return { sign: ["check", "act"], marked: true,
        title: say(_("Every card on “%s” is abroad, if the receiver's disks are abroad"),
            listed(unshared)),
        text: [keep.map((one) => warning(one)),
            big(say(_("This rests on who sent the message. Before you destroy “%s”, call the receiver, who must save the film and play it."), listed(unshared))),
            basis] };
}

export function comparisonCard(abroad: Comparison, choose: Choose) {
    const attributes = { id: "abroad", "data-answer": abroad.answer };
    if (abroad.answer === "all-abroad")
        return stateCard(attributes, yesCard(abroad));
    const [reason, buttons] = obstacleOf(abroad, choose);
    return stateCard(attributes, { sign: ["disk", ""], title: _("Keep your disks"), buttons,
        text: [big(reason),
            abroad.withdrawn > 0 &&
                soft(say(_("Rolls that no longer count as abroad: %s."), abroad.withdrawn)),
            abroad.lost_parcels > 0 && soft(say(
                _("Lost parcels: %s. The next packing replaces them."), abroad.lost_parcels))] });
}

function rollName({ name, number }: ComparedRoll) {
    return name ? named(name) : readOut(number);
}

function remedyButton(key: Key, { name, number, reason, away }: ComparedRoll, choose: Choose) {
    if (reason === "in-spool" || (reason === "not-reported" && !away))
        return undefined;
    if (key.kit)
        return memberKeyButton(choose);
    return reason === "unconfirmed"
        ? button("open-questions", _("See the questions"),
            () => choose(() => showOpenQuestions(key)))
        : button("give-up-" + number, _("Give up this roll"),
            () => choose(() => giveUpUnfinishedRoll(key, name ?? number, number)));
}

function missingRow(key: Key, roll: ComparedRoll, choose: Choose) {
    const { name, number, reason, away } = roll;
    return row(tile("film"), rollName(roll), facts(name && readOut(number),
        reason === "unfinished" && _("Backup not finished"), reason === "unfinished" &&
            _("If you still have such a card, keep it, and back it up again."),
        reason === "in-spool" &&
            _("Only on this computer. Plug in its disks, and click “Send waiting data” under Keepers."),
        reason === "not-reported" && away && _("Only on disks that are not here"),
        reason === "unconfirmed" && _("Unconfirmed or blocked")),
    remedyButton(key, roll, choose));
}

/** No row is folded, because the user may destroy the only copy of each. */
function notComparedPanel({ given_up: givenUp, not_compared: disks }: Comparison, choose: Choose) {
    return make("div", { id: "not-compared" }, listPanel(_("Not compared"), "",
        disks.length > 0 && row(tile("disk"), named(listed(disks)),
            _("Plug in each disk that is here. It may have other cards."), moreDisksButton(choose)),
        givenUp.map((roll) => row(tile("film"), rollName(roll),
            facts(roll.name && readOut(roll.number), _("Given up or blocked")))),
        row(tile("mail"), _("Written testimony and proxy clips"))));
}

/** The rolls that no parcel will bring come first. */
export function comparedRolls(key: Key, abroad: Comparison, choose: Choose) {
    if (abroad.answer === "all-abroad")
        return notComparedPanel(abroad, choose);
    const rank = (roll: ComparedRoll) => Number(roll.reason === "not-reported" && !roll.away);
    return [nextSteps(abroad), abroad.missing.length > 0 && make("div", { id: "not-abroad" },
        listPanel(_("Not abroad"), "", firstRows([...abroad.missing]
            .sort((a, b) => rank(a) - rank(b)).map((roll) => missingRow(key, roll, choose)))))];
}
