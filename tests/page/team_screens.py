# SPDX-License-Identifier: GPL-3.0-or-later
"""Steps through the screens that make a kit (page/ui/people/kit.ts), in the app or the window."""
from __future__ import annotations

import pathlib

from laptop import until
from people_screens import Steps


def make_kit(steps: Steps, place: str, disk: str = "") -> None:
    """Once the name is known. `place` is "file", "laptop", or "stick" with the window's `disk`."""
    steps.click("kit-place", place)
    if disk:
        steps.user.has(f"button[data-does=disk-{disk}]")
        steps.click("kit-stick", f"disk-{disk}")
    steps.new_passphrase("kit-passphrase")
    steps.click("kit-made")


def make_kit_file(steps: Steps) -> pathlib.Path:
    """Returns the downloaded kit."""
    make_kit(steps, "file")
    return until(lambda: [kit for kit in steps.downloads.glob("kit-[0-9]*.kit")
                          if kit.stat().st_size], steps.user.text)[0]
