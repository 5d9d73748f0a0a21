#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installs the package in an emulated Debian laptop, and plays stories with USB disks. Prints TAP.

The guest has Debian's stock kernel and udisks, USB disks, an ordinary user and no network device.
QEMU emulates it without KVM. Building it needs Debian on x86-64, root, and the right to mount;
elsewhere the stories are skipped. Without --package, this runs ./package, and so tests what is
committed.

The stories type the guide's commands on exFAT and NTFS, pull a disk, cut the power, overwrite
cards and use counterfeit disks. Each ends by restoring the clips from a single disk. The output
shows the user's terminal. The stories share one boot, and a power cut adds another.

The guest's system comes from this machine's apt sources, and stays in build-guest/; delete that
folder to get a newer kernel. Add a story to stories.py, and a misbehaving disk to disks.py.
"""
import argparse
import os
import pathlib
import platform
import signal
import subprocess
import sys
import tempfile
import traceback

import image
from console import log
from laptop import Laptop
from stories import STORIES

TOP = pathlib.Path(__file__).resolve().parents[2]


def parse_arguments():
    names = [story.__name__ for story in STORIES]
    parser = argparse.ArgumentParser(description=__doc__, epilog="\n  ".join(["stories:", *names]),
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--package", type=pathlib.Path, metavar="FILE",
                        help="test this package, instead of running ./package")
    parser.add_argument("patterns", nargs="*", metavar="STORY", default=[""],
                        help="play only the stories whose names contain this text")
    chosen = parser.parse_args()
    if chosen.package and not chosen.package.is_file():
        parser.error(f"there is no file '{chosen.package}'")
    for pattern in chosen.patterns:
        if not any(pattern in name for name in names):
            parser.error(f"there is no story '{pattern}'; --help lists them")
    return chosen


def reason_to_skip(package):
    if platform.machine() != "x86_64" or platform.freedesktop_os_release()["ID"] != "debian":
        return "the guest needs Debian on x86-64"
    if os.geteuid() != 0:
        return "building the guest needs root"
    if subprocess.run([*image.NAMESPACES, "true"], capture_output=True, check=False).returncode:
        return "building the guest needs the right to mount and to make namespaces"
    if not package and not (TOP / ".git").exists():
        return "building the guest's package needs a git clone"
    return None


def build_package():
    subprocess.run([TOP / "package"], stdout=sys.stderr, check=True)
    return next(TOP.glob("safelight_*.deb"))


def passes(story, laptop):
    try:
        laptop.reset()
        story(laptop)
        return True
    except Exception:
        log(laptop.kernel_messages())
        log(traceback.format_exc())
        return False


def play(stories, laptop):
    """Returns whether all stories passed. They share one boot."""
    try:
        laptop.boot()
    except OSError:
        log(laptop.kernel_messages())
        raise
    laptop.install_package()
    print("#>", laptop.desktop.run("uname --kernel-name --kernel-release").strip())
    results = []
    for number, story in enumerate(stories, 1):
        results.append(passes(story, laptop))
        print(f"{'ok' if results[-1] else 'not ok'} {number} - {story.__name__}", flush=True)
    return all(results)


def main():
    chosen = parse_arguments()
    stories = [story for story in STORIES
               if any(pattern in story.__name__ for pattern in chosen.patterns)]
    print(f"1..{len(stories)}", flush=True)
    if reason := reason_to_skip(chosen.package):
        for number, story in enumerate(stories, 1):
            print(f"ok {number} - {story.__name__} # SKIP {reason}")
        return 0
    subprocess.run([TOP / "tools/need.sh", "guest"], check=True)
    package = chosen.package or build_package()
    with tempfile.TemporaryDirectory() as work:
        laptop = Laptop(image.image_for(package, TOP / "build-guest"), package, pathlib.Path(work))
        try:
            return 0 if play(stories, laptop) else 1
        finally:
            laptop.cut_power()


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    sys.exit(main())
