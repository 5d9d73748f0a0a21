// SPDX-License-Identifier: GPL-3.0-or-later
//
// The buttons that stand for the user's hands. Each appears on the tile or row that asks for the
// movement, until the simulated card or disk has moved.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../../ui/core/controls";
import { type Hands } from "../../ui/core/host";
import { draw } from "../../ui/core/screen";
import { listed, say } from "../../ui/core/text";
import { setDiskState, type SimulatedDisk, simulatedDisks } from "./disks";
import { swapDisks } from "./lessons";

function handButton(does: string, label: Content, disks: SimulatedDisk[],
    state: SimulatedDisk["state"]) {
    return disks.some((disk) => disk.state !== state) && button(does, label, () => {
        disks.forEach((disk) => setDiskState(disk, state));
        draw();
    }, "hands");
}

function disksNamed(names: string[]) {
    return simulatedDisks.filter((disk) => names.includes(disk.name) && disk.state !== "lost");
}

export const practiceHands: Hands = {
    pullCard: () => handButton("practice-unplug", _("Pull the card out"),
        simulatedDisks.filter((disk) => disk.use === "card" && disk.state === "connected"),
        "unplugged"),
    unplug: (names) => handButton("practice-unplug", say(_("Unplug %s"), listed(names)),
        disksNamed(names), "unplugged"),
    plugIn: (names) => handButton("practice-plug", say(_("Plug in %s"), listed(names)),
        disksNamed(names), "connected"),
    carry: (take, bring) => button("practice-carry", _("Go to the safe place"),
        () => swapDisks(disksNamed(take), disksNamed(bring)), "hands"),
};
