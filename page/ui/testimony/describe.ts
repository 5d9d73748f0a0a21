// SPDX-License-Identifier: GPL-3.0-or-later
//
// Records when an incident happened, to whom, and its summary. Consent stays as it is.

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, back, field, form, submit, typed } from "../core/controls";
import { type Key } from "../core/keys";
import { heading, pageHead, soft } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, moment, question } from "../core/screen";
import { decisionColumns, failureBox, journalNotes, tell } from "../people/parts";
import { runJob } from "../publish/runs";
import { textPaper } from "../publish/texts";
import { type Account } from "./answers";
import { acts, optionList } from "./parts";

type Details = Pick<Account, "date" | "until" | "act" | "who" | "summary">;

function typedDetails(): Details {
    const line = (id: string) => typed(id).trim();
    return { date: line("date"), until: line("until"), act: typed("act"), who: line("who"),
        summary: line("summary-text") };
}

/** The dates are text fields, because a browser's date picker has no solar calendar. */
function detailFields({ date, until, act, who }: Details) {
    return [make("div two", {}, field("date", _("Date"), { value: date, dir: "ltr" }),
        field("until", _("Last day, if it took longer"), { value: until, dir: "ltr" })),
    soft(_("Type year, month and day, in the solar or the Western calendar:"), " ",
        make("bdi", { dir: "ltr" }, "1405-02-24, 2026-05-14")),
    make("div two", {},
        optionList("act", _("The most serious act"), [["", _("Not known")], ...acts()],
            { chosen: act }),
        field("who", _("An alias, never the real name"), { value: who, maxlength: 60 })),
    field("summary-text", _("A summary that identifies nobody"), { rows: 3, required: true })];
}

function askDetails(text: string, draft: Details, failed?: Answer) {
    const answer = question<Details | Back>("testimony-describe", (done) => [
        pageHead(_("Write the summary")),
        decisionColumns(text ? textPaper(text) : soft(_("This testimony has only files.")),
            form("describe", () => done(typedDetails()), failed && failureBox(failed),
                detailFields(draft), actions(submit(_("Save the summary")), back(done))))]);
    (part("summary-text") as HTMLTextAreaElement).value = draft.summary;
    return answer;
}

export async function describeAccount(account: Account, key: Key) {
    for (let draft: Details = account, failed: Answer | undefined; ;) {
        const details: Details | Back = await askDetails(account.text, draft, failed);
        if (details === BACK)
            return;
        const { date, until, act, who, summary } = details;
        moment();
        const answer: Answer = await runJob("describe-testimony", { id: account.full_id, act,
            date: bytesOf(date), until: bytesOf(until), alias: bytesOf(who) }, key, summary);
        if (answer.exit === 0) {
            if (journalNotes(answer))
                await tell("testimony-described",
                    () => [heading(_("The summary is saved")), journalNotes(answer)]);
            return;
        }
        [draft, failed] = [details, answer];
    }
}
