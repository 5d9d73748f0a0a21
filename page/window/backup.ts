// SPDX-License-Identifier: GPL-3.0-or-later
//
// Backups in the window, which sees the cards that are plugged in.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { showCard } from "../ui/backup/backup";
import {
    addNextCard, beginOffload, cardFacts, cardNotices, cardPicture, clipsOf, emptyReader,
    hasNotices, type RollChoice, rollFields, typedRoll,
} from "../ui/backup/card_parts";
import { cardQuestion, questionForm } from "../ui/backup/card_question";
import { nextCardReader } from "../ui/backup/evening_steps";
import { areClipsNotNeeded, hasLostClips, lostClipsChoice } from "../ui/backup/lost_clips";
import { proxyChoice } from "../ui/backup/proxy_choice";
import { replyButton } from "../ui/backup/questions";
import { actions, button, form } from "../ui/core/controls";
import { host } from "../ui/core/host";
import { type Key, offloadLockers } from "../ui/core/keys";
import { problemOf } from "../ui/core/messages";
import { goTo } from "../ui/core/navigation";
import { type NextCard, type StepReply } from "../ui/core/offload";
import { folded, soft, warning, wrong } from "../ui/core/parts";
import { bytesOf, pathOf } from "../ui/core/paths";
import { poll } from "../ui/core/poll";
import { draw, reveal, stage, type View, within } from "../ui/core/screen";
import { sessionState } from "../ui/core/session";
import { noAlias, say } from "../ui/core/text";
import { type Disk, type Run, world } from "../ui/core/world";
import { type CardAnswer, guidedRun, offloads, rollOf, verdictOf } from "../ui/shoot/cards";
import { unmountedDisks } from "../ui/shoot/disk_trouble";
import { wholeRun } from "../ui/shoot/evening";
import { type BackupHost } from "../ui/shoot/host";

interface CardForm extends Partial<RollChoice> {
    /** `world.plugs` when the user chose this disk as a card, or returned to its name. */
    plugs?: number;
    problem?: View;
}

const forms = sessionState(() => ({
    byPath: new Map<string, CardForm>(),
    /** A card that comes again gets its name and locker, by the likeness of its contents. */
    choices: new Map<string, RollChoice>(),
}));

function freeDisks() {
    const taken = offloads().map(wholeRun).filter((one) => !one.pulled)
        .map((one) => pathOf(one, "disk"));
    return host.isKnown() ? world.disks.filter((disk) => !taken.includes(disk.path)) : [];
}

function waitingCards() {
    return freeDisks().filter((disk) =>
        disk.clips || forms().byPath.get(disk.path)?.plugs === world.plugs);
}

async function startCard(path: string, to: RollChoice, key: Key) {
    const card: CardForm = { ...forms().byPath.get(path), ...to, problem: undefined };
    forms().byPath.set(path, card);
    if (to.roll === "")
        card.problem = noAlias;
    else if (offloads().some((one) => one.name === to.roll && !one.pulled &&
        pathOf(one, "disk") !== path))
        card.problem = () =>
            _("Another card has this name. Check the name on the card's tape again.");
    const begun = card.problem ? undefined
        : await within(beginOffload(world.guided ? "guided-offload" : "offload", path, to, key));
    if (begun?.status === 409 && begun.job === "guided-offload")
        card.problem = () =>
            _("Safelight is already working on this. Try again when it has finished.");
    else if (begun?.status !== undefined && begun.status !== 409) // 409: another window was faster
        card.problem = () => _("The backup could not start. Is the card still plugged in?");
    if (card.problem)
        reveal(".waiting .wrong");
    await within(poll());
    if (stage.name === "moment") // The user was asked which kit to use.
        goTo("backup");
    return !card.problem;
}

function startNextCard(path: string, to: RollChoice) {
    forms().byPath.set(path,
        { ...forms().byPath.get(path), problem: to.roll ? undefined : noAlias });
    return to.roll === "" ? draw() : addNextCard(path, to);
}

/** Returns to the card's form if its name may have been the fault, or if it has lost clips. */
async function retry(one: Run, key: Key) {
    const path = pathOf(one, "disk"), roll = rollOf(one), was = forms().byPath.get(path);
    if (was?.roll === roll && was.locker && offloadLockers(key).includes(was.locker) &&
        !hasLostClips(world.disks.find((disk) => disk.path === path)) &&
        verdictOf(one)?.exit !== 2 && await startCard(path, { roll, locker: was.locker }, key))
        return;
    forms().byPath.set(path, { ...forms().byPath.get(path), roll, plugs: world.plugs });
    await host.post("/forget", { run: one.run });
    await poll();
}

/** @param key none for a further card of the running backup */
function cardForm(card: Disk, key: Key | undefined, isMain: boolean) {
    // The form is new for every card, also in the same reader.
    const id = ["roll", btoa(card.path), card.roll, card.files, card.bytes].join("_")
        .replace(/\W/g, "");
    const likeness = [card.maker, card.roll, card.files, card.bytes].join();
    const was = forms().byPath.get(card.path), identity = [id, world.plugs].join();
    const proposed = was?.plugs === world.plugs && was.roll ? was
        : forms().choices.get(likeness) ?? { roll: card.roll };
    const isGuided = world.guided || key === undefined ||
        world.disks.some((disk) => disk.needs_unplugging && !disk.built_in);
    const start = async (given: CardAnswer["reply"]) => {
        const typed = typedRoll(id, key), to = { ...typed, answer: !isGuided ? undefined
            : { reply: given, roll: typed.roll, clips: clipsOf(card),
                sawNotices: hasNotices(card.notice_messages) },
        clipsNotNeeded: areClipsNotNeeded(card, identity) };
        if (card.card && to.roll !== "")
            forms().choices.set(likeness, typed);
        if (key === undefined)
            await startNextCard(card.path, to);
        else if (await startCard(card.path, to, key) && stage.name !== "backup")
            goTo("backup");
    };
    return make(isMain ? "section card waiting first" : "section card waiting",
        { id: "card-" + id }, (isGuided ? questionForm : form)("form-" + id, () => start("yes"),
            cardNotices(card.notice_messages),
            make("div row wrap", {}, cardPicture(proposed.roll), make("div grow", {},
                make("h2 title", {}, _("This card is ready for its backup")),
                soft(cardFacts(card))), rollFields(id, key, proposed),
            !isGuided && make(isMain ? "button main large" : "button large", { type: "submit" },
                _("Back up this card"))),
            lostClipsChoice(card, identity), proxyChoice(card.path, identity, clipsOf(card) > 0),
            card.half_cleared && warning(
                _("Overwriting this card was interrupted. Footage can still be recovered from it.")),
            wrong(was?.problem?.()), isGuided && cardQuestion(start, isMain)));
}

function unrecognisedCards() {
    const take = (disk: Disk) => {
        forms().byPath.set(disk.path, { plugs: world.plugs });
        return guidedRun() ? draw() : showCard();
    };
    const offer = (disk: Disk) => button("card-" + disk.name, make("span", {},
        cardFacts({ name: disk.name, built_in: disk.built_in, clips: disk.other_clips })),
    () => take(disk));
    const disks = freeDisks()
        .filter((disk) => !waitingCards().includes(disk) && !disk.trouble && disk.keepers === 0);
    const withClips = disks.filter((disk) => disk.other_clips);
    return [withClips.length > 0 && [
        make("p", {}, _("Is this a card? Choose it only if you want to back up everything on it.")),
        actions(withClips.map(offer))],
    folded(_("Is a card plugged in but not shown?"),
        make("p", {}, _("Open the card once in the file manager, or choose it here.")),
        actions(disks.filter((disk) => !disk.other_clips).map(offer)))];
}

function newCards(key: Key | undefined, alone: boolean) {
    const cards = waitingCards();
    return [make("div stack", { id: "card-trouble" },
        freeDisks().filter((disk) => disk.trouble).map((disk) => warning(
            say(_("%s cannot be read."), disk.name), " ",
            _("Try another reader, then another cable."))), alone && unmountedDisks(),
        world.cardsFailure && problemOf(world.cardsFailure)),
    cards.map((card, i) => cardForm(card, key, alone && i === 0)),
    alone && (cards.length > 0 ? unrecognisedCards()
        : key ? emptyReader(_("Put a card into the reader"), unrecognisedCards())
        : nextCardReader(unrecognisedCards()))];
}

function firstCard(key: Key, isMain: boolean) {
    const [card] = waitingCards();
    return card && cardForm(card, key, isMain);
}

function cardFields(card: Disk | NextCard) {
    return "source" in card ? { disk: btoa(card.source), roll: btoa(bytesOf(card.roll)),
        locker: card.locker && btoa(bytesOf(card.locker)), shrink: card.shrink || undefined,
        unneeded: card.clipsNotNeeded || undefined }
    : { disk: btoa(card.path) };
}

async function reply(one: Run, given: StepReply) {
    const fields = { run: one.run, step_number: one.step_number };
    const { status } = await (typeof given === "string" ? host.post("/reply", fields, given)
        : host.post("/reply", { ...fields, ...cardFields(given) }));
    return status === 200;
}

/** The card may return under another drive letter. The command checks that it is the same card. */
function returnedCardChooser(one: Run) {
    const disks = host.isKnown() ? world.disks : [], cards = disks.filter(clipsOf);
    const offer = (disk: Disk) => replyButton(one, "returned-" + disk.name,
        make("span", {}, cardFacts(disk)), disk, disk === cards[0] ? "main" : "");
    return make("div drop", {}, make("div actions", {}, cards.map(offer)),
        folded(_("Is a card plugged in but not shown?"),
            actions(disks.filter((disk) => !clipsOf(disk)).map(offer))));
}

export const backupHost: BackupHost = {
    waitingCards, firstCard, newCards, retry, reply, returnedCardChooser,
    close: () => {}, // The verdict stays in the list until its card is exchanged.
    nextCard: () => newCards(undefined, true),
    prepareState: async () => {},
    listing: () => [],
    diskSizes: () => [],
    diskChooser: () => [],
    proxyRemedy: () => world.guided
        ? _("To make them, back up the card with the app (app.html) in Chrome or Edge.")
        : _("Install FFmpeg and Bubblewrap, and put the card in again. Or use the app (app.html)."),
    readPace: [200e6, 60e6],
};
