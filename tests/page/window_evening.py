# SPDX-License-Identifier: GPL-3.0-or-later
"""An evening with several cards and one reader in the window. test_web_offload.py runs it."""
from backup_screens import answer_step
from laptop import Laptop, until
from window import Window

GO = ".waiting [type=submit]"
READER_IS_EMPTY = "poll().then(() => host.isKnown() && !world.disks.some((disk) => disk.clips))"


def reopen_locked(laptop: Laptop, window: Window) -> Window:
    """The new window does not know the key's lockers, so it takes no card until it is unlocked."""
    window.click("lock")
    window.at("locked")
    window.close()
    window = Window(laptop)
    window.at("step-next-card")
    assert not window.count(GO)
    window.look("evening-reopened")
    window.open_film()
    return window


def an_evening_survives_a_closed_window(laptop: Laptop) -> None:
    """As on Windows, where each card gets the reader's letter. The last card is skipped."""
    laptop.say("maker", "init", "film", "--need=1", "--locker=camera", "--no-passphrase",
               *[f"--keeper={name}={laptop.plug_ntfs(name)},device={name}" for name in "ab"])
    laptop.copy_key()
    laptop.kit()
    rolls = "A001", "A002", "A003"
    for roll in rolls:
        laptop.card(roll, roll)
    laptop.plug("READER", "A001")
    window = Window(laptop)
    window.run("""Object.defineProperty(world, "guided", { get: () => true, set() {} }); 0""")
    for roll in rolls:
        if roll != "A001":
            window.at("step-next-card")
            laptop.plug("READER", roll)
            if roll == "A003":
                window = reopen_locked(laptop, window)
            window.reads(roll, ".card-picture")
            window.look("evening-window")
        window.click(GO)
        window.at("step-pull-card")
        laptop.pull("READER")
        answer_step(window, "pull-card", "yes" if roll == "A003" else "another-card")
    for name in "ab":
        window.at("step-pull-disk")
        laptop.pull(name)
        answer_step(window, "pull-disk")
        window.at("step-return-disk")
        laptop.plug_ntfs(name)
    for roll in "A002", "A001":
        window.at("step-return-card")
        until(lambda: window.run(READER_IS_EMPTY))
        laptop.plug("READER", roll)
        window.click("returned-READER")
        window.reads(f"{roll}: safe to format", f"[data-roll={roll}]")
        window.reads("You confirmed the unplugging")
        window.at("step-return-card")
        laptop.pull("READER")
    window.close()
    window = Window(laptop)
    window.reads("Do not format yet: A003.")
    answer_step(window, "return-card", "no")
    window.reads("Format only A001, A002 in the camera")
    window.reads("Do not format A003", ".verdict.red")
    laptop.plug("READER", "A001")  # It may have new clips by now.
    window.gone(".verdict")
    window.reads("Do not format A003")
