// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes the throwaway production of practice, with the real commands: three disks of which any one
// restores the film, a key and a kit without passphrases, and two sample cards.

import { type Answer } from "../../ui/core/answers";
import { answerOf } from "../../ui/core/jobs";
import { MemoryFile } from "../engine/memory_volume";
import { addFolder, dropFolder, folders } from "../folders";
import { startCommand } from "../runner";
import {
    addSimulatedDisk, setDiskState, type SimulatedDisk, simulatedDisks, simulatedFiles,
} from "./disks";
import { simulatedHandle } from "./handles";

import dawn from "./clips/dawn.mp4";
import dusk from "./clips/dusk.mp4";
import noon from "./clips/noon.mp4";

const KEEPERS = ["DISK-1", "DISK-2", "DISK-3"];
const IN_SAFE_PLACE = ["DISK-3", "KEY-COPY"];
const COMMANDS = [
    ["init", ...KEEPERS.map((name) => `--keeper=${name}=/media/${name}`), "--need=1",
        "--locker=camera", "--no-passphrase", "practice"],
    ["home", "abroad", "--out=/media/KEY-COPY/safelight", "--new-no-passphrase"],
    ["kit", "--out=/media/KIT/practice.kit", "--new-no-passphrase", "camera"],
];

export function addSampleCard(name: string) {
    addSimulatedDisk(name, "card");
    [dawn, noon, dusk].forEach((clip, i) => {
        const file = new MemoryFile();
        file.bytes.write(0, clip);
        simulatedFiles.place([name, "PRIVATE", "M4ROOT", "CLIP", `${name}C00${i + 1}.MP4`], file);
    });
}

/** The page forgets the disks too, so the user must choose each one that returns. */
export function takeAway(disks: SimulatedDisk[], state: SimulatedDisk["state"]) {
    for (const disk of disks) {
        setDiskState(disk, state);
        folders().filter((one) => one.chosen === disk.name).forEach(dropFolder);
    }
}

function makeSimulatedDisks() {
    ["A001", "A002"].forEach(addSampleCard);
    KEEPERS.forEach((name) => addSimulatedDisk(name, "keeper"));
    addSimulatedDisk("KEY", "key");
    addSimulatedDisk("KEY-COPY", "key");
    addSimulatedDisk("KIT", "kit");
    addSimulatedDisk("EDITOR", "spare");
}

async function chooseOwnDisks() {
    for (const name of [...KEEPERS, "KEY", "KEY-COPY", "KIT"])
        (await addFolder({ handle: simulatedHandle(name) })).writable = true;
}

/** Returns the answer of the first command that fails. */
export async function makePracticeProduction(): Promise<Answer | undefined> {
    makeSimulatedDisks();
    await chooseOwnDisks();
    for (const command of COMMANDS) {
        const args = ["--json", "--home=/media/KEY/safelight", ...command];
        const { exit, stdout, crash } = await startCommand({ args }).done;
        if (exit !== 0)
            return { ...answerOf(stdout), crash };
    }
    await chooseOwnDisks(); // They now have keepers and keys.
    takeAway(simulatedDisks.filter((disk) => IN_SAFE_PLACE.includes(disk.name)), "away");
    return undefined;
}
