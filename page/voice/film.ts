// SPDX-License-Identifier: GPL-3.0-or-later
//
// Verifies a film's folder. The C code checks the signatures on the list, then hashes every listed
// file piece by piece. If a file is missing, it also hashes the unlisted files. The verdict comes
// last.

import { _, day } from "../common/language";
import { breathe, piecesOf } from "../common/long_work";
import { ask, type PageCall } from "../common/wasm";
import { LETTER, LETTER_MAX, OBJECTION, SIGNATURE_MAX } from "./inputs";
import {
    add, addName, answer, bytesOf, given, type Given, known, signed, tellLater, tellNotes,
} from "./voice";

/** The last question to the C. It still knows what it has read. */
let asked: [PageCall, Map<number, Uint8Array>] = ["page_film_begin_check", new Map()];

/** What it finds, once more: in another language, say. */
export function judgeFilmAgain() {
    return ask(...asked);
}

function encoded(text: string) {
    return new TextEncoder().encode(text);
}

/**
 * The small files at the top of a folder: the list, signatures, and what wants the film back.
 * @param folder by path
 */
async function textsOf(folder: Map<string, File>) {
    const texts: Map<string, Given> = new Map();
    for (const [path, file] of folder)
        if (!path.includes("/") && (file.size <= LETTER_MAX || path.endsWith(".txt")))
            texts.set(path, await given(file));
    return texts;
}

/**
 * Files go through the hash of the C, one after the other, which is then told which one it was.
 * False once nobody waits for it.
 */
async function readAll(files: [string, File | undefined][], goesOn: () => boolean,
    progress: (fraction: number) => void, then: (path: string, file: File | undefined) => void) {
    const all = files.reduce((sum, [, file]) => sum + (file ? file.size : 0), 1);
    let done = 0;
    for (const [path, file] of files) {
        for await (const piece of file !== undefined ? piecesOf(file) : []) {
            if (!goesOn())
                return false;
            ask("page_film_hash_chunk", new Map([[0, piece]]));
            done += piece.length;
            progress(done / all);
            await breathe();
        }
        if (!goesOn())
            return false;
        then(path, file);
    }
    return true;
}

/**
 * What arrived under another name gets the one in the list, too.
 * @param names in the list
 * @returns the names that these have here
 */
async function findElsewhere(folder: Map<string, File>, names: string[], goesOn: () => boolean,
    progress: (fraction: number) => void): Promise<Set<string> | undefined> {
    const theirs: Set<string> = new Set();
    const strays = [...folder].filter(([path]) => !names.includes(path));
    const whole = names.every((name) => folder.has(name)) ||
        await readAll(strays, goesOn, progress, (path, file) => {
            const inputs = new Map([[0, encoded(path)]]);
            for (const [, name] of ask("page_film_match_renamed_file", inputs)) {
                theirs.add(path);
                folder.set(name, file as File);
            }
        });
    return whole ? theirs : undefined;
}

function verdictInputs(texts: Map<string, Given>, withdrawal: string) {
    return new Map([...known(texts), ...signed(texts, withdrawal, LETTER),
        ...signed(texts, "OBJECTION.txt", OBJECTION)]);
}

/** The withdrawal of this film, whatever it is called. An earlier one must not hide a valid one. */
function findWithdrawal(texts: Map<string, Given>) {
    const names = [...texts].flatMap(([name, text]) =>
        ask("page_film_add_withdrawal", new Map([[0, text.bytes]])).length > 0 ? [name] : []);
    const valid = names.find((name) =>
        new Map(ask("page_film_verdict", verdictInputs(texts, name))).get("code") === "unsafe");
    return valid || names[0] || "WITHDRAWAL.txt";
}

/**
 * What the C finds; undefined once `goesOn` says that nobody waits for it.
 * @param folder by path; a file of another name gets the one in the list, too
 * @param progress receives the part that was read, from 0 to 1
 */
export async function judgeFilm(folder: Map<string, File>, goesOn: () => boolean,
    progress: (fraction: number) => void) {
    const paths = [...folder.keys()].sort(), texts = await textsOf(folder);
    if (!goesOn())
        return undefined;
    asked = ["page_film_begin_check",
        new Map([...known(texts), ...signed(texts, "RELEASE.txt", LETTER)])];
    const begun = judgeFilmAgain();
    if (new Map(begun).has("code"))
        return begun;
    const names = begun.map(([, name]) => name);
    const then = (name: string, file: File | undefined) => {
        const read = new Map([[0, encoded(name)]]);
        if (file === undefined)
            read.set(1, encoded("missing"));
        ask("page_film_finish_file", read);
    };
    if (!await readAll(names.map((name) => [name, folder.get(name)]), goesOn, progress, then))
        return undefined;
    const theirs = await findElsewhere(folder, names, goesOn, progress);
    if (theirs === undefined)
        return undefined;
    for (const path of names.length > 0 ? paths.filter((one) => !theirs.has(one)) : []) {
        const file = folder.get(path) as File, small = file.size <= SIGNATURE_MAX;
        const bytes = small && !names.includes(path) ? await bytesOf(file) : encoded("");
        if (!goesOn())
            return undefined;
        ask("page_film_count_extra_file", new Map([[0, encoded(path)], [1, bytes]]));
    }
    tellLater(texts);
    asked = ["page_film_verdict", verdictInputs(texts, findWithdrawal(texts))];
    return judgeFilmAgain();
}

/**
 * The film itself, where a browser can play it: of the files that are whole the largest, with its
 * subtitles, which have its name, their language, and end in .vtt.
 */
function play(where: Element, folder: Map<string, File>) {
    const [name, film] = [...folder].filter(([path]) => /\.(mp4|m4v|webm)$/i.test(path))
        .reduce((one, other) => other[1].size > one[1].size ? other : one, ["", new File([], "")]);
    if (film.size === 0)
        return;
    const video = add(where, "video", "");
    video.controls = true;
    video.addEventListener("error", () => {
        video.remove();
        add(where, "p", _("This browser cannot play the film. Try another program."), "note");
    });
    video.src = URL.createObjectURL(film);
    const stem = name.replace(/[^.]*$/, "");
    for (const [path, file] of folder)
        if (path.startsWith(stem) && path.endsWith(".vtt")) {
            const track = add(video, "track", "");
            track.kind = "subtitles";
            track.label = track.srclang = path.slice(stem.length, -".vtt".length);
            track.src = URL.createObjectURL(file);
        }
}

export function showFilm(results: [string, string][], folder: Map<string, File>) {
    const all = new Map(results);
    const verdict = answer(all.get("code") || "failed", all.get("sentence") || "",
        all.has("heirs"));
    const words: Record<string, string> = {
        "film": _("Film:"), "cut": _("Cut:"),
        "not-before": _("The film-makers ask you not to show the film before"),
        "contact": _("Contact:"),
    };
    for (const [what, text] of results)
        if (what in words)
            addName(verdict, words[what], what === "not-before" ? day(text) : text);
    tellNotes(verdict, results);
    const theirs = results.filter(([what]) => what === "whole").map(([, path]) => path);
    play(verdict, new Map([...folder].filter(([path]) => theirs.includes(path))));
}
