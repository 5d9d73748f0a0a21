// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures how long the computer has slept. A browser has no clock for that: performance.now()
// stops during sleep on some systems, and goes on under Windows. So a timer reads the wall clock
// every second, and a long gap between two readings counts as sleep.

const SLEEP_TICK_MS = 1000;
const SLEEP_GAP_MS = 5000; // No computer hibernates and wakes sooner.

const sleepClock = { readAt: 0, totalMs: 0 };

/** The first call starts the timer, which ends with the worker. */
export function sleptMs(): number {
    const now = Date.now(), gap = Math.abs(now - sleepClock.readAt); // a clock can go back
    if (sleepClock.readAt === 0)
        setInterval(sleptMs, SLEEP_TICK_MS);
    else if (gap > SLEEP_GAP_MS)
        sleepClock.totalMs += gap;
    sleepClock.readAt = now;
    return sleepClock.totalMs;
}
