# SPDX-License-Identifier: GPL-3.0-or-later
"""Which of the receiver's messages count for a sender (WRAP-2). No I/O."""
from dataclasses import dataclass, field

FRESH_DAYS = 7
LOOKING_COMMANDS = {"offload", "repair", "send", "status"}  # They notice each connected disk.


@dataclass(eq=False)
class Message:
    """A report or a parcel message, and what was really abroad when it was made."""
    number: int  # A later message has a higher number.
    receiver: str
    text: str
    day: int
    is_parcels: bool = False
    holdings: dict = field(default_factory=dict)  # each keeper that was read: its sound rolls
    sets: set = field(default_factory=set)  # of which a disk was read
    spared: set = field(default_factory=set)  # rolls that must have a code, a spare copy and a key
    phrases: set = field(default_factory=set)  # people whose recovery record it must have
    warnings: list = field(default_factory=list)

    def is_about(self, number):
        """A report that has read no disk replaces the reports of all sets."""
        return not self.is_parcels and (number in self.sets or not self.sets)

    def holders(self, roll):
        return {keeper for keeper, rolls in self.holdings.items() if roll in rolls}

    def counts(self, keepers):
        return any(self.holdings.get(keeper) for keeper in keepers)


@dataclass
class Inbox:
    """The whole messages that one key folder or kit was given."""
    entered: list = field(default_factory=list)
    refused: list = field(default_factory=list)  # for a disk that is here. They may stand, or not
    cancelled: set = field(default_factory=set)  # numbers. These keep their place, for ever
    doubted: set = field(default_factory=set)  # numbers of reports that may be cancelled

    def standing(self, number):
        """The newest report about this set, if there is one."""
        return max((one for one in self.entered if one.is_about(number)),
                   key=lambda one: one.number, default=None)

    def is_disputed(self, number):
        report = self.standing(number)
        return report.number in self.doubted or any(
            one.is_about(number) and one.number > report.number for one in self.refused)

    def rivals(self, message):
        """The newer messages that may have this one refused."""
        return [one for one in self.entered + self.refused if one.number > message.number and (
            message.is_parcels or not message.sets or any(map(one.is_about, message.sets)))]

    def is_old(self, message):
        """Whether newer messages have replaced all that it says."""
        newer = [one for one in self.rivals(message) if one in self.entered]
        return bool(newer) and all(any(one.is_about(number) for one in newer)
                                   for number in message.sets)

    def see(self, disks, is_sure):
        """These disks are connected here, so they are not abroad."""
        for report in self.entered + self.refused:
            if report.holdings.keys() & disks:
                self.doubted.add(report.number)
            if is_sure and report.counts(disks):
                self.cancelled.add(report.number)
