#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemon spoken to by strangers: every verb with every token, quotas, kills, garbage, slow
ones. An own client (ssl, sockets), so that nothing of ours stands on both sides. Prints TAP.

usage: keep_wire.py SAFELIGHT SOURCE-FOLDER WORK-FOLDER
"""
import concurrent.futures
import contextlib
import hashlib
import hmac
import os
import pathlib
import random
import re
import secrets
import socket
import ssl
import subprocess
import sys
import threading
import time

safelight, source, work = sys.argv[1:]
FULL, SLIP = 4194304, 65536
number, failed = 0, False
env = dict(os.environ, SAFELIGHT=safelight)


def told(so, name, why=""):
    global number, failed
    number += 1
    for line in str(why).splitlines() if not so else []:
        print("#", line[:300])
    print("ok" if so else "not ok", number, "-", name, flush=True)
    failed = failed or not so


def case(run):
    try:
        said = run()
        told(not said, run.__name__, said)
    except Exception as trouble:  # a refused connection is a failed case, not the end
        told(False, run.__name__, repr(trouble))


class Daemon:
    def __init__(self, name, *options):
        self.dir = os.path.join(work, name)
        self.options = options

    def do(self, what, *more):
        return subprocess.run([source + "/tests/servers/keep.sh", what, self.dir, *more], env=env,
                              check=True, capture_output=True, text=True).stdout

    def start(self):
        self.do("start", *self.options)
        self.port = int(pathlib.Path(self.dir, "port").read_text())
        return self

    def invite(self, name, *options):
        return Invited(self, self.do("invite", name, *options))

    def page(self):
        """The target of the owner's page."""
        said = subprocess.run([safelight, "keep", "page", "--root", self.dir + "/root"], check=True,
                              capture_output=True, text=True).stdout
        return said.strip().removeprefix(f"https://127.0.0.1:{self.port}")

    def open(self, seconds=20, plain=False):
        s = socket.create_connection(("127.0.0.1", self.port), timeout=seconds)
        if plain:
            return s
        c = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        c.check_hostname, c.verify_mode = False, ssl.CERT_NONE
        return c.wrap_socket(s)

    def raw(self, text, seconds=20, plain=False):
        """Send, and give what comes back until the other side closes."""
        back = b""
        with self.open(seconds, plain) as s:
            try:
                s.sendall(text)
                while part := s.recv(65536):
                    back += part
            except (ConnectionError, ssl.SSLError):
                pass
        return back

    def ask(self, method, target, token=None, body=None, headers=()):
        lines = [f"{method} {target} HTTP/1.1", "Host: keeper", "Connection: close", *headers]
        if token is not None:
            lines.append("Authorization: Bearer " + token)
        if body is not None:
            lines.append(f"Content-Length: {len(body)}")
        back = self.raw("\r\n".join(lines).encode() + b"\r\n\r\n" + (body or b""))
        head, _, rest = back.partition(b"\r\n\r\n")
        if not head.startswith(b"HTTP/1.1 "):
            return 0, back, b""
        return int(head[9:12]), rest, head


class Invited:
    def __init__(self, daemon, line):
        self.daemon = daemon
        self.words = dict(w.split("=") for w in line.split()[1:])
        self.folder = "/1/" + secrets.token_hex(16)

    def ask(self, method, what, who="write", body=None, headers=()):
        return self.daemon.ask(method, self.folder + what, self.words.get(who, who), body, headers)

    def begin(self):
        assert self.ask("PUT", "", body=b"")[0] == 200
        return self


def place(kind="s", name=None):
    name = name or secrets.token_hex(16)
    return f"/{kind}/{name[:2]}/{name}"


d = Daemon("one").start()
one = d.invite("one").begin()
slip, other = secrets.token_bytes(SLIP), secrets.token_bytes(SLIP)
there = place()
one.ask("PUT", there, body=slip)


def matrix__each_token_does_what_it_may_and_nothing_else():  # KEEP-5
    nonce, bad = bytes(32), []
    read = bytes.fromhex(one.words["read"])
    verbs = {  # (write, read, audit, entry, none, foreign)
        "space": (("GET", "", None), (200, 200, 200, 403, 404, 401)),
        "open": (("PUT", "", b""), (200, 403, 403, 403, 404, 401)),
        "list": (("GET", "/s", None), (403, 200, 200, 403, 404, 401)),
        "after": (("GET", "/s/after/" + "0" * 32, None), (403, 200, 200, 403, 404, 401)),
        "put": (("PUT", there, slip), (200, 403, 403, 200, 404, 401)),
        "put full": (("PUT", place("f"), bytes(FULL)), (201, 403, 403, 403, 404, 401)),
        "get": (("GET", there, None), (403, 200, 403, 403, 404, 401)),
        "prove": (("POST", there, nonce), (200, 200, 200, 403, 404, 401)),
        "ask": (("POST", there, b""), (200, 200, 200, 403, 404, 401)),
        "entry": (("PUT", "/entry", read), (200, 403, 403, 403, 404, 401)),
        "no entry": (("GET", "/entry", None), (405, 405, 405, 405, 404, 405)),
        "delete": (("DELETE", there, None), (405, 405, 405, 405, 404, 405)),
        "remove": (("DELETE", "", None), (405, 405, 405, 405, 404, 405)),
        "move": (("MOVE", there, None), (405, 405, 405, 405, 404, 405)),
        "patch": (("PATCH", there, b"x"), (405, 405, 405, 405, 404, 405)),
    }
    for verb, ((method, what, body), wants) in verbs.items():
        for who, want in zip(("write", "read", "audit", "entry", "", "f" * 64), wants):
            have = one.ask(method, what, who or None, body)[0]
            if have != want:
                bad.append(f"{verb} with '{who[:6]}': {have}, not {want}")
    return "\n".join(bad)


def put__is_once_and_stays():  # KEEP-6
    at = place("f")
    big = secrets.token_bytes(FULL)
    have = [one.ask("PUT", at, body=b)[0] for b in (big, big, secrets.token_bytes(FULL))]
    back = one.ask("GET", at, "read")[1]
    return "" if have == [201, 200, 409] and back == big else have


def put__takes_no_other_length():  # KEEP-6
    have = [one.ask("PUT", place(k), body=bytes(n))[0]
            for k, n in (("s", 0), ("s", 1), ("s", SLIP - 1), ("s", SLIP + 1), ("f", SLIP),
                         ("s", FULL))]
    return "" if have == [413] * 6 else have


def get__gives_ranges_exactly():  # KEEP-9
    bad = []
    for first, last in ((0, 0), (1, 100), (65535, 65535), (0, 65535)):
        status, back, head = one.ask("GET", there, "read",
                                     headers=[f"Range: bytes={first}-{last}"])
        if status != 206 or back != slip[first:last + 1] or \
                f"Content-Range: bytes {first}-{last}/65536".encode() not in head:
            bad.append(f"{first}-{last}: {status}")
    for wrong in ("bytes=5-4", "bytes=0-65536", "bytes=-5", "bytes=5-", "bytes=0-1,3-4", "0-1",
                  "bytes=00-1", "bytes=99999999999999999999-1"):
        if one.ask("GET", there, "read", headers=["Range: " + wrong])[0] != 416:
            bad.append(wrong)
    return "\n".join(bad)


def get__tells_what_is_no_object_any_more():  # KEEP-10
    at = place()
    one.ask("PUT", at, body=other)
    root = pathlib.Path(d.dir, "root/invited")
    path = next(root.glob("*" + one.folder[2:] + at))
    os.truncate(path, 5)
    have = [one.ask("GET", at, "read")[0], one.ask("POST", at, "audit", bytes(32))[0],
            one.ask("PUT", at, body=other)[0]]
    listed = f"{at[-32:]} 5\n".encode() in one.ask("GET", "/s", "read")[1]
    return "" if have == [410, 410, 409] and listed else (have, listed)


def list__is_in_order_counted_and_paged():  # KEEP-11, KEEP-12
    two = d.invite("paged").begin()
    root = next(pathlib.Path(d.dir, "root/invited").glob("*" + two.folder[2:]))
    names = sorted(secrets.token_hex(16) for _ in range(9000))
    for name in names:  # as a disk that was filled elsewhere: writing each would take a minute
        at = root / "s" / name[:2]
        at.mkdir(parents=True, exist_ok=True)
        (at / name).touch()
    have, after, pages = [], "", 0
    while True:
        lines = two.ask("GET", "/s" + after, "audit")[1].decode().splitlines()
        have += [line.split()[0] for line in lines[:-1]]
        pages += 1
        if lines[-1] == f"= {len(lines) - 1} end":
            break
        if lines[-1] != f"= {len(lines) - 1} more" or len(lines) != 4097:
            return lines[-1]
        after = "/after/" + have[-1]
    return "" if have == names and pages == 3 else (len(have), pages)


def prove__is_a_mac_over_what_is_stored():  # KEEP-13, KEEP-14, KEEP-15
    nonce = secrets.token_bytes(32)
    want = hmac.new(nonce, b"safelight/1 keep proof" + bytes.fromhex(one.folder[3:]) +
                    there[1:].encode() + slip, hashlib.sha256).hexdigest()
    have = one.ask("POST", there, "write", nonce)[1].decode()
    wrong = [one.ask("POST", there, "read", bytes(n))[0] for n in (1, 31, 33)]
    return "" if have in (want + " medium\n", want + " memory\n") and wrong == [413] * 3 else have


def ask__tells_any_token_what_is_there_however_old():  # KEEP-19
    at = place()
    one.ask("PUT", at, body=other)
    path = next(pathlib.Path(d.dir, "root/invited").glob("*" + one.folder[2:] + at))
    os.utime(path, (time.time() - 90000,) * 2)
    have = [one.ask("POST", at, who, b"")[:2] for who in ("write", "read", "audit")]
    none = one.ask("POST", place(), "write", b"")[0]
    os.truncate(path, 5)
    cut = one.ask("POST", at, "write", b"")[0]
    return "" if have == [(200, b"ok\n")] * 3 and (none, cut) == (404, 410) else (have, none, cut)


def prove__is_not_given_to_a_write_token_for_what_is_old():  # KEEP-16
    at = place()
    one.ask("PUT", at, body=other)
    path = next(pathlib.Path(d.dir, "root/invited").glob("*" + one.folder[2:] + at))
    os.utime(path, (time.time() - 90000,) * 2)
    have = [one.ask("POST", at, who, bytes(32))[0] for who in ("write", "read", "audit")]
    again = [one.ask("PUT", at, body=other)[0], one.ask("POST", at, "write", bytes(32))[0]]
    return "" if have == [403, 200, 200] and again == [200, 200] else (have, again)


def invitations__cannot_see_each_other():  # KEEP-7
    two = d.invite("two")
    own, two.folder = two.folder, one.folder
    bad = [two.ask("GET", "", w)[0] for w in ("write", "read", "audit")]
    bad += [two.ask("PUT", there, body=slip)[0], two.ask("GET", there, "read")[0],
            two.ask("GET", "/s", "read")[0], two.ask("POST", there, "audit", bytes(32))[0]]
    # Even a folder of the same name is another one.
    opened = two.ask("PUT", "", body=b"")[0]
    empty = two.ask("GET", "/s", "read")[1]
    two.folder = own
    second = two.ask("PUT", "", body=b"")[0]
    so = bad == [404] * 7 and opened == 200 and empty == b"= 0 end\n" and second == 409
    return "" if so else (bad, opened, empty, second)


def tokens__are_stored_as_hashes_only_and_kept_out_of_the_log():  # KEEP-2
    said = b"".join(p.read_bytes() for p in pathlib.Path(d.dir).rglob("*")
                    if p.is_file() and p.name != "keeper.access")
    bad = [w for w, t in one.words.items() if t.encode() in said]
    log = pathlib.Path(d.dir, "log").read_text()
    bad += [log] if one.folder[3:] in log or log.count("127.0.0.1") > 1 else []
    return "\n".join(bad)


def revoked__tokens_are_void_and_objects_stay():
    two = d.invite("gone").begin()
    at = place()
    two.ask("PUT", at, body=slip)
    subprocess.run([safelight, "keep", "revoke", "--root", d.dir + "/root", "gone"], check=True,
                   capture_output=True)
    for _ in range(100):
        if two.ask("GET", "", "read")[0] == 401:
            break
        time.sleep(0.1)
    stays = list(pathlib.Path(d.dir, "root/invited").glob("*" + two.folder[2:] + at))
    return "" if two.ask("PUT", place(), body=slip)[0] == 401 and stays else "still taken"


def quota__is_kept_to_the_byte():  # KEEP-8
    two = d.invite("small", "--quota", str(3 * SLIP)).begin()
    at = [place() for _ in range(4)]
    have = [two.ask("PUT", a, body=slip)[0] for a in at]
    left = two.ask("GET", "", "write")[1]
    again = two.ask("PUT", at[0], body=slip)[0]
    so = have == [201] * 3 + [507] and left == b"free 0\n" and again == 200
    return "" if so else (have, left, again)


def quota__holds_against_many_at_once():  # KEEP-8
    two = d.invite("crowd", "--quota", str(5 * SLIP)).begin()
    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        have = list(pool.map(lambda _: two.ask("PUT", place(), body=slip)[0], range(24)))
        same = place()
        many = set(pool.map(lambda _: two.ask("PUT", same, body=slip)[0], range(6)))
    stored = len(list(pathlib.Path(d.dir, "root/invited").glob("*" + two.folder[2:] + "/s/*/*")))
    return "" if stored == 5 and have.count(201) == 5 and many <= {507, 503} else (have, stored)


def entry__is_made_of_two_others():  # KEEP-21
    both = bytes.fromhex(one.words["write"] + one.words["read"])
    key = hmac.new(bytes(32), both, hashlib.sha256).digest()
    want = hmac.new(key, b"safelight/1 keep entry\x01", hashlib.sha256).hexdigest()
    return "" if one.words["entry"] == want else "another"


def entry__is_let_by_whoever_writes_and_reads():  # KEEP-22
    """An invitation of an older version: nothing is known of such a token."""
    k = Daemon("entries").start()
    old, read = k.invite("old").begin(), secrets.token_bytes(32)

    def restart(change):
        k.do("stop")
        root = pathlib.Path(k.dir, "root/invited")
        change(next(root.glob("*" + old.folder[2:])).parent / "entry")
        k.start()

    def adds():
        return old.ask("PUT", place(), "entry", secrets.token_bytes(SLIP))[0]

    restart(lambda path: path.unlink())
    have = [adds(), old.ask("PUT", "/entry", "write", read)[0],
            old.ask("PUT", "/entry", "write", b"")[0], adds()]
    read = bytes.fromhex(old.words["read"])
    have += [old.ask("PUT", "/entry", "write", read)[0] for _ in range(2)] + [adds()]
    restart(lambda path: None)
    have.append(adds())
    restart(lambda path: path.write_text("0" * 64))
    have += [old.ask("PUT", "/entry", "write", read)[0], adds()]
    k.do("stop")
    return "" if have == [401, 403, 413, 401, 200, 200, 201, 201, 409, 401] else have


def entry__has_a_quota_of_its_own():  # KEEP-23
    k = Daemon("entries").start()
    two = k.invite("few", "--quota", str(32 * SLIP)).begin()
    at, full = [place() for _ in range(3)], [place() for _ in range(32)]
    have = [two.ask("PUT", full[0], "write", slip)[0], two.ask("PUT", at[0], "entry", slip)[0]]
    have.append({two.ask("PUT", a, "write", slip)[0] for a in full[1:31]})
    have += [two.ask("PUT", full[31], "write", slip)[0], two.ask("PUT", at[1], "entry", slip)[0]]
    have += [two.ask("PUT", at[2], "entry", slip)[0], two.ask("PUT", at[0], "entry", slip)[0]]
    k.do("kill")
    k.start()
    have.append(two.ask("PUT", at[2], "entry", slip)[0])
    k.do("stop")
    return "" if have == [201, 201, {201}, 507, 201, 507, 200, 507] else have


def page__shows_how_much_and_no_names():  # KEEP-17
    status, back, head = d.ask("GET", d.page())
    text = back.decode()
    bad = [w for w in ("<script", "127.0.0.1", one.folder[3:], "paged", "http") if w in text]
    so = status == 200 and b"Content-Security-Policy: default-src 'none'" in head
    return "" if so and not bad and "encrypted objects" in text else (status, bad)


def page__is_for_whoever_knows_its_address():  # KEEP-17
    """An onion service or a relay calls from this machine, as we do here."""
    page = d.page()
    wrong = ["/", page[:-1], page[:-1] + ("1" if page[-1] == "0" else "0"), "/" + "0" * 64]
    have = [d.ask("GET", w)[0] for w in wrong] + [d.ask("PUT", page, body=b"")[0]]
    log = pathlib.Path(d.dir, "log").read_text()
    return "" if have == [404] * 5 and page not in log else (have, log)


def strangers__without_a_token_learn_nothing():  # KEEP-20
    """Whatever they ask, the answer is one that many other servers give, too."""
    asked = [("GET", "/"), ("PUT", "/"), ("BREW", "/"), ("GET", one.folder),
             ("GET", one.folder + there), ("DELETE", one.folder + there),
             ("GET", "/1/" + "0" * 32), ("GET", "/favicon.ico")]
    said = {(status, back, re.sub(rb"Date: [^\r]*", b"", head))
            for status, back, head in (d.ask(*a) for a in asked)}
    plain = b"HTTP/1.1 404 Not Found\r\n\r\nConnection: close\r\nContent-Length: 0"
    return "" if said == {(404, b"", plain)} else said


def strangers__get_a_short_no():  # KEEP-3, KEEP-4, KEEP-18
    bad = []
    for target, want in (("/wp-login.php", 404), ("/1/", 404), (one.folder + "/", 404),
                         (one.folder + "/s?x=1", 404), (one.folder + "/x", 404),
                         (one.folder.upper(), 404), ("/1/../../etc/passwd", 404),
                         (one.folder + "/s/%61%62/" + "ab" * 16, 404), ("/favicon.ico", 404),
                         (one.folder + "/s/00/" + "ab" * 16, 404)):
        status, back, _ = d.ask("GET", target, one.words["read"])
        if status != want or len(back) > 200:
            bad.append(f"{target}: {status}")
    if d.ask("BREW", one.folder, one.words["read"])[0] != 405:
        bad.append("BREW")
    return "\n".join(bad)


def garbage__is_closed_upon():  # KEEP-18
    def one_of(what):
        name, text, plain = what
        back = d.raw(text, 40, plain)  # raises TimeoutError if the connection stays open
        bad = b" 200 " in back[:20] or len(back) > 2000
        return f"{name}: {back[:60]!r}" if bad else ""

    seed = int(os.environ.get("SL_SEED", "1"))
    print(f"# SL_SEED={seed}")
    noise = random.Random(seed).randbytes
    tries = (("zeroes", bytes(5000), False), ("noise", noise(5000), False),
            ("plain HTTP", b"GET / HTTP/1.1\r\nHost: x\r\n\r\n", True),
            ("plain noise", noise(5000), True), ("SSH", b"SSH-2.0-x\r\n", True),
            ("no version", b"GET /\r\n\r\n", False), ("a line", b"hello\r\n\r\n", False),
            ("huge header", b"GET / HTTP/1.1\r\nX: " + b"a" * 200000 + b"\r\n\r\n", False),
            ("many headers", b"GET / HTTP/1.1\r\n" + b"X: 1\r\n" * 20000 + b"\r\n", False),
            ("long target", b"GET /" + b"a" * 200000 + b" HTTP/1.1\r\n\r\n", False))
    with concurrent.futures.ThreadPoolExecutor(len(tries)) as pool:
        return "\n".join(filter(None, pool.map(one_of, tries)))


def old_and_odd__requests_are_answered_or_refused():  # KEEP-6, KEEP-18
    t = f"Authorization: Bearer {one.words['write']}\r\n"
    tries = {
        "HTTP/1.0": (f"GET {d.page()} HTTP/1.0\r\n\r\n", b" 200 "),
        "chunked": (f"PUT {one.folder}{place()} HTTP/1.1\r\nHost: x\r\n{t}Transfer-Encoding: "
                    "chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n", b" 411 "),
        "no length": (f"PUT {one.folder}{place()} HTTP/1.1\r\nHost: x\r\n{t}Connection: close"
                      "\r\n\r\n", b" 411 "),
        "10 GB": (f"PUT {one.folder}{place()} HTTP/1.1\r\nHost: x\r\n{t}Content-Length: "
                  "10737418240\r\n\r\nabc", b" 413 "),
        "beyond": (f"PUT {one.folder}{place()} HTTP/1.1\r\nHost: x\r\n{t}Content-Length: "
                   "99999999999999999999999\r\n\r\nabc", b" 4"),
    }
    bad = []
    for name, (text, want) in tries.items():
        back = d.raw(text.encode())
        if want not in back[:16]:
            bad.append(f"{name}: {back[:40]!r}")
    return "\n".join(bad)


def half_a_body__stores_nothing():  # KEEP-6
    at = place()
    with d.open() as s:
        s.sendall(f"PUT {one.folder}{at} HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer "
                  f"{one.words['write']}\r\nContent-Length: {SLIP}\r\n\r\n".encode() + slip[:60000])
    time.sleep(0.2)
    return "" if one.ask("GET", at, "read")[0] == 404 and \
        one.ask("PUT", at, body=slip)[0] in (201, 503) else "it stands there"


def slow_ones__are_shut_while_others_are_served():  # KEEP-18
    closed = []

    def drip():
        with d.open(60) as s:
            try:
                s.sendall(b"GET / HTTP/1.1\r\n")
                for _ in range(100):
                    s.sendall(b"X: y\r\n")
                    s.settimeout(0.5)
                    try:
                        if not s.recv(100):
                            break
                    except TimeoutError:
                        pass
                else:
                    return  # the daemon never closed the connection
            except (OSError, ssl.SSLError):
                pass
        closed.append(s)

    threads = [threading.Thread(target=drip) for _ in range(20)]
    for t in threads:
        t.start()
    served = [one.ask("GET", there, "read")[0] for _ in range(10)]
    for t in threads:
        t.join()
    return "" if served == [200] * 10 and len(closed) == len(threads) else (served, len(closed))


def idle_lines__keep_nobody_out():  # KEEP-18: behind an onion service all have one address
    put = f"PUT {one.folder}{place()} HTTP/1.1\r\nHost: x\r\nContent-Length: 4000000\r\n\r\nx"
    get = (f"GET {one.folder}{there} HTTP/1.1\r\nHost: x\r\nRange: bytes=0-0\r\n"
           f"Authorization: Bearer {one.words['read']}\r\n\r\n").encode()

    def reads(line):  # the first byte of an object
        back = b""
        line.sendall(get)
        while len(back.partition(b"\r\n\r\n")[2]) < 1:
            part = line.recv(4096)
            if not part:
                return False
            back += part
        return back[-1:] == slip[:1]

    bad = []
    for says in (b"", b"GET / HTTP/1.1\r\nX: ", put.encode()):
        with contextlib.ExitStack() as held, d.open() as guest:
            good = reads(guest)
            for _ in range(100):
                held.enter_context(d.open()).sendall(says)
            served = [one.ask("GET", there, "read")[0] for _ in range(5)]
            if not good or served != [200] * 5 or not reads(guest):
                bad.append(f"{says[:20]}: {served}")
    return "\n".join(bad)


def kills__leave_whole_objects_and_a_right_count():
    k = Daemon("kills").start()
    two = k.invite("killed", "--quota", "200M").begin()
    sent, stop = {}, threading.Event()

    def put_on():
        while not stop.is_set():
            at, body = place(), secrets.token_bytes(SLIP)
            try:
                if two.ask("PUT", at, body=body)[0] == 201:
                    sent[at] = body
            except OSError:
                return

    for _ in range(3):
        stop.clear()
        threads = [threading.Thread(target=put_on) for _ in range(6)]
        for t in threads:
            t.start()
        time.sleep(0.4)
        k.do("kill")
        stop.set()
        for t in threads:
            t.join()
        k.start()
    bad = [at for at, body in sent.items() if two.ask("GET", at, "read")[1] != body]
    files = [p for p in pathlib.Path(k.dir, "root/invited").glob("*" + two.folder[2:] + "/s/*/*")]
    torn = [p for p in files if p.stat().st_size != SLIP]
    free = two.ask("GET", "", "write")[1].decode()
    k.do("stop")
    so = not bad and not torn and free == f"free {200000000 - len(files) * SLIP}\n"
    return "" if so and len(sent) > 3 else (len(sent), bad, torn, free, len(files))


def another__does_not_run_on_the_same_folder():
    made = subprocess.run([safelight, "keep", "--root", d.dir + "/root", "--listen", "127.0.0.1:0"],
                          capture_output=True, text=True, timeout=20)
    return "" if made.returncode == 5 and "already" in made.stderr else made


def stop__is_clean():
    pid = int(pathlib.Path(d.dir, "pid").read_text())
    d.do("stop")
    said = pathlib.Path(d.dir, "log").read_text()
    return "" if not os.path.exists(f"/proc/{pid}/exe") and "stopped: the keeper holds" in said \
        else said


cases = [f for f in list(globals().values()) if callable(f) and "__" in getattr(f, "__name__", "")
         and not f.__name__.startswith("__") and f.__module__ == "__main__" and
         not isinstance(f, type)]
print(f"1..{len(cases)}")
try:
    for run in cases:
        case(run)
finally:
    for name in ("one", "kills", "entries"):
        if os.path.exists(os.path.join(work, name)):
            Daemon(name).do("stop")
sys.exit(failed)
