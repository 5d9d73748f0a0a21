#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How good are the tests? Plants faults in a copy of the tree, and sees which no test notices.

    git clone . /tmp/copy && cd /tmp/copy && meson setup -Dwerror=false build
    tools/mutate.py plant --build build src/jobs/verdict src/trust/quorum=100
    'src/common/crypto/age_*.c' ninja -C build tools/mutate.py reach --build build 'verdict .*'
    'quorum .*' 'crypto .*' tools/mutate.py hunt --build build --minutes 20 tools/mutate.py table
    --build build

A fault is small: a comparison turned round, an error path skipped, a call left out, two arguments
swapped. Each is compiled into the one build as (PLANTED(7) ? changed : original), and PLANTED=7 in
the environment switches it on: nothing is compiled or linked again between two of them. `reach`
runs tests as they are, and notes how long each takes and which faults it comes by; `hunt` runs
only those tests, the room's own first, until one fails; `table` counts, and names what survived.

For these a test is missing. Write it, copy it into /tmp/copy, build, `reach` it, `hunt --again`.
What survives and changes nothing that anybody could notice goes into build/planted-alike.json as
{"7": "why"}: `hunt` passes it over, and `table` counts it apart.

With one --seed the same tree gets the same faults under the same numbers. tools/need.sh mutate
installs what this needs. Never build a release from such a copy.
"""
import argparse
import collections
import concurrent.futures
import ctypes
import glob
import json
import mmap
import os
import pathlib
import random
import re
import resource
import signal
import subprocess
import sys
import tempfile
import threading
import time
import typing

from clang import cindex

Kind, Type = cindex.CursorKind, cindex.TypeKind
MUTANTS_MAX = 1 << 16
HEAD = """\
#pragma GCC system_header /* no warnings: a planted fault may look like one */
extern char *planted_getenv_(const char *) __asm__("getenv");
extern int planted_atoi_(const char *) __asm__("atoi");
extern int planted_open_(const char *, int, ...) __asm__("open");
extern int planted_close_(int) __asm__("close");
extern void *planted_mmap_(void *, unsigned long, int, int, int, long) __asm__("mmap");
static int planted_on_;
static unsigned char *planted_seen_;
__attribute__((constructor)) static void planted_begin_(void)
{
    const char *on = planted_getenv_("PLANTED"), *map = planted_getenv_("PLANTED_MAP");
    int fd = map != 0 && *map != 0 ? planted_open_(map, 2) : -1;

    planted_on_ = on != 0 ? planted_atoi_(on) : -1;
    if (fd < 0)
        return;
    planted_seen_ = planted_mmap_(0, %d, 3, 1, fd, 0);
    planted_close_(fd);
    if (planted_seen_ == (void *)-1)
        planted_seen_ = 0;
}
#define PLANTED(n) (planted_seen_ != 0 ? planted_seen_[n] = 1 : 0, planted_on_ == (n))
#line 1 "%s"
"""
FLIPS = {"<": ["<=", ">"], "<=": ["<", ">"], ">": [">=", "<"], ">=": [">", "<"], "==": ["!="],
         "!=": ["=="], "&&": ["||"], "||": ["&&"], "+": ["-"], "-": ["+"], "&": ["|"], "|": ["&"]}
LEAVE = {"va_start", "va_end", "__builtin_va_start", "__builtin_va_end"}
ALIKE = {"memcmp", "strcmp", "sodium_memcmp"}  # swapping what they compare changes nothing here


Row = dict[str, typing.Any]  # a fault as planted-mutants.json has it


class Change(typing.NamedTuple):
    """One mutant: what stands at start..end of a file, and what would stand there."""
    start: int
    end: int
    kind: str
    text: str
    how: str  # value, truth, nothing (a statement of type void) or before (a statement put there)


# ---- finding what can be changed

class Finder:
    """Everything that could be changed in the functions of one file."""

    def __init__(self, path: pathlib.Path, flags: list[str]):
        self.bytes = path.read_bytes()
        self.found: dict[tuple[int, int, str], Change] = {}
        unit = cindex.Index.create().parse(str(path), args=flags)
        bad = [str(d) for d in unit.diagnostics if d.severity >= cindex.Diagnostic.Error]
        if bad:
            sys.exit(f"{path}: clang does not understand it: {bad[0]}")
        for function in unit.cursor.get_children():
            if function.kind == Kind.FUNCTION_DECL and function.is_definition() and \
                    function.location.file.name == str(path):
                self.function(function)

    @staticmethod
    def offset(location: typing.Any) -> int:
        """Where it was written: within a macro's arguments, too."""
        words = [ctypes.c_uint() for _ in range(3)]
        cindex.conf.lib.clang_getFileLocation(location, None, *map(ctypes.byref, words))
        return words[2].value

    def span(self, node: typing.Any) -> tuple[int, int]:
        start, end = self.offset(node.extent.start), self.offset(node.extent.end)
        cut = re.compile(rb"(?<!\w)\w+\(?").match(self.bytes, end)
        if cut is not None:  # clang ends before a macro that stands in the arguments of another
            end = cut.end()
            end = self.close(end) + 1 if self.bytes[end - 1] == ord("(") else end
        return start, end

    def text(self, start: int, end: int) -> str:
        return self.bytes[start:end].decode()

    def add(self, span: tuple[int, int], kind: str, text: str, how: str = "value") -> None:
        was = self.text(*span)
        whole = all(was.count(pair[0]) == was.count(pair[1]) for pair in ("()", "{}", "[]"))
        if whole and was != text and (was.strip() or how == "before"):
            self.found.setdefault((*span, text), Change(*span, kind, text, how))

    def function(self, node: typing.Any) -> None:
        body = list(node.get_children())[-1]
        gives = node.result_type.spelling
        start, end = self.span(body)
        empty = {"void": "", "sl_rc": " SL_OK", "bool": " true"}.get(gives)
        if empty is not None:
            self.add((start + 1, start + 1), "early return", f"return{empty};", "before")
        for call in re.finditer(r"\bSL_TRY\(", self.text(start, end)):
            here = start + len(self.text(start, end)[:call.end()].encode())
            self.add((here, self.close(here)), "drop call", "SL_OK")
        self.walk(body, gives)

    def close(self, at: int) -> int:
        depth = 1
        while depth:
            depth += {40: 1, 41: -1}.get(self.bytes[at], 0)
            at += 1
        return at - 1

    def walk(self, node: typing.Any, gives: str) -> None:
        inner = list(node.get_children())
        if node.kind in (Kind.CXX_UNARY_EXPR, Kind.STATIC_ASSERT) or \
                self.text(*self.span(node)).startswith("assert("):  # the first is sizeof, too
            return
        if node.kind == Kind.VAR_DECL:
            first = self.text(*self.span(node)).find("=")
            if node.storage_class == cindex.StorageClass.STATIC or first < 0:
                return
            inner = [n for n in inner if self.offset(n.extent.start) > self.span(node)[0] + first]
        if node.kind == Kind.CASE_STMT:
            inner = inner[1:]
        self.look(node, inner, gives)
        for one in inner:
            self.walk(one, gives)

    def look(self, node: typing.Any, inner: list[typing.Any], gives: str) -> None:
        kind = node.kind
        if inner and kind != Kind.COMPOUND_STMT and self.span(inner[0]) == self.span(node):
            return  # written in a macro, not here
        if kind in (Kind.BINARY_OPERATOR, Kind.COMPOUND_ASSIGNMENT_OPERATOR):
            self.binary(node, inner)
        elif kind == Kind.IF_STMT:
            self.condition(inner)
        elif kind in (Kind.WHILE_STMT, Kind.CONDITIONAL_OPERATOR):
            span = self.span(inner[0])
            self.add(span, "negate", f"!({self.text(*span)})", "truth")
        elif kind == Kind.RETURN_STMT and inner and gives == "sl_rc":
            self.add(self.span(inner[0]), "success", "SL_OK")
        elif kind == Kind.CALL_EXPR:
            self.swap(node)
        elif kind in (Kind.COMPOUND_STMT, Kind.FOR_STMT):
            for one in inner:
                self.drop(one)
        self.constant(node)

    def binary(self, node: typing.Any, inner: list[typing.Any]) -> None:
        (start, a), (b, end) = self.span(inner[0]), self.span(inner[1])
        sign = re.sub(r"/\*.*?\*/", "", self.text(a, b), flags=re.S).strip() if a < b else ""
        if sign in ("+", "-") and any(
                n.type.get_canonical().kind in (Type.POINTER, Type.CONSTANTARRAY)
                for n in (node, *inner)):
            return
        for other in FLIPS.get(sign, []):
            kind = "comparison" if sign in "<=>=!=" else "logic" if len(sign) == 2 else "sum"
            left, right = self.text(start, a), self.text(b, end)
            both = f"({left}) {other} ({right})" if kind != "comparison" else \
                f"{left} {other} {right}"
            self.add((start, end), kind, both)

    def condition(self, inner: list[typing.Any]) -> None:
        span = self.span(inner[0])
        leaves = inner[1].kind == Kind.RETURN_STMT or (
            inner[1].kind == Kind.COMPOUND_STMT and
            any(n.kind == Kind.RETURN_STMT for n in inner[1].get_children()))
        self.add(span, "negate", f"!({self.text(*span)})", "truth")
        if leaves and len(inner) == 2:
            self.add(span, "skip error path", "0", "truth")

    def drop(self, node: typing.Any) -> None:
        """A call that stands alone, with (void) before it or without."""
        call = node
        if node.kind == Kind.CSTYLE_CAST_EXPR and self.text(*self.span(node)).startswith("(void)"):
            call = list(node.get_children())[-1]
        if call.kind == Kind.CALL_EXPR and call.spelling not in LEAVE and \
                re.match(r"(\(void\))?\w+\(", self.text(*self.span(node))):
            self.add(self.span(node), "drop call", "(void)0", "nothing")

    def swap(self, node: typing.Any) -> None:
        """Two arguments of one type change places: those that follow each other."""
        start, end = self.span(node)
        if not re.match(r"\w+\(", self.text(start, end)) or node.spelling in LEAVE | ALIKE:
            return
        by_type: dict[str, tuple[int, int]] = {}
        wanted = list(node.referenced.type.argument_types()) \
            if node.referenced is not None and \
            node.referenced.type.kind == Type.FUNCTIONPROTO else []
        for i, one in enumerate(node.get_arguments()):
            kind = (wanted[i] if i < len(wanted) else one.type).get_canonical().spelling
            (a, b), last = self.span(one), by_type.get(kind)
            by_type[kind] = (a, b)
            if last is None or not start < last[0] < last[1] < a < b < end:
                continue
            if '"' in self.text(*last) + self.text(a, b) or self.text(*last) == self.text(a, b):
                continue
            self.add((start, end), "swap arguments",
                     self.text(start, last[0]) + self.text(a, b) + self.text(last[1], a) +
                     self.text(*last) + self.text(b, end),
                     "nothing" if node.type.spelling == "void" else "value")

    def constant(self, node: typing.Any) -> None:
        start, end = self.span(node)
        was, whole = self.text(start, end), node.type.get_canonical()
        before, after = self.text(max(0, start - 1), start), self.text(end, end + 3)
        if whole.kind not in (Type.INT, Type.UINT, Type.LONG, Type.ULONG, Type.ENUM) or \
                (before == "[" and re.match(r"\] ?[={]", after)):
            return
        if re.fullmatch(r"(0x[0-9a-fA-F]+|[0-9]+)[uUlL]*", was):
            self.add((start, end), "off by one", f"({was} + 1)")
            if int(was.rstrip("uUlL"), 0) != 0:
                self.add((start, end), "0 for a constant", "0")
        elif re.fullmatch(r"[A-Z][A-Z0-9_]+", was) and was != "SL_OK":
            self.add((start, end), "0 for a constant", "0")


# ---- planting

def render(text: bytes, sites: list[tuple[int, int, list[tuple[int, Change]]]], start: int,
           end: int) -> bytes:
    """The text with every change in it, each behind its switch. The sites lie in one another."""
    out, at = b"", start
    while sites and sites[0][0] < end:
        first, last, changes = sites.pop(0)
        if first < at:
            continue  # lies across another: not of this tree
        inside = [s for s in sites if s[0] < last and s[1] <= last]
        sites[:] = [s for s in sites if s[0] >= last]
        out += text[at:first] + wrapped(render(text, inside, first, last), changes)
        at = last
    return out + text[at:end]


def wrapped(was: bytes, changes: list[tuple[int, Change]]) -> bytes:
    hows = {c.how for _, c in changes}
    if hows == {"before"}:
        return b"".join(b" if (PLANTED(%d)) %s" % (n, c.text.encode()) for n, c in changes)
    cast = b"(void)" if "nothing" in hows else b"!!" if "truth" in hows else b""
    return b"(" + b"".join(b"PLANTED(%d) ? %s(%s) : " % (n, cast, " ".join(c.text.split()).encode())
                           for n, c in changes) + cast + b"(" + was + b"))"


def planted(path: pathlib.Path, changes: list[tuple[int, Change]]) -> None:
    """A file that has them all; what it was is beside it."""
    text = path.read_bytes()
    sites: dict[tuple[int, int], list[tuple[int, Change]]] = collections.defaultdict(list)
    for number, change in changes:
        sites[change.start, change.end].append((number, change))
    order = sorted(((a, b, c) for (a, b), c in sites.items()), key=lambda s: (s[0], -s[1]))
    made = path.with_suffix(".planted.h")
    made.write_bytes((HEAD % (MUTANTS_MAX, path.name)).encode() + render(text, order, 0, len(text)))
    path.with_suffix(".c.was").write_bytes(text)
    path.write_text(f'#include "{made.name}"\n')


def flags_of(build: pathlib.Path) -> dict[str, list[str]]:
    """What clang needs to know of each file, by its path."""
    keep: dict[str, list[str]] = {}
    for one in json.loads((build / "compile_commands.json").read_text()):
        words = [w for w in one["command"].split() if re.match(r"-(I|D|std)", w)]
        path = os.path.normpath(build / one["file"])
        keep[path] = [re.sub(r"^-I(?!/)", f"-I{build}/", w) for w in words] + \
            [f"-I{d}" for d in sorted(glob.glob("/usr/lib/llvm-*/lib/clang/*/include"))[-1:]]
    return keep


def plant(args: argparse.Namespace) -> None:
    """Of each place as many as were asked for: first which kind of fault, then which of them."""
    chance, flags, rows = random.Random(args.seed), flags_of(args.build), []
    for place in args.places:
        name, _, count = place.partition("=")
        top = args.tree / name
        by_kind: dict[str, list[tuple[pathlib.Path, Change]]] = collections.defaultdict(list)
        for path in sorted(top.glob("*.c")) if top.is_dir() else sorted(args.tree.glob(name)):
            if path.with_suffix(".c.was").exists():
                sys.exit(f"{path}: is planted already: take a fresh copy")
            for change in Finder(path, flags[str(path)]).found.values():
                by_kind[change.kind].append((path, change))
        print(f"{name}: {sum(map(len, by_kind.values()))} could be planted", flush=True)
        for _ in range(int(count or args.count)):
            if not by_kind:
                break
            kind = chance.choice(sorted(by_kind))
            path, change = by_kind[kind].pop(chance.randrange(len(by_kind[kind])))
            by_kind = collections.defaultdict(list, {k: v for k, v in by_kind.items() if v})
            rows.append((name, path, change))
    chance.shuffle(rows)
    of_file: dict[pathlib.Path, list[tuple[int, Change]]] = collections.defaultdict(list)
    table = []
    for number, (name, path, change) in enumerate(rows, 1):
        of_file[path].append((number, change))
        text = path.read_bytes()
        table.append({"number": number, "place": name, "file": str(path.relative_to(args.tree)),
                      "line": text[:change.start].count(b"\n") + 1, "kind": change.kind,
                      "was": " ".join(text[change.start:change.end].decode().split()),
                      "now": " ".join(change.text.split())})
    for path, changes in of_file.items():
        planted(path, changes)
    save(args, "mutants", table)
    print(f"{len(table)} planted; now: ninja -C {args.build}")


# ---- running tests

def is_own(test: str, file: str) -> bool:
    """Of the file's own room: its tests, and the corpora that lie beside them."""
    return test.removeprefix("replay ").split()[0] == file.split("/")[-2]


def save(args: argparse.Namespace, name: str, what: typing.Any) -> None:
    new = args.build / f"planted-{name}.new"
    new.write_text(json.dumps(what, indent=1))
    new.replace(new.with_suffix(".json"))


def load(args: argparse.Namespace, name: str) -> typing.Any:
    path = args.build / f"planted-{name}.json"
    return json.loads(path.read_text()) if path.exists() else {}


def chosen(args: argparse.Namespace) -> list[Row]:
    """The faults that were asked for."""
    return [r for r in load(args, "mutants") if re.search(args.only, r["file"]) and
            (args.numbers is None or r["number"] in args.numbers)]


class Bench:
    """Runs tests of the build as an ordinary user."""

    def __init__(self, args: argparse.Namespace):
        self.tests = {t["name"]: t for t in
                      json.loads((args.build / "meson-info/intro-tests.json").read_text())}
        self.user = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups",
                     "--inh-caps=-all", "--bounding-set=-all", "--no-new-privs"] \
            if os.geteuid() == 0 else []

    def run(self, name: str, planted_on: int, cpu: float, wall: float,
            seen: str = "") -> tuple[str, float, float]:
        """How it ended ("" where well), and the seconds it took: of processors, and in all."""
        test = self.tests[name]
        with tempfile.TemporaryDirectory(prefix="planted-") as room:
            os.chmod(room, 0o777)
            env = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "HOME": room, "TMPDIR": room,
                   "SL_STORY_DIR": room, "PLANTED": str(planted_on), "PLANTED_MAP": seen,
                   **test["env"]}

            def begin() -> None:
                resource.setrlimit(resource.RLIMIT_CPU, (int(cpu) + 1, int(cpu) + 2))
                resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
                os.nice(10)

            began = time.monotonic()
            with open(os.path.join(room, ".out"), "w+b") as out, \
                    subprocess.Popen([*self.user, *test["cmd"]], env=env, stdout=out,
                                     stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL, cwd=room,
                                     preexec_fn=begin, start_new_session=True) as child:
                try:
                    _, status, used = wait4(child, wall)
                finally:
                    try:
                        os.killpg(child.pid, signal.SIGKILL)  # what it left behind
                    except ProcessLookupError:
                        pass
                took = time.monotonic() - began
                out.seek(0)
                failed = re.findall(rb"^\s*not ok \d*(?: -)? ?(.*)", out.read(), re.M)
        what = "" if status == 0 and not failed else \
            failed[0].decode(errors="replace") if failed else \
            "runs on" if status is None or os.WIFSIGNALED(status) and \
            os.WTERMSIG(status) in (signal.SIGXCPU, signal.SIGKILL) else f"ends with {status}"
        return what, used, took


def wait4(child: typing.Any, seconds: float) -> tuple[int, int | None, float]:
    """Popen.wait(), and what the child and its children took of the processors."""
    until = time.monotonic() + seconds
    while time.monotonic() < until:
        pid, status, used = os.wait4(child.pid, os.WNOHANG)
        if pid:
            child.returncode = os.waitstatus_to_exitcode(status)
            return pid, status, used.ru_utime + used.ru_stime
        time.sleep(0.01)
    os.killpg(child.pid, signal.SIGKILL)
    _, _, used = os.wait4(child.pid, 0)
    child.returncode = -signal.SIGKILL
    return child.pid, None, used.ru_utime + used.ru_stime


def reach(args: argparse.Namespace) -> None:
    """Run tests with nothing switched on: how long each takes, and what it comes by."""
    bench, known, lock = Bench(args), load(args, "reach"), threading.Lock()
    names = [n for n in bench.tests if any(re.fullmatch(p, n) for p in args.tests)]

    def one(name: str) -> None:
        with tempfile.NamedTemporaryFile(prefix="planted-map-") as seen:
            seen.truncate(MUTANTS_MAX)
            os.chmod(seen.name, 0o666)
            what, used, took = bench.run(name, -1, 600, 600, seen.name)
            with mmap.mmap(seen.fileno(), MUTANTS_MAX) as read:
                by = [i for i, b in enumerate(read[:]) if b]
        with lock:
            known[name] = {"failed": what, "cpu": used, "wall": took, "by": by}
            save(args, "reach", known)
            print(f"{name:<32} {used:6.1f} s {took:6.1f} s {len(by):5} {what}", flush=True)

    with concurrent.futures.ThreadPoolExecutor(args.jobs) as crew:
        list(crew.map(one, names))


def hunt(args: argparse.Namespace) -> None:
    """Switch on one after the other, and run the tests that come by it, until one fails."""
    bench, known, lock = Bench(args), load(args, "reach"), threading.Lock()
    done, alike = load(args, "done"), load(args, "alike")
    until = time.monotonic() + 60 * args.minutes

    def order(row: Row) -> list[str]:
        able = [n for n, k in known.items() if not k["failed"] and row["number"] in k["by"] and
                re.fullmatch(args.tests, n) and
                k["cpu"] <= (args.near if is_own(n, row["file"]) else args.far)]
        return sorted(able, key=lambda n: (not is_own(n, row["file"]), known[n]["cpu"]))

    def one(row: Row) -> None:
        mine = done.get(str(row["number"]), {"tried": [], "killed": "", "how": ""})
        for name in order(row):
            if mine["killed"] or time.monotonic() > until:
                break
            if name in mine["tried"]:
                continue
            took = known[name]
            what, _, _ = bench.run(name, row["number"], 5 * took["cpu"] + 3, 8 * took["wall"] + 30)
            mine["tried"].append(name)
            if what:
                mine |= {"killed": name, "how": what}
        with lock:
            done[str(row["number"])] = mine
            save(args, "done", done)

    if args.again:
        done = {number: mine for number, mine in done.items() if mine["killed"]}
    rows = [r for r in chosen(args) if not done.get(str(r["number"]), {}).get("killed") and
            str(r["number"]) not in alike]
    with concurrent.futures.ThreadPoolExecutor(args.jobs) as crew:
        for i, _ in enumerate(crew.map(one, rows), 1):
            if i % 25 == 0 or i == len(rows):
                print(f"{i} of {len(rows)}", flush=True)


def table(args: argparse.Namespace) -> None:
    """How many of each place were noticed, and each that was not."""
    done, known, alike = load(args, "done"), load(args, "reach"), load(args, "alike")
    count: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    alive = []
    for row in chosen(args):
        mine = done.get(str(row["number"]), {"tried": [], "killed": ""})
        by = [n for n, k in known.items() if row["number"] in k["by"] and not k["failed"]]
        if not mine["killed"] and str(row["number"]) not in alike and \
                any(is_own(n, row["file"]) and n not in mine["tried"] for n in by):
            continue  # not tried to the end
        word = "alike" if str(row["number"]) in alike else "survive" if not mine["killed"] else \
            "by the room" if is_own(mine["killed"], row["file"]) else "by journeys"
        count[row["place"]].update([word, "mutants"])
        if word == "survive":
            alive.append((row["file"], row["line"], row["number"], row["kind"], row["was"],
                          row["now"], len(mine["tried"]), len(by)))
    words = ["mutants", "by the room", "by journeys", "alike", "survive"]
    print("| place | " + " | ".join(words) + " |\n" + "|---" * (len(words) + 1) + "|")
    for place, counts in count.items():
        print(f"| {place} | " + " | ".join(str(counts[w]) for w in words) + " |")
    print("\n| at | number | fault | was | now | tests run | that come by |\n" + "|---" * 7 + "|")
    for file, line, number, kind, was, now, tried, by_count in sorted(alive):
        cells = [c.replace("|", "\\|") for c in (kind, f"`{was[:90]}`", f"`{now[:90]}`")]
        print(f"| {file}:{line} | {number} | " + " | ".join(cells) + f" | {tried} | {by_count} |")


def numbers(text: str) -> set[int]:
    """Of "5,76,100-200"."""
    ends = [part.partition("-") for part in text.split(",")]
    return {n for first, _, last in ends for n in range(int(first), int(last or first) + 1)}


def main() -> None:
    """One word for each step, in the order of the page above."""
    words = argparse.ArgumentParser(description=__doc__,
                                    formatter_class=argparse.RawDescriptionHelpFormatter)
    steps = words.add_subparsers(dest="step", required=True)
    by_name = {}
    for step in (plant, reach, hunt, table):
        by_name[step.__name__] = one = steps.add_parser(step.__name__, help=step.__doc__)
        one.set_defaults(run=step)
        one.add_argument("--build", type=lambda p: pathlib.Path(p).resolve(), required=True,
                         help="a build folder right in a copy of the tree")
    one = by_name["plant"]
    one.add_argument("places", nargs="+", help="folders or files; PLACE=COUNT: so many of it")
    one.add_argument("--count", type=int, default=50, help="faults of each place")
    one.add_argument("--seed", type=int, default=1)
    by_name["reach"].add_argument("tests", nargs="+", help="patterns of tests' names")
    one = by_name["hunt"]
    one.add_argument("tests", nargs="?", default=".*", help="only tests of this pattern")
    one.add_argument("--minutes", type=float, default=20, help="begin no test after that")
    one.add_argument("--near", type=float, default=1000, metavar="SECONDS",
                     help="of the room's own tests only those that take a processor no longer")
    one.add_argument("--far", type=float, default=-1, metavar="SECONDS",
                     help="likewise other rooms' tests and stories; else none of them")
    one.add_argument("--again", action="store_true",
                     help="what survived is tried anew, for tests have changed")
    for name in ("reach", "hunt"):
        by_name[name].add_argument("--jobs", type=int, default=2)
    for name in ("hunt", "table"):
        by_name[name].add_argument("--numbers", type=numbers, help="only these: 5,76,100-200")
        by_name[name].add_argument("--only", default="", help="only those in files of this pattern")
    args = words.parse_args()
    args.tree = args.build.parent
    library = sorted(glob.glob("/usr/lib/*/libclang-*.so.1"))
    if library:
        cindex.Config.set_library_file(library[-1])
    args.run(args)


if __name__ == "__main__":
    main()
