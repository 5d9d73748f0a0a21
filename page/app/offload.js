// SPDX-License-Identifier: GPL-3.0-or-later
//
// Backs up a card: asks for the kit, the disks, the card and the roll, runs `offload --unplug`, and
// shows its verdict. offload_steps.js shows the steps in between. The command decides everything.
"use strict";

/* global _, addJobs, addWay, alias, allowWriting, APART, askCard, askKeepers, askKey, back, begin,
   big, button, bytesOf, colourOf, dropWarnings, field, firstScreen, followSteps, forgetCard, form,
   go, heading, hear, itSaid, make, moment, named, noAlias, notSafeView, offloadLockers, offloads,
   plain, question, remarks, run, safeLine, safeView, say, setFolder, soft, submit, timeOf, typed,
   warning, way, within, world, writers, wrong */

addJobs({
    offload: { is: ["GUIDED"],
        words: ["offload", "--unplug", "--to={locker}", "--roll={roll}", "{disk}"] },
});

/** The runs whose result the user has left. @type {Set<number>} */
const closedRuns = new Set();

function openRun() {
    return offloads().find((one) => !closedRuns.has(one.run));
}

// ---- the verdict ----

/**
 * @param {Told} one
 * @returns {Promise<boolean>} whether to try the same card again
 */
function showVerdict(one) {
    const answer = world.answers.get(one.run) || {}, red = colourOf(one) === "red";
    const last = one.steps.at(-1), ejected = last?.step === "eject" && last.reply === "yes";
    return question(red ? "not-safe" : "safe", (done) => [
        red ? notSafeView(one, answer) : safeView(one, answer),
        !ejected &&
            warning(_("The disks are still plugged in. Eject each one before you pull it out.")),
        red && button("again", _("Try again"), () => done(true), "main"),
        button("next-card", _("Back up another card"), () => done(false), red ? "" : "main"),
        red && itSaid(answer.reasons?.length > 0 ? answer.reasons : [answer.error, answer.crash]),
        remarks(answer)]);
}

/** The last result for each roll of this session. */
function earlierRolls() {
    const last = new Map(offloads().filter((one) => closedRuns.has(one.run) &&
        one.steps.some((/** @type {Told} */ step) => step.step === "begin"))
        .map((one) => [one.name, one]));
    return [...last.values()].reverse().map((one) => soft(colourOf(one) === "red"
        ? say(_("%s: red tape stays on"), one.name) : [named(timeOf(one)), APART, safeLine(one)]));
}

// ---- before the command ----

/**
 * @param {Told} key
 * @param {string} proposed
 * @returns {Promise<any>} the roll and the locker; -1: back
 */
function askRoll(key, proposed) {
    const lockers = offloadLockers(key);
    let refused = false;
    return question("roll", (done) => [form("roll-form", () => {
        const roll = alias(typed("roll"));
        refused = roll === "";
        return refused ? hear()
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
 * @param {Told} key
 */
async function mountKitState({ kit, disk }) {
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

/** @returns {Promise<any>} the kit, once the page may write; -1: back */
async function prepareOffload() {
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
 * @param {Told} key
 * @param {string} proposed the roll's name
 * @param {number} unfinished offloads that were started with this kit
 * @returns {Promise<boolean>} false: back
 */
async function startCard(key, proposed, unfinished) {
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
        await within(begin("offload", paths, key).then(hear));
        return true;
    }
}

/**
 * @param {Told} key
 * @returns {Promise<number>} the offloads that earlier sessions started with this kit
 */
async function countUnfinished(key) {
    if (offloads().length > 0) // earlierRolls() names those of this session
        return 0;
    const status = await run("status", {}, key);
    await within(hear());
    dropWarnings(/^keeper '.*' is unreachable/); // the offload asks for such a keeper
    return status.unfinished;
}

async function offloadCards() {
    for (let proposed = ""; ;) {
        const key = openRun() ? undefined : await prepareOffload();
        await within(hear()); // unlocking the kit shows its runs again
        if (key === -1)
            return go(firstScreen);
        if (!openRun() && !await startCard(key, proposed, await countUnfinished(key)))
            return go(firstScreen);
        const one = await followSteps(openRun()?.run);
        forgetCard();
        const started = !world.answers.get(one.run)?.reason_kinds?.includes("not-started");
        proposed = !started || await showVerdict(one) ? one.name : "";
        closedRuns.add(one.run);
    }
}

/** On other screens, the user must not forget a card that is waiting for an answer. */
function openCardBanner() {
    const one = openRun();
    return [one && way !== offloadCards && make("p warning", { id: "open-card" },
        button("open-card", say(_("Go back to card %s"), one.name), () => go(offloadCards)))];
}

addWay({
    start: offloadCards, order: 20, writes: true, above: openCardBanner, forget: forgetCard,
    title: () => _("Back up a card"),
    about: () => _("Copy a camera card to the disks, and learn whether it is safe to format."),
});
