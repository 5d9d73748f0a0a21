# SPDX-License-Identifier: GPL-3.0-or-later
"""The machine of a mixed life: its disks are mounted below /media, and its servers are real.

The process moves into namespaces of its own, which needs no root. The program then finds only the
life's volumes, and a server has the same port at each start. A server runs while it is "plugged
in". Its invitations and objects are in disks/NAME, so snapshots treat it like a disk.
"""
import contextlib
import ctypes
import errno
import fcntl
import functools
import os
import pathlib
import socket
import struct
import subprocess

from machine import Machine

NEW_MOUNTS, NEW_USER, NEW_NETWORK = 0x20000, 0x10000000, 0x40000000  # CLONE_*
BIND, RECURSIVE, PRIVATE = 0x1000, 0x4000, 0x40000  # MS_*
SET_INTERFACE_FLAGS, INTERFACE_UP = 0x8914, 1
FIRST_PORT = 7443
READ_FAULTS = pathlib.Path(__file__).parent / "../story/read_faults.c"


def call(function, *arguments):
    arguments = [one.encode() if isinstance(one, str) else one for one in arguments]
    if getattr(ctypes.CDLL(None, use_errno=True), function)(*arguments) != 0:
        raise OSError(ctypes.get_errno(), f"{function}{arguments}")


def mount(source, target, flags=BIND, kind=None):
    call("mount", source, target, kind, ctypes.c_ulong(flags), None)


@functools.cache
def enter_user_namespace():
    """The user stays the same. This process may then mount, but the programs it starts may not."""
    user, group = os.getuid(), os.getgid()
    call("unshare", NEW_USER)
    for name, text in (("setgroups", "deny"), ("uid_map", f"{user} {user} 1"),
                       ("gid_map", f"{group} {group} 1")):
        pathlib.Path("/proc/self", name).write_text(text, encoding="ascii")


def isolate():
    enter_user_namespace()
    call("unshare", NEW_MOUNTS | NEW_NETWORK)
    mount(None, "/", RECURSIVE | PRIVATE)
    mount("none", "/media", 0, "tmpfs")
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, SET_INTERFACE_FLAGS, struct.pack("16sH22x", b"lo", INTERFACE_UP))


def is_available():
    return subprocess.run(["unshare", "-rmn", "mount", "-t", "tmpfs", "none", "/media"],
                          stderr=subprocess.DEVNULL).returncode == 0


class MountedMachine(Machine):
    def __init__(self, program, top, verbose=False):
        isolate()
        super().__init__(program, top, verbose)
        self.ports, self.running = {}, {}  # of the servers

    def place(self, address):
        return f"/media/{address}"

    def root(self, server):
        return f"{self.top}/servers/{server}"

    def new_server(self, name):
        """Returns the argument that makes it a keeper. Under this host name it counts as remote."""
        port = self.ports.setdefault(name, FIRST_PORT + len(self.ports))
        for folder in (self.root(name), self.disk(name)):
            os.makedirs(folder, 0o700, exist_ok=True)
        self.start(name)
        invitation = self.files / f"{name}.access"
        invitation.touch(0o600)
        invitation.write_bytes(subprocess.check_output(
            [self.program, "--quiet", "keep", "invite", "--root", self.root(name), "--name", "film",
             "--address", f"abroad.localhost:{port}"], env=self.environment))
        return f"{name}=@{invitation},device={name}"

    def start(self, server):
        os.rename(self.disk(server), self.root(server) + "/invited")
        os.symlink(self.root(server) + "/invited", self.disk(server))
        process = self.running[server] = subprocess.Popen(
            [self.program, "keep", "--root", self.root(server), "--listen",
             f"127.0.0.1:{self.ports[server]}"], env=self.environment, text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
        if not any(f"127.0.0.1:{self.ports[server]}" in line for line in process.stderr):
            raise RuntimeError(f"server {server} does not start")

    def stop(self, server):
        if server in self.running:
            with self.running.pop(server) as process:
                process.kill()
            os.unlink(self.disk(server))
            os.rename(self.root(server) + "/invited", self.disk(server))

    def close(self):
        for server in self.ports:
            self.stop(server)

    @contextlib.contextmanager
    def connected(self, plugged):
        for server in self.ports:
            if server not in plugged:
                self.stop(server)
            elif server not in self.running:
                self.start(server)
        places = {disk: self.place(address) for disk, address in plugged.items()
                  if disk not in self.ports}
        for disk, place in places.items():
            os.mkdir(place)
            mount(self.disk(disk), place)
        yield
        for place in places.values():
            call("umount", place)
            os.rmdir(place)

    @contextlib.contextmanager
    def pulled_card(self, clip, read_number):
        """The card disappears at that read of this clip."""
        library, before = f"{self.top}/read_faults.so", self.wrapper
        if not os.path.exists(library):
            subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", library, READ_FAULTS],
                           check=True)
        self.wrapper = ["env", f"LD_PRELOAD={library}", "FAULT_CALL=read", f"FAULT_PATH={clip}",
                        f"FAULT_NTH={read_number}", f"FAULT_ERRNO={errno.ENODEV}",
                        "FAULT_LOG=/dev/null", *before]
        try:
            yield
        finally:
            self.wrapper = before

    def erase(self, keeper, kept=()):
        """Deletes all that a keeper has, except these paths."""
        self.stop(keeper)
        tree = self.disk(keeper)
        for path, version in reversed(self.listing(tree).items()):
            if path != tree and path not in kept:
                (os.unlink if version else os.rmdir)(path)
        del self.listings[tree]

    def roll_back(self, snapshot):
        for server in list(self.running):
            if self.listing(self.disk(server)) != snapshot.get(self.disk(server), [None])[0]:
                self.stop(server)
        super().roll_back(snapshot)
