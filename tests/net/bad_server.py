#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server of HTTP that behaves badly on request, for tests of whatever speaks to one.

usage: bad_server.py [--tls good|expired|other] [--folder FOLDER] [--always BEHAVIOUR]

It listens on 127.0.0.1, prints lines "NAME VALUE", the last of them "ready", and ends when its
standard input does. The lines: port; with --tls also ca (a PEM file in FOLDER, made by openssl),
pin (SHA-256 of the certificate) and key (SHA-256 of its public key), both in hex. "expired" was
valid until yesterday, "other" is for another name.

The first part of a path names the behaviour; --always BEHAVIOUR (written like a path) does the
same whatever is asked:

/ok/N             200 and N bytes: byte I is I % 251; a body sent is read first
/status/CODE      that status and a line of text
/echo             200 and what was asked: the request line, headers, "body SHA256 BYTES"
/count            200 and "connections N", "poured MIB" (sent of endless answers), and
                  "PATH N" for each path asked so far
/busy/N/S         503 with Retry-After: S (or CODE as 4th part) the first N times, then like /echo
/drop/N           closes without an answer the first N times, then like /echo
/endless          200 without a length, and a body without an end; /endless-chunked likewise
/huge             200 and a Content-Length of 10 GB, and as many bytes as are taken
/huge/CODE        that status, likewise
/cut              200, Content-Length 1000, 500 bytes, closed; /reset: closed by RST
/silence          never an answer; /silence-body: headers, a part of the body, then nothing
/drip-head/MS     headers, a line every MS; /drip-line/MS: one header, a byte every MS
/drip-body/MS     a body, a byte every MS
/flood            headers without an end; /long-header: one header without an end
/interim          "100 Continue" without an end
/garbage          random bytes; /http09: a body without status; /no-status: "HTTP/1.1 abc"
/redirect/file    302 to file:///etc/passwd; /redirect/other: to http://192.0.2.1/
/basic, /digest   401 until the login is anna, geheim; /basic-big: with an endless page at 401
/early/CODE       that status before the body was read, then closed
/leave            200, says that the connection stays, and closes it
"""
import argparse
import hashlib
import os
import pathlib
import random
import re
import socket
import ssl
import struct
import subprocess
import sys
import threading
import time

LOGIN = ("anna", "geheim")
BLOCK = bytes(i % 251 for i in range(251 * 260))
lock = threading.Lock()
seen = {}
connections = 0
poured = 0


def noise():
    seed = int(os.environ.get("SL_SEED", "1"))
    print(f"# SL_SEED={seed}", file=sys.stderr, flush=True)
    return random.Random(seed).randbytes(4096)


def times(path):
    """How often this path was asked before."""
    with lock:
        seen[path] = seen.get(path, 0) + 1
        return seen[path] - 1


class Asked:
    """One request, its body not read yet."""

    def __init__(self, file):
        self.file = file
        self.line = file.readline(65536).decode("latin-1").strip()
        self.headers, self.body = [], None
        while True:
            line = file.readline(65536).decode("latin-1").strip()
            if not line:
                break
            self.headers.append(line)
        parts = self.line.split(" ")
        self.good = len(parts) == 3
        self.method, self.path = (parts + ["", ""])[:2]

    def header(self, name):
        for line in self.headers:
            key, _, value = line.partition(":")
            if key.lower() == name.lower():
                return value.strip()
        return None

    def read(self):
        if self.body is None:
            self.body = self.file.read(int(self.header("Content-Length") or 0))
        return self.body


def answer(conn, status, body=b"", more=(), head=False):
    lines = [f"HTTP/1.1 {status} X", f"Content-Length: {len(body)}", *more, "", ""]
    conn.sendall("\r\n".join(lines).encode() + (b"" if head else body))


def echo(conn, asked):
    body = asked.read()
    text = [asked.line, *asked.headers, f"body {hashlib.sha256(body).hexdigest()} {len(body)}"]
    answer(conn, 200, "\n".join(text).encode(), ['ETag: "e"', "Content-Type: text/plain"],
           asked.method == "HEAD")
    return True


def pour(conn, first, block):
    global poured
    conn.sendall(first)
    while True:
        conn.sendall(block)
        with lock:
            poured += len(block)


def drip(conn, first, pieces, every_ms):
    conn.sendall(first)
    for piece in pieces:
        time.sleep(every_ms / 1000)
        conn.sendall(piece)


def forever(piece):
    while True:
        yield piece


def digest_is_good(asked):
    def md5(text):
        return hashlib.md5(text.encode()).hexdigest()

    have = dict(re.findall(r'(\w+)="?([^",]*)"?', asked.header("Authorization") or ""))
    one = md5(f"{LOGIN[0]}:keep:{LOGIN[1]}")
    two = md5(f"{asked.method}:{have.get('uri')}")
    middle = ":".join(have.get(k, "") for k in ("nonce", "nc", "cnonce", "qop"))
    return have.get("nonce") == "n0nce" and have.get("response") == md5(f"{one}:{middle}:{two}")


def login(conn, asked, kind, page=b"who?"):
    have = asked.header("Authorization") or ""
    asked.read()
    if kind == "basic" and have == "Basic YW5uYTpnZWhlaW0=":
        return echo(conn, asked)
    if kind == "digest" and digest_is_good(asked):
        return echo(conn, asked)
    wants = {"basic": 'Basic realm="keep"',
             "digest": 'Digest realm="keep", nonce="n0nce", qop="auth", algorithm=MD5'}[kind]
    answer(conn, 401, page, [f"WWW-Authenticate: {wants}"])
    return True


def behave_well(conn, asked, kind, rest):
    """Behaviours that leave the connection usable: True. None: it is another one."""
    number = int(rest[0]) if rest and rest[0].isdigit() else 0
    if kind == "ok":
        asked.read()
        answer(conn, 200, (BLOCK * (number // len(BLOCK) + 1))[:number], (), asked.method == "HEAD")
        return True
    if kind == "status":
        asked.read()
        answer(conn, number, b"a line of text\n", (), asked.method == "HEAD")
        return True
    if kind == "echo":
        return echo(conn, asked)
    if kind == "count":
        with lock:
            text = [f"connections {connections}", f"poured {poured >> 20}"]
            text += [f"{p} {n}" for p, n in seen.items()]
        answer(conn, 200, "\n".join(text).encode())
        return True
    if kind == "busy":
        asked.read()
        if times(asked.path) < number:
            after = [f"Retry-After: {rest[1]}"] if len(rest) > 1 and rest[1] != "-" else []
            answer(conn, int(rest[2]) if len(rest) > 2 else 503, b"busy", after)
            return True
        return echo(conn, asked)
    if kind == "redirect":
        where = {"file": "file:///etc/passwd", "other": "http://192.0.2.1/"}[rest[0]]
        answer(conn, 302, b"there", [f"Location: {where}"])
        return True
    if kind in ("basic", "digest"):
        return login(conn, asked, kind)
    return None


def behave_badly(conn, asked, kind, rest):
    """Behaviours after which the connection is closed."""
    number = int(rest[0]) if rest and rest[0].isdigit() else 0
    ok = b"HTTP/1.1 200 OK\r\n"
    if kind == "drop":
        if times(asked.path) >= number:
            echo(conn, asked)
    elif kind == "endless":
        pour(conn, ok + b"\r\n", BLOCK)
    elif kind == "endless-chunked":
        pour(conn, ok + b"Transfer-Encoding: chunked\r\n\r\n",
             b"%x\r\n%s\r\n" % (len(BLOCK), BLOCK))
    elif kind == "huge":
        pour(conn, b"HTTP/1.1 %d X\r\nContent-Length: 10000000000\r\n\r\n" % (number or 200),
             BLOCK)
    elif kind == "basic-big":
        pour(conn, b'HTTP/1.1 401 X\r\nWWW-Authenticate: Basic realm="keep"\r\n\r\n', BLOCK)
    elif kind in ("cut", "reset"):
        asked.read()
        conn.sendall(ok + b"Content-Length: 1000\r\n\r\n" + BLOCK[:500])
        if kind == "reset":
            conn.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    elif kind == "silence":
        conn.recv(1 << 30)
        time.sleep(3600)
    elif kind == "silence-body":
        conn.sendall(ok + b"Content-Length: 1000\r\n\r\n" + BLOCK[:500])
        time.sleep(3600)
    elif kind == "drip-head":
        drip(conn, ok, forever(b"X-More: x\r\n"), number)
    elif kind == "drip-line":
        drip(conn, ok + b"X-More: ", forever(b"x"), number)
    elif kind == "drip-body":
        drip(conn, ok + b"\r\n", forever(b"x"), number)
    elif kind == "flood":
        pour(conn, ok, b"X-More: " + b"x" * 100 + b"\r\n")
    elif kind == "long-header":
        pour(conn, ok + b"X-More: ", BLOCK.replace(b"\n", b"x").replace(b"\r", b"x"))
    elif kind == "interim":
        pour(conn, b"", b"HTTP/1.1 100 Continue\r\n\r\n")
    elif kind == "garbage":
        conn.sendall(noise())
    elif kind == "http09":
        conn.sendall(b"<html>hello</html>")
    elif kind == "no-status":
        conn.sendall(b"HTTP/1.1 abc\r\n\r\nhello")
    elif kind == "early":
        answer(conn, number, b"no\n", ["Connection: close"])
    elif kind == "leave":
        asked.read()
        answer(conn, 200, b"bye", ["Connection: keep-alive"])
    else:
        answer(conn, 400, b"no such behaviour\n", ["Connection: close"])


def serve(conn, always, tls):
    try:
        if not tls and conn.recv(1, socket.MSG_PEEK) == b"\x16":
            answer(conn, 400, b"this port speaks no TLS\n", ["Connection: close"])
            conn.close()
            return
        if tls:
            conn = tls.wrap_socket(conn, server_side=True)
        file = conn.makefile("rb")
        while True:
            asked = Asked(file)
            if not asked.good:
                break
            parts = (always or asked.path).split("?")[0].strip("/").split("/")
            if parts[0] not in ("count", "busy", "drop"):
                times(asked.path)
            if not behave_well(conn, asked, parts[0], parts[1:]):
                behave_badly(conn, asked, parts[0], parts[1:])
                break
        file.close()
    except (OSError, ValueError):
        pass
    try:
        conn.close()
    except OSError:
        pass


def openssl(*words, given=None):
    return subprocess.run(["openssl", *words], input=given, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL, check=True).stdout


def make_tls(kind, folder):
    """A certificate that signs itself: also its own authority."""
    key, cert = str(folder / f"{kind}.key"), str(folder / f"{kind}.pem")
    name = "DNS:other.example" if kind == "other" else "IP:127.0.0.1,DNS:localhost"
    asking = openssl("req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                     "-nodes", "-keyout", key, "-subj", "/CN=keeper",
                     "-addext", f"subjectAltName={name}")
    openssl("x509", "-req", "-signkey", key, "-copy_extensions", "copy", "-out", cert, "-days",
            "-1" if kind == "expired" else "2", given=asking)
    spki = openssl("x509", "-in", cert, "-noout", "-pubkey")
    print("ca", cert)
    der = openssl("x509", "-in", cert, "-outform", "DER")
    print("pin", hashlib.sha256(der).hexdigest())
    der = openssl("pkey", "-pubin", "-outform", "DER", given=spki)
    print("key", hashlib.sha256(der).hexdigest())
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(cert, key)
    return tls


def main():
    global connections
    words = argparse.ArgumentParser()
    words.add_argument("--tls", choices=["good", "expired", "other"])
    words.add_argument("--folder", type=pathlib.Path)
    words.add_argument("--always")
    words = words.parse_args()
    tls = make_tls(words.tls, words.folder) if words.tls else None
    door = socket.create_server(("127.0.0.1", 0), backlog=128)
    print("port", door.getsockname()[1])
    print("ready", flush=True)
    threading.Thread(target=lambda: (sys.stdin.buffer.read(), os._exit(0)), daemon=True).start()
    while True:
        conn, _ = door.accept()
        with lock:
            connections += 1
        threading.Thread(target=serve, args=(conn, words.always, tls), daemon=True).start()


if __name__ == "__main__":
    main()
