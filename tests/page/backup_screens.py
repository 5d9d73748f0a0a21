# SPDX-License-Identifier: GPL-3.0-or-later
"""Backs up a card through the app's screens."""
import contextlib

from laptop import until

LAST_BACKUP = "world.runs.filter((one) => one.errand === 'guided-offload').pop()"


# It stays busy, whatever the page assigns.
NO_WATCHING = "Object.defineProperty(stepWatch, 'busy', {get: () => true, set() {}}); 0"
WATCHING = "Object.defineProperty(stepWatch, 'busy', {value: false, writable: true}); 0"


def name_card(page, card, roll, does="yes", clicks_steps=True):
    """On the one screen before a card. The answer may open the dialog for the same card once more.
    A user who clicks at each step must be faster than the page, which goes on by itself."""
    page.has("#at-roll #roll")
    page.run(NO_WATCHING if clicks_steps else WATCHING)
    page.answer_picker(card)
    page.clicks -= 1  # That drop only got the handle.
    if roll:
        page.run("part('roll').select()")
        page.write("#roll", roll)
    page.click(does)


def answer_step(page, name, does="yes"):
    """Clicks once the command asks this, and waits until the reply is taken."""
    page.at(f"step-{name}")
    number = page.run(f"{LAST_BACKUP}.step_number")
    page.click(does)
    until(lambda: page.run(f"{LAST_BACKUP}?.step_number !== {number} || "
                           f"{LAST_BACKUP}.step_answered"), page.text)


@contextlib.contextmanager
def unplugged(folder):
    """To a browser, a renamed folder looks like an unplugged disk."""
    away = folder.rename(folder.with_name(folder.name + "-away"))
    yield
    away.rename(folder)


def unplug_disks(page, disks):
    """After name_card() without clicks: the page sees each go and return, and asks once."""
    for disk in disks:
        page.at("step-pull-disk")
        with unplugged(disk):
            page.at("step-return-disk")
        page.gone("#at-step-return-disk")
    answer_step(page, "claim")
    page.at("step-return-card")


def prove(page, card, disks):
    """From the end of the copy to the green verdict, with plain folders as disks."""
    page.at("step-pull-card")
    with unplugged(card):
        answer_step(page, "pull-card")
        for disk in disks:
            page.at("step-pull-disk")
            with unplugged(disk):
                answer_step(page, "pull-disk")
                page.at("step-return-disk")
        page.at("step-return-card")
    page.list_folder(card)
    page.has(".verdict.green")
    page.gone("#at-making-proxies")


def back_up(page, card, roll, disks, chooses_proxies=False):
    """From the place "Back up" to the green verdict."""
    page.at("card")
    page.list_folder(card)
    if chooses_proxies:
        page.click(".proxy-choice input:not(:checked)")
    name_card(page, card, roll)
    prove(page, card, disks)
