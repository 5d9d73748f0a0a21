// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Home of somebody who has the film only from parcels: the rolls that have arrived, are
// missing, and are saved. The keepers and their risks are in another country.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { problemOf } from "../core/messages";
import { goHome, goTo } from "../core/navigation";
import { folded, listPanel, pageHead, row, soft, tile } from "../core/parts";
import { pathOf } from "../core/paths";
import { draw, stage } from "../core/screen";
import { sessionState } from "../core/session";
import { lookingForRolls } from "../core/shared_status";
import { type Status } from "../core/status";
import { amount, daysAgo, facts, named, say } from "../core/text";
import { warnedOf, warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { exchangeButton } from "../exchange/exchange";
import { type FilmRoll, type SavedFilm } from "../footage/answers";
import { showFootage } from "../footage/footage";
import { bytesOfRolls, canBeSaved, saveNewRolls } from "../footage/save_all";
import { leftOutRows, rollLabel, rollsWith } from "../footage/save_all_result";
import { lateParcels, noteArrivals, receiveButton } from "../parcels/arrivals";
import { lastReportButton, receiveParcels } from "../parcels/receive";
import { type NextStep, urgentStepWithoutFilm } from "./next_step";

const ROLLS_IN_VIEW = 4;

const reading = sessionState((): { situation?: string, film?: SavedFilm } => ({}));

export function isAbroad(status: Status) {
    return status.exit === 0
        ? status.received_copy && status.keepers.every((one) => one.away || one.lost)
        : warnedOf(status, "received-gone");
}

/** For a view to call on each redraw. It reads again when a disk comes or a job ends. */
function currentFilm(key: Key) {
    const state = reading();
    const situation = [stage.journey, world.plugs, world.runs.map((one) => one.ended)].join();
    if (situation !== state.situation) {
        Object.assign(state, { situation, film: undefined });
        run("try-film", {}, key).then((film) => {
            if (situation !== state.situation)
                return;
            noteArrivals(key, state.film = film);
            draw();
        });
    }
    return state.film;
}

function nextStepBox(step: NextStep, isMain: boolean, id = "next-step") {
    return make("section card row wrap next-step" + (isMain ? " first" : ""),
        { id, "data-step": step.name }, tile(step.sign, "act"),
        make("div grow", {}, make(isMain ? "h2 title" : "h2", {}, step.title), soft(step.text)),
        step.other, button(step.does ?? id, step.label, step.act, isMain ? "main large" : ""));
}

function findStoreStep(): NextStep {
    return { name: "store", sign: "folder", title: _("Where is the film that you received?"),
        text: _("Connect the disk or folder in which you stored the earlier parcels."),
        label: world.choosesDisks ? _("Choose a folder") : _("Try again"),
        // Somebody who has once received parcels may have the keepers' disks too.
        other: [receiveButton(), world.choosesDisks && button("choose-disks", _("Choose the disks"),
            () => goTo("home", () => host.chooseKeepers(true).then(goHome)))],
        act: () => goTo("home", () => host.parcels.findStore().then(goHome)) };
}

function arrivalStep(film: SavedFilm): NextStep {
    const unsaved = canBeSaved(film).filter((roll) => !roll.restored_earlier);
    const save = () => goTo("home", (key) => saveNewRolls(key).then(goHome));
    if (unsaved.some((roll) => roll.outcome === "pending"))
        return { name: "received", sign: "save", title: _("New footage has arrived"),
            text: say(_("This needs %s of free space."), amount(bytesOfRolls(unsaved))),
            label: _("Save all new rolls"), act: save, other: receiveButton() };
    return { name: "received", sign: "parcel", title: _("Waiting for more parcels"),
        text: _("When they come, drop them anywhere on this page."), does: "receive-parcels",
        label: _("Receive parcels"), act: () => goTo("home", receiveParcels),
        other: unsaved.length > 0 && button("save-new", _("Save all new rolls"), save) };
}

function rollRows(key: Key, film: SavedFilm, rolls: FilmRoll[]) {
    const rows = [...rolls].reverse().sort((a, b) => b.claimed - a.claimed).map((roll) => {
        const path = pathOf(roll, "locker") + "/" + pathOf(roll, "roll");
        return row(roll.restored_earlier ? tile("check") : tile("film", "act"),
            button("roll-" + roll.number, rollLabel(film, roll),
                () => goTo("footage", () => showFootage(key, path)), "link roll-name"),
            facts(daysAgo(roll.claimed), amount(roll.bytes)));
    });
    const more = rows.splice(ROLLS_IN_VIEW);
    return [rows.length === 0 && soft(_("None")), rows,
        more.length > 0 && folded(_("Show all rolls"), make("div stack", {}, more))];
}

function rollPanels(key: Key, film: SavedFilm) {
    const isNew = (roll: FilmRoll) => !roll.restored_earlier;
    const missing = rollsWith(film, "not-arrived", "partly-arrived").filter(isNew);
    const blocked = rollsWith(film, "locked", "untrusted", "misread");
    const saved = rollsWith(film, "pending", "not-arrived", "partly-arrived")
        .filter((roll) => roll.restored_earlier);
    return [make("div three arrivals", {},
        make("div", { id: "arrived" }, listPanel(_("Arrived, not saved yet"), "",
            rollRows(key, film, rollsWith(film, "pending").filter(isNew)))),
        make("div", { id: "missing" }, listPanel(_("Still missing"), "", lateParcels(film),
            leftOutRows(key, film, missing),
            missing.length === 0 && !film.late_parcels?.length &&
                soft(_("Nothing that the parcels have announced.")))),
        make("div", { id: "saved" }, listPanel(_("Saved"), "", rollRows(key, film, saved),
            key.memory && soft(_("Your key is only in memory, so a lock empties this list."))))),
    blocked.length > 0 && listPanel(_("Cannot be saved yet"), "", leftOutRows(key, film, blocked)),
    soft(_("Keep a second copy of the folder that stores the parcels. One damaged file in it loses footage.")),
    warningNotes(film, "keeper-unreachable", "parcels-partial", "key-revoked")];
}

export function abroadView(key: Key, status: Status, fresh: boolean) {
    const film = status.exit === 0 ? currentFilm(key) : undefined;
    const urgent = urgentStepWithoutFilm(key, fresh ? status : undefined);
    const step = status.exit !== 0 || (film && !film.rolls) ? findStoreStep()
        : film && arrivalStep(film);
    return [pageHead(named(key.name), _("You have a copy from parcels"), !step && lookingForRolls(),
        lastReportButton(key), exchangeButton()),
    urgent && nextStepBox(urgent, true),
    step && nextStepBox(step, !urgent, urgent ? "later-step" : undefined),
    film && (film.rolls ? rollPanels(key, film) : problemOf(film))];
}
