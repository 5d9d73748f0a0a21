// SPDX-License-Identifier: GPL-3.0-or-later
//
// The test's details as English text, for a bug report. It has no name, path or date.

import { converterProblem } from "../converter_workers";
import { type Measurements } from "./measurements";

declare const SL_VERSION_TEXT: string; // page/bundler.py fills it in

type Coder = { isConfigSupported(config: object): Promise<{ supported: boolean }> };

const PICTURE = { width: 1920, height: 1080, codedWidth: 1920, codedHeight: 1080 };
const SOUND = { sampleRate: 48000, numberOfChannels: 2, bitrate: 96000 };
const CODECS: [name: string, coder: string, codec: string][] = [
    ["decode H.264", "VideoDecoder", "avc1.640028"],
    ["decode H.264 4:2:2", "VideoDecoder", "avc1.7a0028"],
    ["decode HEVC", "VideoDecoder", "hvc1.2.4.L120.90"],
    ["decode HEVC 4:2:2", "VideoDecoder", "hvc1.4.10.L120.9D.08"],
    ["encode H.264", "VideoEncoder", "avc1.42e028"],
    ["encode AAC", "AudioEncoder", "mp4a.40.2"],
    ["encode Opus", "AudioEncoder", "opus"],
];

function codecLines() {
    const coders = window as unknown as Record<string, Coder | undefined>;
    return Promise.all(CODECS.map(async ([name, coder, codec]) => {
        const answer = await coders[coder]?.isConfigSupported(
            { codec, ...coder.startsWith("Video") ? PICTURE : SOUND }).catch(() => undefined);
        return `${name}: ${answer?.supported ? "yes" : "no"}`;
    }));
}

function speedText(speed?: number) {
    return speed === undefined ? "not measured" : (speed / 1e6).toFixed(1) + " MB/s";
}

function proxyText({ card }: Measurements) {
    const trial = card?.proxies?.trial;
    if (!trial)
        return "not tried";
    return [`${trial.codec || "unknown codec"} ${trial.width}x${trial.height}`,
        trial.has_camera_proxy ? "with a camera proxy" : "no camera proxy",
        trial.works ? `${trial.frames_made} frames in ${trial.work_ms} ms`
            : converterProblem() || trial.text].join(", ");
}

export async function bugReport(measured: Measurements) {
    const { storing, appleFiles, failure, errors } = measured;
    return ["Safelight " + SL_VERSION_TEXT, "browser: " + navigator.userAgent,
        "processors: " + navigator.hardwareConcurrency, "failure: " + (failure ?? "none"),
        "errors: " + ([...errors].join(", ") || "none"), "store: " + speedText(storing?.speed),
        ...storing ? ["closed files: " + storing.closes,
            `time for each closed file: ${Math.round(storing.closeMs / storing.closes)} ms`,
            `time in writes: ${Math.round(storing.writeMs)} ms`] : [],
        "._ files: " + (appleFiles ?? "not counted"),
        "restore: " + speedText(measured.restoreSpeed), "card: " + speedText(measured.card?.speed),
        "proxy: " + proxyText(measured), ...await codecLines()].join("\n");
}
