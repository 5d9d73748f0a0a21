#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares network keepers with other programs, in one run. bench/far builds and calls this.

  offload   to four `safelight keep` servers on loopback and a folder, compared with five folders
  daemon    PUT and GET of shards by curl, compared with Debian's nginx
  lines     restore over one connection per keeper (20 Mbit/s, 150 ms each way), compared with
            restic over SFTP on one such connection; uses network namespaces and needs root

All data is on a tmpfs, so this machine's disk has no effect. A ratio is the median of the ratios
within each round. The output is rows of bench/benchmarks.md. A full run takes about six
minutes. `lines` takes four of them, and does not need an idle machine.
"""
import argparse
import contextlib
import json
import os
import pathlib
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time

import common
from common import MIB

FULL = 4 * MIB
KBIT, DELAY_MS = 20000, 150


def words():
    p = argparse.ArgumentParser(description=__doc__,
                                formatter_class=argparse.RawDescriptionHelpFormatter)
    p.add_argument("--safelight", required=True)
    p.add_argument("--line", required=True)
    p.add_argument("--rounds", type=int, default=3)
    p.add_argument("--mib", type=int, default=512, help="footage of an offload")
    p.add_argument("--lines-mib", type=int, default=740, help="footage restored over lines")
    p.add_argument("--restic-mib", type=int, default=96, help="and of these by restic; 0: none")
    p.add_argument("--objects", type=int, default=64, help="full objects put and got")
    p.add_argument("what", nargs="*", default=["offload", "daemon", "lines"])
    return p.parse_args()


def run(argv, good=(0,), env=None):
    """Run it; (seconds, what it printed)."""
    cost = common.timed(argv, env, good)
    return cost.seconds, cost.said


def say(name, value):
    print(f"| {name} | {value} |", flush=True)


class Servers:
    """Daemons of ours and of others, stopped in any case."""

    def __init__(self, safelight, at):
        self.safelight, self.at, self.children = safelight, at, []

    def start(self, argv, ready, env=None):
        """Start it, and wait until ready() is true."""
        child = subprocess.Popen([str(w) for w in argv], stdin=subprocess.DEVNULL,
                                 stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                 env=env or common.scrubbed())
        self.children.append(child)
        for _ in range(400):
            if ready():
                return child
            if child.poll() is not None:
                break
            time.sleep(0.05)
        sys.exit(f"{argv[:4]} did not start")

    def keep(self, name, host, port, space=None):
        """A daemon of ours; the file with its invitation."""
        root, invite = self.at / name, self.at / f"{name}.access"
        root.mkdir()
        inside = ["ip", "netns", "exec", space] if space else []
        self.start([*inside, self.safelight, "keep", "--root", root, "--listen", f"{host}:{port}"],
                   lambda: answers(host, port, inside))
        line = run([self.safelight, "keep", "invite", "--root", root, "--address",
                    f"{host}:{port}"])[1].strip()
        invite.write_text(line + "\n")
        invite.chmod(0o600)
        return invite

    def stop(self):
        for child in reversed(self.children):
            child.send_signal(signal.SIGTERM)
        for child in self.children:
            with contextlib.suppress(subprocess.TimeoutExpired):
                child.wait(10)
            child.kill()
        self.children = []


def answers(host, port, inside=()):
    return subprocess.run([*inside, "bash", "-c", f"exec 3<>/dev/tcp/{host}/{port}"],
                          capture_output=True, check=False).returncode == 0


def free_ports(count):
    import socket
    socks = [socket.socket() for _ in range(count)]
    for s in socks:
        s.bind(("127.0.0.1", 0))
    ports = [s.getsockname()[1] for s in socks]
    for s in socks:
        s.close()
    return ports


class Production:
    """One film: its home and its keepers."""

    def __init__(self, safelight, home, keepers, inside=()):
        self.words = [*inside, safelight, "--quiet", "--progress", "none", "--home", home]
        specs = [w for k in keepers for w in ("--keeper", k)]
        run([*self.words, "init", "bench", *specs, "--need", "3", "--locker", "camera",
             "--no-passphrase"])
        run([*self.words, "home", "abroad", f"--out={home}-spare", "--new-no-passphrase"])

    def offload(self, card, roll):
        return run([*self.words, "offload", card, "--to", "camera", "--roll", roll], (0, 7))[0]

    def restore(self, roll, dest):
        seconds, text = run([*self.words, "--json", "restore", f"camera/{roll}", dest])
        return seconds, json.loads(text)


# --- the three benches


def bench_offload(args, at):
    servers = Servers(args.safelight, at)
    common.make_card(at / "card", args.mib)
    try:
        ports = free_ports(4)
        far = [f"k{i}=@{servers.keep(f'keep{i}', '127.0.0.1', p)},device=d{i}"
               for i, p in enumerate(ports)]
        (at / "folder").mkdir()
        far.append(f"k4={at}/folder,device=d4")
        near = []
        for i in range(5):
            (at / f"near{i}").mkdir()
            near.append(f"k{i}={at}/near{i},device=d{i}")
        one = Production(args.safelight, at / "home-far", far)
        two = Production(args.safelight, at / "home-near", near)
        ratios, rates = [], []
        for number in range(args.rounds):
            seconds = {}
            for name, p in (("far", one), ("near", two))[::1 if number % 2 else -1]:
                seconds[name] = p.offload(at / "card", f"R{number}")
            ratios.append(seconds["near"] / seconds["far"])
            rates.append(args.mib / seconds["far"])
        say("offload to four `safelight keep` servers and a folder / to five folders",
            f"{statistics.median(ratios):.2f} ({statistics.median(rates):.0f} MiB/s)")
    finally:
        servers.stop()


NGINX = """daemon off; worker_processes 2; pid {at}/nginx.pid; error_log {at}/nginx.err;
load_module modules/ngx_http_dav_ext_module.so;
events {{ worker_connections 64; }}
http {{ access_log off; client_body_temp_path {at}/ntmp; client_max_body_size 16m;
  server {{ listen 127.0.0.1:{port} ssl; ssl_certificate {at}/cert.pem;
    ssl_certificate_key {at}/key.pem;
    location / {{ root {at}/nroot; dav_methods PUT; create_full_put_path on; }} }} }}
"""


def curl_config(path, lines):
    path.write_text("\n".join(lines) + "\n")
    path.chmod(0o600)
    return ["curl", "-sS", "-k", "--fail", "-K", path]


def bench_daemon(args, at):
    servers = Servers(args.safelight, at)
    os.makedirs(at / "nroot"), os.makedirs(at / "ntmp"), os.makedirs(at / "got")
    common.fill(at / "object", FULL)
    ours, theirs = free_ports(2)
    run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
         "-nodes", "-keyout", at / "key.pem", "-out", at / "cert.pem", "-days", "2", "-subj",
         "/CN=localhost"])
    (at / "nginx.conf").write_text(NGINX.format(at=at, port=theirs))
    os.chmod(at / "nroot", 0o777), os.chmod(at / "ntmp", 0o777)
    try:
        invite = servers.keep("keep", "127.0.0.1", ours).read_text().split()
        token = dict(word.split("=", 1) for word in invite[1:])
        servers.start(["nginx", "-c", at / "nginx.conf"], lambda: answers("127.0.0.1", theirs))
        folder, ratios = os.urandom(16).hex(), {"put": [], "get": []}
        seen = {"put": [], "get": []}
        run(["curl", "-sS", "-k", "-X", "PUT", "-K", write_token(at, token["write"]), "-o",
             "/dev/null", f"https://127.0.0.1:{ours}/1/{folder}"], good=range(256))
        for number in range(args.rounds):
            names = [os.urandom(16).hex() for _ in range(args.objects)]
            paths = [f"f/{n[:2]}/{n}" for n in names]
            seconds = {}
            for who, base, auth in (
                    ("ours", f"https://127.0.0.1:{ours}/1/{folder}", token),
                    ("theirs", f"https://127.0.0.1:{theirs}", None))[::1 if number % 2 else -1]:
                for verb in ("put", "get"):
                    lines = []
                    if auth:
                        lines.append('header = "Authorization: Bearer '
                                     + auth["write" if verb == "put" else "read"] + '"')
                    for p in paths:
                        lines.append(f'url = "{base}/{p}"')
                        lines.append(f'upload-file = "{at}/object"' if verb == "put"
                                     else 'output = "/dev/null"')
                    if verb == "put":
                        lines += ['output = "/dev/null"'] * len(paths)
                    seconds[who, verb] = run(curl_config(at / "curl.conf", lines))[0]
            for verb in ("put", "get"):
                ratios[verb].append(seconds["theirs", verb] / seconds["ours", verb])
                seen[verb].append(args.objects * 4 / seconds["ours", verb])
        for verb in ("put", "get"):
            say(f"`safelight keep` / nginx with WebDAV and TLS, {verb.upper()} of shards by curl",
                f"{statistics.median(ratios[verb]):.2f} "
                f"({statistics.median(seen[verb]):.0f} MiB/s)")
    finally:
        servers.stop()


def write_token(at, token):
    path = at / "token.conf"
    path.write_text(f'header = "Authorization: Bearer {token}"\n')
    path.chmod(0o600)
    return path


class Lines:
    """A namespace for us, one for each keeper, and a bad line to each."""

    def __init__(self, args, at, count):
        self.at, self.spaces, self.relays = at, [f"slb{os.getpid()}h"], []
        run(["ip", "netns", "add", self.spaces[0]])
        for i in range(count):
            space = f"slb{os.getpid()}k{i}"
            run(["ip", "netns", "add", space])
            self.spaces.append(space)
            control = at / f"line{i}"
            control.write_text("delay_ms=0 kbit=0 queue_kib=4096\n")
            child = subprocess.Popen(
                [args.line, self.spaces[0], f"10.77.{i}.1", space, f"10.77.{i}.2", f"slb{i}",
                 str(control)], stdout=subprocess.PIPE, text=True, env=common.scrubbed())
            if child.stdout.readline() != "ready\n":
                sys.exit("a line does not come up")
            self.relays.append(child)

    def shape(self, kbit, delay_ms):
        """The queue holds what is under way both ways and a quarter of a second more."""
        queue = max(kbit * (delay_ms + 250) // 8000, 1) if kbit else 4096
        for i in range(len(self.relays)):
            (self.at / f"line{i}").write_text(
                f"delay_ms={delay_ms} kbit={kbit} queue_kib={queue}\n")
        time.sleep(0.3)  # bench_line looks ten times a second

    def received(self):
        """Bytes that have come to us."""
        text = run(["ip", "netns", "exec", self.spaces[0], "cat", "/proc/net/dev"])[1]
        return sum(int(line.split()[1]) for line in text.splitlines()[2:] if " lo:" not in line)

    def stop(self):
        for child in self.relays:
            child.terminate()
            child.wait()
        for space in self.spaces:
            subprocess.run(["ip", "netns", "del", space], check=False)


def bench_lines(args, at):
    count = 5
    lines, servers = Lines(args, at, count), Servers(args.safelight, at)
    home = ["ip", "netns", "exec", lines.spaces[0]]
    common.make_card(at / "card", args.lines_mib)
    try:
        keepers = [f"k{i}=@{servers.keep(f'keep{i}', f'10.77.{i}.2', 7000, lines.spaces[i + 1])}"
                   for i in range(count)]
        film = Production(args.safelight, at / "home", keepers, home)
        film.offload(at / "card", "A001")
        lines.shape(KBIT, DELAY_MS)
        seconds, told = film.restore("A001", at / "back")
        share = report_restore(seconds, told)
        if args.restic_mib > 0:
            lines.shape(0, 0)
            common.make_card(at / "less", args.restic_mib)
            restic = Restic(servers, at, lines.spaces[1], home)
            restic.store(at / "less")
            lines.shape(KBIT, DELAY_MS)
            took = restic.fetch(at / "back-restic")
            say(f"restic over SFTP on one connection, {args.restic_mib} MiB of footage",
                f"{args.restic_mib * MIB / took / (KBIT * 125):.2f} of its capacity ({took:.0f} s)")
            say("restore / restic, footage per second",
                f"{args.lines_mib * took / args.restic_mib / seconds:.1f}")
        return share
    finally:
        servers.stop()
        lines.stop()


def report_restore(seconds, told):
    gave = [k["gave_shards"] for k in told["keepers"]]
    used = sum(1 for g in gave if g > 0)
    share = sum(gave) * FULL / seconds / (used * KBIT * 125)
    say(f"restore from {used} connections of 20 Mbit/s, 150 ms each way",
        f"{share:.2f} of their capacity ({seconds:.0f} s, {sum(gave) * FULL // MIB} MiB of shards)")
    return share


class Restic:
    """A repository behind sshd on the first line."""

    def __init__(self, servers, at, space, home):
        self.at, self.home = at, home
        keys = at / "ssh"
        keys.mkdir(mode=0o700)
        for name in ("host", "user"):
            run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", keys / name])
        shutil.copy(keys / "user.pub", keys / "authorized")
        os.makedirs("/run/sshd", exist_ok=True)
        (keys / "sshd").write_text(
            f"Port 7022\nListenAddress 10.77.0.2\nHostKey {keys}/host\nUsePAM no\nStrictModes no\n"
            f"AuthorizedKeysFile {keys}/authorized\nPidFile {keys}/pid\n"
            "PermitRootLogin yes\nSubsystem sftp internal-sftp\n")
        servers.start(["ip", "netns", "exec", space, "/usr/sbin/sshd", "-D", "-f", keys / "sshd"],
                      lambda: answers("10.77.0.2", 7022, home))
        (at / "restic.pass").write_text("bench\n")
        ssh = (f"ssh -q -p 7022 -i {keys}/user -o StrictHostKeyChecking=no "
               f"-o UserKnownHostsFile=/dev/null -o IdentityAgent=none root@10.77.0.2 -s sftp")
        self.words = [*home, "restic", "-q", "-r", f"sftp:root@10.77.0.2:{at}/restic",
                      "--no-cache", "-o", f"sftp.command={ssh}", "--password-file",
                      at / "restic.pass"]

    def store(self, card):
        run([*self.words, "init"], env=common.scrubbed(self.at))
        run([*self.words, "backup", card], env=common.scrubbed(self.at))

    def fetch(self, dest):
        return run([*self.words, "restore", "latest", "--target", dest],
                   env=common.scrubbed(self.at))[0]


def main():
    args = words()
    print(f"`bench/far`, load {os.getloadavg()[0]:.1f} at the start\n")
    say("job", "result")
    print("|---|---|")
    benches = {"offload": bench_offload, "daemon": bench_daemon, "lines": bench_lines}
    for what in args.what:
        if what not in benches:
            sys.exit(f"no bench is called '{what}': {' '.join(benches)}")
        at = pathlib.Path(tempfile.mkdtemp(prefix="safelight-far-", dir="/dev/shm"))
        os.chmod(at, 0o755)
        try:
            benches[what](args, at)
        finally:
            shutil.rmtree(at, ignore_errors=True)


if __name__ == "__main__":
    main()
