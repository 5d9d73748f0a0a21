// SPDX-License-Identifier: GPL-3.0-or-later
//
// Working by mail (`safelight mail`): makes and opens a journal file, and makes and carries in a
// reply file.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button } from "../core/controls";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, sixNumbers, soft, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { personName, phoneAdviceAbout } from "../core/terms";
import { amount, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type JournalFile, type MailState } from "./answers";
import {
    askFiles, askSomebodyElse, compareCode, dateOf, explainFailure, journalNotes, runForFile,
    sendFile, tell,
} from "./parts";
import { type Team } from "./team_state";

/** @param about a file, or the state of the key folder */
function newestEntry(about: { newest: number }) {
    return say(_("The newest entry in the journal file is from %s."), dateOf(about.newest));
}

/** On every screen on which somebody decides from a file. */
export function mailAge(state: MailState) {
    return state.source === "mail" && make("div", { id: "mail-age" }, warning(newestEntry(state),
        " ", _("A key may have been revoked since. Before a yes, ask a second person too.")));
}

export async function makeJournalFile({ key }: Team) {
    const made = await runForFile("mail-make", {}, key);
    if (!made.blob)
        return explainFailure(() => _("The file was not made"), made);
    return sendFile("journal-made", made.blob, ".age", () => [heading(_("Send this journal file")),
        big(_("It is encrypted, and shows no names. One file serves the whole team.")),
        made.answered < made.keepers && warning(say(
            _("Only %1$s of %2$s keepers were connected, so the file may be incomplete."),
            made.answered, made.keepers)), soft(newestEntry(made), " ", amount(made.bytes))],
    () => [big(_("Then call each of them, and read them this code:")), sixNumbers(made)]);
}

function acceptIncomplete(tried: JournalFile) {
    return question<boolean>("journal-incomplete", (done) => [
        heading(_("This file is incomplete")),
        big(say(_("Missing entries: %s. They may revoke a key, or pass a motion."), tried.missing)),
        big(_("Ask another person for a new journal file, made with up-to-date keepers.")),
        button("no", _("No: cancel"), () => done(false), "main"),
        button("anyway", _("The others confirm that these entries are lost: continue"),
            () => done(true), "link")]);
}

export async function openJournalFile(key: Key, dropped?: Blob[]) {
    const refused = () => _("The file was not opened");
    const [file] = dropped || await askFiles("journal-file", () => [
        heading(_("Choose the journal file")),
        big(_("Anybody in the team who has the keepers can make one and mail it to you."))]);
    if (!file)
        return;
    const fields = { upload: file };
    const tried = await run("try-mail-open", fields, key);
    const incomplete = tried.error_kind === "mail-incomplete";
    if (tried.exit !== 0 && !incomplete)
        return explainFailure(refused, tried);
    if ((incomplete && !await acceptIncomplete(tried)) || !await compareCode("journal-code", () => [
        heading(say(_("Call %s"), personName(tried.sender))),
        phoneAdviceAbout(tried.sender) && askSomebodyElse(), big(newestEntry(tried)),
        tried.added === 0 && warning(_("This file contains nothing new.")),
        big(_("Ask whether that day is right. They must read you this code:")), sixNumbers(tried),
        journalNotes(tried)]))
        return;
    const opened = await run(incomplete ? "mail-open-incomplete" : "mail-open", fields, key);
    if (opened.exit !== 0)
        await explainFailure(refused, opened);
}

export async function makeReplyFile({ key }: Team) {
    const made = await runForFile("mail-reply", {}, key);
    if (!made.blob)
        return explainFailure(() => _("The file was not made"), made);
    return sendFile("reply-made", made.blob, ".age", () => [heading(_("Send this reply file")),
        big(_("Mail it to anybody in the team who has the keepers.")),
        big(_("It contains all your answers so far. Sending it twice does no harm."))]);
}

export async function carryReplies(key: Key, dropped?: Blob[]) {
    const files = dropped || await askFiles("reply-files", () => [
        heading(_("Add a reply that you received")),
        big(_("A trustee or editor sent you their answers as a file. Add it, so that the answers count."))],
    true);
    for (const file of files) {
        moment();
        const got = await run("mail-carry", { upload: file }, key);
        await (got.exit !== 0 ? explainFailure(() => _("The reply was not added"), got)
            : tell(got.added > 0 ? "carried" : "carried-before", () => [heading(say(got.added > 0
                ? _("The reply from %s is now in the journal")
                : _("The reply from %s was already in the journal"), personName(got.sender))),
            warningNotes(got)]));
    }
}

/**
 * The way on when the key folder's copy is damaged.
 * @returns whether it is deleted
 */
export async function forgetJournalFile(key: Key): Promise<boolean> {
    if (await question<void | Back>("journal-damaged", (done) => [
        heading(_("The journal file on your USB stick is damaged")),
        big(_("Your key and your answers are safe. Delete it, and open a journal file again.")),
        button("forget", _("Delete it"), done, "main"), back(done)]) === BACK)
        return false;
    moment();
    const deleted = await run("mail-forget", {}, key);
    if (deleted.exit !== 0)
        await explainFailure(() => _("Nothing was changed"), deleted);
    return deleted.exit === 0;
}
