// SPDX-License-Identifier: GPL-3.0-or-later
//
// Translates sentences, numbers and dates into the user's language. The build takes the sentences
// from po/.

import { part } from "./basics";

const catalogue: Record<string, Record<string, string>> =
    JSON.parse(part("catalogue").textContent || "{}");
export const languages = ["en", ...Object.keys(catalogue)];
export let language = navigator.languages.map((name) => name.split("-")[0])
    .find((name) => languages.includes(name)) || "en";

export function _(sentence: string) {
    const known = catalogue[language] || {};
    return Object.prototype.hasOwnProperty.call(known, sentence) ? known[sentence] : sentence;
}

/** The reader's own kind of the chosen language: fa-IR and not fa. */
export function locale() {
    return navigator.languages.find((name) => name.split("-")[0] === language) || language;
}

/** A number as the reader writes it. */
export function digits(number: string | number) {
    return new Intl.NumberFormat(locale(), { useGrouping: false }).format(Number(number));
}

/** Converts the digits of a Persian or Arabic keyboard to ASCII. */
export function asciiDigits(text: string) {
    return text.replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) =>
        String(digit.charCodeAt(0) & 15));
}

/** A Persian or Arabic keyboard has no letters for the English word list. */
export function prefersNumbers() {
    return ["fa", "ar"].includes(language);
}

/** A sentence of the C: the numbers in it, which word() has marked, as the reader writes them. */
export function spoken(sentence: string) {
    return sentence.split("\x02").map((piece) => {
        const [before, number] = piece.split("\x01");
        return number === undefined ? before : before + digits(number);
    }).join("");
}

/**
 * A day, also in the other calendar that people there have.
 * @returns the day as they know it, and the other
 */
export function calendars(when: Date, how: Intl.DateTimeFormatOptions): string[] {
    const other = language === "fa" ? "persian" : language === "ar" ? "islamic-umalqura" : "";
    const say = (calendar: string, more: Intl.DateTimeFormatOptions) =>
        new Intl.DateTimeFormat(locale() + "-u-ca-" + calendar, { dateStyle: "long", ...more })
            .format(when);
    return other ? [say(other, how), say("gregory", { timeZone: how.timeZone })]
        : [say("gregory", how)];
}

/** A day and a time. */
export function date(when: Date) {
    const [theirs, other] = calendars(when, { timeStyle: "short" });
    return other ? theirs + "\n(" + other + ")" : theirs;
}

/** A day as the makers wrote it, 2027-05-14. */
export function day(written: string) {
    const [theirs, other] = calendars(new Date(written + "T00:00Z"), { timeZone: "UTC" });
    return other ? theirs + " (" + other + ")" : theirs;
}

/**
 * Put the page's own sentences into the reader's language, or another. Lists count in its digits.
 */
export function translate(other?: string) {
    language = other || language;
    document.documentElement.lang = language;
    document.documentElement.dir = ["ar", "fa", "he", "ur"].includes(language) ? "rtl" : "ltr";
    document.documentElement.dataset.digits =
        new Intl.NumberFormat(locale()).resolvedOptions().numberingSystem;
    document.getElementById("languages")?.setAttribute("aria-label", _("Language"));
    for (const element of document.querySelectorAll("[data-say]")) {
        const mark = (element as HTMLElement).dataset;
        mark.say = mark.say || (element.textContent || "").trim();
        element.textContent = _(mark.say);
    }
}

/**
 * A language is called by its own name.
 * @param chosen says again what a script has said
 * @param first whose readers are to find it at once
 */
export function offerLanguages(chosen: () => void, first?: string) {
    const choice = part("languages") as HTMLSelectElement;
    const others = languages.filter((name) => name !== first);
    for (const name of first && languages.includes(first) ? [first, ...others] : others) {
        const own = new Intl.DisplayNames([name], { type: "language" }).of(name) || name;
        const option = new Option(own, name, false, name === language);
        option.lang = name;
        choice.append(option);
    }
    choice.hidden = languages.length < 2;
    choice.onchange = () => {
        translate(choice.value);
        chosen();
    };
}
