// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of the film, as `status` reports it.

import { type Answer } from "./answers";
import { run } from "./jobs";
import { type Key } from "./keys";
import { session } from "./session";
import { type Told } from "./told";

export type Status = Answer & Told;

/** Runs `status`, and keeps a successful answer for the open key in the session. */
export async function loadStatus(key: Key): Promise<Status> {
    const status = await run("status", {}, key);
    if (status.exit === 0 && key.id === session.key?.id)
        session.status = status;
    return status;
}
