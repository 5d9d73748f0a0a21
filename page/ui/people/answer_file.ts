// SPDX-License-Identifier: GPL-3.0-or-later
//
// A trustee answers the requests that came in files, and saves one file to send back.

import { _ } from "../../common/language";
import { button, form, submit } from "../core/controls";
import { run } from "../core/jobs";
import { big, heading, sixNumbers, warning } from "../core/parts";
import { moment, question } from "../core/screen";
import { say } from "../core/text";
import { type Told } from "../core/told";
import { groundsOf, refusal, requestView } from "./answer";
import {
    codeCheck, dropAwayWarnings, explainFailure, ownFileName, productionsOf, runForFile, sendFile,
    tell,
} from "./parts";

/** @returns the dry run, with the `key` of the request's production */
async function tryRequest(fields: Told, keys: Told[]): Promise<Told> {
    const failures = [];
    moment();
    for (const key of keys) {
        const tried = await run("try-approve-file", fields, key);
        await dropAwayWarnings(true);
        if (tried.exit === 0)
            return { ...tried, key };
        failures.push(tried);
    }
    return failures.find((one) => one.error_kind !== "not-for-me") || failures[0];
}

/** @returns the job; empty: no answer now */
function askAboutRequest({ would_approve: line, key }: Told): Promise<string> {
    return question("request-file", (done) => [requestView(line),
        productionsOf(key)[0].id !== key.id && warning(say(
            _("This request is for %s, not for the production that you joined last."), key.name)),
        !line.revoked && form("approve", () => done("approve-file"),
            big(_("Speak to the sender, on a number that you already have. They must read you:")),
            sixNumbers(line),
            !line.who && big(_("Ask who made this request, and whether their key is still safe.")),
            codeCheck("called"),
            warning(_("A yes cannot be revoked. Say yes only if you would decide so alone.")),
            submit(_("Yes, approve"))),
        refusal({ answered: line.said_yes }, () => done("refuse-file")),
        button("later", _("Not now"), () => done(""), "link")]);
}

/** @returns the answer, if one was given */
async function answerOneRequest(fields: Told, keys: Told[]): Promise<Blob[]> {
    let result = await tryRequest(fields, keys);
    while (result.would_approve) {
        const shown = result, job = await askAboutRequest(shown);
        if (!job)
            return [];
        result = await tryRequest(fields, [shown.key]); // a key may be revoked during the call
        if (groundsOf(result) === groundsOf(shown))
            result = await runForFile(job, fields, shown.key);
    }
    if (!result.blob)
        await explainFailure(() => _("No answer was given"), result);
    return result.blob ? [result.blob] : [];
}

/**
 * @param keys of the productions that the requests may belong to
 * @param acceptance of an invitation; it goes back in the same file
 * @returns whether a file was saved
 */
export async function answerRequestFiles(files: Blob[], keys: Told[], acceptance?: Blob): Promise<boolean> {
    const texts = acceptance ? [acceptance] : [];
    for (const upload of files) {
        moment();
        const content = await run("identify", { upload });
        if (content.exit !== 0)
            await explainFailure(() => _("No answer was given"), content);
        const requests = (content.found || []).filter((one: Told) =>
            one.kind === "request").map((one: Told) => one.name);
        for (const id of new Set(requests))
            texts.push(...await answerOneRequest({ upload, id }, keys));
    }
    if (texts.length === 0)
        return false;
    const name = await ownFileName(keys[0], acceptance ? "acceptance" : "answer");
    const saved = await sendFile("answers-made", new Blob(texts), name, () => [
        heading(_("Send this file back")),
        big(_("It contains your reply. Send it to the person who wrote to you."))]);
    if (!saved)
        await tell("answers-unsaved", () => [heading(_("Your reply was not saved")),
            big(_("To reply later, drop the same file on this page again."))]);
    return saved;
}
