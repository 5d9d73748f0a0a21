// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes a small picture from a clip's first frame or from a still, with the browser's decoders.
// Each is a data: address, and "" means that there is none.

import { pause } from "../core/screen";
import { type FirstFrame } from "./clip_headers";
import { FootageReader, type ReadBytes, type StoredFile } from "./reader";

const WIDTH = 320, HEIGHT = 180; // as in a stored report
const FRAME_BYTES_MAX = 8 << 20;
const STILL_BYTES_MAX = 24 << 20;
const STILL_HEAD_BYTES = 256 << 10;
const DECODE_MS = 20000;
const BROWSER_SHOWS = /\.(jpe?g|png|webp|thm)$/i;

// TypeScript 4.8 does not know WebCodecs.
type DecodedFrame = ImageBitmap & { displayWidth: number, displayHeight: number };
declare const EncodedVideoChunk: new (chunk: object) => object;
declare const VideoDecoder: {
    isConfigSupported(config: object): Promise<{ supported: boolean }>,
    new (callbacks: { output(frame: DecodedFrame): void, error(): void }): {
        state: string, configure(config: object): void, decode(chunk: object): void,
        flush(): Promise<void>, close(): void,
    },
};

function shrink(source: CanvasImageSource, width: number, height: number, rotation: number) {
    const [across, down] = Math.abs(Math.sin(rotation)) > 0.5 ? [height, width] : [width, height];
    const scale = Math.min(1, WIDTH / across, HEIGHT / down);
    const canvas = Object.assign(document.createElement("canvas"),
        { width: Math.ceil(across * scale), height: Math.ceil(down * scale) });
    const context = canvas.getContext("2d", { willReadFrequently: true });
    if (context === null)
        return "";
    context.imageSmoothingQuality = "medium";
    context.translate(canvas.width / 2, canvas.height / 2);
    context.rotate(rotation);
    context.scale(scale, scale);
    context.drawImage(source, -width / 2, -height / 2);
    const address = canvas.toDataURL("image/jpeg", 0.75);
    canvas.width = 0; // This frees its pixels at once.
    return address;
}

/** Unlike <video>, a decoder needs neither the whole clip nor a Blob. */
export async function frameThumbnail(read: ReadBytes, frame?: FirstFrame) {
    const config = { codec: frame?.codec, description: frame?.description,
        optimizeForLatency: true };
    if (!frame || frame.count > FRAME_BYTES_MAX || !("VideoDecoder" in window) ||
        !(await VideoDecoder.isConfigSupported(config)).supported)
        return "";
    const data = await read(frame.from, frame.count);
    let address = "";
    const decoder = new VideoDecoder({
        output(decoded) {
            address = shrink(decoded, decoded.displayWidth, decoded.displayHeight, frame.rotation);
            decoded.close();
        },
        error() {}, // flush() fails too.
    });
    try {
        decoder.configure(config);
        decoder.decode(new EncodedVideoChunk({ type: "key", timestamp: 0, data }));
        await Promise.race([decoder.flush(), pause(DECODE_MS)]);
    } finally {
        if (decoder.state !== "closed")
            decoder.close();
    }
    return address;
}

/** With this type, a browser accepts any bitmap, but never SVG. */
function bitmapAddress(bytes: string) {
    return "data:image/jpeg;base64," + btoa(bytes);
}

export async function wholeStill(reader: FootageReader, file: StoredFile) {
    return BROWSER_SHOWS.test(file.name) && file.bytes <= STILL_BYTES_MAX
        ? bitmapAddress(await reader.read(file, 0, file.bytes)) : "";
}

async function shrinkStill(address: string, rotation = 0) {
    const image = new Image();
    const loaded = address !== "" && await new Promise((done) => Object.assign(image,
        { onload: () => done(true), onerror: () => done(false), src: address }));
    return loaded ? shrink(image, image.naturalWidth, image.naturalHeight, rotation) : "";
}

/** Exif's orientation, in either byte order. */
function exifRotation(head: string) {
    const turns = ["\x01", "\x06", "\x03", "\x08"].findIndex((value) =>
        head.includes("\x12\x01\x03\0\x01\0\0\0" + value) ||
        head.includes("\x01\x12\0\x03\0\0\0\x01\0" + value));
    return Math.max(0, turns) * Math.PI / 2;
}

/** Cameras put a small JPEG near the start of a photograph, also of most raw ones. */
export async function stillThumbnail(reader: FootageReader, file: StoredFile) {
    const head = await reader.read(file, 0, STILL_HEAD_BYTES);
    const end = head.indexOf("\xff\xd9", head.indexOf("\xff\xd8\xff", 1));
    const start = head.lastIndexOf("\xff\xd8\xff", end);
    const embedded = start > 0 ? bitmapAddress(head.slice(start, end + 2)) : "";
    return await shrinkStill(embedded, exifRotation(head)) ||
        shrinkStill(await wholeStill(reader, file));
}
