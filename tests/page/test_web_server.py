#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whom the server of `safelight web` answers, what it lets a window have done, and what the verb
says where it cannot begin. No browser takes part. Prints TAP.

usage: test_web_server.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import base64
import ctypes.util
import fcntl
import hashlib
import http.client
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
from typing import Any

import reading_keys
from laptop import PATIENCE, SAFELIGHT, Laptop, Skip, run_cases, until

ROUTES = ["/state", "/run", "/answer", "/stop", "/forget", "/keys", "/ticket", "/passphrase",
          "/exchange", "/keep-one", "/lock", "/leave"]
STRANGER = """import http.client, os, sys
port, token, place = sys.argv[1:]
for method, target in (("GET", "/"), ("POST", "/enter"), ("POST", "/state")):
    to = http.client.HTTPConnection("127.0.0.1", int(port))
    to.request(method, target, "{}", {"Authorization": "Bearer " + token})
    reply = to.getresponse()
    print(reply.status, len(reply.read()))
print(os.access(place, os.R_OK), os.access(place, os.X_OK))
"""
DESKTOP = """import ctypes as c, sys
gio = c.CDLL("libgio-2.0.so.0")
def call(name, gives, *words):
    getattr(gio, name).restype = gives
    return getattr(gio, name)(*words)
def texts(name, of):
    found = call(name, c.POINTER(c.c_char_p), c.c_void_p(of))
    return {found[i] for i in range(next(i for i in range(99) if not found[i]))}
entry = call("g_desktop_app_info_new_from_filename", c.c_void_p, sys.argv[1].encode())
print(call("g_app_info_get_commandline", c.c_char_p, c.c_void_p(entry)).decode())
opens = texts("g_app_info_get_supported_types", entry)
print(call("g_content_type_guess", c.c_char_p, b"cam.kit", None, c.c_size_t(0), None) in opens, *(
    bool(opens & texts("g_content_type_guess_for_tree",
                       call("g_file_new_for_path", c.c_void_p, at)))
    for at in (b"SONY", b"CANON", b"bin")))
"""


class Caller:
    """What a window's script is to the server."""

    def __init__(self, laptop: Laptop, *words: str, enter: bool = True) -> None:
        self.verb = laptop.start("web", "--print", *words)
        assert self.verb.stdout is not None
        address, self.token = self.verb.stdout.readline().strip().split("/#")
        self.port = int(address.split(":")[2])
        self.key = self.ask("POST", "/enter", self.token)[1].decode() if enter else ""
        self.headers: Any = None

    def ask(self, method: str, target: str, key: str = "", body: str = "{}",
            **headers: str) -> tuple[int, bytes]:
        """One request."""
        to = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)
        to.request(method, target, body.encode() if method == "POST" else None,
                   {"Authorization": f"Bearer {key}", **headers})
        reply = to.getresponse()
        self.headers = reply.headers
        return reply.status, reply.read()

    def post(self, route: str, lines: str = "", **fields: Any) -> tuple[int, Any]:
        """With the window's key."""
        status, body = self.ask("POST", route, self.key, json.dumps(fields) + "\n" + lines)
        return status, json.loads(body or "{}")

    def begin(self, errand: str, lines: str = "", **paths: Any) -> tuple[int, Any]:
        """An errand."""
        coded = {name: base64.b64encode(os.fsencode(path)).decode() for name, path in paths.items()}
        return self.post("/run", lines, errand=errand, **coded,
                         session=self.post("/state", touched=True)[1]["session"])

    def answer(self, begun: tuple[int, Any]) -> Any:
        """What the command has said."""
        assert begun[0] == 200, begun
        return until(lambda: self.post("/answer", run=begun[1]["run"])[1])

    def ticket(self, mount: int, path: str) -> tuple[int, Any]:
        """Once the mount is there."""
        def ask() -> Any:
            got = self.post("/ticket", run=mount, path=base64.b64encode(path.encode()).decode())
            return got[0] != 202 and got
        got: tuple[int, Any] = until(ask)
        return got

    def has_in_memory(self, secret: bytes) -> bool:
        """Searches the server's writable memory."""
        found = False
        self.verb.send_signal(signal.SIGSTOP)  # else memory is given back while it is read
        os.waitpid(self.verb.pid, os.WUNTRACED)
        with open(f"/proc/{self.verb.pid}/mem", "rb", 0) as memory:
            for line in pathlib.Path(f"/proc/{self.verb.pid}/maps").read_text().splitlines():
                start, end = (int(at, 16) for at in line.split()[0].split("-"))
                if line.split()[1].startswith("rw"):
                    found |= secret in os.pread(memory.fileno(), end - start, start)
        self.verb.send_signal(signal.SIGCONT)
        return found


def the_start_token_works_once(laptop: Laptop) -> None:
    """And is no key itself; nor is a key a start token."""
    one = Caller(laptop, enter=False)
    assert one.ask("POST", "/state", one.token)[0] == 401
    assert one.ask("POST", "/enter", "0" * 32)[0] == one.ask("POST", "/enter", "../turn")[0] == 401
    status, key = one.ask("POST", "/enter", one.token)
    assert status == 200 and len(key) == 32 and "Set-Cookie" not in one.headers
    assert one.ask("POST", "/enter", one.token) == (401, b"")
    assert one.ask("POST", "/enter", key.decode())[0] == 401
    assert one.ask("POST", "/state", key.decode())[0] == 200


def every_route_wants_key_host_and_origin(laptop: Laptop) -> None:
    """A token that came with the wrong ones is not used up."""
    one, two = Caller(laptop), Caller(laptop, enter=False)
    assert two.port == one.port and two.verb.wait(PATIENCE) == 0
    for method, target, key in [("GET", "/", ""), ("POST", "/enter", two.token),
                                *(("POST", route, one.key) for route in ROUTES)]:
        for host in (f"localhost:{one.port}", f"evil.example:{one.port}", "127.0.0.1", ""):
            assert one.ask(method, target, key, Host=host) == (421, b""), (target, host)
        for origin in ("null", "http://evil.example", "http://127.0.0.1:1"):
            assert one.ask(method, target, key, Origin=origin) == (403, b""), (target, origin)
    for route in ROUTES:
        for key in ("", "0" * 32, one.key[:-1], one.key + "0"):
            assert one.ask("POST", route, key) == (401, b""), route
    assert one.ask("POST", "/enter", two.token, Origin=f"http://127.0.0.1:{one.port}")[0] == 200
    assert one.ask("OPTIONS", "/run")[0] == 405 and one.ask("GET", "/state", one.key)[0] == 404
    assert one.ask("POST", "/run", one.key, "x" * 65537)[0] == 413
    assert one.ask("POST", "/run", one.key, "[1]")[0] == 400
    assert one.ask("GET", "/")[0] == 200
    for rule in ("default-src 'none'", "frame-ancestors 'none'", "require-trusted-types-for"):
        assert rule in one.headers["Content-Security-Policy"]


def another_user_gets_nothing(laptop: Laptop) -> None:
    """Not even with a token or a key."""
    if os.geteuid() != 0:
        raise Skip("only root can be somebody else")
    one, two = Caller(laptop), Caller(laptop, enter=False)
    for secret in (one.key, two.token):
        said = subprocess.run([sys.executable, "-c", STRANGER, str(one.port), secret, laptop.place],
                              user=65534, group=65534, extra_groups=[], stdout=subprocess.PIPE,
                              text=True, check=True).stdout
        assert said == "403 0\n" * 3 + "False False\n", said
    assert one.ask("POST", "/enter", two.token)[0] == 200


def a_window_has_only_errands_done(laptop: Laptop) -> None:
    """With what is plugged in; and what it fills in is never an option, nor seen by a shell."""
    laptop.found()
    kit = laptop.kit()
    laptop.card("CARD", "A001")
    card, one = laptop.plug("CARD"), Caller(laptop)
    good = {"kit": kit, "disk": card, "roll": "A001", "locker": "camera"}
    for wrong in ({"disk": "/etc"}, {"disk": card + "/.."}, {"disk": "--clear"}, {"roll": ""},
                  {"roll": "a\0b"}, {"kit": "/etc/passwd"}, {"kit": f"{laptop.home}/../x.kit"},
                  {"kit": f"{card}/../../../etc/passwd"}):
        assert one.begin("offload", "", **{**good, **wrong})[0] == 400, wrong
    assert one.begin("unseal", kit=kit)[0] == 400
    assert one.begin("restore", kit=kit, what="camera", disk=card, name="../x")[0] == 400
    assert one.answer(one.begin("offload", "", **{**good, "roll": "--clear"}))["code"] == "usage"
    assert one.answer(one.begin("offload", "", **{**good, "roll": "$(id>x);`id>x`"}))["safe"]
    assert not (laptop.top / "x").exists()


def a_passphrase_passes_through(laptop: Laptop) -> None:
    """The server has none for the next run, and has written and said nothing."""
    words = "lantern oboe quiver marble"
    laptop.found()
    kit, one = laptop.kit(words), Caller(laptop)
    assert one.answer(one.begin("unlock", "other words\n", kit=kit))["code"] == "refused"
    assert one.answer(one.begin("unlock", words + "\n", kit=kit))["lockers"][0]["state"] == "shut"
    assert one.answer(one.begin("unlock", kit=kit))["code"] == "usage"
    assert not one.has_in_memory(words.encode())
    one.post("/leave")
    out, said = one.verb.communicate(timeout=PATIENCE)
    assert one.verb.returncode == 0 and out == "" and said.count("\n") == 1, said
    assert sorted(os.listdir(laptop.place)) == ["serves", "turn"]


class Unlocker(Caller):
    """A window with a key folder and a kit, each under its own passphrase. It counts scrypt."""
    FILM, KIT = "lantern oboe quiver marble\n", "cafe\u0301 tulip anchor velvet\n"

    def __init__(self, laptop: Laptop) -> None:
        laptop.found()
        self.kit, self.log = laptop.kit(self.KIT), laptop.top / "scrypt.log"
        self.home = pathlib.Path(laptop.plug("KEY"), "safelight")
        (laptop.top / "film").write_text(self.FILM)
        laptop.say("maker", "home", "abroad", "--out", self.home, "--new-passphrase-file=film")
        laptop.env["SCRYPT_LOG"] = str(self.log)
        super().__init__(laptop)

    def cost(self, *errands: str, lines: str = FILM, code: str = "", **fields: Any) -> int:
        """Runs these jobs at once, and returns how often they ran scrypt."""
        key = {} if "kit" in fields else {"home": self.home, "production": "film"}
        self.log.write_text("")
        for begun in [self.begin(errand, lines, **key, **fields) for errand in errands]:
            answer = self.answer(begun)
            assert answer["code"] == code if code else answer["exit"] == 0, answer
        return len(self.log.read_text().split())


def derived_key(file: pathlib.Path, passphrase: str) -> bytes:
    """What tests/story/cheap_scrypt.c derives for this file."""
    salt, cost = file.read_bytes().split(b"\n")[1].split()[2:]
    return hashlib.scrypt(passphrase.strip().encode(), n=16, r=8, p=1 + int(cost), dklen=32,
                          salt=b"age-encryption.org/v1/scrypt" + base64.b64decode(salt + b"=="))


def one_unlock_costs_one_scrypt(laptop: Laptop) -> None:
    """For each key. A wrong passphrase costs one every time, and another window has its own."""
    one = Unlocker(laptop)
    assert one.cost("unlock") == 1
    assert one.cost("status", "people", "kits", "keeper-list", "motions", "unlock") == 0
    assert one.cost("unlock", lines=one.KIT, kit=one.kit) == 1
    assert one.cost("unlock", "status", lines=one.KIT, kit=one.kit) == 0
    for wrong in ("other words\n", "other words\n"):
        assert one.cost("unlock", lines=wrong, code="refused") == 1
    assert one.cost("unlock", kit=one.kit, code="refused") == 1
    assert one.cost("status") == 0
    one.key = Caller(laptop).key
    assert one.cost("unlock") == 1


def each_file_of_a_key_folder_costs_one_scrypt(laptop: Laptop) -> None:
    """A member's key folder has their own key beside the production's."""
    one = Unlocker(laptop)
    one.home = one.home.with_name("member")
    for who, *words in ((one.home, "person", "new", "--name=Ed", "--out=ed.card"),
                        ("maker", "invite", "ed.card", "--grant=camera"),
                        (one.home, "person", "accept", "--yes", "ed.invite")):
        laptop.say(str(who), *words, "--passphrase-file=film")
    jobs = ("unlock", "status", "people", "rolls", "motions", "mail-state")
    costs = [one.cost(job) for job in jobs]
    assert sum(costs) <= len(list(one.home.rglob("*.age"))) and costs[0] > 0, costs
    assert one.cost(*jobs) == 0


def derived_keys_are_wiped(laptop: Laptop) -> None:
    """By a lock, by closing the window, and when the window changes to a kit."""
    one = Unlocker(laptop)
    secret = derived_key(one.home / "productions/film/vault.age", one.FILM)
    other = Caller(laptop)
    assert one.cost("unlock", lines=one.KIT, kit=one.kit) == 1
    for route in ("/keep-one", "/lock", "/leave"):
        assert one.cost("unlock") == 1 and one.has_in_memory(secret)
        assert one.post(route, one.KIT.strip())[0] == 200 and not one.has_in_memory(secret)
        if route == "/keep-one":
            assert one.cost("status", lines=one.KIT, kit=one.kit) == 0
    # A command that returns its key only after the lock leaves nothing either.
    gate = f"while [ -e {laptop.top}/shut ]; do sleep 0.1; done; cat {laptop.top}/film"
    one.key = Caller(laptop, "--passphrase-command", gate).key
    (laptop.top / "shut").touch()
    one.log.write_text("")
    assert one.begin("send", home=one.home, production="film")[0] == 200
    other.post("/lock")
    (laptop.top / "shut").unlink()
    until(lambda: not other.post("/state")[1]["working"])
    assert one.log.read_text() and not one.has_in_memory(secret)
    assert [one.cost("unlock", lines="") for _ in range(2)] == [1, 0]


def derived_keys_follow_the_key_files(laptop: Laptop) -> None:
    """A rewritten file has a new salt, and a new kit's key and an old passphrase open nothing."""
    one = Unlocker(laptop)
    vault, new = one.home / "productions/film/vault.age", "harbour ember willow quartz\n"
    assert one.cost("unlock") == 1
    before = derived_key(vault, one.FILM)
    assert one.cost("keeper-country", keeper="Oslo", country="Norway") == 1
    assert derived_key(vault, one.FILM) != before and one.cost("status") == 0
    assert one.cost("kit-here", lines=one.FILM + new, name="second", each0="camera") == 1
    assert not one.has_in_memory(derived_key(laptop.home / "second.kit", new))
    (laptop.top / "new").write_text(new)
    laptop.say(str(one.home), "passphrase", "change", "--passphrase-file=film",
               "--new-passphrase-file=new")
    assert one.cost("unlock", code="refused") == 1
    assert [one.cost("unlock", lines=new) for _ in range(2)] == [1, 0]


def a_ticket_is_for_one_clip_and_one_session(laptop: Laptop) -> None:
    """The mount ends with the session, too."""
    if not os.access("/dev/fuse", os.W_OK):
        raise Skip("this system has no FUSE")
    laptop.found("")
    clip = laptop.card("CARD", "A001")
    laptop.say("", "offload", "CARD", "--to", "camera", "--roll", "A001")
    one = Caller(laptop, "--alone", "600")
    other, path = Caller(laptop), f"camera/A001/PRIVATE/M4ROOT/CLIP/{clip.name}"
    mount = one.begin("mount", home=laptop.home, production="film")[1]["run"]
    address = "/ticket/" + one.ticket(mount, path)[1]["ticket"]
    assert one.ask("GET", address) == (200, clip.read_bytes())
    assert one.ask("GET", address, Range="bytes=299990-") == (206, clip.read_bytes()[-10:])
    assert one.headers["Content-Range"] == "bytes 299990-299999/300000"
    assert one.ask("GET", address, Range="bytes=300000-") == (416, b"")
    assert one.ask("GET", address[:-1])[0] == one.ask("GET", "/ticket/" + one.key)[0] == 404
    assert [one.ticket(mount, to)[0] for to in ("../serves", "camera", "no")] == [400, 404, 404]
    assert other.ticket(mount, path)[0] == 410
    one.post("/leave")
    until(lambda: other.ask("GET", address)[0] == 404 and not list(laptop.place.glob("film-*")))
    other.post("/leave")
    assert one.verb.wait(PATIENCE) == 0
    one = Caller(laptop, "--alone", "4")  # on a busy machine a session may end before the mount
    mount = until(lambda: one.begin("mount", home=laptop.home, production="film")[1].get("run"))
    session = one.post("/state", touched=True)[1]["session"]
    until(lambda: one.post("/state")[1]["session"] > session)
    until(lambda: not list(laptop.place.glob("film-*")))
    assert one.ticket(mount, path)[0] == 410
    assert one.post("/run", errand="cards", session=1)[0] == 410


def lock_by_waiting(one: Caller) -> Any:
    """Returns the state after the next lock."""
    session = one.post("/state", touched=True)[1]["session"]
    return until(lambda: (state := one.post("/state")[1])["session"] > session and state)


def the_session_ends_while_a_card_is_read(laptop: Laptop) -> None:
    """The verdict stays visible behind the lock, until its key has been unlocked."""
    laptop.found()
    kit = laptop.kit("x")
    laptop.card("CARD", "A001")
    job = {"kit": kit, "disk": laptop.plug("CARD"), "roll": "A001", "locker": "camera"}
    (laptop.top / "shut").touch()
    one = Caller(laptop, "--alone", "2", *laptop.gate())
    until(lambda: one.begin("offload", "", **job)[0] == 200)
    until(lambda: one.begin("offload", "", **job)[0] == 409)
    run, = lock_by_waiting(one)["runs"]
    assert run["behind_lock"] and not run["ended"]
    (laptop.top / "shut").unlink()
    assert one.answer((200, run))["safe"]
    one.post("/lock")
    assert one.answer((200, run))["safe"]

    def is_hidden_after_unlock_and_lock() -> bool:
        begun = one.begin("unlock", kit=kit)[1]
        until(lambda: one.post("/state", touched=True) and one.post("/answer", **begun)[0] != 202)
        one.post("/lock")
        return not one.post("/state")[1]["runs"]
    until(is_hidden_after_unlock_and_lock)
    assert one.post("/answer", run=run["run"])[0] == 404


def a_save_that_waits_behind_the_lock_is_stopped(laptop: Laptop) -> None:
    """Here it waits for its passphrase."""
    laptop.found()
    home = pathlib.Path(laptop.plug("KEY"), "safelight")
    (laptop.top / "words").write_text("x")
    laptop.say("maker", "home", "abroad", "--out", home, "--new-passphrase-file=words")
    (laptop.top / "shut").touch()
    one = Caller(laptop, "--alone", "1", *laptop.gate())
    until(lambda: one.begin("restore-proxies", home=home, production="film",
                            disk=home.parent)[0] == 200)
    assert lock_by_waiting(one)["runs"] == []
    until(lambda: one.post("/state")[1]["hidden_work"] == "stopped")


def a_backup_keeps_no_reading_key(laptop: Laptop) -> None:
    """A guided one that waits, its server, and a plain one that has reused a file."""
    laptop.use_real_scrypt()
    (words := laptop.top / "words").write_text(Unlocker.FILM)
    keepers = [f"--keeper={name}={laptop.plug(name)},device={name}" for name in "ab"]
    laptop.say("", "init", "film", *keepers, "--need=1", "--locker=camera", "--locker=sound",
               "--low-memory", "--passphrase-file=words")
    laptop.copy_key("", "--passphrase-file=words")
    secrets = reading_keys.secrets_of(laptop.home, words)
    laptop.card("CARD", "A001")
    card, one = laptop.plug("CARD"), Caller(laptop)
    for errand in ("offload", "guided-offload"):
        begun = one.begin(errand, Unlocker.FILM, home=laptop.home, production="film", disk=card,
                          roll=errand, locker="camera")
        assert errand != "offload" or one.answer(begun)["safe"]
    until(lambda: "step" in one.post("/state")[1]["runs"][0])
    assert one.has_in_memory(secrets["derived key"])
    one.post("/lock")
    child, = (int(pid) for task in pathlib.Path(f"/proc/{one.verb.pid}/task").glob("*/children")
              for pid in task.read_text().split())
    assert (found := reading_keys.in_process(child, secrets)) == {reading_keys.CONTROL}, found
    assert not (found := reading_keys.in_process(one.verb.pid, secrets)), found
    assert one.post("/reply", "stop", step_number=1, **begun[1])[0] == 200
    one.answer(begun)

    # A full pipe holds the plain one where it prints its verdict.
    reader, writer = os.pipe()
    os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_GETPIPE_SZ)))
    with subprocess.Popen([SAFELIGHT, "--home", laptop.home, "offload", card, "--to=camera",
                           "--roll=again", "--json", "-q", "--passphrase-file", words],
                          stdout=writer, env=laptop.env) as plain, open(reader, "rb") as output:
        os.close(writer)
        call = pathlib.Path(f"/proc/{plain.pid}/wchan")
        until(lambda: "pipe_write" in call.read_text())
        found = reading_keys.in_process(plain.pid, secrets)
        assert json.loads(output.read().strip(b"\0"))["safe"]
    assert found == {reading_keys.CONTROL}, found


def says_why_it_cannot_begin(laptop: Laptop) -> None:
    """Each in a sentence of its own, with what to do; on the desktop too."""
    def fails(code: int, why: str, what: str, *words: str, **env: str) -> None:
        verb = laptop.start("web", *words, **env)
        said = verb.communicate(timeout=PATIENCE)[1]
        assert verb.returncode == code and why in said and what in said, (verb.returncode, said)

    told = laptop.top / "bin/notify-send"
    told.write_text(f'#!/bin/sh\necho "$@" >{laptop.top}/told\n')
    told.chmod(0o755)
    fails(3, "there is no display", "safelight offload", DISPLAY="")
    fails(3, "there is no browser", "apt install chromium", PATH=str(told.parent))
    assert "there is no browser" in (laptop.top / "told").read_text()
    laptop.break_browsers()
    fails(1, "exited before it showed the window", "--print")
    with socket.create_server(("127.0.0.1", 0)) as taken:
        fails(1, "is in use", "omit --port", "--port", str(taken.getsockname()[1]))
    fails(5, "is not an in-memory folder", "XDG_RUNTIME_DIR", XDG_RUNTIME_DIR=str(laptop.top))
    fails(3, "'no.kit' is neither a kit nor a card", "", "no.kit")
    fails(2, "--print", "--json", "--print", "--json")
    assert sorted(os.listdir(laptop.place)) == ["serves", "turn"]
    laptop.place.chmod(0o755)
    fails(5, "is not private to your account", "remove it")


def ends_in_order(laptop: Laptop) -> None:
    """Told to stop, it stops its card. What a killed one left, the next one takes away."""
    laptop.found("")
    killed = Caller(laptop)
    if os.access("/dev/fuse", os.W_OK):
        killed.ticket(killed.begin("mount", home=laptop.home, production="film")[1]["run"], "x")
    unused = Caller(laptop, enter=False)
    killed.verb.kill()
    killed.verb.wait()
    one = Caller(laptop)
    assert sorted(os.listdir(laptop.place)) == ["serves", "turn"]
    assert one.ask("POST", "/enter", unused.token)[0] == 401
    one.begin("mount", home=laptop.home, production="film")
    one.verb.terminate()
    assert one.verb.wait(PATIENCE) == 0 and sorted(os.listdir(laptop.place)) == ["serves", "turn"]


def firefox_will_do(laptop: Laptop) -> None:
    """It comes with its token, and when it has ended nothing of it is left."""
    firefox = shutil.which("firefox-esr")
    if firefox is None:
        raise Skip("no firefox-esr is here")
    (laptop.top / "bin/env").symlink_to("/usr/bin/env")
    (laptop.top / "bin/firefox-esr").write_text(
        f"#!/bin/sh\nunset DISPLAY\necho $$ >{laptop.top}/pid\n"
        f'PATH=/usr/bin:/bin exec {firefox} --headless "$@"\n')
    (laptop.top / "bin/firefox-esr").chmod(0o755)
    verb = laptop.start("web", PATH=str(laptop.top / "bin"))
    until(lambda: (laptop.top / "pid").exists() and not list(laptop.place.glob("enter-*")))
    os.kill(int((laptop.top / "pid").read_text()), signal.SIGKILL)
    assert verb.wait(PATIENCE) == 0 and sorted(os.listdir(laptop.place)) == ["serves", "turn"]


def a_key_folder_that_cannot_be_opened_is_listed(laptop: Laptop) -> None:
    """Choosing it shows the error."""
    one = Caller(laptop)
    assert one.post("/keys")[1]["keys"] == []
    laptop.home.parent.mkdir(parents=True, exist_ok=True)
    laptop.home.symlink_to(laptop.home)
    key, = one.post("/keys")[1]["keys"]
    answer = one.answer(one.begin("unlock", "\n", home=key["home"], production=key["production"]))
    assert "cannot open the key folder" in str(answer), answer


def the_desktop_offers_it_for_kits_and_cards(laptop: Laptop) -> None:
    """As GLib tells them, by which Debian's desktops go."""
    if not shutil.which("update-mime-database") or not ctypes.util.find_library("gio-2.0"):
        raise Skip("no desktop's libraries are here")
    ours, data = pathlib.Path(os.environ["SL_SOURCE"], "data/desktop"), laptop.top / "data"
    (data / "mime/packages").mkdir(parents=True)
    shutil.copy(ours / "safelight.xml", data / "mime/packages")
    subprocess.run(["update-mime-database", data / "mime"], stdout=subprocess.DEVNULL, check=True)
    (laptop.top / "bin/safelight").symlink_to(SAFELIGHT)
    laptop.card("SONY", "A001")
    (laptop.top / "CANON/DCIM/100CANON").mkdir(parents=True)
    said = subprocess.run([sys.executable, "-c", DESKTOP, ours / "safelight.desktop"],
                          env={**laptop.env, "XDG_DATA_HOME": str(data)}, cwd=laptop.top,
                          stdout=subprocess.PIPE, text=True, check=True).stdout
    assert said == "safelight web %f\nTrue True True False\n", said


if __name__ == "__main__":
    CASES = [
        the_start_token_works_once, every_route_wants_key_host_and_origin,
        another_user_gets_nothing, a_window_has_only_errands_done, a_passphrase_passes_through,
        one_unlock_costs_one_scrypt, each_file_of_a_key_folder_costs_one_scrypt,
        derived_keys_are_wiped, derived_keys_follow_the_key_files,
        a_ticket_is_for_one_clip_and_one_session, the_session_ends_while_a_card_is_read,
        a_save_that_waits_behind_the_lock_is_stopped, a_backup_keeps_no_reading_key,
        says_why_it_cannot_begin, ends_in_order, firefox_will_do,
        the_desktop_offers_it_for_kits_and_cards, a_key_folder_that_cannot_be_opened_is_listed]
    sys.exit(run_cases("web", CASES, short=[one for one in CASES if one not in (
        firefox_will_do, a_save_that_waits_behind_the_lock_is_stopped)]))
