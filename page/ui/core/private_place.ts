// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks the program whether keys and unencrypted files may go onto a disk.

import { run } from "./jobs";
import { problemText } from "./messages";
import { type View } from "./screen";
import { type Disk } from "./world";

const REFUSED = 5;

/** Any other failure is left to the command that writes, which applies the same rule. */
export async function whyNotPrivate(disk: Disk): Promise<View | undefined> {
    const answer = await run("test-private", { disk: disk.path });
    return answer.exit === REFUSED ? () => problemText(answer) : undefined;
}
