// SPDX-License-Identifier: GPL-3.0-or-later
//
// Examines the files of one open listing together. A command takes a batch of names, and then asks
// for the length of each. The browser answers calls faster when they arrive together.

import { errnoOf } from "./errors";
import { type FileFacts, type ListedName } from "./volume";

/** A command that has not asked about so many names will not ask at all. */
const NAMES_MAX = 256;

export class ListedFiles {
    private readonly unexamined = new Map<string, () => Promise<FileFacts>>();
    private readonly examined = new Map<string, Promise<FileFacts | undefined>>();

    add({ name, examine }: ListedName) {
        this.examined.clear();
        if (this.unexamined.size >= NAMES_MAX)
            this.unexamined.clear();
        if (examine)
            this.unexamined.set(name, examine);
    }

    /** Answers once for each name. Otherwise, and after an error, the caller looks the file up. */
    take(name: string) {
        if (this.unexamined.has(name)) {
            for (const [other, examine] of this.unexamined)
                this.examined.set(other, examine().catch((error) => void errnoOf(error)));
            this.unexamined.clear();
        }
        const facts = this.examined.get(name);
        this.examined.delete(name);
        return facts;
    }
}
