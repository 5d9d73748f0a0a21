# SPDX-License-Identifier: GPL-3.0-or-later
"""Times erasing in the app beside a bare page that writes and reads the same bytes.

usage: /usr/bin/python3 -B bench/erase.py     as root, with SAFELIGHT and SL_SOURCE
"""
import os
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/page"))
import test_app_erase as erasing  # noqa: E402
from laptop import Laptop, run_cases  # noqa: E402

MIB, ROUNDS = 2100, 2
BARE_PAGE = """(async (top, files) => {
    const folder = await top.getDirectoryHandle("bare", {create: true}), chunk = 2 << 20;
    for (let i = 0; i < files; i++) {
        const stream = await (await folder.getFileHandle("f" + i, {create: true})).createWritable();
        for (let k = 0; k < 32; k++)
            await stream.write(new Uint8Array(chunk));
        await stream.close();
    }
    window.readBack = async () => {
        for (let i = 0; i < files; i++) {
            const file = await (await folder.getFileHandle("f" + i)).getFile();
            for (let at = 0; at < file.size; at += chunk)
                await file.slice(at, at + chunk).arrayBuffer();
        }
        await top.removeEntry("bare", {recursive: true});
    };
})"""


def compare(laptop: Laptop) -> None:
    """Both read after the card was unplugged. The user's steps are not timed."""
    card = erasing.Card(laptop, mib=MIB).plug()
    space = os.statvfs(card.path)
    files = space.f_bavail * space.f_frsize // (64 << 20)
    with erasing.opened_app() as user:
        for _ in range(ROUNDS):
            erasing.begin_filling(user, card)
            times = [time.monotonic()]
            erasing.at_step(user, "pull")
            times.append(time.monotonic())
            erasing.replug(user, card, "pull")
            times.append(time.monotonic())
            assert erasing.result(user) == "Erased"
            times.append(time.monotonic())
            user.click("continue")

            top = user.handle_of(card.path)
            times.append(time.monotonic())
            user.run(f"{BARE_PAGE}({top}, {files})")
            times.append(time.monotonic())
            card.pull()
            card.plug()
            times.append(time.monotonic())
            user.run("readBack()")
            times.append(time.monotonic())
            write, read, bare_write, bare_read = (b - a for a, b in zip(times[::2], times[1::2]))
            print(f"# app {write:.1f} + {read:.1f} s; bare {bare_write:.1f} + {bare_read:.1f} s; "
                  f"ratio {(write + read) / (bare_write + bare_read):.2f}", flush=True)


if __name__ == "__main__":
    sys.exit(run_cases("bench", [compare]))
