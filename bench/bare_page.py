# SPDX-License-Identifier: GPL-3.0-or-later
"""The least that any page must do for a backup: it moves the same bytes as the app, in files of the
same size, and computes nothing."""
import json
import pathlib

import app
from browser_cost import Usage, usage_of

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

    onmessage = async ({data: {job, files, disks, returned, out}}) => {
        const pieces = files.flatMap((file) => Array.from({length: Math.ceil(file.size / SHARD)},
            (_, i) => file.slice(i * SHARD, (i + 1) * SHARD)));
        const each = (width, work) => inTurns(pieces.length, width, work);
        if (job === "copy")
            await each(2, async (i) => {
                const bytes = await pieces[i].arrayBuffer();
                await Promise.all(disks.map((disk) => put(disk, i, bytes)));
            });
        if (job === "read-back")
            await Promise.all([each(1, (i) => pieces[i].arrayBuffer()),
                ...disks.map((disk) => each(1, (i) => get(disk, i)))]);
        if (job === "update")
            await each(2, async (i) => put(returned, i, await get(disks[0], i)));
        for (let i = 0, n = 0; job === "restore" && n < files.length; n++) {
            const to = await create(out, n + ".MXF");
            for (let at = 0; at < files[n].size; at += SHARD)
                await to.write(await get(disks[0], i++));
            await to.close();
        }
        postMessage(true);
    };"""


def measure(card: pathlib.Path, top: pathlib.Path, jobs: list[str]) -> dict[str, Usage]:
    """Works in the empty folder `top`."""
    (top / "bare.html").write_text("<!doctype html><body>", "ascii")
    for name in "abcd":
        (top / name).mkdir()
    with app.App(page=top / "bare.html") as page:
        first, second, returned, out = (page.handle_of(top / name) for name in "abcd")
        files = page.listing_of(card)
        page.run("window.worker = "
                 f"new Worker(URL.createObjectURL(new Blob([{json.dumps(WORKER)}]))); true")
        used = {}
        for job in jobs:
            before = usage_of(page)
            page.run(f"""new Promise((done) => {{
                worker.onmessage = () => done(true);
                worker.postMessage({{job: "{job}", files: [...{files}], returned: {returned},
                    disks: [{first}, {second}], out: {out}}}); }})""")
            used[job] = usage_of(page).since(before)
        return used
