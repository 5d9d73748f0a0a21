// SPDX-License-Identifier: GPL-3.0-or-later
//
// Buttons, fields and forms.

import { part } from "../../common/basics";
import { type Attributes, type Content, make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { small, tile, type Tone } from "./parts";
import { type Back, BACK, draw, stage } from "./screen";

/**
 * @param does identifies the button between redraws, and for tests
 * @param kind "main" (the one filled button of a screen), "large" or "link"
 */
export function button(does: string, text: Content, action: () => unknown, kind = "") {
    return make("button " + kind, { type: "button", "data-does": does, onclick: () => {
        action();
    } }, text);
}

/** One of several large choices. */
export function choice(does: string, sign: Icon, title: Content, subtitle: Content,
    action: () => unknown, suggested = false) {
    return button(does, [tile(sign, suggested ? "act" : ""),
        make("span grow", {}, make("b", {}, title), small(subtitle)), icon("next")], action,
    suggested ? "card choice first" : "card choice");
}

/** A line of buttons. */
export function actions(...buttons: Content[]) {
    return make("div actions", {}, buttons);
}

export function back(done: (answer: Back) => void) {
    return button("back", _("Back"), () => done(BACK), "link");
}

/** No browser remembers its text. With `type: "password"`, it has a button "Show". */
export function field(id: string, label: Content, attributes: Attributes = {}) {
    const shown = stage.unmasked.has(id);
    const labelled = make("label field", {}, label, make(attributes.rows ? "textarea" : "input", {
        id, autocomplete: "off", spellcheck: "false", dir: "auto", ...attributes,
        ...shown && { type: "text", autocapitalize: "none", autocorrect: "off" },
    }));
    const toggle = () => {
        if (!stage.unmasked.delete(id))
            stage.unmasked.add(id);
        draw();
        part(id).focus();
    };
    return attributes.type !== "password" ? labelled : make("div secret", { id: id + "-field" },
        labelled, button("show-" + id, shown ? _("Hide") : _("Show"), toggle));
}

export function typed(id: string) {
    return (part(id) as HTMLInputElement).value;
}

export function form(id: string, action: () => unknown, ...content: Content[]) {
    const onsubmit = (event: Event) => {
        event.preventDefault();
        action();
    };
    return make("form", { id, onsubmit }, content);
}

export function submit(text: Content) {
    return make("button main", { type: "submit" }, text);
}

/** The browser's own button for files would speak the browser's language. */
export function fileButton(id: string, text: string, take: (files: File[]) => unknown,
    multiple = false) {
    const onchange = ({ target }: { target: HTMLInputElement }) =>
        target.files?.length && take([...target.files]);
    return make("div", {}, button("choose-" + id, [icon("folder"), text], () => part(id).click()),
        make("input", { id, type: "file", hidden: "", autocomplete: "off", multiple, onchange }));
}

export interface StateCard {
    sign: [Icon, Tone];
    title: Content;
    text: Content;
    buttons?: Content;
    /** It has the screen's next step. */
    marked?: boolean;
}

export function stateCard(attributes: Attributes, card: StateCard) {
    return make("section card state-card" + (card.marked ? " first" : ""), attributes,
        tile(...card.sign), make("div grow", {}, make("h2 title", {}, card.title), card.text),
        actions(card.buttons));
}
