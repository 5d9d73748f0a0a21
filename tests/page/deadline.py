# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting that fails, instead of hanging until the test runner ends the test without a reason."""
import time
from typing import Any, Callable

BROWSER_PATIENCE_S = 900  # Generous, because the tests run under load.


def poll(check: Callable[[], Any], describe: Callable[[], Any], patience_s: float,
         longest_pause_s: float) -> Any:
    """Returns the first true result of `check`. `describe` explains a failure."""
    end, pause = time.monotonic() + patience_s, 0.03
    while not (found := check()):
        assert time.monotonic() < end, f"it did not come: {describe()}"
        time.sleep(pause := min(pause * 1.1, longest_pause_s))
    return found
