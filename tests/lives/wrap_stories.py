# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the wrap that ends a mixed life.

The crew's first attempt often has a fault: an unfinished card, a card that missed the disks which
travel, or damage abroad. The crew then mends what it can, and tries again.
"""
from wrap_checks import ACCIDENTS

# The short form plays only this wrap. A random one takes much longer, and may have no yes.
PERFECT_WRAP = ("setup:1,abc copy:admin,abroad kit:admin,cam only:ab offload:cam,R0 gather:admin "
                "only:ab report:abroad,m1 only:c enter:cam,m1 enter:admin,m1,no_start "
                "enter:admin,m1")
ARCHIVE_DISKS = "xyz"


class Wrap:
    def __init__(self, dice):
        self.dice, self.messages, self.unfinished = dice, [], ""
        self.receiver = dice.pick(["abroad", "abroad", "reza"])
        dead = "".join(one[5:] for one in dice.story if one.startswith(("dead:", "wipe:")))
        size = len(dice.disks)
        sets = [dice.disks, *(dice.stored[at:at + size] for at in range(0, len(dice.stored), size))]
        self.sets = [dice.some([disk for disk in one if disk not in dead], size) for one in sets]
        # One disk of each set stays, unless an older set needs it for the spare copy abroad.
        self.staying = self.sets[0][:1] + [one[0] for one in self.sets[1:]
                                           if len(one) > dice.need + 1]
        self.carried = [disk for one in self.sets for disk in one if disk not in self.staying]

    def add(self, events):
        self.dice.add(events, 0)

    def last_cards(self):
        dice = self.dice
        if dice.chance(0.5):
            self.add(f"all kit:admin,{dice.name('k', dice.kits)}")
            dice.shoot(dice.kits[-2])
            dice.shoot(dice.kits[-1])
        if dice.chance(0.4):
            card = self.unfinished = dice.name("L")
            dice.connect(dice.some(self.sets[0], dice.need + 1))
            again = ["", f"finish:{card}", f"start_over:{card}",
                     f"start_over:{card},{dice.name('R')}"]
            self.add(f"pull:{dice.kits[-1]},{card} {dice.pick(again)}")

    def late_card(self):
        """One of the disks that travel is stale."""
        self.dice.connect(self.sets[0][:self.dice.need + 1])
        self.add(f"offload:{self.dice.pick(self.dice.kits[-2:])},{self.dice.name('R')}")

    def damage_abroad(self):
        dice = self.dice
        rolls = [one.split(",")[1] for one in dice.story if one.startswith("offload:")]
        roll = dice.pick(rolls)
        for disk in dice.some(self.carried, dice.pick([1, 2])):
            self.add(f"scratch:{disk},{roll}")

    def report(self, receiver):
        self.add(f"report:{receiver},{self.dice.name('m', self.messages)}")

    def carry_disks(self):
        dice = self.dice
        dice.connect([*self.carried, *(dice.servers if dice.chance(0.4) else "")])
        self.report(self.receiver)

    def send_parcels(self):
        """A courier takes everything. Only new keepers abroad can give a spare copy."""
        dice, count = self.dice, self.dice.need + 1
        # After a message about carried disks, the first courier omits their cards.
        for _ in range(1 + bool(self.messages)):
            self.add("all pack:admin,courier receive:abroad telephone:admin")
        self.add(f"rebuild:abroad,{ARCHIVE_DISKS[:count]},{''.join(dice.disks[:count])}")
        self.report("abroad")

    def enter_message(self):
        dice, message = self.dice, self.messages[-1]
        dice.connect([*self.staying, *(dice.servers if dice.chance(0.3) else "")])
        if dice.chance(0.4):
            self.add(f"enter:{dice.pick(dice.kits)},{message}")
        if dice.chance(0.2) and len(self.staying) > 1:
            dice.connect(self.staying[-1])
            self.add(f"enter:admin,{message}")
            dice.connect(self.staying)
        self.add(f"enter:admin,{message}")

    def enter_bad_message(self):
        """These come after a good message, whose codes the sender still knows."""
        dice, message = self.dice, self.messages[-1]
        for flaw in dice.some([*ACCIDENTS, "from_here", "from_here"], 2):
            dice.connect([*self.staying, *dice.some(self.carried, flaw == "from_here")])
            self.add(f"enter:admin,{message}" + (f",{flaw}" if flaw in ACCIDENTS else ""))
        if dice.chance(0.35):  # The good message would hide damage that a later one reports.
            self.damage_abroad()
            self.carry_disks()
            self.enter_message()
            self.add(f"enter:admin,{message}")
        elif dice.chance(0.3):
            dice.connect(self.staying)
            self.add(f"wait wait enter:admin,{message}")

    def add_to_story(self):
        dice = self.dice
        self.last_cards()
        fault = dice.pick([None, None, self.late_card, self.damage_abroad])
        if fault or self.unfinished:
            self.add("gather:admin")
            if fault:
                fault()
            self.carry_disks()
            self.enter_message()
        if self.unfinished:
            self.add(f"all give_up:admin,{self.unfinished}")
        self.add("gather:admin" if dice.chance(0.9) else "")
        dice.pick([self.carry_disks, self.carry_disks, self.send_parcels])()
        self.enter_message()
        self.enter_bad_message()
