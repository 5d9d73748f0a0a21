# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes all files of a release, or checks such a set against the source.

Both commands build the commit that is checked out, without any cache, and install the Debian
packages that are missing for that. See docs/security/verify-release.md.

exit status: 0 made or verified, 1 the set is rejected, 2 wrong usage or the build failed
"""
import argparse
import contextlib
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from typing import Iterator

import file_set
from file_set import COMMIT, SUMS, Rejected

TOP = pathlib.Path(__file__).resolve().parents[2]
FILES = ["safelight_*_amd64.deb", "safelight_*_amd64.buildinfo", "safelight-portable.tar.gz",
         "safelight_*_windows.zip", "safelight_*_source.tar.gz", "safelight_*_library-sources.tar",
         "app.html", "letter.html", "safelight.html", "tell.html", "voice.html"]
# Where downloads come from, and datefudge's variables:
# tests/package/reproducible.sh moves the build's clock.
INHERITED = re.compile(r"SL_SOURCE_ARCHIVE|(?i:\w+_proxy)|LD_PRELOAD|DATEFUDGE")


class Failure(Exception):
    """The command could not do its work. This says nothing about a set."""


def output(*command: str | pathlib.Path) -> str:
    return subprocess.check_output(command, text=True).strip()


def checked_out_commit() -> str:
    if not (TOP / ".git").exists():
        raise Failure("this folder has no git history\n  use a clone of the repository")
    if output("git", "-C", TOP, "status", "--porcelain", "--untracked-files=no"):
        raise Failure("the source has changes that are not committed\n  commit or undo them")
    return output("git", "-C", TOP, "rev-parse", "HEAD")


def install_build_packages() -> None:
    subprocess.run([TOP / "tools/need.sh", "package", "build", "page", "windows"], check=True)
    subprocess.run([TOP / "tools/toolchain.sh", "--pinned"], check=True, stdout=subprocess.DEVNULL)


def require_empty(folder: pathlib.Path) -> None:
    if folder.exists() and any(folder.iterdir()):
        raise Failure(f"'{folder}' is not empty\n  name a new folder")


@contextlib.contextmanager
def work_folder(keep: pathlib.Path | None) -> Iterator[pathlib.Path]:
    with tempfile.TemporaryDirectory(prefix="safelight-release.") as temporary:
        work = (keep or pathlib.Path(temporary)).resolve()
        if not re.fullmatch(r"[\w/.+-]+", str(work), re.A):
            raise Failure(f"the libraries cannot be built in '{work}'\n"
                          "  give --keep a path without spaces or special characters")
        require_empty(work)
        work.mkdir(parents=True, exist_ok=True)
        yield work


def run_isolated(command: list[str], work: pathlib.Path) -> None:
    """Runs a command in the clone, without the caller's settings and caches."""
    environment = {name: value for name, value in os.environ.items() if INHERITED.fullmatch(name)}
    if os.environ.get("SL_SOURCE_FILES"):
        environment["SL_SOURCE_FILES"] = os.path.abspath(os.environ["SL_SOURCE_FILES"])
    # Our own caches of built libraries and linked pages are inside CCACHE_DIR.
    environment.update(PATH="/usr/sbin:/usr/bin:/sbin:/bin", LC_ALL="C.UTF-8", TZ="UTC",
                       HOME=f"{work}/home", TMPDIR=f"{work}/tmp", GIT_CONFIG_NOSYSTEM="1",
                       CCACHE_DISABLE="1", CCACHE_DIR=f"{work}/cache")
    with subprocess.Popen(command, cwd=work / "safelight", env=environment, process_group=0,
                          stdin=subprocess.DEVNULL, stdout=sys.stderr) as child:
        try:
            if child.wait() != 0:
                raise Failure("the build failed: see the messages above")
        except KeyboardInterrupt:
            os.killpg(child.pid, signal.SIGTERM)
            child.wait()
            raise


def build(commit: str, work: pathlib.Path) -> pathlib.Path:
    """Returns a folder with the complete set."""
    began, out = time.monotonic(), work / "files"
    print(f"building commit {commit} without a cache ...", file=sys.stderr)
    for name in ("files", "home", "safelight", "tmp"):
        (work / name).mkdir()
    (work / "home/.gitconfig").write_text("[safe]\n\tdirectory = *\n", "ascii")
    # npm needs the caller's settings to find its registry. build.sh verifies the file again.
    if subprocess.call([TOP / "tools/mediabunny.sh", "--install-npm", work / "library-sources"],
                       stdout=subprocess.DEVNULL) != 0:
        raise Failure("a release needs mediabunny: see the messages above")
    # Tags differ between clones, and would get into the text of --version.
    for command in (["git", "init", "-q"],
                    ["git", "fetch", "-q", "--no-tags", "--depth=1", str(TOP), commit],
                    ["git", "checkout", "-q", commit], ["tools/release/build.sh", str(out)]):
        run_isolated(command, work)
    for pattern in FILES:
        if sum(file.stat().st_size > 0 for file in out.glob(pattern)) != 1:
            raise Failure(f"the build did not make exactly one '{pattern}'")
    (out / COMMIT).write_text(commit + "\n", "ascii")
    file_set.write_sums(out)
    print(f"built in {time.monotonic() - began:.0f} s", file=sys.stderr)
    return out


def make(folder: pathlib.Path, work: pathlib.Path) -> None:
    """Build all files of a release, with their SHA256SUMS, into a new folder."""
    commit = checked_out_commit()
    require_empty(folder)
    folder.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=folder.parent, suffix=".part") as partial:
        install_build_packages()
        shutil.copytree(build(commit, work), f"{partial}/files")
        os.rename(f"{partial}/files", folder)
    print(f"{file_set.read_text(folder / SUMS)}made: '{folder}' has the release of {commit}")


def installed_versions(names: list[str]) -> dict[str, str]:
    lines = output("dpkg-query", "-Wf", "${db:Status-Status} ${Package} ${Version}\n")
    installed = dict(re.findall(r"^installed (\S+) (\S+)$", lines, re.M))
    return {name: installed[name] for name in names if name in installed}


def print_package_differences(recorded: dict[str, str], here: dict[str, str]) -> None:
    if recorded != here:
        print("these build packages differ from the .buildinfo, which can change the result:")
    for name in sorted(recorded | here):
        if recorded.get(name) != here.get(name):
            print(f"  {name}: {recorded.get(name, 'none')} in the release, "
                  f"{here.get(name, 'none')} here", flush=True)


def check(folder: pathlib.Path, work: pathlib.Path) -> None:
    """Rebuild the release, and compare it with the files in a folder. None of them is run."""
    commit = checked_out_commit()
    found = file_set.hashes(folder)
    if wrong := file_set.differences(found, file_set.read_sums(folder)):
        print(*wrong, sep="\n")
        raise Rejected(f"the files do not match their {SUMS}")
    claimed = file_set.read_text(folder / COMMIT).strip()
    if claimed != commit:
        raise Rejected(f"the set is of commit {claimed[:64]!a}, but the source is at '{commit}'\n"
                       "  check out the tag of that release")
    buildinfos = {name: file_set.read_buildinfo(folder / name)
                  for name in found if name.endswith(".buildinfo")}

    install_build_packages()
    for recorded, _ in buildinfos.values():  # before the long wait, so that the user can stop
        print_package_differences(recorded, installed_versions(list(recorded)))
    rebuilt = build(commit, work)
    expected = file_set.hashes(rebuilt)

    for name in buildinfos.keys() & expected.keys():
        recorded, text = buildinfos[name]
        used, rebuilt_text = file_set.read_buildinfo(rebuilt / name)
        print_package_differences({}, {new: used[new] for new in used.keys() - recorded.keys()})
        if recorded and recorded != used and text == rebuilt_text:
            print(f"differs only in its list of build packages: {name!a}")
            del found[name], expected[name]
    if wrong := file_set.differences(found, expected):
        print(*wrong, sep="\n")
        raise Rejected(f"the files are not what commit {commit} builds on this machine")
    for name in sorted(filter(file_set.SIGNATURE.fullmatch, os.listdir(folder))):
        print(f"signature, not checked by this command: {name!a}")
    print(f"verified: {len(found)} files are identical to a rebuild of commit {commit}")


def main() -> int:
    parser = argparse.ArgumentParser(prog="./release", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(required=True)
    for function in (make, check):
        command = commands.add_parser(function.__name__, help=function.__doc__,
                                      description=function.__doc__)
        command.set_defaults(function=function)
        command.add_argument("folder", metavar="FOLDER", type=pathlib.Path)
        command.add_argument("--keep", metavar="WORK", type=pathlib.Path,
                             help="build in this new folder, and keep it; the set is in WORK/files")
    given = parser.parse_args()
    folder = given.folder.resolve()
    if given.keep and given.keep.resolve().is_relative_to(folder):
        parser.error("WORK must be outside FOLDER")
    os.umask(0o022)
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, signal.default_int_handler)
    try:
        with work_folder(given.keep) as work:
            given.function(folder, work)
    except Rejected as reason:
        print(f"NOT verified: {reason}")
        return 1
    except (Failure, OSError, subprocess.CalledProcessError) as error:
        print(f"release: {error}", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        return 130
    return 0


if __name__ == "__main__":
    sys.exit(main())
