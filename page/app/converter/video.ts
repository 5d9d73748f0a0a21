// SPDX-License-Identifier: GPL-3.0-or-later
//
// Converts a clip's picture to H.264 with 540 lines, frame for frame. The browser's encoder scales
// the frames itself, which is much cheaper than the library's way through a canvas.

import { type Clip, isShown, measureVideo } from "./clip";
import { type Job, Refusal } from "./messages";
import { Softening } from "./softening";

const LINES = 540, KEY_FRAME_EVERY_S = 2;
const QUEUED_FRAMES_MAX = 2, MEASURED_FRAMES = 300;
/** The software encoder behaves alike on all computers. Neither of these reorders frames. */
const ENCODERS = [{ codec: "avc1.640028", hardwareAcceleration: "prefer-software" },
    { codec: "avc1.42e028" }];
const IN_SOFTWARE = { hardwareAcceleration: "prefer-software" };

/** Chrome has none for HEVC. */
export async function hasSoftwareDecoder(video: Mediabunny.VideoTrack) {
    return VideoDecoder.isConfigSupported({ ...await video.getDecoderConfig(), ...IN_SOFTWARE })
        .then(({ supported }) => supported, () => false);
}

async function encoderConfig(job: Job, video: Mediabunny.VideoTrack, framerate: number) {
    const lines = await video.getSquarePixelHeight(), height = Math.min(LINES, lines) & ~1;
    const width = 2 * Math.round(await video.getSquarePixelWidth() * height / lines / 2);
    const bitrate = Math.round(job.videoRate * height / LINES);
    for (const encoder of ENCODERS) {
        const config = { ...encoder, width, height, framerate, bitrate };
        if ((await VideoEncoder.isConfigSupported(config)).supported)
            return config;
    }
    throw new Refusal("encoder");
}

/** Not every browser encodes from 10 bits, from 4:2:2, or from a frame in the graphics card. */
async function needsCanvas(frame: VideoFrame, config: object) {
    if (frame.format === null || ["I420", "NV12"].includes(frame.format))
        return frame.format === null;
    const trial = new VideoEncoder({ output() {}, error() {} });
    try {
        trial.configure(config);
        trial.encode(frame, { keyFrame: true });
        await trial.flush();
        trial.close();
        return false;
    } catch (unsupported) {
        return true;
    }
}

export class VideoCopy {
    /** of the frames so far */
    seconds = 0;
    private readonly target = new Mediabunny.EncodedVideoPacketSource("avc");
    /** The frames in the encoder. It rounds their times to microseconds. */
    private readonly pending: { microseconds: number, exact: Mediabunny.Timed }[] = [];
    private readonly softening: Softening;
    private canvas?: OffscreenCanvas | false;
    private added = Promise.resolve();

    private constructor(private readonly clip: Clip, private readonly video: Mediabunny.VideoTrack,
        readonly rate: { timescale: number, frameTicks: number },
        private readonly config: { width: number, height: number, bitrate: number },
        private readonly decoder: object) {
        this.softening = new Softening(config);
    }

    static async addTo(output: Mediabunny.Output, job: Job, clip: Clip,
        video: Mediabunny.VideoTrack) {
        if (!await video.canDecode())
            throw new Refusal("video");
        const rate = await measureVideo(clip, video, MEASURED_FRAMES);
        const copy = new VideoCopy(clip, video, rate,
            await encoderConfig(job, video, rate.timescale / rate.frameTicks),
            job.isSecondTry && await hasSoftwareDecoder(video) ? IN_SOFTWARE : {});
        // The library uses `frameRate` as the track's timescale, so each frame keeps its time.
        output.addVideoTrack(copy.target, { rotation: await video.getRotation(),
            flip: await video.getFlip(), frameRate: rate.timescale });
        return copy;
    }

    private takeChunk(chunk: EncodedVideoChunk, metadata?: object) {
        const frame = this.pending.shift();
        if (frame?.microseconds !== chunk.timestamp)
            throw new Error("the encoder dropped or reordered a frame");
        this.softening.noteEncoded(chunk.byteLength, frame.exact.duration);
        this.added = this.target.add(
            Mediabunny.EncodedPacket.fromEncodedChunk(chunk).clone(frame.exact), metadata);
    }

    private async encodable(frame: VideoFrame) {
        const { width, height } = this.config, { timestamp } = frame;
        this.canvas ??= await needsCanvas(frame, this.config) && new OffscreenCanvas(width, height);
        if (!this.canvas)
            return frame;
        this.canvas.getContext("2d", { alpha: false }).drawImage(frame, 0, 0, width, height);
        frame.close();
        return new VideoFrame(this.canvas, { timestamp });
    }

    /** Yields the time that it has reached. */
    async* steps() {
        const encoder = new VideoEncoder({ output: this.takeChunk.bind(this),
            error: (error) => { throw error; } });
        let nextKeyFrame = 0, start: number | undefined;
        encoder.configure(this.config);
        const sink = new Mediabunny.VideoSampleSink(this.video, this.decoder);
        for await (const sample of sink.samples()) {
            if (isShown(this.clip, this.video, sample)) {
                const frame =
                    await this.softening.apply(await this.encodable(sample.toVideoFrame()));
                const timestamp = sample.timestamp - (start ??= sample.timestamp);
                const duration = sample.duration || this.rate.frameTicks / this.rate.timescale;
                const keyFrame = timestamp >= nextKeyFrame;
                if (keyFrame)
                    nextKeyFrame = timestamp + KEY_FRAME_EVERY_S;
                this.pending.push(
                    { microseconds: frame.timestamp, exact: { timestamp, duration } });
                encoder.encode(frame, { keyFrame });
                frame.close();
                this.seconds = timestamp + duration;
            }
            sample.close();
            while (encoder.encodeQueueSize > QUEUED_FRAMES_MAX)
                await new Promise((resolve) => { encoder.ondequeue = resolve; });
            yield this.seconds;
        }
        await encoder.flush();
        await this.added;
        this.target.close();
    }
}
