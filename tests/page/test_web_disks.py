#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command says of unsuitable disks, to the window and in the terminal: real NTFS and exFAT
volumes on loop devices. No browser takes part. Prints TAP.

usage: test_web_disks.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import contextlib
import glob
import os
import pathlib
import pty
import subprocess
import sys

from laptop import NTFS, PATIENCE, Laptop, Skip, run_cases


def warnings(laptop: Laptop, *words: str) -> str:
    """Standard error of a command that succeeds."""
    run = laptop.start("--home", "maker", *words)
    said = run.communicate(timeout=PATIENCE)[1]
    assert run.returncode == 0, said
    return said


def at_a_terminal(laptop: Laptop, arguments: list[str], answers: list[str]) -> str:
    """All that the terminal shows of a command that does not succeed, as one line."""
    ours, theirs = pty.openpty()
    run = subprocess.Popen([*laptop.command, *arguments], env=laptop.env, cwd=laptop.top,
                           stdin=theirs, stdout=theirs, stderr=theirs, start_new_session=True,
                           text=True)
    laptop.started.append(run)
    os.close(theirs)
    shown, left = b"", list(answers)
    with contextlib.suppress(OSError):  # the terminal is closed
        while True:
            shown += os.read(ours, 4096)
            if shown.endswith(b": "):
                assert left, shown.decode()
                os.write(ours, left.pop(0).encode() + b"\n")
    os.close(ours)
    assert run.wait(PATIENCE) != 0
    return " ".join(shown.decode().split())


def guided_init(laptop: Laptop, *answers: str) -> str:
    return at_a_terminal(laptop, ["init", "--no-passphrase"], list(answers))


def ntfs_is_warned_against(laptop: Laptop) -> None:
    """By `cards`, `init` and `keeper add`; and no other keeper is."""
    laptop.attach("WIN", *NTFS)
    disk = laptop.plug_through("ntfs-3g", "WIN")
    plain = laptop.plug("RED")
    cards = laptop.say("", "cards")
    assert [one.get("warning_kind") for one in cards["plugged"]] == ["ntfs", None]
    assert cards["unmounted"] == []
    os.mkdir(f"{disk}/more")
    said = warnings(laptop, "init", "film", "--keeper", f"win={disk}", "--keeper", f"red={plain}",
                    "--need", "1", "--locker", "camera", "--no-passphrase")
    assert "keeper 'win': the disk is formatted as NTFS" in said and "as exFAT" in said
    assert "keeper 'red'" not in said
    assert "formatted as NTFS" in warnings(laptop, "keeper", "add", f"more={disk}/more")


def run_job(laptop: Laptop, *arguments: str, exits: int = 0) -> dict:
    """As the window runs it, so that the answer has the warnings."""
    return laptop.say("maker", "--progress=json", *arguments, exits=exits)


def warning_kinds(answer: dict) -> list[str]:
    return [one.get("kind") for one in answer.get("warning_messages", [])]


def offload_at_a_terminal(laptop: Laptop, offer: str) -> str:
    """Answers the offer, and declines to pull the card. Returns all that was shown."""
    return at_a_terminal(laptop, ["--home", "maker", "offload", "/media/mina/CARD", "--to=camera",
                                  "--roll=A001"], [offer, "yes", "yes", "yes", "no"])


def ntfs_disks_get_a_guided_offload(laptop: Laptop) -> None:
    """A script is warned, a person is asked, and the card is not copied twice."""
    keepers = [f"--keeper={name}={laptop.plug_ntfs(name)}" for name in "ab"]
    assert "--unplug" in warnings(laptop, "init", "film", *keepers, "--need=1", "--locker=camera",
                                  "--no-passphrase")
    laptop.card("CARD", "A001")
    offload = ["offload", laptop.plug("CARD"), "--to=camera", "--roll=A001"]
    assert [one["needs_unplugging"] for one in laptop.say("", "cards")["plugged"]] \
        == [True, True, False]
    assert "unplugging-needed" in warning_kinds(run_job(laptop, *offload, exits=7))
    shards = sorted(glob.glob("/media/mina/a/*/f/*/*"))
    assert "pull it out" not in offload_at_a_terminal(laptop, "no")
    assert "pull it out" in offload_at_a_terminal(laptop, "yes")
    assert shards and shards == sorted(glob.glob("/media/mina/a/*/f/*/*"))


def unplugging_is_asked_for_only_where_it_helps(laptop: Laptop) -> None:
    """One NTFS disk among enough others does not need it, but an NTFS card does."""
    laptop.found("maker", "--keeper", f"win={laptop.plug_ntfs('WIN')},device=win")
    laptop.card("CARD", "A001")
    answer = run_job(laptop, "offload", laptop.plug("CARD"), "--to=camera", "--roll=A001")
    assert "unplugging-needed" not in warning_kinds(answer)
    for said in map(str, (answer, laptop.say("maker", "check", "A001"))):
        assert "'win' is on NTFS" in said and "losetup" not in said, said
    laptop.card(card := laptop.plug_ntfs("SSD"), "B001")
    answer = run_job(laptop, "offload", card, "--to=camera", "--roll=B001", exits=7)
    assert "unplugging-needed" in warning_kinds(answer) and "--unplug" in str(answer["reasons"])


def a_read_only_disk_gets_its_cause(laptop: Laptop) -> None:
    """Only a device that refuses writes can have a switch."""
    laptop.mount("--mkdir", "-t", "ntfs-3g", "-o", "ro", laptop.attach("WIN", *NTFS), "/media/WIN")
    device = laptop.attach("EXT", "mkfs.ext4", "-q", "-O", "^has_journal")
    laptop.mount("--mkdir", "-o", "ro", device, "/media/EXT")
    for one, kind in zip(laptop.say("", "cards")["plugged"], ("read-only-ntfs", "read-only-errors"),
                         strict=True):
        assert (one["warning_kind"], one["warning_message"]["kind"]) == ("read-only", kind), one
        answer = laptop.say("", "cards", "--test", one["folder"], exits=1)
        assert answer["error_message"]["kind"] == kind, answer


def repair_names_an_overwritten_entry(laptop: Laptop) -> None:
    """Also while its other copy is away; and no longer once it is replaced."""
    keepers = [f"--keeper={name}={laptop.plug(name)},device={name}" for name in "ab"]
    laptop.say("maker", "init", "film", *keepers, "--need=1", "--locker=camera", "--no-passphrase")
    laptop.copy_key()
    laptop.kit()
    before = set(laptop.top.glob("a/*/s/*/*"))
    laptop.card("CARD", "A001")
    laptop.say("", "offload", "CARD", "--to=camera", "--roll=A001", f"--kit={laptop.home}/film.kit")
    for entry in set(laptop.top.glob("a/*/s/*/*")) - before:
        entry.write_bytes(bytes(512) + entry.read_bytes()[512:])
    laptop.pull("b")
    said = laptop.start("--home=maker", "repair").communicate(timeout=PATIENCE)[1]
    assert "keeper 'a' has journal files that cannot be decrypted" in said, said
    laptop.plug("b")
    for is_damaged in (True, False):
        answer = run_job(laptop, "repair")
        assert (answer["written_bytes"] > 0) == is_damaged, answer
        assert "keeper-unknown-files" not in warning_kinds(answer)


def a_disk_that_is_not_mounted_is_listed(laptop: Laptop) -> None:
    """By its signature; and by udev's database, which is all that an ordinary user can read."""
    device = laptop.attach("WIN", *NTFS)
    [one] = laptop.say("", "cards", exits=3)["unmounted"]
    assert (one["device"], one["reason_kind"], one["bytes"]) == (device, "ntfs", 2_000_000_000)
    shown = guided_init(laptop)
    assert (f"{device} (2.0 GB) is plugged in, but not mounted: the disk is formatted as NTFS"
            in shown), shown
    assert "unplugged during a write or left hibernated" in shown
    laptop.mount("-t", "tmpfs", "none", "/run")
    os.makedirs("/run/udev/data")
    number = os.stat(device).st_rdev
    entry = pathlib.Path(f"/run/udev/data/b{os.major(number)}:{os.minor(number)}")
    entry.write_text("E:ID_FS_LABEL=BACKUP\nE:ID_FS_TYPE=crypto_LUKS\n")
    [one] = laptop.say("", "cards", exits=3)["unmounted"]
    assert (one["label"], one["reason_kind"]) == ("BACKUP", "encrypted")
    for hidden in ("E:ID_FS_TYPE=swap\n", "E:ID_FS_TYPE=vfat\nE:ID_PART_ENTRY_TYPE=0xef\n"):
        entry.write_text(hidden)
        assert laptop.say("", "cards", exits=3)["unmounted"] == []


def guided_init_refuses_a_disk_that_stores_nothing(laptop: Laptop) -> None:
    """And the write test leaves nothing behind, whether it passes or fails."""
    laptop.attach("FUSED", "mkfs.exfat")
    disks = [laptop.plug("KEY"), laptop.plug("RED"),
             laptop.plug_through("mount.exfat-fuse", "FUSED")]
    if laptop.start("cards", "--test", disks[2]).wait() == 0:
        raise Skip("this version of exfat-fuse stores footage")
    laptop.say("", "cards", "--test", disks[1])
    shown = guided_init(laptop, "0", "1", "2 3", "red", "fused", "", "", "", "yes")
    assert "warning: the disk is mounted by exfat-fuse" in shown
    assert f"while testing whether '{disks[2]}' can store footage" in shown, shown
    assert not any(map(os.listdir, disks))


def built_in_disks_are_reported_and_never_suggested(laptop: Laptop) -> None:
    """Nor for the key's copy, which is asked for after the production exists."""
    disks = {"DATA": "ata1/sda", "HDD": "ata2/sdb", "EMMC": "mmc0/mmcblk0",
             "KEY": "usb1/sdc", "RED": "usb2/sdd", "BLUE": "usb3/sde"}
    for name, disk in disks.items():
        laptop.plug_on_bus(name, disk)
    laptop.card("/media/mina/DATA", "A001")  # Old clips do not make the system's disk a card.
    assert [(one["built_in"], one["system_disk"]) for one in laptop.say("", "cards")["plugged"]] \
        == [(True, True), (True, False), (True, False), *[(False, False)] * 3]
    shown = guided_init(laptop, *[""] * 7, "yes", "\x04")
    assert "hold the key [4]" in shown and "store the film [5 6]" in shown, shown
    assert "DATA' is on this computer's own disk" in shown and "search again) [0]" in shown, shown


if __name__ == "__main__":
    sys.exit(run_cases("disks", [ntfs_is_warned_against, a_disk_that_is_not_mounted_is_listed,
                                 ntfs_disks_get_a_guided_offload, a_read_only_disk_gets_its_cause,
                                 unplugging_is_asked_for_only_where_it_helps,
                                 repair_names_an_overwritten_entry,
                                 built_in_disks_are_reported_and_never_suggested,
                                 guided_init_refuses_a_disk_that_stores_nothing]))
