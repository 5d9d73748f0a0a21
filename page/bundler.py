# SPDX-License-Identifier: GPL-3.0-or-later
"""Joins a TypeScript module or a style sheet with all that it imports. The result is not minified,
so that whoever receives a page can read it."""
import functools
import re
import sys

from toolchain import TOP, run


def extension_options() -> list[str]:
    """Defines the program's lists of extensions for ui/footage/extensions.ts."""
    header = (TOP / "src/common/base/extensions.h").read_text("utf-8").replace("\\\n", "")
    lists = re.findall(r'#define (\w+) +("[^"]*")', re.sub(r'" +"', "", header))
    return [f"--define:{name}={text}" for name, text in lists]


@functools.cache
def version_option() -> str:
    """Defines the program's version and commit for ui/shell/start.ts."""
    header = (TOP / "include/safelight.h").read_text("utf-8")
    version, = re.findall(r'#define SL_VERSION_TEXT +"([^"]*)"', header)
    return f'--define:SL_VERSION_TEXT="{version} ({run(TOP / "tools/commit.sh").strip()})"'


@functools.cache
def bundle(entry: str, *options: str) -> str:
    """`entry` is a path below page/. The text is safe inside <script> or <style>."""
    if entry.endswith(".ts"):
        options = ("--format=iife", "--target=es2020", "--loader:.mp4=binary",
                   *extension_options(), version_option(), *options)
    text = run("esbuild", entry, "--bundle", "--charset=utf8", *options, cwd=TOP / "page")
    if re.search(r"</script|</style|<!--", text, re.I):
        sys.exit(f"{entry}: its text would end its element")
    return text


def modules_of(entry: str) -> list[str]:
    """The files in a script's bundle. esbuild names each in a comment."""
    return sorted(set(re.findall(r"^ *// (\S+\.ts)$", bundle(entry), re.M)))
