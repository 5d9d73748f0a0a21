// SPDX-License-Identifier: GPL-3.0-or-later
//
// The list below the result: first the cards, then the upload, and last the trip.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { type Key } from "../core/keys";
import { maskedIfLocked } from "../core/messages";
import { goTo } from "../core/navigation";
import { type Verdict } from "../core/offload";
import { progressBar, warning } from "../core/parts";
import { type Rotation } from "../core/rotation";
import { draw } from "../core/screen";
import { sessionState } from "../core/session";
import { say } from "../core/text";
import { eraseButton } from "../erase/erase";
import { packUpload } from "../parcels/send";
import {
    colourOf, isCurrent, isFolder, isGuided, isMakingProxies, isSameCard, notesOf, offloads, rollOf,
    unsafeLine,
} from "../shoot/cards";
import { cardCount } from "../shoot/disk_facts";
import { otherKitTask } from "../shoot/other_kits";
import { giveUpCardButton, howToFinish, showCardButton, stoppedTask } from "../shoot/stopped";
import { step, type Task } from "../shoot/task_list";
import { diskTasks, keysInUse, otherKits, rotationAfter } from "../shoot/tasks_of_kits";
import { isUpdating } from "../shoot/update";
import { adviceFor } from "./advice";
import { notYetTitle } from "./card_parts";
import { shareDone } from "./copying";
import { areDisksFull, failureTasks } from "./failure";
import { resumeProxiesTask } from "./proxies";
import { declaredCards, type Finished, isConfirmed, namesOf, type Tonight } from "./tonight";

/** The run of the newest backup when parcels were last packed. */
const upload = sessionState(() => ({ packedAfter: 0 }));

const TRIP_KINDS = ["trip", "trip-waits", "store"];

function unsafeCardTasks({ shown, red, running, stopped }: Tonight, key?: Key) {
    return [...colourOf(shown.one) === "red" ? failureTasks(shown, key) : [],
        ...red.filter(({ one }) => !isSameCard(one, shown.one))
            .map(({ one, answer }): Task => ({ kind: "red", sign: ["x", "bad"],
                title: unsafeLine([one]),
                text: [maskedIfLocked(one, () => adviceFor(one, answer)[0]),
                    !isCurrent(one) && [" ", howToFinish()]],
                tool: showCardButton(one) || giveUpCardButton(one) })),
        ...stopped.map(stoppedTask),
        ...running.map((one) => ({ tool: showCardButton(one),
            ...step("running", say(_("Backing up %s"), rollOf(one)),
                notYetTitle(one), progressBar(shareDone(one), 1)) }))];
}

/** A kit does not know whether its user works alone, so the question names no team. */
function confirmationTask(cards: Finished[]): Task {
    const confirmed = cards.every(isConfirmed);
    const toggle = () => {
        cards.forEach(({ one }) => Object.assign(notesOf(one), { confirmed: !confirmed }));
        draw();
    };
    return confirmed
        ? { ...step("confirm", _("Confirmed: the disks are different")), isDone: true,
            tool: button("unconfirm", _("Withdraw the confirmation"), toggle, "link") }
        : { ...step("confirm", say(
            _("Are these keepers on %s different disks? Only the person who set them up can confirm it."),
            Math.max(...cards.map(({ answer }) => answer.said_disks))),
        _("If not, keep the card. The film needs a keeper on another disk.")),
        tool: button("confirm", _("Confirmed: the disks are different"), toggle) };
}

function safeCardTasks(tonight: Tonight, key?: Key) {
    const { safe, red, running } = tonight, declared = declaredCards(tonight);
    const free = safe.filter((card) =>
        isConfirmed(card) && !isFolder(card.one) && !isMakingProxies(card.one));
    const isEvery = free.length === safe.length &&
        red.length + running.length + tonight.stopped.length === 0;
    return [declared.length > 0 && confirmationTask(declared),
        ...safe.map(({ one, answer }) => resumeProxiesTask(one, answer, key)),
        free.length > 0 && step("format", say(isEvery ? _("Format %s in the camera")
            : _("Format only %s in the camera"), namesOf(free)),
        _("First check the tape. Tick the card report.")),
        free.length > 0 && {
            ...step("erase", _("Optional: erase formatted cards"),
                _("Formatting only hides footage.")),
            tool: eraseButton(_("Erase")) }];
}

/** Comes before the trip, because parcels are made from the disks. */
function uploadTask(tonight: Tonight): Task | false {
    const newest = offloads().pop()?.run ?? 0;
    const pack = () => goTo("backup", async (key) => {
        if (await packUpload(key))
            upload().packedAfter = newest;
        goTo("backup");
    });
    if (!tonight.film?.sendsAbroad || tonight.safe.length === 0)
        return false;
    const missing = tonight.safe.flatMap(({ answer }) => answer.proxies?.without ?? [])
        .filter((clip) => !clip.unshrunk).length;
    return upload().packedAfter === newest
        ? { ...step("packed", _("Tonight's upload is packed"),
            _("Upload the parcels when you have finished here.")), isDone: true }
        : { ...step("pack", _("Pack tonight's upload"),
            missing > 0 && say(_("Without a proxy clip: %s"), missing)),
        tool: button("pack-tonight", _("Pack"), pack, tonight.red.length > 0 ? "" : "main") };
}

function raidText({ safe, film }: Tonight, { cards: { at_risk: atRisk } }: Rotation) {
    const all = Math.max(atRisk.count, film?.cardsAtRisk ?? 0);
    if (film?.isTripOverdue)
        return warning(say(_("This is overdue: a raid here would destroy %s, not only tonight's."),
            cardCount(all)));
    const known = safe.filter(({ answer }) => atRisk.numbers.includes(answer.number));
    return all > 0 && say(_("Until then, a raid here would destroy %s."),
        known.length === all ? namesOf(known) : cardCount(all));
}

/** For a verdict that could not say which disks to carry. */
function moveTask({ move_disks: count }: Verdict) {
    return count > 0 && step("move", count === 1
        ? say(_("Take %s of the verified disks to another place today."), count)
        : say(_("Take %s of the verified disks away today, each to a different place"), count),
    _("One raid here would take this footage."));
}

/** The advice depends on the film's other kits. The lock screen has what they last said. */
function tasksOfAllKits({ film }: Tonight, rotation: Rotation, key?: Key) {
    return key ? diskTasks(key, rotation, otherKits(keysInUse(key), key), true)
        : [...film?.hasUnreadKit ? [otherKitTask(() => goTo("backup"))] : [],
            ...diskTasks(undefined, rotation,
                film?.otherRotations.map((other) => ({ rotation: other })) ?? [], true)];
}

function diskAndUploadTasks(tonight: Tonight, key?: Key) {
    const { film, shown: { one, answer } } = tonight, rotation = rotationAfter(one, key);
    const eject = isGuided(one) && !isUpdating() && _("Eject each disk before unplugging.");
    if (!rotation || !(key || film))
        return [key || film ? colourOf(one) !== "red" && moveTask(answer)
            : step("unlock", _("Unlock Safelight to see which disk to take away tonight")),
        isUpdating() ? step("wait", _("Leave all disks plugged in"))
            : eject && step("eject", eject)];
    const tasks = tasksOfAllKits(tonight, rotation, key)
        .filter(({ kind }) => kind !== "room" || !areDisksFull(one));
    const at = tasks.findIndex(({ kind }) => TRIP_KINDS.includes(kind));
    if (at < 0)
        return [...tasks, uploadTask(tonight), eject && step("eject", eject)];
    const trip = tasks[at], isOverdue = film?.isTripOverdue;
    const text = trip.kind === "trip-waits" ? isOverdue ? raidText(tonight, rotation) : trip.text
        : [(trip.kind === "trip" && raidText(tonight, rotation)) || trip.text, " ", eject];
    return [...tasks.slice(0, at), uploadTask(tonight), { ...trip, text }, ...tasks.slice(at + 1)];
}

/** Takes the place of the last steps, so that nobody thinks that the list is complete. */
function waitingTask({ isPending }: Tonight) {
    if (offloads().some(isMakingProxies))
        return step("wait", _("Wait for the proxy clips. The next steps then appear here"));
    return isPending && step("wait", _("Leave all disks plugged in"),
        _("More steps will appear here."), make("progress", { "aria-hidden": "true" }));
}

export function eveningTasks(tonight: Tonight, key?: Key) {
    const waiting = waitingTask(tonight);
    return [...unsafeCardTasks(tonight, key), ...safeCardTasks(tonight, key),
        ...waiting ? [waiting] : diskAndUploadTasks(tonight, key)];
}
