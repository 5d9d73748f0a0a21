// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opens a clip with mediabunny, and describes it for the engine.

import { type ReadBytes } from "../../ui/footage/boxes";
import { Refusal } from "./messages";
import { type MovieFacts, readMovieFacts } from "./movie_facts";

const ROUNDING_S = 1e-5;

export interface Clip {
    video?: Mediabunny.VideoTrack;
    /** such as a second lens, which the proxy does not show */
    otherVideos: Mediabunny.VideoTrack[];
    sounds: Mediabunny.AudioTrack[];
    /** only of an MP4 or QuickTime file */
    movie?: MovieFacts;
    /** the time in the clip, in seconds, at which the proxy begins */
    start: number;
    /** The library left out a track that may be sound. */
    hidesSound: boolean;
    isTransportStream: boolean;
}

export async function openClip(read: ReadBytes, size: number): Promise<Clip> {
    const { MP4, QTFF, MATROSKA, WEBM, MPEG_TS, WAVE, FLAC, MP3, OGG, ADTS } = Mediabunny;
    // Playlists, which refer to other files and addresses, are excluded.
    const input = new Mediabunny.Input({
        formats: [MP4, QTFF, MATROSKA, WEBM, WAVE, FLAC, OGG, MPEG_TS, MP3, ADTS],
        source: new Mediabunny.CustomSource({ getSize: () => size, prefetchProfile: "fileSystem",
            read: (from, end) => read(from, end - from) }),
    });
    let hidesSound = false;
    // Only a warning reveals an unknown stream. Type 0x90 is AVCHD's subtitle with the date.
    Mediabunny.Logging.on("warn", ([text]) => {
        hidesSound ||= /stream_type 0x(?!90)/.test(String(text));
    });
    if (!await input.canRead())
        throw new Refusal("format");
    const format = await input.getFormat();
    const movie = format === MP4 || format === QTFF ? await readMovieFacts(read, size) : undefined;
    const [video, ...otherVideos] = await input.getVideoTracks();
    const sounds = await input.getAudioTracks();
    if (!video && sounds.length === 0)
        throw new Refusal("format");
    const start = Math.max(0, await (video ?? sounds[0]).getFirstTimestamp());
    hidesSound ||= sounds.length < (movie?.soundTracks ?? 0);
    return { video, otherVideos, sounds, movie, start, hidesSound,
        isTransportStream: format === MPEG_TS };
}

/** A clip that was trimmed in the camera or phone still contains what was cut off. */
export function shownEnd(clip: Clip, track: Mediabunny.Track) {
    return clip.movie?.editEnds.get(track.id) ?? Infinity;
}

export function isShown(clip: Clip, track: Mediabunny.Track, { timestamp }: Mediabunny.Timed) {
    return timestamp > clip.start - ROUNDING_S && timestamp < shownEnd(clip, track) - ROUNDING_S;
}

/** The frame rate is `timescale / frameTicks`. If it varies, this is the most frequent one. */
export async function measureVideo(clip: Clip, video: Mediabunny.VideoTrack, framesMax = Infinity) {
    const timescale = await video.getTimeResolution(), counts = new Map<number, number>();
    const sink = new Mediabunny.EncodedPacketSink(video);
    let frames = 0;
    for await (const packet of sink.packets(undefined, undefined, { metadataOnly: true })) {
        const ticks = Math.max(1, Math.round(packet.duration * timescale));
        counts.set(ticks, (counts.get(ticks) ?? 0) + 1);
        if (isShown(clip, video, packet) && ++frames === framesMax)
            break;
    }
    const [[frameTicks]] = [...counts].sort((a, b) => b[1] - a[1]);
    return { frames, timescale, frameTicks };
}

async function hasSeveralFrames(video: Mediabunny.VideoTrack) {
    const packets = new Mediabunny.EncodedPacketSink(video)
        .packets(undefined, undefined, { metadataOnly: true });
    const seen = [];
    for await (const packet of packets)
        if (seen.push(packet) > 1)
            return true;
    return false;
}

/** Returns ffprobe's fields for each stream, and then for the file. */
export async function describeClip(clip: Clip) {
    const { video, sounds, movie } = clip, streams: object[] = [], main = video ?? sounds[0];
    if (video) {
        const { frames, timescale, frameTicks } = await measureVideo(clip, video);
        streams.push({ codec_type: "video", codec_name: await video.getCodec() ?? "other",
            width: await video.getSquarePixelWidth(), height: await video.getSquarePixelHeight(),
            r_frame_rate: `${timescale}/${frameTicks}`, nb_frames: frames });
    }
    for (const other of clip.otherVideos)
        if (await hasSeveralFrames(other))
            streams.push({ codec_type: "video", codec_name: await other.getCodec() ?? "other" });
    for (const sound of sounds)
        streams.push({ codec_type: "audio", codec_name: await sound.getCodec() ?? "other",
            channels: await sound.getNumberOfChannels(),
            sample_rate: await sound.getSampleRate() });
    const end = Math.min(await main.computeDuration(), shownEnd(clip, main));
    streams.push({ "duration": (end - clip.start).toFixed(3), "TAG:reel_name": movie?.reel,
        // An empty timecode means one that cannot be read, such as AVCHD's.
        "TAG:timecode": clip.isTransportStream ? "" : movie?.timecode });
    return streams;
}
