// SPDX-License-Identifier: GPL-3.0-or-later
//
// Holds the bit rate on grain, rain and leaves. Chromium's encoder has a lowest quality, and then
// exceeds its bit rate many times over. Such frames are scaled down, and it scales them up again.

const EXCESS_S_MAX = 1, SHARPEN_AFTER_S = 20;
const DIVISORS = [1, 2, 3, 5, 8, 16]; // of the proxy's lines
const TAPS_MAX = 4; // in each direction

interface Plane { width: number, height: number, components: number }
type Samples = Uint8Array | Uint16Array;

function planeOf(format: string, index: number, width: number, height: number): Plane {
    if (index === 0 || index === 3)
        return { width, height, components: /RGB|BGR/.test(format) ? 4 : 1 };
    return { width: /444/.test(format) ? width : width / 2,
        height: /444|422/.test(format) ? height : height / 2,
        components: format === "NV12" ? 2 : 1 };
}

/** Each new sample is the mean of some of the samples that it covers. Returns their number. */
function scalePlane(from: Samples, stride: number, large: Plane, to: Samples, small: Plane) {
    const { components } = large, across = large.width / small.width;
    const down = large.height / small.height, span = Math.floor(Math.min(across, down));
    const taps = Math.min(span, TAPS_MAX), step = Math.floor(span / taps);
    const offsets = Int32Array.from({ length: taps * taps },
        (_, i) => step * (Math.floor(i / taps) * stride + i % taps * components));
    let count = 0;
    for (let y = 0; y < small.height; y++)
        for (let x = 0; x < small.width; x++) {
            const corner = Math.floor(y * down) * stride + Math.floor(x * across) * components;
            for (let at = corner; at < corner + components; at++) {
                let sum = 0;
                for (let i = 0; i < offsets.length; i++)
                    sum += from[at + offsets[i]];
                to[count++] = sum / offsets.length + 0.5;
            }
        }
    return count;
}

export class Softening {
    private level = 0;
    private excessSeconds = 0;
    private secondsAtLevel = 0;
    private buffer = new ArrayBuffer(0);

    constructor(private readonly config: { width: number, height: number, bitrate: number }) {}

    noteEncoded(bytes: number, seconds: number) {
        this.excessSeconds =
            Math.max(0, this.excessSeconds + 8 * bytes / this.config.bitrate - seconds);
        this.secondsAtLevel += seconds;
        if (this.excessSeconds > EXCESS_S_MAX) {
            this.level = Math.min(this.level + 1, DIVISORS.length - 1);
            this.excessSeconds = this.secondsAtLevel = 0;
        } else if (this.secondsAtLevel > SHARPEN_AFTER_S) {
            this.level = Math.max(this.level - 1, 0);
            this.secondsAtLevel = 0;
        }
    }

    /** Takes over `frame`. A canvas would change the colour space in the middle of the clip. */
    async apply(frame: VideoFrame) {
        const { format, timestamp, colorSpace, visibleRect: { width, height } } = frame;
        if (this.level === 0 || format === null)
            return frame;
        const [codedWidth, codedHeight] = [Math.min(this.config.width, width), this.config.height]
            .map((size) => 2 * Math.ceil(size / DIVISORS[this.level] / 2));
        if (this.buffer.byteLength < frame.allocationSize())
            this.buffer = new ArrayBuffer(frame.allocationSize());
        const layout = await frame.copyTo(this.buffer);
        const View = /P1[02]$/.test(format) ? Uint16Array : Uint8Array;
        const small = new View(4 * codedWidth * codedHeight);
        let count = 0;
        frame.close();
        for (const [i, { offset, stride }] of layout.entries())
            count += scalePlane(new View(this.buffer, offset), stride / View.BYTES_PER_ELEMENT,
                planeOf(format, i, width, height), small.subarray(count),
                planeOf(format, i, codedWidth, codedHeight));
        return new VideoFrame(small, { format, timestamp, colorSpace, codedWidth, codedHeight });
    }
}
