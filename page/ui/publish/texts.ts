// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the user write a text or choose a saved one, and shows a text before a step that is final.

import { part } from "../../common/basics";
import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, field, fileButton, form, submit, typed } from "../core/controls";
import { folded, pageHead, wrong } from "../core/parts";
import { type Back, BACK, draw, question, type View, within } from "../core/screen";
import { codeCheck, decisionColumns } from "../people/parts";

const TEXT_BYTES = 49152; // TEXT-1

/** Word processors leave these in Persian text. They cannot be signed, or seen and deleted. */
const INVISIBLE = /[\u200b\u202a-\u202e\u2060-\u2069\ufeff]/g;

/** @returns nothing for a word processor's file, or an encoding that would have to be guessed */
async function readPlainText(file: Blob) {
    try {
        const bytes = new Uint8Array(await file.arrayBuffer());
        const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
        const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
        return /^({\\rtf|%PDF)|\0/.test(text) ? undefined : text;
    } catch {
        return undefined;
    }
}

function setText(text: string) {
    (part("text") as HTMLTextAreaElement).value = text;
}

/** @returns the text without its last newline */
export function askText(name: string, view: View, draft: string) {
    let problem: View = () => "";
    const complain = (why: View) => {
        problem = why;
        draw();
    };
    const load = async ([file]: File[]) => {
        const text = file.size <= 4 * TEXT_BYTES && await within(readPlainText(file));
        if (text)
            setText(text);
        (part("text-file") as HTMLInputElement).value = ""; // The same file may be chosen again.
        complain(() => !text && _("That is not a plain text file. Open it, copy the text, and paste it here."));
    };
    const check = (done: (text: string) => void) => {
        const text = typed("text").replace(INVISIBLE, "").replace(/\n$/, "");
        if (text.trim() === "")
            return complain(() => _("The file or text is empty."));
        return new TextEncoder().encode(text).length < TEXT_BYTES ? done(text)
            : complain(() => _("The text is too long. Shorten it."));
    };
    const answer = question<string | Back>(name, (done) => form("compose", () => check(done),
        view(), field("text", _("Your text"), { rows: 7 }), wrong(problem()),
        actions(submit(_("Continue")), fileButton("text-file", _("Use a saved text"), load),
            back(done))));
    setText(draft);
    return answer;
}

/** A field's value as one line of a release or a withdrawal (TEXT-7). */
export function typedLine(id: string) {
    return typed(id).replace(INVISIBLE, "").replace(/[\u200e\u200f\u061c]/g, "").trim();
}

export function textPaper(text: string) {
    return make("div paper signed", { id: "content" },
        text.replace(/\n$/, "").split("\n").map((line) => make("p", { dir: "auto" }, line)));
}

interface Decision {
    title: string;
    /** Above the text. */
    about?: Content;
    /** `about` says the same in a readable form, so the text is folded. */
    isSummarised?: boolean;
    effect: Content;
    yes: string;
}

/** Its screen is still shown when it returns, so that the caller can read more fields. */
export async function confirmText(name: string, text: string, view: () => Decision) {
    return await question<true | Back>(name, (done) => {
        const { title, about, isSummarised, effect, yes } = view(), paper = textPaper(text);
        return [pageHead(title), decisionColumns(
            [about, isSummarised ? folded(_("The exact text"), paper) : paper],
            form("confirm", () => done(true), effect,
                codeCheck("read", _("I have read all of it, and it is right.")),
                actions(submit(yes), back(done))))];
    }) !== BACK;
}
