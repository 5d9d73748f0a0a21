// SPDX-License-Identifier: GPL-3.0-or-later
//
// The calls of converter.c. The converter (../converter/) parses footage, so it is not trusted: it
// can only read the one clip, and send bytes that the C checks. It waits until the C has them.

import { type Job, type Outcome, OUTCOMES, type ToEngine } from "../converter/messages";
import { ERRNO, errnoOf, fail } from "./errors";
import { fileOf } from "./file_calls";
import { heap } from "./heap";
import { askPage, Signal, tellPage } from "./page_link";
import { spilling } from "./spilled_chunks";
import { type OpenFile } from "./volume";

const POLL_MS = 200;
const IDLE_POLLS_MAX = 300; // A clock would also count the time that a laptop sleeps.
const READ_BYTES_MAX = 256 << 20;

class Conversion {
    outcome?: Outcome;
    private output = new Uint8Array(0);
    private readError?: unknown;
    private isReading = false;
    private idlePolls = 0;
    private readonly changed = new Signal();

    constructor(readonly port: MessagePort, private readonly clip: OpenFile,
        private readonly size: number) {
        port.onmessage = ({ data }) => this.take(data);
    }

    private take(message?: ToEngine) {
        this.idlePolls = 0;
        if (this.outcome)
            return;
        const isCount = (value: number) => Number.isSafeInteger(value) && value >= 0;
        if (this.isReading || this.output.length > 0)
            this.outcome = "failed";
        else if (message?.type === "read" && [message.at, message.count].every(isCount) &&
                 message.count <= READ_BYTES_MAX)
            this.sendPiece(message.at, Math.min(message.count, this.size - message.at))
                .catch((error) => { this.readError = error; });
        else if (message?.type === "write" && message.bytes instanceof Uint8Array)
            this.output = message.bytes;
        else
            this.outcome = message?.type === "end" && OUTCOMES.includes(message.outcome)
                ? message.outcome : "failed";
        this.changed.raise();
    }

    private async sendPiece(at: number, count: number) {
        this.isReading = true;
        // A new array, because moving a view would hand over all of its buffer.
        const piece = new Uint8Array(Math.max(0, count));
        for (let done = 0; done < count;) {
            const bytes = await this.clip.read(at + done, count - done);
            piece.set(bytes, done);
            done += bytes.length || fail(ERRNO.EIO);
        }
        this.isReading = false;
        this.port.postMessage(piece, [piece.buffer]);
    }

    async read(address: number, capacity: number) {
        if (this.output.length === 0 && !this.outcome)
            await this.changed.wait(POLL_MS);
        if (this.readError)
            fail(errnoOf(this.readError));
        if (this.output.length === 0) {
            if (!this.isReading && ++this.idlePolls > IDLE_POLLS_MAX)
                this.outcome ??= "hung";
            return this.outcome ? 0 : fail(ERRNO.EAGAIN);
        }
        const piece = this.output.subarray(0, capacity);
        heap.bytes(address).set(piece);
        this.output = this.output.subarray(piece.length);
        if (this.output.length === 0)
            this.port.postMessage(null);
        return piece.length;
    }
}

let current: Conversion | undefined;

export const converterCalls = {
    async available() {
        return Number(await askPage("hasConverter", {}));
    },

    /** @param address of the job, in JSON */
    async start(fd: number, address: number) {
        const job: Job = JSON.parse(heap.string(address));
        const clip = fileOf(fd), { size } = await clip.stat();
        if (!await converterCalls.available())
            fail(ERRNO.ENOTSUP);
        const { port1, port2 } = new MessageChannel();
        current = new Conversion(port1, clip, size);
        spilling.isOn = true;
        port1.postMessage({ job, size });
        tellPage("startConverter", { port: port2 }, [port2]);
    },

    /** Returns 0 at the end. Fails with EAGAIN after a short wait, so that the C can stop. */
    async read(address: number, capacity: number) {
        return current?.read(address, capacity) ?? fail(ERRNO.EBADF);
    },

    /** Ends the worker, and returns the outcome. */
    async end() {
        const outcome = current?.outcome ?? "failed";
        current?.port.close();
        current = undefined;
        spilling.isOn = false;
        tellPage("endConverter", {});
        return OUTCOMES.indexOf(outcome);
    },
};
