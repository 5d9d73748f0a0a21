#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`safelight setup` as a script uses it: from nothing to a restored card, and with files that are
repeated, foreign, altered or from a second key. Prints TAP.

usage: setup_checklist.py SAFELIGHT
"""
import email.message
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import traceback

import json_schemas

SAFELIGHT = os.path.abspath(sys.argv[1])
FIVE = ["anahita", "bozorg", "cyrus", "darya", "esther"]
CASES = []
RESULTS = []
File = pathlib.Path


def run(home, command, fails=None):
    """The command's JSON. It must succeed, or fail with the reason code `fails`."""
    done = subprocess.run([SAFELIGHT, "--home", home, "--json", *shlex.split(command)], text=True,
                          stdin=subprocess.DEVNULL, capture_output=True, check=False,
                          start_new_session=True, env={"LC_ALL": "C.UTF-8"})
    answer = json.loads(done.stdout)
    RESULTS.append((command, done.stdout))
    outcome = answer.get("error_kind", "") if done.returncode else None
    assert outcome == fails, (command, outcome, done.stderr)
    return answer


def setup(command="", fails=None):
    return run("director", "setup " + command, fails)


def row(name):
    return next(one for one in setup()["people"] if one["name"] == name)


def taken(command):
    return [(one["kind"], one["name"], one["again"]) for one in setup("take " + command)["taken"]]


def contact(home, name=None):
    run(home, f"person new --name '{name or home}' --out {home}.card --no-passphrase")
    return f"{home}.card"


def planned(situation="trustees", trustees=FIVE, editors=()):
    setup(f"start night --situation {situation} --no-passphrase")
    for disk in "abc":
        os.mkdir(disk)
        setup(f"keeper {disk}={os.getcwd()}/{disk},device={disk}")
    for name in [*trustees, *editors]:
        setup(f"person {name} --role {'trustee' if name in trustees else 'editor'}")
        setup("take " + contact(name))


def send(name):
    File(name + ".txt").unlink(missing_ok=True)
    setup(f"message {name} --out {name}.txt")
    setup("sent " + name)
    return name + ".txt"


def accept(name, call=True):
    File(name + ".reply").unlink(missing_ok=True)
    seen = run(name, f"trustee accept {send(name)} --yes --out {name}.reply")
    if call:
        setup(f"confirm {name} --code '{seen['words']}'")
    setup(f"take {name}.reply")


def join_and_ask(name):
    run(name, f"person accept {send(name)} --yes")
    run(name, f"unlock camera --reason cut --out {name}.request")
    assert taken(name + ".request") == [("request", name, False)]


def kit(name="sara", fails=None, more=""):
    run("director", f"kit camera --out {name}.kit --new-no-passphrase {more}", fails)


def offload():
    os.mkdir("card")
    File("card/clip.mov").write_bytes(os.urandom(50000))
    run("set", "offload card --kit sara.kit --to camera --roll A001")


def restores(home, more=""):
    run(home, f"restore camera/A001 restored {more}")
    assert File("restored/clip.mov").read_bytes() == File("card/clip.mov").read_bytes()


@CASES.append
def two_silent_trustees__do_not_keep_the_editor_from_the_film():
    planned(editors=["eddie"])
    setup("person sara --role crew")
    made = setup("create")
    assert (made["need"], made["quorum"]) == (1, 3)
    assert row("anahita")["next"] == "wait-editor"
    join_and_ask("eddie")
    setup("confirm eddie")
    for name in FIVE[:3]:
        assert row("sara")["next"] == "wait-kit"
        run(name, f"trustee accept {send(name)} --yes --out {name}.ack")
        run(name, f"approve --in {name}.txt --yes --out {name}.answer")
        mail = email.message.EmailMessage()
        mail["From"] = "somebody@example.org"
        mail.set_content("Here it is.")
        mail.add_attachment(File(name + ".ack").read_bytes() + File(name + ".answer").read_bytes(),
                            "application", "octet-stream", filename="reply.txt")
        File("saved.eml").write_bytes(bytes(mail))
        setup("confirm " + name)
        for again in False, True:
            assert taken("saved.eml") == [("acceptance", name, again), ("answer", name, again)]
    assert [row("eddie")["next"], row("sara")["next"]] == ["send-answers", "make-kit"]
    run("eddie", "unlock camera --in " + send("eddie"))
    kit()
    offload()
    restores("eddie")
    assert row("sara")["next"] == "send-kit" and not setup()["copy"]
    run("director", "home abroad --out copy --new-no-passphrase")
    assert setup()["copy"]
    assert len(list(File("director/setup").glob("*.invite"))) == 2
    for file in File("director/setup").iterdir():
        assert not any(name.encode() in file.read_bytes() or name in file.name for name in FIVE)
    setup("close")
    assert not os.listdir("director/setup")
    setup(fails="no-checklist")


@CASES.append
def without_the_calls__nothing_is_encrypted_and_no_second_home_is_made():
    planned()
    setup("create")
    for name in FIVE:
        accept(name, call=name in FIVE[:2])
    assert setup()["kit_missing"] == ["calls"]
    kit(fails="setup-hold", more="--before-acceptance")
    for command in ("offload anahita --to camera --roll A",
                    "home abroad --out copy --new-no-passphrase",
                    "person words --way-back", "invite --me --out me",
                    "testimony page --locker camera --out tell.html"):
        run("director", command, "setup-hold")
    setup("close", "not-ready")
    setup("confirm cyrus")
    kit()


@CASES.append
def an_unconfirmed_acceptance__does_not_count():
    planned()
    setup("create")
    for name in FIVE[:3]:
        setup("confirm " + name)
    for name in FIVE[2:]:
        accept(name, call=False)
    kit(fails="setup-hold")


@CASES.append
def a_substituted_contact_file__restarts_with_new_keys():
    planned(trustees=FIVE[:2])
    setup("person cyrus --role trustee --language fa")
    setup("take " + contact("stranger", "Cyrus"))
    setup("create")
    accept("anahita")
    os.rename("anahita.reply", "old.reply")
    contact("cyrus")
    run("cyrus", f"trustee accept {send('cyrus')} --yes", "not-for-me")
    before = run("director", "locker list")["lockers"][0]["recipient"]
    setup("confirm cyrus --code '1 2 3 4 5 6'", "code-differs")
    assert setup("differ cyrus")["stage"] == "compromised"
    setup("confirm bozorg", "not-ready")
    assert setup("restart")["create_missing"] == ["contacts"]
    assert not os.listdir("director/productions")
    assert "کلید" in setup("message cyrus")["message"]
    setup("take stranger.card", "rejected-key")
    setup("take cyrus.card")
    assert setup("create")["unconfirmed"] == 3
    assert run("director", "locker list")["lockers"][0]["recipient"] != before
    setup("take old.reply", "foreign")
    accept("anahita")
    accept("cyrus")
    kit()


@CASES.append
def a_restart_after_the_first_card__keeps_that_card():
    planned("alone", [], ["eddie"])
    setup("create")
    run("director", "home abroad --out spare-key --new-no-passphrase")
    kit()
    offload()
    run("eddie", f"person accept {send('eddie')} --yes")
    run("eddie", "restore camera/A001 early", fails="")
    setup("differ eddie")
    assert setup("restart")["previous"] == "night"
    assert setup("create")["production"] == "night-2"
    kit("second", "setup-hold", "--production night")
    kit("second", "only-key", "--production night-2")
    run("director", "home abroad --production night-2 --out spare-2 --new-no-passphrase")
    kit("second", None, "--production night-2")
    restores("director", "--production night")
    run("director", "home abroad --production night --out copy --new-no-passphrase")
    run("copy", "kit camera --out third.kit --new-no-passphrase", "setup-hold")


@CASES.append
def without_trustees__the_call_grants_the_footage_only():
    planned("alone", [], ["eddie"])
    setup("set --lockers camera,notes")
    setup("create")
    run("eddie", f"person accept {send('eddie')} --yes")
    setup("confirm eddie")
    run("eddie", "ls")
    assert [one["state"] for one in run("eddie", "locker list")["lockers"]] == ["granted", "shut"]


@CASES.append
def only_confirmed_and_unrevoked_editors__are_forwarded():
    planned("abroad", ["anahita"], ["eddie", "farid", "golnar"])
    setup("create")
    accept("anahita")
    for name in "eddie", "farid", "golnar":
        join_and_ask(name)
    setup("message anahita", "not-ready")
    setup("confirm eddie")
    setup("confirm farid")
    assert File(send("anahita")).read_text().count("BEGIN SAFELIGHT REQUEST") == 2
    run("director", "person revoke farid")
    assert run("anahita", "identify " + send("anahita")) == run("anahita", "identify eddie.request")
    assert File("anahita.txt").stat().st_size == File("eddie.request").stat().st_size  # encrypted
    assert re.fullmatch(r"request-\d{6}\.txt", setup("show")["people"][0]["numbered_file_name"])
    setup("take farid.request", "rejected-key")
    run("anahita", "approve --in anahita.txt --yes --out answer")
    setup("take answer", "whose-file")
    setup("take answer --for anahita")
    assert run("eddie", "unlock camera --in " + send("eddie"))["open"]


@CASES.append
def a_second_key__replaces_the_first_only_when_asked():
    planned(trustees=FIVE[:3], editors=["eddie"])
    setup("person farid --role crew")
    assert "farid" not in [one["name"] for one in setup("remove farid")["people"]]
    assert taken("cyrus.card") == [("contact", "cyrus", True)]
    setup("take cyrus.card --for bozorg", "key-in-use")
    setup("take " + contact("nobody"), "whose-file")
    assert setup("take " + contact("cyrus2", "Cyrus"), "second-key")["name"] == "cyrus"
    setup("take cyrus2.card --replace --for cyrus")
    setup("create")
    setup("confirm eddie")
    assert setup(f"take {contact('eddie2', 'Eddie')} --replace --for eddie")["restarts"] == 0
    assert not row("eddie")["confirmed"]
    assert {one["alias"]: one["revoked"] for one in run("director", "person list")["people"]
            if one["role"] == "member"} == {"eddie": True, "eddie-2": False}
    run("eddie2", f"person accept {send('eddie')} --yes")
    setup("remove cyrus", "already-created")
    assert setup("take cyrus.card --replace --for cyrus")["stage"] == "collecting"


@CASES.append
def bad_files__change_nothing():
    os.mkdir("other")
    os.chdir("other")
    planned("abroad", ["anahita"], ["eddie"])
    setup("create")
    accept("anahita")
    join_and_ask("eddie")
    os.chdir("..")
    planned("abroad", ["anahita"], ["eddie"])
    setup("create")
    join_and_ask("eddie")
    stored = File("director/setup/list.age").read_bytes()
    text = File("anahita.card").read_bytes()
    for content, kind in ((b"", "unknown-file"), (os.urandom(9999), "unknown-file"),
                          (text[:150], "damaged"), (text[:60] + text[61:], "damaged"),
                          (File("other/anahita.reply").read_bytes(), "foreign"),
                          (File("other/eddie.request").read_bytes(), "foreign")):
        File("dropped").write_bytes(content)
        setup("take dropped", kind)
    assert File("director/setup/list.age").read_bytes() == stored


@CASES.append
def a_list_that_somebody_else_encrypted__is_refused():
    planned("abroad", ["anahita"])
    run("director", "decrypt -i director/identity.txt -o plain director/setup/list.age")
    File("plain").write_bytes(File("plain").read_bytes().replace(b"night", b"right"))
    to = run("director", "person new --name Director --out own.card")["recipient"]
    run("director", f"encrypt -r {to} --force -o director/setup/list.age plain")
    setup(fails="bad-checklist")


@CASES.append
def k__of_disks_leaves_enough_on_set_and_enough_elsewhere():
    def advice(listed):
        raid, = (one for one in listed["raids"] if one["what"] == "machine")
        return listed["need"], raid["move_disks"], raid["add_on_set"]

    planned(trustees=[])
    assert advice(setup("set --need 2")) == (2, 2, 2)
    assert advice(setup("set --need 0")) == (1, 1, 0)
    for disk, need in ("d", 1), ("e", 2):
        os.mkdir(disk)
        assert advice(setup(f"keeper {disk}={os.getcwd()}/{disk},device={disk}")) == (need, need, 0)


@CASES.append
def k__is_chosen_so_that_the_film_survives_a_raid():
    planned(trustees=[])
    for friend, country in ("one", "NL"), ("two", "DE"):
        listed = setup(f"keeper {friend} --labels country={country}")
    assert listed["need"] == 2 and all(raid["suffice"] for raid in listed["raids"])
    assert listed["create_missing"] == ["keeper-address", "trustees"]
    setup("create", "not-ready")
    setup("--production other", "no-checklist")
    fatal = [raid["what"] for raid in setup("set --need 3")["raids"] if not raid["suffice"]]
    assert fatal == ["machine"]


@CASES.append
def json_results__match_their_schemas():
    json_schemas.check("setup-checklist", RESULTS)


failed = 0
print(f"1..{len(CASES)}")
for number, case in enumerate(CASES, 1):
    with tempfile.TemporaryDirectory(dir="/var/tmp") as work:
        os.chdir(work)
        try:
            case()
        except Exception:
            failed += 1
            print("# " + traceback.format_exc().replace("\n", "\n# ") + "\nnot ", end="")
        print(f"ok {number} - {case.__name__}")
sys.exit(failed > 0)
