// SPDX-License-Identifier: GPL-3.0-or-later
//
// The frame around every screen of the window and the app. The side bar names no film and no
// person, because a stranger may read it.

import { part } from "../../common/basics";
import { make, patchChildren } from "../../common/dom";
import { icon } from "../../common/icons";
import { _, digits, language, languages, translate } from "../../common/language";
import { backupBanner } from "../backup/backup";
import { chimeAfterWork } from "../backup/chime";
import { followBackups } from "../backup/replies";
import { button, typed } from "../core/controls";
import { host, type Host, setHost } from "../core/host";
import { goHome, goOutside, goTo, navigation, openPlaces, setRoutes } from "../core/navigation";
import { openFilm } from "../core/open_key";
import { onPoll } from "../core/poll";
import { journalBanner } from "../core/progress";
import { draw, stage } from "../core/screen";
import { session } from "../core/session";
import { onStatus } from "../core/shared_status";
import { languageName } from "../core/text";
import { newsBanner } from "../core/warnings";
import { world } from "../core/world";
import { eraseReminder } from "../erase/erase";
import { eraseRun, needsUser } from "../erase/running";
import { showLostOrTaken } from "../people/lost";
import { changePassphraseButton } from "../setup/change_passphrase";
import { pauseUpdateDuringBackup } from "../shoot/update";
import { isBackingUpBehindLock, lockNow, showLocked } from "./lock";
import { shellRoutes } from "./routes";
import { hero } from "./start";

export function brand() {
    return make("div brand", {}, make("span lamp", {}), "Safelight");
}

let userLanguage: string | undefined;

/** Absent as long as the page follows the browser's language. */
export function chosenLanguage() {
    return userLanguage;
}

export function chooseLanguage(code: string) {
    userLanguage = code;
    translate(code);
    draw();
}

/** The theme follows the system until this is pressed. Nothing is stored. */
export function themeSwitch() {
    const root = document.documentElement;
    const onclick = () => {
        root.dataset.theme = getComputedStyle(root).colorScheme === "dark" ? "light" : "dark";
    };
    return make("button tool", { type: "button", "data-does": "theme", onclick,
        "aria-label": _("Light or dark") }, icon("moon"));
}

function placeButtons() {
    const { place: current, counts } = navigation();
    if (session.key === undefined)
        return button("start", isBackingUpBehindLock() ? [icon("card"), _("Back up")]
            : [icon("home"), _("Start")], goHome, "tool");
    return openPlaces().map((place) => {
        const count = counts.get(place.name) ?? 0;
        return make("button tool", { type: "button", "data-does": "place-" + place.name,
            "aria-current": place.name === current && "page", onclick: () => goTo(place.name) },
        icon(place.icon), place.title, count > 0 && make("span count", {}, digits(count)));
    });
}

function sideBar() {
    const usable = !world.ended;
    return [brand(), make("nav", { id: "places" }, usable && placeButtons()), make("div tools", {},
        session.key && button("switch-key", [icon("key"), _("Use another key")],
            () => goOutside(() => openFilm({ always: true })), "tool"),
        changePassphraseButton(),
        usable && button("lost-or-taken", [icon("alert"), _("Lost or taken?")],
            () => goOutside(showLostOrTaken), "tool"),
        make("div settings", {}, icon("globe"), make("select", { id: "languages",
            "aria-label": _("Language"), onchange: () => chooseLanguage(typed("languages")) },
        languages.map((code) => make("option",
            { value: code, lang: code, selected: code === language }, languageName(code)))),
        themeSwitch()),
        usable && stage.name !== "locked" &&
            button("lock", [icon("lock"), _("Lock now")], lockNow))];
}

function drawFrame() {
    const atStart = stage.name === "start";
    document.body.className = atStart ? "shell at-start" : "shell";
    patchChildren(part("side"), make("aside", {}, atStart ? hero() : sideBar()));
    if (stage.name === "locked")
        return host.banner();
    return !world.ended && [host.banner(), backupBanner(), eraseReminder(), journalBanner(),
        !atStart && newsBanner()];
}

export function startShell(implementation: Host) {
    setHost(implementation);
    setRoutes(shellRoutes);
    onPoll.locked = showLocked;
    onPoll.updated = () => {
        pauseUpdateDuringBackup();
        followBackups();
        const erasing = eraseRun();
        if (erasing)
            chimeAfterWork(erasing.run, needsUser(erasing) ? "waiting" : "working");
    };
    onStatus.fresh = (status) => status.can_read && host.team.noteOldKits(status);
    translate();
    stage.frame = drawFrame;
    window.addEventListener("dragover", (event) => event.preventDefault());
}

/** Voice control presses no key or button, so clicks and input count too. */
export function onActivity(note: () => void) {
    for (const event of ["pointerdown", "keydown", "click", "input", "drop", "wheel"])
        document.addEventListener(event, note, { capture: true, passive: true });
}
