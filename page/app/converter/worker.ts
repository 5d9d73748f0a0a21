// SPDX-License-Identifier: GPL-3.0-or-later
//
// The converter: a worker that inspects, shrinks or decodes a clip, as FFmpeg does in its sandbox.
// It has no key, folder or file name. It has one port, through which the engine serves the clip's
// bytes and takes the result. Nothing here may become a Blob, which a browser can save to a disk.

import { describeClip, openClip } from "./clip";
import { type Job, type Outcome, Refusal, type ToEngine } from "./messages";
import { describeMxf } from "./mxf_facts";
import { checkFormat, makeProxy } from "./proxy";
import { proxySoundRate } from "./sound";
import { decodeTake } from "./take_samples";
import { hasSoftwareDecoder } from "./video";

const READ_BYTES = 1 << 20;

let port: MessagePort, lastAnswer = Promise.resolve(new Uint8Array(0));
const readAhead = { at: 0, bytes: new Uint8Array(0) };
/** The outcome after an unexpected error. */
let failure: Outcome = "failed";

function askEngine(message: ToEngine) {
    return lastAnswer = lastAnswer.then(() => new Promise<Uint8Array>((resolve) => {
        port.onmessage = ({ data }) => resolve(data);
        port.postMessage(message);
    }));
}

/** Each read of a card is slow in a browser, so small ones are served from a larger one. */
async function read(at: number, count: number) {
    if (at < readAhead.at || at + count > readAhead.at + readAhead.bytes.length)
        Object.assign(readAhead, { at,
            bytes: await askEngine({ type: "read", at, count: Math.max(count, READ_BYTES) }) });
    return readAhead.bytes.slice(at - readAhead.at, at - readAhead.at + count);
}

function write(bytes: Uint8Array) {
    return askEngine({ type: "write", bytes });
}

function end(outcome: Outcome) {
    askEngine({ type: "end", outcome });
}

/** In the form that sl_media_parse_probe_output() reads. */
function probeOutput(streams: object[]) {
    return streams.flatMap((fields, index) => Object.entries({ index, ...fields }))
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => `${name}=${String(value).replace(/\n/g, " ")}\n`).join("");
}

async function describeWithRate(job: Job, size: number) {
    const clip = await openClip(read, size);
    return [...await describeClip(clip), { proxy_sound_rate: await proxySoundRate(clip, job) }];
}

async function run(job: Job, size: number) {
    if (job.task === "proxy") {
        const clip = await openClip(read, size);
        // Only a software decoder's failure says something about the clip.
        if (clip.video && !job.isSoundFile && !await hasSoftwareDecoder(clip.video))
            failure = "graphics";
        return makeProxy(clip, job, write);
    }
    if (job.task === "check")
        return checkFormat(await openClip(read, size), job);
    if (job.task === "samples")
        return decodeTake(await openClip(read, size), job, write);
    const streams = await describeMxf(read) ?? await describeWithRate(job, size);
    await write(new TextEncoder().encode(probeOutput(streams)));
}

// The codecs' callbacks throw outside run().
for (const type of ["error", "unhandledrejection"])
    addEventListener(type, (event) => {
        event.preventDefault();
        end(failure);
    });

onmessage = ({ ports }) => {
    [port] = ports;
    port.onmessage = ({ data }) => run(data.job, data.size).then(() => end("done"),
        (error) => end(error instanceof Refusal ? error.outcome : failure));
};
