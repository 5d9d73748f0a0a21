// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the program's errors, warnings and remarks in the user's language.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "./answers";
import { button } from "./controls";
import { big, folded, heading } from "./parts";
import { question, type View } from "./screen";
import { plain } from "./text";

export interface Message {
    kind?: string;
    values?: Record<string, string | number | undefined>;
    text: string;
    cause?: Message;
}

export function hasKind(message: Message | undefined, ...kinds: string[]): boolean {
    return message !== undefined &&
        (kinds.includes(message.kind ?? "") || hasKind(message.cause, ...kinds));
}

export function failedWith(answer: Answer, ...kinds: string[]) {
    return kinds.includes(answer.error_kind ?? "") || hasKind(answer.error_message, ...kinds);
}

export function messageList(messages: (Message | undefined)[] = []): Content {
    return details(messages.map((message) => message?.text));
}

export function problemText(answer: Answer): Content {
    return problemOf(answer);
}

export function messageText(message: Message): Content {
    return details([message.text]);
}

/** The program's own English text, closed until the user asks for it. */
export function details(sentences: (string | undefined)[]): Content {
    return sentences.some(Boolean) && folded(_("Details"), [...new Set(sentences)].map((text) =>
        text && make("p said", { lang: "en", dir: "ltr" },
            text.split("\n").map(plain).join("\n"))));
}

/** Whether the passphrase was missing or wrong. Other errors may mention it too. */
export function needsPassphrase(answer: Answer) {
    return /wrong passphrase|passphrase is (needed|empty|over)/.test(answer.error || "");
}

export function problemOf(answer: Answer) {
    if (answer.error_kind === "unlock-memory")
        return [big(_("There is too little free memory. Close other programs, and try again.")),
            details([answer.error])];
    if (answer.status === 400)
        return big(_("A disk was unplugged. Plug it in again."));
    if (answer.exit === 6)
        return [big(_("Too few keepers are reachable. Plug in their disks, or check the network.")),
            details([answer.error])];
    return answer.error ? details([answer.error])
        : [big(_("The operation stopped unexpectedly. Nothing is lost.")), details([answer.crash])];
}

/** Shows why a job failed, until the user wants to try again. */
export function trouble(title: View, answer: Answer) {
    return question("trouble", (done) => [heading(title()), make("div box", {}, problemOf(answer)),
        button("again", _("Try again"), done, "main")]);
}
