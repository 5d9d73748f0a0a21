// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's connection to its server (src/programs/web/). The window's key is only in this
// script's memory.

import { _ } from "../common/language";
import { type AnswerOf } from "../ui/core/answers";
import { answerOf, begin, ending } from "../ui/core/jobs";
import { type FoundKey, keyOf } from "../ui/core/keys";
import { big, heading, warning } from "../ui/core/parts";
import { nameOf, pathOf } from "../ui/core/paths";
import { draw, never } from "../ui/core/screen";
import { world } from "../ui/core/world";
import { endSessionWith } from "../ui/shell/lock";

const UPLOAD_PIECE = 60000; // fits into one request (WEB_BODY_MAX)

/** The reply to /keys. */
interface KeysReply {
    keys?: FoundKey[];
    setups?: { home?: string }[];
    drives?: string[];
    proposed_need?: number[];
}

let token = "";

/** Exchanges the one-time token in the address for the window's key. */
export async function connect() {
    token = location.hash.slice(1);
    history.replaceState(null, "", "/");
    token = (await post("/enter", {})).text;
    window.addEventListener("pagehide", () => post("/leave", {}));
}

function showEnded(why: "used" | "ended") {
    if (world.ended)
        return;
    Object.assign(world, { ended: true, runs: [] });
    endSessionWith(why, () => [heading(_("Close this window, and start Safelight again")),
        big(why === "used" ? _("A window can be opened only once.")
            : _("Safelight has stopped running.")),
        warning(_("Do not format any card until the new window says that it is safe."))]);
}

/**
 * Once the server was missed nothing is sent any more: somebody else may have its port by then.
 * @param input for the command
 */
export async function post(route: string, fields: object, input: string | Blob = ""):
    Promise<{status: number, text: string}> {
    const line = JSON.stringify(fields) + "\n";
    try {
        if (world.ended)
            return never();
        const reply = await fetch(route, {
            method: "POST", headers: { Authorization: "Bearer " + token },
            body: typeof input === "string" ? line + input : new Blob([line, input]),
            keepalive: route === "/leave",
        });
        if (reply.status !== 401)
            return { status: reply.status, text: await reply.text() };
        showEnded("used");
    } catch (away) {
        showEnded("ended");
    }
    return never();
}

/**
 * Sends the files that the next job reads as {upload}, {upload1} and so on.
 * @returns the job's field: their sizes, by which the server knows that it has all
 */
export async function upload(files: Blob[]): Promise<number[]> {
    // Read here, because a failed read in post() would end the window. The job is then refused.
    const bytes = await new Blob(files).arrayBuffer().catch(() => new ArrayBuffer(0));
    for (let from = 0; from === 0 || from < bytes.byteLength; from += UPLOAD_PIECE)
        await post("/upload", { from }, new Blob([bytes.slice(from, from + UPLOAD_PIECE)]));
    return files.map((file) => file.size);
}

/** The file that an ended job has written as {file}. */
export async function outputOf(begun: { run?: number }): Promise<Blob | undefined> {
    const { ticket } = answerOf<{ ticket?: string }>(
        (await post("/ticket", { run: begun.run })).text);
    const reply = ticket ? await fetch("/ticket/" + ticket) : undefined;
    return reply?.ok ? reply.blob() : undefined;
}

/** A card is walked through for this, so it is done only when something was plugged or pulled. */
export async function lookAround() {
    const plugs = world.plugs;
    const cards = await ending(await begin("cards", {}));
    const found = answerOf<KeysReply>((await post("/keys", {})).text);
    if (plugs === world.plugs)
        noteAround(cards, found);
}

function noteAround(cards: AnswerOf<"cards">, found: KeysReply) {
    looked = world.plugs;
    if (cards.status === 410) // a session has just ended
        world.plugs = -1;
    world.proposedNeed = found.proposed_need || world.proposedNeed;
    world.drives = found.drives || [];
    world.disks = (cards.plugged || []).map((disk) =>
        ({ ...disk, path: pathOf(disk, "folder"), name: nameOf(pathOf(disk, "folder")) }));
    world.unmounted = cards.unmounted || [];
    const nothingIsPluggedIn = cards.code === "missing";
    world.cardsFailure = cards.error && !nothingIsPluggedIn ? cards : undefined;
    world.person = pathOf(found, "person");
    world.keys = (found.keys || []).map(keyOf);
    world.home = pathOf(found, "home");
    world.setups = [...new Set((found.setups || []).map((one) =>
        pathOf(one, "home")))];
    draw();
}

/** Of which `plugs` the disks are. */
let looked = -2;

/** Whether disks and keys are those that are plugged in now. */
export function isKnown() {
    return looked === world.plugs;
}
