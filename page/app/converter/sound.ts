// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compresses one sound track. Codecs treat more than two channels as surround sound, so such a
// track becomes one mono track for each channel, as in media/proxy_clip.c.

import { type Clip, shownEnd } from "./clip";
import { Limiter, WINDOW_SAMPLES } from "./limiter";
import { type Job, Refusal } from "./messages";

const BLOCK_SAMPLES = 1 << 15; // Each call of an encoder is costly.
const JITTER_S_MAX = 0.005; // Containers round their timestamps.
const WINDOWS_AAC_BITS_MIN = 96e3;
const OPUS_COMPLEXITY = 3; // of 10
const MISSING_S_MAX = 0.25; // A decoder may drop a codec's padding.

/**
 * More editing programs read AAC than Opus, but browsers on Linux cannot encode it. A recorder's
 * take must stay in sync, and only the Opus encoder tells how much it delays the sound.
 */
async function chooseCodec({ channelRate, sampleRate, isSoundFile }: Job,
    numberOfChannels: number) {
    const wanted = numberOfChannels * channelRate, opus = ["opus", wanted] as const;
    const aac = [["aac", wanted], ["aac", WINDOWS_AAC_BITS_MIN]] as const;
    for (const [codec, bitrate] of isSoundFile ? [opus, ...aac] : [...aac, opus])
        if (await Mediabunny.canEncodeAudio(codec, { numberOfChannels, sampleRate, bitrate }))
            return { codec, bitrate };
    throw new Refusal("encoder");
}

function channelsPerTarget(channels: number) {
    return channels === 2 ? 2 : 1;
}

/** Of all sound in the clip's proxy, in bits per second. 0 if there is no encoder. */
export async function proxySoundRate(clip: Clip, job: Job) {
    let sum = 0;
    for (const sound of clip.sounds) {
        const channels = await sound.getNumberOfChannels(), perTarget = channelsPerTarget(channels);
        sum += await chooseCodec({ ...job, isSoundFile: !clip.video }, perTarget)
            .then(({ bitrate }) => bitrate * channels / perTarget, () => 0);
    }
    return sum;
}

export class SoundCopy {
    private readonly targets: Mediabunny.AudioSampleSource[] = [];
    /** the samples of each channel that are not yet encoded */
    private readonly block: Float32Array[];
    private readonly limiters: Limiter[];
    private filled = 0;
    private encoded = 0;

    private constructor(private readonly clip: Clip, private readonly sound: Mediabunny.AudioTrack,
        channels: number, private readonly sampleRate: number) {
        this.block = Array.from({ length: channels }, () => new Float32Array(BLOCK_SAMPLES));
        this.limiters = this.block.map(() => new Limiter());
    }

    static async addTo(output: Mediabunny.Output, job: Job, clip: Clip,
        sound: Mediabunny.AudioTrack) {
        if (!await sound.canDecode())
            throw new Refusal("sound");
        const channels = await sound.getNumberOfChannels(), perTarget = channelsPerTarget(channels);
        const copy = new SoundCopy(clip, sound, channels, await sound.getSampleRate());
        const options = { ...await chooseCodec(job, perTarget),
            transform: copy.sampleRate === job.sampleRate ? {} : { sampleRate: job.sampleRate },
            onEncoderConfig: (config: object) =>
                Object.assign(config, { opus: { complexity: OPUS_COMPLEXITY } }) };
        for (let channel = 0; channel < channels; channel += perTarget)
            copy.targets.push(new Mediabunny.AudioSampleSource(options));
        copy.targets.forEach((target) => output.addAudioTrack(target));
        return copy;
    }

    /** of the sound so far */
    get seconds() {
        return this.encoded / this.sampleRate;
    }

    /** Encodes the first `count` samples, and keeps the rest. */
    private async encodeBlock(count: number) {
        const { block, sampleRate } = this;
        block.forEach((channel, number) => this.limiters[number].apply(channel, count));
        const numberOfChannels = block.length / this.targets.length;
        for (const [number, target] of this.targets.entries()) {
            const data = new Float32Array(count * numberOfChannels);
            for (let i = 0; i < numberOfChannels; i++)
                data.set(block[number * numberOfChannels + i].subarray(0, count), i * count);
            const sample = new Mediabunny.AudioSample({ data, format: "f32-planar",
                numberOfChannels, sampleRate, timestamp: this.seconds });
            await target.add(sample);
            sample.close();
        }
        block.forEach((channel) => channel.copyWithin(0, count).fill(0, this.filled - count));
        this.encoded += count;
        this.filled -= count;
        return this.seconds;
    }

    /** Keeps the sound in sync: a gap becomes silence, and what is too early is left out. */
    private async* place(sample: Mediabunny.AudioSample) {
        const { clip, sampleRate } = this, placed = this.encoded + this.filled;
        if (sample.numberOfChannels !== this.block.length || sample.sampleRate !== sampleRate)
            throw new Refusal("sound");
        const offsetOf = (time: number) => Math.round((time - sample.timestamp) * sampleRate);
        const end = Math.min(sample.numberOfFrames, offsetOf(shownEnd(clip, this.sound)));
        let at = offsetOf(clip.start) + placed;
        if (placed > 0 && Math.abs(at) < JITTER_S_MAX * sampleRate)
            at = 0;
        while (at < end) {
            const frameCount = Math.min(at < 0 ? -at : end - at, BLOCK_SAMPLES - this.filled);
            for (const [planeIndex, channel] of at < 0 ? [] : this.block.entries())
                sample.copyTo(channel.subarray(this.filled),
                    { planeIndex, format: "f32-planar", frameOffset: at, frameCount });
            at += frameCount;
            this.filled += frameCount;
            if (this.filled === BLOCK_SAMPLES)
                yield this.encodeBlock(BLOCK_SAMPLES - WINDOW_SAMPLES);
        }
        sample.close();
    }

    /** Yields the time that it has reached. */
    async* steps() {
        const { clip, sound } = this;
        for await (const sample of new Mediabunny.AudioSampleSink(sound).samples())
            yield* this.place(sample);
        if (this.filled > 0)
            await this.encodeBlock(this.filled);
        const end = Math.min(await sound.computeDuration(), shownEnd(clip, sound));
        if (this.seconds === 0 || this.seconds < end - clip.start - MISSING_S_MAX)
            throw new Refusal("failed");
        this.targets.forEach((target) => target.close());
    }
}
