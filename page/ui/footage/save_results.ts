// SPDX-License-Identifier: GPL-3.0-or-later
//
// The progress and the result of each save, until the user has read it.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { progressOf, resultOf } from "../core/jobs";
import { details, failedWith, hasKind, messageText, problemOf } from "../core/messages";
import { big, folded, small, soft, tile, warning } from "../core/parts";
import { nameOf, pathOf } from "../core/paths";
import { poll } from "../core/poll";
import { jobRow, stopButton, timeLeft, whoStopped } from "../core/progress";
import { BACK, moment, within } from "../core/screen";
import { session } from "../core/session";
import { amount, listed, named, say } from "../core/text";
import { SERVER_REFUSALS, warnedOf, warningNotes, warningsOf } from "../core/warnings";
import { type Run, world } from "../core/world";
import { arrivals, receiveButton, whyNotArrived } from "../parcels/arrivals";
import { showRequest } from "../parcels/ask_originals";
import { type AskedKeeper, type CutMedia, type Restored } from "./answers";
import { type Library } from "./footage";
import { plugInAdvice } from "./plug_in";
import { forgetSave, lockedLockers, type Save, saveOf, startedSaves, startSave } from "./save";

const SAVING_JOBS = ["restore", "restore-files", "restore-proxies", "restore-cut", "seal"];
const LISTED_IN_VIEW = 5;
const LACK_OF_DATA = ["cannot-rebuild", "not-in-parcels"];
/** The warnings that keeperReport() replaces. */
export const KEEPER_AWAY = ["keeper-unreachable"];
/** The kind of the message which says that absent keepers may hold more rolls (AWAY-6). */
export const MORE_ROLLS = "later-rolls-unlisted";

/** The kind of the error which says that only unconfirmed rolls are left out (ASK-7). */
export const UNCONFIRMED = "untrusted-rolls-skipped";

/** Names the unconfirmed rolls. `save` would bring the blocked ones too, so it needs none. */
export function unconfirmedOffer(answer: Answer, save?: () => unknown) {
    const rolls = warningsOf(answer).filter((one) => hasKind(one, "roll-left-out"));
    return rolls.length > 0 && [warningNotes({ warning_messages: rolls }),
        save && !warnedOf(answer, "roll-blocked")
            ? actions(button("save-unconfirmed", _("Save the unconfirmed rolls too"), save))
            : soft(_("To save one, click on it in the footage."))];
}

/** This is no failure: the keepers may have been seized. */
export function moreRollsNote(answer: Answer) {
    const said = [answer.error_message, ...warningsOf(answer)]
        .find((one) => hasKind(one, MORE_ROLLS));
    return said && make("p", { "data-kind": MORE_ROLLS }, messageText(said));
}

/** The newest first. "A001 is saved" waits for its own key: another film has an A001 too. */
export function shownSaves() {
    const succeededWithOtherKey = (one: Run) => resultOf(one)?.exit === 0 &&
        (startedSaves().get(one.run)?.key ?? session.key)?.id !== session.key?.id;
    return world.runs.filter((one) => SAVING_JOBS.includes(one.errand) &&
        !succeededWithOtherKey(one)).reverse();
}

/** Only the app needs it: the window notices a disk by itself. Abroad, only parcels help. */
export function moreKeepersButton(then: () => unknown, kind = "") {
    if (arrivals())
        return receiveButton(kind);
    return world.choosesDisks && button("more-keepers", _("Choose more keepers' disks"),
        () => host.chooseKeepers(true).then(() => then()), kind);
}

/**
 * Whether nothing went wrong, except that the cut uses clips that are not stored. Only a cut has
 * cutReport() to name them, so a roll that is not uploaded needs the cause of a failed save.
 */
export function lacksOnlyClips({ error_kind: kind, media }: Restored) {
    return kind === "clips-missing" || (kind === "not-uploaded" && media !== undefined);
}

/** Whether all video was saved, but a folder in the cut may be a card that is not stored. */
function hasOnlyDoubts(answer?: Restored) {
    return answer?.error_kind === "clips-missing" &&
        !answer.media?.some((one) => one.result === "missing" && one.kind === "video");
}

function longList(items: Content[]) {
    const more = items.slice(LISTED_IN_VIEW);
    return [make("ul long-list", {}, items.slice(0, LISTED_IN_VIEW)), more.length > 0 &&
        folded(say(_("More of the same kind: %s"), more.length), make("ul long-list", {}, more))];
}

/** Abroad, the files that have not come are named without a cause: the screen has given it. */
export function saveWarnings(from: Run | Answer | undefined, ...explained: string[]): Content {
    if (!arrivals())
        return warningNotes(from, ...explained);
    const messages = warningsOf(from).map((one) =>
        hasKind(one.cause, ...LACK_OF_DATA) ? { ...one, cause: undefined } : one);
    return warningNotes({ warning_messages: messages }, ...explained, ...LACK_OF_DATA,
        "parcels-partial");
}

/** Lists the media of a cut that is missing or ambiguous. */
export function cutReport(answer: Restored) {
    const group = (one: CutMedia) => {
        if (one.reason_kind === "whole-roll")
            return "rolls";
        if (one.result !== "missing")
            return one.result;
        if (one.reason_kind === "not-uploaded")
            return "waiting";
        return one.kind === "video" ? "video" : "other";
    };
    const label = (one: CutMedia) => make("li", {}, named((one.path || one.name || "") +
        (one.reel && one.reel !== one.name ? ` (${one.reel})` : "")));
    const list = (name: string, title: string) => {
        const media = (answer.media ?? []).filter((one) => group(one) === name);
        return media.length > 0 && make("div", { "data-media": name },
            (name === "other" ? soft : warning)(say(title, media.length)),
            longList(media.map(label)));
    };
    return [list("video", _("Missing video clips: %s. If the film is not yours, send this list to its owner.")),
        list("waiting", _("Originals that are not uploaded yet: %s. Try again later.")),
        list("ambiguous",
            _("Clips that may be from another card: %s. Check them when you relink.")),
        list("rolls", _("Rolls that are included whole, because the cut does not name their files: %s.")),
        answer.cuts?.some((cut) => cut.format === "text") && warning(
            _("With this kind of file, clips can be missed. Export the cut as XML or EDL.")),
        list("other", _("Missing sound and stills: %s. These may be your own files."))];
}

/** What the command says of the keepers that it has asked. */
export function keeperReport(answer?: Restored, path?: string) {
    if (arrivals())
        return [];
    const names = (which: (keeper: AskedKeeper) => boolean) =>
        listed((answer?.keepers ?? []).filter(which).map((one) => one.name));
    const lied = names((one) => one.lied_shards + one.lied_slips > 0);
    // Parcels carry only as many shards as a restore needs.
    const lack = names((one) => !one.away && one.lacks_shards + one.lacks_slips > 0 &&
        !hasKind(one.first_trouble_message, "received-is-no-keeper"));
    const away = !plugInAdvice(path) && names((one) => one.away && !one.lost);
    return [lied && make("div", { id: "lied" }, warning(
        say(_("These keepers returned altered data, which was not used: %s."), lied), " ",
        _("If the film is not yours, tell its owner."))),
    lack && make("div", { id: "lack" }, warning(say(_("These keepers lack data: %s."), lack), " ",
        _("If their disks are still plugged in, the film's owner must verify them."))),
    away && make("small", { id: "away" }, say(_("Not connected or unreachable: %s."), away))];
}

/** Advice, if data could not be rebuilt while some keepers were not connected. */
export function tooFewKeepers(answer: Restored, path?: string) {
    if (failedWith(answer, ...SERVER_REFUSALS, "server-may-have-news", "locker-locked"))
        return problemOf(answer);
    if (failedWith(answer, UNCONFIRMED))
        return false;
    if (arrivals() && [4, 6].includes(answer.exit))
        return warnedOf(answer, "received-gone", "received-damaged") ? [] : whyNotArrived();
    const away = answer.keepers?.some((one) => one.away && !one.lost);
    const disks = plugInAdvice(path);
    return (disks || answer.exit === 6 || (answer.exit === 4 && away)) && [
        make("p", { "data-cause": "keepers" }, _("Too few keepers are reachable."), " ",
            disks || _("Plug in more of their disks.")), details([answer.error])];
}

function whyNotSaved(one: Run, answer: Restored, path?: string) {
    const cause = (kind: string, text: string) =>
        [make("p", { "data-cause": kind }, text), details([answer.error])];
    // A keeper's disk that is gone says nothing about the disk that is written.
    const isFrom = (...kinds: string[]) => [answer.error_message, ...warningsOf(one)]
        .some((said) => said?.values?.keeper === undefined && hasKind(said, ...kinds));
    if (one.stopped)
        return big(whoStopped(one));
    if (isFrom("disk-full"))
        return cause("full", _("The disk is full. Free some space, or save to another disk."));
    if (isFrom("disk-gone") || (![4, 6].includes(answer.exit) && failedWith(answer, "not-found")))
        return cause("unplugged", _("A disk was unplugged. Plug it in again."));
    return tooFewKeepers(answer, path) || (isFrom("name-not-storable", "file-too-large")
        ? cause("names", _("This disk cannot store some of the files. Save to another disk."))
        : problemOf(answer));
}

function saveAgain(one: Run, save: Save, aside: Library["aside"], revoked?: string) {
    const { request } = save;
    const fields = { ...request.fields, revoked: revoked ?? request.fields.revoked };
    return aside(async () => {
        moment();
        const disk = await host.footage.destination(request, save.key, save.disk);
        if (disk === BACK)
            return;
        moment();
        await within(forgetSave(one.run));
        await startSave({ ...save, disk, request: { ...request, fields } });
    });
}

function notSaved(one: Run, answer: Restored, aside: Library["aside"]) {
    const save = saveOf(one.run), { failed_files: missing = 0 } = answer;
    const resume = () => save && saveAgain(one, save, aside);
    const path = save?.request.fields.what;
    // Files that are still on their way get no warning each.
    const areNamed = !one.stopped && answer.error_kind !== "not-uploaded";
    return [whyNotSaved(one, answer, path), keeperReport(answer, path),
        !one.stopped && cutReport(answer),
        missing > 0 && areNamed && warning(
            say(_("Files that are missing: %s. The warnings below name them."), missing)),
        one.errand !== "seal" &&
            small(_("Files that were saved are verified, and are not fetched again."), " ", !save &&
                _("To continue an interrupted save, choose the same folder as before.")),
        save && actions(!one.stopped && tooFewKeepers(answer) && moreKeepersButton(resume),
            button("resume", _("Continue saving"), resume))];
}

function wasSaved(one: Run, answer: Restored) {
    const { kept_files: kept = 0 } = answer;
    return [host.footage.afterSave(), cutReport(answer), keeperReport(answer),
        warnedOf(one, "no-proxy") && make("div", { id: "no-proxy" },
            warning(_("Some footage has no proxy clips. The warnings below name it."))),
        warnedOf(one, "restored-as", "browser-renamed") && make("div", { id: "renamed" },
            warning(_("Some files got another name. The warnings below list them."))),
        ["restore-proxies", "restore-cut"].includes(one.errand) &&
            lockedLockers(startedSaves().get(one.run)?.key ?? session.key),
        warnedOf(one, "roll-misread") ? warning(_("This copy differs from its card."))
            : big(lacksOnlyClips(answer) && !hasOnlyDoubts(answer)
                ? _("The other clips are verified, and saved here:")
                : one.errand === "restore-proxies" ? _("They are verified, and saved here:")
                    : _("Every byte matches the original card. It is saved here:")),
        make("p paper", { dir: "ltr" },
            named(host.footage.shownPath(answer.dest?.replace(/\/\.$/, "") ?? answer.out ?? ""))),
        kept > 0 && small(say(_("Files that were already there: %s."), kept))];
}

/** @returns the titles while it runs, after a failure, and after success */
function saveTitles(one: Run): Content[] {
    const name = nameOf(pathOf(one, "name"));
    if (one.errand === "restore-proxies")
        return [_("The proxy clips are being saved"), _("Not all proxy clips were saved"),
            _("The proxy clips are saved")];
    if (one.errand === "restore-files")
        return [_("The files are being saved"), _("Not all files were saved"),
            _("The files are saved")];
    if (one.errand === "restore-cut")
        return [_("The originals of the cut are being saved"),
            hasOnlyDoubts(resultOf<"restore">(one)) ? _("Some saved clips may be the wrong ones")
                : _("Not all originals of the cut were saved"),
            _("The originals of the cut are saved")];
    return [say(_("%s is being saved"), name),
        say(one.errand === "seal" ? _("%s was not saved") : _("%s is not completely saved"), name),
        say(one.errand === "seal" ? _("%s is encrypted") : _("%s is saved"), name)];
}

function saveProgress(one: Run) {
    const at = progressOf(one), { done_bytes: done = 0, all_bytes: all = 0 } = at;
    return [jobRow(say(_("%s of %s"), amount(done), amount(all)), one,
        one.state === "checking" ? _("The browser is checking a file.") : timeLeft(at)),
    actions(stopButton(one))];
}

export function savesView(aside: Library["aside"]) {
    const { key } = session;
    return shownSaves().map((one) => {
        const answer = resultOf<"restore">(one), [running, failed, saved] = saveTitles(one);
        const dismiss = () => forgetSave(one.run).then(poll), save = saveOf(one.run);
        const panel = (state: string, sign: Content, title: Content, content: Content) =>
            make("section card stack", { id: "run-" + one.run, "data-save": state },
                make("div row", {}, sign, make("h2 grow", { "aria-live": "polite" }, title),
                    answer && button("read", _("OK"), dismiss)), content,
                answer?.awaited && key && actions(button("ask-originals",
                    _("Ask for the missing originals"), () => aside(() => showRequest(key)))),
                answer &&
                    unconfirmedOffer(answer, save && (() => saveAgain(one, save, aside, "yes"))),
                saveWarnings(one, "roll-left-out", ...answer?.keepers ? KEEPER_AWAY : []));
        if (answer === undefined)
            return panel("running", tile("save", "act"), running, saveProgress(one));
        if (answer.exit === 0 || failedWith(answer, MORE_ROLLS))
            return panel("saved", tile("check", "act"), saved,
                [wasSaved(one, answer), answer.exit !== 0 && moreRollsNote(answer)]);
        if (failedWith(answer, UNCONFIRMED))
            return panel("unconfirmed", tile("alert", "warn"), _("The trusted rolls are saved"),
                wasSaved(one, answer));
        return panel("failed", tile("alert", "warn"), failed,
            lacksOnlyClips(answer) ? wasSaved(one, answer) : notSaved(one, answer, aside));
    });
}
