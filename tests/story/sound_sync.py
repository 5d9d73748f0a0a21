#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A take's proxy has its timecode, and a restore makes a WAV file from it that is in sync with the
original (docs/format/sound-proxy.md). Prints TAP.

usage: sound_sync.py SAFELIGHT
"""
import os
import shutil
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

sys.dont_write_bytecode = True
import sound_takes  # noqa: E402

SAFELIGHT = os.path.abspath(sys.argv[1])
WAV = Path("cut/S001/Proxy/poly.WAV")


def safelight(args, codes=(0,), bwrap=None):
    """Returns the warnings. `bwrap` is a shell command that runs in place of the sandbox."""
    env = dict(os.environ)
    if bwrap:
        Path("bin/bwrap").write_text(f"#!/bin/sh\n{bwrap}\n")
        Path("bin/bwrap").chmod(0o755)
        env["PATH"] = f"{Path('bin').resolve()}:{env['PATH']}"
    done = subprocess.run([SAFELIGHT, "--home", "home", "--json", "--progress=json",
                           *args.split()], env=env, stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, check=False)
    assert done.returncode in codes, done
    return done.stderr


def a_wav_file_is_in_sync_with_its_original():
    for take in sound_takes.TAKES:
        sound_takes.record(take, Path("card"))
    safelight("offload card --to camera --roll S001 --shrink", (0, 7))
    assert "without-wav" not in safelight("restore camera --proxies cut")
    for take in sound_takes.TAKES:
        print(f"# {take.name}: {sound_takes.check(take, Path('card'), Path('cut/S001')):.3f} ms")
    assert [file.name for file in Path("cut/S001").iterdir()] == ["Proxy"]


def a_repeated_restore_decodes_nothing():
    assert "without-wav" not in safelight("restore camera --proxies cut", bwrap="exit 1")


def a_failed_decoder_is_reported_and_leaves_no_file():
    for bwrap in "exit 1", "head -c 4000 /dev/zero":
        said = safelight("restore camera/S001-proxies bare", bwrap=bwrap)
        assert said.count('"sound-without-wav"') == len(sound_takes.TAKES), said
        assert {file.suffix for file in Path("bare").rglob("*") if file.is_file()} == {".m4a"}


def an_interrupted_restore_is_completed():
    safelight("restore camera/S001-proxies bare", (-9,),
              'case "$*" in *amerge*) head -c 400000 /dev/zero; kill -9 $PPID; esac')
    assert not list(Path("bare").rglob("*.WAV"))
    safelight("restore camera/S001-proxies bare")
    assert Path("bare/Proxy/poly.WAV").read_bytes() == WAV.read_bytes()
    assert [file.name for file in Path("bare").iterdir()] == ["Proxy"]


def another_file_is_not_overwritten():
    Path("bare/Proxy/poly.WAV").write_text("mine")
    assert safelight("restore camera/S001-proxies bare").count('"sound-without-wav"') == 1
    assert Path("bare/Proxy/poly.WAV").read_text() == "mine"


def a_cut_of_wav_files_leads_to_the_originals():
    Path("cut.mlt").write_text("<mlt>" + "".join(
        f'<producer id="{name}"><property name="resource">/cut/S001/Proxy/{name}.WAV</property>'
        "</producer>" for name in ("poly", "rf64", "memo")) + "</mlt>")
    safelight("restore --used-in cut.mlt cut")
    for name in "poly.WAV", "rf64.wav", "memo.flac":
        assert Path("cut/S001", name).read_bytes() == Path("card", name).read_bytes()


def an_original_replaces_a_wav_file_and_gets_none():
    Path("other/Proxy").mkdir(parents=True)
    Path("other/Proxy/float.WAV").write_text("an original")
    shutil.copy(WAV.with_suffix(".m4a"), "other/Proxy/own.m4a")
    safelight("offload other --to camera --roll S002", (0, 7))
    safelight("restore camera/S002/Proxy bare")
    assert Path("bare/Proxy/float.WAV").read_text() == "an original"
    assert Path("bare/Proxy/own.m4a").exists() and not Path("bare/Proxy/own.WAV").exists()


def a_proxy_without_the_last_box_is_restored_with_a_warning():
    """Earlier releases stored such proxies."""
    proxy = WAV.with_suffix(".m4a").read_bytes()
    Path("old/Proxy").mkdir(parents=True)
    Path("old/Proxy/T1.m4a").write_bytes(proxy[:proxy.rindex(b"uuid") - 4])
    safelight("offload old --to camera --roll S003-proxies", (0, 7))
    assert '"sound-without-wav"' in safelight("restore camera/S003-proxies earlier")
    assert os.listdir("earlier/Proxy") == ["T1.m4a"]


CASES = [a_wav_file_is_in_sync_with_its_original, a_repeated_restore_decodes_nothing,
         a_failed_decoder_is_reported_and_leaves_no_file, an_interrupted_restore_is_completed,
         another_file_is_not_overwritten, a_cut_of_wav_files_leads_to_the_originals,
         an_original_replaces_a_wav_file_and_gets_none,
         a_proxy_without_the_last_box_is_restored_with_a_warning]


def main():
    if not all(map(shutil.which, ("ffmpeg", "bwrap"))) or subprocess.run(
            "bwrap --unshare-all --ro-bind / / true".split(), check=False).returncode:
        print("1..0 # SKIP FFmpeg cannot run in a sandbox here")
        return 0
    failed = 0
    with tempfile.TemporaryDirectory() as top:
        os.chdir(top)
        for folder in "a", "b", "bin":
            os.mkdir(folder)
        safelight(f"init film --no-passphrase --need 1 --locker camera "
                  f"--keeper a={top}/a,device=1 --keeper b={top}/b,device=2")
        safelight("home abroad --out=spare-key --new-no-passphrase")
        for number, case in enumerate(CASES, 1):
            try:
                case()
                print(f"ok {number} - sound__{case.__name__}")
            except Exception:
                failed += 1
                print("# " + traceback.format_exc().replace("\n", "\n# "))
                print(f"not ok {number} - sound__{case.__name__}")
    print(f"1..{len(CASES)}")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
