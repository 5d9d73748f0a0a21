// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the requests to unlock a locker or a statement, and saves the trustee's answers.

import { type Content, make } from "../common/dom";
import { numberedName } from "../common/hand_on";
import { _, date, day } from "../common/language";
import { unknownRequesterTitle, withoutClaimedName } from "../ui/core/claimed_name";
import { actions, button } from "../ui/core/controls";
import { row, small, tile, warning } from "../ui/core/parts";
import { accessTo, entrustedKeyWarning, isEntrustedKey, phoneAdvice } from "../ui/core/terms";
import { named, say } from "../ui/core/text";
import { call, type RequestDetails } from "./calls";
import { asProblem, Problem } from "./problems";
import {
    codeGrid, decide, facts, notice, Output, paragraph, problemLine, step, title,
} from "./screens";

const REQUESTS_MAX = 64; // SL_ARMOR_TEXTS_MAX

/** Replaces the errors that ask for another file, where the rest of the file is usable. */
const SKIP_REASONS = new Map([["cut", "damaged-request"], ["other-film", "foreign-request"]]);

interface UnlockRequest {
    details: RequestDetails | Problem;
    /** Makes this the request that the C answers. */
    select: () => Promise<RequestDetails>;
}

export function isAnswerable(request: UnlockRequest) {
    return !(request.details instanceof Problem);
}

/** Every request in a file, valid or not. A request that a mail repeats counts once. */
export async function readRequests(file: Uint8Array) {
    const now = String(Math.floor(Date.now() / 1000));
    const requests = new Map<string | number, UnlockRequest>();
    for (let index = 0; index < REQUESTS_MAX; index++) {
        const select = () => call("page_read_request", file, now, String(index));
        const details = await select().catch(asProblem);
        if (details instanceof Problem && details.code === "not-request")
            break;
        requests.set(details instanceof Problem ? index : details.words, { details, select });
    }
    return [...requests.values()];
}

function headline(request: RequestDetails) {
    const access = accessTo(request.statement ? undefined : request.locker ?? "");
    return request.maker === undefined ? unknownRequesterTitle(request.reason, access)
        : say(_("The film's administrator asks to %s"), access);
}

function reason(request: RequestDetails) {
    return make("blockquote", { tabindex: 0 }, make("bdi", {}, withoutClaimedName(request.reason)));
}

/** Shows what the author of a statement signed. The person who asks chose only the reason. */
function statementView(request: RequestDetails) {
    const author = request["by-maker"] !== undefined ? _("The film's administrator")
        : request.author && named(request.author);
    const written = new Date(Number(request.written) * 1000);
    const isDated = written.getTime() > 0 && written.getUTCFullYear() <= 9999;
    const { "author-words": words, "author-numbers": numbers } = request;
    return make("div decision", {},
        title("paper", headline(request), _("What the author of the testimony signed")),
        facts([_("Author"), author || _("Not known")],
            [_("Written on"), isDated ? day(written.toISOString().slice(0, 10)) : _("Not known")]),
        !author && warning(_("This page cannot check the author's name. Do not rely on the person who asks: call a trustee who has the Safelight program.")),
        words && numbers && [small(_("The verification code of the author's key:")),
            codeGrid("author-code", { words, numbers })],
        small(_("This page cannot check whether the author is in the team, has the same name as somebody else, or was revoked. A trustee who has the Safelight program can check this statement:"),
            " ", named("text-" + request.statement)),
        warning(_("The reason below is only the claim of the person who asks. If it names a different author than the one shown above, say no.")),
        reason(request));
}

function decideRequest(request: RequestDetails, position: () => Content, onCall: boolean) {
    const expires = Number(request.expires) * 1000;
    return decide("ask", ({ tick, buttons, done }) => [
        title("key", headline(request), position()),
        // A letter with a request hidden in it looks just like a mail that contains a request.
        !onCall &&
            small(make("b", {}, _("Were you asked to sign a text? Stop, and warn the others."))),
        make("div", {}, reason(request), make("small", { id: "expires" }, _("The request expires"),
            ": ", expires === 0 ? _("Never") : date(new Date(expires)))),
        request.later !== undefined && small(_("This part of the film was added after the setup. This page cannot check who added it.")),
        onCall ? row(tile("phone"), _("Stay on the call, and listen to this code"),
            _("Ask the administrator who made this request. You may also call that person."))
            : row(tile("phone"), _("Call the sender, and listen to the code"),
                [_("Use a number that you already have."), " ",
                    request.maker !== undefined && phoneAdvice()]),
        codeGrid("code", request), tick(_("I called. All six numbers are the same.")),
        warning(request.statement
            ? _("Your approval unlocks only this statement (one testimony), and cannot be revoked. Approve only if its author would want that now.")
            : _("A yes cannot be revoked. Say yes only if you would decide so alone.")),
        small(_("You do not have to answer. Not answering unlocks nothing."), " ",
            button("later", _("Decide later"), () => done("later"), "link")),
        buttons(_("Approve"), _("Refuse"))]);
}

/** ARREST-8: the page knows no key but the first administrator's. */
function vouchForRequester() {
    return step<boolean>("vouch", (done) => [
        title("phone", _("Do you know who made this request?")),
        warning(_("This page cannot check whose key made this request, or whether it was revoked.")),
        paragraph(_("Ask who made this request, and whether their key is still safe.")),
        actions(button("unsure", _("No, or not sure"), () => done(false), "main"),
            button("vouch", _("Yes, I am sure"), () => done(true)))]);
}

/** @param onCall the trustee is speaking with the administrator */
export function warnOfDifferentCodes(onCall = false) {
    return notice("differ", () => [title("alert", _("The codes differ")),
        warning(onCall
            ? _("Somebody may have replaced the file. Tell the administrator now, and ask for a new file.")
            : _("Somebody may have replaced the file. Warn the other trustees, and ask for a new file.")),
        paragraph(_("You have not agreed to it. Keep your key file."))]);
}

/**
 * Shows each request in turn, and returns the answers to those that were decided.
 * @param onCall the trustee is speaking with the administrator
 */
export async function decideEach(requests: UnlockRequest[], onCall: boolean) {
    const answers: { approved: boolean, text: string }[] = [];
    let postponed = false;
    for (const [index, { details, select }] of requests.entries()) {
        const position = () =>
            requests.length > 1 && say(_("Request %1$s of %2$s"), index + 1, requests.length);
        try {
            if (details instanceof Problem)
                throw details;
            if (details.statement)
                await notice("statement", () => statementView(details));
            if (isEntrustedKey(details.locker))
                await notice("entrusted-key", () =>
                    [title("key", headline(details), position()), warning(entrustedKeyWarning())]);
            const decision = await decideRequest(details, position, onCall);
            if (decision === "later" ||
                (decision === "yes" && details.maker === undefined && !await vouchForRequester()))
                postponed = true;
            else if (decision === "differ")
                await warnOfDifferentCodes(onCall);
            else {
                await select();
                const approved = decision === "yes";
                const { text } = await call("page_answer_request", approved ? "yes" : "");
                answers.push({ approved, text });
            }
        } catch (error) {
            const { code } = asProblem(error);
            await notice("unanswerable", () => [
                title("alert", _("This request cannot be answered."), position()),
                problemLine(new Problem(SKIP_REASONS.get(code) ?? code)),
                paragraph(_("Tell the person who sent you the file. You can continue without this request."))]);
        }
    }
    return { answers, postponed };
}

export async function answerRequests(requests: UnlockRequest[]) {
    if (!requests.some(isAnswerable))
        throw requests[0].details;
    const { answers, postponed } = await decideEach(requests, false);
    const reminder = () => paragraph(_("When you have decided, open the same file here again."));
    if (answers.length > 0) {
        const file = new Output(numberedName("safelight-answer"),
            answers.map(({ text }) => text).join(""));
        await step("answered", () => [
            title("check", answers.length > 1 ? _("Your answers are ready")
                : answers[0].approved ? _("Your approval is ready") : _("Your refusal is ready")),
            paragraph(_("Send this back to the person who sent you the request. Only the person who asked can read your answer.")),
            file.view(), postponed && reminder()]);
    } else if (postponed)
        await notice("unanswered", () => [title("clock", _("Nothing was answered.")), reminder()]);
}
