// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opens the checklist of `safelight setup`, and runs the steps that concern the whole production.
// The command keeps the list and decides what comes next. `setupHost` (window_setup.js in the
// window) finds key folders, disks and servers.
"use strict";

/* global _, back, big, button, bytesOf, checklistView, digits, explainFailure, field, form, go,
   heading, held, listed, make, moment, named, needsPassphrase, peopleHost, question, run, say,
   setupHost, setupRaids, setupRules, soft, stage, storedBoxes, submit, takeSetupFiles, theTeam,
   tickedStored, typed, warning, wrong */
/* exported changeRules, closeSetup, createProduction, forgetSetups, restartSetup, theSetup */

/**
 * An unlocked checklist. `list` is the command's last answer; `results` are of the last drop.
 * @typedef {{path: string, disk?: Told, passphrase: string, list: Told, results: View[]}} Setup
 */

/** By key folder. @type {Map<string, string>} */
const setupPassphrases = new Map();

function forgetSetups() {
    setupPassphrases.clear();
}

function hasSetup() {
    return setupHost.folders().length > 0;
}

/**
 * The administrator's key, for the commands that work on the production.
 * @param {Setup} setup
 * @returns {Told}
 */
function setupKey({ path, disk, passphrase, list }) {
    const production = bytesOf(list.production);
    return { id: path + "/" + production, name: list.production, disk, passphrase, kit: false,
        paths: { home: path, production },
        lockers: list.lockers.map((/** @type {string} */ locker) => ({ locker })) };
}

/**
 * @param {Told} list
 * @param {string} role
 * @returns {Told[]}
 */
function peopleWithRole(list, role) {
    return list.people.filter((/** @type {Told} */ one) => one.role === role);
}

/**
 * @param {Setup} setup
 * @param {string} step a subcommand of `setup`
 * @param {Told} [fields]
 */
async function runSetup(setup, step, fields = {}) {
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
 * @param {Parameters<typeof runSetup>} what
 * @returns {Promise<boolean>} it succeeded
 */
async function changeSetup(...what) {
    const answer = await runSetup(...what);
    if (answer.exit !== 0)
        await explainFailure(() => _("This step did not work"), answer);
    else if (["start", "create", "restart", "close"].includes(what[1]))
        await peopleHost.lookAgain();
    return answer.exit === 0;
}

/**
 * @param {string} id
 * @param {any} label
 * @param {number} least
 * @param {number} most
 * @param {number} chosen 0: automatic
 */
function numberChoice(id, label, least, most, chosen) {
    return make("label", {}, label, make("select", { id },
        Array.from({ length: Math.max(most, chosen) + 1 }, (unused, value) =>
            (value === 0 || value >= least) && make("option", { value, selected: value === chosen },
                value === 0 ? _("Let Safelight choose") : digits(value)))));
}

/** @param {Setup} setup */
async function changeRules(setup) {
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

/** @param {Setup} setup */
async function createProduction(setup) {
    const { list } = setup, trustees = peopleWithRole(list, "trustee");
    const names = (/** @type {Told[]} */ rows) => listed(rows.map((one) => one.name));
    if (await question("setup-create", (done) => [
        heading(say(_("Create the production “%s”?"), list.production)),
        trustees.length > 0 && big(say(_("Trustees: %s."), names(trustees))),
        big(say(_("Keepers: %s."), names(list.keepers))), setupRules(list), setupRaids(list),
        warning(_("Is anybody or any keeper missing? Go back and add them first.")),
        soft(_("Leave all disks plugged in")),
        button("yes", _("Yes, create it"), () => done(1), "main"), back(done)]) === 1)
        await setupHost.create(setup);
}

/** @param {Setup} setup */
async function restartSetup(setup) {
    if (await question("setup-restart", (done) => [heading(_("Start again with new keys?")),
        big(_("The invitations that you sent become useless. Everybody gets a new one.")),
        big(_("Your list of people and keepers stays. You will call everybody again.")),
        setup.list.keepers.some((/** @type {Told} */ one) => one.remote) && warning(
            setup.list.stage === "compromised"
                ? _("A stranger may have your servers' credentials. Change them at each provider.")
                : _("Each friend who is a keeper must send a new keeper invitation.")),
        button("yes", _("Start again with new keys"), () => done(1), "main"), back(done)]) === 1)
        await changeSetup(setup, "restart");
}

/** @param {Setup} setup */
async function closeSetup(setup) {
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
        return setupHost.leave();
    held.set(key.id, key);
    return go(theTeam, key);
}

/**
 * Shows the checklist, and runs what the person chooses on it, until they go elsewhere.
 * @param {Setup} setup
 * @param {Blob[]} [blobs] files that were dropped before it was open
 */
async function workOnSetup(setup, blobs = []) {
    const journey = stage.journey;
    // A drop abandons the question that is open, but must not interrupt a running step.
    const waiting = [...blobs];
    const onDrop = (/** @type {Blob[]} */ dropped) => {
        waiting.push(...dropped);
        if (stage.name === "moment")
            return;
        stage.journey++;
        workOnSetup(setup, waiting);
    };
    while (journey === stage.journey && await peopleHost.mayWrite() !== -1) {
        Object.assign(stage, { onDrop });
        if (waiting.length > 0)
            await takeSetupFiles(setup, waiting);
        const task = await question("checklist", (done) => checklistView(setup, done, onDrop));
        setup.results.splice(0);
        await task(setup);
    }
}

/**
 * @param {Told} folder
 * @returns {Promise<Setup | undefined>}
 */
async function unlockSetup({ path, disk }) {
    const known = [...held.values()].find((key) => key.paths.home === path);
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

/** @param {any} [blobs] files that were dropped on another screen */
async function theSetup(blobs) {
    if (!hasSetup())
        return setupHost.leave();
    const all = setupHost.folders();
    const folder = all.length === 1 ? all[0] : await question("which-setup", (done) => [
        heading(_("Which production is this for?")), all.map((one, i) => button("setup-" + i,
            one.disk ? named(one.disk.name) : _("On this laptop"), () => done(one), "main"))]);
    const setup = await unlockSetup(folder);
    return setup ? workOnSetup(setup, blobs) : setupHost.leave();
}
