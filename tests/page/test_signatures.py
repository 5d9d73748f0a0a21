#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""voice.html in a real browser, opened from the disk: of every letter it says what `safelight
release check` says of the same files, shows no word of a text before enough have signed it, and
asks nobody anything. The letters are signed by ssh-keygen. Prints TAP.

usage: test_signatures.py     SAFELIGHT is the program, SL_SOURCE the source folder. Without a page
                              that page/build made, without chromium or ssh-keygen it is skipped.
                              AXE may name an axe.min.js, which then judges each screen.
"""
import base64
import hashlib
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from typing import Any, Callable, Iterator

from browser import Browser
from release_folders import FILES, WITHDRAWN, films, in_a_mail, put, write_list
from short_form import SHORT_FORM
from signers import COUNT, MAKERS, Makers

SAFELIGHT = os.environ["SAFELIGHT"]
PAGE = pathlib.Path(os.environ["SL_SOURCE"], "build-page", "voice.html")
CANARY = "canary"
LETTER = f"To the festival.\n\nWe show it. فیلم را نشان می‌دهیم. <b>{CANARY}</b>\n"
# Words of a made-up language, which is written from the right.
PO = r"""msgid ""
msgstr "Content-Type: text/plain; charset=UTF-8\n"

msgid "Yes."
msgstr "Aye."

msgid "Signed by the film-makers: %u of %u signed this text."
msgstr "Makers: %u, %u."

msgid "Did they sign this?"
msgstr "Theirs, or </script>?"
"""
# The steps that are repeated in the JavaScript build of the C code. The others add nothing there.
WITHOUT_WASM = ("says_what_the_command_says", "says_the_same_of_films",
                "notices_every_changed_byte", "draws_while_it_reads_a_film",
                "tells_of_a_later_voice", "speaks_the_language_that_was_chosen",
                "does_not_judge_when_it_was_altered", "asks_nobody")
SHORT_STEPS = {
    "wasm": ("says_what_the_command_says", "says_the_same_of_films",
             "says_the_same_of_what_the_program_made", "tells_of_a_later_voice",
             "does_not_judge_when_it_was_altered", "asks_nobody"),
    "javascript": ("tells_of_a_later_voice", "asks_nobody")}
SHOWN = """[...document.querySelectorAll('#found section')].map((card) => ({
    code: card.dataset.code, why: card.querySelector('.why').textContent,
    undone: [...card.querySelectorAll('.note')].some((note) =>
        /^A mail program had changed/.test(note.textContent)),
    letter: [...card.querySelectorAll('.letter')].map((letter) => letter.textContent).join() }))"""


def command_says(path: pathlib.Path, voice: pathlib.Path) -> tuple[str, str, bool]:
    """The outcome of the command on a text or a film's folder, its sentence, and whether it undid
    what mail had done."""
    done = subprocess.run([SAFELIGHT, "--json", "release", "check", path, "--voice", voice],
                          capture_output=True, text=True, check=False)
    said = json.loads(done.stdout)
    sentence = said.get("sentence") or said.get("error", "")
    sentence = sentence.split("\n  see: ")[0]  # where to read on in a terminal
    return said["code"], sentence, said.get("undone", False)


class Case:
    """A text and what lies beside it, in a folder of its own."""

    def __init__(self, folder: pathlib.Path, name: str, text: bytes,
                 signatures: dict[int, bytes]) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        self.text = folder / name
        self.files = [self.text]
        self.text.write_bytes(text)
        bare = re.sub(r"(.)\.txt$", r"\1", name)
        for i, signature in signatures.items():
            self.files.append(folder / f"{bare}.{i}.sig")
            self.files[-1].write_bytes(signature)

    def lay(self, files: dict[str, bytes]) -> None:
        """Put these beside it."""
        for name, content in files.items():
            self.files.append(self.text.with_name(name))
            self.files[-1].write_bytes(content)

    def command_says(self, voice: pathlib.Path) -> tuple[str, str, bool]:
        """The same of this text."""
        return command_says(self.text, voice)


def cases(folder: pathlib.Path, makers: Makers) -> Iterator[tuple[str, Case]]:
    """Every way in which a letter may arrive; the voice it is held against, and the case."""
    good = LETTER.encode()
    by = {i: makers.sign(i, good) for i in range(1, COUNT + 2)}
    three = {i: by[i] for i in (1, 3, 5)}
    said = f"# original: {'ab' * 32}\n{CANARY}\n".encode()
    hidden = f"{CANARY}\n\u202eb\n".encode()
    ours = f"# SAFELIGHT OBJECTION 1\n# {CANARY}\n".encode()
    many: list[tuple[str, bytes, dict[int, bytes]]] = [
        ("letter.txt", good, three), ("letter.txt", good, {i: by[i] for i in range(1, COUNT + 1)}),
        ("letter.txt", good, {1: by[1], 4: by[4]}), ("letter.txt", good, {}),
        ("letter.txt", good, {2: by[COUNT + 1]}),
        ("letter.txt", good, {1: by[1], 2: by[1], 3: by[1]}),
        ("letter.txt", good, {**three, COUNT + 1: by[COUNT + 1]}),
        ("letter.txt", good.replace(b"show", b"hide"), three),
        ("letter.txt", good, {1: by[1][:150]}), ("letter.txt", good, {1: b""}),
        ("letter.txt", good, {1: by[1] * 20, 2: by[2]}),
        ("letter.txt", good.replace(b"\n", b"\r\n"), three),
        ("letter.txt", b"\xef\xbb\xbf" + good, three), ("letter.txt", good[:-1], three),
        ("letter.txt", LETTER.encode("utf-16"), three),
        ("letter.txt", good.replace(b"\n", b" \t\n") + b"\n\n", three),
        ("letter", good, three), (".txt", good, three), ("letter.TXT", good, three),
        ("letter.txt", said, {i: makers.sign(i, said) for i in three}),
        ("letter.txt", hidden, {i: makers.sign(i, hidden) for i in three}),
        ("letter.txt", ours, {i: makers.sign(i, ours) for i in three}),
        ("letter.txt", b"", three), ("letter.txt", good * 2000, three),
    ]
    for number, (name, text, signatures) in enumerate(many):
        yield "makers", Case(folder / f"m{number}", name, text, signatures)
    for number, (name, files) in enumerate(renamed(by)):
        case = Case(folder / f"n{number}", name, good, {})
        case.lay(files)
        yield "makers", case
    yield "person", Case(folder / "p1", "letter.txt", good, {1: by[1]})
    yield "person", Case(folder / "p2", "letter.txt", good + b"x", {1: by[1]})
    yield "person", Case(folder / "p3", "letter.txt", good, {1: by[2]})


def renamed(by: dict[int, bytes]) -> Iterator[tuple[str, dict[str, bytes]]]:
    """The same letter as browsers, messengers and mail leave it: its name, and what lies beside."""
    three = (1, 3, 5)
    yield "letter (1).txt", {f"letter.{i}.sig": by[i] for i in three}
    yield "letter (1).txt", {f"letter.{i} (1).sig": by[i] for i in three}
    yield "letter.txt", {f"letter.{i}.sig.txt": by[i] for i in three}
    yield "letter.txt", {f"{i}.txt": b"\xef\xbb\xbf" + by[i].replace(b"\n", b"\r\n") for i in three}
    yield "letter.txt", {f"letter.{i}.sig": by[i].decode().encode("utf-16") for i in three}
    yield "letter.txt", {"mail.eml": in_a_mail(by[i] for i in three)}
    yield "letter.txt", {"mail.txt": in_a_mail([by[1]]), "letter.3.sig": by[3]}
    yield "letter.txt", {"letter.1.sig": by[3], "letter.2.sig": by[5], "letter.3.sig": by[1]}
    yield "letter.txt", {f"{i}.sig": by[COUNT + 1] for i in three}


def is_around(signature: bytes, at: int) -> bool:
    """Whether that byte is none of the signature itself: a line's end, a blank, or what stands
    around it, as in a mail."""
    return (not signature.index(b"BEGIN") <= at < signature.rindex(b"-----") or
            chr(signature[at]) == "\n" or chr(signature[at] ^ 1) in "\n\r\t ")


def changed(folder: pathlib.Path, makers: Makers) -> Iterator[Case]:
    """A small letter of one person, each byte of it and of its signature changed once."""
    text = b"We show it.\n"
    signature = makers.sign(1, text)
    for at in range(len(text)):
        wrong = text[:at] + bytes([text[at] ^ 1]) + text[at + 1:]
        yield Case(folder / f"text-{at}", f"text-{at:03}.txt", wrong, {1: signature})
    for at in range(len(signature)):
        wrong = signature[:at] + bytes([signature[at] ^ 1]) + signature[at + 1:]
        yield Case(folder / f"then-{at}", f"then-{at:03}.txt", text, {1: wrong})
    yield Case(folder / "whole", "whole.txt", text, {1: signature})


class Test:
    """The page, in one browser."""

    def __init__(self, browser: Browser, folder: pathlib.Path, makers: Makers) -> None:
        self.browser, self.folder, self.makers = browser, folder, makers

    def open(self, whose: str, made: pathlib.Path = PAGE) -> pathlib.Path:
        """The page of that voice, ready."""
        page = self.folder / f"{whose}.html"
        page.write_text(made.read_text("utf-8").replace(
            "@VOICE.txt@", self.makers.voices[whose].read_text()), "utf-8")
        self.browser.open(page)
        self.browser.wait("!document.getElementById('page').hidden")
        return page

    def judge(self, files: list[pathlib.Path], field: str = "#files") -> list[dict[str, Any]]:
        """What the page says of these files. Without a field they are dropped on it."""
        self.browser.run("document.getElementById('found').textContent = ''")
        if field:
            self.browser.choose(field, files)
        else:
            self.browser.drop(files)
        self.browser.wait("document.querySelector('#found section') !== null")
        shown: list[dict[str, Any]] = self.browser.run(SHOWN)
        return shown

    def verdicts(self) -> Iterator[str]:
        """Where page and command differ, or the page shows too much or too little."""
        whose = ""
        for voice, case in cases(self.folder, self.makers):
            if voice != whose:
                whose = voice
                self.open(voice)
            code, sentence, undone = case.command_says(self.makers.voices[voice])
            shown = self.judge(case.files)[0]
            # Of a file that is missing or too large each speaks in its own words.
            own_words = code == "missing" or case.text.stat().st_size > 2 * 49152 + 8
            same = shown["code"] == code and (own_words or shown["why"] == sentence)
            if not same or shown["undone"] != undone:
                yield f"{case.text.parent.name}: {shown}, the command: {code}, {sentence}, {undone}"
            body = self.browser.run("document.getElementById('page').innerText")
            if (CANARY in body) != (code == "ok") or (CANARY in shown["letter"]) != (code == "ok"):
                yield f"{case.text.parent.name}: {code}, and the page reads {body}"

    def agree(self, film: pathlib.Path, voice: pathlib.Path, wanted: str = "") -> Iterator[str]:
        """Whether page and command say one thing of a film, with these words in it."""
        shown = self.judge([film], "#folder")[0]
        said = command_says(film, voice)
        if (shown["code"], shown["why"], shown["undone"]) != said or wanted not in said[1]:
            yield f"{film.name}: {shown}, the command: {said}; wanted: {wanted}"

    def releases(self) -> Iterator[str]:
        """The same of films: of each folder page and command say one thing."""
        self.open("makers")
        voice = self.makers.voices["makers"]
        top = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        for folder in films(top, self.makers.sign):
            yield from self.agree(folder, voice)
            code = self.browser.run("document.querySelector('#found section').dataset.code")
            if (code == "unsafe") != (folder.name in WITHDRAWN):
                yield f"{folder.name}: {code}"
            known = CANARY in self.browser.run("document.getElementById('page').innerText")
            if known != (code in ("ok", "broken", "unsafe")):
                yield f"{folder.name}: {code}, and its title is {'shown' if known else 'hidden'}"

    def made(self) -> Iterator[str]:
        """The same where the program wrote all of it: the page that `voice` hands out, and the
        folder, before and after one trustee of three is made to sign a withdrawal."""
        top = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        film, given, trustees = top / "film", top / "given", ("t1", "t2", "t3")

        def run(code: int, who: str, *words: object) -> None:
            done = subprocess.run([SAFELIGHT, "--home", top / who, *map(str, words)],
                                  capture_output=True, text=True, check=False,
                                  stdin=subprocess.DEVNULL)
            if done.returncode != code:
                raise RuntimeError(f"{words}: exit {done.returncode}\n{done.stderr}")

        def sign(text: pathlib.Path, *who: str) -> None:
            for one in who:
                run(0, one, "approve", hashlib.sha256(text.read_bytes()).hexdigest(), "--yes")

        for one in trustees:
            run(0, one, "trustee", "new", "--name", one, "--out", top / f"{one}.card",
                "--no-passphrase")
        for folder in ("a", "b", "film"):
            (top / folder).mkdir()
        run(0, "maker", "init", "night", "--need", 1, "--quorum", 2, "--locker", "camera",
            "--no-passphrase", *(f"--keeper={one}={top / one},device={one}" for one in "ab"),
            *(f"--trustee={top / one}.card" for one in trustees))
        for one in trustees:
            run(0, one, "trustee", "accept", top / f"{one}.invite")
        run(0, "maker", "signers", "--out", given)
        if not (given / "voice.html").exists():
            yield "the program was built before the page"
            return
        (film / "night.mp4").write_bytes(FILES["film/night.mp4"])
        run(6, "maker", "release", "make", film, "--film", "Night", "--cut", "final")
        sign(film / "RELEASE.txt", "t1", "t2")
        run(0, "maker", "release", "make", film)
        self.browser.open(given / "voice.html")
        self.browser.wait("!document.getElementById('page').hidden")
        yield from self.agree(film, given / "VOICE.txt", "2 of 3 signed. All 4 files are intact.")
        run(6, "maker", "release", "withdraw", film, "--reason", "a mistake")
        sign(film / "WITHDRAWAL.txt", "t1")
        run(6, "maker", "release", "withdraw", film)
        yield from self.agree(film, given / "VOICE.txt",
                              "Not withdrawn: 1 valid signature, 0 objections")

    def film_bytes_changed(self) -> Iterator[str]:
        """Each byte of a list, of a signature, of a file and of the voice, changed once: the page
        takes the film for theirs no more. Nor does the command, which is asked of some."""
        self.open("makers")
        top = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        small = {"a.vtt": FILES["film/night.en.vtt"]}
        put(top, "RELEASE", write_list(top, small), self.makers.sign, (1, 2, 4))
        voice = top.parent / "voice-changed.txt"
        voice.write_text("".join(line for line in self.makers.voices["makers"].open()
                                 if line[:2] not in ("3 ", "5 ")))  # who did not sign
        for file in (top / "a.vtt", top / "RELEASE.txt", top / "RELEASE.2.sig", voice):
            whole = file.read_bytes()
            for at, byte in enumerate(whole):
                file.write_bytes(whole[:at] + bytes([byte ^ 1]) + whole[at + 1:])
                files = {path.name: base64.b64encode(path.read_bytes()).decode()
                         for path in top.iterdir()}
                shown = self.browser.run(f"""(async () => {{
                    part("voice").firstChild.data = {json.dumps(voice.read_text("latin-1"))};
                    const folder = new Map(Object.entries({json.dumps(files)}).map(([name, text]) =>
                        [name, new File([Uint8Array.from(atob(text), (c) => c.charCodeAt(0))],
                            name)]));
                    return new Map(await judgeFilm(folder, () => true, () => 0)).get("code");
                }})()""")
                # A key that gets a free number signs as before.
                same = (is_around(whole, at) if file.suffix == ".sig" else
                        file == voice and whole[at - 1:at + 1] in (b"\n2", b"\n4"))
                said = command_says(top, voice)[0] if at % 16 == 0 else shown
                if (shown == "ok") != same or (said == "ok") != same:
                    yield f"{file.name}, byte {at}: {shown}, the command: {said}"
            file.write_bytes(whole)
        if command_says(top, voice)[0] != "ok":
            yield "it was not whole"

    def bytes_changed(self) -> Iterator[str]:
        """Where a change is missed, by page or command."""
        self.open("person")
        all_cases = list(changed(self.folder / "changed", self.makers))
        shown = [self.judge(case.files)[0] for case in all_cases]
        for case, one in zip(all_cases, shown):
            says = case.command_says(self.makers.voices["person"])
            if (one["code"], one["why"], one["undone"]) != says:
                yield f"{case.text.name}: {one}, the command: {says}"
        good = [case.text.name for case, one in zip(all_cases, shown) if one["code"] == "ok"]
        mine = self.makers.sign(1, b"We show it.\n")
        allowed = [f"then-{at:03}.txt" for at in range(len(mine)) if is_around(mine, at)]
        if good != [*allowed, "whole.txt"]:
            yield f"believed: {good}"

    def plays(self) -> Iterator[str]:
        """A film that is whole can be seen, with its subtitles; one that is not, cannot."""
        self.open("makers")
        top = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        film = top / "film.webm"
        subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=size=64x48:rate=5",
                        "-t", "1", "-c:v", "libvpx", film], check=True, stdin=subprocess.DEVNULL)
        files = {"film.webm": film.read_bytes(), "film.fa.vtt": FILES["film/night.en.vtt"]}
        put(top, "RELEASE", write_list(top, files), self.makers.sign, (1, 2, 4))
        self.judge([top], "#folder")
        self.browser.run("document.querySelector('video').textTracks[0].mode = 'showing'")
        self.browser.wait("document.querySelector('video').readyState > 1 && "
                          "document.querySelector('track').readyState > 1")
        seen = self.browser.run("""(({track}) => [document.querySelector("video").videoWidth,
            track.cues.length, track.label].join())(document.querySelector("track"))""")
        if seen != "64,1,fa":
            yield f"seen: {seen}"
        film.write_bytes(files["film.webm"] + b"x")
        if self.judge([top], "#folder")[0]["code"] != "broken":
            yield "an altered film is theirs"
        put(top, "RELEASE", write_list(top, {"film.webm": b"x"}), self.makers.sign, (1, 2, 4))
        self.judge([top], "#folder")
        self.browser.wait("/cannot play/.test(document.getElementById('found').textContent)")
        if self.browser.run("document.querySelector('video') !== null"):
            yield "an altered film is shown"

    def draws(self) -> Iterator[str]:
        """Who waits for a large film sees how far it is, and may choose something else meanwhile.
        No clock is asked. The disk is as fast as can be: each piece is there at once, so that no
        frame comes but by the page's own pauses, and its verdict would come before them."""
        self.open("makers")
        top = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        put(top, "RELEASE", write_list(top, {"film.mp4": b"x"}), self.makers.sign, (1, 2, 4))
        with (top / "film.mp4").open("wb") as film:
            film.truncate(1 << 28)  # takes no room on the disk
        self.browser.run("""(() => {
            const Given = Response, piece = new Uint8Array(1 << 19);
            window.Response = function (file) {
                let left = file.size / piece.length;
                return left < 2 ? new Given(file) : { body: new ReadableStream({
                    pull: (to) => left-- > 0 ? to.enqueue(piece) : to.close() }) };
            };
            window.drawn = 0;
            (function draw() {
                drawn += !part("reading").hidden && part("bar").value > 0;
                requestAnimationFrame(draw);
            })();
        })()""")
        self.browser.choose("#folder", [top])
        self.browser.wait("drawn > 2 || document.querySelector('#found section') !== null")
        if self.browser.run("drawn") < 3:
            yield "the film was read without a frame"
        text = LETTER.encode()
        case = Case(self.folder / "meanwhile", "letter.txt", text,
                    {i: self.makers.sign(i, text) for i in (1, 2, 4)})
        shown = self.judge(case.files)
        if [one["code"] for one in shown] != ["ok"]:
            yield f"the letter that was chosen meanwhile: {shown}"
        if self.browser.run("!part('reading').hidden"):
            yield "the film is still read"

    def last_counts(self) -> Iterator[str]:
        """What was given last is judged, and nothing wrong from before with it."""
        self.open("makers")
        text, other = LETTER.encode(), LETTER.encode() + b"x\n"
        mine = {i: self.makers.sign(i, text) for i in (1, 2, 4)}
        case = Case(self.folder / "last", "letter.txt", text, mine)
        stranger = Case(self.folder / "stranger", "letter.txt", text,
                        {3: self.makers.sign(COUNT + 1, text)})
        later = Case(self.folder / "later", "later.txt", other, {1: self.makers.sign(1, other)})
        for files, code in (([stranger.files[1]], "missing"), (case.files, "ok"),
                            ([later.files[1]], "missing"), ([later.files[0]], "refused")):
            shown = self.judge(files)
            if [one["code"] for one in shown] != [code]:
                yield f"{files[0]}: {shown}, and not {code}"
            said = self.browser.run("part('found').innerText")
            if "does not know" in said:
                yield f"{files[0]}: {said}"

    def later(self) -> Iterator[str]:
        """Others speak for the makers by now: page and command show whose voice is to be compared
        first, and where there are two of these they believe neither."""
        self.open("makers")
        top, voice = pathlib.Path(tempfile.mkdtemp(dir=self.folder)), self.makers.voices["makers"]

        def strangers(_: int, text: bytes) -> bytes:
            return self.makers.sign(COUNT + 1, text)

        film = top / "film"
        put(film, "RELEASE", write_list(film, FILES), strangers, (1, 2, 4))
        (top / "letter").mkdir()
        put(top / "letter", "letter", LETTER.encode(), strangers, (1, 2))
        others = self.makers.keys[1:]
        for name, keys, code, wanted in (
                ("VOICE", others, "unsafe", "The film-makers have new signing keys. Call"),
                ("VOICE (1)", others[::-1], "refused", "Two different sets of new signing keys")):
            text = (MAKERS + self.makers.lines(keys)).encode()
            for folder in (film, top / "letter"):
                put(folder, name, text, self.makers.sign, (1, 3, 5))
            yield from self.agree(film, voice, wanted)
            shown = self.judge(sorted((top / "letter").iterdir()))
            said = {command_says(one, voice) for one in (top / "letter").glob("*.txt")}
            if {(one["code"], one["why"], one["undone"]) for one in shown} != said or any(
                    one["code"] != code or wanted not in one["why"] for one in shown):
                yield f"{name}: {shown}, the command: {said}"
            found = self.browser.run("part('found').innerText")
            if ("First call somebody you know." in found) != (code == "unsafe"):
                yield f"{name}: another heading"

    def speaks(self) -> Iterator[str]:
        """Its menu has each language by its own name. Who chooses another reads all of it there,
        the last verdict too, with the digits that belong to it."""
        self.open("makers")
        top = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        text = write_list(top, FILES).replace(b"# contact", b"# not before: 2027-05-14\n# contact")
        put(top, "RELEASE", text, self.makers.sign, (1, 2, 4))
        english = self.judge([top], "#folder")
        names = self.browser.run("[...part('languages').options].map((one) => one.text)")
        if sorted(names) != sorted(["English", "العربية", "فارسی", "français"]):
            yield f"languages: {names}"
        read = "['who', 'found'].map((id) => part(id).innerText).join('\\n')"
        for language, wanted in (("fa", "۳|۵|۲۴ اردیبهشت ۱۴۰۶|۱۴ مهٔ? ۲۰۲۷"),
                                 ("fr", "3|5|14 mai 2027"), ("en", "3|5|May 14, 2027")):
            self.browser.run(f"""(part("languages").value = "{language}",
                part("languages").dispatchEvent(new Event("change")), 0)""")
            said = self.browser.run(read)
            if any(not re.search(one, said) for one in wanted.split("|")) or re.search(
                    "[\x01\x02]" if language != "fa" else "[\x01\x02]|[0-9] ", said):
                yield f"in {language}: {said}"
        if self.browser.run(SHOWN) != english:
            yield f"{self.browser.run(SHOWN)}, and at first {english}"

    def prints(self) -> Iterator[str]:
        """On paper stands the verdict, dark on white, and nothing to press. There is a light page,
        too, for who wants one."""
        self.open("makers")
        text = LETTER.encode()
        self.judge(Case(self.folder / "printed", "letter.txt", text,
                        {i: self.makers.sign(i, text) for i in (1, 2, 4)}).files)
        light = """((name) => Math.min(...getComputedStyle(document.querySelector(name)).
            backgroundColor.match(/[0-9]+/g).slice(0, 3)) > 200)('body')"""
        for how, media, scheme in (("dark", "", "dark"), ("light", "", "light"),
                                   ("paper", "print", "dark")):
            self.browser.call("Emulation.setEmulatedMedia", media=media,
                              features=[{"name": "prefers-color-scheme", "value": scheme}])
            if self.browser.run(light) != (how != "dark"):
                yield f"the ground is wrong: {how}"
        said = self.browser.run("document.body.innerText")
        if "Yes." not in said or CANARY not in said or "Choose" in said:
            yield f"on paper: {said}"
        self.browser.call("Emulation.setEmulatedMedia", media="", features=[])

    def one_by_one(self) -> Iterator[str]:
        """A phone gives one file at a time."""
        self.open("makers")
        text = LETTER.encode()
        case = Case(self.folder / "phone", "letter.txt", text,
                    {i: self.makers.sign(i, text) for i in (1, 2, 4)})
        for files, code in (([case.files[1]], "missing"), ([case.files[0]], "refused"),
                            ([case.files[2]], "refused"), ([case.files[3]], "ok"),
                            ([case.files[0]], "missing")):
            shown = self.judge(files)
            if [one["code"] for one in shown] != [code]:
                yield f"{files[0].name}: {shown}, and not {code}"
        for content, advice in (b"PK\3\4", "Extract it"), (b"{\\rtf1 Dear}", "rich text"):
            case.text.write_bytes(content)
            shown = self.judge([case.text])
            if shown[0]["code"] != "usage" or advice not in shown[0]["why"]:
                yield f"{content!r}: {shown}"

    def dropped(self) -> Iterator[str]:
        """What is dropped on it is judged as what is chosen; a folder has a button of its own."""
        self.open("makers")
        text = LETTER.encode()
        case = Case(self.folder / "dropped", "letter.txt", text,
                    {i: self.makers.sign(i, text) for i in (1, 2, 4)})
        for files, code in ((case.files, "ok"), (case.files[:3], "refused"),
                            ([case.text.parent], "usage")):
            shown = self.judge(files, "")
            if [one["code"] for one in shown] != [code]:
                yield f"{len(files)} files: {shown}, and not {code}"

    def bare(self) -> Iterator[str]:
        """Where no script runs it says so, in every language that it has, and nothing else."""
        page = self.folder / "bare.html"
        page.write_text(PAGE.read_text("utf-8"), "utf-8")
        self.browser.call("Emulation.setScriptExecutionDisabled", value=True)
        self.browser.call("Page.navigate", url=page.as_uri())
        while self.browser.run("document.readyState") != "complete":
            time.sleep(0.01)
        said = self.browser.run("document.body.innerText").split("\n\n")
        self.browser.call("Emulation.setScriptExecutionDisabled", value=False)
        languages = re.findall('<p lang="([a-z]+)"', PAGE.read_text("utf-8"))
        if not said[0].startswith("If nothing else appears here, this program cannot run the"):
            yield f"it says {said}"
        if len(said) != 1 + len(languages):
            yield f"{len(said)} sentences, and these languages besides English: {languages}"

    def altered(self) -> Iterator[str]:
        """A page whose voice was changed judges nothing."""
        page = self.open("makers")
        page.write_text(page.read_text("utf-8").replace("# need: 3", "# need: 1"), "utf-8")
        self.browser.open(page)
        self.browser.wait("!document.getElementById('page').hidden")
        if "Do not use this page" not in self.browser.run("document.body.innerText"):
            yield self.browser.run("document.body.innerText")
        if self.browser.run("document.getElementById('files') !== null"):
            yield "it still takes files"

    def silence(self) -> Iterator[str]:
        """It asked for nothing but itself, and cannot ask when it is made to."""
        # blob: is a film on this disk; data: are the signs on the buttons that play it.
        yield from (url for url in self.browser.requests
                    if not url.startswith(("file://", "blob:", "data:")))
        yield from self.browser.complaints
        self.open("makers")
        with socket.create_server(("127.0.0.1", 0)) as server:
            address = f"http://127.0.0.1:{server.getsockname()[1]}/"
            if self.browser.run(f"fetch('{address}').then(() => 'out', () => 'kept')") != "kept":
                yield "fetch() went out"
            self.browser.run(f"new Promise((done) => {{ const image = new Image(); "
                             f"image.onload = image.onerror = done; image.src = '{address}'; }})")
            server.setblocking(False)
            try:
                server.accept()
                yield "somebody was asked"
            except BlockingIOError:
                pass

    def languages(self) -> Iterator[str]:
        """Built again elsewhere it is the same, but for a language that joined the catalogue."""
        if not shutil.which("emcc"):
            return
        again, po = self.folder / "again", self.folder / "po"
        again.mkdir()
        po.mkdir()
        out = again / "voice.html"
        (po / "ar.po").write_text(PO, "utf-8")
        subprocess.run([sys.executable, PAGE.parents[1] / "page" / "make.py",
                        PAGE.parent / "sources", again, po, "--only", "voice.html"], check=True,
                       stdout=subprocess.DEVNULL)
        words = re.compile('(?<=id="catalogue">).*(?=</script>)|<p lang=.*?</p>')
        for page in again.glob("*.html"):
            one, other = (words.sub("", file.read_text("utf-8"))
                          for file in (page, PAGE.with_name(page.name)))
            if one != other:
                yield f"two builds of {page.name} differ"
        self.browser.call("Emulation.setUserAgentOverride", userAgent="", acceptLanguage="ar-EG,en")
        self.open("makers", out)
        heading = self.browser.run("document.dir + document.querySelector('h1').textContent")
        text = LETTER.encode()
        case = Case(self.folder / "spoken", "letter.txt", text,
                    {i: self.makers.sign(i, text) for i in (1, 2, 3)})
        shown = self.judge(case.files)[0]["why"]
        if (heading, shown) != ("rtlTheirs, or </script>?", "Makers: ٣, ٥."):
            yield f"{heading}, {shown}"
        self.browser.call("Emulation.setUserAgentOverride", userAgent="", acceptLanguage="en")

    def starts(self) -> Iterator[str]:
        """The build takes no page that starts in one of its forms only."""
        if not shutil.which("node"):
            return
        whole, page = PAGE.read_text("utf-8"), self.folder / "starts.html"
        loader = self.folder / "loader.js"
        subprocess.run(["esbuild", PAGE.parents[1] / "page/common/wasm.ts", "--bundle",
                        "--global-name=loader", f"--outfile={loader}", "--log-level=error"],
                       check=True)
        for text, form in ((whole, ""), (whole.replace("function compiled(", "(", 1), "JavaScript"),
                           (whole.replace('id="wasm">AGFz', 'id="wasm">AAFz', 1), "WebAssembly")):
            page.write_text(text, "utf-8")
            done = subprocess.run(["node", PAGE.parents[1] / "page/start.js", page,
                                   "page_verify_letter", loader],
                                  capture_output=True, text=True, check=False)
            if (done.returncode == 0) != (form == "") or form not in done.stderr:
                yield f"broken {form}: {done.returncode}, {done.stderr}"

    def screens(self) -> Iterator[str]:
        """Nothing is cut at the side of a phone; axe finds nothing."""
        axe = os.environ.get("AXE")
        whole = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        *_, back = films(whole, self.makers.sign)
        for width in (390, 1300):
            self.browser.size(width)
            for case in ("", "m0", "m2", "m3", "film", "back"):
                self.open("makers")
                if case in ("film", "back"):
                    self.judge([back if case == "back" else whole / "whole"], "#folder")
                elif case:
                    self.judge(sorted((self.folder / case).iterdir()))
                if self.browser.run("document.documentElement.scrollWidth > innerWidth"):
                    yield f"{case} is wider than {width} pixels"
                if axe:
                    self.browser.run(pathlib.Path(axe).read_text("utf-8") + "; 0")
                    found = self.browser.run("axe.run().then((all) => JSON.stringify("
                                             "all.violations.map((one) => one.id)))")
                    if json.loads(found):
                        yield f"{case} at {width} pixels: axe says {found}"


def main() -> int:
    """Run everything as WebAssembly, and some steps again in a browser that has none."""
    if not PAGE.exists() or not shutil.which("chromium") or not shutil.which("ssh-keygen"):
        print("1..0 # SKIP no page was built (page/build), or no chromium or ssh-keygen is here")
        return 0
    number, failed = 0, 0
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        makers = Makers(folder)
        for way, flags in (("wasm", []), ("javascript", ["--js-flags=--noexpose-wasm"])):
            with Browser(*flags) as browser:
                test = Test(browser, folder, makers)
                steps: dict[str, Callable[[], Iterator[str]]] = {
                    "says_what_the_command_says": test.verdicts,
                    "says_the_same_of_films": test.releases,
                    "says_the_same_of_what_the_program_made": test.made,
                    "notices_every_changed_byte": test.bytes_changed,
                    "notices_every_changed_byte_of_a_film": test.film_bytes_changed,
                    "plays_a_film_that_is_whole": test.plays,
                    "draws_while_it_reads_a_film": test.draws,
                    "judges_what_was_given_last": test.last_counts,
                    "tells_of_a_later_voice": test.later,
                    "speaks_the_language_that_was_chosen": test.speaks,
                    "can_be_light_and_printed": test.prints,
                    "takes_files_one_by_one": test.one_by_one,
                    "takes_what_is_dropped_on_it": test.dropped,
                    "says_where_it_runs_without_a_script": test.bare,
                    "does_not_judge_when_it_was_altered": test.altered,
                    "is_started_by_the_build": test.starts,
                    "fits_phone_and_screen": test.screens,
                    "is_built_alike_and_learns_languages": test.languages,
                    "asks_nobody": test.silence,
                }
                if SHORT_FORM:
                    steps = {what: steps[what] for what in SHORT_STEPS[way]}
                elif way != "wasm":
                    steps = {what: steps[what] for what in WITHOUT_WASM}
                for what, step in steps.items():
                    bad = list(step())
                    number += 1
                    failed += bool(bad)
                    for line in bad:
                        print("#", line.replace("\n", "\n# "))
                    print("not ok" if bad else "ok", number, "-", f"page__{what}_as_{way}",
                          flush=True)
    print(f"1..{number}")
    return failed != 0


if __name__ == "__main__":
    sys.exit(main())
