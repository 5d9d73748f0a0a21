# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the name of every screen of the window and the app in their source."""
import pathlib
import re

PAGE = pathlib.Path(__file__).resolve().parents[2] / "page"
SOURCES = {path: path.read_text("utf-8") for folder in ("ui", "app", "window")
           for path in sorted((PAGE / folder).rglob("*.ts"))}
FUNCTION = re.compile(r"function (\w+)(?:<[^(]*>)?\((\w+): (.*?)^}", re.S | re.M)


def call_of(functions):
    return rf"(?<![\w.])(?:{'|'.join(functions)})(?:<[^(]*>)?\(\s*"


def functions_that_show():
    """show(), and every function that passes its first argument on to it."""
    found, known = {"show"}, set()
    while found != known:
        known = set(found)
        found |= {name for text in SOURCES.values() for name, first, body in FUNCTION.findall(text)
                  if re.search(call_of(known) + first + ",", body)}
    return found


def screen_names():
    """With the file of each. The first argument may be a choice between names."""
    call = re.compile(call_of(functions_that_show()) + r"([^,]*),")
    return {name: str(path.relative_to(PAGE)) for path, text in SOURCES.items()
            for argument in call.findall(text)
            for name in re.findall(r'(?:^|[?:]\s+)"([a-z-]*[a-z])"', argument) if name != "moment"}
