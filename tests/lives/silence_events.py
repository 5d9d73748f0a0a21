# SPDX-License-Identifier: GPL-3.0-or-later
"""A release that waits for its author's silence, and what the trustees may and must do (VIGIL)."""
from life import event, require
from model import Release
from people_events import TRUSTEES
from questions import DAYS_AT_ONCE
from trust import YES

SILENT_DAYS = 14  # A reading counts at most 7, so this takes two readings after the first.


@event
def release(life, home):
    model, key = life.model, life.member(home).key
    require(("signers",) in model.view(home).seen)
    life.new_name("release")
    (life.machine.files / "film").mkdir()
    (life.machine.files / "film/night.txt").write_text("The end.\n", encoding="utf-8")
    result = life.run(home, "release", "make", "film", "--film", "Night", "--cut", "final",
                      "--if-silent", SILENT_DAYS, "--although")
    if result.got_entries:
        model.write(home, ("release",), result.got_entries, [("named", key)], topic="text")
        model.release = Release(key, result.json["sha256"][:12], model.day)


@event
def wait(life):
    life.model.day += DAYS_AT_ONCE


@event
def check_in(life, home):
    """A check-in that succeeds before anybody can have counted enough days must not be missed."""
    model, key = life.model, life.member(home).key
    require(model.release and model.release.author == key)
    if life.run(home, "check-in").ok and model.day - model.release.active_on < SILENT_DAYS:
        model.release.active_on = model.day


@event
def look(life, trustee):
    life.member(trustee)
    life.run(trustee, "requests")


def try_to_sign(life, trustee):
    """Vouching covers an author who was arrested, but not the waiting period."""
    return life.run(trustee, "approve", life.model.release.text, "--yes", "--vouch")


def require_release(life, trustee):
    model = life.model
    require(life.member(trustee) and model.release and trustee in TRUSTEES)


@event
def too_early(life, trustee):
    """A trustee cannot sign while the author is known to be active."""
    model = life.model
    require_release(life, trustee)
    require(model.day - model.release.active_on < SILENT_DAYS)
    require(not model.trust.revocations_of(model.release.author, ()))  # ARREST-8
    with life.trial():
        signed = try_to_sign(life, trustee).ok
        if signed and model.rotten & model.servers:
            return life.tolerate("server-rollback")
        life.expect(not signed, "check-in-missed",
                    f"{trustee} signs on day {model.day}: check-in on {model.release.active_on}")


@event
def silence(life, trustee):
    """A trustee who keeps reading enough keepers can sign after the days of silence (AWAY-3)."""
    model = life.model
    require_release(life, trustee)
    view = model.view(trustee)
    require({("release",), ("signers",)} <= view.seen and not model.handed_over)
    require(model.standing(("release",), view) == {YES} and model.hears_news(trustee, view))
    with life.trial():
        for _ in range(2):
            look(life, trustee)
            wait(life)
        result = try_to_sign(life, trustee)
        life.expect(result.ok, "silence-uncounted",
                    f"{trustee} with {sorted(view.disks)}: {result}")
