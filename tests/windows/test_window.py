#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The window of safelight.exe under Wine, in Chromium. browser_relay.c takes the place of Edge."""
import contextlib
import http.client
import os
import pathlib
import re
import subprocess
import sys
import urllib.parse

from wine import LINUX, TOP, Wine, check, finish

os.environ.update(SAFELIGHT=str(LINUX), SL_SOURCE=str(TOP))
sys.path.append(str(TOP / "tests/page"))
from backup_screens import LAST_BACKUP  # noqa: E402
from laptop import until  # noqa: E402
from setup_screens import choose_passphrases, name_disks, use_disk  # noqa: E402
from window import AXED, LOOKED, Screens  # noqa: E402

CLIP = "DCIM/100CANON/MVI_0001.MP4"
KEEPERS = "EF"
# The header of the page's next request.
AUTHORIZATION = """new Promise((done) => { const real = fetch; fetch = (route, request) => {
    fetch = real; done(request.headers.Authorization); return real(route, request); }; })"""


class Window(Screens):
    """Starts `safelight web`, and opens the page that Edge would have opened."""

    def __init__(self, w):
        self.report = w.prefix / "drive_c/relay.txt"
        self.program = w.start("web")
        relay, *self.arguments = until(
            lambda: self.report.exists() and self.report.read_text("latin-1").splitlines(),
            self.program.err.read_text)
        url = urllib.parse.urlparse(self.arguments[-1].removeprefix("--app="))
        start = w.prefix / "drive_c" / urllib.parse.unquote(url.path).removeprefix("/C:/")
        self.runtime, self.relay = start.parents[1], f"127.0.0.1:{relay}"
        self.host, self.token = re.search(r"url=http://(.*)/#(\w+)", start.read_text()).groups()
        super().__init__(f"--host-resolver-rules=MAP {self.host} {self.relay}, MAP * ~NOTFOUND")
        self.size(1300)
        self.call("Page.navigate", url=f"http://{self.host}/#{self.token}")
        self.has("main h1")

    def status(self, address, target="/", body=None):
        """Sends a request with this window's own key."""
        connection = http.client.HTTPConnection(address)
        connection.request("POST" if body else "GET", target, body,
                           {"Host": self.host, "Authorization": self.run(AUTHORIZATION)})
        return connection.getresponse().status

    def choose_passphrase(self, screen):
        self.has(f"#at-{screen}")
        passphrase = self.text(".paper")
        self.answer(screen, first=passphrase, twice=passphrase)
        return passphrase

    def step(self, name, reply="yes", action=lambda: None):
        """Waits for a step of the guided offload, does what it asks, and replies."""
        self.has(f"#at-step-{name}")
        action()
        self.has(f'[data-does="{reply}"]')
        if name not in LOOKED:
            self.look(name)
        asked = self.run(f"{LAST_BACKUP}.step_number")
        self.click(reply)
        self.wait(f"{LAST_BACKUP}?.step_number !== {asked} || {LAST_BACKUP}.ended")


def install_relay(w):
    done = w.run("web")
    check(done.code != 0 and "web --print" in done.err, "without Edge, it names the way on", done)
    edge = w.prefix / "drive_c/Program Files (x86)/Microsoft/Edge/Application/msedge.exe"
    edge.parent.mkdir(parents=True)
    subprocess.run(["x86_64-w64-mingw32-gcc-posix", "-Wall", "-Werror", "-static", "-o", edge,
                    TOP / "tests/windows/browser_relay.c", "-lws2_32"], check=True)


def guard(window):
    check("--inprivate" in window.arguments and window.token not in str(window.arguments),
          "the browser is private, and its command line has no token", window.arguments)
    for request in (("/",), ("/state", "{}\n")):
        got = [window.status(address, *request) for address in (window.relay, window.host)]
        check(got == [200, 403], f"{request[0]} is refused to a caller of unknown account", got)
    mode = window.runtime.stat().st_mode & 0o777  # Wine gives the owner's rights to its group too
    check(mode & 0o007 == 0, "the runtime folder is private", oct(mode))


def create_production(w, window):
    window.click("new-film")
    window.click("alone")
    use_disk(window, "key", "G:")
    use_disk(window, "copy", "H:")
    window.look("disks")
    check("E: RED" in window.text() and "/media" not in window.text(),
          "a disk is shown by its letter and label", window.text())
    disks = window.run("world.disks.map((disk) => disk.name).filter((name) => /^[EF]:/.test(name))")
    name_disks(window, dict(zip(sorted(disks), ("red", "blue"))))
    passphrases = choose_passphrases(window)
    window.answer("last-yes", name="film")
    window.click("skip")
    window.has("#at-founded")
    check(all((w.folder / letter / "safelight").is_dir() for letter in "GH"),
          "the production is created, with its key on two sticks")
    for letter in "GH":
        w.unplug(letter)
    window.click("on")
    return passphrases


def copy_card(w, window, button):
    window.click(button)
    if button == "again":  # The card's form has the question, but a retry does not pass it.
        window.step("source")
    window.step("pull-card", action=lambda: w.unplug("K"))


def going_back_and_stale_replies(window):
    window.has(".waiting input")
    window.run("document.querySelector('.waiting input').value = 'A001'")
    window.click("not-both")
    window.step("source")
    got = window.run("""(({ run, step_number }) => Promise.all(
        [[-1, "yes"], [1, "yes"], [0, "yes\\nyes"]].map(([by, reply]) =>
            host.post("/reply", { run, step_number: step_number + by }, reply)
                .then(({ status }) => status))))""" + f"({LAST_BACKUP})")
    check(got == [409, 409, 400], "a reply answers only the question that is shown", got)
    window.step("one-drive", "back")
    window.has(".waiting input")
    check(window.count(".stripe") == 0, "Back returns to the card's name", window.text())


def skipped_step(w, window):
    copy_card(w, window, ".waiting [type=submit]")
    window.step("pull-disk", "no")
    window.step("return-card", "returned-K:", lambda: w.drive("K"))
    window.reads("Do not format A001")
    window.look("red")
    check(not window.filled() and "the copy is not proved" in window.text(),
          "with a step skipped, the card is red", window.text())


def derived_key_counts(w):
    """How many results of scrypt the server has passed to each running command."""
    counts = []
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if os.fsencode(w.prefix) in (process / "environ").read_bytes():
                counts += re.findall(rb"-derived=(\d+)", (process / "cmdline").read_bytes())
    return [int(count) for count in counts]


def every_step(w, window):
    copy_card(w, window, "again")
    counts = derived_key_counts(w)
    check(counts and min(counts) > 0, "a command gets the key that an earlier one derived", counts)
    for letter in KEEPERS:
        window.step("pull-disk", action=lambda: w.unplug(letter))
        window.at("step-return-disk")
        w.drive(letter)
    window.step("return-card", "returned-K:", lambda: w.drive("K", w.folder / "other-card"))
    window.reads("That is another card")
    w.unplug("K")
    window.wait("host.isKnown() && !world.disks.some((disk) => disk.card)")
    window.step("return-card", "returned-L:", lambda: w.drive("L", w.folder / "K"))
    window.reads("You confirmed the unplugging, and one drive per card.", ".verdict")
    window.look("green")
    check(window.filled() == {"green"} and "L:" in window.text(".page-head"),
          "with every step it is green, also under another letter", window.text())
    w.unplug("L")
    w.drive("G")
    window.reads("Earlier: ")
    check("You confirmed the unplugging" in window.text(), "an earlier verdict keeps its condition")


def other_screens(w, window, passphrase):
    edit = w.drive("M")
    window.click("switch-key")
    window.click("#at-which-key .choice:has(.icon-key)")
    if window.screen() == "passphrase":
        window.answer("passphrase", passphrase=passphrase)
    window.place("footage")
    window.click("clip")
    window.reads("this window cannot play clips")
    window.look("no-mount")
    window.click("save-roll-A001")
    window.click("disk-M:")
    window.reads("A001 is saved")
    check((edit / "A001" / CLIP).read_bytes() == (w.folder / "K" / CLIP).read_bytes()
          and "M:\\A001" in window.text(), "the roll is restored byte for byte", window.text())
    window.place("keepers")
    window.click("add-keeper")
    check(window.screen() == "new-disk", "no remote keeper is offered", window.text())
    window.click("back")
    window.click("repair")
    window.reads("The film is in good health")


def checklist(window):
    for does in ("switch-key", "new-film", "alone", "checklist"):
        window.click(does)
    window.click("disk-M:")
    window.choose_passphrase("film-passphrase")
    window.answer("setup-people")
    window.click("#at-setup-disks [data-does=back]")
    window.has("#at-checklist [data-does=add-disks]")
    check(window.count("[data-does=add-server]") == 0, "the checklist offers only disks")


def kill_and_restart(w, window, passphrases):
    size = window.run("""(async () => {
        const job = JSON.parse(
            (await host.post("/run", { errand: "trustee-page", session: world.session })).text);
        while ((await host.post("/answer", job)).status === 202)
            await new Promise((done) => setTimeout(done, 100));
        return (await host.outputOf(job)).size; })()""")
    window.program.kill()
    window.program.wait()
    window.report.unlink()
    left = [file for file in window.runtime.rglob("*") if file.is_file()]
    check(not any(one.encode() in file.read_bytes() for file in left for one in passphrases),
          "a kill leaves no passphrase in the runtime folder")
    witness = w.folder / "witness"
    os.link(next(window.runtime.glob("file-*")), witness)
    with Window(w) as second:
        check({file.name for file in left if file.exists()} == {"serves", "turn"} and size > 0
              and witness.read_bytes() == bytes(size), "the next start erases what a kill left")
        second.report.unlink()
        done = second.program.done()
    check(done.code == 0 and sorted(os.listdir(window.runtime)) == ["serves", "turn"],
          "closing the browser ends the program, and removes the profile", done)
    window.runtime.chmod(0o755)
    done = w.run("web")
    check(done.code != 0 and "is not private" in done.err, "it refuses a readable folder", done)


def main():
    with Wine() as w:
        for card in ("K", "other-card"):
            (w.folder / card / CLIP).parent.mkdir(parents=True)
            (w.folder / card / CLIP).write_bytes(os.urandom(3_000_000))
        for letter in KEEPERS + "GH":
            w.drive(letter)
        (w.folder / "E/.windows-label").write_text("RED\n")
        install_relay(w)
        with Window(w) as window:
            guard(window)
            passphrases = create_production(w, window)
            w.drive("K")
            going_back_and_stale_replies(window)
            skipped_step(w, window)
            every_step(w, window)
            other_screens(w, window, passphrases[0])
            checklist(window)
            kill_and_restart(w, window, passphrases)
    check(not any([*LOOKED.values(), *AXED.values()]), "every screen fits, in four languages",
          (LOOKED, AXED))
    finish()


main()
