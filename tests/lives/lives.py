#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays whole lives of a production through the command, and judges them with a model. Prints TAP.

A story is one line of events: 'init:1,abc kit:admin,cam only:ab offload:cam,R1 restore:admin'.
Without a choice of stories, this plays the spoilers, 200 lives and 100 mixed lives from SL_SEED
on, and the whole enumeration; with --short, a sample of them.

Disks are apart, rot and die, and people join, are seized and recover their keys. The model shares
no code with the program. It checks that safe cards and arrived parcels come back, that a thief
reads nothing new, that withdrawn testimony is not exported, that the health is true, and that each
step which a refusal or warning names works. Allowed testimony must come out, a quorum must still
unlock and appoint, and --reject-all must end every pause. Once a disk has met the news, a crew with
an old kit gets no safe card that a thief reads, unless it insists, or that the film leaves out. Run
the long form after you change who writes, stores or trusts an entry.

Stolen keys, and the kits and people that they add, write before and after their revocation
(forge), with false clocks, from a copy that never learns the news. The administrator answers at a
pseudo-terminal. Mostly she presses Enter, or types yes exactly for what is hers; neither may give
a thief access. questions.py has her other policies.

A mixed life begins with `setup`, and takes about 20 processor seconds. It adds sets of disks, real
servers, wiped disks, days without a check-in, and people who reach only a server. It needs a user
namespace, and is skipped without one. It ends with an arrest and a successor abroad, or with a
wrap, in which the crew follows the advice of each "no", and must reach a yes. After each yes, the
model destroys the compared disks, recovers the keys from their phrases, and must restore every card
without each keeper abroad in turn. A kit or a bad message must never give a yes, and a wrap without
a fault must give one at once, with no warning.

The enumeration has each act that writes an entry, with each split of the disks, and each later act
that depends on it. A spoiler is a misbehaving command that the model must notice. Give a new kind
of entry a row in enumeration.py, and a new invariant one in spoilers.py or mixed_spoilers.py.

WRITE THE MODEL FROM THE PROMISES AND THE FORMAT RULES, NEVER FROM THE PROGRAM'S BEHAVIOUR. If a
story fails, fix the program. An outcome that cannot be prevented needs an entry in tolerated.py,
that cites a risk. The output ends with one story for each kind of fault, which --shrink
shortens.
"""
import argparse
import collections
import concurrent.futures
import contextlib
import inspect
import itertools
import os
import random
import re
import sys
import tempfile

import random_stories
import answer_events  # noqa: F401 (the modules with this mark define events)
import arrest_checks  # noqa: F401
import away_checks  # noqa: F401
import disk_events  # noqa: F401
import enumeration
import mixed_spoilers
import mixed_stories
import mounted_machine
import parcel_events  # noqa: F401
import parts
import people_events  # noqa: F401
import set_events  # noqa: F401
import silence_events  # noqa: F401
import spoilers
import thief_events  # noqa: F401
import tolerated
import unfinished_events  # noqa: F401
import work_events  # noqa: F401
import wrap_advice  # noqa: F401
import wrap_checks  # noqa: F401
import wrap_events  # noqa: F401
import wrap_stories
from life import EVENTS, Impossible, Life
from machine import Machine

LIVES, MIXED_LIVES = 200, 100
SHORT_LIVES, SHORT_MIXED_LIVES, SHORT_SPLITS = 1, 1, 2
BATCH = 60  # stories that one job plays in a row


def parse(text):
    name, _, arguments = text.partition(":")
    return EVENTS[name], arguments.split(",") if arguments else []


class Player:
    """Keeps a snapshot after each event, and plays only what differs from the previous story."""

    def __init__(self, machine):
        self.life, self.counts = Life(machine), collections.Counter()
        self.played, self.snapshots = [], [self.life.snapshot()]

    def play(self, story):
        """Returns the first fault of each kind, as kind: (the story up to it, details)."""
        life, model = self.life, self.life.model
        shared = len(os.path.commonprefix([[text for text, _ in self.played], story]))
        life.roll_back(self.snapshots[shared])
        del self.played[shared:], self.snapshots[shared + 1:]
        for text in story[shared:]:
            if life.machine.verbose:
                print("#", text)
            model.faults, model.counts = [], collections.Counter(events=1)
            function, arguments = parse(text)
            try:
                function(life, *arguments)
            except Impossible:
                model.counts["events skipped"] += 1
            self.counts += model.counts
            self.played.append((text, model.faults))
            self.snapshots.append(life.snapshot())
        found = {}
        for index, (_, faults) in enumerate(self.played):
            for kind, details in faults:
                found.setdefault(kind, (story[:index + 1], details))
        return found

    def shrink(self, kind, story, details):
        """Drops events until none can go without losing this kind of fault."""
        for size in itertools.chain([4], itertools.repeat(1)):
            length = len(story)
            for end in range(length - 1, 1, -size):
                if end < len(story):
                    shorter = story[:max(1, end - size)] + story[end:]
                    story, details = self.play(shorter).get(kind, (story, details))
            if size == 1 and len(story) == length:
                return story, details


def is_mixed(story):
    return story[0].startswith("setup:")


@contextlib.contextmanager
def new_player(options, mixed):
    kind = mounted_machine.MountedMachine if mixed else Machine
    # A keeper in memory is never safe, and /tmp may be in memory.
    with tempfile.TemporaryDirectory(prefix="lives-", dir=os.getenv("TMPDIR", "/var/tmp")) as top:
        with contextlib.closing(kind(options.program, os.path.realpath(top),
                                     options.verbose)) as machine:
            yield Player(machine)


def play_batch(options, batch):
    with new_player(options, is_mixed(batch[0][0])) as player:
        return [(name, player.play(story)) for story, name in batch], player.counts


def play_all(options, stories):
    """Yields the faults and counts of each batch. Sorting puts equal beginnings together."""
    size, batches = min(BATCH, len(stories) // options.jobs + 1), []
    for _, alike in itertools.groupby(sorted(stories), lambda named: is_mixed(named[0])):
        while batch := list(itertools.islice(alike, size)):
            batches.append(batch)
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        yield from pool.map(play_batch, itertools.repeat(options), batches)


def seed_range(text):
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def typed_story(text):
    for one in text.split() or [""]:
        try:
            function, arguments = parse(one)
            inspect.signature(function).bind(None, *arguments)
        except (KeyError, TypeError):
            raise argparse.ArgumentTypeError(f"'{one}' is not an event: see --help") from None
    return text.split()


def read_options():
    events = "\n".join(f"  {name}:{','.join(list(inspect.signature(function).parameters)[1:])}"
                       .rstrip(":") for name, function in sorted(EVENTS.items()))
    parser = argparse.ArgumentParser(description=__doc__, epilog="events:\n" + events,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("program", type=os.path.abspath)
    add("--story", type=typed_story, action="append", default=[], help="play this story")
    add("--seeds", type=seed_range, default=(), metavar="FIRST[-LAST]", help="play these lives")
    add("--mixed", type=seed_range, default=(), metavar="FIRST[-LAST]", help="play mixed lives")
    add("--wraps", action="store_true", help="play one story for each rule of the wrap")
    add("--episodes", type=int, choices=range(1, 13), default=3, metavar="N",
        help="the length of a life (1 to 12, default 3)")
    add("--splits", nargs="?", const=".", metavar="REGEX", help="play the enumeration, or a part")
    add("--sample", type=int, metavar="N", help="only N stories of it, chosen by SL_SEED")
    add("--spoilers", action="store_true", help="show that each invariant can fail")
    add("--short", action="store_true", help="play the sample that CI plays")
    add("--part", type=parts.parse, default=parts.WHOLE, metavar="N/M", help="play one of M parts")
    add("--shrink", action="store_true", help="shorten one story for each kind of fault")
    add("--jobs", type=int, default=1)
    add("--list", action="store_true", help="print the stories, and play nothing")
    add("-v", "--verbose", action="store_true", help="print each command and its messages")
    options = parser.parse_args()
    options.seed = int(os.getenv("SL_SEED", "1"))
    if options.wraps:
        options.story += [story.split() for story in wrap_stories.WRAPS]
    if not (options.story or options.seeds or options.mixed or options.splits or options.spoilers):
        short = options.short
        options.seeds = range(options.seed, options.seed + (SHORT_LIVES if short else LIVES))
        options.splits, options.sample = ("^init:1", SHORT_SPLITS) if short else (".", None)
        options.mixed = range(options.seed,
                              options.seed + (SHORT_MIXED_LIVES if short else MIXED_LIVES))
        options.spoilers = True
        options.story = [story.split()
                         for story in (*enumeration.REGRESSIONS, *mixed_stories.REGRESSIONS,
                                       wrap_stories.PERFECT_WRAP,
                                       *(() if short else wrap_stories.WRAPS))]
    options.seeds = options.part.of(options.seeds)
    return options


def chosen_stories(options):
    splits = [(story, f"split_{number}") for number, story in enumerate(enumeration.stories(), 1)
              if options.splits and re.search(options.splits, " ".join(story))]
    if options.sample:
        splits = random.Random(options.seed).sample(splits, min(options.sample, len(splits)))
    typed = [(story, f"story_{number}") for number, story in enumerate(options.story, 1)]
    mixed = [(mixed_stories.story(n, options.episodes, not options.short), f"mixed_life_{n}")
             for n in options.mixed]
    return (options.part.of(sorted(splits)) + options.part.of(sorted(mixed))
            + options.part.of(typed)
            + [(random_stories.story(n, options.episodes), f"life_{n}") for n in options.seeds])


def print_faults(options, faults):
    for kind, examples in sorted(faults.items()):
        story, details = min(examples, key=lambda example: len(example[0]))
        if options.shrink:
            with new_player(options, is_mixed(story)) as player:
                story, details = player.shrink(kind, story, details)
        print(f"# {kind}, in {len(examples)} stories: {details}\n#   --story '{' '.join(story)}'")


def main():
    options = read_options()
    stories = chosen_stories(options)
    if options.list:
        print("\n".join(f"{name} {' '.join(story)}" for story, name in stories))
        return 0
    sys.stdout.reconfigure(line_buffering=True)
    print(f"# SL_SEED={options.seed}")
    results, faults, counts = [], collections.defaultdict(list), collections.Counter()

    def report(passed, name):
        results.append(passed)
        print("ok" if passed else "not ok", len(results), "-", name)

    can_mix = mounted_machine.is_available()
    for story, name in [named for named in stories if is_mixed(named[0]) and not can_mix]:
        report(True, f"{name}__keeps_the_promises # SKIP a mixed life needs a user namespace")
        stories.remove((story, name))
    if options.spoilers and options.part.number == 1:
        differences = tolerated.differences()
        report(not differences, "tolerated_outcomes__are_those_of_the_threat_model")
        for one in differences:
            print("# differs:", one)
        for table in (spoilers, *([mixed_spoilers] if can_mix and not options.short else [])):
            with new_player(options, table is mixed_spoilers) as player:
                for kind in sorted(table.SPOILERS, key=lambda one: table.SPOILERS[one][0]):
                    report(spoilers.noticed(player, table, kind), f"model__notices_{kind}")
    for played, batch_counts in play_all(options, stories):
        counts += batch_counts
        for name, found in played:
            report(not found, f"{name}__keeps_the_promises")
            for kind, (story, details) in found.items():
                print(f"# {name}: {kind} at {story[-1]}: {details}")
                faults[kind].append((story, details))
    if options.seeds:
        report(counts["checked: card-lost"] > 0, "lives__have_safe_cards_to_restore")
    if can_mix and wrap_stories.PERFECT_WRAP.split() in [story for story, _ in stories]:
        report(counts["checked: yes-loses-card"] > 0, "lives__have_a_wrap_with_a_yes")
    if can_mix and mixed_stories.SUCCESSOR_ABROAD.split() in [story for story, _ in stories]:
        report(counts["kits of a successor abroad"] > 0, "lives__have_a_successor_abroad")
    for name, count in sorted(counts.items()):
        print(f"# {count:6} {name}")
    print_faults(options, faults)
    print(f"1..{len(results)}")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
