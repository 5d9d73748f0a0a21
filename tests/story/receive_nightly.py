#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `receive` says night after night, and where its advice leads. Prints TAP.

usage: receive_nightly.py SAFELIGHT
"""
import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import zipfile

from receive_parcels import (FROM, MIB, PROGRAM, TO, Film, after_raid, deliver, flip, members, must,
                             receive, run_cases)


def codes_in(text):
    return set(re.findall(r"\b\d{5}-\d{5}\b", text))


def begin_abroad(film):
    """Unlike a raid, this leaves the sender's disks."""
    (film.top / "disks").rename(film.top / "hidden")
    film.raid()
    (film.top / "hidden").rename(film.top / "disks")


def printed(code, *options, home="editor"):
    return must(home, "receive", FROM, TO, *options, codes=(code,))


def add_member(film, name, *options):
    must(name, "person", "new", f"--name={name}", f"--out={name}.card", "--no-passphrase")
    must(film.admin, "invite", f"{name}.card", *options)
    must(name, "person", "accept", f"{name}.invite")


def each_night_has_its_own_codes_and_all():
    """RECEIVED-6"""
    film, codes = Film(), set()
    begin_abroad(film)
    for night, who in enumerate("aba", 1):
        film.shoot(f"Roll{night}", 1, who=who)
        deliver(film.send(who=who))
        answer = receive(0, "", night)
        [code] = [roll["code"] for roll in answer["rolls"] if roll["new"]]
        codes.add(code)
        assert codes_in(answer["message"]) == {code} and codes_in(answer["message_all"]) == codes
        assert not re.search("film|camera|Roll", answer["message"])
        deliver({})
        again = printed(0)
        assert codes_in(again.stdout) == codes and again.stderr == "", again
        assert again.stdout.count("arrived: ") == 1
        must(*film.sender(who, "send"), "--arrived", answer["message"])
    FROM.rmdir()
    assert "--all" in printed(3).stderr and codes_in(printed(0, "--all").stdout) == codes
    FROM.mkdir()
    next(TO.glob("receipts/*.state")).write_bytes(b"damaged" * 9)
    assert printed(0).stdout.count("arrived: ") == 3


def a_providers_tar_is_read():
    """PARCEL-8"""
    for form in (tarfile.USTAR_FORMAT, tarfile.PAX_FORMAT, tarfile.GNU_FORMAT):
        film, parcels = after_raid()
        deliver(parcels, 3)
        with tarfile.open(FROM / "batch", "w", format=form) as archive:
            archive.add(FROM, "folder", recursive=False)
            archive.add(__file__, "notes")
            for number in (1, 4, 5):
                archive.add(parcels[number], f"{'é' * 60}/{number}")
        whole = (FROM / "batch").read_bytes()
        os.truncate(FROM / "batch", 3 * MIB)
        receive(6, "", 0, not_downloaded=1, damaged=0)
        (FROM / "batch (1)").write_bytes(whole)
        receive(0, "", 1, not_downloaded=0, archives=0)
    assert film.restored("A") == 3


def unpacked_parcels_are_read_and_verified():
    """PARCEL-8"""
    film, parcels = after_raid()
    deliver(parcels, 3)
    for number in (1, 4, 5):
        shutil.unpack_archive(parcels[number], FROM / str(number), "tar")
    flip(FROM / "4" / members(parcels[4])[1].name, MIB)
    (FROM / "5" / members(parcels[5])[1].name).unlink()
    receive(6, "4,5", 0, damaged=2)
    for number in (4, 5):
        shutil.unpack_archive(parcels[number], FROM, "tar")
    receive(0, "", 1)
    assert film.restored("A") == 3 and printed(0).stderr == ""


def parcels_at_the_provider_are_not_asked_for():
    """RECEIVED-8"""
    _, parcels = after_raid()
    name, half = parcels[5].name, parcels[5].read_bytes()[:MIB]
    stubs = {f".{name}.icloud": b"bplist00", name: b"", f"{name}.part": half,
             "Unconfirmed 1.crdownload": half, f"{name}.download/{name}": half}
    for stub, content in stubs.items():
        deliver(parcels, 1, 3)
        (FROM / stub).parent.mkdir(exist_ok=True)
        (FROM / stub).write_bytes(content)
        receive(6, "4", 0, not_downloaded=1, damaged=0)
    deliver(parcels, 4)
    receive(6, "5", 0)
    with zipfile.ZipFile(FROM / "batch.zip", "w") as archive:
        archive.write(parcels[5], name)
    assert receive(6, "", 0)["message"] == ""
    shutil.unpack_archive(FROM / "batch.zip", FROM)
    (FROM / f".{parcels[3].name}.icloud").touch()
    (FROM / "holiday.jpg.part").touch()
    assert printed(0).stderr == ""
    (FROM / f"{name[:9]}000006.bin.nextcloud").touch()
    receive(6, "", 1, not_downloaded=1)


def a_grant_ends_the_warning_of_no_key():
    """RECEIVED-7"""
    def openers(home, count):
        answer = receive(0, "", count, home=home)
        found = sorted(roll["opened_by"] for roll in answer["rolls"])
        assert ("no key" in answer["message"]) == ("nobody" in found)
        assert bool(printed(0, home=home).stderr) == ("nobody" in found)
        return found

    film = Film()
    begin_abroad(film)
    add_member(film, "cutter", "--grant=camera")
    add_member(film, "helper")
    film.shoot("A", 1)
    deliver(film.send())
    assert openers("helper", 1) == ["member"]
    must(film.admin, "locker", "new", "--instead-of=camera")
    film.shoot("B", 1, who="b")
    deliver(film.send(who="b"))
    assert openers("cutter", 2) == ["nobody", "this-key"]
    must(film.admin, "locker", "grant", "camera-2", "cutter.card")
    deliver(film.send(who="b"))
    shutil.rmtree(film.top / "disks")
    assert openers("cutter", 2) == openers("editor", 2) == ["this-key", "this-key"]
    must("cutter", "restore", "camera-2/B", "cut")


def trustees_count_once_they_have_accepted():
    """RECEIVED-7"""
    names = ("ana", "bo", "cy")
    for name in names:
        must(name, "trustee", "new", f"--name={name}", f"--out={name}.card", "--no-passphrase")
    film = Film(options=["--quorum=2", *(f"--trustee={name}.card" for name in names)])
    begin_abroad(film)
    add_member(film, "runner")
    must(film.admin, "kit", "camera", "--out", film.top / "a.kit", "--new-no-passphrase",
         "--before-acceptance")
    film.shoot("A", 1)
    deliver(film.send())
    assert receive(0, "", 1)["rolls"][0]["opened_by"] == "nobody"
    for name in names[:2]:
        must(name, "trustee", "accept", f"{name}.invite", "--yes")
    must(film.admin, "locker", "new", "--instead-of=camera")
    deliver(film.send())
    for home in ("editor", "runner"):
        assert receive(0, "", 1, home=home)["rolls"][0]["opened_by"] == "trustees"
        assert printed(0, home=home).stderr == ""


def the_advice_replaces_a_lost_last_batch():
    film = Film()
    begin_abroad(film)
    film.shoot("A", 2)
    deliver(film.send("--budget=8M"))
    film.send()
    [numbers] = re.findall(r"--again (\d+-)", printed(6).stdout)
    deliver(film.send("--again", numbers))
    receive(0, "", 1)


def the_advice_replaces_rotten_entries():
    film = Film()
    begin_abroad(film)
    film.sender("a", "offload")
    before = set(film.top.glob("disks/k0/*/s/*/*"))
    film.shoot("A", 1)
    for entry in set(film.top.glob("disks/k0/*/s/*/*")) - before:
        flip(entry, 60000)
    (film.top / "disks/k1").rename(film.top / "away")
    [roll] = json.loads(must(*film.sender("a", "send"), "--parcels", FROM,
                             "--json").stdout)["rolls"]
    assert "--again ROLL" in printed(6).stdout
    (film.top / "away").rename(film.top / "disks/k1")
    deliver(film.send("--again", roll["number"]))
    receive(0, "", 1)


def a_courier_is_asked_only_for_what_the_disk_lacks():
    film = Film()
    begin_abroad(film)
    film.shoot("A", 1)
    deliver(film.send())
    receive(0, "", 1)
    film.shoot("B", 1)
    carried = film.send("--courier")
    film.shoot("C", 1)
    rolls = json.loads(must(*film.sender("a", "send"), "--parcels=unused", "--dry-run",
                            "--json").stdout)["rolls"]
    deliver(film.send(rolls[-1]["number"]))
    receive(0, "", 2)
    deliver({})
    receive(0, "", 2)
    last = max(carried)
    deliver(carried)[last].unlink()
    receive(6, str(last), 2)
    deliver(film.send("--again", str(last)))
    receive(0, "", 3)


def waiting_rolls_are_counted_and_early_codes_repeated():
    """RECEIVED-6"""
    film = Film()
    begin_abroad(film)
    for roll in "ABCDEF":
        film.shoot(roll, 1)
    parcels = film.send()
    packs = [n for n, parcel in parcels.items() if "/f/" in members(parcel)[1].name]
    deliver(parcels, *(set(parcels) - set(packs[1:])))
    first = printed(6).stdout
    assert "has not come" not in first and "still to come: 5" in first, first
    assert printed(6, "--all").stdout.count("has not come") == 5
    deliver(parcels)
    assert codes_in(first) < codes_in(receive(0, "", 6)["message"])


def a_recovery_phrase_reads_a_tar_or_unpacked_parcels():
    """PARCEL-8"""
    film = Film()
    words = json.loads(must(film.admin, "person", "words", "--json").stdout)["words"]
    must(film.admin, "person", "words", "--way-back")
    film.shoot("A", 1)
    parcels = film.send()
    for is_tar in (True, False):
        film.raid()
        shutil.rmtree("editor")
        if is_tar:
            shutil.make_archive(FROM / "batch", "tar", parcels[1].parent)
        else:
            for parcel in parcels.values():
                shutil.unpack_archive(parcel, FROM / parcel.stem, "tar")
        done = subprocess.run([PROGRAM, "--home=editor", "person", "restore", "--no-passphrase",
                               "--words-fd=0", "--keeper", FROM], capture_output=True, check=False,
                              input=" ".join(one["word"] for one in words).encode())
        assert done.returncode == 0, done
        receive(0, "", 1)
        assert film.restored("A") == 1


def main():
    cases = [each_night_has_its_own_codes_and_all, a_providers_tar_is_read,
             unpacked_parcels_are_read_and_verified, parcels_at_the_provider_are_not_asked_for,
             a_grant_ends_the_warning_of_no_key, the_advice_replaces_a_lost_last_batch]
    if os.environ.get("SL_SHORT") != "1":
        cases += [trustees_count_once_they_have_accepted, the_advice_replaces_rotten_entries,
                  a_recovery_phrase_reads_a_tar_or_unpacked_parcels,
                  a_courier_is_asked_only_for_what_the_disk_lacks,
                  waiting_rolls_are_counted_and_early_codes_repeated]
    return run_cases(cases)


if __name__ == "__main__":
    sys.exit(main())
