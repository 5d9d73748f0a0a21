// SPDX-License-Identifier: GPL-3.0-or-later
//
// The kinds of screen in safelight.html, and their common parts. A task is a function that awaits
// one screen after another.

import { replaceDocumentFolder } from "../common/containers";
import { type Content, make } from "../common/dom";
import { copy } from "../common/hand_on";
import { icon, type Icon } from "../common/icons";
import { _ } from "../common/language";
import { actions, button, field } from "../ui/core/controls";
import { folded, heading, row, sixNumbers, small, tile, wrong } from "../ui/core/parts";
import { draw, moment, question, reveal } from "../ui/core/screen";
import { named } from "../ui/core/text";
import { type Code } from "./calls";
import { asProblem, type Problem, problemText } from "./problems";
import { saveUnreported } from "./saving";

export let acceptsClicksSince = 0;

/** A second click on a slow button must not press the button that has taken its place. */
export function ignoreEarlierClicks() {
    acceptsClicksSince = performance.now();
}

/** Shows a screen until it calls `done`. */
export function step<T = void>(name: string, view: (done: (answer: T) => void) => Content) {
    moment(); // No field or tick may carry over from an earlier screen of the same name.
    const answer = question<T>(name, view);
    if (!document.activeElement?.matches(".field > *"))
        document.querySelector("h1")?.focus({ preventScroll: true });
    ignoreEarlierClicks();
    return answer;
}

export function problemLine(problem?: Problem) {
    return problem &&
        make("div", { id: "problem", "data-code": problem.code }, wrong(problemText(problem)));
}

/** Shows a screen until an action that it passes to `attempt` ends without a Problem. */
export function stepUntilValid<T>(name: string,
    view: (attempt: (action: () => T | Promise<T>) => void, problem: Content) => Content) {
    let problem: Problem | undefined, running = false;
    return step<T>(name, (done) => view((action) => {
        if (running)
            return;
        running = true;
        problem = undefined;
        draw();
        Promise.resolve().then(action).then(done, (error) => {
            running = false;
            problem = asProblem(error);
            reveal("#problem");
            draw();
        });
    }, problemLine(problem)));
}

export type Decision = "yes" | "no" | "differ" | "later";

/** A screen whose "yes" works only after its box is ticked. */
export function decide(name: string, view: (parts: {
    tick: (label: string) => Content,
    buttons: (yes: string, no: string) => Content,
    done: (decision: Decision) => void,
}) => Content) {
    let ticked = false;
    const onchange = (event: Event) => {
        ticked = (event.target as HTMLInputElement).checked;
        draw();
    };
    return step<Decision>(name, (done) => make("div decision", {}, view({
        done,
        tick: (label) => make("label check", {},
            make("input", { type: "checkbox", autocomplete: "off", onchange }), label),
        buttons: (yes, no) => actions(
            make("button main", { "data-does": "yes", disabled: !ticked,
                onclick: () => done("yes") }, yes),
            button("no", no, () => done("no")),
            button("differ", _("The codes differ"), () => done("differ"))),
    })));
}

export function title(sign: Icon, text: Content, subtitle?: Content) {
    return make("div row", {}, tile(sign, "act"),
        make("div grow", {}, heading(text), small(subtitle)));
}

export function paragraph(...text: Content[]) {
    return make("p", {}, text);
}

export function codeGrid(id: string, code: Code) {
    return make("div", { id }, sixNumbers({ words: code.words, words_numbers: code.numbers }));
}

/** Pairs of a label and a value. A pair without a value is left out. */
export function facts(...pairs: [string, Content][]) {
    return make("dl", {}, pairs.map(([label, value]) =>
        value && [make("dt", {}, label), make("dd", {}, value)]));
}

/** Files that are dropped on the page arrive here too. */
export function fileButton(label: Content, take: (files: File[]) => unknown, kind = "main",
    multiple = false) {
    const onchange = (event: Event) => {
        const input = event.target as HTMLInputElement, files = [...input.files ?? []];
        input.value = ""; // The same file may be chosen again.
        if (files.length > 0)
            take(files.map(replaceDocumentFolder));
    };
    return make("label button choose " + kind, {},
        make("input", { type: "file", autocomplete: "off", multiple, onchange }), label);
}

export function fileBox(sign: Icon, name: string, description?: Content) {
    return make("div box", {}, row(tile(sign), named(name), description));
}

export function pasteField(id: string, oninput?: () => void) {
    return field(id, _("Paste all of it here"), { rows: 3, dir: "ltr", oninput });
}

/** A text that leaves the page as a file or through the clipboard. */
export class Output {
    saved = false;
    copied = false;

    constructor(readonly name: string, readonly text: string) {}

    saveButton(label = _("Save as a file")) {
        return button("save", [icon(this.saved ? "check" : "save"), label], () => {
            saveUnreported(this.text, this.name, () => { this.saved = true; });
        }, this.saved || this.copied ? "" : "main");
    }

    asText(advice = _("Copy this text, and send it.")) {
        return folded(_("Copy it as text instead"),
            make("p", { id: "output-advice" }, advice),
            make("textarea", { id: "output", rows: 4, readonly: true, autocomplete: "off",
                dir: "ltr", "aria-labelledby": "output-advice" }, this.text),
            button("copy", this.copied ? _("Copied") : _("Copy"), () => {
                copy("output");
                this.copied = true;
                draw();
            }));
    }

    view() {
        return [fileBox("mail", this.name,
            this.saved && _("It is in your downloads folder. Attach it to a message.")),
        actions(this.saveButton()), this.asText()];
    }
}

/** A screen that only informs. */
export function notice(name: string, view: () => Content) {
    return step(name, (done) => [view(), actions(button("on", _("Continue"), done, "main"))]);
}
