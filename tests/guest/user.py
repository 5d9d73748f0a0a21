# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that the stories share: the user shoots, answers questions, backs up and restores."""
import re

from disks import KIB, MIB, Disk

CLIP_HEADER = "footage of the protest"
LEAVE_THE_CARD = {r"press Enter to leave it unchanged[^:]*:": ""}
CHECKSUMS = "find DCIM -type f | sort | xargs sha256sum"


class Card(Disk):
    """A card that a Canon camera has recorded on. It is plugged in."""

    def __init__(self, laptop, roll, clips=2, clip_bytes=300 * KIB):
        # Small clusters leave fewer directory entries for --clear to overwrite.
        super().__init__("EOS_DIGITAL", ["mkfs.exfat", "--cluster-size=4K"], 48 * MIB)
        self.roll = roll
        laptop.plug(self)
        self.checksums = laptop.desktop.run(
            f"set -e; cd {self.folder}; mkdir -p DCIM/100CANON; for n in $(seq {clips}); do "
            f"(echo {CLIP_HEADER}; head -c {clip_bytes} /dev/urandom) "
            f">DCIM/100CANON/MVI_{roll[1:]}$n.MP4; done; sync; {CHECKSUMS}")
        assert len(self.checksums.splitlines()) == clips, self.checksums


def set_up(laptop, **keepers):
    """The guide's `init` with options. A copy of the key folder goes abroad, for restoring."""
    laptop.plug(*keepers.values())
    options = " ".join(f"--keeper {name}={disk.folder}" for name, disk in keepers.items())
    laptop.terminal.run(f"safelight --home key init night {options} --need 1 --locker camera "
                        "--no-passphrase </dev/null")
    laptop.terminal.run("safelight --home key home abroad --out abroad --new-no-passphrase")
    laptop.desktop.run("sync")


def offload_command(card):
    return f"safelight --home key offload {card.folder} --to camera --roll {card.roll}"


def offload(laptop, card):
    return laptop.terminal.attempt(offload_command(card), LEAVE_THE_CARD)


def assert_safe(result, card):
    assert result.last_line.startswith(f"safe to format: {card.roll}"), result.last_line
    assert result.status == 0, result.status


def assert_not_safe(result):
    assert result.last_line.startswith("do not format"), result.last_line
    assert result.status != 0


def assert_restored(laptop, card):
    found = laptop.desktop.run(f"(cd restored && {CHECKSUMS}) && rm -r restored")
    assert found == card.checksums, f"recorded:\n{card.checksums}restored:\n{found}"


def assert_each_disk_restores(laptop, disks, cards):
    """Each disk is alone, with a key folder that has seen no offload and no other disk."""
    for disk in disks:
        laptop.connect_only(disk)
        laptop.desktop.run("rm -rf editor && cp -a abroad editor")
        for card in cards:
            laptop.terminal.run(f"safelight --home editor restore camera/{card.roll} restored")
            assert_restored(laptop, card)


def setup_answers(papers):
    """For `safelight init`: the user takes each proposal. The passphrases of the key and of the kit
    are appended to `papers`."""
    def type_passphrase(question):
        papers.extend(re.findall(r"can guess: ((?:[a-z]+ ){5}[a-z]+)", question.string))
        return papers[-1]

    return {r"Type yes to create the production:": "yes",
            r"Store a recovery record.*typing is hidden\):": "no",
            r"\[[^]]*\]:": "",
            r"passphrase[^:.]*:": type_passphrase}


def unplugging_answers(laptop, card, disks):
    """For a guided offload: the user really does each step. Keepers are named by disk labels."""
    def named_disk(question):
        name = re.findall(r"keepers: (\w+)", question.string)[-1]
        return next(disk for disk in disks if disk.label == name)

    def confirm(action, choose):
        def answer(question):
            assert "did not see that happen" not in question.string
            action(choose(question))
            return "yes"
        return answer

    return {r"or no to only copy the card:": "yes",
            r"Is this folder the whole card[^:]*:": "yes",
            r"Did exactly one drive appear[^:]*:": "yes",
            r"Type yes to start:": "yes",
            r"Eject the card[^:]*:": confirm(laptop.eject, lambda _: card),
            r"Eject the disk of one[^:]*:": confirm(laptop.eject, named_disk),
            r"Plug the disk of these keepers in[^:]*:": confirm(laptop.plug, named_disk),
            r"Put that card in[^:]*:": confirm(laptop.plug, lambda _: card),
            r"Eject the disks of these keepers once more[^:]*:": "no"}
