// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place Footage: a library of all rolls, with a search, a player, and saving for the editor.

import { make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { actions, button, typed } from "../core/controls";
import { host } from "../core/host";
import { answerOf, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { hasKind, type Message, problemOf } from "../core/messages";
import { goTo } from "../core/navigation";
import { heading, pageHead, small, soft, tile } from "../core/parts";
import { nameOf, pathOf } from "../core/paths";
import { draw, go, moment, onLeave, question, show, stage, within } from "../core/screen";
import { lockerContents } from "../core/terms";
import { facts, listed, named, say } from "../core/text";
import { warningNotes, warningsOf } from "../core/warnings";
import { world } from "../core/world";
import { arrivals, readArrivals, whyNotArrived } from "../parcels/arrivals";
import { followScrolling, type GridLayout, gridView } from "./grid";
import { dropKeptFiles, keptFiles, type RollFiles } from "./kept_files";
import { askToUnlock } from "./locked_locker";
import { noteNamesakes } from "./namesakes";
import { drawSoon, pictureState, previewsOf, showsPictures } from "./pictures";
import { chosenPanel, playClip, type Playing, retryButtons } from "./player";
import { needsDisks, noteAbsentRolls } from "./plug_in";
import { failureOf, folderOf } from "./reader";
import { type Clip, contentOf, type Roll, type RollContent, rollsOf } from "./rolls";
import { saveForEditing } from "./save";
import { filmSave, saveWholeFilm } from "./save_all";
import { KEEPER_AWAY, moreKeepersButton, savesView, tooFewKeepers } from "./save_results";
import { type Filter, findSections, type Section } from "./search";
import { tickedBar } from "./ticks";

/** Only the journey holds this, so it ends when the place is left or locked. */
export interface Library extends Filter {
    key: Key;
    /** Those of the listing, and those about keepers from later reads. */
    warnings: Message[];
    rolls: Roll[];
    /** The paths of the lockers that this key cannot read. */
    locked: string[];
    /** What the filter selects. It is cleared when the filter or the rolls change. */
    sections?: Section[];
    layout?: GridLayout;
    roll?: Roll;
    playing?: Playing;
    clipsPlayed: number;
    ticked: Set<Clip>;
    /** Shows other screens, and then the library at the same position. */
    aside(screens: () => Promise<unknown>): Promise<void>;
    /** Reads everything again, with the keepers that are connected now. */
    reload(): void;
}

/** Entering a folder shows it in the panel, unless a clip of that folder is there. */
export function narrowTo(library: Library, filter: Partial<Filter>) {
    const { scope = "", query = "", allFiles = library.allFiles } = filter;
    const roll = library.rolls.find((one) => one.content?.folders.has(scope));
    if (roll && !library.playing?.clip.path.startsWith(scope + "/"))
        Object.assign(library, { roll, playing: undefined });
    Object.assign(library, { scope, query, allFiles, sections: undefined });
    const field = document.querySelector<HTMLInputElement>("#search");
    if (field && field.value !== query)
        field.value = query;
    scrollTo(0, 0);
    draw();
}

function lockerButtons({ key, locked, aside }: Library, kind: string) {
    return locked.map((path) => button("locker-" + nameOf(path),
        [icon("lock"), make("span", {},
            say(_("%s: ask to unlock"), lockerContents(nameOf(path))))],
        () => aside(() => askToUnlock(path, key)), kind));
}

/** Closing the clip also brings back the question about a private window. */
function pictureSwitch(library: Library) {
    const { playing } = library, { isPrivate } = host.footage;
    const hides = showsPictures() || playing?.source?.address !== undefined;
    const toggle = () => {
        pictureState().hidden = hides;
        if (hides || !isPrivate)
            library.playing = undefined;
        draw();
    };
    return (isPrivate || playing) &&
        button("hide-pictures", hides ? _("Hide pictures") : _("Show pictures"), toggle, "link");
}

function filterBar(library: Library) {
    const lockers = [...new Set(library.rolls.map((roll) => folderOf(roll.path)))].sort();
    const scopes = new Set(["", ...lockers.length > 1 ? lockers : [], library.scope]);
    return make("div library-filters", {}, [...scopes].map((scope) => make("button pill", {
        type: "button", "data-does": "only-" + nameOf(scope),
        "aria-pressed": String(scope === library.scope && library.query === ""),
        onclick: () => narrowTo(library, { scope }),
    }, scope ? named(lockers.includes(scope) ? lockerContents(nameOf(scope)) : nameOf(scope))
        : _("All rolls"))), lockerButtons(library, "pill"),
    make("span library-switches", {}, library.query.trim() === "" && button("all-files",
        library.allFiles ? _("Show fewer files") : _("Show all files"),
        () => narrowTo(library, { scope: library.scope, allFiles: !library.allFiles }), "link"),
    pictureSwitch(library)));
}

function isListed(roll: Roll) {
    return !roll.readable || roll.content !== undefined;
}

function searchResult({ rolls, locked }: Library, sections: Section[]) {
    const count = sections.reduce((sum, one) => sum + (one.files.length + one.folders.length ||
        Number(!one.folder?.usualFiles)), 0);
    return !rolls.every(isListed) ? soft(_("One moment.")) : make("div", { role: "status" },
        make("p", { id: "found", "data-count": count }, count > 0 ? say(_("Found: %s."), count)
            : _("Nothing has that name. Try a shorter part of it, such as 0043.")),
        locked.length > 0 && small(_("The locked parts of the film were not searched.")),
        rolls.some((roll) => roll.failure || !roll.readable) &&
            small(_("Rolls that cannot be read were not searched.")));
}

function libraryHead(library: Library) {
    const { rolls, key } = library, label = _("Search names or dates");
    const clips = rolls.reduce((sum, roll) => sum + (roll.content?.top.clips ?? 0), 0);
    return pageHead(_("Footage"), facts(say(_("Rolls: %s"), rolls.length),
        rolls.every(isListed) ? say(_("Clips: %s"), clips) : _("One moment.")),
    make("input", { id: "search", type: "search", placeholder: label, "aria-label": label,
        value: library.query, maxlength: 200, autocomplete: "off", spellcheck: "false",
        oninput: () => narrowTo(library, { query: typed("search") }) }),
    host.dropListings && button("refresh", _("Refresh"), library.reload, "link"),
    rolls.some((roll) => roll.readable || roll.trust === "unconfirmed") && [
        button("save-film", filmSave(key) ? _("Continue saving") : _("Save the whole film"),
            () => library.aside(() => saveWholeFilm(key))),
        button("save-for-editing", [icon("save"), _("Save for editing")],
            () => library.aside(() => saveForEditing(key)))]);
}

/** The player and the pictures have jobs that give no answer while the library is open. */
function noteKeeperWarning({ warnings }: Library, line: string) {
    const message = answerOf<Message>(line), keeper = message.values?.keeper;
    if (keeper !== undefined &&
        !warnings.some((one) => one.kind === message.kind && one.values?.keeper === keeper))
        warnings.push(message);
}

/** It is normal that some disks are stored elsewhere, so they get one quiet line at most. */
function libraryWarnings({ warnings, rolls }: Library) {
    const away = new Set(warnings.filter((one) => hasKind(one, ...KEEPER_AWAY))
        .map((one) => String(one.values?.keeper)));
    if (arrivals())
        return warningNotes({ warning_messages: warnings }, ...KEEPER_AWAY, "keeper-missing");
    return [away.size > 0 && !rolls.some(needsDisks) && make("small", { id: "keepers-away" },
        say(_("Not connected or unreachable: %s."), listed([...away]))),
    warningNotes({ warning_messages: warnings }, ...KEEPER_AWAY)];
}

function emptyLibrary(library: Library) {
    const isLocked = library.locked.length > 0;
    return [pageHead(_("Footage")), savesView(library.aside),
        make("div card stack", { id: "no-rolls" },
        tile(isLocked ? "lock" : "film", "act"), make("h2 title", {},
            isLocked ? _("No footage is unlocked for you yet") : _("No roll has arrived yet")),
        actions(isLocked ? lockerButtons(library, library.locked.length === 1 ? "main" : "")
            : !arrivals() && button("back-up", _("Back up"), () => goTo("backup"), "main"),
        retryButtons(library)), libraryWarnings(library))];
}

function libraryView(library: Library) {
    const { key, rolls, query } = library;
    if (rolls.length === 0)
        return emptyLibrary(library);
    const sections = library.sections ??= findSections(rolls, library);
    const { failure } = previewsOf(key);
    const sideHeight = document.querySelector(".library-side")?.clientHeight ?? 0;
    return [libraryHead(library), make("div library", { "data-listed": rolls.every(isListed) },
        make("div col library-side", { style: `--height: ${sideHeight}px;` },
            savesView(library.aside), chosenPanel(library)),
        make("div library-rolls", {}, filterBar(library), libraryWarnings(library),
            query.trim() !== "" && searchResult(library, sections),
            failure && make("div box", { id: "no-pictures" },
                make("b", {}, _("Some clips cannot be read now.")),
                rolls.some(needsDisks) ? soft(_("Click on a roll to see which disks it needs."))
                    : whyNotArrived() || problemOf(failure),
                retryButtons(library)),
            gridView(library, sections), !failure && moreKeepersButton(library.reload, "link"),
            tickedBar(library)))];
}

/**
 * Saving a roll does not save its proxy rolls. So one that has a clip without an original becomes a
 * roll of the library, and that clip appears there.
 */
function separateProxyRolls({ rolls }: Library, roll: Roll, { separateRolls }: RollContent) {
    rolls.splice(rolls.indexOf(roll) + 1, 0,
        ...roll.proxyRolls.filter((one) => separateRolls.has(one.path)));
}

/** Lists one roll after another, the chosen one first. Pictures load in between. */
async function listRolls(library: Library, kept: RollFiles, resumed?: string) {
    const { reader, rolls } = previewsOf(library.key);
    const next = () => [library.roll, ...library.rolls].find((one) => one && !isListed(one));
    for (let roll = next(); roll !== undefined; roll = next()) {
        const files = kept.get(roll.path) ?? [];
        for (const { path } of kept.has(roll.path) ? [] : [roll, ...roll.proxyRolls])
            try {
                await within(reader.filesBelow(path, files));
            } catch (error) {
                roll.failure = failureOf(error);
            }
        if (!roll.failure)
            kept.set(roll.path, files);
        roll.content = contentOf(roll.path, files);
        separateProxyRolls(library, roll, roll.content);
        rolls.set(roll.path, roll.content);
        library.sections = undefined;
        const clip = roll.content.folders.get(folderOf(resumed ?? ""))?.all.files
            .find((one) => one.path === resumed);
        if (clip && !library.playing)
            playClip(library, clip);
        drawSoon();
    }
}

async function listFootage(key: Key) {
    for (;;) {
        moment();
        const list = await run("rolls", {}, key);
        if (list.exit === 0)
            return list;
        await question("trouble", (done) => [heading(_("The rolls cannot be listed")),
            make("div box", {}, tooFewKeepers(list) || problemOf(list)),
            actions(button("again", _("Try again"), done, "main"), moreKeepersButton(done)),
            savesView((screens) => screens().then(() => done()))]);
    }
}

/**
 * @param scope the path of the only roll or locker to show at first
 * @param resumed the path of a clip to play
 */
export async function showFootage(key: Key, scope = "", resumed?: string) {
    await readArrivals(key);
    const list = await listFootage(key), { entries = [] } = list;
    noteAbsentRolls(entries);
    noteNamesakes(entries);
    const locked = entries.filter((one) => one.type === "locker" && !one.readable)
        .map((one) => pathOf(one, "path"));
    const rolls = rollsOf(entries).filter((roll) => !locked.includes(folderOf(roll.path)));
    const [first] = findSections(rolls, { scope, query: "" });
    const view = () => libraryView(library);
    const library: Library = {
        key, rolls, locked, scope: first ? scope : "", query: "", roll: first?.roll ?? rolls[0],
        warnings: warningsOf(list), clipsPlayed: 0, ticked: new Set(),
        reload() {
            host.dropListings?.();
            dropKeptFiles(key);
            go(showFootage, key, library.scope, library.playing?.clip.path);
        },
        async aside(screens) {
            const position = scrollY;
            const { plugs } = world;
            await within(screens());
            if (world.plugs !== plugs && previewsOf(key).failure) // A keeper may have come.
                return library.reload();
            show("footage", view);
            scrollTo(0, position);
            return document.querySelector("[data-save]")?.scrollIntoView({ block: "nearest" });
        },
    };
    stage.onWarning = (line) => noteKeeperWarning(library, line);
    onLeave(host.footage.close);
    await host.footage.open(key);
    followScrolling();
    show("footage", view);
    await listRolls(library, keptFiles(key, list), resumed);
}
