#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Types the examples of the README and the guide at a terminal, and compares their output. The
chapters are one story, so they run in order. Prints TAP.

A block of the type `console` is run. The prompt names the person who types, and each person has a
key folder of their own. A line `...` stands for any output. Numbers and codes that are random may
differ, and a later command that repeats one gets the real one. Two comments are read:

    <!-- plugged in: RED BLUE A001 -->   from here on, only these disks and cards are connected
    <!-- not run: REASON -->             the next block needs root, hardware or a server

The disks are folders. So the test adds `device=` to each new keeper, and ignores the condition that
this adds to a verdict. The README's example runs unchanged.

usage: guide_examples.py SAFELIGHT [--show]      --show prints all real output
"""
import fcntl
import os
import pathlib
import pty
import re
import struct
import subprocess
import sys
import tempfile
import termios

TOP = pathlib.Path(__file__).resolve().parents[2]
SAFELIGHT = pathlib.Path(sys.argv[1]).resolve()
MEDIA = "/media/ana"
PASSPHRASE = "stone river lamp cloud orbit ladder"
NOT_RUN_MAX = 6
PIECE = re.compile(r"<!-- plugged in: ([\w -]*)-->|(<!-- not run: [^\n]+ -->\n+)?"
                   r"^ *```(\w*)\n(.*?)^ *```$", re.M | re.S)
# Versions, dates, times, rolls' numbers, arrival codes and IDs.
RANDOM = re.compile(r"\b(\d+\.\d+\.\d+|\d{4}-\d\d-\d\d|\d\d:\d\d(?::\d\d)?|\d{3}-\d{3}-\d{3}|"
                    r"\d{5}-\d{5}|(?=[a-f]*\d)[0-9a-f]{8,})\b")
ANY = r"([0-9a-f][0-9a-f.:-]*?)"
ANSWERS = [(re.compile(r"(passphrase[^\n]*|once more): $"), PASSPHRASE),
           (re.compile(r"Type\s+yes[^:]*: $"), "yes")]
FILES = {"cut.edl": "TITLE: cut\n\n001  AX V C 00:00:00:00 00:00:01:00 01:00:00:00 01:00:01:00\n"
                    "* FROM CLIP NAME: A001C001_260120DB.MP4\n",
         "account.txt": "They came at six.\n", "summary.txt": "An office was searched.\n",
         "letter.txt": "We made this film freely.\n", "final/night.mp4": "the film"}


class Story:
    """Everybody works in one folder, so a file that one person writes has reached the others."""

    def __init__(self, top):
        self.top, self.real = top, {}
        for folder in ("bin", "media", "away", "desk/final"):
            (top / folder).mkdir(parents=True)
        for name, text in FILES.items():
            (top / "desk" / name).write_text(text)
        (top / "bin/safelight").symlink_to(SAFELIGHT)
        (top / "passphrase").write_text(PASSPHRASE)
        (top / "passphrase").chmod(0o600)
        subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", top / "scrypt.so",
                        TOP / "tests/story/cheap_scrypt.c"], check=True)

    def plug(self, names):
        for disk in list((self.top / "media").iterdir()):
            disk.rename(self.top / "away" / disk.name)
        for name in names:
            if not (disk := self.top / "away" / name).exists():
                disk.mkdir()
                if re.fullmatch(r"A\d+", name):
                    self.record(disk)
            disk.rename(self.top / "media" / name)

    def record(self, card):
        for folder, ending, size in ("CLIP", "", 2_000_000), ("SUB", "S03", 100_000):
            (place := card / "PRIVATE/M4ROOT" / folder).mkdir(parents=True)
            (place / f"{card.name}C001_260120DB{ending}.MP4").write_bytes(os.urandom(size))
        (card / f"PRIVATE/M4ROOT/CLIP/{card.name}C001_260120DBM01.XML").write_text("<x/>")

    def type(self, who, command):
        """Returns the exit code and the output."""
        (home := self.top / "people" / (who or "reader")).mkdir(parents=True, exist_ok=True)
        command = RANDOM.sub(lambda token: self.real.get(token[0], token[0]), command)
        command = re.sub(rf"(\w+)=({MEDIA}/\w+)", r"\1=\2,device=\1", command)
        code, output = at_terminal(command.replace(MEDIA, f"{self.top}/media"), self.top / "desk", {
            "HOME": str(home), "PATH": f"{self.top}/bin:/usr/bin:/bin", "TERM": "dumb",
            "LC_ALL": "C.UTF-8", "TZ": "UTC", "LD_PRELOAD": str(self.top / "scrypt.so"),
            "SAFELIGHT_PASSPHRASE_FILE": str(self.top / "passphrase")})
        if who:
            output = re.sub(r", if \d+ disks are what you said", "", output)
        return code, output.replace(f"{self.top}/media", MEDIA).replace(
            f"{self.top}/people", "/home").replace(f"{self.top}/desk", f"/home/{home.name}")

    def matches(self, shown, output):
        """Also notes the real values of what is random. Line breaks may differ."""
        pattern, tokens = "", []
        for line in shown:
            pieces = RANDOM.split(" ".join(line.split()))
            tokens += pieces[1::2]
            pattern += ".*?" if line == "..." else ANY.join(map(re.escape, pieces[::2])) + " "
        found = re.fullmatch(pattern, "".join(word + " " for word in output.split()))
        self.real.update(zip(tokens, found.groups()) if found else ())
        return bool(found)


def at_terminal(command, folder, environment):
    process, terminal = pty.fork()
    if process == 0:
        fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack("4H", 50, 100, 0, 0))
        os.chdir(folder)
        os.execve("/bin/sh", ["sh", "-c", command], environment)
    output, answered = b"", 0
    try:
        while piece := os.read(terminal, 65536):
            output += piece
            for question, answer in ANSWERS:
                if question.search(output[answered:].decode(errors="replace")):
                    os.write(terminal, f"{answer}\n".encode())
                    answered = len(output)
    except OSError:  # The command has closed the terminal.
        pass
    os.close(terminal)
    return os.waitstatus_to_exitcode(os.waitpid(process, 0)[1]), output.decode().replace("\r", "")


def commands(block):
    """Yields who types, the command, and the lines below it."""
    pieces = re.split(r"^(\w*)\$ ((?:.*\\\n)*.*)\n", block, flags=re.M)
    assert not pieces[0], f"output without a command: {pieces[0]}"
    yield from zip(pieces[1::3], pieces[2::3], (text.splitlines() for text in pieces[3::3]))


def play(story, page, not_run):
    """Yields what is wrong."""
    typed = 0
    for plugged, excuse, kind, block in PIECE.findall(page.read_text("utf-8")):
        if not block:
            story.plug(plugged.split())
        elif excuse:
            not_run.append(f"{page.name}: {excuse.strip()}")
        elif kind != "console":
            yield f"neither run nor marked as not run:\n{block}"
        else:
            for who, command, shown in commands(block):
                typed += 1
                code, output = story.type(who, command)
                # Exit code 6 means that the command waits for other people.
                wrong = not story.matches(shown, output) or code not in (0, 6)
                if wrong or "--show" in sys.argv:
                    yield f"{who}$ {command}\n{output}exit code {code}"
    if not typed:
        yield "it has no example"


def main():
    pages, not_run, failed = [TOP / "README.md", *sorted(TOP.glob("docs/guide/*.md"))], [], False
    with tempfile.TemporaryDirectory(dir=os.environ.get("SL_STORY_DIR", "/var/tmp")) as top:
        story = Story(pathlib.Path(top))
        results = [(f"{page.stem}__prints_what_it_shows", list(play(story, page, not_run)))
                   for page in pages]
    results.append(("few_examples__are_not_run", not_run * (len(not_run) > NOT_RUN_MAX)))
    for number, (name, faults) in enumerate(results, 1):
        for line in "\n".join(faults).splitlines():
            print("#", line)
        print(f"{'not ok' if faults else 'ok'} {number} - {name}")
        failed |= bool(faults)
    print(f"1..{len(results)}")
    return failed


sys.exit(main())
