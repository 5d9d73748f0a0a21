#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`receive` stores only what verifies, and asks for exactly the missing parcels. Prints TAP.

usage: receive_parcels.py SAFELIGHT
"""
import functools
import hashlib
import json
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
import traceback
import zipfile
from pathlib import Path

PROGRAM = os.path.abspath(sys.argv[1])
FROM, TO = Path("from"), Path("to")
MIB = 1 << 20


def run(home, *arguments):
    return subprocess.run([PROGRAM, "--home", home, *arguments], capture_output=True,
                          encoding="utf-8", env={**os.environ, "LC_ALL": "C.UTF-8", "LANGUAGE": ""},
                          stdin=subprocess.DEVNULL, check=False)


def must(home, *arguments, codes=(0,)):
    done = run(home, *arguments)
    assert done.returncode in codes, (arguments, done.returncode, done.stdout, done.stderr)
    return done


class Film:
    """A production whose key folder abroad was copied before any kit was made."""

    def __init__(self, need=1, spare=1, options=()):
        self.top = Path(tempfile.mkdtemp(dir=".")).resolve()
        self.admin, self.need = self.top / "admin", need
        keepers = [f"--keeper={self.disk(f'k{n}')}" for n in range(need + spare)]
        must(self.admin, "init", "film", "--no-passphrase", f"--need={need}", "--locker=camera",
             *keepers, *options)
        must(self.admin, "home", "abroad", "--out", self.top / "abroad", "--new-no-passphrase")

    def disk(self, name):
        (self.top / "disks" / name).mkdir(parents=True)
        return f"{name}={self.top}/disks/{name},device={name}"

    def sender(self, name, command):
        kit = self.top / f"{name}.kit"
        if name == "admin":
            return self.admin, command
        if not kit.exists():
            must(self.admin, "kit", "camera", "--out", kit, "--new-no-passphrase")
        return self.top / name, command, "--kit", kit

    def shoot(self, roll, clips, *options, who="a", card=None):
        """Each clip nearly fills one pack."""
        folder = self.top / (card or roll)
        folder.mkdir(exist_ok=True)
        for n in range(clips):
            (folder / f"{roll}{n}.bin").write_bytes(os.urandom(self.need * 3900000))
        must(*self.sender(who, "offload"), folder, "--to=camera", "--roll", roll, *options,
             codes=(0, 7))

    def send(self, *options, who="a"):
        """Returns the new parcels by number. Each has the entries, or one pack."""
        out = Path(tempfile.mkdtemp(dir=self.top))
        size = [] if "--again" in options else [f"--parcel-size={4 * self.need}MiB"]
        must(*self.sender(who, "send"), "--parcels", out, *size, *options)
        return {int(path.stem[9:]): path for path in sorted(out.glob("*.bin"))}

    def raid(self):
        shutil.rmtree(self.top / "disks", ignore_errors=True)
        for folder in (FROM, TO, "editor"):
            shutil.rmtree(folder, ignore_errors=True)
        FROM.mkdir()
        shutil.copytree(self.top / "abroad", "editor")

    def restored(self, roll, *options, card=None, locker="camera"):
        shutil.rmtree("back", ignore_errors=True)
        done = run("editor", "restore", f"{locker}/{roll}", "back", *options)
        clips = list(Path("back").glob("*.bin"))
        folder = self.top / (card or roll)
        for clip in clips:
            assert clip.read_bytes() == (folder / clip.name).read_bytes()
        assert (done.returncode == 0) == (len(clips) == len(os.listdir(folder))), done.stderr
        return len(clips)


@functools.cache
def sent_film(need):
    film = Film(need)
    film.shoot("A", 3)
    parcels = film.send()
    assert list(parcels) == [1, 2, 3, 4, 5]
    return film, parcels


def after_raid(need=1):
    film, parcels = sent_film(need)
    film.raid()
    return film, parcels


def deliver(parcels, *numbers):
    """Replaces the content of FROM."""
    shutil.rmtree(FROM)
    FROM.mkdir()
    return {n: Path(shutil.copy(parcels[n], FROM)) for n in numbers or parcels}


def receive(code, again, arrived, *options, home="editor", **counts):
    done = must(home, "receive", FROM, TO, "--json", *options, codes=(code,))
    answer = json.loads(done.stdout)
    asked = " ".join(sorted(series["again"] for series in answer["series"] if series["again"]))
    assert (asked, len(answer["arrived"])) == (again, arrived), (answer, done.stderr)
    assert {key: answer[key] for key in counts} == counts, answer
    return answer


def flip(path, offset):
    content = bytearray(path.read_bytes())
    content[offset] ^= 1
    path.write_bytes(content)


def members(parcel):
    with tarfile.open(parcel) as archive:
        return archive.getmembers()


def digest(parcel, member):
    return hashlib.sha256(parcel.read_bytes()[member.offset_data:][:member.size]).hexdigest()


def relabel(parcel, old, new):
    """Edits the label, and corrects its checksum."""
    content = parcel.read_bytes()
    text = content[512:content.index(b"# check ")]
    assert old.encode() in text
    text = text.replace(old.encode(), new.encode())
    text += b"# check " + hashlib.sha256(text).hexdigest().encode()
    parcel.write_bytes(content[:512] + text + content[512 + len(text):])


def rot_before_packing(parcel):
    member = members(parcel)[1]
    before = digest(parcel, member)
    flip(parcel, member.offset_data + 60000)
    relabel(parcel, before, digest(parcel, member))


def each_clip_restores_as_its_parcel_comes(need=2):
    film, parcels = after_raid(need)
    for number, again, clips in ((2, "3-5", 0), (3, "4,5", 1), (4, "5", 2), (5, "", 3)):
        deliver(parcels, number)
        answer = receive(6 if again else 0, again, 0 if again else 1)
        assert film.restored("A") == clips
    done = must("editor", "receive", FROM, TO)
    assert f"\narrived: {answer['arrived'][0]}, code " in done.stdout
    assert done.stdout.split("[AB:")[0].endswith(answer["message_all"].split("[AB:")[0])
    assert "format" not in done.stdout + done.stderr


def names_repeats_and_other_files_do_no_harm():
    _, parcels = after_raid()
    files = deliver(parcels)
    (FROM / "sub").mkdir()
    shutil.copy(files[4], FROM / "copy")
    files[3].rename(FROM / "sub" / "holiday.jpg")
    files[5].rename(files[3])
    (FROM / "notes.txt").write_text("hello")
    (FROM / "loop").symlink_to(".")
    os.mkfifo(FROM / "pipe")
    deliverable = receive(0, "", 0, "--dry-run")["stored_objects"]
    assert not TO.exists()
    receive(0, "", 1, parcels=6, ignored=3, damaged=0, stored_objects=deliverable)


def exactly_the_bad_parcels_are_asked_for():
    film, parcels = after_raid(2)
    files = deliver(parcels)
    flip(files[1], -5000)
    os.truncate(files[3], 5 * MIB)
    flip(files[5], MIB)
    receive(6, "3,5", 0, damaged=3)
    files = deliver(parcels, 3)
    flip(files[3], MIB)  # The truncated copy has given this shard.
    with zipfile.ZipFile(FROM / "download.zip", "w") as archive:
        archive.write(parcels[5])
    (FROM / parcels[5].name).write_bytes(bytes(MIB))
    receive(6, "5", 0, archives=1, damaged=1)
    deliver(parcels, 5)
    receive(0, "", 1)
    assert film.restored("A") == 3


def shards_wait_for_their_entries():
    _, parcels = after_raid()
    deliver(parcels, 3, 4, 5)
    receive(6, "1,2", 0, waiting=3)
    assert not TO.exists()
    shutil.copy(parcels[1], FROM)
    receive(0, "", 1, waiting=0)


def a_label_neither_admits_nor_excludes_an_object():
    film, parcels = after_raid()
    files = deliver(parcels)
    rot_before_packing(files[1])
    rot_before_packing(files[3])
    relabel(files[4], digest(files[4], members(files[4])[1]), "0" * 64)
    relabel(files[2], "count 0000005", "count 9999999")
    flip(files[5], 700)
    receive(6, "3,5", 0)  # Without its label, parcel 5 may have had the missing pack.
    assert len(list(TO.glob("*/f/*/*"))) == 2
    shutil.copy(parcels[3], FROM / "second attempt")
    receive(0, "", 1)
    assert film.restored("A") == 3


def a_roll_with_lost_files_has_not_arrived():
    film, parcels = after_raid()
    deliver(parcels)
    receive(0, "", 1)
    deliver({})
    receive(0, "", 1)
    gone, rotten = (TO / members(parcels[n])[1].name for n in (3, 5))
    gone.unlink()
    flip(rotten, MIB)
    content = rotten.read_bytes()
    receive(6, "3,5", 0, lost_objects=2)
    deliver(parcels, 3, 5)
    receive(0, "", 1, stored_objects=2)
    assert film.restored("A") == 3 and rotten.read_bytes() == content
    for entry in TO.glob("*/s/*/*"):
        flip(entry, 999)
    receive(6, "1,2", 0)
    deliver(parcels, 2)
    receive(0, "", 1)
    assert film.restored("A") == 3
    flip(min(TO.glob("receipts/*")), 50)
    deliver(parcels, 2, 3, 4, 5)  # Parcel 1 has another keeper's copies of the entries.
    receive(0, "", 1, stored_objects=0)


def unsuitable_folders_are_refused():
    _, parcels = after_raid()
    receive(3, "", 0)
    deliver(parcels)
    Path("link").symlink_to(FROM)
    for inside in ("from", "from/to/", "link/to"):
        must("editor", "receive", FROM, inside, codes=(2,))
    must("editor", "receive", "nowhere", TO, codes=(3,))
    must("editor", "receive", FROM, "unplugged/to", codes=(3,))
    assert len(list(FROM.iterdir())) == 5 and not TO.exists()


def links_in_the_destination_are_not_followed():
    outside = Path(tempfile.mkdtemp(dir=".")).resolve()
    _, parcels = after_raid()
    shard = TO / members(parcels[3])[1].name
    for link in (shard, *shard.parents[:3], shard.parents[2] / "t", TO / "t", TO / "receipts"):
        after_raid()
        deliver(parcels, 1)
        receive(6, "3-5", 0)
        shutil.rmtree(link, ignore_errors=True)
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(outside / "file" if link == shard else outside)
        deliver(parcels, 3)
        must("editor", "receive", FROM, TO, codes=(6,) if link == shard else (1, 5))
        assert not list(outside.iterdir())


def two_kits_and_another_production_are_kept_apart():
    _, foreign = sent_film(1)
    film = Film()
    film.shoot("A", 1)
    film.shoot("B", 1, who="b")
    first, second = film.send(), film.send(who="b")
    film.raid()
    deliver(foreign, 1, 3)
    receive(3, "", 0, foreign=2)
    assert not TO.exists()
    for parcel in (*first.values(), second[1]):
        shutil.copy(parcel, FROM)
    answer = receive(6, "3", 1, foreign=2)
    assert [s["series"] for s in answer["series"] if s["again"]] == [second[3].name[:8]]
    shutil.copy(second[3], FROM)
    receive(0, "", 2)


def a_courier_replaces_lost_parcels():
    film = Film()
    film.shoot("A", 2)
    uploaded, carried = film.send("--budget=9M"), film.send("--courier")
    film.raid()
    deliver(uploaded)
    receive(6, "", 0)
    film.raid()
    deliver(carried)
    receive(0, "", 1)


def a_second_receiver_can_ask_for_an_arrived_roll():
    film = Film()
    film.shoot("A", 1)
    [roll] = json.loads(must(*film.sender("a", "send"), "--parcels", film.top / "first",
                             "--json").stdout)["rolls"]
    must(*film.sender("a", "send"), "--arrived", roll["number"])
    film.shoot("B", 1)
    carried, repeated = film.send("--courier"), film.send("--courier", roll["number"])
    film.raid()
    deliver(carried)
    assert f"roll {roll['number']} has not come" in must("editor", "receive", FROM, TO).stdout
    deliver(repeated)
    receive(0, "", 2)
    assert film.restored("A") == 1


def reused_packs_are_needed_also_without_the_locker():
    film = Film()
    must("guest", "person", "new", "--name=guest", "--out=guest.card", "--no-passphrase")
    must(film.admin, "invite", "guest.card")
    must("guest", "person", "accept", "guest.invite")
    film.shoot("A", 1, who="admin")
    film.shoot("B", 1, who="admin", card="A")
    parcels = film.send("camera/A", "camera/B", who="admin")
    assert list(parcels) == [1, 2, 3, 4]
    film.raid()
    deliver(parcels, 1, 4)
    receive(6, "3", 0, home="guest")
    deliver(parcels, 3)
    receive(0, "", 2, home="guest")
    receive(0, "", 2, stored_objects=0)
    assert film.restored("B", card="A") == 2


def unsent_rolls_are_named_but_not_awaited():
    film = Film()
    film.shoot("A", 1, who="admin")
    film.shoot("B", 1, who="admin", card="A")
    film.shoot("C", 1, who="admin")
    parcels, later = film.send("--budget=8M", who="admin"), film.send("camera/C", who="admin")
    film.raid()
    deliver(parcels)
    absent = [roll for roll in receive(0, "", 1)["rolls"] if roll["state"] == "absent"]
    assert sorted(roll["arrived_packs"] for roll in absent) == [0, 1]
    printed = must("editor", "receive", FROM, TO).stdout
    assert all(f"roll {roll['number']} has not come\n" in printed for roll in absent)
    with zipfile.ZipFile(FROM / "more.zip", "w") as archive:
        for parcel in later.values():
            archive.write(parcel, parcel.name)
    receive(6, "", 1, archives=1)
    shutil.unpack_archive(FROM / "more.zip", FROM)
    receive(0, "", 2, archives=1)


def a_long_file_list_comes_before_its_clips():
    film = Film()
    (film.top / "A/stills").mkdir(parents=True)
    for _ in range(600):
        (film.top / "A/stills" / os.urandom(100).hex()).touch()
    film.shoot("A", 2)
    film.shoot("B", 2)
    by_kit, by_member = film.send("--budget=9M") | film.send(), film.send(who="admin")
    for parcels in (by_kit, by_member):
        film.raid()
        packs = [n for n, parcel in parcels.items() if "/f/" in members(parcel)[1].name]
        deliver(parcels, 1, *packs[:2], packs[-2])  # A's list, and the first clip of each roll
        must("editor", "receive", FROM, TO, codes=(6,))
        for roll in "AB":
            assert film.restored(roll) == 1


def a_parcel_without_its_first_sector_gives_the_rest():
    _, parcels = after_raid(2)
    files = deliver(parcels)
    whole = files[3].read_bytes()
    files[3].write_bytes(whole[:5 * MIB])
    (FROM / "renamed").write_bytes(bytes(4096) + whole[4096:])
    files[4].write_bytes(os.urandom(1024) + files[4].read_bytes()[1024:])
    receive(0, "", 1, damaged=3)


def a_revoked_kits_roll_is_stored_but_untrusted():
    film = Film()
    film.sender("a", "offload")
    must(film.admin, "kit", "revoke", "a")
    film.shoot("A", 1)
    parcels = film.send()
    film.raid()
    deliver(parcels)
    assert [roll["state"] for roll in receive(0, "", 0)["rolls"]] == ["untrusted"]
    assert film.restored("A", "--revoked") == 1


def keepers_and_lockers_are_learnt_from_the_parcels():
    film = Film()
    for name in ("new1", "new2"):
        must(film.admin, "keeper", "add", film.disk(name))
    must(film.admin, "locker", "new", "--instead-of=camera")
    film.shoot("A", 1, "--without=k0", "--without=k1")
    for name in ("k0", "k1"):
        shutil.rmtree(film.top / "disks" / name)
    parcels = film.send()
    film.raid()
    deliver(parcels)
    receive(0, "", 0, "--dry-run", foreign=0)
    receive(0, "", 1)
    assert film.restored("A", locker="camera-2") == 1


def clips_restore_from_one_or_three_shards():
    for need in (1, 3):
        each_clip_restores_as_its_parcel_comes(need)


def no_entry_of_a_roll_may_be_missing():
    film = Film()
    film.sender("a", "offload")
    before = set(film.top.glob("disks/k0/*/s/*/*"))
    film.shoot("A", 1)
    entries = set(film.top.glob("disks/k0/*/s/*/*")) - before
    shutil.rmtree(film.top / "disks/k1")
    parcels = film.send()
    film.raid()
    assert len(entries) >= 4
    for entry in entries:
        deliver(parcels)
        receive(0, "", 1)
        deliver({})
        TO.joinpath(*entry.parts[-4:]).unlink()
        receive(6, "1,2", 0)


def a_repaired_shard_arrives_under_its_second_name():
    film = Film(spare=2)
    film.shoot("A", 1)
    flip(next(film.top.glob("disks/k0/*/f/*/*")), MIB)
    must(film.admin, "repair", codes=(0, 7))
    for name in ("k1", "k2"):
        shutil.rmtree(film.top / "disks" / name)
    parcels = film.send(who="admin")
    film.raid()
    deliver(parcels)
    receive(0, "", 1)
    assert film.restored("A") == 1


def a_resumed_roll_arrives_from_either_sender():
    film = Film()
    film.sender("a", "offload")
    (film.top / "disks/k1").rename(film.top / "away")
    film.shoot("A", 2)
    (film.top / "away").rename(film.top / "disks/k1")
    film.shoot("A", 0)
    by_kit, by_member = film.send(), film.send(who="admin")
    film.raid()
    deliver(by_kit, 1, 3)
    receive(6, "4", 0)
    deliver(by_member)
    receive(0, "", 1)
    assert film.restored("A") == 2


def an_unfinished_roll_has_not_arrived():
    film = Film()
    film.shoot("A", 1)
    shutil.rmtree(film.top / "disks/k1")
    entries = sorted(film.top.glob("disks/k0/*/s/*/*"), key=lambda path: path.stat().st_mtime_ns)
    for verdict_or_closing in entries[-2:]:
        verdict_or_closing.unlink()
    parcels = film.send()
    film.raid()
    deliver(parcels)
    assert [roll["state"] for roll in receive(6, "", 0)["rolls"]] == ["unfinished"]
    assert film.restored("A") == 1


def main():
    cases = [each_clip_restores_as_its_parcel_comes, names_repeats_and_other_files_do_no_harm,
             exactly_the_bad_parcels_are_asked_for, shards_wait_for_their_entries,
             a_label_neither_admits_nor_excludes_an_object, a_roll_with_lost_files_has_not_arrived,
             unsuitable_folders_are_refused, links_in_the_destination_are_not_followed,
             two_kits_and_another_production_are_kept_apart, a_courier_replaces_lost_parcels,
             reused_packs_are_needed_also_without_the_locker,
             unsent_rolls_are_named_but_not_awaited, a_long_file_list_comes_before_its_clips,
             a_parcel_without_its_first_sector_gives_the_rest,
             a_revoked_kits_roll_is_stored_but_untrusted]
    if os.environ.get("SL_SHORT") != "1":
        cases += [keepers_and_lockers_are_learnt_from_the_parcels,
                  a_second_receiver_can_ask_for_an_arrived_roll,
                  clips_restore_from_one_or_three_shards, no_entry_of_a_roll_may_be_missing,
                  a_repaired_shard_arrives_under_its_second_name,
                  a_resumed_roll_arrives_from_either_sender, an_unfinished_roll_has_not_arrived]
    return run_cases(cases)


def run_cases(cases):
    failed = 0
    print(f"1..{len(cases)}")
    with tempfile.TemporaryDirectory(dir=os.environ.get("SL_STORY_DIR", "/var/tmp")) as top:
        os.chdir(top)
        for number, case in enumerate(cases, 1):
            try:
                case()
                print(f"ok {number} - {case.__name__}")
            except (AssertionError, KeyError):
                failed = 1
                traceback.print_exc()
                print(f"not ok {number} - {case.__name__}")
    return failed


if __name__ == "__main__":
    sys.exit(main())
