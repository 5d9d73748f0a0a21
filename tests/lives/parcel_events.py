# SPDX-License-Identifier: GPL-3.0-or-later
"""Events of parcels. All senders upload into one folder, and no receiver has a keeper's disk."""
from checks import comes_back, fetch
from life import event, require
from model import Series
from trust import YES

UPLOADS = "uploads"


def rolls_with(model, numbers):
    return [name for name, roll in model.rolls().items() if roll.number in numbers]


def is_trusted(life, roll, view=None):
    if life.model.standing(("item", roll), view) == {YES}:
        return True
    life.tolerate("untrusted-work")
    return False


def packable(model, name):
    """The safe cards that a sender can read. A kit knows only the shards that it wrote itself."""
    home, disks = model.homes[name], model.view(name).disks
    for roll, item in model.rolls().items():
        sources = model.holders(roll) & disks
        if home.is_kit:
            sources = sources - item.spooled_for - home.unnoticed_rot if item.home == name else ()
        if item.safe and len(sources) >= model.need and roll not in home.given_up:
            yield roll


@event
def pack(life, home, courier=""):
    """Uploads what is new; `pack:cam,courier` all that was not reported as arrived."""
    model = life.model
    life.owner(home)
    due = {roll for roll in packable(model, home) if is_trusted(life, roll, model.view(home))}
    result = life.run(home, "send", "--parcels", UPLOADS, *(["--courier"] if courier else []))
    packed = set(rolls_with(model, [row["number"] for row in result.json.get("rolls", [])
                                    if row["state"] != "only-here"]))
    if result.json.get("series"):
        series, name = model.series.setdefault(home, Series(home)), result.json["series"]
        series.counts[name] = max([series.counts.get(name, 0), *result.json["numbers"]])
        series.rolls |= packed & due - model.homes[home].heard_abroad
        packed |= series.confirmed
        if courier:
            series.not_repeated |= series.confirmed
    life.expect(due <= packed, "card-not-packed", f"{home} omits {sorted(due - packed)}: {result}")
    return due if result.ok else set()


@event
def damage(life, how, index="-1"):
    """One of the uploaded parcels is dropped, cut, altered or renamed: `damage:cut,0`."""
    # The names of the series are random, but this order is not.
    parcels = [(series, path) for series in life.model.series.values() for name in series.counts
               for path in sorted((life.machine.files / UPLOADS).glob(f"{name}-*.bin"))]
    require(parcels and how in ("drop", "cut", "alter", "rename"))
    series, parcel = parcels[int(index) % len(parcels)]
    if how == "rename":
        parcel.rename(parcel.with_suffix(".download"))
        return
    series.damaged, series.knows_all = True, False
    data = parcel.read_bytes()
    half = len(data) // 2
    if how == "drop":
        parcel.unlink()
    else:
        parcel.write_bytes(data[:half] + (b"x" * 16 + data[half + 16:] if how == "alter" else b""))


def receive_uploads(life, home):
    plugged, life.model.plugged = life.model.plugged, {}
    result = life.run(home, "receive", UPLOADS, f"received-{home}")
    life.model.plugged = plugged
    return result


@event
def receive(life, home):
    """A packed card arrives unless a parcel is asked for, and then comes back without any disk."""
    model = life.model
    require(life.member(home) and model.series)
    result = receive_uploads(life, home)
    arrived = rolls_with(model, result.json.get("arrived", []))
    absent = rolls_with(model, [row["number"] for row in result.json.get("rolls", [])
                                if row["state"] == "absent"])
    model.homes[home].received |= set(arrived)
    rows = {row["series"]: row for row in result.json.get("series", [])}
    for series in model.series.values():
        series.again = [rows[name]["again"] for name in series.counts
                        if rows.get(name, {}).get("again")]
        series.arrived = series.rolls & set(arrived)
        series.message = result.json.get("message_all", "")
        series.knows_all = all(rows.get(name, {}).get("count", 0) >= count
                               for name, count in series.counts.items())
        if not series.damaged or not series.again and series.knows_all:
            missing = [roll for roll in series.rolls - series.arrived - model.homes[home].given_up
                       if is_trusted(life, roll)]
            elsewhere = series.not_repeated.intersection(absent) - model.homes[home].received
            if series.damaged and elsewhere:
                life.tolerate("courier")
                missing = [roll for roll in missing if roll not in elsewhere]
            life.expect(not missing, "card-not-received", f"{home} lacks {missing}: {result}")
    if arrived:
        with life.trial():
            for trustee in model.trustees[:2]:
                receive_uploads(life, trustee)
            comes_back(life, home, arrived, (), "arrived-untrue")


@event
def watch(life, home, roll):
    """Restores a received roll. Unlike a check, this leaves its trace in the key folder."""
    require(roll in life.member(home).received)
    require(life.model.has_key(home, life.model.items[roll].locker))
    fetch(life, home, [roll])


def type_numbers(life, home, series):
    for numbers in series.again:
        life.run(home, "send", "--parcels", UPLOADS, "--again", numbers)
    numbers = sorted(life.model.items[roll].number for roll in series.arrived)
    if numbers and life.run(home, "send", "--arrived", *numbers).ok:
        series.confirmed |= series.arrived


def paste_message(life, home, series):
    """It replaces the last parcel message, and the next packing replaces lost parcels (WRAP-3)."""
    result = life.run(home, "send", "--arrived", series.message)
    life.expect(result.ok, "message-refused", f"{home}: {result}")
    life.expect(result.json.get("abroad", {}).get("answer") != "all-abroad", "yes-from-parcels",
                f"{home} hears a yes, although received parcels have no spare copy")
    require(result.ok)
    series.confirmed = set(series.arrived)
    if not series.again:
        return
    by_hand = result.json.get("again_by_hand")
    remade = not by_hand or life.run(home, "send", "--parcels", UPLOADS, "--again", by_hand).ok
    if series.rolls <= pack(life, home) and remade and series.knows_all:
        series.damaged = False  # The next receiver must then get every card.
        life.model.counts["series with their lost parcels replaced"] += 1


@event
def telephone(life, home, numbers=""):
    """A sender enters the latest receiver's message, and replaces the missing parcels.
    `telephone:cam,numbers` types the numbers of the rolls and the parcels instead."""
    life.owner(home)
    require(home in life.model.series)
    series = life.model.series[home]
    if numbers:
        type_numbers(life, home, series)
    elif series.message:
        paste_message(life, home, series)
