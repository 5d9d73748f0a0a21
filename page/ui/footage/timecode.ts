// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes a count of frames as a timecode, in the same form as ffprobe.

export function twoDigits(...numbers: number[]) {
    return numbers.map((one) => String(Math.floor(one)).padStart(2, "0")).join(":");
}

export function canDropFrames(rate: number) {
    return rate % 30 === 0;
}

/**
 * Drop-frame timecode skips the first numbers of each minute, except of every tenth.
 * @param rate is rounded: 30 for 29.97
 */
export function timecodeOf(frame: number, rate: number, drops: boolean) {
    const skipped = drops ? rate / 15 : 0, tenMinutes = 600 * rate - 9 * skipped;
    const number = frame + skipped * (9 * Math.floor(frame / tenMinutes) +
        Math.floor(Math.max(0, frame % tenMinutes - skipped) / (60 * rate - skipped)));
    const seconds = Math.floor(number / rate);
    return twoDigits(seconds / 3600 % 24, seconds / 60 % 60, seconds % 60) + (drops ? ";" : ":") +
        String(number % rate).padStart(String(rate - 1).length, "0");
}

/** The opposite of timecodeOf(). */
export function frameOf(timecode: string, rate: number) {
    const [hours, minute, seconds, frames] = timecode.split(/[:;]/).map(Number);
    const minutes = 60 * hours + minute, skipped = timecode.includes(";") ? rate / 15 : 0;
    return (60 * minutes + seconds) * rate + frames -
        skipped * (minutes - Math.floor(minutes / 10));
}
