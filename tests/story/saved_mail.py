#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Received files are recognised in every shape in which a mail program saves them. Prints TAP.

usage: saved_mail.py SAFELIGHT
"""
import email.message
import email.policy
import html
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import textwrap

SAFELIGHT = os.path.abspath(sys.argv[1])


def run(command, given=b""):
    return subprocess.run([SAFELIGHT, *command.split()], input=given, capture_output=True,
                          check=False, start_new_session=True, env={"LC_ALL": "C.UTF-8"})


def mail(body="سلام", *attached, **how):
    made = email.message.EmailMessage(email.policy.SMTP)
    made["Subject"] = "پاسخ"
    made.set_content(body, **how)
    for one in attached:
        kind = ("application", "octet-stream") if isinstance(one, bytes) else ()
        made.add_attachment(one, *kind, filename="base64 text/html (1).txt")
    return made


def shapes(text):
    quoted = "\n".join("> " + piece for line in text.splitlines()
                       for piece in textwrap.wrap(line, 50))
    markup = "<p>" + html.escape(quoted).replace("+", "&#43;").replace("\n", "<br>\n") + "</p>"
    both = mail(text)
    both.add_alternative(markup, "html", cte="quoted-printable")
    attached = mail("Here", text.encode())
    return {
        "plain": text.encode(), "utf16": text.encode("utf-16"), "attached": attached,
        "quoted_printable": mail("سلام\n" + quoted, cte="quoted-printable"),
        "base64_body": mail(text, cte="base64"), "html_only": mail(markup, subtype="html"),
        "text_and_html": both, "forwarded": mail("See", attached),
        "forwarded_as_a_file": mail("See", bytes(attached)),
        "beside_a_photo_and_the_page": mail("Here", os.urandom(3 << 20), text.encode(),
                                            b"<script>'BEGIN SAFELIGHT CARD'</script>"),
        "mailbox": b"From a\n" + bytes(mail()) + b"\nFrom b\n" + bytes(attached),
    }


def found(content):
    answer = json.loads(run("identify --json -", bytes(content)).stdout)
    return answer.get("error_kind") or [one["kind"] for one in answer["found"]]


def results():
    for folder in "a", "b", "server":
        os.mkdir(folder)
    here = os.getcwd()
    run("--home ed person new --name Ed --out ed.card --no-passphrase")
    run(f"--home own init film --keeper a={here}/a --keeper b={here}/b --need 1 --locker camera "
        "--no-passphrase")
    run("--home own invite ed.card")
    texts = {"contact": pathlib.Path("ed.card").read_text(),
             "invitation": pathlib.Path("ed.invite").read_text(),
             "keeper-invitation": run("keep invite --root server --address 127.0.0.1:1 --quota 1G "
                                      "--name friend").stdout.decode()}
    for kind, text in texts.items():
        for shape, content in shapes(text).items():
            yield f"{kind}__is_found_{shape}", found(content), [kind]
        yield f"{kind}__cut_off_is_damaged", found(mail(text[:200])), "damaged"
    yield "a_mail_without_a_file__is_refused", found(mail()), "unknown-file"
    saved = pathlib.Path("saved.eml")
    saved.write_bytes(bytes(shapes(texts["invitation"])["beside_a_photo_and_the_page"]))
    yield "accept__reads_a_mail", run("--home ed person accept saved.eml --yes").returncode, 0
    run("--home own mail make --out journal")
    saved.write_bytes(bytes(mail("Here", pathlib.Path("journal").read_bytes())))
    yield "mail_open__reads_a_mail", run("--home ed mail open saved.eml --yes").returncode, 0


with tempfile.TemporaryDirectory(dir="/var/tmp") as work:
    os.chdir(work)
    cases = list(results())
for number, (name, have, want) in enumerate(cases, 1):
    print(f"{'ok' if have == want else f'# {have}{chr(10)}not ok'} {number} - {name}")
print(f"1..{len(cases)}")
sys.exit(any(have != want for _, have, want in cases))
