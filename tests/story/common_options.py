#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every command and subcommand heeds every common option, before it, after it, and in the
environment. Commands and options come from the program's own help, so a new one fails here until
it has a row below. An option that selects a home, a production or a passphrase is given a value
that cannot work: the error must name that value. The short form only looks for missing rows.
Prints TAP.

usage: common_options.py SAFELIGHT
"""
import json
import os
import re
import subprocess
import sys
import tempfile
from typing import Iterator

SAFELIGHT = os.path.abspath(sys.argv[1])
ID = "0123456789ab"
HOME, PRODUCTION, PASSPHRASE = "home", "production", "passphrase"
ALL = {HOME, PRODUCTION, PASSPHRASE}
PERSON = {HOME, PASSPHRASE}  # about the home's person, whatever the production
NOTHING: set[str] = set()

# Arguments with which each command gets as far as its home, and what it needs there.
COMMANDS = {
    "acks": ("text.txt", ALL),
    "app": ("--out missing/page", NOTHING),
    "approve": (f"{ID} --yes", ALL),
    "cards": ("", NOTHING),
    "check": ("", ALL),
    "check-in": ("", ALL),
    "confirm": (ID, ALL),
    # The checklist and the deposit name their own productions.
    **{f"entrust {step}": ("", PERSON) for step in ("deposit", "check", "receipt")},
    "entrust daily": ("--out new", PERSON),
    "entrust open": ("--out new", PERSON),
    "entrust start": ("--dry-run", PERSON),
    "entry list": ("", ALL),
    "entry show": (f"{ID} --out new", ALL),
    "entry verify": ("text.txt", NOTHING),
    "erase": ("k3 --dry-run", NOTHING),
    "hand-over": ("camera/A --to ana.card --out new", ALL),
    "encrypt": ("-p -o new text.txt", {PASSPHRASE}),
    "decrypt": ("-o new sealed.age", {PASSPHRASE}),
    "help": ("", NOTHING),
    "home abroad": ("--out new", ALL),
    "home forget": ("", {HOME, PRODUCTION}),
    "home on-set": ("--out new", ALL),
    "identify": ("ana.card", NOTHING),
    "init": ("second --keeper a=TOP/k3,device=a --keeper b=TOP/k4,device=b --need 1 --locker c",
             PERSON),
    "invite": ("ana.card --out new", ALL),
    "keep": ("--root missing", NOTHING),
    "keep invite": ("--root missing", NOTHING),
    "keep list": ("--root missing", NOTHING),
    "keep page": ("--root missing", NOTHING),
    "keep renew": ("--root missing NAME", NOTHING),
    "keep revoke": ("--root missing NAME", NOTHING),
    "keeper add": ("c=TOP/k3,device=c", ALL),
    "keeper choose": ("a TOP/k1", ALL),
    "keeper fill": ("a", ALL),
    "keeper list": ("", ALL),
    "keeper lost": ("a", ALL),
    "keeper move": ("a TOP/k3", ALL),
    "keeper test": ("", ALL),
    "keeper try": ("missing", NOTHING),
    "kit": ("camera --out new", ALL),
    "kit list": ("", ALL),
    "kit revoke": ("NAME", ALL),
    "letter make": ("text.txt --at 2 --out new", ALL),
    "letter names": ("names --list", ALL),
    "locker close": ("camera", ALL),
    "locker grant": ("camera ana.card", ALL),
    "locker list": ("", ALL),
    "locker new": ("interviews", ALL),
    "ls": ("", ALL),
    "mail": ("", ALL),
    "mail carry": ("text.txt", ALL),
    "mail forget": ("", ALL),
    "mail make": ("--out new", ALL),
    "mail open": ("text.txt --yes", ALL),
    "mail reply": ("--out new", ALL),
    "mhl verify": ("--roll A card", ALL),
    "motion": ("", ALL),
    "motion maker": ("ana.card", ALL),
    "motion settle": ("--reply none", ALL),
    "motion show": (ID, ALL),
    "motion trustees": ("ana.card bo.card --quorum 2", ALL),
    "mount": ("k3", ALL),
    "offload": ("card --to camera --roll A", ALL),
    "passphrase change": ("", PERSON),
    "passphrase suggest": ("", NOTHING),
    "passphrase test": ("", {PASSPHRASE}),
    "person accept": ("text.txt --yes", PERSON),
    "person list": ("", ALL),
    "person new": ("--name New --out new", PERSON),
    "person restore": ("--out new --words-fd 0", PERSON),
    "person revoke": ("NAME", ALL),
    "person show": ("ana.card", NOTHING),
    "person words": ("", PERSON),
    "receive": ("card new", ALL),
    "refuse": (ID, ALL),
    "rehearse": ("--card missing", NOTHING),
    "release check": ("text.txt", NOTHING),
    "release make": ("card --film Night --cut final", ALL),
    "release object": ("released", ALL),
    "release withdraw": ("released --reason credits", ALL),
    "repair": ("", ALL),
    "report": ("A --out k4", ALL),
    "requests": ("", ALL),
    "restore": ("camera/A new", ALL),
    "scrub": ("missing --out new", NOTHING),
    "seized": ("NAME", ALL),
    "send": ("", ALL),
    # The production's name is inside the encrypted list: setup_checklist.py tests --production.
    **{f"setup {step}": ("", PERSON) for step in ("show", "set", "create", "restart", "close")},
    **{f"setup {step}": ("NAME", PERSON)
       for step in ("person", "keeper", "remove", "take", "message", "sent", "confirm", "differ")},
    "setup start": ("third --situation alone", PERSON),
    "sign": ("text.txt", ALL),
    "signers": ("--out new", ALL),
    "split": ("camera/A/f --size 1 --piece 1 --out new", ALL),
    "status": ("", ALL),
    "testimony add": ("text.txt --to camera", ALL),
    "testimony date": ("", ALL),
    "testimony export": ("--for fund --out new", ALL),
    "testimony list": ("", ALL),
    "testimony page": ("--locker camera --out new", ALL),
    "testimony show": (ID, ALL),
    "testimony sort": (f"{ID} --may fund", ALL),
    "testimony verify": ("missing", NOTHING),
    "trustee accept": ("text.txt --yes", PERSON),
    "trustee new": ("--name New --out new", PERSON),
    "trustee page": ("--out missing/page", NOTHING),
    "trustee show": ("ana.card", NOTHING),
    "trustee verify": ("", ALL),
    "trustee voice": ("--out new", ALL),
    "unlock": ("camera --reason cut", ALL),
    "version": ("", NOTHING),
    "web": ("missing", NOTHING),  # opens no key: tests/web/ checks what it passes on
}
# An option, what it selects, a value that cannot work, what the error says, its variables.
SELECTING: list[tuple[str, str, str, str, list[str]]] = [
    ("--home", HOME, "/dev/null/wrong-home", "wrong-home", ["SAFELIGHT_HOME"]),
    ("--production", PRODUCTION, "wrong-film", "wrong-film", []),
    ("--passphrase-file", PASSPHRASE, "wrong-file", "wrong-file", ["SAFELIGHT_PASSPHRASE_FILE"]),
    ("--passphrase-fd", PASSPHRASE, "987", "987", []),
    ("--passphrase-command", PASSPHRASE, "exit 87", "87", ["SAFELIGHT_PASSPHRASE_COMMAND"]),
]
# These travel with the home, or stay in the command: all are given in every run.
OTHERS = ["--json", "--low-memory", "--limit-up=1M", "--limit-down=1M", "--connections=2",
          "--progress=none", "--quiet", "--verbose"]
ENDING = ["--help", "--version"]  # no command runs
PHRASE = " ".join(["abandon"] * 23 + ["art"])


def run(*arguments: str, env: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    """Without a terminal. TOP in an argument is the working folder."""
    typed = [argument.replace("TOP", os.getcwd()) for argument in arguments]
    return subprocess.run([SAFELIGHT, *typed], input=PHRASE, capture_output=True, text=True,
                          check=False, start_new_session=True, timeout=120,
                          env={"LC_ALL": "C.UTF-8", "PATH": os.environ["PATH"], **(env or {})})


def must(*arguments: str) -> str:
    done = run(*arguments)
    if done.returncode != 0:
        sys.exit(f"Bail out! {arguments}: {done.stderr}")
    return done.stdout


def commands_of_the_program() -> set[str]:
    """From the table of commands, their usage lines, and their own lists of subcommands."""
    found = set()
    for verb in json.loads(must("help", "--json"))["verbs"]:
        name = verb["name"]
        for sub in re.findall(rf"^(?:usage:| {{6}}) safelight {name}(?: ([a-z][a-z-]*))?(?= |$)",
                              must("help", name), re.M):
            found.add(f"{name} {sub}".strip())
        listed = re.search(r"is not one of: (.*)", run(name, "--", "?", "?", "?", "?").stderr)
        found |= {f"{name} {sub}" for sub in (listed[1].split(", ") if listed else [])}
    return found


def prepare() -> None:
    """A production with a passphrase, and the files that the commands name."""
    for folder in "k1", "k2", "k3", "k4", "card", "names", "released":
        os.mkdir(folder)
    release = f"# SAFELIGHT RELEASE 1\n# film: A\n# cut: B\n# files: 1\n{'0' * 64}  a.mp4\n"
    for name, text in {"text.txt": "A text.\n", "card/clip": "x", "pass": "herons cross salt",
                       "released/RELEASE.txt": release}.items():
        with open(name, "w", encoding="utf-8") as file:
            file.write(text)
    for who in "ana", "bo":
        card = json.loads(must("--home", who, "--json", "trustee", "new", "--name", who, "--out",
                               f"{who}.card", "--no-passphrase"))
    must("--home", "locked", "--passphrase-file", "pass", "init", "film", "--need", "1",
         "--keeper", "a=TOP/k1,device=a", "--keeper", "b=TOP/k2,device=b", "--locker", "camera")
    must("--home", "locked", "--passphrase-file", "pass", "home", "abroad", "--out", "spare-key",
         "--new-no-passphrase")
    must("--home", "locked", "--passphrase-file", "pass", "setup", "start", "next", "--situation",
         "alone")
    must("--passphrase-file", "pass", "encrypt", "-p", "-o", "sealed.age", "text.txt")
    with open("names/LETTER.txt", "w", encoding="utf-8") as file:
        file.write(f"Sign.\n# printed with 2 names or more: {card['recipient']}\n")
    for name in "one", "two":
        with open("plain", "w", encoding="utf-8") as file:
            file.write(name.ljust(2048))
        must("encrypt", "-r", card["recipient"], "-o", f"names/{name}", "plain")


def faults_of(command: str) -> Iterator[str]:
    arguments, needs = COMMANDS[command]
    typed = [*command.split(), *arguments.split()]

    def check(options: list[str], env: dict[str, str], says: str, where: str) -> Iterator[str]:
        done = run(*(options + typed if where == "before" else typed + options), env=env)
        said = f"{where}: {options} {env}: {done.returncode}: {done.stderr.strip()}"
        if says not in done.stderr or "unknown option" in done.stderr:
            yield said
        elif "--json" in options and "verb" not in json.loads(done.stdout or "{}"):
            yield "no JSON " + said

    locked = {"SAFELIGHT_HOME": "locked"}
    for where in "before", "after":
        unneeded = [word for option, selects, value, _, _ in SELECTING if selects not in needs
                    for word in (option, value)]
        if unneeded:
            yield from check(unneeded + OTHERS, locked, "", where)
    for option, selects, value, says, variables in SELECTING:
        if selects not in needs:
            continue
        for where in "before", "after":
            yield from check([option, value, *OTHERS], locked, says, where)
        for variable in variables:
            yield from check([], {**({} if selects == HOME else locked), variable: value}, says,
                             "after")


def main() -> bool:
    listed = set(re.findall(r"--[a-z-]+", json.loads(must("help", "--json"))["page"]))
    tried = {row[0] for row in SELECTING} | {word.split("=")[0] for word in OTHERS + ENDING}
    results: dict[str, list[str]] = {
        "every_common_option__is_tried": sorted(listed ^ tried),
        "every_command__is_tried": sorted(commands_of_the_program() ^ set(COMMANDS))}
    if not os.environ.get("SL_SHORT"):
        prepare()
        for command in COMMANDS:
            results[re.sub(r"\W", "_", command) + "__heeds_them"] = list(faults_of(command))
    for number, (name, faults) in enumerate(results.items(), 1):
        for fault in faults:
            print("#", fault.replace("\n", "\n# "))
        print("not ok" if faults else "ok", number, "-", name)
    print(f"1..{len(results)}")
    return any(results.values())


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top:
        os.chdir(top)
        sys.exit(main())
