// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes a kit for one crew member. A kit's name can be used only once, so every question comes
// before the kit is made, and the kit is saved without a further click.
"use strict";

/* global _, alias, back, begin, big, button, bytesOf, draw, ending, explainFailure, familyOf,
   field, form, heading, make, moment, named, newPassphrase, noAlias, outputOf, peopleHost,
   question, run, save, say, submit, teamHost, tell, typed, warning, within, writable, wrong */
/* exported makeCrewKit */

/**
 * A large button with a line of explanation.
 * @param {string} does
 * @param {any} title
 * @param {any} about
 * @param {() => any} then
 */
function teamChoice(does, title, about, then) {
    return button(does, [make("b", {}, title), make("span", {}, about)], then, "item");
}

/**
 * The fields for {each}.
 * @param {string[]} names
 */
function eachField(names) {
    return Object.fromEntries(names.map((name, i) => ["each" + i, bytesOf(name)]));
}

/**
 * `notes` holds testimony. No other locker stands in for a replaced `camera` (LOCKER-11).
 * @param {Told[]} lockers of `locker list`
 * @returns {string[]} the names that the crew types
 */
function footageLockers(lockers) {
    const names = writable(lockers).filter((one) => !one.replaced_by).map(familyOf);
    if (lockers.some((one) => familyOf(one) === "camera") && !names.includes("camera"))
        return [];
    return [...new Set(names)].filter((name) => name !== "notes");
}

/**
 * @param {Told} key
 * @returns {Promise<string>} empty: back
 */
async function askKitName(key) {
    const { kits = [] } = await run("kits", {}, key);
    let problem = () => "";
    return question("kit-name", (done) => [form("kit-name", () => {
        const name = alias(typed("name"));
        if (name !== "" && !kits.some((/** @type {Told} */ one) => one.alias === name))
            return done(name);
        problem = name === "" ? noAlias : () => _("That name is taken. Add a number to it.");
        return draw();
    }, heading(_("Who gets the kit?")), wrong(problem()),
    field("name", _("A nickname is enough. It becomes the name of the file."), { required: true }),
    submit(_("Continue")), back(() => done("")))]);
}

/**
 * A revoked kit keeps its name, so the person's next one is NAME-2.
 * @param {string} person
 * @param {Told} key
 */
async function unusedKitName(person, key) {
    const { kits = [] } = await run("kits", {}, key);
    const revoked = new Set(kits.map((/** @type {Told} */ one) => one.revoked && one.alias));
    let name = person;
    for (let n = 2; revoked.has(name); n++)
        name = person + "-" + n;
    return name;
}

/**
 * @param {string} name
 * @returns {Promise<Told | undefined>} `job`, and `disk` for a stick; nothing: back
 */
async function askKitPlace(name) {
    for (;;) {
        const job = await question("kit-place", (done) => [
            heading(say(_("How does %s get the kit?"), name)),
            big(_("A kit backs up cards, but cannot read the film.")),
            teamChoice("stick", _("On a USB stick"), _("You hand it over."),
                () => done("kit-on-stick")),
            teamChoice("file", _("As a file"), _("You send it by mail or messenger."),
                () => done("kit-as-file")),
            teamHost.keepsKits && teamChoice("laptop", _("On this laptop"),
                _("The cards are backed up here."), () => done("kit-here")), back(done)]);
        if (job === -1)
            return undefined;
        const disk = job === "kit-on-stick" ? await teamHost.chooseKitStick() : undefined;
        if (disk !== -1)
            return { job, disk };
    }
}

/**
 * Also saves the file if the user has left for another screen meanwhile.
 * @param {string} file its name
 * @param {Parameters<typeof begin>} job
 * @returns {Promise<Told>} the answer of `kit`, with `saveAgain`
 */
async function downloadKit(file, ...job) {
    const begun = await begin(...job);
    const answer = await ending(begun);
    const blob = answer.exit === 0 && await outputOf(begun);
    if (!blob)
        return { ...answer, exit: answer.exit || -1 };
    const saveAgain = () => save(new Blob([blob], { type: "application/octet-stream" }), file);
    saveAgain();
    return { ...answer, saveAgain };
}

/**
 * @param {string} name
 * @param {Told | undefined} disk
 * @param {Told} made
 */
function kitMadeView(name, disk, made) {
    return [heading(say(_("The kit for %s is ready"), name)),
        made.saveAgain ? [big(_("The file is in your Downloads folder:"), " ",
            named(name + ".kit")),
        big(_("Send it, then delete it here. They double-click it, or copy it to a USB stick."))]
            : big(disk ? say(_("It is on the USB stick %s."), disk.name)
                : say(_("From now on, back up cards with %s."), name + ".kit")),
        warning(_("Give the passphrase by telephone or in person. Never send it with the kit.")),
        made.saveAgain && button("save", _("Save the file again"), made.saveAgain)];
}

/**
 * @param {Told} key the administrator's, unlocked
 * @param {string} [given] the kit's name; without it, the user is asked
 * @returns {Promise<boolean>} the kit was made
 */
async function makeCrewKit(key, given) {
    const failed = () => _("The kit was not made");
    moment();
    const list = await run("unlock", {}, key), lockers = footageLockers(list.lockers || []);
    if (lockers.length === 0) {
        await (list.exit !== 0 ? explainFailure(failed, list) : tell("kit-no-locker", () => [
            heading(failed()),
            big(_("Make it with the key that created the newest locker, and connect all keepers."))
        ]));
        return false;
    }
    const name = await (given ? unusedKitName(given, key) : askKitName(key));
    // After a failed write, the command continues with the same name in any other place.
    for (;;) {
        const place = name && await askKitPlace(name);
        if (!place)
            return false;
        const passphrase = await newPassphrase("kit-passphrase", () => [
            heading(_("Write down the passphrase of the kit")),
            big(say(_("%s types it to back up cards. It is not shown again."), name))],
        key.passphrase);
        if (typeof passphrase === "number" || await peopleHost.mayWrite() === -1)
            continue;
        moment();
        /** @type {Parameters<typeof begin>} */
        const job = [place.job, { name: bytesOf(name), ...eachField(lockers),
            ...place.disk && { disk: place.disk.path } }, key, [passphrase]];
        const made = await (place.job === "kit-as-file"
            ? within(downloadKit(name + ".kit", ...job)) : run(...job));
        if (made.exit === 0) {
            await teamHost.noteKit(place);
            await tell("kit-made", () => kitMadeView(name, place.disk, made));
            return true;
        }
        await explainFailure(failed, made);
    }
}
