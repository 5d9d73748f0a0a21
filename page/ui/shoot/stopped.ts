// SPDX-License-Identifier: GPL-3.0-or-later
//
// The backups that were begun and are not safe, and the button that gives one up. Only the user
// knows whether such a card still exists, so nothing here gives one up by itself.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { type Banner } from "../core/banner";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, progressOf, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { trouble } from "../core/messages";
import { goTo, mayChangeKeepers, navigation, routes } from "../core/navigation";
import { big, heading, warning } from "../core/parts";
import { bytesOf } from "../core/paths";
import { moment, question, within } from "../core/screen";
import { session } from "../core/session";
import { loadStatus } from "../core/status";
import { clockTime, say } from "../core/text";
import { type Run } from "../core/world";
import { dayName, shootingDaysAgo } from "./card_rows";
import {
    giveUpCard, isBackingUp, isCurrent, isDroppedFolder, isFolder, redCards, rollOf, unsafeLine,
    verdictOf,
} from "./cards";
import { cardCount } from "./disk_facts";
import { hasNotice, type KeyStatus } from "./other_kits";
import { type Task } from "./task_list";
import { keysInUse } from "./tasks_of_kits";

/** A kit has kept no name (P1), but the date of a file tells which card it was. */
export interface StoppedBackup {
    time: number;
    keyId: string;
}

const EXIT_MISSING = 3;

/** Returns the exit code, after showing any error but that no such backup exists. */
async function forget(job: "forget-backup" | "forget-roll", fields: JobFields, key: Key) {
    const answer = await run(job, fields, key);
    if (![0, EXIT_MISSING].includes(answer.exit))
        await trouble(() => _("The card is gone, or was backed up again"), answer);
    return answer.exit;
}

/** Another card may have stopped under the same name, so only the newest such backup goes. */
async function forgetCard(one: Run, key: Key) {
    const status = await within(key.kit ? host.readKitStatus(key) : loadStatus(key));
    if (!status.unfinished_times)
        return trouble(() => _("The card is gone, or was backed up again"), status);
    let exit = EXIT_MISSING;
    for (const time of hasBegunRoll(one) ? [...status.unfinished_times].reverse() : [])
        if (exit === EXIT_MISSING)
            exit = await forget("forget-roll", { roll: bytesOf(rollOf(one)), time }, key);
    return [0, EXIT_MISSING].includes(exit) && giveUpCard(one);
}

/** A slip here would remove the only warning about a card that is not safe. */
function confirmGivingUp(warningText: () => Content) {
    return question<boolean>("give-up-backup", (done) => [
        heading(_("Is this card gone, or safe in a later backup?")), warning(warningText()),
        big(_("If not, back it up again. After a yes, Safelight no longer warns of this card.")),
        actions(button("yes", _("Yes, I am sure"), () => done(true), "main"),
            button("no", _("No: cancel"), () => done(false)))]);
}

/** Behind the lock, it first asks for the passphrase. */
function giveUpButton(does: string, warningText: () => Content,
    act: (key: Key) => Promise<unknown>) {
    const place = navigation().place === "home" ? "home" : "backup";
    return button(does, _("The card is gone, or was backed up again"), () =>
        goTo("backup", async (key) => {
            if (await confirmGivingUp(warningText) && await mayChangeKeepers()) {
                moment();
                await within(host.backup.prepareState(key));
                await act(key);
            }
            goTo(place);
        }));
}

/** For a card that has a name on the screen. */
export function giveUpCardButton(one: Run) {
    return one.ended && giveUpButton("give-up-" + rollOf(one),
        () => unsafeLine([one]), (key) => forgetCard(one, key));
}

function giveUpBackupButton(one: StoppedBackup) {
    return giveUpButton("give-up-backup", () => stoppedTitle([one]), (key) =>
        forget("forget-backup", { time: one.time }, session.unlocked.get(one.keyId) ?? key));
}

export function stoppedBackups(all: KeyStatus[]): StoppedBackup[] {
    return all.flatMap(({ key, status }) =>
        status.unfinished_times.map((time) => ({ time, keyId: key.id })));
}

/** A card that was refused before its copy is not among the unfinished ones. */
function hasBegunRoll(one: Run) {
    return !isDroppedFolder(one) && (Boolean(verdictOf(one)?.number || progressOf(one).all_bytes) ||
        one.card?.step?.step === "pull-card");
}

/** Oldest first. The newest ones are the red cards, which still have their names. */
export function withoutNamedCards(all: StoppedBackup[]) {
    const count = isBackingUp() ? 0 : all.length - redCards().filter(hasBegunRoll).length;
    return [...all].sort((a, b) => a.time - b.time).slice(0, Math.max(0, count));
}

export function stoppedTitle(all: StoppedBackup[]) {
    const [{ time }] = all;
    return all.length === 1
        ? say(_("Do not format the card whose backup stopped %s at %s"),
            dayName(shootingDaysAgo(time)), clockTime(time * 1000))
        : say(_("Do not format %s whose backup is not finished"), cardCount(all.length));
}

export function howToFinish() {
    const [kit] = session.key ? keysInUse(session.key) : [];
    return kit && hasNotice(kit) ? _("Keep the card, and back it up again with the new kit.")
        : _("To finish a backup, put its card in, and back it up under the same name.");
}

export function stoppedTask(one: StoppedBackup): Task {
    return { kind: "unfinished", sign: ["x", "bad"], title: stoppedTitle([one]),
        text: howToFinish(), tool: giveUpBackupButton(one) };
}

/** A current result has the card's own reasons, and "Try again". */
export function showCardButton(one: Run): Content {
    return isCurrent(one) && button("show-" + rollOf(one), _("Show"), () => routes.showCard(one));
}

/** One red banner for all of them. With several, each also has a task with its own buttons. */
export function redAlert(all: KeyStatus[]): { banner?: Banner, tasks: Task[] } {
    const named = redCards(), unnamed = withoutNamedCards(stoppedBackups(all));
    const tasks = [...named.map((one): Task => ({ kind: "red", sign: ["x", "bad"],
        title: unsafeLine([one]),
        tool: [showCardButton(one), giveUpCardButton(one)] })), ...unnamed.map(stoppedTask)];
    const titles = [named.length > 0 && unsafeLine(named),
        unnamed.length > 0 && stoppedTitle(unnamed)].filter(Boolean);
    return tasks.length === 0 ? { tasks } : { tasks: tasks.length > 1 ? tasks : [],
        banner: { colour: "red", title: titles[0],
            lines: [titles[1],
                !isBackingUp() && (unnamed.length > 0 || !named.every(isFolder)) && howToFinish()],
            tools: tasks.length === 1 && tasks[0].tool } };
}
