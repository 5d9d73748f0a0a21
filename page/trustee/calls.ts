// SPDX-License-Identifier: GPL-3.0-or-later
//
// The functions of this page's C code, with the result of each. The C creates and validates all
// data. Every value is a string, and a flag is an empty string that is either present or absent.

import { part } from "../common/basics";
import { ask } from "../common/wasm";
import { pause, within } from "../ui/core/screen";
import { Problem } from "./problems";
import { ignoreEarlierClicks } from "./screens";

/** Only a saved mail or a clip can be longer, and a clip is read in slices. */
const FILE_MAX = 1 << 21, MAIL_MAX = 32 << 20;

/** Six words and their numbers, each separated by spaces. */
export interface Code { words: string, numbers: string }

export type FileKind = "key" | "encrypted" |
    "invitation" | "known-invitation" | "request" | "motion" | "text" | "clip";

export interface RequestDetails extends Code {
    reason: string;
    /** Seconds since 1970, or "0" for never. */
    expires: string;
    /** The administrator made the request. */
    maker?: "";
    locker?: string;
    /** The locker was added after the setup. */
    later?: "";
    /** The ID of a statement. The remaining fields describe that statement. */
    statement?: string;
    written?: string;
    author?: string;
    "author-words"?: string;
    "author-numbers"?: string;
    "by-maker"?: "";
}

export interface TextToSign {
    kind: "letter" | "list" | "release" | "withdrawal" | "objection";
    text: string;
    /** The fingerprint. */
    digits: string;
    film?: string;
    cut?: string;
    files?: string;
    "not-before"?: string;
}

/** Only a motion for new trustees has `need` and `count`. People are numbered from 1. */
interface Motion {
    need?: string;
    count?: string;
    [field: `${"who" | "words" | "numbers"}-${number}`]: string;
}

interface Results {
    page_classify_file: { kind: FileKind };
    page_create_identity: unknown;
    page_make_contact: Code & { card: string };
    page_suggest_passphrase: Code;
    page_lock: { key: string };
    page_unlock: { name: string, trustee?: "" };
    page_show_recovery_phrase: { paper: string };
    page_recover: unknown;
    page_read_invitation: Code & { name: string, need: string, count: string, "key-file"?: "" };
    page_accept: { text: string, key: string };
    page_read_request: RequestDetails;
    page_answer_request: { text: string };
    page_read_motion: Motion;
    page_read_text_request: TextToSign;
    page_check_signers: unknown;
    page_list_letter: unknown;
    page_list_letter_signed: unknown;
    page_sign: { signature: string, number: string };
}

export function readBytes(blob: Blob) {
    return within(blob.arrayBuffer().catch(() => null)).then((bytes) => {
        if (bytes === null)
            throw new Problem("unreadable");
        return new Uint8Array(bytes);
    });
}

export async function readBeginning(file: Blob) {
    const bytes = await readBytes(file.slice(0, FILE_MAX));
    const isLongMail = file.size > FILE_MAX &&
        /^content-type:/im.test(new TextDecoder().decode(bytes));
    return isLongMail ? readBytes(file.slice(0, MAIL_MAX)) : bytes;
}

/** Throws the Problem that the C reports. Never returns if the user has left the task. */
export async function call<Name extends keyof Results>(name: Name,
    ...inputs: (string | Uint8Array)[]) {
    part("busy").hidden = false;
    await within(pause(50)); // The notice must be drawn before the C blocks the page.
    try {
        const result = Object.fromEntries(ask(name, new Map(inputs.map((input, slot) =>
            [slot, typeof input === "string" ? new TextEncoder().encode(input) : input]))));
        if (result.wrong)
            throw new Problem(result.wrong, Number(result.place));
        return result as Results[Name];
    } finally {
        part("busy").hidden = true;
        ignoreEarlierClicks();
    }
}
