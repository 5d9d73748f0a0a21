#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""XML is parsed by the confined safelight-xml, and its failures never pass for results. Prints TAP.

usage: xml_sandbox.py SAFELIGHT
"""
import contextlib
import hashlib
import itertools
import json
import os
import pathlib
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import traceback

BUILT = pathlib.Path(sys.argv[1]).resolve()
REAL = next(path for folder in (".", "../libexec/safelight")
            if (path := BUILT.parent / folder / "safelight-xml").exists())
STAND_IN = pathlib.Path(__file__).resolve().with_name("xml_stand_in.py")
HELPER = pathlib.Path("libexec/safelight/safelight-xml")
COMMAND = ["bin/safelight", "--home", "home", "--json"]
NAMES = {"UTF-8": "فیلم", "UTF-16": "映画", "ISO-8859-1": "été",
         "ISO-8859-15": "œuvre", "windows-1251": "фильм", "windows-1252": "œ€",
         "windows-1256": "گفتگو", "KOI8-R": "кино", "Shift_JIS": "映画", "EUC-JP": "映画",
         "ISO-2022-JP": "映画", "GB18030": "电影", "Big5": "電影", "EUC-KR": "영화",
         "macintosh": "été", "PT154": "қазақ"}  # ICU, libxml2's second choice, lacks the last one
numbers = itertools.count()


def run(*arguments: str) -> dict:
    done = subprocess.run([*COMMAND, *arguments], capture_output=True, check=False, timeout=300)
    return json.loads(done.stdout)


def put(path: str, data: bytes) -> None:
    pathlib.Path(path).parent.mkdir(parents=True, exist_ok=True)
    pathlib.Path(path).write_bytes(data)


def use_helper(**plan: object) -> None:
    """The stand-in with this plan, or without a plan the real program."""
    HELPER.unlink(missing_ok=True)
    shutil.copy(STAND_IN if plan else REAL, HELPER)
    HELPER.with_name("plan").write_text(repr({**plan, "real": str(REAL)}), "utf-8")


def xml(body: str, encoding: str = "UTF-8") -> bytes:
    return f'<?xml version="1.0" encoding="{encoding}"?>{body}'.encode(encoding)


def put_listed_clip(folder: str, name: str, encoding: str = "UTF-8") -> None:
    put(f"{folder}/{name}.mov", folder.encode())
    put(f"{folder}/list.mhl", xml(
        f'<hashlist version="1.1"><hash><file>{name}.mov</file>'
        f'<md5>{hashlib.md5(folder.encode()).hexdigest()}</md5></hash></hashlist>', encoding))


def restore_cut(folder: str = "media", encoding: str = "UTF-8", extra: str = "") -> dict:
    put("cut", xml(f'<mlt>{extra}<producer id="p"><property name="resource">/{folder}/clip.mov'
                   '</property></producer><playlist><entry producer="p"/></playlist></mlt>',
                   encoding))
    return run("restore", "camera/A001", f"out{next(numbers)}", "--used-in", "cut")


def offload(card: str, roll: str) -> dict:
    return run("offload", card, "--to", "camera", "--roll", roll)


def assert_both_fail(kind: str) -> None:
    for answer in run("mhl", "verify", "card"), restore_cut():
        assert answer["exit"] != 0 and answer.get("error_kind") == kind, answer


def string(data: bytes) -> bytes:
    return len(data).to_bytes(4, "little") + data


def test_encodings__are_read_in_the_sandbox() -> None:
    for encoding, name in NAMES.items():
        put_listed_clip(f"encodings/{encoding}", name, encoding)
        if encoding != "ISO-2022-JP":  # a cut with its escape characters counts as damaged text
            answer = restore_cut(name, encoding)
            assert answer["exit"] == 0 and f"/{name}/clip.mov" in str(answer), (encoding, answer)
    answer = run("mhl", "verify", "encodings")
    assert (answer["exit"], answer["agreed"]) == (0, len(NAMES)), answer


def test_long_values__are_truncated_between_characters() -> None:
    long = "€" * 400_000
    answer = restore_cut(extra=f'<a b="{long}">{long}</a>' + "<a/>" * 50_000)
    assert answer["exit"] == 0 and "'mlt'" in str(answer), answer


def test_unusable_program__is_an_error() -> None:
    use_helper(flip_hello=0)
    assert_both_fail("no-helper")
    use_helper(flip_hello=47)
    assert_both_fail("no-sandbox")
    use_helper(descriptor=True)
    assert_both_fail("helper-failed")
    HELPER.unlink()
    assert_both_fail("no-helper")


def test_invalid_replies__are_rejected() -> None:
    root = b"\1" + string(b"hashlist") + string(b"") + b"\1" + string(b"version") + string(b"1.1")
    child, end = b"\1" + string(b"a") + b"\0", b"\2" + string(b"")
    use_helper(reply=string(root + child + end + end + b"\3"))  # the control
    assert run("mhl", "verify", "card")["lists"] == 1
    for events in (b"", end, root, (root + end) * 2, root + end + b"\3", root + b"\x09",
                   root + b"\2" + string(b"a\0"), root + b"\2" + string(b"\xff"),
                   root + b"\1" + string(b"") + b"\0" + end * 2,
                   root + child[:-1] + b"\x41" + string(b"a") * 130 + end * 2,
                   root + (child + end) * 1000 + end):
        use_helper(reply=string(events + b"\3"))
        assert_both_fail("helper-failed")
    use_helper(reply=b"\xff" * 4)
    assert_both_fail("helper-failed")
    put("longer/list.mhl", b" " * 2000)  # so that the size of these replies is acceptable
    for events in root + child * 32 + end * 33, root + b"\2" + string(b"a" * 8193):
        use_helper(reply=string(events + b"\3"))
        assert run("mhl", "verify", "longer")["error_kind"] == "helper-failed"


def test_message__cannot_imitate_the_verdict() -> None:
    for text in b"safe to format: A001", b"bad\nsafe to format: A001", b"\x1b[2J":
        use_helper(reply=string(b"\4" + string(text)))
        done = subprocess.run([COMMAND[0], "mhl", "verify", "card"], capture_output=True)
        output = done.stdout + done.stderr
        assert b"list.mhl" in output and b"safe to" not in output and b"\x1b" not in output, output


def test_death_at_any_request__still_saves_the_card() -> None:
    assert run("restore", "camera/A001", "nested")["exit"] == 0  # it has a history
    put_listed_clip("nested/day", "b")
    for requests in range(40):
        use_helper(requests=requests)
        verified = run("mhl", "verify", "nested")
        if verified["exit"] == 0:
            break
        assert verified["error_kind"] == "helper-failed", verified
        roll = f"N{requests}"
        put("nested/z.mov", roll.encode())
        answer = offload("nested", roll)
        if answer["mhl"]["agreed"] == 3:  # an offload divides its requests between two processes
            assert requests > 5
            continue
        assert answer["exit"] == 7 and "mhl-unchecked" in answer["reason_kinds"], answer
        assert "lists" not in answer["reason_kinds"], answer
        assert run("restore", f"camera/{roll}", roll)["exit"] == 0
        assert pathlib.Path(roll, "z.mov").read_text("utf-8") == roll
        assert pathlib.Path(roll, "ascmhl/ascmhl_chain.xml").exists()
        use_helper()
        answer = offload("nested", roll)
        assert "mhl-unchecked" not in answer["reason_kinds"] and answer["mhl"]["agreed"], answer
    assert 5 < requests < 39


def confined_child(parent: subprocess.Popen) -> int:
    def filters(pid: int) -> int:
        status = pathlib.Path(f"/proc/{pid}/status").read_text("utf-8")
        return int(status.split("Seccomp_filters:")[1].split()[0])

    children = pathlib.Path(f"/proc/{parent.pid}/task/{parent.pid}/children")
    while parent.poll() is None:
        for child in map(int, children.read_text("utf-8").split()):
            # A short-lived child can end between the listing and the reading of its status.
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                if filters(child) > filters(parent.pid):
                    return child
        time.sleep(0.01)
    raise AssertionError("no confined child")


def test_frozen_program__ends_with_the_main_process() -> None:
    put("slow/0.mhl", xml('<hashlist version="1.1">' + "<a/>" * 250_000 + "</hashlist>"))
    for i in range(1, 2000):  # minutes of parsing
        os.link("slow/0.mhl", f"slow/{i}.mhl")
    for number, code in (signal.SIGINT, 130), (signal.SIGKILL, -9):
        main = subprocess.Popen([*COMMAND, "mhl", "verify", "slow"], stdout=subprocess.DEVNULL,
                                stderr=subprocess.DEVNULL)
        try:
            child = os.pidfd_open(confined_child(main))
            signal.pidfd_send_signal(child, signal.SIGSTOP)
            main.send_signal(number)
            assert main.wait(50) == code
            assert select.select([child], [], [], 50)[0]
        finally:
            main.kill()


def test_servers_and_libxml2__are_not_in_the_main_program() -> None:
    server = REAL.with_name("safelight-serve")
    for library, program in (b"libmicrohttpd", server), (b"libgnutls", server), (b"libxml2", REAL):
        assert library in subprocess.check_output(["ldd", program])
        assert library not in subprocess.check_output(["ldd", BUILT])
    assert subprocess.run([server, "--home", "home", "ls"], capture_output=True).returncode == 2
    for command in ["keep", "--root", "keeper", "--listen", "127.0.0.1:0"], ["web"]:
        assert run(*command)["error_kind"] == "no-helper"


def main() -> None:
    for folder in "bin", HELPER.parent, "a", "b":
        os.makedirs(folder)
    shutil.copy(BUILT, COMMAND[0])
    use_helper()
    run("init", "film", "--no-passphrase", "--need", "1", "--locker", "camera",
        *(f"--keeper={name}={os.path.abspath(name)},device={name}" for name in "ab"))
    run("home", "abroad", "--out=spare-key", "--new-no-passphrase")
    put_listed_clip("card", "clip")
    assert offload("card", "A001")["mhl"]["agreed"] == 1
    tests = [test for name, test in globals().items() if name.startswith("test_")]
    print(f"1..{len(tests)}")
    for number, test in enumerate(tests, 1):
        use_helper()
        try:
            test()
            print(f"ok {number} - {test.__name__[5:]}")
        except Exception:
            traceback.print_exc()
            print(f"not ok {number} - {test.__name__[5:]}")


with tempfile.TemporaryDirectory() as work:
    os.chdir(work)
    os.environ.update(LC_ALL="C.UTF-8", LANGUAGE="", HOME=work)
    main()
