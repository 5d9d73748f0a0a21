// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts that several stages of a backup show.

import { type Content, make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { field, typed } from "../core/controls";
import { diskOf } from "../core/disks";
import { host } from "../core/host";
import { begin, type JobFields, run } from "../core/jobs";
import { type Key, offloadLockers } from "../core/keys";
import { hasKind, type Message } from "../core/messages";
import { useKey } from "../core/open_key";
import { heading, pageHead, pill, stepBar } from "../core/parts";
import { bytesOf, nameOf, pathOf } from "../core/paths";
import { within } from "../core/screen";
import { session, sessionState } from "../core/session";
import { lockerContents } from "../core/terms";
import { alias, amount, facts, named, plain, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Disk, type Run, world } from "../core/world";
import {
    type CardAnswer, type CardTraits, guidedRun, isFolder, isGuided, isSameCard, notesOf, redCards,
    rollOf, stepOf, unsafeLine, verdictOf,
} from "../shoot/cards";
import { noteFilmFacts } from "../shoot/film_facts";
import { keyForNextCard } from "../shoot/other_kits";
import { keysInUse } from "../shoot/tasks_of_kits";
import { stopUpdateForBackup } from "../shoot/update";
import { chimeSwitch } from "./chime";
import { eveningHead } from "./evening_list";
import { shouldMakeProxies } from "./proxy_choice";
import { replyToStep } from "./replies";

export function cardPicture(label = "") {
    return make("span card-picture", { "aria-hidden": "true" },
        make("span", {}, [...label].length <= 5 && named(label)));
}

export function clipsOf(card: Partial<Disk>) {
    return card.clips ?? card.other_clips ?? 0;
}

export function cardFacts(card: Partial<Disk>) {
    const { name, maker, bytes = 0 } = card, clips = clipsOf(card);
    return facts(name && named(name), card.built_in && _("built into this computer"),
        maker && named(maker), clips > 0 && say(_("Clips: %s"), clips), bytes > 0 && amount(bytes));
}

export function runFacts(one: Run) {
    if (one.card) { // The run's path is that of another card.
        const { clips, bytes } = one.card.step ?? {};
        return cardFacts({ clips, bytes });
    }
    const path = pathOf(one, "disk"), disk = one.pulled ? undefined : diskOf(path);
    const counted = [verdictOf(one), stepOf(one), disk].find((from) => from?.bytes);
    return cardFacts({ name: nameOf(path), maker: disk?.maker, clips: counted?.clips,
        bytes: counted?.bytes });
}

function backupSteps(current: number) {
    return stepBar([_("Card"), _("Encrypt and copy"), _("Verify"), _("Result")], current);
}

/** A backup that is still running is no emergency. */
export function notYet(title: Content, text?: Content) {
    return make("div row box", { id: "not-yet" }, icon("clock"),
        make("p grow", {}, make("b", {}, title), " ", text));
}

export function notYetTitle(one: Run) {
    return isFolder(one) ? _("The backup is not finished yet.") : _("Do not format this card yet.");
}

/** Names the red cards, so that nobody takes another card's verdict for theirs. */
export function redCardsStripe(except?: Run, tool?: Content) {
    const cards = redCards().filter((one) => !isSameCard(one, except))
        .filter((one) => one.ended || one.run !== except?.run); // runningHead() names these.
    return cards.length > 0 && make("div row stripe red", { id: "red-cards" }, icon("alert"),
        make("b grow", {}, unsafeLine(cards)), tool);
}

/** The form of a waiting card may be out of view, below the card that is shown. */
export function waitingCount(one: Run) {
    const count = host.backup.waitingCards().length;
    return count > 0 && one.run !== guidedRun()?.run &&
        pill(say(_("Other cards waiting: %s"), count), "card", "warn");
}

/** The top of the screen while a card has no verdict. */
export function runningHead(one: Run, step: number, tool: Content, text?: Content) {
    if (one.card || stepOf(one)?.step === "next-card")
        return eveningHead(one, tool, text);
    return [pageHead(say(_("Backing up %s"), rollOf(one)), runFacts(one), waitingCount(one),
        chimeSwitch(), tool),
    step > 0 && notYet(notYetTitle(one), text), backupSteps(step)];
}

export interface RollChoice {
    roll: string;
    locker: string;
    /** Absent if the form has not asked the question. The command then asks it. */
    answer?: CardAnswer;
    traits?: CardTraits;
    /** The user's declaration about the card's empty or missing clips (SAFE-36). */
    clipsNotNeeded?: boolean;
}

function noteChoice(one: Pick<Run, "run" | "errand">, { roll, answer, traits }: RollChoice) {
    notesOf(one).answer = answer;
    if (traits)
        notesOf(one).traits.set(roll, traits);
}

/** Further cards use the key of the first, and may be added behind the lock. */
let lockersOfRun: string[] = [];

export function lockersFor(key?: Key) {
    const known = key ?? (lockersOfRun.length === 0 && session.key); // A window was opened again.
    return known ? offloadLockers(known) : lockersOfRun;
}

/** @param key none for a further card of the running backup */
export function rollFields(id: string, key: Key | undefined, proposed: Partial<RollChoice>) {
    const lockers = lockersFor(key);
    return [lockers.length > 1 && make("label field", {}, _("What is on the card?"),
        make("select", { id: id + "-locker" }, lockers.map((name) =>
            make("option", { value: name, selected: name === proposed.locker },
                plain(lockerContents(name)))))),
    make("div roll-name", {},
        field(id, _("Name on the tape"), { value: proposed.roll, dir: "ltr" }))];
}

/** `roll` is empty if the typed text cannot be a name. */
export function typedRoll(id: string, key?: Key): RollChoice {
    const lockers = lockersFor(key);
    return { roll: alias(typed(id)),
        locker: lockers.length > 1 ? typed(id + "-locker") : lockers[0] };
}

/** Only the command knows whether enough other keepers can be verified without unplugging. */
async function needsUnplugging(fields: JobFields, key: Key) {
    if (!world.disks.some((disk) => disk.needs_unplugging && !disk.built_in))
        return false;
    const { warning_messages: warnings = [] } = await run("try-offload", fields, key);
    return warnings.some((message) => hasKind(message, "unplugging-needed"));
}

/** The rolls that the user wants backed up although a thief could read them (NOTICE-4). */
const insisted = sessionState(() => new Set<string>());

export function insistOnBackup(roll: string) {
    insisted().add(roll);
}

export async function beginOffload(job: "offload" | "guided-offload", disk: string, to: RollChoice,
    open: Key) {
    const key = await within(keyForNextCard(open)), known = keysInUse(open);
    await within(stopUpdateForBackup());
    if (key !== open)
        useKey(key);
    lockersOfRun = [...new Set([to.locker, ...offloadLockers(key)])];
    noteFilmFacts(known, key.id);
    const fields = { disk, roll: bytesOf(to.roll), locker: bytesOf(to.locker),
        anyway: insisted().delete(to.roll) ? "yes" : undefined };
    const errand = job === "offload" && await needsUnplugging(fields, key) ? "guided-offload" : job;
    const begun = await begin(errand,
        { ...fields, shrink: shouldMakeProxies(disk) ? "yes" : undefined,
            unneeded: to.clipsNotNeeded ? "yes" : undefined }, key);
    if (begun.run)
        noteChoice({ run: begun.run, errand }, to);
    return begun;
}

/** Adds a card to the running backup. */
export async function addNextCard(source: string, to: RollChoice) {
    const one = guidedRun();
    if (!one || stepOf(one)?.step !== "next-card")
        return;
    noteChoice(one, to);
    await replyToStep(one, { roll: to.roll, locker: to.locker, source,
        shrink: shouldMakeProxies(source), clipsNotNeeded: to.clipsNotNeeded });
}

/** A box that asks for a card. */
export function emptyReader(title: Content, ...content: Content[]) {
    return make("section card stack reader", { id: "at-card" }, cardPicture(),
        heading(title, true), content);
}

const NOTICE_KINDS = ["card-trash", "file-in-trash", "card-placeholders", "file-placeholder",
    "card-lost-clips", "file-empty", "file-without-clip"];

export function hasNotices(messages: Message[] = []) {
    return messages.some((message) => hasKind(message, ...NOTICE_KINDS));
}

/** Deleted files, placeholders and lost clips. Put this above the button that starts the copy. */
export function cardNotices(messages: Message[] = []) {
    const notices = messages.filter((message) => hasKind(message, ...NOTICE_KINDS));
    return notices.length > 0 &&
        make("div card-notices", {}, warningNotes({ warning_messages: notices }));
}

/** Every read before the unplugging may come from a cache, which is why the steps exist. */
export function runWarnings(one: Run, ...explained: string[]) {
    return warningNotes(one, ...explained, ...NOTICE_KINDS,
        ...isGuided(one) ? ["keeper-cached", "eject-disks"] : []);
}
