#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives each form of an armored age file to each command that takes one. Prints TAP.

usage: age_forms.py SAFELIGHT
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tarfile
import tempfile

import mailed_texts
from saved_forms import TEXT, chat_in_html, chat_in_json, mail, rtf, zipped

SAFELIGHT = os.path.abspath(sys.argv[1])
HERE = pathlib.Path(__file__).resolve().parent
ENV = {"LC_ALL": "C.UTF-8", "UBSAN_OPTIONS": "halt_on_error=1",
       "ASAN_OPTIONS": "verify_asan_link_order=0"}
WORDS = "They came at night."
READ, CUT, DAMAGED = "read", "is incomplete", "extra or missing"


def mailed(way):
    def form(data):
        came = mailed_texts.WHOLE[way](data.decode())
        return came.encode() if isinstance(came, str) else came
    return form


def between_lines(data, inserted):
    return b"Hi\n" + data[:295] + inserted + data[295:]


# Each form with its result: READ, or a part of the message.
FORMS = {
    **{name: (READ, form) for name, form in TEXT.items() if "photo" not in name},
    **{"mailed_" + way: (READ, mailed(way)) for way in mailed_texts.WHOLE
       if way not in ("in_rich_text", "without_first_and_last_line")},
    "chat_in_html": (READ, chat_in_html),
    "chat_in_json": (READ, chat_in_json),
    "attached_chat": (READ, lambda data: mail("Here", chat_in_html(data))),
    "mail_in_utf16": (READ, lambda data: bytes(mail("Here", data)).decode().encode("utf-16")),
    "without_begin_line": (READ, lambda data: data[35:]),
    "after_its_preview": (READ, lambda data: b"Re: " + data[:75] + b"...\n" + data),
    "after_its_cut_quote": (READ, lambda data: b"> " + data[:200] + b"\n" + data),
    "after_a_mention": (READ, lambda data: b"Copy " + data[:34] + b" to " + data[-33:] + data),
    "after_an_answer": (READ, lambda data: b"Hi\n" + pathlib.Path("name").read_bytes().replace(
        b"AGE ENCRYPTED FILE", b"SAFELIGHT ANSWER") + data),
    "without_its_end": (CUT, lambda data: chat_in_html(data[:-99])),
    "without_its_start": (CUT, lambda data: chat_in_json(data[99:])),
    "in_small_letters": (DAMAGED, lambda data: b"Hi\n" + data[:35] + data[35:].lower()),
    "in_two_messages": (DAMAGED, lambda data: between_lines(data, b"[18:03] Ana: ")),
    "rtf": ("rich text", rtf),
    "zip": ("archive", zipped),
    "attached_zip": ("archive", lambda data: mail("Here", zipped(data))),
}
# Each command with its key folder first, the file that it takes, and its test of success.
COMMANDS = {
    "identify": ("new identify in/saved", "ed.invite",
                 lambda out: out in ("invitation\n", "encrypted\n")),
    "decrypt": ("new decrypt -i ed/identity.txt in/saved", "clip", lambda out: out == WORDS),
    "decrypt_key": ("new decrypt -i in/saved --passphrase-file pass clip", "key",
                    lambda out: out == WORDS),
    "person_accept": ("ed person accept in/saved --yes", "ed.invite", bool),
    "testimony_add": ("own testimony add in/saved", "testimony", lambda _: stored() == [WORDS]),
    "letter_names": ("new letter names in --json", "name",
                     lambda out: json.loads(out)["sealed"] == 1),
}
EXCEPTIONS = {
    # age's specification applies to a file that begins with the BEGIN line.
    ("decrypt", "mailed_wrapped_anew"): "cut away",
    ("decrypt", "mailed_with_marks_of_direction"): "cut away",
    # It examines the imitated answer too, which has no checksum.
    ("identify", "after_an_answer"): "changed in transit",
    # It stores the whole testimony, but the preview could be all that arrived of another.
    ("testimony_add", "after_its_preview"): "later ones were not read",
    # A name has a fixed length, and one message for any other length.
    ("letter_names", "rtf"): READ,
    **{("letter_names", name): "not count"
       for name, (want, _) in FORMS.items() if want in (CUT, DAMAGED)},
}


def run(command, check=True):
    return subprocess.run([SAFELIGHT, "--home", *command.split()], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, check=check, env=ENV)


def stored():
    return [one.get("text") for one in json.loads(run("own --json testimony list").stdout)["told"]]


def make_files():
    for folder in "a", "b", "in":
        os.mkdir(folder)
    run(f"own init film --need 1 --locker notes --no-passphrase --keeper a={os.getcwd()}/a "
        f"--keeper b={os.getcwd()}/b")
    ed = json.loads(run("ed person new --name Ed --out ed.card --no-passphrase --json").stdout)
    run("own invite ed.card")
    locker = json.loads(run("own --json locker list").stdout)["lockers"][0]["recipient"]
    for name, text in {
            "text.txt": WORDS, "pass": "seven owls carry the green ladder home", "2k": "x" * 2048,
            "in/LETTER.txt": f"Stop.\n\n# printed with 50 names or more: {locker}\n"}.items():
        pathlib.Path(name).write_text(text, "utf-8")
    with tarfile.open("tar", "w", format=tarfile.USTAR_FORMAT) as tar:
        tar.add("text.txt")
    for arguments in (f"-r {locker} -o testimony tar", f"-r {locker} -o name 2k",
                      f"-r {ed['recipient']} -o clip text.txt",
                      "-p --passphrase-file pass -o key ed/identity.txt"):
        run("new encrypt -a " + arguments)
    shutil.copytree(".", "../start")


def results():
    for name, (command, file, succeeded) in COMMANDS.items():
        for form_name, (want, form) in FORMS.items():
            pathlib.Path("in/saved").write_bytes(bytes(form(pathlib.Path(file).read_bytes())))
            done = run(command, check=False)
            was_read = done.returncode in (0, 6) and succeeded(done.stdout)
            want = EXCEPTIONS.get((name, form_name), want)
            yield (f"{name}__{form_name}", done.stderr,
                   was_read if want == READ else not was_read and want in done.stderr)
            for folder in ("own", "ed", "a", "b") if not command.startswith("new") else ():
                shutil.rmtree(folder)
                shutil.copytree(f"../start/{folder}", folder)


with tempfile.TemporaryDirectory(dir="/var/tmp") as work:
    os.mkdir(f"{work}/now")
    os.chdir(f"{work}/now")
    ENV["LD_PRELOAD"] = f"{work}/scrypt.so"
    subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", ENV["LD_PRELOAD"],
                    HERE / "cheap_scrypt.c"], check=True)
    make_files()
    cases = list(results())
for number, (case, said, good) in enumerate(cases, 1):
    print(f"ok {number} - {case}" if good else f"# {said!r}\nnot ok {number} - {case}")
print(f"1..{len(cases)}")
sys.exit(not all(good for _, _, good in cases))
