# SPDX-License-Identifier: GPL-3.0-or-later
"""The invariants of the answer to "Is the whole film abroad?", in both directions (WRAP-5).

After a yes the crew destroys its disks, so the model does that too, and restores.
"""
import re
import shutil

from checks import entitled
from life import WITH_WARNINGS, content, event, require
from trust import NO, UNSURE, YES

FRESH_DAYS = 7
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


def flaw_of(model, name, message):
    """Why even the unchanged message must not give a yes here and now, if there is a reason."""
    whole = {roll for roll, item in model.rolls().items()
             if item.is_finished and model.standing(("item", roll)) == {YES}}
    if message.day < model.homes[name].latest_message:
        return "old"
    if any(whole & message.holdings.get(disk, set())
           for disk in model.plugged.keys() - model.servers):
        return "from_here"
    return "stale" if model.day - message.day > FRESH_DAYS else ""


def is_perfect(model, name, message):
    """Whether the model is sure of every condition for a yes."""
    home, view = model.homes[name], model.view(name)
    disks = view.writable - model.servers
    return (not home.is_kit and not model.hideouts and model.day - message.day < FRESH_DAYS
            and disks & model.updated and not disks & message.holdings.keys()
            and any(model.disks[disk].shards & message.spared for disk in disks)
            and model.rolls().keys() - home.given_up <= message.spared)


def restore_after_loss(life, name, rolls, keepers):
    """Returns those of the rolls that do not come back from only these keepers."""
    model, machine = life.model, life.machine
    with life.trial():
        for parcels in machine.files.glob("received-*"):  # No message counts them as a copy.
            shutil.rmtree(parcels)
        model.plug(keepers)
        life.name_disks(name)
        entitled(life, name, rolls)
        life.run(name, "restore", "--all", machine.out)
        clips = {path.read_bytes() for path in machine.out.rglob("*.BIN")}
    return [roll for roll in rolls if content(roll) not in clips]


def judge_yes(life, name, message, answer):
    model, view = life.model, life.model.view(name)
    compared = set(answer["compared"])
    life.expect(compared <= model.plugged.keys(), "compared-untrue",
                f"{name} has {sorted(model.plugged)}, and compares {sorted(compared)}")
    numbers = {row["number"] for row in answer["given_up"]}
    excused = {roll for roll, item in model.rolls().items() if item.number in numbers}
    for roll in excused:
        may_be_blocked = NO in model.standing(("item", roll), view)
        life.expect(roll in model.homes[name].given_up or may_be_blocked, "given-up-untrue",
                    f"{name} has never given up {roll}")
    destroyed = compared | model.plugged.keys() - model.servers
    held = set().union(*(model.disks[disk].shards for disk in destroyed & model.disks.keys()))
    unready = {roll for roll in held - excused if not model.items[roll].is_finished
               or model.standing(("item", roll), view) == {UNSURE}}
    life.expect(not unready, "yes-hides-roll", f"{name} hears a yes without {sorted(unready)}")
    due, abroad = sorted(held - excused - unready), message.holdings.keys() - destroyed
    # The receiver needs no locker, and may ask the administrator's key folder abroad.
    restorer = "abroad" if "abroad" in model.homes else message.receiver
    for dead in (sorted(abroad) or [""]) if due else ():
        missing = restore_after_loss(life, restorer, due, abroad - {dead})
        life.expect(not missing, "yes-loses-card", f"{name} destroys {sorted(destroyed)}, {dead} "
                    f"dies, and {restorer} does not get {missing} from {sorted(abroad - {dead})}")


def is_still_true(model, message):
    """No message can know of damage that came after it."""
    return all(keeper in model.disks and rolls <= model.disks[keeper].shards
               for keeper, rolls in message.holdings.items())


@event
def enter(life, name, message_name, accident=""):
    """The crew enters a message, with the disks that it wants to destroy."""
    model, home = life.model, life.owner(name)
    require((home.is_kit or life.member(name)) and message_name in model.messages)
    message = model.messages[message_name]
    text = ACCIDENTS[accident](message.text) if accident else message.text
    flaw = accident or flaw_of(model, name, message)
    require(text != message.text if accident else flaw or is_still_true(model, message))
    result = life.run(name, "send", "--arrived", text, *WITH_WARNINGS)
    answer = result.json.get("abroad", {})
    word = answer.get("answer") or result.json.get("error_message", {}).get("kind")
    model.counts[f"wrap: answer {word}"] += 1
    if result.ok:
        home.heard_abroad.update(*message.holdings.values())
    if result.ok and not accident:
        home.latest_message = max(home.latest_message, message.day)
    details = f"{name} with {sorted(model.plugged)} enters {message_name} {flaw}: {word}"
    if home.is_kit:
        life.expect(word != "all-abroad", "kit-says-yes", details)
    if flaw:
        model.counts[f"wrap: bad message, {flaw}"] += 1
        life.expect(word != "all-abroad", "bad-message-yes", details)
    elif is_perfect(model, name, message):
        life.expect(result.ok and word == "all-abroad", "yes-withheld", f"{details} {answer}")
        warnings = [one for one in message.warnings + result.json.get("warning_messages", [])
                    if one["kind"] not in NEWS]
        life.expect(not warnings, "wrap-warns", f"{details} {warnings}")
    if word == "all-abroad":
        judge_yes(life, name, message, answer)
