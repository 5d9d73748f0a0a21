# SPDX-License-Identifier: GPL-3.0-or-later
"""The invariants of the answer to "Is the whole film abroad?", in both directions (WRAP-5).

After a yes the crew destroys its disks and keys, so the model does that too, and restores.
"""
import re
import shutil

from checks import entitled
from life import WITH_WARNINGS, content, event, require
from model import Home
from people_events import first_addresses, run_recovery
from trust import NO, UNSURE, YES
from wrap_reports import FRESH_DAYS

NEWS = {"keeper-added"}  # The first command that reads such an entry shows it, in a wrap too.
CODE, CLOSING = r"\d{5}-\d{5}", r"(?<=\[AB:)[a-z]+"


def next_character(match):
    text, middle = match[0], len(match[0]) // 3
    other = {"0": "1", "a": "b"}.get(text[middle], "0" if text[middle].isdigit() else "a")
    return text[:middle] + other + text[middle + 1:]


ACCIDENTS = {
    "no_start": lambda text: text.partition("\n")[2] if re.match(CODE, text) else text,
    "no_end": lambda text: text[:text.rindex("[AB:") + 12],
    "other_digit": lambda text: re.sub(CODE, next_character, text, count=1),
    "other_letter": lambda text: re.sub(CLOSING, next_character, text),
}


def is_void(model, home, report):
    return (report.number in home.inbox.cancelled or report.counts(home.marked_lost)
            or model.day - report.day > FRESH_DAYS)


def is_sound(model, home, number):
    """Whether this set is sure to have a report that counts."""
    report = home.inbox.standing(number)
    return (report and not home.inbox.is_disputed(number) and model.day - report.day < FRESH_DAYS
            and not report.holdings.keys() & home.marked_lost)


def is_still_true(model, report):
    """No message can know of damage that came after it."""
    return all(keeper in model.disks and rolls <= model.disks[keeper].shards
               for keeper, rolls in report.holdings.items())


def is_from_here(model, message):
    whole = {roll for roll, item in model.rolls().items()
             if item.is_finished and model.standing(("item", roll)) == {YES}}
    return any(whole & message.holdings.get(disk, set())
               for disk in model.plugged.keys() - model.servers)


def flaw_of(model, home, message):
    """Why even the unchanged message must not give a yes here and now, if there is a reason."""
    if home.inbox.is_old(message):
        return "old"
    if is_from_here(model, message):
        return "from_here"
    return "parcels" if message.is_parcels else ""


def may_be_refused(model, home, message):
    return (home.inbox.rivals(message) or message.number in home.inbox.doubted
            or message.holdings.keys() & (model.plugged.keys() - model.servers | home.marked_lost))


def is_perfect(model, name):
    """Whether the model is sure of every condition for a yes."""
    home, view = model.homes[name], model.view(name)
    sets = {roll: item.set for roll, item in model.rolls().items() if roll not in home.given_up}
    has_reports = all(is_sound(model, home, number) for number in sets.values())
    if home.is_kit or model.hideouts or not has_reports:
        return False
    reports = {roll: home.inbox.standing(number) for roll, number in sets.items()}
    disks = view.writable - model.servers
    return (disks & model.updated and any(model.disks[disk].shards & sets.keys() for disk in disks)
            and all(roll in report.spared for roll, report in reports.items())
            and all(person in one.phrases for person in model.phrases for one in reports.values()))


def missing_from_restore(life, name, rolls, keepers):
    life.model.plug(keepers)
    life.name_disks(name)
    life.run(name, "restore", "--all", life.machine.out)
    clips = {path.read_bytes() for path in life.machine.out.rglob("*.BIN")}
    return [roll for roll in rolls if content(roll) not in clips]


def is_member(model, key):
    return key not in model.stolen and not model.trust.may_be_doubtful(key, ())


def check_key_abroad(life, reports, keepers):
    """The receiver's key opens each card, or that of a member who has written an entry.

    An invitation alone may never have been accepted, and the administrator is on set.
    """
    model = life.model
    closed = [roll for roll, report in reports.items() if not model.trustees
              and not model.has_key(report.receiver, model.items[roll].locker)]
    members = {key for key in model.authors & model.invitations.keys() & model.homes.keys()
               if is_member(model, key)}
    for name in sorted(members | {report.receiver for report in reports.values()}):
        with life.trial():
            closed = closed and missing_from_restore(life, name, closed, keepers)
    life.expect(not closed, "yes-without-key", f"no key abroad opens {closed}")


def recover_abroad(life, people, keepers):
    """Each of these people tries the phrase at each disk. Returns their new key folders."""
    model, homes = life.model, {}
    model.plug(keepers)
    for person in people:
        name = f"{person}-abroad"
        found = next((disk for disk in sorted(keepers - model.servers)
                      if run_recovery(life, person, name, disk).ok), None)
        life.expect(found, "yes-loses-phrase", f"{person} is not recovered at {sorted(keepers)}")
        if found:
            homes[person] = name
            model.homes[name] = Home(person, first_addresses(life) | {found: model.plugged[found]})
    return homes


def reported_keepers(model, home):
    reports = filter(None, map(home.inbox.standing, model.sets.values()))
    return set().union(*(one.holdings for one in reports if not is_void(model, home, one)))


def rehearse_loss(life, name, reports, people, destroyed):
    """Only the reported keepers remain, and then any one of them dies.

    A recovery record may be on the disks of any set, and a card only on those of its own.
    """
    model, rolls = life.model, sorted(reports)
    keepers = set().union(*(report.holdings for report in reports.values())) - destroyed
    of_all_sets = keepers | reported_keepers(model, model.homes[name]) - destroyed
    loss = (frozenset((roll, report.number) for roll, report in reports.items()),
            frozenset(people), frozenset(keepers))
    if loss in model.rehearsed:
        return
    model.rehearsed.add(loss)
    check_key_abroad(life, reports, keepers)
    with life.trial():
        for parcels in life.machine.files.glob("received-*"):  # No report counts them as a copy.
            shutil.rmtree(parcels)
        # The receiver needs no locker, and may ask the administrator's key folder abroad.
        restorer = recover_abroad(life, people, of_all_sets).get(model.administrator) or (
            "abroad" if "abroad" in model.homes else reports[rolls[0]].receiver)
        if model.trustees:
            life.name_disks(restorer)
            entitled(life, restorer, rolls)
        for dead in sorted(keepers) or [""]:
            with life.trial():
                missing = missing_from_restore(life, restorer, rolls, keepers - {dead})
            life.expect(not missing, "yes-loses-card", f"{sorted(destroyed)} are destroyed, {dead} "
                        f"dies, and {restorer} does not get {missing} from the others abroad")


def excused_rolls(life, name, answer):
    model, view = life.model, life.model.view(name)
    numbers = {row["number"] for row in answer["given_up"]}
    excused = {roll for roll, item in model.rolls().items() if item.number in numbers}
    for roll in excused:
        may_be_blocked = NO in model.standing(("item", roll), view)
        life.expect(roll in model.homes[name].given_up or may_be_blocked, "given-up-untrue",
                    f"{name} has never given up {roll}")
    return excused


def check_other_films(life, name, answer):
    """The crew destroys each compared disk, unless the answer says that it has another film."""
    due = {disk: "short" if owner == name else None
           for disk, owner in life.model.other_films.items() if disk in answer["compared"]}
    named = {row["keeper"]: row.get("film") for row in answer.get("other_films", [])}
    life.expect(named == due, "other-film-untrue", f"{name} hears of {named}, and has {due}")


def reports_for(life, name, rolls):
    """The standing report of each card's set, which must have found a spare copy by itself."""
    model, home, reports = life.model, life.model.homes[name], {}
    for roll in sorted(rolls):
        report = home.inbox.standing(model.items[roll].set)
        life.expect(report and not is_void(model, home, report)
                    and len(report.holders(roll)) > model.need, "yes-without-report",
                    f"{name} hears a yes, and no report that counts has a spare copy of {roll}")
        if report and is_still_true(model, report):
            reports[roll] = report
    return reports


def judge_yes(life, name, answer):
    model, view = life.model, life.model.view(name)
    compared = set(answer["compared"])
    life.expect(compared <= model.plugged.keys(), "compared-untrue",
                f"{name} has {sorted(model.plugged)}, and compares {sorted(compared)}")
    check_other_films(life, name, answer)
    destroyed = compared | model.plugged.keys() - model.servers
    held = set().union(*(model.disks[disk].shards for disk in destroyed & model.disks.keys()))
    spooled = {roll for roll, item in model.rolls().items()
               if item.home == name and item.ever_at <= model.abroad and not item.first_at
               and item.is_finished}
    due = (held | spooled) - excused_rolls(life, name, answer)
    unready = {roll for roll in due if not model.items[roll].is_finished
               or model.standing(("item", roll), view) == {UNSURE}}
    life.expect(not unready, "yes-hides-roll", f"{name} hears a yes without {sorted(unready)}")
    people = [person for person in sorted(model.phrases) if is_member(model, person)
              and (person == name or model.stored_at(("phrase", person)) & destroyed)]
    if reports := reports_for(life, name, due - unready):
        rehearse_loss(life, name, reports, people, destroyed)


def record_message(model, home, message, flaw, result):
    inbox = home.inbox
    if flaw == "from_here":
        inbox.refused.append(message)
        inbox.see(model.plugged.keys() - model.servers, True)
    elif flaw != "old":
        inbox.entered.append(message)  # A refusal must not hide what it says of a set.
        inbox.see(model.plugged.keys() & message.holdings.keys() - model.servers, False)
        if not result.ok:
            inbox.doubted.add(message.number)


def find_message(model, name):
    """`newest` and `previous` are the last two reports, and `parcels` the last parcel message."""
    reports = [one for one in model.messages.values() if not one.is_parcels]
    found = {"newest": reports[-1:], "previous": reports[-2:-1],
             "parcels": [one for one in model.messages.values() if one.is_parcels][-1:]}
    require(found.get(name) or name in model.messages)
    return found[name][0] if name in found else model.messages[name]


@event
def enter(life, name, message_name, accident=""):
    """The crew enters a message, with the disks that it wants to destroy. Returns the answer.

    `enter:admin,m1+m2` pastes a chat with two good reports.
    """
    model, home = life.model, life.owner(name)
    require(home.is_kit or life.member(name))
    *earlier, message = (find_message(model, one) for one in message_name.split("+"))
    text = ACCIDENTS[accident](message.text) if accident else message.text
    require(not accident or text != message.text)
    text = "\n".join([*(one.text for one in earlier), text])
    home.inbox.entered += earlier
    flaw = accident or flaw_of(model, home, message)
    is_doubtful = may_be_refused(model, home, message)
    result = life.run(name, "send", "--arrived", text, *WITH_WARNINGS)
    answer = result.json.get("abroad") or {
        "answer": result.json.get("error_message", {}).get("kind")}
    word = answer["answer"]
    model.counts[f"wrap: answer {word}"] += 1
    details = f"{name} with {sorted(model.plugged)} enters {message_name} {flaw}: {word}"
    if result.ok:
        home.heard_abroad.update(*message.holdings.values())
    if not accident:
        record_message(model, home, message, flaw, result)
        life.expect(result.ok or is_doubtful, "message-refused", f"{details} {result}")
    if home.is_kit:
        life.expect(word != "all-abroad", "kit-says-yes", details)
    if flaw:
        model.counts[f"wrap: bad message, {flaw}"] += 1
        life.expect(word != "all-abroad", "bad-message-yes", details)
    elif not is_doubtful and is_perfect(model, name):
        life.expect(word == "all-abroad", "yes-withheld", f"{details} {answer}")
        warnings = [one for one in message.warnings + result.json.get("warning_messages", [])
                    if one["kind"] not in NEWS]
        life.expect(not warnings, "wrap-warns", f"{details} {warnings}")
    if word == "all-abroad":
        judge_yes(life, name, answer)
    return answer


@event
def plan_courier(life, name):
    """A courier does not carry a card again that its set's report has."""
    model, home = life.model, life.member(name)
    with life.trial():
        rows = life.run(name, "send", "--parcels", life.machine.out, "--courier",
                        "--dry-run").json.get("rolls", [])
    packed = {row["number"] for row in rows if row["state"] != "arrived"}
    again = [roll for roll, item in model.rolls().items() if item.number in packed
             and is_sound(model, home, item.set) and roll in home.inbox.standing(item.set).spared]
    life.expect(not again, "abroad-packed-again", f"{name} packs {again}")
