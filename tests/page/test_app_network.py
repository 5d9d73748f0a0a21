#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nothing leaves the computer: Chromium with Safe Browsing on, in a network namespace of its own,
where a stand-in on loopback receives what Google would. A virtual network card makes the browser
really go online and offline. Also a full disk, which needs root too.

usage: test_app_network.py [CASE...]     SAFELIGHT is the program, SL_SOURCE the repository
"""
import hashlib
import http.server
import os
import pathlib
import ssl
import subprocess
import sys
import tempfile
import threading
import time

sys.dont_write_bytecode = True
import app  # noqa: E402
from app_production import KEEPERS, Tap, World, files_in  # noqa: E402

CLIPS = {b"secret.MXF": b"film" * 100_000, b"small.braw": b"film"}
RECIPIENT = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
WRITE = """async (folder, name) => {
    const file = await folder.getFileHandle(name, {create: true});
    const stream = await file.createWritable();
    await stream.write("film");
    await stream.close();
}"""


def shell(*command):
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)


class Network:
    """The stand-in, which can be reached only while the computer is online."""

    def __init__(self, top):
        self.reports, self.online, self.controls = [], False, 0
        network = self

        class StandIn(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                body = self.rfile.read(int(self.headers["Content-Length"]))
                if network.online:
                    network.reports.append(body)
                    self.send_error(404)

            def log_message(self, *_):
                pass

        shell("ip", "link", "set", "lo", "up")
        shell("ip", "link", "add", "card", "type", "veth", "peer", "name", "peer")
        shell("ip", "link", "set", "peer", "up")
        shell("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
              "-nodes", "-subj", "/CN=stand-in", "-keyout", top / "key", "-out", top / "cert")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(top / "cert", top / "key")
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), StandIn)
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.flags = ["--ignore-certificate-errors", "--host-resolver-rules=MAP sb-ssl.google.com "
                      f"127.0.0.1:{server.server_port}, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]

    def switch(self, page, online):
        if online and not self.online:
            shell("ip", "address", "add", "192.0.2.1/24", "dev", "card")
        if self.online and not online:
            shell("ip", "address", "flush", "dev", "card")
        shell("ip", "link", "set", "card", "up" if online else "down")
        self.online = online
        page.wait("navigator.onLine" if online else "!navigator.onLine")

    def heard(self, page, folder):
        """All reports up to now. A file written beside the engine shows that they do arrive."""
        self.controls += 1
        name = f"control{self.controls}.MXF"
        page.run(f"({WRITE})({page.handle_of(folder)}, '{name}')")
        (folder / name).unlink()
        reports, self.reports = self.reports, []
        [control] = [report for report in reports if name.encode() in report]
        assert hashlib.sha256(b"film").digest() in control and b"app.html" in control
        return [report for report in reports if report is not control]


def writes_nothing_while_online_and_can_be_stopped(page, world, network):
    network.switch(page, True)
    running = world.restore(page, "A001", "/media/out/never")
    running.wait_state("online")
    running.stop()
    assert running.finish().exit != 0
    assert not network.heard(page, world.top / "out") and not os.listdir(world.top / "out")


def goes_on_offline_and_nothing_is_sent_later(page, world, network):
    network.switch(page, True)
    running = world.restore(page, "A001", "/media/out/offline")
    running.wait_state("online")
    network.switch(page, False)
    assert running.finish().exit == 0 and files_in(world.top / "out/offline") == CLIPS
    network.switch(page, True)
    assert not network.heard(page, world.top / "out")


def pauses_when_the_computer_goes_online_within_a_file(page, world, network):
    folder = world.top / "out/midway"
    folder.mkdir()
    network.switch(page, False)
    running = page.start("encrypt", "-r", RECIPIENT, "-o", "/media/out/midway/clip.MXF",
                         interactive=True, input="film" * 100_000)
    while not os.listdir(folder):
        assert not page.run(f"{running.name}.ended"), running.finish()
        time.sleep(0.05)
    network.switch(page, True)
    page.run(f"{running.name}.command.endInput()")
    running.wait_state("online")
    assert not network.heard(page, world.top / "out") and not (folder / "clip.MXF").exists()
    network.switch(page, False)
    assert running.finish().exit == 0 and os.listdir(folder) == ["clip.MXF"]


def a_full_disk_fails_and_leaves_no_cut_file(page, world, network):
    small = world.top / "small"
    small.mkdir()
    network.switch(page, False)
    shell("mount", "-t", "tmpfs", "-o", "size=200k", "none", small)
    try:
        result = world.restore(page, "A001", page.give(small) + "/roll").finish()
        assert result.exit != 0 and result.json["failed_files"] == 1, result
        assert "No space left" in result.stderr, result
        assert files_in(small / "roll") == {b"small.braw": b"film"}
        shell("mount", "-o", "remount,size=2m", small)
        assert world.restore(page, "A001", "/media/small/roll").finish().exit == 0
        assert files_in(small / "roll") == CLIPS
    finally:
        shell("umount", "--lazy", small)


def downloads_are_reported_by_their_extension(page, world, network):
    """What the pages save. If this changes, so must trustee/saving.ts and the threat model."""
    network.switch(page, True)
    reported, silent = ["age", "sig", "tar", "MXF"], ["txt", "mp4", "mov"]
    for extension in silent + reported:
        name = f"saved.{extension}"
        page.call("Runtime.evaluate", expression=f"save('film', '{name}')", userGesture=True)
        until = time.monotonic() + 60
        while not list(pathlib.Path(page.profile).glob(f"Downloads/{name}")):
            assert time.monotonic() < until, name
            time.sleep(0.05)
    reports = b"".join(network.heard(page, world.top / "out"))
    assert [one for one in reported + silent if f"saved.{one}".encode() in reports] == reported


def writes_online_on_the_users_word(page, world, network):
    """The word is false here, so this also shows what the other cases prevent."""
    network.switch(page, True)
    running = world.restore(page, "A001", "/media/out/confirmed")
    running.wait_state("online")
    page.run("confirmSafeBrowsingOff()")
    assert running.finish().exit == 0 and files_in(world.top / "out/confirmed") == CLIPS
    reports = b"".join(network.heard(page, world.top / "out"))
    assert hashlib.sha256(CLIPS[b"secret.MXF"]).digest() in reports


CASES = [writes_nothing_while_online_and_can_be_stopped, goes_on_offline_and_nothing_is_sent_later,
         pauses_when_the_computer_goes_online_within_a_file,
         a_full_disk_fails_and_leaves_no_cut_file, downloads_are_reported_by_their_extension,
         writes_online_on_the_users_word]


def main():
    if app.missing():
        print("1..0 # SKIP", app.missing())
        return 0
    if "SL_OWN_NETWORK" not in os.environ:
        if subprocess.run(["unshare", "-n", "-m", "ip", "link", "add", "type", "veth"],
                          capture_output=True, check=False).returncode != 0:
            print("1..0 # SKIP this machine gives a test no network of its own")
            return 0
        os.execvpe("unshare", ["unshare", "-n", "-m", sys.executable, *sys.argv],
                   {**os.environ, "SL_OWN_NETWORK": "1"})
    tap = Tap("network")
    with tempfile.TemporaryDirectory() as name:
        network, world = Network(pathlib.Path(name)), World(pathlib.Path(name, "world"))
        world.offload("A001", CLIPS)
        with app.App(*network.flags, online=None, safe_browsing=True) as page:
            world.give(page, *KEEPERS)
            tap.run(CASES, page, world, network)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
