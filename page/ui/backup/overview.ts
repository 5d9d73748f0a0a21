// SPDX-License-Identifier: GPL-3.0-or-later
//
// What "Back up" shows around the card: the other cards, the keepers, and data that still waits.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { begin, progressOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { problemOf } from "../core/messages";
import { type Verdict } from "../core/offload";
import { big, listPanel, pill, progressBar, row, small, tile } from "../core/parts";
import { poll } from "../core/poll";
import { stopButton, timeLeft } from "../core/progress";
import { type RotationDisk } from "../core/rotation";
import { session } from "../core/session";
import { sharedStatus } from "../core/shared_status";
import { type Keeper } from "../core/status";
import { facts, named, percent, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Run, world } from "../core/world";
import { arrangeAlerts } from "../shoot/alerts";
import {
    colourOf, confirmedSteps, isCurrent, isFolder, notesOf, offloads, rollOf, safeLine, timeOf,
    unsafeLine, verdictOf,
} from "../shoot/cards";
import { placePill, roomText, shortfallText } from "../shoot/disk_facts";
import { keeperBars } from "../shoot/keeper_rows";
import { chooseDiskButton, routineOf } from "../shoot/routine";
import { keysInUse, tasksOfKeys } from "../shoot/tasks_of_kits";
import { startDueUpdate } from "../shoot/update";
import { adviceFor } from "./advice";
import { showCard } from "./backup";
import { shareDone } from "./copying";
import { proxyPill } from "./proxies";

function shelfDisk(keeper: Keeper, disk?: RotationDisk) {
    const state = !keeper.away ? pill(_("Connected"), "check")
        : disk?.place === "elsewhere" ? placePill(disk) : pill(_("Not connected"), "alert", "warn");
    return make("div disk", {}, tile(keeper.far ? "globe" : "disk"),
        make("div grow", {}, make("b", {}, named(keeper.name)), state,
            disk && small(shortfallText(disk))));
}

/** Shows the set in use, and of the other sets only the connected disks. */
export function keeperShelf(key: Key) {
    const status = keysInUse(key)[0]?.status ?? sharedStatus(key).status;
    if (status?.exit !== 0)
        return status && make("div card stack", {}, problemOf(status));
    const { rotation } = status, keepers = status.keepers.filter((to) => !to.lost);
    const diskOf = (to: Keeper) => rotation?.disks.find((disk) => disk.name === to.name);
    const shown = keepers.filter((to) => !["stored", "spare"].includes(diskOf(to)?.place ?? ""));
    return [host.backup.diskSizes(), make("div disks", { id: "backup-keepers" },
        shown.map((to) => shelfDisk(to, diskOf(to)))),
    actions(shown.filter((to) => !to.away).length <= status.need &&
        make("b", { id: "too-few" }, say(_("A safe card needs %s disks."), status.need + 1)),
    rotation && !rotation.few_cards_left && roomText(rotation) &&
        make("span soft", { id: "room" }, roomText(rotation)),
    chooseDiskButton("more-disks", "link")),
    warningNotes(status, "keeper-unreachable", "no-keeper-reachable")];
}

/** A crew opens this screen first, so it shows what Home would say is overdue. */
export function beforeTheFirstCard(key: Key) {
    const all = keysInUse(key), { fresh } = sharedStatus(key), tasks = tasksOfKeys(all, fresh);
    const routine = fresh && all.length > 0 && routineOf(all, tasks);
    if (fresh)
        startDueUpdate(all);
    return arrangeAlerts(all, [routine && routine.colour === "amber" && routine], tasks);
}

export function waitingData(key: Key) {
    const send = world.runs.filter((one) => one.errand === "send").pop();
    const sent = send && session.answers.get(send.run);
    if (send && !send.ended)
        return make("section card stack", {},
            big(_("The waiting data is being sent. This does not make any card safe to format.")),
            keeperBars(send), actions(stopButton(send)));
    return !world.choosesDisks && world.runs.every((one) => one.ended) &&
        (sharedStatus(key).status?.waiting_objects ?? 0) > 0 && make("section card stack", {},
        row(tile("clock"), _("Some data has not reached its keeper yet"), "",
            button("send", _("Send waiting data"), () => begin("send", {}, key).then(poll))),
        sent && sent.exit !== 0 && problemOf(sent), warningNotes(sent));
}

function conditionOf(one: Run, answer: Verdict) {
    if (colourOf(one) === "green")
        return confirmedSteps([one]);
    return [notesOf(one).confirmed
        ? _("You confirmed that the disks are different. The laptop cannot check.")
        : say(_("Only if it is confirmed that these are %s different disks."),
            answer.said_disks), " ", confirmedSteps([one])];
}

function currentRow(one: Run) {
    const answer = verdictOf(one), colour = colourOf(one);
    const open = button("show-" + rollOf(one), _("Show"), () => showCard(one));
    if (answer === undefined)
        return row(tile("card", "act"), say(_("Backing up %s"), rollOf(one)),
            [facts(percent(shareDone(one)), timeLeft(progressOf(one))),
                progressBar(shareDone(one), 1)], open);
    return colour === "red"
        ? row(tile("x", "bad"), unsafeLine([one]), adviceFor(one, answer)[0], open)
        : row(colour === "green" ? tile("check") : tile("alert", "warn"), safeLine(one),
            conditionOf(one, answer), proxyPill(one, answer), open);
}

/** A kit shows no name of an earlier card (P1). Its number is on the card report. */
function earlierRow(one: Run, key?: Key) {
    const answer = verdictOf(one);
    if (answer === undefined)
        return false;
    const name = !key || key.kit ? answer.number : `${rollOf(one)} (${answer.number})`;
    return isFolder(one) ? row(tile("clock"), safeLine(one, name), named(timeOf(one)))
        : row(tile("clock"), say(_("Earlier: %s was safe at %s."), name, timeOf(one)),
            [conditionOf(one, answer), " ", _("Anything shot since then is not backed up.")]);
}

export function earlierRows(key?: Key) {
    return offloads().filter((one) => !isCurrent(one) && colourOf(one) !== "red").reverse()
        .map((one) => earlierRow(one, key));
}

export function otherCards(key: Key | undefined, shown?: Run) {
    const rows = [...offloads().filter((one) => one.run !== shown?.run && isCurrent(one)).reverse()
        .map(currentRow), ...earlierRows(key)];
    return rows.length > 0 &&
        make("div", { id: "other-cards" }, listPanel(_("Other cards"), "", rows));
}
