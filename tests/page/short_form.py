# SPDX-License-Identifier: GPL-3.0-or-later
"""With SL_SHORT=1 a test runs its short form: the cases that it names for it, in Chromium only,
with one look at each screen. The other cases are not printed."""
from __future__ import annotations

import os
import sys
from typing import Any, Callable, Sequence

SHORT_FORM = os.environ.get("SL_SHORT") == "1"

Cases = Sequence[Callable[..., Any]]


def chosen_cases(cases: Cases, short: Cases = ()) -> Cases:
    """Those that the command line names, or those of this form. Without `short`, both have all."""
    if len(sys.argv) > 1:
        return [case for case in cases if case.__name__ in sys.argv]
    return short if SHORT_FORM and short else cases
