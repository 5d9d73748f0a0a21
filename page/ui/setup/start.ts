// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first questions of a new production: the situation, its name, its key folder, and what it
// stores. They end in the checklist (setup.js).

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { big, heading, soft, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { draw, go, question } from "../core/screen";
import { alias, noAlias } from "../core/text";
import { type Told } from "../core/told";
import { world } from "../core/world";
import { newPassphrase } from "./passphrase";
import { addSetupPeople } from "./people";
import { changeSetup, type Setup, theSetup } from "./setup";

const SETUP_LOCKERS = ["camera", "sound", "interviews", "notes"];

function askSituation(): Promise<string> {
    return question("situation", (done) => {
        const offer = (...[name, title, raid, arrest]: string[]) => button(name,
            [make("b", {}, title), make("span", {}, raid), make("span", {}, arrest)],
            () => done(name), "item situation");
        return [heading(_("Who will hold the key to the film?")),
            offer("alone", _("Everything with me"),
                _("A raid can take all your disks, and the key if it is in the same place."),
                _("If you are arrested, you can be forced to unlock the film.")),
            offer("abroad", _("I am on set, and one person abroad holds the key"),
                _("A raid on set finds no key that unlocks the film."),
                _("If you are arrested, you cannot unlock it: all depends on that one person.")),
            offer("trustees", _("Several trustees share the key (safest)"),
                _("A raid on you, or on one trustee, finds no key that unlocks the film."),
                _("If one person is arrested, the film stays locked, and the others carry on."))];
    });
}

/** @returns -1: back */
function askOnlyDisks(): Promise<string | number> {
    return question("only-disks", (done) => [heading(_("Do you need more than your own disks?")),
        button("disks", [make("b", {}, _("No, only my disks")),
            make("span", {}, _("You can back up the first card in a few minutes."))],
        () => done("disks"), "item"),
        button("checklist", [make("b", {}, host.setup.addServer
            ? _("Yes, also servers or an editor") : _("Yes, also an editor")),
            make("span", {}, _("A checklist leads you through the steps."))],
        () => done("checklist"), "item"), back(done)]);
}

export function askProductionName(plan: Told) {
    let problem = () => "";
    return question("name", (done) => [form("production", () => {
        plan.name = alias(typed("name"));
        const taken = world.keys.some((key) => [plan.name, plan.name + ".kit"].includes(key.name));
        if (plan.name !== "" && !taken)
            return done(1);
        problem = taken ? () => _("Another production has this name.") : noAlias;
        return draw();
    }, heading(_("Choose a name for the production")), wrong(problem()),
    field("name",
        _("Anyone who takes this laptop can read the name. Choose one that reveals nothing."),
        { value: plan.name || "film" }), submit(_("Continue")), back(done))]);
}

async function askNewKeyFolder(plan: Told) {
    const folder = await host.setup.chooseKeyFolder();
    if (folder === -1)
        return -1;
    const passphrase = folder.passphrase ?? await newPassphrase("film-passphrase", () => [
        heading(_("Write down the passphrase of the film")),
        big(_("It protects your key folder and the checklist. Keep the paper elsewhere."))]);
    plan.folder = { ...folder, passphrase };
    return passphrase === -1 ? 0 : 1;
}

export function lockerTitle(locker: string) {
    const titles = [_("Picture"), _("Sound, recorded separately"), _("Interviews"), _("Testimony")];
    return titles[SETUP_LOCKERS.indexOf(locker)] || locker;
}

export function storedBoxes(chosen: string[]) {
    return make("fieldset", { id: "lockers" }, [...new Set([...SETUP_LOCKERS, ...chosen])]
        .map((locker) => make("label check", {}, make("input", {
            type: "checkbox", value: locker, checked: chosen.includes(locker) && "",
            disabled: locker === "camera" && chosen.includes(locker) && "",
        }), make("span", {}, lockerTitle(locker)))));
}

export function tickedStored() {
    return [...part("lockers").querySelectorAll("input")].filter((box) => box.checked)
        .map((box) => box.value);
}

function askStored(plan: Told) {
    return question("stored", (done) => [form("stored", () => {
        plan.lockers = tickedStored();
        done(1);
    }, heading(_("What will you store?")),
    soft(_("Each gets its own locker. Somebody who may see one does not see the others.")),
    storedBoxes(plan.lockers), submit(_("Continue")), back(done))]);
}

/** @returns undefined: the person went back */
async function startSetup(situation: string): Promise<Setup | undefined> {
    const steps = [askProductionName, askNewKeyFolder, askStored];
    const plan: Told = { lockers: ["camera"] };
    for (let at = 0; at >= 0;) {
        at += await steps[at](plan);
        if (at < steps.length)
            continue;
        const setup = { ...plan.folder, list: {}, results: [] };
        if (await changeSetup(setup, "start", { name: bytesOf(plan.name), situation })) {
            if (String(plan.lockers) !== String(setup.list.lockers))
                await changeSetup(setup, "set",
                    { need: "0", quorum: "0", lockers: plan.lockers.join() });
            return setup;
        }
        at = 0;
    }
    return undefined;
}

export async function startNewFilm() {
    for (;;) {
        const situation = await askSituation();
        const route = situation === "alone" && host.setup.withDisksOnly && await askOnlyDisks();
        if (route === "disks")
            return host.setup.withDisksOnly?.();
        const setup = route !== -1 && await startSetup(situation);
        if (setup) {
            await addSetupPeople(setup);
            return go(theSetup);
        }
    }
}
