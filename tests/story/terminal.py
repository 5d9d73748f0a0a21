#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An offload watched at a real pseudo-terminal, whose size changes on the way. Prints the lines of
the first panel ("first: ...") and all that is left at the end ("left: ..."); leaves as the command
does.

usage: terminal.py ROWS COLUMNS NEW-ROWS NEW-COLUMNS COMMAND...
       terminal.py dumb COMMAND...
       terminal.py answers COLUMNS ANSWER... -- COMMAND...

What comes to a dumb terminal (an editor's window, a serial line) is printed byte for byte, as the
command wrote it.

An answer is typed, and Enter, whenever what was written ends with ": "; "^C" is that key.
"!COMMAND" is done by the shell, and then Enter pressed: somebody pulls out a card. "#24" stands for
the numbers of the 24 words that were shown, "#23" for these with a wrong one last. "#6" stands for
the six words that were offered last, "#6 carelessly" for these in capitals and with more spaces,
and "#6 in Persian" for their numbers. All that was written is printed. Who is asked more often than
there are answers is hung up on, and leaves with 99.

The new size comes with the first panel. A letter that the terminal here does not know is an error:
the panel may send only what every terminal understands.
"""
import fcntl
import os
import pty
import re
import select
import signal
import struct
import subprocess
import sys
import termios

CODE = re.compile(r"\x1b\[(\??)(\d*)([A-Za-z])")


class Screen:
    """What a terminal shows; what does not fit a line goes on in the next, unless told not to."""

    def __init__(self, rows, columns):
        self.lines, self.scrolled = [""] * rows, []
        self.columns, self.x, self.y, self.wraps, self.rest = columns, 0, 0, True, ""

    def resize(self, rows, columns):
        """As xterm does: lines are cut; what stands above the cursor's new place scrolls away."""
        while self.y >= rows:
            self.scrolled.append(self.lines.pop(0))
            self.y -= 1
        self.lines = [line[:columns] for line in (self.lines + [""] * rows)[:rows]]
        self.columns, self.x = columns, min(self.x, columns - 1)

    def down(self):
        self.y += 1
        if self.y == len(self.lines):
            self.scrolled.append(self.lines.pop(0))
            self.lines.append("")
            self.y -= 1

    def put(self, letter):
        if self.x == self.columns and self.wraps:
            self.x = 0
            self.down()
        at = min(self.x, self.columns - 1)
        line = self.lines[self.y].ljust(at)
        self.lines[self.y] = line[:at] + letter + line[at + 1:]
        self.x = at + 1

    def obey(self, private, number, letter):
        if private and letter in "hl" and number == "7":
            self.wraps = letter == "h"
        elif letter == "A":
            self.y = max(0, self.y - int(number or 1))
        elif letter in "KJ" and not number:
            self.lines[self.y] = self.lines[self.y][:self.x]
            if letter == "J":
                self.lines[self.y + 1:] = [""] * (len(self.lines) - self.y - 1)
        elif letter != "m":
            sys.exit(f"a code that not every terminal knows: {private}{number}{letter}")

    def feed(self, text):
        text, self.rest = self.rest + text, ""
        while text:
            code = CODE.match(text)
            if text[0] == "\x1b" and not code:
                self.rest = text
                return
            if code:
                self.obey(*code.groups())
            elif text[0] == "\r":
                self.x = 0
            elif text[0] == "\n":
                self.down()
            else:
                self.put(text[0])
            text = text[code.end() if code else 1:]

    def shown(self):
        return [line.rstrip() for line in self.scrolled + self.lines if line.strip()]


def set_size(terminal, rows, columns):
    fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))


def dumb(command):
    child, terminal = pty.fork()
    if child == 0:
        mode = termios.tcgetattr(1)
        mode[1] &= ~termios.OPOST  # or the terminal itself would add carriage returns
        termios.tcsetattr(1, termios.TCSANOW, mode)
        os.environ["TERM"] = "dumb"
        os.execvp(command[0], command)
    while True:
        try:
            text = os.read(terminal, 1 << 16)
        except OSError:
            break
        sys.stdout.buffer.write(text)
    sys.stdout.flush()
    sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))


def offered_passphrase(written: str, manner: str) -> str:
    words, numbers = re.findall(r"can guess:\s+((?:[a-z]+\s+){6})(?:or [^:]*:\s+([\d ]+))?",
                                written)[-1]
    return {"": " ".join(words.split()),
            "carelessly": " " + "  ".join(words.upper().split()) + " ",
            "in Persian": numbers.translate(str.maketrans("0123456789", "۰۱۲۳۴۵۶۷۸۹"))}[manner]


def answer(columns: int, answers: list[str], command: list[str]) -> None:
    child, terminal = pty.fork()
    if child == 0:
        set_size(0, 24, columns)
        os.environ["TERM"] = "xterm"
        os.execvp(command[0], command)
    written, asked_too_often = "", False
    while True:
        try:
            written += os.read(terminal, 1 << 16).decode("utf-8", "replace")
        except OSError:
            break
        if not written.endswith(": ") or select.select([terminal], [], [], 0.05)[0]:
            continue
        if not answers:
            asked_too_often = True
            os.close(terminal)
            break
        typed = answers.pop(0)
        if typed.startswith("!"):
            subprocess.run(typed[1:], shell=True, check=True)
            typed = ""
        if typed.startswith("#6"):
            typed = offered_passphrase(written, typed[3:])
        if typed in ("#24", "#23"):
            numbers = re.findall(r"\d+\. [a-z]+ +(\d+)", written)[:24] or ["0"]
            numbers[-1] = numbers[-1] if typed == "#24" else str(int(numbers[-1]) % 2048 + 1)
            typed = " ".join(numbers)
        os.write(terminal, b"\x03" if typed == "^C" else typed.encode() + b"\n")
    print(written.replace("\r", ""))
    code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    sys.exit(99 if asked_too_often else code)


def main():
    if sys.argv[1] == "dumb":
        dumb(sys.argv[2:])
    if sys.argv[1] == "answers":
        end = sys.argv.index("--")
        answer(int(sys.argv[2]), sys.argv[3:end], sys.argv[end + 1:])
    rows, columns, new_rows, new_columns = map(int, sys.argv[1:5])
    ready, begin = os.pipe()
    child, terminal = pty.fork()
    if child == 0:
        os.read(ready, 1)  # until the terminal has its size
        os.environ["TERM"] = "xterm"
        os.execvp(sys.argv[5], sys.argv[5:])
    set_size(terminal, rows, columns)
    os.write(begin, b"x")
    screen, resized = Screen(rows, columns), False
    while True:
        try:
            text = os.read(terminal, 1 << 16)
        except OSError:  # nobody is at its other end any more
            break
        screen.feed(text.decode("utf-8", "replace"))
        # The panel comes in pieces where the machine is busy; between two panels there is a pause.
        if not resized and any("  stored " in line for line in screen.lines) and \
                not select.select([terminal], [], [], 0.05)[0]:
            for line in screen.lines:
                print("first:", line)
            resized = True
            screen.resize(new_rows, new_columns)
            set_size(terminal, new_rows, new_columns)
            os.kill(child, signal.SIGUSR1)
    code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    for line in screen.shown():
        print("left:", line)
    sys.exit(code)


main()
