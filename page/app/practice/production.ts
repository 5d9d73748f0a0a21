// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes the throwaway production of practice, with the real commands: three disks of which any two
// restore the film, a key and a kit without passphrases, and a sample card.

import { type Answer } from "../../ui/core/answers";
import { answerOf } from "../../ui/core/jobs";
import { MemoryFile } from "../engine/memory_volume";
import { addFolder, dropFolder } from "../folders";
import { startCommand } from "../runner";
import { addSimulatedDisk, simulatedFiles } from "./disks";
import { simulatedHandle } from "./handles";

import dawn from "./clips/dawn.mp4";
import dusk from "./clips/dusk.mp4";
import noon from "./clips/noon.mp4";

const KEEPERS = ["DISK-1", "DISK-2", "DISK-3"];
const COMMANDS = [
    ["init", ...KEEPERS.map((name) => `--keeper=${name}=/media/${name}`), "--need=2",
        "--locker=camera", "--no-passphrase", "practice"],
    ["kit", "--out=/media/KIT/practice.kit", "--new-no-passphrase", "camera"],
    // Without a copy of the key, Home would offer to finish the setup instead of the first card.
    ["home", "abroad", "--out=/media/KEY-COPY/safelight", "--new-no-passphrase"],
];

function makeSimulatedDisks() {
    addSimulatedDisk("SAMPLE", "card");
    KEEPERS.forEach((name) => addSimulatedDisk(name, "keeper"));
    addSimulatedDisk("KEY", "key");
    addSimulatedDisk("KEY-COPY", "key");
    addSimulatedDisk("KIT", "kit");
    addSimulatedDisk("EDITOR", "spare");
    addSimulatedDisk("DISK-4", "spare");
    [dawn, noon, dusk].forEach((clip, i) => {
        const file = new MemoryFile();
        file.bytes.write(0, clip);
        simulatedFiles.place(["SAMPLE", "PRIVATE", "M4ROOT", "CLIP", `C000${i + 1}.MP4`], file);
    });
}

async function chooseOwnDisks() {
    for (const name of [...KEEPERS, "KEY", "KIT"])
        (await addFolder({ handle: simulatedHandle(name) })).writable = true;
}

/** Returns the answer of the first command that fails. */
export async function makePracticeProduction(): Promise<Answer | undefined> {
    makeSimulatedDisks();
    await chooseOwnDisks();
    const spareStick = await addFolder({ handle: simulatedHandle("KEY-COPY") });
    spareStick.writable = true;
    for (const command of COMMANDS) {
        const args = ["--json", "--home=/media/KEY/safelight", ...command];
        const { exit, stdout, crash } = await startCommand({ args }).done;
        if (exit !== 0)
            return { ...answerOf(stdout), crash };
    }
    dropFolder(spareStick);
    await chooseOwnDisks(); // They now have keepers and keys.
    return undefined;
}
