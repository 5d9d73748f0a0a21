# SPDX-License-Identifier: GPL-3.0-or-later
"""The obedient user, who has read no manual and does only what verdicts and `status` say.

The user knows where the disks are, but never looks at what they hold.
"""
import contextlib
import dataclasses

import shoot_abroad as abroad
import shoot_checks as checks
from life import content
from shoot_machine import SERVER
from shoot_world import ADMIN, DEAD, ON_SET, SAFE_PLACE, Key, Stuck, World


@dataclasses.dataclass(frozen=True)
class Plan:
    days: int = 30
    days_per_set: int = 12
    need: int = 1
    disks: int = 3  # in each set
    crews: int = 1  # each has a laptop, and fills one card a day
    has_kits: bool = True  # otherwise each crew has a member's key folder
    trustees: tuple = ()
    has_server: bool = False
    sends: bool = False  # each card gets small proxy clips, and parcels go abroad each night
    options: tuple = ()  # of each offload
    new_set: str = "when full"  # or "when warned", "when refused", or "in advance"
    mishap: str = ""
    mishap_days: tuple = (3, 17)


class User:
    def __init__(self, machine, plan):
        self.plan = plan
        self.world = World(machine, plan.need, plan.trustees, 2 if plan.sends else 1)
        self.senders = set()  # the keys that have packed parcels from this set
        self.keys, self.old_kits = [], []
        self.used_today = []  # A kit that was replaced after its card must still send that card.
        self.kits_made = 0
        self.advice = {}  # the latest rotation that each key has shown
        self.verdict = {}  # the latest one
        self.brought = set()  # the disks that came to the set last night
        self.full_disks = set()  # to be stored away tonight
        self.was_warned = False  # that the set in use is nearly full

    def buy_set(self):
        number = max(self.world.sets.values(), default=0) + 1
        return [self.buy_disk(f"{letter}{number}", number) for letter in "abcde"[:self.plan.disks]]

    def buy_disk(self, name, number):
        return self.world.buy_disk(name, number, self.plan.days_per_set * self.plan.crews)

    def new_contact(self, role, name):
        self.world.must(Key(name), role, "new", "--name", name, "--out", f"{name}.card",
                        "--no-passphrase")
        return f"{name}.card"

    def set_up(self):
        world, plan = self.world, self.plan
        options = [f"--keeper={disk}" for disk in self.buy_set()]
        if plan.has_server:
            options.append(f"--keeper={world.machine.new_server()}")
            world.servers.add(SERVER)
        options += [f"--trustee={self.new_contact('trustee', name)}" for name in plan.trustees]
        world.must(ADMIN, "init", "film", "--no-passphrase", "--need", plan.need, "--locker=camera",
                   *options, *(["--quorum=2"] if plan.trustees else []))
        for name in plan.trustees:
            world.must(Key(name), "trustee", "accept", f"{name}.invite", "--yes")
        for home in ["abroad", *([abroad.EDITOR.home] if plan.sends else [])]:
            world.must(ADMIN, "home", "abroad", "--out", world.machine.home(home),
                       "--new-no-passphrase")
        for number in (2, 3) if plan.new_set == "in advance" else ():
            world.must(ADMIN, "keeper", "add", "--new-set", "--in-advance", *self.buy_set())
            world.carry(world.disks_of(number), SAFE_PLACE)
        self.keys = [Key(f"crew{number + 1}") for number in range(plan.crews)]
        for key in () if plan.has_kits else self.keys:
            world.must(ADMIN, "invite", self.new_contact("person", key.home))
            world.must(key, "person", "accept", f"{key.home}.invite", "--yes")
        self.replace_kits()

    def replace_kits(self, first_command=("kit", "camera")):
        for crew, old in enumerate(self.keys if self.plan.has_kits else ()):
            self.old_kits += [old] if old.kit else []
            self.kits_made += 1
            key = self.keys[crew] = Key(old.home, f"kit{self.kits_made}.kit")
            self.world.must(ADMIN, *(("kit", "camera") if crew else first_command),
                            "--out", key.kit, "--new-no-passphrase")

    def add_set(self):
        self.world.expect(self.was_warned, "full-without-warning", "no verdict had warned of it")
        self.was_warned = False
        self.senders = set()  # The editor is rightly warned of new keepers.
        self.full_disks = self.world.at(ON_SET)  # This command says to update and store them.
        command = ("keeper", "add", "--new-set", *self.buy_set())
        if self.plan.has_kits:
            self.replace_kits(command)
        else:
            self.world.must(ADMIN, *command)
        for key in self.keys:
            self.ask(key, "status")

    def replace_dead_disk(self, disk):
        world = self.world
        world.places[disk] = DEAD
        new = f"new-{disk}"
        added = world.must(ADMIN, "keeper", "add", self.buy_disk(new, world.sets[disk]),
                           "--replaces", disk)
        if added.json.get("fill_with"):
            world.carry([new], SAFE_PLACE)
            world.must(ADMIN, "keeper", "fill", new, "--quick", disks=world.at(SAFE_PLACE))
            world.carry([new], ON_SET)
        self.replace_kits()
        self.update_disks(ADMIN)

    def replace_seized_kits(self):
        for key in self.keys:
            self.world.must(ADMIN, "seized", key.kit.removesuffix(".kit"))
        self.keys = [Key(f"{key.home}-new") for key in self.keys]
        self.old_kits = []
        self.replace_kits()
        self.update_disks(ADMIN)

    def read(self, key, result, place=ON_SET):
        checks.check_statements(self.world, key, result.json, self.world.at(place))
        self.advice[key] = result.json.get("rotation", {})
        return self.advice[key]

    def ask(self, key, command, place=ON_SET):
        result = self.world.run(key, command, disks=self.world.at(place))
        may_wait = not key.kit
        self.world.expect(result.ok or result.exit == 6 and may_wait, "step-refused",
                          f"{key}, {command} {place}: {result}")
        return self.read(key, result, place)

    def update_disks(self, key, place=ON_SET):
        advice = self.ask(key, "status", place)
        if advice.get("update"):
            self.ask(key, "send", place)
            advice = self.ask(key, "status", place)
        for disk in advice.get("fill", []) + checks.unchecked_disks(advice):
            self.world.run(ADMIN if key.kit else key, "keeper", "fill", disk, "--quick",
                           disks=self.world.at(place))
            advice = self.ask(key, "status", place)
            # The administrator is not on set every day (SHOOT-2).
            self.world.expect(not key.kit or self.plan.mishap or self.plan.has_server,
                              "kit-cannot-update", f"{key} needs a member to update {disk}")
        self.world.expect(not advice.get("update") and not advice.get("fill"), "advice-endless",
                          f"{key} still says {advice}")

    def offload(self, key, name):
        world, options = self.world, self.plan.options
        if options == ("--without",):
            known = {row["name"] for row in world.run(key, "status").json["keepers"]}
            options = [f"--without={disk}" for disk in sorted(known - world.at(ON_SET))]
        return world.run(key, "offload", name, "--to", "camera", "--roll", name, *options,
                         *(["--shrink"] if self.plan.sends else []))

    def make_room(self, key, refusal):
        promised = self.verdict.get("rotation", {}).get("cards_left", 0)
        self.world.expect(promised <= 1, "room-untrue", f"{promised} more cards were promised")
        advice = self.read(key, refusal)
        if "--new-set" in refusal.json["error"]:
            self.add_set()
        else:
            self.bring(advice.get("bring", ()))

    def back_up_card(self, crew):
        world, name = self.world, f"{'AB'[crew]}{self.world.day:03}"
        (world.machine.files / name).mkdir()
        (world.machine.files / name / f"{name}.BIN").write_bytes(content(name))
        if self.plan.sends:
            abroad.record(world.machine.files / name)
        entries, result = world.entries_on_set(), self.offload(self.keys[crew], name)
        if result.json.get("error_message", {}).get("kind") == "disks-full":
            self.make_room(self.keys[crew], result)
            entries, result = world.entries_on_set(), self.offload(self.keys[crew], name)
        world.insist(result.json.get("safe"), "card-refused",
                     f"{name}: {result} {result.json.get('reasons', '')}")
        key, self.verdict = self.keys[crew], result.json
        self.used_today.append(key)
        checks.check_verdict(world, world.record_roll(name, key, result, entries), self.verdict)
        if self.plan.sends:  # The verdict is older than the proxy clips, so it does not count them.
            advice = self.verdict["rotation"] = self.ask(key, "status")
        else:
            advice = self.read(key, result)
        self.was_warned |= advice.get("few_cards_left", False) and advice["cards_left"] > 0

    def bring(self, disks):
        self.world.insist(set(disks) <= self.world.at(SAFE_PLACE), "advice-impossible",
                          f"bring {disks}, with {self.world.places}")
        self.world.carry(disks, ON_SET)
        self.brought = set(disks)

    def guess_trip(self):
        """A verdict that names no disk says only how many to move, so the user swaps the same."""
        here = sorted(self.world.at(ON_SET), key=lambda disk: (disk not in self.brought, disk))
        return {"take": here[:self.verdict["move_disks"]], "bring": self.world.at(SAFE_PLACE),
                "store": [], "update_there": []}

    def make_evening_trip(self):
        world = self.world
        trips = [self.advice[key] or self.guess_trip() for key in self.keys]
        take, store, bring, update_there = ({disk for trip in trips for disk in trip[step]}
                                            for step in ("take", "store", "bring", "update_there"))
        world.insist(take | store <= world.at(ON_SET), "advice-impossible",
                     f"take {take} and store {store}, with {world.places}")
        if self.full_disks and self.plan.has_kits:
            take |= {disk for key in self.old_kits for disk in self.advice[key]["take"]}
            store |= self.full_disks
            update_there |= take & self.full_disks
        self.full_disks = set()
        for disk in sorted(store - take):
            world.carry([disk], f"with the friend who keeps {disk}")
        world.carry(take, SAFE_PLACE)
        for key in self.old_kits + self.keys if update_there else ():
            self.update_disks(key, SAFE_PLACE)
        self.bring(bring)
        world.due = set(world.rolls)

    def send_abroad(self, is_ordinary):
        """A key's first night may bring news, such as that an earlier kit's rolls are waiting."""
        for key in self.used_today:
            abroad.send_tonight(self.world, key, is_ordinary and key in self.senders)
            self.senders.add(key)
        abroad.raid_everything(self.world)

    def wants_new_set(self):
        advice = self.verdict.get("rotation")
        return advice and not advice["next_set"] and {
            "when warned": advice["few_cards_left"],
            "when full": advice["cards_left"] == 0}.get(self.plan.new_set)

    def live_one_day(self):
        world = self.world
        world.day += 1
        mishap = self.plan.mishap if world.day in self.plan.mishap_days else ""
        if mishap == "the returning disk dies":
            self.replace_dead_disk(min(self.brought))
        elif mishap == "the disk that stayed dies":
            self.replace_dead_disk(min(world.at(ON_SET) - self.brought))
        elif mishap == "the kit is seized":
            self.replace_seized_kits()
        self.used_today = []
        for crew in range(self.plan.crews):
            if self.wants_new_set():
                self.add_set()
            self.back_up_card(crew)
        checks.check_visitor(world)
        # Each kit says that the other kits must update the disks too.
        for key in self.old_kits + self.keys:
            self.update_disks(key)
        checks.raid(world)
        if self.plan.sends:
            self.send_abroad(is_ordinary=not mishap)
        if mishap != "the swap is forgotten":
            self.make_evening_trip()

    def shoot(self):
        """Plays the remaining days. Returns the first fault of each kind."""
        with contextlib.suppress(Stuck):
            if not self.keys:
                self.set_up()
            while self.world.day < self.plan.days:
                self.live_one_day()
            checks.raid(self.world)
            checks.check_disks_at_end(self.world)
        return self.world.faults
