// SPDX-License-Identifier: GPL-3.0-or-later
//
// Exports the testimonies that their witnesses allow for one reader, and shows what is left out.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button, choice } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, row, soft, tile, warning } from "../core/parts";
import { type Back, BACK, moment, question, type View } from "../core/screen";
import { say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { askContact, compareCode, invalidContact, timeName } from "../footage/recipient";
import { copyFiles, failureBox } from "../people/parts";
import { type Account, type Exported, type Reader } from "./answers";
import { accountTitle, allows, blockedText, savedPath, timestampNote } from "./parts";

const REFUSED = 5, TOO_FEW_KEEPERS = 6;

function askReader() {
    return question<Reader | Back>("export-reader", (done) => [
        heading(_("Who will read the export?")),
        choice("fund", "people", _("A fund, a festival or the press"), _("Only the summaries."),
            () => done("fund")),
        choice("court", "shield", _("A court or a lawyer"),
            _("The witnesses' own words, and the original files with place and time."),
            () => done("court")),
        soft(_("Copies of photos and recordings without place and time need Safelight's commands on Linux.")),
        back(done)]);
}

async function chooseContact() {
    for (let problem: View = () => ""; ;) {
        const file = await askContact(() => _("Who will read the export?"), problem);
        if (file === BACK)
            return BACK;
        moment();
        const [upload] = await copyFiles([new File([file], "contact")]);
        const contact = await run("show-contact", { upload });
        if (contact.exit === 0)
            return await compareCode(contact) === BACK ? BACK : upload;
        problem = () => invalidContact(contact);
    }
}

/** @returns `upload` is the recipient's contact file, if the export is encrypted */
async function askDestination(): Promise<JobFields | Back> {
    const encrypts = await question<boolean | Back>("export-form", (done) => [
        heading(_("How will you pass it on?")),
        choice("encrypted", "lock", _("As one encrypted file"),
            _("You need the recipient's contact file."), () => done(true), true),
        choice("folder", "folder", _("As a folder"),
            _("It is not encrypted. Print it, or hand it over in person."), () => done(false)),
        back(done)]);
    const upload = encrypts === true ? await chooseContact() : undefined;
    if (encrypts === BACK || upload === BACK)
        return BACK;
    const title = () => heading(_("Where do you want to save the export?"));
    const place = await (upload ? host.publish.choosePlace(title)
        : host.testimony.choosePrivatePlace(title));
    return place === BACK ? BACK : { place, upload };
}

function whyLeftOut(account: Account, reader: Reader, { ask_again: all = [] }: Exported) {
    // The list's own reason may be about the other kind of reader.
    const held = all.find((one) => one.id === account.full_id)?.reason ?? "";
    return blockedText({ ...account, held }) || (!account.sorted ? _("Not reviewed yet.")
        : !allows(account, reader) && _("The witness has not allowed this reader, or has withdrawn consent."));
}

function leftOutList(accounts: Account[], reader: Reader, made: Exported) {
    const rows = accounts.flatMap((one) => {
        const why = whyLeftOut(one, reader, made);
        return why ? row(tile("x", "warn"), accountTitle(one), why) : [];
    });
    const count = made.left_out ?? rows.length; // A refused export has no count.
    return count > 0 && make("section stack", { id: "left-out" },
        heading(say(_("Left out: %s"), count)), rows);
}

function exportedView(made: Exported, out: string, encrypted: boolean) {
    return [heading(say(_("Testimonies exported: %s"), made.texts)), savedPath(out),
        big(encrypted ? _("Send this file in any way. The recipient opens it in safelight.html.")
            : _("Open index.html in this folder to read or print it. The folder is not encrypted.")),
        made.undated > 0 && soft(
            _("Some have no timestamp, so the recipient cannot tell them from forgeries."), " ",
            timestampNote())];
}

/** @returns whether to connect more disks, and try again */
async function showResult(made: Exported, reader: Reader, encrypted: boolean, key: Key) {
    const { out } = made, lacksDisks = !out && made.exit === TOO_FEW_KEEPERS;
    const list = await run("testimonies", {}, key);
    return question<boolean>(out ? "exported" : "not-exported", (done) => [
        out ? exportedView(made, out, encrypted) : [heading(_("The export was not made")),
            lacksDisks && warning(_("A witness may have withdrawn consent on a disk that is not here. An export needs at least half of the disks.")),
            failureBox(made), !encrypted && !lacksDisks && made.exit !== REFUSED &&
                warning(_("If a part of the export is in the folder that you chose, delete it."))],
        actions(lacksDisks && button("again", _("Connect more disks"), () => done(true), "main"),
            button("continue", _("Continue"), () => done(false), lacksDisks ? "" : "main")),
        !lacksDisks && leftOutList(list.told ?? [], reader, made),
        warningNotes(made, "keeper-unreachable", "testimony-held")]);
}

export async function exportTestimony(key: Key) {
    const reader = await askReader(), to = reader === BACK ? BACK : await askDestination();
    if (reader === BACK || to === BACK)
        return;
    for (;;) {
        moment(() => _("Leave all disks plugged in"));
        const made = await run(to.upload ? "encrypt-testimony" : "export-testimony",
            { ...to, reader, name: timeName() }, key);
        if (!await showResult(made, reader, Boolean(to.upload), key) ||
            await host.people.chooseKeepers(true) === BACK)
            return;
    }
}
