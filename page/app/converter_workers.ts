// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts and ends the workers that make proxies (converter/). The page takes no message from them.

import { unpacked, workerScript } from "./embedded";

const SCRIPT_ID = "converter-worker";

let script: Promise<string> | undefined;

/** Returns what this page or browser lacks for making proxies, or "". */
export function converterProblem() {
    if (!document.getElementById(SCRIPT_ID))
        return "library";
    return "VideoEncoder" in window && "AudioEncoder" in window ? "" : "webcodecs";
}

/** A command has at most one at a time. Each clip gets a new one. */
export class ConverterWorker {
    private worker?: Promise<Worker>;

    /** @param port leads to the command's engine */
    start(port: MessagePort) {
        this.end();
        script ??= unpacked(SCRIPT_ID).then((text) => workerScript("converter", text));
        this.worker = script.then((url) => new Worker(url));
        this.worker.then((worker) => worker.postMessage({ type: "port" }, [port]));
    }

    end() {
        this.worker?.then((worker) => worker.terminate());
        this.worker = undefined;
    }
}
