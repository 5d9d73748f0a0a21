// SPDX-License-Identifier: GPL-3.0-or-later
//
// The panel beside the library: the player with the chosen clip, or the chosen roll or folder.

import { type Attributes, type Content, make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _, digits, locale } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { details, failedWith, problemOf } from "../core/messages";
import { big, small, soft, tile, warning } from "../core/parts";
import { privateWindowAdvice, privateWindowTitle } from "../core/private_window";
import { nameOf } from "../core/paths";
import { draw, within } from "../core/screen";
import { personName } from "../core/terms";
import { amount, facts, named, plain, say } from "../core/text";
import { startTask } from "../keepers/parts";
import { whyNotArrived } from "../parcels/arrivals";
import { sendClipButton } from "../parcels/send";
import { showOpenQuestions } from "../people/open_questions";
import { type Folder } from "./folder_tree";
import { type Library, narrowTo } from "./footage";
import { clipLength, formatTime } from "./grid_lines";
import { type ClipSource } from "./host";
import { clipPicture, previewsOf } from "./pictures";
import { needsDisks, plugInAdvice } from "./plug_in";
import { failureOf, folderOf } from "./reader";
import { type Clip, type Roll } from "./rolls";
import { saveClips, savedWith, saveItem, saveRoll } from "./save";
import {
    KEEPER_AWAY, keeperReport, moreKeepersButton, saveWarnings, shownSaves, tooFewKeepers,
} from "./save_results";
import { wholeBytes } from "./sequences";
import { wholeStill } from "./thumbnails";

export interface Playing {
    clip: Clip;
    /** Distinguishes this player from the one before. */
    number: number;
    /** Why the proxy clip plays instead of the original. */
    proxyReason?: ClipSource["obstacle"];
    source?: ClipSource;
}

/** In a narrow window, the panel is above the library. */
function revealPanel() {
    draw();
    document.getElementById("chosen")?.scrollIntoView({ block: "nearest" });
}

export function selectRoll(library: Library, roll: Roll) {
    Object.assign(library, { roll, playing: undefined });
    revealPanel();
}

async function sourceOf({ clip, proxyReason }: Playing, key: Key): Promise<ClipSource> {
    if (clip.kind === "other" || (clip.isSequence && !proxyReason))
        return { obstacle: "format" };
    if (clip.kind !== "still")
        return host.footage.fetch((proxyReason && clip.proxy) || clip, key);
    if (!host.footage.isPrivate)
        return { obstacle: "not-private" };
    return wholeStill(previewsOf(key).reader, clip).then(
        (address) => address ? { address } : { obstacle: "format" },
        (error) => ({ obstacle: "failed", answer: failureOf(error) }));
}

export async function playClip(library: Library, clip: Clip, proxyReason?: Playing["proxyReason"]) {
    const playing = library.playing = { clip, proxyReason, number: ++library.clipsPlayed };
    library.roll = library.rolls.find((roll) => roll.path === clip.roll);
    revealPanel();
    useSource(library, playing, await within(sourceOf(playing, library.key)));
}

function useSource(library: Library, playing: Playing, source: ClipSource) {
    playing.source = source;
    if (library.playing === playing && playing.clip.proxy && !playing.proxyReason &&
        (source.obstacle === "format" || source.obstacle === "too-large" ||
            (source.answer && failedWith(source.answer, "parcels-missing"))))
        playClip(library, playing.clip, source.obstacle);
    draw();
}

/** Each redraw makes an element that is thrown away. With a `src`, that one would load as well. */
function mediaElement(tag: string, id: string, address: string, attributes: Attributes) {
    queueMicrotask(() => {
        const shown = document.getElementById(id);
        if (shown && !shown.hasAttribute("src"))
            shown.setAttribute("src", address);
    });
    return make(tag, { id, ...attributes });
}

function mediaView(library: Library, playing: Playing, address: string) {
    const { clip } = playing, id = "clip-" + playing.number;
    const unplayable = () => useSource(library, playing, { obstacle: "format" });
    // A browser reports the same error for a clip that it cannot play and one that it cannot get.
    const onerror = async ({ target }: { target: HTMLVideoElement }) =>
        target.error?.code !== MediaError.MEDIA_ERR_NETWORK &&
        await within(host.footage.isReachable(address)) ? unplayable()
            : useSource(library, playing, { obstacle: "failed", answer: { exit: 6 } });
    if (clip.kind === "still")
        return mediaElement("img", id, address,
            { alt: plain(clip.name), draggable: "false", onerror: unplayable });
    return mediaElement("video", id, address, {
        controls: true, autoplay: true, controlslist: "nodownload", disableremoteplayback: true,
        disablepictureinpicture: true, onerror,
        // WebKitGTK never starts a Blob by itself. If a browser refuses, its play button remains.
        onloadedmetadata: ({ target }: { target: HTMLVideoElement }) =>
            target.videoWidth === 0 && clip.kind === "video" ? unplayable()
                : target.isConnected && target.play().catch(() => {}),
    });
}

function notice(id: string, title: Content, ...content: Content[]) {
    return make("div player-notice", { id }, make("b", {}, title), content);
}

function privateWindowQuestion(library: Library) {
    const confirm = () => {
        host.footage.isPrivate = true;
        return library.playing ? playClip(library, library.playing.clip) : draw();
    };
    return notice("private-window", privateWindowTitle(), privateWindowAdvice(confirm));
}

/** The buttons that can cure a failed read. */
export function retryButtons(library: Library) {
    return actions(moreKeepersButton(library.reload),
        button("again", _("Try again"), library.reload));
}

function playerView(library: Library, playing: Playing) {
    const { clip, source } = playing;
    const overPicture = (content: Content) => [clipPicture(library.key, clip, "poster"), content];
    const saveFirst = (id: string, title: string) => overPicture(
        notice(id, title, big(_("Save the clip to a disk, and play it from there."))));
    if (source === undefined)
        return overPicture(make("div player-notice", {}, host.footage.fetching()));
    const { address, obstacle, answer = { exit: -1 } } = source;
    if (address)
        return mediaView(library, playing, address);
    if (obstacle === "not-private")
        return privateWindowQuestion(library);
    if (obstacle === "too-large")
        return saveFirst("too-large", _("This clip is too large for memory."));
    if (obstacle === "no-mount")
        return saveFirst("unplayed", _("On Windows, this window cannot play clips."));
    if (clip.kind === "other")
        return overPicture(notice("unplayed", _("Save the file to a disk, and open it there.")));
    if (obstacle === "format")
        return overPicture(notice("unplayed", _("The browser cannot play this clip."),
            big(_("Save the clip to a disk, and open it in your editing program."))));
    if (failedWith(answer, "no-fuse"))
        return notice("no-fuse", _("This laptop cannot play clips, because FUSE is not available."),
            big(_("Save the clip to a disk, and play it from there.")), details([answer.error]));
    return notice("unfetched", _("The clip cannot be fetched."),
        tooFewKeepers(answer, clip.path) || problemOf(answer), retryButtons(library), clip.proxy &&
        !playing.proxyReason && button("play-proxy", _("Play its proxy clip"),
            () => playClip(library, clip, "failed")));
}

function factList(...rows: [string, Content][]) {
    return make("dl clip-facts", {}, rows.map(([name, value]) =>
        value && [make("dt", {}, name), make("dd", {}, value)]));
}

function dateAndTime(seconds: number) {
    return formatTime(new Intl.DateTimeFormat(locale(),
        { dateStyle: "medium", timeStyle: "short", hourCycle: "h23" }), seconds);
}

/** A click on it shows that folder. */
function folderLink(library: Library, { path, roll, isSequence }: Clip) {
    const folder = isSequence ? path : folderOf(path);
    return folder.startsWith(roll + "/") && button("clip-folder",
        make("span path", {}, folder.split("/").slice(2).map((name, i) =>
            [i > 0 && " / ", named(nameOf(name))])),
        () => narrowTo(library, { scope: folder }), "link");
}

function clipActions(library: Library, { clip, source, proxyReason }: Playing) {
    const { key, aside } = library, { encryptClip } = host.footage;
    const isMain = shownSaves().length === 0 && source?.obstacle !== "failed";
    const isTimelapse = clip.frames && !clip.isSequence;
    return actions(button("save-clip",
        [icon("save"), clip.kind === "other" ? _("Save this file") : _("Save this clip")],
        () => aside(() => saveClips([clip], key)), isMain ? "main" : ""),
    isTimelapse ? button("frames", _("Show each picture"),
        () => narrowTo(library, { scope: folderOf(clip.path), allFiles: true }))
        : [encryptClip && button("seal", _("Encrypt for someone"),
            () => aside(() => encryptClip(clip, key))), host.canWrite && sendClipButton(clip.path)],
    [proxyReason, source?.obstacle].includes("too-large") && savedWith(clip) &&
        button("play-saved", _("Play the saved clip"), () => playClip(library, clip)));
}

function clipPanel(library: Library, playing: Playing) {
    const { clip, source, proxyReason } = playing;
    const { seconds, timecode, width, height = 0 } =
        previewsOf(library.key).facts.get(clip.path) ?? {};
    const leftToRight = (text: string) => make("bdi", { dir: "ltr" }, plain(text));
    const isDocument = clip.kind === "other";
    return [make("div", { id: "player" }, playerView(library, playing)), make("div chosen-text", {},
        make("div row wrap", {}, make("h2 title", {}, named(clip.name)), proxyReason &&
            source?.address && make("span pill", { id: "proxy" }, _("Playing the proxy clip"))),
        keeperReport(source?.answer, clip.path), saveWarnings(source?.answer, ...KEEPER_AWAY),
        clipActions(library, playing),
        small(isDocument ? _("A saved file is not encrypted.")
            : _("A saved clip is not encrypted.")),
        factList([_("Roll"), named(nameOf(clip.roll))], [_("Folder"), folderLink(library, clip)],
            [isDocument ? _("Last changed") : _("Recorded"), dateAndTime(clip.modified)],
            [_("Timecode"), timecode && leftToRight(timecode)], [_("Length"), clip.frames
                ? say(_("Pictures: %s"), clip.frames.length) : clipLength(seconds)],
            [_("Size"), facts(width !== undefined &&
                leftToRight(digits(width) + " × " + digits(height)), amount(wholeBytes(clip)))]))];
}

function rollProblem(library: Library, roll: Roll) {
    const number = roll.name.includes("~") ? "" : "~1";
    const copy = { ...roll, path: roll.path + number, name: roll.name + number };
    if (roll.trust === "unconfirmed")
        return notice("unconfirmed", _("This roll is unconfirmed."),
            big(_("Ask the crew whether this roll is theirs. They must not format its card.")),
            actions(button("save-unconfirmed", _("Save this copy anyway"),
                () => library.aside(() => saveRoll(roll, library.key))),
            button("decide", _("See the questions"), () => startTask(showOpenQuestions))));
    if (roll.trust === "blocked")
        return notice("blocked", _("This roll is blocked."),
            big(_("The administrator did not accept it.")));
    if (roll.misread)
        return notice("misread", _("This copy differs from its card."),
            big(roll.good_roll ? say(_("Use the roll %s."), roll.good_roll)
                : _("Ask the crew to back up the card again, with another card reader.")),
            button("save-misread", _("Save this copy anyway"),
                () => library.aside(() => saveRoll(copy, library.key))));
    if (needsDisks(roll))
        return notice("plug-in", _("On other disks"), big(plugInAdvice(roll.path)),
            retryButtons(library));
    return (roll.failure || !roll.readable) && notice("unlisted", _("Cannot be read"),
        roll.failure && (whyNotArrived() || problemOf(roll.failure)), retryButtons(library));
}

function isNamesake(one: Roll, other: Roll) {
    return one.readable && one.path.split("~")[0] === other.path.split("~")[0];
}

function idlePlayer(library: Library, roll: Roll) {
    return make("div", { id: "player" }, rollProblem(library, roll) || (host.footage.isPrivate
        ? make("div player-notice idle", {}, tile("play", "act"),
            make("b", {}, _("Click on a clip to play it.")),
            small(_("What you watch stays in memory. Close this window and it is gone.")))
        : privateWindowQuestion(library)));
}

function folderPanel(library: Library, roll: Roll, folder: Folder) {
    return [idlePlayer(library, roll), make("div chosen-text", {},
        make("h2 title", {}, named(folder.name)),
        !roll.whole && warning(_("Not all of this roll has arrived yet.")),
        factList([_("Roll"), named(roll.name)], [_("Size"), amount(folder.bytes)]),
        actions(button("save-folder", [icon("save"), _("Save the folder")],
            () => library.aside(() => saveItem(folder, library.key)))))];
}

function rollPanel(library: Library, roll: Roll) {
    return [idlePlayer(library, roll), make("div chosen-text", {},
        make("h2 title", {}, named(roll.name)),
        !roll.whole && warning(_("Not all of this roll has arrived yet.")),
        soft(say(_("Number %s, from %s"), roll.number, personName(roll.author || "?"))),
        roll.kept && soft(_("This roll is trusted, and kept. The key that wrote it is now blocked.")),
        roll.kept && library.rolls.some((other) => other !== roll && isNamesake(other, roll)) &&
            warning(_("Another roll has this name, and a thief may have written one. Watch both.")),
        factList([_("Backed up"), dateAndTime(roll.claimed)], [_("Size"), amount(roll.bytes)]),
        roll.readable && actions(button("save", [icon("save"), _("Save the roll")],
            () => library.aside(() => saveRoll(roll, library.key)))))];
}

export function chosenPanel(library: Library) {
    const { playing, roll, scope } = library, folder = roll?.content?.folders.get(scope);
    return roll && make("section card", { id: "chosen" }, playing ? clipPanel(library, playing)
        : folder?.parent ? folderPanel(library, roll, folder) : rollPanel(library, roll));
}
