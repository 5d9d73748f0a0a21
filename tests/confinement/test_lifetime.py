# SPDX-License-Identifier: GPL-3.0-or-later
"""A signal or a broken installation leaves no process behind, and loses nothing."""
import os
import shutil
import signal
import socket
import subprocess

import processes
from harness import (HELPERS, INTERRUPTED, OFFLOAD, RESTORE, RETRY, Laptop,
                     assert_not_safe, assert_restored, assert_safe, case_for, copy_programs,
                     make_card)
from keepers import folder, keep
from network import Relay


def our_children():
    """A process that outlives its parent joins them, because we are process 1."""
    return {pid for pid in os.listdir("/proc")
            if pid.isdigit() and processes.status(pid).get("PPid") == "1"}


def held_offload(state):
    relay = Relay()
    laptop = Laptop().init([relay.before(keep()), relay.before(keep())])
    make_card()
    offload = relay.hold(laptop, *OFFLOAD, keepers=2)
    busy = processes.network_processes(offload, relay.ports)
    if state == "frozen":
        processes.send_signal(processes.descendants(processes.parent(busy[0])), signal.SIGSTOP)
    return relay, laptop, offload, processes.descendants(offload.process.pid)


@case_for("running", "frozen")
def ctrl_c__ends_all_network_processes_first(state):
    relay, laptop, offload, helpers = held_offload(state)
    os.killpg(offload.process.pid, signal.SIGINT)  # as a terminal does
    assert_not_safe(offload, INTERRUPTED)
    assert not [pid for pid in helpers if processes.status(pid)]
    assert "network process" not in offload.text, offload.text
    relay.release()
    assert_safe(laptop.start(*OFFLOAD))


@case_for("running", "frozen")
def sigkill__leaves_no_network_process(state):
    relay, laptop, offload, helpers = held_offload(state)
    offload.process.kill()
    offload.finish(-signal.SIGKILL)
    processes.wait_until_ended(helpers)
    relay.release()
    assert_safe(laptop.start(*OFFLOAD))


@case_for("running", "frozen")
def killed_dialler__takes_its_network_processes_with_it(state):
    relay, _, offload, _ = held_offload(state)
    dialler = processes.parent(processes.network_processes(offload, relay.ports)[0])
    children = processes.descendants(dialler)
    os.kill(dialler, signal.SIGKILL)
    processes.wait_until_ended(children)
    relay.release()
    assert_safe(offload)  # with a new dialler


@case_for("with a spare keeper", "of the last keeper")
def killed_network_process__costs_a_restore_nothing(situation):
    relay = Relay()
    make_card(3 << 20)
    other = relay.before(keep()) if situation == "with a spare keeper" else folder()
    laptop = Laptop().init([relay.before(keep()), other])
    laptop.run(*OFFLOAD)
    if situation == "of the last keeper":
        shutil.rmtree(other.url)
    restore = relay.hold(laptop, "--json", *RESTORE)
    victims = processes.network_processes(restore, [min(relay.held)])
    processes.send_signal(victims, signal.SIGKILL)
    processes.wait_until_ended(victims)
    relay.release()
    keepers = restore.finish().json["keepers"]
    assert_restored()
    assert [k["lied_shards"] + k["lacks_shards"] for k in keepers] == [0, 0], keepers


def build_id():
    """The dialler's first message begins with it."""
    ours, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
    with subprocess.Popen(["sh", "-c", 'exec "$0" 3<&0', HELPERS / "safelight-dial"],
                          stdin=theirs), ours:
        theirs.close()
        return ours.recv(32)


def missing(program):
    program.unlink()
    return "is missing"


def older(program):
    content, ours = program.read_bytes(), build_id()
    assert ours in content
    program.write_bytes(content.replace(ours, b"0" * len(ours)))
    return "another version"


@case_for(*((fault, name) for fault in (missing, older)
            for name in ("safelight-dial", "safelight-net")))
def unusable_program__is_named_and_nothing_connects(fault, name):
    relay, contacted, programs = Relay(), [], copy_programs()
    keeper = relay.before(keep())
    laptop = Laptop(programs / "safelight").init([keeper, folder()])
    relay.on_connection = lambda: contacted.append(True)
    reason = fault(programs / name)
    laptop.environment = {"PATH": f"{HELPERS}:{os.environ['PATH']}"}  # this must not help
    make_card()
    before = our_children()
    offload = laptop.start(*OFFLOAD)
    assert_not_safe(offload)
    assert name in offload.text and reason in offload.text, offload.text
    tried = laptop.run("--json", "keeper", "try", keeper.url, "--access", keeper.access_file(),
                       code=RETRY)
    assert '"no-helper"' in tried.out, tried.text
    assert our_children() <= before
    assert not contacted
    assert_safe(Laptop().start(*OFFLOAD))
    assert contacted
