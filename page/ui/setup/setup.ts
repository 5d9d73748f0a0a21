// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opens the checklist of `safelight setup`, and runs the steps that concern the whole production.
// The command keeps the list and decides what comes next. `host.setup` (window_setup.js in the
// window) finds key folders, disks and servers.

import { make } from "../../common/dom";
import { _, digits } from "../../common/language";
import { back, button, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { needsPassphrase } from "../core/messages";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { go, moment, question, stage, type View } from "../core/screen";
import { session } from "../core/session";
import { listed, named, say } from "../core/text";
import { type Told } from "../core/told";
import { explainFailure } from "../people/parts";
import { showPeople } from "../people/team";
import { checklistView, setupRaids, setupRules } from "./checklist";
import { takeSetupFiles } from "./files";
import { storedBoxes, tickedStored } from "./start";

/** An unlocked checklist. `list` is the command's last answer; `results` are of the last drop. */
export type Setup = {path: string, disk?: Told, passphrase: string, list: Told, results: View[]};

/** By key folder. */
const setupPassphrases: Map<string, string> = new Map();

function forgetSetups() {
    setupPassphrases.clear();
}

export function hasSetup() {
    return host.setup.folders().length > 0;
}

/** The administrator's key, for the commands that work on the production. */
export function setupKey({ path, disk, passphrase, list }: Setup): Told {
    const production = bytesOf(list.production);
    return { id: path + "/" + production, name: list.production, disk, passphrase, kit: false,
        paths: { home: path, production },
        lockers: list.lockers.map((locker: string) => ({ locker })) };
}

export function peopleWithRole(list: Told, role: string): Told[] {
    return list.people.filter((one: Told) => one.role === role);
}

/** @param step a subcommand of `setup` */
export async function runSetup(setup: Setup, step: string, fields: Told = {}) {
    moment();
    const answer = await run("setup-" + step, { setup: setup.path, ...fields },
        { passphrase: setup.passphrase });
    if (answer.exit === 0 && answer.people) {
        Object.assign(setup, { list: answer });
        setupPassphrases.set(setup.path, setup.passphrase);
    }
    return answer;
}

/**
 * Like runSetup(), but explains a failure.
 * @returns it succeeded
 */
export async function changeSetup(...what: Parameters<typeof runSetup>): Promise<boolean> {
    const answer = await runSetup(...what);
    if (answer.exit !== 0)
        await explainFailure(() => _("This step did not work"), answer);
    else if (["start", "create", "restart", "close"].includes(what[1]))
        await host.people.lookAgain();
    return answer.exit === 0;
}

/** @param chosen 0: automatic */
function numberChoice(id: string, label: any, least: number, most: number, chosen: number) {
    return make("label", {}, label, make("select", { id },
        Array.from({ length: Math.max(most, chosen) + 1 }, (unused, value) =>
            (value === 0 || value >= least) && make("option", { value, selected: value === chosen },
                value === 0 ? _("Let Safelight choose") : digits(value)))));
}

export async function changeRules(setup: Setup) {
    const { list } = setup, shared = list.situation === "trustees";
    const fields = await question("setup-rules", (done) => [form("rules", () => done({
        need: typed("need"), quorum: shared ? typed("quorum") : "0",
        lockers: bytesOf(tickedStored().join()),
    }), heading(_("How the film is protected")),
    numberChoice("need", _("How many keepers are needed to restore the film?"),
        1, list.keepers.length, list.need_chosen ? list.need : 0),
    soft(_("With a lower number, more keepers may be lost, but each needs more space.")),
    shared && [numberChoice("quorum", _("How many trustees are needed to unlock the film?"),
        2, peopleWithRole(list, "trustee").length, list.quorum_chosen ? list.quorum : 0),
    soft(_("With a lower number, more trustees may be absent, but fewer must be forced."))],
    heading(_("What will you store?")), storedBoxes(list.lockers), submit(_("Continue")),
    back(done))]);
    if (fields !== -1)
        await changeSetup(setup, "set", fields);
}

export async function createProduction(setup: Setup) {
    const { list } = setup, trustees = peopleWithRole(list, "trustee");
    const names = (rows: Told[]) => listed(rows.map((one) => one.name));
    if (await question("setup-create", (done) => [
        heading(say(_("Create the production “%s”?"), list.production)),
        trustees.length > 0 && big(say(_("Trustees: %s."), names(trustees))),
        big(say(_("Keepers: %s."), names(list.keepers))), setupRules(list), setupRaids(list),
        warning(_("Is anybody or any keeper missing? Go back and add them first.")),
        soft(_("Leave all disks plugged in")),
        button("yes", _("Yes, create it"), () => done(1), "main"), back(done)]) === 1)
        await host.setup.create(setup);
}

export async function restartSetup(setup: Setup) {
    if (await question("setup-restart", (done) => [heading(_("Start again with new keys?")),
        big(_("The invitations that you sent become useless. Everybody gets a new one.")),
        big(_("Your list of people and keepers stays. You will call everybody again.")),
        setup.list.keepers.some((one: Told) => one.remote) && warning(
            setup.list.stage === "compromised"
                ? _("A stranger may have your servers' credentials. Change them at each provider.")
                : _("Each friend who is a keeper must send a new keeper invitation.")),
        button("yes", _("Start again with new keys"), () => done(1), "main"), back(done)]) === 1)
        await changeSetup(setup, "restart");
}

export async function closeSetup(setup: Setup) {
    const { list } = setup, key = setupKey(setup), complete = list.stage === "done";
    const created = list.stage !== "collecting";
    if (await question("setup-close", (done) => [
        heading(complete ? _("The production is ready") : _("Close the unfinished checklist?")),
        !complete && warning(_("The list is deleted. It will not remind you of missing steps.")),
        created && big(_("From now on, one screen shows your people, kits and keepers.")),
        created && setup.disk && big(_("Store the USB stick with your key away from this laptop.")),
        button("yes", _("Close the checklist"), () => done(1), complete ? "main" : ""),
        back(done)]) === -1 || !await changeSetup(setup, "close"))
        return undefined;
    setupPassphrases.delete(setup.path);
    if (!created)
        return host.setup.leave();
    session.unlocked.set(key.id, key);
    return go(showPeople, key);
}

/**
 * Shows the checklist, and runs what the person chooses on it, until they go elsewhere.
 * @param blobs files that were dropped before it was open
 */
async function workOnSetup(setup: Setup, blobs: Blob[] = []) {
    const journey = stage.journey;
    // A drop abandons the question that is open, but must not interrupt a running step.
    const waiting = [...blobs];
    const onDrop = (dropped: Blob[]) => {
        waiting.push(...dropped);
        if (stage.name === "moment")
            return;
        stage.journey++;
        workOnSetup(setup, waiting);
    };
    while (journey === stage.journey && await host.people.mayWrite() !== -1) {
        Object.assign(stage, { onDrop });
        if (waiting.length > 0)
            await takeSetupFiles(setup, waiting);
        const task = await question("checklist", (done) => checklistView(setup, done, onDrop));
        setup.results.splice(0);
        await task(setup);
    }
}

async function unlockSetup({ path, disk }: Told): Promise<Setup | undefined> {
    const known = [...session.unlocked.values()].find((key) => key.paths.home === path);
    const setup = { path, disk, list: {}, results: [],
        passphrase: setupPassphrases.get(path) || known?.passphrase || "" };
    for (;;) {
        const answer = await runSetup(setup, "show");
        if (answer.exit === 0)
            return setup;
        if (!needsPassphrase(answer))
            return explainFailure(() => _("This step did not work"), answer).then(() => undefined);
        const again = setup.passphrase !== "";
        setup.passphrase = await question("setup-passphrase", (done) => [form("unlock",
            () => done(typed("passphrase")), heading(_("Continue setting up your production")),
            wrong(again && _("That passphrase is wrong. Is Caps Lock on?")),
            field("passphrase", _("Type the passphrase of the film"),
                { type: "password", required: true }), submit(_("Continue")), back(done))]);
        if (typeof setup.passphrase !== "string")
            return undefined;
    }
}

/** @param blobs files that were dropped on another screen */
export async function theSetup(blobs?: any) {
    if (!hasSetup())
        return host.setup.leave();
    const all = host.setup.folders();
    const folder = all.length === 1 ? all[0] : await question("which-setup", (done) => [
        heading(_("Which production is this for?")), all.map((one, i) => button("setup-" + i,
            one.disk ? named(one.disk.name) : _("On this laptop"), () => done(one), "main"))]);
    const setup = await unlockSetup(folder);
    return setup ? workOnSetup(setup, blobs) : host.setup.leave();
}
