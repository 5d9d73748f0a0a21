#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the page of `safelight web` as C, for src/programs/web/: page/web/ in one text, with its
sentences in every language, and the policy by which only this script and this style run. The output
is written only when it changes.

usage: make_window.py OUT.c
"""
import base64
import html
import json
import pathlib
import re
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[1]
sys.dont_write_bytecode = True
sys.path.append(str(TOP / "page"))
import make  # noqa: E402
from make_page import literal  # noqa: E402

PAGE = make.Page("web", "", ["common/common.js", "web/draw.js", "web/server.js",
                             "web/transport.js", "web/keys.js", "web/progress.js",
                             "web/passphrase.js", "web/search.js", "web/window_film.js",
                             "web/encrypt_clip.js",
                             "web/warnings.js", "web/disk_trouble.js", "web/card.js",
                             "web/verdict.js", "web/guided.js", "web/window_guided.js",
                             "web/set.js", "web/evening.js", "web/film.js", "web/give.js",
                             "web/raid_lines.js", "web/remote_keeper.js",
                             "web/remote_keeper_screens.js", "web/update_disk.js",
                             "web/raid.js", "web/health.js", "web/replace_disk.js",
                             "web/seizure.js", "common/hand_on.js", "web/people_parts.js",
                             "web/people_join.js", "web/people_answer.js", "web/people_motions.js",
                             "web/team.js", "web/team_changes.js", "web/keeper_credentials.js",
                             "web/team_kit.js", "web/window_team.js",
                             "web/people_propose.js", "web/people_mail.js", "web/people.js",
                             "web/window_people.js", "web/recovery_phrase.js", "web/drop.js",
                             "web/people_request.js", "web/people_answer_file.js",
                             "web/setup.js", "web/setup_start.js", "web/setup_list.js",
                             "web/setup_people.js", "web/setup_files.js", "web/window_setup.js",
                             "web/web.js"], ["web/web.css", "web/setup.css"], [])


def main() -> None:
    """The page, and its policy."""
    script, style = ("".join(map(make.read, names)) for names in (PAGE.scripts, PAGE.styles))
    with tempfile.TemporaryDirectory() as work:
        words = make.catalogue(PAGE, TOP / "po", pathlib.Path(work))
    pieces = {
        "script": script, "style": style,
        "icon": base64.b64encode((TOP / "data/desktop/safelight.svg").read_bytes()).decode(),
        "catalogue": json.dumps(words, ensure_ascii=False, sort_keys=True).replace("<", "\\u003c"),
    }
    page = make.SENTENCE.sub(lambda found: html.escape(found[1]), make.read("web/web.html"))
    page = re.sub(r"@(\w+)@", lambda found: pieces[found[1]], page)
    policy = (f"default-src 'none'; script-src {make.policy_hash(script)}; "
              f"style-src {make.policy_hash(style)}; connect-src 'self'; media-src 'self'; "
              "img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
              "require-trusted-types-for 'script'")
    text = '#include "web/internal.h"\n'
    for name, piece in (("web_page", page), ("web_page_policy", policy)):
        text += f"\nconst char {name}[] =\n{literal(piece.encode())};\n"
    out = pathlib.Path(sys.argv[1])
    if not out.exists() or out.read_text("ascii") != text:
        out.write_text(text, "ascii")


main()
