#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An SFTP server for tests/servers/sshd.sh. It relays to Debian's server, but when a file is opened
for reading, it replaces the handle with the status OK."""
import struct
import subprocess
import sys
from typing import IO

OPEN, STATUS, HANDLE = 3, 101, 102
FOR_READING = struct.pack(">II", 1, 0)  # An OPEN request ends with its flags and attributes.


def receive(file: IO[bytes]) -> bytes:
    return file.read(int.from_bytes(file.read(4), "big"))


def send(file: IO[bytes], packet: bytes) -> None:
    file.write(struct.pack(">I", len(packet)) + packet)
    file.flush()


with subprocess.Popen(["/usr/lib/openssh/sftp-server"], stdin=subprocess.PIPE,
                      stdout=subprocess.PIPE) as server:
    assert server.stdin and server.stdout
    while request := receive(sys.stdin.buffer):
        send(server.stdin, request)
        response = receive(server.stdout)
        if request[0] == OPEN and request.endswith(FOR_READING) and response[0] == HANDLE:
            response = struct.pack(">B4sIII", STATUS, request[1:5], 0, 0, 0)
        send(sys.stdout.buffer, response)
