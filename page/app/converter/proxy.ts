// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes a proxy as a fragmented MP4, which the engine checks and turns into an ordinary one. None
// of the clip's metadata is copied. A track that cannot be converted fails the whole clip.

import { type Clip } from "./clip";
import { type Job, Refusal } from "./messages";
import { SoundCopy } from "./sound";
import { TimecodeTrack } from "./timecode_track";
import { VideoCopy } from "./video";

/** Always advances the track that is behind, because the library keeps whatever is ahead. */
async function interleave(copies: (VideoCopy | SoundCopy)[], written: () => Promise<unknown>) {
    const running = copies.map((copy) => ({ steps: copy.steps(), time: 0 }));
    while (running.length > 0) {
        const [behind] = running.sort((a, b) => a.time - b.time), step = await behind.steps.next();
        if (step.done)
            running.shift();
        else
            behind.time = step.value;
        await written();
    }
}

async function addTracks(output: Mediabunny.Output, job: Job, clip: Clip) {
    if (clip.hidesSound)
        throw new Refusal("sound");
    const video = !job.isSoundFile && clip.video &&
        await VideoCopy.addTo(output, job, clip, clip.video);
    const copies: (VideoCopy | SoundCopy)[] = video ? [video] : [];
    for (const sound of clip.sounds)
        copies.push(await SoundCopy.addTo(output, job, clip, sound));
    return { video, copies };
}

/** Refuses a clip as makeProxy() would, if a decoder or an encoder is missing. */
export async function checkFormat(clip: Clip, job: Job) {
    if (!clip.video)
        throw new Refusal("video");
    await addTracks(new Mediabunny.Output({ target: new Mediabunny.NullTarget(),
        format: new Mediabunny.Mp4OutputFormat() }), job, clip);
}

/** @param write keeps the order of its calls, and resolves when the engine has taken the bytes */
export async function makeProxy(clip: Clip, job: Job,
    write: (bytes: Uint8Array) => Promise<unknown>) {
    if (clip.movie?.hasComplexEdits)
        throw new Refusal("format");
    if (clip.movie?.isTruncated)
        throw new Refusal("failed");
    let written: Promise<unknown> = Promise.resolve();
    const send = (bytes: Uint8Array) => { written = write(bytes.slice()); };
    const output = new Mediabunny.Output({ target: new Mediabunny.NullTarget(),
        format: new Mediabunny.Mp4OutputFormat({ fastStart: "fragmented", metadataFormat: "mdta",
            onFtyp: send, onMoof: send, onMdat: send,
            onMoov: (box) => send(timecode?.addToMovie(box) ?? box) }) });
    const { video, copies } = await addTracks(output, job, clip);
    const timecode: TimecodeTrack | undefined = video && job.timecode !== ""
        ? new TimecodeTrack(job.timecode, video.rate.timescale, video.rate.frameTicks) : undefined;
    output.setMetadataTags({ creationTime: null,
        raw: job.timeReference > 0 ? { time_reference: String(job.timeReference) } : {} });
    await output.start();
    await interleave(copies, () => written);
    await output.finalize();
    if (timecode)
        send(timecode.fragment(copies[0].seconds));
}
