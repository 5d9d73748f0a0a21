// SPDX-License-Identifier: GPL-3.0-or-later
//
// Entry point of the app: Safelight in one HTML file. It makes no decisions: it runs the command in
// a worker, and shows the results.

import { part } from "../common/basics";
import { save } from "../common/hand_on";
import { _, translate } from "../common/language";
import { type Host } from "../ui/core/host";
import { details, messageList, problemOf } from "../ui/core/messages";
import { goHome } from "../ui/core/navigation";
import { big, heading } from "../ui/core/parts";
import { poll } from "../ui/core/poll";
import { draw, show, stage } from "../ui/core/screen";
import { world } from "../ui/core/world";
import { answerText } from "../ui/people/sign_text";
import { onActivity, startShell } from "../ui/shell/shell";
import { isAndroid } from "./android";
import { backupHost } from "./backup";
import { findUnlisted } from "./backup_card";
import { testComputer } from "./computer_test/journey";
import { watchKeeperDisks } from "./disk_watch";
import { unpacked } from "./embedded";
import { eraseHost } from "./erase";
import { exchangeHost } from "./exchange";
import { askKeepers, takeDrop } from "./folder_screens";
import { addFolder, canWriteFolders } from "./folders";
import { clipLimits, footageHost } from "./footage";
import {
    browserProblem, guard, guardWork, stayAwake, waitForOtherTab, warnOfClosing,
} from "./guard";
import { jobTable, mayUseKeptListings } from "./job_table";
import { isWorking, outputOf, post, upload } from "./jobs";
import { keepersHost } from "./keepers";
import { dropListings, keptJournal, watchListedDisks } from "./kept_journal";
import { askKey } from "./key_screens";
import { saveKitSettings } from "./kit_settings";
import { readKitStatus } from "./kit_state";
import { allowWriting, mayWriteUnasked, onlineBanner } from "./offline";
import { openKeyState } from "./open_key";
import { parcelsHost } from "./parcels";
import { peopleHost } from "./people";
import { teamHost } from "./people_team";
import { enterPractice, isPractice, languageInAddress } from "./practice/mode";
import { practiceBar, startPractice } from "./practice/practice";
import { publishHost } from "./publish";
import {
    confirmSafeBrowsingOff, engine, mayWrite, removeFolder, setFolder, startCommand,
} from "./runner";
import { checklistFolders, setupHost } from "./setup";
import { stepWatch, watchUnplugging } from "./step_watch";
import { testimonyHost } from "./testimony";
import { walkBanner } from "./walk_count";

const TICK_MS = 1000;

const appHost: Host = {
    post, upload, outputOf,
    lookAround: async () => draw(), // folders.ts keeps the disks and keys up to date.
    isKnown: () => true,
    canWrite: canWriteFolders,
    isAndroid,
    banner: () => [isPractice ? practiceBar() : onlineBanner(), walkBanner()],
    openPractice: enterPractice,
    testComputer: isPractice ? undefined : testComputer,
    chooseKey: askKey,
    chooseKeepers: askKeepers,
    allowWriting: () => allowWriting(),
    mayWriteUnasked,
    dropListings,
    listedKeepers: () => [...keptJournal.listings.keys()].sort(),
    readKitStatus,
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

function unsupported(feature: string) {
    show("unsupported", () => [heading(_("This browser cannot run Safelight")),
        big(_("Open this page in a recent Chrome or Edge, on a computer.")),
        big(_("If this is one, a security setting may have turned WebAssembly off.")),
        details([feature])]);
}

function listen() {
    onActivity(() => guardWork(true));
    for (const event of ["online", "offline"])
        window.addEventListener(event, draw);
    window.addEventListener("beforeunload", warnOfClosing);
    setInterval(() => {
        guardWork(false);
        watchListedDisks();
        saveKitSettings();
        if (isWorking("GUIDED"))
            watchUnplugging();
        if (isWorking("SHARED"))
            poll();
        else
            watchKeeperDisks();
    }, TICK_MS);
}

async function main() {
    part("bare").remove();
    stage.titled = false;
    Object.assign(world, { choosesDisks: true, ended: true });
    startShell(appHost);
    translate(languageInAddress());
    window.addEventListener("drop", takeDrop);
    const problem = browserProblem() || await waitForOtherTab().catch(() => "locks");
    if (problem)
        return unsupported(problem);
    Object.assign(world, { ended: false });
    listen();
    await poll();
    return isPractice ? startPractice() : goHome();
}

// For the tests and benchmarks, which drive the page through the browser's debugging protocol.
Object.assign(globalThis, {
    answerText, messageList, problemOf,
    host: appHost, part, poll, world,
    confirmSafeBrowsingOff, engine, mayWrite, removeFolder, setFolder, startCommand, unpacked,
    addFolder, clipLimits, jobTable, keptJournal, mayUseKeptListings, openKeyState, stayAwake,
    findUnlisted, guard, guardWork, save, stepWatch, warnOfClosing,
});

main();
