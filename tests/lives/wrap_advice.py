# SPDX-License-Identifier: GPL-3.0-or-later
"""A crew that takes the step which each "Keep your disks" names, and must reach a yes."""
import contextlib
import string

from answer_events import confirm, decide
from disk_events import fill, send
from life import Impossible, event, require
from parcel_events import pack
from people_events import grant_locker
from wrap_checks import enter
from wrap_events import here, post, rebuild, report, work_abroad

STEPS, REPEATS = 12, 2
NEED_NEW_REPORT = {"one-copy", "no-key", "no-recovery-record", "stale", "message-from-here",
                   "message-counts-lost"}


class Crew:
    """Its habits: `together` reads all sets in one report, `online` connects the servers on both
    sides, and `backwards` enters the newest report first."""

    def __init__(self, life, sender, receiver, habits):
        self.life, self.model = life, life.model
        self.sender, self.receiver, self.habits = sender, receiver, habits
        self.servers = self.model.servers if "online" in habits else set()
        self.disks = set(self.model.plugged)  # beside which the sender enters the messages
        self.sought = set()  # the missing cards for which a new report has been tried

    def new_name(self):
        return f"w{len(self.model.used_names)}"

    def enter(self, message):
        self.model.plug(self.disks | self.servers)
        return enter(self.life, self.sender, message)

    def all_sets(self):
        return {item.set for item in self.model.rolls().values()} - {0}

    def abroad(self, sets):
        return {disk for disk in self.model.abroad & self.model.disks.keys()
                if self.model.sets[disk] in sets}

    def report(self, sets):
        """Returns the answer to the last report that the sender enters."""
        names = []
        for group in [sets] if "together" in self.habits else [{one} for one in sorted(sets)]:
            self.model.plug(self.abroad(group) | self.servers)
            name = self.new_name()
            with contextlib.suppress(Impossible):  # These disks have no card.
                require(self.abroad(group))
                report(self.life, self.receiver, name)
                names.append(name)
        answers = [self.enter(name) for name in names[::-1 if "backwards" in self.habits else 1]]
        return answers[-1] if answers else self.send_parcels()

    def send_parcels(self, rolls=()):
        """A card that the sender's disks lack is in the spool of the kit that has copied it."""
        model, name = self.model, self.new_name()
        here(self.life, self.servers)
        for writer in sorted({model.items[roll].home for roll in rolls
                              if len(model.holders(roll) & model.plugged.keys()) < model.need}):
            if writer != self.sender:
                pack(self.life, writer)
        post(self.life, self.sender, self.receiver, name)
        return self.enter(name)

    def fill(self, sets):
        """A set with too few disks abroad gets new ones, from the administrator's copy there."""
        life, model = self.life, self.model
        for number in sorted(sets):
            lacking = model.need + 1 - len(self.abroad({number}))
            if lacking > 0:
                blank = sorted(set(string.ascii_lowercase) - model.used_names - set("vw"))
                old = model.members(number) - model.servers - model.abroad - model.replaced
                rebuild(life, "abroad", blank[:lacking], sorted(old))
            model.plug(self.abroad({number}) | self.servers)
            with work_abroad(model):
                life.name_disks(self.receiver)
                for disk in sorted(self.abroad({number})):
                    fill(life, self.receiver, disk)

    def give_up(self, number):
        result = self.life.run(self.sender, "repair", "--lost", number)
        self.life.expect(result.ok, "step-fails", f"{self.sender} gives up {number}: {result}")
        require(result.ok)
        self.model.homes[self.sender].given_up |= {
            roll for roll, item in self.model.rolls().items() if item.number == number}

    def get_abroad(self, rolls, named_sets):
        model = self.model
        absent = [roll for roll in rolls if roll in self.sought
                  or len(model.holders(roll) & model.abroad) < model.need]
        self.sought.update(rolls)
        sets = named_sets | {model.items[roll].set or max(model.sets.values()) for roll in rolls}
        if absent:
            self.send_parcels(absent)
            self.fill(sets)
        return self.report(sets)

    def cards_missing(self, answer, named_sets):
        life, rolls = self.life, {item.number: roll for roll, item in self.model.rolls().items()}
        reasons = {row["number"]: row["reason"] for row in answer["missing"]}
        for number in (number for number in reasons if reasons[number] == "unfinished"):
            self.give_up(number)
        # Only IDs can separate her rolls from a thief's in one question.
        if "unconfirmed" in reasons.values() and not confirm(life, self.sender, "careful"):
            decide(life, self.sender)
        if "in-spool" in reasons.values():
            here(life, self.servers)
            send(life, self.sender)
        wanted = [rolls[number] for number, reason in reasons.items()
                  if reason in ("not-reported", "in-spool") and number in rolls]
        return self.get_abroad(wanted, named_sets) if wanted else self.enter_again()

    def enter_again(self):
        has_report = any(not message.is_parcels for message in self.model.messages.values())
        return self.enter("newest") if has_report else self.report(self.all_sets())

    def take_step(self, answer):
        """Returns the next answer, or nothing if this one names no step."""
        life, model, word = self.life, self.model, answer["answer"]
        named_sets = {model.sets[keeper] for keeper in answer.get("report_again", ())} - {0}
        sets = named_sets or self.all_sets()
        if word == "cards-missing":
            return self.cards_missing(answer, named_sets)
        if word == "message-counts-lost":
            for keeper in sorted(model.homes[self.sender].marked_lost & model.abroad):
                life.must(self.sender, "keeper", "lost", "--undo", keeper)
            model.homes[self.sender].marked_lost -= model.abroad
        if word == "parcels-only":
            return self.enter_again()
        if word in ("no-disk", "journal-incomplete"):
            self.disks = model.disks.keys() - model.abroad - model.servers
            return self.enter_again()
        if word == "no-key":
            for row in life.lockers(self.sender, "camera"):
                grant_locker(life, self.sender, self.receiver, row)
        if word in ("no-key", "no-recovery-record"):
            self.send_parcels()
        if word in ("one-copy", "no-recovery-record"):
            self.fill(sets)
        return self.report(sets) if word in NEED_NEW_REPORT else None


@event
def wrap(life, sender, receiver, *habits):
    """Begins with the newest report, if there is one, beside the connected disks."""
    model = life.model
    require(life.administrator(sender) and life.member(receiver) and model.is_mixed)
    require(model.plugged.keys() - model.servers and not model.plugged.keys() & model.abroad)
    crew, heard, answer = Crew(life, sender, receiver, habits), [], None
    with contextlib.suppress(Impossible):  # A step that nobody can take leads to no yes.
        answer = crew.enter_again()
        while answer and answer["answer"] != "all-abroad":
            heard.append((answer["answer"], answer.get("missing"), answer.get("report_again")))
            if heard.count(heard[-1]) > REPEATS or len(heard) > STEPS:
                break
            answer = crew.take_step(answer)
    life.expect(answer and answer["answer"] == "all-abroad", "wrap-endless",
                f"{sender} hears {[word for word, _, _ in heard]}, and last {heard[-1:]}")
    model.plug(crew.disks)
