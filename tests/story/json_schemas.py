#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validates the --json results of a story against docs/schema/, with every object closed.

The installed schemas are open. Here an unknown key fails, and so does a code that a schema does not
list. The story must also have a result of each command that json_coverage.txt assigns to it.

usage: json_schemas.py STORY RESULTS   keep_result in tap.sh writes the file RESULTS
"""
import functools
import json
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
SCHEMAS = HERE.parents[1] / "docs/schema"
NO_VALIDATOR = 77


@functools.lru_cache(maxsize=None)
def load(name):
    return json.loads((SCHEMAS / f"{name}.json").read_text("utf-8"))


def command_of(verb):
    """Returns the schema's name for a command, or "" for an unknown command."""
    return verb if (SCHEMAS / f"{verb}.json").exists() else ""


def parts_of(schema, file, what):
    """Yields (schema, file) for all that applies to one value in a result with this `what`."""
    yield schema, file
    if "$ref" in schema:
        other, _, name = schema["$ref"].partition("#/$defs/")
        other = other.removesuffix(".json") or file
        yield from parts_of(load(other)["$defs"][name] if name else load(other), other, what)
    for part in schema.get("allOf", ()):
        yield from parts_of(part, file, what)
    if "if" in schema and what in schema["if"]["properties"]["what"]["enum"]:
        yield from parts_of(schema["then"], file, what)


def close(schemas, what, path=()):
    """Merges the schemas of one value into one closed schema without references."""
    parts = [part for schema, file in schemas for part in parts_of(schema, file, what)]
    closed, keys, items = {}, {}, []
    for part, file in parts:
        if "type" in part and closed.setdefault("type", part["type"]) != part["type"]:
            raise ValueError(f"{file}.json gives {'.'.join(path)} two types")
        codes = part.get("examples", []) + [code["const"] for code in part.get("anyOf", ()) if code]
        # Any module can set an error_kind, so no schema has all that its command may give.
        if codes and path[-1] != "error_kind":
            closed["enum"] = closed.get("enum", []) + codes
        closed.update({word: part[word] for word in ("required", "additionalProperties")
                       if word in part})
        items += [(part["items"], file)] if "items" in part else []
        for key, value in part.get("properties", {}).items():
            keys.setdefault(key, []).append((value, file))
            if value.get("$ref", "").endswith("/name"):
                keys[key + "64"] = [({"type": "string"}, file)]
    if items:
        closed["items"] = close(items, what, path)
    if closed["type"] == "object":
        closed.setdefault("additionalProperties", False)
        # A message has at most SL_MEANING_DEPTH - 1 causes, which ends the recursion.
        closed["properties"] = {key: close(value, what, (*path, key))
                                for key, value in keys.items() if path.count("cause") < 4}
    return closed


@functools.lru_cache(maxsize=None)
def closed_schema(command, what=None):
    if not command:
        return close([(load("common")["$defs"]["result"], "common")], what)
    return close([(load(command), command)], what)


def coverage():
    """Returns for each story the commands, with any subcommand, of which it must have a result."""
    stories = {}
    for line in (HERE / "json_coverage.txt").read_text("utf-8").splitlines():
        if line and not line.startswith("#"):
            story, commands = line.split("|")
            stories.setdefault(story.strip(), []).extend(map(str.strip, commands.split(",")))
    return stories


def find_faults(story, results):
    """Yields the faults in `results`, which are pairs of a command line and its output."""
    from jsonschema import Draft202012Validator
    seen = set()
    for line, output in dict.fromkeys(results):
        # Only `split --batch` prints other lines before its result.
        try:
            result = json.loads(output.rstrip("\n").rpartition("\n")[2])
        except ValueError:
            yield f"{line}: not JSON: {output[:300]}"
            continue
        command = command_of(result["verb"])
        schema = closed_schema(command, result.get("what"))
        for error in Draft202012Validator(schema).iter_errors(result):
            place = ".".join(map(str, error.absolute_path))
            yield f"{line}: {command or 'common'}.json, at '{place}': {error.message[:300]}"
        # Not every command reports its subcommand as `what`.
        arguments = f" {line}".partition(f" {result['verb']} ")[2].split()
        first = next((word for word in arguments if word != "--json"), "")
        names = {command, f"{command} {result.get('what')}", f"{command} {first}"}
        if result["exit"] == 0 or result.keys() - {"what", *closed_schema("")["properties"]}:
            seen |= names
        seen |= {name + "*" for name in names}
    for command in coverage().get(story, ()):
        if command not in seen:
            yield f"no result of '{command}', which json_coverage.txt expects of {story}"


def check(story, results):
    """For a story in Python."""
    faults = list(find_faults(story, results))
    assert not faults, "\n".join(faults)


def read_results(path):
    records = pathlib.Path(path).read_bytes().split(b"\x1e")[:-1]
    return [(line.decode(errors="replace"), output.decode())
            for line, output in (record.rsplit(b"\x1f", 1) for record in records) if output.strip()]


if __name__ == "__main__":
    try:
        faults = list(find_faults(sys.argv[1], read_results(sys.argv[2])))
    except ModuleNotFoundError:
        sys.exit(NO_VALIDATOR)
    sys.exit("\n".join(faults) or 0)
