# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns po/*.po into the tables that windows/catalogues.h describes. A string in a .po file is a C
string already, and its plural rule is a C expression."""
import ast
import pathlib
import re

from toolchain import TOP, run

# mingw's <inttypes.h>. The generated file asserts these.
FORMATS = {"PRIu32": "u", "PRIu64": "llu"}


def catalogue(file: pathlib.Path) -> str:
    """One language's plural rule and messages."""
    text = run("msgattrib", "--translated", "--no-fuzzy", "--no-obsolete", "--no-wrap", file)
    text = re.sub(r"<(PRI\w+)>", lambda found: FORMATS[found[1]], text.replace('"\n"', ""))
    header, *entries = text.split("\n\n")
    rows = {}
    for entry in entries:
        [english] = re.findall(r"^msgid (.*)", entry, re.M)
        forms = ' "\\0" '.join(re.findall(r"^msgstr\S* (.*)", entry, re.M))
        rows[ast.literal_eval(english).encode()] = f"{{ {english}, {forms} }},\n"
    [rule] = re.findall(r"plural=([^;]+);", header)
    return (f"static unsigned {file.stem}_form(uint64_t n) {{ return {rule}; }}\n"
            f"static const struct sl_translation {file.stem}[] = {{\n" +
            "".join(rows[key] for key in sorted(rows)) + "};\n")


def as_c() -> str:
    """All languages."""
    files = sorted(TOP.glob("po/*.po"))
    return "".join([
        '#include <inttypes.h>\n#include "windows/catalogues.h"\n',
        *(f'_Static_assert(__builtin_strcmp({name}, "{value}") == 0, "{name}");\n'
          for name, value in FORMATS.items()),
        *map(catalogue, files), "const struct sl_catalogue sl_catalogues[] = {\n",
        *('{{ "{0}", {0}_form, {0}, sizeof {0} / sizeof *{0} }},\n'.format(file.stem)
          for file in files), "{ 0 } };\n"])
