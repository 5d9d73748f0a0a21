// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes a small picture from a clip's first frame or from a still, with the browser's decoders.

import { pause } from "../core/screen";
import { sessionState } from "../core/session";
import { type ReadBytes } from "./boxes";
import { type FirstFrame } from "./clip_headers";
import { byteArray, FootageReader, type StoredFile } from "./reader";

const WIDTH = 320, HEIGHT = 180; // as in a stored report
const FRAME_BYTES_MAX = 8 << 20;
const BUFFER_BYTES_MAX = 4 * 4096 * 2160;
const STILL_BYTES_MAX = 24 << 20;
const STILL_HEAD_BYTES = 256 << 10;
const DECODE_MS = 20000;
const BROWSER_SHOWS = /\.(jpe?g|png|webp|thm)$/i;

// TypeScript 4.8 does not know WebCodecs.
interface DecodedFrame extends ImageBitmap {
    displayWidth: number;
    displayHeight: number;
    visibleRect: DOMRect;
    allocationSize(options: object): number;
    copyTo(pixels: Uint8Array, options: object): Promise<unknown>;
}
declare const ImageDecoder: new (file: { type: string, data: Uint8Array }) => {
    decode(): Promise<{ image: DecodedFrame }>, close(): void,
};
declare const EncodedVideoChunk: new (chunk: object) => object;
declare const VideoDecoder: {
    isConfigSupported(config: object): Promise<{ supported: boolean }>,
    new (callbacks: { output(frame: DecodedFrame): void, error(): void }): {
        state: string, configure(config: object): void, decode(chunk: object): void,
        flush(): Promise<void>, close(): void,
    },
};

async function shrink(source: CanvasImageSource, width: number, height: number, rotation: number) {
    const [across, down] = Math.abs(Math.sin(rotation)) > 0.5 ? [height, width] : [width, height];
    const scale = Math.min(1, WIDTH / across, HEIGHT / down);
    const canvas = Object.assign(document.createElement("canvas"),
        { width: Math.ceil(across * scale), height: Math.ceil(down * scale) });
    const context = canvas.getContext("2d", { willReadFrequently: true });
    if (context === null)
        return undefined;
    context.translate(canvas.width / 2, canvas.height / 2);
    context.rotate(rotation);
    context.scale(scale, scale);
    context.drawImage(source, -width / 2, -height / 2, width, height);
    const picture = await createImageBitmap(canvas);
    canvas.width = 0; // This frees its pixels at once.
    return picture;
}

/** One buffer serves all frames, because the garbage collector would free each too late. */
const frameBuffer = sessionState(() => ({ pixels: new Uint8Array() }));

/** Takes two by two samples for each pixel of a thumbnail. Throws in an older browser. */
async function sampleFrame(frame: DecodedFrame) {
    const { width, height } = frame.visibleRect, buffer = frameBuffer();
    const options = { format: "RGBA" }, size = frame.allocationSize(options);
    if (size !== 4 * width * height)
        throw new TypeError("RGBA");
    const pixels = buffer.pixels.length < size ? new Uint8Array(size) : buffer.pixels;
    if (size <= BUFFER_BYTES_MAX)
        buffer.pixels = pixels;
    await frame.copyTo(pixels, options);
    const step = Math.max(1, Math.max(width, height) / WIDTH), half = Math.floor(step / 2);
    const small = new ImageData(Math.floor(width / step) || 1, Math.floor(height / step) || 1);
    const { data, width: columns, height: rows } = small, right = 4 * half, down = right * width;
    for (let y = 0, to = 0; y < rows; y++)
        for (let x = 0; x < columns; x++) {
            const first = 4 * (Math.floor(y * step) * width + Math.floor(x * step));
            for (let at = first; at < first + 4; at++)
                data[to++] = (pixels[at] + pixels[at + right] + pixels[at + down] +
                    pixels[at + down + right]) >> 2;
        }
    return createImageBitmap(small);
}

/** Chromium caches the frames that are drawn whole, up to 500 MB. So a sample is drawn. */
async function shrinkFrame(frame: DecodedFrame, rotation: number) {
    const source = await sampleFrame(frame).catch(() => frame);
    // A photograph's displayed size is already turned, but its pixels are not.
    const { displayWidth: across, displayHeight: down, visibleRect: stored } = frame;
    const isTurned = across === stored.height && down === stored.width && source !== frame;
    const picture =
        await shrink(source, isTurned ? down : across, isTurned ? across : down, rotation);
    source.close();
    frame.close();
    return picture;
}

/** Unlike <video>, a decoder needs neither the whole clip nor a Blob. */
export async function frameThumbnail(read: ReadBytes, frame?: FirstFrame) {
    const config = { codec: frame?.codec, description: frame?.description,
        optimizeForLatency: true };
    if (!frame || frame.count > FRAME_BYTES_MAX || !("VideoDecoder" in window) ||
        !(await VideoDecoder.isConfigSupported(config)).supported)
        return undefined;
    const data = await read(frame.from, frame.count);
    let picture: Promise<ImageBitmap | undefined> | undefined;
    const decoder = new VideoDecoder({
        output(decoded) {
            picture = shrinkFrame(decoded, frame.rotation);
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
    return picture;
}

/** With this type, a browser accepts any bitmap, but never SVG. */
function bitmapAddress(bytes: string) {
    return "data:image/jpeg;base64," + btoa(bytes);
}

async function stillBytes(reader: FootageReader, file: StoredFile) {
    return BROWSER_SHOWS.test(file.name) && file.bytes <= STILL_BYTES_MAX
        ? reader.read(file, 0, file.bytes) : "";
}

export async function wholeStill(reader: FootageReader, file: StoredFile) {
    const bytes = await stillBytes(reader, file);
    return bytes && bitmapAddress(bytes);
}

/** @param rotation of the photograph that these bytes are embedded in */
export async function shrinkStill(bytes: string, rotation?: number) {
    if (bytes === "")
        return undefined;
    if ("ImageDecoder" in window) {
        const format = bytes[0] === "\x89" ? "png" : bytes[0] === "R" ? "webp" : "jpeg";
        const decoder = new ImageDecoder({ type: "image/" + format, data: byteArray(bytes) });
        const turn = rotation ?? exifRotation(bytes.slice(0, STILL_HEAD_BYTES));
        return decoder.decode().then(({ image }) => shrinkFrame(image, turn), () => undefined)
            .finally(() => decoder.close());
    }
    const image = new Image();
    const loaded = await new Promise((done) => Object.assign(image,
        { onload: () => done(true), onerror: () => done(false), src: bitmapAddress(bytes) }));
    return loaded ? shrink(image, image.naturalWidth, image.naturalHeight, rotation ?? 0)
        : undefined;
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
    const embedded = start > 0 ? head.slice(start, end + 2) : "";
    return await shrinkStill(embedded, exifRotation(head)) ||
        shrinkStill(file.bytes === head.length ? head : await stillBytes(reader, file));
}
