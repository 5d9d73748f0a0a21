// SPDX-License-Identifier: GPL-3.0-or-later
//
// Signs a letter in the user's own name, or asks the trustees to sign it for the film-makers.

import { _ } from "../../common/language";
import { host } from "../core/host";
import { big, heading, soft, warning } from "../core/parts";
import { nameOf } from "../core/paths";
import { BACK } from "../core/screen";
import { say } from "../core/text";
import { tell } from "../people/parts";
import { type Team } from "../people/team_state";
import { type SignedText } from "./answers";
import { runJob } from "./runs";
import {
    collectSignatures, explainStop, finalRequestWarning, isSigned, isWaiting,
} from "./signatures";
import { askText, confirmText } from "./texts";

type LetterJob = "letter" | "own-letter";

/** The same text always gets the same name, and so finds the signatures that it has. */
function fileNameOf(job: LetterJob, letter: SignedText) {
    return `${job}-${parseInt(letter.sha256.slice(0, 5), 16)}.txt`;
}

export function letterTitle(job: LetterJob) {
    return job === "letter" ? _("Letter from the film-makers") : _("Letter in your own name");
}

function confirmLetter(job: LetterJob, letter: SignedText) {
    return confirmText("letter-confirm", letter.content, () => ({
        title: _("Exactly this will be signed"),
        effect: job === "letter" ? finalRequestWarning()
            : warning(_("A signature cannot be revoked. The text must be right today and in ten years.")),
        yes: job === "letter" ? _("Ask the trustees to sign") : _("Yes, sign it"),
    }));
}

function showSigned(job: LetterJob, place: string, name: string) {
    return tell("letter-signed", () => [heading(_("The letter is signed, and ready to send")),
        big(say(_("In the folder %1$s, attach every file whose name begins with %2$s. Do not edit them."),
            nameOf(place), name.replace(".txt", ""))),
        big(job === "letter" ? _("Recipients check it with the film's signers file, which they need in advance.")
            : _("Recipients check it with your own signers file, which they need in advance."))]);
}

/** @returns false if the user should get her text back */
async function signText(job: LetterJob, team: Team, text: string) {
    const { key } = team, tried = await runJob(`try-${job}`, {}, key, text);
    if (tried.exit !== 0 && !isWaiting(tried)) {
        await explainStop(tried);
        return false;
    }
    if (!tried.requested && !await confirmLetter(job, tried))
        return false;
    const place = await host.publish.choosePlace(() => [
        heading(_("Choose the folder for the letter and its signatures")),
        warning(_("The letter is saved there without encryption."))]);
    if (place === BACK)
        return false;
    const name = fileNameOf(job, tried), made = await runJob(job, { place, name }, key, text);
    const finish = () => showSigned(job, place, name);
    const collect = (upload?: Blob) =>
        runJob(upload ? "letter-signature" : "collect-letter", { place, name, upload }, key);
    if (isSigned(made) || isWaiting(made))
        await collectSignatures(team, { file: name, folder: place, collect, finish }, made);
    else
        await (made.exit === 0 ? finish() : explainStop(made));
    return made.exit === 0 || isWaiting(made);
}

export async function signLetter(job: LetterJob, team: Team) {
    for (let draft = ""; ;) {
        const text = await askText("letter", () => [heading(letterTitle(job)), job === "letter" &&
            soft(_("To collect the signatures of an earlier letter, use its saved text."))], draft);
        if (text === BACK || await signText(job, team, text))
            return;
        draft = text;
    }
}
