#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The exe at a console: a typed passphrase, questions, Ctrl-C and a double click."""
import fcntl
import os
import re
import select
import termios
import time

from production import copy_key, exits, init_arguments, make_card, must
from wine import Wine, check, finish

PASSPHRASE = "هفت چراغ زیر بستر رودخانه"


class Console:
    """Wine makes a console of the terminal in which it starts."""

    def __init__(self, w, *arguments):
        self.terminal, self.inner = os.openpty()
        termios.tcsetwinsize(self.inner, (40, 200))
        self.bytes = b""
        self.process = w.start(*arguments, stdin=self.inner, stdout=self.inner, stderr=self.inner,
                               start_new_session=True,
                               preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))

    def __str__(self):
        text = re.sub(r"\x1b\[\d*C", " ", self.bytes.decode(errors="replace"))
        return re.sub(r"\x1b\[[?\d;]*[a-zA-Z]", "", text)

    def shows(self, text):
        while text not in str(self) and select.select([self.terminal], [], [], 60)[0]:
            self.bytes += os.read(self.terminal, 4096)
        return text in str(self)

    def answer(self, question, keys):
        assert self.shows(question), str(self)
        while termios.tcgetattr(self.inner)[3] & termios.ICANON and self.process.poll() is None:
            time.sleep(0.05)  # Wine takes over the terminal only at the first read
        os.write(self.terminal, keys.encode())

    def ends(self, code):
        return self.process.wait(120) == code


with Wine() as w:
    make_card(w.drive("K"))
    (w.stick / "pass").write_text(PASSPHRASE + "\n")
    must(w.linux("--home", "safelight-home", "--passphrase-file", "pass",
                 *init_arguments(w, linux=True)))
    copy_key(w, w.linux, "--home", "safelight-home", "--passphrase-file", "pass")

    c = Console(w, "locker", "list")
    c.answer("assphrase", PASSPHRASE + "\r")
    check(c.shows("camera") and c.ends(0), "a Persian passphrase opens a key folder from Linux", c)
    check("چراغ" not in str(c), "  and is not shown", c)
    done = w.run("locker", "list", timeout=120)
    check(done.code != 0 and "--passphrase-file" in done.err, "without a console, nobody is asked",
          done)
    exits(0, "a passphrase command runs in cmd",
          w.run("locker", "list", "--passphrase-command", 'type "S:\\pass"'))

    offload = "offload", "K:", "--to", "camera", "--roll", "A001"  # SAFE-26: guided by default
    c = Console(w, *offload, "L:", "--roll", "B001")
    check(c.shows("one card at a time") and c.ends(2), "a console takes one card at a time", c)
    c = Console(w, *offload)
    c.answer("assphrase", "\x03")
    check(c.shows("do not format") and c.ends(130), "Ctrl-C ends the question for a passphrase", c)
    c = Console(w, *offload, "--passphrase-file", "pass")
    c.answer("whole card", "yes\r")
    c.answer("exactly one drive", "\x03")
    check(c.shows("do not format") and c.ends(130), "an answer is read, and Ctrl-C stops", c)

    c = Console(w, "identify", "S:\\نما")
    check(c.shows("S:\\نما") and c.ends(3), "Persian letters reach the console", c)

    c = Console(w)  # this prefix has no browser, so the window cannot open
    check(c.shows("Press Enter") and "no command" not in str(c) and c.process.poll() is None,
          "a double click tries the window, and its error stays readable", c)
    c.answer("Press Enter", "\r")
    check(not c.ends(0), "  until Enter is pressed", c)
    exits(2, "a script that gives no command opens no window", w.run())
finish()
