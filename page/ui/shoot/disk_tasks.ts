// SPDX-License-Identifier: GPL-3.0-or-later
//
// What to do with the disks: which to update, which to carry tonight, and when to get new ones
// (SHOOT-6, SHOOT-10).

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { goTo, routes } from "../core/navigation";
import { requireMemberKey } from "../core/open_key";
import { disksBehind, type Rotation } from "../core/rotation";
import { BACK } from "../core/screen";
import { listed, say } from "../core/text";
import { allDisksWarning, roomText } from "./disk_facts";
import { type Task } from "./task_list";
import { updateButton } from "./update";

async function fillAsMember() {
    const key = await requireMemberKey();
    return key === BACK ? goTo("backup") : routes.updateDisk(key);
}

/** One for each connected disk that is behind. There is no key behind the lock. */
export function updateTasks(key: Key | undefined, rotation: Rotation): Task[] {
    const { update, fill } = rotation;
    return disksBehind(rotation).map(({ name, cards }) => ({
        kind: "behind", disk: name, sign: ["disk", update.includes(name) ? "act" : "warn"],
        title: say(_("%s is behind (cards missing: %s)"), name, cards.behind),
        ...update.includes(name) ? { tool: updateButton(key, name) }
        : fill.includes(name) ? {
            text: key?.kit ? _("A kit cannot copy these cards. Update the disk with the film's key.")
                : _("Update it before you take any disk away."),
            tool: button("fill-" + name, say(_("Update %s"), name),
                () => goTo("keepers", fillAsMember)) }
        : { text: _("It can be updated when it next meets the disks that hold these cards.") },
    }));
}

/** No disk of the set in use can leave until these have come, and are updated. */
function mustBringFirst({ disks, take, bring, set }: Rotation) {
    const inUse = disks.filter((disk) => disk.set === set).map((disk) => disk.name);
    return inUse.some((name) => bring.includes(name)) && !inUse.some((name) => take.includes(name));
}

function tripTitle(rotation: Rotation) {
    const { take, bring } = rotation;
    if (take.length === 0 && mustBringFirst(rotation))
        return say(_("Bring %s here tonight."), listed(bring));
    if (take.length === 0)
        return bring.length > 0 && say(_("For the next card, bring %s"), listed(bring));
    return bring.length === 0 ? say(_("Take %s away."), listed(take))
        : say(_("Take %s away. Bring %s back."), listed(take), listed(bring));
}

function sentences(...all: Content[]): Content {
    return all.some(Boolean) && all.filter(Boolean).map((one) => [one, " "]);
}

export function tripTasks(rotation: Rotation): Task[] {
    const { take, store, update_there: there, keep_apart: apart, disks_short: short } = rotation;
    const doubtful = rotation.disks.filter((disk) => rotation.own_rolls_only &&
        disk.place === "connected" && disk.cards.unknown > 0).map((disk) => disk.name);
    const gathering = [apart.length > 0 &&
        say(_("Keep %s in another place, so that one raid cannot take every disk."), listed(apart)),
    rotation.needs_all &&
        _("This needs every disk in one place, where one raid takes them all. Separate them as soon as you can.")];
    const all: Task[] = [
        { kind: "doubtful", sign: ["disk", "warn"], title: doubtful.length > 0 &&
            say(_("Other cards may be missing on: %s"), listed(doubtful)),
        text: _("Before such a disk leaves, update it under Keepers, with the film's key.") },
        { kind: take.length === 0 && mustBringFirst(rotation) ? "bring" : "trip",
            sign: ["moon", "act"], title: tripTitle(rotation),
            tool: host.hands?.carry(take, rotation.bring),
            caution: sentences(...there.length > 0 ? [] : gathering,
                rotation.bring.length > 0 && allDisksWarning(rotation)),
            text: take.length > 0 && _("Choose a safe place, away from the set and this laptop.") },
        { kind: "update-there", sign: ["disk", "act"], caution: sentences(...gathering),
            title: there.length > 0 && say(_("At the safe place, update %s"), listed(there)),
            text: _("Take this laptop and its key or kit along. Plug in the disks there, and open “Back up”.") },
        { kind: "store", sign: ["pin", "act"],
            title: store.length > 0 && say(_("Store these full disks away: %s"), listed(store)),
            text: _("Use a different place for each, and if possible one abroad.") },
        { kind: "disks-short", sign: ["plus", "warn"],
            title: short > 0 && say(_("More disks needed: %s"), short),
            text: _("Too few then remain for the next backup. The administrator can add disks.") },
    ];
    return [...all.filter((task) => task.title),
        ...mustBringFirst(rotation) ? [waitingTrip()] : []];
}

/** Takes the place of the trip, so that nobody thinks that the evening is over. */
export function waitingTrip(): Task {
    return { kind: "trip-waits", sign: ["moon", ""],
        title: _("After the update, take a disk away"), text: _("Its name then appears here.") };
}

/** The way on from disks that are full, or nearly so. */
export function roomTask(key: Key | undefined, rotation: Rotation | undefined,
    title: Content): Task {
    const task: Task = { kind: "room", sign: ["alert", "warn"], title };
    const next = rotation?.disks.filter((disk) =>
        disk.set > 0 && disk.set === rotation.next_set && disk.place !== "lost") ?? [];
    if (next.length > 0)
        return { ...task, text: say(_("The film continues on the next set of disks: %s."),
            listed(next.map((disk) => disk.name))) };
    return { ...task, text: [_("Get new disks now. Delete nothing from the full ones."), key?.kit &&
        [" ", _("The film's administrator adds the new disks with their key, and gives you a new kit.")]],
    tool: button("disks-full", _("The disks are full"),
        () => goTo("keepers", routes.addDiskSet)) };
}

export function roomTasks(key: Key | undefined, rotation: Rotation): Task[] {
    return rotation.few_cards_left ? [roomTask(key, rotation, roomText(rotation))] : [];
}
