# SPDX-License-Identifier: GPL-3.0-or-later
"""The least that any page must do for a backup: it moves the same bytes as the app, in files of the
same size, and computes nothing. It reads or writes each of the card's files once."""
import json
import pathlib

import app
from browser_cost import Usage, usage_of

# The user chooses the card anew for each of these.
READS_CARD = ("copy", "read-back", "send")
WORKER = """const SHARD = 4 << 20;
    const inTurns = (count, width, work) => {
        let next = 0;
        return Promise.all(Array.from({length: width}, async () => {
            while (next < count)
                await work(next++);
        }));
    };
    const create = async (disk, name) =>
        (await disk.getFileHandle(name, {create: true})).createWritable();
    const put = async (disk, i, bytes) => {
        const to = await create(disk, "" + i);
        await to.write(bytes);
        await to.close();
    };
    const get = async (disk, i) =>
        (await (await disk.getFileHandle("" + i)).getFile()).arrayBuffer();

    // Each shard has a slice of a large file, or as many small files as fit.
    const shardsOf = (files) => {
        const shards = [];
        for (const file of files)
            for (let at = 0; at < file.size; at += SHARD) {
                const piece = file.size <= SHARD ? file : file.slice(at, at + SHARD);
                if (!(shards.at(-1)?.size + piece.size <= SHARD))
                    shards.push({size: 0, pieces: []});
                const shard = shards.at(-1);
                shard.pieces.push({piece, file, at, offset: shard.size});
                shard.size += piece.size;
            }
        return shards;
    };
    const read = async ({size, pieces}) => {
        if (pieces.length === 1)
            return pieces[0].piece.arrayBuffer();
        const bytes = new Uint8Array(size);
        for (const {piece, offset} of pieces)
            bytes.set(new Uint8Array(await piece.arrayBuffer()), offset);
        return bytes;
    };
    const unpack = async (shards, disk, out) => {
        let to;
        for (const [i, {pieces}] of shards.entries()) {
            const bytes = await get(disk, i);
            for (const {piece, file, at, offset} of pieces) {
                if (at === 0)
                    to = await create(await folderOf(out, file.webkitRelativePath), file.name);
                await to.write(new Uint8Array(bytes, offset, piece.size));
                if (at + piece.size === file.size)
                    await to.close();
            }
        }
    };
    const folderOf = async (top, path) => {
        const key = path.slice(0, path.lastIndexOf("/") + 1), name = key.split("/").at(-2);
        return key === "" ? top : top[key] ??= await (await folderOf(top, key.slice(0, -1)))
            .getDirectoryHandle(name, {create: true});
    };

    let shards;
    onmessage = async ({data: {job, files, folders: [a, b, c, restored, sent, opened]}}) => {
        shards = files ? shardsOf(files) : shards;
        const each = (width, work) => inTurns(shards.length, width, work);
        const copyTo = (disks) => each(2, async (i) => {
            const bytes = await read(shards[i]);
            await Promise.all(disks.map((disk) => put(disk, i, bytes)));
        });
        await {
            "copy": () => copyTo([a, b]),
            "read-back": () => Promise.all([each(1, (i) => read(shards[i])),
                ...[a, b].map((disk) => each(1, (i) => get(disk, i)))]),
            "update": () => each(2, async (i) => put(c, i, await get(a, i))),
            "restore": () => unpack(shards, a, restored),
            "send": () => copyTo([sent]),
            "open": () => unpack(shards, sent, opened),
        }[job]();
        postMessage(true);
    };"""


def measure(card: pathlib.Path, top: pathlib.Path, jobs: list[str]) -> dict[str, Usage]:
    """Works in the empty folder `top`."""
    (top / "bare.html").write_text("<!doctype html><body>", "ascii")
    for name in "abcdef":
        (top / name).mkdir()
    with app.App(page=top / "bare.html") as page:
        folders = ", ".join(page.handle_of(top / name) for name in "abcdef")
        page.run("window.worker = "
                 f"new Worker(URL.createObjectURL(new Blob([{json.dumps(WORKER)}]))); true")
        used = {}
        for job in jobs:
            files = f"[...{page.listing_of(card)}]" if job in READS_CARD else "null"
            before = usage_of(page)
            page.run(f"""new Promise((done) => {{
                worker.onmessage = () => done(true);
                worker.postMessage({{job: "{job}", files: {files}, folders: [{folders}]}}); }})""")
            used[job] = usage_of(page).since(before)
        return used
