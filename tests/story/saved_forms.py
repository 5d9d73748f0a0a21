# SPDX-License-Identifier: GPL-3.0-or-later
"""The forms in which mail programs, editors and archivers save a file."""
import email.message
import email.policy
import gzip
import html
import io
import json
import textwrap
import zipfile


def mail(body="سلام", *attached, **how):
    made = email.message.EmailMessage(email.policy.SMTP)
    made["Subject"] = "پاسخ"
    made.set_content(body, **how)
    for one in attached:
        kind = ("application", "octet-stream") if isinstance(one, bytes) else ()
        made.add_attachment(one, *kind, filename="base64 text/html (1).txt")
    return made


def quoted(data, width=50):
    return "\n".join("> " + piece for line in data.decode().splitlines()
                     for piece in textwrap.wrap(line, width))


def markup(data):
    return "<p>" + html.escape(quoted(data)).replace("+", "&#43;").replace("\n", "<br>\n") + "</p>"


def text_and_html(data):
    both = mail(data.decode())
    both.add_alternative(markup(data), "html", cte="quoted-printable")
    return both


def chat_in_html(data):
    """As Telegram exports it."""
    return (b'<!DOCTYPE html><script src="js/script.js"></script><div class="text">%b</div>'
            % data.replace(b"\n", b"<br>"))


def chat_in_json(data):
    """Telegram's export has each text twice."""
    text = data.decode()
    return json.dumps({"from": "آنا", "text": text, "text_entities": [{"text": text}]}).encode()


def zipped(data, name="file", mimetype=""):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        archive.writestr("mimetype", mimetype)
        archive.writestr(name, data, zipfile.ZIP_DEFLATED)
    return out.getvalue()


def rtf(data):
    return b"{\\rtf1\\ansi {" + data.replace(b"\n", b"\\\n").replace(b" write", b"} write") + b"}"


ANY_FILE = {
    "plain": bytes,
    "attached": lambda data: mail("Here", data),
    "forwarded": lambda data: mail("See", mail("Here", data)),
    "forwarded_as_a_file": lambda data: mail("See", bytes(mail("Here", data))),
    "beside_a_photo_and_the_page": lambda data: mail(
        "Here", b"\xff" * (3 << 20), data, b"<script>'BEGIN SAFELIGHT CARD'</script>"),
    "beside_a_zip": lambda data: mail("Here", zipped(b"notes"), data),
    "mailbox": lambda data: b"From a\n%b\nFrom b\n%b" % (mail(), mail("Here", data)),
}
TEXT = {
    **ANY_FILE,
    "crlf": lambda data: data.replace(b"\n", b"\r\n"),
    "bom": lambda data: data.decode().encode("utf-8-sig"),
    "utf16": lambda data: data.decode().encode("utf-16"),
    "utf16_without_bom": lambda data: data.decode().encode("utf-16-be"),
    "mail_body": lambda data: b"From: a@example.org\n\nHello,\n\n%b\nGood luck\n" % data,
    "quoted_reply": lambda data: f"Ana wrote:\n{quoted(data)}".encode(),
    "wrapped_at_spaces": lambda data: quoted(data, 150).encode(),
    "quoted_printable": lambda data: mail("سلام\n" + quoted(data), cte="quoted-printable"),
    "base64_body": lambda data: mail(data.decode(), cte="base64"),
    "html_only": lambda data: mail(markup(data), subtype="html"),
    "text_and_html": text_and_html,
}
# Each with the kind of its refusal. None is a folder.
CONTAINERS = {
    "rtf": ("rich-text", rtf),
    "zip": ("archive", zipped),
    "docx": ("rich-text", lambda data: zipped(data, "word/document.xml")),
    "odt": ("rich-text", lambda data: zipped(data, "content.xml",
                                             "application/vnd.oasis.opendocument.text")),
    "pages": ("rich-text", lambda data: zipped(data, "Index/Document.iwa")),
    "rtfd": ("rich-text", lambda data: None),
    "gz": ("archive", gzip.compress),
    "attached_rtf": ("rich-text", lambda data: mail("Here", rtf(data))),
    "attached_zip": ("archive", lambda data: mail("Here", zipped(data))),
}
