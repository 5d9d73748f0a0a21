#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a network process can ask of a real ssh-agent through the dialler, and when."""
import base64
import errno
import os
import socket
import struct
import subprocess

from harness import (AGENT, Client, Dialler, cleanup, has_ended, listen, new_folder, run,
                     wait_until)

FAILURE, SUCCESS, LIST, REMOVE_ALL = b"\x05", b"\x06", b"\x0b", b"\x13"
SIGNATURE = 14


def string(data: bytes) -> bytes:
    return struct.pack(">I", len(data)) + data


def login(key: bytes, user: bytes = b"film", service: bytes = b"ssh-connection",
          method: bytes = b"publickey", session: bytes = bytes(32), kind: int = 50) -> bytes:
    return (string(session) + bytes([kind]) + string(user) + string(service) + string(method)
            + b"\1" + string(b"ssh-ed25519") + string(key))


def sign(key: bytes, data: bytes, flags: int = 0) -> bytes:
    return b"\x0d" + string(key) + string(data) + struct.pack(">I", flags)


def call(stream: socket.socket, request: bytes) -> bytes:
    stream.sendall(string(request))
    with stream.makefile("rb") as reply:
        return reply.read(struct.unpack(">I", reply.read(4))[0])


class Agent:
    def __init__(self) -> None:
        folder = new_folder()
        self.path = str(folder / "agent")
        process = cleanup.enter_context(
            subprocess.Popen(["ssh-agent", "-D", "-a", self.path], stdout=subprocess.DEVNULL))
        cleanup.callback(process.kill)
        self.direct = cleanup.enter_context(socket.socket(socket.AF_UNIX))
        wait_until(lambda: self.direct.connect_ex(self.path) == 0)
        subprocess.check_call(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / "key"])
        subprocess.check_call(["ssh-add", "-q", folder / "key"],
                              env={**os.environ, "SSH_AUTH_SOCK": self.path})
        self.key = base64.b64decode((folder / "key.pub").read_text().split()[1])


def client_of(agent: str, dialler: Dialler | None = None) -> Client:
    return Client(dialler or Dialler(), *listen().getsockname(), agent)


def relay(client: Client) -> socket.socket:
    assert client.ask() == 0 and client.ask(AGENT) == 0
    return client.stream


def login__gets_the_keys_and_a_signature() -> None:
    agent = Agent()
    stream = relay(client_of(agent.path))
    assert agent.key in call(stream, LIST)
    for flags in 0, 2, 4:
        request = sign(agent.key, login(agent.key), flags)
        reply = call(stream, request)
        assert reply[0] == SIGNATURE and reply == call(agent.direct, request)


def other_data__is_not_signed_although_the_agent_would() -> None:
    agent = Agent()
    client, key = client_of(agent.path), agent.key
    for data in (b"SSHSIG" + string(b"safelight") + string(b"") + string(b"sha512") + bytes(68),
                 login(key, user=b"root"), login(key, user=b"film\0"), login(key, user=b"fil"),
                 login(key, service=b"other"), login(key, method=b"hostbased"), login(key, kind=51),
                 login(key, session=b""), login(key, session=bytes(65)),
                 login(key) + b"\0", login(key)[:-1]):
        assert call(agent.direct, sign(key, data))[0] == SIGNATURE, data
        assert call(relay(client), sign(key, data)) == FAILURE, data


def other_requests__do_not_reach_the_agent() -> None:
    agent = Agent()
    stream, key = relay(client_of(agent.path)), agent.key
    lock = b"\x16" + string(b"password")
    for request in (REMOVE_ALL, lock, b"", LIST + b"\0", sign(key, login(key), 1),
                    sign(key, login(key)) + b"\0"):
        assert call(stream, request) == FAILURE, request
    assert key in call(stream, LIST)
    assert call(agent.direct, REMOVE_ALL) == SUCCESS and key not in call(stream, LIST)


def agent__is_offered_once_for_each_connection() -> None:
    client = client_of(Agent().path)
    assert client.ask(AGENT) == errno.EPERM
    first = relay(client)
    assert client.ask(AGENT) == errno.EPERM
    relay(client).close()
    assert has_ended(first) and client.ask(AGENT) == errno.EPERM


def failed_connection__gives_no_agent() -> None:
    server = listen()
    client = Client(Dialler(), *server.getsockname(), Agent().path)
    client.reports.shutdown(socket.SHUT_RD)
    assert client.ask() != 0 and client.ask(AGENT) == errno.EPERM


def forbidden_or_missing_agent__is_an_error() -> None:
    for path, error in ("", errno.EPERM), (str(new_folder() / "absent"), errno.ENOENT):
        client = client_of(path)
        assert client.ask() == 0 and client.ask(AGENT) == error


def too_many_or_too_large_requests__end_the_relay() -> None:
    agent = Agent()
    client = client_of(agent.path)
    stream = relay(client)
    assert all(agent.key in call(stream, LIST) for _ in range(8)) and has_ended(stream)
    stream = relay(client)
    stream.send(struct.pack(">I", (32 << 10) + 1))
    assert has_ended(stream)


def waiting_relay__ends_on_shutdown_cancellation_or_a_huge_reply() -> None:
    path = str(new_folder() / "agent")
    silent = cleanup.enter_context(socket.create_server(path, family=socket.AF_UNIX))
    dialler = Dialler()
    client = client_of(path, dialler)
    for end, children in ((lambda: client.stream.shutdown(socket.SHUT_WR), 1),
                          (lambda: accepted.send(struct.pack(">I", (256 << 10) + 1)), 1),
                          (client.reports.close, 0)):
        relay(client).send(string(LIST))
        with silent.accept()[0] as accepted:
            assert accepted.recv(9) == string(LIST)
            end()
            assert has_ended(accepted)
        wait_until(lambda: dialler.children() == children)


if __name__ == "__main__":
    run(globals())
