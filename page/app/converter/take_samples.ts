// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decodes the proxy of a recorder's take to interleaved floats at the original's sample rate.
// media/take_wav.c makes the WAV file from them.

import { type Clip } from "./clip";
import { type Job, Refusal } from "./messages";

const BLOCK_SAMPLES = 1 << 15;

/** Interpolates between b and c with a Catmull-Rom spline. */
function interpolate(a: number, b: number, c: number, d: number, t: number) {
    return b + t * (c - a + t * (2 * a - 5 * b + 4 * c - d + t * (3 * (b - c) + d - a))) / 2;
}

/** The decoded samples of one track, from the number `first` to just before `end`. */
class TrackReader {
    private first = -1; // The spline needs a sample before the first.
    private end = 0;
    private hasBegun = false;
    private readonly source: AsyncIterator<Mediabunny.AudioSample>;
    readonly planes: Float32Array[];

    constructor(sound: Mediabunny.AudioTrack, channels: number, private readonly rate: number,
        capacity: number) {
        this.source = new Mediabunny.AudioSampleSink(sound).samples()[Symbol.asyncIterator]();
        this.planes = Array.from({ length: channels }, () => new Float32Array(capacity));
    }

    private append(sample: Mediabunny.AudioSample) {
        if (sample.numberOfChannels !== this.planes.length || sample.sampleRate !== this.rate)
            throw new Refusal("sound");
        // AAC's delay has negative times. The decoder itself removes the delay of Opus.
        const frameOffset = this.hasBegun ? 0
            : Math.max(0, Math.round(-sample.timestamp * this.rate));
        const frameCount = sample.numberOfFrames - frameOffset;
        if (frameCount > 0) {
            for (const [planeIndex, plane] of this.planes.entries())
                sample.copyTo(plane.subarray(this.end - this.first),
                    { planeIndex, format: "f32-planar", frameOffset, frameCount });
            this.end += frameCount;
            this.hasBegun = true;
        }
        sample.close();
    }

    /** Makes `planes` begin at `from`. Returns less than `until` if the track ends earlier. */
    async load(from: number, until: number) {
        for (const plane of this.planes)
            plane.copyWithin(0, from - this.first, this.end - this.first)
                .fill(0, Math.max(0, this.end - from));
        this.first = from;
        while (this.end < until) {
            const next = await this.source.next();
            if (next.done)
                break;
            this.append(next.value);
        }
        return this.end;
    }
}

export async function decodeTake(clip: Clip, job: Job,
    write: (bytes: Uint8Array) => Promise<unknown>) {
    const rate = await clip.sounds[0].getSampleRate(), step = rate / job.sampleRate;
    const blockCount = Math.floor(BLOCK_SAMPLES / Math.max(1, step)), tracks: TrackReader[] = [];
    for (const sound of clip.sounds) {
        if (!await sound.canDecode())
            throw new Refusal("sound");
        tracks.push(
            new TrackReader(sound, await sound.getNumberOfChannels(), rate, 2 * BLOCK_SAMPLES));
    }
    const planes = tracks.flatMap((track) => track.planes);
    if (planes.length !== job.channels)
        throw new Refusal("failed");
    for (let done = 0, count = blockCount; count === blockCount; done += count) {
        const from = Math.floor(done * step) - 1, until = Math.ceil((done + count) * step) + 3;
        for (const track of tracks)
            count = Math.min(count, Math.ceil(await track.load(from, until) / step) - done);
        if (count <= 0)
            return;
        const block = new Float32Array(count * planes.length);
        for (const [channel, plane] of planes.entries())
            for (let i = 0; i < count; i++) {
                const place = (done + i) * step - from, at = Math.floor(place);
                block[i * planes.length + channel] =
                    interpolate(plane[at - 1], plane[at], plane[at + 1], plane[at + 2], place - at);
            }
        await write(new Uint8Array(block.buffer));
    }
}
