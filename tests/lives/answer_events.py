# SPDX-License-Identifier: GPL-3.0-or-later
"""The administrator revokes keys and answers questions, at a terminal or through a script."""
import collections
import dataclasses

from life import WITH_WARNINGS, event, require
from questions import (ACCESS, TYPED, alias, count, group, needs_question, open_questions,
                       questions_in, script_answer)
from terminal import Typist, shows
from trust import NO, UNSURE, YES, Decision, Revocation

ROUNDS = 4  # An answer can raise new questions.


def all_asked(life, due, questions):
    missing = due.difference(*(question.records for question in questions))
    life.expect(not missing, "question-missing", f"nobody is asked about {sorted(missing)}")
    for question in questions:
        life.expect(not question.hides_rolls(), "roll-not-shown",
                    f"{len(question.items)} rolls in {[line['text'] for line in question.lines]}")


def all_listed(life, view, report):
    """While no keeper answers, only the keepers are asked about (ASK-4)."""
    model = life.model
    if not view.disks:
        all_asked(life, {("added", one) for one in view.uncontacted
                         & model.unconfirmed_keepers(view)}, questions_in(model, report))
        return
    missing = (count(model.trust.undecided(view.seen).values())
               - collections.Counter(map(group, report.get("undecided_work", []))))
    life.expect(not missing, "work-hidden", f"the undecided work lacks {dict(missing)}")
    all_asked(life, open_questions(model, view), questions_in(model, report))


def type_replies(life, home, command, replies, may_ask=True):
    """The terminal asks the listed questions in their order. Any further one gets Enter."""
    typist = Typist(list(replies.values()) if may_ask else None)
    result = life.run(home, *command, typed=typist)
    life.expect(len(typist.asked) >= len(replies) and all(
        shows(shown, line["text"]) for shown, question in zip(typist.asked, replies)
        for line in question.lines), "terminal-differs", f"{command} asks {typist.asked}")
    for reply in replies.values():
        life.model.counts["typed: " + (reply or "Enter")] += 1
    return result


def revoke_at_terminal(life, home, policy, *command):
    """A terminal prints no JSON. That comes from a trial with the same replies as options."""
    listed, replies, options = {}, {}, []
    if "settle" in command:
        listed = life.run(home, *command, "--dry-run").json
        replies = {question: question.reply(life.model, policy)
                   for question in questions_in(life.model, listed)}
        options = [f"--reply={question.id}={reply}" for question, reply in replies.items()
                   if reply] or ["--reply=none"]
    with life.trial():
        twin = life.run(home, *command, *options, *WITH_WARNINGS)
    result = type_replies(life, home, command, replies, may_ask="questions" in listed)
    warnings = [one["text"] for one in twin.warnings("block-not-spread")]
    life.expect(result.exit == twin.exit and all(shows(result.messages, one) for one in warnings),
                "terminal-differs", f"{command}: {twin}, but {result} {result.messages[-200:]}")
    return dataclasses.replace(result, json=twin.json), replies


def run_revocation(life, home, policy, *command):
    """Returns the result, and the reply to each question. Only taking office has any (ASK-2)."""
    if policy in TYPED:
        return revoke_at_terminal(life, home, policy, *command)
    options = []
    if policy != YES or "settle" in command:
        items = life.run(home, *command, "--dry-run").json.get("work", [])
        options = [f"--answer={item['id']}={script_answer(policy, *group(item))}" for item in items]
    return life.run(home, *command, *options, *WITH_WARNINGS), {}


def shown_answers(life, key, view, policy, result):
    """Only work that was shown has an answer. Whatever else the key wrote is undecided."""
    model, shown = life.model, collections.defaultdict(list)
    policy = YES if policy in TYPED else policy
    for item in result.json.get("work", []):
        shown[group(item)].append(script_answer(policy, *group(item)))
    works = {record: work for record, work in model.trust.work.items() if work.key == key}
    due = count(work for record, work in works.items() if model.trust.in_force(record, view.seen))
    missing = [one for one in due if len(shown[one]) < due[one]]
    life.expect(not missing, "work-not-shown", f"{key} is revoked with no word of {missing}")
    answers = {}
    for record, work in works.items():
        given = shown[work.topic, work.forged]
        if record in view.seen:
            answers[record] = set(given) or {script_answer(policy, work.topic, work.forged)}
        elif len(given) > due[work.topic, work.forged]:
            answers[record] = {UNSURE, *given}
    return answers


def typed_answers(life, view, replies, takes_office):
    """Several revocations can have one name, and the question may cover only some."""
    answers = {}
    for question, reply in replies.items():
        given = question.standing(reply, takes_office)
        for record in question.records:
            is_certain = record in view.seen or question.about != "revocation"
            answers[record] = {given} if is_certain else {given, UNSURE}
            if reply == YES:
                life.model.said_yes.add(record)
    return answers


def record_decisions(life, home, result, answers, closes=""):
    """Rejections and answers about access get a record of their own: a successor is asked again."""
    model, parts = life.model, collections.defaultdict(dict, {True: {}} if closes else {})
    for record, given in answers.items():
        if given != {UNSURE}:
            parts[NO in given or record[0] in ACCESS][record] = given
    for is_asked_again, part in parts.items():
        record = model.numbered("decided", is_asked_again)
        model.write(home, record, result.got_entries, topic="decision", is_item=False)
        model.trust.decisions.append(Decision(record, part, closes))


def record_revocation(life, home, key, view, answers, result, topic="seizure"):
    """Without a topic, the revocation is that of a former administrator, which nobody can undo."""
    model, record = life.model, life.model.numbered("revoked", key)
    model.write(home, record, result.got_entries, topic=topic)
    model.trust.revocations.append(Revocation(record, {
        one: given - {NO} | {UNSURE} if NO in given else given for one, given in answers.items()}))
    record_decisions(life, home, result,
                     {one: given for one, given in answers.items() if NO in given})
    skipped = view.writable - model.homes[home].marked_lost - result.got_entries
    life.expect(not skipped, "revocation-lost", f"{sorted(skipped)} do not get that of {key}")


def unasked_answers(life, home, view, replies):
    """What taking office at a terminal must not keep without a question (ASK-3)."""
    model, answers, due = life.model, {}, set()
    for record, work in model.trust.work.items():
        if work.key != model.administrator:
            continue
        if record[0] == "decided":
            answers[record] = {UNSURE, NO if work.forged or record[1] else YES}
        elif record[0] in ACCESS and needs_question(model, record, view.seen, home.key):
            answers[record] = {UNSURE}
            due |= {record} & view.seen
    all_asked(life, due, replies)
    return answers


def record_takeover(life, name, view, policy, result, replies):
    model, home = life.model, life.model.homes[name]
    former, decisions = model.administrator, {}
    answers = shown_answers(life, former, view, policy, result)
    if policy in TYPED:
        answers |= unasked_answers(life, home, view, replies)
        for record, given in typed_answers(life, view, replies, takes_office=True).items():
            (answers if model.trust.work[record].key == former else decisions)[record] = given
    else:
        model.said_yes |= {record for record, given in answers.items() if YES in given}
    record_revocation(life, name, former, view, answers, result, topic="")
    record_decisions(life, name, result, decisions)
    model.trust.former_administrators.add(former)
    model.trust.administrator = home.key


def unspread(result, key):
    return [one for one in result.warnings("block-not-spread")
            if alias(key) in one["values"]["name"].split(", ")]


def check_spread(life, home, key, result):
    """A warning lasts until enough keepers have the revocation, and its step ends it (ASK-4)."""
    model, view, warnings = life.model, life.model.view(home), unspread(result, key)
    view.writable &= result.got_entries
    details = f"{home} revokes {key} at {sorted(view.writable)}: {warnings}"
    if model.hears_news(home, view):
        life.expect(not warnings, "spread-untrue", details)
    elif all(disk in view.addresses and len(model.standing(("added", disk), view)) == 1
             for disk in model.sets) and view.addresses.keys() - model.homes[home].marked_lost:
        life.expect(warnings, "spread-untrue", details)
    if not warnings:
        return
    with life.trial():
        named, connected = life.keepers_in(warnings[0]["values"]["keepers"]), set(model.plugged)
        model.plug(named)
        life.run(home, "send")
        model.plug(named | connected)
        for disk in sorted(named & model.dead):
            life.run(home, "keeper", "lost", disk)
        left = unspread(life.run(home, "status", *WITH_WARNINGS), key)
        life.expect(not left, "step-fails", f"after `send` to {sorted(named)}: {left}")


def listing(life, home):
    life.administrator(home)
    view = life.model.view(home)
    require(view.disks | view.uncontacted and life.model.authority <= view.seen)
    report = life.run(home, "confirm").json
    all_listed(life, view, report)
    return view, report


def answer_by_id(life, home, items, *options):
    result = life.run(home, "confirm", *(item["id"] for item in items), *options)
    life.expect(result.ok, "answer-refused", f"{home} with {options}: {result}")
    require(result.ok)
    return result


@event
def decide(life, home, policy="truth"):
    """A script answers for the whole list of undecided work."""
    model, trust = life.model, life.model.trust
    require(life.administrator(home) and model.view(home).writable)
    view, report = listing(life, home)
    items, certain = report.get("undecided_work", []), trust.undecided(view.seen)
    is_complete = view.disks == model.disks.keys()
    possible = {record: work for record, work in trust.work.items()
                if UNSURE in trust.standing(record, view.seen)}
    for given, options in ((NO, ["--reject"]), (YES, [])):
        chosen = [item for item in items if script_answer(policy, *group(item)) == given]
        if chosen:
            answers = {record: {given} if record in certain or is_complete and record in view.seen
                       else {given, UNSURE} for record, work in possible.items()
                       if script_answer(policy, work.topic, work.forged) == given}
            record_decisions(life, home, answer_by_id(life, home, chosen, *options), answers)
            model.said_yes |= answers.keys() if given == YES else set()
            model.counts["answers: " + given] += len(chosen)
    return items


def confirm_once(life, home, view, replies):
    """A yes is also written to the disk that it confirms (ASK-4). Enter writes nothing."""
    model = life.model
    answers = typed_answers(life, view, replies, takes_office=False)
    disks = {record[1] for record, given in answers.items()
             if record[0] == "added" and given == {YES}} & (view.disks | view.uncontacted)
    require(view.writable or disks)
    result = type_replies(life, home, ["confirm"], replies)
    life.expect(result.ok, "answer-refused", f"{home}: {result} {result.messages[-200:]}")
    require(result.ok)
    life.expect(disks <= result.got_entries, "yes-not-at-disk", f"{home} confirms {sorted(disks)}")
    record_decisions(life, home, result, answers)
    model.learn(home)


@event
def confirm(life, home, policy="mine"):
    """Answers at a terminal, until no new question comes. Returns whether she typed anything."""
    asked, typed = set(), False
    for _ in range(ROUNDS):
        view, report = listing(life, home)
        replies = {question: question.reply(life.model, policy)
                   for question in questions_in(life.model, report)}
        if {question.id for question in replies} <= asked:
            break
        asked |= {question.id for question in replies}
        confirm_once(life, home, view, replies)
        if not any(replies.values()):
            break
        typed = True
    return typed


def follow_to_confirm(life, result, policy="careful"):
    """A refusal names `confirm`, and the administrator runs it with the same disks."""
    model = life.model
    life.expect("safelight confirm" in str(result) + result.messages, "step-missing", str(result))
    office = [name for name, home in model.homes.items() if home.key == model.administrator]
    require(office)
    life.name_disks(office[0])
    confirm(life, office[0], policy)


@event
def close(life, home, key):
    """Rejects all undecided and future work of a key."""
    require(life.administrator(home) and life.model.view(home).writable)
    view, report = listing(life, home)
    items = [item for item in report.get("undecided_work", []) if item["who"] == alias(key)]
    require(items)
    result = answer_by_id(life, home, items[:1], "--reject-all")
    unnamed = (life.model.trusted_keepers(view) & life.model.disks.keys()
               - life.model.plugged.keys() - set(result.json["silent"]))
    life.expect(not unnamed, "closed-blindly", f"{sorted(unnamed)} are unread, and not named")
    record_decisions(life, home, result, {}, closes=key)
    life.model.counts["keys closed"] += 1
