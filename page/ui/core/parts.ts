// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts that screens are made of. page/style/parts.css gives them their look.

import { type Content, make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _, digits } from "../../common/language";
import { draw, stage } from "./screen";

export type Tone = "" | "good" | "act" | "now" | "warn" | "bad";

/**
 * The first heading of a screen is its title.
 * @param large for a verdict, or an instruction for the hands
 */
export function heading(text: Content, large = false) {
    const tag = stage.headings++ === 0 ? "h1" : "h2";
    return make(large ? tag + " order" : tag, { tabindex: -1 }, text);
}

/** Begins a screen of full width. A screen without it is drawn as one narrow panel. */
export function pageHead(title: Content, subtitle?: Content, ...tools: Content[]) {
    return make("div page-head", {}, make("div grow", {}, heading(title), small(subtitle)), tools);
}

export function big(...text: Content[]) {
    return make("p big", {}, text);
}

export function soft(...text: Content[]) {
    return make("p soft", {}, text);
}

export function small(...text: Content[]) {
    return make("small", {}, text);
}

/** A safety instruction. It must be in view without scrolling. */
export function warning(...text: Content[]) {
    return make("p warning", {}, icon("alert"), make("span", {}, text));
}

/** What was wrong with an answer, if anything. */
export function wrong(text: Content): Content {
    return Boolean(text) && make("p wrong", { role: "alert" }, icon("x"), make("span", {}, text));
}

/** An icon, a number or an initial, on a small background. */
export function tile(sign: Icon | { text: string }, tone: Tone = "") {
    return typeof sign === "string" ? make("span tile " + tone, {}, icon(sign))
        : make("span tile round " + tone, { "aria-hidden": "true" }, sign.text);
}

/** A state, as an icon and a word. */
export function pill(text: Content, sign?: Icon, tone: Tone = "") {
    return make("span pill " + tone, {}, sign && icon(sign), make("span", {}, text));
}

export function row(lead: Content, title: Content, subtitle?: Content, ...end: Content[]) {
    return make("div row", {}, lead, make("div grow", {}, make("b", {}, title), small(subtitle)),
        end);
}

/** A panel with a title, a tool beside the title, and rows. */
export function listPanel(title: Content, tool: Content, ...rows: Content[]) {
    return make("section card list", {}, make("div row", {}, make("h2 grow", {}, title), tool),
        rows);
}

export function progressBar(done: number, all: number) {
    return make("progress", { value: done, max: all || 1, "aria-hidden": "true" });
}

export function labelledBar(name: Content, bar: Content, text: Content) {
    return make("div progress-row", {}, make("div row", {}, make("b grow", {}, name), small(text)),
        bar);
}

export function progressRow(name: Content, done: number, all: number, text: Content) {
    return labelledBar(name, progressBar(done, all), text);
}

export function stepBar(names: string[], current: number) {
    return make("ol card step-bar", {}, names.map((name, i) =>
        make("li", { "aria-current": i === current && "step" },
            i < current ? tile("check", "act")
                : tile({ text: digits(i + 1) }, i === current ? "now" : ""),
            make(i > current ? "b soft" : "b", {}, name))));
}

/** Closed until the user opens it. */
export function folded(title: Content, ...content: Content[]) {
    return make("details", {}, make("summary", {}, title), content);
}

/**
 * A verification code. Its words appear only on request, for a caller who has no numbers: a random
 * word such as "bomb" is dangerous on a tapped telephone.
 */
export function sixNumbers(code: { words: string, words_numbers: string | number[] }) {
    const words = code.words.split(" "), showsWords = stage.unmasked.has(code.words);
    const numbers = String(code.words_numbers).match(/\d+/g) ?? [];
    const onclick = () => {
        if (!stage.unmasked.delete(code.words))
            stage.unmasked.add(code.words);
        draw();
    };
    return make("div code", {},
        numbers.map((number, i) => make("div", {}, make("b", {}, digits(number)), " ",
            make("small", { lang: "en", hidden: !showsWords }, words[i]))),
        make("button link", { type: "button", "data-does": "code-words", onclick,
            "aria-expanded": String(showsWords) }, _("As words")));
}

/**
 * The code of a text to sign: the first 128 bits of its SHA-256, as eight numbers. The hex digits
 * below them are what a terminal shows.
 */
export function textCode(sha256: string) {
    const groups = sha256.match(/[0-9a-f]{4}/g)?.slice(0, 8) ?? [];
    return make("div", {},
        make("div text-code", {}, groups.map((group) =>
            make("div", {}, make("b", {}, digits(parseInt(group, 16)))))),
        folded(_("If the other person has letters in their code"),
            make("p paper", { id: "fingerprint", lang: "en", dir: "ltr" }, groups.join(" "))));
}
