#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Authorities that sign times (RFC 3161), on loopback, each a firm of its own; and some that lie.

usage: timestamp_authority.py FOLDER NAME[=FAULT]...

FOLDER gets the root of all of them (root.pem) and, once they listen, `authorities`: a line for each
as the home of somebody who dates has it. FAULT is imprint (another hash is signed), nonce (an old
reply comes again), stranger (its root is not in root.pem), status, large (10 MB), silent.
Where somebody writes a number into FOLDER/NAME/day, its clock is so many days ahead, by later.so
beside FOLDER (tests/story/calendar.sh). Ends when standard input does.
"""
import http.server
import os
import pathlib
import subprocess
import sys
import threading
import time

CONFIG = """[req]
distinguished_name=dn
prompt=no
[dn]
O={name}
[ca]
basicConstraints=critical,CA:true
keyUsage=critical,keyCertSign
[tsa]
basicConstraints=critical,CA:false
keyUsage=critical,digitalSignature
extendedKeyUsage=critical,timeStamping
[t]
serial={dir}/serial
signer_cert={dir}/tsa.crt
certs={dir}/ca.crt
signer_key={dir}/tsa.key
signer_digest=sha256
default_policy=1.2.3.4.1
digests=sha256
ess_cert_id_alg=sha256
"""


def openssl(*words: str, **more: object) -> bytes:
    """Its output; it must succeed."""
    done = subprocess.run(["openssl", *words], check=True, capture_output=True,
                          **more)  # type: ignore[call-overload]
    return bytes(done.stdout)


def make(home: pathlib.Path, name: str) -> None:
    """A root and an authority beneath it."""
    home.mkdir()
    for part, who in (("ca", f"{name} root"), ("tsa", name)):
        config = home / f"{part}.cnf"
        config.write_text(CONFIG.format(name=who, dir=home))
        openssl("req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                "-keyout", f"{home}/{part}.key", "-config", str(config),
                "-out", f"{home}/{part}.csr")
    config = home / "ca.cnf"
    openssl("x509", "-req", "-in", f"{home}/ca.csr", "-signkey", f"{home}/ca.key", "-days", "3650",
            "-extfile", str(config), "-extensions", "ca", "-out", f"{home}/ca.crt")
    openssl("x509", "-req", "-in", f"{home}/tsa.csr", "-CA", f"{home}/ca.crt", "-CAkey",
            f"{home}/ca.key", "-set_serial", "2", "-days", "3650", "-extfile", str(config),
            "-extensions", "tsa", "-out", f"{home}/tsa.crt")
    (home / "serial").write_text("01\n")


class Handler(http.server.BaseHTTPRequestHandler):
    """One authority."""

    home = pathlib.Path()
    fault = ""

    def reply(self, query: bytes) -> bytes:
        """What openssl signs for this query."""
        if self.fault == "imprint":
            query = openssl("ts", "-query", "-digest", "00" * 32, "-sha256", "-cert")
        if self.fault == "nonce":  # the same hash, as somebody asked for it before
            at = query.index(b"\x04\x20") + 2
            query = openssl("ts", "-query", "-digest", query[at:at + 32].hex(), "-sha256", "-cert")
        (self.home / "query").write_bytes(query)
        env, day = dict(os.environ), self.home / "day"
        if day.exists():
            env |= {"DAY": day.read_text(), "LD_PRELOAD": str(self.home.parents[1] / "later.so")}
        return openssl("ts", "-reply", "-config", f"{self.home}/ca.cnf", "-section", "t",
                       "-queryfile", f"{self.home}/query", env=env)

    def do_POST(self) -> None:  # pylint: disable=invalid-name
        """Sign, or do what the fault says."""
        query = self.rfile.read(int(self.headers["Content-Length"]))
        if self.fault == "silent":
            time.sleep(3600)
        body = b"x" * 10_000_000 if self.fault == "large" else self.reply(query)
        self.send_response(500 if self.fault == "status" else 200)
        self.send_header("Content-Type", "application/timestamp-reply")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:  # pylint: disable=redefined-builtin
        """Nothing."""


def main() -> None:
    """All of them, until nobody needs them."""
    folder = pathlib.Path(sys.argv[1])
    roots, lines = b"", ""
    for word in sys.argv[2:]:
        name, _, fault = word.partition("=")
        home = folder / name
        make(home, name)
        if fault != "stranger":
            roots += (home / "ca.crt").read_bytes()
        kind = type(name, (Handler,), {"home": home, "fault": fault})
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), kind)
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        lines += f"{name} http://127.0.0.1:{server.server_address[1]}/ {folder}/root.pem\n"
    (folder / "root.pem").write_bytes(roots)
    (folder / "authorities.new").write_text(lines)
    os.rename(folder / "authorities.new", folder / "authorities")
    sys.stdin.read()


main()
