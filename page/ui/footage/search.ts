// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses the rolls and clips that the library shows: by locker, and by a part of a name or date.

import { locale } from "../../common/language";
import { daysAgo } from "../core/text";
import { folderOf } from "./reader";
import { type Clip, type Roll } from "./rolls";

export interface Section {
    roll: Roll;
    clips: Clip[];
}

/** Cameras write Latin digits, and Persian and Arabic keyboards differ in digits and letters. */
function searchable(text: string) {
    return text.normalize("NFC").toLowerCase()
        .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) => String(digit.charCodeAt(0) % 16))
        .replace(/\u064a/g, "\u06cc").replace(/\u0643/g, "\u06a9")
        .replace(/[\u200c-\u200f]/g, "");
}

/** "*" means any text, and "?" any one character. */
function nameMatcher(query: string) {
    const parts = query.split("*").map((part) =>
        new RegExp(part.replace(/[\\^$.+()[\]{}|]/g, "\\$&").replace(/\?/g, "."), "g"));
    return (name: string) => {
        const text = searchable(name);
        let at = 0;
        return parts.every((part) => {
            part.lastIndex = at;
            const found = part.test(text);
            at = part.lastIndex;
            return found;
        });
    };
}

/** A number alone is a clip's. A date matches by whole words, so that "1 May" is not "21 May". */
function dayMatcher(query: string) {
    const terms = (text: string) =>
        searchable(text).split(/[\s,\u060c]+/).map((term) => term.replace(/\b0+(?=\d)/g, ""));
    const known = new Map<number, boolean>();
    return (seconds: number) => {
        const day = new Date(seconds * 1000), noon = day.setHours(12, 0, 0, 0);
        if (Number.isNaN(noon) || /^\d+$/.test(query))
            return false;
        if (!known.has(noon)) {
            const names = terms([daysAgo(seconds), day.toLocaleDateString(locale()),
                day.toLocaleDateString(locale(), { dateStyle: "full" }),
                day.toLocaleDateString(locale(), { dateStyle: "medium" }),
                `${day.getFullYear()}-${day.getMonth() + 1}-${day.getDate()}`].join(" "));
            known.set(noon, terms(query).every((term) => names.includes(term)));
        }
        return known.get(noon);
    };
}

/** @param scope the path of a locker or roll, or "". A search ignores it, to miss nothing. */
export function findSections(rolls: Roll[], scope: string, text: string): Section[] {
    const query = searchable(text.trim());
    const hasName = nameMatcher(query), isOnDay = dayMatcher(query);
    return rolls.flatMap((roll) => {
        const { clips = [], others = [] } = roll.content ?? {};
        const usual = clips.length > 0 ? clips : others;
        if (query === "")
            return ["", roll.path, folderOf(roll.path)].includes(scope)
                ? [{ roll, clips: usual }] : [];
        if (hasName(roll.name) || isOnDay(roll.claimed))
            return [{ roll, clips: usual }];
        const found = [...clips.filter((clip) => hasName(clip.name) || isOnDay(clip.modified)),
            ...others.filter((file) => hasName(file.name))];
        return found.length > 0 ? [{ roll, clips: found }] : [];
    });
}
