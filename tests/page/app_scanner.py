# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated virus scanner for app.html: chosen calls of the browser's file API fail in the
worker, with the errors that Chromium has for a file in use."""
from __future__ import annotations

import json
from typing import Any

from app import App

# Runs before the worker's own script. Each handle, stream and Blob remembers its path.
IN_WORKER = """{
    let rules = [], skippedMs = 0, isCommand = false;
    const places = new WeakMap(), now = performance.now.bind(performance);
    const folder = FileSystemDirectoryHandle.prototype, file = FileSystemFileHandle.prototype;
    const stream = FileSystemWritableFileStream.prototype, create = folder.getFileHandle;
    const placeOf = (one) => places.get(one) ?? {path: one.webkitRelativePath || one.name || ""};
    const inside = (parent, name) => ({parent, name, path: placeOf(parent).path + "/" + name});
    performance.now = () => now() + skippedMs;
    addEventListener("message", ({data}) => {
        rules = data.scannerRules ?? rules;
        isCommand ||= ["start", "help"].includes(data.type);
        if (data.job?.opening)
            places.set(data.job.opening.handle, data.job.opening.place);
    });
    const post = postMessage;
    self.postMessage = (message, how) => { // The writer must know the paths of its files.
        if (message?.job?.opening)
            message.job.opening.place = placeOf(message.job.opening.handle);
        post(message, how);
    };

    const watch = (owner, call, locate = placeOf) => {
        const real = owner[call];
        owner[call] = async function (...values) {
            const place = locate(this, ...values), name = values[1]?.create ? "create" : call;
            const rule = rules.find((one) => one.call === name && one.times > 0 &&
                new RegExp(one.path).test(place.path) && (place.end ?? 0) >= one.bytes);
            if (rule && rule.skip-- <= 0) {
                rule.times--;
                if (rule.delay)
                    await new Promise((go) => setTimeout(go, rule.delay));
                skippedMs += rule.ms;
                if (isCommand)
                    postMessage({type: "output", stream: "stderr", bytes: new Uint8Array(0),
                        scannerRule: rules.indexOf(rule)});
                if (owner === stream) { // The stream is lost, and its held swap file remains.
                    await this.abort();
                    await create.call(place.parent, place.name + ".crswap", {create: true});
                }
                throw new DOMException("held by a scanner", rule.error);
            }
            if (call === "write" && (values[0].data ?? values[0]).length > 2 << 20)
                throw new DOMException("a full disk would look like a held file", "DataError");
            const made = await real.apply(this, values);
            if (call === "write")
                place.end = (place.end ?? 0) + (values[0].data ?? values[0]).length;
            places.set(made ?? (call === "move" ? this : {}), {...place});
            return made;
        };
    };
    for (const call of ["getFileHandle", "getDirectoryHandle", "removeEntry"])
        watch(folder, call, inside);
    ["getFile", "createWritable"].forEach((call) => watch(file, call));
    watch(file, "move", (_, parent, name) => inside(parent, name));
    ["write", "close"].forEach((call) => watch(stream, call));
    watch(Blob.prototype, "arrayBuffer");
    // A stream of a held file fails too, and the engine then learns why from a plain read.
    const streamOf = Blob.prototype.stream;
    Blob.prototype.stream = function () {
        const isHeld = this.size > 0 && rules.some((one) => one.call === "arrayBuffer" &&
            one.times > 0 && new RegExp(one.path).test(placeOf(this).path));
        return !isHeld ? streamOf.call(this) : new ReadableStream({type: "bytes",
            start: (source) => source.error(new TypeError("network error"))});
    };
    const slice = Blob.prototype.slice;
    Blob.prototype.slice = function (...range) {
        const piece = slice.apply(this, range);
        places.set(piece, placeOf(this));
        return piece;
    };
}"""
IN_PAGE = """((inWorker) => {
    const post = Worker.prototype.postMessage;
    window.scannerRules = [];
    part("engine-worker").firstChild.insertData(0, inWorker);
    Worker.prototype.postMessage = function (message, moved) {
        const rules = scannerRules;
        if (!["start", "help", "writeTest"].includes(message.type))
            return post.call(this, message, moved);
        this.addEventListener("message", ({data}) =>
            data?.scannerRule !== undefined && rules[data.scannerRule].times--);
        return post.call(this, {...message, scannerRules}, moved);
    };
})"""
SCRIPT = f"{IN_PAGE}({json.dumps(IN_WORKER)})"
ERRORS = {"arrayBuffer": "NotReadableError", "createWritable": "NoModificationAllowedError"}


def rule(call: str, path: str, **more: Any) -> dict[str, Any]:
    """`call` fails `times` for paths that match; a move has its new path. A stream must have taken
    `bytes` before. Each failure advances the worker's clock by `ms`, and comes after a real
    `delay`. The first `skip` calls work."""
    return {"call": call, "path": path, "times": 2, "bytes": 0, "ms": 0, "delay": 0, "skip": 0,
            "error": ERRORS.get(call, "InvalidStateError"), **more}


def install(page: App) -> None:
    """Before the page has run its first command."""
    page.run(SCRIPT)


def hold(page: App, *rules: dict[str, Any]) -> None:
    """Replaces the rules, for the commands that start from now on."""
    page.run(f"scannerRules = {json.dumps(rules)}")


def unspent(page: App) -> Any:
    """The rules that have failures left."""
    return page.run("scannerRules.filter((one) => one.times > 0)")
