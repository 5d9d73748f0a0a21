// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of saving all rolls. Each roll that is left out is named, with what cures that.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { failedWith, hasKind, problemOf } from "../core/messages";
import { goHome, goTo } from "../core/navigation";
import { big, folded, listPanel, pageHead, row, small, soft, tile } from "../core/parts";
import { nameOf, pathOf } from "../core/paths";
import { whoStopped } from "../core/progress";
import { type Back, BACK } from "../core/screen";
import { lockerContents } from "../core/terms";
import { listed, named, say } from "../core/text";
import { warnedOf, warningsOf } from "../core/warnings";
import { type Run, world } from "../core/world";
import { lateParcels, receiveButton } from "../parcels/arrivals";
import { readOut } from "../parcels/parts";
import { showOpenQuestions } from "../people/open_questions";
import { type FilmRoll, type Outcome, type SavedFilm } from "./answers";
import { askToUnlock } from "./locked_locker";
import { KEEPER_AWAY, MORE_ROLLS, moreRollsNote, saveWarnings, UNCONFIRMED } from "./save_results";

export type NextRound = "same-disk" | "other-disk" | "keepers" | "unconfirmed" | "give-up" | Back;

export function rollsWith(film: SavedFilm, ...outcomes: Outcome[]) {
    return (film.rolls ?? []).filter((roll) => outcomes.includes(roll.outcome));
}

export function unfinishedRolls(film: SavedFilm, accepted: boolean) {
    return rollsWith(film, "unfinished").filter((roll) => roll.accepted === accepted);
}

/** A locked roll has only a number, and two rolls of one name need theirs. */
export function rollLabel(film: SavedFilm, roll: FilmRoll) {
    const hasNamesake = film.rolls?.some((other) => other !== roll && other.roll === roll.roll);
    return !roll.roll ? readOut(roll.number)
        : named(hasNamesake && roll.number ? `${roll.roll} (${roll.number})` : roll.roll);
}

function disksToPlugIn({ plug_in: names, plug_in_need: need }: FilmRoll) {
    return need > 0 && need < names.length
        ? say(_("Plug in %s of these disks, if you still have them: %s."), need, listed(names))
        : say(_("Plug in these disks, if you still have them: %s."), listed(names));
}

function whyLeftOut(film: SavedFilm, roll: FilmRoll): Content {
    const reasons: Partial<Record<Outcome, Content>> = {
        "pending": _("Not saved yet."),
        "no-space": _("The disk is full. Free some space, or save to another disk."),
        "not-written": _("Some files could not be written. Check the disk, or save to another one."),
        "elsewhere": disksToPlugIn(roll),
        "locked": _("Locked for your key."),
        "untrusted": _("Unconfirmed: your crew or a thief wrote it."),
        "rejected": [_("This roll is blocked."), " ", _("The administrator did not accept it.")],
        "misread": [_("This copy differs from its card."), " ",
            _("Ask the crew to back up the card again, with another card reader.")],
        "not-arrived": _("Its parcels have not come yet."),
        "partly-arrived": _("Only some of its parcels have come."),
        "unfinished": roll.accepted
            ? _("The backup was not finished. Its complete clips are saved.")
            : _("The backup was not finished, so clips may be missing. If you have the card, back it up again."),
        "damaged": film.from_parcels
            ? _("Some data is missing. Receive the parcels again, to see which ones are needed.")
            : _("Some data is missing or damaged. All readable clips are saved. If you have the card, back it up again."),
        "testimony": _("Testimony is not saved with the film, because it needs its author's consent."),
    };
    return reasons[roll.outcome];
}

function cureButtons(key: Key, outcome: Outcome): Content {
    const visit = (journey: () => Promise<unknown>) => () =>
        goTo("footage", () => journey().then(goHome));
    if (outcome === "untrusted")
        return button("decide", _("See the questions"), visit(() => showOpenQuestions(key)));
    const shut = key.lockers.filter((one) => one.state === "shut")
        .map((one) => pathOf(one, "locker"));
    if (outcome === "locked" && shut.length > 0)
        return shut.map((path) => button("locker-" + nameOf(path),
            make("span", {}, say(_("%s: ask to unlock"), lockerContents(nameOf(path)))),
            visit(() => askToUnlock(path, key))));
    return ["locked", "misread"].includes(outcome) &&
        button("footage", _("Open the footage"), () => goTo("footage"));
}

/** One row for all rolls that have the same obstacle. */
export function leftOutRows(key: Key, film: SavedFilm, rolls: FilmRoll[]) {
    const groups = new Map<string, FilmRoll[]>();
    for (const roll of rolls) {
        const obstacle = [roll.outcome, roll.accepted, roll.plug_in_need, ...roll.plug_in].join();
        groups.set(obstacle, [...groups.get(obstacle) ?? [], roll]);
    }
    return [...groups.values()].map((group) => {
        const [first] = group, cure = cureButtons(key, first.outcome);
        return make("div row left-out", { "data-outcome": first.outcome },
            first.outcome.endsWith("arrived") ? tile("clock") : tile("alert", "warn"),
            make("div grow", {}, rollNames(film, group), small(whyLeftOut(film, first)),
                cure && actions(cure)));
    });
}

function rollNames(film: SavedFilm, rolls: FilmRoll[]) {
    return make("b roll-names", {}, rolls.map((roll) => [rollLabel(film, roll), " "]));
}

/** After a raid, a disk or a part of the journal may be missing for ever. The result says so. */
export function areListedRollsSaved(film: SavedFilm) {
    return film.exit === 0 || failedWith(film, "journal-incomplete", MORE_ROLLS);
}

function lacksDisks(film: SavedFilm) {
    return rollsWith(film, "elsewhere").length > 0;
}

/** Any absent disk may have a roll that was not safe yet. Several may have safe ones (AWAY-6). */
function unreadKeepers(film: SavedFilm) {
    const { unread_keepers: unread = [] } = film;
    return failedWith(film, MORE_ROLLS) || warnedOf(film, MORE_ROLLS) ? moreRollsNote(film)
        : unread.length > 0 && !lacksDisks(film) && soft(
            say(_("Not read: %s. A roll that is only there may be missing from this list."),
                listed(unread)));
}

/** The filled button is the one that gets more of the film saved. */
function roundButtons(film: SavedFilm, done: (next: NextRound) => void) {
    const has = (...outcomes: Outcome[]) => rollsWith(film, ...outcomes).length > 0;
    const choosesKeepers = world.choosesDisks && !film.from_parcels;
    const best: NextRound = has("no-space") ? "other-disk"
        : !film.rolls || has("pending", "not-written") ? "same-disk"
            : !lacksDisks(film) ? BACK : choosesKeepers ? "keepers" : "same-disk";
    const offer = (does: string, text: string, next: NextRound) =>
        button(does, text, () => done(next), next === best ? "main" : "");
    const mayHaveMore = (film.exit !== 0 && !failedWith(film, UNCONFIRMED)) || film.dry_run ||
        Boolean(film.unread_keepers?.length);
    return actions(
        has("untrusted") &&
            offer("save-unconfirmed", _("Save the unconfirmed rolls too"), "unconfirmed"),
        unfinishedRolls(film, false).length > 0 &&
            offer("give-up-roll", _("Give up this roll"), "give-up"),
        !film.dry_run && (!film.rolls || has("no-space", "pending", "not-written")) &&
            offer("other-disk", _("Continue on another disk"), "other-disk"),
        mayHaveMore && choosesKeepers && !has("no-space") &&
            offer("more-keepers", _("Choose more keepers' disks"), "keepers"),
        mayHaveMore && (film.from_parcels && best === BACK ? receiveButton()
            : ((!areListedRollsSaved(film) && best !== "keepers") || !choosesKeepers) &&
                offer("resume", _("Continue saving"), "same-disk")),
        offer("done", best === BACK ? _("Done") : _("Leave the rest unsaved"), BACK));
}

/** A disk that is elsewhere may have rolls that the connected ones have never heard of. */
function resultTitle(film: SavedFilm) {
    if (film.dry_run)
        return _("No roll can be saved now");
    if (failedWith(film, UNCONFIRMED))
        return _("The trusted rolls are saved");
    if (!areListedRollsSaved(film))
        return _("Not everything is saved yet");
    return film.from_parcels ? _("Every roll that has arrived is saved")
        : film.exit !== 0 || film.unread_keepers?.length ? _("Every roll on these disks is saved")
            : unfinishedRolls(film, true).length > 0 ? _("Every finished backup is saved")
                : _("The whole film is saved");
}

function savedPanel(film: SavedFilm) {
    const group = (outcome: Outcome, note: Content) => rollsWith(film, outcome).length > 0 &&
        row(tile("check", "act"), rollNames(film, rollsWith(film, outcome)), note);
    const rows = [group("restored",
        say(_("Verified, and saved in %s."), host.footage.shownPath(film.dest ?? ""))),
    group("skipped", _("Saved earlier, on this disk or another one."))];
    return rows.some(Boolean) && listPanel(_("Saved"), "", rows);
}

function failedFiles(film: SavedFilm) {
    const failures = warningsOf(film).filter((one) => hasKind(one, "file-failed"));
    return failures.length > 0 && folded(_("Files that were not saved"),
        saveWarnings({ ...film, warning_messages: failures }));
}

/** @param one absent if nothing could be tried */
export function filmResultView(key: Key, film: SavedFilm, done: (next: NextRound) => void,
    one?: Run) {
    // Originals follow their proxy clips by weeks, so on a good night a count is enough.
    const onlyAwaits = film.exit === 0 && Boolean(film.awaited_rolls);
    const leftOut = (film.rolls ?? []).filter((roll) => whyLeftOut(film, roll) &&
        !(onlyAwaits && roll.outcome.endsWith("arrived")));
    const isExplained = areListedRollsSaved(film) ||
        failedWith(film, "rolls-not-restored", "parcels-missing", UNCONFIRMED);
    return [pageHead(resultTitle(film)),
        make("div stack film-result",
            { "data-save": one && areListedRollsSaved(film) ? "saved" : "failed" },
            one?.stopped ? big(whoStopped(one)) : !isExplained && problemOf(film),
            film.rolls?.length === 0 && big(_("No roll was found.")),
            Boolean(film.files) && host.footage.afterSave(), lateParcels(film),
            onlyAwaits &&
                big(say(_("Rolls whose originals are still to come: %s"), film.awaited_rolls ?? 0)),
            unreadKeepers(film), roundButtons(film, done),
            leftOut.length > 0 && listPanel(_("Not saved, or only in part"), "",
                leftOutRows(key, film, leftOut)),
            saveWarnings(one ?? film, ...KEEPER_AWAY, MORE_ROLLS, "keeper-missing", "file-failed"),
            savedPanel(film), !onlyAwaits && failedFiles(film))];
}
