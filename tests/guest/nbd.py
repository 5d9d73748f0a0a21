# SPDX-License-Identifier: GPL-3.0-or-later
"""Serves one disk to QEMU with the Network Block Device protocol, so that Python sees each write.

The connection is a Unix socket on the host. The guest sees only a USB disk.
"""
import contextlib
import errno
import socket
import struct
import tempfile
import threading

FIXED_NEWSTYLE = 1
OPTION_EXPORT_NAME, OPTION_REPLY_MAGIC, OPTION_UNSUPPORTED = 1, 0x3E889045565A9, 2**31 + 1
HAS_FLAGS, SEND_FLUSH = 1, 4
READ, WRITE, DISCONNECT, FLUSH = range(4)
REPLY_MAGIC = 0x67446698


def receive(stream, layout):
    data = stream.read(struct.calcsize(layout))
    if len(data) < struct.calcsize(layout):
        raise ConnectionError("QEMU has ended")
    return struct.unpack(layout, data)


def negotiate(connection, stream, size):
    """Refuses all extensions, until the client asks for the disk."""
    connection.sendall(b"NBDMAGICIHAVEOPT" + struct.pack(">H", FIXED_NEWSTYLE))
    receive(stream, ">I")
    while True:
        option, length = receive(stream, ">8xII")
        receive(stream, f"{length}x")
        if option == OPTION_EXPORT_NAME:
            break
        connection.sendall(struct.pack(">QIII", OPTION_REPLY_MAGIC, option, OPTION_UNSUPPORTED, 0))
    connection.sendall(struct.pack(">QH124x", size, HAS_FLAGS | SEND_FLUSH))


def serve(connection, disk):
    """Returns when the disk is removed, or QEMU ends."""
    with connection, connection.makefile("rb") as stream, contextlib.suppress(ConnectionError):
        negotiate(connection, stream, disk.size)
        while True:
            command, cookie, offset, length = receive(stream, ">6xHQQI")
            error, data = 0, b""
            if command == READ:
                data = disk.read(offset, length)
            elif command == WRITE:
                error = 0 if disk.write(offset, *receive(stream, f"{length}s")) else errno.EIO
            elif command == FLUSH:
                disk.flush()
            elif command == DISCONNECT:
                return
            else:
                error = errno.EINVAL
            connection.sendall(struct.pack(">IIQ", REPLY_MAGIC, error, cookie) + data)


@contextlib.contextmanager
def server_for(disk):
    """Yields the path of a socket that accepts one connection, which outlives the context."""
    with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as listener:
        listener.bind(f"{folder}/nbd")
        listener.listen()
        threading.Thread(target=lambda: serve(listener.accept()[0], disk), daemon=True).start()
        yield listener.getsockname()
