#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How much of a thin line is used that dies time and again. bench/thin builds and calls this.

A roll waits at home for far keepers, one of each kind, which all stand behind one line: 2 Mbit/s,
5 % of the packets lost, dead for 30 s of every 90. `send --stay` runs for some minutes. What left
the spool meanwhile, proved, is held against what the line could have carried while it was up. Two
namespaces are joined by bench_line; needs root. Everything lies on a tmpfs.
"""
import argparse
import contextlib
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

import common
import far

FULL = 4 * common.MIB
KINDS = ("keep", "s3", "sftp", "dav")


def words() -> argparse.Namespace:
    p = argparse.ArgumentParser(description=__doc__,
                                formatter_class=argparse.RawDescriptionHelpFormatter)
    p.add_argument("--safelight", required=True)
    p.add_argument("--line", required=True)
    p.add_argument("--seconds", type=int, default=540, help="each line is used for so long")
    p.add_argument("--mib", type=int, default=240, help="footage that waits")
    p.add_argument("--kbit", type=int, default=2000)
    p.add_argument("--loss", type=float, default=5, help="per cent of the packets, each way")
    p.add_argument("--delay-ms", type=int, default=20, help="each way")
    p.add_argument("--dead", type=int, default=30, help="seconds of every --cycle")
    p.add_argument("--cycle", type=int, default=90)
    p.add_argument("--congestion", default="cubic", help="that TCP begins with: Debian's")
    p.add_argument("--beside", default="", help="another safelight, to run beside this one")
    p.add_argument("--verbose", action="store_true", help="say when each object has left")
    p.add_argument("what", nargs="*", help="kinds of keepers: keep s3 sftp dav, or all (default)")
    return p.parse_args()


class Line:
    """Two namespaces and the line between them; each keeper has an address of its own."""

    def __init__(self, args: argparse.Namespace, at: pathlib.Path, number: int) -> None:
        self.args, self.control = args, at / "line"
        self.home, self.there = (f"slt{os.getpid()}{side}{number}" for side in "ab")
        for space in (self.home, self.there):
            far.run(["ip", "netns", "add", space])
        self.control.write_text("delay_ms=0 kbit=0 queue_kib=4096\n")
        self.relay = subprocess.Popen(
            [args.line, self.home, "10.77.0.1", self.there, "10.77.0.2", f"slt{number}",
             str(self.control)], stdout=subprocess.PIPE, text=True, env=common.scrubbed())
        if self.relay.stdout is None or self.relay.stdout.readline() != "ready\n":
            sys.exit("the line does not come up")
        for place in range(len(KINDS)):
            self.inside(self.there, "ip", "addr", "add", f"10.78.{place}.1/32", "dev", "lo")
        self.inside(self.home, "ip", "route", "add", "10.78.0.0/16", "dev", f"slt{number}",
                    "congctl", args.congestion)

    @staticmethod
    def inside(space: str, *argv: str) -> None:
        far.run(["ip", "netns", "exec", space, *argv])

    def shape(self, dead: bool) -> None:
        a = self.args
        self.control.write_text(f"delay_ms={a.delay_ms} kbit={a.kbit} queue_kib=64 "
                                f"loss_ppm={int(a.loss * 10000)} cut={int(dead)}\n")

    def stop(self) -> None:
        self.relay.terminate()
        self.relay.wait()
        for space in (self.home, self.there):
            subprocess.run(["ip", "netns", "del", space], check=False)


class Keepers(far.Servers):
    """One of each kind, behind the line; each says how `init` is to be told of it."""

    def __init__(self, safelight: str, at: pathlib.Path, line: Line) -> None:
        super().__init__(safelight, at)
        self.line, self.near = line, ["ip", "netns", "exec", line.there]
        far.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                 "ec_paramgen_curve:P-256", "-nodes", "-keyout", at / "key.pem", "-out",
                 at / "cert.pem", "-days", "2", "-subj", "/CN=keeper"])

    def access(self, name: str, text: str) -> list[str]:
        path = self.at / f"{name}.words"
        path.write_text(text)
        path.chmod(0o600)
        return ["--access", f"{name}={path}"]

    def pin(self) -> str:
        said = far.run(["openssl", "x509", "-in", self.at / "cert.pem", "-noout", "-fingerprint",
                        "-sha256"])[1]
        return str(said).split("=")[1].strip().replace(":", "").lower()

    def add(self, kind: str) -> list[str]:
        host = f"10.78.{KINDS.index(kind)}.1"
        return ["--keeper", *getattr(self, f"add_{kind}")(host)]

    def add_keep(self, host: str) -> list[str]:
        return [f"keep=@{self.keep('keep', host, 7000, self.line.there)},device=a"]

    def add_s3(self, host: str) -> list[str]:
        folder = self.at / "s3"
        folder.mkdir()
        fake = pathlib.Path(__file__).parent.parent / "tests" / "keeper" / "s3_fake.py"
        self.start([*self.near, "/usr/bin/python3", fake, folder, host],
                   (folder / "port").exists)
        port = (folder / "port").read_text().strip()
        return [f"s3=s3://{host}:{port}/films,tls=no,device=b",
                *self.access("s3", "access-key=bench\nsecret-key=bench\n")]

    def add_sftp(self, host: str) -> list[str]:
        keys, data = self.at / "ssh", self.at / "sftp"
        keys.mkdir(mode=0o700)
        data.mkdir()
        for name in ("host", "user"):
            far.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", keys / name])
        shutil.copy(keys / "user.pub", keys / "authorized")
        os.makedirs("/run/sshd", exist_ok=True)
        (keys / "sshd").write_text(
            f"Port 7022\nListenAddress {host}\nHostKey {keys}/host\nUsePAM no\nStrictModes no\n"
            f"AuthorizedKeysFile {keys}/authorized\nPidFile {keys}/pid\n"
            "PermitRootLogin yes\nSubsystem sftp internal-sftp\n")
        self.start([*self.near, "/usr/sbin/sshd", "-D", "-f", keys / "sshd"],
                   lambda: far.answers(host, 7022, self.near))
        shown = " ".join((keys / "host.pub").read_text().split()[:2])
        return [f"sftp=sftp://root@{host}:7022{data},host-key={shown},device=c",
                *self.access("sftp", f"key=@{keys}/user\n")]

    def add_dav(self, host: str) -> list[str]:
        data = self.at / "dav"
        data.mkdir()
        self.start([*self.near, "rclone", "serve", "webdav", data, "--addr", f"{host}:7080",
                    "--cert", self.at / "cert.pem", "--key", self.at / "key.pem", "--user", "film",
                    "--pass", "bench", "--config", self.at / "no-rclone.conf"],
                   lambda: far.answers(host, 7080, self.near))
        return [f"dav=davs://film@{host}:7080/,pin={self.pin()},device=d",
                *self.access("dav", "password=bench\n")]


def waiting(home: pathlib.Path) -> int:
    """Full objects in the spool, for all keepers together."""
    return sum(1 for p in home.glob("productions/*/spool/*/f/**/*") if p.is_file())


class Watched:
    """`send --stay` on a line that dies, and when what has left."""

    def __init__(self, args: argparse.Namespace, line: Line, film: "Film") -> None:
        self.args, self.line, self.film, self.left = args, line, film, waiting(film.home)
        self.begin = time.monotonic()
        self.gone: list[float] = []
        line.shape(False)
        self.dead = False
        self.child = subprocess.Popen(
            [str(w) for w in (*film.words, "send", "--stay")], stdout=subprocess.DEVNULL,
            stderr=None if args.verbose else subprocess.DEVNULL, env=common.scrubbed())

    def up(self, seconds: float) -> float:
        """How long the line was up, of the first so many seconds."""
        a = self.args
        whole, rest = divmod(seconds, a.cycle)
        return whole * (a.cycle - a.dead) + min(rest, a.cycle - a.dead)

    def look(self) -> bool:
        passed = time.monotonic() - self.begin
        dead = passed % self.args.cycle >= self.args.cycle - self.args.dead
        if dead != self.dead:
            self.line.shape(dead)
            self.dead = dead
        now = waiting(self.film.home)
        if now < self.left and self.args.verbose:
            print(f"{passed:6.1f} s: {self.left - now} left, {now} wait", flush=True)
        self.gone += [passed] * (self.left - now)
        self.left = now
        return now > 0 and passed < self.args.seconds and self.child.poll() is None

    def result(self) -> float:
        """Of the line while it was up, until the last object had left."""
        self.child.terminate()
        self.child.wait()
        if not self.gone:
            return 0
        return len(self.gone) * FULL * 8 / (self.up(self.gone[-1]) * self.args.kbit * 1000)


class Film:
    """A production with a folder at home and far keepers, and a roll that waits for these."""

    def __init__(self, safelight: str, at: pathlib.Path, line: Line, kinds: list[str],
                 mib: int) -> None:
        self.home, self.servers = at / "home", Keepers(safelight, at, line)
        self.words = ["ip", "netns", "exec", line.home, safelight, "--progress", "none", "--home",
                      self.home]
        (at / "near").mkdir()
        keepers = [w for kind in kinds for w in self.servers.add(kind)]
        need = max(len(kinds) - 1, 1)
        far.run([*self.words, "init", "bench", "--keeper", f"near={at}/near,device=e", *keepers,
                 "--need", need, "--locker", "camera", "--no-passphrase"])
        far.run([*self.words, "home", "abroad", "--out", at / "spare-key", "--new-no-passphrase"])
        common.make_card(at / "card", mib)
        line.shape(True)
        far.run([*self.words, "offload", at / "card", "--to", "camera", "--roll", "A001"],
                range(10))
        shutil.rmtree(at / "card")


def main() -> None:
    args = words()
    programs = [args.safelight] + ([args.beside] if args.beside else [])
    rows = [list(KINDS) if kind == "all" else [kind] for kind in args.what or ["all"]]
    far.say(f"`bench/thin`, {args.kbit} kbit/s, {args.loss:g} % lost, {2 * args.delay_ms} ms, dead "
            f"for {args.dead} s of every {args.cycle}", "capacity used")
    print("|---|---|")
    with contextlib.ExitStack() as over:
        runs = []
        for number, (kinds, program) in enumerate((r, p) for r in rows for p in programs):
            at = pathlib.Path(tempfile.mkdtemp(prefix="safelight-thin-", dir="/dev/shm"))
            os.chmod(at, 0o755)
            over.callback(shutil.rmtree, at, ignore_errors=True)
            line = Line(args, at, number)
            over.callback(line.stop)
            film = Film(program, at, line, kinds, args.mib)
            over.callback(film.servers.stop)
            runs.append((f"{', '.join(kinds)}{' (beside)' if program == args.beside else ''}",
                         line, film))
        watched = [(name, Watched(args, line, film)) for name, line, film in runs]
        while any([w.look() for _, w in watched]):
            time.sleep(0.1)
        for name, w in watched:
            far.say(name, f"{w.result():.2f}")


if __name__ == "__main__":
    main()
