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
    count(Blob.prototype, "arrayBuffer");
    for (const name of ["keys", "values", Symbol.asyncIterator]) {
        const real = folder[name];
        folder[name] = function () {
            const names = real.call(this);
            count(names, "next");
            return names;
        };
    }
    self.postMessage = (message, moved) => {
        post({...message, fileCalls}, moved);
        fileCalls = 0;
    };
}"""
IN_PAGE = """((inWorker) => {
    const counts = window.testCounts = {file_calls: 0, scrypts: 0, listings: 0};
    const post = Worker.prototype.postMessage;
    part("engine-worker").firstChild.insertData(0, inWorker);
    Worker.prototype.postMessage = function (message, moved) {
        counts.scrypts += message.type === "scrypt";
        if (message.type === "start")
            this.addEventListener("message", ({data}) => {
                counts.file_calls += data.fileCalls;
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


def start_counting(page: App) -> None:
    """Before the page has run its first command."""
    page.run(f"{IN_PAGE}({json.dumps(IN_WORKER)})")


def take_counts(page: App) -> Counts:
    """Since the last call."""
    return Counts(**page.run("Object.fromEntries(Object.entries(testCounts).map((one) => "
                             "(testCounts[one[0]] = 0, one)))"))
