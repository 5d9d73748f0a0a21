// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows one screen at a time. A screen is a function that returns its current content, and is
// called again on every update. A journey is a function that shows screens one after another.

import { part } from "../../common/basics";
import { type Content, make, patchChildren } from "../../common/dom";
import { _ } from "../../common/language";
import { heading } from "./parts";
import { APART } from "./text";
import { world } from "./world";

export type View = () => Content;

/** The answer of a screen that the user left with "Back". */
export const BACK = -1;
export type Back = typeof BACK;

interface Stage {
    /** Counts the journeys, so that one which was left can be told from the current one. */
    journey: number;
    name: string;
    view: View;
    /** Stays above every screen of this journey. */
    above: View;
    /** The shell draws the side bar here, and returns what is above all screens. */
    frame: View;
    /** Takes the files that are dropped during this journey. */
    onDrop?: (files: Blob[]) => unknown;
    /** Takes each warning, as a line of JSON, from the jobs that are not shared. */
    onWarning?: (line: string) => unknown;
    onLeave: (() => void)[];
    toReveal: string;
    /** The heading is also the title. The app sets none, because a browser records titles. */
    titled: boolean;
    headings: number;
    /** The passphrase fields of this screen whose text is shown, and the codes whose words are. */
    unmasked: Set<string>;
}

export const stage: Stage = {
    journey: 0, name: "", view: () => [], above: () => [], frame: () => [],
    onLeave: [], toReveal: "", titled: true, headings: 0, unmasked: new Set(),
};

/** Scrolls an element into view as soon as it is drawn. */
export function reveal(selector: string) {
    stage.toReveal = selector;
}

export function draw() {
    const screen = part("screen");
    const isNew = screen.dataset.name !== stage.name;
    stage.headings = 0;
    patchChildren(screen, make("main", {},
        make("div", { id: "above" }, stage.frame(), stage.above()),
        make("div view", { id: "at-" + stage.name }, stage.view())));
    screen.dataset.name = stage.name;
    const title = screen.querySelector("h1");
    if (stage.titled)
        document.title = title === null ? "Safelight" : title.textContent + APART + "Safelight";
    if (isNew)
        (screen.querySelector<HTMLElement>("input:not([hidden], [type=search]), textarea") ?? title)
            ?.focus({ preventScroll: true });
    const revealed = stage.toReveal && screen.querySelector(stage.toReveal);
    if (revealed) {
        stage.toReveal = "";
        window.scrollTo(0, 0);
        revealed.scrollIntoView({ block: "nearest" });
    }
}

export function show(name: string, view: View) {
    if (name !== stage.name) {
        window.scrollTo(0, 0);
        stage.unmasked.clear();
    }
    Object.assign(stage, { name, view });
    draw();
}

/** Shows a screen until it calls `done`, after a click or because of what it sees. */
export function question<T = void>(name: string,
    view: (done: (answer: T) => undefined) => Content) {
    return new Promise<T>((resolve) => show(name, () => view((answer) => void resolve(answer))));
}

/** Which of a screen's jobs is running, counted from 0, and how many it needs. */
type JobPosition = [current: number, all: number];

/** It fills while a job lists the keepers' entries, and again while it reads the new ones. */
export function waitingBar([current, all]: JobPosition = [0, 1],
    { journalProgress: at, listed = 1 }: Pick<typeof world, "journalProgress" | "listed"> = world) {
    const ofJob = at ? (at.done_bytes ?? 0) / (at.all_bytes ?? 1) : listed % 1;
    return make("progress", { value: (current + ofJob) / all || undefined, "aria-hidden": "true" });
}

export function moment(text: View = () => _("One moment."), position?: JobPosition) {
    show("moment", () => [heading(text()), waitingBar(position)]);
}

/** Leaves the current journey, and begins another in the same place. */
export function go<A extends unknown[]>(journey: (...given: A) => unknown, ...given: A) {
    stage.journey++;
    stage.above = () => [];
    stage.onDrop = stage.onWarning = undefined;
    stage.onLeave.splice(0).forEach((cleanUp) => cleanUp());
    moment();
    journey(...given);
}

/** Runs `cleanUp` when the current journey is left, also by the lock. */
export function onLeave(cleanUp: () => void) {
    stage.onLeave.push(cleanUp);
}

/** A journey that waits for this never continues, and what it holds is freed. */
export function never(): Promise<never> {
    return new Promise(() => {});
}

/** Waits for a promise, but continues only if the journey was not left meanwhile. */
export async function within<T>(promise: Promise<T>): Promise<T> {
    const journey = stage.journey;
    const value = await promise;
    return journey === stage.journey ? value : never();
}

export function pause(ms: number) {
    return new Promise<void>((done) => setTimeout(done, ms));
}
