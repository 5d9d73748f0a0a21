# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays the user of a guided offload. A folder is unplugged by renaming it."""
import json
import pathlib
import sys
from collections.abc import Callable, Iterable
from typing import TypeVar

Reading = TypeVar("Reading")


def follow_steps(top: pathlib.Path, lines: Iterable[str], answer: Callable[[str], object],
                 meter: Callable[[], Reading], choose_card: Callable[[], object] = lambda: None
                 ) -> list[tuple[Reading, Reading]]:
    """Answers each step in `lines`. The card is `top / "card"`, and the keepers are beside it.
    Returns what `meter` read before and after the copying, and the same for the read-back."""
    asked: dict[str, Reading] = {}
    answered: dict[str, Reading] = {}
    for line in lines:
        if not line.startswith('{"step"'):
            continue
        request = json.loads(line)
        step = request["step"]
        if request["again"]:
            sys.exit(f"a step was asked for again: {line}")
        asked[step] = meter()
        for name in ["card"] if step.endswith("card") else request["keepers"][:1]:
            if step.startswith("pull"):
                (top / name).rename(top / f"{name}.out")
            elif step.startswith("return"):
                (top / f"{name}.out").rename(top / name)
        if step == "return-card":
            choose_card()
        answered[step] = meter()
        answer("no\n" if step == "eject" else "yes\n")
    if "eject" not in asked:
        sys.exit("the guided offload did not reach its last step")
    return [(answered["begin"], asked["pull-card"]), (answered["return-card"], asked["eject"])]
