# SPDX-License-Identifier: GPL-3.0-or-later
"""A terminal in the guest. It runs one command line at a time, and answers its questions."""
import dataclasses
import re

EXIT_STATUS = re.compile(r"@@ (\d+)\n")
# Progress lines are overwritten after a carriage return.
INVISIBLE = re.compile(r"^.*\r|\x1b\[[0-9;?]*[a-zA-Z]|\a", re.M)


def log(text):
    for line in text.splitlines():
        print(f"# {line}", flush=True)


@dataclasses.dataclass
class Result:
    status: int
    text: str

    @property
    def last_line(self):
        return self.text.rstrip().rpartition("\n")[2]


class Console:
    def __init__(self, connection, logged=False):
        self.connection, self.logged = connection, logged
        self.busy = True  # A new console reports an exit status when it is ready.

    def type(self, line):
        if self.logged:
            log(f"> {line}")
        self.busy = True
        self.connection.sendall(f"{line}\n".encode())

    def read_until(self, is_complete):
        received, text = b"", ""
        try:
            while not is_complete(text):
                more = self.connection.recv(65536)
                if not more:
                    raise ConnectionError("the guest has stopped")
                received += more
                text = INVISIBLE.sub("", re.sub(r"\r+\n", "\n", received.decode(errors="replace")))
        finally:
            if self.logged:
                log(EXIT_STATUS.sub(r"(exit status \1)", text))
        return text

    def finish(self, answers=None):
        """Waits for the command's end. `answers` maps the pattern of a question to the answer, or
        to a function that takes the match and returns the answer."""
        def question_in(text):
            unwrapped = re.sub(r"\s+", " ", text)
            for pattern, answer in (answers or {}).items():
                if match := re.search(rf"(?:{pattern}) $", unwrapped):
                    return match, answer
            return None

        whole = ""
        while True:
            text = self.read_until(lambda text: EXIT_STATUS.search(text) or question_in(text))
            if end := EXIT_STATUS.search(text):
                self.busy = False
                return Result(int(end[1]), whole + text[:end.start()])
            whole += text + "\n"
            match, answer = question_in(text)
            self.type(answer(match) if callable(answer) else answer)

    def attempt(self, command, answers=None):
        self.type(command)
        return self.finish(answers)

    def run(self, command, answers=None):
        """The output of a command that must succeed."""
        result = self.attempt(command, answers)
        assert result.status == 0, f"{command}: exit status {result.status}\n{result.text}"
        return result.text
