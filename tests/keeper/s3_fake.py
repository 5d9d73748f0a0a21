#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small S3 store that misbehaves as its bucket's name says: s3_fake.py DIR [ADDRESS]. Leaves
DIR/port, serves until DIR/stop is there or its parent has gone. Signatures are not looked at."""
import base64
import hashlib
import http.server
import os
import re
import sys
import threading
import time
import urllib.parse
import xml.sax.saxutils

FOLDER = sys.argv[1]
ADDRESS = sys.argv[2] if len(sys.argv) > 2 else "127.0.0.1"
OBJECTS, META, SENT, COUNTS, LOCK = {}, {}, {}, {}, threading.Lock()
NS = "http://s3.amazonaws.com/doc/2006-03-01/"
FATES = {  # what becomes of an object, as AWS says it
    "expires": {"x-amz-expiration": 'expiry-date="Sun, 20 Dec 2026 00:00:00 GMT", rule-id="old"'},
    "frozen": {"x-amz-storage-class": "DEEP_ARCHIVE"},
}
REFUSALS = {  # bucket: status, code, more, headers
    "signature": (403, "SignatureDoesNotMatch", "", {}),
    "unknown-key": (403, "InvalidAccessKeyId", "", {}),
    "unauthorized": (401, "Unauthorized", "", {}),
    "skewed": (403, "RequestTimeTooSkewed", "", {"Date": "Sat, 01 Jan 2000 00:00:00 GMT"}),
    "skewed-not": (403, "RequestTimeTooSkewed", "", {}),
    "no-bucket": (404, "NoSuchBucket", "", {}),
    "quota": (403, "QuotaExceeded", "", {}),
    "full507": (507, "", "", {}),
    "moved": (301, "PermanentRedirect", "<Endpoint>s3.other.example</Endpoint>",
              {"Location": "http://s3.other.example/moved"}),
    "moved-bare": (307, "", "", {"Location": "file:///etc/passwd"}),
    "region": (400, "AuthorizationHeaderMalformed", "<Region>eu-west-3</Region>", {}),
    "busy": (503, "SlowDown", "", {}),
    "denied": (403, "AccessDenied", "", {}),
    "not-in-the-path": (403, "SecondLevelDomainForbidden", "", {}),
    "cut-off": (400, "RequestTimeout", "", {}),
    "old-token": (400, "ExpiredToken", "", {}),
    "controls": (403, "\x1b[31m&lt;evil&gt;".replace("\x1b", "&#x202e;"), "", {}),
}


WRITINGS = {  # how the keys of a list are written
    "writes-as-aws": lambda key: urllib.parse.quote_plus(key, safe="/*"),
    "writes-as-ceph": urllib.parse.quote,
    "writes-all": lambda key: urllib.parse.quote(key, safe=""),
    "writes-plain": xml.sax.saxutils.escape,
}


def entry(key, size, write=urllib.parse.quote):
    return f"<Contents><Key>{write(key)}</Key><Size>{size}</Size></Contents>"


def page(entries, more=None, name="ListBucketResult"):
    tail = "<IsTruncated>false</IsTruncated>"
    if more is not None:
        tail = "<IsTruncated>true</IsTruncated>"
        tail += f"<NextContinuationToken>{more}</NextContinuationToken>"
    return f'<?xml version="1.0"?><{name} xmlns="{NS}">{tail}{"".join(entries)}</{name}>'


class Store(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # headers and body at once
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def answer(self, status, body=b"", headers=None, length=None):
        headers = dict(headers or {})
        self.send_response_only(status)
        self.send_header("Date", headers.pop("Date", self.date_time_string()))
        for name, value in headers.items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(body) if length is None else length))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def refuse(self, status, code, more="", headers=None):
        body = f"<Error><Code>{code}</Code><Message>m</Message>{more}</Error>".encode()
        self.answer(status, body if code else b"", headers)

    def begin(self):
        url = urllib.parse.urlsplit(self.path)
        self.bucket, _, self.key = urllib.parse.unquote(url.path)[1:].partition("/")
        self.query = dict(urllib.parse.parse_qsl(url.query, keep_blank_values=True))
        self.body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        if self.bucket == "lent" and self.headers.get("x-amz-security-token") != "the token/+=":
            self.refuse(403, "InvalidAccessKeyId")
            return False
        if self.bucket == "in-2020" and not self.headers["x-amz-date"].startswith("2020"):
            self.refuse(403, "RequestTimeTooSkewed")
            return False
        if self.bucket in REFUSALS:
            self.refuse(*REFUSALS[self.bucket])
            return False
        if self.bucket == "all200":
            self.answer(200, b"<html>Welcome</html>", {"ETag": '"welcome"'})
            return False
        if self.bucket == "all200bare":
            self.answer(200, b"")
            return False
        return True

    def misses_sum(self):
        """As a bucket that locks by a rule of its own says it, and one at Backblaze."""
        theirs, md5 = self.headers.get("x-amz-checksum-sha256"), self.headers.get("Content-MD5")
        if self.bucket.startswith("locks-by-md5") and theirs:
            return "InvalidArgument"
        if self.bucket.startswith("locks") and not (theirs or md5):
            return "InvalidRequest"
        if theirs and base64.b64decode(theirs) != hashlib.sha256(self.body).digest():
            return "BadDigest"
        if md5 and base64.b64decode(md5) != hashlib.md5(self.body).digest():
            return "BadDigest"
        return None

    def etag(self, data):
        if self.bucket == "locks-by-md5-believes":  # what it was told, not what it has
            return '"' + SENT.get(self.key, b"").hex() + '"'
        if self.bucket in ("sse", "sse-blind"):
            return '"' + hashlib.md5(b"salt" + data).hexdigest() + '"'
        if self.bucket == "many-parts":
            return '"' + hashlib.md5(data).hexdigest() + '-2"'
        return '"' + hashlib.md5(data).hexdigest() + '"'

    def do_PUT(self):
        if not self.begin():
            return
        name = (self.bucket, self.key)
        with LOCK:
            COUNTS[self.bucket] = COUNTS.get(self.bucket, 0) + 1
            with open(os.path.join(FOLDER, self.bucket + ".puts"), "w", encoding="ascii") as f:
                f.write(str(COUNTS[self.bucket]))
        wants = self.headers.get("If-None-Match") == "*"
        if wants and self.bucket.startswith(("knows-no-condition", "locks-by-md5")):
            return self.refuse(501, "NotImplemented")
        if self.bucket == "limits-rewrites" and name in OBJECTS:
            return self.refuse(429, "TooManyRequests")
        if self.bucket == "retains" and name in OBJECTS:  # for some time, whatever is asked
            return self.refuse(403, "RetentionPolicyNotMet")
        if self.bucket != "ignores" and wants and name in OBJECTS:
            return self.refuse(412, "PreconditionFailed")
        digest = self.headers.get("x-amz-content-sha256")
        if digest != hashlib.sha256(self.body).hexdigest():
            return self.refuse(400, "XAmzContentSHA256Mismatch")
        if self.misses_sum():
            return self.refuse(400, self.misses_sum())
        OBJECTS[name] = self.body[:-1] if self.bucket == "cuts" else self.body
        SENT[self.key] = base64.b64decode(self.headers.get("Content-MD5", ""))
        META[name] = {n: v for n, v in self.headers.items() if n.lower().startswith("x-amz-meta-")}
        if self.bucket in ("flips", "locks-by-md5-believes"):
            OBJECTS[name] = b"?" + self.body[1:]
        if self.bucket == "forgets":
            del OBJECTS[name]
        return self.answer(200, b"", {"ETag": self.etag(self.body), **FATES.get(self.bucket, {})})

    def no_key(self):  # who may not list is not told what is missing
        return (403, "AccessDenied") if self.bucket == "lists-not" else (404, "NoSuchKey")

    def do_DELETE(self):
        if self.begin():
            OBJECTS.pop((self.bucket, self.key), None)
            self.answer(204)

    def do_HEAD(self):
        if not self.begin():
            return
        data = OBJECTS.get((self.bucket, self.key))
        if self.bucket == "blind":
            return self.refuse(403, "AccessDenied")
        if data is None:
            return self.refuse(*self.no_key())
        self.send_response(200)
        self.send_header("ETag", self.etag(data))
        for name, value in META.get((self.bucket, self.key), {}).items():
            self.send_header(name, value)
        for name, value in FATES.get(self.bucket, {}).items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(data)))
        return self.end_headers()

    def do_GET(self):
        if not self.begin():
            return None
        if not self.key:
            return self.show()
        data = OBJECTS.get((self.bucket, self.key))
        if self.bucket in ("blind", "sse-blind"):
            return self.refuse(403, "AccessDenied")
        if data is None:
            return self.refuse(*self.no_key())
        asked = re.fullmatch(r"bytes=(\d+)-(\d+)", self.headers.get("Range", ""))
        if asked is None or self.bucket == "no-ranges":
            return self.answer(200, data)
        first, last = int(asked[1]), int(asked[2])
        if self.bucket == "other-range":
            first, last = first + 1, last + 1
        part = data[first : last + 1]
        if not part:
            return self.refuse(416, "InvalidRange")
        said = f"bytes {first}-{first + len(part) - 1}/{len(data)}"
        return self.answer(206, part, {"Content-Range": said, "ETag": self.etag(data)})

    def show(self):
        prefix, token = self.query.get("prefix", ""), self.query.get("continuation-token")
        number = int(token) if token else 0
        root = prefix[:-2]

        def ours(n):
            name = f"{n:032x}"
            return entry(f"{prefix}{name[:2]}/{name}", 65536)

        if self.bucket == "list-same":
            return self.answer(200, page([ours(1)], "7").encode())
        if self.bucket == "list-circle":
            return self.answer(200, page([ours(number % 3)], str(number + 1)).encode())
        if self.bucket == "list-empty":
            return self.answer(200, page([], str(number + 1)).encode())
        if self.bucket == "list-cut":
            return self.answer(200, page([ours(1), ours(2)]).encode()[:-40])
        if self.bucket == "list-dropped":
            body = page([ours(1), ours(2)]).encode()
            self.close_connection = True
            return self.answer(200, body, length=len(body) + 100)
        if self.bucket == "list-html":
            return self.answer(200, b"<html><body>hello</body></html>")
        if self.bucket == "list-error":
            return self.answer(200, b"<Error><Code>InternalError</Code></Error>")
        if self.bucket == "list-nomore":
            return self.answer(200, b"<ListBucketResult></ListBucketResult>")
        if self.bucket == "list-endless":
            return self.answer(200, b"<ListBucketResult>" + b" " * (9 << 20))
        if self.bucket == "list-foreign":
            odd = [f"{prefix}00/short", f"{prefix}zz/" + "z" * 32, f"{root}t/x",
                   f"{prefix}AB/" + "AB" * 16, f"{prefix}00/" + "ff" * 16, f"{root}a\x01\xff/\n",
                   root + "x" * 900]
            return self.answer(200, page([entry(k, 1) for k in odd] + [ours(1)]).encode())
        if self.bucket == "list-pages":
            more = str(number + 1) if number < 5 else None
            return self.answer(200, page([ours(number)] if number != 3 else [], more).encode())
        if self.bucket == "list-others":
            return self.answer(200, page([entry("elsewhere/" + prefix + "x", 1)]).encode())
        mine = sorted(k for b, k in OBJECTS if b == self.bucket and k.startswith(prefix))
        write = WRITINGS.get(self.bucket, urllib.parse.quote)
        return self.answer(
            200, page([entry(k, len(OBJECTS[self.bucket, k]), write) for k in mine]).encode()
        )


class Quiet(http.server.ThreadingHTTPServer):
    def handle_error(self, *_):
        """A client that hangs up on what does not end is right."""


def main():
    server = Quiet((ADDRESS, 0), Store)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with open(os.path.join(FOLDER, "port.new"), "w", encoding="ascii") as f:
        f.write(f"{server.server_address[1]}\n")
    os.rename(os.path.join(FOLDER, "port.new"), os.path.join(FOLDER, "port"))
    parent = os.getppid()
    while os.getppid() == parent and not os.path.exists(os.path.join(FOLDER, "stop")):
        time.sleep(0.05)


main()
