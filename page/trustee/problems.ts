// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentence for each error code of safelight.html: what is wrong, and what to do.

import { archiveAdvice, richTextAdvice } from "../common/containers";
import { _ } from "../common/language";
import { notSuggested } from "../ui/core/passphrase_parts";
import { say } from "../ui/core/text";
import { compareReceivedApp } from "../ui/people/app_comparison";

export class Problem extends Error {
    /** @param position of the wrong word in a recovery phrase */
    constructor(readonly code: string, readonly position = 0) {
        super(code);
    }
}

export function asProblem(error: unknown) {
    return error instanceof Problem ? error : new Problem("failed");
}

const SENTENCES: Record<string, () => string> = {
    "name": () => _("This name is not valid. Use letters and spaces, about twenty at most."),
    "differ": () => _("The two passphrases are different. Type both again."),
    "not-suggested": notSuggested,
    "memory": () => _("This device has too little memory free. Close other programs, or use a computer."),
    "no-key": () => _("Choose your key file first."),
    "not-key": () => _("This is not your key file. Choose the one that this page saved for you."),
    "key-cut": () => _("This key file is damaged or incomplete. Use your other copy, or the 24 numbers on paper."),
    "no-passphrase": () => _("Type your passphrase, too."),
    "passphrase": () => _("This passphrase does not open the key file. Is the keyboard in the right language? Are there capital letters? Type it again."),
    "nothing": () => _("There is nothing yet. Paste the text, or choose its file."),
    "cut": () => _("Part of the text is missing. Copy all of it, from the line with BEGIN to the line with END."),
    "changed": () => _("The text was changed on its way. Ask them to send it again, as an attached file."),
    "rich-text": richTextAdvice,
    "archive": archiveAdvice,
    "attached": () => _("This mail has an encrypted attachment. Save the attachment as a file, and open that file."),
    "for-another": () => _("This invitation is for another key. If you opened the right key file, call the administrator now and say so: somebody may have replaced your contact file."),
    "not-trustee": () => _("This invitation is for somebody in the crew, not for a trustee. It needs a computer with Safelight. Ask the administrator which role you should have."),
    "bad-invitation": () => _("Stop. This invitation is not valid, so nothing was accepted. Call the administrator and say so."),
    "newer-version": () => _("This needs a newer version of Safelight."),
    "bad-share": () => _("Stop. Your share of the key is not valid. Nothing was accepted. Call the other trustees and tell them."),
    "not-accepted": () => _("This key file does not belong to a film. Choose the one that you saved when you accepted your invitation, or accept the invitation first."),
    "is-card": () => _("This is a person's contact file, not a request."),
    "is-answer": () => _("This is somebody's answer, not a request."),
    "bad-order": () => _("Stop. This motion was changed, or is not valid. Tell the other trustees."),
    "not-yours-to-order": () => _("This motion is not for you. The current trustees decide it."),
    "other-film": () => _("This is for a different film than your key file. Open the key file for that film."),
    "other-locker": () => _("Your key file does not know this footage or statement, so the request needs its second part: BEGIN SAFELIGHT LOCKER. Paste the whole message, or ask for it again."),
    "bad-request": () => _("Stop. This request is not valid. Do not answer it, and tell the other trustees."),
    "expired": () => _("This request has expired. The person who asked can ask again."),
    "not-text": () => _("This text cannot be signed: it contains invisible characters, or is not a text that the film-makers can sign. Ask for it again, as a file."),
    "other-key": () => _("Stop. This letter collects names, but they would not be encrypted with a key made for this letter alone. Do not sign it, and tell the other trustees."),
    "bad-list": () => _("Stop. This list has too few names, or was changed. Do not sign it, and tell the other trustees."),
    "lookalike": () => _("Stop. This text imitates a list of names, a film release or another text with a fixed format, and is not in exactly that format. Do not sign it. Ask for the unchanged file."),
    "other-letter": () => _("The list does not belong to this letter. If this is the right letter, do not sign the list, and tell the other trustees."),
    "letter-unsigned": () => _("These files do not show that you, or enough of the other trustees, signed the letter. Choose all its signature files (.sig) at once."),
    "is-voice": () => _("This is a signers file (VOICE.txt). This page cannot check the other trustees' keys in it. Sign it with the Safelight program."),
    "not-voice": () => _("This is not the signers file (VOICE.txt), or it was changed. Use the copy that you saved."),
    "other-voice": () => _("This signers file (VOICE.txt) belongs to another film, or to one person. Use the signers file of this film."),
    "no-line": () => _("Your key is not in this signers file (VOICE.txt), so your signature would not count. Ask the administrator."),
    "wrong-line": () => _("Stop. Your line in this signers file (VOICE.txt) has a key that is not yours. Sign nothing, and tell the other trustees."),
    "no-days": () => _("Type a number of days in each of the two fields."),
    "too-early": () => _("It is too early to sign. Come back when the author of the text has been out of contact for long enough."),
    "not-clip": () => _("This is not an encrypted clip. Choose the file that they sent you, unchanged."),
    "no-clip": () => _("This file is for the Safelight app, so this page leaves it encrypted. Ask the sender for the app.") +
        " " + compareReceivedApp(),
    "one-of-several": () => _("This file is one of several pieces. Open them in the Safelight app, with the same key file. Ask the sender for the app.") +
        " " + compareReceivedApp(),
    "clip-locked": () => _("This file has a passphrase of its own. Is it your key file? Choose the clip that they sent you."),
    "clip-for-another": () => _("This clip is for somebody else: your key cannot decrypt it. Ask for one that is encrypted for your contact file."),
    "clip-too-large": () => _("This file is too large for this page. Open it in the Safelight app, with the same key file. Ask the sender for the app."),
    "clip-changed": () => _("This file was cut off or changed on its way, so none of it is shown. Ask them to send it again."),
    "unreadable": () => _("The file cannot be read. Is its disk or USB stick still connected? Choose it again."),
    "folder": () => _("This is a folder. Save it, then double-click the saved file to unpack it. If it contains a file index.html, read that first."),
    "not-shown": () => _("This clip cannot be shown here. Save it."),
    "only-heard": () => _("Only the sound of this clip can be played here. Save it."),
    "few-numbers": () => _("There must be 24 numbers, each from 1 to 2048."),
    "wrong-number": () => _("Number %s is not valid: it must be from 1 to 2048, or a word from the word list. Check your paper again."),
    "wrong-numbers": () => _("One of the numbers is wrong, or two are swapped. Check your paper again."),
    "phrase-columns": () => _("Either one number is wrong, or the order is: did you mix up rows and columns? Check your paper again."),
    "phrase-reversed": () => _("Either one number is wrong, or the order is: did you mix up right and left? Check your paper again."),
    "not-same": () => _("These numbers do not match. Compare your paper with the 24 numbers again."),
    "failed": () => _("This page has failed. Close it, open it again, and try once more."),
    "damaged-request": () => _("This request was cut off or changed on its way."),
    "foreign-request": () => _("This request is for a different film."),
    "unknown": () => _("This page cannot open this kind of file. Choose the file that they sent you, unchanged."),
    "pasted-text": () => _("This text contains no invitation, request or motion. Paste the whole message. To sign a text, choose its file."),
};

export function problemText({ code, position }: Problem) {
    return say((SENTENCES[code] ?? SENTENCES.failed)(), position);
}
