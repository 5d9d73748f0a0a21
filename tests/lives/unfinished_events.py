# SPDX-License-Identifier: GPL-3.0-or-later
"""Events of a card that is pulled out during its offload, in a mixed life.

The card L1 leaves the unfinished roll `L1-half`. Only a wrap expects such a roll, so these events
come after a life's other checks.
"""
from life import event, require
from model import Item
from stored_rolls import find_name_keys
from work_events import new_card, run_offload, store_card

FAILING_READ = 25  # Samples take the first 17 reads, and a few packs the next.


def half_of(card):
    return f"{card}-half"


@event
def pull(life, home, card):
    """The name must begin with L. A member's offload reads more, and fails before it stores."""
    model, machine, key = life.model, life.machine, life.owner(home).key
    require(model.is_mixed and card.startswith("L"))
    life.new_name(card)
    clip = machine.files / new_card(life, card) / f"{card}.BIN"
    with machine.false_clock(model.day), machine.pulled_card(clip, FAILING_READ):
        result = run_offload(life, home, card, card)
    life.expect(not result.json.get("safe"), "safe-too-early", card)
    known = {roll.number for roll in model.rolls().values()}
    entries = set().union(*result.new_entries.values())
    for name_key, number in find_name_keys(machine.home("admin"), entries).items():
        if number not in known:
            model.items[half_of(card)] = Item(
                True, home, key, life.target(home, "camera"), number, False, set(), set(),
                name_key=name_key, is_finished=False)
            model.write(home, ("item", half_of(card)), (), topic="roll")
            model.counts["unfinished cards"] += 1
    life.find_rolls(model.plugged)


def writer_of(life, card):
    require(half_of(card) in life.model.items and card not in life.model.items)
    home = life.model.items[half_of(card)].home
    life.owner(home)
    return home


@event
def finish(life, card):
    """The same offload runs again, and continues the roll."""
    model, half = life.model, half_of(card)
    store_card(life, writer_of(life, card), card, card)
    if card in model.items and model.items[card].number == model.items[half].number:
        model.items[card].name_key = model.items.pop(half).name_key
        del model.trust.work["item", half]
        for disk in model.disks.values():
            disk.records.discard(("item", half))
        life.find_rolls(model.disks)


@event
def start_over(life, card, other_card=""):
    """The writer discards its unfinished offload. That card, or another, then gets its name."""
    home = writer_of(life, card)
    require(life.run(home, "offload", "--forget", card).ok)
    if other_card:
        life.new_name(other_card)
        life.model.roll_names[new_card(life, other_card)] = card
    store_card(life, home, other_card or card, card)


@event
def give_up(life, name, card):
    home, half = life.member(name), half_of(card)
    require(half in life.model.items)
    if life.run(name, "repair", "--lost", life.model.items[half].number).ok:
        home.given_up.add(half)
        life.model.counts["unfinished cards given up"] += 1
