# SPDX-License-Identifier: GPL-3.0-or-later
"""The administrator is asked "Did NAME do this?" (ARREST-1 to ARREST-3, ARREST-5).

A *policy* is how they answer: `yes`, `no` or `unsure` to everything; `click` for the suggested
answers; `truth` for No to the thief's work only; or a topic such as `keeper` for No to only that.
"""
import collections
import time

from life import event, require
from trust import NO, UNSURE, YES, Decision, Revocation

TOPICS = {"revocation": "seizure", "locker": "seizure", "consent": "testimony",
          "withdrawal": "testimony", "statement": "testimony", "encrypted": "testimony"}
CLOCK_TOLERANCE = 2 * 86400  # seconds; a testimony claims only a day
DAYS_AT_ONCE, LAST_DAY = 10, 1000  # Honest clocks advance in these steps.


def group(item):
    """A listed item's topic, and whether it is forged. Only thieves have false clocks."""
    ahead = item["claimed"] - time.time()
    return (TOPICS.get(item["kind"], item["kind"]),
            all(abs(ahead - day * 86400) > CLOCK_TOLERANCE
                for day in range(0, LAST_DAY, DAYS_AT_ONCE)))


def answer(policy, topic, forged):
    if policy in (YES, NO, UNSURE):
        return policy
    return NO if policy == topic or policy == "truth" and forged else YES


def answer_item(policy, item):
    return item["suggested"] if policy == "click" else answer(policy, *group(item))


def count(works):
    return collections.Counter((work.topic, work.forged) for work in works if work.is_item)


def all_listed(life, view, items):
    missing = (count(life.model.trust.undecided(view.seen).values())
               - collections.Counter(map(group, items)))
    life.expect(not missing, "work-hidden", f"the undecided work lacks {dict(missing)}")


def run_revocation(life, home, policy, *command):
    options = ["--undo=0"] if "settle" in command else []
    if policy != YES:
        items = life.run(home, *command, "--dry-run").json.get("work", [])
        options = [f"--answer={item['id']}={answer_item(policy, item)}" for item in items]
    return life.run(home, *command, *options)


def record_revocation(life, home, key, view, policy, result):
    """Only work that was shown has an answer. Whatever else the key wrote is undecided."""
    model, shown = life.model, collections.defaultdict(list)
    for item in result.json.get("work", []):
        shown[group(item)].append(answer_item(policy, item))
    works = {record: work for record, work in model.trust.work.items() if work.key == key}
    due = count(work for record, work in works.items() if model.trust.in_force(record, view.seen))
    missing = [one for one in due if len(shown[one]) < due[one]]
    life.expect(not missing, "work-not-shown", f"{key} is revoked with no question about {missing}")
    answers = {}
    for record, work in works.items():
        given = shown[work.topic, work.forged]
        if record in view.seen:
            answers[record] = set(given) or {answer(policy, work.topic, work.forged)}
        elif len(given) > due[work.topic, work.forged]:
            answers[record] = {UNSURE, *given}
    record = model.numbered("revoked", key)
    model.write(home, record, result.got_entries, topic="seizure")
    model.trust.revocations.append(Revocation(record, answers))


def record_decision(life, home, result, **fields):
    record = life.model.numbered("decided")
    life.model.write(home, record, result.got_entries, topic="decision", is_item=False)
    life.model.trust.decisions.append(Decision(record, **fields))


def undecided_items(life, home):
    life.administrator(home)
    view = life.model.view(home)
    require(view.writable and life.model.authority <= view.seen)
    items = life.run(home, "kit", "believe").json.get("undecided_work", [])
    all_listed(life, view, items)
    return view, items


def believe(life, home, items, *options):
    result = life.run(home, "kit", "believe", *(item["id"] for item in items), *options)
    life.expect(result.ok, "answer-refused", f"{home} with {options}: {result}")
    require(result.ok)
    return result


@event
def decide(life, home, policy="truth"):
    """Answers the whole list of undecided work."""
    trust = life.model.trust
    view, items = undecided_items(life, home)
    certain = trust.undecided(view.seen)
    is_complete = view.disks == life.model.disks.keys()
    possible = {record: work for record, work in trust.work.items()
                if UNSURE in trust.standing(record, view.seen)}
    for given, options in ((NO, ["--reject"]), (YES, [])):
        chosen = [item for item in items if answer_item(policy, item) == given]
        if chosen:
            record_decision(life, home, believe(life, home, chosen, *options), answers={
                record: {given} if record in certain or is_complete and record in view.seen
                else {given, UNSURE} for record, work in possible.items()
                if answer(policy, work.topic, work.forged) == given})
            life.model.counts["answers: " + given] += len(chosen)
    return items


@event
def close(life, home, key):
    """Rejects all undecided and future work of a key."""
    view, items = undecided_items(life, home)
    items = [item for item in items if item["who"] == ("maker" if key == "admin" else key)]
    require(items)
    result = believe(life, home, items[:1], "--reject-all")
    unnamed = (life.model.trusted_keepers(view) & life.model.disks.keys()
               - life.model.plugged.keys() - set(result.json["silent"]))
    life.expect(not unnamed, "closed-blindly", f"{sorted(unnamed)} are unread, and not named")
    record_decision(life, home, result, closes=key)
    life.model.counts["keys closed"] += 1
