// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes a kit for one crew member. A kit's name can be used only once, so every question comes
// before the kit is made, and the kit is saved without a further click.

import { numberedName, save } from "../../common/hand_on";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { back, button, choice, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { begin, ending, run } from "../core/jobs";
import { familyOf, type Key, type Locker, writable } from "../core/keys";
import { big, heading, warning, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, draw, moment, question, within } from "../core/screen";
import { alias, named, noAlias, say } from "../core/text";
import { warnedOf, warningNotes } from "../core/warnings";
import { type Disk } from "../core/world";
import { confirmTeamWasAsked } from "../keepers/lost_news";
import { copyKey } from "../setup/finish";
import { oldKitsPassphrase } from "../setup/old_kits_passphrase";
import { newPassphrase } from "../setup/passphrase";
import { type KitJob } from "./answers";
import { explainFailure, tell } from "./parts";
import { replaceUnusableLockers } from "./replacement";

/** The fields for {each}. */
export function eachField(names: string[]) {
    return Object.fromEntries(names.map((name, i) => ["each" + i, bytesOf(name)]));
}

/**
 * `notes` holds testimony. No other locker stands in for a replaced `camera` (LOCKER-11).
 * @param lockers of `locker list`
 * @returns the names that the crew types
 */
export function footageLockers(lockers: Locker[]): string[] {
    const names = writable(lockers).filter((one) => !one.replaced_by).map(familyOf);
    if (lockers.some((one) => familyOf(one) === "camera") && !names.includes("camera"))
        return [];
    return [...new Set(names)].filter((name) => name !== "notes");
}

/** @returns empty: back */
async function askKitName(key: Key): Promise<string> {
    const { kits = [] } = await run("kits", {}, key);
    let problem = () => "";
    return question("kit-name", (done) => [form("kit-name", () => {
        const name = alias(typed("name"));
        if (name !== "" && !kits.some((one) => one.alias === name))
            return done(name);
        problem = name === "" ? noAlias : () => _("That name is taken. Add a number to it.");
        return draw();
    }, heading(_("Who gets the kit?")), wrong(problem()),
    field("name", _("A nickname is enough."), { required: true }),
    submit(_("Continue")), back(() => done("")))]);
}

/** A revoked kit keeps its name, so the person's next one is NAME-2. */
async function unusedKitName(person: string, key: Key) {
    const { kits = [] } = await run("kits", {}, key);
    const revoked = new Set(kits.map((one) => one.revoked && one.alias));
    let name = person;
    for (let n = 2; revoked.has(name); n++)
        name = person + "-" + n;
    return name;
}

async function askKitPlace(name: string): Promise<{ job: KitJob, disk?: Disk } | undefined> {
    for (;;) {
        const job = await question<KitJob | Back>("kit-place", (done) => [
            heading(say(_("How does %s get the kit?"), name)),
            big(_("A kit backs up cards, but cannot read the film.")),
            choice("stick", "stick", _("On a USB stick"), _("You hand it over."),
                () => done("kit-on-stick")),
            choice("file", "mail", _("As a file"), _("You send it by mail or messenger."),
                () => done("kit-as-file")),
            host.team.newKitHere && choice("laptop", "laptop", _("On this laptop"),
                _("The cards are backed up here."), () => done("kit-here")), back(done)]);
        if (job === BACK)
            return undefined;
        const disk = job === "kit-on-stick" ? await host.team.chooseKitStick() : undefined;
        if (disk !== BACK)
            return { job, disk };
    }
}

type MadeKit = Answer & { download?: { file: string, saveAgain: () => void } };

/** Also saves the file if the user has left for another screen meanwhile. */
async function downloadKit(...job: Parameters<typeof begin<KitJob>>): Promise<MadeKit> {
    const begun = await begin(...job);
    const answer = await ending(begun);
    const blob = answer.exit === 0 && await host.outputOf(begun);
    if (!blob)
        return { ...answer, exit: answer.exit || -1 };
    const file = numberedName("kit", ".kit");
    const saveAgain = () => save(new Blob([blob], { type: "application/octet-stream" }), file);
    saveAgain();
    return { ...answer, download: { file, saveAgain } };
}

function kitMadeView(name: string, disk: Disk | undefined, made: MadeKit, asked: boolean) {
    return [heading(say(_("The kit for %s is ready"), name)),
        made.download ? [big(_("The file is in your Downloads folder:"), " ",
            named(made.download.file)),
        big(_("Send it, then delete it here. They double-click it, or copy it to a USB stick."))]
            : big(disk ? say(_("It is on the USB stick %s."), disk.name)
                : say(_("From now on, back up cards with %s."), name + ".kit")),
        warning(_("Give the passphrase by telephone or in person. Never send it with the kit.")),
        asked ? warningNotes(made, "news-lost") : warningNotes(made),
        made.download && button("save", _("Save the file again"), made.download.saveAgain)];
}

/**
 * @param key the administrator's, unlocked
 * @param given the kit's name; without it, the user is asked
 * @param followsOldKit Back up opens both kits at once only if they share a passphrase
 * @returns the kit was made
 */
export async function makeCrewKit(key: Key, given?: string, followsOldKit = false):
    Promise<boolean> {
    const failed = () => _("The kit was not made");
    moment();
    const known = await run("known-status", {}, key);
    if (known.exit === 0 && known.only_key !== "no" && !await copyKey(key))
        return false;
    moment();
    const list = await run("unlock", {}, key);
    if (list.exit === 0 &&
        !await replaceUnusableLockers(Object.assign(key, { lockers: list.lockers })))
        return false;
    const lockers = list.exit === 0 ? footageLockers(key.lockers) : [];
    if (lockers.length === 0) {
        await (list.exit !== 0 ? explainFailure(failed, list) : tellNoLockerForKit());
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
            big(say(_("%s types it to back up cards. It is not shown again."), name)),
            followsOldKit && big(_("If you know the old kit's passphrase, type that one instead."))],
        followsOldKit ? oldKitsPassphrase(key) : {});
        if (passphrase === BACK || await host.allowWriting() === BACK)
            continue;
        moment();
        const job: Parameters<typeof begin<KitJob>> = [place.job,
            { name: bytesOf(name), ...eachField(lockers), disk: place.disk?.path },
            key, [passphrase]];
        const made = await (place.job === "kit-as-file"
            ? within(downloadKit(...job)) : run(...job));
        if (made.exit === 0) {
            await host.team.noteKit(place.disk);
            const asked = warnedOf(made, "news-lost") && await confirmTeamWasAsked(key);
            await tell("kit-made", () => kitMadeView(name, place.disk, made, asked));
            return true;
        }
        await explainFailure(failed, made);
    }
}

export function tellNoLockerForKit() {
    return tell("kit-no-locker", () => [heading(_("The kit was not made")),
        big(_("Make it with the key that last replaced a stolen key, and connect an up-to-date keeper."))]);
}
