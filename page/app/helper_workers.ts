// SPDX-License-Identifier: GPL-3.0-or-later
//
// The helper workers of one command: a writer and a hasher (PAGE-18). Each starts with its first
// job, and ends with the command. The page passes the jobs on, because in a page that was opened
// from a file, no file handle can cross a MessagePort. It keeps none of their bytes.

import { type HelperAnswer, type HelperJobs, type ToPage } from "./engine/messages";

type Helper = keyof HelperJobs;

interface HelperEvents {
    onState(helper: Helper, state: string): void;
    /** The command cannot go on, because a helper's work is lost. */
    onDeath(reason: string): void;
}

export class HelperWorkers {
    private readonly workers = new Map<Helper, Worker>();
    private readonly waiting = new Map<number, (answer: HelperAnswer) => void>();
    /** for a helper that starts later */
    private readonly told: object[] = [];
    private jobCount = 0;
    private hasEnded = false;

    constructor(private readonly engine: { module: WebAssembly.Module, script: string },
        private readonly events: HelperEvents) {}

    private start(helper: Helper) {
        const worker = new Worker(this.engine.script);
        const die = (reason: string) =>
            this.hasEnded || this.events.onDeath(`the ${helper} failed: ${reason}`);
        worker.onerror = (event) => die(event.message);
        worker.onmessageerror = () => die("its answer was lost");
        worker.onmessage = ({ data }) => {
            if (data.type === "helperAnswer") {
                this.waiting.get(data.number)?.({ result: data.result, buffer: data.buffer });
                this.waiting.delete(data.number);
            } else if (data.type === "state")
                this.events.onState(helper, data.state);
            else if (data.type === "end")
                die(data.crash);
            // No event tells that a worker has ended, but the lock that it held becomes free.
            else if (data.type === "holdsLock")
                navigator.locks.request(data.name, () => die("it has ended"));
        };
        worker.postMessage({ type: "help", module: helper === "hasher" && this.engine.module });
        this.told.forEach((message) => worker.postMessage(message));
        this.workers.set(helper, worker);
        return worker;
    }

    ask({ helper, job, buffer, count }: ToPage["helper"]) {
        const number = ++this.jobCount;
        try {
            (this.workers.get(helper) ?? this.start(helper)).postMessage(
                { type: "job", number, helper, job, buffer, count }, buffer ? [buffer] : []);
        } catch (error) {
            this.events.onDeath(`the ${helper} got no job: ${error}`);
        }
        return new Promise<HelperAnswer>((resolve) => this.waiting.set(number, resolve));
    }

    /** Passes on what the write gate must know. */
    tell(message: { type: string }) {
        if (message.type !== "confirm" && message.type !== "stop")
            return;
        this.told.push(message);
        this.workers.forEach((worker) => worker.postMessage(message));
    }

    end() {
        this.hasEnded = true;
        this.workers.forEach((worker) => worker.terminate());
    }
}
