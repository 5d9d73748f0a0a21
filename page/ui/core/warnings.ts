// SPDX-License-Identifier: GPL-3.0-or-later
//
// The warnings of one job. Each screen shows them on the thing that they are about.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "./answers";
import { answerOf } from "./jobs";
import { hasKind, type Message, messageList } from "./messages";
import { soft } from "./parts";
import { session } from "./session";
import { say } from "./text";
import { type Run } from "./world";

type Warned = Pick<Answer, "warning_messages" | "warnings_omitted">;
type Source = Warned | Run | undefined;

/** Prefers the answer of a run: it has every kind, and the host keeps only the first lines. */
function collect(from: Source = {}): Warned {
    if (!("errand" in from))
        return from;
    const answer = session.answers.get(from.run);
    return answer?.warning_messages ? answer : { warnings_omitted: from.warnings_omitted,
        warning_messages: from.warnings.map((line) => answerOf<Message>(line)) };
}

/** @param from an answer, or a shared run, which need not have ended */
export function warningsOf(from: Source): Message[] {
    return collect(from).warning_messages ?? [];
}

export function warnedOf(from: Source, ...kinds: string[]) {
    return warningsOf(from).some((message) => hasKind(message, ...kinds));
}

export function warningsAbout(from: Source, keeper: string) {
    return warningsOf(from).filter((message) => message.values?.keeper === keeper);
}

/** @param explained the kinds that the screen shows in its own way */
export function warningNotes(from: Source, ...explained: string[]): Content {
    const messages = warningsOf(from).filter((message) => !hasKind(message, ...explained));
    const omitted = collect(from).warnings_omitted ?? 0;
    return messages.length > 0 && make("div warning-notes", {}, messageList(messages),
        omitted > 0 && soft(say(_("Warnings not shown: %s."), omitted)));
}

export function dropWarnings(_pattern: RegExp) {}
export function addWarning(_text: string) {}
