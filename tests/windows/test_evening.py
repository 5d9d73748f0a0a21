#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three cards go through the drive K: in one guided offload, and return in another order."""
from production import (answer_steps, copy_key, do_step, exits, init_arguments, make_card, must,
                        same, wait_for_drives)
from wine import Wine, check, finish

# The drive, the card in it, and the answer. The last card gets another letter (SAFE-28).
INSERTIONS = [("K", "A002", "roll A002"), ("K", "A003", "roll A003 at K:\\"), ("K", "A003", "yes"),
              ("K", "A003", "yes"), ("K", "A001", "yes"), ("L", "A002", "yes")]

with Wine() as w:
    must(w.run(*init_arguments(w), "--no-passphrase"))
    copy_key(w, w.run)
    cards = {roll: make_card(w.folder / roll) for roll in ("A001", "A002", "A003")}
    steps, insertions = [], iter(INSERTIONS)

    def answer(step):
        steps.append(step)
        if step["step"] not in ("next-card", "return-card"):
            reply = do_step(w, step)
            more = reply == "yes" and step["more"] and step["roll"] != "A003"
            return "more" if more else reply
        letter, roll, reply = next(insertions)
        w.unplug("K")
        w.drive(letter, cards[roll])
        wait_for_drives()
        return reply

    w.drive("K", cards["A001"])
    done = exits(0, "three cards become safe", answer_steps(w, "A001", answer, "--more-cards"))
    check("A001, A002, A003, if you pulled 3 disks" in done.text, "  with the condition", done)
    check([s["step"] for s in steps].count("pull-disk") == 3, "  each disk is pulled once", steps)
    check([s["problem_message"]["kind"] for s in steps if s["again"]] == ["card-already-read"],
          "  a card that returns twice is recognised", steps)
    for roll, card in cards.items():
        must(w.run("restore", "camera/" + roll, roll))
        same(card, w.stick / roll, f"  {roll} is restored")
finish()
