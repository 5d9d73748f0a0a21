// SPDX-License-Identifier: GPL-3.0-or-later
//
// The question "Did NAME do this?", before a revocation and after it (ARREST-2, ARREST-3).
// Items are grouped by key and kind, so that thousands of one kind cannot bury another kind.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { messageLines } from "../core/messages";
import { heading, pill, small, warning } from "../core/parts";
import { draw } from "../core/screen";
import { personName } from "../core/terms";
import { facts, named, say } from "../core/text";
import { type WorkAnswer, type WorkItem } from "./answers";
import { dateOf, dayOf } from "./parts";
import { whomToCall, workEffects } from "./work_effects";

const FIRST_SHOWN = 3, MORE_SHOWN = 50;
export const WORK_ANSWERS: WorkAnswer[] = ["yes", "no", "unsure"];

/** The buttons change the `answer` of its items. */
export interface WorkGroup {
    items: (WorkItem & { answer: WorkAnswer })[];
    shown: number;
}

/** All unknown keys count as one owner, because a thief can make any number of them. */
export function workOwner(item: WorkItem) {
    return item.who ? item.key : "unknown";
}

/** @param answer of the items for which the program suggests none */
export function groupWork(items: WorkItem[] = [], answer: WorkAnswer = "unsure"): WorkGroup[] {
    const groups = new Map<string, WorkGroup>();
    for (const item of items) {
        const name = [workOwner(item), item.kind, item.unseen].join();
        const group = groups.get(name) ?? { items: [], shown: FIRST_SHOWN };
        group.items.push({ ...item, answer: item.suggested ?? answer });
        groups.set(name, group);
    }
    return [...groups.values()];
}

export function workAnswered(groups: WorkGroup[], answer: WorkAnswer) {
    return groups.flatMap((group) => group.items.filter((item) => item.answer === answer));
}

/**
 * The answers for a job that revokes, as a file, because a command line is too short for them.
 * Work that appears or grows after the question was shown stays undecided.
 */
export function workAnswerField(groups: WorkGroup[]) {
    const answers = groups.flatMap((group) => group.items)
        .filter((item) => item.answer !== "unsure")
        .map((item) => item.id + "=" + item.answer);
    return { upload: new Blob([["unseen=unsure", "other=unsure", ...answers].join()]) };
}

function workAnswerLabel(answer: WorkAnswer) {
    return { yes: _("Yes"), no: _("No"), unsure: _("Not sure") }[answer];
}

function workRow(id: string, subject: Content, items: WorkGroup["items"], offered: WorkAnswer[]) {
    const toggle = (answer: WorkAnswer) => make("button", { type: "button", "data-answer": answer,
        "aria-pressed": String(items.every((item) => item.answer === answer)), onclick: () => {
            items.forEach((item) => Object.assign(item, { answer }));
            draw();
        } }, workAnswerLabel(answer));
    return make("div row wrap work-row", { id }, make("div grow", { id: id + "-text" }, subject),
        offered.length > 0 && make("div work-answers",
            { role: "group", "aria-labelledby": id + "-text" }, offered.map(toggle)));
}

/** Testimony records only its day. A time of midnight would seem to precede that day's arrest. */
function claimedTime({ claimed }: WorkItem) {
    return claimed % 86400 === 0 ? dayOf(claimed) : dateOf(claimed);
}

function workRows(group: WorkGroup, offered: WorkAnswer[]) {
    const { items, shown } = group;
    const subject = (item: WorkItem) => [messageLines(item.acts),
        small(facts(named(claimedTime(item)), !item.who && named(item.key.slice(0, 8))))];
    const showMore = () => {
        group.shown += MORE_SHOWN;
        draw();
    };
    return [items.length > 1 && offered.length > 0 && workRow("all-" + items[0].id,
        make("b", {}, say(_("One answer for all %s"), items.length)), items, offered),
    items.slice(0, shown).map((item) => workRow("work-" + item.id, subject(item), [item], offered)),
    items.length > shown && button("more-work",
        say(_("More of the same kind: %s"), items.length - shown), showMore, "link")];
}

function workSection(group: WorkGroup, offered: WorkAnswer[], explained: WorkAnswer[]) {
    const [{ who, kind, unseen }] = group.items, effects = workEffects(kind);
    return make("div work-group", { "data-work": kind },
        make("div row wrap", {}, heading(who ? say(_("Did %s do this?"), personName(who))
            : _("Did one of your people do this, with an unknown key?")),
        unseen && pill(_("Nobody else had seen this yet."), "alert", "warn")),
        explained.length > 1 && small(whomToCall(kind)), workRows(group, offered),
        make("dl", {}, explained.map((answer) =>
            [make("dt", {}, workAnswerLabel(answer)), make("dd", {}, effects[answer])])));
}

/** @param explained the answers whose effects are shown */
export function workQuestion(groups: WorkGroup[], offered = WORK_ANSWERS, explained = offered) {
    return groups.map((group) => workSection(group, offered, explained));
}

export function phoneWarning() {
    return warning(_("Never call or write to the phone of a person who may be arrested."));
}

/** Appears beside the button that records the answers, since most of them may be out of view. */
export function workTotals(groups: WorkGroup[]): Content {
    return groups.length > 0 && [make("p", { id: "work-totals", role: "status" },
        make("b", {}, say(_("Your answers: %1$s Yes, %2$s No, %3$s Not sure."),
            ...WORK_ANSWERS.map((answer) => workAnswered(groups, answer).length))),
        groups[0].items[0].suggested && small(_("Do not wait for a call: answer Not sure.")),
        small(_("A Yes is final. The other answers can be changed later. A thief can fake a date."))),
    phoneWarning()];
}
