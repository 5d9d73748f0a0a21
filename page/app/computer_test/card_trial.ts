// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures how fast a card is read, and tries a proxy of one clip. Nothing of it is stored.

import { answerOf } from "../../ui/core/jobs";
import { nameOf } from "../../ui/core/paths";
import { onLeave, within } from "../../ui/core/screen";
import { type Folder } from "../folders";
import { startCommand } from "../runner";
import { type Measurements, type ProxyAnswer } from "./measurements";

const PIECE_BYTES = 8 << 20;
const READ_BYTES_MIN = 3 * PIECE_BYTES, READ_BYTES_MAX = 200e6;
/** With smaller files, the time goes into opening them. */
const FILE_BYTES_MIN = 1 << 20;

async function readSpeed(files: File[]) {
    const start = performance.now();
    let bytes = 0;
    for (const file of files.filter(({ size }) => size >= FILE_BYTES_MIN)
        .sort((a, b) => b.size - a.size))
        for (let at = 0; at < file.size && bytes < READ_BYTES_MAX; at += PIECE_BYTES)
            bytes += (await within(file.slice(at, at + PIECE_BYTES).arrayBuffer())).byteLength;
    return bytes < READ_BYTES_MIN ? undefined : 1000 * bytes / (performance.now() - start);
}

/** The card was chosen as a list of files, through which a page cannot write. */
export async function tryCard(card: Folder, measured: Measurements) {
    measured.card = { isReadable: false };
    try {
        measured.card.speed = await readSpeed(card.files ?? []);
    } catch (error) {
        measured.errors.add(error instanceof Error ? error.name : "other");
        return;
    }
    const command = startCommand({ args: ["--json", "offload", "--dry-run", "--shrink", "--measure",
        "/media/" + nameOf(card.path)] });
    onLeave(command.kill);
    const proxies: ProxyAnswer = answerOf((await within(command.done)).stdout);
    if (proxies.exit !== 0)
        measured.errors.add(proxies.error_kind ?? "exit-" + proxies.exit);
    else
        Object.assign(measured.card, { isReadable: true, proxies });
}
