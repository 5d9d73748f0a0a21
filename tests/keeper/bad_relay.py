#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A hostile server of HTTP: it stands in front of an honest keeper and breaks one promise.

usage: bad_relay.py PORT [--tls FOLDER]

PORT is where the honest one listens on 127.0.0.1. With --tls both sides speak TLS; the certificate
shown is the relay's own, and the honest one's is not looked at. It prints lines "NAME VALUE" as
tests/net/bad_server.py does (port, pin), the last of them "ready", and ends when its standard input
does. A line on its standard input is how it behaves from then on, answered by "now BEHAVIOUR":

honest    everything is passed on
lies      other bytes than were sent are kept, while every answer says that all is well; a proof
          that was made of them is passed on
stalls    of an object half the answer comes, and then nothing
forgets   an object is taken, confirmed, and never heard of again
garbage   whoever asks about an object gets random bytes
cuts      of every list that names objects half comes, as if that were all of it
welcome   200 and a page, whatever is asked
refuses COUNT PATTERN STATUS TEXT    of the requests whose "METHOD PATH" matches, all but the first
          COUNT get this response
count     prints how many requests have matched
"""
import hashlib
import http.client
import itertools
import os
import pathlib
import re
import ssl
import sys
import threading

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "net"))
import bad_server  # noqa: E402

OBJECT = re.compile(r"/[0-9a-f]{32}/[fs]/[0-9a-f]{2}/[0-9a-f]{32}$")
KEEP_LIST = re.compile(r"/1/[0-9a-f]{32}/[fs](/after/[0-9a-f]{32})?$")
LIST = re.compile(rb"[0-9a-f]{2}/[0-9a-f]{32}|^[0-9a-f]{32} ", re.MULTILINE)
BODY = re.compile(r"/[0-9a-f]{32}/[fst]/")  # WebDAV sends an object into t/ and moves it then
PROBE = 1000  # bytes: what is tried out when a keeper is added is shorter
PAGE = b"<html>Welcome</html>"
MADE_HERE = ("content-length", "transfer-encoding", "connection")
now = "honest"
matches = itertools.count()
tags = {}  # path -> the ETag that what was sent would have


class Answer:
    def __init__(self, status, body=b"", headers=()):
        self.status, self.body, self.headers = status, body, list(headers)

    def bytes(self, length=None):
        lines = [f"HTTP/1.1 {self.status} X"]
        lines += [f"{name}: {value}" for name, value in self.headers]
        length = len(self.body) if length is None else length
        return "\r\n".join([*lines, f"Content-Length: {length}", "", ""]).encode() + self.body


def other(body):
    return body[:-1] + bytes([body[-1] ^ 1])


def ask_honest(far, asked, body):
    """What the honest one says to that request, with this body."""
    far.putrequest(asked.method, asked.path, skip_host=True, skip_accept_encoding=True)
    for line in asked.headers:
        name, _, value = line.partition(":")
        if name.lower() == "x-amz-content-sha256":
            value = hashlib.sha256(body).hexdigest()
        if name.lower() not in ("content-length", "connection"):
            far.putheader(name, value.strip())
    far.putheader("Content-Length", str(len(body)))
    far.endheaders(body)
    got = far.getresponse()
    headers = [h for h in got.getheaders() if h[0].lower() not in MADE_HERE]
    length = got.getheader("Content-Length")
    ret = Answer(got.status, got.read(), headers)
    return ret, (int(length or 0) if asked.method == "HEAD" else None)


def lie(far, asked, body):
    """Keep other bytes; answer as if they were those that were sent."""
    if asked.method == "PUT" and BODY.search(asked.path) and len(body) > PROBE:
        tags[asked.path] = '"' + hashlib.md5(body).hexdigest() + '"'
        body = other(body)
    ret, length = ask_honest(far, asked, body)
    if asked.path in tags:
        ret.headers = [(n, tags[asked.path] if n.lower() == "etag" else v) for n, v in ret.headers]
    return ret, length


def is_list(asked, body):
    """What a keeper that opens looks at is not yet one: a folder, one name of a bucket."""
    deep = any(line.lower().replace(" ", "") == "depth:1" for line in asked.headers)
    lists = (asked.method == "PROPFIND" and deep) or KEEP_LIST.match(asked.path) or (
        "list-type=2" in asked.path and "max-keys=1&" not in asked.path)
    return lists and LIST.search(body) is not None


def answer(conn, far, asked):
    """False: the connection is of no use any more."""
    body = asked.read()
    is_object = OBJECT.search(asked.path) is not None
    if now.startswith("refuses "):
        _, count, pattern, status, *text = now.split(" ")
        if re.search(pattern, f"{asked.method} {asked.path}") and next(matches) >= int(count):
            page = " ".join(text).encode()
            conn.sendall(Answer(status, b"" if asked.method == "HEAD" else page).bytes(len(page)))
            return True
    if now == "welcome":
        conn.sendall(Answer(200, b"" if asked.method == "HEAD" else PAGE).bytes(len(PAGE)))
        return True
    if now == "garbage" and is_object:
        conn.sendall(bad_server.noise())
        return False
    if now == "forgets" and is_object and asked.method in ("GET", "HEAD", "POST"):
        conn.sendall(Answer(404).bytes())
        return True
    ret, length = (lie if now == "lies" else ask_honest)(far, asked, body)
    if now == "cuts" and is_list(asked, ret.body):
        ret.body = ret.body[:len(ret.body) // 2]
    whole = ret.bytes(length)
    if now == "stalls" and is_object and asked.method in ("GET", "POST"):
        conn.sendall(whole[:len(whole) // 2])
        while conn.recv(65536):  # until it is dropped
            pass
        return False
    conn.sendall(whole)
    return True


def serve(conn, port, mine, theirs):
    try:
        if mine:
            conn = mine.wrap_socket(conn, server_side=True)
        far = http.client.HTTPSConnection("127.0.0.1", port, context=theirs) if mine else \
            http.client.HTTPConnection("127.0.0.1", port)
        file = conn.makefile("rb")
        while True:
            asked = bad_server.Asked(file)
            if not asked.good or not answer(conn, far, asked):
                break
        file.close()
        far.close()
    except (OSError, ValueError, http.client.HTTPException):
        pass
    try:
        conn.close()
    except OSError:
        pass


def listen_to_the_test():
    global now, matches
    for line in sys.stdin:
        if line == "count\n":
            print(next(matches), flush=True)
            continue
        now, matches = line.strip(), itertools.count()
        print("now", now, flush=True)
    os._exit(0)


def main():
    mine = theirs = None
    if "--tls" in sys.argv:
        mine = bad_server.make_tls("good", pathlib.Path(sys.argv[3]))
        theirs = ssl._create_unverified_context()
    door = bad_server.socket.create_server(("127.0.0.1", 0), backlog=128)
    print("port", door.getsockname()[1])
    print("ready", flush=True)
    threading.Thread(target=listen_to_the_test, daemon=True).start()
    while True:
        conn, _ = door.accept()
        threading.Thread(target=serve, args=(conn, int(sys.argv[1]), mine, theirs),
                         daemon=True).start()


main()
