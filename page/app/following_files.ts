// SPDX-License-Identifier: GPL-3.0-or-later
//
// Predicts which files of a listed folder a command's walk reaches next (engine/file_runs.ts).

const RUN_FILES = 64;

/** For each folder: each name, and the one after it. */
const successors = new WeakMap<object, Map<string, string | undefined>>();

export function followingFiles(folder: Map<string, unknown>, first: string) {
    const next = successors.get(folder) ??
        new Map([...folder.keys()].sort().map((name, i, all) => [name, all[i + 1]]));
    const run: [string, File][] = [];
    successors.set(folder, next);
    for (let name = next.get(first); name && run.length < RUN_FILES; name = next.get(name)) {
        const file = folder.get(name);
        // A file on a disk that was pulled also has the size 0, which must not be remembered.
        if (!(file instanceof File) || file.size === 0)
            break;
        run.push([name, file]);
    }
    return run;
}
