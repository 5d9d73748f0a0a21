// SPDX-License-Identifier: GPL-3.0-or-later
//
// A FileStream that the writer, a helper worker, holds for the engine. Passing bytes to the browser
// costs as much as encrypting them, so large files are written on another core.

import { diskWork, takeOverDiskWork } from "./disk_meter";
import { errnoOf, fail } from "./errors";
import { FileStream } from "./file_stream";
import { askHelper, Load } from "./helper_link";
import { type HelperJobs, type HelperResults } from "./messages";
import { Retrier } from "./retry";

type WriterJob = HelperJobs["writer"];

// ---- in the engine ----

let streamCount = 0;

/** Its calls must not overlap. */
export class RemoteStream {
    canRewrite = true;
    private readonly id = ++streamCount;
    /** until the first job has taken it along */
    private opening?: WriterJob["opening"];

    constructor(handle: FileSystemFileHandle, retrier: Retrier) {
        this.opening = { handle, disk: retrier.id };
    }

    private async ask(step: WriterJob["step"], load?: Load) {
        const { id, opening } = this;
        this.opening = undefined;
        const result = await askHelper("writer", { id, opening, step }, load);
        this.canRewrite = result.canRewrite;
        takeOverDiskWork(result.diskWork);
        if (result.browserError)
            throw new DOMException("in the writer", result.browserError);
        if (result.errno)
            fail(result.errno);
    }

    /** The parts follow each other. Each gives its bytes anew: the C's memory may grow. */
    async writeParts(position: number, parts: (() => Uint8Array)[]) {
        let load = new Load();
        for (const part of parts)
            for (let done = load.add(part()); done < part().length;
                done += load.add(part().subarray(done))) {
                await this.ask({ call: "write", position }, load);
                position += load.count;
                load = new Load();
            }
        if (load.count > 0)
            await this.ask({ call: "write", position }, load);
    }

    truncate(size: number) {
        return this.ask({ call: "truncate", size });
    }

    close() {
        return this.ask({ call: "close" });
    }

    end(folder: FileSystemDirectoryHandle) {
        return this.ask({ call: "end", folder });
    }
}

// ---- in the writer ----

const streams = new Map<number, FileStream>(), retriers = new Map<number, Retrier>();

function takeStep(stream: FileStream, step: WriterJob["step"], bytes: Uint8Array) {
    if (step.call === "write")
        return stream.writeParts(step.position, [() => bytes]);
    if (step.call === "truncate")
        return stream.truncate(step.size);
    return step.call === "close" ? stream.close() : stream.end(step.folder);
}

export async function doWriterJob({ id, opening, step }: WriterJob, bytes: Uint8Array):
    Promise<HelperResults["writer"]> {
    if (opening) {
        const retrier = retriers.get(opening.disk) ?? new Retrier();
        retriers.set(opening.disk, retrier);
        streams.set(id, new FileStream(opening.handle, false, retrier));
    }
    const stream = streams.get(id);
    if (!stream)
        throw new Error("the writer does not know this stream");
    if (step.call === "end")
        streams.delete(id);
    const failure = await takeStep(stream, step, bytes).then(() => ({}), (error) =>
        error instanceof DOMException ? { browserError: error.name } : { errno: errnoOf(error) });
    const result = { ...failure, canRewrite: stream.canRewrite, diskWork: { ...diskWork } };
    Object.assign(diskWork, { closes: 0, closeMs: 0, writeMs: 0 });
    return result;
}
