// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says in one banner whether the daily routine was kept, and otherwise what is most overdue.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Colour } from "../core/banner";
import { button } from "../core/controls";
import { host } from "../core/host";
import { goTo, navigation } from "../core/navigation";
import { disksAt } from "../core/rotation";
import { go } from "../core/screen";
import { APART, listed, say } from "../core/text";
import { type Disk, world } from "../core/world";
import { type Alert } from "./alerts";
import { type CardRow, cardRows, dayName, isTripOverdue, rowsAtRisk } from "./card_rows";
import { allDisksWarning, cardCount } from "./disk_facts";
import { type KeyStatus, openKitButton } from "./other_kits";
import { type Task } from "./task_list";

export interface Routine extends Alert {
    /** The tasks that the banner does not show. */
    tasks: Task[];
}

type Finding = Omit<Routine, "tasks" | "colour"> & { colour?: Colour, showsTrip?: boolean };

function keepersButton() {
    return button("see-keepers", _("See the keepers"), () => goTo("keepers"));
}

/** The window notices a disk by itself. */
export function chooseDiskButton(does: string, kind = "") {
    const choose = () => host.chooseKeepers(true).then(() => goTo(navigation().place ?? "backup"));
    return world.choosesDisks && button(does, _("Choose another disk"), () => go(choose), kind);
}

function namesOf(keepers: { name: string }[]) {
    return listed(keepers.map((one) => one.name));
}

function lostCards(rows: CardRow[]): Finding | false {
    const lost = rows.filter(({ card, roll }) => card.now === "nowhere" && !roll?.misread);
    const partial = rows.filter(({ roll }) => roll?.whole === false);
    return lost.length + partial.length > 0 && { state: "incomplete", tools: keepersButton(),
        title: say(_("No complete backup was found of %s"),
            cardCount(new Set([...lost, ...partial]).size)),
        lines: [_("If you still have such a card, keep it, and back it up again.")] };
}

/** A kit cannot distinguish a later set from another film's disks. It names no file (P1). */
function unknownDisks(all: KeyStatus[]): Finding | false {
    const [{ key }] = all;
    const own = all.flatMap(({ status }) => status.keepers).filter((one) => !one.far);
    const isUnknown = (disk: Disk) => disk.keepers > 0 &&
        !disk.keeperFolders?.some(({ id }) => own.some((one) => one.folder === id));
    return key.kit && own.length > 0 && own.every((one) => one.away) &&
        world.disks.some(isUnknown) && {
        state: "unknown-disks", sign: "key", title: _("This kit does not know these disks"),
        lines: [_("If they are the film's new disks, open the new kit. The administrator made it together with these disks.")],
        tools: make("div col", {}, openKitButton(key), chooseDiskButton("choose-disk")) };
}

/** A dead disk looks like one that is away, so only its missing place on set gives it away. */
function missingDisks({ key, status }: KeyStatus, rows: CardRow[]): Finding | false {
    const { need, rotation } = status, tools = keepersButton();
    const keepers = status.copies.keepers.filter(({ set }) => set === 0 || set === rotation?.set);
    const at = (place: string) => keepers.filter((one) => !one.server && one.place === place);
    const blank = keepers.filter((one) => one.blank);
    const silent = at("here").filter(({ name }) =>
        status.keepers.some((one) => one.name === name && one.away));
    const isShort = at("here").length +
        keepers.filter((one) => one.server && one.place !== "gone").length <= need;
    const replace = key.kit ? _("Ask the administrator today for a new disk and a new kit.")
        : _("Replace it today, under Keepers.");
    if (blank.length > 0)
        return { state: "erased", tools,
            title: say(_("The disk %s seems to be erased"), namesOf(blank)),
            lines: [[replace, " ", _("If this is another disk with the same name, unplug it.")]] };
    if (silent.length > 0)
        return { state: "silent", tools,
            title: say(_("The disk %s does not answer"), namesOf(silent)),
            lines: [_("Check the disk's cable, or use another disk.")] };
    if (at("gone").length > 0 && (rotation?.disks_short || (isShort && at("away").length <= need)))
        return { state: "lost", tools, showsTrip: true,
            title: say(_("The disk %s is lost"), namesOf(at("gone"))), lines: [replace,
                isShort && at("away").length > 0 &&
                    [say(_("For the next card, bring %s"), namesOf(at("away"))),
                        rotation?.brings_all && [APART, allDisksWarning(rotation)]]] };
    // That is normal during tonight's trip. The film's key is also used far from the set.
    return isShort && at("away").length > need && { state: "unplugged",
        tools: make("div col", {}, chooseDiskButton("choose-disk"), tools),
        colour: key.kit && rows.every((one) => one.daysAgo !== 0) ? "amber" : "plain",
        sign: "disk", title: say(_("Not plugged in: %s"), namesOf(at("away"))),
        lines: [say(_("A backup needs %s disks. Plug in those that are here."), need + 1),
            _("If one is dead, erased or gone, choose it under Keepers, and stop counting it.")] };
}

function cardsAtRisk(rows: CardRow[], isTripPlanned: boolean): Finding | false {
    const atRisk = rowsAtRisk(rows), count = cardCount(atRisk.length);
    const isCertain = atRisk.every(({ card }) => card.after_raid === "nowhere");
    if (atRisk.length === 0)
        return false;
    if (isTripPlanned && !isTripOverdue(rows))
        return { state: "tonight", colour: "green", showsTrip: true,
            title: _("Tonight, take a disk away"),
            lines: [say(_("Until then, a raid here would destroy %s."), count)] };
    return { state: "overdue", showsTrip: true,
        title: say(isCertain ? _("A raid here would destroy %s")
            : _("A raid here could destroy %s"), count),
        lines: [Boolean(atRisk[0].daysAgo) && say(atRisk.length === 1
            ? _("This card is from %s.") : _("The oldest of these cards is from %s."),
        dayName(atRisk[0].daysAgo)),
        !isCertain && _("Some copies are not verified. Update and verify each disk before it leaves."),
        !isTripPlanned && isCertain && _("Update a disk, and keep it in another place.")] };
}

function weakCards(rows: CardRow[]): Finding | false {
    const weak = rows.filter(({ card, roll }) =>
        card.after_dead_disk === "nowhere" && !roll?.misread);
    return weak.length > 0 && { state: "weak", tools: keepersButton(), showsTrip: true,
        title: say(_("One dead disk could destroy %s"), cardCount(weak.length)),
        lines: [_("Update the disks that are behind, or add a disk.")] };
}

function unknownCards(all: KeyStatus[]): Finding | false {
    if (all.some(({ status }) => status.copies.incomplete))
        return { state: "unreadable", title: _("Some cards may be missing from this table"),
            lines: [_("Their records cannot be read. Verify the film under Keepers, with its key.")] };
    return Boolean(all[0].status.health?.omits_later_sets) && { state: "older-set",
        colour: "plain", sign: "disk", title: _("Only a disk of the newest set lists all rolls") };
}

/** A kit knows nothing of another kit's cards. */
function keptRoutine(rows: CardRow[], { status }: KeyStatus, tasks: Task[]): Finding {
    if (rows.length === 0)
        return { state: "empty", colour: "plain", sign: "card", title: status.copies.own_cards_only
            ? _("No card was backed up with this key yet") : _("No card was found") };
    const away = status.rotation ? disksAt(status.rotation, "elsewhere") : [];
    return { state: "kept", sign: "check",
        colour: tasks.some(({ kind }) => kind === "other-kit") ? "plain" : "green",
        title: status.copies.own_cards_only
            ? _("Every card of this kit would survive a raid here")
            : _("Every card would survive a raid here"),
        lines: [away.length > 0 && say(_("Keep %s in another place."), listed(away)),
            rows.some(({ card }) => card.after_raid === "abroad") &&
                _("Some would remain only abroad, so a key must be there too.")] };
}

/** @param all with fresh statuses, the key for the next card first */
export function routineOf(all: KeyStatus[], tasks: Task[]): Routine {
    const rows = cardRows(all), trip = tasks.find(({ kind }) => kind === "trip");
    const risk = cardsAtRisk(rows, tasks.some(({ kind }) =>
        ["trip", "trip-waits", "store", "behind"].includes(kind)));
    const isDue = (one: Finding | false) => one && one.colour === undefined && one;
    const missing = rows.length > 0 && missingDisks(all[0], rows);
    const disks = ((!missing || missing.state === "unplugged") && unknownDisks(all)) || missing;
    const found = lostCards(rows) || (disks && disks.colour !== "plain" && disks) || isDue(risk) ||
        weakCards(rows) || unknownCards(all) || disks || risk ||
        keptRoutine(rows, all[0], tasks);
    const shown = found.showsTrip ? trip : undefined;
    return { colour: "amber", ...found, tasks: tasks.filter((task) => task !== shown),
        lines: [shown && make("span", { "data-task": "trip" }, make("b", {}, shown.title)),
            shown?.caution,
            ...found.lines ?? []],
        tools: [found.tools, shown?.tool] };
}
