// SPDX-License-Identifier: GPL-3.0-or-later
//
// Joins the frames of a RAW clip or of a timelapse, so that they appear as one clip.

import { nameOf } from "../core/paths";
import { FRAME_FILE } from "./extensions";
import { folderOf } from "./reader";
import { type Clip } from "./rolls";

const TIMELAPSE_FRAMES_MIN = 50, UNTIMED_PHOTOS_MIN = 300;
const PHOTO_NAME = /^(?!G\d)\w{4}\d{4}\./; // G0010001 is a GoPro's series.
const NUMBER_STEP_MAX = 5; // People delete a spoiled frame.
const NUMBERED = /^(.*\D|)(\d{1,15})(\D*\.\w+)$/;

/** A camera names the frames of a RAW clip after their folder. */
function rawClip(files: Clip[]): Clip[] {
    const path = folderOf(files[0].path), name = nameOf(path);
    const frames = files.filter((one) => FRAME_FILE.test(one.name) && one.name.startsWith(name));
    return frames.length === 0 ? [] : [{ ...frames[0], path, name, frames, kind: "video",
        isSequence: true, bytes: frames.reduce((sum, one) => sum + one.bytes, 0) }];
}

/** FAT stores times in steps of two seconds, and a night's exposures grow longer. */
function continuesRun(run: { file: Clip, number: number }[], file: Clip, number: number) {
    const [first, last] = [run[run.length - 2], run[run.length - 1]];
    if (number - last.number > NUMBER_STEP_MAX)
        return false;
    const interval = (file.modified - last.file.modified) / (number - last.number);
    const before = first ? (last.file.modified - first.file.modified) / (last.number - first.number)
        : interval;
    return Math.abs(interval - before) <= 2 + Math.abs(before) / 4;
}

/** Copying can give all photographs one time, and then only their number or folder tells. */
function isTimelapse(frames: Clip[]) {
    const [{ name, path, modified }] = frames;
    const isTimed = Math.abs(frames[frames.length - 1].modified - modified) >= frames.length / 2;
    return frames.length >= (isTimed || !PHOTO_NAME.test(name) || /lapse/i.test(path)
        ? TIMELAPSE_FRAMES_MIN : UNTIMED_PHOTOS_MIN);
}

/** Photographs are numbered too, but only a timelapse has so many at even intervals. */
function timelapses(stills: Clip[]): Clip[] {
    const series = new Map<string, { file: Clip, number: number }[]>();
    for (const file of stills) {
        const [, before, digits, after] = NUMBERED.exec(file.name) ?? [];
        const name = before + "/" + after, frame = { file, number: Number(digits) };
        if (digits !== undefined && !series.get(name)?.push(frame))
            series.set(name, [frame]);
    }
    return [...series.values()].flatMap((frames) => {
        const runs: (typeof frames)[] = [];
        for (const frame of frames.sort((a, b) => a.number - b.number))
            if (runs.length > 0 && continuesRun(runs[runs.length - 1], frame.file, frame.number))
                runs[runs.length - 1].push(frame);
            else
                runs.push([frame]);
        return runs.map((run) => run.map(({ file }) => file)).filter(isTimelapse)
            .map((files) => ({ ...files[0], frames: files }));
    });
}

/** Returns the files of one folder, with each sequence in the place of its frames. */
export function joinSequences(files: Clip[]): Clip[] {
    const raw = files.length > 0 ? rawClip(files) : [];
    const joined = raw.length > 0 ? raw : timelapses(files.filter((one) => one.kind === "still"));
    const sequenceOf = new Map(joined.flatMap((sequence) =>
        (sequence.frames ?? []).map((frame) => [frame, sequence] as const)));
    return [...new Set(files.map((file) => sequenceOf.get(file) ?? file))];
}

/** The size of a clip with all its frames. */
export function wholeBytes(clip: Clip) {
    return (clip.frames ?? [clip]).reduce((sum, one) => sum + one.bytes, 0);
}
