#!/usr/bin/python3 -IS
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stands in for safelight-xml in xml_sandbox.py. It relays to the real program, and misbehaves as
the file `plan` beside it says."""
import ast
import os
import socket
import struct

FOLDER = os.path.dirname(__file__)
with open(f"{FOLDER}/plan", encoding="utf-8") as file:
    plan = ast.literal_eval(file.read())
main = socket.socket(fileno=3)
real, theirs = socket.socketpair()
os.posix_spawn(plan["real"], [plan["real"]], {},
               file_actions=[(os.POSIX_SPAWN_DUP2, theirs.fileno(), 3)])
theirs.close()


def receive(source: socket.socket, count: int) -> bytes:
    return source.recv(count, socket.MSG_WAITALL) if count else b""


real.sendall(receive(main, 96))
hello = bytearray(receive(real, 48))
if "flip_hello" in plan:
    hello[plan["flip_hello"]] ^= 1
main.sendall(hello)
for _ in range(plan.get("requests", 1000)):
    request = receive(main, 16)
    _, length, operation = struct.unpack("=QIB3x", request)
    real.sendall(request + receive(main, length))
    reply = receive(real, 4)
    reply += receive(real, int.from_bytes(reply, "little"))
    if "reply" in plan and operation != 1:
        reply = plan["reply"] if operation == 2 else b"\1\0\0\0\3"
    if "descriptor" in plan:
        socket.send_fds(main, [reply], [0])
    else:
        main.sendall(reply)
