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
        getDecoderConfig(): Promise<object | null>;
        getRotation(): Promise<number>;
        getFlip(): Promise<boolean>;
    }
    interface AudioTrack extends Track {
        getNumberOfChannels(): Promise<number>;
        getSampleRate(): Promise<number>;
    }

    const CustomSource: {
        new(options: { getSize(): number, prefetchProfile: string,
            read(start: number, end: number): Promise<Uint8Array> }): object;
    };
    const Input: {
        new(options: { source: object, formats: object[] }): Input;
    };
    interface Input {
        canRead(): Promise<boolean>;
        getFormat(): Promise<object>;
        getVideoTracks(): Promise<VideoTrack[]>;
        getAudioTracks(): Promise<AudioTrack[]>;
    }
    const EncodedPacketSink: {
        new(track: Track): EncodedPacketSink;
    };
    interface EncodedPacketSink {
        packets(from: undefined, to: undefined, how: { metadataOnly: true }): AsyncIterable<Timed>;
    }
    const VideoSampleSink: {
        new(track: VideoTrack, decoder: object): VideoSampleSink;
    };
    interface VideoSampleSink {
        samples(): AsyncIterable<Timed & { toVideoFrame(): VideoFrame, close(): void }>;
    }
    const AudioSampleSink: {
        new(track: AudioTrack): AudioSampleSink;
    };
    interface AudioSampleSink {
        samples(): AsyncIterable<AudioSample>;
    }
    const AudioSample: {
        new(init: { data: Float32Array, format: "f32-planar", numberOfChannels: number,
            sampleRate: number, timestamp: number }): AudioSample;
    };
    interface AudioSample {
        timestamp: number;
        sampleRate: number;
        numberOfFrames: number;
        numberOfChannels: number;
        copyTo(to: Float32Array, part: { planeIndex: number, format: "f32-planar",
            frameOffset: number, frameCount: number }): void;
        close(): void;
    }

    const EncodedPacket: {
        fromEncodedChunk(chunk: object): EncodedPacket;
    };
    interface EncodedPacket {
        clone(changes: Timed): EncodedPacket;
    }
    const EncodedVideoPacketSource: {
        new(codec: string): EncodedVideoPacketSource;
    };
    interface EncodedVideoPacketSource {
        add(packet: EncodedPacket, metadata?: object): Promise<void>;
        close(): void;
    }
    const AudioSampleSource: {
        new(options: { codec: string, bitrate: number, transform: { sampleRate?: number },
            onEncoderConfig(config: object): void }): AudioSampleSource;
    };
    interface AudioSampleSource {
        add(sample: AudioSample): Promise<void>;
        close(): void;
    }
    function canEncodeAudio(codec: string,
        options: { numberOfChannels: number, sampleRate: number, bitrate: number }):
        Promise<boolean>;

    const NullTarget: new () => object;
    const Mp4OutputFormat: {
        new(options?: { fastStart: "fragmented", metadataFormat: "mdta" } &
            Record<"onFtyp" | "onMoov" | "onMoof" | "onMdat", (box: Uint8Array) => void>): object;
    };
    const Output: {
        new(options: { format: object, target: object }): Output;
    };
    interface Output {
        addVideoTrack(source: EncodedVideoPacketSource,
            metadata: { rotation: number, flip: boolean, frameRate: number }): void;
        addAudioTrack(source: AudioSampleSource): void;
        setMetadataTags(tags: { creationTime: null, raw: Record<string, string> }): void;
        start(): Promise<void>;
        finalize(): Promise<void>;
    }
}

declare const VideoFrame: {
    new(source: OffscreenCanvas | ArrayBufferView, init: object): VideoFrame;
};
interface VideoFrame {
    colorSpace: object;
    visibleRect: { width: number, height: number };
    format: string | null;
    timestamp: number;
    allocationSize(): number;
    copyTo(to: ArrayBuffer): Promise<{ offset: number, stride: number }[]>;
    close(): void;
}

interface EncodedVideoChunk { timestamp: number, byteLength: number }

declare const VideoDecoder: { isConfigSupported(config: object): Promise<{ supported: boolean }> };

declare const VideoEncoder: {
    isConfigSupported(config: object): Promise<{ supported: boolean }>;
    new(callbacks: { output(chunk: EncodedVideoChunk, metadata?: object): void,
        error(error: Error): void }): VideoEncoder;
};
interface VideoEncoder {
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
