#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fetches the Debian source packages that tools/sources.json pins by SHA-256.

usage: fetch_sources.py FOLDER PACKAGE...               unpack them, or verify what FOLDER has
       fetch_sources.py --download FOLDER               get the files of all pinned packages
       fetch_sources.py --update [PACKAGE[=VERSION]]... pin the newest versions, or those given

The files come from this machine's Debian mirror, or from the folder that SL_SOURCE_FILES names.
With --update, PACKAGE/RELEASE (zlib/trixie) moves the pin to that release of Debian.

If Debian has replaced a pinned version, the first form takes the newest version of the same release
of Debian, says so, and records it in FOLDER/PACKAGE.substitute. It never does that if
SL_SOURCE_FILES or SL_SOURCE_ARCHIVE is set, and --download never does.

If the mirror fails, the addresses in SL_SOURCE_ARCHIVE (separated by spaces) are tried in order.
In an address, {name} is a file's name, {sha1} and {sha256} are its hashes, and {pool} is its folder
in a Debian pool (z/zlib). For Debian's snapshot archive, use https://HOST/file/{sha1}.
"""
import getpass
import hashlib
import http.client
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.parse
import urllib.request
from typing import NotRequired, TypedDict

PINS = pathlib.Path(__file__).resolve().with_name("sources.json")
SILENT_SECONDS_MAX = 120


class Pin(TypedDict):
    """`unpacked` is the hash of `folder`, which is what the compiler reads from a cache."""
    version: str
    files: dict[str, str]
    sha1: dict[str, str]  # only to find the files in an archive, never to accept them
    folder: str
    unpacked: str
    release: NotRequired[str]


class Substitute(TypedDict):
    """A higher version that a build uses, because Debian no longer serves the pinned one."""
    replaces: str
    pin: Pin


class Failure(Exception):
    """Stops the build with a message."""


class NotOnMirror(Failure):
    """The mirror does not deliver the pinned files, and the user has named no other origin."""


def run(*command: str, cwd: pathlib.Path) -> str:
    done = subprocess.run(command, cwd=cwd, stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        raise Failure(f"{command[0]} failed:\n{done.stderr.rstrip()}")
    return done.stdout


def file_hash(file: pathlib.Path, algorithm: str = "sha256") -> str:
    return hashlib.new(algorithm, file.read_bytes()).hexdigest()


def folder_hash(folder: pathlib.Path) -> str:
    """Covers names, contents and links, except dpkg-source's own notes in .pc."""
    listing = []
    for path in folder.rglob("*"):
        name = path.relative_to(folder).as_posix()
        if name.startswith(".pc/"):
            continue
        if path.is_symlink():
            listing.append((name, "link", os.readlink(path)))
        elif path.is_file():
            listing.append((name, "file", file_hash(path)))
    return hashlib.sha256(json.dumps(sorted(listing)).encode()).hexdigest()


def verify(path: pathlib.Path, pinned: str) -> None:
    found = folder_hash(path) if path.is_dir() else file_hash(path)
    if found != pinned:
        raise Failure(f"'{path}' does not match its pin in tools/sources.json\n"
                      f"  pinned: {pinned}\n  found:  {found}\n"
                      "  if this is a stored copy, delete it and try again; otherwise report it")


def is_higher(version: str, other: str) -> bool:
    return subprocess.call(["dpkg", "--compare-versions", version, "gt", other]) == 0


class Mirror:
    """This machine's Debian mirrors, asked for sources. apt's own settings and lists stay."""

    def __init__(self, work: pathlib.Path) -> None:
        self.work = work
        self.indexed: dict[str, list[str]] = {}
        self.options = [f"-oDir::Etc::SourceList={work}/sources.list", "-oDir::Etc::SourceParts=-",
                        f"-oDir::State::Lists={work}/lists", f"-oDir::Cache={work}/cache",
                        "-oAcquire::Retries=3", "-oAPT::Get::Only-Source=1",
                        "-oAPT::Cache::Only-Source=1", "-oDir::State::status=/dev/null",
                        "-oAPT::Get::List-Cleanup=0"]

    def suites(self, release: str) -> list[str]:
        """The lines of a sources.list for a release of Debian, or for this machine's if it is
        empty. The first use downloads their indexes."""
        if release in self.indexed:
            return self.indexed[release]
        lines = set()
        for target in run("apt-get", "indextargets", "--format", "$(REPO_URI) $(RELEASE)",
                          "Created-By: Packages", "Origin: Debian", cwd=self.work).splitlines():
            if found := re.fullmatch(r"(\S+) ([a-z]+)(|-updates|-security)", target):
                lines.add(f"deb-src {found[1]} {release or found[2]}{found[3]} main")
        if not lines:
            raise Failure("apt knows no Debian mirror: run 'apt update' as root")
        for folder in ("lists/partial", "cache/archives/partial"):
            (self.work / folder).mkdir(parents=True, exist_ok=True)
        self.apt(sorted(lines), "apt-get", "update", cwd=self.work)
        return self.indexed.setdefault(release, sorted(lines))

    def apt(self, suites: list[str], *command: str, cwd: pathlib.Path) -> str:
        (self.work / "sources.list").write_text("\n".join(suites) + "\n", "utf-8")
        return run(*command, *self.options, f"-oAPT::Sandbox::User={getpass.getuser()}", cwd=cwd)

    def versions(self, package: str, release: str) -> list[str]:
        """All that fresh indexes list, from the lowest to the highest."""
        suites = self.suites(release)
        # An unreachable suite may be the one with the security updates.
        self.apt(suites, "apt-get", "update", "--error-on=any", cwd=self.work)
        text = self.apt(suites, "apt-cache", "showsrc", package, cwd=self.work)
        found = re.findall(r"^Version: (\S+)", text, re.M)
        if not found:
            raise Failure(f"the mirror lists no source package '{package}'")
        return sorted(found, key=lambda one: sum(is_higher(one, other) for other in found))

    def download(self, package: str, release: str, version: str) -> pathlib.Path:
        """A new folder with the package's files. apt checks them against Debian's signed index."""
        print(f"fetching the source of {package} {version} ...", file=sys.stderr)
        errors = set()
        # Several suites may list one version, and apt asks only the first for the files.
        for suite in self.suites(release):
            folder = pathlib.Path(tempfile.mkdtemp(dir=self.work))
            try:
                self.apt([suite], "apt-get", "source", "--download-only", f"{package}={version}",
                         cwd=folder)
                return folder
            except Failure as error:
                errors.add(str(error))
        raise Failure("\n".join(sorted(errors)))


def advice(package: str, pin: Pin) -> str:
    return (
        f"cannot fetch {package} {pin['version']}\n"
        "  if the network works, the mirror is out of date, or Debian has replaced this version\n"
        f"  to pin the newest one: run 'tools/fetch_sources.py --update {package}', and commit\n"
        "  to build this commit as it is, set one of these:\n"
        "    SL_SOURCE_ARCHIVE='https://HOST/file/{sha1}', with the host of Debian's snapshot "
        "archive\n"
        "    SL_SOURCE_FILES=PATH/library-sources, unpacked from a release's library-sources.tar")


def archive_addresses(package: str, pin: Pin, name: str) -> list[str]:
    """Where the user's archives may have one pinned file."""
    fields = {"name": urllib.parse.quote(name), "sha1": pin["sha1"][name],
              "sha256": pin["files"][name],
              "pool": f"{package[:4 if package.startswith('lib') else 1]}/{package}"}
    addresses = []
    for pattern in os.environ.get("SL_SOURCE_ARCHIVE", "").split():
        address = re.sub(r"{(\w+)}", lambda field: fields.get(field[1], field[0]), pattern)
        if not (re.search(r"{(name|sha1|sha256)}", pattern) and
                re.fullmatch(r"https?://[^{}]+", address)):
            raise Failure(f"cannot use '{pattern}' in SL_SOURCE_ARCHIVE\n"
                          "  give an http or https address with {name}, {sha1} or {sha256} in it")
        addresses.append(address)
    return addresses


def archived_file(package: str, pin: Pin, name: str) -> bytes:
    """The file from the first archive that answers with one. Other bytes stop the build."""
    for address in archive_addresses(package, pin, name):
        print(f"fetching {name} from {address} ...", file=sys.stderr)
        try:
            with urllib.request.urlopen(address, timeout=SILENT_SECONDS_MAX) as response:
                content: bytes = response.read()
        except (OSError, ValueError, http.client.HTTPException) as error:
            print(f"  failed: {error}", file=sys.stderr)
            continue
        if hashlib.sha256(content).hexdigest() != pin["files"][name]:
            raise Failure(f"'{address}' does not match the pin of {name} in tools/sources.json\n"
                          "  correct this address in SL_SOURCE_ARCHIVE, or use another archive")
        return content
    raise Failure(advice(package, pin))


def names_other_origin() -> bool:
    """A user who does that wants the pinned bytes, and no substitute."""
    return bool(os.environ.get("SL_SOURCE_FILES") or os.environ.get("SL_SOURCE_ARCHIVE"))


def get_files(package: str, pin: Pin, mirror: Mirror, out: pathlib.Path) -> None:
    """Copies the pinned files into `out`. No other version is ever used in their place."""
    if given := os.environ.get("SL_SOURCE_FILES"):
        print(f"taking the source of {package} {pin['version']} from '{given}'", file=sys.stderr)
        origin = pathlib.Path(given)
    else:
        try:
            origin = mirror.download(package, pin.get("release", ""), pin["version"])
        except Failure as error:
            if not names_other_origin():
                raise NotOnMirror(f"{error}\n{advice(package, pin)}") from None
            print(error, file=sys.stderr)
            origin = pathlib.Path(tempfile.mkdtemp(dir=mirror.work))
            for name in pin["files"]:
                (origin / name).write_bytes(archived_file(package, pin, name))
            # ./check repeats a line that begins in this way.
            print(f"note: {package} {pin['version']} came from an archive, not from the mirror: "
                  "it may lack a security fix", file=sys.stderr)
    for name, pinned in pin["files"].items():
        verify(origin / name, pinned)
        shutil.copyfile(origin / name, out / name)


def unpack(files: pathlib.Path) -> pathlib.Path:
    """Unpacks the one package in `files` there, with Debian's patches."""
    run("dpkg-source", "--extract", next(files.glob("*.dsc")).name, cwd=files)
    folder = next(path for path in files.iterdir() if path.is_dir())
    # With the dates from the archive, ninja would keep the objects of the previous version.
    now = files.stat().st_mtime
    for path in folder.rglob("*"):
        os.utime(path, (now, now), follow_symlinks=False)
    return folder


def unpack_and_pin(files: pathlib.Path, version: str) -> Pin:
    hashes = {file.name: file_hash(file) for file in sorted(files.iterdir())}
    folder = unpack(files)
    return Pin(version=version, files=hashes,
               sha1={name: file_hash(files / name, "sha1") for name in hashes},
               folder=folder.name, unpacked=folder_hash(folder))


def hashes_of(pin: Pin) -> dict[str, str]:
    return {**pin["files"], pin["folder"]: pin["unpacked"]}


def fetch(package: str, pin: Pin, mirror: Mirror, out: pathlib.Path) -> Pin:
    """Unpacks the pinned version in `out`, or the one that replaced it. Returns what it got."""
    try:
        get_files(package, pin, mirror, out)
    except NotOnMirror:
        release = pin.get("release", "")
        try:
            listed = mirror.versions(package, release)
        except Failure as error:
            raise Failure(f"{error}\n{advice(package, pin)}") from None
        # A listed version that does not arrive means a bad mirror, and a lower one an old mirror.
        if pin["version"] in listed or not is_higher(listed[-1], pin["version"]):
            raise
        shutil.copytree(mirror.download(package, release, listed[-1]), out, dirs_exist_ok=True)
        return unpack_and_pin(out, listed[-1])
    unpack(out)
    return pin


def provide(package: str, pin: Pin, mirror: Mirror, out: pathlib.Path) -> None:
    """Afterwards `out` has one version of the package, verified, and no other."""
    record, used = out / f"{package}.substitute", pin
    if record.exists() and not names_other_origin():
        earlier: Substitute = json.loads(record.read_text("utf-8"))
        if earlier["replaces"] == pin["version"]:
            used = earlier["pin"]
    folders = list(out.glob(f"{package}-*"))
    if len(folders) != 1 or not all((out / name).exists() for name in hashes_of(used)):
        with tempfile.TemporaryDirectory(dir=out, prefix=".") as temporary:
            new = pathlib.Path(temporary)
            used = fetch(package, pin, mirror, new)
            for file in out.glob(f"{package}_*"):
                file.unlink()
            for folder in folders:
                shutil.rmtree(folder)
            if used != pin:
                text = json.dumps(Substitute(replaces=pin["version"], pin=used))
                (new / record.name).write_text(text, "utf-8")
                (new / record.name).replace(record)
            for name in hashes_of(used):
                (new / name).rename(out / name)
    for name, pinned in hashes_of(used).items():
        verify(out / name, pinned)
    if used == pin:
        record.unlink(missing_ok=True)
    else:
        print(f"note: Debian has replaced {package} {pin['version']}, so this build uses "
              f"{used['version']}: its fingerprint will differ from the release's", file=sys.stderr)


def update(pins: dict[str, Pin], requests: list[str], mirror: Mirror) -> None:
    """A package that cannot be fetched keeps its pin, and makes the command fail."""
    failed = []
    for request in requests:
        name, _, version = request.partition("=")
        package, _, release = name.partition("/")
        if not release and package in pins:
            release = pins[package].get("release", "")
        try:
            version = version or mirror.versions(package, release)[-1]
            if request in pins and is_higher(pins[package]["version"], version):
                raise Failure(f"the mirror has only {package} {version}, which is below the pin")
            files = mirror.download(package, release, version)
        except Failure as error:
            print(error, file=sys.stderr)
            failed.append(request)
            continue
        pin = unpack_and_pin(files, version)
        if release:
            pin["release"] = release
        print(f"{package} {version}: {'unchanged' if pins.get(package) == pin else 'new pin'}")
        pins[package] = pin
    PINS.write_text(json.dumps(dict(sorted(pins.items())), indent=2) + "\n", "utf-8")
    if failed:
        raise Failure(f"not updated, and perhaps without a security fix: {', '.join(failed)}\n"
                      "  try another mirror, or choose a version with --update PACKAGE=VERSION")


def main(mirror: Mirror) -> None:
    pins: dict[str, Pin] = json.loads(PINS.read_text("utf-8"))
    match sys.argv[1:]:
        case ["--help" | "-h"]:
            print(__doc__, end="")
        case ["--update", *requests] if not any(one.startswith("-") for one in requests):
            update(pins, requests or list(pins), mirror)
        case ["--download", out]:
            os.makedirs(out, exist_ok=True)
            for package, pin in pins.items():
                get_files(package, pin, mirror, pathlib.Path(out))
        case [out, *packages] if packages and not out.startswith("-"):
            os.makedirs(out, exist_ok=True)
            for package in packages:
                if package not in pins:
                    raise Failure(f"'{package}' has no pin: add one with --update {package}")
                provide(package, pins[package], mirror, pathlib.Path(out))
        case _:
            print(__doc__, end="", file=sys.stderr)
            sys.exit(2)


if __name__ == "__main__":
    try:
        with tempfile.TemporaryDirectory() as apt_folder:
            main(Mirror(pathlib.Path(apt_folder)))
    except (Failure, OSError) as failure:
        sys.exit(f"fetch_sources.py: {failure}")
