# SPDX-License-Identifier: GPL-3.0-or-later
"""The stories that the guest plays. Each ends by restoring the clips and comparing them."""
import re

from disks import EXFAT, GIB, MIB, NTFS, Counterfeit, Disk
from user import (CLIP_HEADER, LEAVE_THE_CARD, Card,
                  assert_each_disk_restores, assert_not_safe, assert_restored, assert_safe,
                  offload, offload_command, set_up, setup_answers, unplugging_answers)

STORIES = []


def story(function):
    STORIES.append(function)
    return function


def follow_readme(laptop, mkfs):
    """The guide's commands for the set, with three disks and two sticks. Returns the verdict."""
    disks = [Disk(label, mkfs) for label in ("RED", "BLUE", "GREEN")]
    sticks = [Disk(label, size=2 * GIB) for label in ("STICK", "SPARE")]
    laptop.plug(*disks, *sticks)
    papers = []
    laptop.terminal.run("safelight init", setup_answers(papers))
    key_passphrase, kit_passphrase = papers
    laptop.eject(*sticks)

    card = Card(laptop, "A001")
    result = laptop.terminal.attempt("safelight offload", {
        r"name of the roll[^:]*:": card.roll, r"passphrase[^:]*:": kit_passphrase,
        **LEAVE_THE_CARD, **unplugging_answers(laptop, card, disks)})
    assert_safe(result, card)

    for disk, stick in zip(disks, sticks):
        laptop.connect_only(disk, stick)
        laptop.terminal.run("safelight restore camera/A001 restored", {
            r"passphrase[^:]*:": key_passphrase})
        assert_restored(laptop, card)
    return result.last_line


@story
def readme_on_exfat__is_safe_without_a_condition(laptop):
    assert follow_readme(laptop, EXFAT) == "safe to format: A001"


@story
def readme_on_ntfs__is_safe_after_unplugging(laptop):
    assert "if you pulled 3 disks" in follow_readme(laptop, NTFS)


@story
def routine__leaves_both_days_on_the_disk_that_is_away(laptop):
    """docs/guide/04-each-day.md. The disks have one label, so their mount points keep changing."""
    disks = {name: Disk("Elements") for name in ("red", "blue", "green")}
    set_up(laptop, **disks)
    laptop.terminal.run("safelight --home key kit camera --out set.kit --new-no-passphrase")
    away, cards = "green", []
    for roll in ("A001", "A002"):
        laptop.connect_only(*(disks[name] for name in sorted(disks) if name != away))
        if cards:
            assert "'green' is up to date" in laptop.terminal.run("safelight send --kit set.kit")
        cards.append(Card(laptop, roll))
        result = laptop.terminal.attempt("safelight offload --kit set.kit",
                                         {r"name of the roll[^:]*:": roll, **LEAVE_THE_CARD})
        assert_safe(result, cards[-1])
        swap = re.search(rf"take '(\w+)' away.* bring '{away}'", result.text)
        assert swap, "the verdict does not say which disks to swap"
        away = swap[1]
    assert_each_disk_restores(laptop, [disks[name] for name in sorted({away, "green"})], cards)


def repeat_interrupted_offload(laptop, card, disks):
    assert_safe(offload(laptop, card), card)
    laptop.eject(*disks)
    for disk in disks:
        check = disk.fsck()
        assert check.returncode == 0 and "ERROR" not in check.stdout, check.stdout
    assert_each_disk_restores(laptop, disks, [card])


@story
def pulled_disk__is_sound_after_the_same_offload(laptop):
    red, blue = Disk("RED"), Disk("BLUE")
    set_up(laptop, red=red, blue=blue)
    card = Card(laptop, "A001")
    laptop.freeze_during(offload_command(card), red)
    laptop.pull(red)
    result = laptop.terminal.finish(LEAVE_THE_CARD)
    assert_not_safe(result)
    # Which of them appears depends on how soon the system removes the mount point.
    assert re.search(r"the disk was unplugged|is the disk (still )?plugged in", result.text)
    laptop.plug(red)
    repeat_interrupted_offload(laptop, card, [red, blue])


@story
def power_cut__leaves_sound_disks_after_the_same_offload(laptop):
    red, blue = Disk("RED"), Disk("BLUE")
    set_up(laptop, red=red, blue=blue)
    card = Card(laptop, "A001")
    laptop.freeze_during(offload_command(card), red)
    laptop.cut_power()
    laptop.boot()
    laptop.plug(red, blue, card)
    repeat_interrupted_offload(laptop, card, [red, blue])


@story
def clear__overwrites_each_of_two_cards_with_one_label(laptop):
    """With the first card gone, remounting the second moves it to the first one's mount point."""
    red, blue = Disk("RED"), Disk("BLUE")
    set_up(laptop, red=red, blue=blue)
    cards = [Card(laptop, "A001"), Card(laptop, "A002")]
    assert cards[1].folder == cards[0].folder + "1"
    traces = [CLIP_HEADER.encode(), "MVI_".encode("utf-16-le")]
    for card in cards:
        assert all(map(card.holds, traces))
        result = laptop.terminal.attempt(f"{offload_command(card)} --clear",
                                         {r"overwrite the card\? \(type yes\)": "yes"})
        assert_safe(result, card)
        laptop.eject(card)
        assert not any(map(card.holds, traces)), "the card still has footage or a clip's name"
    assert_each_disk_restores(laptop, [red], cards)


def assert_counterfeit_is_named(result):
    assert_not_safe(result)
    assert "disk 'cheap' is counterfeit" in result.text


@story
def counterfeits__do_not_make_a_card_safe(laptop):
    """The roll is larger than their memory, so its end overwrites its middle."""
    red, blue = Disk("RED"), Disk("BLUE")
    set_up(laptop, cheap=Counterfeit("SSD"), cheaper=Counterfeit("SSD"), red=red, blue=blue)
    laptop.eject(red, blue)
    card = Card(laptop, "A001", clips=3, clip_bytes=10 * MIB)
    assert_counterfeit_is_named(offload(laptop, card))
    laptop.connect_only(red, blue, card)
    assert_safe(offload(laptop, card), card)
    assert_each_disk_restores(laptop, [red], [card])


@story
def counterfeit__is_noticed_when_it_overwrites_an_earlier_roll(laptop):
    """Each roll fits into its memory, but both together do not."""
    red, blue = Disk("RED"), Disk("BLUE")
    set_up(laptop, cheap=Counterfeit("SSD"), red=red, blue=blue)
    first = Card(laptop, "A001", clip_bytes=9 * MIB)
    laptop.eject(blue)
    assert_safe(offload(laptop, first), first)
    second = Card(laptop, "A002", clip_bytes=5 * MIB)
    assert_counterfeit_is_named(offload(laptop, second))
    laptop.plug(blue)
    assert_safe(offload(laptop, second), second)
    assert_each_disk_restores(laptop, [red], [first, second])
