# SPDX-License-Identifier: GPL-3.0-or-later
"""Whose work counts, according to docs/format/arrest.md. No I/O.

A reader may know more than the model can be sure of, so the *standing* of a record is the set of
answers that may apply to it. A check demands only what holds for each of them.
"""
from dataclasses import dataclass, field

YES, NO, UNSURE = "yes", "no", "unsure"
PROTECTIVE = {"revoked", "seized", "locker", "withdrawn"}  # these bind while undecided (ARREST-4)


@dataclass
class Work:
    key: str
    topic: str  # under which the program lists it
    forged: bool = False
    is_item: bool = True  # False: it may be part of another item of that topic
    number: str = ""  # of a roll


@dataclass
class Revocation:
    record: tuple
    answers: dict  # record: its standing afterwards. All other work of the key is undecided


@dataclass
class Decision:
    record: tuple
    answers: dict = field(default_factory=dict)  # record: its standing, if it was undecided
    closes: str = ""  # a key


@dataclass
class Trust:
    administrator: str = "admin"
    former_administrators: set = field(default_factory=set)
    work: dict = field(default_factory=dict)  # by record
    revocations: list = field(default_factory=list)
    decisions: list = field(default_factory=list)

    def revocations_of(self, key, seen):
        """Those that may be in force for a reader who has seen these records."""
        return [one for one in self.revocations if one.record[1] == key != self.administrator
                and not (key in self.former_administrators and one.record in self.work)
                and YES in self.standing(one.record, seen)]

    def in_force(self, record, seen):
        return record in seen and self.standing(record, seen) == {YES}

    def binds(self, record, seen):
        allowed = {YES, UNSURE} if record[0] in PROTECTIVE else {YES}
        return self.standing(record, seen) <= allowed

    def standing(self, record, seen):
        work = self.work.get(record)
        if not work or work.key == self.administrator:
            return {YES}
        revocations = self.revocations_of(work.key, seen)
        answers = set().union(*(one.answers.get(record, {UNSURE}) for one in revocations))
        if not any(self.in_force(one.record, seen) for one in revocations):
            answers.add(YES)
        invited = ({YES} if work.key in self.former_administrators
                   else self.standing(("named", work.key), seen))
        if invited != {YES}:  # the key may be unknown
            answers = answers if YES in invited or revocations else set()
            answers |= {UNSURE, NO} if work.topic == "text" else {UNSURE}
        for decision in self.decisions if record[0] != "consent" else ():
            given = {NO} if decision.closes == work.key else decision.answers.get(record)
            if given and UNSURE in answers and YES in self.standing(decision.record, seen):
                if self.in_force(decision.record, seen):
                    answers.remove(UNSURE)
                answers |= given
        return answers

    def may_be_doubtful(self, key, seen):
        return key != self.administrator and bool(
            self.revocations_of(key, seen) or self.standing(("named", key), seen) != {YES})

    def is_doubtful(self, key, seen):
        """Whether this reader is sure to take the key as blocked or unconfirmed (ASK-5)."""
        return key != self.administrator and (
            any(one.record in seen and self.binds(one.record, seen)
                for one in self.revocations_of(key, seen))
            or YES not in self.standing(("named", key), seen))

    def undecided(self, seen):
        """The work that this reader must list (ARREST-1)."""
        return {record: work for record, work in self.work.items() if record in seen
                and record[0] != "consent" and self.standing(record, seen) == {UNSURE}}
