// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one screen on which the user says what each disk is for, and names the keepers.

import { make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { actions, back, button, field, form, submit } from "../core/controls";
import {
    countForVerdict, diskOf, diskPicture, proposedKeeperName, stickPicture,
} from "../core/disks";
import { host } from "../core/host";
import { type JobFields } from "../core/jobs";
import { big, pageHead, row, small, tile, warning, wrong } from "../core/parts";
import { bytesOf, pathOf } from "../core/paths";
import { type Back, BACK, draw, question, type View } from "../core/screen";
import { alias, noAlias, plain } from "../core/text";
import { type Disk, world } from "../core/world";
import { diskTestOffer } from "../erase/erase";
import { codeCheck } from "../people/parts";
import { builtInWarnings, diskWarnings } from "../shoot/disk_trouble";
import { setupNameProblem } from "./people";
import { type Setup } from "./setup";
import { type NewDisk, preparedPlace } from "./sockets";

export type DiskUse = "film" | "key" | "copy" | "kit";

export interface KeeperDisk extends NewDisk {
    disk: Disk;
    country: string;
    /** It looks like a partition of another keeper's disk, and the user says that it is not. */
    declared: boolean;
}

interface DiskEntry {
    use?: DiskUse | "none";
    name?: string;
    country?: string;
}

export interface DiskPlan {
    uses: DiskUse[];
    /** What the user has chosen and typed, by the disk's path. */
    entries: Map<string, DiskEntry>;
    /** The sticks that are asked for when they are needed, because the disks take all sockets. */
    later: Set<DiskUse>;
    /** The checklist to which the keepers are added, if any. */
    setup?: Setup;
}

export function entryOf(plan: DiskPlan, disk: Disk) {
    const entry = plan.entries.get(disk.path) ?? {};
    plan.entries.set(disk.path, entry);
    return entry;
}

export function looksLike(disk: Disk, others: (Disk | undefined)[]) {
    return !world.choosesDisks &&
        others.some((one) => one && one.path !== disk.path && one.disk === disk.disk);
}

export function partitionWarning(sticks: (Disk | undefined)[], others: (Disk | undefined)[]) {
    return sticks.some((stick) => stick && looksLike(stick, others)) &&
        warning(_("A key may be on a partition of another disk here. Make sure that it is not."));
}

function listedDisks({ setup }: DiskPlan) {
    return (setup?.list.keepers ?? []).map((keeper) => diskOf(pathOf(keeper, "place")));
}

export function possibleUses(plan: DiskPlan, disk: Disk) {
    const fit = host.setup.assess(disk);
    return listedDisks(plan).includes(disk) ? []
        : plan.uses.filter((use) => use === "film" ? fit.film : fit.key);
}

export function useOf(plan: DiskPlan, disk: Disk) {
    const wanted = entryOf(plan, disk).use ?? host.setup.proposeUse(disk);
    return possibleUses(plan, disk).find((use) => use === wanted);
}

export function disksFor(plan: DiskPlan, use: DiskUse) {
    return world.disks.filter((disk) => useOf(plan, disk) === use);
}

/** The first use that has too few disks. */
export function missingUse(plan: DiskPlan) {
    const least: [DiskUse, number][] = [["key", 1], ["kit", 1], ["film", plan.setup ? 1 : 2]];
    return least.find(([use, count]) =>
        plan.uses.includes(use) && !plan.later.has(use) && disksFor(plan, use).length < count)?.[0];
}

function postponeUnpluggedSticks({ entries, later }: DiskPlan) {
    for (const [path, { use = "none" }] of entries)
        if (use !== "film" && use !== "none" && !world.disks.some((disk) => disk.path === path)) {
            later.add(use);
            entries.delete(path);
        }
}

export function disksFirstAdvice() {
    return small(_("Too few sockets? Unplug the sticks, and plug in all the disks. You will be asked for each stick later."));
}

function socketAdvice(plan: DiskPlan) {
    const postpone = () => {
        plan.later.add("key").add("kit");
        draw();
    };
    return make("div", {}, disksFirstAdvice(), (missingUse(plan) ?? "film") !== "film" &&
        button("sticks-later", _("Choose the sticks later"), postpone, "link"));
}

/** No name is proposed for a disk that looks like another: typing one declares it separate. */
function plannedKeepers(plan: DiskPlan): KeeperDisk[] {
    const disks = disksFor(plan, "film");
    return disks.map((disk) => {
        const declared = looksLike(disk, [...disks, ...listedDisks(plan)]);
        const { name = declared ? "" : proposedKeeperName(disk), country = "" } =
            entryOf(plan, disk);
        return { disk, name: alias(name), country, declared };
    });
}

function useButton(plan: DiskPlan, disk: Disk, use: DiskUse) {
    const pressed = useOf(plan, disk) === use;
    const titles = { film: _("Footage"), key: _("Key"), copy: _("Spare key"), kit: _("Kit") };
    const onclick = () => {
        for (const other of use === "film" ? [] : disksFor(plan, use))
            entryOf(plan, other).use = "none";
        entryOf(plan, disk).use = pressed ? "none" : use;
        draw();
    };
    return make("button", { type: "button", "data-does": use + "-" + disk.name, onclick,
        "aria-pressed": String(pressed) }, pressed && icon("check"), titles[use]);
}

function plannedDiskRow(plan: DiskPlan, disk: Disk, keeper?: KeeperDisk) {
    const use = useOf(plan, disk), entry = entryOf(plan, disk);
    const input = (what: "name" | "country", label: string) =>
        field(what + "-" + encodeURIComponent(disk.name), small(label), { value: keeper?.[what],
            oninput: ({ target }: { target: HTMLInputElement }) => {
                entry[what] = target.value;
            } });
    const note = listedDisks(plan).includes(disk) ? _("stores the film")
        : host.setup.assess(disk).note || (!use && _("not selected"));
    return make("div planned-disk", { role: "group", "aria-label": plain(disk.name),
        "data-does": "row-" + disk.name, "data-use": use },
    use && use !== "film" ? stickPicture(disk, note) : diskPicture(disk, note),
    keeper && [input("name", _("Name on its label")), plan.setup && input("country", _("Country"))],
    make("div uses", {}, possibleUses(plan, disk).map((one) => useButton(plan, disk, one))));
}

/** Explains each use, and shows which have their disks. */
function useLegend(plan: DiskPlan) {
    const line = (use: DiskUse, sign: Icon, title: string, about: string) =>
        plan.uses.includes(use) && row(disksFor(plan, use).length >= (use === "film" ? 2 : 1)
            ? tile("check", "act") : tile(plan.later.has(use) ? "clock" : sign), title, about);
    return [
        line("key", "key", _("Key"), _("One USB stick. It unlocks the film, so you will hide it.")),
        line("kit", "stick", _("Kit"), _("Another USB stick. It only backs up cards, and stays with you.")),
        line("film", "disk", _("Footage"), _("Three disks, or at least two. These “keepers” store the encrypted film."))];
}

function planProblem(plan: DiskPlan): View | undefined {
    const names = plannedKeepers(plan).map((keeper) => keeper.name);
    if (plan.uses.some((use) => use !== "film" && disksFor(plan, use).length > 1))
        return () => _("Choose only one USB stick for each purpose.");
    if (plan.setup)
        return setupNameProblem(names, plan.setup.list);
    if (countForVerdict(plannedKeepers(plan)) < 2)
        return () => _("Choose at least two disks that can be unplugged.");
    return names.includes("") ? noAlias : new Set(names).size < names.length
        ? () => _("Give each disk a different name.") : undefined;
}

/** @param more other ways to continue */
export function askDisks(plan: DiskPlan, more?: View) {
    const adder = host.setup.diskAdder(plan);
    let problem: View | undefined;
    return question<KeeperDisk[] | Back>(plan.setup ? "setup-disks" : "disks", (done) => {
        postponeUnpluggedSticks(plan);
        const keepers = plannedKeepers(plan), ready = !missingUse(plan);
        const disks = keepers.map((keeper) => keeper.disk);
        const check = () => {
            problem = planProblem(plan);
            return problem || !ready ? draw() : done(plannedKeepers(plan));
        };
        return form("disks", check, pageHead(_("Choose your disks"),
            _("Files that are already on them will not be changed."), !plan.setup && back(done)),
        make("div setup-columns", {}, make("div col", {}, adder(), diskWarnings(disks),
            builtInWarnings(disks, [...disksFor(plan, "key"), ...disksFor(plan, "copy")]),
            world.disks.length > 0 && make("div card list", { id: "planned" }, world.disks.map(
                (disk) => plannedDiskRow(plan, disk, keepers.find((one) => one.disk === disk)))),
            (!ready || disks.length < 3) && socketAdvice(plan),
            diskTestOffer((path) => plan.entries.set(path, { use: "none" })),
            diskWarnings(world.disks.filter((disk) => !disks.includes(disk)))),
        make("div card stack", {}, problem ? wrong(problem()) : !plan.setup ? useLegend(plan)
            : big(_("The film is stored in encrypted pieces on several disks, called keepers.")),
            keepers.some((keeper) => keeper.declared) && warning(
                _("This laptop cannot tell some of the disks apart."), " ",
                _("Select only one partition of each disk: they would be lost together.")),
            partitionWarning([plan.setup?.disk], disks),
            !ready && world.choosesDisks &&
                small(_("Do not choose a disk that is built into this computer.")),
            // The id changes with the list, so that a tick never covers a later disk.
            ready && world.choosesDisks && make("div", { id: "separate-" + disks.length },
                codeCheck("separate",
                    _("Each of these is a separate disk or USB stick. This page cannot check that."))),
            (ready || plan.setup) && actions(ready && submit(_("Continue")),
                plan.setup && button("back", _("Add disks later"), () => done(BACK), "link")))),
        more?.());
    });
}

/** The fields for a job's {keepers}. */
export function keeperFields(keepers: KeeperDisk[]): JobFields {
    return Object.fromEntries(keepers.flatMap((one, i) => {
        const name = bytesOf(one.name), labels = one.declared ? "device=" + name : "";
        return [["keeper" + i, name],
            ["disk" + i, one.prepared ? preparedPlace(one, labels) : one.disk.path],
            ["device" + i, one.declared && !one.prepared ? name : undefined]];
    }));
}
