// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the screens for members and trustees have in common: choosing a file, comparing a code,
// saving a file to send, and explaining a failure.

import { part } from "../../common/basics";
import { replaceDocumentFolder } from "../../common/containers";
import { type Content, make } from "../../common/dom";
import { save } from "../../common/hand_on";
import { icon } from "../../common/icons";
import { _, date, day } from "../../common/language";
import { type Answer, type AnswerOf, type JobName } from "../core/answers";
import { actions, back, button, form, submit } from "../core/controls";
import { host } from "../core/host";
import { begin, ending, type JobFields, type JobKey, UPLOAD_BYTES } from "../core/jobs";
import { type Key, keyOf } from "../core/keys";
import { problemOf } from "../core/messages";
import { goOutside } from "../core/navigation";
import { big, heading, sixNumbers, warning } from "../core/parts";
import { pathOf } from "../core/paths";
import { type Back, BACK, moment, never, question, stage, type View, within } from "../core/screen";
import { session } from "../core/session";
import { warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { isSentFile } from "../exchange/pieces";
import { isParcel } from "../parcels/dropped";
import { type Code } from "./answers";
import { explainSecretKeyFile, isSecretKeyFile } from "./secret_key_file";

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

/** The screens on which a trustee may give their own key file. */
const TAKE_KEY_FILES = ["key-file", "invitation"];

/** Returns no files if the user goes back. */
export async function askFiles(name: string, view: View, multiple = false): Promise<Blob[]> {
    const files = await question<Blob[] | Back>(name, (done) => [view(),
        fileZone("file", done, multiple, "main"), back(done)]);
    moment();
    if (files === BACK)
        return [];
    for (const file of TAKE_KEY_FILES.includes(name) ? [] : files)
        if (await isSecretKeyFile(file)) {
            await explainSecretKeyFile(file);
            return askFiles(name, view, multiple);
        }
    return files;
}

/** A box that invites a drop, with a button for people who do not drag. */
export function fileZone(id: string, then: (files: Blob[]) => unknown, multiple = true, kind = "") {
    const onchange = async ({ target }: { target: HTMLInputElement }) => {
        const files = [...target.files ?? []];
        target.value = ""; // The same file may be chosen again.
        return files.length > 0 && then(await copyFiles(files));
    };
    return make("div drop-zone", { id: "drop-zone" }, icon("mail"),
        make("p grow", {}, stage.name !== "key-file" && // Nobody should mail a key file.
            _("Drop a file that you received here. A saved mail works too.")),
        button("choose-files", multiple ? _("Choose the files") : _("Choose the file"),
            () => part(id).click(), kind),
        make("input", { id, type: "file", multiple: multiple && "", hidden: "", autocomplete: "off",
            onchange }));
}

/** Copies into memory: the file whose code is compared must be the file that is used. */
export function copyFiles(files: File[]): Promise<Blob[]> {
    return within(Promise.all(files.map(replaceDocumentFolder).map(async (file) =>
        await isParcel(file) || isSentFile(file) ? file : file.slice(0, UPLOAD_BYTES).arrayBuffer()
            .then((bytes) => new File([bytes], file.name), () => new File([], file.name)))));
}

/** One of the verification codes in a command's answer. */
export function codeOf<T extends object>(answer: T, name: keyof T & string) {
    return sixNumbers({ words: String(answer[name]),
        words_numbers: String(Reflect.get(answer, name + "_numbers")) });
}

/** Folded, so that nobody reads it out in place of another code. */
export function ownKeyCode(answer: Code<"key_words">) {
    return make("details", { id: "own-key" }, make("summary", {}, _("The code of your own key")),
        make("p", {}, _("The trustees ask for this code before they make you the administrator.")),
        codeOf(answer, "key_words"));
}

/** The form around it cannot be sent until it is ticked. */
export function codeCheck(id: string,
    words: Content = _("I called. All six numbers are the same.")) {
    return make("label check", {}, make("input", { id, type: "checkbox", required: "" }),
        make("span", {}, words));
}

/** For a file whose sender must be called. */
export function askSomebodyElse() {
    return make("p", {}, _("If they may be arrested, do not call. Ask somebody else in the team for a new file."));
}

/** @param view whom to call, and the codes */
export async function compareCode(name: string, view: View): Promise<boolean> {
    const same = await question<boolean>(name, (done) => form("compare", () => done(true), view(),
        warning(_("If any number differs, stop. Somebody may have replaced the file.")),
        codeCheck("called"),
        actions(submit(_("Continue")), button("no", _("No: cancel"), () => done(false)))));
    moment();
    return same;
}

/** Two panels side by side. The decision stays in view, however long its subject is. */
export function decisionColumns(subject: Content, decision: Content) {
    return make("div two decision", {}, make("section card stack", {}, subject),
        make("section card first stack", {}, decision));
}

/** Begins another journey. A caller that awaits this never continues. */
export function leaveFor(journey: () => unknown) {
    goOutside(journey);
    return never();
}

/** @param name of the screen */
export function tell(name: string, view: View) {
    return question(name, (done) => [view(), button("continue", _("Continue"), done, "main")]);
}

/** A job's warnings. People itself says whether a keeper is connected, and a reply is due. */
export function journalNotes(answer: Answer) {
    return warningNotes(answer, "no-keeper-reachable", "keeper-spooled", "answer-for-other",
        "entrusted-key", // The request's own screen says this.
        "sender-unconfirmed", "sender-revoked"); // vouch.ts asks about these two.
}

/** @param kind the reason code */
export function mailProblem(kind = "") {
    const all: Record<string, () => string> = {
        "not-for-me": () => _("That file belongs to another film or person."),
        "mail-damaged": () => _("That is the wrong file, or it was damaged. Ask for it again."),
        "mail-foreign": () => _("That file belongs to another film or person."),
        "mail-is-reply": () => _("That is a reply file. Give it to somebody who has the keepers."),
        "mail-is-journal": () => _("That is a journal file. Ask the trustee for their reply file."),
        "mail-stranger": () => _("The sender is not known in this team. Call the others."),
        "mail-revoked": () => _("That key is blocked, and may be stolen. Warn the others."),
        "mail-inviter": () => _("Ask the person who invited you for a journal file of their own."),
        "mail-nothing": () => _("You have no answers to send."),
        "mail-too-large": () => _("The journal is too large for mail. Carry a keeper's disk."),
    };
    return all[kind]?.();
}

export const NOT_FOR_ME: Answer = { exit: -1, error_kind: "not-for-me" };

export function failureBox(answer: Answer) {
    const known = mailProblem(answer.error_kind);
    return make("div box", { "data-kind": answer.error_kind },
        known ? big(known) : problemOf(answer));
}

/** @param more another way to go on */
export function explainFailure(title: View, answer: Answer, more?: View) {
    return question<undefined>("people-failed", (done) => [heading(title()), failureBox(answer),
        button("continue", _("Back"), () => done(undefined), "main"), more?.(),
        journalNotes(answer)]);
}

/** An answer, with the file that the job has written if it succeeded. */
export type WithFile<T> = T & { blob?: Blob };

/** Runs a job that writes {file}. */
export async function runForFile<J extends JobName>(job: J, values: JobFields, key?: JobKey,
    lines?: string[]): Promise<WithFile<AnswerOf<J>>> {
    moment();
    const begun = await within(begin(job, values, key, lines));
    const answer: AnswerOf<J> = await within<AnswerOf<J>>(ending(begun));
    const blob = answer.exit === 0 ? await within(host.outputOf(begun)) : undefined;
    return Object.assign(answer, { blob, exit: blob ? 0 : answer.exit || -1 });
}

/**
 * @param name of the screen
 * @param fileName with only an extension, the file is named after the time
 * @param what is above the button
 * @param then is below it
 * @returns whether it was saved
 */
export async function sendFile(name: string, blob: Blob, fileName: string, what: View,
    then: View = () => []): Promise<boolean> {
    const file = !fileName.startsWith(".") ? fileName
        : new Date().toISOString().replace(/\D/g, "").slice(0, 14) + fileName;
    for (let saved = false; ;) {
        const again = await question<boolean>(name, (done) => [what(),
            button("save", _("Save the file"), () => done(true), saved ? "" : "main"),
            saved && big(_("The file is in your Downloads folder:"), " ",
                make("bdi", { lang: "en" }, file)),
            then(), saved ? button("continue", _("Continue"), () => done(false), "main")
                : back(() => done(false))]);
        if (!again)
            return saved;
        if (await host.allowWriting() === BACK)
            continue;
        save(new Blob([blob], { type: "application/octet-stream" }), file);
        saved = true;
    }
}

/**
 * The productions in a key's folder, last joined first: `accept` names them film, film-2 and so on.
 * @returns with that key's passphrase
 */
export function productionsOf(key: Key): Key[] {
    const others = world.keys.filter((one) =>
        one.paths.home === key.paths.home && one.id !== key.id);
    return [key, ...others]
        .sort((a, b) => b.name.localeCompare(a.name, "en", { numeric: true }))
        .map((one) => ({ lockers: [], ...one, passphrase: key.passphrase }));
}

/** The key of a production that a job has just written to a stick. */
export async function keyOnStick(stick: string, passphrase: string, film: object): Promise<Key> {
    await host.people.lookAgain();
    const found = keyOf({ home64: btoa(stick), production64: btoa(pathOf(film, "production")) });
    const key = { ...found, passphrase, lockers: [] };
    session.unlocked.set(key.id, key);
    return key;
}
