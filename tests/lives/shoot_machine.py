# SPDX-License-Identifier: GPL-3.0-or-later
"""The real files of a shoot: disks that fill up, a server, and guided offloads that unplug."""
import contextlib
import json
import os
import pathlib
import subprocess
import tempfile

from machine import DEADLINE, Machine
from stored_rolls import of_kind

HERE = pathlib.Path(__file__).resolve().parent
SHARD_BYTES, ENTRY_BYTES = 4 << 20, 64 << 10
SERVER = "server"


class ShootMachine(Machine):
    def __init__(self, program, top, verbose):
        super().__init__(program, top, verbose)
        library = f"{top}/small_disks.so"
        subprocess.run(["cc", "-std=gnu23", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", library,
                        HERE / "small_disks.c"], check=True)
        self.environment.update(LD_PRELOAD=library, SMALL_DISKS=f"{top}/media")

    def __deepcopy__(self, memo):
        return self  # A copy of a shoot uses the same files, through snapshots.

    def new_disk(self, name, size):
        """Returns the argument that makes it a keeper."""
        os.mkdir(self.disk(name))
        self.resize(name, size)
        return f"{name}={self.place(name)},device={name}"

    def resize(self, disk, size):
        with open(self.place(disk) + ".size", "wb") as file:
            file.truncate(size)

    def used_bytes(self, disk):
        return len(self.stored(disk, "f")) * SHARD_BYTES + len(self.stored(disk, "s")) * ENTRY_BYTES

    def free_bytes(self, disk):
        return os.path.getsize(self.place(disk) + ".size") - self.used_bytes(disk)

    def control_server(self, action):
        subprocess.run([HERE.parent / "servers/keep.sh", action, f"{self.top}/{SERVER}"],
                       env={**os.environ, "SAFELIGHT": self.program}, check=True)

    def new_server(self):
        """Returns the argument that makes it a keeper. Under this host name it counts as remote."""
        self.control_server("start")
        folder = pathlib.Path(self.top, SERVER)
        (folder / "invitation").touch(0o600)
        (folder / "invitation").write_bytes(subprocess.check_output(
            [self.program, "--quiet", "keep", "invite", "--root", folder / "root", "--name", "set",
             "--address", "abroad.localhost:" + (folder / "port").read_text().strip()]))
        return f"{SERVER}=@{folder}/invitation,device={SERVER}"

    def stored(self, keeper, kind):
        """The paths of a keeper's shards ("f") or entries ("s")."""
        paths = (map(str, pathlib.Path(self.top, SERVER).rglob("*")) if keeper == SERVER
                 else self.listing(self.disk(keeper)))
        return of_kind(paths, kind)

    def execute(self, home, arguments, typed):
        if "--unplug" not in arguments:
            return super().execute(home, arguments, typed)
        command = ["timeout", str(DEADLINE), self.program, "--json", "--home", self.home(home)]
        with subprocess.Popen(command + arguments, cwd=self.files, env=self.environment, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE) as process:
            messages = ""
            for line in process.stderr:
                messages += line
                if line.startswith('{"step"'):
                    answer = self.do_step(json.loads(line), self.files / arguments[1])
                    print(answer, file=process.stdin, flush=True)
            output = process.stdout.read()
        return process.returncode, output, messages

    def do_step(self, request, card):
        """Does what a guided offload asks for, and returns the answer."""
        if request["again"]:
            return "stop"
        action, _, thing = request["step"].partition("-")
        if action in ("pull", "return"):
            paths = [card if thing == "card" else self.place(request["keepers"][0]),
                     f"{self.top}/pool/{thing}"]
            os.rename(*(paths if action == "pull" else reversed(paths)))
        return "no" if action in ("connect", "eject") else "yes"


@contextlib.contextmanager
def new_machine(program, verbose=False):
    # A keeper in memory is never safe, and /tmp may be in memory.
    with tempfile.TemporaryDirectory(prefix="shoot-", dir=os.getenv("TMPDIR", "/var/tmp")) as top:
        machine = ShootMachine(program, os.path.realpath(top), verbose)
        try:
            yield machine
        finally:
            machine.control_server("stop")
