# SPDX-License-Identifier: GPL-3.0-or-later
"""The network proxy and the limits on speed and connections hold across all processes."""
import time
from pathlib import Path

from harness import (OFFLOAD, RESTORE, RETRY, SAFELIGHT, Laptop, assert_not_safe, assert_restored,
                     assert_safe, case, make_card, wait_until)
from keepers import dav, davs, folder, keep, s3, sftp, start_script, timestamp_authorities
from network import RESOLVER, Relay, connections
from tracing import Trace

SHARD_BYTES = 4 << 20


def start_server(script, *arguments):
    process, log = start_script(script, *arguments)
    wait_until(lambda: "ready" in log.read_text(), f"{script} listens")
    return process, log


@case
def proxy__is_the_only_destination_even_when_it_is_down():
    _, queries = start_server("net/silent_resolver.py", RESOLVER)
    proxy, requests = start_server("net/socks_server.py", "hidden.example=127.0.0.1")
    port = int(requests.read_text().split()[1])
    named = [kind().at("hidden.example") for kind in (keep, dav, sftp, s3)]
    trace = Trace()
    laptop = Laptop(*trace.wrapper, SAFELIGHT)
    laptop.environment = {"no_proxy": "*", "all_proxy": "socks5://127.0.0.1:1"}
    # The last server could be reached directly.
    laptop.init([*named, davs(), folder()], "--proxy", f"socks5h://127.0.0.1:{port}")
    make_card()
    assert laptop.run("--json", *OFFLOAD).json["proved"] == 6
    for keeper in named:
        assert f"asked name hidden.example {keeper.port}\n" in requests.read_text()
    (laptop.home / "authorities").write_text(
        timestamp_authorities().replace("127.0.0.1", "hidden.example"))
    Path("testimony.txt").write_text("They came at six.")
    Laptop().run("testimony", "add", "testimony.txt", "--to=camera")
    laptop.run("testimony", "date")

    proxy.kill()
    proxy.wait()
    Path("card/footage.bin").write_text("another take")
    offload = laptop.start("offload", "card", "--to", "camera", "--roll", "A002")
    assert_not_safe(offload)
    assert "proxy is unreachable" in offload.text, offload.text
    assert trace.destinations() == {("127.0.0.1", port)}, trace.destinations()
    assert "asked" not in queries.read_text()
    trace.assert_confined()

    # The control: without a proxy, both observers see a query.
    laptop.home = Path("other-key-folder")
    laptop.run("keeper", "try", named[0].url, "--access", named[0].access_file(), code=RETRY)
    wait_until(lambda: "asked" in queries.read_text(), "the resolver is asked")
    assert (RESOLVER, 53) in trace.destinations()


@case
def rate_limit__is_shared_by_three_keepers():
    laptop = Laptop().init([keep(), davs(), sftp()])
    make_card()
    began = time.monotonic()
    offload = laptop.run("--json", "--limit-up", str(SHARD_BYTES // 2), *OFFLOAD)
    seconds = time.monotonic() - began
    assert offload.json["proved"] == 3
    # Three shards need six seconds, less the first burst. Separate limits would allow two.
    assert seconds > 5.5, seconds


@case
def connections_1__has_one_connection_at_a_time_and_keeps_the_processes():
    relay, open_at_once = Relay(), []
    # Without TLS: libcurl 8 lets a finished TLS connection wait for the server's goodbye.
    laptop = Laptop().init([relay.before(kind()) for kind in (dav, s3, sftp)], need=2)
    # The new connection waits meanwhile, so its owner cannot go on to another.
    relay.on_connection = lambda: open_at_once.append(
        sum(port in relay.ports for port in connections().values()))
    make_card(9 << 20)
    trace = Trace()
    assert_safe(Laptop(*trace.wrapper, SAFELIGHT).start("--connections", "1", *OFFLOAD))
    started = len(trace.processes_of("safelight-net"))
    print(f"# {len(open_at_once)} connections by {started} network processes")
    assert 3 <= started < len(open_at_once)
    trace.assert_confined()
    laptop.run("--connections", "1", *RESTORE)
    assert_restored()
    laptop.run("--connections", "1", "check", "A001")
    assert max(open_at_once) == 1, open_at_once
    laptop.run("check", "A001")  # the control
    assert max(open_at_once) > 1
