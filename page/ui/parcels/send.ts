// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Send abroad": shows which rolls are packed or have arrived, and offers the routes.

import { make } from "../../common/dom";
import { _, digits } from "../../common/language";
import { actions, back, button, choice, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { trouble } from "../core/messages";
import { goTo, navigation, useChrome } from "../core/navigation";
import { requireMemberKey } from "../core/open_key";
import {
    big, heading, listPanel, pageHead, pill, small, soft, warning, wrong,
} from "../core/parts";
import { nameOf } from "../core/paths";
import { type Back, BACK, draw, go, moment, question, show } from "../core/screen";
import { sessionState } from "../core/session";
import { type Status, type StatusRoll } from "../core/status";
import { daysAgo, facts, named, say } from "../core/text";
import { awayWords } from "../shoot/disk_trouble";
import { enterCodes } from "./codes";
import { followPacking, packParcels } from "./pack";
import { PACKING_JOBS, parcelRun, readOut } from "./parts";

type ParcelRoll = Status["parcel_rolls"][number];

const FIRST_PARCEL_ROLLS = 30; // The list is drawn again several times a second.
const AGAIN_MAX = 300; // Their numbers must fit into one field of a job.
const TICKED_MAX = 50; // The window runs no command with many more arguments.

const sending = sessionState(() => ({
    /** The numbers of the ticked rolls. They stay ticked, because a roll may take several runs. */
    chosen: new Set<string>(),
    /** The paths of the clips that were chosen under "Footage". */
    clips: new Set<string>(),
    /** The keys whose user has answered whether a key is abroad. */
    asked: new Set<string>(),
    showsAll: false,
}));

function isChoiceFull() {
    return sending().chosen.size + sending().clips.size >= TICKED_MAX;
}

/** Parcels are of no use if every key that reads them is taken together with the disks. */
async function askKeyAbroad(key: Key, status: Status): Promise<boolean> {
    if (sending().asked.has(key.id) ||
        status.parcel_rolls.some((roll) => roll.parcels !== "only-here" || roll.partly_packed))
        return true;
    const hasKey = await question<boolean | Back>("key-abroad", (done) => [
        heading(_("Can somebody abroad open the film?")),
        big(_("Parcels are encrypted. An invited editor, enough trustees or a copy of the film's key must be abroad too.")),
        actions(button("yes", _("Yes, a key is abroad"), () => done(true), "main"),
            button("no", _("No, or I do not know"), () => done(false)), back(done))]);
    const goesOn = hasKey === false ? await question<true | Back>("no-key-abroad", (done) => [
        heading(_("A key must be abroad too")),
        warning(_("If every key and recovery phrase is taken, nobody can open the parcels.")),
        big(_("Have somebody abroad invited to the film. Never send a key together with parcels.")),
        actions(button("invite", _("Invite somebody"), () => goTo("people"), "main"),
            button("anyway", _("Pack now, and arrange the key later"), () => done(true)),
            back(done))]) : hasKey;
    if (goesOn === true)
        sending().asked.add(key.id);
    return goesOn === true;
}

/** Persian and Arabic keyboards have their own digits and comma. */
function asciiNumbers(text: string) {
    return text.replace(/\p{Cf}/gu, "")
        .replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16))
        .replace(/\s*[-–]\s*/g, "-").split(/[\s,،٬]+/).filter(Boolean).join(",");
}

/** The receiver cannot ask for a batch of which nothing came, so its rolls can be chosen too. */
async function packAgain(key: Key, status: Status) {
    const packed = status.parcel_rolls.filter((roll) => roll.parcels === "packed");
    const ticked = packed.filter((roll) => sending().chosen.has(roll.number));
    const lost = (ticked.length > 0 ? ticked : packed.slice(-AGAIN_MAX)).map((roll) => roll.number);
    for (let refused = false; ; refused = true) {
        const again = await question<string | Back>("parcels-again", (done) => form("again",
            () => done(asciiNumbers(typed("numbers"))), heading(_("Make lost parcels again")),
            field("numbers", _("The numbers that the receiver asks for"),
                { required: true, dir: "ltr", maxlength: 1000 }),
            wrong(refused && [_("Type only numbers, like this:"), " ", readOut("3,4,6-9")]),
            small(_("If nothing came after parcel 6, for example, type:"), " ", readOut("7-")),
            actions(submit(_("Continue")), back(done)),
            lost.length > 0 && choice("no-numbers", "parcel", _("The receiver has no numbers"),
                say(ticked.length > 0 ? _("Repeat the ticked rolls: %s")
                    : _("Repeat the packed rolls that have no code yet: %s"), lost.length),
                () => done(lost.join()))));
        if (again === BACK)
            return;
        if (again.split(",").every((range) => /^\d+(-\d*|-\d{3}-\d{3})?$/.test(range))) {
            await packParcels(key, false, { again });
            return;
        }
    }
}

function parcelPill({ parcels, confirmed, partly_packed: isPartlyPacked }: ParcelRoll) {
    if (parcels === "arrived")
        return confirmed ? pill(_("Arrived"), "check") : pill(_("Arrived, as you were told"));
    if (isPartlyPacked)
        return pill(_("Partly packed. Pack again for the rest"), "parcel");
    return parcels === "packed" ? pill(_("Packed, no code yet"), "parcel", "act")
        : pill(_("Not sent with this key"));
}

/** @param known absent with a kit, which knows a roll only by its number */
function parcelRollRow(roll: ParcelRoll, known: StatusRoll | undefined) {
    const { chosen } = sending(), { number } = roll;
    const onchange = () => {
        if (!chosen.delete(number))
            chosen.add(number);
        draw();
    };
    return make("div row", { id: "roll-" + number, "data-parcels": roll.parcels },
        make("label check grow", {},
            make("input", { type: "checkbox", checked: chosen.has(number), onchange,
                disabled: !chosen.has(number) && isChoiceFull() }),
            make("span", {}, make("b", {}, readOut(number)), small(facts(
                known?.readable && named(known.roll), known && daysAgo(known.claimed),
                roll.proxy && _("proxy clips or sound"),
                !roll.finished && _("Backup not finished"))))),
        parcelPill(roll));
}

/** The newest rolls come first, and those that have arrived last. */
function parcelRollList(status: Status) {
    const known = new Map(status.rolls.map((roll) => [roll.number, roll]));
    const rank = (roll: ParcelRoll) => Number(roll.parcels === "arrived");
    const rolls = [...status.parcel_rolls].reverse().sort((a, b) => rank(a) - rank(b));
    const shown = rolls.filter((roll, i) =>
        i < FIRST_PARCEL_ROLLS || sending().showsAll || sending().chosen.has(roll.number));
    const showAll = () => {
        sending().showsAll = true;
        draw();
    };
    return [listPanel(say(_("Rolls known to have arrived: %s of %s"), rolls.filter(rank).length,
        rolls.length), rolls.length > 0 && small(_("Tick a roll to send it first.")),
    rolls.length === 0 && soft(_("No roll was found."), " ", !status.can_read &&
        _("Rolls of an earlier kit, or of another one, may be waiting. Send them with that kit, or with the film's key.")),
    shown.map((roll) => parcelRollRow(roll, known.get(roll.number)))),
    shown.length < rolls.length && actions(
        button("all-rolls", [_("Show all rolls"), " (", digits(rolls.length), ")"], showAll))];
}

function chosenClipList(paths: string[]) {
    const remove = (path: string) => () => {
        sending().clips.delete(path);
        draw();
    };
    return paths.length > 0 && listPanel(_("Clips that go first"), "", paths.map((path) =>
        make("div row chosen-clip", {}, make("b grow", {}, named(nameOf(path))),
            button("remove-clip", _("Remove"), remove(path)))));
}

/** The user may change from a kit to the film's key meanwhile. */
async function enterMessage(key: Key) {
    for (const number of await enterCodes(key))
        sending().chosen.delete(number);
    goTo("keepers", sendAbroad);
}

function sendView(key: Key, status: Status) {
    const rolls = status.parcel_rolls;
    const chosen = rolls.filter((roll) => sending().chosen.has(roll.number));
    const clips = key.kit ? [] : [...sending().clips];
    const names = [...clips, ...chosen.map((roll) => roll.number)];
    const fields = Object.fromEntries(names.map((name, i) => ["each" + i, name]));
    const ticked = names.length > 0 && say(clips.length > 0
        ? _("Chosen clips and rolls: %s. Other originals are left out.")
        : _("Ticked rolls: %s. Other originals are left out."), names.length);
    const away = status.keepers.filter((one) => one.away && !one.lost);
    const then = (step: Promise<unknown>) => step.then(() => go(sendAbroad, key));
    const pack = (courier: boolean) => () => then(askKeyAbroad(key, status)
        .then((yes) => yes ? packParcels(key, courier, fields) : undefined));
    return [
        pageHead(_("Send abroad"), _("Parcels are numbered, encrypted files. You upload them, or somebody carries them."),
            button("arrived", _("Enter the receiver's message"), () => enterMessage(key)),
            button("again", _("Make lost parcels again"), () => then(packAgain(key, status)))),
        key.memory && warning(_("This key is only in memory. After a lock, it forgets which parcels it has made.")),
        make("div two", {},
            choice("upload", "globe", _("Pack for uploading"),
                ticked || _("Do this every night. Proxy clips and sound go first."),
                pack(false), true),
            choice("courier", "disk", _("Pack a disk for a courier"),
                ticked || _("Everything that has not arrived yet."), pack(true))),
        big(_("Parcels never make a card safe to format. Keep the disks.")),
        away.length > 0 && soft(awayWords(away.map((one) => one.name))),
        chosenClipList(clips), parcelRollList(status),
        key.kit && actions(small(_("A kit sends only the rolls that it has backed up here.")),
            button("member-key", _("Use the film's key"),
                () => requireMemberKey().then(() => goTo("keepers", sendAbroad)), "link"))];
}

export async function sendAbroad(key: Key): Promise<unknown> {
    const packing = parcelRun(...PACKING_JOBS);
    if (packing) // The evening's list goes on after the packing.
        return followPacking(packing, key)
            .then(() => navigation().place === "backup" ? goTo("backup") : go(sendAbroad, key));
    if (!host.canWrite)
        return show("use-chrome", useChrome);
    await host.chooseKeepers(); // An arrival can be recorded without any disk.
    if (await host.allowWriting() === BACK)
        return goTo("keepers");
    moment();
    const status = await run("parcel-status", {}, key);
    if (status.exit === 0)
        return show("send-abroad", () => sendView(key, status));
    await trouble(() => _("Send abroad"), status);
    await host.chooseKeepers(true);
    return go(sendAbroad, key);
}

/** Tonight's upload, without the other choices. Returns whether nothing urgent is left to pack. */
export async function packUpload(key: Key) {
    if (!parcelRun(...PACKING_JOBS))
        await packParcels(key, false, {});
    const packing = parcelRun(...PACKING_JOBS);
    return packing !== undefined && followPacking(packing, key);
}

/** Returns nothing if no more clips can be chosen. */
export function sendClipButton(path: string) {
    return !isChoiceFull() && button("send-clip", _("Send abroad"), () => {
        sending().clips.add(path);
        goTo("keepers", sendAbroad);
    });
}
