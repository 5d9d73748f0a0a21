# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the story of a mixed life: sets, servers, arrests, silence and parcels in any order.

People work on set, abroad, at a cupboard, or with everything. The key folder `abroad` is older
than every later set, and seldom reads before the audit. A wrap or a succession ends each
life.
"""
import itertools

from enumeration import FINISH_ABROAD, HANDOVER, NEW_TRUSTEES, succession, unlock
from random_stories import POLICIES, Dice, answer
from wrap_stories import Wrap

# k, the disks of a set, the servers, and whether there are trustees. Each has its own opening.
PLANS = ((1, "abc", "", False), (1, "abc", "", False), (1, "abc", "v", False),
         (1, "abc", "v", True), (1, "abc", "v", True), (1, "abc", "", True),
         (1, "abc", "vw", False), (2, "abcd", "v", False))
EPISODES = ("new_set new_set new_set withdrawal withdrawal wiped_disk raid seizure kit_ends "
            "parcels new_home")
WITH_SERVER, WITH_TRUSTEES = " server_fails", " silence silence new_trustees"


def opening(need, disks, servers, trustees):
    """Two testimonies have consent, and one card is everywhere. Trustees have a release to sign."""
    keys = (f"{unlock('abroad')} {unlock('abroad', 'notes')} {unlock('reza', 'notes')} "
            "signers:admin release:ed look:cy" if trustees else "")
    return (f"setup:{need},{disks},{servers}{',trustees' if trustees else ''} phrase:admin "
            "copy:admin,abroad invite:admin,ed accept:ed invite:admin,reza accept:reza "
            f"kit:admin,cam {keys} testify:cam,t0 consent:reza,t0 testify:cam,t00 "
            "consent:reza,t00 offload:cam,R0").split()


# Stories that have found a fault. The short form plays all of them.
DISKS = "setup:1,abc copy:admin,abroad "
SUCCESSOR_ABROAD = (
    f"setup:1,abc,v,trustees invite:admin,reza accept:reza kit:admin,cam {unlock('admin')} "
    f"{unlock('reza')} only:v {succession('cam', 'settle:reza,enter')} {FINISH_ABROAD}")
REGRESSIONS = (
    DISKS + "offload:admin,R0 only:ab new_set:admin,def,k1 only:de offload:k1,R1 "
    "only:ce restore_all:abroad only:c restore_all:abroad",
    DISKS + "kit:admin,cam only:ab offload:cam,R0 wipe:a table:cam table:admin lost:cam,a only:b "
    "table:cam only:c lost:admin,a add:admin,d,a table:admin",
    DISKS + "testify:admin,t0 consent:admin,t0 copy:admin,lawyer only:ab withdraw:lawyer,t0 "
    "dead:ab all lost:admin,ab new_set:admin,def,k1 export:abroad",
    "setup:1,abc,v,trustees invite:admin,reza accept:reza signers:admin release:reza only:v "
    "look:cy wait look:cy only:ab check_in:reza only:v wait too_early:cy silence:cy "
    f"{NEW_TRUSTEES} {HANDOVER} old_share:cy",
    "setup:1,abc,v kit:admin,cam only:ab offload:cam,R0 steal:cam only:v forge:cam,roll "
    "table:admin",
    DISKS + "kit:admin,cam only:ab new_set:admin,def,k1 only:bc offload:cam,R1 only:de "
    "offload:k1,R2 restore_all:admin",
    SUCCESSOR_ABROAD,
)


class MixedDice(Dice):
    def begin(self):
        self.need, disks, self.servers, trustees = self.pick(PLANS)
        self.story = opening(self.need, disks, self.servers, trustees)
        self.trustees = ("ana", "bo") if trustees else ()
        self.disks, self.stored, self.blank = list(disks), [], iter("efghijklmnopqrstu")
        self.offices, self.testimonies = ["admin"], ["t0"]

    def connect(self, keepers):
        self.story.append("only:" + "".join(sorted(set(keepers))))

    def some(self, disks, count):
        return self.random.sample(disks, min(count, len(disks)))

    def on_set(self, *more):
        online = self.servers if self.chance(0.6) else ""
        self.connect([*self.some(self.disks, self.need + 1), *online, *more])

    def abroad(self):
        self.connect(self.servers) if self.servers else self.cupboard()

    def cupboard(self):
        count = self.pick([self.need, self.need + 1, self.need + 1, self.need + 2])
        self.connect(self.some([*self.disks, *self.stored, *self.servers], count))

    def everywhere(self):
        self.story.append("all")

    def travel(self):
        self.pick([self.on_set, self.on_set, self.abroad, self.cupboard, self.everywhere])()

    def add(self, events, unrest=0.25):
        for one in events.split():
            if self.chance(unrest):
                self.travel()
            self.story.append(one)

    def take_blank(self, count):
        return list(itertools.islice(self.blank, count))

    def shoot(self, writer=None):
        self.on_set()
        writer = writer or self.pick([self.kits[-1], self.kits[-1], self.office()])
        self.story.append(f"offload:{writer},{self.name('R')}")

    def new_set(self):
        """The old kit may back up one more card, before or after the closing."""
        old, old_kit, new = self.disks, self.kits[-1], self.take_blank(len(self.disks))
        if len(new) < len(old):
            return
        self.pick([self.on_set, self.on_set, self.cupboard, self.everywhere])()
        self.add(f"new_set:{self.office()},{''.join(new)},{self.name('k', self.kits)}"
                 + self.pick(["", "", "", ",in_advance"]), 0)
        if self.chance(0.2):
            self.shoot(old_kit)
        self.disks, self.stored = new, self.stored + old
        self.shoot()
        if self.chance(0.4):
            self.on_set(*self.some(old, self.need + 1))
            self.add(f"close_set:{self.office()}", 0)
        if self.chance(0.3):
            self.add(f"only:{''.join(old)} offload:{old_kit},{self.name('R')}", 0)

    def withdrawal(self):
        self.add("withdraw:reza,t0", 1)

    def mourn(self, keepers):
        """Some of the people hear of a loss."""
        for who in (self.office(), self.pick(["abroad", "reza", self.kits[-1]])):
            if self.chance(0.7):
                self.add(f"lost:{who},{keepers}" + self.pick(["", "", f" asked:{who}"]))

    def replace(self, old):
        for new in self.take_blank(1):
            self.add(f"add:{self.office()},{new},{old} table:{self.office()}", 0.5)
            self.disks[self.disks.index(old)] = new

    def wiped_disk(self):
        self.shoot()
        disk = self.pick(self.disks)
        self.add(f"wipe:{disk} back:{disk} table:{self.pick([self.kits[-1], self.person()])}", 0)
        self.mourn(disk)
        if self.chance(0.6):
            self.replace(disk)

    def raid(self):
        """The disks on set are taken, perhaps with the only copies of a withdrawal."""
        taken = "".join(self.some(self.disks, self.need + 1))
        self.connect(taken)
        self.add(self.pick(["withdraw:reza,t0", f"offload:{self.kits[-1]},{self.name('R')}"])
                 + f" dead:{taken} all", 0)
        self.mourn(taken)
        if self.chance(0.5):
            return self.new_set()
        self.replace(taken[0])

    def new_server(self):
        if len(self.servers) < 2:
            self.add(f"add_server:{self.office()},{'vw'[len(self.servers)]}", 1)
            self.servers = "vw"[:len(self.servers) + 1]
            self.add("withdraw:reza,t0" + self.pick(["", " status:abroad"]), 0.5)

    def server_fails(self):
        server = self.pick(self.servers)
        self.add(f"back_up:{server}", 0)
        self.pick([self.withdrawal, self.withdrawal, self.shoot])()
        if self.chance(0.5):
            return self.add(f"roll_back:{server}", 0)
        self.add(f"dead:{server}", 0)
        self.mourn(server)

    def silence(self):
        self.add("wait look:cy check_in:ed wait too_early:cy", 0.6)

    def new_trustees(self):
        if "ana" in self.trustees:
            self.pick([self.abroad if self.servers else self.on_set, self.everywhere])()
            self.add(f"{NEW_TRUSTEES} {HANDOVER}", 0.03)
            self.add("old_share:ana old_share:cy", 0.5)
            self.trustees = ("dara", "eli")

    def parcels(self):
        """The receiver watches a card, which may be on no disk yet, and then works at the disks."""
        sender, receiver, roll = self.kits[-1], self.pick(["admin", "reza"]), self.name("R")
        self.pick([self.on_set, lambda: self.connect("")])()
        self.add(f"offload:{sender},{roll}", 0)
        self.upload(sender, receiver)
        self.add(f"receive:{receiver} watch:{receiver},{roll} telephone:{sender} "
                 f"table:{sender} all status:{receiver}", 0)

    def successor(self):
        """The administrator and a kit are seized, and her successor reaches only the servers."""
        self.add("all", 0)
        for home in ("admin", "reza"):
            self.add(unlock(home, trustees=self.trustees), 0)
        self.shoot(self.kits[-1])
        self.abroad()
        self.add(succession(self.kits[-1], f"settle:reza,{self.pick(POLICIES)}",
                            answer("reza", self.pick(POLICIES)), self.trustees), 0)
        self.add(f"access:reza,{self.servers} kit:reza,{self.name('k', self.kits)}", 0)
        self.offices = ["reza"]
        self.on_set(*self.servers)
        self.add(f"offload:{self.kits[-1]},{self.name('R')} spy:admin", 0)
        self.abroad()
        self.add(f"restore:reza,{self.servers} restore_all:reza export:reza table:reza "
                 "advice:reza distrust:reza", 0)

    def audit(self):
        if self.servers and self.chance(0.4):
            self.add(f"all status:{self.office()}", 0)
        self.abroad()
        self.add(f"export:{self.pick(['abroad', 'reza'])} silence:cy", 0)
        self.add(f"export:abroad restore_all:abroad "
                 f"table:{self.pick([self.pick(self.kits), self.person(), 'abroad'])}", 1)
        self.connect([*self.some(self.disks, self.pick([1, 2, 3])), *self.some(self.stored, 2),
                      *self.servers])
        self.add(f"restore_all:{self.pick(['abroad', self.office()])}", 0)
        self.add(self.pick([f"advice:{self.office()}", "all export:abroad", "restore:abroad",
                            *(f"spy:{thief}" for thief in self.thieves)]), 0)


def story(seed, episodes, has_ending):
    dice = MixedDice(seed)
    if seed % 6 == 0:
        dice.new_server()
    choices = EPISODES + WITH_SERVER * bool(dice.servers) + WITH_TRUSTEES * bool(dice.trustees)
    for _ in range(episodes - dice.chance(0.6)):
        getattr(dice, dice.pick(choices.split()))()
    dice.audit()
    has_server = any(f"dead:{server}" not in dice.story for server in dice.servers)
    if has_ending and has_server and dice.trustees and seed % 3 != 1:
        dice.successor()
    elif has_ending:  # A wrap needs the first administrator.
        Wrap(dice).add_to_story()
    return dice.story
