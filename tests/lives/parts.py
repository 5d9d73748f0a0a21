# SPDX-License-Identifier: GPL-3.0-or-later
"""Divides a long run into parts. ./check runs them side by side, and remembers those that pass."""
import argparse
import re
from typing import NamedTuple


class Part(NamedTuple):
    number: int  # from 1
    count: int

    def of(self, items):
        """Neighbours stay together, because stories with equal beginnings share their work."""
        items = list(items)
        return items[len(items) * (self.number - 1) // self.count:
                     len(items) * self.number // self.count]


WHOLE = Part(1, 1)


def parse(text):
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise argparse.ArgumentTypeError(f"'{text}' is not a part such as 2/8")
    return Part(int(found[1]), int(found[2]))
