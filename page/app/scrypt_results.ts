// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps the results of scrypt for the commands of one unlocked key, so that only the first command
// waits for it. They are as sensitive as the passphrase.

const RESULTS_MAX = 48; // as in src/common/crypto/scrypt_cache.c

/** Takes a struct scrypt_request (engine/scrypt.c), and returns it with the derived key. */
export type Scrypt = (request: Uint8Array) => Promise<Uint8Array | undefined>;

interface Computation {
    /** It holds the passphrase, the salt and the cost. A result needs all of them to be equal. */
    request: Uint8Array;
    result: ReturnType<Scrypt>;
}

function areEqual(a: Uint8Array, b: Uint8Array) {
    return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

export class ScryptResults {
    computations: Computation[] = [];
    private wiped = false;

    /** Commands that ask at the same time share one computation. Each gets its own copy. */
    get(request: Uint8Array, compute: Scrypt) {
        if (this.wiped)
            return compute(request);
        const known = this.computations.find((one) => areEqual(one.request, request));
        if (known)
            request.fill(0);
        return (known ?? this.add(request, compute)).result.then((result) => result?.slice());
    }

    /** A command that outlasts the lock still gets its results, but they are no longer kept. */
    wipe() {
        this.wiped = true;
        this.computations.forEach((one) => this.remove(one));
    }

    private add(request: Uint8Array, compute: Scrypt) {
        if (this.computations.length === RESULTS_MAX)
            this.remove(this.computations[0]);
        const added = { request: request.slice(), result: compute(request) };
        this.computations.push(added);
        // If memory was short, the request comes back unchanged. The next command tries again.
        added.result.then((result) =>
            (!result || areEqual(result, added.request)) && this.remove(added));
        return added;
    }

    /** Commands that already wait for the result copy it before it is overwritten. */
    private remove(removed: Computation) {
        this.computations = this.computations.filter((one) => one !== removed);
        removed.request.fill(0);
        removed.result.then((result) => result?.fill(0));
    }
}
