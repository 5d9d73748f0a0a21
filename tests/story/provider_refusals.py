#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server's refusal is shown, proves nothing, blames nobody and leaves no mark. Prints TAP.

usage: provider_refusals.py SAFELIGHT [PART-OF-A-CASE'S-NAME]
"""
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import traceback

PROGRAM = os.path.abspath(sys.argv[1])
TESTS = pathlib.Path(__file__).resolve().parent.parent
os.environ.update(LC_ALL="C", SAFELIGHT=PROGRAM, PYTHONDONTWRITEBYTECODE="1")
SHARDS, ENTRIES, OBJECTS = (rf"^(GET|HEAD|POST).*/{kind}/../" for kind in ("f", "s", "[fs]"))
BLAME = re.compile(r"\blied\b|altered|damaged|intact|lost cloud|lacks|is missing|to rebuild")
BLAME_IN_JSON = re.compile(r'"(keeper-(damaged|missing|lacks|lies)|cannot-rebuild|damaged)"[,\]}]'
                           r'|"(lied|lacks)_\w+":[1-9]|lost cloud')
LIMIT, NO_ACCESS = "limit is reached; try again later", "the server refuses access"
KINDS = {LIMIT: "server-limit", NO_ACCESS: "server-refuses"}
AS_JSON = ("--json", "--progress=json")
PASSWORD = "the-password"


def s3_error(status, code, message):
    return f"{status} <Error><Code>{code}</Code><Message>{message}</Message></Error>"


# Each has the kind of keeper, the server's response, and what the user must see.
REFUSALS = {
    "s3_cap": ("s3", s3_error(403, "AccessDenied", "cap exceeded&#x202e;"),
               LIMIT + r".*cap exceeded\\u\{202e\}"),
    "s3_no_reason": ("s3", "403", NO_ACCESS),
    "s3_expired": ("s3", s3_error(400, "ExpiredToken", "Too old"), NO_ACCESS + ".*Too old"),
    "s3_quota": ("s3", s3_error(403, "QuotaExceeded", "Used up"), LIMIT + ".*Used up"),
    "s3_rate": ("s3", s3_error(503, "SlowDown", "Too fast"), LIMIT + ".*Too fast"),
    "dav_rate": ("dav", "429 Too fast", LIMIT + ".*Too fast"),
    "dav_bandwidth": ("dav", "509 Used up", LIMIT + ".*Used up"),
    "dav_unpaid": ("dav", "402 Please pay", LIMIT + ".*Please pay"),
    "dav_denied": ("dav", "403 Forbidden", NO_ACCESS),
    "dav_expired": ("dav", f"401 {PASSWORD} has expired", NO_ACCESS),
    "sftp_quota": ("sftp", "4 over quota", LIMIT + ".*over quota"),
    "sftp_denied": ("sftp", "3 Suspended", NO_ACCESS + ".*Suspended"),
    "keep_revoked": ("keep", "401", NO_ACCESS),
}
RETRIED = ("s3_rate", "dav_rate")  # each command waits and tries again, so they get a shorter case


class Skip(Exception):
    pass


def read(path):
    return pathlib.Path(path).read_text("utf-8").strip()


def run(*args, code=0, home="home"):
    done = subprocess.run([PROGRAM, "--home", home, *args], text=True, check=False,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL if args[0] == "--json" else subprocess.STDOUT)
    assert code in (None, done.returncode), (args, done.returncode, done.stdout)
    return done.stdout


class World(contextlib.ExitStack):
    """A production with one roll, on a disk and on a server. Either is enough to restore it."""

    def start(self, script, *args):
        process = self.enter_context(subprocess.Popen(
            [sys.executable, TESTS / "keeper" / script, *args], text=True, stdin=subprocess.PIPE,
            stdout=subprocess.PIPE))
        self.callback(process.terminate)
        return process

    def start_daemon(self, script, *args):
        command, folder = ["sh", TESTS / "servers" / script], os.path.abspath("server")
        if subprocess.call([*command, "start", folder, *args], stdout=subprocess.DEVNULL) == 77:
            raise Skip("the server is not installed")
        self.callback(subprocess.call, [*command, "stop", folder])
        shutil.copy("server/keeper.access", "access")

    def start_relay(self, *args):
        self.relay = self.start("bad_relay.py", *args)
        return dict(line.split() for line in iter(self.relay.stdout.readline, "ready\n"))

    def start_server(self, kind):
        access = pathlib.Path("access")
        access.touch(0o600)
        if kind == "sftp":
            self.start_daemon("sshd.sh", "keeper/bad_sftp.py")
            return f"{read('server/url')},{read('server/labels')}"
        if kind == "keep":
            self.start_daemon("keep.sh")
            access.write_text("\n".join(re.findall(r"(?:write|read|audit)=\w+", read(access))))
            return "keep://127.0.0.1:{port}/{pin}".format(
                **self.start_relay(read("server/port"), "--tls", "."))
        if kind == "dav":
            access.write_text(f"user=a\npassword={PASSWORD}\n")
            server = self.start("dav_fake.py")
            port = server.stdout.readline().split()[1]
            drain = self.enter_context(
                subprocess.Popen(["tee", "log"], stdin=server.stdout, stdout=subprocess.DEVNULL))
            self.callback(drain.terminate)
        else:
            access.write_text("access-key=a\nsecret-key=b\n")
            server = self.start("s3_fake.py", ".")
            while server.poll() is None and not os.path.exists("port"):
                time.sleep(0.02)
            port = read("port")
        return f"{kind}://127.0.0.1:{self.start_relay(port)['port']}/good"

    def set_up(self, kind, response, shown):
        self.relay, self.response, self.shown = None, response, shown
        os.chdir(self.enter_context(tempfile.TemporaryDirectory(dir="/var/tmp")))
        self.address = self.start_server(kind)
        self.behave("honest")
        for folder in ("disk", "card", "parcels"):
            os.mkdir(folder)
        pathlib.Path("card/clip").write_bytes(os.urandom(5_000_000))
        run("init", "night", "--no-passphrase", "--need", "1", "--locker", "camera",
            "--keeper", f"disk={os.getcwd()}/disk,device=1",
            "--keeper", f"cloud={self.address},device=2", "--access", "cloud=access")
        run("home", "abroad", "--out=spare-key", "--new-no-passphrase")
        run("offload", "card", "--to", "camera", "--roll", "A001")

    def behave(self, how):
        if self.relay:
            print(how, file=self.relay.stdin, flush=True)
            self.relay.stdout.readline()
        else:
            pathlib.Path("server/how").write_text(how)

    def refused(self, pattern, after, *args, code=None):
        self.behave(f"refuses {after} {pattern} {self.response}")
        said = run(*args, code=code)
        self.behave("honest")
        assert re.search(self.shown, said) and PASSWORD not in said, (args, said)
        assert not BLAME.search(said), (args, said)
        return said

    def refused_in_json(self, pattern, after, *args, code):
        """As refused(), but by the kind of the message and the server's own text."""
        sentence, _, quoted = self.shown.partition(".*")
        self.behave(f"refuses {after} {pattern} {self.response}")
        said = run(*args, *AS_JSON, code=code)
        self.behave("honest")
        causes = [json.loads(text) for text in re.findall(
            rf'"text":("(?:[^"\\]|\\.)*"),"kind":"{KINDS[sentence]}"', said)]
        assert any(re.search(quoted, text) for text in causes), (args, said)
        assert PASSWORD not in said and not BLAME_IN_JSON.search(said), (args, said)


def recorded_state():
    status = json.loads(run("--json", "status"))
    return [status["health"][key] for key in ("level", "may_be_lost", "obstacle")], [
        [keeper[key] for key in ("away", "lied_shards", "lied_slips", "lacks_shards",
                                 "lacks_slips", "first_trouble")]
        for keeper in status["keepers"]]


def reads_leave_no_mark(w):
    before = recorded_state()
    w.refused(SHARDS, 0, "check", "A001", code=7)
    w.refused(ENTRIES, 0, "check", "A001", code=7)
    w.refused(SHARDS, 0, "repair")
    os.rename("disk", "taken")
    said = w.refused(SHARDS, 1 if w.relay else 0, "restore", "camera/A001", "out", code=6)
    assert "repair" not in said, said
    os.rename("taken", "disk")
    assert recorded_state() == before, (before, recorded_state())
    run("check", "A001")


def a_check_leaves_no_mark(w):
    before = recorded_state()
    w.refused(SHARDS, 0, "check", "A001", code=7)
    assert recorded_state() == before


def the_only_reachable_keeper_is_not_called_lost(w):
    before = recorded_state()
    os.rename("disk", "taken")
    w.refused(SHARDS, 1, "check", "A001", code=7)
    w.refused(ENTRIES, 1, "check", "A001", code=7)
    w.refused(SHARDS, 1, "repair")
    w.refused_in_json(SHARDS, 0, "send", "--parcels", "parcels", "A001", code=6)
    w.refused_in_json(".", 0, "status", code=6)
    w.refused(SHARDS, 0, "report", "A001", code=6)
    os.mkdir("new")
    w.refused(SHARDS, 0, "keeper", "add", f"new={os.getcwd()}/new,device=3")
    w.refused(SHARDS, 0, "keeper", "fill", "new", code=6)
    os.rename("taken", "disk")
    run("keeper", "fill", "new")
    assert recorded_state()[1][:2] == before[1]
    run("check", "A001")


def status_does_not_suspect_a_seizure(w):
    w.behave(f"refuses 0 . {w.response}")
    run("check", "A001", code=7)
    said = run("status", "--progress=json")
    # Above the health's line, status offers this command if somebody may have taken the keeper.
    above_health = said.rstrip().rpartition("\n")[0]
    assert '"kind":"server-limit"' in said and "keeper lost cloud" not in above_health, said
    w.behave("honest")
    status = json.loads(run("--json", "status"))
    assert not any(keeper["away"] for keeper in status["keepers"]), status
    assert [roll["safe_by_lists"] for roll in status["rolls"]] == [True], status


def a_card_is_safe_only_after_the_limit(w):
    pathlib.Path("card/clip").write_bytes(os.urandom(1000))
    offload = ("offload", "card", "--to", "camera", "--roll", "A002")
    w.refused_in_json(OBJECTS, 1, *offload, code=7)
    w.refused_in_json("^PUT", 0, "send", code=6)
    run("send")
    run(*offload)
    w.refused("^GET.*/t/", 0, "keeper", "try", w.address, "--access", "access", code=6)


def entries_that_are_not_cached_are_not_blamed(w):
    run("home", "on-set", "--out", "set", "--new-no-passphrase")
    pathlib.Path("card/clip").write_bytes(os.urandom(1000))
    run("offload", "card", "--to", "camera", "--roll", "A002", home="set")
    os.rename("disk", "taken")
    w.refused(ENTRIES, 1, "restore", "camera/A002", "out", code=6)
    assert not BLAME.search(run("restore", "camera/A002", "out"))
    w.behave(f"refuses 0 {SHARDS} {w.response}")
    answer = json.loads(run("--json", "restore", "camera/A001", "out2", code=6))
    assert answer["error_message"]["cause"]["kind"] == "server-limit", answer


def a_withheld_shard_is_still_a_lie(w):
    os.rename("disk", "taken")
    w.behave(f"refuses 0 {SHARDS} " + s3_error(404, "NoSuchKey", "cap exceeded"))
    assert "keeper 'cloud' lied" in run("restore", "camera/A001", "out", code=4)


def one_forbidden_file_is_rebuilt(w):
    names = read("log") if w.relay else str(next(pathlib.Path("server").rglob("f/*/*")))
    shard = re.findall(r"/f/../\w+", names)[0]
    w.behave(f"refuses 0 GET.*{shard} {w.response}")
    assert "unreachable" not in run("check", "A001", code=7)
    run("repair")
    os.rename("disk", "taken")
    run("restore", "camera/A001", "out")


def forbidden_files_are_replaced_once(w, *command):
    def stored(kind):
        return sorted(pathlib.Path("server").rglob(kind + "/??/*"), key=os.path.getmtime)

    entries = stored("s")[-2:]
    run("home", "on-set", "--out", "set", "--new-no-passphrase")
    forbidden = [stored("f")[0], *entries]
    w.behave(f"refuses 0 GET.*({'|'.join(file.name for file in forbidden)}) {w.response}")
    run("check", "A001", code=7)
    run(*command)
    after = stored("[fs]")
    run("check", "A001")
    run(*command)
    assert stored("[fs]") == after
    assert not BLAME_IN_JSON.search(run("status", *AS_JSON, home="set"))
    os.rename("disk", "taken")
    run("restore", "camera/A001", "out")


def repair_replaces_forbidden_entries(w):
    forbidden_files_are_replaced_once(w, "repair")


def fill_replaces_forbidden_entries(w):
    forbidden_files_are_replaced_once(w, "keeper", "fill", "cloud")


def a_rejected_login_is_not_repeated(w):
    def sends_at_most(limit, *command, code=None):
        w.behave(f"refuses 0 . {w.response}")
        said = run(*command, code=code)
        print("count", file=w.relay.stdin, flush=True)
        count = int(w.relay.stdout.readline())
        assert count <= limit, (command, count)
        return said

    once = 5 if w.address.startswith("s3") else 1  # S3 rejects each kind of request separately
    for card in ("one", "two"):
        os.mkdir(card)
        pathlib.Path(card, "clip").write_bytes(os.urandom(1000))
        sends_at_most(once, "offload", card, "--to", "camera", "--roll", card)
    for _ in range(3):
        assert "keeper move cloud --access" in sends_at_most(once, "send", "--stay", code=6)
    for command in (["status"], ["repair"], ["keeper", "list"]):
        sends_at_most(0, *command)
    w.behave("honest")
    assert "keeper test, or safelight send --kit FILE" in run("check", "A001", code=7)
    run("keeper", "test")
    run("send")
    run("check", "A001")


def the_mount_blames_nobody(w):
    if not os.access("/dev/fuse", os.W_OK):
        raise Skip("FUSE is not available")
    before = recorded_state()
    os.rename("disk", "taken")
    os.mkdir("view")
    with subprocess.Popen([PROGRAM, "--home", "home", "mount", "view"], text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as mount:
        try:
            while mount.poll() is None and not os.path.exists("view/camera/A001/clip"):
                time.sleep(0.02)
            w.behave(f"refuses 0 . {w.response}")
            with contextlib.suppress(OSError):
                pathlib.Path("view/camera/A001/clip").read_bytes()
        finally:
            mount.terminate()
        said = mount.stdout.read()
    assert re.search(w.shown, said) and not BLAME.search(said), said
    w.behave("honest")
    os.rename("taken", "disk")
    assert recorded_state() == before


CASES = [(name, a_check_leaves_no_mark if name in RETRIED else reads_leave_no_mark)
         for name in REFUSALS] + [
    ("s3_cap", the_only_reachable_keeper_is_not_called_lost),
    ("s3_cap", status_does_not_suspect_a_seizure),
    ("s3_cap", a_card_is_safe_only_after_the_limit),
    ("dav_unpaid", a_card_is_safe_only_after_the_limit),
    ("s3_cap", entries_that_are_not_cached_are_not_blamed),
    ("s3_cap", a_withheld_shard_is_still_a_lie),
    ("sftp_denied", one_forbidden_file_is_rebuilt),
    ("sftp_denied", repair_replaces_forbidden_entries),
    ("sftp_denied", fill_replaces_forbidden_entries),
    ("dav_denied", one_forbidden_file_is_rebuilt),
    ("dav_expired", a_rejected_login_is_not_repeated),
    ("s3_expired", a_rejected_login_is_not_repeated),
    ("keep_revoked", a_rejected_login_is_not_repeated),
    ("dav_expired", the_mount_blames_nobody)]
if os.environ.get("SL_SHORT") == "1":
    CASES = [row for row in CASES if row[0] in ("s3_cap", "dav_expired", "sftp_quota")]


def main():
    cases = [(f"{name}__{case.__name__}", REFUSALS[name], case) for name, case in CASES]
    cases = [row for row in cases if "".join(sys.argv[2:]) in row[0]]
    failed = False
    print(f"1..{len(cases)}")
    for number, (name, refusal, case) in enumerate(cases, 1):
        try:
            with World() as world:
                world.set_up(*refusal)
                case(world)
            print(f"ok {number} - {name}", flush=True)
        except Skip as why:
            print(f"ok {number} - {name} # SKIP {why}")
        except Exception:
            failed = True
            print(*("# " + line for line in traceback.format_exc().splitlines()), sep="\n")
            print(f"not ok {number} - {name}", flush=True)
    sys.exit(failed)


main()
