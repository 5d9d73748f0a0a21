// SPDX-License-Identifier: GPL-3.0-or-later
//
// On set: ready, working, verdict, for each card that is in. isSafe() is the one place where
// something becomes green.
"use strict";

/* global _, alias, amount, APART, bar, begin, big, button, bytesOf, carryOn, chooseKey, diskOf,
   draw, field, firstEvening, form, go, heading, hear, isKnown, itSaid, keyWords, listed, locale,
   make, named, nameOf, noAlias, pathOf, plain, post, progressOf, readers, run, say, show, soft,
   stage, submit, typed, warning, world, writers, wrong */

const SLOW_MS = 10000; // for so long nothing has moved

/**
 * Only the answer of this very run counts, and never a bar.
 * @param {Told} one
 */
function isSafe(one) {
    const answer = world.answers.get(one.run);
    return answer !== undefined && answer.verb === "offload" && answer.exit === 0 &&
        answer.safe === true && answer.dry_run === false;
}

function offloads() {
    return world.runs.filter((one) => one.errand === "offload");
}

/** @param {Told} one */
function timeOf(one) {
    return new Intl.DateTimeFormat(locale(), { timeStyle: "short" }).format(one.ended_s * 1000);
}

/** @param {Told} card */
function cardWords(card) {
    return [say(_("Card %s"), card.name), card.card && [APART, named(card.maker), APART,
        say(_("Clips: %s"), card.clips), APART, named(amount(card.bytes))]];
}

// ---- working ----

/** Since when something stands where it stands. @type {Map<string, [number, number]>} */
const standing = new Map();

/**
 * @param {string} what
 * @param {number} at
 */
function isSlow(what, at) {
    const [was, since] = standing.get(what) || [-1, 0];
    if (was !== at)
        standing.set(what, [at, performance.now()]);
    return was === at && performance.now() - since > SLOW_MS;
}

/**
 * @param {Told} one
 * @param {Told} keeper
 */
function keeperState(one, keeper) {
    const all = keeper.all_bytes > 0 && keeper.done_bytes >= keeper.all_bytes;
    if (keeper.away)
        return one.ended ? _("cannot be reached") : _("away, is tried again");
    if (all && keeper.waiting_bytes === 0 && !keeper.unproved)
        return _("holds it, proved");
    if (one.ended)
        return _("has not proved it");
    return isSlow(one.run + "/" + keeper.name, keeper.done_bytes) ? _("slow") : _("on its way");
}

/** @param {Told} one */
function keeperBars(one) {
    return (progressOf(one).keepers || []).map((/** @type {Told} */ keeper) =>
        bar(named(keeper.name), keeper.done_bytes, keeper.all_bytes, keeperState(one, keeper)));
}

/** @param {Told} at */
function timeLeft(at) {
    const minutes = new Intl.NumberFormat(locale(),
        { style: "unit", unit: "minute", unitDisplay: "long" });
    return at.left_s > 0 && [" ", say(_("About %s."), minutes.format(Math.ceil(at.left_s / 60)))];
}

/**
 * @param {Told} one
 * @param {...any} words
 */
function redTape(one, ...words) {
    return make("div tape", {}, heading(say(_("%s: red tape stays on"), one.name), true),
        words.length > 0 && make("p", {}, words));
}

/** @param {Told} one */
function stopButton(one) {
    return one.stopped ? big(_("It stops in a few seconds."))
        : [button("stop", _("Stop for now"), () => post("/stop", { run: one.run }).then(hear)),
            make("span soft", {}, _("It goes on later where it stopped."))];
}

/** @param {Told} one */
function working(one) {
    const at = progressOf(one), done = at.read_bytes ?? at.done_bytes ?? 0;
    const moved = (at.keepers || []).reduce((/** @type {number} */ sum, /** @type {Told} */ to) =>
        sum + to.done_bytes, done + (at.checked_bytes || 0));
    const sleeps = isSlow(String(one.run), moved);
    return [redTape(one, _("Leave the card and the laptop alone."), !sleeps && timeLeft(at)),
        sleeps && warning([_("A keeper or the card does not answer. It may be asleep."), " ",
            _("Leave everything plugged in: it is tried again.")]),
        bar(_("From the card"), done, at.all_bytes || 0,
            at.all_bytes > 0 && say(_("%s of %s"), amount(done), amount(at.all_bytes))),
        keeperBars(one), stopButton(one)];
}

// ---- the verdict ----

/**
 * What is in the way, and what to do now: by the first of these that is so.
 * @param {Told} one
 * @param {Told} answer
 * @returns {any[]} nothing: the command's own words have to do
 */
function advice(one, answer) {
    const has = (/** @type {string[]} */ ...kinds) =>
        kinds.some((kind) => (answer.reason_kinds || []).includes(kind));
    const away = (progressOf(one).keepers || []).filter((/** @type {Told} */ to) => to.away)
        .map((/** @type {Told} */ to) => to.name);
    const tell = _("Keep the card on you, and tell the production.");
    if (one.stopped)
        return [_("You have stopped it."), _("It goes on later where it stopped.")];
    if (one.pulled && answer.safe === undefined)
        return [_("The card was pulled out too early."), _("Put it in again.")];
    if (has("card-read"))
        return [_("The card cannot be read."), _("Try another reader, then another cable."),
            _("Do not let the camera repair it.")];
    if (has("card-changed"))
        return [_("Something wrote on the card, or it was pulled."), _("Put it in again.")];
    if (has("disk-full"))
        return [_("This laptop is full."), _("Make room on it, then try again.")];
    if (has("revoked") || /took back the key/.test(String(answer.reasons)))
        return [_("The production has revoked the key of this laptop."),
            _("Ask them for a new kit. Until then, format no card.")];
    if (has("keepers-away", "waits"))
        return [away.length > 0 ? say(_("Out of reach: %s."), listed(away))
            : _("A keeper cannot be reached."),
        _("If it is a disk, plug it in and try again."),
        _("Otherwise take the card out, keep it on you, and go on with the next one.")];
    if (has("cannot-prove", "unproved"))
        return [_("This laptop cannot see the proof."),
            say(_("Read this number to the production, and wait for their word: %s"),
                answer.number)];
    if (has("memory"))
        return [_("The second reading may have come from memory."), tell];
    return answer.exit === -1 ? [_("It broke off. Nothing is lost."),
        _("It goes on later where it stopped.")] : [];
}

/**
 * @param {Told} one
 * @param {Told} answer
 */
function notYet(one, answer) {
    const [what, ...steps] = advice(one, answer);
    const words = itSaid(answer.reasons?.length > 0 ? answer.reasons : [answer.error]);
    const few = (answer.reason_kinds || []).includes("too-few") && answer.proved <= answer.need;
    return [redTape(one, few ? say(_("Not yet safe: %s of %s keepers have it, and %s must."),
        answer.proved, answer.keepers, answer.need + 1) : _("Do not format this card.")),
    make("div box", {}, what ? [heading(what), steps.map((step) => big(step))]
        : [heading(_("Keep the card on you, and tell the production.")), words]),
    answer.safe !== undefined && keeperBars(one),
    !one.pulled && writing.key && button("again", _("Try again"), () => again(one), "main"),
    what && answer.error && make("details", {}, make("summary", {}, _("Details")), words)];
}

/**
 * @param {Told} one
 * @param {Told} answer
 */
function safe(one, answer) {
    const order = () => answer.said_disks > 0
        ? say(_("%s: safe to format, if %s disks are what you said"), one.name, answer.said_disks)
        : say(_("%s: safe to format"), one.name);
    return [make("div safe", {}, heading(order(), true), make("p", {}, answer.said_disks > 0
        ? _("The laptop cannot see that. Leave the tape on until the production confirms it.")
        : say(_("Does the tape say %s?"), one.name), " ",
        _("Then take it off, and format the card in the camera."))),
    big(_("Write this on the card report:")),
    make("p paper", {}, order(), APART, named(answer.number), APART, named(timeOf(one))),
    answer.far === 0 && soft(_("All copies are on this table. Take one disk elsewhere today.")),
    answer.remarks.length > 0 && make("details", {},
        make("summary", {}, _("Remarks, which are no hindrance")), itSaid(answer.remarks))];
}

/** Every card that is read or was judged. It needs no passphrase: a window may have been closed. */
function cardsAbove() {
    return offloads().filter((one) => !one.superseded || !one.ended).map((one) => {
        const answer = world.answers.get(one.run), path = pathOf(one, "disk");
        const card = (!one.pulled && diskOf(path)) || { name: nameOf(path) };
        return make("section", { id: "run-" + one.run }, soft(cardWords(card)),
            make("div", { "aria-live": answer ? "polite" : "off" }, answer === undefined
                ? working(one) : isSafe(one) ? safe(one, answer) : notYet(one, answer)));
    });
}

// ---- ready ----

const writing = {
    key: /** @type {Told | undefined} */ (undefined),
    status: /** @type {Told} */ ({}), // what this machine still owes
    asked: -1, // after which run that was asked
    cards: /** @type {Map<string, Told>} */ (new Map()), // by folder: what was typed, and was wrong
    names: /** @type {Map<string, string>} */ (new Map()), // a card that comes again has its name
};

/**
 * Back to the question about its tape where the name may be what was wrong; else the same again.
 * @param {Told} one
 */
async function again(one) {
    const path = pathOf(one, "disk"), was = writing.cards.get(path);
    if (was?.roll === one.name && world.answers.get(one.run)?.exit !== 2)
        return offload(path, one.name, was?.locker);
    writing.cards.set(path, { ...was, proposed: one.name, plugs: world.plugs, wrong: undefined });
    await post("/forget", { run: one.run });
    return hear();
}

/**
 * @param {string} path
 * @param {string} roll
 * @param {string} locker
 */
async function offload(path, roll, locker) {
    /** @type {Told} */
    const card = { ...writing.cards.get(path), roll, locker, wrong: undefined };
    writing.cards.set(path, card);
    if (roll === "")
        card.wrong = noAlias;
    else if (offloads().some((one) => one.name === roll && !one.pulled &&
            pathOf(one, "disk") !== path))
        card.wrong = () => _("The other card has this name. Look at the tape again.");
    if (card.wrong)
        return draw();
    const { status } = await begin("offload",
        { disk: path, roll: bytesOf(roll), locker: bytesOf(locker) }, writing.key);
    if (status !== undefined && status !== 409) // that one: the other window was faster
        card.wrong = () => _("It could not begin. Is the card still in?");
    window.scrollTo(0, 0);
    return hear();
}

/**
 * Its fields are new for every card, also in the same reader.
 * @param {Told} card
 * @param {Told} key
 */
function ready(card, key) {
    const id = [btoa(card.path), card.roll, card.files, card.bytes].join("-").replace(/\W/g, "");
    const lockers = key.lockers.map((/** @type {Told} */ one) => one.locker);
    const was = writing.cards.get(card.path) || {};
    const proposed = was.plugs === world.plugs && was.proposed;
    const alike = [card.maker, card.roll, card.files, card.bytes].join();
    return form("card-" + id, () => {
        writing.names.set(alike, alias(typed("roll-" + id)));
        offload(card.path, alias(typed("roll-" + id)),
            lockers.length > 1 ? typed("locker-" + id) : lockers[0]);
    },
    big(cardWords(card)), heading(_("What is written on its tape?")),
    card.half_cleared && warning(_("Clearing this card broke off. Film can still be found on it.")),
    wrong(was.wrong && was.wrong()),
    lockers.length > 1 && make("label", {}, _("Locker"), make("select", { id: "locker-" + id },
        lockers.map((/** @type {string} */ name) =>
            make("option", { value: name, selected: name === "camera" }, plain(name))))),
    make("div roll", {}, field("roll-" + id, _("Roll"),
        { value: proposed || writing.names.get(alike) || card.roll, dir: "ltr" }),
    submit(_("Bring it to safety"))));
}

/** @param {Told} key */
function owed(key) {
    const ended = Math.max(0, ...world.runs.filter((one) => one.ended).map((one) => one.run));
    const busy = world.runs.some((one) => !one.ended);
    if (!busy && ended !== writing.asked) {
        writing.asked = ended;
        run("status", {}, key).then((status) => Object.assign(writing, { status }));
    }
    const send = world.runs.find((one) => one.errand === "send" && !one.ended);
    if (send)
        return [big(_("What waits here is being sent. That makes no card safe to format.")),
            keeperBars(send), stopButton(send)];
    const sent = world.answers.get(world.runs.find((one) => one.errand === "send")?.run);
    const earlier = offloads().filter((one) => one.superseded && world.answers.has(one.run));
    return [earlier.reverse().map((one) => soft(isSafe(one)
        ? say(_("Earlier: %s, number %s, was safe at %s. What was shot since is not."), one.name,
            world.answers.get(one.run)?.number, timeOf(one))
        : say(_("%s: red tape stays on"), one.name))),
    !busy && writing.status.unfinished > 0 && warning([
        say(_("Cards begun here and not yet safe: %s."), writing.status.unfinished), " ",
        _("Put each in again when its keepers can be reached.")]),
    !busy && writing.status.waiting_objects > 0 && [
        sent?.exit === 6 && soft(_("A keeper cannot be reached.")),
        button("send", _("Send what waits here"), () => begin("send", {}, key).then(hear))]];
}

/** @param {Told} key */
function onSetView(key) {
    const taken = offloads().filter((one) => !one.pulled).map((one) => pathOf(one, "disk"));
    const free = isKnown() ? world.disks.filter((disk) => !taken.includes(disk.path)) : [];
    const isCard = (/** @type {Told} */ disk) => disk.clips > 0 ||
        writing.cards.get(disk.path)?.plugs === world.plugs;
    const others = free.filter((disk) => !isCard(disk) && !disk.trouble && disk.keepers === 0);
    const first = offloads().every((one) => one.superseded);
    const idle = !free.some(isCard) && offloads().every((one) => one.ended);
    const take = (/** @type {Told} */ disk) => {
        writing.cards.set(disk.path, { plugs: world.plugs });
        draw();
    };
    return [make("div", { id: "cards" }, !first && make("section", {}),
        free.filter(isCard).map((card) => ready(card, key)),
        idle && make("section", { id: "idle" }, heading(first ? _("Put a card into the reader")
            : _("Ready for the next card")), first && make("div reader", {}))),
    make("div", { id: "rest" }, free.filter((disk) => disk.trouble).map((disk) => warning([
        say(_("%s cannot be read."), disk.name), " ",
        _("Try another reader, then another cable.")])),
    world.windows > 1 && soft(_("Another window is open. Both show the same cards.")), owed(key)),
    idle && make("details", {}, make("summary", {}, _("A card is in, and is not shown?")),
        make("p", {}, _("Open it once in the file manager, or choose it here.")),
        others.map((disk) => button("card-" + disk.name, named(disk.name), () => take(disk)))),
    make("p soft foot", {}, _("Sealed for:"), " ", keyWords(key)),
    writers().length > 1 && button("other", _("Another production"), () => {
        writing.key = undefined;
        go(onSet);
    }, "link")];
}

function noKit() {
    return [heading(_("This laptop has no kit yet")),
        big(_("Did the production give you a stick with a kit? Plug it in.")),
        readers().map((key, i) => make("p", {}, button("carry-on-" + i,
            say(_("Make a kit for %s"), key.name), () => go(() => carryOn(key)), "main"))),
        button("found", _("Begin a new production"), () => go(firstEvening),
            readers().length > 0 ? "" : "main")];
}

async function onSet() {
    stage.above = cardsAbove;
    const key = writing.key || await chooseKey(writers, "no-kit", noKit);
    Object.assign(writing, { key, asked: -1, status: {} });
    show("set", () => onSetView(key));
}
