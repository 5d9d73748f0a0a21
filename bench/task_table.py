# SPDX-License-Identifier: GPL-3.0-or-later
"""Every task of the guide, as commands. tasks.py runs them in this order, in two stories.

A command is written "WHO: ARGUMENTS", or "WHO 6: ARGUMENTS" if it must exit with 6 instead of 0.
WHO names a key folder. `@x` is the disk or stick x, and `{id}` is the latest request, motion or
testimony that a command has created. "+x" plugs in the disk x, and "-x" unplugs it."""
from typing import NamedTuple


class Task(NamedTuple):
    """One row of the table."""
    name: str
    commands: list[str]
    prepare: list[str] = []  # not timed
    is_needed: bool = False  # by later tasks, so it also runs when it is not selected
    reads_all_footage: bool = False  # Simulated cards have none.
    is_in_app: bool = True


NO_PASSPHRASE, NEW_KEY = "--no-passphrase", "--new-no-passphrase"
KIT = "--kit=@kit/cards.kit"
MAKE_LETTER = "letter make @desk/appeal.txt --at=50 --out=@desk/appeal"
TRUSTEES, NEXT_TRUSTEES = ("ana", "bo", "cy"), ("di", "eli", "fay")


def init(name: str, disks: str, options: str = "") -> str:
    """Any one of the disks is enough."""
    return (f"init {name} --need=1 {NO_PASSPHRASE} {options} " +
            " ".join(f"--keeper={disk}=@{disk},device={disk}" for disk in disks))


def contact(who: str, role: str = "person") -> str:
    """Makes a key folder and its contact file."""
    return f"{who}: {role} new --name={who} --out=@desk/{who}.card {NO_PASSPHRASE}"


def join(who: str, administrator: str, options: str = "") -> list[str]:
    """From the contact file to the accepted invitation."""
    return [contact(who), f"{administrator}: invite @desk/{who}.card {options}",
            f"{who}: person accept @desk/{who}.invite --yes"]


def with_trustees(locker_options: str, disks: str) -> list[str]:
    """Creates a production in which two of three trustees are enough."""
    trustees = " ".join(f"--trustee=@desk/{who}.card" for who in TRUSTEES)
    return [*(contact(who, "trustee") for who in TRUSTEES),
            "admin: " + init("film", disks, f"{locker_options} --quorum=2 {trustees}"),
            *(f"{who}: trustee accept @desk/{who}.invite --yes" for who in TRUSTEES)]


def approvals(options: str = "") -> list[str]:
    """By a quorum."""
    return [f"{who}: approve {{id}} --yes {options}" for who in TRUSTEES[:2]]


def offload(who: str, roll: str, kit: str = KIT) -> str:
    """Of the small card."""
    return f"{who}: --json offload @card {kit} --to=camera --roll={roll}"


# These tasks need no footage, so they are the same for a film of any size.
SET_UP = [
    Task("set up a film, a spare key and a kit",
         ["stick: " + init("film", "abc", "--locker=camera"),
          f"stick: home abroad --out=@spare/safelight {NEW_KEY}",
          f"stick: kit camera --out=@kit/cards.kit {NEW_KEY}"], ["+a", "+b", "+c"]),
    Task("set up a film with three trustees", with_trustees("--locker=camera", "def"),
         ["-a", "-b", "-c", "+d", "+e", "+f"], is_needed=True),
    Task("have a joint letter signed, and count its names",
         [f"admin 6: {MAKE_LETTER}", *approvals(), f"admin: {MAKE_LETTER}",
          "admin 6: letter names @desk/appeal"], is_in_app=False),
    Task("send a file, and open it",
         ["ed: encrypt --pieces=@desk/0412 --to=@desk/ed.card @out/film",
          "ed: decrypt --extract=@out/0412 @desk/0412"], [contact("ed")]),
]

# The story begins with the film of app_clicks.store_film(), whose administrator is "stick".
ALONE = [
    Task("first `status` of a key folder", ["stick: status"], is_needed=True),
    Task("`status`", ["stick: status"]),
    Task("make a kit", [f"stick: kit camera --out=@spare/second.kit {NEW_KEY}"]),
    Task("make a spare key", [f"stick: home abroad --out=@spare/key {NEW_KEY}"]),
    Task("store a recovery record", ["stick: person words --way-back"], is_needed=True),
    Task("back up a card with a kit", [offload("kit", "A001")], ["-c"], is_needed=True),
    Task("`status` with a kit", [f"kit: status {KIT}"]),
    Task("update a disk with a kit", [f"kit: send {KIT}"], ["+c"], is_needed=True),
    Task("back up a card as a member", [offload("stick", "A002", "")], is_needed=True),
    Task("update a disk as a member, until it copies", ["stick: keeper fill c --quick --dry-run"]),
    Task("invite a person, who accepts", join("ed", "stick"), is_needed=True),
    Task("grant a locker", ["stick: locker grant camera @desk/ed.card"], is_needed=True),
    Task("list people and keepers", ["stick: person list", "stick: keeper list"]),
    Task("parcels of one roll, with a kit",
         [f"kit: send --parcels=@desk/parcels --budget=20M {{roll}} {KIT}"], is_needed=True),
    Task("parcels of one roll, as a member",
         ["stick: send --parcels=@desk/more --budget=6M {roll}"]),
    Task("receive the parcels",
         ["abroad 0,6: receive @desk/parcels @out/received --out=@desk/message.txt"],
         join("abroad", "stick", "--grant=camera") + ["-a", "-b", "-c"], is_needed=True),
    Task("enter the receiver's message, with a kit",
         [f"kit: send --arrived @desk/message.txt {KIT}"], ["+a", "+b", "+c"]),
    Task("enter the message as a member", ["stick: send --arrived @desk/message.txt"]),
    Task("read the disks that were carried abroad", ["abroad: receive --report"],
         reads_all_footage=True),
    Task("list the rolls", ["stick: ls camera"]),
    Task("list all clips", ["stick: ls -r"]),
    Task("find a clip by name", ["stick: ls *lip.mov"]),
    Task("restore a roll", ["stick: restore camera/A001 @out/roll"]),
    Task("restore the proxy clips", ["stick: restore camera --proxies @out/proxies"]),
    Task("restore a cut's originals", ["stick: restore camera --used-in=@desk/cut.edl @out/cut"]),
    Task("hand over a clip",
         ["stick: hand-over camera/A001/clip.mov --to=@desk/ed.card --out=@out/clip.age"]),
    Task("a roll's report", ["stick: report camera/A001 --out=@out"]),
    Task("the report of all rolls", ["stick: report camera --out=@out"], reads_all_footage=True),
    Task("check a roll", ["stick: check camera/A001"], is_in_app=False),
    Task("repair, until it reads footage", ["stick 0,7: repair --budget=0"]),
    Task("repair", ["stick: repair"], reads_all_footage=True),
    Task("restore everything", ["stick: restore --all @out/all"], reads_all_footage=True),
    Task("sign a letter in your own name, and verify it",
         ["stick: signers --mine --out=@desk/mine", "stick: sign @desk/mine.txt --mine",
          "ed: release check @desk/mine.txt --voice=@desk/mine/VOICE.txt"]),
    Task("an archive joins, and reads the health", join("archive", "stick") + ["archive: status"]),
    Task("revoke a kit", ["stick: kit revoke cards"]),
    Task("revoke a person", ["stick: seized ed"]),
    Task("list the open questions", ["stick: confirm --dry-run"]),
    Task("after a raid: from the phrase to what survives",
         ["new: person restore --keeper=@c --words-fd=0 --no-passphrase", "new: status"],
         ["stick: --json person words", "-a", "-b"]),
    # The app exits with 7, because it cannot read past the system's cache.
    Task("replace a keeper", ["stick 0,7: keeper add --replaces=a d=@d,device=d"], ["+b", "+d"],
         reads_all_footage=True),
    Task("add a new set of disks",
         ["stick: keeper add --new-set e=@e,device=e f=@f,device=f --in-advance "
          f"--out=@desk/set2.kit {NEW_KEY}"], ["+e", "+f"]),
    Task("begin to give the key to trustees", ["stick: entrust start"]),
]

TEAM_SET_UP = ["+a", "+b", "+c", *with_trustees("--locker=camera --locker=notes", "abc"),
               f"admin: kit camera notes --out=@kit/cards.kit {NEW_KEY}", *join("reza", "admin")]
# Everybody has already read the journal.
TEAM_CATCHES_UP = [offload("kit", "A001"),
                   *(f"{who}: ls" for who in ("admin", "reza", *TRUSTEES))]
TEAM = [
    Task("ask to unlock a locker", ["reza: unlock notes --reason=review"], is_needed=True),
    Task("a trustee lists the requests", ["ana: requests"]),
    Task("two trustees approve", approvals(), is_needed=True),
    Task("collect the answers", ["reza: unlock notes"], is_needed=True),
    Task("make a journal file for mail, and open it",
         ["admin: mail make --out=@desk/journal.age", "cy: mail open @desk/journal.age --yes"]),
    Task("check in", ["admin: check-in"]),
    Task("submit testimony with a kit", [f"kit: testimony add @desk/account.txt {KIT}"],
         is_needed=True),
    Task("list and review testimony",
         ["reza: testimony list", "reza: testimony sort {id} --date=2024-03-14 --act=raid "
          "--who=W1 --summary=@desk/summary.txt --heard=self --may=fund"], is_needed=True),
    Task("export testimony", ["reza: testimony export --for=fund --out=@out/fund"], is_needed=True),
    Task("verify the export, which lacks timestamps", ["reza 4: testimony verify @out/fund"],
         is_in_app=False),
    Task("make a statement in advance", ["admin: testimony add @desk/account.txt --for=trustees"]),
    Task("make the signers file", ["admin: signers --out=@desk/voice"], is_needed=True),
    Task("two trustees sign a letter",
         ["admin: sign @desk/letter.txt", *approvals(), "admin: sign @desk/letter.txt"]),
    Task("publish a film",
         ["admin 6: release make @out/film --film=Dawn --cut=final",
          *approvals("--watched=@out/film"),
          "admin: release make @out/film --film=Dawn --cut=final"]),
    Task("propose other trustees, as a dry run",
         ["admin: motion trustees --quorum=2 --dry-run " +
          " ".join(f"@desk/{who}.card" for who in NEXT_TRUSTEES)],
         [contact(who, "trustee") for who in NEXT_TRUSTEES]),
    Task("replace the administrator",
         ["reza 6: motion maker @desk/reza.card", *approvals(),
          "reza: motion settle --reply=none"]),
]
