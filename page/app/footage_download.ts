// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saves a clip as a download, for browsers that cannot write into a folder (Firefox, Safari). A
// download comes from memory, so a large clip is saved in pieces. The user then chooses the pieces,
// `safelight split --verify` checks them, and the browser joins them without loading them.

import { save } from "../common/hand_on";
import { _ } from "../common/language";
import { back, button, fileButton } from "../ui/core/controls";
import { host } from "../ui/core/host";
import { begin, ending, type JobFields } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { details, trouble } from "../ui/core/messages";
import { big, heading, soft, wrong } from "../ui/core/parts";
import { type Back, BACK, question, show, within } from "../ui/core/screen";
import { amount, named, say } from "../ui/core/text";
import { world } from "../ui/core/world";
import { exactPath } from "../ui/footage/namesakes";
import { type StoredFile } from "../ui/footage/reader";
import { notEncrypted } from "../ui/footage/save";
import { keeperReport } from "../ui/footage/save_results";
import { noteStoppedWork } from "../ui/shell/lock";
import { type ClipFetch, clipLimits, fetchClip, type FetchedClip, fetchProgress } from "./footage";
import { stayAwake } from "./guard";
import { addJobs } from "./job_table";
import { askOffline } from "./offline";
import { mayWrite } from "./runner";

addJobs({
    "clip-piece": { is: ["READS"], words: ["split", "--size={size}", "--piece={piece}",
        "--out={file}", "--", "{what}"] },
    "verify-pieces": { is: ["READS"], words: ["split", "--verify={upload}", "--", "{what}"] },
});

/** A job with these fields continues behind the lock, like a save to a disk. */
const DOWNLOAD = { download: "yes" };

function download(blob: Blob, name: string) {
    save(new Blob([blob], { type: "application/octet-stream" }), name);
}

/**
 * Shows the progress of a job that is not shared. If the page locks meanwhile, the browser gets
 * the file at once, or never: decrypted footage must not wait behind the lock.
 * @param name of that file
 * @param work sets `state.begun`
 * @returns exit 130: the user stopped it
 */
async function withProgress(name: string, work: (state: ClipFetch) => Promise<FetchedClip>) {
    const state: ClipFetch = {};
    const release = stayAwake(), { session } = world;
    show("downloading", () => [heading(named(name)), fetchProgress(state.begun),
        button("stop", _("Stop for now"), () => host.post("/stop", { run: state.begun?.run }))]);
    return within(work(state).finally(release).then((answer) => {
        if (world.session === session)
            return answer;
        if (answer.exit === 0 && answer.blob && mayWrite())
            download(answer.blob, name);
        else
            noteStoppedWork();
        return answer;
    }));
}

function runOnClip(clip: StoredFile, job: "clip-piece" | "verify-pieces", fields: JobFields,
    key: Key, name = clip.name) {
    return withProgress(name, async (state) => {
        const begun = state.begun =
            await begin(job, { what: exactPath(clip.path), ...fields, ...DOWNLOAD }, key);
        const answer = await ending(begun), made = await host.outputOf(begun);
        return { ...answer, blob: fields.upload instanceof Blob ? fields.upload : made };
    });
}

/**
 * @param answer with `blob`, if it succeeded
 * @returns whether the browser has got it
 */
async function handToBrowser(answer: FetchedClip, name: string): Promise<boolean> {
    if (answer.exit !== 0 || !answer.blob) {
        if (answer.exit !== 130)
            await trouble(() => _("It was not saved"), answer);
        return false;
    }
    if (await askOffline() === BACK) // the computer may have gone online meanwhile
        return false;
    download(answer.blob, name);
    return true;
}

/** @returns the answer of the check, once the whole clip is downloaded */
async function downloadPieces(clip: StoredFile, key: Key): Promise<FetchedClip | undefined> {
    const count = Math.ceil(clip.bytes / clipLimits.pieceBytes);
    const nameOfPiece = (n: number) => clip.name + "." + String(n).padStart(3, "0");
    const saved: Set<number> = new Set();
    const numbers = Array.from({ length: count }, (none, i) => i + 1);
    let refused: FetchedClip | undefined;
    for (;;) {
        const next = numbers.find((n) => !saved.has(n));
        const chosen = await question<number | File[] | Back>("pieces", (done) => [
            heading(say(_("Save %1$s in %2$s pieces"), clip.name, count)),
            big(_("This browser cannot save so large a clip at once. On a computer, Chrome and Edge can.")),
            soft(say(_("This needs %s of free space."), amount(2 * clip.bytes))),
            heading(_("First, save each piece")), numbers.map((n) => button("piece-" + n,
                say(saved.has(n) ? _("Piece %s: saved") : _("Piece %s"), n), () => done(n),
                n === next ? "main" : "")),
            heading(_("Then join the pieces")),
            refused && [
                wrong(_("Those files are not this clip. Choose each piece exactly once.")),
                details([refused.error])],
            fileButton("pieces", _("Choose all the pieces in your Downloads folder"), done, true),
            back(done)]);
        if (chosen === BACK)
            return undefined;
        if (typeof chosen === "number") {
            const piece = await runOnClip(clip, "clip-piece",
                { size: clipLimits.pieceBytes, piece: chosen }, key, nameOfPiece(chosen));
            if (await handToBrowser(piece, nameOfPiece(chosen)))
                saved.add(chosen);
            continue;
        }
        const numberOf = (file: File) => Number(/\.(\d+)[^.]*$/.exec(file.name)?.[1]);
        const blob = new Blob(chosen.sort((a, b) => numberOf(a) - numberOf(b)));
        const answer = await runOnClip(clip, "verify-pieces", { upload: blob }, key);
        refused = answer.exit === 4 ? answer : undefined;
        if (!refused && await handToBrowser(answer, clip.name))
            return answer;
    }
}

export async function downloadClip(clip: StoredFile, key: Key) {
    const inPieces = clip.bytes > clipLimits.pieceBytes;
    if (await question<true | Back>("download", (done) => [
        heading(say(_("Save %s"), clip.name)),
        big(_("The clip goes into your Downloads folder. The browser lists its name there.")),
        notEncrypted(),
        button("continue", _("Continue"), () => done(true), "main"), back(done)]) === BACK ||
        await askOffline() === BACK)
        return;
    const answer = inPieces ? await downloadPieces(clip, key)
        : await withProgress(clip.name, (state) => fetchClip(clip, key, state, DOWNLOAD));
    if (answer && (inPieces || await handToBrowser(answer, clip.name)))
        await question("downloaded", (done) => [
            heading(say(_("The browser is saving %s"), clip.name)),
            big(_("The clip is verified. Keep this page open until the download has finished.")),
            inPieces && big(_("You can then delete the pieces.")), keeperReport(answer),
            soft(_("Remove the clip from the browser's list of downloads afterwards.")),
            button("read", _("OK"), done, "main")]);
}
