#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares docs/schema/ with the C source and with the released keys, and checks that CI validates
a real result of every command. Prints TAP.

usage: test_json_schemas.py [--release]   --release adds the present keys to released_json.txt
"""
import json
import pathlib
import re
import sys
import textwrap

import jsonschema

from cases import run_cases

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tests/story"))
from json_schemas import (SCHEMAS, close, closed_schema, command_of, coverage,  # noqa: E402
                          find_faults, load)

CLI = TOP / "src/programs/cli"
RELEASED = TOP / "tests/cli/released_json.txt"
COMMANDS = sorted(path.stem for path in SCHEMAS.glob("*.json") if path.stem != "common")
SOURCES = {path.name: path.read_text("utf-8") for path in CLI.glob("*.c")}
# These write other lines than the result, and json.md describes those.
OTHER_LINES = ("output_stderr.c", "offload_queue.c", "progress_bar.c", "unplug_prompt.c")
TYPES = {"put_u64": "integer", "put_i64": "integer", "put_bool": "boolean",
         "begin_object": "object", "begin_array": "array", "message_put": "object",
         "message_put_list": "array"}
WRITE = re.compile(r"\bsl_(?:json_|cli_json_|cli_(?=message_put))(put_\w+|begin_object|begin_array"
                   r"|name|message|message_put\w*|verification_code)"
                   r'\((?:[^,()]|\([^()]*\))+,\s*"([\w-]+)"(?:,\s*"(\w+64)")?')


def subcommands(command):
    text = SOURCES.get(f"cmd_{command}.c", "")
    if command == "motion":
        return set(re.findall(r'strcmp\(operands\[0\], "(\w+)"', text))
    table = "(?i:subcommands|actions)"
    if command in ("person", "trustee"):
        text, table = SOURCES["person_trustee.c"], command.upper() + "_SUBCOMMANDS"
    names = re.findall(r'"([\w-]+)"', "".join(re.findall(rf"\b{table}\[\w*\] = {{([^}}]*)", text)))
    return {*names, *{"keep": ["serve"], "kit": ["make"]}.get(command, ())}


def keys_below(schema, path):
    """Yields (path of the parent, key, type) for each key. The type of an array ends with []."""
    for key, value in schema.get("properties", {}).items():
        inner, arrays = (value["items"], "[]") if "items" in value else (value, "")
        yield path, key, inner["type"] + arrays
        if "cause" not in inner.get("properties", ()) or path == "*" and key == "error_message":
            yield from keys_below(inner, f"{path}.{key}{arrays}")


def all_keys():
    """A path begins with the command, and with `what` if the key depends on it; "*" is all."""
    shared = set(keys_below(closed_schema(""), "*"))
    reply = close([(load("split")["$defs"]["batch_reply"], "split")], None)
    keys = shared | set(keys_below(reply, "split/batch_reply"))
    for command in COMMANDS:
        whats = [what for part in load(command)["allOf"] if "if" in part
                 for what in part["if"]["properties"]["what"]["enum"]]
        known = {(path[1:], *rest) for path, *rest in shared}
        for what in None, *whats:
            own = set(keys_below(closed_schema(command, what), ""))
            own = {key for key in own - known if not key[0].startswith(".error_message")}
            keys |= {(command + (f"/{what}" if what else "") + path, *rest) for path, *rest in own}
            known |= own if what is None else set()
    return keys


def short(kind):
    return kind[0] + "[]" * kind.endswith("[]")


def released_keys():
    lines = [line.split() for line in RELEASED.read_text("utf-8").splitlines() if line[:1] != "#"]
    return {(path, *key.split(":")) for path, *keys in lines for key in keys}


def add_to_released():
    parents = {}
    for path, key, kind in sorted(released_keys() | {(p, k, short(t)) for p, k, t in all_keys()}):
        parents.setdefault(path, []).append(f"{key}:{kind}")
    lines = [line for line in RELEASED.read_text("utf-8").splitlines() if line[:1] == "#"]
    lines += [f"{path} {line}" for path, keys in parents.items()
              for line in textwrap.wrap(" ".join(keys), 99 - len(path), break_on_hyphens=False)]
    RELEASED.write_text("\n".join(lines) + "\n", "utf-8")


def assert_none(faults):
    assert not faults, "\n".join(map(str, sorted(faults)))


def every_command__has_a_schema():
    names = set(re.findall(r'\{ "([\w-]+)", SL_CLI_', SOURCES["command_table.c"]))
    assert {command_of(name) for name in names} == set(COMMANDS), names ^ set(COMMANDS)


def installed_schemas__are_valid_and_open():
    files = {f"{name}.json": load(name) for name in ("common", *COMMANDS)}
    for name, schema in files.items():
        jsonschema.Draft202012Validator.check_schema(schema)
        text = re.sub(r'"if": {"required": \["what"\], [^}]*', "", json.dumps(schema))
        assert '"enum"' not in text and 'Properties": false' not in text, name
        assert text.count('"anyOf"') == text.count(", {}]"), name


def closed_schemas__refuse_a_new_key_a_new_code_and_another_type():
    def faults(story="", **entry):
        result = {"verb": "ls", "exit": 0, "code": "ok", "entries": [entry]}
        return list(find_faults(story, [("ls", json.dumps(result))]))
    assert not faults(type="roll", path64="/w==")
    assert faults(colour="red") and faults(type="reel") and faults(bytes="1")
    assert faults("92-dry-runs"), "a story without its results has passed"


def keys_in_the_source__are_in_a_schema_with_their_type():
    known = {(key, "array" if kind.endswith("[]") else kind) for _, key, kind in all_keys()}
    manual = (TOP / "docs/reference/json.md").read_text("utf-8")
    faults = set()
    for name, text in SOURCES.items():
        for call, key, key64 in WRITE.findall(text):
            faults |= {f"{name}: {one}" for one in (key, key64 or key)
                       if (one, TYPES.get(call, "string")) not in known
                       and not (name in OTHER_LINES and f"`{one}`" in manual)}
    assert_none(faults)


def keys_of_the_schemas__are_in_the_source():
    text = "".join(SOURCES.values())
    text += "".join(path.read_text("utf-8") for path in TOP.glob("src/*/disktest/*.c"))
    literals = set(re.findall(r'"([\w-]+)"', text))
    literals |= {key + "_numbers" for call, key, _ in WRITE.findall(text) if "code" in call}
    assert_none({(path, key) for path, key, _ in all_keys() if key not in literals})


def released_keys__remain_with_their_types():
    assert_none(released_keys() - {(path, key, short(kind)) for path, key, kind in all_keys()})


def every_command_and_subcommand__has_a_story():
    wanted = {f"{command} {subcommand}".strip() for command in COMMANDS
              for subcommand in subcommands(command) or [""]}
    assert_none(wanted ^ {name.rstrip("*") for names in coverage().values() for name in names})


def these_stories__run_in_ci():
    built = (TOP / "tests/story/meson.build").read_text("utf-8")
    slow = (TOP / "tests/slow.txt").read_text("utf-8")
    replaced = re.findall(r"^story (\S+) +\| (?!short$)", slow, re.M)
    assert_none({story for story in coverage()
                 if story in replaced or not re.search(f"'(story )?{story}'", built)})


if sys.argv[1:] == ["--release"]:
    add_to_released()
else:
    run_cases(dict(globals()))
