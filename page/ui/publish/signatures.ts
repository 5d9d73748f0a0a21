// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows which trustees have signed a text, and collects the other signatures: from the keepers,
// from a trustee's reply file, or from a signature file.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { failedWith } from "../core/messages";
import { listPanel, pageHead, pill, row, soft, textCode, tile, warning } from "../core/parts";
import { nameOf } from "../core/paths";
import { type Back, BACK, moment, question } from "../core/screen";
import { sessionState } from "../core/session";
import { named, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { carryReplies, makeJournalFile } from "../people/mail";
import { explainFailure, failureBox, fileZone } from "../people/parts";
import { type Team } from "../people/team_state";
import { type SignedText } from "./answers";

export interface Collection {
    /** The text's file, and the path of its folder. */
    file: string;
    folder: string;
    collect(signature?: Blob): Promise<SignedText>;
    /** Says what to do with the signed text. */
    finish(text: SignedText, team: Team): unknown;
    note?(): Content;
}

/** By their paths. Only the trustees can read a request, so a lock ends this knowledge. */
const opened = sessionState(() =>
    new Map<string, { keyId: string, collection: Collection, text: SignedText }>());

export function openedTexts(team: Team) {
    return [...opened().values()].filter((one) => one.keyId === team.key.id);
}

export function forgetOpenedText(folder: string, file: string) {
    opened().delete(folder + "/" + file);
}

export function isSigned(text: SignedText) {
    return text.exit === 0 && text.signers >= text.need;
}

export function isWaiting(text: SignedText) {
    return text.trustees !== undefined && text.signers < text.need;
}

export function signatureCount(text: SignedText) {
    return say(_("Signatures so far: %1$s of the %2$s that are needed."), text.signers, text.need);
}

export function explainStop(answer: Parameters<typeof explainFailure>[1]) {
    return explainFailure(() => _("This step was not completed"), answer);
}

export function finalRequestWarning() {
    return warning(_("You cannot take this request back, and a signature can never be revoked."));
}

function trusteeRows({ trustees = [] }: SignedText) {
    return trustees.map(({ alias, said }) => row(tile("person"), named(alias), "",
        said === "yes" ? pill(_("has signed"), "check", "act")
            : said === "no" ? pill(_("has refused"), "x", "bad")
                : pill(_("has not signed yet"), "clock")));
}

type Next = "look" | "journal" | Blob[] | Back;

function waitingView(collection: Collection, text: SignedText, done: (next: Next) => void) {
    const willing = text.trustees?.filter((one) => one.said !== "no").length ?? 0;
    return [pageHead(_("Get the trustees' signatures"), signatureCount(text), back(done)),
        collection.note?.(),
        text.exit !== 0 && !failedWith(text, "waiting-for-trustees") && failureBox(text),
        willing < text.need && warning(_("Too many trustees have refused. Speak with them.")),
        make("div two decision", {}, make("section card first stack", {}, make("ol task-steps", {},
            make("li", {}, say(_("Send the file %1$s, from the folder %2$s, to the trustees who use the trustee's page. They also need the film's signers file."),
                collection.file, nameOf(collection.folder))),
            make("li", {}, _("Send a journal file to the trustees who use the app and have no keeper."),
                actions(button("make-journal", _("Make a journal file"), () => done("journal")))),
            make("li", {}, _("Call each trustee, and read out this code:"),
                textCode(text.sha256))),
        soft(_("To continue on another day, choose the same text or folder under Publish."))),
        make("div col", {}, fileZone("file", done, true, "main"),
            listPanel(_("Trustees"), button("look", _("Refresh"), () => done("look"), "link"),
                trusteeRows(text)))),
        warningNotes(text, "release-reveals-name", "release-reveals-location",
            "release-hidden-files")];
}

/** @returns the new state, or nothing after a failure */
async function collectOnce(team: Team, collection: Collection, upload?: Blob) {
    moment();
    const isReply = upload &&
        (await run("identify", { upload })).found?.some((one) => one.kind === "encrypted");
    if (upload && isReply)
        await carryReplies(team.key, [upload]);
    const text = await collection.collect(isReply ? undefined : upload);
    return isSigned(text) || isWaiting(text) ? text : explainStop(text);
}

/** @param text the answer of the job that asked, or that collected last */
export async function collectSignatures(team: Team, collection: Collection, text: SignedText) {
    if (!isSigned(text) && !isWaiting(text))
        return explainStop(text);
    for (;;) {
        opened().set(collection.folder + "/" + collection.file,
            { keyId: team.key.id, collection, text });
        if (isSigned(text))
            return collection.finish(text, team);
        const next = await question<Next>("signatures",
            (done) => waitingView(collection, text, done));
        if (next === BACK || await host.allowWriting() === BACK)
            return undefined;
        if (next === "journal")
            await makeJournalFile(team);
        else
            for (const file of next === "look" ? [undefined] : next)
                text = await collectOnce(team, collection, file) ?? text;
    }
}
