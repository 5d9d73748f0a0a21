// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saves the page on which witnesses write, and adds what they send.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, field, fileButton, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { details, messageList } from "../core/messages";
import { big, heading, small, soft, warning } from "../core/parts";
import { type Back, BACK, draw, moment, question } from "../core/screen";
import { say } from "../core/text";
import {
    explainFailure, failureBox, journalNotes, runForFile, sendFile, tell,
} from "../people/parts";
import { runJob } from "../publish/runs";
import { type Added } from "./answers";

const REFUSED = 5, ONLY_WAITS = 7;

export async function saveWitnessPage(key: Key) {
    const page = await runForFile("tell-page", {}, key);
    if (!page.blob)
        return explainFailure(() => _("The file was not made"), page);
    return sendFile("witness-page", page.blob, "notes.html", () => [
        heading(_("Save the page for witnesses")), page.doubt_message && [
            warning(_("Give this page to nobody until the trustees have accepted.")),
            messageList([page.doubt_message])],
        big(_("Give it to each witness in person. Anybody who alters it on the way can read the testimony.")),
        big(_("Agree on a code word. Anybody who has the page can write to you, even the police."))],
    () => [small(say(_("The page's fingerprint, to read aloud: %s"), page.digits)),
        !page.doubt_message && journalNotes(page)]);
}

/** Files cannot be chosen while there is a text, which would be lost. */
function askInput() {
    let hasText = false;
    const oninput = () => {
        hasText = typed("message") !== "";
        draw();
    };
    return question<File[] | string | Back>("testimony-add", (done) =>
        form("add", () => done(typed("message")), heading(_("Add what a witness sent")),
            big(_("Each file from the page becomes one testimony. Photos, recordings and texts that you choose together become one, so they must come from one witness.")),
            make("div", { hidden: hasText },
                fileButton("files", _("Choose the files"), done, true)),
            field("message", _("Or paste the message"), { rows: 4, required: true, oninput }),
            actions(submit(_("Add the message")), back(done))));
}

function addFiles(files: File[], key: Key) {
    return host.testimony.withPaths(files, (paths) => {
        moment(() => _("Leave all disks plugged in"));
        return run("add-testimony-files",
            Object.fromEntries(paths.map((path, i) => ["item" + i, path])), key);
    });
}

/** A failure may come after some testimonies were stored. Adding all again would double those. */
function showAdded(added: Added, isLocked: boolean) {
    const { told = [] } = added, waits = told.some((one) => one.waits);
    if (told.length === 0 && isLocked && added.exit === REFUSED)
        return tell("testimony-needs-unlock", () => [heading(_("Nothing was added")),
            big(_("Only a key that can read the testimony can add a file from the page. Keep the file, or pass it on to the reviewer.")),
            details([added.error])]);
    if (told.length === 0)
        return explainFailure(() => _("Nothing was added"), added);
    const failed = added.exit !== 0 && !(waits && added.exit === ONLY_WAITS);
    return tell("testimony-added", () => [
        heading(failed ? _("Only a part was added") : say(_("Testimonies added: %s"), told.length)),
        failed && [failureBox(added), big(say(_("Testimonies added: %s"), told.length)),
            big(_("Look at the list. Then add each missing file by itself."))],
        waits ? warning(_("No disk has it yet. Keep the original, and connect a keeper."))
            : !failed && soft(_("Delete the original files and messages yourself, also from your phone.")),
        journalNotes(added)]);
}

export async function addTestimony(key: Key, isLocked: boolean) {
    const input = await askInput();
    if (input === BACK)
        return;
    const added = typeof input === "string" ? await runJob("add-testimony-text", {}, key, input)
        : await addFiles(input, key);
    if (added !== BACK)
        await showAdded(added, isLocked);
}
