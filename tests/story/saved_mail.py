#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whatever `identify` recognises, every command that needs it accepts, in every form of
saved_forms.py. All of them name rich text and archives. They share one reader, so each command gets
three of the forms. `identify` gets all; in the short form, only for three files. Prints TAP.

usage: saved_mail.py SAFELIGHT
"""
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tarfile
import tempfile
import time

from saved_forms import ANY_FILE, CONTAINERS, TEXT, chat_in_html, chat_in_json, mail, rtf, zipped

SAFELIGHT = os.path.abspath(sys.argv[1])
HERE = pathlib.Path(__file__).resolve().parent
SHORT = os.environ.get("SL_SHORT") == "1"
ENV = {"LC_ALL": "C.UTF-8", "UBSAN_OPTIONS": "halt_on_error=1",
       "ASAN_OPTIONS": "verify_asan_link_order=0"}
INIT = "init film --need 1 --locker camera --no-passphrase --keeper a=$/a"
NEW = f"new {INIT}3 --keeper b="
PASS = "--passphrase-file pass"
BOTH = "--quorum 2 --one-arrest-blocks"

# The file, its kind, and its commands. A command begins with its key folder; $ is the work folder.
TABLE = [
    ("zed.card", "contact", [
        "own person show FILE", "own trustee show FILE", "own invite FILE --out out",
        NEW + f"$/b3 --trustee cy.card --trustee di.card {BOTH} --grant camera=FILE",
        NEW + f"$/b3 --trustee FILE --trustee cy.card {BOTH}",
        "own hand-over A001 --to FILE --out out", "list setup take FILE --for Zed",
        "ana motion trustees FILE cy.card di.card --quorum 2 --dry-run"]),
    ("ed.card", "contact", ["own locker grant camera ed=FILE"]),
    ("request", "request", ["ana approve --in FILE --out out --yes",
                            "ana refuse --in FILE --out out"]),
    ("ana.answer", "answer", ["boss unlock camera --in FILE --in bo.answer"]),
    ("ana.ack", "answer", ["boss acks FILE"]),
    ("ed.invite", "invitation", ["ed person accept FILE --yes"]),
    ("ana.invite", "invitation", ["ana trustee accept FILE --yes"]),
    ("ed.key", "key-file", [f"new person accept FILE --yes {PASS}",
                            f"new decrypt -i FILE -o out clip {PASS}"]),
    ("kit", "kit", [f"new locker list --kit FILE {PASS}", f"new send --kit FILE {PASS}"]),
    ("journal", "encrypted", ["ana mail open FILE --yes",
                              "ana trustee accept ana.invite --mail FILE --yes"]),
    ("reply", "encrypted", ["boss mail carry FILE"]),
    ("clip", "encrypted", ["new decrypt -i ed/identity.txt -o out FILE"]),
    ("testimony", "encrypted", ["own testimony add FILE --to camera"]),
    ("testimony.txt", "invitation", ["own testimony add FILE --to camera"]),
    ("unused", "keeper-invitation", [
        "own keeper add friend=@FILE", "own keeper try @FILE --access FILE", NEW + "@FILE",
        "list setup keeper friend=@FILE", "list setup take FILE --for friend"]),
    ("used", "keeper-invitation", ["far keeper move b @FILE", "far keeper move b --access FILE"]),
]


def run(command, given=b""):
    return subprocess.run([SAFELIGHT, "--home", *command.replace("$", os.getcwd()).split()],
                          input=given, capture_output=True, check=False, start_new_session=True,
                          env=ENV)


def must(command, given=b""):
    done = run(command, given)
    assert done.returncode in (0, 6, 7), (command, done.stderr)
    return done.stdout


def read(name):
    if name == "unused":
        return must(f"new keep invite --root ../server --address {address} --quota 1G")
    return pathlib.Path(name).read_bytes()


def write(name, content):
    pathlib.Path(name).write_bytes(bytes(content))


def testimony(options, *files):
    with tarfile.open("tar", "w", format=tarfile.USTAR_FORMAT) as tar:
        for file in files:
            tar.add(file)
    locker = json.loads(must("own --json locker list"))["lockers"][0]["recipient"]
    return must(f"new encrypt -r {locker} {options} tar")


def make_files():
    for folder in "a", "b", "a2", "b2", "a3", "b3", "a4", "card":
        os.mkdir(folder)
    write("pass", b"seven owls carry the green ladder home")
    write("card/C0001.MP4", os.urandom(200000))
    write("used", read("unused"))
    for name in "ed", "zed", "cy", "di", "ana", "bo":
        must(f"{name} person new --name {name.title()} --out {name}.card --no-passphrase")
    for command in (
            f"own {INIT} --keeper b=$/b", "own invite ed.card",
            "own offload card --to camera --roll A001",
            "own hand-over C0001 --to ed.card --out clip",
            "own home abroad --out own-copy --new-no-passphrase",
            "own kit camera --out kit --new-passphrase-file pass", f"far {INIT}4 --keeper b=@used",
            "list setup start film --situation trustees --no-passphrase",
            "list setup person Zed --role trustee",
            f"boss {INIT}2 --keeper b=$/b2 --trustee ana.card --trustee bo.card {BOTH}",
            "boss mail make --out journal", "ana trustee accept ana.invite --yes --out ana.ack"):
        must(command)
    for keeper in "a2", "b2":
        os.rename(keeper, keeper + ".away")
    must("bo trustee accept bo.invite --yes --mail journal")
    must("bo mail reply --out reply")
    for keeper in "a2", "b2":
        os.rename(keeper + ".away", keeper)
    must("boss unlock camera --reason edit --out request")
    for name in "ana", "bo":
        must(f"{name} approve --in request --out {name}.answer --yes")
    write("ed.key", must(f"new encrypt -p -a {PASS} ed/identity.txt") + read("ed.invite"))
    write("text.txt", b"They came at night.\n")
    write("testimony", testimony("", "text.txt"))
    write("testimony.txt", testimony("-a", "text.txt"))
    shutil.copytree(".", "../start")


def start_again():
    top = os.getcwd()
    os.chdir("..")
    shutil.rmtree(top)
    os.chdir(shutil.copytree("start", top))


def outcome(command, content):
    """The kinds that were found, "accepted", or the kind of the error."""
    name = "saved.eml" if content is not None else "saved.rtfd"
    if content is None:
        os.makedirs(name, exist_ok=True)
    else:
        write(name, content)
    done = run(command.replace("FILE", name) + " --json")
    answer = json.loads(done.stdout)
    if done.returncode != 0:
        return answer.get("error_message", {}).get("kind") or done.stderr
    if "found" in answer:
        return " ".join({one["kind"] for one in answer["found"]})
    intact = "decrypt" not in command or read("out") == read("card/C0001.MP4")
    if "testimony" in command:
        first = json.loads(must("own --json testimony list"))["told"][0]
        intact = "They came at night." in first["text"]
    start_again()
    return "accepted" if intact else "misread"


def table_results():
    turn = 0
    for file, kind, commands in TABLE:
        forms = ANY_FILE if kind in ("kit", "encrypted") else TEXT
        for command in "new identify FILE", *commands:
            identify = "identify" in command
            good = [(name, (kind if identify else "accepted", forms[name])) for name in forms]
            # Documents and archives are ordinary attachments of a testimony.
            bad = [one for one in CONTAINERS.items()
                   if "testimony" not in command or (file, one[0]) == ("testimony.txt", "rtf")]
            if "--mail" in command:  # It takes any folder as a folder of parcels.
                bad = [one for one in bad if one[0] != "rtfd"]
            turn += 1
            if not identify or (SHORT and file not in ("ed.card", "ed.invite", "used")):
                good = [good[1], good[2 + turn % (len(good) - 2)]]
                bad = bad and [bad[turn % len(bad)]]
            for name, (want, form) in good + bad:
                yield f"{file} as {name}: {command}", outcome(command, form(read(file))), want


def identified(content):
    return json.loads(run("new identify --json -", bytes(content)).stdout)


def other_results():
    for file in "ed.card", "ed.invite", "used":
        cut = mail(read(file)[:200].decode())
        yield f"{file}__cut_off_is_damaged", identified(cut).get("error_kind"), "damaged"
    yield "a_mail_without_a_file__is_refused", identified(mail()).get("error_kind"), "unknown-file"
    request, answer = read("request").decode(), read("ana.answer")
    reply = mail(request, zipped(answer))
    yield ("identify__warns_of_an_unread_zip",
           b"extract it" in run("new identify -", bytes(reply)).stderr, True)
    ed, zed = read("ed.card"), read("zed.card")
    armor = must("new encrypt -a card/C0001.MP4 -p " + PASS)
    decrypt = f"new decrypt -o out FILE {PASS}"
    server_url, *tokens = read("used").split()
    for name, command, content, want in (
            ("two_contacts_are_refused", "own locker grant camera ed=FILE", mail(ed.decode(), zed),
             "file-has-several"),
            ("a_contact_is_read_from_a_chat", "own invite FILE --out out", chat_in_json(zed),
             "accepted"),
            ("an_answer_is_read_from_a_chat", "boss unlock camera --in FILE --in bo.answer",
             chat_in_html(answer), "accepted"),
            ("a_contact_may_be_repeated", "own invite FILE --out out",
             mail(zed.decode(), zed, answer), "accepted"),
            ("armor_is_decrypted_from_a_mail", decrypt, mail(armor.decode(), armor), "accepted"),
            ("two_armored_files_are_refused", decrypt, mail("Here", armor, read("ed.invite")),
             "file-has-several"),
            ("a_wrapped_line_is_no_credentials_file", "far keeper move b @FILE",
             server_url + b"\n" + b" ".join(tokens), "accepted"),
            ("a_full_stop_may_end_an_invitation", "far keeper move b @FILE",
             b" ".join([server_url, *tokens]) + b".\n", "accepted"),
            ("tokens_may_be_reordered", "far keeper move b @FILE",
             b"\n".join([server_url, tokens[-1], *tokens[:-1]]), "accepted"),
            ("a_quoted_request_hides_no_zip", "boss unlock camera --in FILE", reply, "archive"),
            ("a_quoted_request_hides_no_rtf", "new identify FILE", mail(request, rtf(answer)),
             "rich-text"),
            ("a_large_zip_is_named", "new identify FILE", zipped(b"") + bytes(33 << 20), "archive"),
            ("a_journal_is_found_beside_a_kit", "ana mail open FILE --yes",
             mail("Here", read("kit"), read("journal"), read("journal")), "accepted"),
            ("tokens_may_be_left_out", "list setup keeper friend=@FILE",
             read("used").split(b" audit=")[0], "accepted")):
        yield name, outcome(command, content), want
    done = run("new person restore --name Ed --out out --no-passphrase --words-fd 0", rtf(b"owl"))
    yield "a_phrase_in_rich_text_is_named", b"is rich text" in done.stderr, True
    yield ("a_key_file_is_read_from_a_pipe",
           run(f"new person accept - --yes {PASS}", read("ed.key")).returncode, 0)
    write("saved.eml", saved := bytes(mail("Here", read("kit"))))
    done = run(f"new passphrase change --kit saved.eml {PASS} --new-no-passphrase")
    yield "a_mail_is_not_overwritten", (done.returncode, read("saved.eml") == saved), (2, True)


def added(content, name="saved.eml"):
    """The exit code of `testimony add`, and for each stored testimony whether it was decrypted."""
    write(name, content)
    code = run(f"own testimony add {name} --to camera", read(name)).returncode
    stored = json.loads(must("own --json testimony list"))["told"]
    start_again()
    return code, ["They came at night." in (one.get("text") or "") for one in stored]


def testimony_results():
    write("photo.jpg", os.urandom(1700000))
    small, large = read("testimony.txt"), testimony("-a", "text.txt", "photo.jpg")
    for name, content, want in (
            ("with_a_photo_is_read_from_a_mail", mail("Here", large), (0, [True])),
            ("with_a_photo_is_read_after_another", mail("Here", small, large), (0, [True, True])),
            ("is_read_from_a_long_chat", b"[31.12.26] Ana: yes\n" * 60000 + small, (0, [True])),
            ("with_a_photo_is_read_from_utf16", large.decode().encode("utf-16"), (0, [True])),
            ("cut_off_as_binary_is_refused", bytes(mail("Here", read("testimony")))[:-999],
             (4, [])),
            ("cut_off_as_armor_is_refused", mail("Here", small[:-999]), (2, [])),
            ("cut_off_in_the_body_is_refused", mail(small[:-999].decode()), (2, [])),
            ("with_a_photo_may_be_followed", large + small + b"Thanks", (0, [True, True])),
            ("with_a_photo_cut_off_is_damaged", large[:-999], (4, [])),
            ("without_its_start_is_refused", small[999:], (2, [])),
            ("fragment_in_utf16_is_refused", small[999:].decode().encode("utf-16"), (2, [])),
            ("fragment_with_long_dashes_is_refused", small[999:].replace(b"--", "—".encode()),
             (2, [])),
            ("fragment_after_advice_is_refused", b"From " + small[:34] + b", please!" + small[999:],
             (2, [])),
            ("fragment_in_json_is_refused", json.dumps(small[999:].decode()).encode(), (2, [])),
            ("fragment_in_markup_is_refused", small[999:].replace(b"\n", b"<br>" * 30), (2, [])),
            ("fragment_in_a_utf16_attachment_is_refused",
             mail("Here", large[999:].decode().encode("utf-16")), (2, [])),
            ("fragment_with_a_photo_is_refused", mail("Here", large[999:]), (2, [])),
            ("may_mention_the_end_line", b"Ana saw it " * 20 + small[-33:], (0, [False])),
            ("with_a_photo_is_read_from_a_utf16_attachment",
             mail("Here", large.decode().encode("utf-16")), (0, [True])),
            ("with_a_gap_is_refused", b"Hi\n" + small[:500] + b"[...]" + small[900:], (2, [])),
            ("in_too_large_a_mail_is_refused", mail("Here", small, bytes(25 << 20)), (4, [])),
            ("may_mention_the_begin_line", mail("I saw " + small[:34].decode()), (0, [False]))):
        yield f"a_testimony__{name}", added(content), want
    yield "a_testimony__cut_off_in_a_pipe_is_refused", added(small[:-999], "-"), (2, [])
    yield ("a_testimony__sent_again_gets_advice",
           b"add each separately" in run("own testimony add --to camera",
                                         large[:999] + small).stderr, True)
    yield "identify__finds_large_armor", len(identified(mail("Here", large)).get("found", [])), 1


def wait_for_server():
    while server.poll() is None:
        with socket.socket() as client:
            if client.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.05)


with socket.create_server(("127.0.0.1", 0)) as free:
    port = free.getsockname()[1]
address = f"127.0.0.1:{port}"
with tempfile.TemporaryDirectory(dir="/var/tmp") as work:
    os.mkdir(f"{work}/now")
    os.chdir(f"{work}/now")
    ENV["LD_PRELOAD"] = f"{work}/scrypt.so"
    subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", ENV["LD_PRELOAD"],
                    HERE / "cheap_scrypt.c"], check=True)
    read("unused")
    with subprocess.Popen([SAFELIGHT, "keep", "--root", "server", "--listen", address], cwd=work,
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
        try:
            wait_for_server()
            make_files()
            cases = [*table_results(), *other_results(), *testimony_results()]
        finally:
            server.terminate()
for number, (name, have, want) in enumerate(cases, 1):
    print(f"{'ok' if have == want else f'# {have}{chr(10)}not ok'} {number} - {name}")
print(f"1..{len(cases)}")
sys.exit(any(have != want for _, have, want in cases))
