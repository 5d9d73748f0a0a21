// SPDX-License-Identifier: GPL-3.0-or-later
//
// Notices that nobody has used a small page for ten minutes.

const IDLE_MS = 10 * 60 * 1000;

/** @param isWorking the minutes do not run while it returns true */
export function whenIdle(action: () => void, isWorking = () => false) {
    // The first clock can be set back, and the second one stops while the device sleeps.
    const clocks = () => [Date.now(), performance.now()];
    let lastUse = clocks();
    const check = (isUsed: boolean) => {
        const expired = clocks().some((now, i) => now - lastUse[i] >= IDLE_MS);
        if (expired || isUsed)
            lastUse = clocks();
        if (expired)
            action();
    };
    setInterval(() => check(isWorking()), 1000);
    document.addEventListener("visibilitychange", () => check(false));
    for (const name of ["pointerdown", "click", "keydown", "input", "wheel", "drop"])
        document.addEventListener(name, () => check(true), { capture: true, passive: true });
}
