# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the screen that a test has reached against the rules of the interface.

With SL_PICTURES=FOLDER, each view of it is saved there as a picture.
"""
import base64
import os
import pathlib

from short_form import SHORT_FORM

AXE = pathlib.Path(os.environ["SL_SOURCE"], "build-page", "axe.min.js")  # tools/axe.sh
LOOKED: dict[str, list[str]] = {}  # by screen: what is wrong with it
AXED: dict[str, list[str]] = {}  # by screen: what axe-core has found
LAPTOP, PHONE = (1366, 650), (390, 800)
# Language, size, theme, and whether axe-core runs, which is slow.
VIEWS = [("fa", PHONE, "dark", False), ("fa", LAPTOP, "dark", True),
         ("en", LAPTOP, "light", not SHORT_FORM)]
if not SHORT_FORM:
    VIEWS += [(language, PHONE, "light", False) for language in ("ar", "fr", "en")]

IN_VIEW = """((one) => { const box = one.getBoundingClientRect();
    return [box.top + 2, box.bottom - 2].every((y) =>
        one.contains(document.elementFromPoint(box.x + box.width / 2, y))); })"""
# A name is in <bdi>, and may be anything. The words of a code or passphrase are always English.
FAULTS = r"""(() => {
    const shown = (what) => [...document.querySelectorAll(what)]
        .filter((one) => one.checkVisibility());
    const texts = (except) => shown("body *:not(option, textarea)")
        .filter((one) => !one.closest(except)).flatMap((one) => [...one.childNodes])
        .map((node) => node.nodeValue || "");
    const faults = [], page = document.documentElement;
    const note = (rule, all) => faults.push(...all.map((one) =>
        rule + ": " + (one.textContent ?? one).slice(0, 100)));
    scrollTo(0, 0);
    if (page.scrollWidth > page.clientWidth)
        faults.push("wider than the window");
    if (innerWidth > 900)
        note("not in view", shown("h1, .order, .warning, .wrong, .stripe, .card-notices, .main")
            .filter((one) => !one.closest("details") && !IN_VIEW(one)));
    note("a second filled button", shown(".main").slice(1));
    if (page.dir === "rtl")
        note("English", texts("bdi, .paper, .letter, .code, details .said")
            .filter((text) => /[A-Za-z]{2} [a-z]{2,} /.test(text)));
    note("a command or internal path", texts("details .said")
        .filter((text) => /safelight [a-z]|(^|\s)--[a-z]|(^|\s)\/(media|run|tmp)\//.test(text)));
    note("not for the keyboard", shown("body *").filter((one) =>
        one.onclick && !one.matches("button, a[href], input, summary") || one.tabIndex > 0));
    if (!window.world?.ended && !["start", "locked"].includes(part("screen").dataset.name) &&
        !shown("[data-does=lock]").some(IN_VIEW))
        faults.push("no button to lock");
    return faults;
})()""".replace("IN_VIEW", IN_VIEW)
# A real lock would end the journey, so the request for it is caught. The window's server counts the
# minutes itself, unless the page reports activity.
STAYS_UNLOCKED = """(async () => {
    const playing = [...document.querySelectorAll("video, audio")].some((one) => !one.paused);
    if (world.ended || playing)
        return false;
    if (!window.guard) // A test may be holding the app's replies back.
        await poll();
    const { post } = host, requests = [];
    host.post = (route, fields) => new Promise(() => requests.push({ route, ...fields }));
    if (window.guard) {
        guard.touched -= 601000;
        guardWork(false);
    } else {
        poll();
    }
    host.post = post;
    return !requests.some((one) => window.guard ? one.route === "/lock" : one.touched === false);
})()"""
RUN_AXE = """axe.run({ resultTypes: ["violations"], preload: false })
    .then((got) => got.violations.map((one) => one.id + " " + one.nodes[0].html))"""


def check(page, screen):
    """Adds to LOOKED and AXED."""
    if AXE.exists() and page.run("typeof axe") == "undefined":
        page.run(AXE.read_text("utf-8"))
    faults = ["it does not lock after ten minutes"] if page.run(STAYS_UNLOCKED) else []
    page.run("window.testTriesLanguages = true")
    for language, size, theme, with_axe in VIEWS:
        view = f"{language}-{size[0]}"
        page.speak(language)
        page.size(*size)
        page.call("Emulation.setEmulatedMedia",
                  features=[{"name": "prefers-color-scheme", "value": theme}])
        assert (page.run("document.dir") == "rtl") == (language in ("fa", "ar"))
        faults += [f"{view}: {fault}" for fault in page.run(FAULTS)]
        if with_axe and AXE.exists():
            found = [f"{view}: {fault}" for fault in page.run(RUN_AXE)]
            AXED.setdefault(screen, []).extend(found)
            report(screen, found)
        if "SL_PICTURES" in os.environ and size == LAPTOP:
            pathlib.Path(os.environ["SL_PICTURES"], f"{screen}-{view}.png").write_bytes(
                base64.b64decode(page.call("Page.captureScreenshot")["data"]))
    page.speak("en")
    faults += [one for one in page.complaints if "Failed to load resource" not in one]
    LOOKED.setdefault(screen, []).extend(faults)
    report(screen, faults)


def report(screen, faults):
    """The last cases of a test fail for them. This is for whoever runs one case alone."""
    for fault in faults:
        print(f"# screen {screen}: {fault!r}", flush=True)
