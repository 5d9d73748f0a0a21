# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything that uses the network works through the real filter, with no unknown refused call."""
import gettext
import shutil
from pathlib import Path

from harness import (BUILD, HELPERS, OFFLOAD, RESTORE, SAFELIGHT, Laptop, assert_restored,
                     assert_safe, case, case_for, make_card, output)
from keepers import (Keeper, dav, davs, davs_with_system_roots, folder, keep, read, s3, server,
                     sftp, sftp_with_agent, timestamp_authorities)
from tracing import Trace

REFUSED = 5  # exit code


def traced_laptop():
    trace = Trace()
    return trace, Laptop(*trace.wrapper, SAFELIGHT)


@case_for(keep, dav, davs, davs_with_system_roots, sftp, sftp_with_agent, s3)
def keeper_contract__holds_through_the_filter(kind):
    # In this layout it uses the helper programs under test, at their real location.
    Path("bin").mkdir()
    Path("libexec").mkdir()
    Path("libexec/safelight").symlink_to(HELPERS)
    contract = shutil.copy(BUILD / "tests/confinement/contract", "bin")
    promises = int(output(contract))
    keepers = [kind() for _ in range(promises if kind is keep else 1)]
    trace = Trace()
    results = output(*trace.wrapper, contract, keepers[0].url, keepers[0].label,
                     *(keeper.access_file() for keeper in keepers), **keepers[0].environment)
    assert results.count("\nok ") == promises > 0, results
    trace.assert_confined()


@case
def commands__work_with_every_kind():
    trace, laptop = traced_laptop()
    keepers = [keep(), davs(), sftp(), s3()]
    laptop.init(keepers, need=3)
    make_card()
    assert laptop.run("--json", *OFFLOAD).json["proved"] == len(keepers)
    laptop.run(*RESTORE)
    assert_restored()
    tested = laptop.run("--json", "keeper", "test").json["keepers"]
    assert [(k["timed"], k["prove"]) for k in tested] == [(True, "yes")] * len(keepers), tested
    trace.assert_confined()


@case_for(keep, davs, sftp, s3)
def keeper_try__accepts_a_good_server(kind):
    trace, laptop = traced_laptop()
    keeper = kind()
    laptop.run("keeper", "try", keeper.place, "--access", keeper.access_file())
    trace.assert_confined()


@case
def keeper_try__shows_the_fingerprints_of_unknown_servers():
    trace, laptop = traced_laptop()
    host_key = output("ssh-keygen", "-lf", server("sshd") / "host.pub").split()[1]
    certificate = read("apache", "labels").removeprefix("pin=")
    for keeper, fingerprint in [(Keeper(sftp().url, sftp().credentials), host_key),
                                (Keeper(davs().url, dav().credentials), certificate)]:
        tried = laptop.run("keeper", "try", keeper.url, "--access", keeper.access_file(),
                           code=REFUSED)
        assert fingerprint in tried.text, tried.text
    trace.assert_confined()


@case
def sftp__takes_hashed_known_hosts_and_a_long_encrypted_rsa_key():
    trace, laptop = traced_laptop()
    output("ssh-keygen", "-t", "rsa", "-b", "4096", "-a", "1", "-N", "key-secret", "-f", "rsa")
    with open(server("sshd") / "authorized", "a") as authorized:
        authorized.write(Path("rsa.pub").read_text())
    Path("known_hosts").write_text(f"[127.0.0.1]:{sftp().port} {read('sshd', 'host.pub')}\n")
    output("ssh-keygen", "-Hf", "known_hosts")
    credentials = "key=@rsa\nkey-words=key-secret\nknown-hosts=@known_hosts"
    laptop.init([Keeper(sftp().url, credentials), folder()])
    offline = [calls for calls in trace.processes_of("safelight-net").values()
               if "sendto(4," not in calls]
    assert len(offline) >= 2, "both files must be parsed by processes without a connection"
    make_card()
    assert_safe(laptop.start(*OFFLOAD))
    trace.assert_confined()


@case
def record_date__gets_its_timestamps():
    trace, traced = traced_laptop()
    laptop = Laptop().init([folder(), folder()])
    (laptop.home / "authorities").write_text(timestamp_authorities())
    Path("testimony.txt").write_text("They came at six.")
    laptop.run("testimony", "add", "testimony.txt", "--to=camera")
    traced.run("testimony", "date")
    assert len(trace.destinations()) == 2, trace.destinations()
    trace.assert_confined()


@case
def error_of_a_network_process__arrives_in_persian():
    english = "the certificate of '%s' is for a different host name"
    catalogues = HELPERS / ("po" if HELPERS == SAFELIGHT.parent else "../../share/locale")
    persian = gettext.translation("safelight", catalogues, ["fa"]).gettext(english)
    assert persian != english
    trace, laptop = traced_laptop()
    keeper = davs().at("other.localhost")
    for language, options, expected in [("fa", [], persian), ("en", [], english),
                                        ("fa", ["--json"], english)]:
        laptop.environment = {"LANGUAGE": language}
        tried = laptop.run(*options, "keeper", "try", keeper.url, "--access", keeper.access_file(),
                           code=REFUSED)
        assert expected % f"other.localhost:{keeper.port}" in tried.text, tried.text
    trace.assert_confined()
