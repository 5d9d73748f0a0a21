// SPDX-License-Identifier: GPL-3.0-or-later
//
// Adds disks to the checklist, and creates its film on them. Neither step needs the key's stick and
// all disks at once (sockets.ts).

import { _ } from "../../common/language";
import { back } from "../core/controls";
import { host, type KeyFolder } from "../core/host";
import { failedWith } from "../core/messages";
import { goHome } from "../core/navigation";
import { heading } from "../core/parts";
import { bytesOf, pathOf } from "../core/paths";
import { type Back, BACK, never, question } from "../core/screen";
import { session } from "../core/session";
import { warningsOf } from "../core/warnings";
import { explainFailure } from "../people/parts";
import { type SetupKeeper } from "./answers";
import { askDisks, type DiskPlan } from "./disks";
import { countryLabel } from "./people";
import { changeSetup, reloadSetup, runSetup, type Setup, setupKey } from "./setup";
import {
    completeDisks, type NewDisk, preparedPlace, prepareInTurn, socketForKeyAdvice,
} from "./sockets";

export function isPrepared(keeper: SetupKeeper) {
    return /(^|,)prepared=/.test(keeper.labels);
}

function recordDisk(setup: Setup, one: NewDisk, labels: string) {
    const keeper = bytesOf(one.name);
    return one.prepared
        ? changeSetup(setup, "setup-prepared-disk",
            { keeper, prepared: preparedPlace(one, labels) })
        : changeSetup(setup, "setup-disk", { keeper, disk: one.disk.path, labels });
}

async function checklistFolders() {
    await host.setup.forgetUnpluggedSticks();
    return host.setupFolders();
}

/** The stick may return at another path. `others` are the paths of unrelated checklists. */
async function waitForKeyStick(setup: Setup, others: string[]) {
    const chooser = host.setup.returningDiskChooser();
    const folder = await question<KeyFolder | Back>("key-stick-again", (done) => {
        const found = host.setupFolders().find((one) => !others.includes(one.path));
        return [found && done(found), heading(_("Plug in the USB stick with your key.")),
            socketForKeyAdvice(), chooser(), back(done)];
    });
    if (folder === BACK || await host.allowWriting() === BACK) {
        goHome();
        await never();
    }
    Object.assign(setup, folder);
    session.setupPassphrases.set(setup.path, setup.passphrase);
}

export async function addSetupDisks(setup: Setup) {
    const plan: DiskPlan = { uses: ["film"], entries: new Map(), later: new Set(), setup };
    const others = host.setupFolders().map((one) => one.path).filter((one) => one !== setup.path);
    let answer;
    do
        answer = await askDisks(plan);
    while (answer !== BACK && !await host.setup.prepareKeepers(answer));
    const keepers = answer === BACK ? [] : answer;
    if (setup.disk && !(await checklistFolders()).some((one) => one.path === setup.path)) {
        await prepareInTurn(keepers);
        await waitForKeyStick(setup, others);
    }
    for (const one of keepers) {
        const labels = [countryLabel(one.country), one.declared && "device=" + one.name];
        await recordDisk(setup, one, bytesOf(labels.filter(Boolean).join()));
    }
}

async function prepareListedDisks(setup: Setup) {
    const disks = setup.list.keepers.filter((one) => !one.remote && !isPrepared(one))
        .map((one): NewDisk & { labels: string } => ({ name: one.name,
            disk: { path: pathOf(one, "place") }, labels: pathOf(one, "labels") }));
    const isComplete = await prepareInTurn(disks);
    for (const one of disks)
        if (one.prepared && !await recordDisk(setup, one, one.labels))
            return false;
    return isComplete;
}

export async function createOnDisks(setup: Setup) {
    let wasAway = setup.list.keepers.some(isPrepared);
    let created = await runSetup(setup, "setup-create");
    if (failedWith(created, "disk-gone")) {
        if (!await prepareListedDisks(setup))
            return;
        wasAway = true;
        created = await runSetup(setup, "setup-create");
    }
    await host.setup.refresh();
    if (created.exit !== 0) {
        await explainFailure(() => _("This step did not work"), created);
        return;
    }
    if (wasAway) {
        const completed = await completeDisks(setupKey(setup), created);
        Object.assign(setup, { warnings: [...warningsOf(completed)] });
        await reloadSetup(setup);
    }
}
