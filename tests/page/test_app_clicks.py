#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What app.html keeps between commands, and when it drops that: scrypt's results, the keepers'
listings and the journal cache. The cases count calls, and never measure time. Prints TAP.

usage: test_app_clicks.py [CASE...]     with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import contextlib
import json
import os
import pathlib
import shutil
import sys
import tempfile
from typing import Any, Iterator

import app
from app_counts import Counts, start_counting, take_counts
from app_film import Production, show_footage
from app_production import add_shard_names
from app_screens import AppUser, run_cases
from test_app_people import Film as TeamFilm

RUN_JOB = """async (errand, values, kit, passphrase) => {
    const fields = {...world.keys.find((key) => key.kit === kit).paths, ...values};
    Object.keys(fields).forEach((name) => { fields[name] = btoa(fields[name]); });
    const begun = await host.post("/run", {...fields, errand, session: world.session},
        passphrase + "\\n");
    return JSON.parse((await host.post("/answer", JSON.parse(begun.text))).text);
}"""
# Holds on to the page's own arrays, to see later whether they were overwritten.
HOLD_SECRETS = """Promise.all(openKeyState().key.scrypt.computations.flatMap((one) =>
    [one.request, one.result])).then((all) => (window.testSecrets = all).length)"""
SECRETS_REMAIN = "testSecrets.some((bytes) => bytes.some(Boolean))"
KEPT = "[keptJournal.listings.size, keptJournal.cacheFiles.size]"
NO_WATCHING = """window.testTimer = setInterval(() =>
    Object.assign(keptJournal, {isChecking: true, watchedAt: Date.now()}), 20)"""
HOLD_READER = """{
    const {post} = host;
    host.post = async (route, ...more) => {
        while (route === "/exchange" && window.testHeld)
            await new Promise((done) => setTimeout(done, 20));
        return post(route, ...more);
    };
}; true"""
EMPTY_WHEN_LISTED = """{
    const names = %s, {getFile} = FileSystemFileHandle.prototype;
    FileSystemFileHandle.prototype.getFile = async function () {
        const file = await getFile.call(this);
        if (names.includes(this.name) && file.size > 0)
            await (await this.createWritable()).close();
        return file;
    };
}"""
WALK_FOR_EVER = """{
    const post = Worker.prototype.postMessage;
    const data = {type: "findFollowing", folder: "card", names: ["a"], walked: 1234};
    Worker.prototype.postMessage = function (message, moved) {
        if (message.args?.[0] !== "version")
            return post.call(this, message, moved);
        setInterval(() => this.onmessage({data}), 100);
    };
}; true"""
WATCH_BAR = """window.testBars = new Set();
    new MutationObserver(() => {
        const value = document.querySelector("#at-moment progress[value]")?.value;
        if (value)
            testBars.add(value);
    }).observe(document.body, {subtree: true, attributes: true}); true"""
# The newest run's count of shards and when it last moved, now and at the next count.
TWO_COUNTS = """(async () => {
    const read = () => [world.runs.at(-1).listedShards, world.runs.at(-1).movedAt], first = read();
    while (read()[0] === first[0])
        await new Promise((done) => setTimeout(done, 10));
    return [first, read()];
})()"""
TEAM_VIEWS = ["kits", "mail-state", "motions", "people", "rejected-work", "requests",
              "undecided-work", "unlock"]


class Film(Production):
    """Its cards are stored with a kit, so the key folder on the stick has seen none of them."""

    def __init__(self, top: pathlib.Path) -> None:
        super().__init__(top)
        self.rolls, self.kit_stick = 0, top / "KIT"
        self.kit_stick.mkdir()
        for kit in "cards", "spare":
            self.run("kit", "camera", f"--out={kit}.kit", f"--name={kit}", "--new-no-passphrase")
        self.run("kit", "camera", "--out=KIT/set.kit", "--name=set",
                 "--new-passphrase-file=passphrase")
        self.add_roll()

    def add_roll(self) -> None:
        """As another computer would."""
        self.rolls += 1
        self.put(f"card{self.rolls}/clip.mov", os.urandom(3000))
        self.run("offload", f"card{self.rolls}", "--kit=cards.kit", "--to=camera",
                 f"--roll=A{self.rolls}", home=self.top / "state")


def job_call(name: str, passphrase: str, kit: bool = False, **values: str) -> str:
    """An expression that runs a job as a screen does."""
    return f"({RUN_JOB})(...{json.dumps([name, values, kit, passphrase])})"


def run_job(user: AppUser, film: Film, name: str, **values: Any) -> tuple[Any, Counts]:
    """Its answer, and what it has cost."""
    take_counts(user)
    return user.run(job_call(name, film.passphrase, **values)), take_counts(user)


def rolls_and_listings(user: AppUser, film: Film) -> tuple[int, int]:
    """How many rolls Footage would show, and how many keepers were listed for that."""
    answer, counts = run_job(user, film, "rolls")
    return sum(one["type"] == "roll" for one in answer.get("entries", [])), counts.listings


def open_film(user: AppUser, film: Film) -> None:
    """In a new page, until Home has its status."""
    user.again()
    start_counting(user)
    user.open_film(film.stick, film.disks, film.passphrase)
    user.wait("keptJournal.listings.size === 3 && engine.commands.size === 0")


@contextlib.contextmanager
def unplugged(*disks: pathlib.Path) -> Iterator[None]:
    """Meanwhile, each is beside its place."""
    for disk in disks:
        disk.rename(disk.with_suffix(".away"))
    try:
        yield
    finally:
        for disk in disks:
            shutil.rmtree(disk, ignore_errors=True)
            disk.with_suffix(".away").rename(disk)


def one_unlock_costs_one_scrypt_until_the_lock(user: AppUser, film: Film) -> None:
    """Also for commands that start together. Another passphrase gets nothing from it."""
    open_film(user, film)
    show_footage(user)
    user.place("people")
    user.at("people")
    assert take_counts(user).scrypts == 1
    assert user.run(HOLD_SECRETS) == 2 and user.run(SECRETS_REMAIN)
    user.run("host.post('/lock', {}).then(poll)")
    user.at("locked")
    assert not user.run(SECRETS_REMAIN) and user.run(KEPT) == [0, 0]
    together = ", ".join(job_call(name, film.passphrase) for name in ("unlock", "rolls", "kits"))
    assert [one["exit"] for one in user.run(f"Promise.all([{together}])")] == [0, 0, 0]
    assert take_counts(user).scrypts == 1
    assert user.run(job_call("unlock", film.passphrase + "x"))["exit"] != 0
    assert user.run("openKeyState().key") is None


def a_kit_finds_nothing_of_a_members_key(user: AppUser, film: Film) -> None:
    """Even with the same passphrase. The kit's own commands share one scrypt, and list nothing."""
    open_film(user, film)
    user.run(f"addFolder({{handle: {user.handle_of(film.kit_stick)}}}).then(() => true)")
    user.run("poll()")
    user.gone("#looking")  # After a new folder, Home reads its status with the member's key.
    rolls_and_listings(user, film)
    user.run(HOLD_SECRETS)
    answer, counts = run_job(user, film, "unlock", kit=True)
    assert answer["exit"] == 0 and counts.scrypts == 1, (answer, counts)
    assert not user.run(SECRETS_REMAIN) and user.run(KEPT) == [0, 0]
    assert run_job(user, film, "status", kit=True)[1][1:3] == (0, 0)


def reading_costs_the_same_with_more_rolls(user: AppUser, film: Film) -> None:
    """With a stick that may not be written, and with one that may. A restore reads a short journal
    completely (journal/fetch_parts.c), so only its listings are counted."""
    def file_calls() -> list[int]:
        open_film(user, film)
        found = [run_job(user, film, "rolls")[1] for _ in range(2)][1:]
        for disk in film.stick, *film.disks:  # Otherwise allowWriting() waits for a click.
            user.run(f"testPermissions.allow({user.handle_of(disk)})")
        user.run("host.allowWriting()")
        found += [run_job(user, film, name, overview="1")[1]
                  for name in ("rolls", "rolls", "people")][1:]
        assert [one.listings for one in found] == [0, 0, 0]
        return [one.file_calls for one in found]

    before = file_calls()
    for _ in range(4):
        film.add_roll()
    after = file_calls()
    # A listing would add 180 calls. The stick has got another file of the journal cache.
    assert all(late - early < 40 for early, late in zip(before, after)), (before, after)
    show_footage(user)
    user.place("people")
    user.at("people")
    answer, counts = run_job(user, film, "fetch-clip", what="camera/A1/clip.mov")
    assert answer["exit"] == 0 and counts.listings == 0


def a_command_finds_its_keepers_with_few_calls(user: AppUser, film: Film) -> None:
    """A keeper that is at the top of its disk is not looked for in any folder."""
    open_film(user, film)
    calls = run_job(user, film, "rolls")[1].file_calls
    assert calls < 300, calls


def an_entry_that_is_emptied_after_its_listing_is_noticed(user: AppUser, film: Film) -> None:
    """Although the command reads it through the File that the listing gave."""
    entries = sorted(film.disks[0].glob("*/s/*/*"))
    contents = [one.read_bytes() for one in entries]
    user.again()
    script = EMPTY_WHEN_LISTED % json.dumps([one.name for one in entries])
    user.run(f"part('engine-worker').firstChild.insertData(0, {json.dumps(script)})")
    for number, disk in enumerate(film.disks):
        user.give(disk, f"disk{number}")
    user.give(shutil.copytree(film.home, film.top / "reader"))
    try:
        answer = user.command("--json", "--home=/media/reader", "--passphrase-fd=0", "status",
                              "--all", input=film.passphrase + "\n").json
        assert [one["lied_slips"] > 0 for one in answer["keepers"]] == [True, False, False], answer
    finally:
        for one, content in zip(entries, contents):
            one.write_bytes(content)


def the_count_of_a_walk_ends_with_the_lock(user: AppUser, film: Film) -> None:
    """Also on the screens that follow the lock, which need no passphrase."""
    open_film(user, film)
    user.run(WALK_FOR_EVER)
    user.start("version")
    user.reads("1234", "#walk-count")
    user.click("lock")
    user.at("locked")
    user.click("on")
    user.gone("#walk-count")


def people_shows_its_progress(user: AppUser, film: Film) -> None:
    """The bar moves while the entries are listed, and with each further job."""
    open_film(user, film)
    user.run(f"host.dropListings(); {WATCH_BAR}")
    user.place("people")
    user.at("people")
    values = user.run("[...testBars]")
    assert len(values) >= 4 and values == sorted(values) and values[-1] > 0.5, values


def a_verification_shows_its_preparation(user: AppUser, film: Film) -> None:
    """Its card has the count of shards, which also keeps the job going behind the lock."""
    before = set(film.disks[0].glob("*/f/*/*"))
    add_shard_names(film.disks[0], 3000)
    try:
        open_film(user, film)
        user.place("keepers")
        user.click("repair")
        user.reads("Files:", "#keeper-job")
        (count, moved), (later_count, later_moved) = user.run(TWO_COUNTS)
        assert later_count > count and later_moved > moved
        assert user.count("#walk-count") == 0
        user.click("stop")
        user.has("#keeper-job[data-state$=complete]")
    finally:
        for added in set(film.disks[0].glob("*/f/*/*")) - before:
            added.unlink()


def a_macs_own_files_are_not_examined(user: AppUser, film: Film) -> None:
    """Each costs only the call that lists its name."""
    def file_calls() -> int:
        return run_job(user, film, "status")[1].file_calls

    open_film(user, film)
    before = file_calls()
    added = [entry.with_name("._" + entry.name)
             for disk in film.disks for entry in disk.glob("*/s/*/*")]
    for path in added:
        path.write_bytes(bytes(4096))
    more = file_calls() - before
    for path in added:
        path.unlink()
    assert 0 < more < 1.5 * len(added), (more, len(added))


def footage_lists_each_roll_once(user: AppUser, film: Film) -> None:
    """Until Refresh, or until the rolls or the connected keepers have changed."""
    def needs_reader(button: str) -> bool:
        user.run("testHeld = true")
        user.click(button)
        user.has(".library")
        waits = user.count("[data-listed]") == 0
        user.run("testHeld = false")
        user.reads(f"Clips: {film.rolls}")
        return waits

    open_film(user, film)
    user.run(HOLD_READER)
    assert needs_reader("place-footage") and not needs_reader("place-footage")
    assert needs_reader("refresh")
    with unplugged(film.disks[0]):
        assert needs_reader("place-footage")


def only_views_use_a_kept_listing(user: AppUser, film: Film) -> None:
    """Of all jobs. A decision sees a kit that was revoked elsewhere, and so do the next views."""
    def revoked(**fields: str) -> list[bool]:
        kits = run_job(user, film, "kits", **fields)[0]["kits"]
        return [one["revoked"] for one in kits if one["alias"] == "spare"]

    open_film(user, film)
    views = ["browse", "fetch-clip", "recover-in-memory", "rolls", "try-cut", "try-film",
             "try-proxies"]
    for fields, more in ("{}", []), ("{overview: 1}", TEAM_VIEWS), ("{key_only: 1}", ["unlock"]):
        assert sorted(user.run("[...jobTable.keys(), 'a-new-job'].filter((job) => "
                               f"mayUseKeptListings(job, {fields}))")) == sorted(views + more)
    assert run_job(user, film, "status", overview="1")[1].listings == 3
    film.run("kit", "revoke", "spare", "--passphrase-file=passphrase",
             home=shutil.copytree(film.home, film.top / "elsewhere"))
    assert revoked(overview="1") == [False]
    assert revoked() == [True] and revoked(overview="1") == [True]


def a_disk_that_was_away_is_listed_again(user: AppUser, film: Film) -> None:
    """Pulled, swapped for an older copy, written elsewhere between clicks, or during a sleep."""
    def is_away(disk: int) -> bool:
        answer = run_job(user, film, "fetch-clip", what="camera/A1/clip.mov")[0]
        return answer["keepers"][disk]["away"]

    open_film(user, film)
    user.click("switch-key")  # Home would list the disks by itself when one comes or goes.
    user.at("which-key")
    old = shutil.copytree(film.disks[0], film.top / "old", copy_function=shutil.copyfile,
                          ignore=shutil.ignore_patterns("f"))
    user.run(NO_WATCHING)  # Only the click itself can notice these two.
    with unplugged(film.disks[0]):
        assert is_away(0)
    assert rolls_and_listings(user, film) == (film.rolls, 1)
    with unplugged(film.disks[0]):
        old.rename(film.disks[0])
        assert rolls_and_listings(user, film) == (film.rolls, 1)
    user.run("clearInterval(testTimer); keptJournal.isChecking = false")
    with unplugged(*film.disks):
        user.wait("keptJournal.listings.size === 0")
    film.add_roll()
    assert rolls_and_listings(user, film) == (film.rolls, 3)
    user.run("{ const {now} = Date; Date.now = () => now() + 60000; }")
    assert rolls_and_listings(user, film) == (film.rolls, 3)
    for gone in [film.stick], film.disks:
        with unplugged(*gone):
            assert run_job(user, film, "rolls")[0]["exit"] != 0


def a_disk_from_a_list_of_files_is_checked_too(user: AppUser, film: Film) -> None:
    """As in Firefox. The list outlasts the disk, and the cache has every entry."""
    user.again()
    start_counting(user)
    for disk in film.stick, *film.disks:
        user.run(f"addFolder({{files: {user.listing_of(disk)}}}).then(() => true)")
    assert rolls_and_listings(user, film)[0] == film.rolls
    with unplugged(*film.disks):
        assert run_job(user, film, "rolls")[0]["exit"] != 0


def refresh_a_write_and_a_new_disk_drop_the_listings(user: AppUser, film: Film) -> None:
    """Refresh shows what another program has written to disks that stayed connected."""
    open_film(user, film)
    film.add_roll()
    show_footage(user)
    user.reads(f"Rolls: {film.rolls - 1}")
    user.click("refresh")
    user.reads(f"Rolls: {film.rolls}")
    user.run(f"addFolder({{handle: {user.handle_of(film.folder('new'))}}}).then(() => true)")
    assert [size > 0 for size in user.run(KEPT)] == [False, True]  # The cache is no evidence.
    user.place("people")
    user.at("people")
    take_counts(user)
    user.click("refresh")
    user.wait("testCounts.listings === 3 && document.querySelector('#at-people')")
    assert run_job(user, film, "revoke-kit", holder="set")[0]["exit"] == 0
    assert user.run(KEPT) == [0, 0]


def team_with_trustees(top: pathlib.Path, user: AppUser) -> TeamFilm:
    """It has a kit, and a member who is called ed."""
    top.mkdir()
    team, trustees = TeamFilm(top, user), ("bo", "cy", "di")
    for who in trustees:
        team.newcomer("trustee", who)
    team.newcomer("person", "ed")
    team.run("maker", "init", "film", *team.new_keepers(), "--need=1", "--quorum=2",
             "--no-passphrase", "--locker=camera", *(f"--trustee={who}.card" for who in trustees))
    team.run("maker", "invite", "ed.card")
    for kind, who in ("trustee", "bo"), ("person", "ed"):
        team.run(who, kind, "accept", f"{who}.invite")
    return team


def listings_of_people(user: AppUser, button: str = "place-people") -> int:
    """How many keepers are listed for one click that leads to People."""
    user.wait("engine.commands.size === 0")
    take_counts(user)
    user.run("document.querySelector('#at-people')?.removeAttribute('id')")
    user.click(button)
    user.at("people")
    return take_counts(user).listings


def a_trustee_lists_the_keepers_only_to_answer(user: AppUser, film: Film) -> None:
    """A request that can be answered in People is always read from a new listing."""
    team = team_with_trustees(film.top / "trustees", user)
    user.again()
    start_counting(user)
    user.open_film(team.stick("bo"), [team.top / "keepers"])
    assert [listings_of_people(user) for _ in range(2)][1] == 0
    team.run("ed", "unlock", "camera", "--reason=the cut")
    listings_of_people(user, "refresh")
    user.reads("the cut", "#due")
    assert listings_of_people(user) == 2


def people_looks_for_old_kits_only_after_a_change(user: AppUser, film: Film) -> None:
    """That needs `status`, which lists every entry."""
    (top := film.top / "seized").mkdir()
    team = TeamFilm(top, user)
    team.run("maker", "init", "film", *team.new_keepers(), "--need=1", "--locker=camera",
             "--no-passphrase")
    team.run("maker", "home", "abroad", "--out=spare-key", "--new-no-passphrase")
    team.newcomer("person", "ed")
    team.run("maker", "invite", "ed.card", "--grant=camera")
    team.run("maker", "kit", "camera", "--out=old.kit", "--name=old", "--new-no-passphrase")
    team.run("maker", "seized", "ed")
    user.again()
    start_counting(user)
    user.open_film(team.stick("maker"), [top / "keepers"])
    assert [listings_of_people(user) for _ in range(2)][1] == 0
    user.reads("must be replaced: old")
    team.run("maker", "kit", "revoke", "old")
    listings_of_people(user, "refresh")
    assert "must be replaced" not in user.text()


def main() -> int:
    """Each case begins with a new page."""
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory() as top, AppUser() as user:
        return run_cases("app_clicks", [
            one_unlock_costs_one_scrypt_until_the_lock, a_kit_finds_nothing_of_a_members_key,
            reading_costs_the_same_with_more_rolls, footage_lists_each_roll_once,
            a_command_finds_its_keepers_with_few_calls, people_shows_its_progress,
            an_entry_that_is_emptied_after_its_listing_is_noticed,
            the_count_of_a_walk_ends_with_the_lock, a_verification_shows_its_preparation,
            a_macs_own_files_are_not_examined, only_views_use_a_kept_listing,
            a_disk_that_was_away_is_listed_again, a_disk_from_a_list_of_files_is_checked_too,
            refresh_a_write_and_a_new_disk_drop_the_listings,
            a_trustee_lists_the_keepers_only_to_answer,
            people_looks_for_old_kits_only_after_a_change,
        ], user, Film(pathlib.Path(top)), short=[
            one_unlock_costs_one_scrypt_until_the_lock, only_views_use_a_kept_listing,
            a_disk_that_was_away_is_listed_again])


if __name__ == "__main__":
    sys.exit(main())
