// SPDX-License-Identifier: GPL-3.0-or-later
//
// An evening is one guided offload with several cards. This file gives each card its own view of
// that run, so that the other screens handle it like a single card. Everything is derived from what
// the host has recorded, because a window may be opened again at any step.

import { type Progress } from "../core/answers";
import { answerOf, progressOf, resultOf } from "../core/jobs";
import { type EveningCard, type Step, type Verdict } from "../core/offload";
import { type Run, world } from "../core/world";
import { hasMovedOn, stepOf } from "./cards";

/** A step or a verdict. */
interface CardEvent {
    line?: Step | { step: undefined, verdict: Verdict, card_in_use: boolean };
    time_s: number;
    /** How many warnings came before it. */
    warnings: number;
    /** The last one before a verdict. It names the verified keepers. */
    progress?: Progress;
}

const COPY_STEPS = ["connect", "source", "one-drive", "begin", "pull-card"];

function replayEvents(run: Run) {
    const cards = new Map<string, EveningCard>();
    // The user can still drop this card, so it does not yet replace an earlier attempt.
    let copying: EveningCard | undefined, assigned = 0;
    for (const event of (run.card_events ?? []).map((text) => answerOf<CardEvent>(text))) {
        const { line } = event, warnings = run.warnings.slice(assigned, event.warnings);
        assigned = event.warnings;
        if (line && line.step === undefined) {
            const { verdict, card_in_use: isInUse } = line, { roll = "" } = verdict;
            const card = copying?.roll === roll ? copying
                : cards.get(roll) ?? { roll, warnings: [] };
            card.warnings.push(...warnings);
            card.result = { time_s: event.time_s, progress: JSON.stringify(event.progress ?? {}),
                ...card.result, verdict, isInUse };
            cards.set(roll, card);
        } else if (line?.roll && COPY_STEPS.includes(line.step)) {
            copying ??= { roll: line.roll, warnings: [] };
            copying.step = line;
            copying.warnings.push(...warnings);
            if (line.step === "pull-card")
                cards.set(copying.roll, copying);
        } else {
            if (copying && line?.waiting?.includes(copying.roll)) // A local folder is not pulled.
                cards.set(copying.roll, copying);
            copying = undefined;
            for (const { result } of cards.values())
                if (result) // The line that releases a card may be too long for the host.
                    result.isInUse = false;
        }
    }
    if (copying) {
        copying.warnings.push(...run.warnings.slice(assigned));
        cards.set(copying.roll, copying);
    }
    return [...cards.values()];
}

function viewOfCard(run: Run, card: EveningCard): Run {
    const { roll, result, warnings } = card;
    const isOwnProgress = [undefined, roll, roll + "-proxies"].includes(progressOf(run).roll);
    return { ...run, card, name: roll, warnings, verdict_s: result?.time_s,
        progress: result?.progress ?? (isOwnProgress ? run.progress : ""),
        stopped: run.stopped && !result?.verdict.reason_kinds?.length,
        pulled: !world.choosesDisks }; // The window must not try again with what is in the reader.
}

/** Each poll brings new objects, and a redraw asks many times. */
const replayed = new WeakMap<Run, EveningCard[]>();

function replayedCards(run: Run) {
    const cards = replayed.get(run) ?? replayEvents(run);
    replayed.set(run, cards);
    return cards;
}

export function lastCopyStep(one: Run) {
    return (one.card ?? replayedCards(one)[0])?.step;
}

/** The cards of a host's run, in the order of their copies. A single card is the run itself. */
export function cardsOf(run: Run): Run[] {
    const cards = replayedCards(run);
    return cards.length > 1 ? cards.map((card) => viewOfCard(run, card)) : [run];
}

/** The host's run that this card belongs to. */
export function wholeRun(one: Run) {
    return world.runs.find((run) => run.run === one.run) ?? one;
}

/** This card, and the others of its run. */
export function eveningOf(one: Run) {
    return cardsOf(wholeRun(one));
}

/** The final result wins. After a crash, a card keeps its verdict, and the others get the error. */
export function verdictInEvening(one: Run, { roll, result }: EveningCard): Verdict | undefined {
    const last = resultOf<"offload">(one);
    const final = last?.cards?.find((card) => card.roll === roll), own = final ?? result?.verdict;
    if (own === undefined)
        return last && { ...last, safe: undefined };
    return { ...own, verb: "offload", rotation: last?.rotation ?? own.rotation,
        ...last && !final && result?.isInUse && { proxies: { stopped: true } } };
}

/** The card that the command is working on, or asks for. Otherwise one without a verdict. */
export function activeCard(run: Run) {
    const cards = cardsOf(run), open = cards.filter((one) => !one.card?.result);
    const step = stepOf(run);
    const isReadingBack = step && !COPY_STEPS.includes(step.step) && hasMovedOn(run);
    const roll = isReadingBack ? progressOf(run).roll : step?.roll;
    return cards.find((one) => one.card?.result?.isInUse) ??
        cards.find((one) => one.name === roll) ?? open[0] ?? cards[cards.length - 1];
}

/** The card that got its verdict just before the newest step. It may still be in the reader. */
export function justFinishedCard(one: Run) {
    const [before, line] = (one.card_events ?? []).slice(-2)
        .map((text) => answerOf<CardEvent>(text).line);
    return before && before.step === undefined && line?.step
        ? eveningOf(one).find((card) => card.name === before.verdict.roll) : undefined;
}
