#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each small file costs the app's engine, in calls of the browser, and that reading files in
runs hides neither a changed file nor a missing one. Prints TAP.

usage: test_app_small_files.py [CASE...]
"""
import json
import os
import pathlib
import re
import sys
import tempfile

import app
from app_counts import start_counting, take_counts
from app_production import KEEPERS, Tap, World, add_shard_names, files_in

COUNT = 200
FILES = {b"%d/IMG_%04d.JPG" % (i % 2, i): os.urandom(i * 7) for i in range(COUNT)}
# Creating the file, its stream, and the lookup that keeps the rename from replacing a file.
CALLS_TO_WRITE = 3
CALLS_TO_START = 500
SHARDS = 1000

# Counts the page's answers to the engine, and notes the engine's count of listed shards.
WATCH_ANSWERS = """{
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message, moved) {
        window.testAnswers += message.type === "answer";
        if (message.type === "start")
            this.addEventListener("message", ({data}) => {
                if (data.type === "shardsListed") {
                    window.testShards = data.count;
                    window.testOnShards?.();
                }
            });
        return post.call(this, message, moved);
    };
}"""


def send(page: app.App, name: str) -> app.Running:
    return page.start("--json", "encrypt", "--to=/media/stick/ana.txt",
                      f"--pieces=/media/out/{name}", "/media/card")


def a_small_file_is_restored_with_three_calls(page: app.App, world: World) -> None:
    world.offload("few", dict(list(FILES.items())[:2]))
    world.offload("many", FILES)
    world.give(page, "a")
    calls = []
    for roll in "few", "many":
        take_counts(page)
        done = world.restore(page, roll, f"/media/out/{roll}").finish()
        assert done.exit == 0, done
        calls.append(take_counts(page).file_calls)
    assert calls[1] - calls[0] < (CALLS_TO_WRITE + 0.5) * COUNT, calls
    assert files_in(world.top / "out/many") == FILES


def small_files_are_sent_in_runs_and_opened_with_three_calls(page: app.App, world: World) -> None:
    page.give_listing(world.card("card", FILES))
    take_counts(page)
    page.run("window.testAnswers = 0")
    done = send(page, "pieces").finish()
    assert done.exit == 0, done
    calls, answers = take_counts(page).file_calls, page.run("testAnswers")
    assert calls < COUNT / 2 and answers < COUNT, (calls, answers)
    done = page.command("--progress=json", "--home=/media/stick/ana", "decrypt",
                        "--extract=/media/out/opened", "/media/out/pieces")
    assert done.exit == 0, done
    # All files are in one block of the archive, and the first report comes with the first file.
    first = json.loads(re.search(r"^{.*done_bytes.*", done.stderr, re.MULTILINE)[0])
    assert first["done_bytes"] < first["all_bytes"] / 10, first
    assert (calls := take_counts(page).file_calls) < CALLS_TO_WRITE * COUNT + CALLS_TO_START, calls
    assert files_in(world.top / "out/opened/card") == FILES


def a_run_hides_no_changed_or_missing_file(page: app.App, world: World) -> None:
    for name, spoil in ("changed", lambda file: os.utime(file, (1, 1))), ("missing", os.unlink):
        card = world.card("card", FILES)
        files = page.listing_of(card)
        page.run(f"[...{files}].map((file) => file.size).length")  # As the card's form does.
        page.mount("card", f"{{files: {files}, watcher: {{hasChanged: async () => true, "
                   "isPlugged: async () => true}}")
        spoil(card / "1/IMG_0101.JPG")
        done = send(page, name).finish()
        assert done.exit != 0 and "source-changed" in done.stdout, done


def a_listing_of_shards_is_counted_and_can_be_stopped(page: app.App, world: World) -> None:
    """A shard costs its name and its length, and no lookup."""
    world.offload("one", {b"clip": b"x"})
    world.give(page, *KEEPERS)
    fill = "--json", "--home=/media/home", "keeper", "fill", "a", "--quick", "--dry-run"
    calls = []
    for more in 0, SHARDS:
        add_shard_names(world.top / "a", more)
        take_counts(page)
        done = page.command(*fill)
        assert done.exit == 0, done
        calls.append(take_counts(page).file_calls)
    assert 2 * SHARDS <= calls[1] - calls[0] < 2.2 * SHARDS, calls
    assert SHARDS - 64 < page.run("testShards") <= SHARDS + 64
    for command in fill, (*fill[:2], "repair", "--dry-run"), (*fill[:2], "status", "--all"):
        page.run("testShards = 0")
        running = page.start(*command)
        page.run(f"window.testOnShards = () => {running.name}.command.stop(); true")
        done = running.finish()
        assert done.exit == 130 and 0 < page.run("testShards") < SHARDS - 64, done


def main() -> int:
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with app.App() as page, tempfile.TemporaryDirectory() as name:
        world, tap = World(pathlib.Path(name), need=1), Tap("small_files")
        (world.top / "stick").mkdir()
        world.native("person", "new", "--home=stick/ana", "--name=ana", "--out=stick/ana.txt",
                     "--no-passphrase")
        start_counting(page)
        page.run(WATCH_ANSWERS + "; true")
        page.give(world.top / "stick")
        page.give(world.top / "out")
        tap.run([a_small_file_is_restored_with_three_calls,
                 small_files_are_sent_in_runs_and_opened_with_three_calls,
                 a_run_hides_no_changed_or_missing_file,
                 a_listing_of_shards_is_counted_and_can_be_stopped], page, world)
        return tap.end()


if __name__ == "__main__":
    sys.exit(main())
