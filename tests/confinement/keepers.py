# SPDX-License-Identifier: GPL-3.0-or-later
"""One function for each kind of keeper. A server starts when it is first needed, and is shared."""
import dataclasses
import functools
import os
import subprocess
import sys
import tempfile
import urllib.parse
from pathlib import Path

from harness import TESTS, Command, cleanup, output, wait_until
from network import replace_file_for_case

ROOTS = Path("/etc/ssl/certs/ca-certificates.crt")


@dataclasses.dataclass
class Keeper:
    url: str
    credentials: str = ""
    label: str = ""
    environment: dict = dataclasses.field(default_factory=dict)

    @property
    def place(self):
        return f"{self.url},{self.label}" if self.label else self.url

    @property
    def port(self):
        return urllib.parse.urlsplit(self.url).port

    def at(self, host, port=None):
        url = self.url.replace(f"127.0.0.1:{self.port}", f"{host}:{port or self.port}")
        return dataclasses.replace(self, url=url)

    def access_file(self):
        with tempfile.NamedTemporaryFile("w", dir=".", delete=False) as file:
            file.write(self.credentials + "\n")
        return file.name


@functools.cache
def server(name):
    """The folder of a server of tests/servers/."""
    directory = Path(tempfile.mkdtemp())
    output("sh", TESTS / f"servers/{name}.sh", "start", directory)
    return directory


def read(name, file):
    return (server(name) / file).read_text().strip()


def start_script(script, *arguments):
    """Starts a Python server for this case. Returns the process, and the file with its output."""
    log = Path(Path(script).stem + ".log")
    with log.open("w") as file:
        process = subprocess.Popen([sys.executable, TESTS / script, *arguments],
                                   stdin=subprocess.PIPE, stdout=file)
    cleanup.enter_context(process)
    cleanup.callback(process.kill)
    return process, log


def folder():
    return Keeper(tempfile.mkdtemp(dir=Path.cwd()))


def keep():
    url, *tokens = output("sh", TESTS / "servers/keep.sh", "invite", server("keep"),
                          os.urandom(8).hex()).split()
    return Keeper(url, "\n".join(tokens))


def dav():
    return Keeper(read("apache", "url-plain"), read("apache", "plain.access"), "tls=no")


def davs():
    """Its credentials have ca=."""
    return Keeper(read("apache", "url"), read("apache", "keeper.access"))


def davs_with_system_roots():
    replace_file_for_case(ROOTS, ROOTS.read_text() + read("apache", "cert.pem") + "\n")
    return Keeper(read("apache", "url"), read("apache", "plain.access")).at("localhost")


def sftp():
    return Keeper(read("sshd", "url"), read("sshd", "keeper.access"), read("sshd", "labels"))


def sftp_with_agent():
    path = os.path.abspath("agent")
    Command("ssh-agent", "-D", "-a", path)
    wait_until(lambda: Command("ssh-add", server("sshd") / "user",
                               SSH_AUTH_SOCK=path).finish(0, 2).code == 0, "the agent has the key")
    return dataclasses.replace(sftp(), credentials="", environment={"SSH_AUTH_SOCK": path})


def s3():
    """This server is a small imitation. tests/keeper/test_contract_far.c uses Ceph."""
    port = Path(tempfile.mkdtemp(dir=".")) / "port"
    start_script("keeper/s3_fake.py", port.parent)
    wait_until(port.exists, "the S3 server listens")
    return Keeper(f"s3://127.0.0.1:{int(port.read_text())}/film",
                  f"access-key={os.urandom(10).hex()}\nsecret-key={os.urandom(20).hex()}", "tls=no")


def timestamp_authorities():
    """Returns the text of a key folder's file `authorities`."""
    listing = Path("authorities").resolve()
    start_script("servers/timestamp_authority.py", listing.parent, "north", "south")
    wait_until(listing.exists, "the timestamp authorities listen")
    return listing.read_text()
