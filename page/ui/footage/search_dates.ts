// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ways in which people type a day, so that the search can compare a typed word with them.

import { locale } from "../../common/language";
import { daysAgo } from "../core/text";

const CALENDARS = ["gregory", "persian", "islamic-umalqura"];

/** Cameras write Latin digits, and Persian and Arabic keyboards differ in digits and letters. */
export function searchable(text: string) {
    return text.normalize("NFC").toLowerCase()
        .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) => String(digit.charCodeAt(0) % 16))
        .replace(/[\u064a\u0649]/g, "\u06cc").replace(/\u0643/g, "\u06a9")
        .replace(/[\u200c-\u200f\u061c]|\u0654/g, "");
}

export function wordsOf(text: string) {
    return searchable(text).split(/[\s,\u060c]+/).filter(Boolean);
}

/** "07/12/2025" gives "7-12-2025", "7th" gives "7", and "dec." gives "dec". */
export function asDateWord(word: string) {
    return word.replace(/^(\d\d?)(st|nd|rd|th|er)$/, "$1").replace(/\.$/, "")
        .replace(/[./]/g, "-").replace(/(^|-)0(?=\d(-|$))/g, "$1");
}

/** 7/12/2025 is in December for some people and in July for others, so it finds both days. */
function numericForms([month, day, year]: number[], isFamiliar: boolean) {
    const short = year % 100;
    const forms = [[year], [year, month], [month, year], [year, month, day], [day, month, year],
        [month, day, year]];
    const withoutCentury = [[day, month], [month, day], [day, month, short], [month, day, short]];
    return [...forms, ...isFamiliar ? withoutCentury : []].map((form) => form.join("-"));
}

/** Returns a function that gives the words which mean the day of a time in seconds. */
export function dayWords() {
    const format = (language: string, options: Intl.DateTimeFormatOptions) =>
        new Intl.DateTimeFormat(language, options);
    const familiar = [format(locale(), {}).resolvedOptions().calendar, "gregory"];
    const numeric = CALENDARS.map((calendar) => format("en-u-ca-" + calendar, {}));
    const written = [locale(), locale() + "-u-ca-gregory", "en"].flatMap((language) =>
        [format(language, { dateStyle: "full" }), format(language, { dateStyle: "medium" })]);
    const known = new Map<number, Set<string>>();
    return (seconds: number) => {
        const noon = new Date(seconds * 1000).setHours(12, 0, 0, 0);
        const words = known.get(noon) ?? new Set(Number.isNaN(noon) ? [] : [
            ...wordsOf([daysAgo(seconds), ...written.map((one) => one.format(noon))].join(" "))
                .map(asDateWord),
            ...numeric.flatMap((one, i) => numericForms(
                (one.format(noon).match(/\d+/g) ?? []).map(Number),
                familiar.includes(CALENDARS[i])))]);
        known.set(noon, words);
        return words;
    };
}
