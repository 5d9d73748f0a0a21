// SPDX-License-Identifier: GPL-3.0-or-later
//
// The field for a recovery phrase. After a refusal it keeps its text, and marks the wrong word.

import { make } from "../../common/dom";
import { _, asciiDigits } from "../../common/language";
import { field, typed } from "./controls";
import { named } from "./text";

const PHRASE_WORDS = 24;

/** The word at a position from 1 to 24. The positions may have been typed too (WORDS-5). */
function findWord(text: string, position: number) {
    const tokens = [...text.matchAll(/[\p{L}\p{N}?؟][\p{L}\p{N}\p{M}\p{Cf}?؟]*/gu)];
    const valueAt = (i: number) => Number(asciiDigits(tokens[i]?.[0] ?? ""));
    const step = Math.max(1, Math.round(tokens.length / PHRASE_WORDS));
    if (step === 1)
        return tokens[position - 1];
    return tokens.find((token, i) => i % step === 1 && valueAt(i - 1) === position);
}

export class PhraseField {
    private text = "";
    private wrongWord?: string;

    constructor(private readonly id: string) {}

    /** Returns the text, and keeps it for the next time that the field appears. */
    read() {
        this.wrongWord = undefined;
        this.text = typed(this.id);
        return this.text;
    }

    /** Selects the word, so that typing replaces it. Call draw() afterwards. */
    mark(position?: number) {
        const input = document.querySelector<HTMLTextAreaElement>("textarea#" + this.id);
        if (!input) // The user has left the screen meanwhile.
            return;
        const word = position ? findWord(input.value, position) : undefined;
        this.wrongWord = word?.[0];
        if (word?.index !== undefined)
            input.setSelectionRange(word.index, word.index + word[0].length);
        input.focus();
    }

    view(label: string) {
        const labelled = field(this.id, label, { rows: 4, dir: "ltr", autocapitalize: "none",
            maxlength: 1500, "aria-invalid": this.wrongWord !== undefined && "true" });
        (labelled.lastChild as HTMLTextAreaElement).value = this.text;
        return make("div", { id: this.id + "-field" }, labelled,
            this.wrongWord && make("p wrong-word", {}, _("You typed:"), " ",
                make("mark", {}, named(this.wrongWord))));
    }
}
