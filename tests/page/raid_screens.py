# SPDX-License-Identifier: GPL-3.0-or-later
"""Steps through the screens of page/ui/raid/, in the app or the window."""


def at_step(page, name):
    page.has(f"#raid-steps [data-step={name}][aria-current]")


def report_taken(page, *names):
    for name in names:
        page.click(f"[data-taken={name}]")
    page.answer("what-was-taken")


def fates(page):
    """The names of the rolls in each group of "What survives"."""
    return page.run("""Object.fromEntries([...document.querySelectorAll("[data-fate]")].map((row) =>
        [row.dataset.fate, [...row.querySelectorAll("p bdi")].map((one) => one.textContent).sort()]
    ))""")
