// SPDX-License-Identifier: GPL-3.0-or-later
//
// Backs up a card: asks for the kit, the disks, the card and the roll, runs `offload --unplug`, and
// shows its verdict. offload_steps.js shows the steps in between. The command decides everything.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { colourOf, offloads, remarks, safeLine, timeOf } from "../ui/backup/card";
import { notSafeView, safeView } from "../ui/backup/guided";
import { back, button, field, form, submit, typed } from "../ui/core/controls";
import { begin, run } from "../ui/core/jobs";
import { offloadLockers, writers } from "../ui/core/keys";
import { details } from "../ui/core/messages";
import { big, heading, soft, warning, wrong } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { poll } from "../ui/core/poll";
import { go, moment, question, within } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { alias, APART, named, noAlias, plain, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { dropWarnings } from "../ui/core/warnings";
import { goHome, navigation } from "../ui/shell/places";
import { askCard, forgetCard } from "./backup_card";
import { followSteps } from "./backup_steps";
import { askKeepers } from "./folder_screens";
import { addJobs } from "./job_table";
import { askKey } from "./key_screens";
import { allowWriting } from "./offline";
import { setFolder } from "./runner";

addJobs({
    offload: { is: ["GUIDED"],
        words: ["offload", "--unplug", "--to={locker}", "--roll={roll}", "{disk}"] },
});

/** The runs whose result the user has left. */
const closedRuns: Set<number> = new Set();

function openRun() {
    return offloads().find((one) => !closedRuns.has(one.run));
}

// ---- the verdict ----

/** @returns whether to try the same card again */
function showVerdict(one: Told): Promise<boolean> {
    const answer = session.answers.get(one.run) || {}, red = colourOf(one) === "red";
    const last = one.steps.at(-1), ejected = last?.step === "eject" && last.reply === "yes";
    return question(red ? "not-safe" : "safe", (done) => [
        red ? notSafeView(one, answer) : safeView(one, answer),
        !ejected &&
            warning(_("The disks are still plugged in. Eject each one before you pull it out.")),
        red && button("again", _("Try again"), () => done(true), "main"),
        button("next-card", _("Back up another card"), () => done(false), red ? "" : "main"),
        red && details(answer.reasons?.length > 0 ? answer.reasons : [answer.error, answer.crash]),
        remarks(answer)]);
}

/** The last result for each roll of this session. */
function earlierRolls() {
    const last = new Map(offloads().filter((one) => closedRuns.has(one.run) &&
        one.steps.some((step: Told) => step.step === "begin"))
        .map((one) => [one.name, one]));
    return [...last.values()].reverse().map((one) => soft(colourOf(one) === "red"
        ? say(_("%s: red tape stays on"), one.name) : [named(timeOf(one)), APART, safeLine(one)]));
}

// ---- before the command ----

/** @returns the roll and the locker; -1: back */
function askRoll(key: Told, proposed: string): Promise<any> {
    const lockers = offloadLockers(key);
    let refused = false;
    return question("roll", (done) => [form("roll-form", () => {
        const roll = alias(typed("roll"));
        refused = roll === "";
        return refused ? poll()
            : done({ roll, locker: lockers.length > 1 ? typed("locker") : lockers[0] });
    }, heading(_("What is written on the card's tape?")), wrong(refused && noAlias()),
    lockers.length > 1 && make("label", {}, _("Locker"), make("select", { id: "locker" },
        lockers.map((name) => make("option", { value: name }, plain(name))))),
    make("div roll", {}, field("roll", _("Roll"), { value: proposed, dir: "ltr" }),
        submit(_("Continue"))),
    soft(_("If you started this card before, type the same name. The backup then continues."))),
    back(done)]);
}

/**
 * An offload saves its progress beside the kit. Of some disks the commands see only the keepers and
 * keys (folders.js), so that folder has to be added.
 */
async function mountKitState({ kit, disk }: Told) {
    if (!kit || disk.mounts.includes(disk.name))
        return;
    const handle = await disk.handle.getDirectoryHandle("safelight-state", { create: true })
        .catch(() => undefined); // the command then reports that it cannot save its state
    if (handle)
        setFolder(disk.name + "/safelight-state", { handle });
}

function aboutKits() {
    return _("A kit is a file from the production team. It backs up cards, but cannot read them.");
}

/** @returns the kit, once the page may write; -1: back */
async function prepareOffload(): Promise<any> {
    const key = await askKey(writers, () => [heading(_("Choose the USB stick with the kit")),
        big(aboutKits()),
        big(_("Leave this stick plugged in until the end."))]);
    if (key === -1 || openRun())
        return key;
    const first = offloads().length === 0; // the kit's disk may have had one keeper already
    if (await askKeepers(first) === -1 || await allowWriting() === -1)
        return -1;
    await within(mountKitState(key));
    return key;
}

/**
 * @param proposed the roll's name
 * @param unfinished offloads that were started with this kit
 * @returns false: back
 */
async function startCard(key: Told, proposed: string, unfinished: number): Promise<boolean> {
    const notes = () => [unfinished > 0 && warning([
        say(_("Cards started here and not yet safe, because their backup is unfinished: %s."),
            unfinished), " ", _("Choose such a card again to continue it.")]), earlierRolls()];
    for (;;) {
        const card = await askCard(notes);
        if (card === -1)
            return false;
        const to = await askRoll(key, proposed);
        if (to === -1)
            continue;
        moment();
        const paths = { disk: card.path, roll: bytesOf(to.roll), locker: bytesOf(to.locker) };
        await within(begin("offload", paths, key).then(poll));
        return true;
    }
}

/** @returns the offloads that earlier sessions started with this kit */
async function countUnfinished(key: Told): Promise<number> {
    if (offloads().length > 0) // earlierRolls() names those of this session
        return 0;
    const status = await run("status", {}, key);
    await within(poll());
    dropWarnings(/^keeper '.*' is unreachable/); // the offload asks for such a keeper
    return status.unfinished;
}

export async function offloadCards() {
    for (let proposed = ""; ;) {
        const key = openRun() ? undefined : await prepareOffload();
        await within(poll()); // unlocking the kit shows its runs again
        if (key === -1)
            return goHome();
        if (!openRun() && !await startCard(key, proposed, await countUnfinished(key)))
            return goHome();
        const one = await followSteps(openRun()?.run);
        forgetCard();
        const started = !session.answers.get(one.run)?.reason_kinds?.includes("not-started");
        proposed = !started || await showVerdict(one) ? one.name : "";
        closedRuns.add(one.run);
    }
}

/** On other screens, the user must not forget a card that is waiting for an answer. */
export function openCardBanner() {
    const one = openRun();
    return [one && navigation().place !== "backup" && make("p warning", { id: "open-card" },
        button("open-card", say(_("Go back to card %s"), one.name), () => go(offloadCards)))];
}

