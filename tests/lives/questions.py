# SPDX-License-Identifier: GPL-3.0-or-later
"""What the administrator is asked after an arrest, and what she answers (ASK-1 to ASK-3). No I/O.

A *policy* is how she answers. Those in TYPED are a person at a terminal. Any other is a script:
`yes`, `no` or `unsure` to everything; `truth` for No to the thief's work only; or a topic such as
`keeper` for No to only that.
"""
import collections
import time

from trust import NO, UNSURE, YES

ENTER = ""
TYPED = {  # the replies about what is hers, and about what is not
    "enter": (ENTER, ENTER), "mine": (YES, ENTER), "careful": (YES, NO),
    "gullible": (YES, YES), "harsh": (NO, NO),
}
TOPICS = {"revocation": "seizure", "locker": "seizure", "consent": "testimony",
          "withdrawal": "testimony", "statement": "testimony", "encrypted": "testimony"}
ACCESS = {"added", "moved", "false move", "named", "revoked"}  # asked about on taking office
CLOCK_TOLERANCE = 2 * 86400  # seconds; a testimony claims only a day
DAYS_AT_ONCE, LAST_DAY = 10, 1000  # Honest clocks advance in these steps.


def alias(key):
    return "maker" if key == "admin" else key


def group(item):
    """A listed item's topic, and whether it is forged. Only thieves have false clocks."""
    ahead = item["claimed"] - time.time()
    return (TOPICS.get(item["kind"], item["kind"]),
            all(abs(ahead - day * 86400) > CLOCK_TOLERANCE
                for day in range(0, LAST_DAY, DAYS_AT_ONCE)))


def count(works):
    return collections.Counter((work.topic, work.forged) for work in works if work.is_item)


def script_answer(policy, topic, forged):
    if policy in (YES, NO, UNSURE):
        return policy
    return NO if policy == topic or policy == "truth" and forged else YES


def needs_question(model, record, seen, administrator):
    """No answer could change anything for the administrator's own key, or for a blocked one."""
    if record[0] in ("named", "revoked"):
        others = [one for one in model.trust.revocations_of(record[1], seen)
                  if record[0] == "named" or one.record != record]
        return record[1] != administrator and not others
    work = model.trust.work[record]
    if work.topic == "roll":  # The question about an unconfirmed key comes first.
        return UNSURE not in model.trust.standing(("named", work.key), seen)
    return record[0] in ACCESS


def open_questions(model, view):
    """The records about which `confirm` must ask."""
    return {record for record in model.trust.undecided(view.seen)
            if needs_question(model, record, view.seen, model.administrator)}


class Question:
    """One of the program's questions, and the records of the model that it is about."""

    def __init__(self, model, asked, items):
        self.id, self.about, self.name = asked["id"], asked["about"], asked["name"]
        self.lines = asked["lines"]
        self.items = [item for item in items if item["id"] in asked["work"]]
        self.forged = {group(item)[1] for item in self.items}
        self.numbers = {line["values"]["roll"] for line in self.lines
                        if line["kind"] == "ask-roll"}
        self.records = {record for record, work in model.trust.work.items()
                        if (work.forged in self.forged or record[0] in ("added", "named"))
                        and self.covers(record, work)}
        if self.about != "revocation":  # She judges what the question names, not its items.
            self.forged = {model.trust.work[record].forged for record in self.records}

    def values(self, messages, name):
        return {one.get("values", {}).get(name, "").partition("~")[0] for one in messages}

    def covers(self, record, work):
        if self.about == "keeper":
            moves = self.lines[0]["kind"] == "ask-move"
            return (record[0] in (("moved", "false move") if moves else ("added",))
                    and record[1] in self.values(self.lines, "keeper"))
        if self.about in ("person", "kit"):
            return record == ("named", self.name)
        if self.about == "revocation":
            return record[0] in ("revoked", "seized") and record[1] == self.name
        return work.number in self.numbers

    def hides_rolls(self):
        """A question about rolls gives the number of each, and says how to check them (ASK-7)."""
        first, *rest = [line["kind"] for line in self.lines]
        return self.about not in ("keeper", "person", "kit", "revocation") and not (
            first in ("ask-rolls-crew", "ask-rolls-unknown")
            and rest == ["ask-roll"] * len(self.items) + ["ask-roll-check"]
            and len(self.numbers) == len(self.items))

    def is_hers(self, model):
        """A stolen kit is no longer hers. A key is hers if only a thief has revoked it."""
        if self.about == "revocation":
            return self.name not in model.stolen and all(
                model.trust.work[one.record].forged for one in model.trust.revocations
                if one.record[1] == self.name and one.record in model.trust.work)
        return True not in self.forged and not (self.about == "kit" and self.name in model.stolen)

    def reply(self, model, policy):
        """She does not say no to a group that also has her own rolls."""
        reply = TYPED[policy][not self.is_hers(model)]
        return ENTER if policy == "careful" and len(self.forged) > 1 else reply

    def standing(self, reply, takes_office):
        """Only a yes gives access, so it cancels a revocation (ASK-3)."""
        if self.about == "revocation":
            return {YES: NO, NO: YES, ENTER: YES if takes_office else UNSURE}[reply]
        return reply or UNSURE


def questions_in(model, report):
    items = report.get("work", []) + report.get("undecided_work", [])
    return [Question(model, asked, items) for asked in report.get("questions", [])]
