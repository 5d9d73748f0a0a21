// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows one testimony to its reviewer, and saves its files.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, pageHead, row, soft, tile, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { amount, facts, named, say } from "../core/text";
import { timeName } from "../footage/recipient";
import { dayOf, decisionColumns, explainFailure, journalNotes, tell } from "../people/parts";
import { textPaper } from "../publish/texts";
import { type Account } from "./answers";
import { recordConsent, withdrawConsent } from "./consent";
import { describeAccount } from "./describe";
import {
    accountTitle, acts, consentText, dayText, savedPath, shortId, sources, timestampNote,
} from "./parts";

type AccountTask = (account: Account, key: Key) => Promise<unknown>;

function filesWarning() {
    return warning(_("The police can write to you too. Until you have spoken with the witness, do not open the files on a computer that matters."));
}

async function saveAttachments({ full_id: id }: Account, key: Key) {
    const place = await host.testimony.choosePrivatePlace(() => [
        heading(_("Where do you want to save the files?")), filesWarning(),
        big(_("They are saved without encryption. Delete them when you have seen them."))]);
    if (place === BACK)
        return;
    moment(() => _("Leave all disks plugged in"));
    const saved = await run("save-attachments", { id, place, name: timeName() }, key);
    await (saved.exit !== 0 ? explainFailure(() => _("The work was not finished"), saved)
        : tell("attachments-saved", () => [heading(_("The files are saved")), savedPath(saved.out),
            filesWarning(), journalNotes(saved)]));
}

function witnessColumn(account: Account, start: (task: AccountTask) => void): Content {
    const { about, text, files, dated } = account;
    return [about && warning(say(_("This adds to testimony %s, and may withdraw its consent."),
        shortId(about))),
    text && textPaper(text),
    files.map((one) => row(tile("folder"), named(one.name),
        facts(amount(one.bytes), !one.there && _("This file has not arrived.")))),
    files.length > 0 && button("save-files", _("Save the files"), () => start(saveAttachments)),
    soft(dated > 0 ? say(_("Timestamped on %s."), dayOf(dated)) : timestampNote())];
}

function reviewColumn(account: Account, start: (task: AccountTask) => void): Content {
    const { date, until, act, summary, heard, may } = account, source = sources().get(heard);
    return [heading(_("Summary")),
        (date || act) && make("p", { id: "incident" },
            facts(acts().get(act), date && dayText(date), until && dayText(until))),
        summary && make("p", { id: "summary", dir: "auto" }, summary),
        button("describe", summary ? _("Change the summary") : _("Write the summary"),
            () => start(describeAccount), summary ? "" : "main"),
        heading(_("Consent")), make("p big", { id: "consent" }, consentText(account)),
        source && soft(_("Spoken with:"), " ", source),
        actions(button("consent", _("Record consent"), () => start(recordConsent),
            summary && !may ? "main" : ""),
        button("withdraw", _("Withdraw consent"), () => start(withdrawConsent)))];
}

export async function showAccount(first: Account, key: Key) {
    for (let next: Account | undefined = first; next;) {
        const account: Account = next;
        const task = await question<AccountTask | Back>("account", (start) => [
            pageHead(accountTitle(account), dayText(account.day), back(start)),
            decisionColumns(witnessColumn(account, start), reviewColumn(account, start))]);
        if (task === BACK)
            return;
        await task(account, key);
        moment();
        const list = await run("testimonies", {}, key);
        // After a failure, the list's own screen explains it.
        next = list.told?.find((one) => one.full_id === account.full_id);
    }
}
