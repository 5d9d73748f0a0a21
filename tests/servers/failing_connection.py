#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A connection that fails time and again.

usage: failing_connection.py PORT DIR

It leads to 127.0.0.1:PORT, and leaves its own port in DIR/port. Each time as many bytes have
gone there as DIR/most says (no such file: never) all connections end, and the next two are
turned away. Nothing in it depends on a time. It ends when its parent has gone."""
import contextlib
import os
import pathlib
import socket
import sys
import threading
import time

FAR, DIR = ("127.0.0.1", int(sys.argv[1])), pathlib.Path(sys.argv[2])
lock = threading.Lock()
open_now: set[socket.socket] = set()
sent, turned_away = 0, 2


def end(*ends: socket.socket) -> None:
    for s in ends:
        with contextlib.suppress(OSError):
            s.shutdown(socket.SHUT_RDWR)


def count(passed: int) -> None:
    """The line may die of these bytes."""
    global sent, turned_away
    with lock:
        sent += passed
        most = DIR / "most"
        if most.exists() and sent >= int(most.read_text("ascii")):
            sent, turned_away = 0, 0
            end(*open_now)


def pump(a: socket.socket, b: socket.socket, up: bool) -> None:
    with contextlib.suppress(OSError):
        while part := a.recv(65536):
            b.sendall(part)
            if up:
                count(len(part))
    end(a, b)


def serve(near: socket.socket) -> None:
    with near, contextlib.suppress(OSError), socket.create_connection(FAR) as far:
        with lock:
            open_now.update((near, far))
        back = threading.Thread(target=pump, args=(far, near, False), daemon=True)
        back.start()
        pump(near, far, True)
        back.join()
        with lock:
            open_now.difference_update((near, far))


def listen() -> None:
    global turned_away
    server = socket.create_server(("127.0.0.1", 0))
    (DIR / "port.new").write_text(f"{server.getsockname()[1]}\n", "ascii")
    (DIR / "port.new").rename(DIR / "port")
    while True:
        near, _ = server.accept()
        if turned_away < 2 and (DIR / "most").exists():
            turned_away += 1
            near.close()
        else:
            threading.Thread(target=serve, args=(near,), daemon=True).start()


parent = os.getppid()
threading.Thread(target=listen, daemon=True).start()
while os.getppid() == parent:
    time.sleep(0.2)
