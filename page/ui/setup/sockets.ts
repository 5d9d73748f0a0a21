// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sets a film up with too few USB sockets for all its disks and sticks. Each disk first gets its
// empty folder, which needs no key. The film is then created while a disk is away, and that disk's
// entries wait in the key folder until it returns.

import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { hasKind, problemOf, trouble } from "../core/messages";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { type Back, BACK, moment, pause, question, show, within } from "../core/screen";
import { loadStatus } from "../core/status";
import { say } from "../core/text";
import { type Disk, world } from "../core/world";

const LAPTOP_SOCKETS = 3;
const LOOK_MS = 500;

/** A verdict needs one disk more than a restore, the card and, in the app, the kit's stick. */
export function hubAdvice(need: number, disks = need + 1) {
    const sockets = Math.min(disks, need + 1) + 1 + (world.choosesDisks ? 1 : 0);
    const text = say(world.choosesDisks
        ? _("A backup needs %s USB sockets: for the disks, the card reader and the kit. If you have fewer, get a USB hub with its own power supply.")
        : _("A backup needs %s USB sockets: for the disks and the card reader. If you have fewer, get a USB hub with its own power supply."),
    sockets);
    return { text, isLikelyNeeded: sockets > LAPTOP_SOCKETS };
}

export function hubNote(need: number, disks: number) {
    const { text, isLikelyNeeded } = hubAdvice(need, disks);
    return isLikelyNeeded && soft(text);
}

export function freeSocketAdvice() {
    return soft(_("No free socket? Eject and unplug one of the film's disks. Leave the key's stick plugged in."));
}

export function socketForKeyAdvice() {
    return big(_("No free socket? Eject and unplug one of the disks. You will be asked for it again."));
}

/** Returns the stick if it is still plugged in, and no other disk has taken its place. */
export async function stillEmpty(stick?: Disk) {
    const found = stick && await host.setup.findPlugged(stick);
    return found && host.setup.assess(found).key ? found : undefined;
}

export interface NewDisk {
    name: string;
    disk: Pick<Disk, "path" | "all_bytes">;
    /** The name of its folder, once that exists. */
    prepared?: string;
}

export async function thosePlugged<T extends NewDisk>(keepers: T[]) {
    const found = await Promise.all(keepers.map(({ disk }) => host.setup.findPlugged(disk)));
    return keepers.filter((unused, i) => found[i]);
}

async function waitForAny(keepers: NewDisk[]): Promise<NewDisk | Back> {
    const user = { wentBack: false };
    while (!user.wentBack) {
        const [first] = await thosePlugged(keepers);
        if (first)
            return first;
        show("prepare-disk", () => [heading(say(_("Plug in the disk “%s”"), keepers[0].name)),
            freeSocketAdvice(),
            soft(_("If it is plugged in and nothing happens, go back and choose the disks again.")),
            back(() => Object.assign(user, { wentBack: true }))]);
        await within(pause(LOOK_MS));
    }
    return BACK;
}

/** Gives each disk its folder, and asks for those that are unplugged. False: the user goes back. */
export async function prepareInTurn(keepers: NewDisk[]) {
    const rest = () => keepers.filter((one) => !one.prepared);
    while (rest().length > 0) {
        const keeper = await waitForAny(rest());
        if (keeper === BACK)
            return false;
        moment(() => _("Leave all disks plugged in"));
        const answer = await run("prepare-disk", { disk: keeper.disk.path });
        if (answer.exit !== 0) {
            await trouble(() => say(_("Cannot store footage: %s."), keeper.name), answer);
            return false;
        }
        Object.assign(keeper, { prepared: answer.prepared });
        await host.setup.refresh();
    }
    return true;
}

/** The place of a prepared disk, as `init` takes it. `labels` are bytes, like the path. */
export function preparedPlace({ disk, prepared }: NewDisk, labels: string) {
    return [disk.path, labels, "prepared=" + prepared].filter(Boolean).join();
}

function withoutAbsences<T extends Answer>(answer: T): T {
    return { ...answer, way_back_lacking: [], warning_messages: answer.warning_messages?.filter(
        (one) => !hasKind(one, "keeper-spooled", "recovery-not-at-keepers",
            "news-may-be-missing")) };
}

function askToRetry(failed: Answer) {
    return question<boolean>("trouble", (done) => [heading(_("This step did not work")),
        problemOf(failed), big(_("Plug in the key's stick and one of the film's disks.")),
        actions(button("again", _("Try again"), () => done(true), "main"),
            button("skip-disk", _("Continue without this disk"), () => done(false), "link"))]);
}

/**
 * Asks for each disk whose entries wait in the key folder. `status` sends them.
 * @param written the answer of the job that wrote the entries
 * @returns that answer, without its warnings about absent disks if no keeper lacks anything now
 */
export async function completeDisks<T extends Answer>(key: Key, written: T): Promise<T> {
    const chooser = host.setup.returningDiskChooser(), skipped = new Set<string>();
    for (;;) {
        moment(() => _("Leave all disks plugged in"));
        const { plugs } = world, status = await loadStatus(key);
        if (status.exit !== 0) {
            if (await askToRetry(status))
                continue;
            return written;
        }
        const lacking = status.keepers.filter((one) => one.waiting > 0 && !one.lost);
        const next = lacking.find((one) => !one.far && !skipped.has(one.name));
        if (!next)
            return lacking.length > 0 ? written : withoutAbsences(written);
        const isHere = await question<boolean>("complete-disk", (done) => [
            world.plugs !== plugs && done(true),
            heading(say(_("Plug in the disk “%s”"), next.name)),
            warning(_("It lacks the last steps of the setup. Without them, it may not bring the film back after a raid.")),
            next.away ? freeSocketAdvice() : wrong(say(_("Cannot store footage: %s."), next.name)),
            chooser(), actions(button("again", _("Try again"), () => done(true)),
                button("skip-disk", _("Continue without this disk"), () => done(false), "link"))]);
        if (!isHere)
            skipped.add(next.name);
        await host.allowWriting();
    }
}
