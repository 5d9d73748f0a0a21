// SPDX-License-Identifier: GPL-3.0-or-later
//
// Entry point of the `safelight web` window. The window makes no decisions: it has its server run
// `safelight`, and shows the results.

import { part } from "../common/basics";
import { _, language } from "../common/language";
import { type Host } from "../ui/core/host";
import { run } from "../ui/core/jobs";
import { kitLocker, offloadLockers, writers } from "../ui/core/keys";
import { goHome, goTo } from "../ui/core/navigation";
import { openKey } from "../ui/core/open_key";
import { heading } from "../ui/core/parts";
import { poll } from "../ui/core/poll";
import { BACK, go, pause, question } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { loadStatus } from "../ui/core/status";
import { keepWakeLock, type WakeLockHolder } from "../ui/core/wake_lock";
import { world } from "../ui/core/world";
import { addRemoteKeeper } from "../ui/keepers/remote_keeper";
import { takeDroppedFiles } from "../ui/people/drop";
import { showLockScreen } from "../ui/shell/lock";
import { onActivity, startShell } from "../ui/shell/shell";
import { backupHost } from "./backup";
import { eraseHost } from "./erase";
import { exchangeHost } from "./exchange";
import { footageHost } from "./footage";
import { keepersHost } from "./keepers";
import { chooseConnectedKey } from "./keys";
import { parcelsHost } from "./parcels";
import { peopleHost } from "./people";
import { teamHost } from "./people_team";
import { publishHost } from "./publish";
import { checklistFolders, setupHost } from "./setup";
import { testimonyHost } from "./testimony";
import { connect, isKnown, lookAround, outputOf, post, upload } from "./transport";

const POLL_MS = 400;

const windowHost: Host = {
    post, upload, outputOf, lookAround, isKnown,
    canWrite: true,
    banner: () => [],
    openPractice: () => window.open("/practice/#practice-" + language, "_blank", "noopener"),
    chooseKey: chooseConnectedKey,
    keepOnePassphrase: (passphrase) => post("/keep-one", {}, passphrase),
    chooseKeepers: async () => true,
    allowWriting: async () => true,
    mayWriteUnasked: async () => true,
    readKitStatus: loadStatus,
    setupFolders: checklistFolders,
    backup: backupHost,
    erase: eraseHost,
    exchange: exchangeHost,
    footage: footageHost,
    keepers: keepersHost,
    parcels: parcelsHost,
    people: peopleHost,
    team: teamHost,
    publish: publishHost,
    testimony: testimonyHost,
    setup: setupHost,
};

/** Somebody who has double-clicked a kit, or has a card to back up, need not pass Start. */
async function firstScreen() {
    await question("moment", (done) => [isKnown() && done(), heading(_("One moment."))]);
    const hasCard = world.disks.some((disk) => disk.card) ||
        world.runs.some((one) => one.errand === "offload" || one.errand === "guided-offload");
    if (world.runs.some((one) => one.behind_lock))
        showLockScreen();
    else if (writers().some((key) => key.clicked || hasCard) &&
        await openKey({ among: writers }) !== BACK)
        goTo("backup");
    else
        goHome();
}

async function main() {
    startShell(windowHost);
    onActivity(() => Object.assign(world, { touched: true }));
    window.addEventListener("drop", takeDroppedFiles);
    const holder: WakeLockHolder = {};
    // Not in the loop below, which stops for ever when the server has gone.
    setInterval(() => keepWakeLock(holder,
        (world.working || !!world.journalProgress) && !world.ended), POLL_MS);
    await connect();
    await poll();
    go(firstScreen);
    for (;;) {
        await pause(POLL_MS);
        await poll();
    }
}

// For the tests, which drive the page through the browser's debugging protocol.
Object.assign(globalThis, {
    host: windowHost, currentSession: () => session, part, poll, world,
    kitLocker, offloadLockers, writers, sessionKey: () => session.key,
    addRemoteKeeper, go, run,
});

main();
