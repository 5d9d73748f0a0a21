#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A film with two rolls of one name, and a backup that was never finished, is saved in app.html
(PART-28, PART-30). Prints TAP.

usage: test_app_whole.py [CASE...]     with SAFELIGHT and SL_SOURCE
"""
import os
import pathlib
import subprocess
import sys
import tempfile
import time

import app
from app_film import Production, dismiss, files_in, open_footage, result, save_to
from app_screens import AppUser, run_cases
from window import every_screen_fits_and_speaks_every_language


class Film(Production):
    def __init__(self, top):
        super().__init__(top)
        for clip in "C1", "C2":
            self.put(f"one/CLIP/{clip}.MXF", os.urandom(3000))
            self.offload("one", "A001")
            time.sleep(1)  # Namesakes of the same second are numbered by their random IDs.
        self.put("half/CLIP/C1.MXF", os.urandom(3000))
        os.truncate(pulled := self.put("half/CLIP/C2.MXF"), 128 << 20)
        subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", top / "faults.so",
                        os.environ["SL_SOURCE"] + "/tests/story/read_faults.c"], check=True)
        fault = {"LD_PRELOAD": str(top / "faults.so"), "FAULT_CALL": "read", "FAULT_NTH": "46",
                 "FAULT_PATH": str(pulled), "FAULT_ERRNO": "19", "FAULT_LOG": os.devnull}
        assert subprocess.run(
            [os.environ["SAFELIGHT"], "--home", self.home, "--passphrase-file=passphrase",
             "offload", "half", "--to=camera", "--roll=B001"], cwd=top, env=os.environ | fault,
            stdin=subprocess.DEVNULL, capture_output=True, check=False).returncode != 0


def each_roll_of_a_name_is_saved_as_it_is_shown(user, film):
    open_footage(user, film)
    user.click("save-roll-A001")
    user.reads("A001~2", "#at-save")
    save_to(user, out := film.folder("oldest"))
    assert result(user) == "saved" and list(files_in(out)) == ["A001/CLIP/C1.MXF"], user.text()
    dismiss(user)


def an_unfinished_backup_is_given_up(user, film):
    user.click("save-film")
    save_to(user, out := film.folder("film"))
    user.has(".film-result[data-save=failed] [data-outcome=unfinished]")
    user.look("film-saved-unfinished")
    user.click("give-up-roll")
    user.reads("B001", "#at-settle-roll")
    user.look("settle-roll-unfinished")
    user.click("yes")
    user.reads("Every finished backup is saved", "#at-film-saved")
    user.look("film-saved-given-up")
    assert user.count("[data-does=give-up-roll]") == 0
    assert (out / "B001/CLIP/C1.MXF").read_bytes() == (film.top / "half/CLIP/C1.MXF").read_bytes()
    assert film.run("status")["health"]["given_up"] == 1


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        # In this order: each case begins where the one before has ended.
        cases = [each_roll_of_a_name_is_saved_as_it_is_shown, an_unfinished_backup_is_given_up,
                 every_screen_fits_and_speaks_every_language]
        return run_cases("app_whole", cases, user, Film(pathlib.Path(top)), short=cases)


if __name__ == "__main__":
    sys.exit(main())
