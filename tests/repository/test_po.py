#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The translations are whole: every sentence that decides something is in each of them, with its
placeholders, and none that the source has no more; and the sheets in docs/LANGUAGE/ have the
commands of the English ones, and quote what the program says. Prints TAP.

usage: test_po.py SAFELIGHT.pot SOURCE-FOLDER
"""
import pathlib
import re
import subprocess
import sys

POT, SOURCE = sys.argv[1], pathlib.Path(sys.argv[2])
# Who decides by them: whoever formats a card, a trustee, whoever shows a film.
DECIDING = (
    "page/", "src/api/clear_confirm.c", "src/jobs/disks/kit_default.c", "src/api/offload",
    "src/jobs/file_commands/scrub.c", "src/api/send.c",
    "src/common/base/amount.c", "src/common/base/fields.c",
    "src/common/net/errors.c", "src/common/sandbox/",
    "src/common/base/verdict_line.c", "src/footage/card/", "src/footage/media/scrub",
    "src/footage/mhl/check.c", "src/footage/mhl/find_manifests.c", "src/jobs/clear/",
    "src/jobs/entry_writing/entry_writer.c", "src/jobs/offload/",
    "src/jobs/publish/joint_letter_trustee.c", "src/jobs/reuse/",
    "src/jobs/testimony/abuse_types.c", "src/jobs/testimony/add.c", "src/jobs/testimony/calendar.c",
    "src/jobs/testimony/draft.c", "src/jobs/testimony/export.c", "src/jobs/testimony/export_html.c",
    "src/common/text/age_scan_list.c", "src/jobs/testimony/default_locker.c",
    "src/jobs/testimony/import_encrypted.c", "src/jobs/testimony/review.c",
    "src/jobs/testimony/submit.c", "src/jobs/verdict/", "src/programs/cli/approve_refuse.c",
    "src/programs/cli/args.c", "src/programs/cli/cmd_offload.c", "src/programs/cli/cmd_unlock.c",
    "src/programs/cli/cmd_release.c", "src/programs/cli/cmd_requests.c",
    "src/programs/cli/cmd_scrub.c", "src/programs/cli/cmd_web.c", "src/programs/cli/confirm.c",
    "src/programs/cli/find_card.c", "src/programs/cli/find_keys.c", "src/programs/cli/invitation.c",
    "src/programs/cli/main.c", "src/programs/cli/only_key_warning.c",
    "src/programs/cli/testimony_add.c", "src/programs/cli/testimony_show.c",
    "src/programs/cli/testimony_review.c", "src/programs/cli/recovery.c",
    "src/programs/cli/release_film.c", "src/programs/cli/request_text.c",
    "src/programs/cli/rehearse_disks.c", "src/programs/disktest/",
    "src/programs/cli/signals.c", "src/programs/cli/text_to_sign.c",
    "src/programs/cli/unplug_prompt.c", "src/programs/cli/verdict.c",
    "src/programs/cli/offload_queue.c", "src/jobs/members/question_lines.c",
    "src/programs/cli/clear_prompt.c", "src/programs/cli/rotation_output.c",
    "src/programs/web/", "src/storage/home/home.c", "src/storage/home/kit.c",
    "src/storage/home/passphrase.c", "src/storage/home/state", "src/storage/transfer/spool.c",
    "src/storage/transfer/spool_batch.c", "src/storage/transfer/spool_send.c",
    "src/storage/transfer/connector.c", "src/trust/signing/",
)
# Sentences of these are cut at so many bytes; a name in one takes up to 64.
ROOM = {
    "page/voice/voice.c": 511, "src/footage/card/": 479, "src/footage/card/camera_remarks.c": 255,
    "src/footage/media/scrub": 479, "src/jobs/clear/": 479, "src/jobs/offload/check.c": 479,
    "src/jobs/offload/facts.c": 511, "src/jobs/offload/offload.c": 479,
    "src/jobs/offload/progress.c": 479, "src/jobs/offload/resume_find.c": 299,
    "src/jobs/verdict/": 511, "src/storage/home/": 479, "src/trust/signing/verify.c": 511,
}
# What a dictionary gives for a card or a call, and people read as something else: a visiting card,
# or that a recorded voice will do.
MISREAD = {"fa": ("کارت ویزیت", "با صدای خودتان"), "ar": ("بصوتك",), "fr": ("carte de visite",)}
SCREENS = ("page/app/", "page/trustee/", "page/ui/", "page/window/")
# Terms of the terminal that users of the screens did not understand. The glossary has the others.
NOT_ON_SCREENS = {
    "en": r"(?<!SAFELIGHT )locker|\bmember|(?<!film-)maker|production|carr(y|ied) in\b",
    "fr": r"coffre|\bmembre|\bproduction",
    "fa": "صندوق(?! حمایتی)|عضو|اعضا|پروژه",
    "ar": "خزان|خزائن|عضو|أعضاء",
}
SAFE_PLACE = "جای امن|آمن"  # where a disk is carried, so parcels must not go there too
QUOTED = r'((?:"(?:\\.|[^"\\])*"\s*)+)'


class Entry:
    """One sentence of a catalogue."""

    def __init__(self, text: str) -> None:
        def said(what: str) -> list[str]:
            found = re.findall(rf"^{what} {QUOTED}", text, re.M)
            return ["".join(re.findall(r'"((?:\\.|[^"\\])*)"', one)) for one in found]
        self.sentence = said("msgid")[0]
        self.forms = [self.sentence, *said("msgid_plural")]
        self.translations = said(r"msgstr(?:\[\d\])?")
        self.files = re.findall(r"(?:src|page)/[\w/]+\.\w+", text.split("\nmsgid", 1)[0])

    def decides(self) -> bool:
        """Whether it has to be translated; pages of help are not."""
        return "\\nusage: " not in self.sentence and any(
            file.startswith(DECIDING) for file in self.files)

    def room(self) -> int:
        """The bytes that a translation may have."""
        names = 64 * self.sentence.count("%s")
        return min((room - names for file, room in ROOM.items()
                    if any(name.startswith(file) for name in self.files)), default=4000)


def entries(text: str) -> list[Entry]:
    """All but the header."""
    return [Entry(part) for part in text.strip().split("\n\n")[1:] if "\nmsgid " in "\n" + part]


def placeholders(sentence: str) -> list[str]:
    """In the order of what fills them."""
    found = re.findall(r"%(\d+\$)?([-+ #0]*(?:\*|\d+)?(?:\.(?:\*|\d+))?"
                       r"(?:hh?|ll?|[zjt])?(?:<\w+>|[a-zA-Z%]))", sentence)
    if any(number for number, _ in found):
        found.sort(key=lambda one: int(one[0][:-1] or 0))
        if [one[0] for one in found] != [f"{i}$" for i in range(1, len(found) + 1)]:
            return ["numbers that do not count from 1"]
    return [kind for _, kind in found]


def on_screens(known: list[Entry]) -> list[str]:
    """The sentences of the window, the app and the trustee's page."""
    return [entry.sentence for entry in known
            if any(file.startswith(SCREENS) and not file.endswith(".c") for file in entry.files)]


def judge(po: pathlib.Path, known: list[Entry], have: dict[str, Entry]) -> dict[str, list[str]]:
    """What is wrong with a catalogue, by the name of the case."""
    text = po.read_text("utf-8")
    checked = subprocess.run(["msgfmt", "--check", "-o", "/dev/null", po], capture_output=True,
                             text=True, check=False)
    sentences = {entry.sentence for entry in known}
    orders = [have[order].translations[0].split()[0] for order in
              ("safe to format: %s", "do not format: %s") if order in have]
    shown = {one: have[one].translations[0] for one in on_screens(known) if one in have}
    return {
        "is_taken_by_msgfmt": checked.stderr.splitlines() if checked.returncode else [],
        "says_that_no_native_speaker_has_read_it":
            [] if "not yet read by a native speaker" in text.split("\nmsgid", 1)[0] else [po.name],
        "has_every_sentence_that_decides":
            [entry.sentence for entry in known if entry.decides() and entry.sentence not in have],
        "has_none_that_is_unsure_or_gone":
            re.findall("^#, .*fuzzy.*|^#~ msgid .*", text, re.M) + sorted(have.keys() - sentences),
        "keeps_placeholders_and_ends_of_lines":
            [told for entry in have.values() for told in entry.translations
             if placeholders(told) not in map(placeholders, entry.forms)
             or told.endswith("\\n") != entry.sentence.endswith("\\n")],
        "keeps_dots_before_endings_of_names":  # from the right, one would stand behind its letters
            [told for entry in have.values() for told in entry.translations
             if re.search(r"[\u0600-\u06ff] \.[a-z]", told)],
        "fits_where_it_is_said":
            [told for entry in have.values() for told in entry.translations
             if len(told.encode()) > entry.room()],
        "says_nothing_that_is_read_otherwise":
            [told for entry in have.values() for told in entry.translations
             if any(words in told for words in MISREAD.get(po.stem, ()))],
        "keeps_the_terms_of_the_terminal_off_the_screens":
            [text for pair in shown.items() for language, text in zip(("en", po.stem), pair)
             if language in NOT_ON_SCREENS and re.search(NOT_ON_SCREENS[language], text, re.I)],
        "distinguishes_sending_abroad_from_carrying_a_disk_away":
            [text for english, text in shown.items()
             if re.search("[Ss]en[dt][^.]* abroad", english) and re.search(SAFE_PLACE, text)],
        "begins_the_two_orders_with_different_words":
            [] if len(set(orders)) == 2 else [" and ".join(orders)],
    }


COMMAND = r"(?:safelight|sha256sum|shasum|certutil|cd|for) .*"


def commands(sheet: str) -> set[str]:
    """What a sheet has its reader type."""
    blocks = re.findall(r"^ *```\n(.*?)^ *```$", sheet, re.M | re.S)
    spans = re.findall(r"`([^`]+)`", re.sub(r"^ *```\n.*?^ *```$", "", sheet, flags=re.M | re.S))
    typed = [line.strip() for block in blocks for line in block.splitlines()]
    return {command for command in (*typed, *(" ".join(span.split()) for span in spans))
            if re.fullmatch(COMMAND, command)}


def is_said(quoted: str, have: dict[str, Entry]) -> bool:
    """Whether the program says this, with names and numbers in it."""
    said = (told.replace("\u00a0", " ") for entry in have.values() for told in entry.translations)
    forms = [".*".join(map(re.escape, re.split(r"%(?:\d+\$)?(?:z?u|s)", told))) for told in said]
    return any(re.fullmatch(form, start + quoted) for form in forms for start in ("", " "))


def judge_sheet(sheet: pathlib.Path, have: dict[str, Entry]) -> dict[str, list[str]]:
    """What is wrong with a translated sheet, by the name of the case."""
    text = sheet.read_text("utf-8")
    english = (SOURCE / "docs/sheets" / sheet.name).read_text("utf-8")
    link = f"(../sheets/{sheet.name})"
    quoted = re.findall(r"^\| `([^`]+)` \|", text, re.M)
    pieces = re.findall(r"^\|[^|«]*«\s?([^»]+?)\s?»[^|]*\|", text, re.M)
    said = "\n".join(told for entry in have.values() for told in entry.translations)
    said = said.replace("\u00a0", " ")
    return {
        "points_to_the_english_one": [] if link in text[:600] else [sheet.name],
        "has_the_same_commands": sorted(commands(text) ^ commands(english)),
        "quotes_what_the_program_says": [one for one in quoted if not is_said(one, have)] +
                                        [one for one in pieces if one not in said],
    }


def main() -> int:
    """Every catalogue, case by case."""
    known = entries(pathlib.Path(POT).read_text("utf-8"))
    number = failed = 0
    for po in sorted(SOURCE.glob("po/*.po")):
        have = {entry.sentence: entry for entry in entries(po.read_text("utf-8"))}
        cases = judge(po, known, have)
        for sheet in sorted(SOURCE.glob(f"docs/{po.stem}/*.md")):
            cases |= {f"{sheet.stem}_{name}": wrong
                      for name, wrong in judge_sheet(sheet, have).items()}
        for name, wrong in cases.items():
            number += 1
            for line in wrong:
                print("#", line)
            print("not ok" if wrong else "ok", f"{number} - {po.stem}__{name}")
            failed += bool(wrong)
    print(f"1..{number}")
    return 1 if failed or number == 0 else 0


sys.exit(main())
