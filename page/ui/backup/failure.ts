// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the result shows of a card that is not safe: how to go on, and all of the reasons.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { details, type Message, messageList, problemOf } from "../core/messages";
import { goTo } from "../core/navigation";
import { go, within } from "../core/screen";
import { say } from "../core/text";
import { warningsOf } from "../core/warnings";
import { type Run } from "../core/world";
import { copyKey } from "../setup/finish";
import { hasReason, isFolder, isGuided, isTooLarge, rollOf } from "../shoot/cards";
import { roomTask } from "../shoot/disk_tasks";
import { unmountedDisks } from "../shoot/disk_trouble";
import { FULL, isFull, keepersOfRun, refusalOf } from "../shoot/keeper_rows";
import { hasNotice, openKitButton } from "../shoot/other_kits";
import { step } from "../shoot/task_list";
import { keysInUse, rotationAfter } from "../shoot/tasks_of_kits";
import { adviceFor } from "./advice";
import { leaveCard } from "./backup";
import { insistOnBackup, runWarnings } from "./card_parts";
import { type Finished } from "./tonight";

export function cures(one: Run, key: Key) {
    const copyFirst = async () => {
        if (await copyKey(key) && !one.pulled)
            await within(Promise.resolve(host.backup.retry(one, key)));
        goTo("backup");
    };
    const backUpAnyway = () => {
        insistOnBackup(rollOf(one));
        return host.backup.retry(one, key);
    };
    if (hasReason(one, "locker-stolen"))
        return [openKitButton(key, "main", () => leaveCard(one)),
            !one.pulled && button("anyway", _("Back up anyway"), backUpAnyway)];
    if (key.kit && hasReason(one, "revoked", "set-full") && keysInUse(key).every(hasNotice))
        return openKitButton(key, "main", () => leaveCard(one));
    const copies = hasReason(one, "only-key", "key-memory") && !key.kit;
    return [copies && button("copy-key", _("Copy the key"), () => go(copyFirst), "main"),
        !one.pulled && button("again", _("Try again"), () => host.backup.retry(one, key),
            copies || (hasReason(one, "disks-full", "counterfeit") && !isLargeFolder(one)) ? ""
                : "main")];
}

export function areDisksFull(one: Run) {
    return hasReason(one, "disks-full") ||
        keepersOfRun(one).some((to) => isFull(refusalOf(one, to)));
}

/** The disks that refuse it may be empty. */
function isLargeFolder(one: Run) {
    return isFolder(one) && isTooLarge(one);
}

export function failureTasks({ one, answer }: Finished, key?: Key) {
    const steps = adviceFor(one, answer).slice(1).filter(Boolean);
    return [!isFolder(one) &&
            step("keep", say(_("Keep %s with you, with its tape on"), rollOf(one))),
        Boolean(one.pulled) && isGuided(one) && step("cure", _("Put the card in again.")),
        ...steps.map((text) => step("cure", text)),
        key && areDisksFull(one) && !isLargeFolder(one) &&
            roomTask(key, rotationAfter(one, key), _("Continue on new disks"))];
}

/** Whether the message only repeats that a disk is full. */
function repeatsFull(one: Run, message?: Message) {
    return isFull(message) && keepersOfRun(one).some((to) =>
        to.name === message?.values?.keeper && isFull(refusalOf(one, to)));
}

function reasonsPanel({ one, answer }: Finished) {
    const reasons = answer.reason_messages ?? [];
    return reasons.length === 0 && repeatsFull(one, answer.error_message) ? details([answer.error])
        : make("section card stack", { id: "reasons" }, make("h2", {}, _("Why it is not safe")),
            reasons.length > 0 ? messageList(reasons) : problemOf(answer));
}

/** Advice covers one reason at most, so all of the command's reasons are shown too. */
export function failureFacts(card: Finished, key?: Key) {
    const { one, answer } = card, keepers = keepersOfRun(one);
    const needsDisk = keepers.some((to) => refusalOf(one, to)) || isLargeFolder(one) ||
        hasReason(one, "keeper-lies", "keeper-lacks", "counterfeit") ||
        answer.reason_kinds?.[0] === "too-few";
    const repeated = warningsOf(one).filter(isFull).every((message) => repeatsFull(one, message));
    return [keepers.some((to) => to.away) && unmountedDisks(),
        key && areDisksFull(one) && host.backup.diskSizes(),
        key && needsDisk &&
            actions(button("other-disk", _("Add or replace a disk"), () => goTo("keepers"))),
        !hasReason(one, "locker-stolen") && !isLargeFolder(one) && reasonsPanel(card),
        runWarnings(one, ...repeated ? FULL : [])];
}
