#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the dialler resolves names and connects. Cases with names need namespaces, in which this
script has a network, an /etc and a name server of its own."""
import contextlib
import errno
import fcntl
import os
import select
import socket
import struct
import subprocess
import sys
import threading
from pathlib import Path
from unittest import SkipTest

from harness import (UNKNOWN_HOST, Client, Dialler, cleanup, listen, run, unanswered_port,
                     wait_until)

SIOCSIFFLAGS, SIOCSIFADDR, IFF_UP = 0x8914, 0x8916, 1
OWN_ADDRESS = "192.0.2.1"
RESOLV_CONF = Path("/run/resolver/resolv.conf")
ISOLATED = sys.argv[-1] == "isolated"


def isolate() -> None:
    if not ISOLATED:
        unshare = ["unshare", "-Urmn", "sh", "-c",
                   'mount -t tmpfs none /run && mount -t tmpfs none /etc && exec "$@"', "sh"]
        if subprocess.run([*unshare, "true"], capture_output=True, check=False).returncode == 0:
            os.execvp("unshare", [*unshare, sys.executable, *sys.argv, "isolated"])
        return
    assert os.listdir("/etc") == []
    with socket.socket() as s:
        fcntl.ioctl(s, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))
        fcntl.ioctl(s, SIOCSIFADDR, struct.pack("16sH2x4s16x", b"lo:1", socket.AF_INET,
                                                socket.inet_aton(OWN_ADDRESS)))
    RESOLV_CONF.parent.mkdir()
    Path("/etc/resolv.conf").symlink_to(RESOLV_CONF)
    Path("/etc/nsswitch.conf").write_text("hosts: files dns\n")
    Path("/etc/hosts").write_text("127.0.0.9 listed.test\n")


class NameServer:
    """Gives `addresses` for every name, but never answers for slow.test."""

    def __init__(self, *addresses: str, at: str = "127.0.0.53") -> None:
        if not ISOLATED:
            raise SkipTest("no user namespaces")
        self.addresses, self.queries = addresses, 0
        self.socket = cleanup.enter_context(socket.socket(type=socket.SOCK_DGRAM))
        self.socket.bind((at, 53))
        self.socket.setblocking(True)
        RESOLV_CONF.unlink(missing_ok=True)
        RESOLV_CONF.write_text(f"nameserver {at}\noptions timeout:30\n")
        thread = threading.Thread(target=self.serve)
        thread.start()
        cleanup.callback(thread.join)
        cleanup.callback(self.socket.sendto, b"", (at, 53))

    def serve(self) -> None:
        while (received := self.socket.recvfrom(512))[0]:
            query, sender = received
            self.queries += 1
            wants_v6 = query[-3] == 28
            found = [socket.inet_pton(socket.AF_INET6 if wants_v6 else socket.AF_INET, address)
                     for address in self.addresses if (":" in address) == wants_v6]
            reply = query[:2] + struct.pack(">5H", 0x8180, 1, len(found), 0, 0) + query[12:]
            for address in found:
                reply += b"\xc0\x0c" + query[-4:] + struct.pack(">IH", 0, len(address)) + address
            if b"\4slow" not in query:
                self.socket.sendto(reply, sender)


def need_ipv6() -> None:
    with contextlib.suppress(OSError), listen("::1"):
        return
    raise SkipTest("no IPv6")


def reached(dialler: Dialler, host: str, port: int) -> str:
    client = Client(dialler, host, port)
    assert client.ask() == 0, host
    error, address, is_self = client.report()
    assert error == 0 and is_self
    return address


def connection__carries_bytes_and_is_reported_once() -> None:
    server = listen("127.0.1.1")
    client = Client(Dialler(), *server.getsockname())
    for _ in range(2):
        assert client.ask() == 0
        client.stream.send(b"shard")
        client.stream.close()
        with server.accept()[0] as accepted:
            assert accepted.recv(9) == b"shard" and accepted.recv(9) == b""
    assert client.report() == (0, "127.0.1.1", True)
    assert not select.select([client.reports], [], [], 0)[0]


def undelivered_report__withholds_the_connection() -> None:
    client = Client(Dialler(), *listen().getsockname())
    client.reports.shutdown(socket.SHUT_RD)
    assert client.ask() == client.ask() == errno.ENOBUFS


def failure__has_its_errno() -> None:
    dialler = Dialler()
    with socket.socket() as not_listening:
        not_listening.bind(("127.0.0.1", 0))
        assert Client(dialler, *not_listening.getsockname()).ask() == errno.ECONNREFUSED
    assert Client(dialler, "127.0.0.1", unanswered_port()).ask(ms=50) == errno.ETIMEDOUT
    assert Client(dialler, "", listen().getsockname()[1]).ask() == errno.EPERM


def ipv6__works_and_a_mapped_address_is_reported_as_ipv4() -> None:
    need_ipv6()
    dialler = Dialler()
    assert reached(dialler, "::1", listen("::1").getsockname()[1]) == "::1"
    assert reached(dialler, "::ffff:127.0.1.1", listen("127.0.1.1").getsockname()[1]) == "127.0.1.1"


def special_names__cause_no_query() -> None:
    names, dialler = NameServer("127.0.0.2"), Dialler()
    listen("0.0.0.0", 80)
    for host in "a.onion", "a.onion.", "b.a.ONION":
        assert Client(dialler, host, 80).ask() == UNKNOWN_HOST, host
    for host in "localhost", "LocalHost.", "a.localhost", "127.0.0.1":
        assert reached(dialler, host, 80) == "127.0.0.1"
    assert reached(dialler, OWN_ADDRESS, 80) == OWN_ADDRESS
    assert reached(dialler, "listed.test", 80) == "127.0.0.9"
    assert names.queries == 0
    for host in "a.onion.test", "a.bonion", "localhost.test", "a.notlocalhost":
        assert reached(dialler, host, 80) == "127.0.0.2"
    assert names.queries > 0


def address_other_than_the_source__is_not_this_machine() -> None:
    NameServer()
    with socket.socket() as s:  # connections to a secondary address come from the primary one
        fcntl.ioctl(s, SIOCSIFADDR, struct.pack("16sH2x4s16x", b"lo:2", socket.AF_INET,
                                                socket.inet_aton("192.0.2.2")))
    client = Client(Dialler(), *listen("192.0.2.2").getsockname())
    assert client.ask() == 0 and client.report() == (0, "192.0.2.2", False)


def unknown_name__is_said_to_be_unknown() -> None:
    NameServer()
    assert Client(Dialler(), "keeper.test", 80).ask() == UNKNOWN_HOST


def silent_and_refusing_addresses__are_passed_over() -> None:
    need_ipv6()
    NameServer("::1", "127.0.0.2", "127.0.0.3", "127.0.0.4")
    unanswered_port("::1", 81)
    unanswered_port("127.0.0.2", 81)
    listen("127.0.0.4", 81)
    listen("::1", 82)
    dialler = Dialler()
    assert reached(dialler, "keeper.test", 81) == "127.0.0.4"
    assert reached(dialler, "localhost", 82) == "::1"


def missing_ipv6_route__does_not_hide_a_refusal() -> None:
    NameServer("127.0.0.2", "2001:db8::1")
    assert Client(Dialler(), "keeper.test", 83).ask() == errno.ECONNREFUSED


def slow_lookup__times_out_can_be_cancelled_and_delays_nobody() -> None:
    names, dialler = NameServer("127.0.0.1"), Dialler()
    slow = Client(dialler, "slow.test", 80)
    slow.send()
    wait_until(lambda: names.queries)
    assert reached(dialler, "keeper.test", listen().getsockname()[1]) == "127.0.0.1"
    slow.reports.close()
    wait_until(lambda: dialler.children() == 1)
    assert Client(dialler, "slow.test", 80).ask(ms=50) == errno.ETIMEDOUT


def another_network__brings_a_new_name_server_and_a_new_report() -> None:
    NameServer("127.0.0.2")
    client = Client(Dialler(), "keeper.test", listen("0.0.0.0").getsockname()[1])
    assert client.ask() == 0 and client.report()[1] == "127.0.0.2"
    NameServer("127.0.0.3", at="127.0.0.54")
    assert client.ask() == 0 and client.report()[1] == "127.0.0.3"


if __name__ == "__main__":
    isolate()
    run(globals())
