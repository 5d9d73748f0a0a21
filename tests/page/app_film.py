# SPDX-License-Identifier: GPL-3.0-or-later
"""A production that the native program has stored, and the steps of getting its film back in
app.html. Its names, passphrase and footage are random, so that a search finds any trace of them."""
from __future__ import annotations

import functools
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
from typing import Any

from app_screens import AppUser
from laptop import until
from window import Screens

VIDEO = "document.querySelector('video')"
H264 = ["-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p"]
# Keepers that are read from a list can be held up from here, before the shards named in `late`.
HOLD = """((late) => {
    const post = Worker.prototype.postMessage;
    const released = new Promise((done) => { window.release = done; });
    Worker.prototype.postMessage = function (message, moved) {
        const send = () => post.call(this, message, moved);
        return late.includes(message.answer?.name) ? released.then(send) : send();
    };
})"""


def token(kind: str) -> str:
    """A name that is nowhere else."""
    return kind + os.urandom(6).hex().translate(str.maketrans("0123456789", "ghijklmnop"))


def files_in(top: pathlib.Path) -> dict[str, bytes]:
    """Every file but the checksum manifests that a restore adds."""
    return {str(path.relative_to(top)): path.read_bytes() for path in top.rglob("*")
            if path.is_file() and "ascmhl" not in path.parts}


class Production:
    """Three keepers, of which any two suffice. The first two disks have the same name, and the
    third has its keeper in a subfolder. The key is on `stick`."""

    def __init__(self, top: pathlib.Path) -> None:
        self.top, self.passphrase, self.name = top, token("pass"), token("film")
        self.disks = [top / "a/NO NAME", top / "b/NO NAME", top / "BLUE"]
        places = [*self.disks[:2], self.disks[2] / "old/backup"]
        self.stick, self.home = top / "STICK", top / "STICK/safelight"
        for folder in (*places, self.stick):
            folder.mkdir(parents=True)
        (top / "passphrase").write_text(self.passphrase)
        keepers = [f"--keeper=k{n}={place},device=d{n}" for n, place in enumerate(places)]
        self.run("init", self.name, *keepers, "--need=2", "--locker=camera", "--low-memory")
        self.run("home", "abroad", "--out", top / "spare-key", "--new-no-passphrase")
        self.keepers = [next(place.iterdir()) for place in places]

    def run(self, *words: Any, home: pathlib.Path | None = None) -> Any:
        """The native program's answer."""
        done = subprocess.run(
            [os.environ["SAFELIGHT"], "--json", "--home", home or self.home, *words,
             *([] if home else ["--passphrase-file=passphrase"])],
            cwd=self.top, capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return json.loads(done.stdout)

    def put(self, path: str, content: bytes = b"") -> pathlib.Path:
        """A file, and the folders above it."""
        (self.top / path).parent.mkdir(parents=True, exist_ok=True)
        (self.top / path).write_bytes(content)
        return self.top / path

    def shoot(self, path: str, width: int, *how: str) -> pathlib.Path:
        """A real clip of two seconds."""
        clip = self.put(path)
        subprocess.run(["ffmpeg", "-v", "error", "-y", "-f", "lavfi", "-i",
                        f"testsrc2=s={width}x180:d=2:r=10", *(how or H264), clip], check=True)
        return clip

    def offload(self, card: str, roll: str) -> set[pathlib.Path]:
        """Returns the shards that it has added."""
        before = self.shards()
        self.run("offload", card, "--to=camera", f"--roll={roll}")
        return self.shards() - before

    def shards(self) -> set[pathlib.Path]:
        """At all keepers."""
        return {shard for keeper in self.keepers for shard in keeper.glob("f/*/*")}

    def folder(self, name: str) -> pathlib.Path:
        """An empty one to save to."""
        (self.top / "out" / name).mkdir(parents=True)
        return self.top / "out" / name


def show_footage(user: Screens) -> None:
    """From any place to the library, once it has listed every roll."""
    user.place("footage")
    user.has("[data-listed]")


def open_footage(user: AppUser, film: Production, *disks: pathlib.Path) -> None:
    """From Start, with these disks or with all."""
    user.open_film(film.stick, disks or film.disks, film.passphrase)
    show_footage(user)


def tile(name: str) -> str:
    """The selector of a clip in the library."""
    return f'.clip[title={json.dumps(name, ensure_ascii=False)}]'


def search(user: Screens, text: str) -> int:
    """Returns how many clips the library has found."""
    user.run("part('search').select()")
    user.write("#search", text)
    user.has("#found")
    return int(user.run("part('found').dataset.count"))


def save_for_editing(user: Screens, what: str) -> None:
    """`what` is "proxies" or "cut"."""
    user.click("save-for-editing")
    user.click("save-" + what)


def plays(user: AppUser, width: int) -> None:
    """Waits for moving pictures of that width. The first clip of a tab needs an answer."""
    user.has("video, #private-window")
    if user.count("#private-window"):
        user.click("private-window")
    until(lambda: user.run(f"{VIDEO}?.currentTime > 0 && {VIDEO}.videoWidth === {width}"),
          user.text)


def save_to(user: AppUser, folder: pathlib.Path) -> None:
    """On the screen that asks where."""
    user.at("save")
    user.choose_folders(folder)


def result(user: AppUser) -> str:
    """How the newest save has ended: "saved" or "failed"."""
    user.has("[data-save]")
    user.gone("[data-save=running]")
    return str(user.attribute("[data-save]", "data-save"))


def dismiss(user: AppUser) -> None:
    """Closes the result, with its warnings."""
    user.click("read")
    user.gone("[data-save]")


@functools.cache
def first_pack(film: Production, shards: frozenset[pathlib.Path]) -> set[pathlib.Path]:
    """The shards of B002's first pack. Names do not tell, and packs are stored in any order."""
    def is_needed(shard: pathlib.Path, other_keeper: pathlib.Path) -> bool:
        with tempfile.TemporaryDirectory(dir=film.top) as name:
            work = pathlib.Path(name)
            shutil.copytree(film.home, work / "home")  # a home remembers what was missing
            hidden = {shard: work / "shard", other_keeper: work / "keeper"}
            for there, away in hidden.items():
                there.rename(away)
            subprocess.run([os.environ["SAFELIGHT"], "--home", work / "home", "restore",
                            "--passphrase-file=passphrase", "camera/B002/CLIP/B2.MXF",
                            work / "out"], cwd=film.top, capture_output=True, check=False)
            for there, away in hidden.items():
                away.rename(there)
            return not any((work / "out").rglob("B2.MXF"))  # it lies in two shards of that pack

    by_age = sorted(shards, key=lambda shard: shard.stat().st_mtime_ns)
    return {next(shard for shard in by_age
                 if keeper in shard.parents and is_needed(shard, film.keepers[n - 1]))
            for n, keeper in enumerate(film.keepers)}


def begin_a_held_save(user: AppUser, film: Production, shards: set[pathlib.Path],
                      out: pathlib.Path) -> None:
    """Of the roll B002, until a part is written. Its later packs wait for release()."""
    user.again()
    user.click("open-film")
    user.choose_folders(film.stick)
    user.answer("passphrase", passphrase=film.passphrase)
    user.at("choose-keepers")
    for disk in film.disks:
        user.run(f"addFolder({{files: {user.listing_of(disk)}}}).then(() => true)")
    user.click("continue")
    show_footage(user)
    late = [shard.name for shard in shards - first_pack(film, frozenset(shards))]
    user.run(f"{HOLD}({json.dumps(late)})")
    user.click("save-roll-B002")
    save_to(user, out)
    until(lambda: user.run("document.querySelector('[data-save] progress')?.value > 4e6"),
          user.text)
