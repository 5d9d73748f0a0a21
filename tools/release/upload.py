#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Attaches the files of `./release make` to a new draft release on GitHub, with gh.

It is only a draft, because GitHub never gets a signing key. A maintainer checks, signs and
publishes it, as README.md in this folder describes.
"""
import argparse
import pathlib
import subprocess
import sys

import file_set
from file_set import COMMIT, SUMS, Rejected
from main import FILES, TOP, Failure, output

NOTES = "Check these files before you use them: see docs/security/verify-release.md."


def require_set_of_tag(tag: str, folder: pathlib.Path) -> None:
    found = file_set.hashes(folder)
    if wrong := file_set.differences(found, file_set.read_sums(folder)):
        raise Rejected(f"the files do not match their {SUMS}: {', '.join(wrong)}")
    commit = output("git", "-C", TOP, "rev-parse", "--verify", f"refs/tags/{tag}^{{commit}}")
    if file_set.read_text(folder / COMMIT).strip() != commit:
        raise Rejected(f"the files were not built from '{tag}'")
    for pattern in FILES:
        if (name := pattern.replace("*", tag.removeprefix("v"))) not in found:
            raise Rejected(f"missing: '{name}'\n"
                           "  CHANGELOG.md must begin with the tag's version and a date")


def require_no_release(tag: str) -> None:
    """GitHub would accept a second draft, and the first may be signed already."""
    done = subprocess.run(["gh", "release", "view", tag], cwd=TOP, capture_output=True, text=True,
                          check=False)
    if done.returncode == 0:
        raise Failure(f"'{tag}' already has a release\n"
                      "  if it is an incomplete draft, delete it and try again")
    if "release not found" not in done.stderr:
        raise Failure(f"cannot ask GitHub about '{tag}': {done.stderr.strip()}")


def upload(tag: str, folder: pathlib.Path) -> None:
    require_set_of_tag(tag, folder)
    require_no_release(tag)
    files = sorted(map(str, folder.iterdir()))
    subprocess.run(["gh", "release", "create", tag, "--draft", "--verify-tag", "--notes", NOTES,
                    "--title", f"safelight {tag.removeprefix('v')}", *files], cwd=TOP, check=True)
    print(f"uploaded: the draft of '{tag}' has {len(files)} files")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tag", metavar="TAG")
    parser.add_argument("folder", metavar="FOLDER", type=pathlib.Path)
    given = parser.parse_args()
    try:
        upload(given.tag, given.folder.resolve())
    except (Rejected, Failure, OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"upload: {error}")
