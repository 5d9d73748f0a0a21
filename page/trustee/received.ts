// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opens whatever file was received. The C code (received.c) recognises it, and its kind selects the
// task. Pasted text arrives as a file without a name.

import { _ } from "../common/language";
import { call, type FileKind, readBeginning } from "./calls";
import { openClip } from "./clip";
import { acceptInvitation, wantsOnlyRequests } from "./invitation";
import { openKeyFile } from "./key_file";
import { showMotion } from "./motion";
import { Problem } from "./problems";
import { answerRequests, isAnswerable, readRequests } from "./requests";
import { fileBox } from "./screens";
import { session } from "./session";
import { signText } from "./sign";

function describe(kind: FileKind) {
    if (kind === "request")
        return _("This is a request to the trustees.");
    if (kind === "motion")
        return _("This is a motion for the trustees.");
    return kind === "text" ? _("This is a text. Continue only if you were asked to sign it.")
        : _("Anyone who has your contact file can encrypt a file for you. Open only files that you expect.");
}

async function openInvitation(kind: FileKind, bytes: Uint8Array) {
    const requests =
        kind !== "invitation" && session.key?.hasShare ? await readRequests(bytes) : [];
    // A mail with a valid request may quote an invitation that is cut off, or is somebody else's.
    const onlyRequests = kind === "encrypted" ? requests.some(isAnswerable)
        : requests.length > 0 && await wantsOnlyRequests();
    return onlyRequests ? answerRequests(requests) : acceptInvitation(bytes);
}

export async function openReceived(file: File) {
    if (file.name && file.size === 0) // A file on a disk that was removed has this size too.
        throw new Problem("unreadable");
    if (/[-_ ]\d+[-_ ]of[-_ ](?!1\b)\d+.*\.age$/.test(file.name))
        throw new Problem("one-of-several");
    const bytes = await readBeginning(file);
    const { kind } = await call("page_classify_file", bytes);
    if (kind === "text" && !file.name)
        throw new Problem("pasted-text");
    const purpose = () => fileBox("mail", file.name || _("Pasted text"), describe(kind));
    const needsShare = ["request", "motion", "text"].includes(kind);
    const needsKey = kind === "key" || !session.key || (needsShare && !session.key.hasShare);
    if (needsKey)
        await openKeyFile(kind === "key" ? { chosen: file } : { needsShare, purpose });
    const exactKind = needsKey ? (await call("page_classify_file", bytes)).kind : kind;
    switch (exactKind) {
    case "key": return;
    case "clip": return openClip(file);
    case "request": return answerRequests(await readRequests(bytes));
    case "motion": return showMotion(bytes);
    case "text": return signText(file.name, bytes, purpose);
    default: return openInvitation(exactKind, bytes);
    }
}
