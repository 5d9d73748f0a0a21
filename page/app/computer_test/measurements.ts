// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the test has measured. A member is absent if the test did not get that far.

import { type Answer } from "../../ui/core/answers";
import { type ProxyEstimate } from "../../ui/core/offload";
import { type DiskWork } from "../engine/messages";

/** `trial` of `offload --shrink --dry-run --measure`. */
export interface ProxyTrial {
    works: boolean;
    text?: string;
    clip_bytes: number;
    has_camera_proxy: boolean;
    codec: string;
    width: number;
    height: number;
    frames: number;
    duration_ms: number;
    frames_made: number;
    work_ms: number;
}

export type ProxyAnswer = Answer & { shrink?: ProxyEstimate, trial?: ProxyTrial };

export interface Measurements {
    /** Speeds are in bytes a second. */
    storing?: DiskWork & { speed: number, ms: number };
    restoreSpeed?: number;
    /** How many `._` files the system has put beside the stored files. */
    appleFiles?: number;
    /** The speed is absent if the card holds too little to measure. */
    card?: { isReadable: boolean, speed?: number, proxies?: ProxyAnswer };
    failure?: "full" | "unplugged" | "altered" | "other";
    /** The names of the browser's errors, and the kinds of the commands' errors. */
    errors: Set<string>;
    /** The name of the test's folder, if it could not be removed. */
    leftOver?: string;
}

/** It ends the test. Any other error is classified by its name. */
export class TestFailure extends Error {
    constructor(readonly failure?: Measurements["failure"]) {
        super(failure);
    }
}
