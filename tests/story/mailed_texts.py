#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sealed text as it arrives: what mail programs, messengers and editors make of it. Mails are
written by Python's own library, as a mail program writes them.

usage: mailed_texts.py whole|broken        the names of the ways that lose nothing; of those that do
       mailed_texts.py WAY <TEXT           what arrives
"""
import base64
import email.message
import email.policy
import html
import json
import sys
import textwrap
from typing import Callable

HELLO = "سلام، این هم نام من. a <b is no tag, 1+1=2\n\n"


def binary(text: str) -> bytes:
    """Without its armor."""
    return base64.b64decode("".join(text.splitlines()[1:-1]))


def mail(plain: str = "", rich: str = "", attached: bytes = b"",
         how: str = "quoted-printable") -> email.message.EmailMessage:
    """With these parts."""
    one = email.message.EmailMessage(email.policy.SMTP)
    one["From"], one["Subject"] = "Somebody <somebody@example.org>", "سلام"
    one.set_content(HELLO + plain, cte=how)
    if rich:
        lines = html.escape(rich).replace("+", "&#43;").replace("/", "&#x2F;").splitlines()
        one.add_alternative("".join(f'<div dir="ltr">{line}&nbsp;<br></div>' for line in lines),
                            subtype="html", cte=how)
    if attached:
        one.add_attachment(attached, "application", "octet-stream", filename="notes")
    return one


def forwarded(text: str) -> bytes:
    """A mail in a mail."""
    outer = mail()
    outer.add_attachment(mail(text, how="base64").as_bytes(), "application", "octet-stream",
                         filename="mail.eml")
    return outer.as_bytes()


def lines_of(text: str, first: int, last: int | None) -> str:
    """Some of them."""
    return "".join(text.splitlines(True)[first:last])


WHOLE: dict[str, Callable[[str], str | bytes]] = {
    "as_a_file": binary,
    "with_crlf_and_a_mark": lambda text: "\ufeff" + text.replace("\n", "\r\n"),
    "in_utf16": lambda text: (HELLO + text).encode("utf-16"),
    "in_windows_1256": lambda text: ("سلام\r\n" + text).encode("cp1256"),
    "quoted_twice": lambda text: HELLO + textwrap.indent(text, "> > "),
    "wrapped_anew": lambda text: textwrap.fill(text, 40),
    "in_one_line": lambda text: HELLO + text.replace("\n", " ") + "thanks",
    "with_long_dashes": lambda text: text.replace("-----", "\u2014\u2014-"),
    "with_marks_of_direction": lambda text: text.replace("\n", "\u200f\n\n\u202a"),
    "as_code_in_a_chat": lambda text: f"[25/12/26, 18:03] Ana: ```{text}```\n[18:04] Bo: ok\n",
    "in_the_json_of_a_chat": lambda text: json.dumps({"messages": [{"text": HELLO + text}]})
    .replace("/", "\\/").replace("+", "\\u002b"),
    "in_rich_text": lambda text: "{\\rtf1\\ansi\\f0 " + text.replace("\n", "\\\n") + "}",
    "without_first_and_last_line": lambda text: lines_of(text, 1, -1),
    "quoted_printable": lambda text: mail(text.replace("\n", " ")).as_bytes(),
    "a_mail_in_base64": lambda text: mail(text, how="base64").as_bytes(),
    "a_mail_in_html": lambda text: mail(rich=text).as_bytes(),
    "a_mail_in_text_and_html": lambda text: mail(text, text, how="base64").as_bytes(),
    "attached_as_text": lambda text: mail(attached=text.encode()).as_bytes(),
    "attached_as_a_file": lambda text: mail(attached=binary(text)).as_bytes(),
    "forwarded": forwarded,
}
BROKEN: dict[str, Callable[[str], str | bytes]] = {
    "without_its_end": lambda text: text[:2000] + "... Read more\n",
    "without_its_beginning": lambda text: text[1000:],
    "without_a_line": lambda text: lines_of(text, 0, 20) + lines_of(text, 21, None),
    "with_a_line_twice": lambda text: lines_of(text, 0, 20) + lines_of(text, 19, None),
    "with_blanks_for_plus": lambda text: text.replace("+", " "),
    "in_small_letters": lambda text: text[:35] + text[35:].lower(),
    "a_file_with_crlf": lambda text: binary(text)[:22] + binary(text)[22:].replace(b"\n", b"\r\n"),
}


def main() -> None:
    """Names, or one way."""
    way = sys.argv[1]
    if way in ("whole", "broken"):
        print(*(WHOLE if way == "whole" else BROKEN))
        return
    came = (WHOLE | BROKEN)[way](sys.stdin.read())
    sys.stdout.buffer.write(came.encode() if isinstance(came, str) else came)


if __name__ == "__main__":
    main()
