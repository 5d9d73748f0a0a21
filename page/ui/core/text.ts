// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats names, numbers and sentences. A user's text always stays text.

import { type Content, make } from "../../common/dom";
import { _, calendars, digits, locale } from "../../common/language";

export const APART = " — "; // Beside a Persian number, a dot is read as zero and a bar as one.

/** A name in which no sign can turn or hide what stands around it. Persian needs U+200C. */
export function plain(name: string) {
    return name.replace(/(?!\u200c)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (sign) =>
        "\\u{" + Number(sign.codePointAt(0)).toString(16) + "}");
}

export function named(name: string) {
    return make("bdi", {}, plain(name));
}

/**
 * A sentence with its places filled: numbers as the reader writes them, names in their direction.
 */
export function say(sentence: string, ...values: (string | number)[]) {
    let next = 0;
    return sentence.split(/(%(?:\d\$)?s)/).map((piece, i) => {
        if (i % 2 === 0)
            return piece;
        const value = values[piece.length > 2 ? Number(piece[1]) - 1 : next++];
        return typeof value === "number" ? digits(value) : named(value);
    });
}

export function amount(bytes: number) {
    const units = ["kilobyte", "megabyte", "gigabyte", "terabyte"];
    const step = Math.min(3, Math.max(0, Math.floor(Math.log10(bytes || 1) / 3) - 1));
    const value = bytes / 1000 ** (step + 1);
    return new Intl.NumberFormat(locale(), {
        style: "unit", unit: units[step], maximumFractionDigits: value < 10 ? 1 : 0,
        unitDisplay: document.dir === "rtl" ? "long" : "short", // Latin letters would turn it
    }).format(value);
}

/** @param ms since 1970 */
export function clockTime(ms: number) {
    return new Intl.DateTimeFormat(locale(), { timeStyle: "short" }).format(ms);
}

export function listed(names: string[]) {
    return names.join(document.dir === "rtl" ? "، " : ", ");
}

/** What was typed as a name that the command takes; "" where it cannot be one. */
export function alias(text: string) {
    const name = text.trim().replace(/\s+/g, "-");
    const fits = new TextEncoder().encode(name).length <= 64 && plain(name) === name;
    return fits && !/^[.-]|[\\~=,]/.test(name) && !name.includes("/") ? name : "";
}

export function noAlias() {
    return _("Type a short name of letters and digits, without symbols such as / = , ~");
}

/** Short facts in one line, each in its own direction: "42 clips · 96 GB". */
export function facts(...all: Content[]): Content {
    const separator = document.dir === "rtl" ? "، " : " · ";
    return all.filter(Boolean).map((one, i) => [i > 0 && separator, make("span fact", {}, one)]);
}

export function dateOf(seconds: number): string {
    return calendars(new Date(seconds * 1000), {})[0];
}

/** "today", "yesterday" or "3 days ago", for seconds since 1970. */
export function daysAgo(seconds: number): string {
    const midnight = (ms: number) => new Date(ms).setHours(0, 0, 0, 0);
    const days = Math.round((midnight(seconds * 1000) - midnight(Date.now())) / 86400000);
    return Number.isNaN(days) ? "?"
        : new Intl.RelativeTimeFormat(locale(), { numeric: "auto" }).format(days, "day");
}

export function percent(share: number): string {
    return new Intl.NumberFormat(locale(), { style: "percent" })
        .format(Math.floor(share * 100) / 100);
}

export function languageName(code: string) {
    return new Intl.DisplayNames([code], { type: "language" }).of(code) ?? code;
}
