// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows a suggested passphrase, and questions a typed one that differs from it. A hidden field
// takes the wrong keyboard layout twice without a sign. The trustee's page uses these parts too.

import { make } from "../../common/dom";
import { _, asciiDigits, digits, prefersNumbers } from "../../common/language";
import { actions, button } from "./controls";
import { heading, small, warning, wrong } from "./parts";
import { draw } from "./screen";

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

    /** Returns the form that was typed, with ASCII digits, or nothing for any other text. */
    match(text: string) {
        return [this.words, this.numbers].find((form) => form === asciiDigits(text).trim());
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

    /** The screen for a text that does not match. It answers whether to use that text. */
    questionView(text: string, done: (useTyped: boolean) => void) {
        return [heading(_("This is not the suggested passphrase")),
            warning(_("If you copied it from your paper, check the keyboard's language, Caps Lock and the spaces.")),
            make("div", {}, small(_("Suggested:")), this.view()),
            make("div", {}, small(_("You typed:")), make("p paper passphrase",
                { id: "typed", dir: /\p{L}/u.test(text) ? "auto" : this.direction }, text)),
            make("p", {}, _("To use your own passphrase, write it down exactly as you typed it.")),
            actions(button("again", _("Type it again"), () => done(false), "main"),
                button("use-typed", _("Use my own passphrase"), () => done(true)))];
    }
}

export function wrongPassphrase() {
    return wrong(_("That passphrase is wrong. Check the keyboard's language and Caps Lock: “Show” lets you see what you type."));
}
