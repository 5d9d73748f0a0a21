# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the wrap that ends a mixed life.

Something often goes wrong before or after the disks leave. The story says what, and the event
`wrap` then follows the program's advice to a yes.
"""
from wrap_checks import ACCIDENTS

# The short form plays only this wrap. A random one takes much longer.
PERFECT_WRAP = ("setup:1,abc copy:admin,abroad kit:admin,cam only:ab offload:cam,R0 gather:admin "
                "only:ab report:abroad,m1 only:c enter:cam,m1 enter:admin,m1,no_start "
                "enter:admin,m1")

# One story for each rule. In the first, no member but the administrator has written an entry.
FILM = "copy:admin,abroad invite:admin,ed accept:ed kit:admin,cam offload:cam,R1 "
SECOND_SET = "new_set:admin,def,k1 only:def offload:k1,R2 gather:admin "
ONE_SET, TWO_SETS = f"setup:1,abc {FILM}", f"setup:1,abc {FILM}{SECOND_SET}"
CARRIED = ONE_SET + "carry:admin,a wrap:admin,ed "
BOTH_CARRIED = TWO_SETS + "carry:admin,ad only:bc report:ed,m1 "
THREE_REPORTS = BOTH_CARRIED + "scratch:b,R1 only:bcef report:ed,m2 only:ef report:ed,m3 here "
WRAPS = (
    ONE_SET + "invite:admin,mina,bare accept:mina carry:admin,a wrap:admin,mina",
    ONE_SET + "only:bc pull:cam,L1 all finish:L1 gather:admin carry:admin,a wrap:admin,ed",
    CARRIED + "offload:cam,R2 post:admin,ed,p1 enter:admin,p1 plan_courier:admin wrap:admin,ed "
    "enter:admin,p1",
    ONE_SET + "only:bc report:ed,m1 only: enter:admin,m1",
    CARRIED + "only: offload:admin,R2 here wrap:admin,ed",
    CARRIED + "phrase:admin wrap:admin,ed",
    CARRIED + "second_film:admin,a wrap:admin,ed",
    CARRIED + "second_film:neighbour,a wrap:admin,ed",
    CARRIED + "only:b status:admin here enter:admin,newest wrap:admin,ed",
    CARRIED + "lost:admin,b,alive enter:admin,newest wrap:admin,ed",
    CARRIED + "scratch:b,R1 only:bc report:ed,m2 here enter:admin,m2 only:ab enter:admin,m2 here "
    "enter:admin,previous enter:admin,m2 wrap:admin,ed",
    BOTH_CARRIED + "only:ef report:ed,m2 here enter:admin,m2 enter:admin,m1 only:a enter:admin,m2 "
    "here plan_courier:admin",
    ONE_SET + "new_set:admin,def,k1,in_advance only:def offload:k1,R2 gather:admin carry:admin,ad "
    "only:ef report:ed,m1 only:bc report:ed,m2 here enter:admin,m1+m2",
    BOTH_CARRIED + "wait only:ef report:ed,m2 here enter:admin,m1 enter:admin,m2 wrap:admin,ed",
    THREE_REPORTS + "enter:admin,m1 enter:admin,m3 enter:admin,m2 enter:admin,m3 wrap:admin,ed",
    THREE_REPORTS + "enter:admin,m3 enter:admin,m2 enter:admin,m1",
    TWO_SETS + "here wrap:admin,abroad",
    f"setup:1,abc,v {FILM}{SECOND_SET}carry:admin,ad wrap:admin,ed,online only:v report:ed,m1 "
    "here enter:admin,m1 enter:admin,previous wrap:admin,ed",
    f"setup:1,abc,v {FILM}only:bv report:ed,m1 only:a enter:admin,m1 lost:admin,v,alive "
    "enter:admin,m1",
    f"setup:1,abc,v {FILM}carry:admin,a here:v phrase:admin wrap:admin,ed,online",
    f"setup:1,abc,,trustees {FILM}phrase:admin pull:cam,L1 carry:admin,a wrap:admin,ed",
    f"setup:2,abcd {FILM}carry:admin,a wrap:admin,ed offload:admin,R2 wrap:admin,ed",
    f"setup:2,abcd {FILM}carry:admin,a wrap:admin,ed offload:cam,R2 wrap:admin,ed",
)


class Wrap:
    def __init__(self, dice):
        self.dice = dice
        self.receiver = dice.pick(["abroad", "abroad", "reza", "mina"])
        self.dead = "".join(one[5:] for one in dice.story if one.startswith(("dead:", "wipe:")))
        size = len(dice.disks)
        sets = [dice.disks, *(dice.stored[at:at + size] for at in range(0, len(dice.stored), size))]
        self.sets = [dice.some([disk for disk in one if disk not in self.dead], size)
                     for one in sets]
        self.staying = [one[0] for one in self.sets if one]
        self.carried = [disk for one in self.sets for disk in one[1:]]
        self.habits = [habit for habit, share in (("together", 0.25), ("online", 0.4),
                                                  ("backwards", 0.4)) if dice.chance(share)]

    def add(self, events):
        self.dice.add(events, 0)

    def last_cards(self):
        dice = self.dice
        if dice.chance(0.4):
            self.add(f"all kit:admin,{dice.name('k', dice.kits)}")
            dice.shoot(dice.kits[-2])
            dice.shoot(dice.kits[-1])
        if dice.chance(0.35):
            card = dice.name("L")
            dice.connect(dice.some(self.sets[0], dice.need + 1))
            again = ["", f"finish:{card}", f"all finish:{card}", f"start_over:{card}",
                     f"start_over:{card},{dice.name('R')}"]
            self.add(f"pull:{dice.kits[-1]},{card} {dice.pick(again)}")

    def prepare(self):
        dice = self.dice
        for disk in sorted(set(self.dead) & set(dice.disks)):  # Otherwise no disk might stay.
            for new in dice.take_blank(1):
                self.add(f"all lost:admin,{disk} add:admin,{new},{disk}")
        if self.dead:
            self.add("advice:admin")
        if self.receiver == "mina":  # She has no access, and the members who have may be gone.
            self.add("all invite:admin,mina,bare accept:mina"
                     + dice.pick(["", " revoke:admin,reza,mine"]))
        self.last_cards()
        self.add("gather:admin")
        if self.staying and dice.chance(0.3):
            self.add(f"second_film:{dice.pick(['admin', 'neighbour'])},{dice.pick(self.staying)}")

    def late_card(self):
        dice = self.dice
        self.add(f"here offload:{dice.pick([dice.kits[-1], 'admin'])},{dice.name('R')}")

    def spooled_card(self):
        self.add(f"only: offload:admin,{self.dice.name('R')}")

    def late_phrase(self):
        self.add("here phrase:ed")

    def damage_abroad(self):
        """The receiver's next reports find it."""
        dice = self.dice
        roll = dice.pick([one.split(",")[1] for one in dice.story if one.startswith("offload:")])
        self.add(f"scratch_abroad:{roll},{dice.pick([1, 2])}")
        for disks in self.sets:
            dice.connect(disks[1:])
            message = dice.name("m")
            self.add(f"report:{self.receiver},{message} here enter:admin,{message}")

    def disk_returns(self):
        """A reported disk is seen here, and travels again."""
        self.dice.connect([*self.staying, *self.dice.some(self.carried, 1)])
        self.add(self.dice.pick(["status:admin", "enter:admin,newest"]))
        self.add("here enter:admin,newest")

    def weeks_pass(self):
        self.add("wait")

    def reach_yes(self):
        dice = self.dice
        self.add("here")
        if len(self.staying) > 1 and dice.chance(0.3):
            self.add(f"away:{dice.pick(self.staying[1:])}")
        self.add(f"wrap:{','.join(['admin', self.receiver, *self.habits])}")

    def enter_bad_messages(self):
        """These come after a good message, whose codes the sender still knows."""
        dice = self.dice
        self.add("here plan_courier:admin")
        for accident in dice.some(list(ACCIDENTS), 1):
            self.add(f"enter:admin,newest,{accident}")
        self.add(dice.pick([f"enter:{dice.pick(dice.kits)},newest", "enter:admin,previous",
                            "enter:admin,parcels"]))
        for disk in dice.some(self.staying, 1):
            self.add(f"only:{disk} enter:admin,newest")
        if dice.chance(0.25):
            self.add(f"here lost:admin,{''.join(dice.some(self.carried, 1))},alive "
                     "enter:admin,newest")

    def add_to_story(self):
        dice = self.dice
        self.prepare()
        mishaps = [self.late_card, self.late_card, self.spooled_card, self.late_phrase,
                   self.weeks_pass]
        if self.receiver != "abroad" or dice.chance(0.7):  # Otherwise the film goes in parcels.
            self.add(f"carry:admin,{''.join(self.staying)}")
            mishaps += [self.damage_abroad, self.damage_abroad, self.disk_returns]
        if dice.chance(0.5):
            self.reach_yes()
        for mishap in dice.some(mishaps, dice.pick([1, 1, 2])):
            mishap()
        self.reach_yes()
        self.enter_bad_messages()
