# SPDX-License-Identifier: GPL-3.0-or-later
"""The secrets of a key folder, and searches for them in a process and a page."""
import base64
import contextlib
import hashlib
import json
import os
import pathlib
import re
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "seizure"))
import place  # noqa: E402
import vault  # noqa: E402

# A backup signs its entries with this key. Finding it shows that a search works.
CONTROL = "signing key"
MAPPING_MAX = 1 << 30  # larger ones only reserve addresses


def secrets_of(home, passphrase_file):
    """The key folder must use the real scrypt."""
    file, = home.glob("productions/*/vault.age")
    keys = vault.Vault(subprocess.check_output(
        [os.environ["SAFELIGHT"], "decrypt", file, "--passphrase-file", passphrase_file]))
    passphrase = passphrase_file.read_bytes().strip()
    salt, cost = file.read_bytes().split(b"\n")[1].split()[2:]
    secrets = {"passphrase": passphrase, CONTROL: bytes.fromhex(keys.of("sign")[0][0]),
               "derived key": hashlib.scrypt(
                   passphrase, n=1 << int(cost), r=8, p=1, dklen=32, maxmem=1 << 30,
                   salt=b"age-encryption.org/v1/scrypt" + base64.b64decode(salt + b"=="))}
    for name, text in [("person", keys.of("person")[0][0]),
                       *((line[2], line[4]) for line in keys.of("locker"))]:
        # X25519 changes the first and the last byte of its copy.
        secrets |= {name: vault.identity_bytes(text)[1:-1], name + " as text": text.encode()}
    return secrets


def in_process(pid, secrets):
    """The names of those that are anywhere in its memory."""
    with place.Memory(pid) as memory:
        return {name for _, _, name in memory.needles(secrets)}


def in_renderers(page, secrets):
    """Searches the processes of the page and its workers, including freed memory. A page cannot
    overwrite text, so the passphrase counts only in the command's memory, beside CONTROL."""
    own, page.session = page.session, ""
    processes = page.call("SystemInfo.getProcessInfo")["processInfo"]
    page.session = own
    return {name for one in processes if one["type"] == "renderer"
            for data in written_memory(one["id"])
            for name, secret in secrets.items()
            if secret in data and (name != "passphrase" or secrets[CONTROL] in data)}


def written_memory(pid):
    """Mappings, and spare renderers, come and go meanwhile."""
    with contextlib.suppress(FileNotFoundError, ProcessLookupError), \
            open(f"/proc/{pid}/mem", "rb", 0) as memory:
        text = pathlib.Path(f"/proc/{pid}/smaps").read_text("utf-8", "replace")
        for *limits, resident in re.findall(r"(?ms)^(\w+)-(\w+) rw.*?^Rss: +(\d+)", text):
            begin, end = (int(one, 16) for one in limits)
            if int(resident) and end - begin < MAPPING_MAX:
                with contextlib.suppress(OSError):
                    yield os.pread(memory.fileno(), end - begin, begin)


def refers_to(page, text):
    """Whether the page still uses this text. The test's own scripts do not begin with it."""
    return any(one.startswith(text) for one in heap_snapshot(page)["strings"])


def heap_snapshot(page):
    """It arrives in events, before the reply to the call."""
    chunks, hear = [], page.hear

    def collect():
        message = hear()
        chunks.append(message.get("params", {}).get("chunk", ""))
        return message
    page.hear = collect
    page.call("HeapProfiler.takeHeapSnapshot")
    del page.hear
    return json.loads("".join(chunks))


def workers(page):
    """Their target ids."""
    return [one["targetId"] for one in page.call("Target.getTargets")["targetInfos"]
            if one["type"] == "worker"]
