// SPDX-License-Identifier: GPL-3.0-or-later
//
// Setup for one person, up to the creation of the production. Nothing is written before the last
// confirmation, so a lock or a reload until then leaves nothing behind. finish.ts has the rest.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button, form, submit, typed } from "../core/controls";
import { countForVerdict, diskPicture, holdsKey, shelfOf, stickPicture } from "../core/disks";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { keyOf } from "../core/keys";
import { trouble } from "../core/messages";
import { big, heading, pageHead, small, stepBar, warning, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, draw, go, moment, question, stage, type View } from "../core/screen";
import { session } from "../core/session";
import { alias, named, say } from "../core/text";
import { type Disk, world } from "../core/world";
import { builtInWarnings, diskWarnings } from "../shoot/disk_trouble";
import { oneKeeperWarning } from "../shoot/raid_lines";
import {
    askDisks, type DiskPlan, disksFor, type KeeperDisk, keeperFields, partitionWarning,
} from "./disks";
import { askEmptyStick, finishSetup } from "./finish";
import { filmPassphrase, laptopPassphrase } from "./passphrase";
import { continueSetupLink } from "./setup";
import { hubNote, prepareInTurn, socketForKeyAdvice, stillEmpty, thosePlugged } from "./sockets";
import {
    filmNameField, filmNameProblem, freeFilmName, startChecklist, startNewFilm,
} from "./start";

interface FilmPlan {
    keepers: KeeperDisk[];
    stick?: Disk;
    /** A failed attempt may have begun a key folder on it, which the next one completes. */
    triedStick?: Disk;
    spare?: Disk;
    kitStick?: Disk;
    name: string;
    need: number;
}

interface Passphrases {
    film: string;
    kit: string;
}

/** Shows the step bar above the following screens. After the last step, all are ticked. */
export function showSetupStep(current: number) {
    stage.above = () => make("div", { id: "setup-steps" },
        stepBar([_("Key holder"), _("Disks"), _("Passphrases"), _("Recovery phrase")], current));
}

function otherSetups() {
    return actions(button("checklist", host.setup.addServer ? _("I also need servers or an editor")
        : _("I also need an editor"), () => go(startChecklist, "alone"), "link"),
    world.disks.some(holdsKey) && continueSetupLink());
}

async function planDisks(disks: DiskPlan): Promise<FilmPlan | Back> {
    for (;;) {
        showSetupStep(1);
        const keepers = await askDisks(disks, otherSetups);
        if (keepers === BACK)
            return BACK;
        const [stick] = disksFor(disks, "key"), [spare] = disksFor(disks, "copy");
        const [kitStick] = disksFor(disks, "kit");
        const need = await host.setup.allow([stick, spare, kitStick].filter(Boolean)) &&
            await host.setup.prepareKeepers(keepers) && await host.setup.proposeNeed(keepers);
        if (need)
            return { keepers, stick, spare, kitStick, name: freeFilmName(), need };
    }
}

async function askPassphrases(): Promise<Passphrases | undefined> {
    for (;;) {
        const film = await filmPassphrase();
        if (film === BACK)
            return undefined;
        const kit = await laptopPassphrase();
        if (kit !== BACK)
            return { film, kit };
    }
}

function protectionLines({ keepers, need }: FilmPlan) {
    return [big(say(_("Keepers needed to restore the film: any %1$s of %2$s."), need,
        keepers.length)),
    small(say(_("Each stores about %s percent of the film's size."), Math.ceil(100 / need))),
    countForVerdict(keepers) === 2 ? warning(_("A raid during a backup would take the film."))
        : big(say(_("To survive a raid, keep %s of the disks up to date in another place."), need)),
    oneKeeperWarning(need)];
}

function confirmPlan(plan: FilmPlan) {
    const disks = plan.keepers.map(({ disk }) => disk), keys = [plan.stick, plan.spare];
    let problem: View | undefined;
    return question<true | Back>("last-yes", (done) => form("create", () => {
        plan.name = alias(typed("name"));
        problem = filmNameProblem(plan.name);
        return problem ? draw() : done(true);
    }, pageHead(_("Create the film with these disks?"),
        !plan.keepers.some((one) => one.prepared) && _("Nothing has been written yet.")),
    make("div two setup-review", {},
        make("div col", {}, partitionWarning(keys, [...disks, ...keys]), diskWarnings(disks),
            builtInWarnings(disks, keys),
            shelfOf(plan.keepers.map(({ disk, name }) =>
                diskPicture(disk, [name !== disk.name && [named(name), ": "],
                    _("stores the film")])),
            keys.map((disk) => disk &&
                stickPicture(disk, _("holds the key; store it elsewhere"))),
            plan.kitStick && stickPicture(plan.kitStick, _("holds the kit; it stays with you"))),
            hubNote(plan.need, disks.length)),
        make("div card stack", {}, protectionLines(plan), filmNameField(plan.name),
            wrong(problem?.()), actions(submit(_("Yes, create it")), back(done))))));
}

/** Returns the key's stick. Unless all is plugged in at once, the disks are prepared first. */
async function connectKeyStick({ keepers, stick }: FilmPlan) {
    moment();
    const hasAll = await stillEmpty(stick) &&
        (await thosePlugged(keepers)).length === keepers.length;
    if (!hasAll && !await prepareInTurn(keepers))
        return BACK;
    return await stillEmpty(stick) ?? askEmptyStick("key-stick", () => [
        heading(_("Choose a USB stick for your new key")), socketForKeyAdvice()]);
}

/** @returns false if the user goes back to the disks */
async function createFilm(plan: FilmPlan, passphrases: Passphrases) {
    while (await confirmPlan(plan) !== BACK) {
        const stick = plan.triedStick ?? await connectKeyStick(plan);
        if (stick === BACK)
            continue;
        moment(() => _("Leave all disks plugged in"));
        const created = await run("init", { disk: stick.path, name: bytesOf(plan.name),
            need: plan.need, ...keeperFields(plan.keepers) }, { passphrase: passphrases.film });
        if (created.exit !== 0) {
            Object.assign(plan, { triedStick: await host.setup.findPlugged(stick) });
            await trouble(() => _("The film was not created"), created);
            continue;
        }
        await host.setup.refresh();
        const key = keyOf({ home64: btoa(stick.path + "/safelight"), production: plan.name });
        session.unlocked.set(key.id, { ...key, passphrase: passphrases.film, lockers: [] });
        await finishSetup(key, { created, spare: plan.spare, kitStick: plan.kitStick,
            kitPassphrase: passphrases.kit });
        return true;
    }
    return false;
}

export async function setUpAlone() {
    // The app stores nothing on the computer, so its kit needs a stick.
    const disks: DiskPlan = { uses: ["film", "key", world.choosesDisks ? "kit" : "copy"],
        entries: new Map(), later: new Set() };
    let passphrases: Passphrases | undefined; // They are on paper, so they outlast "Back".
    for (;;) {
        const plan = await planDisks(disks);
        if (plan === BACK)
            return go(startNewFilm);
        showSetupStep(2);
        passphrases ??= await askPassphrases();
        if (passphrases && await createFilm(plan, passphrases))
            return undefined;
    }
}
