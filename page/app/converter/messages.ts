// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages between the engine (engine/converter_calls.ts) and the converter (worker.ts).

/** As engine/converter.c writes it. Only "proxy" gets the fields that describe the clip. */
export interface Job {
    task: "probe" | "check" | "proxy" | "samples";
    /** for the proxy's timecode track; "" for none */
    timecode: string;
    isSoundFile: boolean;
    /** a recorder's samples since midnight; 0 for none */
    timeReference: number;
    /** bits per second */
    videoRate: number;
    channelRate: number;
    sampleRate: number;
    channels: number;
    /** The first try has failed, so this one avoids the graphics card if it can. */
    isSecondTry?: boolean;
}

/** In the order of enum outcome in engine/converter.c. */
export const OUTCOMES = ["done", "format", "video", "sound", "encoder", "failed", "hung",
    "graphics"] as const;
export type Outcome = typeof OUTCOMES[number];

/** The engine answers a read or write, and only then does the converter send the next. */
export type ToEngine =
    { type: "read", at: number, count: number } |
    { type: "write", bytes: Uint8Array } |
    { type: "end", outcome: Outcome };

export class Refusal extends Error {
    constructor(public outcome: Outcome) {
        super(outcome);
    }
}
