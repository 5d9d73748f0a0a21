// SPDX-License-Identifier: GPL-3.0-or-later
//
// Entry point of safelight.html, the page for trustees and for people who receive encrypted files.

import { part } from "../common/basics";
import { icon } from "../common/icons";
import { whenIdle } from "../common/idle";
import { _, languages, offerLanguages, translate } from "../common/language";
import { start } from "../common/wasm";
import { draw, stage } from "../ui/core/screen";
import { acceptsClicksSince } from "./screens";
import { session } from "./session";
import { lock, showStart } from "./start";

function drawTopBar() {
    const isOutside = ["start", "locked"].includes(stage.name);
    part("again").hidden = isOutside;
    part("lock").hidden = isOutside && !session.key;
    part("again").title = _("Back to the beginning");
    return [];
}

/** Without a key, the first screen can still show a pasted text or the name of a file. */
function lockOrClear() {
    if (stage.name === "start" && !session.key)
        showStart();
    else if (stage.name !== "locked")
        lock();
}

function isWorking() {
    const video = document.querySelector("video");
    return stage.name === "opening" || (video !== null && !video.paused && !video.error);
}

function listen() {
    document.addEventListener("click", (event) => {
        if (event.timeStamp < acceptsClicksSince && !part("lock").contains(event.target as Node)) {
            event.preventDefault();
            event.stopPropagation();
        }
    }, true);
    document.addEventListener("dragover", (event) => event.preventDefault());
    document.addEventListener("drop", (event) => {
        event.preventDefault();
        const input = document.querySelector<HTMLInputElement>("[type=file]");
        if (input === null || event.dataTransfer === null)
            return;
        input.files = event.dataTransfer.files;
        input.dispatchEvent(new Event("change"));
    });
    part("again").onclick = () => showStart();
    part("lock").onclick = lock;
    window.addEventListener("pagehide", lockOrClear);
    whenIdle(lockOrClear, isWorking);
}

async function main() {
    await start();
    crypto.getRandomValues(new Uint8Array(1)); // Without it, the page keeps its first sentence.
    translate();
    offerLanguages(draw);
    stage.titled = false;
    stage.frame = drawTopBar;
    part("again").prepend(icon("home"));
    part("lock").prepend(icon("lock"));
    part("bare").hidden = true;
    part("page").hidden = false;
    listen();
    showStart();
}

// The tests use these through the browser's debugging protocol.
Object.assign(globalThis, { languages, part });

main();
