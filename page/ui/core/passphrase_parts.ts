// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows a generated passphrase, and recognises it when it is typed. The trustee's page uses these
// parts too.

import { make } from "../../common/dom";
import { _, asciiDigits, digits, prefersNumbers } from "../../common/language";
import { button } from "./controls";
import { wrong } from "./parts";
import { draw } from "./screen";

/** Leaves out what depends on the keyboard or the typist: digits' script, capitals and spaces. */
export function comparable(passphrase: string) {
    return asciiDigits(passphrase).normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase()
        .replace(/\s+/g, " ").trim();
}

/** Whether words of the word list appear as their numbers. It follows the language at first. */
export class WordsOrNumbers {
    private chosen?: boolean;

    get numbers() {
        return this.chosen ?? prefersNumbers();
    }

    button(kind = "") {
        const title = this.numbers ? _("Show words") : _("Show numbers instead of words");
        return button("numbers", title, () => {
            this.chosen = !this.numbers;
            draw();
        }, kind);
    }
}

/** Six words and their numbers. These are two different passphrases of the same strength. */
export class Suggestion {
    readonly shown = new WordsOrNumbers();

    constructor(private readonly words: string, private readonly numbers: string) {}

    /** Returns the form that was typed, as it was generated, or nothing for any other text. */
    match(text: string) {
        return [this.words, this.numbers].find((form) => form === comparable(text));
    }

    /** Numbers run in the reader's direction, which is how she will read her paper. */
    get direction() {
        return this.shown.numbers ? document.dir : "ltr";
    }

    view() {
        const { numbers } = this.shown;
        return make("p paper passphrase",
            { id: "suggested", lang: !numbers && "en", dir: this.direction },
            numbers ? this.numbers.split(" ").map(digits).join(" ") : this.words);
    }
}

export function notSuggested() {
    return _("Type the passphrase that is shown, with the spaces. Check the keyboard's language. You cannot choose your own: a thief could guess it.");
}

export function wrongPassphrase() {
    return wrong(_("That passphrase is wrong. Check the keyboard's language and Caps Lock: “Show” lets you see what you type."));
}
