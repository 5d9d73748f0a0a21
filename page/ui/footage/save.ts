// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saves footage to a disk: a clip, a roll, all proxy clips, or the originals of a cut. It shows
// each save's progress and result. In the window, a save continues if the window is closed.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, field } from "../core/controls";
import { host } from "../core/host";
import { begin, progressOf, run, UPLOAD_BYTES } from "../core/jobs";
import { details, problemOf, trouble } from "../core/messages";
import { big, heading, progressRow, soft, warning, wrong } from "../core/parts";
import { bytesOf, nameOf, pathOf } from "../core/paths";
import { poll } from "../core/poll";
import { stopButton, timeLeft } from "../core/progress";
import { moment, question, within } from "../core/screen";
import { session } from "../core/session";
import { amount, listed, named, plain, say } from "../core/text";
import { type Told } from "../core/told";
import { world } from "../core/world";
import { aside } from "./footage";

/** What is to be saved. `paths` are the job's fields, without the disk. */
export type Order = {job: string, paths: Told, title: () => string, bytes: number, clip?: Told};

const GIVING_JOBS = ["restore", "restore-proxies", "restore-cut", "seal"];

/** The saves that were started here, by run, so that they can be resumed. */
const saves: Map<number, {order: Order, disk: Told, key: Told, noted?: boolean}> = new Map();

function forgetSaves() {
    saves.clear();
}

export function notEncrypted() {
    return warning(
        _("The saved footage is not encrypted: anyone who takes that disk can watch it."));
}

export async function handOff(begun: Promise<Told>) {
    const answer = await within(begun);
    await (answer.run ? within(poll()) : trouble(() => _("It was not saved"), answer));
}

async function startSave(order: Order, disk: Told, key: Told) {
    const begun = await begin(order.job, { ...order.paths, disk: disk.path }, key);
    if (begun.run)
        saves.set(begun.run, { order, disk, key });
    return begun;
}

async function saveOrder(order: Order, key: Told) {
    const disk = await host.footage.destination(order, key);
    if (disk !== -1)
        await handOff(startSave(order, disk, key));
}

export function saveRoll(roll: Told, key: Told) {
    return saveOrder({ job: "restore", paths: { what: roll.path, name: bytesOf(roll.name) },
        title: () => roll.name, bytes: roll.bytes }, key);
}

/** It goes where a save of its whole roll would put it. */
export function saveClip(clip: Told, key: Told) {
    return saveOrder({ job: "restore", paths: { what: clip.path, name: clip.path.split("/")[1] },
        title: () => clip.name, bytes: clip.bytes, clip }, key);
}

/** Any roll can contain a camera's proxy clips, so only a dry run knows their size. */
export async function saveProxies(key: Told) {
    moment();
    const answer = await run("try-proxies", {}, key);
    if (answer.exit === 3)
        return question("no-proxies", (done) => [heading(_("This film has no proxy clips")),
            big(_("Open a roll to save its originals.")), back(done)]);
    if (!answer.bytes)
        return trouble(() => _("It was not saved"), answer);
    return saveOrder({ job: "restore-proxies", paths: {}, title: () => _("the proxy clips"),
        bytes: answer.bytes }, key);
}

/** Lists the media of a cut that is missing or ambiguous. */
function cutReport(answer: Told) {
    const group = (one: Told) => {
        if (one.result !== "missing")
            return one.result;
        if (one.reason_kind === "not-uploaded")
            return "waiting";
        return one.kind === "video" ? "video" : "other";
    };
    const label = (one: Told) => (one.path || one.name || "") +
        (one.reel && one.reel !== one.name ? ` (${one.reel})` : "");
    const list = (name: string, title: string) => {
        const media = (answer.media || []).filter((m: Told) => group(m) === name);
        return media.length > 0 && make("div", { "data-media": name },
            (name === "other" ? soft : warning)(say(title, media.length)),
            make("p said", { dir: "ltr" }, media.map(label).map(plain).join("\n")));
    };
    return [list("video", _("Missing video clips: %s. Send this list to the production team.")),
        list("waiting", _("Originals that are not uploaded yet: %s. Try again later.")),
        list("ambiguous",
            _("Clips that may be from another card: %s. Check them when you relink.")),
        list("other", _("Missing sound and stills: %s. These may be your own files.")),
        answer.cuts?.some((cut: Told) => cut.format === "text") && warning(
            _("With this kind of file, clips can be missed. Export the cut as XML or EDL."))];
}

/** @param answer of a dry run that found nothing to save */
function whyNoCut(answer: Told) {
    if (answer.media?.length > 0)
        return [wrong(_("None of the clips of this cut can be saved.")), cutReport(answer),
            answer.exit !== 0 && !lacksOnlyClips(answer) && details([answer.error])];
    if (![0, 2, 3].includes(answer.exit))
        return make("div box", {}, problemOf(answer));
    return [wrong(_("That file names no clip of this film. Export the cut as XML or EDL.")),
        details([answer.error])];
}

/** Whether nothing went wrong, except that the cut uses clips that are not stored. */
function lacksOnlyClips(answer: Told) {
    return ["clips-missing", "not-uploaded"].includes(answer.error_kind);
}

export async function saveCut(key: Told) {
    let problem: Told | undefined;
    for (;;) {
        const file = await question("cut", (done) => [heading(_("Choose the file of your cut")),
            big(_("In your editing program, export the cut as XML or EDL. Then choose it here.")),
            soft(_("Only the original clips that the cut uses are saved.")),
            problem && whyNoCut(problem),
            field("cut", _("The XML or EDL file"), { type: "file",
                onchange: (event: any) => done(event.target.files[0]) }),
            back(done)]);
        if (file === -1)
            return undefined;
        moment();
        // A copy: the editing program may write the file again before a save is resumed.
        const bytes = file.size <= UPLOAD_BYTES && await within(file.arrayBuffer().catch(() => 0));
        const paths = { upload: new Blob([bytes || ""]) };
        const answer = bytes ? await run("try-cut", paths, key) : { exit: 2 };
        if (answer.files > 0)
            return saveOrder({ job: "restore-cut", paths, bytes: answer.bytes,
                title: () => _("the originals of the cut") }, key);
        problem = answer;
    }
}

// ---- progress and results ----

/** What the command says of the keepers that it has asked. */
export function keeperReport(answer: Told) {
    const names = (which: (keeper: Told) => any) =>
        listed((answer.keepers || []).filter(which).map((one: Told) => one.name));
    const lied = names((one) => one.lied_shards + one.lied_slips > 0);
    const lack = names((one) => !one.away && one.lacks_shards + one.lacks_slips > 0);
    const away = names((one) => one.away && !one.lost);
    return [lied && make("p warning", { id: "lied" },
        say(_("These keepers returned altered data, which was not used: %s."), lied), " ",
        _("Tell the production team.")),
    lack && make("p warning", { id: "lack" }, say(_("These keepers lack data: %s."), lack), " ",
        _("If their disks are still plugged in, tell the production team.")),
    away && make("p soft", { id: "away" }, say(_("Not connected or unreachable: %s."), away))];
}

/** Advice, if data could not be rebuilt while some keepers were not connected. */
export function tooFewKeepers(answer: Told) {
    const away = answer.keepers?.some((one: Told) => one.away && !one.lost);
    return (answer.exit === 6 || (answer.exit === 4 && away)) && [
        make("p big", { "data-cause": "keepers" }, _("Too few keepers are reachable."), " ",
            _("Plug in more of their disks.")), details([answer.error])];
}

function whyNotSaved(one: Told, answer: Told) {
    const said = [answer.error, ...one.warnings].join("\n");
    const cause = (kind: string, words: string) =>
        [make("p big", { "data-cause": kind }, words), details([answer.error])];
    if (one.stopped)
        return big(_("You have stopped it."));
    if (/No space left|quota exceeded|free some space/i.test(said))
        return cause("full", _("The disk is full. Free some space, or save to another disk."));
    if (/No such device/.test(said) ||
        (answer.exit !== 4 && answer.exit !== 6 && /No such file/.test(answer.error)))
        return cause("unplugged", _("A disk was unplugged. Plug it in again."));
    if (tooFewKeepers(answer))
        return tooFewKeepers(answer);
    if (/disk (does not allow|cannot store)|FAT allows|File too large/.test(said))
        return cause("names", _("This disk cannot store some of the files. Save to another disk."));
    return problemOf(answer);
}

function notSaved(one: Told, answer: Told) {
    const save = saves.get(one.run);
    const resume = async () => {
        await host.post("/forget", { run: one.run });
        if (save && saves.delete(one.run))
            await handOff(startSave(save.order, save.disk, save.key));
    };
    const more = save && !one.stopped && tooFewKeepers(answer) &&
        host.footage.moreKeepers(() => aside(resume()));
    return [whyNotSaved(one, answer), keeperReport(answer), !one.stopped && cutReport(answer),
        answer.failed_files > 0 && !one.stopped && warning(say(
            _("Files that are missing: %s. The warnings below name them."), answer.failed_files)),
        one.errand !== "seal" &&
            soft(_("Files that were saved are verified, and are not fetched again.")),
        more, save && button("resume", _("Continue saving"), () => aside(resume()),
            more ? "" : "main")];
}

function wasSaved(one: Told, answer: Told) {
    const save = saves.get(one.run);
    if (save && !save.noted)
        host.footage.noteSaved(Object.assign(save, { noted: true }).order, save.disk);
    return [cutReport(answer),
        big(lacksOnlyClips(answer) ? _("The other clips are verified, and saved here:")
            : _("Every byte matches the original card. It is saved here:")),
        make("p paper", { dir: "ltr" }, named(host.footage.shownPath(answer.dest ?? answer.out ?? ""))),
        host.footage.afterSave(), answer.kept_files > 0 &&
            soft(say(_("Files that were already there: %s."), answer.kept_files)),
        / no proxy clip/.test(one.warnings.join()) && make("p warning", { id: "no-proxy" },
            _("Some footage has no proxy clips. The warnings below name it.")),
        / it is restored as /.test(one.warnings.join()) &&
            make("p warning", { id: "renamed" },
                _("Some files got another name on this disk. The warnings below list them.")),
        keeperReport(answer)];
}

/** @returns its headings: while it runs, after a failure, and after success */
function givingHeadings(one: Told): any[] {
    const name = nameOf(pathOf(one, "name"));
    if (one.errand === "restore-proxies")
        return [_("The proxy clips are being saved"), _("Not all proxy clips were saved"),
            _("The proxy clips are saved")];
    if (one.errand === "restore-cut")
        return [_("The originals of the cut are being saved"),
            _("Not all originals of the cut were saved"), _("The originals of the cut are saved")];
    return [say(_("%s is being saved"), name),
        say(one.errand === "seal" ? _("%s was not saved") : _("%s is not completely saved"), name),
        say(one.errand === "seal" ? _("%s is encrypted") : _("%s is saved"), name)];
}

/** What is being saved or encrypted, or was, until somebody has read that; the newest first. */
export function givingAbove() {
    return world.runs.filter((one) => GIVING_JOBS.includes(one.errand)).reverse().map((one) => {
        const answer = session.answers.get(one.run), at = progressOf(one), id = "run-" + one.run;
        const [running, failed, saved] = givingHeadings(one);
        if (answer === undefined)
            return make("section box", { id, "data-save": "running" }, heading(running),
                progressRow(say(_("%s of %s"), amount(at.done_bytes || 0), amount(at.all_bytes || 0)),
                    at.done_bytes || 0, at.all_bytes || 0, one.state === "checking"
                        ? _("The browser is checking a file.") : timeLeft(at)), stopButton(one));
        const read = () => {
            saves.delete(one.run);
            return host.post("/forget", { run: one.run }).then(poll);
        };
        return make("section box", { id, "data-save": answer.exit === 0 ? "saved" : "failed" },
            heading(answer.exit === 0 ? saved : failed),
            answer.exit === 0 || lacksOnlyClips(answer) ? wasSaved(one, answer)
                : notSaved(one, answer), button("read", _("OK"), read));
    });
}
