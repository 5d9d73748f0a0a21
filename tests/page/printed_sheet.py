# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the camera assistant's sheet (page/ui/backup/sheet.ts) as it is printed.

With SL_PICTURES=FOLDER, each page is saved there as a PDF.
"""
import base64
import json
import os
import pathlib
import re

PAPER_INCHES = {"a4": (8.27, 11.69), "letter": (8.5, 11)}
UNPRINTABLE_PX = 36  # Almost 10 mm, at the bottom of the page.
LABELS = "[...document.querySelectorAll('#sheet samp')].map((one) => one.textContent)"


def misquoted(page, language):
    """The labels on the sheet that no screen has. Every catalogue has all English sentences."""
    catalogue = json.loads(page.run("part('catalogue').textContent"))
    said = catalogue["fa"].keys() if language == "en" else catalogue[language].values()
    sentences = {" ".join(one.split()) for one in said}
    labels = [" ".join(one.replace("A001", "%s").split()) for one in page.run(LABELS)]
    assert labels
    return [one for one in labels if one not in sentences]


def check(page, language):
    page.speak(language)
    assert not misquoted(page, language), misquoted(page, language)
    assert page.run("getComputedStyle(part('sheet')).direction") == (
        "rtl" if language in ("fa", "ar") else "ltr")
    page.call("Emulation.setEmulatedMedia", media="print")
    assert page.text("body").split() == (page.text("h1") + " " + page.text("#sheet")).split()
    assert page.run("getComputedStyle(part('sheet')).color") == "rgb(0, 0, 0)"
    page.call("Emulation.setEmulatedMedia", media="")
    page.run(f"part('sheet').style.paddingBottom = '{UNPRINTABLE_PX}px'")
    for paper, (width, height) in PAPER_INCHES.items():
        pdf = base64.b64decode(page.call("Page.printToPDF", paperWidth=width, paperHeight=height,
                                         displayHeaderFooter=True)["data"])
        if "SL_PICTURES" in os.environ:
            name = f"sheet-{language}-{paper}.pdf"
            pathlib.Path(os.environ["SL_PICTURES"], name).write_bytes(pdf)
        pages = len(re.findall(rb"/Type /Page\b", pdf))
        assert pages == 1, (language, paper, pages)
