// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saves the files of safelight.html. Chrome sends the name and hash of most kinds of download to
// Google, so such a file waits until the computer is offline, as in the app.

import { make } from "../common/dom";
import { save } from "../common/hand_on";
import { _ } from "../common/language";
import { offlineAdvice } from "../ui/core/offline_advice";
import { heading } from "../ui/core/parts";
import { draw, onLeave, reveal } from "../ui/core/screen";

/** tests/page/test_app_network.py measures these. */
const NOT_REPORTED = /\.(txt|mp4|mov)$/i;

let reportsAreOff = false;
let waitingSave: (() => void) | undefined;

function finishWaitingSave() {
    waitingSave?.();
    waitingSave = undefined;
    draw();
}

/** The screen must show offlineQuestion(). A file that still waits is dropped with its task. */
export function saveUnreported(what: string | Blob, name: string, onSaved = () => {}) {
    waitingSave = () => {
        save(what, name);
        onSaved();
    };
    if (NOT_REPORTED.test(name) || !navigator.onLine || reportsAreOff)
        return finishWaitingSave();
    window.onoffline = finishWaitingSave;
    onLeave(() => { waitingSave = undefined; });
    reveal("#online");
    draw();
}

export function offlineQuestion() {
    const confirmOff = () => {
        reportsAreOff = true;
        finishWaitingSave();
    };
    return waitingSave && make("div box alert stack", { id: "online", role: "alert" },
        heading(_("First, disconnect from the internet")), offlineAdvice(confirmOff));
}
