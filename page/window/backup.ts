// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen for use on set: connected cards that are waiting to be offloaded, and data that this
// laptop has yet to send. verdict.js shows each card once its offload has started.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { keeperBars, offloads } from "../ui/backup/card";
import { unmountedDisks } from "../ui/backup/disk_trouble";
import { button, field, form, submit, typed } from "../ui/core/controls";
import { diskOf } from "../ui/core/disks";
import { host } from "../ui/core/host";
import { begin, run } from "../ui/core/jobs";
import { keyWords, offloadLockers, readers, writers } from "../ui/core/keys";
import { details } from "../ui/core/messages";
import { big, heading, soft, warning, wrong } from "../ui/core/parts";
import { bytesOf, pathOf } from "../ui/core/paths";
import { poll } from "../ui/core/poll";
import { stopButton } from "../ui/core/progress";
import { draw, go, reveal, show, stage } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { alias, named, noAlias, plain, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { addWarning } from "../ui/core/warnings";
import { world } from "../ui/core/world";
import { startNewFilm } from "../ui/setup/start";
import { guidedRun } from "./backup_guided";
import { cardsAbove, cardWords, earlierCards } from "./backup_verdict";
import { carryOn } from "./setup_alone";

export const writing = {
    key: undefined as Told | undefined,
    status: {} as Told, // what this machine still owes
    asked: -1, // after which run that was asked
    begun: 0, // counts the clicks that begin an offload
    cards: new Map() as Map<string, Told>, // by folder: what was typed, and was wrong
    names: new Map() as Map<string, string>, // a card that comes again has its name
};

/** It is new for every card, also in the same reader. */
function formId(card: Told) {
    return [btoa(card.path), card.roll, card.files, card.bytes].join("-").replace(/\W/g, "");
}

/** @param path of its card */
function revealForm(path: string) {
    const card = diskOf(path);
    if (card)
        reveal("#card-" + formId(card));
}

/**
 * Back to the question about its tape where the name may be what was wrong; else the same again.
 */
export async function again(one: Told) {
    const path = pathOf(one, "disk"), was = writing.cards.get(path);
    if (was?.roll === one.name && session.answers.get(one.run)?.exit !== 2)
        return offload(path, one.name, was?.locker);
    writing.cards.set(path, { ...was, proposed: one.name, plugs: world.plugs, wrong: undefined });
    await host.post("/forget", { run: one.run });
    revealForm(path);
    return poll();
}

async function offload(path: string, roll: string, locker: string) {
    const card: Told = { ...writing.cards.get(path), roll, locker, wrong: undefined };
    writing.cards.set(path, card);
    writing.begun++;
    if (roll === "")
        card.wrong = noAlias;
    else if (offloads().some((one) => one.name === roll && !one.pulled &&
            pathOf(one, "disk") !== path))
        card.wrong = () =>
            _("Another card has this name. Check the name on the card's tape again.");
    const { status } = card.wrong ? { status: undefined } : await begin(
        world.guided ? "guided-offload" : "offload",
        { disk: path, roll: bytesOf(roll), locker: bytesOf(locker) }, writing.key);
    if (status !== undefined && (status !== 409 || world.guided)) // 409: another window was faster
        card.wrong = () => _("The backup could not start. Is the card still plugged in?");
    if (card.wrong)
        revealForm(path);
    return poll();
}

function ready(card: Told, key: Told) {
    const id = formId(card);
    const lockers = offloadLockers(key);
    const was = writing.cards.get(card.path) || {};
    const proposed = was.plugs === world.plugs && was.proposed;
    const alike = [card.maker, card.roll, card.files, card.bytes].join();
    return form("card-" + id, () => {
        writing.names.set(alike, alias(typed("roll-" + id)));
        offload(card.path, alias(typed("roll-" + id)),
            lockers.length > 1 ? typed("locker-" + id) : lockers[0]);
    },
    big(cardWords(card)), heading(_("What is written on the card's tape?")),
    card.half_cleared && warning(
        _("Overwriting this card was interrupted. Footage can still be recovered from it.")),
    wrong(was.wrong && was.wrong()),
    lockers.length > 1 && make("label", {}, _("Locker"), make("select", { id: "locker-" + id },
        lockers.map((name: string) =>
            make("option", { value: name, selected: name === lockers[0] }, plain(name))))),
    make("div roll", {}, field("roll-" + id, _("Roll"),
        { value: proposed || writing.names.get(alike) || card.roll, dir: "ltr" }),
    submit(_("Back up this card"))));
}

function owed(key: Told) {
    const ended = Math.max(0, ...world.runs.filter((one) => one.ended).map((one) => one.run));
    const busy = world.runs.some((one) => !one.ended);
    if (!busy && ended !== writing.asked) {
        const begun = writing.begun;
        writing.asked = ended;
        run("status", {}, key).then((status) => {
            if (begun === writing.begun && ended === writing.asked) // else it saw a card half done
                writing.status = status;
            if (status.error)
                addWarning(status.error);
        });
    }
    const send = world.runs.find((one) => one.errand === "send" && !one.ended);
    if (send)
        return [big(
            _("The waiting data is being sent. This does not make any card safe to format.")),
            keeperBars(send), stopButton(send)];
    const sent = session.answers.get(world.runs.find((one) => one.errand === "send")?.run);
    return [earlierCards(), !busy && writing.status.unfinished > 0 && warning([
        say(_("Cards started here and not yet safe, because their backup is unfinished: %s."),
            writing.status.unfinished), " ",
        _("Plug each card in again when its keepers are working.")]),
    !busy && writing.status.waiting_objects > 0 && [
        sent?.error && [soft(_("Not everything was sent.")), details([sent.error])],
        button("send", _("Send waiting data"), () => begin("send", {}, key).then(poll))]];
}

function onSetView(key: Told) {
    const taken = offloads().filter((one) => !one.pulled).map((one) => pathOf(one, "disk"));
    const free = host.isKnown() ? world.disks.filter((disk) => !taken.includes(disk.path)) : [];
    const isCard = (disk: Told) => disk.clips > 0 ||
        writing.cards.get(disk.path)?.plugs === world.plugs;
    const others = free.filter((disk) => !isCard(disk) && !disk.trouble && disk.keepers === 0);
    const first = offloads().every((one) => one.superseded);
    const idle = !free.some(isCard) && offloads().every((one) => one.ended);
    const take = (disk: Told) => {
        writing.cards.set(disk.path, { plugs: world.plugs });
        revealForm(disk.path);
        draw();
    };
    return [make("div", { id: "cards" }, !first && make("section", {}),
        free.filter(isCard).map((card) => ready(card, key)),
        idle && make("section", { id: "idle" }, heading(first ? _("Put a card into the reader")
            : _("Ready for the next card")), first && make("div reader", {}))),
    make("div", { id: "rest" }, free.filter((disk) => disk.trouble).map((disk) => warning([
        say(_("%s cannot be read."), disk.name), " ",
        _("Try another reader, then another cable.")])), unmountedDisks(),
    world.windows > 1 && soft(_("Another window is open. Both show the same cards.")), owed(key)),
    idle && make("details", {}, make("summary", {}, _("Is a card plugged in but not shown?")),
        make("p", {}, _("Open the card once in the file manager, or choose it here.")),
        others.map((disk) => button("card-" + disk.name, named(disk.name), () => take(disk)))),
    make("p soft foot", {}, _("Encrypted for:"), " ", keyWords(key)),
    writers().length > 1 && button("other", _("Another production"), () => {
        writing.key = undefined;
        go(onSet);
    }, "link")];
}

function noKit() {
    return [heading(_("This laptop has no kit yet")),
        big(_("If the production team gave you a USB stick with a kit, plug it in.")),
        big(_("If they sent you the kit as a file, save the file and double-click it.")),
        unmountedDisks(),
        readers().map((key, i) => make("p", {}, button("carry-on-" + i,
            say(_("Make a kit for %s"), key.name), () => go(() => carryOn(key)), "main"))),
        button("found", _("Create a new production"), () => go(startNewFilm),
            readers().length > 0 ? "" : "main")];
}

export async function onSet() {
    stage.above = cardsAbove;
    const key = writing.key || session.key;
    Object.assign(writing, { key, asked: -1, status: {} });
    show("set", () => guidedRun() ? [] : onSetView(key));
}
