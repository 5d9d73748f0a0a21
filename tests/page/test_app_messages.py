#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program's messages, as somebody who reads only Persian sees them in the app. Prints TAP."""
import json
import pathlib
import re
import shutil
import sys
import tempfile

import app
from app_production import KEEPERS, World
from app_screens import AppUser, run_cases
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

VISIBLE_TEXT = """((content) => {
    const box = document.body.appendChild(document.createElement("div"));
    box.append(...[content].flat(9).filter(Boolean));
    const text = box.innerText;
    box.remove();
    return text;
})"""


def in_persian(page, function, argument):
    page.speak("fa")
    text = page.run(f"{VISIBLE_TEXT}({function}({json.dumps(argument)}))")
    assert re.search("[آ-ی]", text) and not re.search("[a-z]+ [a-z]+|--|/media", text), text
    return text


def run_job(page, *args):
    return page.command("--json", "--progress=json", *args).json


def the_warnings_of_a_new_film_are_translated(world, page):
    for name in ("one", "two"):
        (world.top / name).mkdir()
        page.give(world.top / name)
    answer = run_job(page, "--home=/tmp/home", "init", "new", "--no-passphrase", "--need=1",
                     "--locker=camera", "--keeper=one=/media/one", "--keeper=two=/media/two")
    assert {"only-key", "keepers-linkable"} <= {one["kind"] for one in answer["warning_messages"]}
    in_persian(page, "messageList", answer["warning_messages"])


def a_red_verdict_is_translated_and_names_stay_text(world, page):
    card, name = world.card("card", {b"clip.mp4": b"footage"}), "<b>شب<i>"
    (card / name).symlink_to("nowhere")
    answer = world.native("offload", card, "--to=camera", "--roll=A001", codes=[7])
    messages = answer["reason_messages"] + answer["remark_messages"]
    assert [one["text"] for one in messages] == answer["reasons"] + answer["remarks"]
    assert all("kind" in one for one in messages), messages
    assert name in in_persian(page, "messageList", messages)


def any_other_error_gets_the_sentence_of_its_exit_code(world, page):
    missing = run_job(page, "identify", "/tmp/nothing")
    assert missing["error_message"]["kind"] == "not-found", missing
    unknown = run_job(page, "status", "--no-such-option")
    assert "kind" not in unknown["error_message"], unknown
    codes = (-1, 1, 2, 3, 4, 5, 6, 7, 130)
    sentences = {in_persian(page, "problemOf", {**unknown, "exit": code}) for code in codes}
    assert len(sentences) == len(codes)


def news_of_an_added_keeper_stays_until_it_is_read(world, page):
    shutil.copytree(world.top / "home", world.top / "stick" / "safelight")
    (world.top / "attic").mkdir()
    world.native("keeper", "add", f"attic={world.top / 'attic'}", codes=(0, 7))
    page.again()
    page.speak("en")
    page.open_film(world.top / "stick", [world.top / name for name in KEEPERS])
    page.reads("added the keeper attic", "#news")
    assert str(world.top / "attic") in page.text("#news .message")
    page.place("keepers")
    page.screen()
    page.look("news")
    page.click("news-read")
    assert page.count("#news") == 0


def a_job_without_a_result_screen_shows_its_warning(world, page):
    page.again()
    page.speak("en")
    page.open_film(world.top / "home", [world.top / name for name in KEEPERS])
    page.has(".banner")
    page.give(world.top / "home")
    page.run(f"""host.post("/run", {{errand: "lose-keeper", session: world.session,
        home: btoa(world.keys[0].paths.home), keeper: btoa("{KEEPERS[0]}")}})""")
    page.has("#news [data-kind=keeper-still-answers]")


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as page:
        return run_cases("app_messages", [
            the_warnings_of_a_new_film_are_translated,
            a_red_verdict_is_translated_and_names_stay_text,
            any_other_error_gets_the_sentence_of_its_exit_code,
            news_of_an_added_keeper_stays_until_it_is_read,
            a_job_without_a_result_screen_shows_its_warning,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], World(pathlib.Path(top)), page)


sys.exit(main())
