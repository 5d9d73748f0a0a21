// SPDX-License-Identifier: GPL-3.0-or-later
//
// Renders the window. A screen is a function that returns its current content. It is called again
// on every update, and only the differences are applied to the DOM, so a field keeps its input and
// a clip keeps playing. All outside data is inserted as text, never as markup.
"use strict";

/* global _, digits, locale, part, warningsPanel */
/* exported alias, amount, back, bar, big, clockTime, field, form, itSaid, listed, moment,
   noAlias, question, reveal, say, soft, submit, typed, warning, wrong */

/** @typedef {Node | string | false | undefined} One */
/** @typedef {One | One[] | (One | One[])[]} Piece */
/** @typedef {() => any[]} View */

const EVENTS = ["onclick", "onsubmit", "onchange", "onerror", "onloadedmetadata"];

/**
 * @param {string} kind its tag, and behind a blank its classes
 * @param {Object<string, any>} has attributes, and what it does
 * @param {...any} pieces
 */
function make(kind, has, ...pieces) {
    const [tag, ...classes] = kind.split(" ");
    const element = document.createElement(tag);
    element.classList.add(...classes.filter(Boolean));
    for (const [name, value] of Object.entries(has))
        if (EVENTS.includes(name))
            Reflect.set(element, name, value);
        else if (value !== false && value !== undefined)
            element.setAttribute(name, String(value));
    element.append(...pieces.flat(9).filter(Boolean));
    return element;
}

// ---- words ----

const APART = " — "; // beside a Persian number a dot is read as its zero, and a bar as its one

/**
 * A name in which no sign can turn or hide what stands around it. Persian needs U+200C.
 * @param {string} name
 */
function plain(name) {
    return name.replace(/(?!\u200c)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (sign) =>
        "\\u{" + Number(sign.codePointAt(0)).toString(16) + "}");
}

/** @param {string} name */
function named(name) {
    return make("bdi", {}, plain(name));
}

/**
 * A sentence with its places filled: numbers as the reader writes them, names in their direction.
 * @param {string} sentence
 * @param {...(string | number)} values
 */
function say(sentence, ...values) {
    let next = 0;
    return sentence.split(/(%(?:\d\$)?s)/).map((piece, i) => {
        if (i % 2 === 0)
            return piece;
        const value = values[piece.length > 2 ? Number(piece[1]) - 1 : next++];
        return typeof value === "number" ? digits(value) : named(value);
    });
}

/** @param {number} bytes */
function amount(bytes) {
    const units = ["kilobyte", "megabyte", "gigabyte", "terabyte"];
    const step = Math.min(3, Math.max(0, Math.floor(Math.log10(bytes || 1) / 3) - 1));
    const value = bytes / 1000 ** (step + 1);
    return new Intl.NumberFormat(locale(), {
        style: "unit", unit: units[step], maximumFractionDigits: value < 10 ? 1 : 0,
        unitDisplay: document.dir === "rtl" ? "long" : "short", // Latin letters would turn it
    }).format(value);
}

/** @param {number} ms since 1970 */
function clockTime(ms) {
    return new Intl.DateTimeFormat(locale(), { timeStyle: "short" }).format(ms);
}

/** @param {string[]} names */
function listed(names) {
    return names.join(document.dir === "rtl" ? "، " : ", ");
}

/**
 * What was typed as a name that the command takes; "" where it cannot be one.
 * @param {string} text
 */
function alias(text) {
    const name = text.trim().replace(/\s+/g, "-");
    const fits = new TextEncoder().encode(name).length <= 64 && plain(name) === name;
    return fits && !/^[.-]|[\\~=,]/.test(name) && !name.includes("/") ? name : "";
}

function noAlias() {
    return _("Type a short name of letters and digits, without symbols such as / = , ~");
}

// ---- parts ----

let headings = 0;

/**
 * What the hands do now. The first one of a screen is its heading.
 * @param {any} words
 * @param {boolean} [large] also where it is not the first
 */
function heading(words, large) {
    const tag = headings++ === 0 ? "h1" : "h2";
    return make(large ? tag + " order" : tag, { tabindex: -1 }, words);
}

/** @param {...any} words */
function big(...words) {
    return make("p big", {}, words);
}

/** @param {...any} words */
function soft(...words) {
    return make("p soft", {}, words);
}

/** @param {any} words */
function warning(words) {
    return make("p warning", {}, words);
}

/** @param {any} words what was wrong with an answer; nothing: it was not */
function wrong(words) {
    return words && make("p wrong", { role: "alert" }, words);
}

/**
 * What the command said, as it is: in English.
 * @param {(string | undefined)[]} sentences
 */
function itSaid(sentences) {
    return [...new Set(sentences)].map((text) => text && make("p said", { lang: "en", dir: "ltr" },
        text.split("\n").map(plain).join("\n")));
}

/**
 * @param {string} does by which a test finds it, and the screen knows it again
 * @param {any} words
 * @param {() => any} then
 * @param {string} [kind]
 */
function button(does, words, then, kind = "") {
    return make("button " + kind, { type: "button", "data-does": does, onclick: then }, words);
}

/** @param {(answer: any) => void} done */
function back(done) {
    return button("back", _("Back"), () => done(-1), "link");
}

/**
 * No browser remembers what stands in it.
 * @param {string} id
 * @param {any} label
 * @param {Object<string, any>} [has]
 */
function field(id, label, has = {}) {
    const tag = has.rows ? "textarea" : "input";
    return make("label", {}, label,
        make(tag, { id, autocomplete: "off", spellcheck: "false", dir: "auto", ...has }));
}

/** @param {string} id */
function typed(id) {
    return /** @type {HTMLInputElement} */ (part(id)).value;
}

/**
 * @param {string} id
 * @param {() => any} then
 * @param {...any} pieces
 */
function form(id, then, ...pieces) {
    const onsubmit = (/** @type {Event} */ event) => {
        event.preventDefault();
        then();
    };
    return make("form", { id, onsubmit }, pieces);
}

/** @param {any} words */
function submit(words) {
    return make("button main", { type: "submit" }, words);
}

/**
 * @param {any} name
 * @param {number} done
 * @param {number} all
 * @param {any} words
 */
function bar(name, done, all, words) {
    return make("div row", {}, make("b", {}, name),
        make("progress", { value: done, max: all || 1, "aria-hidden": "true" }),
        make("span", {}, words));
}

// ---- the screen ----

/**
 * Make what stands in `now` like what stands in `next`.
 * @param {Element} now
 * @param {Element} next
 */
function follow(now, next) {
    const kind = (/** @type {Node} */ node) => node instanceof Element
        ? [node.tagName, node.id, node.getAttribute("data-does")].join() : "";
    let at = now.firstChild;
    const wanted = [...next.childNodes];
    for (const node of wanted) {
        while (at !== null && !wanted.some((one) => at !== null && kind(one) === kind(at))) {
            const gone = at;
            at = at.nextSibling;
            gone.remove();
        }
        if (at === null || kind(at) !== kind(node)) {
            now.insertBefore(node, at);
            continue;
        }
        if (at instanceof Element && node instanceof Element)
            liken(at, node);
        else if (at.nodeValue !== node.nodeValue)
            at.nodeValue = node.nodeValue;
        at = at.nextSibling;
    }
    while (at !== null && at.nextSibling !== null)
        at.nextSibling.remove();
    at?.remove();
}

/**
 * @param {Element} now
 * @param {Element} next
 */
function liken(now, next) {
    for (const name of new Set([...now.getAttributeNames(), ...next.getAttributeNames()])) {
        const value = next.getAttribute(name);
        if (value === null && name !== "open" && name !== "src") // by the reader, or player()
            now.removeAttribute(name);
        else if (value !== null && now.getAttribute(name) !== value)
            now.setAttribute(name, value);
    }
    for (const name of EVENTS)
        Reflect.set(now, name, Reflect.get(next, name));
    follow(now, next);
}

/**
 * What is shown. `above` stays over every screen of a journey, and `always` over all screens.
 * `titled`: the heading is also the title, which a browser records in its history.
 */
const stage = {
    journey: 0, name: "", view: /** @type {View} */ (() => []),
    above: /** @type {View} */ (() => []), always: /** @type {View} */ (() => []), toReveal: "",
    titled: true, onDrop: /** @type {((files: Blob[]) => any) | undefined} */ (undefined),
};

/**
 * Scroll an element into view as soon as it is drawn.
 * @param {string} selector
 */
function reveal(selector) {
    stage.toReveal = selector;
}

function draw() {
    const screen = part("screen");
    const other = screen.dataset.name !== stage.name;
    headings = 0;
    follow(screen, make("main", {}, make("div", { id: "above" }, stage.always(), stage.above()),
        make("div", { id: "at-" + stage.name }, stage.view()), warningsPanel()));
    screen.dataset.name = stage.name;
    const first = screen.querySelector("h1");
    if (stage.titled)
        document.title = first === null ? "Safelight" : first.textContent + APART + "Safelight";
    if (other)
        (/** @type {HTMLElement} */ (screen.querySelector("input:not([hidden]), textarea")) ||
            first)?.focus({ preventScroll: true });
    const revealed = stage.toReveal && screen.querySelector(stage.toReveal);
    if (revealed) {
        stage.toReveal = "";
        window.scrollTo(0, 0);
        revealed.scrollIntoView({ block: "nearest" });
    }
}

/**
 * @param {string} name
 * @param {View} view
 */
function show(name, view) {
    if (name !== stage.name)
        window.scrollTo(0, 0);
    Object.assign(stage, { name, view });
    draw();
}

/**
 * Show a screen until it calls `done`, by a click or because of what it sees.
 * @param {string} name
 * @param {(done: (answer?: any) => void) => any[]} view
 * @returns {Promise<any>}
 */
function question(name, view) {
    return new Promise((done) => show(name, () => view(done)));
}

/** @param {() => string} [words] */
function moment(words = () => _("One moment.")) {
    show("moment", () => [heading(words())]);
}
