// SPDX-License-Identifier: GPL-3.0-or-later
//
// Takes pictures, lengths and timecodes from the report that an offload with FFmpeg stored
// (src/footage/report/html_clips.c). A stored report never changes, and is always in English. It is
// searched as text, and never given to the browser as markup.

import { type ClipFacts } from "./clip_headers";
import { FootageReader, type StoredFile } from "./reader";
import { type Clip } from "./rolls";
import { shrinkStill } from "./thumbnails";

const STEP_BYTES = 128 << 10;
const ENTITIES: Record<string, string> = { amp: "&", lt: "<", gt: ">", quot: "\"" };
const PICTURE_START = "<li><img src=\"data:image/jpeg;base64,";

interface ReportedClip {
    facts: ClipFacts;
    /** Where the picture's Base64 is in the report. Keeping all pictures would take 43 MB. */
    from: number;
    count: number;
}

function withoutMarkup(html: string) {
    return html.replace(/<[^<>]*>/g, "").replace(/&(\w+);/g, (all, name) => ENTITIES[name] ?? all);
}

function reportedFacts(line: string): ClipFacts {
    const value = (label: string) =>
        new RegExp(`<dt>${label}</dt><dd><bdi dir="ltr">([^<]{1,40})<`).exec(line)?.[1];
    const [width, height] = value("frame size")?.match(/\d+/g)?.map(Number) ?? [];
    return { width, height, timecode: value("timecode"),
        seconds: value("duration")?.split(":").reduce((sum, part) => 60 * sum + Number(part), 0) };
}

export class StoredReport {
    private readonly clips = new Map<string, ReportedClip>();
    private position = 0;

    constructor(private readonly reader: FootageReader, private readonly file: StoredFile) {}

    /** Reads only as far as this clip. */
    async find(clip: Clip) {
        const path = clip.path.slice(clip.roll.length + 1);
        while (!this.clips.has(path) && this.position < this.file.bytes) {
            const lines = (await this.reader.read(this.file, this.position, STEP_BYTES))
                .split("\n").slice(0, -1);
            for (const line of lines) {
                this.noteClip(line);
                this.position += line.length + 1;
            }
            // The table of files follows the clips.
            if (lines.length === 0 || lines.some((line) => line.includes("<tbody")))
                this.position = this.file.bytes;
        }
        return this.clips.get(path);
    }

    async picture({ from, count }: ReportedClip) {
        return shrinkStill(atob(await this.reader.read(this.file, from, count)));
    }

    private noteClip(line: string) {
        const [, name, folder] = /^<li>(?:<img[^>]*>)?<h3>(.*?)<\/h3><p class="in">(.*?)<\/p>/
            .exec(line) ?? [];
        const skip = PICTURE_START.length;
        if (name !== undefined)
            this.clips.set(withoutMarkup(folder.startsWith("<") ? folder + "/" + name : name), {
                facts: reportedFacts(line), from: this.position + skip,
                count: line.startsWith(PICTURE_START) ? line.indexOf("\"", skip) - skip : 0,
            });
    }
}
