// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saves every roll, or every new one, as one job. A large film takes several rounds, each with
// other keepers or another destination. save_all_result.ts shows the result of a round.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button } from "../core/controls";
import { editingDisks, holdsKey } from "../core/disks";
import { host } from "../core/host";
import { begin, type JobFields, resultOf, run, runsOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { problemOf } from "../core/messages";
import { heading, soft } from "../core/parts";
import { pathOf } from "../core/paths";
import { type Back, BACK, draw, moment, question } from "../core/screen";
import { sessionState } from "../core/session";
import { say } from "../core/text";
import { type Disk, type Run } from "../core/world";
import { giveUpUnfinishedRoll } from "../keepers/give_up";
import { noteArrivals } from "../parcels/arrivals";
import { acknowledgeRun, runProgress } from "../parcels/parts";
import { type FilmRoll, type SavedFilm } from "./answers";
import { awaitStart } from "./save";
import {
    areListedRollsSaved, filmResultView, type NextRound, rollsWith, unfinishedRolls,
} from "./save_all_result";
import { KEEPER_AWAY, moreKeepersButton, saveWarnings } from "./save_results";

const VERSIONS_PER_FIELD = 200; // A job's field is short.

/** The fields that carry over from round to round. */
interface Wish {
    /** The user has asked for the unconfirmed rolls. */
    revoked?: string;
    /** The daily step abroad, which does not wait for originals. */
    new?: string;
}

/** The runs whose result has been on the screen, and needs no further round. */
const readResults = sessionState(() => new Set<number>());

/** The save that is running, or that waits to be read or continued, also from before a lock. */
export function filmSave(key: Key) {
    return runsOf(key, ["restore-film"]).find((one) => !readResults().has(one.run));
}

export function canBeSaved(film: SavedFilm) {
    return rollsWith(film, "pending", "partly-arrived", "no-space", "not-written");
}

export function bytesOfRolls(rolls: FilmRoll[]) {
    return rolls.reduce((sum, roll) => sum + roll.bytes, 0);
}

function askDestination(key: Key, rolls: () => FilmRoll[], option?: () => HTMLElement | false,
    earlier?: Disk) {
    return host.footage.destination({
        job: "restore-film", fields: {}, title: () => _("the footage"),
        get bytes() {
            return bytesOfRolls(rolls());
        },
        note: () => [option?.(), soft(_("If the disk fills up, you can continue on another one."),
            " ", option && _("To continue an interrupted save, choose the same folder as before."))],
    }, key, earlier);
}

/** The run before it stays until this one has begun, because only that knows what is saved. */
async function startRound(key: Key, disk: Disk, saved: FilmRoll[], wish: Wish) {
    const fields: JobFields = { ...wish, disk: disk.path };
    for (let i = 0; i * VERSIONS_PER_FIELD < saved.length; i++)
        fields["each" + i] = saved.slice(i * VERSIONS_PER_FIELD, (i + 1) * VERSIONS_PER_FIELD)
            .map((roll) => roll.version).join();
    await awaitStart(begin("restore-film", fields, key));
    for (const earlier of runsOf(key, ["restore-film"]).slice(0, -1))
        await acknowledgeRun(earlier);
}

/** Returns once there is something to save. */
async function surveyFilm(key: Key, wish: Wish): Promise<SavedFilm | Back> {
    for (;;) {
        moment();
        const film = await run("try-film", wish.revoked ? { revoked: wish.revoked } : {}, key);
        noteArrivals(key, film);
        if (canBeSaved(film).length > 0)
            return film;
        const next = film.rolls
            ? await question<NextRound>("film-saved", (done) => filmResultView(key, film, done))
            : await question<void | Back>("trouble", (done) => [
                heading(_("The rolls cannot be listed")), make("div box", {}, problemOf(film)),
                actions(button("again", _("Try again"), done, "main"), moreKeepersButton(done),
                    back(done))]);
        if (next === BACK)
            return BACK;
        if (next === "unconfirmed")
            Object.assign(wish, { revoked: "yes" });
        if (next === "keepers")
            await host.chooseKeepers(true);
    }
}

/** An earlier save may be on a disk that was seized or erased, so the user has the last word. */
async function startFirstRound(key: Key, onlyNew: boolean, wish: Wish) {
    const film = await surveyFilm(key, wish);
    if (film === BACK)
        return;
    const earlier = (film.rolls ?? []).filter((roll) => roll.restored_earlier);
    let skips = onlyNew;
    const onchange = () => {
        skips = !skips;
        draw();
    };
    const disk = await askDestination(key,
        () => canBeSaved(film).filter((roll) => !skips || !roll.restored_earlier),
        () => earlier.length > 0 && make("label check", {},
            make("input", { id: "only-new", type: "checkbox", checked: skips, onchange }),
            make("span", {},
                say(_("Leave out the rolls that I saved earlier (%s in all)"), earlier.length))));
    delete wish.new;
    if (skips && film.from_parcels)
        Object.assign(wish, { new: "yes" });
    if (disk !== BACK)
        await startRound(key, disk, skips ? earlier : [], wish);
}

/** A disk that has failed or was pulled may have lost files, so its rolls are verified again. */
function hasDiskFailed(one: Run, film: SavedFilm) {
    return !one.stopped && rollsWith(film, "pending", "not-written").length > 0;
}

function safelySaved(one: Run, film: SavedFilm) {
    return hasDiskFailed(one, film) ? rollsWith(film, "skipped")
        : [...rollsWith(film, "skipped", "restored"), ...unfinishedRolls(film, true)];
}

/** Another disk may have come back under the same name, so the host examines it again. */
function sameDestination(one: Run) {
    return editingDisks().find((disk) => disk.path === pathOf(one, "disk") && !holdsKey(disk));
}

function followSave(started: Run) {
    return question<Run | undefined>("saving-film", (done) => runProgress(started,
        _("The film is being saved"), done, (one) => saveWarnings(one, ...KEEPER_AWAY)));
}

/** Returns whether the user has given any up. */
async function giveUpUnfinishedRolls(key: Key, film: SavedFilm) {
    let hasChanged = false;
    for (const roll of unfinishedRolls(film, false))
        hasChanged = await giveUpUnfinishedRoll(key, roll.roll, roll.number) || hasChanged;
    return hasChanged;
}

async function saveRolls(key: Key, onlyNew: boolean) {
    const wish: Wish = {};
    if (!filmSave(key))
        await startFirstRound(key, onlyNew, wish);
    let saved: FilmRoll[] = [];
    for (let started = filmSave(key); started; started = filmSave(key)) {
        const one = await followSave(started);
        const film = one && resultOf<"restore-film">(one);
        if (!one || !film)
            return;
        saved = film.rolls ? safelySaved(one, film) : saved;
        if (hasDiskFailed(one, film))
            delete wish.new;
        noteArrivals(key, film);
        if (areListedRollsSaved(film) || film.from_parcels)
            readResults().add(one.run);
        const next = await question<NextRound>("film-saved",
            (done) => filmResultView(key, film, done, one));
        readResults().delete(one.run);
        if (next === BACK) {
            await acknowledgeRun(one);
            return;
        }
        if (next === "unconfirmed")
            Object.assign(wish, { revoked: "yes" });
        if (next === "give-up" && !await giveUpUnfinishedRolls(key, film))
            continue;
        if (next === "keepers" && await host.chooseKeepers(true) === BACK)
            continue;
        if (!film.rolls && saved.length === 0) { // Only the key folder knows the earlier rounds.
            await startFirstRound(key, onlyNew, wish);
            continue;
        }
        const rolls = () => [...canBeSaved(film), ...rollsWith(film, "elsewhere"),
            ...wish.revoked ? rollsWith(film, "untrusted") : []];
        const disk = await askDestination(key, rolls, undefined,
            next === "other-disk" ? undefined : sameDestination(one));
        if (disk !== BACK)
            await startRound(key, disk, saved, wish);
    }
}

/** Returns when the user leaves it. If a save has begun already, it shows that one. */
export function saveWholeFilm(key: Key) {
    return saveRolls(key, false);
}

export function saveNewRolls(key: Key) {
    return saveRolls(key, true);
}
