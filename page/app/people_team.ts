// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the team's screens (web/team*.js) do differently in the app. web/window_team.js is the
// window's counterpart.

import { _ } from "../common/language";
import { back, field, form, submit, typed } from "../ui/core/controls";
import { run } from "../ui/core/jobs";
import { big, heading, warning, wrong } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { draw, moment, question, within } from "../ui/core/screen";
import { alias, named, noAlias, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { codeCheck, explainFailure, tell } from "../ui/people/parts";
import { comeBackButton } from "../ui/people/team";
import { goHome } from "../ui/shell/places";
import { askFolder } from "./folder_screens";
import { rescan } from "./folders";
import { askKey } from "./key_screens";
import { keysOnSticks } from "./people";

async function addKeeperFolder(status: Told, key: Told) {
    const disk = await askFolder("new-disk",
        () => [heading(_("Plug in the new disk, and choose it"))],
        { write: true, refuse: (one) => one.keepers + one.homes.length > 0 &&
            [named(one.name), ": ",
                one.keepers > 0 ? _("already stores a film") : _("already holds a key")] });
    let problem = () => "";
    const name = disk === -1 ? -1 : await question("new-keeper", (done) => [
        form("new-keeper", () => {
            const chosen = alias(typed("keeper"));
            if (chosen && !status.keepers.some((one: Told) => one.name === chosen))
                return done(chosen);
            problem = chosen === "" ? noAlias : () => _("Another keeper already has this name.");
            return draw();
        }, heading(say(_("Use the disk %s as a keeper?"), disk.name)),
        big(_("The disk is filled from the other keepers. Nothing is deleted.")), wrong(problem()),
        field("keeper", _("Name of the new keeper"), { value: alias(disk.name) }),
        codeCheck("separate", _("No other keeper is on this disk.")),
        submit(_("Fill the disk")), back(done))]);
    if (name === -1)
        return;
    moment(() => _("Leave all disks plugged in"));
    const answer = await run("add-keeper", { keeper: bytesOf(name), disk: disk.path }, key);
    await within(rescan(disk));
    // A browser cannot read past the cache, so even a complete copy ends with exit code 7.
    const unverified = answer.exit === 7 && answer.weak > 0;
    await (answer.exit === 0 || unverified
        ? tell("keeper-filled", () => [heading(_("The new keeper is filled")), unverified &&
            warning(_("A browser cannot verify this copy. Eject the disk, and keep the old ones."))
        ])
        : explainFailure(() => _("The work was not finished"), answer));
}

export const teamHost = {
    chooseKey: () => askKey(keysOnSticks,
        () => [heading(_("Choose the USB stick with your key")), comeBackButton()], true),
    leave: () => goHome(),
    addDisk: addKeeperFolder,
    servers: undefined as Told | undefined, // the app has no network
    noteOldKits: (() => {}) as (answer: Told) => void, // the user chooses the kit for each backup
    newKitHere: undefined as ((locker: Told, holders: Told[], home: Told) => Promise<Told>) | undefined,
    keepsKits: false, // the app stores nothing on the computer
    /** the disk; -1: back */
    chooseKitStick: (() => askFolder("kit-stick",
        () => [heading(_("Choose a USB stick for the kit"))],
        { write: true, refuse: (disk) => disk.keepers + disk.homes.length > 0 &&
            _("Use a stick that holds neither a key nor the film.") })) as () => Promise<any>,
    /** @param place of a new kit */
    async noteKit(place: Told) {
        if (place.disk)
            await within(rescan(place.disk));
    },
};
