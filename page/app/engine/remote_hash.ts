// SPDX-License-Identifier: GPL-3.0-or-later
//
// The work of the hasher, a helper worker with its own copy of the module: long SHA-256 hashes
// (sha256.c), each known by the address of its state, and the shards' headers (shard_headers.c).

import { heap } from "./heap";
import { askHelper, BUFFER_BYTES, Load } from "./helper_link";
import { type HelperJobs } from "./messages";
import { type EngineExports } from "./threads";

const LOADS_MAX = 3; // at the hasher, for each hash

// ---- in the engine ----

class RemoteHash {
    private load = new Load();
    private readonly sent: Promise<unknown>[] = [];

    /** @param state travels with the first job */
    constructor(private readonly id: number, private state?: Uint8Array) {}

    send(isLast: boolean) {
        const { id, state } = this;
        this.state = undefined;
        return askHelper("hasher", { id, state, isLast }, this.load);
    }

    async add(address: number, count: number) {
        for (let done = 0; ;) {
            done += this.load.add(heap.bytes(address + done, count - done));
            if (done === count)
                return;
            this.sent.push(this.send(false));
            this.load = new Load();
            if (this.sent.length >= LOADS_MAX)
                await this.sent.shift();
        }
    }
}

const hashes = new Map<number, RemoteHash>();

export const hashCalls = {
    async add(state: number, stateBytes: number, address: number, count: number) {
        const hash = hashes.get(state) ??
            new RemoteHash(state, heap.bytes(state, stateBytes).slice());
        hashes.set(state, hash);
        await hash.add(address, count);
    },

    /** Brings the state back, with all that was added. */
    async collect(state: number) {
        const hash = hashes.get(state);
        hashes.delete(state);
        const bytes = await hash?.send(true);
        if (!bytes)
            throw new Error("the hasher does not have this hash");
        heap.bytes(state).set(bytes);
    },

    /** @param places the addresses of each shard's header and slice */
    async makeHeaders(places: number, count: number, headerBytes: number, sliceBytes: number) {
        const addresses = [...new Uint32Array(heap.memory.buffer, places, 2 * count)];
        await Promise.all(Array.from({ length: count }, async (_, i) => {
            const load = new Load(), [header, slice] = addresses.slice(2 * i);
            load.add(heap.bytes(header, headerBytes));
            load.add(heap.bytes(slice, sliceBytes));
            const made = await askHelper("hasher", { headerBytes }, load);
            heap.bytes(header).set(made);
        }));
    },
};

// ---- in the hasher ----

const states = new Map<number, Uint8Array>();
const STATE_BYTES_MAX = 256;

let workspace = 0;

export function doHasherJob(module: EngineExports, job: HelperJobs["hasher"], bytes: Uint8Array) {
    workspace ||= module.malloc(STATE_BYTES_MAX + BUFFER_BYTES);
    if (!workspace)
        throw new Error("out of memory");
    const input = workspace + STATE_BYTES_MAX;
    heap.bytes(input, BUFFER_BYTES).set(bytes);
    if ("headerBytes" in job) {
        module.page_make_shard_header(input);
        return heap.bytes(input, job.headerBytes).slice();
    }
    const { id, state = states.get(id), isLast } = job;
    if (!state)
        throw new Error("the hasher does not know this hash");
    heap.bytes(workspace, STATE_BYTES_MAX).set(state);
    module.page_continue_sha256(workspace, input, bytes.length);
    state.set(heap.bytes(workspace, state.length));
    // The command may go on for hours behind the lock, and this is unencrypted footage.
    heap.bytes(workspace, STATE_BYTES_MAX + bytes.length).fill(0);
    bytes.fill(0);
    if (isLast)
        states.delete(id);
    else
        states.set(id, state);
    return state;
}
