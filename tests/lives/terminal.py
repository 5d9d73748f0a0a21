# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command at a pseudo-terminal. A reply is typed only after its prompt has appeared."""
import contextlib
import dataclasses
import os
import select
import subprocess

PROMPT, END_OF_INPUT = b"yes / no: ", b"\x04"


@dataclasses.dataclass
class Typist:
    """Types these replies, and then Enter. With None, any question meets the end of the input."""
    replies: list
    asked: list = dataclasses.field(default_factory=list)  # the text before each prompt

    def reply(self, question):
        self.asked.append(question)
        return dict(enumerate(self.replies or (), 1)).get(len(self.asked), "")


def converse(keyboard, typist, deadline):
    """Returns all that the terminal showed."""
    shown, answered = b"", 0
    if typist.replies is None:
        os.write(keyboard, END_OF_INPUT)
    with contextlib.suppress(OSError):  # Linux reports a closed terminal as an error.
        while select.select([keyboard], [], [], deadline)[0] and (more := os.read(keyboard, 4096)):
            shown += more
            if shown.endswith(PROMPT):
                reply = typist.reply(shown[answered:].decode(errors="replace"))
                os.write(keyboard, reply.encode() + b"\n")
                answered = len(shown)
    return shown.decode(errors="replace")


def run(command, typist, deadline, **options):
    """Returns the exit code, and what the terminal showed."""
    keyboard, terminal = os.openpty()
    with subprocess.Popen(command, stdin=terminal, stdout=terminal, stderr=terminal,
                          start_new_session=True, **options) as process:
        os.close(terminal)
        shown = converse(keyboard, typist, deadline)
        try:
            process.wait(deadline)
        except subprocess.TimeoutExpired:
            process.kill()
    os.close(keyboard)
    return process.returncode, shown


def shows(shown, text):
    """Whether this text appears, however it is wrapped."""
    return "".join(text.split()) in "".join(shown.split())
