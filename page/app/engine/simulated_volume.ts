// SPDX-License-Identifier: GPL-3.0-or-later
//
// A disk of the practice production. Its files outlast the command, so the page keeps them
// (practice/disks.ts), and each call is a question to the page.

import { fail } from "./errors";
import { askPage } from "./page_link";
import type { OpenFile, SimulatedCalls, Volume } from "./volume";

async function ask<C extends keyof SimulatedCalls>(call: C,
    ...values: Parameters<SimulatedCalls[C]>): Promise<Awaited<ReturnType<SimulatedCalls[C]>>> {
    const { errno, result } = await askPage("simulated", { call, values });
    return errno ? fail(errno) : result as Awaited<ReturnType<SimulatedCalls[C]>>;
}

function simulatedFile(file: number): OpenFile {
    return {
        stat: () => ask("statFile", file),
        read: (at, count) => ask("read", file, at, count),
        write: (at, view) => ask("write", file, at, view().slice()),
        truncate: (size) => ask("truncate", file, size),
        sync: () => ask("sync", file),
        close: () => ask("close", file),
    };
}

export function simulatedVolume(top: string[]): Volume {
    return {
        inMemory: false, // To the command it is a disk like any other.
        isReadOnly: async () => false,
        stat: (names) => ask("stat", [...top, ...names]),
        async* list(names) {
            yield* await ask("list", [...top, ...names]);
        },
        async open(names, how) {
            const file = await ask("open", [...top, ...names], how);
            return file === null ? null : simulatedFile(file);
        },
        makeFolder: (names) => ask("makeFolder", [...top, ...names]),
        rename: (from, to, replace) => ask("rename", [...top, ...from], [...top, ...to], replace),
        remove: (names, folder) => ask("remove", [...top, ...names], folder),
    };
}
