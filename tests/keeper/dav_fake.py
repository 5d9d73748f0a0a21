#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small WebDAV server in memory that misbehaves on request, for tests of that kind of keeper.

usage: dav_fake.py

It listens on 127.0.0.1, prints "port N" and "ready", a line for every request afterwards (METHOD,
path, status), and ends when its standard input does. The first part of a path names the behaviour,
and is the root that exists; each has things of its own:

good              as it should be
everything        200 and a page, whatever is asked; redirect: 302 to another host, likewise
overwrites        MOVE heeds no "Overwrite: F"
no-ranges         GET gives everything; other-range: another part; open-range: of "*"
cut-list          Depth 1 is cut in its middle; endless-list: does not end; foreign-list: has
                  addresses of other places and odd names in it; other-list: is of another folder;
                  entity-list: has a DTD; twice-host: addresses with scheme and host
halves            PUT keeps the first half
no-lengths        says how long a file is to HEAD only; no-lengths-cut: and MOVE cuts it
locked, full, forbids-read, forbids-write    423, 507, 403
small             takes 1 MiB at once, as nginx does where nobody says otherwise; go: MOVE into a
                  folder that is not there is 403
busy              the first PUT is 503; lost-move: the first MOVE is done, and never answered
breaks-off        the first GET of a slip ends in its middle; breaks-off-lies: and later ones have
                  another first half
old-draft         t/ holds a draft of two days ago and one of now
leaves            goes away for good while its fifth whole slip is read
claimed-tomorrow, claimed-long-ago    somebody claimed the first slip's name, and was killed; that
                  is how old the claim is said to be; claimed-for-ever: and it cannot be removed
"""
import email.utils
import http.server
import os
import re
import sys
import threading
import time
import urllib.parse
from xml.sax.saxutils import escape

WORLDS, LOCK = {}, threading.Lock()
OLD, NEW = "0123456789abcdef0123456789abcdef", "f" * 32
SLIP = 65536
CLAIMED_S = {"claimed-tomorrow": 86400, "claimed-long-ago": -400 * 86400, "claimed-for-ever": 0}


class World:
    def __init__(self, name):
        self.name = name
        self.things = {f"/{name}/": None}  # path -> bytes; a folder ends in '/', and is None
        self.changed = {}
        self.busy = True
        self.read = 0


def parent(path):
    return path.rstrip("/").rsplit("/", 1)[0] + "/"


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # headers and body at once
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def say(self, status, body=b"", **headers):
        print(self.command, self.path, status, flush=True)
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        if status != 204:
            self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def serve(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        self.where = urllib.parse.unquote(self.path)
        name = self.where.split("/")[1]
        with LOCK:
            self.world = WORLDS.setdefault(name, World(name))
        self.kind = re.sub(r"[0-9]*$", "", name)
        if self.kind == "everything":
            return self.say(200, b"<html>welcome</html>", Content_Type="text/html")
        if self.kind == "redirect":
            return self.say(302, Location="https://anna:geheim@elsewhere.example/x?y=z")
        with LOCK:
            getattr(self, "dav_" + self.command.lower())()
        return None

    do_GET = do_HEAD = do_PUT = do_PROPFIND = do_MKCOL = do_MOVE = do_DELETE = serve

    # ---- what it has

    def find(self):
        things = self.world.things
        for path in (self.where, self.where.rstrip("/"), self.where + "/"):
            if path in things:
                return path
        return None

    def response(self, path):
        value = self.world.things.get(path)
        host = "HTTP://%s" % self.headers["Host"] if self.kind == "twice-host" else ""
        what = "<a:resourcetype><a:collection/></a:resourcetype>" if value is None else (
            f"<a:getcontentlength>{len(value)}</a:getcontentlength><a:resourcetype/>")
        if self.kind.startswith("no-lengths") and value is not None:
            what = "<a:resourcetype/>"
        when = email.utils.formatdate(self.world.changed.get(path, time.time()), usegmt=True)
        return (f"<a:response><a:href>{host}{escape(urllib.parse.quote(path))}</a:href>"
                f"<a:propstat><a:prop>{what}<a:getlastmodified>{when}</a:getlastmodified></a:prop>"
                "<a:status>HTTP/1.1 200 OK</a:status></a:propstat>"
                "<a:propstat><a:prop><a:quota-available-bytes/></a:prop>"
                "<a:status>HTTP/1.1 404 Not Found</a:status></a:propstat></a:response>")

    def strangers(self, path):
        names = ["http://elsewhere.example" + path + "ab/", "/other/f/ab/", path + "../../x",
                 path + "a%2Fb", path + "AB/", path + "xyz", "file:///etc/passwd", "", path + "%00"]
        return "".join(f"<a:response><a:href>{escape(n)}</a:href><a:propstat><a:prop>"
                       "<a:resourcetype><a:collection/></a:resourcetype></a:prop><a:status>"
                       "HTTP/1.1 200 OK</a:status></a:propstat></a:response>" for n in names)

    def endless(self, head):
        self.send_response(207)
        self.send_header("Connection", "close")
        self.end_headers()
        self.close_connection = True
        piece = self.response(f"/{self.world.name}/").encode() * 100
        try:
            self.wfile.write(head.encode())
            while True:
                self.wfile.write(piece)
        except OSError:
            pass

    def dav_propfind(self):
        path, deep = self.find(), self.headers["Depth"] == "1"
        if path is None:
            return self.say(404, b"no such thing")
        head = '<?xml version="1.0"?><a:multistatus xmlns:a="DAV:">'
        if deep and self.kind == "entity-list":
            head = '<?xml version="1.0"?><!DOCTYPE a [<!ENTITY e "x">]>' + head[21:]
        if deep and self.kind == "endless-list":
            return self.endless(head)
        paths = [path] if not deep else [path] + [
            p for p in self.world.things if p != path and parent(p) == path]
        if deep and self.kind == "other-list":
            paths = [f"/{self.world.name}/"]
        body = head + "".join(map(self.response, paths))
        if deep and self.kind == "foreign-list":
            body += self.strangers(path)
        body = (body + "</a:multistatus>").encode()
        if deep and self.kind == "cut-list":
            body = body[:len(body) - 40]
        return self.say(207, body, Content_Type="application/xml")

    def dav_mkcol(self):
        path = self.where.rstrip("/") + "/"
        if self.find() is not None:
            return self.say(405)
        if parent(path) not in self.world.things:
            return self.say(409)
        self.world.things[path] = None
        if self.kind in CLAIMED_S and "/t/s-" in path and self.world.busy:
            self.world.busy = False
            self.world.changed[path] = time.time() + CLAIMED_S[self.kind]
            return self.say(405)
        if self.kind == "old-draft" and path.endswith("/t/"):
            for name, age in ((OLD, 2 * 86400), (NEW, 60)):
                self.world.things[path + name] = b"x"
                self.world.changed[path + name] = time.time() - age
        return self.say(201)

    def dav_put(self):
        if self.kind == "busy" and self.world.busy and len(self.body) > 100:
            self.world.busy = False
            return self.say(503)
        if self.kind in ("full", "forbids-write") and len(self.body) > 100:
            return self.say(507 if self.kind == "full" else 403)
        if self.kind == "small" and len(self.body) > 1 << 20:
            return self.say(413)
        if parent(self.where) not in self.world.things:
            return self.say(409)
        half = self.kind == "halves" and len(self.body) > 100
        self.world.things[self.where] = self.body[:len(self.body) // 2] if half else self.body
        return self.say(201)

    def dav_head(self):
        self.dav_get()

    def dav_get(self):
        value = self.world.things.get(self.where)
        if self.kind == "leaves" and value is not None and len(value) == SLIP:
            self.world.read += 1
            if self.world.read == 5:
                os._exit(0)
        if value is None:
            return self.say(404, b"no such thing")
        if self.kind == "forbids-read" and len(value) > 100:
            return self.say(403)
        if self.kind.startswith("breaks-off") and len(value) == SLIP and self.command == "GET":
            return self.break_off(value)
        asked = re.fullmatch(r"bytes=(\d+)-(\d+)", self.headers.get("Range", ""))
        if not asked or self.kind == "no-ranges":
            return self.say(200, value)
        first, last = int(asked[1]), min(int(asked[2]), len(value) - 1)
        if self.kind == "other-range":
            first, last = first + 1, last + 1
        total = "*" if self.kind == "open-range" else len(value)
        return self.say(206, value[first:last + 1], Content_Range=f"bytes {first}-{last}/{total}")

    def break_off(self, value):
        half = len(value) // 2
        if not self.world.busy:
            lie = bytes(b ^ 1 for b in value[:half]) + value[half:]
            return self.say(200, lie if self.kind == "breaks-off-lies" else value)
        self.world.busy, self.close_connection = False, True
        self.send_response(200)
        self.send_header("Content-Length", str(len(value)))
        self.end_headers()
        return self.wfile.write(value[:half])

    def dav_move(self):
        to = urllib.parse.unquote(urllib.parse.urlsplit(self.headers["Destination"]).path)
        things = self.world.things
        if self.where not in things:
            return self.say(404)
        if self.where.endswith("/"):
            return self.move_folder(to.rstrip("/") + "/")
        if self.kind == "locked" and len(things[self.where]) > 100:
            return self.say(423)
        if parent(to) not in things:
            return self.say(403 if self.kind == "go" else 409)
        was = to in things
        if was and self.headers["Overwrite"] == "F" and self.kind != "overwrites":
            return self.say(412)
        things[to] = things.pop(self.where)
        if self.kind == "no-lengths-cut" and things[to]:
            things[to] = things[to][:100]
        if self.kind == "lost-move" and self.world.busy and len(things[to]) > 100:
            self.world.busy = False
            self.close_connection = True
            return None
        return self.say(204 if was else 201)

    def move_folder(self, to):
        things = self.world.things
        if parent(to) not in things or to in things:
            return self.say(412 if to in things else 409)
        for path in [p for p in things if p.startswith(self.where)]:
            things[to + path[len(self.where):]] = things.pop(path)
        return self.say(201)

    def dav_delete(self):
        path = self.find()
        if path is None:
            return self.say(404)
        if self.kind == "claimed-for-ever" and "/t/s-" in path:
            return self.say(403)
        beneath = path.rstrip("/") + "/"
        for p in [p for p in self.world.things if p == path or p.startswith(beneath)]:
            del self.world.things[p]
        return self.say(204)


class Server(http.server.ThreadingHTTPServer):
    daemon_threads = True

    def handle_error(self, *_):
        pass


def main():
    server = Server(("127.0.0.1", 0), Handler)
    print("port", server.server_address[1], flush=True)
    print("ready", flush=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    sys.stdin.read()
    os._exit(0)


main()
