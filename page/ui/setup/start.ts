// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Start a new film": asks who holds the key. One person goes on in alone.ts. Everybody else
// answers a few more questions here, and gets a checklist (setup.ts).

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { actions, back, button, choice, field, typed } from "../core/controls";
import { host, type KeyFolder } from "../core/host";
import { run } from "../core/jobs";
import { readers } from "../core/keys";
import { big, heading, listPanel, pageHead, row, small, soft, tile, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, draw, go, moment, question, type View } from "../core/screen";
import { lockerContents } from "../core/terms";
import { alias, named, noAlias } from "../core/text";
import { unlock } from "../core/unlock";
import { type Disk, world } from "../core/world";
import { explainFailure } from "../people/parts";
import { setUpAlone, showSetupStep } from "./alone";
import { type Situation } from "./answers";
import { addSetupDisks } from "./checklist_disks";
import { newPassphrase } from "./passphrase";
import { addSetupPeople } from "./people";
import { changeSetup, continueSetupLink, openedSetup, workOnSetup } from "./setup";
import { hubAdvice } from "./sockets";

const SETUP_LOCKERS = ["camera", "sound", "interviews", "notes"];

export function noRushes() {
    return _("You will not see the rushes: to watch them, you must ask to unlock the film.");
}

function testComputerLink() {
    const { testComputer } = host;
    return testComputer && button("test-computer", _("First, test this computer: ten minutes"),
        () => go(testComputer), "link");
}

function askSituation() {
    return question<Situation>("situation", (done) => {
        const offer = (name: Situation, sign: Icon, title: string, ...lines: string[]) =>
            choice(name, sign, title, lines.map((line, i) => [i > 0 && make("br", {}), line]),
                () => done(name));
        return [pageHead(_("Who will hold the key to the film?")),
            make("div setup-columns", {}, make("div col", {},
                offer("alone", "person", _("Everything with me"),
                    _("A raid can take all your disks, and the key if it is in the same place."),
                    _("If you are arrested, you can be forced to unlock the film.")),
                offer("abroad", "globe", _("I am on set, and one person abroad holds the key"),
                    _("A raid on set finds no key that unlocks the film."),
                    _("If you are arrested, you cannot unlock it: all depends on that one person."),
                    noRushes()),
                offer("trustees", "people", _("Several trustees share the key (safest)"),
                    _("A raid on you, or on one trustee, finds no key that unlocks the film."),
                    _("If one person is arrested, the film stays locked, and the others carry on."),
                    noRushes()),
                soft(_("Trustees from the start are stronger than trustees whom you add later: no whole key ever exists that you could forget to destroy.")),
                actions(continueSetupLink(), testComputerLink())), whatToBring())];
    });
}

function whatToBring() {
    return listPanel(_("What to bring"), false,
        row(tile("disk"), _("Three disks"), _("They store the film. Two are enough to begin.")),
        row(tile("stick"), _("Two USB sticks"), _("Small ones are enough.")),
        row(tile("paper"), _("Pen and paper"), _("For two passphrases and a recovery phrase.")),
        row(tile("laptop"), _("Perhaps a USB hub"), hubAdvice(1).text),
        world.choosesDisks &&
            small(_("This page uses only disks. For servers, you need Safelight on Linux.")));
}

export function firstFreeName(base: string, isTaken: (name: string) => boolean) {
    let name = base;
    for (let n = 2; isTaken(name); n++)
        name = base + "-" + n;
    return name;
}

function isFilmNameTaken(name: string) {
    return world.keys.some((key) => [name, name + ".kit"].includes(key.name));
}

export function freeFilmName() {
    return firstFreeName("film", isFilmNameTaken);
}

export function filmNameProblem(name: string): View | undefined {
    return name === "" ? noAlias
        : isFilmNameTaken(name) ? () => _("Another film has this name.") : undefined;
}

export function filmNameField(value: string) {
    return field("name", [_("Choose a name for the film"),
        small(_("Anyone who takes this laptop can read the name. Choose one that reveals nothing."))
    ], { value });
}

/** Each locker appears under the name that all other screens use. */
export function storedBoxes(chosen: string[]) {
    return make("fieldset", { id: "lockers" }, make("legend", {}, _("What will you store?"),
        small(_("Each gets its own key. Somebody who may see one does not see the others."))),
    make("div two", {}, [...new Set([...SETUP_LOCKERS, ...chosen])].map((locker) =>
        make("label check", {}, make("input", {
            type: "checkbox", value: locker, checked: chosen.includes(locker) && "",
            disabled: locker === "camera" && chosen.includes(locker) && "",
        }), named(lockerContents(locker))))));
}

export function tickedStored() {
    return [...part("lockers").querySelectorAll("input")].filter((box) => box.checked)
        .map((box) => box.value);
}

function askFilmDetails(film: { name: string, lockers: string[] }) {
    let chooser: View, problem: View | undefined;
    return question<KeyFolder | Back>("key-folder", (done) => {
        const choose = (disk?: Disk) => {
            Object.assign(film, { name: alias(typed("name")), lockers: tickedStored() });
            problem = filmNameProblem(film.name);
            return problem ? draw()
                : done({ path: disk ? disk.path + "/safelight" : world.home, disk });
        };
        return [pageHead(_("Start a new film")), make("div two setup-review", {},
            make("div card stack", {}, filmNameField(film.name), wrong(problem?.()),
                storedBoxes(film.lockers)),
            make("div card first stack", {}, heading(_("Where will you keep your key folder?")),
                soft(_("It holds your own key and the checklist. A USB stick is easier to hide.")),
                (chooser ??= host.setup.stickChooser(choose, true))(),
                !world.choosesDisks && !world.setups.includes(world.home) &&
                    button("laptop", _("On this laptop"), () => choose()))), back(done)];
    });
}

/** A key folder that has another production keeps its passphrase. */
async function passphraseFor(folder: KeyFolder): Promise<string | Back> {
    const existing = readers().find((key) => key.paths.home === folder.path);
    if (existing)
        return (await unlock(existing))?.passphrase ?? BACK;
    return newPassphrase("film-passphrase", () => [
        heading(_("Write down the passphrase of the film")),
        big(_("It protects your key folder and the checklist. Keep the paper elsewhere."))]);
}

export async function startChecklist(situation: Situation) {
    const film = { name: freeFilmName(), lockers: ["camera"] };
    for (;;) {
        const folder = await askFilmDetails(film);
        if (folder === BACK)
            return go(startNewFilm);
        const allowed = !folder.disk || await host.setup.allow([folder.disk]);
        const passphrase = allowed ? await passphraseFor(folder) : BACK;
        if (passphrase === BACK)
            continue;
        moment();
        const list = await run("setup-start",
            { setup: folder.path, name: bytesOf(film.name), situation }, { passphrase });
        if (list.exit !== 0) {
            await explainFailure(() => _("This step did not work"), list);
            continue;
        }
        await host.setup.refresh();
        const setup = openedSetup(folder, passphrase, list);
        if (String(film.lockers) !== String(list.lockers))
            await changeSetup(setup, "setup-set",
                { need: 0, quorum: 0, lockers: film.lockers.join() });
        await addSetupPeople(setup);
        await addSetupDisks(setup);
        return workOnSetup(setup);
    }
}

export async function startNewFilm(): Promise<void> {
    showSetupStep(0);
    const situation = await askSituation();
    if (!await host.setup.allow([]))
        return go(startNewFilm);
    return situation === "alone" ? setUpAlone() : go(startChecklist, situation);
}
