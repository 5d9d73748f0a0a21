// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rolls and their clips, as lines of known height. Only the lines near the view are drawn.

import { make } from "../../common/dom";
import { _, locale } from "../../common/language";
import { button } from "../core/controls";
import { pill, small } from "../core/parts";
import { nameOf } from "../core/paths";
import { draw, onLeave } from "../core/screen";
import { amount, daysAgo, facts, named, plain, say } from "../core/text";
import { isStillComing } from "../parcels/arrivals";
import { type Library } from "./footage";
import { clipPicture, previewsOf } from "./pictures";
import { playClip, selectRoll } from "./player";
import { needsDisks } from "./plug_in";
import { folderOf } from "./reader";
import { type Clip, type Roll, stemOf } from "./rolls";
import { saveRoll } from "./save";
import { type Section } from "./search";

const TILE_WIDTH_MIN = 132, TILE_GAP = 12, CAPTION_HEIGHT = 38, ROLL_HEIGHT = 48;
const MARGIN = 320; // So much is drawn beyond the view, which lets the Tab key reach the next line.
const SCROLL_STEP = 120;

/** A roll's heading, or one line of its clips. */
interface GridLine {
    roll: Roll;
    clips?: Clip[];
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

function layOut(sections: Section[], width: number): GridLayout {
    const columns = Math.max(1, Math.floor((width + TILE_GAP) / (TILE_WIDTH_MIN + TILE_GAP)));
    const pictureHeight = Math.ceil(((width + TILE_GAP) / columns - TILE_GAP) * 9 / 16);
    const layout: GridLayout = { sections, width, columns, lines: [], height: 0 };
    const add = (roll: Roll, height: number, clips?: Clip[]) => {
        layout.lines.push({ roll, clips, height, top: layout.height });
        layout.height += height;
    };
    for (const { roll, clips } of sections) {
        add(roll, ROLL_HEIGHT);
        for (let i = 0; i < clips.length; i += columns)
            add(roll, pictureHeight + CAPTION_HEIGHT, clips.slice(i, i + columns));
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

/** "4:38" or "1:04:38", or "" if the length is unknown. */
export function clipLength(seconds = 0) {
    if (!(seconds > 0 && seconds < 1e7))
        return "";
    const whole = Math.max(1, Math.round(seconds));
    return [whole / 3600, whole / 60 % 60, whole % 60].map(Math.floor).slice(whole < 3600 ? 1 : 0)
        .map((part, i) => part.toLocaleString(locale())
            .padStart(i > 0 ? 2 : 1, (0).toLocaleString(locale()))).join(":");
}

/** A card can carry any number as a time. */
export function formatTime(format: Intl.DateTimeFormat, seconds: number) {
    return Math.abs(seconds) < 1e12 ? format.format(seconds * 1000) : "";
}

/** Cameras put a clip's number at either end of a long name, so both ends stay. */
function caption(name: string, time: string) {
    const letters = [...name];
    if (letters.length > 14)
        letters.splice(8, letters.length - 12, "…");
    return make("span clip-caption", {}, named(letters.join("")),
        letters.length < 10 && small(time));
}

function clipTile(library: Library, clip: Clip, clock: Intl.DateTimeFormat) {
    const length = clipLength(previewsOf(library.key).facts.get(clip.path)?.seconds);
    const name = clip.kind === "video" || clip.kind === "sound" ? stemOf(clip) : clip.name;
    return make("button clip", {
        type: "button", "data-does": "clip", title: plain(clip.name),
        "aria-pressed": String(library.playing?.clip === clip),
        onclick: () => playClip(library, clip),
    }, clipPicture(library.key, clip, "tile"), length && make("span clip-length", {}, length),
    caption(name, formatTime(clock, clip.modified)));
}

function rollFlag(roll: Roll) {
    if (roll.trust === "unconfirmed")
        return pill(_("unconfirmed"), "alert", "warn");
    if (roll.trust === "blocked" || roll.misread)
        return pill(roll.trust === "blocked" ? _("blocked") : _("misread"), "alert", "bad");
    if (isStillComing(roll.number))
        return pill(_("Parcels are missing"), "clock", "warn");
    if (needsDisks(roll))
        return pill(_("On other disks"), "disk");
    if (roll.failure || !roll.readable)
        return pill(_("Cannot be read"), "alert", "warn");
    return roll.whole ? roll.kept && pill(_("Earlier key"), "key")
        : pill(_("Incomplete"), "clock", "warn");
}

function rollHeading(library: Library, roll: Roll) {
    const { key, rolls } = library;
    const hasNamesake = rolls.some((other) => other !== roll && other.name === roll.name);
    return [
        make("h2", {}, button("roll-" + roll.name, [named(roll.name), rollFlag(roll)],
            () => selectRoll(library, roll))),
        small(facts(hasNamesake && named(nameOf(folderOf(roll.path))), daysAgo(roll.claimed),
            roll.content && say(_("Clips: %s"), roll.content.clips.length), amount(roll.bytes))),
        roll.readable ? button("save-roll-" + roll.name, _("Save the roll"),
            () => library.aside(() => saveRoll(roll, key)), "link")
            : button("why-" + roll.name, _("Details"), () => selectRoll(library, roll), "link")];
}

export function gridView(library: Library, sections: Section[]) {
    const box = document.getElementById("clips")?.getBoundingClientRect();
    const width = box?.width ?? library.layout?.width ?? 600, top = -(box?.top ?? 0);
    if (library.layout?.sections !== sections || library.layout.width !== width)
        library.layout = layOut(sections, width);
    if (box === undefined) // Its width is known only once it is drawn.
        requestAnimationFrame(draw);
    const { lines, columns, height } = library.layout;
    const clock = new Intl.DateTimeFormat(locale(), { timeStyle: "short", hourCycle: "h23" });
    return make("div", { id: "clips", style: `height: ${height}px; --columns: ${columns};` },
        lines.filter((line) => line.top + line.height > top - MARGIN &&
            line.top < top + innerHeight + MARGIN).map((line) =>
            make(line.clips ? "div clip-line" : "div roll-line",
                { id: "line-" + line.top, style: `top: ${line.top}px; height: ${line.height}px;` },
                line.clips?.map((clip) => clipTile(library, clip, clock)) ??
                    rollHeading(library, line.roll))));
}
