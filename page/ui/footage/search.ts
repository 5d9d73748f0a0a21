// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses what the library shows: a locker, a roll or a folder, or what a search finds.

import { locale } from "../../common/language";
import { sessionState } from "../core/session";
import { type Folder, type Listing } from "./folder_tree";
import { folderOf } from "./reader";
import { type Clip, type Roll } from "./rolls";
import { asDateWord, dayWords, searchable, wordsOf } from "./search_dates";

/** A folder with no more files than this shows its subfolders open. */
const OPEN_FILES_MAX = 40;
const NUMERIC_DATE = /^\d+([-./]\d+){1,2}$/;

/** A heading, and what appears under it. A roll that is not listed yet has no folder. */
export interface Section extends Listing {
    roll: Roll;
    folder?: Folder;
}

export interface Filter {
    /** The path of the only locker, roll or folder that is shown, or "". */
    scope: string;
    /** A search ignores the scope, to miss nothing. */
    query: string;
    /** The folders appear as they are stored, with the camera's own files and every frame. */
    allFiles?: boolean;
}

/** Each key that is typed starts a search, and these take long to compute. */
const prepared = sessionState(() => ({
    names: new WeakMap<object, string>(), day: "", wordsOfDay: dayWords(),
}));

interface Term {
    isIn(name: string): boolean;
    dateWord: string;
    /** A short number, which alone is a part of a name, but beside a month is a day. */
    isShort: boolean;
}

/** "*" means any text, and "?" any one character. */
function termOf(word: string): Term {
    const parts = word.split("*").map((part) =>
        new RegExp(part.replace(/[\\^$.+()[\]{}|]/g, "\\$&").replace(/\?/g, "."), "g"));
    const dateWord = asDateWord(word);
    return { dateWord, isShort: /^\d\d?$/.test(dateWord), isIn(name) {
        let at = 0;
        return parts.every((part) => {
            part.lastIndex = at;
            const found = part.test(name);
            at = part.lastIndex;
            return found;
        });
    } };
}

/** A folder named 2025_12_07 is found by 2025-12 too. */
function termsOf(query: string) {
    return wordsOf(query).flatMap((word) => NUMERIC_DATE.test(word)
        ? { ...termOf(word.replace(/\D/g, "?")), dateWord: asDateWord(word) }
        : word.split(/[/\\]/).filter(Boolean).map(termOf));
}

/** Each term must be in the name of a file, a folder above it or its roll, or mean its day. */
class Search {
    private readonly state = prepared();

    constructor(private readonly terms: Term[]) {
        const day = locale() + new Date().toDateString();
        if (this.state.day !== day)
            Object.assign(this.state, { day, wordsOfDay: dayWords() });
    }

    /** Returns the terms that are not in its name. */
    private without(item: { name: string }, terms: Term[]) {
        const name = this.state.names.get(item) ?? searchable(item.name);
        this.state.names.set(item, name);
        return terms.filter((term) => !term.isIn(name));
    }

    /** "7 May" finds neither 17 May, nor the clip C0007 of another day in May. */
    private meansDay(terms: Term[], seconds: number) {
        if (terms.every((term) => term.isShort || /^(?!\d{4}$)\w*\d\w*$/.test(term.dateWord)))
            return false;
        const words = this.state.wordsOfDay(seconds);
        const hasMonth = terms.some((term) => /^\D/.test(term.dateWord));
        return [...terms, ...hasMonth ? this.terms.filter((term) => term.isShort) : []]
            .every((term) => words.has(term.dateWord));
    }

    private isFound(file: Clip, terms: Term[], byDate: boolean) {
        const rest = this.without(file, terms);
        return rest.length === 0 || (byDate && this.meansDay(rest, file.modified));
    }

    /** @param shown the sections of this roll so far, by their folders */
    private searchIn(roll: Roll, folder: Folder, terms: Term[], shown: Map<Folder, Section>,
        above?: { folder: Folder, files: Set<Clip> }) {
        // The clips of a camera's folders appear under the heading of their card.
        const isHidden = above && !folder.parent?.usual.folders.includes(folder);
        const under = isHidden ? above : { folder, files: new Set(folder.usual.files) };
        const section = shown.get(under.folder) ??
            { roll, folder: under.folder, folders: [], files: [] };
        shown.set(under.folder, section);
        const own = folder.usual.files.filter((file) => file.frames &&
            folderOf(file.frames[0].path) === folder.path);
        const frames = new Set(own.flatMap((sequence) => sequence.frames ?? []));
        const found = own.filter((sequence) => this.isFound(sequence, terms, true));
        const skipped = new Set(found.flatMap((sequence) => sequence.frames ?? []));
        for (const file of folder.all.files)
            if (!skipped.has(file) &&
                this.isFound(file, terms, under.files.has(file) && !frames.has(file)))
                found.push(file);
        section.files = section.files.concat(found);
        for (const subfolder of folder.all.folders) {
            const rest = this.without(subfolder, terms);
            if (rest.length === 0)
                section.folders.push(subfolder);
            else
                this.searchIn(roll, subfolder, rest, shown, under);
        }
    }

    sectionsOf(roll: Roll): Section[] {
        const rest = this.without(roll, this.terms), shown = new Map<Folder, Section>();
        if (rest.length === 0 || this.meansDay(rest, roll.claimed))
            return folderSections(roll, roll.content?.top);
        if (roll.content)
            this.searchIn(roll, roll.content.top, rest, shown);
        return [...shown.values()].filter((one) => one.files.length + one.folders.length > 0);
    }
}

function folderSections(roll: Roll, folder?: Folder, allFiles = false): Section[] {
    if (folder === undefined)
        return [{ roll, folders: [], files: [] }];
    const { folders, files } = allFiles || folder.usualFiles === 0 ? folder.all : folder.usual;
    if (allFiles || folder.usualFiles === 0 || folder.usualFiles > OPEN_FILES_MAX)
        return [{ roll, folder, folders, files }];
    return [{ roll, folder, folders: [], files }, ...folders
        .flatMap((one) => folderSections(roll, one)).filter((one) => one.files.length > 0)];
}

export function findSections(rolls: Roll[], { scope, query, allFiles }: Filter): Section[] {
    const terms = termsOf(query), search = new Search(terms);
    return rolls.flatMap((roll) => {
        if (terms.length > 0)
            return search.sectionsOf(roll);
        const { top, folders } = roll.content ?? {};
        const isShown = ["", folderOf(roll.path)].includes(scope) ||
            (scope + "/").startsWith(roll.path + "/");
        return isShown ? folderSections(roll, folders?.get(scope) ?? top, allFiles) : [];
    });
}
