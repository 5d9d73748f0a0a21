// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rolls, folders and files, as lines of known height. Only the lines near the view are drawn.

import { type Content, make } from "../../common/dom";
import { locale } from "../../common/language";
import { draw, onLeave } from "../core/screen";
import { isClip } from "./folder_tree";
import { type Library } from "./footage";
import { clipTile, fileLine, folderLine, sectionHeading } from "./grid_lines";
import { type Section } from "./search";

const TILE_WIDTH_MIN = 132, TILE_GAP = 12, CAPTION_HEIGHT = 44, ROLL_HEIGHT = 48, FILE_HEIGHT = 40;
const MARGIN = 320; // So much is drawn beyond the view, which lets the Tab key reach the next line.
const SCROLL_STEP = 120;

interface GridLine {
    kind: "roll-line" | "file-line" | "clip-line";
    content(clock: Intl.DateTimeFormat): Content;
    top: number;
    height: number;
}

export interface GridLayout {
    sections: Section[];
    width: number;
    columns: number;
    lines: GridLine[];
    height: number;
}

function layOut(library: Library, sections: Section[], width: number): GridLayout {
    const columns = Math.max(1, Math.floor((width + TILE_GAP) / (TILE_WIDTH_MIN + TILE_GAP)));
    const pictureHeight = Math.ceil(((width + TILE_GAP) / columns - TILE_GAP) * 9 / 16);
    const layout: GridLayout = { sections, width, columns, lines: [], height: 0 };
    const add = (kind: GridLine["kind"], height: number, content: GridLine["content"]) => {
        layout.lines.push({ kind, content, height, top: layout.height });
        layout.height += height;
    };
    for (const section of sections) {
        const clips = section.files.filter(isClip);
        add("roll-line", ROLL_HEIGHT, () => sectionHeading(library, section));
        for (const folder of section.folders)
            add("file-line", FILE_HEIGHT, () => folderLine(library, folder));
        layout.height += section.folders.length > 0 && clips.length > 0 ? TILE_GAP : 0;
        for (let i = 0; i < clips.length; i += columns)
            add("clip-line", pictureHeight + CAPTION_HEIGHT, (clock) =>
                clips.slice(i, i + columns).map((clip) => clipTile(library, clip, clock)));
        for (const file of section.files.filter((one) => !isClip(one)))
            add("file-line", FILE_HEIGHT, () => fileLine(library, file));
    }
    return layout;
}

/** Redraws whenever other lines come near the view, until the place is left. */
export function followScrolling() {
    let drawnAt = 0;
    const onScroll = () => {
        if (Math.abs(scrollY - drawnAt) < SCROLL_STEP)
            return;
        drawnAt = scrollY;
        draw();
    };
    addEventListener("scroll", onScroll, { passive: true });
    addEventListener("resize", draw);
    onLeave(() => {
        removeEventListener("scroll", onScroll);
        removeEventListener("resize", draw);
    });
}

export function gridView(library: Library, sections: Section[]) {
    const box = document.getElementById("clips")?.getBoundingClientRect();
    const width = box?.width ?? library.layout?.width ?? 600, top = -(box?.top ?? 0);
    if (library.layout?.sections !== sections || library.layout.width !== width)
        library.layout = layOut(library, sections, width);
    if (box === undefined) // Its width is known only once it is drawn.
        requestAnimationFrame(draw);
    const { lines, columns, height } = library.layout;
    const clock = new Intl.DateTimeFormat(locale(), { timeStyle: "short", hourCycle: "h23" });
    return make("div", { id: "clips", style: `height: ${height}px; --columns: ${columns};` },
        lines.filter((line) => line.top + line.height > top - MARGIN &&
            line.top < top + innerHeight + MARGIN).map((line) =>
            make("div " + line.kind,
                { id: "line-" + line.top, style: `top: ${line.top}px; height: ${line.height}px;` },
                line.content(clock))));
}
