#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates the man pages from the help's source text, and from docs/man/COMMAND.notes.

usage: make_man.py SOURCE-FOLDER VERSION OUT-FOLDER

It does not run the program, so it works in a cross build. No page has a date, so two builds give
the same bytes. The notes of safelight(1) are in safelight.notes. A notes file looks like this:

    # Heading

    A paragraph, in which `commands` and --options become bold.

      term  A row has two spaces before and after its term. Its description
            continues in deeper lines.

    $ safelight ls

Each heading begins a section after the options. Description, Examples and See also continue the
generated section of that name.
"""
import pathlib
import re
import sys

import help_text
from help_text import Block, Command, ParseError

Sections = dict[str, list[Block]]
OPTION = r"(?<![\w-])--?[a-zA-Z0][a-z0-9-]*(?![\w])"
PLACEHOLDER = r"(?<![\w$])[A-Z]+(?![\w])"
OTHER_CODES = Block("text", ["Besides the codes above and in safelight(1):"])


def escape(text: str) -> str:
    """Hyphens and quotes stay ASCII, so that a reader can copy a command and search for it."""
    return text.translate({ord("\\"): r"\e", ord("-"): r"\-", ord("'"): r"\(aq", ord("`"): r"\(ga",
                           ord('"'): r"\(dq", ord("~"): r"\(ti", ord("^"): r"\(ha"})


class Style:
    """Makes commands and options bold, and placeholders italic."""

    def __init__(self, command: Command) -> None:
        forms = [" ".join(block.lines) for block in command.blocks if block.kind == "usage"]
        terms = [block.lines[0] for block in command.blocks if block.kind == "row"]
        self.placeholders = set(re.findall(PLACEHOLDER, " ".join(forms + terms))) - {"A"}
        subcommands = re.findall(r"^safelight \S+ ([a-z][a-z-]*)", "\n".join(forms), re.M)
        word = "(?:" + "|".join(subcommands) + ")"
        # A sentence that begins with such a word in lower case is about that subcommand.
        leading = rf"(?:^|(?<=\. )){word}(?:(?:,| and) {word})*(?=[ :,])"
        bold = [OPTION, r"safelight[a-z-]*(?=\(1\))", *([leading] if subcommands else [])]
        self.pattern = re.compile(rf"`(?P<quoted>[^`]+)`|(?P<bold>{'|'.join(bold)})|"
                                  rf"{PLACEHOLDER}|.")

    def mark(self, match: re.Match[str]) -> str:
        if bold := match["quoted"] or match["bold"]:
            return rf"\fB{escape(bold)}\fR"
        return rf"\fI{match[0]}\fR" if match[0] in self.placeholders else escape(match[0])

    def line(self, lines: list[str]) -> str:
        text = self.pattern.sub(self.mark, " ".join(lines))
        return r"\&" + text if text.startswith(".") else text


def render_usage(block: Block, style: Style) -> list[str]:
    name, arguments = re.split(r"(?= [^a-z]| *$)", " ".join(block.lines), maxsplit=1)
    # An option stays on one line with its value.
    text = re.sub(r"(\\-[a-z0-9]+\\fR) (?=\\fI|[a-z])", r"\1\\ ", style.line([arguments.strip()]))
    return [f'.SY "{escape(name)}"', *filter(None, [text]), ".YS"]


def render_blocks(blocks: list[Block], style: Style) -> list[str]:
    out: list[str] = []
    previous = ""
    for block in blocks:
        gap = [".PP"] if previous else []
        if block.kind == "usage":
            # Without a .YS between them, the forms follow each other without empty lines.
            out = out[:-1] + render_usage(block, style)
        elif block.kind == "row" and len(block.lines) == 1 and previous == "row":
            out[-1:-1] = [".TQ", style.line(block.lines)]  # It shares the previous description.
        elif block.kind == "row":
            out += [".TP", style.line(block.lines[:1]), style.line(block.lines[1:])]
        elif block.kind == "example":
            out = out[:-2] if previous == "example" else [*out, *gap, ".RS 4", ".EX"]
            out += [escape("\n    ".join(block.lines)), ".EE", ".RE"]
        elif block.kind == "heading":
            out += [f".SS {block.lines[0]}"]
        else:
            out += [*gap, style.line(block.lines)]
        previous = block.kind
    return out


def help_sections(command: Command) -> Sections:
    """Paragraphs between two options stay there, and so does an example after a colon."""
    sections: Sections = {"SYNOPSIS": [], "DESCRIPTION": [], "OPTIONS": [], "EXAMPLES": []}
    rows = [index for index, block in enumerate(command.blocks) if block.kind == "row"]
    introduced = False
    for index, block in enumerate(command.blocks):
        if block.kind == "usage":
            title = "SYNOPSIS"
        elif block.kind == "example":
            title = "DESCRIPTION" if introduced else "EXAMPLES"
        else:
            title = "OPTIONS" if rows and rows[0] <= index <= rows[-1] else "DESCRIPTION"
            introduced = block.lines[-1].endswith(":")
        sections[title].append(block)
    return sections


def read_notes(path: pathlib.Path) -> Sections:
    sections: Sections = {}
    blocks: list[Block] | None = None
    kind = ""  # of the block that the next line may continue
    for number, line in enumerate(path.read_text("utf-8").splitlines() if path.exists() else [], 1):
        if line.startswith("# "):
            blocks = sections.setdefault(line[2:].upper(), [])
        if line.startswith("# ") or not line:
            kind = ""
            continue
        if blocks is None:
            raise ParseError(f"{path}:{number}: the notes must begin with a heading")
        if line.startswith("$ "):
            blocks.append(Block("example", [line[2:]]))
        elif row := re.fullmatch(r"  (\S.*?)  +(\S.*)", line):
            blocks.append(Block("row", [row[1], row[2]]))
        elif kind and line.startswith("   ") == (kind != "text"):
            blocks[-1].lines.append(line.strip())
        elif not kind and not line.startswith(" "):
            blocks.append(Block("text", [line]))
        else:
            raise ParseError(f"{path}:{number}: not a heading, paragraph, row or example")
        kind = blocks[-1].kind
    return sections


def command_list(commands: list[Command]) -> list[Block]:
    blocks = []
    for group in dict.fromkeys(command.group for command in commands):
        blocks.append(Block("heading", [group.capitalize()]))
        blocks += [Block("row", [f"safelight-{command.name}(1)", command.summary])
                   for command in commands if command.group == group]
    return blocks


def see_also(command: Command, sections: Sections, commands: list[Command]) -> Block:
    """Refers to each command that the page mentions."""
    text = " ".join(line for blocks in sections.values() for block in blocks
                    for line in block.lines)
    mentioned = set(re.findall(r"safelight(?: help |[ -])([a-z-]+)", text)) - {command.name}
    pages = [f", safelight-{name}(1)" for name in sorted(other.name for other in commands)
             if name in mentioned]
    return Block("text", ["safelight(1)" + "".join(pages)])


def render_page(command: Command, notes: Sections, commands: list[Command], version: str) -> str:
    sections = help_sections(command)
    if not command.name:
        sections = {"SYNOPSIS": [], "DESCRIPTION": [], "COMMANDS": command_list(commands),
                    **sections}
    for title, blocks in notes.items():
        sections.setdefault(title, []).extend(blocks)
    if command.name and "EXIT STATUS" in sections:
        sections["EXIT STATUS"].insert(0, OTHER_CODES)
    references = [see_also(command, sections, commands)] if command.name else []
    sections["EXAMPLES"] = sections.pop("EXAMPLES")  # These two sections come last.
    sections["SEE ALSO"] = references + sections.pop("SEE ALSO", [])
    name = "-".join(filter(None, ["safelight", command.name]))
    out = [r'.\" SPDX-License-Identifier: GPL-3.0-or-later',
           r'.\" Generated by tools/make_man.py from the help and docs/man/.',
           f'.TH {name.upper()} 1 "" "Safelight {version}" "Safelight"',
           ".nr HY 0", ".nh", ".ds AD l", ".ad l",
           ".SH NAME", rf"{escape(name)} \- {command.summary}"]
    style = Style(command)
    for title, blocks in sections.items():
        out += [f".SH {title}", *render_blocks(blocks, style)] if blocks else []
    return "\n".join(out) + "\n"


def render_pages(top: pathlib.Path, version: str) -> dict[str, str]:
    commands = help_text.read_commands(top)
    pages = {}
    for command in [help_text.read_program(top), *commands]:
        file = f"safelight-{command.name}.1" if command.name else "safelight.1"
        notes = read_notes(top / "docs/man" / f"{command.name or 'safelight'}.notes")
        pages[file] = render_page(command, notes, commands, version)
    return pages


def main() -> int:
    source, version, out = sys.argv[1:]
    try:
        pages = render_pages(pathlib.Path(source), version)
    except ParseError as error:
        print(f"make_man.py: {error}", file=sys.stderr)
        return 1
    for name, text in pages.items():
        path = pathlib.Path(out, name)
        if not path.exists() or path.read_text("utf-8") != text:
            path.write_text(text, "utf-8")
    return 0


sys.exit(main())
