#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The app's engine while closes are pending (PAGE-17), and its helper workers (PAGE-18): a disk
that is pulled or full, a scanner, a worker that dies, and a closed tab. Prints TAP.

usage: test_app_late_closes.py [CASE...]     SL_CARD_MIB sets the size of the large card
"""
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import app
import app_scanner
from app_production import KEEPERS, World, files_in
from app_scanner import hold, rule, unspent
from app_screens import run_cases
from laptop import until

SHARD_BYTES = 4 << 20
CARD = {b"CLIP/%d.MP4" % number: os.urandom(1_000_003) * 9 for number in range(3)}
HOME = ("--json", "--home=/media/home")
# A pulled disk, a full one, and a scanner that never lets go. `ms` shortens the wait for it.
FAILURES = [{"error": "NotFoundError", "times": 1}, {"error": "QuotaExceededError", "times": 1},
            {"error": "InvalidStateError", "times": 99, "ms": 5000}]

# While `testGate` is closed, the closes of large files wait. The page counts them, and its workers.
IN_WORKER = """{
    const stream = FileSystemWritableFileStream.prototype, {write, close} = stream;
    let opened, open;
    addEventListener("message", (event) => {
        if (event.data.type === "help" && event.data.holdsCloses)
            opened = new Promise((go) => { open = go; });
        if (event.data.type !== "test")
            return;
        event.stopImmediatePropagation();
        if (event.data.does === "fail")
            throw new Error("dead");
        event.data.does === "quit" ? self.close() : open();
    });
    stream.write = function (what) {
        this.bytes = what.position + what.data.length;
        return write.call(this, what);
    };
    stream.close = async function () {
        if (opened && this.bytes !== 16 << 20) { // The reserve file is closed at once.
            postMessage({type: "testClose"});
            await opened;
        }
        return close.call(this);
    };
}"""
IN_PAGE = """((inWorker) => {
    const post = Worker.prototype.postMessage, end = Worker.prototype.terminate;
    const gate = window.testGate = {isClosed: false, held: 0, started: 0, helpers: new Map(),
        tell: (name, does) => [...gate.helpers].forEach(([worker, its]) =>
            its === name && post.call(worker, {type: "test", does}))};
    part("engine-worker").firstChild.insertData(0, inWorker);
    Worker.prototype.postMessage = function (message, moved) {
        if (message.type !== "help")
            return post.call(this, message, moved);
        gate.started++;
        gate.helpers.set(this, message.module ? "hasher" : "writer");
        this.addEventListener("message", ({data}) => { gate.held += data.type === "testClose"; });
        return post.call(this, {...message, holdsCloses: gate.isClosed}, moved);
    };
    Worker.prototype.terminate = function () {
        gate.helpers.delete(this);
        end.call(this);
    };
})"""


@contextlib.contextmanager
def new_world(page, card=CARD):
    """Any one keeper restores. Keeper c is away, and the card's files are listed."""
    page.run("Object.assign(testGate, {isClosed: false, held: 0, started: 0})")
    hold(page)
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top:
        world = World(pathlib.Path(top), need=1)
        (world.top / "stick").mkdir()
        world.native("kit", "camera", "--out=stick/set.kit", "--new-no-passphrase")
        world.card("card", card)
        (world.top / "c").rename(world.top / "c.away")
        for name in ("a", "b", "stick", "home", "out"):
            page.give(world.top / name)
        page.take("c")
        page.give_listing(world.top / "card")
        yield world


def with_kit(*args):
    return ("--json", "--home=/media/stick/state", *args, "--kit=/media/stick/set.kit")


def start_backup(page, *more):
    """Returns once the copy has begun."""
    running = page.start(*with_kit("offload", "--unplug", "/media/card", "--to=camera",
                                   "--roll=A001", *more), interactive=True)
    while json.loads(running.wait_line('{"step"'))["step"] != "begin":
        running.write("yes\n")
    running.write("yes\n")
    return running


def finish_backup(world, running):
    """Does every step. A folder is unplugged by renaming it."""
    while (step := json.loads(running.wait_line('{"step"')))["step"] != "eject":
        assert not step["again"], step
        name = "card" if step["step"].endswith("card") else step["keepers"][0]
        places = [world.top / name, world.top / f"{name}.out"]
        os.rename(*(places if step["step"].startswith("pull") else reversed(places)))
        running.write("yes\n")
    running.write("no\n")
    result = running.finish()
    assert result.exit == 0 and '"safe":true' in result.stdout, result


def restores_natively_from(world, keeper):
    others = [one for one in KEEPERS if one != keeper and (world.top / one).exists()]
    for other in others:
        (world.top / other).rename(world.top / f"{other}.hidden")
    world.native("restore", "camera/A001", "native")
    subprocess.run(["diff", "-r", "-x", "ascmhl", "card", "native"], cwd=world.top, check=True)
    shutil.rmtree(world.top / "native")
    for other in others:
        (world.top / f"{other}.hidden").rename(world.top / other)


def shard_sizes(folder):
    return [path.stat().st_size for path in folder.glob("*/f/*/*") if not path.suffix]


def late(path, failure, **more):
    """The close fails long after the command has gone on."""
    return rule("close", path, **{"delay": 300, "skip": 2, **failure, **more})


def closes_overlap_within_a_bound_and_nothing_counts_before_them(page):
    with new_world(page, {b"LONG.MP4": os.urandom(1_000_003) * 70}) as world:
        assert page.command(*HOME, "status").exit >= 0 and page.run("testGate.started") == 0
        page.run("testGate.isClosed = true")
        running = start_backup(page)
        page.wait("testGate.held >= 24")
        page.run("new Promise((done) => setTimeout(done, 3000))")  # Further shards are ready.
        assert page.run("testGate.held") == 24
        page.set_online(True)
        page.run("testGate.tell('writer', 'open')")
        running.wait_state("online")
        assert not [line for line in page.run(f"{running.name}.lines") if "pull-card" in line]
        page.set_online(False)
        finish_backup(world, running)
        assert page.run("[testGate.started, testGate.helpers.size]") == [2, 0]
        for keeper in "ab":
            restores_natively_from(world, keeper)


def a_backup_fails_with_a_late_close_and_the_next_try_is_safe(page, failures=FAILURES):
    for failure in failures:
        with new_world(page) as world:
            hold(page, late("^a/.*/f/", failure))
            running = start_backup(page)
            result = running.finish()
            assert result.exit != 0 and "pull-card" not in result.stdout, result
            assert "keeper 'a'" in result.stdout + result.stderr, result
            assert 0 not in shard_sizes(world.top / "a")
            hold(page)
            finish_backup(world, start_backup(page))
            restores_natively_from(world, "a")


def a_full_disk_is_noticed_after_the_last_write(page):
    a_backup_fails_with_a_late_close_and_the_next_try_is_safe(page, FAILURES[1:2])


def a_failed_card_does_not_fail_the_next_of_the_evening(page):
    with new_world(page) as world:
        for name in "second", "third":
            page.give_listing(world.card(name, {b"A.MP4": os.urandom(20_000_000)}))
        hold(page, late("^a/.*/f/", FAILURES[0], skip=len(CARD) * 3))
        running = start_backup(page, "--more-cards")
        running.wait_line('{"step":"pull-card"')
        (world.top / "card").rename(world.top / "card.out")
        running.write("more\n")
        cards = ["second", "third"]
        while (step := json.loads(running.wait_line('{"step"')))["step"] != "pull-card":
            name = step["step"] == "next-card" and cards.pop(0)
            running.write(f"roll {name} at /media/{name}\n" if name else "yes\n")
        assert step["roll"] == "third" and not unspent(page), step
        running.kill()


def a_dead_worker_a_closed_tab_and_stop_lose_nothing(page):
    ends = ["testGate.tell('writer', 'quit')", "testGate.tell('writer', 'fail')",
            "testGate.tell('hasher', 'quit')", "RUN.command.kill()",
            "RUN.command.stop(); testGate.tell('writer', 'open')"]
    for end in ends:
        with new_world(page) as world:
            page.run("testGate.isClosed = true")
            running = start_backup(page)
            page.wait("testGate.held >= 6")
            page.run(end.replace("RUN", running.name))
            result = page.run(f"{running.name}.command.done")
            assert result["exit"] != 0 and '"safe":true' not in result["stdout"], result
            assert ("crash" in result) == ("quit" in end or "fail" in end), result
            page.wait("testGate.helpers.size === 0")
            page.run("testGate.isClosed = false")
            finish_backup(world, start_backup(page))
            assert set(shard_sizes(world.top / "a")) == {SHARD_BYTES}, end
            restores_natively_from(world, "a")


def an_update_with_a_failed_close_is_not_finished(page):
    with new_world(page) as world:
        finish_backup(world, start_backup(page))
        page.give((world.top / "c.away").rename(world.top / "c"))
        hold(page, late("^c/.*/f/", FAILURES[1]))
        assert page.command(*with_kit("send")).exit != 0 and not unspent(page)
        assert page.command(*with_kit("status")).json["rotation"]["update"] == ["c"]
        hold(page, late("^c/.*/f/", {}, skip=0))  # The scanner lets go.
        result = page.command(*with_kit("send"))
        assert result.json["rotation"]["update"] == [] and not unspent(page), result
        restores_natively_from(world, "c")


def a_restore_loses_only_the_file_whose_close_failed(page):
    with new_world(page) as world:
        finish_backup(world, start_backup(page))
        for number, failure in enumerate(FAILURES[:2]):
            hold(page, late("^out/", failure, skip=1, bytes=9_000_000))
            command = (*HOME, "restore", "camera/A001", f"/media/out/{number}")
            assert page.command(*command).exit != 0 and not unspent(page)
            restored = files_in(world.top / f"out/{number}")
            assert len(restored) == len(CARD) - 1 and restored.items() <= CARD.items()
            assert page.command(*command).exit == 0
            assert files_in(world.top / f"out/{number}") == CARD


def parcels_count_only_after_their_closes(page):
    with new_world(page, {b"LONG.MP4": os.urandom(1_000_003) * 150}) as world:
        world.native("offload", "card", "--to=camera", "--roll=A001", "--without=c", codes=(0, 7))
        upload, received = world.top / "upload", world.top / "received"
        for folder in upload, received:
            folder.mkdir()
            page.give(folder)
        send = (*HOME, "send", "--parcels=/media/upload")
        hold(page, late("^upload/", FAILURES[0], skip=1, bytes=30_000_000))
        result = page.command(*send)
        assert result.exit != 0 and not unspent(page), result
        assert not list(upload.glob("*.tmp"))
        page.run("Object.assign(testGate, {isClosed: true, held: 0})")
        running = page.start(*send)
        page.wait("testGate.held >= 1")
        until(lambda: len(list(upload.glob("*.tmp"))) == 2)  # The next parcel is being filled.
        page.run("testGate.isClosed = false; testGate.tell('writer', 'open')")
        assert running.finish().exit == 0

        for name in "ab":
            page.take(name)
        receive = (*HOME, "receive", "/media/upload", "/media/received")
        page.run("Object.assign(testGate, {isClosed: true, held: 0})")
        running = page.start(*receive)
        page.wait("testGate.held >= 12")
        running.kill()
        page.run("testGate.isClosed = false")
        assert 0 in shard_sizes(received)
        hold(page, late("^received/.*/f/", FAILURES[1], skip=20))
        result = page.command(*receive)
        assert result.exit != 0 and not result.json.get("arrived") and not unspent(page), result
        result = page.command(*receive)
        assert result.json["arrived"] and result.json["stored_objects"] == 1, result
        assert set(shard_sizes(received)) == {SHARD_BYTES}


def a_large_card_with_a_pulled_disk_restores_in_the_app_and_natively(page):
    mib = int(os.environ.get("SL_CARD_MIB", "128"))
    with new_world(page, {b"A.THM": b"small"}) as world:
        for number in range(4):
            with open(world.top / f"card/{number}.MXF", "wb") as clip:
                for _ in range(mib // 4):
                    clip.write(os.urandom(1 << 20))
        page.give_listing(world.top / "card")
        running = start_backup(page)
        until(lambda: len(list(world.top.glob("a/*/f/*/*"))) >= mib // 8)
        (world.top / "a").rename(world.top / "a.out")
        assert running.finish().exit != 0
        (world.top / "a.out").rename(world.top / "a")
        finish_backup(world, start_backup(page))
        restores_natively_from(world, "a")
        page.take("a")
        assert page.command(*HOME, "restore", "camera/A001", "/media/out/app").exit == 0
        subprocess.run(["diff", "-r", "-x", "ascmhl", "card", "out/app"], cwd=world.top, check=True)


def a_read_outlasts_the_garbage_collector():
    with app.App("--js-flags=--expose-gc") as page:
        page.run("window.testGate = {}; "
                 "part('engine-worker').firstChild.insertData(0, 'setInterval(gc, 20);')")
        with new_world(page, {b"LONG.MP4": os.urandom(1_000_003) * 40}) as world:
            finish_backup(world, start_backup(page))


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with app.App() as page:
        app_scanner.install(page)
        page.run(f"{IN_PAGE}({json.dumps(IN_WORKER)})")
        return run_cases("late_closes", [
            a_full_disk_is_noticed_after_the_last_write,
            closes_overlap_within_a_bound_and_nothing_counts_before_them,
            a_backup_fails_with_a_late_close_and_the_next_try_is_safe,
            a_failed_card_does_not_fail_the_next_of_the_evening,
            a_read_outlasts_the_garbage_collector,
            a_dead_worker_a_closed_tab_and_stop_lose_nothing,
            an_update_with_a_failed_close_is_not_finished,
            a_restore_loses_only_the_file_whose_close_failed,
            parcels_count_only_after_their_closes,
            a_large_card_with_a_pulled_disk_restores_in_the_app_and_natively,
        ], page, short=[a_full_disk_is_noticed_after_the_last_write])


if __name__ == "__main__":
    sys.exit(main())
