# SPDX-License-Identifier: GPL-3.0-or-later
"""Counts what the commands of app.html cost: calls of the browser's file API, and scrypt."""
from __future__ import annotations

import json
from typing import NamedTuple

from app import App

# Runs before the worker's own script. Each name of a listing is a call too.
IN_WORKER = """{
    let fileCalls = 0;
    const count = (owner, name) => {
        const real = owner[name];
        owner[name] = function (...values) { fileCalls++; return real.apply(this, values); };
    };
    const folder = FileSystemDirectoryHandle.prototype, post = postMessage;
    ["getFileHandle", "getDirectoryHandle", "removeEntry"].forEach((name) => count(folder, name));
    ["getFile", "createWritable"].forEach((name) => count(FileSystemFileHandle.prototype, name));
    ["arrayBuffer", "stream"].forEach((name) => count(Blob.prototype, name));
    for (const name of ["keys", "values", Symbol.asyncIterator]) {
        const real = folder[name];
        folder[name] = function () {
            const names = real.call(this);
            count(names, "next");
            return names;
        };
    }

    // Marks each handle and Blob that comes from a keeper's folder of shards, f/.
    let shardMoves = 0, shardReads = 0, shardListings = 0;
    const ofShards = new WeakSet(), file = FileSystemFileHandle.prototype;
    const watch = (owner, name, see) => {
        const real = owner[name];
        owner[name] = function (...values) {
            return see(this, values[0], real.apply(this, values));
        };
    };
    const mark = (from, name, made) => !ofShards.has(from) && name !== "f" ? made
        : made.then?.((one) => (ofShards.add(one), one)) ?? (ofShards.add(made), made);
    ["getDirectoryHandle", "getFileHandle"].forEach((name) => watch(folder, name, mark));
    watch(file, "getFile", mark);
    watch(Blob.prototype, "slice", mark);
    watch(file, "move", (_, to, done) => (shardMoves += ofShards.has(to), done));
    for (const name of ["arrayBuffer", "stream"])
        watch(Blob.prototype, name, (blob, _, done) => (shardReads += ofShards.has(blob), done));
    for (const name of ["keys", "values", Symbol.asyncIterator])
        watch(folder, name, (listed, _, names) => (shardListings += ofShards.has(listed), names));

    self.postMessage = (message, moved) => {
        post({...message, fileCalls, shardMoves, shardReads, shardListings}, moved);
        fileCalls = shardMoves = shardReads = shardListings = 0;
    };
}"""
IN_PAGE = """((inWorker) => {
    const counts = window.testCounts =
        {file_calls: 0, scrypts: 0, listings: 0, shard_moves: 0, shard_reads: 0, shard_listings: 0};
    const post = Worker.prototype.postMessage;
    part("engine-worker").firstChild.insertData(0, inWorker);
    Worker.prototype.postMessage = function (message, moved) {
        counts.scrypts += message.type === "scrypt";
        if (message.type === "start")
            this.addEventListener("message", ({data}) => {
                counts.file_calls += data.fileCalls;
                counts.shard_moves += data.shardMoves;
                counts.shard_reads += data.shardReads;
                counts.shard_listings += data.shardListings;
                counts.listings += data.type === "newListing";
            });
        return post.call(this, message, moved);
    };
})"""


class Counts(NamedTuple):
    """`listings` counts each time that the entries of one keeper were listed."""
    file_calls: int
    scrypts: int
    listings: int
    shard_moves: int
    shard_reads: int
    shard_listings: int


def start_counting(page: App) -> None:
    """Before the page has run its first command."""
    page.run(f"{IN_PAGE}({json.dumps(IN_WORKER)})")


def take_counts(page: App) -> Counts:
    """Since the last call."""
    return Counts(**page.run("Object.fromEntries(Object.entries(testCounts).map((one) => "
                             "(testCounts[one[0]] = 0, one)))"))
