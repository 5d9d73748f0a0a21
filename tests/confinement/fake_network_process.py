# SPDX-License-Identifier: GPL-3.0-or-later
"""An honest replacement for safelight-net, which keeps objects in memory. Subclasses lie.

The program that the dialler starts only passes its two sockets to the test, which then speaks
src/storage/keeper/remote_protocol.h on them.
"""
import collections
import enum
import hashlib
import hmac
import os
import re
import socket
import struct
import sys

from harness import copy_programs, output
from network import listen

# The dialler may execute the dynamic loader, but nothing in /usr/bin.
PROGRAM = """#!{loader} {python}
import _socket, os, struct
test = _socket.socket(_socket.AF_UNIX)
test.connect({address!r})
test.sendmsg([b"."], [(_socket.SOL_SOCKET, _socket.SCM_RIGHTS, struct.pack("ii", 3, 4))])
os.close(3)
test.recv(1)
"""
HELLO_BYTES = 48
CALL = struct.Struct("=Bc54x16s32s16sII6I")
Call = collections.namedtuple("Call", "operation kind name nonce folder offset result_bytes "
                                      "proxy url labels credentials passphrase body")
Operation = enum.IntEnum("Operation", "open close put get read_back digest holds list space meet "
                                      "powers pace note allow_entries remove_folder")
PROGRESS, PAY, NAMES, DONE = 1, 2, 3, 4
E_MISSING, E_REFUSED, E_CANCELLED = 2, 4, 7
SHARD = b"f"


def reply(kind, content):
    return struct.pack("<HB", 1 + len(content), kind) + content


class StandIn:
    """Owns the programs and the objects. New network processes are of the class `behaviour`."""

    def __init__(self):
        self.behaviour = Honest
        self.lies = 0
        self.folders = collections.defaultdict(dict)
        address = listen("\0" + os.urandom(8).hex(), self.serve, socket.AF_UNIX)
        loader = re.search(r"^\s*(/\S+)", output("ldd", sys.executable), re.M)[1]
        self.safelight = copy_programs() / "safelight"
        self.safelight.with_name("safelight-net").write_text(
            PROGRAM.format(loader=loader, python=sys.executable, address=address))

    def serve(self, program):
        with program:
            if fds := socket.recv_fds(program, 1, 2)[1]:
                with socket.socket(fileno=fds[0]) as main, socket.socket(fileno=fds[1]) as dialler:
                    self.behaviour(self, main, dialler).serve()


class Honest:
    """One network process. The method named after an operation returns the reply's bytes."""
    key = b""

    def __init__(self, stand_in, main, dialler):
        self.stand_in, self.main, self.dialler = stand_in, main, dialler

    def receive(self, count):
        data = self.main.recv(count, socket.MSG_WAITALL) if count else b""
        if len(data) < count:
            raise EOFError
        return data

    def serve(self):
        self.main.sendall(self.receive(HELLO_BYTES)[:-1] + b"\1")
        while True:
            fields = CALL.unpack(self.receive(CALL.size))
            call = Call(*fields[:7], *map(self.receive, fields[7:]))
            self.main.sendall(self.answer(call))

    def answer(self, call):
        try:
            return getattr(self, Operation(call.operation).name)(call)
        except KeyError:
            return self.done(rc=E_MISSING, text="no such object")

    def done(self, data=b"", rc=0, yes=False, number=0, digest=b"", text=""):
        all_powers = b"\2" * 6
        fields = struct.pack("<7xB2x??16sQ8xx??32s6sI", rc, True, yes, self.key, number,
                             digest, True, digest, all_powers, len(data))
        return reply(DONE, fields + text.encode()) + data

    def connect(self):
        self.dialler.send(struct.pack("II", 1, 30000))
        for connection in socket.recv_fds(self.dialler, 4, 1)[1]:
            os.close(connection)

    def stored(self, call):
        return self.objects[call.kind, call.name]

    def open(self, call):
        self.url, self.folder = call.url, call.folder
        self.objects = self.stand_in.folders[call.folder]
        self.connect()
        return self.done()

    def put(self, call):
        self.objects[call.kind, call.name] = call.body
        return self.done()

    def get(self, call):
        return self.done(self.stored(call)[call.offset:call.offset + call.result_bytes])

    def read_back(self, call):
        return self.done(self.stored(call))

    def digest(self, call):
        if self.url.startswith(b"s3:"):
            return self.done(digest=hashlib.md5(self.stored(call)).digest())
        path = call.kind + f"/{call.name[:1].hex()}/{call.name.hex()}".encode()
        message = b"safelight/1 keep proof" + self.folder + path + self.stored(call)
        return self.done(digest=hmac.digest(call.nonce, message, "sha256"))

    def holds(self, call):
        return self.done(yes=(call.kind, call.name) in self.objects)

    def list(self, call):
        return b"".join(reply(NAMES, struct.pack("<16sQ", name, len(data)))
                        for (kind, name), data in self.objects.copy().items()
                        if kind == call.kind) + self.done()

    def space(self, _):
        return self.done(number=1 << 40)

    def close(self, _):
        return self.done()

    meet = powers = pace = note = allow_entries = remove_folder = close
