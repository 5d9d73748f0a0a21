# SPDX-License-Identifier: GPL-3.0-or-later
"""The real files of a life: runs the command, plugs disks in and out, and takes snapshots.

A disk is the folder disks/NAME, which is at media/ADDRESS only while a command runs. Key folders
are in homes/, and all that people pass around is in post/files. Key folders store absolute paths,
so a snapshot is always restored in place.
"""
import contextlib
import dataclasses
import itertools
import json
import os
import pathlib
import shutil
import subprocess

import terminal
from stored_rolls import of_kind

DEADLINE = 600  # seconds, against hangs
GROUPS = ("disks", "homes", "post")


@dataclasses.dataclass
class Result:
    exit: int
    json: dict
    messages: str
    got_entries: set  # the disks that gained files of that kind
    got_shards: set
    new_entries: dict  # the paths at each disk

    @property
    def ok(self):
        return self.exit == 0

    def warnings(self, kind):
        return [one for one in self.json.get("warning_messages", []) if one.get("kind") == kind]

    def __str__(self):
        return f"exit {self.exit} " + " ".join(self.json.get("error", "").split())


class Linked:
    """A saved file of a keeper. Keepers never overwrite, so a hard link preserves it."""
    numbers = itertools.count()

    def __init__(self, path, pool):
        self.link = f"{pool}/{next(self.numbers)}"
        os.link(path, self.link)

    def put(self, path):
        os.link(self.link, path)

    def __del__(self):
        pathlib.Path(self.link).unlink(missing_ok=True)


class Copied:
    """Any other saved file."""

    def __init__(self, path):
        self.data, self.status = pathlib.Path(path).read_bytes(), os.stat(path)

    def put(self, path):
        pathlib.Path(path).write_bytes(self.data)
        os.chmod(path, self.status.st_mode)
        os.utime(path, ns=(self.status.st_atime_ns, self.status.st_mtime_ns))


def versions(top, write_once):
    """Maps each path, parents first, to a value that changes with the file; None for a folder."""
    found, folders = {top: None}, [top]
    for folder in folders:
        for item in os.scandir(folder):
            if item.is_dir():
                folders.append(item.path)
                found[item.path] = None
            elif write_once:
                found[item.path] = item.inode()
            else:
                found[item.path] = (item.stat().st_mtime_ns, item.stat().st_size)
    return found


class Machine:
    def __init__(self, program, top, verbose=False):
        self.program, self.top, self.verbose = program, top, verbose
        self.files, self.out = pathlib.Path(top, "post/files"), pathlib.Path(top, "out")
        for folder in (*GROUPS, "media", "pool", "post/files"):
            os.mkdir(f"{top}/{folder}")
        self.environment = {**os.environ, "HOME": self.home("nobody"), "LC_ALL": "C.UTF-8"}
        self.wrapper = []  # the command that runs the program
        self.listings = {}  # of the trees that have not changed since they were listed
        self.saved = {}  # the latest snapshot

    def home(self, name):
        return f"{self.top}/homes/{name}"

    def disk(self, name):
        return f"{self.top}/disks/{name}"

    def place(self, address):
        return f"{self.top}/media/{address}"

    def listing(self, tree):
        if tree not in self.listings or tree == str(self.files):
            self.listings[tree] = versions(tree, tree.startswith(self.disk("")))
        return self.listings[tree]

    def trees(self):
        return [item.path for group in GROUPS for item in os.scandir(f"{self.top}/{group}")]

    @contextlib.contextmanager
    def false_clock(self, days):
        """A clock that is already false stays as it is."""
        before = self.wrapper
        if days and not before:
            self.wrapper = ["env", "DONT_FAKE_MONOTONIC=1", "NO_FAKE_STAT=1", "faketime", "-m",
                            "-f", f"{days:+}d"]
        try:
            yield
        finally:
            self.wrapper = before

    def execute(self, home, arguments, typed):
        """Returns the exit code, the output and the messages. The spoilers replace this."""
        if isinstance(typed, terminal.Typist):
            code, shown = terminal.run(
                [*self.wrapper, self.program, "--home", self.home(home), *arguments], typed,
                DEADLINE, cwd=self.files, env=self.environment)
            return code, json.dumps({"exit": code}), shown
        try:
            done = subprocess.run(
                [*self.wrapper, self.program, "--json", "--home", self.home(home), *arguments],
                input=typed, cwd=self.files, capture_output=True, text=True, errors="replace",
                timeout=DEADLINE, env=self.environment)
        except subprocess.TimeoutExpired:
            return -1, "", "the command hangs"
        return done.returncode, done.stdout, done.stderr

    @contextlib.contextmanager
    def connected(self, plugged):
        for disk, address in plugged.items():
            os.rename(self.disk(disk), self.place(address))
        yield
        for disk, address in plugged.items():
            os.rename(self.place(address), self.disk(disk))

    def close(self):
        """Ends what the machine has started."""

    def run(self, home, arguments, plugged, typed=""):
        """Runs a command while the disks in `plugged` are at their addresses."""
        shutil.rmtree(self.out, ignore_errors=True)
        self.out.mkdir()
        before = {disk: self.listing(self.disk(disk)) for disk in plugged}
        with self.connected(plugged):
            code, output, messages = self.execute(home, [str(one) for one in arguments], typed)
        try:
            result = Result(code, json.loads(output), messages, set(), set(), {})
        except ValueError:
            result = Result(code, {}, messages, set(), set(), {})
        self.listings.pop(self.home(home), None)
        for disk in plugged:
            del self.listings[self.disk(disk)]
            new = self.listing(self.disk(disk)).keys() - before[disk].keys()
            result.new_entries[disk] = of_kind(new, "s")
            if result.new_entries[disk]:
                result.got_entries.add(disk)
            if of_kind(new, "f"):
                result.got_shards.add(disk)
        if self.verbose:
            print(f"#   [{''.join(sorted(plugged))}] {home}:", *arguments, f"-> exit {code}")
            for line in (messages + result.json.get("health", {}).get("says", "")).splitlines():
                print("#      ", line)
        return result

    def output(self):
        """The contents of the files that the latest command wrote below out/."""
        return [path.read_bytes() for path in self.out.rglob("*") if path.is_file()]

    def spoil(self, disk, kinds, delete=False):
        """Damages or deletes each shard ("f") or entry ("s") of a disk."""
        for path in list(pathlib.Path(self.disk(disk)).glob(f"*/[{kinds}]/*/*")):
            self.spoil_file(disk, path)
            if delete:
                path.unlink()

    def spoil_file(self, disk, path):
        """The damage goes into a new file, because snapshots have links to the old one."""
        data = bytearray(path.read_bytes())
        data[1000::4096] = bytes(len(data[1000::4096]))
        path.unlink()
        path.write_bytes(data)
        self.listings.pop(self.disk(disk), None)

    def plant(self, disk, earlier, later):
        """Adds the files that a disk gained between two snapshots."""
        tree = self.disk(disk)
        old, new = earlier.get(tree, ({}, {}))[1], later[tree][1]
        for path in new.keys() - old.keys():
            if not os.path.exists(path):
                os.makedirs(os.path.dirname(path), 0o700, exist_ok=True)
                new[path].put(path)
        self.listings.pop(tree, None)

    def snapshot(self):
        self.saved = {tree: self.save(tree) for tree in self.trees()}
        return self.saved

    def save(self, tree):
        now = self.listing(tree)
        earlier, kept = self.saved.get(tree, ({}, {}))
        if now == earlier:
            return earlier, kept
        return now, {path: kept[path] if earlier.get(path) == version
                     else Linked(path, f"{self.top}/pool") if tree.startswith(self.disk(""))
                     else Copied(path) for path, version in now.items() if version}

    def roll_back(self, snapshot):
        present = set(self.trees())
        for tree in present | snapshot.keys():
            now = self.listing(tree) if tree in present else {}
            wanted, kept = snapshot.get(tree, ({}, {}))
            if now == wanted:
                continue
            for path, version in reversed(now.items()):
                if wanted.get(path, "absent") != version:
                    (os.unlink if version else os.rmdir)(path)
            for path, version in wanted.items():
                if now.get(path, "absent") != version:
                    kept[path].put(path) if version else os.mkdir(path, 0o700)
        self.listings = {tree: listing for tree, (listing, _) in snapshot.items()}
        self.saved = snapshot
