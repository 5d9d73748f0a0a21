#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`safelight keeper try`, on which the screens for remote keepers rely. Providers' addresses are
only parsed; connections go to the servers of tests/servers/. Prints TAP.

usage: test_keeper_try.py     with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import base64
import json
import os
import pathlib
import pwd
import re
import subprocess
import tempfile
from typing import Any

from keeper_screens import PASSWORD, host_fingerprint, server, sftp_command
from laptop import SAFELIGHT, Skip

PLACES = {
    "sftp://u@h.example/srv/film/": "sftp://u@h.example/srv/film",
    " u@h.example:my film\r\n": "sftp://u@h.example/~/my%20film",
    "u@h.example:2222": "sftp://u@h.example:2222/~",
    "u@[::1]:/a,country=FR": "sftp://u@[::1]/a,country=FR",
    "$ sftp -P 23 u@h.example": "sftp://u@h.example:23/~",
    "ssh h.example -p23 -l u -i key": "sftp://u@h.example:23/~",
    "https://c.example/remote.php/dav/files/a%40b.example/":
        "davs://a%40b.example@c.example/remote.php/dav/files/a%40b.example",
    "https://c.example/nc/index.php/apps/files/files/7?x=1&dir=/My%20film":
        "davs://c.example/nc/remote.php/webdav/My%20film",
    "https://my.film.s3.eu-west-3.amazonaws.com/a":
        "s3://s3.eu-west-3.amazonaws.com/my.film/a,region=eu-west-3",
    "film.s3.amazonaws.com": "s3://s3.amazonaws.com/film",
    "s3.us-west-004.backblazeb2.com": "s3://s3.us-west-004.backblazeb2.com,region=us-west-004",
    "https://film.fra1.digitaloceanspaces.com": "s3://fra1.digitaloceanspaces.com/film,region=fra1",
    "https://1f.r2.cloudflarestorage.com/film": "s3://1f.r2.cloudflarestorage.com/film,region=auto",
}


def command(top: pathlib.Path, text: str, *arguments: Any) -> dict[str, Any]:
    """Runs it with this text on standard input."""
    done = subprocess.run([SAFELIGHT, "--json", *arguments], input=text, text=True, check=False,
                          capture_output=True, env={"HOME": str(top)})
    return dict(json.loads(done.stdout))


def tried(top: pathlib.Path, address: str, credentials: str, reason: str = "") -> dict[str, Any]:
    """Tests a server, and expects this reason code or success."""
    answer = command(top, credentials, "keeper", "try", "--access=literal:-", address)
    assert answer.get("error_kind", "") == reason, answer
    assert answer["tested"] == (answer["exit"] == 0) == (reason == ""), answer
    return answer


def addresses_are_understood(top: pathlib.Path) -> None:
    """A canonical place stays as it is, and a password is never repeated."""
    def read(text: str, *options: str) -> dict[str, Any]:
        return command(top, text, "keeper", "try", *options, "@-")

    for shown, place in PLACES.items():
        assert read(shown)["place"] == read(place)["place"] == place, (read(shown), read(place))
    assert read("s3.fr-par.scw.cloud")["missing"] == ["bucket", "access-key", "secret-key"]
    assert read("https://h.example/a")["missing"] == ["kind"]
    assert read("h.example", "--kind=sftp", "--account=u", "--folder=/a")["place"] == \
        "sftp://u@h.example/a"
    for bad in ("", "/mnt/disk", "s3://film", "ftp://h.example", "ssh -J a u@h.example", "ssh -p",
                "sftp -P 99999 u@h", "sftp://u:sesame@h.example/a", "u:sesame@h.example",
                "u:sesame@h.example:/a", "a" * 3000, "two words"):
        answer = read(bad)
        assert answer.get("error_kind") == "bad-address" and "sesame" not in str(answer), answer


def cloud_links_are_answered_with_parcels(top: pathlib.Path) -> None:
    """Without credentials, nothing connects. A provider's real server remains usable."""
    for link in ("https://www.dropbox.com/request/sesame", "MEGA.nz/folder/a#sesame",
                 "https://drive.google.com/drive/folders/sesame?usp=sharing",
                 "https://1drv.ms/f/s!sesame", "https://a-my.sharepoint.com/:f:/g/sesame?e=1",
                 "https://c.example/index.php/s/sesame123456789"):
        answer = command(top, link, "keeper", "try", "@-")
        assert answer.get("error_kind") == "cloud-link" and answer["exit"] == 2, answer
        assert "send --parcels" in str(answer) and "sesame" not in str(answer), answer
    for address in ("https://ewebdav.pcloud.com", "https://notdropbox.com/a",
                    "https://dropbox.com.example/s/a", "sftp://u@h.example/s/123456789012345"):
        assert command(top, address, "keeper", "try", "@-")["exit"] == 0, address


def sftp_is_tested_only_after_pinning(top: pathlib.Path) -> None:
    """Each failure has its own reason code."""
    def key(name: str) -> str:
        return f"key={base64.b64encode((top / 'ssh' / name).read_bytes()).decode()}\n"

    password = f"password={PASSWORD}"
    with server("sshd", top / "ssh") as sftp:
        address = sftp_command(sftp)
        fingerprint = tried(top, address, password, "unknown-key")["fingerprint"]
        assert fingerprint == host_fingerprint(sftp) + " ssh-ed25519"
        tried(top, address + ",host-key=SHA256:" + "A" * 43, password, "wrong-server")
        assert "password" not in (sftp / "sshd.log").read_text()
        pin = ",host-key=" + fingerprint
        assert tried(top, address + pin, password)["written"]
        assert "password" in (sftp / "sshd.log").read_text()
        relative = os.path.relpath(sftp / "data/keeper", pwd.getpwuid(os.getuid()).pw_dir)
        assert "~" not in tried(top, f"{address.split(':')[0]}:{relative}{pin}", password)["place"]
        assert not list((sftp / "data/keeper").iterdir())
        tried(top, address + pin, "password=wrong", "wrong-login")
        tried(top, address + "/absent" + pin, password, "no-folder")
        tried(top, address + pin, key("reader"), "no-permission")
        tried(top, address + pin, key("writer"), "cannot-read")
        tried(top, address + pin, key("host.pub"), "bad-credentials")
        tried(top, address + pin, f"key=@{sftp}/user", "bad-credentials")  # no file is read
        tried(top, address + pin, "\n", "incomplete")
        assert tried(top, address + pin, f"read.{key('reader')}write.{key('writer')}")["left"]
    tried(top, address + pin, password, "unreachable")


def webdav_shows_an_unknown_certificate(top: pathlib.Path) -> None:
    """And the test leaves nothing behind."""
    with server("apache", top / "dav") as dav:
        address, pin, login = ((dav / name).read_text().strip()
                               for name in ("url", "labels", "plain.access"))
        fingerprint = tried(top, address, login, "unknown-cert")["fingerprint"]
        assert "pin=" + fingerprint == pin.replace(":", "").lower()
        assert tried(top, f"{address},{pin}", login)["written"]
        assert not list((dav / "data/keeper").glob("[0-9a-f]*"))
        tried(top, f"{address},{pin}", login.replace("password=", "password=x"), "wrong-login")
        tried(top, f"{address}/absent,{pin}", login, "no-folder")
        tried(top, f"{address},pin={'0' * 64}", login, "wrong-server")


def an_invitation_is_not_used_up(top: pathlib.Path) -> None:
    """Each of its tokens is tested."""
    with server("keep", top / "keep") as friend:
        file = friend / "keeper.access"
        invitation = file.read_text()
        assert not tried(top, f"@{file}", invitation)["written"]
        for token in ("write=", "read=", "audit="):
            altered = re.sub(token + r"\w+", token + "0" * 64, invitation)
            tried(top, f"@{file}", altered, "wrong-login")
        (top / "disk").mkdir()
        made = command(top, "", "init", "film", f"--keeper=friend=@{file}", "--need=1",
                       f"--keeper=disk={top}/disk", "--locker=camera", "--no-passphrase")
        assert made["exit"] == 0, made


if __name__ == "__main__":
    CASES = [addresses_are_understood, cloud_links_are_answered_with_parcels,
             sftp_is_tested_only_after_pinning,
             webdav_shows_an_unknown_certificate, an_invitation_is_not_used_up]
    print(f"1..{len(CASES)}")
    for number, case in enumerate(CASES, 1):
        with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
            os.chmod(folder, 0o755)
            try:
                case(pathlib.Path(folder))
                print(f"ok {number} - keeper_try__{case.__name__}", flush=True)
            except Skip as why:
                print(f"ok {number} - keeper_try__{case.__name__} # SKIP {why}", flush=True)
