# SPDX-License-Identifier: GPL-3.0-or-later
"""The secrets of a key folder, and searches for them in a process, a worker and a page."""
import base64
import hashlib
import json
import os
import pathlib
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "seizure"))
import place  # noqa: E402
import vault  # noqa: E402

# A backup signs its entries with this key. Finding it shows that a search works.
CONTROL = "signing key"
SEARCH = """function (secrets, ...buffers) {
    const has = (bytes, secret) => {
        const first = secret.findIndex(Boolean);
        for (let at = -1; (at = bytes.indexOf(secret[first], at + 1)) >= 0;)
            if (secret.every((byte, i) => bytes[at - first + i] === byte))
                return true;
    };
    const all = buffers.filter((one) => one instanceof ArrayBuffer && one.byteLength)
        .map((one) => new Uint8Array(one));
    return Object.keys(secrets).filter((name) => all.some((bytes) => has(bytes, secrets[name])));
}"""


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


def in_script(page, secrets):
    """Searches every buffer, including WebAssembly's memory, and every string that is in use."""
    snapshot = heap_snapshot(page)
    buffers = [{"objectId": page.call("HeapProfiler.getObjectByHeapObjectId",
                                      objectId=str(one))["result"]["objectId"]}
               for one in buffer_ids(snapshot)]
    found = page.call(
        "Runtime.callFunctionOn", **buffers[0], functionDeclaration=SEARCH, returnByValue=True,
        arguments=[{"value": {name: list(one) for name, one in secrets.items()}}, *buffers]
    )["result"]["value"]
    # The test's own scripts contain the passphrase too, but do not begin with it.
    texts = {name: one.decode() for name, one in secrets.items() if one.isascii()}
    return {*found, *(name for string in snapshot["strings"]
                      for name, text in texts.items() if string.startswith(text))}


def buffer_ids(snapshot):
    """Runtime.queryObjects would leave out every ArrayBuffer."""
    meta, nodes = snapshot["snapshot"]["meta"], snapshot["nodes"]
    fields = meta["node_fields"]
    rows = zip(*(nodes[fields.index(one)::len(fields)] for one in ("type", "name", "id")))
    return [number for kind, name, number in rows if meta["node_types"][0][kind] == "object" and
            snapshot["strings"][name] == "ArrayBuffer"]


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


def in_worker(page, worker, secrets):
    """As in_script()."""
    own = page.session
    page.session = page.call("Target.attachToTarget", targetId=worker, flatten=True)["sessionId"]
    try:
        return in_script(page, secrets)
    finally:
        page.session = own
