// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps `world` up to date with the state of the host.

import { type Progress } from "./answers";
import { host } from "./host";
import { answerOf } from "./jobs";
import { type Step } from "./offload";
import { draw, pause, stage } from "./screen";
import { session } from "./session";
import { collectNews } from "./warnings";
import { type HiddenWork, type Run, world } from "./world";

/** The reply to /state. */
export interface HostState {
    session: number;
    plugs: number;
    volume_changes: number;
    windows: number;
    working: boolean;
    hidden_work: HiddenWork;
    journal_progress?: string;
    listed?: number;
    guided?: boolean;
    practice?: boolean;
    no_mount?: boolean;
    no_remote_keepers?: boolean;
    warnings: string[];
    warnings_omitted: number;
    runs: Run[];
}

const AUTOMOUNT_MS = 1500; // A desktop has mounted a new disk by then, if it can.

let lastRequest = 0, lastReply = 0;

/** The shell sets these. */
export const onPoll = { locked: () => {}, updated: () => {} };

export function isClipPlaying() {
    return [...document.querySelectorAll<HTMLMediaElement>("video, audio")]
        .some((player) => !player.paused && !player.ended && player.readyState > 2);
}

async function fetchResults() {
    const { answers } = session; // After a lock, a late result goes to the discarded session.
    for (const one of world.runs)
        if (one.ended && !answers.has(one.run)) {
            const { status, text } = await host.post("/answer", { run: one.run });
            if (status === 200)
                answers.set(one.run, answerOf(text));
        }
}

export function unfinishedProgress(line = "") {
    const at = answerOf<Progress>(line);
    return (at.done_bytes ?? 0) < (at.all_bytes ?? 0) ? at : undefined;
}

/** Asks the host for its state, and redraws. */
export async function poll() {
    const touched = world.touched || isClipPlaying(), request = ++lastRequest;
    world.touched = false;
    const state = answerOf<HostState>((await host.post("/state", { touched })).text);
    if (state.session === world.session) { // A late reply counts too: warnings are sent only once.
        state.warnings.forEach((line) => stage.onWarning?.(line));
        // News has keepers' addresses, and appears above the question for the passphrase too.
        collectNews([state, ...state.runs.filter((one) => !one.behind_lock)]
            .flatMap((one) => one.warnings));
    }
    if (state.session === undefined || request < lastReply)
        return;
    lastReply = request;
    const locked = world.session !== 0 && state.session !== world.session;
    const plugged = state.plugs !== world.plugs;
    if (world.volumeChanges >= 0 && state.volume_changes !== world.volumeChanges && !plugged)
        pause(AUTOMOUNT_MS).then(host.lookAround);
    Object.assign(world, { session: state.session, plugs: state.plugs, windows: state.windows,
        volumeChanges: state.volume_changes, guided: state.guided, noMount: state.no_mount,
        noRemoteKeepers: state.no_remote_keepers, working: state.working,
        hiddenWork: state.hidden_work, listed: state.listed,
        hasPractice: state.practice, runs: state.runs.sort((a, b) => a.run - b.run) });
    for (const one of world.runs)
        one.steps ??= one.step ? [answerOf<Step>(one.step)] : [];
    if (locked)
        onPoll.locked();
    Object.assign(world, { journalProgress: unfinishedProgress(state.journal_progress) });
    if (plugged)
        host.lookAround();
    onPoll.updated();
    await fetchResults();
    draw();
}
