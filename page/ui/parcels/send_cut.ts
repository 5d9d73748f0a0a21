// SPDX-License-Identifier: GPL-3.0-or-later
//
// The editor sends a cut back. Her kit stores a folder as a roll, and packs that roll into parcels.
// The folder stays on her computer, so the verdict about formatting a card is not shown.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key, offloadLockers } from "../core/keys";
import { problemOf } from "../core/messages";
import { type Verdict } from "../core/offload";
import { big, heading, pageHead } from "../core/parts";
import { nameOf } from "../core/paths";
import { type Back, BACK, moment, question } from "../core/screen";
import { amount, facts, named, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { numberedSteps } from "./parts";

declare module "../core/answers" {
    interface JobAnswers {
        "store-cut": Verdict;
        "pack-cut": JobAnswers["pack-parcels"];
    }
}

const NOT_SAFE = 7;

/** With these reasons, the director would not get the whole folder. Others are about copies. */
const INCOMPLETE = ["card-read", "card-changed", "disk-full", "revoked", "placeholder", "left-out",
    "unfinished", "damaged", "locker"];

/** Her own key stays open, because the kit is needed only for these two jobs. */
function chooseKit() {
    return host.chooseKey({ among: () => world.keys.filter((key) => key.kit && !key.disk?.card),
        view: () => [heading(_("This needs a kit")),
            big(_("Ask the administrator for a kit for your cuts, and plug in its USB stick."))] });
}

/** Such as cut-20270131-1845, in the editor's time. */
function newRollName() {
    const local = new Date(Date.now() - new Date().getTimezoneOffset() * 60000);
    return "cut-" + local.toISOString().slice(0, 16).replace(/[-:]/g, "").replace("T", "-");
}

function whyNotStored(stored: Verdict): Content {
    if (!stored.number || (stored.exit !== 0 && stored.exit !== NOT_SAFE))
        return problemOf(stored);
    const reasons = (stored.reason_messages ?? [])
        .filter((_reason, i) => INCOMPLETE.includes(stored.reason_kinds?.[i] ?? ""));
    return reasons.length > 0 && warningNotes({ warning_messages: reasons });
}

/** An unchanged folder may be the same roll as before, and its parcels may have been lost. */
async function packRoll(kit: Key, place: string, number: string) {
    const packed = await run("pack-cut", { place, each0: number }, kit);
    return packed.exit === 0 && packed.parcels === 0
        ? run("pack-cut", { place, again: number }, kit) : packed;
}

function askToRetry(problem: Content) {
    return question<void | Back>("trouble", (done) => [heading(_("The work was not finished")),
        make("div box", {}, problem),
        actions(button("again", _("Try again"), () => done(), "main"), back(done))]);
}

function showPackedCut(source: string, place: string, packed: AnswerOf<"pack-cut">) {
    return question("cut-packed", (done) => [
        pageHead(_("The cut is packed"), facts(named(nameOf(source)), amount(packed.bytes)),
            button("done", _("Done"), done, "main")),
        numberedSteps([_("Send the parcels to the director"),
            say(place === world.person ? _("Folder: %s, in your personal folder on this computer")
                : _("Folder: %s, in %s"), "cut-parcels", nameOf(place))])]);
}

export async function sendCut() {
    const kit = await chooseKit();
    const source = kit === BACK ? BACK : await host.parcels.chooseCut(() => [
        heading(_("Choose the folder with your cut")),
        big(_("Everything in it is packed. Leave out the footage."))]);
    if (kit === BACK || source === BACK)
        return;
    for (;;) {
        const place = await host.parcels.chooseOutbox(
            () => heading(_("Where shall the parcels wait for the upload?")), false);
        if (place === BACK || await host.allowWriting() === BACK)
            return;
        moment(() => _("Packing the parcels"));
        await host.backup.prepareState(kit);
        const stored = await run("store-cut",
            { source, locker: offloadLockers(kit)[0], roll: newRollName() }, kit);
        const problem = whyNotStored(stored);
        const packed = problem ? undefined : await packRoll(kit, place, stored.number);
        if (packed?.exit === 0) {
            await showPackedCut(source, place, packed);
            return;
        }
        if (await askToRetry(packed ? problemOf(packed) : problem) === BACK)
            return;
    }
}
