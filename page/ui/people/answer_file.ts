// SPDX-License-Identifier: GPL-3.0-or-later
//
// A trustee answers the requests that came in files, and saves one file to send back.

import { numberedName } from "../../common/hand_on";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { type JobFields, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, row, tile, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { phoneAdviceAbout } from "../core/terms";
import { say } from "../core/text";
import {
    approvalForm, codesDiffer, groundsOf, type RequestDecision, requestScreen,
} from "./answer";
import { type LockerRequest, type Preview } from "./answers";
import {
    explainFailure, journalNotes, productionsOf, runForFile, sendFile, tell,
    type WithFile,
} from "./parts";
import { adviceBeforeCall, askAboutDoubts, doubtsOf } from "./vouch";

/** @returns the dry run, with the `key` of the request's production */
async function tryRequest(fields: JobFields, keys: Key[]): Promise<Preview & { key: Key }> {
    const failures = [];
    moment();
    for (const key of keys) {
        const tried = await run("try-approve-file", fields, key);
        if (tried.exit === 0)
            return { ...tried, key };
        failures.push({ ...tried, key });
    }
    return failures.find((one) => one.error_kind !== "not-for-me") || failures[0];
}

async function askAboutRequest(request: LockerRequest, tried: Preview, key: Key) {
    const line = { ...request, answered: request.said_yes }; // A refusal can be saved again.
    const call = () => row(tile("phone"),
        _("Speak to the sender, on a number that you already have. They must read you:"),
        line.who ? phoneAdviceAbout(line.who)
            : _("Ask who made this request, and whether their key is still safe."));
    const decision = await question<RequestDecision | Back>("request-file", (done) =>
        requestScreen(request, [productionsOf(key)[0].id !== key.id && warning(say(
            _("This request is for %s, not for the film that you joined last."), key.name)),
        journalNotes(tried)], [approvalForm(line, [adviceBeforeCall(tried), call()], done),
            button("later", _("Not now"), () => done(BACK), "link")]));
    return decision === "differ" ? codesDiffer(line) : decision;
}

/** @returns the answer, if one was given */
async function answerOneRequest(fields: JobFields, keys: Key[]): Promise<Blob[]> {
    const tried = await tryRequest(fields, keys), { key } = tried;
    let result: WithFile<Preview> = tried;
    while (result.would_approve) {
        const shown = groundsOf(result);
        const decision: "approve" | "refuse" | Back =
            await askAboutRequest(result.would_approve, result, key);
        if (decision === BACK || (decision === "approve" && !await askAboutDoubts(result)))
            return [];
        const job: "refuse-file" | "approve-file" | "approve-known-file" =
            decision === "refuse" ? "refuse-file"
                : doubtsOf(result).length > 0 ? "approve-file" : "approve-known-file";
        result = await tryRequest(fields, [key]); // A key may be revoked during the call.
        if (groundsOf(result) === shown)
            result = await runForFile(job, fields, key);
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
export async function answerRequestFiles(files: Blob[], keys: Key[], acceptance?: Blob) {
    const texts = acceptance ? [acceptance] : [];
    for (const upload of files) {
        moment();
        const content = await run("identify", { upload });
        if (content.exit !== 0)
            await explainFailure(() => _("No answer was given"), content);
        const requests = (content.found || []).filter((one) =>
            one.kind === "request").map((one) => one.name);
        for (const id of new Set(requests))
            texts.push(...await answerOneRequest({ upload, id }, keys));
    }
    if (texts.length === 0)
        return false;
    const name = numberedName(acceptance ? "acceptance" : "answer");
    const saved = await sendFile("answers-made", new Blob(texts), name, () => [
        heading(_("Send this file back")),
        big(_("It contains your reply. Send it to the person who wrote to you."))]);
    if (!saved)
        await tell("answers-unsaved", () => [heading(_("Your reply was not saved")),
            big(_("To reply later, drop the same file on this page again."))]);
    return saved;
}
