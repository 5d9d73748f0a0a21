# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the commands and their help from the C source in src/programs/cli/, for make_man.py.

A help page is a summary line, and then these blocks. Anything else raises ParseError.

    A paragraph begins in the first column.

    example: safelight ls -r camera/A001

    usage: safelight ls [-r] [WHAT...]
                        [--proxies]
           safelight ls --other-form

      -r, --recursive   an option, in column 3 or 7, and its description,
                        which continues in deeper lines
          --out FILE    two spaces follow a value, unless it is in capitals
"""
import dataclasses
import pathlib
import re

import c_text

CLI = "src/programs/cli"
STRING = r'"(?:\\.|[^"\\\n])*"'
STRINGS = rf"((?:{STRING}\s*)+)"
ESCAPES = {"n": "\n", '"': '"', "\\": "\\"}
TABLE_ROW = re.compile(r'\{\s*"([a-z-]+)",\s*(SL_CLI_\w+),\s*HANDLERS\((\w+)\)')
OPTION_ROW = re.compile(r"((?:  -\w, | {2}| {6})--[a-z][a-z0-9-]*(?: \S+(?=  |$)| [A-Z]\S*)?)"
                        r"(?: +(.*))?")


class ParseError(Exception):
    """The message names the text and the line that has no known form."""


@dataclasses.dataclass
class Block:
    """The kinds are text, usage, example and row. A row's first line is its term."""
    kind: str
    lines: list[str]


@dataclasses.dataclass
class Command:
    name: str
    group: str
    summary: str
    blocks: list[Block]


def string_value(literals: str) -> str:
    """The text of adjacent C string literals."""
    def unescape(match: re.Match[str]) -> str:
        if match[1] not in ESCAPES:
            raise ParseError(f"the escape {match[0]} is not supported in help text")
        return ESCAPES[match[1]]
    return "".join(re.sub(r"\\(.)", unescape, literal[1:-1])
                   for literal in re.findall(STRING, literals))


def returned_text(source: str, function: str) -> str:
    """The function must be `return _("...");`, or `return _(NAME);` with a gettext_noop()."""
    start = rf"\b{function}\(void\)\s*\{{\s*return _\(\s*"
    found = re.search(rf"{start}{STRINGS}\);", source)
    if named := re.search(rf"{start}(\w+)\);", source):
        found = re.search(rf"\b{named[1]}\[\] = gettext_noop\(\s*{STRINGS}\);", source)
    if not found:
        raise ParseError(f"{function}() does not return string literals in _()")
    return string_value(found[1])


def parse_blocks(text: str, origin: str) -> list[Block]:
    blocks: list[Block] = []
    kind = ""  # of the block that the next line may continue
    for line in text.splitlines():
        indent = len(line) - len(line.lstrip())
        if not line:
            kind = ""
            continue
        if start := re.fullmatch(r"(usage|example): (safelight.*)", line):
            blocks.append(Block(start[1], [start[2]]))
        elif kind == "usage" and line.startswith(" " * 7 + "safelight "):
            blocks.append(Block("usage", [line.strip()]))
        elif row := OPTION_ROW.fullmatch(line):
            blocks.append(Block("row", [part.strip() for part in row.groups() if part]))
        elif (kind == "text" and indent == 0) or (kind not in ("", "text") and indent > 7):
            blocks[-1].lines.append(line.strip())
        elif kind in ("", "row") and indent == 0:
            blocks.append(Block("text", [line]))
        else:
            raise ParseError(f"{origin}: not a paragraph, usage, example or option: '{line}'")
        kind = blocks[-1].kind
    return blocks


def parse_command(name: str, group: str, text: str) -> Command:
    summary, _, rest = text.partition("\n\n")
    blocks = parse_blocks(rest, f"the help of '{name}'")
    forms = [block.lines[0].split()[:2] for block in blocks if block.kind == "usage"]
    if "\n" in summary or not forms or any(form != ["safelight", name] for form in forms):
        raise ParseError(f"the help of '{name}' needs a summary line, an empty line, and "
                         f"'usage: safelight {name}'")
    return Command(name, group, summary, blocks)


def read_source(path: pathlib.Path) -> str:
    return str(c_text.without_comments(path.read_text("utf-8"), keep_strings=True))


def read_commands(top: pathlib.Path) -> list[Command]:
    """The commands of command_table.c, in the order of their groups."""
    table = read_source(top / CLI / "command_table.c")
    titles = dict(re.findall(r'case (SL_CLI_\w+):\s*return _\("(.*?)"\);', table))
    rows = TABLE_ROW.findall(table.partition("#else")[2])
    if not rows or len(rows) != table.partition("#else")[2].count("HANDLERS("):
        raise ParseError('command_table.c: a row is not { "name", GROUP, HANDLERS(x) }')
    sources = {handler: source for source in map(read_source, sorted((top / CLI).glob("cmd_*.c")))
               for handler in re.findall(r"\bsl_cmd_(\w+)_help\(void\)", source)}
    commands: dict[str, Command] = {}
    for name, group, handler in rows:
        if group in titles:
            text = returned_text(sources.get(handler, ""), f"sl_cmd_{handler}_help")
            commands[handler] = parse_command(name, titles[group], text)
        else:
            raise ParseError(f"command_table.c: the group of '{name}' has no title")
    return sorted(commands.values(), key=lambda command: [*titles.values()].index(command.group))


def read_program(top: pathlib.Path) -> Command:
    """The summary, usage and common options of `safelight help`."""
    source = read_source(top / CLI / "cmd_help.c")
    summary = re.search(r'"safelight: ([^"\\]+)\\n', source)
    usage = re.search(r'"usage: (safelight \[[^"\\]+)\\n', source)
    if not summary or not usage:
        raise ParseError("cmd_help.c: 'safelight: SUMMARY' or 'usage: safelight [...' is missing")
    options = parse_blocks(returned_text(source, "common_options_help"), "the common options")
    rows = [block for block in options if block.kind == "row"]
    return Command("", "", summary[1], [Block("usage", [usage[1]]), *rows])
