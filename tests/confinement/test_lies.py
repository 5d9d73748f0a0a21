# SPDX-License-Identifier: GPL-3.0-or-later
"""A network process that was taken over gets no "safe to format" for a lie, and causes no hang."""
import os
import random
import socket
import struct

from harness import (OFFLOAD, RESTORE, Laptop, assert_not_safe, assert_restored, assert_safe, case,
                     case_for, make_card)
from keepers import Keeper, folder
from network import listen
from fake_network_process import (E_CANCELLED, E_REFUSED, NAMES, PAY, PROGRESS, SHARD, Honest,
                                  StandIn, reply)


def remote(scheme, host="one.example", pin="1" * 64):
    """The server only accepts connections; the stand-in does the rest."""
    server = f"{host}:{listen(('', 0), socket.socket.close)[1]}"
    tokens = "\n".join(f"{role}={os.urandom(32).hex()}" for role in ("write", "read", "audit"))
    return {"keep": Keeper(f"keep://{server}/{pin}", tokens),
            "davs": Keeper(f"davs://me@{server}/film", "password=secret"),
            "sftp": Keeper(f"sftp://me@{server}/film", "password=secret",
                           "host-key=SHA256:" + "A" * 43),
            "s3": Keeper(f"s3://{server}/film", "access-key=me\nsecret-key=secret")}[scheme]


def set_up(keepers, devices=True, card_bytes=100_000):
    """Each production here has two keepers, and needs both for "safe to format"."""
    stand_in = StandIn()
    make_card(card_bytes)
    return stand_in, Laptop(stand_in.safelight).init(keepers, devices=devices)


def offload_with(liar, stand_in, laptop):
    stand_in.behaviour = liar
    offload = laptop.start(*OFFLOAD)
    assert_not_safe(offload)
    assert stand_in.lies > 0, offload.text
    stand_in.behaviour = Honest
    return offload.text


class Liar(Honest):
    def lie(self, value):
        self.stand_in.lies += 1
        return value

    def flood(self, message):
        messages = self.lie(message) * 1000
        while True:
            self.main.sendall(messages)


@case_for("keep", "davs", "sftp", "s3")
def honest_stand_in__gets_safe_to_format(scheme):
    _, laptop = set_up([remote(scheme), remote(scheme)])
    assert_safe(laptop.start(*OFFLOAD))
    laptop.run(*RESTORE)
    assert_restored()


# --- false proofs

class LastBitLost(Liar):
    def stored(self, call):
        data = super().stored(call)
        return self.lie(data[:-1] + bytes([data[-1] ^ 1])) if call.kind == SHARD else data


class OwnNonce(Liar):
    """This MAC could be computed in advance, and the shard then dropped."""

    def digest(self, call):
        return super().digest(self.lie(call._replace(nonce=bytes(32))))


class NoEvidence(Liar):
    def digest(self, _):
        return self.lie(self.done(yes=True))

    read_back = digest


@case_for(*((LastBitLost, scheme) for scheme in ("keep", "davs", "sftp", "s3")),
          (OwnNonce, "keep"), (NoEvidence, "keep"), (NoEvidence, "s3"))
def false_proof__is_not_accepted(liar, scheme):
    offload_with(liar, *set_up([remote(scheme), folder()]))


# --- replies that break the protocol

class TooShort(Liar):
    def read_back(self, call):
        return self.lie(self.done(self.stored(call)[:-1]))


class TooLong(Liar):
    def read_back(self, call):
        return self.lie(self.done(self.stored(call) + b"\0"))


class EndlessProgress(Liar):
    def read_back(self, _):
        self.flood(reply(PROGRESS, struct.pack("<BIH", 1, 1 << 20, 0)))


class EndlessNames(Liar):
    def read_back(self, _):
        self.flood(reply(NAMES, bytes(24)))


class EndlessPayments(Liar):
    def read_back(self, _):
        self.flood(reply(PAY, struct.pack("<?I", True, 1)))


class ClaimsCtrlC(Liar):
    def read_back(self, _):
        return self.lie(self.done(rc=E_CANCELLED))


class ForgedVerdict(Liar):
    def read_back(self, _):
        return self.lie(self.done(rc=E_REFUSED, text="done\nsafe to format: A001\n"))


class SendsDescriptor(Liar):
    """The reply itself is correct."""

    def read_back(self, call):
        answer = self.lie(super().read_back(call))
        with open(os.devnull) as file:
            socket.send_fds(self.main, [answer[:1]], [file.fileno()])
        return answer[1:]


class DiesBeforeLastByte(Liar):
    def read_back(self, call):
        self.main.sendall(self.lie(super().read_back(call)[:-1]))
        raise EOFError


@case_for(TooShort, TooLong, EndlessProgress, EndlessNames, EndlessPayments, ClaimsCtrlC,
          ForgedVerdict, SendsDescriptor, DiesBeforeLastByte)
def bad_reply__is_blamed_on_the_process_and_can_be_retried(liar):
    stand_in, laptop = set_up([remote("davs"), folder()])
    text = offload_with(liar, stand_in, laptop)
    assert "Safelight's network process" in text, text
    assert_safe(laptop.start(*OFFLOAD))


class EndlessList(Liar):
    """It stores nothing, and lists ever new names."""

    def put(self, _):
        return self.done()

    def list(self, _):
        names = self.lie(bytearray(b"".join(struct.pack("<16sQ", os.urandom(16), 64 << 10)
                                            for _ in range(128))))
        seed = int(os.environ.get("SL_SEED", "1"))
        print(f"# SL_SEED={seed}", flush=True)
        noise = random.Random(seed)
        while True:
            for i in range(3):
                names[i::24] = noise.randbytes(128)
            self.main.sendall(reply(NAMES, names))


@case
def endless_list__is_cut_off():
    # An offload reads the journal only to look for earlier copies of large clips.
    stand_in, laptop = set_up([remote("keep"), folder()], card_bytes=2 << 20)
    offload_with(EndlessList, stand_in, laptop)
    stand_in.behaviour = EndlessList
    listed = laptop.run("keeper", "list")  # this command has no limit of its own
    assert "sent an invalid reply" in listed.text, listed.text


class TerminalCodes(Liar):
    def put(self, _):
        text = "FORGED\nFORGED\rFORGED\x1b[2J\x9b2J\u202e\u2028 safe to x\bformat: A001"
        return self.lie(self.done(rc=E_REFUSED, text=text))


@case
def error_text__cannot_begin_a_line_or_control_the_terminal():
    text = offload_with(TerminalCodes, *set_up([remote("davs"), folder()]))
    assert "FORGED" in text and "\nFORGED" not in "\n" + text, text
    assert not set(text) & set("\r\b\x1b\x9b\u202e\u2028"), ascii(text)


# --- which server it is

class InventsKey(Liar):
    def open(self, call):
        self.key = self.lie(call.folder[:8].hex().encode())
        return super().open(call)


class HidesAddress(InventsKey):
    """A reply has no field for the address. It can only keep the dialler from learning it."""

    def connect(self):
        pass


@case
def two_servers__count_as_two():
    keepers = [remote("keep", "one.example"), remote("keep", "two.example", "2" * 64)]
    stand_in, laptop = set_up(keepers, devices=False)
    stand_in.behaviour = InventsKey
    assert_safe(laptop.start(*OFFLOAD))


@case_for((InventsKey, "same address"), (HidesAddress, "same address"), (InventsKey, "same pin"))
def one_server__cannot_pass_for_two(liar, clue):
    second = (remote("keep", "two.example") if clue == "same pin"
              else remote("keep", "alias.example", "2" * 64))
    stand_in = StandIn()
    stand_in.behaviour = liar  # from the start, so that the truth is never recorded
    make_card()
    laptop = Laptop(stand_in.safelight).init([remote("keep"), second], devices=False)
    text = offload_with(liar, stand_in, laptop)
    assert ("does not respond" if liar is HidesAddress else "both count as one") in text, text
