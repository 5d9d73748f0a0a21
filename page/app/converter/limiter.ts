// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns down the passages of one channel that exceed full scale, as FFmpeg's encoder does. A
// recording in 32-bit float has them, and a browser's encoder would cut off their peaks.

export const WINDOW_SAMPLES = 256;
const RELEASE = 1.01; // for each window: 16 dB in a second
const GAIN_MIN = 1e-6;

function gainFor(samples: Float32Array) {
    let peak = 1;
    for (let i = 0; i < samples.length; i++)
        if (Math.abs(samples[i]) > peak)
            peak = Math.abs(samples[i]);
    return Math.max(GAIN_MIN, 1 / peak);
}

export class Limiter {
    private gain?: number;

    /** Changes the first `count` samples, and looks one window beyond them. */
    apply(samples: Float32Array, count: number) {
        const allowedAt = (at: number) => gainFor(samples.subarray(at, at + WINDOW_SAMPLES));
        let allowed = allowedAt(0);
        for (let at = 0; at < count; at += WINDOW_SAMPLES) {
            const from = this.gain ?? allowed, next = allowedAt(at + WINDOW_SAMPLES);
            const to = Math.min(from * RELEASE, allowed, next);
            if (from < 1 || to < 1)
                for (let i = 0; i < WINDOW_SAMPLES; i++)
                    samples[at + i] *= from + (to - from) * i / WINDOW_SAMPLES;
            this.gain = to;
            allowed = next;
        }
    }
}
