// SPDX-License-Identifier: GPL-3.0-or-later
//
// "The disks are full": adds a set of disks, closes the full one, and makes the new kit (SHOOT-8).
// A laptop has three USB sockets: for the key, an old disk and a new one. So the new disks are
// named first, and then plugged in one after another.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button, choice, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, resultOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { failedWith } from "../core/messages";
import { goTo } from "../core/navigation";
import { requireMemberKey } from "../core/open_key";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { stopButton } from "../core/progress";
import { type Back, BACK, draw, moment, question } from "../core/screen";
import { type Status } from "../core/status";
import { alias, listed, say } from "../core/text";
import { warnedOf } from "../core/warnings";
import { type Disk, type Run, world } from "../core/world";
import { diskTestOffer } from "../erase/erase";
import { eachField, makeCrewKit } from "../people/kit";
import { codeCheck, explainFailure, tell } from "../people/parts";
import { builtInWarnings, diskWarnings } from "../shoot/disk_trouble";
import { type ChangedSet, type SetJob } from "./answers";
import { isNamedDisk } from "./disk_name";
import { confirmTeamWasAsked } from "./lost_news";
import { confirmOrCancel, taskWithStatus } from "./parts";
import { ENTRY_BYTES, keeperNameProblem, mayAddKeeper } from "./replace_disk";
import { disksOfSet, setNumbers } from "./rows";
import { dismissRun, keeperJobProgress, startKeeperJob } from "./runs";

interface NewSet {
    inAdvance: boolean;
    names: string[];
}

function askWhen() {
    return question<"now" | "in-advance" | Back>("set-when", (done) => [
        heading(_("Continue the film on new disks")),
        big(_("The old rolls stay on the old disks. Nothing is deleted.")),
        choice("set-now", "disk", _("The disks are full"),
            _("The next card goes to the new disks."), () => done("now"), true),
        choice("set-in-advance", "clock", _("Prepare new disks in advance"),
            _("The crew can then change to them without you."), () => done("in-advance")),
        back(done)]);
}

/** A newest set without a roll is continued, so that trying again never begins another set. */
export function disksAlreadyAdded(status: Status) {
    const newest = Math.max(...setNumbers(status));
    return newest > 1 && !status.health?.omits_later_sets &&
        !status.rolls.some((roll) => roll.set === newest)
        ? disksOfSet(status, newest).map((one) => one.name) : [];
}

function askNames(status: Status, added: string[]) {
    const least = status.need + 1, advised = 2 * status.need + 1;
    const others = status.keepers.filter((one) => !added.includes(one.name));
    const sizes = setNumbers(status).map((set) => disksOfSet(status, set).length);
    const fields = [...Array(Math.max(advised, ...sizes)).keys()].map((i) => "disk-" + i);
    let names: string[] = [];
    const problem = () => names.map((name, i) => keeperNameProblem(name,
        [...others, ...names.slice(0, i).map((earlier) => ({ name: earlier }))])).find(Boolean);
    return question<string[] | Back>("set-names", (done) => form("set-names", () => {
        names = fields.map(typed).filter((text, i) => i < least || text.trim() !== "").map(alias);
        return problem() ? draw() : done(names);
    }, heading(_("Name the new disks, and label them")),
    big(say(_("You need at least %s. With %s, a copy of the film can always be elsewhere."),
        least, advised)),
    make("div set-names", {}, fields.map((id, i) => field(id, say(_("Disk %s"), i + 1),
        { required: i < least, value: added[i] ?? "", readonly: i < added.length }))),
    make("div", { id: "name-problem" }, wrong(problem())),
    world.choosesDisks && codeCheck("separate", _("Each name is for a different, empty disk.")),
    actions(submit(_("Continue")), back(done))));
}

/** Shows the job until it ends. If the user leaves meanwhile, Keepers shows it. */
async function runSetJob(job: SetJob, fields: JobFields, key: Key, disk?: Disk) {
    const begun = await startKeeperJob(job, fields, key);
    if (!begun?.run)
        return undefined;
    if (disk)
        host.keepers.rescanAfter(begun, disk);
    const ended = await question<Run>("moment", (done) => world.runs
        .filter((one) => one.run === begun.run).map((one) => [resultOf(one) && done(one),
            heading(_("Leave all disks plugged in")), keeperJobProgress(one),
            actions(stopButton(one))]));
    const answer = resultOf<SetJob>(ended);
    moment();
    await dismissRun(ended);
    return answer;
}

/** Most disks need no further question. */
async function acceptsWarnings(disk: Disk) {
    const warnings = () => [diskWarnings([disk]), builtInWarnings([disk])];
    return !make("div", {}, warnings()).textContent || question<boolean>("new-keeper", (done) => [
        heading(say(_("Use the disk %s as a keeper?"), disk.name)), warnings(),
        confirmOrCancel(_("Continue"), done)]);
}

/** Asks again after each failure. Returns nothing if the user goes back. */
async function addDisk(key: Key, status: Status, set: NewSet, name: string) {
    const ready = set.names.slice(0, set.names.indexOf(name));
    for (;;) {
        const disk = await host.keepers.chooseNewDisk(() => [
            heading(say(_("Plug in the new disk %s, and choose it"), name)),
            big(_("Leave your key and one up-to-date old disk plugged in.")),
            ready.length > 0 && soft(say(_("If you need a socket, eject and unplug: %s."),
                listed(ready))), diskTestOffer()], status.entries * ENTRY_BYTES);
        if (disk === BACK)
            return undefined;
        if (!await isNamedDisk(disk, name, set.names) || !await acceptsWarnings(disk))
            continue;
        moment(() => _("Leave all disks plugged in"));
        const tested = await host.keepers.testDisk(disk);
        const fields = { keeper: bytesOf(name), disk: disk.path,
            ...eachField(set.names.filter((other) => other !== name)) };
        const answer = tested.exit !== 0 ? undefined
            : await runSetJob(set.inAdvance ? "prepare-set" : "add-set", fields, key, disk);
        if (answer && (answer.exit === 0 ||
            (failedWith(answer, "set-disks-waiting") && !answer.waiting?.includes(name))))
            return answer;
        if (answer || tested.exit !== 0)
            await explainFailure(() => _("The work was not finished"), answer ?? tested);
    }
}

export function closingText() {
    return _("Until then, votes and testimony still need the old disks. Backups do not wait.");
}

/** A full disk is copied only if no other disk will do. */
function nextClosingStep({ plug_in: wanted = [], any_of: anyOf = [] }: ChangedSet) {
    if (wanted.length === 0)
        return big(_("Delete nothing. Copy everything from a full disk to a larger disk. Then plug in that copy instead, together with a new disk."));
    return [big(anyOf.length === 0 ? say(_("To close it, plug in together: %s."), listed(wanted))
        : say(_("To close it, plug in %s together with one of these disks: %s."),
            listed(wanted.filter((name) => !anyOf.includes(name))), listed(anyOf))),
    soft(_("Leave your key plugged in. If you need a socket, eject and unplug another disk."))];
}

/** Asks for the disks that the command names, until the set is closed or the user postpones it. */
export async function closeFullSet(key: Key) {
    for (;;) {
        const answer = await runSetJob("close-set", {}, key);
        if (!answer || answer.exit === 0)
            return;
        const { plug_in: wanted = [], no_room: full = [] } = answer;
        if (wanted.length + full.length === 0 && warnedOf(answer, "news-lost")) { // AWAY-5
            if (await confirmTeamWasAsked(key))
                continue;
            return;
        }
        if (wanted.length + full.length === 0) {
            await explainFailure(() => _("The full set is not closed yet"), answer);
            return;
        }
        const goesOn = await question<boolean>("close-set", (done) => [
            heading(_("The full set is not closed yet")),
            full.length > 0 && wrong(
                say(_("The closing cannot be saved on a disk that is full or read-only: %s."),
                    listed(full))),
            nextClosingStep(answer), soft(closingText()),
            warning(_("Do not fetch a disk from its safe place for this. Close the set there, later.")),
            actions(button("continue",
                world.choosesDisks ? _("Choose more keepers' disks") : _("Continue"),
                () => done(true), "main"), button("later", _("Later"), () => done(false)))]);
        if (!goesOn)
            return;
        await host.chooseKeepers(true);
    }
}

/** Each crew needs its own new kit. A member who backs up with their own key needs none. */
async function makeNewKits(key: Key, smaller: string[]) {
    let made = false;
    while (await question<boolean>("set-kit", (done) => [
        heading(_("Each crew needs a new kit")),
        big(_("An old kit cannot write to the new disks. Save the new kit beside the old one, with the same passphrase.")),
        smaller.length > 0 && warning(
            say(_("These disks are smaller, and limit the whole set: %s."), listed(smaller))),
        actions(button("new-kit", _("Make a new kit"), () => done(true), made ? "" : "main"),
            button("no-more-kits", _("No more kits are needed"), () => done(false),
                made ? "main" : ""))]))
        made = await makeCrewKit(key, undefined, true) || made;
}

function whatNextView({ names, inAdvance }: NewSet) {
    return [heading(say(_("The new disks are ready: %s"), listed(names))),
        big(inAdvance ? _("Give them to the crew. When the old disks are full:")
            : _("The next card goes to the new disks.")),
        make("ol", {}, [
            _("Update each old disk that is behind. “Back up” names them."),
            _("Store the old disks in different places, if possible one abroad. Never erase them: only they hold the old rolls."),
            _("Keep the old kit until its disks are updated and its parcels are packed."),
        ].map((step) => make("li", {}, step))),
        warning(_("Your key can read the film. Store it away from the laptop and the disks.")),
        soft(_("Eject the disk before you unplug it. Otherwise files may be incomplete."))];
}

export async function addSet(key: Key, status: Status, known?: "in-advance") {
    const when = await mayAddKeeper(key, status) ? known ?? await askWhen() : BACK;
    const added = disksAlreadyAdded(status);
    const names = when === BACK ? BACK : await askNames(status, added);
    if (names === BACK)
        return;
    const set = { names, inAdvance: when === "in-advance" }, smaller = new Set<string>();
    for (const name of names.slice(added.length)) {
        const answer = await addDisk(key, status, set, name);
        if (!answer)
            return;
        answer.smaller?.forEach((one) => smaller.add(one));
    }
    if (!set.inAdvance)
        await closeFullSet(key);
    await makeNewKits(key, [...smaller]);
    await tell("set-added", () => whatNextView(set));
}

/** With a kit, it first asks for the administrator's key. */
export async function addDiskSet(): Promise<void> {
    const key = await requireMemberKey();
    return key === BACK ? goTo("keepers") : taskWithStatus(key, (status) => addSet(key, status));
}
