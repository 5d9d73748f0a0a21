# SPDX-License-Identifier: GPL-3.0-or-later
"""A laptop for the tests of `safelight web`: a person's folder, one in memory, and disks that are
plugged in, which are folders mounted for this test alone. And what runs its cases, and prints TAP.
"""
from __future__ import annotations

import functools
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import traceback
from typing import Any, Callable

from deadline import poll
from short_form import Cases, chosen_cases

SAFELIGHT = os.environ["SAFELIGHT"]
PATIENCE = int(os.environ.get("SL_PATIENCE", 180))  # seconds, on a busy machine
NTFS = ("mkfs.ntfs", "--quick", "--force")


class Skip(Exception):
    """A case cannot run on this machine."""


def until(what: Callable[[], Any], told: Callable[[], Any] = str) -> Any:
    """Wait until it is so."""
    return poll(what, told, PATIENCE, 0.3)


@functools.cache
def cheap_scrypt() -> bytes:
    """A library that makes passphrases take no time. A page cannot decrypt what it encrypts."""
    with tempfile.TemporaryDirectory() as folder:
        library = pathlib.Path(folder, "scrypt.so")
        subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", library,
                        os.environ["SL_SOURCE"] + "/tests/story/cheap_scrypt.c"], check=True)
        return library.read_bytes()


class Laptop:
    """One with nothing on it."""

    def __init__(self, top: pathlib.Path) -> None:
        self.top, self.person, self.memory = top, top / "person", top / "m"
        self.home = self.person / ".local/share/safelight"
        self.place = self.memory / f"safelight-{os.geteuid()}"
        for folder in (self.person, self.memory, top / "tmp", top / "bin"):
            folder.mkdir()
        self.mounted: list[str] = []
        self.started: list[subprocess.Popen[str]] = []
        self.loops: dict[str, str] = {}
        self.command = [SAFELIGHT]
        self.mount("-t", "tmpfs", "none", "/sys/class/block")  # hides other tests' loop devices
        self.mount("-t", "tmpfs", "-o", "mode=755", "none", str(self.memory))
        self.env = {"HOME": str(self.person), "XDG_RUNTIME_DIR": str(self.memory), "DISPLAY": ":77",
                    "TMPDIR": str(top / "tmp"), "PATH": f"{top}/bin:/usr/bin:/bin",
                    "LANG": "C.UTF-8", "LD_PRELOAD": str(top / "bin/scrypt.so")}
        (top / "bin/scrypt.so").write_bytes(cheap_scrypt())
        for inhibitor in ("systemd-inhibit", "gnome-session-inhibit"):  # not the real machine's
            (top / "bin" / inhibitor).symlink_to("/bin/true")

    def use_real_scrypt(self) -> None:
        """From here on."""
        self.env.pop("LD_PRELOAD", None)

    def break_browsers(self) -> None:
        """All that the window would try."""
        for name in ("chromium", "chromium-browser", "google-chrome", "firefox-esr", "firefox"):
            (self.top / "bin" / name).symlink_to("/bin/false")

    def mount(self, *words: str) -> None:
        """Until the case is over."""
        subprocess.run(["mount", *words], check=True)
        self.mounted.append(words[-1])

    def plug(self, name: str, folder: str = "") -> str:
        """Plug a disk in, which shows itself by that name."""
        where = pathlib.Path("/media/mina", name)
        for one in (where, self.top / (folder or name)):
            one.mkdir(parents=True, exist_ok=True)
        self.mount("--bind", str(self.top / (folder or name)), str(where))
        return str(where)

    def attach(self, name: str, *mkfs: str) -> str:
        """Plug in a disk of 2 GB with a real file system, and do not mount it. Its device."""
        if not all(map(os.path.exists, ("/dev/loop-control", "/dev/fuse"))):
            raise Skip("no loop devices, or no FUSE")
        if shutil.which(mkfs[0]) is None:
            raise Skip(f"no {mkfs[0]} is here")
        image = self.top / f"{name}.img"
        image.touch()
        os.truncate(image, 2_000_000_000)
        subprocess.run([*mkfs, image], check=True, stdout=subprocess.DEVNULL)
        device = subprocess.check_output(["losetup", "-f", "--show", image], text=True).strip()
        self.loops[name] = device
        loop = os.path.basename(device)
        os.symlink(f"/sys/devices/virtual/block/{loop}", f"/sys/class/block/{loop}")
        return device

    def plug_through(self, driver: str, name: str) -> str:
        """Mount a disk that is attached, with a FUSE driver."""
        where = f"/media/mina/{name}"
        os.makedirs(where, exist_ok=True)
        subprocess.run([driver, self.loops[name], where], check=True, stdout=subprocess.DEVNULL)
        self.mounted.append(where)
        return where

    def plug_ntfs(self, name: str) -> str:
        """An NTFS disk. From here on the command may not empty its cache, like an ordinary user."""
        self.command = ["setpriv", "--bounding-set", "-sys_admin", SAFELIGHT]
        if name not in self.loops:
            self.attach(name, *NTFS)
        return self.plug_through("ntfs-3g", name)

    def plug_on_bus(self, name: str, disk: str) -> str:
        """Mount a volume that /sys shows on that disk. The system's disk is "ata1/sda"."""
        def show_in_sys(number: int, path: str) -> None:
            (folder := self.top / "devices" / path).mkdir(parents=True, exist_ok=True)
            os.symlink(folder, f"/sys/dev/block/{os.major(number)}:{os.minor(number)}")

        if "/sys/dev/block" not in self.mounted:
            self.mount("-t", "tmpfs", "none", "/sys/dev/block")
            show_in_sys(os.stat("/").st_dev, "ata1/sda")
        device = self.attach(name, "mkfs.ext4", "-q", "-O", "^has_journal")
        show_in_sys(os.stat(device).st_rdev, disk)
        (link := self.top / f"{name}.device").symlink_to(device)  # hides that it is an image
        self.mount("--no-canonicalize", "--mkdir", str(link), f"/media/mina/{name}")
        return self.mounted[-1]

    def pull(self, name: str) -> None:
        """Without asking."""
        subprocess.run(["umount", "-l", f"/media/mina/{name}"], check=True)
        self.mounted.remove(f"/media/mina/{name}")

    def card(self, name: str, reel: str, size: int = 300_000) -> pathlib.Path:
        """A card with one clip, which is returned."""
        clip = self.top / name / f"PRIVATE/M4ROOT/CLIP/{reel}C001_260120DB.MP4"
        clip.parent.mkdir(parents=True, exist_ok=True)
        clip.write_bytes(random.Random(reel).randbytes(size))
        return clip

    def say(self, who: str, *words: Any, exits: int = 0) -> dict[str, Any]:
        """The command, in somebody's home; "" is this laptop's own."""
        done = subprocess.run(
            [*self.command, "--json", "--home", self.top / who if who else self.home, *words],
            env=self.env, cwd=self.top, capture_output=True, text=True, stdin=subprocess.DEVNULL,
            check=False)
        assert done.returncode == exits, done.stdout + done.stderr
        told: dict[str, Any] = json.loads(done.stdout)
        return told

    def found(self, who: str = "maker", *more: str, need: int = 3,
              only_key: bool = False) -> None:
        """A production of five keepers, any `need` of which suffice."""
        keepers = []
        for city in ("Paris", "Berlin", "Oslo", "Lisbon", "Lyon")[:5 - more.count("--keeper")]:
            (self.top / city).mkdir()
            land = {"Paris": "France", "Lyon": "France"}.get(city, city + "land")
            keepers += ["--keeper", f"{city}={self.top / city},device={city},country={land}"]
        self.say(who, "init", "film", *keepers, "--need", str(need), "--locker", "camera",
                 "--no-passphrase", *more)
        if not only_key and not any(word.startswith("--trustee") for word in more):
            self.copy_key(who)

    def copy_key(self, who: str = "maker", *more: str) -> None:
        """A film's only key makes no kit and calls no card safe. No window finds the copy."""
        self.say(who, "home", "abroad", "--out=spare-key", "--new-no-passphrase", *more)
        shutil.rmtree(self.top / "spare-key")

    def kit(self, passphrase: str = "") -> pathlib.Path:
        """One in this laptop's home."""
        self.home.mkdir(parents=True, mode=0o700)
        (self.top / "words").write_text(passphrase)
        self.say("maker", "kit", "camera", "--out", self.home / "film.kit",
                 "--new-passphrase-file=words" if passphrase else "--new-no-passphrase")
        (self.top / "words").unlink()
        return self.home / "film.kit"

    def gate(self) -> list[str]:
        """Words by which a run stands still at its passphrase while the file `shut` is there."""
        return ["--passphrase-command", f"while [ -e {self.top}/shut ]; do sleep 0.1; done; echo x"]

    def start(self, *words: Any, **env: str) -> subprocess.Popen[str]:
        """The command, beside the test."""
        self.started.append(subprocess.Popen(
            [*self.command, *words], env={**self.env, **env}, cwd=self.top,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
        return self.started[-1]

    def close(self) -> None:
        """End what was started, and pull what was plugged in."""
        (self.top / "shut").unlink(missing_ok=True)
        for process in reversed(self.started):
            process.send_signal(signal.SIGCONT)
            process.terminate()
            process.wait(PATIENCE)
        for where in reversed(self.mounted):
            subprocess.run(["umount", "-l", where], check=False)
        for device in self.loops.values():
            subprocess.run(["losetup", "-d", device], check=False)


def run_cases(name: str, cases: Cases, short: Cases = ()) -> int:
    """Each on a laptop of its own. `short` has the cases of the short form."""
    if "SL_OWN_MOUNTS" not in os.environ:
        if subprocess.run(["unshare", "-m", "true"], capture_output=True, check=False).returncode:
            print("1..0 # SKIP this machine lets nobody mount a folder for a test")
            return 0
        os.execvpe("unshare", ["unshare", "-m", sys.executable, "-B", *sys.argv],
                   {**os.environ, "SL_OWN_MOUNTS": "1"})
    for top in filter(os.path.isdir, ("/media", "/run/media", "/mnt")):
        subprocess.run(["mount", "-t", "tmpfs", "none", top], check=True)
    chosen = chosen_cases(cases, short)
    failed = 0
    for number, case in enumerate(chosen, 1):
        folder = pathlib.Path(tempfile.mkdtemp(prefix="w", dir="/var/tmp"))  # a disk; a short name
        folder.chmod(0o755)
        laptop, end, well = Laptop(folder), "", "ok"
        try:
            case(laptop)
        except Skip as why:
            end = f" # SKIP {why}"
        except Exception:
            print("# " + traceback.format_exc().replace("\n", "\n# "))
            well, failed = "not ok", failed + 1
        finally:
            laptop.close()
            shutil.rmtree(folder, ignore_errors=True)
        print(f"{well} {number} - {name}__{case.__name__}{end}", flush=True)
    print(f"1..{len(chosen)}")
    return 1 if failed else 0
