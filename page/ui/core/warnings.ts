// SPDX-License-Identifier: GPL-3.0-or-later
//
// The warnings of one job. Each screen shows them on the thing that they are about.

import { type Content, make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { type Answer } from "./answers";
import { button } from "./controls";
import { answerOf } from "./jobs";
import { hasKind, type Message, messageList } from "./messages";
import { soft } from "./parts";
import { draw } from "./screen";
import { session, sessionState } from "./session";
import { say } from "./text";
import { type Run } from "./world";

/** An answer, or a shared run, which need not have ended. */
type Source = Pick<Answer, "warning_messages"> | Run | undefined;

/**
 * Only the first job that reads the journal reports these, and that job may have no screen. They
 * can reveal a stolen key, so they stay above every screen until the user has read them.
 */
const REPORTED_ONCE = ["keeper-added", "keeper-moved", "old-share-erased", "old-share-remains"];

/** The jobs that report these have no result screen. */
const WITHOUT_SCREEN = ["keeper-still-answers", "roll-skipped"];

const NEWS_KINDS = [...REPORTED_ONCE, ...WITHOUT_SCREEN];

const news = sessionState(() => ({ seen: new Set<string>(), unread: [] as Message[] }));

/** Prefers the answer of a run, which has room for more warnings than the host keeps. */
export function warningsOf(from: Source): Message[] {
    if (from === undefined || !("errand" in from))
        return from?.warning_messages ?? [];
    const answer = from.card ? undefined : session.answers.get(from.run); // It covers all cards.
    return answer?.warning_messages ?? from.warnings.map((line) => answerOf<Message>(line));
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

function warningBox(...content: Content[]) {
    return make("div warning-notes", {}, icon("alert"), make("div grow", {}, content));
}

/** A screen's own "not connected" does not explain these causes, so they are always shown. */
export const SERVER_REFUSALS = ["server-limit", "server-refuses"];

/** "Open questions" shows what needs an answer. This warning would stay after the last answer. */
function isOnlyRevokedWork({ kind, values }: Message) {
    return kind === "journal-untrusted" && values?.count === 0;
}

/** @param explained the kinds that the screen shows in its own way */
export function warningNotes(from: Source, ...explained: string[]): Content {
    const messages = warningsOf(from).filter((one) => !isOnlyRevokedWork(one)).filter((message) =>
        hasKind(message, ...SERVER_REFUSALS) || !hasKind(message, ...explained, ...NEWS_KINDS));
    const omitted = countOmitted(from);
    return (messages.length > 0 || omitted > 0) && warningBox(messageList(messages),
        omitted > 0 && soft(say(_("Warnings not shown: %s."), omitted)));
}

/** @param lines warnings from the host, which repeats those of shared runs in every reply */
export function collectNews(lines: string[]) {
    const { seen, unread } = news();
    for (const line of lines) {
        const message = seen.has(line) ? undefined : answerOf<Message>(line);
        seen.add(line);
        if (message && hasKind(message, ...NEWS_KINDS))
            unread.push(message);
    }
}

export function newsBanner(): Content {
    const { unread } = news();
    const dismiss = () => {
        unread.length = 0;
        draw();
    };
    return unread.length > 0 && make("div", { id: "news", role: "alert" },
        warningBox(messageList(unread)), button("news-read", _("OK"), dismiss));
}
