// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the program's errors, warnings and remarks in the user's language. The program's own text
// is for a terminal, so each kind of message has a sentence for screens in ../messages/.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { BACKUP_SENTENCES } from "../messages/backup";
import { FOOTAGE_SENTENCES } from "../messages/footage";
import { KEEPERS_SENTENCES } from "../messages/keepers";
import { PEOPLE_SENTENCES } from "../messages/people";
import { PIECES_SENTENCES } from "../messages/pieces";
import { PUBLISH_SENTENCES } from "../messages/publish";
import { SYSTEM_SENTENCES } from "../messages/system";
import { TESTIMONY_SENTENCES } from "../messages/testimony";
import { type Answer } from "./answers";
import { button } from "./controls";
import { big, folded, heading } from "./parts";
import { question, stage, type View } from "./screen";
import { lockerContents, personName } from "./terms";
import { plain, say } from "./text";
import { type Run } from "./world";

/** See "Message objects" in docs/reference/json.md. */
export interface Message {
    kind?: string;
    values?: Record<string, string | number | undefined>;
    /** In English, and only for details(). */
    text: string;
    cause?: Message;
}

/** For each kind: its sentence, and the names of the values that fill it. */
export type Sentences = Record<string, (() => [string, ...string[]]) | undefined>;

const SENTENCES: Sentences = { ...BACKUP_SENTENCES, ...FOOTAGE_SENTENCES, ...KEEPERS_SENTENCES,
    ...PEOPLE_SENTENCES, ...PIECES_SENTENCES, ...PUBLISH_SENTENCES, ...SYSTEM_SENTENCES,
    ...TESTIMONY_SENTENCES };

/** Further messages of one kind are folded, so that they cannot bury another kind. */
const SHOWN_OF_A_KIND = 4;

/** A backup's messages appear behind the lock too. Their other values may name clips or people. */
const SHOWN_WHEN_LOCKED = ["keeper", "keepers", "others", "wanted", "roll", "speed"];

let isDrawingLockedRun = false;

export function isLocked() {
    return isDrawingLockedRun || stage.name === "locked";
}

/** Whoever takes a locked laptop can open a key of their own. That must reveal no more of a run. */
export function maskedIfLocked(one: Run, view: () => Content) {
    const before = isDrawingLockedRun;
    isDrawingLockedRun = before || Boolean(one.behind_lock);
    try {
        return view();
    } finally {
        isDrawingLockedRun = before;
    }
}

function withCauses(message: Message | undefined): Message[] {
    return message ? [message, ...withCauses(message.cause)] : [];
}

/** Whether the message, or one of its causes, has one of these kinds. */
export function hasKind(message: Message | undefined, ...kinds: string[]): boolean {
    return withCauses(message).some((one) => kinds.includes(one.kind ?? ""));
}

export function failedWith(answer: Answer, ...kinds: string[]) {
    return kinds.includes(answer.error_kind ?? "") || hasKind(answer.error_message, ...kinds);
}

export function needsPassphrase(answer: Answer) {
    return failedWith(answer, "wrong-passphrase", "passphrase-needed", "passphrase-too-long");
}

/** A full path may mean nothing to the user, but a keeper's address is there to be checked. */
function shortValue(name: string, value: string | number = "?") {
    if (isLocked() && typeof value === "string" && !SHOWN_WHEN_LOCKED.includes(name))
        return "…";
    return name !== "address" && typeof value === "string" && value[0] === "/"
        ? value.split("/").filter(Boolean).pop() ?? value : value;
}

/** In these kinds, `name` is a second locker. */
const REPLACEMENT_KINDS = ["locker-replaced", "work-replaces-locker"];

function shownValue({ kind = "", values = {} }: Message, name: string) {
    const value = shortValue(name, values[name]);
    if (typeof value === "number")
        return value;
    if (name === "locker" || REPLACEMENT_KINDS.includes(kind))
        return lockerContents(value);
    return ["name", "others"].includes(name) && kind in PEOPLE_SENTENCES ? personName(value)
        : value;
}

/** The sentences of a message and its causes, each with its values. */
function sentencesOf(message: Message | undefined): Parameters<typeof say>[] {
    const byKind = new Map<unknown, Parameters<typeof say>>();
    for (const one of withCauses(message)) {
        const { kind = "" } = one;
        const [sentence, ...names] = SENTENCES[kind]?.() ?? [];
        if (sentence && !byKind.has(kind))
            byKind.set(kind, [sentence, ...names.map((name) => shownValue(one, name))]);
    }
    return [...byKind.values()];
}

function translated(message: Message | undefined): Content {
    const sentences = sentencesOf(message);
    return sentences.length > 0 && sentences.map((one, i) => [i > 0 && " ", say(...one)]);
}

function unknownMessage() {
    return _("Safelight found a problem. Details describes it in English.");
}

/** The program's own English text, closed until the user asks for it. */
export function details(sentences: (string | undefined)[]): Content {
    if (isLocked() && sentences.some(Boolean))
        return folded(_("Details"), make("p", {}, _("Unlock Safelight to read the details.")));
    return sentences.some(Boolean) && folded(_("Details"), [...new Set(sentences)].map((text) =>
        text && make("p said", { lang: "en", dir: "ltr" },
            text.split("\n").map(plain).join("\n"))));
}

/** One message, to be put inside a paragraph or row. */
export function messageText(message: Message): Content {
    return translated(message) || [unknownMessage(), details([message.text])];
}

function messagesOfOneKind(messages: Message[]): Content {
    const distinct = new Map(messages.map((one) => [JSON.stringify(sentencesOf(one)), one]));
    const lines = [...distinct.values()].map((one) =>
        make("p message", { "data-kind": one.kind ?? "" }, translated(one) || unknownMessage()));
    const more = lines.splice(SHOWN_OF_A_KIND);
    return [lines,
        more.length > 0 && folded(say(_("More of the same kind: %s"), more.length), more)];
}

/** A paragraph for each message. */
export function messageLines(all: Message[]): Content {
    return [...new Set(all.map((one) => one.kind))]
        .map((kind) => messagesOfOneKind(all.filter((one) => one.kind === kind)));
}

/** A paragraph for each message, and the English of all of them under Details. */
export function messageList(messages: (Message | undefined)[] = []): Content {
    const all = messages.flatMap((one) => one ?? []);
    return all.length > 0 && [messageLines(all), details(all.map((one) => one.text))];
}

function exitSentence(exit: number) {
    const sentences: Record<number, string | undefined> = {
        1: _("This computer could not do it. Check the disks, and try again."),
        2: _("Safelight cannot use what you typed or chose. Check it, and try again."),
        3: _("Something that is needed was not found. Check that the right disks are plugged in."),
        4: _("Some data is damaged or was altered. Delete nothing, and try another copy."),
        5: _("This was refused. Check that you chose the right key and file."),
        6: _("This cannot be finished yet. Check the disks and the network, and try again."),
        7: _("This is not safe yet. Do not format or delete anything."),
        130: _("This was stopped before it finished."),
    };
    return sentences[exit] ?? _("The operation stopped unexpectedly. Try again.");
}

/** Why a job failed, without Details. */
export function problemText(answer: Answer): Content {
    if (answer.status === 400)
        return _("A disk was unplugged. Plug it in again.");
    return translated(answer.error_message) || exitSentence(answer.exit);
}

export function problemOf(answer: Answer): Content {
    return [big(problemText(answer)), details([answer.error, answer.crash])];
}

/** Shows why a job failed, until the user wants to try again. */
export function trouble(title: View, answer: Answer) {
    return question("trouble", (done) => [heading(title()), make("div box", {}, problemOf(answer)),
        button("again", _("Try again"), done, "main")]);
}
