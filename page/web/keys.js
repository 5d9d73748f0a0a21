// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the user choose a kit, a home or a disk, and asks for its passphrase. The passphrase is kept
// only in the window's memory, until the session ends; the server keeps none.
"use strict";

/* global _, amount, big, button, digits, field, form, heading, isKnown, itSaid, make, moment,
   named, nameOf, pathOf, question, run, say, submit, typed, world, wrong */
/* exported blankDisks, chooseKey, keyOf, kitLocker, offloadLockers, picture, readers, shelfOf,
   sixNumbers, writers */

/** What is unlocked, by its paths. @type {Map<string, Told>} */
const held = new Map();
/** The file names of kits that are older than a replaced locker. @type {Set<string>} */
const oldKits = new Set();

/**
 * The disk that something lies on.
 * @param {string} path
 */
function diskOf(path) {
    return world.disks.filter((disk) => (path + "/").startsWith(disk.path + "/"))
        .sort((a, b) => b.path.length - a.path.length)[0];
}

/**
 * @param {Told} found as the server says it
 * @returns {Told}
 */
function keyOf(found) {
    const kit = pathOf(found, "kit"), home = pathOf(found, "home");
    const production = pathOf(found, "production");
    return {
        id: kit || home + "/" + production, name: nameOf(kit || production), kit: kit !== "",
        paths: kit ? { kit } : { home, production }, disk: diskOf(kit || home),
        own: found.own, clicked: found.clicked,
    };
}

/** What cards can be sealed with. A kit on a card may be anybody's. */
function writers() {
    const clicked = world.keys.filter((key) => key.clicked);
    const all = world.keys.filter((key) => key.own || (key.kit && !key.disk?.card));
    const current = all.filter((key) => !key.kit || !oldKits.has(key.name));
    // A backup under an exposed key is better than none, so the last kit stays (LOCKER-11).
    return clicked.length > 0 ? clicked : current.length > 0 ? current : all;
}

/**
 * A locker and its replacements all have the name of the first.
 * @param {Told} locker
 */
function familyOf(locker) {
    return locker.first || locker.locker;
}

/**
 * @param {Told[]} lockers
 * @returns {Told[]} those that this key can write to now, the camera's first
 */
function writable(lockers) {
    const rank = (/** @type {Told} */ one) => familyOf(one) === "camera" ? 0 : 1;
    return lockers.filter((one) => one.writable !== false && !one.waiting)
        .sort((a, b) => rank(a) - rank(b));
}

/**
 * A replaced locker is offered only if this key cannot write to its replacement (LOCKER-11).
 * @param {Told} key
 * @returns {string[]}
 */
function offloadLockers(key) {
    const all = writable(key.lockers);
    return all.filter((one) => !one.replaced_by ||
        !all.some((other) => !other.replaced_by && familyOf(other) === familyOf(one)))
        .map((one) => one.locker);
}

/**
 * A new kit never gets a replaced locker, nor another locker instead of the camera's.
 * @param {Told} home
 * @returns {string | undefined} the name that the crew types; undefined: this home has none
 */
function kitLocker(home) {
    /** @type {Told[]} */
    const all = home.lockers?.length ? home.lockers : [{ locker: "camera" }];
    const camera = all.filter((one) => familyOf(one) === "camera");
    const current = writable(camera.length > 0 ? camera : all).find((one) => !one.replaced_by);
    return current && familyOf(current);
}

function readers() {
    return world.keys.filter((key) => !key.kit);
}

/** @param {Told} key */
function keyWords(key) {
    return key.disk ? say(_("%s, on the disk %s"), key.name, key.disk.name) : named(key.name);
}

/**
 * A run has failed, and there is nothing better to say than what it said.
 * @param {() => any} words
 * @param {Told} answer
 */
function trouble(words, answer) {
    return question("trouble", (done) => [heading(words()), make("div box", {}, whatFailed(answer)),
        button("again", _("Try again"), done, "main")]);
}

/**
 * Whether the passphrase was missing or wrong. Other errors may mention it too.
 * @param {Told} answer
 */
function needsPassphrase(answer) {
    return /wrong passphrase|passphrase is (needed|empty|over)/.test(answer.error || "");
}

/** @param {Told} answer */
function whatFailed(answer) {
    if (answer.error_kind === "unlock-memory")
        return [big(_("There is too little free memory. Close other programs, and try again.")),
            itSaid([answer.error])];
    if (answer.status === 400)
        return big(_("A disk was unplugged. Plug it in again."));
    if (answer.exit === 6)
        return [big(_("Too few keepers are reachable. Plug in their disks, or check the network.")),
            itSaid([answer.error])];
    return answer.error ? itSaid([answer.error])
        : [big(_("The operation stopped unexpectedly. Nothing is lost.")), itSaid([answer.crash])];
}

/**
 * Ask for its passphrase, if it has one, until it opens.
 * @param {Told} key
 * @returns {Promise<Told | undefined>} with passphrase and lockers; nothing: another is wanted
 */
async function unlock(key) {
    let passphrase = held.get(key.id)?.passphrase || "";
    for (;;) {
        moment();
        const answer = await run("unlock", {}, { ...key, passphrase });
        if (answer.exit === 0) {
            const open = { ...key, passphrase, lockers: answer.lockers };
            held.set(key.id, open);
            return open;
        }
        if (!needsPassphrase(answer)) {
            await trouble(() => say(_("%s cannot be unlocked"), key.name), answer);
            return undefined;
        }
        const again = passphrase !== "";
        passphrase = await question("passphrase", (done) => [form("unlock",
            () => done(typed("passphrase")),
            heading(key.kit ? _("Type the passphrase of the kit")
                : _("Type the passphrase of the film")),
            wrong(again && _("That passphrase is wrong. Is Caps Lock on?")),
            field("passphrase", keyWords(key), { type: "password", required: true }),
            submit(_("Continue")), (world.keys.length > 1 || world.choosesDisks) &&
                button("back", _("Back"), () => done(""), "link"))]);
        if (passphrase === "")
            return undefined;
    }
}

/**
 * One of these keys, unlocked. The only one needs no question.
 * @param {() => Told[]} among
 * @param {string} name of the screen that stands there while there is none
 * @param {View} none
 * @returns {Promise<Told>}
 */
async function chooseKey(among, name, none) {
    for (let first = true; ; first = false) {
        await question("moment", (done) => [isKnown() && done(), heading(_("One moment."))]);
        if (among().length === 0)
            await question(name, (done) => [among().length > 0 && done(), none()]);
        const asks = among().length > 1 || !first;
        const key = !asks ? among()[0] : await question("which-key", (done) => [
            among().length === 0 && done(), heading(_("Which production is this for?")),
            among().map((one, i) => make("p", {},
                button("key-" + i, keyWords(one), () => done(one), "main")))]);
        const open = key && await unlock(key);
        if (open)
            return open;
    }
}

/** @param {Told} answer */
function sixNumbers(answer) {
    const words = answer.words.split(" ");
    const numbers = String(answer.words_numbers).match(/\d+/g) || [];
    return make("div paper", {}, numbers.map((number, i) =>
        make("div", {}, digits(number), "\u2003", make("bdi", { lang: "en" }, words[i]))));
}

// ---- disks as pictures ----

const STICK_BYTES = 130e9; // a smaller one is drawn as a stick

/** When each was first seen, in that order. @type {Map<string, number>} */
const seenDisks = new Map();

/**
 * @param {Told} disk
 * @param {any} [note] beneath it
 * @param {Object<string, any>} [has] with `onclick` it is a button
 */
function picture(disk, note, has = {}) {
    if (!seenDisks.has(disk.path))
        seenDisks.set(disk.path, world.plugs);
    const number = [...seenDisks.keys()].indexOf(disk.path);
    const fresh = seenDisks.get(disk.path) === world.plugs &&
        world.plugs > Math.min(...seenDisks.values());
    const kind = (has.onclick ? "button" : "div") + " disk hue" + number % 6;
    const used = disk.all_bytes - disk.free_bytes;
    return make(kind + (fresh ? " fresh" : ""),
        { type: has.onclick && "button", "data-does": "disk-" + disk.name, ...has },
        make("span shape" + (disk.all_bytes < STICK_BYTES ? " stick" : ""),
            { "aria-hidden": "true" },
            disk.name.match(/^[A-Z](?=:)/)?.[0] || String.fromCharCode(65 + number % 26)),
        make("b", {}, named(disk.name)),
        make("progress", { value: used, max: disk.all_bytes || 1, "aria-hidden": "true" }),
        make("span", {}, say(_("%s free of %s"), amount(disk.free_bytes), amount(disk.all_bytes))),
        (note || fresh) && make("strong", {}, note || _("just plugged in")));
}

/** @param {...any} pictures */
function shelfOf(...pictures) {
    return make("div disks", {}, pictures);
}

/** Nothing is ever written on a card. */
function blankDisks() {
    return world.disks.filter((disk) => !disk.card && !disk.trouble &&
        disk.warning_kind !== "read-only");
}
