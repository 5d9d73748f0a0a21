# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests' private network, and a relay that can hold a transfer in the middle."""
import contextlib
import socket
import threading
from pathlib import Path

from harness import cleanup, in_thread, output, wait_until

RESOLVER = "127.0.0.53"
HOSTS = """127.0.0.1 localhost
192.0.2.1 one.example alias.example
192.0.2.2 two.example
"""


def replace_file(path, content):
    """Only our own mount namespace sees the new content."""
    ours = Path(Path(path).name)
    ours.write_bytes(content if isinstance(content, bytes) else content.encode())
    ours.chmod(0o644)
    output("mount", "--bind", ours, path)


def replace_file_for_case(path, content):
    replace_file(path, content)
    cleanup.callback(output, "umount", "--lazy", path)


def set_up():
    output("ip", "link", "set", "lo", "up")
    # These addresses lead to our own servers, but Safelight takes them for other machines.
    output("ip", "address", "add", "198.51.100.1/32", "dev", "lo")
    output("ip", "route", "add", "local", "192.0.2.0/24", "dev", "lo", "src", "198.51.100.1")
    replace_file("/etc/hosts", HOSTS + f"127.0.1.1 {socket.gethostname()}\n")
    replace_file("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n")
    replace_file("/etc/resolv.conf", f"nameserver {RESOLVER}\noptions timeout:1 attempts:1\n")


def connections():
    """Maps the inode of each established TCP socket to its remote port."""
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()[1:]]
    return {int(row[9]): int(row[2].split(":")[1], 16) for row in rows if row[3] == "01"}


def listen(address, serve, family=socket.AF_INET):
    """Calls `serve` in a thread for each connection, until the case ends. Returns the address."""
    listener = socket.create_server(address, family=family)
    cleanup.callback(listener.shutdown, socket.SHUT_RDWR)

    def accept():
        with listener:
            while True:
                in_thread(serve, listener.accept()[0])
    in_thread(accept)
    return listener.getsockname()


class Relay:
    """Forwards connections to keepers. It lets a test act during a transfer, without a race."""
    HOLD_AFTER = 2 << 20  # bytes on one connection: more than a journal, and less than a shard

    def __init__(self):
        self.ports = []
        self.held = set()  # ports
        self.on_connection = lambda: None
        self.flowing = threading.Event()
        self.flowing.set()
        cleanup.callback(self.release)

    def before(self, keeper):
        """Returns the keeper with the relay's address."""
        self.ports.append(listen(("127.0.0.1", 0), lambda client: self.serve(client, keeper))[1])
        return keeper.at("127.0.0.1", self.ports[-1])

    def hold(self, laptop, *arguments, keepers=1):
        """Starts a command, and returns it when that many keepers are in the middle of a shard."""
        self.held.clear()
        self.flowing.clear()
        command = laptop.start(*arguments)
        wait_until(lambda: len(self.held) >= keepers or command.process.poll() is not None,
                   "a shard is transferred")
        assert command.process.poll() is None, command.finish().text
        return command

    def release(self):
        self.flowing.set()

    def serve(self, client, keeper):
        self.on_connection()
        port = client.getsockname()[1]
        server = socket.create_connection(("127.0.0.1", keeper.port))
        in_thread(self.copy, server, client, port)
        self.copy(client, server, port)

    def copy(self, source, sink, port):
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        total = 0
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 18):
                total += len(data)
                if total > self.HOLD_AFTER and not self.flowing.is_set():
                    self.held.add(port)
                    self.flowing.wait()
                sink.sendall(data)
        sink.shutdown(socket.SHUT_RDWR)
