// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks the program which name a keeper's renamed folder needs.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { begin, ending } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { hasKind, messageText, problemOf } from "../ui/core/messages";
import { big } from "../ui/core/parts";
import { type View } from "../ui/core/screen";
import { warningsOf } from "../ui/core/warnings";
import { type Found } from "./folder_scan";
import { removeFolder, setFolder } from "./runner";

const mounts = { made: 0 };

/** `keeper list` refuses a kit. A kit's `status` has the same keepers and warnings. */
export function keeperListJob(key: Key) {
    return key.kit ? "status" : "keeper-list";
}

/** The program looks at the top of each disk, so each folder gets a disk of its own. */
async function listKeepersBeside(renamed: Found[], key: Key) {
    const names = renamed.map(({ tree }) => {
        const name = `.renamed-${++mounts.made}/${tree.name}`;
        setFolder(name, tree.source());
        return name;
    });
    // Unlike run(), this also ends if the user leaves, so the folders never stay mounted.
    return begin(keeperListJob(key), {}, key).then((begun) => ending(begun))
        .finally(() => names.forEach(removeFolder));
}

export async function adviceOnRenamed(renamed: Found[], key?: Key): Promise<View> {
    const answer = key && await listKeepersBeside(renamed, key);
    // A folder at the top of a chosen disk is reported twice.
    const messages = new Map(warningsOf(answer)
        .filter((one) => hasKind(one, "keeper-renamed", "keeper-perhaps-renamed"))
        .map((one) => [JSON.stringify(one.values), one]));
    return () => make("div box stack", { id: "renamed" },
        messages.size > 0 ? [...messages.values()].map((one) => big(messageText(one)))
        : !answer ? big(_("Open the film with a key to learn the name that the folder needs."))
        : answer.keepers
            ? big(_("The renamed folder belongs to another film, or is a copy of a disk that you have already chosen."))
        : problemOf(answer));
}
