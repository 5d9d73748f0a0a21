// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts saving footage to a disk: clips, a folder, a roll, all proxy clips, or the originals of a
// cut. A save continues behind the lock, and in the window also after that is closed.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, choice, fileButton } from "../core/controls";
import { host } from "../core/host";
import { begin, type Begun, run, UPLOAD_BYTES } from "../core/jobs";
import { type Key } from "../core/keys";
import { details, failedWith, problemOf, trouble } from "../core/messages";
import { big, heading, warning, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { poll } from "../core/poll";
import { type Back, BACK, moment, question, type View, within } from "../core/screen";
import { session, sessionState } from "../core/session";
import { say } from "../core/text";
import { type Disk } from "../core/world";
import { arrivals, isStillComing } from "../parcels/arrivals";
import { askForOriginals } from "../parcels/ask_originals";
import { type Restored } from "./answers";
import { type Folder } from "./folder_tree";
import { exactPath, laterNamesake } from "./namesakes";
import { byteArray, type StoredFile } from "./reader";
import { type Clip, type Roll, rollOf } from "./rolls";
import { saveNewRolls } from "./save_all";
import { cutReport, lacksOnlyClips, UNCONFIRMED, unconfirmedOffer } from "./save_results";

export interface SaveRequest {
    job: "restore" | "restore-files" | "restore-proxies" | "restore-cut" | "restore-film";
    /** The job's fields, without the disk. */
    fields: { what?: string, name?: string, upload?: Blob, revoked?: string };
    title: () => string;
    bytes: number;
    /** Only if it is a single file. */
    clip?: StoredFile;
    /** Of "restore-files": the paths in its list. */
    paths?: Set<string>;
    /** Appears on the screen that asks for the disk. */
    note?: View;
}

export interface Save {
    request: SaveRequest;
    disk: Disk;
    key: Key;
}

/** The saves of this session, by their runs, so that they can be resumed and played. */
export const startedSaves = sessionState(() => new Map<number, Save>());

/** These outlast a lock, so they have no key, and no function that could refer to one. */
const resumable = new Map<number,
    Pick<SaveRequest, "job" | "fields" | "bytes"> & { disk: Disk, film: string }>();

/** The save of this run, even if it was started before a lock. */
export function saveOf(number: number): Save | undefined {
    const kept = resumable.get(number), { key } = session;
    return startedSaves().get(number) ?? (kept && key?.name === kept.film
        ? { request: { ...kept, title: () => _("the footage") }, disk: kept.disk, key }
        : undefined);
}

export function forgetSave(number: number) {
    resumable.delete(number);
    return host.post("/forget", { run: number });
}

/** The newest save that has put this file on a disk, and verified it. */
export function savedWith(file: StoredFile) {
    return [...startedSaves()].reverse().find(([number, { request, key }]) =>
        key.id === session.key?.id && session.answers.get(number)?.exit === 0 &&
        (request.paths?.has(file.path) || (request.fields.what &&
            (file.path + "/").startsWith(request.fields.what + "/"))))?.[1];
}

export function notEncrypted() {
    return warning(
        _("The saved footage is not encrypted: anyone who takes that disk can watch it."));
}

/** A save from all rolls skips the lockers that the key cannot read. */
export function lockedLockers(key?: Key) {
    return key?.lockers.some((one) => one.state === "shut") &&
        warning(_("The locked parts of the film were not searched."));
}

/** Waits until the job appears among the runs, or explains why it was refused. */
export async function awaitStart(starting: Promise<Begun>) {
    moment();
    const begun = await within(starting);
    await (begun.run ? within(poll()) : trouble(() => _("It was not saved"), begun));
}

export function startSave(save: Save) {
    const { request, disk, key } = save, saves = startedSaves();
    const { job, fields, bytes } = request;
    const what = fields.what && exactPath(fields.what);
    const starting = begin(job, { ...fields, what, disk: disk.path }, key);
    starting.then((begun) => begun.run && saves.set(begun.run, save) &&
        resumable.set(begun.run, { job, fields, bytes, disk, film: key.name }));
    return awaitStart(starting);
}

async function saveToChosenDisk(request: SaveRequest, key: Key) {
    const disk = await host.footage.destination(request, key);
    if (disk !== BACK)
        await startSave({ request, disk, key });
    return disk !== BACK;
}

export function saveRoll(roll: Roll, key: Key) {
    const revoked = roll.trust === "unconfirmed" ? "yes" : undefined;
    const later = laterNamesake(roll.path);
    return saveToChosenDisk({ job: "restore",
        fields: { what: roll.path, name: bytesOf(roll.name), revoked },
        note: () => later &&
            warning(say(_("Roll %s has the same name, and may have more files of this card."), later)),
        title: () => roll.name, bytes: roll.bytes }, key);
}

/** A folder or file goes where a save of its whole roll would put it. */
export function saveItem({ path, name, bytes }: Folder | Clip, key: Key, clip?: Clip) {
    return saveToChosenDisk({ job: "restore", title: () => name, bytes, clip,
        fields: { what: path, name: path.split("/")[1] } }, key);
}

/** Returns whether the save has started. */
export function saveClips(clips: Clip[], key: Key) {
    const files = [...new Set(clips.flatMap((one) => one.isSequence ? one : one.frames ?? one))];
    if (files.length === 1)
        return saveItem(files[0], key, files[0].isSequence ? undefined : files[0]);
    const list = files.map(({ path }) => exactPath(path) + "\0").join("");
    // A restore from several rolls makes their folders itself.
    const [roll, other] = new Set(files.map(rollOf));
    return saveToChosenDisk({ job: "restore-files", title: () => _("the files"),
        fields: { upload: new Blob([byteArray(list)]), name: other ? "." : roll.split("/")[1] },
        bytes: files.reduce((sum, file) => sum + file.bytes, 0),
        paths: new Set(files.map(({ path }) => path)) }, key);
}

/** Any roll can contain a camera's proxy clips, so only a dry run knows their size. */
async function saveProxies(key: Key, revoked?: string): Promise<unknown> {
    moment();
    const answer = await run("try-proxies", { revoked }, key);
    if (answer.exit === 3 || (!answer.bytes && failedWith(answer, UNCONFIRMED))) {
        const next = await question<"yes" | Back>("no-proxies", (done) => [
            heading(answer.exit === 3 ? _("This film has no proxy clips")
                : _("No roll can be saved now")),
            lockedLockers(key), unconfirmedOffer(answer, () => done("yes")),
            big(_("To save originals, click “Save the roll” beside a roll.")), back(done)]);
        return next !== BACK && saveProxies(key, next);
    }
    if (!answer.bytes)
        return trouble(() => _("It was not saved"), answer);
    return saveToChosenDisk({ job: "restore-proxies", fields: { revoked },
        title: () => _("the proxy clips"), bytes: answer.bytes }, key);
}

/** @param answer of a dry run that found nothing to save */
function whyNoCut(answer: Restored) {
    if (answer.media?.length || failedWith(answer, UNCONFIRMED))
        return [wrong(_("None of the clips of this cut can be saved.")), cutReport(answer),
            answer.exit !== 0 && !lacksOnlyClips(answer) && problemOf(answer)];
    if (![0, 2, 3].includes(answer.exit))
        return make("div box", {}, problemOf(answer));
    return [wrong(_("That file names no clip of this film. Export the cut as XML or EDL.")),
        details([answer.error])];
}

/** A clip that is not found may be in a roll whose list of files has not come. */
function mayBeAwaited({ media = [] }: Restored) {
    const film = arrivals();
    return film && media.some((one) => one.reason_kind === "not-uploaded" ||
        (one.result === "missing" && film.rolls?.some((roll) => isStillComing(roll.number))));
}

function askWhatToDoWithCut(answer: Restored) {
    return question<"ask" | "save" | Back>("cut-awaited", (done) => [
        heading(_("The originals of your cut")),
        choice("ask-originals", "parcel", _("Ask for the missing originals"),
            _("The sender packs them before all other originals."), () => done("ask")),
        Boolean(answer.files) && choice("save-arrived", "save", _("Save the clips that have come"),
            _("You can save the rest later."), () => done("save")),
        back(done)]);
}

async function saveCut(key: Key) {
    let problem: Restored | undefined, last: File | undefined;
    for (;;) {
        const next = await question<File | "unconfirmed" | Back>("cut", (done) => [
            heading(_("Choose the file of your cut")),
            big(_("In your editing program, export the cut as XML or EDL. Then choose it here.")),
            problem && [whyNoCut(problem), lockedLockers(key),
                unconfirmedOffer(problem, () => done("unconfirmed"))],
            fileButton("cut", _("The XML or EDL file"), ([chosen]) => done(chosen)), back(done)]);
        const file = next === "unconfirmed" ? last : next;
        if (file === BACK || file === undefined)
            return undefined;
        last = file;
        moment();
        // A copy: the editing program may write the file again before a save is resumed.
        const bytes = file.size <= UPLOAD_BYTES &&
            await within(file.arrayBuffer().catch(() => undefined));
        const fields = { upload: new Blob([bytes || ""]),
            revoked: next === "unconfirmed" ? "yes" : undefined };
        const answer: Restored = bytes ? await run("try-cut", fields, key) : { exit: 2 };
        const wish = mayBeAwaited(answer) ? await askWhatToDoWithCut(answer) : "save";
        if (wish === "ask")
            return askForOriginals(fields, key);
        if (wish === BACK)
            continue;
        if (answer.files)
            return saveToChosenDisk({ job: "restore-cut", fields, bytes: answer.bytes ?? 0,
                title: () => _("the originals of the cut") }, key);
        problem = answer;
    }
}

type SaveJourney = (key: Key) => Promise<unknown>;

/** The saves that take files from many rolls. */
export async function saveForEditing(key: Key) {
    const chosen = await question<SaveJourney | Back>("save-for-editing", (done) => [
        heading(_("Save for editing")), lockedLockers(key),
        choice("save-new", "save", _("Save all new rolls"),
            _("Every roll that you have not saved yet."), () => done(saveNewRolls)),
        choice("save-proxies", "film", _("Save all proxy clips"),
            _("From every roll, to start editing."), () => done(saveProxies)),
        choice("save-cut", "paper", _("Save the originals of a cut"),
            _("Only the original clips that the cut uses are saved."), () => done(saveCut)),
        back(done)]);
    if (chosen !== BACK)
        await chosen(key);
}
