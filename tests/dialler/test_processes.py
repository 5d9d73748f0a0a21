#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the dialler starts, confines and ends network processes."""
import ctypes
import errno
import os
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from unittest import SkipTest

from harness import (AGENT, Client, Dialler, has_ended, install, listen, run, skip_if_sanitized,
                     unanswered_port, wait_until)

WITHOUT = Path(__file__).parent / "../sandbox/without_feature.py"


def stuck_client(dialler: Dialler) -> Client:
    """A stopped network process, whose connection attempt hangs."""
    before = dict(dialler.states())  # some of them may be about to end
    client = Client(dialler, "127.0.0.1", unanswered_port())
    client.send()
    os.kill(client.pid, signal.SIGSTOP)
    wait_until(lambda: sum(pid not in before for pid, _ in dialler.states()) == 2)
    return client


def dialler__needs_only_libc() -> None:
    skip_if_sanitized()
    dynamic = subprocess.check_output(["readelf", "-d", sys.argv[1]], text=True)
    assert re.findall(r"NEEDED.*\[(lib.*)\]", dynamic) == ["libc.so.6"]


def network_process__inherits_two_sockets_and_nothing_else() -> None:
    dialler = Dialler()
    for client in Client(dialler), Client(dialler):
        process = Path(f"/proc/{client.pid}")
        files = {int(fd.name): os.readlink(fd).split(":")[0] for fd in (process / "fd").iterdir()}
        assert files == dict(enumerate(["/dev/null"] * 3 + ["socket"] * 2)), files
        assert (process / "environ").read_bytes() == b""
        assert os.readlink(process / "cwd") == "/"
        assert re.search(r"core file size +0 +0 ", (process / "limits").read_text())
        assert os.getsid(client.pid) == dialler.pid


def failed_start__is_reported_with_its_cause() -> None:
    folder = install()
    dialler = Dialler(folder)
    assert Client(dialler, "x" * 256).error == errno.EINVAL
    assert Client(dialler, "127.0.0.1", 65536).error == errno.EINVAL
    (folder / "safelight-net").chmod(0o644)
    assert Client(dialler).error == errno.EACCES
    (folder / "safelight-net").unlink()
    client = Client(dialler)
    assert client.error == errno.ENOENT and has_ended(client.calls) and dialler.children() == 0


def portable_folder__uses_its_own_loader_and_libraries() -> None:
    skip_if_sanitized()
    folder = install()
    for library in re.findall(r"/\S+", subprocess.check_output(["ldd", sys.argv[2]], text=True)):
        shutil.copy(library, folder / "loader" if "/ld-" in library else folder)
    data = [folder / "../po", folder / "../locale/C.utf8"]
    for path in data:
        path.mkdir(parents=True)
    dialler = Dialler(folder, [folder / "loader"])
    client = Client(dialler)
    assert str(folder / "libc.so.6") in Path(f"/proc/{client.pid}/maps").read_text()
    assert [client.try_open(path) for path in data] == [0, 0]
    (folder / "safelight-net").unlink()
    assert Client(dialler).error == errno.ENOENT


def landlock__hides_the_users_files_and_is_optional() -> None:
    skip_if_sanitized()
    folder = install()
    (folder / "po").mkdir()
    (folder / "key").touch()

    def attempts(client: Client) -> list[int]:
        return [client.try_open(folder / "po"), client.try_open(folder / "key"),
                client.try_open(folder / "po/new", os.O_WRONLY | os.O_CREAT)]

    assert attempts(Client(Dialler(folder, [WITHOUT, "landlock"]))) == [0, 0, 0]
    if ctypes.CDLL(None).syscall(444, None, 0, 1) < 1:
        raise SkipTest("this kernel has no Landlock")
    assert attempts(Client(Dialler(folder))) == [0, errno.EACCES, errno.EACCES]


def closed_reports__end_a_stuck_process_and_no_other() -> None:
    dialler = Dialler()
    stuck = stuck_client(dialler)
    other = Client(dialler, *listen().getsockname())
    assert other.ask() == 0
    stuck.reports.close()
    wait_until(lambda: dialler.children() == 1)
    assert has_ended(stuck.calls) and other.ask() == 0


def dead_process__is_noticed_and_reaped() -> None:
    dialler = Dialler()
    client = stuck_client(dialler)
    os.kill(client.pid, signal.SIGKILL)
    assert has_ended(client.calls)  # so neither the dialler nor its worker has a copy
    client.requests.close()
    assert has_ended(client.reports) and dialler.children() == 0


def end_of_the_main_process__leaves_no_process() -> None:
    dialler = Dialler()
    stuck_client(dialler)
    stuck_client(dialler)
    dialler.control.close()
    dialler.wait()
    assert dialler.children() == 0


def killed_dialler__leaves_no_process() -> None:
    dialler = Dialler()
    stuck_client(dialler)
    dialler.expected_exit = 1
    os.kill(dialler.pid, signal.SIGKILL)
    wait_until(lambda: all(state == b"Z" for _, state in dialler.states()))


def bad_request__ends_only_its_sender() -> None:
    dialler = Dialler()
    other = Client(dialler, *listen().getsockname())
    for request in b"", b"\1", b"\1" + bytes(8), bytes(8), b"\3" + bytes(7):
        client = Client(dialler)
        client.requests.send(request)
        assert has_ended(client.calls), request
    impatient = stuck_client(dialler)
    impatient.send()
    assert has_ended(impatient.calls) and other.ask() == 0


def flood_without_reading__ends_only_its_sender() -> None:
    dialler = Dialler()
    flooder, other = Client(dialler), Client(dialler, *listen().getsockname())
    try:
        for _ in range(32):
            flooder.send(AGENT)
    except ConnectionError:
        pass
    assert other.ask() == 0 and has_ended(flooder.calls)


def three_hundred_processes__need_little_memory() -> None:
    skip_if_sanitized()
    dialler = Dialler(wrapper=["prlimit", f"--as={16 << 20}", "--nofile=256:"])
    address = listen().getsockname()
    clients = [Client(dialler, *address) for _ in range(300)]
    assert dialler.children() == 300 and clients[0].ask() == clients[-1].ask() == 0


def too_few_descriptors__refuse_only_new_processes() -> None:
    dialler = Dialler(wrapper=["prlimit", "--nofile=32"])
    address = listen().getsockname()
    clients = [Client(dialler, *address) for _ in range(16)]
    assert {client.error for client in clients} == {0, errno.EMFILE}
    assert all(clients[0].ask() == 0 for _ in range(40))  # none of these leaks a descriptor
    clients[0].reports.close()
    assert Client(dialler, *address).ask() == 0


if __name__ == "__main__":
    run(globals())
