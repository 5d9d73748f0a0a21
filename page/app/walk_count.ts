// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows a count above every screen while the page or a command goes through a long list of files.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { isLocked } from "../ui/core/messages";
import { soft } from "../ui/core/parts";
import { draw } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { say } from "../ui/core/text";

const REDRAW_MS = 500;

let latest = 0, shown = 0, isWatching = false;

/** The first round shows nothing, because a short walk would only make the screen jump. */
function watch(isFirstRound: boolean) {
    const before = shown;
    shown = isFirstRound ? 0 : latest;
    isWatching = latest > 0;
    latest = 0;
    if (isWatching)
        setTimeout(() => watch(false), REDRAW_MS);
    if (shown !== before)
        draw();
}

function noteWalk(files: number) {
    latest = files;
    if (!isWatching)
        setTimeout(() => watch(true), REDRAW_MS);
    isWatching = true;
}

/** Returns what takes the counts of one walk. It may outlast the lock, but then shows nothing. */
export function beginWalk() {
    const began = session;
    return (files: number) => began === session && noteWalk(files);
}

export function walkBanner() {
    return shown > 0 && !isLocked() && make("div card", { id: "walk-count" },
        soft(_("Looking into the folder."), " ", say(_("Files: %s"), shown)));
}
