// SPDX-License-Identifier: GPL-3.0-or-later
//
// Setup of a new production: the questions that `safelight init` asks at a terminal
// (src/programs/cli/init_questions.c and carry.c), one per screen. Nothing is written before the
// final confirmation. Trustees and remote keepers need the checklist (setup.js).

import { make } from "../common/dom";
import { _ } from "../common/language";
import { diskWarnings, remedyFor, unmountedDisks } from "../ui/backup/disk_trouble";
import { back, button, field, form, submit, typed } from "../ui/core/controls";
import {
    blankDisks, diskNote, diskPicture, holdsKey, proposedKeeperName, roomy, runsSafelight, shelfOf,
} from "../ui/core/disks";
import { host } from "../ui/core/host";
import { run } from "../ui/core/jobs";
import { keyOf, kitLocker } from "../ui/core/keys";
import { details, problemOf, trouble } from "../ui/core/messages";
import { big, heading, soft, warning, wrong } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { draw, go, moment, question, within } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { alias, amount, named, noAlias, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { unlock } from "../ui/core/unlock";
import { world } from "../ui/core/world";
import { oneKeeperWarning } from "../ui/home/raid_lines";
import { writePhrase } from "../ui/people/recovery_phrase";
import { newPassphrase } from "../ui/setup/passphrase";
import { askProductionName, startNewFilm } from "../ui/setup/start";
import { onSet, writing } from "./backup";

const HOME_BYTES = 8e6;

/** The answers so far. */
type Plan = {stick: Told, second: Told | undefined, keepers: Told[], names: string[], lost: number, name: string, film: string, laptop: string};
/** 1: on; -1: back; nothing: no need */
type SetupStep = (plan: Plan) => Promise<number> | undefined;

/** Who takes a disk must not have both film and key. */
export function sticks() {
    return blankDisks().filter((disk) => disk.keepers === 0 && disk.free_bytes >= HOME_BYTES &&
        !holdsKey(disk) && !runsSafelight(disk));
}

export function looksLike(disk: Told, others: (Told | undefined)[]) {
    return others.some((one) => one && one.path !== disk.path && one.disk === disk.disk);
}

// ---- the questions ----

function askDisks() {
    const enough = () => sticks().some((disk) => roomy(disk).length >= 2);
    return question("disks", (done) => [heading(_("Plug in the disks that will store the film")),
        big(_("You need at least three: two or more for the film, and one for its key.")),
        soft(_("Files that are already on them will not be changed.")),
        shelfOf(world.disks.map((disk) => diskPicture(disk, diskNote(disk)))),
        diskWarnings(world.disks), unmountedDisks(),
        enough() ? button("on", _("All disks are plugged in"), () => done(1), "main")
            : warning(_("Plug in one more disk. A small USB stick is enough for the key.")),
        back(() => go(startNewFilm))]);
}

function askStick(plan) {
    return question("stick", (done) => [heading(_("Which disk will hold the key?")),
        big(_("Only the key can decrypt the film. You will store it away from this laptop."), " ",
            _("Click on a disk.")),
        shelfOf(sticks().filter((disk) => roomy(disk).length >= 2).map((disk) => diskPicture(disk, "", {
            onclick: () => done(Object.assign(plan, { stick: disk, second: undefined }) && 1),
        }))), back(done)]);
}

function askSecond(plan) {
    const some = () => sticks().filter((disk) => disk.path !== plan.stick.path &&
        roomy(plan.stick, disk).length >= 2);
    const choose = (second: Told | undefined) => Object.assign(plan, { second }) && 1;
    return some().length === 0 ? undefined : question("second", (done) => [
        heading(_("Which disk will hold the second copy of the key?")),
        big(_("If the only key is lost, the film is lost.")),
        shelfOf(some().map((disk) => diskPicture(disk, "", { onclick: () => done(choose(disk)) }))),
        button("later", _("None of these"), () => done(choose(undefined))), back(done)]);
}

function askKeeperDisks(plan) {
    const all = roomy(plan.stick, plan.second);
    plan.keepers = all.filter((disk) => disk.keepers === 0);
    const turn = (disk: Told) => {
        plan.keepers = all.filter((one) => plan.keepers.includes(one) !== (one === disk));
        draw();
    };
    return all.length === 2 && plan.keepers.length === 2 ? undefined
        : question("keepers", (done) => [heading(_("Which disks will store the film?")),
            big(_("Choose at least two. Click on a disk to select or deselect it.")),
            shelfOf(all.map((disk) => diskPicture(disk, plan.keepers.includes(disk)
                ? _("stores the film") : diskNote(disk) || _("not selected"),
            { onclick: () => turn(disk), "aria-pressed": String(plan.keepers.includes(disk)) }))),
            diskWarnings(plan.keepers),
            plan.keepers.length >= 2 && button("on", _("Continue"), () => done(1), "main"),
            back(done)]);
}

/** Where the machine cannot tell two apart nothing is proposed: a click vouches for nothing. */
function askNames(plan) {
    const unsure = plan.keepers.map((disk) => looksLike(disk, plan.keepers));
    let problem = () => "";
    return question("names", (done) => [form("names", () => {
        plan.names = plan.keepers.map((disk, i) => alias(typed("keeper-" + i)));
        if (!plan.names.includes("") && new Set(plan.names).size === plan.names.length)
            return done(1);
        problem = plan.names.includes("") ? noAlias : () => _("Give each disk a different name.");
        return draw();
    }, heading(_("What is written on each disk?")),
    unsure.includes(true) && warning([_("This laptop cannot tell some of the disks apart."), " ",
        _("If they are partitions of one disk, go back: they would be lost together.")]),
    wrong(problem()),
    shelfOf(plan.keepers.map((disk, i) => make("div", {}, diskPicture(disk), field("keeper-" + i,
        say(_("Name of %s"), disk.name), { value: unsure[i] ? "" : proposedKeeperName(disk) })))),
    submit(_("Continue")), back(done))]);
}

function askLost(plan) {
    const all = plan.keepers.length, usual = all - world.proposedNeed[all];
    const room = (lost: number) =>
        (all - lost) * Math.min(...plan.keepers.map((disk) => disk.free_bytes));
    plan.lost = 1;
    return all === 2 ? undefined : question("lost", (done) => [
        heading(_("How many of the disks can you afford to lose?")),
        big(_("The higher the number, the less footage fits on the disks.")),
        Array.from({ length: all - 1 }, (unused, i) => i + 1).map((lost) => make("p", {},
            button("lost-" + lost, say(_("%s of %s: space for %s of footage"), lost, all,
                amount(room(lost))), () => done(Object.assign(plan, { lost }) && 1),
            lost === usual ? "main" : ""),
            lost < usual && make("span soft", {},
                _("A raid during a backup would take the film.")))),
        make("p", {}, say(_("With %1$s, keep %2$s of the disks up to date in another place."),
            usual, all - usual)), oneKeeperWarning(all - usual), back(done)]);
}

async function askFilm(plan) {
    const chosen = await newPassphrase("film-passphrase", () => [
        heading(_("Write down the passphrase of the film")),
        big(_("This passphrase unlocks the film. Keep the paper away from the laptop and the key."))
    ]);
    return typeof chosen === "number" ? chosen : Object.assign(plan, { film: chosen }) && 1;
}

export function laptopPassphrase(film: string) {
    return newPassphrase("laptop-passphrase", () => [
        heading(_("Write down the passphrase of the kit")),
        big(_("The kit stays on this laptop. It can back up cards, but cannot decrypt footage.")),
    ], film);
}

async function askLaptop(plan) {
    const chosen = await laptopPassphrase(plan.film);
    return typeof chosen === "number" ? chosen : Object.assign(plan, { laptop: chosen }) && 1;
}

function askLastYes(plan) {
    const keys = plan.second ? [plan.stick, plan.second] : [plan.stick];
    return question("last-yes", (done) => [
        heading(say(_("Create the production “%s” with these disks?"), plan.name)),
        shelfOf(plan.keepers.map((disk, i) =>
            diskPicture(disk, [named(plan.names[i]), ": ", _("stores the film")])),
        keys.map((disk) => diskPicture(disk, _("holds the key; store it elsewhere")))),
        big(say(_("Of the %s disks with the film, %s may be lost."), plan.keepers.length,
            plan.lost)), oneKeeperWarning(plan.keepers.length - plan.lost),
        keys.some((disk) => looksLike(disk, [...plan.keepers, ...keys])) && warning(
            _("A key may be on a partition of another disk here. Make sure that it is not.")),
        diskWarnings(plan.keepers), soft(_("Nothing has been written yet.")),
        button("yes", _("Yes, create it"), () => done(1), "main"), back(done)]);
}

// ---- the deeds ----

/**
 * @param passphrase of the copy
 * @returns the disk with the copy; nothing: it is on paper
 */
async function secondKey(home: Told, chosen: Told | undefined, passphrase: string = home.passphrase): Promise<Told | undefined> {
    const some = () => sticks().filter((disk) => host.isKnown() && disk.path !== home.disk?.path);
    for (let to = chosen; ; to = undefined) {
        to = to || await question("copy", (done) => [
            heading(some().length > 0 ? _("Which disk will hold the second copy of the key?")
                : _("Plug in a second USB stick for a copy of the key")),
            big(_("If the only key is lost, the film is lost."), " ",
                home.disk && _("Leave the first USB stick plugged in.")),
            shelfOf(some().map((disk) => diskPicture(disk, "", { onclick: () => done(disk) }))),
            unmountedDisks(), some().some((disk) => looksLike(disk, [home.disk])) && warning(
                _("A key may be on a partition of another disk here. Make sure that it is not.")),
            button("paper", _("I have no USB stick: use a recovery phrase"), () => done())]);
        if (to === undefined && await writePhrase(home))
            return undefined;
        if (to === undefined)
            continue;
        moment();
        const answer = await run("copy", { disk: to.path }, home, [passphrase]);
        if (answer.exit === 0)
            return to;
        await trouble(() => _("The key has no copy yet"), answer);
    }
}

/**
 * For a key that is only in memory. Its copy gets a passphrase even if the key has none.
 * @returns false: the person went back
 */
export async function copyKey(home: Told): Promise<boolean> {
    const plan = { film: home.passphrase } as Plan;
    if (!plan.film && await askFilm(plan) === -1)
        return false;
    await secondKey(home, undefined, plan.film);
    return true;
}

/** @param passphrase of the kit */
async function leaveKit(home: Told, passphrase: string, carried: (Told | undefined)[]) {
    const locker = kitLocker(home);
    if (locker === undefined) {
        await question("replaced", (done) => [heading(_("This laptop has no kit yet")),
            big(_("The locker was replaced. Ask the administrator for a new kit.")),
            button("read", _("OK"), done, "main")]);
        go(onSet);
        return;
    }
    for (;;) {
        moment();
        const made = await run("kit", { name: home.paths.production, locker: bytesOf(locker) },
            home, [passphrase]);
        if (made.exit === 0) {
            const kit = keyOf({ kit: made.out, kit64: made.out64 });
            session.unlocked.clear(); // the passphrase of the film does not stay on set
            writing.key = { ...kit, passphrase, lockers: [{ locker }] };
            break;
        }
        await trouble(() => _("This laptop has no kit yet"), made);
    }
    await within(host.lookAround());
    await question("founded", (done) => [heading(_("Now take the key to another place")),
        big(_("Store each copy in a different place. One copy is enough to decrypt the film.")),
        shelfOf(carried.map((disk) => disk &&
            diskPicture(disk, _("holds the key; store it elsewhere")))),
        soft(_("This laptop can now back up cards, but cannot read the backups.")),
        button("on", _("Continue to the first card"), done, "main")]);
    go(onSet);
}

/**
 * A production whose key is plugged in, and of which this machine has no kit: the first evening
 * broke off, or this is a second laptop.
 */
export async function carryOn(key: Told) {
    const home = await unlock(key);
    if (home === undefined)
        return go(onSet);
    const status = await run("status", {}, home);
    const second = status.only_key === "no" ? undefined : await secondKey(home, undefined);
    const passphrase = await laptopPassphrase(home.passphrase);
    return typeof passphrase === "number" ? go(onSet)
        : leaveKit(home, passphrase, [home.disk, second]);
}

/**
 * `init` only warns of a disk that stores nothing, when the production exists already.
 * @returns every keeper's disk has passed the write test
 */
export async function testDisks(disks: Told[]): Promise<boolean> {
    moment(() => _("Leave all disks plugged in"));
    for (const disk of disks) {
        const answer = await run("test-disk", { disk: disk.path });
        if (answer.exit === 0)
            continue;
        await question("bad-disk", (done) => [
            heading(say(_("Cannot store footage: %s."), disk.name)),
            make("div box", {}, answer.error
                ? [big(remedyFor(answer.error)), details([answer.error])] : problemOf(answer)),
            soft(_("The production was not created")),
            button("again", _("Choose the disks again"), done, "main")]);
        return false;
    }
    return true;
}

function found(plan: Plan) {
    const paths: Record<string, string> = {
        disk: plan.stick.path, name: bytesOf(plan.name),
        need: String(plan.keepers.length - plan.lost),
    };
    plan.keepers.forEach((disk, i) => {
        paths["keeper" + i] = bytesOf(plan.names[i]);
        paths["disk" + i] = disk.path;
        if (looksLike(disk, plan.keepers))
            paths["device" + i] = bytesOf(plan.names[i]);
    });
    return run("init", paths, { passphrase: plan.film });
}

export async function firstEvening() {
    const steps = [askDisks, askStick, askSecond, askKeeperDisks, askNames, askLost, askProductionName,
        askFilm, askLaptop, askLastYes];
    const plan = {} as Plan;
    for (let at = 0, way = 1; ; at += way) {
        if (at < steps.length) {
            way = await steps[at](plan) || way;
            continue;
        }
        if (!await testDisks(plan.keepers)) {
            at = -1; // back to the first question
            continue;
        }
        const answer = await found(plan);
        if (answer.exit === 0)
            break;
        await trouble(() => _("The production was not created"), answer);
        way = -1;
    }
    await within(host.lookAround()); // some disks keep a film now, and get no key
    const home = {
        passphrase: plan.film, disk: plan.stick,
        paths: { home: plan.stick.path + "/safelight", production: bytesOf(plan.name) },
    };
    await leaveKit(home, plan.laptop, [plan.stick, await secondKey(home, plan.second)]);
}
