// SPDX-License-Identifier: GPL-3.0-or-later
//
// The folder beside a kit, in which its backups save their progress.

import { begin, ending } from "../ui/core/jobs";
import { type Key, type KeyFile } from "../ui/core/keys";
import { within } from "../ui/core/screen";
import { loadStatus } from "../ui/core/status";
import { folders, isAnyStillThere } from "./folders";
import { removeFolder, setFolder } from "./runner";

const STATE_FOLDER = "safelight-state";

export function diskOfKey(key: KeyFile) {
    return folders().find((one) => one.path === key.disk?.path);
}

/** @returns nothing while its stick is unplugged, also if a card has taken the stick's path */
export async function pluggedKit(key: KeyFile) {
    const disk = diskOfKey(key), kit = disk?.found.kits[disk.kits.indexOf(key.paths.kit ?? "")];
    return kit && await isAnyStillThere([kit]) ? kit : undefined;
}

/** @returns nothing if it does not exist, or cannot be created */
export async function kitStateFolder(key: KeyFile, create = false) {
    const disk = diskOfKey(key), kit = await pluggedKit(key);
    let handle = kit && disk?.handle;
    for (const name of kit && disk?.mounts.includes(disk.name) ? kit.path.slice(0, -1) : [])
        handle = await handle?.getDirectoryHandle(name).catch(() => undefined);
    return handle?.getDirectoryHandle(STATE_FOLDER, { create }).catch(() => undefined);
}

/** Of some disks the commands see only the keepers and keys (folders.ts), so it has to be added. */
export async function mountKitState(key: Key) {
    const disk = diskOfKey(key);
    if (!key.kit || !disk || disk.mounts.includes(disk.name))
        return;
    const handle = await kitStateFolder(key, true);
    if (handle) // Otherwise the command reports that it cannot save its state.
        setFolder(disk.name + "/" + STATE_FOLDER, { handle });
}

let statesCopied = 0;

/** Only the state beside a kit knows of unfinished cards. A copy of it needs no write access. */
export async function readKitStatus(key: Key) {
    const handle = await within(kitStateFolder(key));
    if (handle === undefined)
        return loadStatus(key);
    const copy = ".state-" + ++statesCopied;
    setFolder(copy, { handle, inMemory: true });
    return within(begin("status", { own_home: "/media/" + copy }, key).then(ending)
        .finally(() => removeFolder(copy)));
}
