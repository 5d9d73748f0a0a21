// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of mediabunny and WebCodecs that the converter uses. They are declared here so that
// checking the types does not need the npm package.

declare namespace Mediabunny {
    const MP4: object, QTFF: object, MATROSKA: object, WEBM: object, MPEG_TS: object;
    const WAVE: object, FLAC: object, MP3: object, OGG: object, ADTS: object;
    const Logging: { on(event: "warn", listener: (values: unknown[]) => void): void };

    /** In seconds. */
    interface Timed { timestamp: number, duration: number }

    interface Track {
        id: number;
        canDecode(): Promise<boolean>;
        getCodec(): Promise<string | null>;
        getFirstTimestamp(): Promise<number>;
        getTimeResolution(): Promise<number>;
        computeDuration(): Promise<number>;
    }
    interface VideoTrack extends Track {
        getSquarePixelWidth(): Promise<number>;
        getSquarePixelHeight(): Promise<number>;
        getRotation(): Promise<number>;
        getFlip(): Promise<boolean>;
    }
    interface AudioTrack extends Track {
        getNumberOfChannels(): Promise<number>;
        getSampleRate(): Promise<number>;
    }

    class CustomSource {
        constructor(options: { getSize(): number, prefetchProfile: string,
            read(start: number, end: number): Promise<Uint8Array> });
    }
    class Input {
        constructor(options: { source: CustomSource, formats: object[] });
        canRead(): Promise<boolean>;
        getFormat(): Promise<object>;
        getVideoTracks(): Promise<VideoTrack[]>;
        getAudioTracks(): Promise<AudioTrack[]>;
    }
    class EncodedPacketSink {
        constructor(track: Track);
        packets(from: undefined, to: undefined, how: { metadataOnly: true }): AsyncIterable<Timed>;
    }
    class VideoSampleSink {
        constructor(track: VideoTrack);
        samples(): AsyncIterable<Timed & { toVideoFrame(): VideoFrame, close(): void }>;
    }
    class AudioSampleSink {
        constructor(track: AudioTrack);
        samples(): AsyncIterable<AudioSample>;
    }
    class AudioSample {
        constructor(init: { data: Float32Array, format: "f32-planar", numberOfChannels: number,
            sampleRate: number, timestamp: number });
        timestamp: number;
        sampleRate: number;
        numberOfFrames: number;
        numberOfChannels: number;
        copyTo(to: Float32Array, part: { planeIndex: number, format: "f32-planar",
            frameOffset: number, frameCount: number }): void;
        close(): void;
    }

    class EncodedPacket {
        static fromEncodedChunk(chunk: object): EncodedPacket;
        clone(changes: Timed): EncodedPacket;
    }
    class EncodedVideoPacketSource {
        constructor(codec: string);
        add(packet: EncodedPacket, metadata?: object): Promise<void>;
        close(): void;
    }
    class AudioSampleSource {
        constructor(options: { codec: string, bitrate: number, transform: { sampleRate?: number },
            onEncoderConfig(config: object): void });
        add(sample: AudioSample): Promise<void>;
        close(): void;
    }
    function canEncodeAudio(codec: string,
        options: { numberOfChannels: number, sampleRate: number, bitrate: number }):
        Promise<boolean>;

    class NullTarget {}
    class Mp4OutputFormat {
        constructor(options: { fastStart: "fragmented", metadataFormat: "mdta" } &
            Record<"onFtyp" | "onMoov" | "onMoof" | "onMdat", (box: Uint8Array) => void>);
    }
    class Output {
        constructor(options: { format: Mp4OutputFormat, target: NullTarget });
        addVideoTrack(source: EncodedVideoPacketSource,
            metadata: { rotation: number, flip: boolean, frameRate: number }): void;
        addAudioTrack(source: AudioSampleSource): void;
        setMetadataTags(tags: { creationTime: null, raw: Record<string, string> }): void;
        start(): Promise<void>;
        finalize(): Promise<void>;
    }
}

declare class VideoFrame {
    constructor(source: OffscreenCanvas | ArrayBufferView, init: object);
    colorSpace: object;
    visibleRect: { width: number, height: number };
    format: string | null;
    timestamp: number;
    allocationSize(): number;
    copyTo(to: ArrayBuffer): Promise<{ offset: number, stride: number }[]>;
    close(): void;
}

interface EncodedVideoChunk { timestamp: number, byteLength: number }

declare class VideoEncoder {
    static isConfigSupported(config: object): Promise<{ supported: boolean }>;
    constructor(callbacks: { output(chunk: EncodedVideoChunk, metadata?: object): void,
        error(error: Error): void });
    encodeQueueSize: number;
    ondequeue: (event: unknown) => void;
    configure(config: object): void;
    encode(frame: VideoFrame, options: { keyFrame: boolean }): void;
    flush(): Promise<void>;
    close(): void;
}

interface OffscreenCanvas {
    getContext(kind: "2d", options: { alpha: false }):
        { drawImage(frame: VideoFrame, x: number, y: number, width: number, height: number): void };
}
declare const OffscreenCanvas: new (width: number, height: number) => OffscreenCanvas;
