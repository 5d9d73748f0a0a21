// SPDX-License-Identifier: GPL-3.0-or-later
//
// Backups in the app, where the user chooses each card, and every offload is a guided one.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { showCard } from "../ui/backup/backup";
import { addNextCard, beginOffload, emptyReader, type RollChoice } from "../ui/backup/card_parts";
import { nextCardReader } from "../ui/backup/evening_steps";
import { replyToStep } from "../ui/backup/replies";
import { type Key } from "../ui/core/keys";
import { isLocked } from "../ui/core/messages";
import { goTo } from "../ui/core/navigation";
import { type StepReply } from "../ui/core/offload";
import { pageHead, soft, warning } from "../ui/core/parts";
import { nameOf } from "../ui/core/paths";
import { poll } from "../ui/core/poll";
import {
    type Back, BACK, draw, moment, onLeave, question, show, stage, type View, within,
} from "../ui/core/screen";
import { sessionState } from "../ui/core/session";
import { named, say } from "../ui/core/text";
import { type Run } from "../ui/core/world";
import {
    diskReportRun, guidedRun, hasReason, isCurrent, isFolder, notesOf, offloads, rollOf, stepOf,
} from "../ui/shoot/cards";
import { wholeRun } from "../ui/shoot/evening";
import { type BackupHost } from "../ui/shoot/host";
import {
    cardListing, forgetCard, holdCard, keepLocalFolder, mountReturnedCard,
} from "./backup_card";
import { cardForm } from "./card_form";
import { converterProblem } from "./converter_workers";
import { diskSizeForm } from "./disk_size_form";
import { contentsOf } from "./folder_listing";
import { folderChooser } from "./folder_screens";
import { type Folder } from "./folders";
import { hostRun, post } from "./jobs";
import { diskOfKey, mountKitState } from "./kit_state";
import { allowWriting, requireWritable } from "./offline";
import { watchUnplugging } from "./step_watch";

function newChoosers() {
    return {
        journey: stage.journey,
        card: folderChooser({ list: true }, (card) =>
            goTo("backup", (key) => startCard(card, key))),
        nextCard: folderChooser({ list: true }, takeNextCard),
        /** A file by which the card that has returned differs from its first list. */
        changedFile: undefined as string | undefined,
        /** Once the next card is chosen. */
        nextRoll: undefined as View | undefined,
        returnedCard: folderChooser({ list: true }, takeReturnedCard),
        disk: folderChooser({ write: true, refuse: (disk) => disk.keepers === 0 &&
            say(disk.found.renamed.length > 0 ? _("%s has a keeper's folder that was renamed.")
                : _("No keeper was found in %s."), disk.name) }, takeDisk),
    };
}

const choosing = sessionState(() => ({
    /** The name and locker of the last card, until the user goes on to another. */
    proposed: {} as Partial<RollChoice>,
    /** Starts the last backup again, with the same card and answers. */
    restart: undefined as { roll: string, start: (key: Key) => Promise<void> } | undefined,
    choosers: newChoosers(),
}));

/** A chooser keeps its last complaint, so each visit of the screen gets new ones. */
function choosers() {
    const state = choosing();
    if (state.choosers.journey !== stage.journey)
        state.choosers = newChoosers();
    return state.choosers;
}

function askRoll(card: Folder, key: Key) {
    let view: View | undefined;
    return question<RollChoice | Back>("roll", (done) => [pageHead(_("Back up"), named(card.name)),
        (view ??= cardForm(card, key, choosing().proposed.locker, done))()]);
}

function takeNextCard(card: Folder): void {
    choosers().nextRoll = cardForm(card, undefined, undefined, (to) => {
        choosers().nextRoll = undefined;
        return to === BACK ? draw() : addNextCard(card.path, to);
    });
}

function nextCard() {
    const { nextCard: chooser, nextRoll } = choosers();
    return nextRoll ? make("div stack", { id: "at-roll" }, nextRoll())
        : nextCardReader(chooser(_("Choose the card")));
}

/** Only a card that was stopped before its copy is kept, for “Back up anyway”. */
function releaseCard() {
    forgetCard();
    poll().then(() => {
        if (!offloads().some((one) => isCurrent(one) && hasReason(one, "locker-stolen")))
            choosing().restart = undefined;
    });
}

async function startCard(card: Folder, key: Key, answered?: RollChoice) {
    onLeave(forgetCard);
    const to = answered ?? await askRoll(card, key), mountAgain = holdCard(card);
    const stick = [diskOfKey(key) ?? []].flat();
    if (to !== BACK && await allowWriting() !== BACK && await requireWritable(...stick) !== BACK) {
        const start = (open: Key) => within(mountAgain()).then(() => startCard(card, open, to));
        Object.assign(choosing(), { proposed: to, restart: { roll: to.roll, start } });
        moment();
        await within(mountKitState(key).then(watchUnplugging));
        offloads().forEach(supersede);
        hostRun(await within(beginOffload("guided-offload", card.path, to, key)))?.done
            ?.then(releaseCard);
        await within(poll());
    }
    goTo("backup");
}

function returnedCardChooser(one: Run) {
    const { returnedCard, changedFile } = choosers();
    return [isFolder(one) && stepOf(one)?.again && changedFile && !isLocked() && warning(
        say(_("%s was changed during the backup."), changedFile), " ",
        _("Click “Stop for now”. Then back up the folder again.")),
    returnedCard(isFolder(one) ? undefined : _("Choose the card"))];
}

async function takeReturnedCard(card: Folder) {
    // This gets each file's size, which would otherwise block the page.
    await within(contentsOf(card.chosen, card.files ?? []));
    const one = guidedRun();
    choosers().changedFile = mountReturnedCard(card);
    return one && stepOf(one)?.step === "return-card" && replyToStep(one, card);
}

async function takeDisk(disk: Folder) {
    const { name, view } = stage;
    const allowed = await within(allowWriting(disk)) !== BACK, one = guidedRun() ?? diskReportRun();
    if (allowed && one && stepOf(one)?.step === "connect")
        await within(replyToStep(one, "yes"));
    if (allowed && one && stepOf(one)?.step === "return-disk")
        notesOf(one).diskChosenAt = notesOf(one).stepNumber;
    if (stage.name !== name) // The browser's permission had its own screen.
        show(name, view);
}

function replyLine(given: StepReply) {
    if (typeof given === "string")
        return given;
    if (!("source" in given))
        return "at /media/" + given.name;
    const { roll, locker, shrink, clipsNotNeeded, source } = given;
    return ["roll", roll, ...locker ? ["to", locker] : [], shrink ? "shrink" : "no-shrink",
        ...clipsNotNeeded ? ["not-needed"] : [], "at", "/media/" + nameOf(source)].join(" ");
}

/** A reply names its step, so that a late click cannot answer the next one. */
async function reply(one: Run, given: StepReply) {
    const live = hostRun(one);
    if (!live?.command || live.step_answered || live.step_number !== one.step_number)
        return false;
    live.step_answered = true;
    if (given === "local")
        keepLocalFolder();
    return (await post("/write", { run: one.run }, replyLine(given) + "\n")).status === 200;
}

/** The page cannot see a card leave, so a verdict is current until the user leaves it. */
function supersede(one: Run) {
    for (const copy of [wholeRun(one), hostRun(one)])
        if (copy?.ended)
            copy.superseded = true;
}

function close(one: Run) {
    Object.assign(choosing(), { proposed: {}, restart: undefined });
    supersede(one);
}

function retry(one: Run) {
    const { proposed, restart } = choosing();
    Object.assign(proposed, { roll: one.name, traits: notesOf(one).traits.get(rollOf(one)) });
    supersede(one);
    showCard();
    if (restart?.roll === rollOf(one) && hasReason(one, "locker-stolen"))
        goTo("backup", restart.start);
}

function newCards(_key: Key, alone: boolean) {
    const { card } = choosers(), { roll, traits } = choosing().proposed;
    if (traits?.folder !== undefined)
        return alone && emptyReader(_("Choose a folder"), card());
    return alone && emptyReader(
        roll ? say(_("Choose the card %s again"), roll) : _("Put a card into the reader"),
        soft(_("Choose the card itself, not a folder on it."), " ",
            _("A phone, a USB stick or a folder on this computer works too.")), card(_("Choose the card")));
}

export const backupHost: BackupHost = {
    newCards, nextCard, close, retry, reply, returnedCardChooser,
    prepareState: mountKitState,
    waitingCards: () => [],
    firstCard: () => false,
    listing: () => cardListing(),
    diskSizes: diskSizeForm,
    diskChooser: (kind) => choosers().disk(_("Choose the disk"), kind),
    proxyRemedy: () => converterProblem() === "library"
        ? _("This app was built without its video library. Use the app of a published release.")
        : _("To make them, open this app in a recent Chrome or Edge."),
    readPace: [240e6, 80e6],
};
