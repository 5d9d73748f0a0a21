// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saves a clip as a download, for browsers that cannot write into a folder (Firefox, Safari). A
// download comes from memory, so a large clip is saved in pieces. The user then chooses the pieces,
// `safelight split --verify` checks them, and the browser joins them without loading them.
"use strict";

/* global _, addJobs, amount, askOffline, back, begin, big, button, bytesOf, ending, fetchClip,
   fetchProgress, field, heading, itSaid, keeperReport, named, notEncrypted, outputOf, post,
   question, save, say, show, soft, stayAwake, trouble, within, wrong */
/* exported downloadClip */

addJobs({
    "clip-piece": { is: ["READS"], words: ["split", "--size={size}", "--piece={piece}",
        "--out={file}", "--", "{what}"] },
    "verify-pieces": { is: ["READS"], words: ["split", "--verify={upload}", "--", "{what}"] },
});

/** The most that one download takes from memory. */
function pieceBytes() {
    return 500e6;
}

/**
 * Shows the progress of a job that is not shared.
 * @param {Told} clip
 * @param {(state: Told) => Promise<Told>} work sets `state.begun`
 * @returns {Promise<Told>} exit 130: the user stopped it
 */
async function withProgress(clip, work) {
    /** @type {Told} */
    const state = {};
    const release = stayAwake();
    show("downloading", () => [heading(named(clip.name)), fetchProgress(state.begun),
        button("stop", _("Stop for now"), () => post("/stop", state.begun))]);
    return within(work(state).finally(release));
}

/**
 * @param {Told} clip
 * @param {string} job
 * @param {Told} paths
 * @param {Told} key
 */
function runOnClip(clip, job, paths, key) {
    return withProgress(clip, async (state) => {
        state.begun = await begin(job, { what: clip.path, ...paths }, key);
        return { ...await ending(state.begun), blob: await outputOf(state.begun) };
    });
}

/**
 * @param {Told} answer with `blob`, if it succeeded
 * @param {string} name
 * @returns {Promise<boolean>} whether the browser has got it
 */
async function handToBrowser(answer, name) {
    if (answer.exit !== 0) {
        if (answer.exit !== 130)
            await trouble(() => _("It was not saved"), answer);
        return false;
    }
    if (await askOffline() === -1) // the computer may have gone online meanwhile
        return false;
    save(new Blob([answer.blob], { type: "application/octet-stream" }), name);
    return true;
}

/**
 * @param {Told} clip
 * @param {Told} key
 * @returns {Promise<Told | undefined>} the answer of the check, once the whole clip is downloaded
 */
async function downloadPieces(clip, key) {
    const count = Math.ceil(clip.bytes / pieceBytes());
    const nameOfPiece = (/** @type {number} */ n) => clip.name + "." + String(n).padStart(3, "0");
    /** @type {Set<number>} */
    const saved = new Set();
    const numbers = Array.from({ length: count }, (none, i) => i + 1);
    /** @type {Told | undefined} */
    let refused;
    for (;;) {
        const next = numbers.find((n) => !saved.has(n));
        const chosen = await question("pieces", (done) => [
            heading(say(_("Save %1$s in %2$s pieces"), clip.name, count)),
            big(_("This browser cannot save so large a clip at once. Chrome and Edge can.")),
            soft(say(_("This needs %s of free space."), amount(2 * clip.bytes))),
            heading(_("First, save each piece")), numbers.map((n) => button("piece-" + n,
                say(saved.has(n) ? _("Piece %s: saved") : _("Piece %s"), n), () => done(n),
                n === next ? "main" : "")),
            heading(_("Then join the pieces")),
            refused && [
                wrong(_("Those files are not this clip. Choose each piece exactly once.")),
                itSaid([refused.error])],
            field("pieces", _("Choose all the pieces in your Downloads folder"), { type: "file",
                multiple: "",
                onchange: (/** @type {any} */ event) => done([...event.target.files]) }),
            back(done)]);
        if (chosen === -1)
            return undefined;
        if (typeof chosen === "number") {
            const piece = await runOnClip(clip, "clip-piece",
                { size: bytesOf(String(pieceBytes())), piece: bytesOf(String(chosen)) }, key);
            if (await handToBrowser(piece, nameOfPiece(chosen)))
                saved.add(chosen);
            continue;
        }
        const numberOf = (/** @type {File} */ file) => Number(/\.(\d+)[^.]*$/.exec(file.name)?.[1]);
        const blob = new Blob(chosen.sort((/** @type {File} */ a, /** @type {File} */ b) =>
            numberOf(a) - numberOf(b)));
        const answer = await runOnClip(clip, "verify-pieces", { upload: blob }, key);
        refused = answer.exit === 4 ? answer : undefined;
        if (!refused && await handToBrowser({ ...answer, blob }, clip.name))
            return answer;
    }
}

/**
 * @param {Told} clip
 * @param {Told} key
 */
async function downloadClip(clip, key) {
    const inPieces = clip.bytes > pieceBytes();
    if (await question("download", (done) => [heading(say(_("Save %s"), clip.name)),
        big(_("The clip goes into your Downloads folder. The browser lists its name there.")),
        notEncrypted(),
        button("continue", _("Continue"), () => done(true), "main"), back(done)]) === -1 ||
        await askOffline() === -1)
        return;
    const answer = inPieces ? await downloadPieces(clip, key)
        : await withProgress(clip, (state) => fetchClip(clip, key, state));
    if (answer && (inPieces || await handToBrowser(answer, clip.name)))
        await question("downloaded", (done) => [
            heading(say(_("The browser is saving %s"), clip.name)),
            big(_("The clip is verified. Keep this page open until the download has finished.")),
            inPieces && big(_("You can then delete the pieces.")), keeperReport(answer),
            soft(_("Remove the clip from the browser's list of downloads afterwards.")),
            button("read", _("OK"), done, "main")]);
}
