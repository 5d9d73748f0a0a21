// SPDX-License-Identifier: GPL-3.0-or-later
//
// Locking. The host ends its session, on request or after ten minutes without activity, and the
// page then discards its own. A running backup needs no reading key, and stays on the screen.

import { make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { lockedBackupView } from "../backup/backup";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { isChangeRunning } from "../core/jobs";
import { goHome, goOutside, goTo } from "../core/navigation";
import { openFilm, useKey } from "../core/open_key";
import { big, heading, soft, tile, warning } from "../core/parts";
import { poll } from "../core/poll";
import { draw, go, show, stage, type View, within } from "../core/screen";
import { discardSession, session } from "../core/session";
import { unlock } from "../core/unlock";
import { world } from "../core/world";
import { eraseRun, eraseView } from "../erase/running";
import { goToExchange } from "../exchange/exchange";
import { hasExchangeNews, isExchangeRun } from "../exchange/runs";
import { startView } from "./start";

/** A locked page locks again every ten minutes, so this cannot belong to the session. */
const locked = { keyId: undefined as string | undefined, hasStoppedWork: false };

export async function lockNow() {
    await host.post("/lock", {});
    await poll();
}

/** Discards the session, and shows a screen that needs none. */
export function endSessionWith(name: string, view: View) {
    go(() => { // The journey that is left cleans up first, while its state exists.
        discardSession();
        show(name, view);
    });
}

export function isBackingUpBehindLock() {
    return world.runs.some((one) => one.behind_lock && !one.ended && !isExchangeRun(one));
}

/** For work that the host does not report. */
export function noteStoppedWork() {
    locked.hasStoppedWork = true;
    draw();
}

/** Asks only for the passphrase, if the key that was locked is still there. */
async function unlockForBackup() {
    const file = world.keys.find((one) => one.id === locked.keyId);
    if (file === undefined)
        return openFilm();
    const key = await unlock(file);
    if (key === undefined)
        return showLockScreen();
    useKey(key);
    await within(poll());
    return goTo("backup");
}

function hiddenWorkNote() {
    const stop = () => host.post("/lock", { stop: true }).then(poll);
    if (world.hiddenWork === "has-key")
        return make("div stack", { id: "key-in-use" },
            soft(_("Running work, such as a save, keeps your key until it ends or has to wait.")),
            actions(button("stop-work", _("Stop it, and lock everything"), stop, "link")));
    return (world.hiddenWork === "stopped" || locked.hasStoppedWork) &&
        make("div", { id: "work-stopped" }, warning(
            _("Your work was stopped before it finished. Unlock Safelight to continue it.")));
}

function lockedView() {
    const erasing = eraseRun(), backup = [erasing && eraseView(erasing, draw), lockedBackupView()];
    if (backup.some(Boolean))
        return [make("div row", { id: "lock-row" }, icon("lock"),
            make("b grow", {}, _("Safelight is locked")),
            button("switch-key", _("Use another key"),
                () => goOutside(() => openFilm({ always: true })), "link"),
            button("on", _("Unlock"), () => goOutside(unlockForBackup), "link")),
        backup, hiddenWorkNote()];
    return [tile("lock"), heading(_("Safelight is locked")),
        big(_("Nothing is lost. You need your passphrase or recovery phrase to continue.")),
        world.working && warning(_("Your work is still running. Keep this page in front.")),
        hiddenWorkNote(),
        button("on", _("Continue"), () => locked.keyId ? goOutside(openFilm)
            : hasExchangeNews() ? goToExchange() : goHome(), "main")];
}

export function showLockScreen() {
    show("locked", lockedView);
}

export function showLocked() {
    if (stage.name !== "locked")
        Object.assign(locked, { keyId: session.key?.id, hasStoppedWork: isChangeRunning() });
    if (stage.name === "start" && !isBackingUpBehindLock())
        endSessionWith("start", startView);
    else
        endSessionWith("locked", lockedView);
}
