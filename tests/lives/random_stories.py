# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the story of a seed: an opening, a few episodes on a theme, an audit, and perhaps parcels.

The story depends on the seed alone. If the program refuses a step, later steps may be skipped.
"""
import itertools
import random
import string

from enumeration import (ADMINISTRATOR_ACTS, ELECTION, HANDOVER, NEW_TRUSTEES, opening,
                         rolls_around, succession, unlock)
from questions import TYPED

PLANS = ((1, "abc"), (1, "abc"), (2, "abc"), (2, "abcd"), (2, "abcde"), (3, "abcde"))
EVERYDAY = "shoot new_kit upkeep new_home newcomer mishap"
KIT_ACTS = "roll testimony namesake,R0"
MEMBER_ACTS = KIT_ACTS + " checkin phrase"
# Most people press Enter, or type yes for what is theirs. Some are wrong, or use a script.
POLICIES = ("enter",) * 4 + ("mine",) * 4 + ("gullible", "harsh", "yes", "truth", "unsure")
THEMES = {  # the first episode is certain
    "years": "replace_disk replace_disk replace_disk mishap move_disk",
    "set": "kit_ends new_kit shoot raid",
    "seizure": "seizure seizure new_home testimony replace_disk",
    "testimony": "testimony testimony seizure",
    "administrator": "election seizure replace_disk",
    "trustees": "new_trustees seizure election",
}


def answer(office, policy):
    return f"{'confirm' if policy in TYPED else 'decide'}:{office},{policy}"


class Dice:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.pick, self.numbers = self.random.choice, itertools.count(1)
        self.administrator, self.offices = "admin", ["admin", "abroad"]
        self.members, self.kits, self.pages, self.thieves = ["ed", "reza"], ["cam"], ["p0"], []
        self.testimonies = []
        self.begin()

    def begin(self):
        self.theme = self.pick([*THEMES, "years", "set", "seizure", "seizure"])
        self.need, disks = self.pick(PLANS)
        voted = self.theme in ("administrator", "trustees")
        self.trustees = ("ana", "bo") if voted or self.chance(0.2) else ()
        self.disks, self.blank = list(disks), iter("fghijklmnopqrs")
        self.story = opening(self.need, disks, self.trustees).split() + ["offload:cam,R0"]

    def chance(self, probability):
        return self.random.random() < probability

    def name(self, prefix, *lists):
        name = f"{prefix}{next(self.numbers)}"
        for names in lists:
            names.append(name)
        return name

    def office(self):
        return self.pick(self.offices)

    def person(self):
        return self.pick(self.offices + self.members)

    def add(self, events, unrest=0.25):
        """Before each event, the connected disks may change."""
        for one in events.split():
            if self.chance(unrest):
                count = self.pick([self.need, self.need + 1, self.need + 1, 1, len(self.disks)])
                some = self.random.sample(self.disks, min(count, len(self.disks)))
                self.story.append("only:" + "".join(sorted(some)))
            self.story.append(one)

    def give_key(self, member, locker="camera"):
        self.add(unlock(member, locker, self.chance(0.5), self.trustees) if self.trustees
                 else f"grant:{self.office()},{member},{locker}", 0.1)

    def forge(self, thief, acts):
        for act in self.random.sample(acts.split(), self.pick([0, 1, 1, 2])):
            self.add(f"forge:{thief},{act}", 0.4)

    def member_acts(self):
        reviews = "".join(f" consent,{name} withdrawal,{name}" * 2 for name in self.testimonies)
        return MEMBER_ACTS + reviews + (" statement request motion" if self.trustees else "")

    def aftermath(self, thief, acts):
        """The thief goes on writing, and the administrator may answer."""
        self.forge(thief, acts)
        office = self.office()
        reply = answer(office, self.pick(POLICIES))
        self.add(self.pick(["", reply, rolls_around(thief, "reza", reply),
                            f"close:{office},{thief} forge:{thief},{self.pick(acts.split())}"]))

    def shoot(self, writer=None):
        writer = writer or self.pick([self.pick(self.kits), self.person()])
        if self.chance(0.7):
            count = min(len(self.disks), self.need + self.pick([1, 1, 2]))
            self.story.append("only:" + "".join(sorted(self.random.sample(self.disks, count))))
        self.story.append(f"offload:{writer},{self.name('R')}")

    def new_kit(self):
        self.add(f"kit:{self.office()},{self.name('k', self.kits)}", 0.6)
        self.shoot(self.kits[-1])

    def upkeep(self):
        who = self.person()
        self.add(self.pick([f"repair:{who}", f"status:{who}", f"status:{who} forget:{who}",
                            f"send:{self.kits[-1]}", f"fill:{who},{self.pick(self.disks)}"]), 0.6)

    def new_home(self):
        how = self.pick([f"copy:{self.office()}", f"recover:{self.administrator}"])
        self.add(f"{how},{self.name('h', self.offices)}")
        self.shoot(self.offices[-1])

    def newcomer(self):
        name = self.name("m", self.members)
        self.add(f"invite:{self.office()},{name} accept:{name}", 0.5)
        self.shoot(name)

    def mishap(self):
        one, other = self.random.sample(self.disks, 2)
        self.add(self.pick([f"rot:{one}", f"rot:{one},all", f"away:{one}",
                            f"all swap:{one},{other} offload:{self.person()},{self.name('R')}"]), 0)
        self.upkeep()

    def replace_disk(self):
        office, old, new = self.office(), self.disks.pop(0), next(self.blank)
        self.add(f"all dead:{old} lost:{office},{old} add:{office},{new}", 0.1)
        self.disks.append(new)
        self.add(f"repair:{office}")

    def move_disk(self):
        disk = self.pick(self.disks)
        self.add(f"back:{disk} move:{self.office()},{disk}")

    def raid(self):
        if len(self.offices) > 1:
            self.add(f"lose:{self.offices.pop(0)}")
        self.random.shuffle(self.disks)
        self.replace_disk()

    def kit_ends(self):
        kit, office = self.pick(self.kits), self.office()
        self.shoot(kit)
        policy = self.pick(POLICIES)
        if self.chance(0.5):
            self.add(self.pick([f"revoke:{office},{kit},{policy}", f"lose:{kit}"]), 0.7)
            return self.shoot(kit)
        self.add(f"steal:{kit}")
        self.forge(kit, KIT_ACTS)
        self.add(f"seized:{office},{kit},{policy}", 0.7)
        self.aftermath(kit, KIT_ACTS)

    def seizure(self):
        victims = [member for member in self.members if member != "reza"]
        if not victims:
            return self.newcomer()
        victim, office = self.pick(victims), self.office()
        if self.trustees or self.thieves:
            self.give_key(victim)
        self.members.remove(victim)
        self.thieves.append(victim)
        if self.trustees and self.chance(0.4):
            self.add(f"state:{victim},{self.name('s')}")
        self.add(f"steal:{victim}")
        self.forge(victim, self.member_acts())
        self.add(f"seized:{office},{victim},{self.pick(POLICIES)}")
        if self.chance(0.5):
            self.add(f"all seized:{self.pick([office, self.office()])},{victim}")
        if self.chance(0.3):
            self.give_key("reza")
            self.add("adopt:reza", 0)
        self.aftermath(victim, self.member_acts())
        old_kit = self.kits[-1]
        self.pick([self.new_kit, self.shoot])()
        if self.chance(0.5):  # One crew has not heard the news.
            self.shoot(old_kit)

    def testimony(self):
        name, reviewer = self.name("t", self.testimonies), self.pick(self.members or self.offices)
        if self.chance(0.3):
            self.add(f"page:{self.person()},{self.name('p', self.pages)}")
        self.add(self.pick([f"testify:{self.pick([self.kits[-1], self.person()])},{name}",
                            f"testify:{self.person()},{name},{self.pick(self.pages)}"]))
        if self.chance(0.8):
            if self.trustees:
                self.give_key(reviewer, "notes")
            self.add(f"consent:{reviewer},{name}")
            if self.chance(0.6):
                self.add(f"withdraw:{reviewer},{name}")
            elif reviewer != "reza" and reviewer in self.members and self.chance(0.6):
                self.members.remove(reviewer)
                self.add(f"annotate:reza,{name} revoke:{self.office()},{reviewer}")

    def lone_successor(self):
        """The successor reaches one keeper, as she would abroad. A thief has a kit."""
        self.add(f"all {unlock('admin', trustees=self.trustees)} only:{self.pick(self.disks)}", 0)
        self.add(succession(self.kits[-1], f"settle:reza,{self.pick(POLICIES)}",
                            answer("reza", self.pick(POLICIES)), self.trustees), 0)
        self.add(f"kit:reza,{self.name('k', self.kits)} phrase:reza", 0)
        self.administrator, self.offices = "reza", ["reza"]
        self.thieves.append("admin")
        self.shoot(self.kits[-1])

    def election(self):
        if self.administrator == "admin" and self.chance(0.4):
            return self.lone_successor()
        if self.administrator == "admin":
            votes = ELECTION.replace("ana", self.trustees[0]).replace("bo", self.trustees[1])
            acts = f"{ADMINISTRATOR_ACTS} roll motion revocation,ed revocation,cam"
            self.add("steal:admin")
            self.forge("admin", acts + " kit,kz invitation,mole" * 2)
            self.add(f"{votes},{self.pick(POLICIES)} seized:reza,admin phrase:reza", 0.15)
            self.administrator, self.offices = "reza", ["reza"]
            self.thieves.append("admin")
            self.add("forge:kz,roll forge:mole,request forge:mole,testimony refuse:cy", 0.1)
            self.aftermath("admin", acts + " revocation,reza")
            self.add(self.pick(["quorum", "resume:reza,ed"]), 0)
        self.new_kit()

    def new_trustees(self):
        if "ana" in self.trustees:
            self.add(f"{NEW_TRUSTEES} {HANDOVER}", 0.08)
            self.trustees = ("dara", "eli")

    def audit(self):
        self.add(f"all recover:{self.administrator},last", 0)
        self.offices.append("last")
        self.pick([self.new_kit, lambda: self.shoot(self.office())])()
        for thief in self.thieves:
            self.add(f"spy:{thief} handover:{self.person()},{thief}")
            if self.trustees:
                self.add(f"beg:{thief},{self.trustees[0]}")
        self.add(f"export:{self.person()} read:{self.person()} hear:reza distrust:reza "
                 "pick:reza,R0")
        self.add(f"restore:{self.pick(self.members)} restore:{self.office()} "
                 f"advice:{self.office()}", 0)

    def parcels(self):
        """Some cards go abroad right after their offload, and the rest before a last raid."""
        receiver, earlier, self.story = self.person(), self.story, []
        for one in earlier:
            self.story.append(one)
            if one.startswith("offload:") and self.chance(0.5):
                self.upload(one.removeprefix("offload:").split(",")[0], receiver)
        self.upload(self.person(), receiver)
        self.add(f"dead:{string.ascii_lowercase} receive:{self.person()}", 0)

    def upload(self, sender, receiver):
        self.story.append(f"pack:{sender}{self.pick(['', '', ',courier'])}")
        if self.chance(0.5):
            how = self.pick(["drop", "cut", "alter", "rename"])
            index = self.random.randrange(12)
            self.add(f"damage:{how},{index} receive:{receiver} "
                     f"telephone:{sender}{'' if index % 3 else ',numbers'}", 0)


def story(seed, episodes):
    dice = Dice(seed)
    theme = THEMES[dice.theme].split()
    chosen = [dice.pick(theme + EVERYDAY.split()) for _ in range(episodes - 1)]
    chosen.insert(dice.pick([0, 1]), theme[0])
    for episode in chosen:
        getattr(dice, episode)()
    if dice.trustees and dice.administrator == "admin" and seed % 2:
        dice.lone_successor()
    dice.audit()
    if seed % 2:
        dice.parcels()
    return dice.story
