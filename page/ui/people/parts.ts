// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the screens for members and trustees have in common: choosing a file, comparing a code,
// saving a file to send, and explaining a failure.

import { make } from "../../common/dom";
import { save } from "../../common/hand_on";
import { _, date, day } from "../../common/language";
import { back, button, field, form, submit } from "../core/controls";
import { host } from "../core/host";
import { begin, ending, run, UPLOAD_BYTES } from "../core/jobs";
import { problemOf } from "../core/messages";
import { big, heading, sixNumbers, warning } from "../core/parts";
import { poll } from "../core/poll";
import { moment, question, type View, within } from "../core/screen";
import { type Told } from "../core/told";
import { dropWarnings } from "../core/warnings";
import { world } from "../core/world";

/** @param seconds since 1970 */
export function dateOf(seconds: number) {
    const when = new Date(seconds * 1000);
    return Number.isNaN(when.getTime()) ? "?" : date(when).replace("\n", " ");
}

/** @param seconds since 1970; the day is counted in UTC */
export function dayOf(seconds: number) {
    const when = new Date(seconds * 1000), year = when.getUTCFullYear();
    return year >= 0 && year <= 9999 ? day(when.toISOString().slice(0, 10)) : "?";
}

/**
 * @param name of the screen
 * @param view its heading and text
 * @returns none: back
 */
export async function askFiles(name: string, view: View, multiple: boolean = false): Promise<Blob[]> {
    const files = await question(name, (done) => [view(),
        field("file", multiple ? _("Choose the files") : _("Choose the file"), {
            type: "file", multiple: multiple && "",
            onchange: (event: any) =>
                event.target.files.length > 0 && done([...event.target.files]),
        }), back(done)]);
    moment();
    return files === -1 ? [] : copyFiles(files);
}

/** Copies into memory: the file whose code is compared must be the file that is used. */
export function copyFiles(files: File[]): Promise<Blob[]> {
    return within(Promise.all(files.map((file) => file.slice(0, UPLOAD_BYTES).arrayBuffer()
        .then((bytes) => new File([bytes], file.name), () => new File([], file.name)))));
}

/** One of the verification codes in a command's answer. */
export function codeOf(answer: Told, key: string) {
    return sixNumbers({ words: answer[key], words_numbers: answer[key + "_numbers"] });
}

/** Folded, so that nobody reads it out in place of another code. */
export function ownKeyCode(answer: Told) {
    return make("details", { id: "own-key" }, make("summary", {}, _("The code of your own key")),
        make("p", {}, _("The trustees ask for this code before they make you the administrator.")),
        codeOf(answer, "key_words"));
}

/** The form around it cannot be sent until it is ticked. */
export function codeCheck(id: string, words: any = _("I called. All six numbers are the same.")) {
    return make("label check", {}, make("input", { id, type: "checkbox", required: "" }),
        make("span", {}, words));
}

/**
 * @param name of the screen
 * @param view whom to call, and the codes
 */
export async function compareCode(name: string, view: View): Promise<boolean> {
    const same = await question(name, (done) => [form("compare", () => done(true), view(),
        warning(_("If any number differs, stop. Somebody may have replaced the file.")),
        codeCheck("called"), submit(_("Continue")),
        button("no", _("No: cancel"), () => done(false)))]);
    moment();
    return same;
}

/** @param name of the screen */
export function tell(name: string, view: View) {
    return question(name, (done) => [view(), button("continue", _("Continue"), done, "main")]);
}

/** The desk says whether a keeper is connected, and whether a reply is due. */
export async function dropAwayWarnings(replyDue: boolean) {
    await within(poll());
    dropWarnings(/^none of the \d+ keepers is reachable/);
    if (replyDue)
        dropWarnings(/its data is waiting in the spool/);
}

/** @param kind the reason code */
export function mailProblem(kind: string = "") {
    const all: Record<string, () => string> = {
        "not-for-me": () => _("That file belongs to another production or person."),
        "mail-damaged": () => _("That is the wrong file, or it was damaged. Ask for it again."),
        "mail-foreign": () => _("That file belongs to another production or person."),
        "mail-is-reply": () => _("That is a reply file. Give it to somebody who has the keepers."),
        "mail-is-journal": () => _("That is a journal file. Ask the trustee for their reply file."),
        "mail-stranger": () => _("The sender is not known in this production. Call the others."),
        "mail-revoked": () => _("That key is revoked, and may be stolen. Warn the others."),
        "mail-inviter": () => _("Ask the person who invited you for a journal file of their own."),
        "mail-nothing": () => _("You have no answers to send."),
        "mail-too-large": () => _("The journal is too large for mail. Carry a keeper's disk."),
    };
    return all[kind]?.();
}

/** @param words the heading */
export function explainFailure(words: () => any, answer: Told) {
    const known = () => mailProblem(answer.error_kind);
    return question("people-failed", (done) => [heading(words()),
        make("div box", { "data-kind": answer.error_kind },
            known() ? big(known()) : problemOf(answer)),
        button("continue", _("Back"), done, "main")]);
}

/**
 * Runs a job that writes {file}.
 * @returns its answer, with `blob` if it succeeded
 */
export async function runForFile(...what: Parameters<typeof begin>): Promise<Told> {
    moment();
    const begun = await within(begin(...what));
    const answer = await within(ending(begun));
    const blob = answer.exit === 0 && await within(host.outputOf(begun));
    return blob ? { ...answer, blob } : { ...answer, exit: answer.exit || -1 };
}

/**
 * @param name of the screen
 * @param fileName with only an extension, the file is named after the time
 * @param what is above the button
 * @param then is below it
 * @returns whether it was saved
 */
export async function sendFile(name: string, blob: Blob, fileName: string, what: View, then: View = () => []): Promise<boolean> {
    const file = !fileName.startsWith(".") ? fileName
        : new Date().toISOString().replace(/\D/g, "").slice(0, 14) + fileName;
    for (let saved = false; ;) {
        const again = await question(name, (done) => [what(),
            button("save", _("Save the file"), () => done(true), saved ? "" : "main"),
            saved && big(_("The file is in your Downloads folder:"), " ",
                make("bdi", { lang: "en" }, file)),
            then(), saved ? button("continue", _("Continue"), () => done(false), "main")
                : back(() => done(false))]);
        if (!again)
            return saved;
        if (await host.people.mayWrite() === -1)
            continue;
        save(new Blob([blob], { type: "application/octet-stream" }), file);
        saved = true;
    }
}

/** A member's name is only in the journal: without one, the file is named after its kind alone. */
export async function ownFileName(key: Told, kind: string) {
    const state = await run("mail-state", {}, key);
    const me = state.role === "trustee"
        ? state.trustees[(await run("verify-share", {}, key)).number - 1]
        : state.source === "keepers" && (await run("people", {}, key)).people
            ?.find((one: Told) => one.words === state.key_words);
    await dropAwayWarnings(true);
    return (me ? me.alias + "-" : "") + kind + ".txt";
}

/**
 * The productions in a key's folder, last joined first: `accept` names them film, film-2 and so on.
 * @returns with that key's passphrase
 */
export function productionsOf(key: Told): Told[] {
    const others = world.keys.filter((one) =>
        one.paths.home === key.paths.home && one.id !== key.id);
    return ([key, ...others] as Told[])
        .sort((a, b) => b.name.localeCompare(a.name, "en", { numeric: true }))
        .map((one) => ({ ...one, passphrase: key.passphrase }));
}
