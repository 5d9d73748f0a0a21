// SPDX-License-Identifier: GPL-3.0-or-later
//
// The warnings of one job. Each screen shows them on the thing that they are about.

import { type Content, make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { type Answer } from "./answers";
import { answerOf } from "./jobs";
import { hasKind, type Message, messageList } from "./messages";
import { soft } from "./parts";
import { session } from "./session";
import { say } from "./text";
import { type Run } from "./world";

/** An answer, or a shared run, which need not have ended. */
type Source = Pick<Answer, "warning_messages"> | Run | undefined;

/** Prefers the answer of a run, which has room for more warnings than the host keeps. */
export function warningsOf(from: Source): Message[] {
    if (from === undefined || !("errand" in from))
        return from?.warning_messages ?? [];
    return session.answers.get(from.run)?.warning_messages ??
        from.warnings.map((line) => answerOf<Message>(line));
}

function countOmitted(from: Source) {
    return from !== undefined && "errand" in from
        ? from.warnings.length + from.warnings_omitted - warningsOf(from).length : 0;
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
    const omitted = countOmitted(from);
    return (messages.length > 0 || omitted > 0) && make("div warning-notes", {}, icon("alert"),
        make("div grow", {}, messageList(messages),
            omitted > 0 && soft(say(_("Warnings not shown: %s."), omitted))));
}

export function dropWarnings(_pattern: RegExp) {}
export function addWarning(_text: string) {}
