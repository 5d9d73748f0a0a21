#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""No command of the exe says "safe to format" without saying what that depends on (WIN-2)."""
import re

from production import copy_key, exits, guided, init_arguments, make_card, must
from wine import Wine, check, finish


def claims(text):
    """The lines that call a card safe, other than on the condition that it was unplugged."""
    return [line for line in text.splitlines()
            if re.search(r"(?<!not )(?<!not yet )(?<!whether a card is )safe to format"
                         r"(?!.*\bif\b.*(pulled|unplugged))", line, re.I)]


def later_commands(w, roll):
    for command in ["check", roll], ["check"], ["status", roll], ["status"], ["repair"], ["send"]:
        done = must(w.run(*command), 0, 7)
        check(not claims(done.text), f"  nor does {' '.join(command)}", claims(done.text))
    (w.stick / roll).mkdir()
    done = must(w.run("report", roll, "--out", roll), 0, 7)
    pages = [p.read_text() for p in (w.stick / roll).rglob("*") if p.suffix in (".html", ".csv")]
    found = claims("\n".join([done.text, *pages]))
    check(pages and not found, "  nor does its report", found)


for labels in True, False:
    with Wine() as w:
        must(w.run(*init_arguments(w, labels=labels), "--no-passphrase"))
        copy_key(w, w.run)
        make_card(w.drive("K"))
        done = exits(7, f"an offload {'with' if labels else 'without'} device labels is not safe",
                     w.run("offload", "K:", "--to", "camera", "--roll", "A001"))
        check("do not format: A001" in done.text and not claims(done.text), "  and says so", done)
        later_commands(w, "A001")
        make_card(w.drive("K"))
        done = guided(w, "A002", pulls=True)
        check(done.code == 0 and "A002, if you pulled" in done.text and not claims(done.text),
              "a guided offload does not omit its condition", done)
        later_commands(w, "A002")
        make_card(w.drive("K"))
        done = guided(w, "A003", pulls=False)
        check(done.code != 0 and "do not format" in done.text and not claims(done.text),
              "saying yes without pulling anything is not enough", done)

with Wine() as w:
    must(w.linux("--home", "safelight-home", *init_arguments(w, linux=True), "--no-passphrase"))
    copy_key(w, w.linux, "--home", "safelight-home")
    done = must(w.linux("--home", "safelight-home", "offload", make_card(w.drive("K")),
                        "--to", "camera", "--roll", "L001", env={"HOME": "/nonexistent"}))
    check(claims(done.text), "Linux calls its roll safe", done)
    later_commands(w, "L001")
    done = w.run("offload", "K:", "--to", "camera", "--roll", "L001")
    check(done.code != 0 and not claims(done.text), "  nor does the same offload again", done)
finish()
