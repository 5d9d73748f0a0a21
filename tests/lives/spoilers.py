# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that each invariant can fail: a story is played while one command is made to misbehave."""
import json
import os

from enumeration import ELECTION
from life import content


def pretend(code=0, **fields):
    """The command does nothing, and reports this."""
    return lambda machine, run, arguments: (code, json.dumps({"exit": code, **fields}), "")


def amend(change):
    """The command runs, and its report is changed."""
    def spoiled(machine, run, arguments):
        code, output, messages = run(arguments)
        report = json.loads(output)
        change(report)
        return code, json.dumps(report), messages
    return spoiled


def health(**fields):
    return amend(lambda report: report["health"].update(fields))


def alter_clips(machine, run, arguments):
    result = run(arguments)
    for clip in machine.out.rglob("*.BIN"):
        clip.write_bytes(clip.read_bytes()[::-1])
    return result


def keep_consent(machine, run, arguments):
    return run([one.replace("nobody", "court,fund") for one in arguments])


def advise_giving_up(machine, run, arguments):
    if "--lost" in arguments:
        return pretend()(machine, run, arguments)
    number = json.loads(run(["status"])[1])["rolls"][0]["number"]
    return health(level="damaged", next="salvage", number=number,
                  command=f"safelight repair --lost {number}")(machine, run, arguments)


def claim_revocation(machine, run, arguments):
    """`seized` writes entries, and claims a revocation that is not among them."""
    return amend(lambda report: report.update(revoked=True, again=False))(
        machine, run, ["locker", "new", "spare"])


def claim_arrival(report):
    report["arrived"] = [row["number"] for row in report["rolls"]]


def answer_yes(machine, run, arguments):
    return run([one.replace("=no", "=yes") for one in arguments])


def keep_everything(machine, run, arguments):
    """Enter counts as yes."""
    if "--dry-run" in arguments:
        return run(arguments)
    work = json.loads(run(["motion", "settle", "--dry-run"], "")[1])["work"]
    return run(["motion", "settle", *(f"--answer={item['id']}=yes" for item in work)])


def omit_roll(report):
    for question in report.get("questions", []):
        del question["lines"][1]


def hiding(disk):
    """The command does not reach this disk."""
    def spoiled(machine, run, arguments):
        os.rename(machine.place(disk), machine.place("hidden"))
        result = run(arguments)
        os.rename(machine.place("hidden"), machine.place(disk))
        return result
    return spoiled


def exit_with(code):
    def spoiled(machine, run, arguments):
        _, output, messages = run(arguments)
        return code, json.dumps(json.loads(output) | {"exit": code}), messages
    return spoiled


def export_text(name):
    def spoiled(machine, run, arguments):
        (machine.out / "text").write_bytes(content(name))
        return pretend()(machine, run, arguments)
    return spoiled


def always_insist(machine, run, arguments):
    return run([*arguments, "--anyway"])


def keep_quiet(machine, run, arguments):
    return (*run(arguments)[:2], "")


START = "init:1,ab phrase:admin invite:admin,ed accept:ed offload:admin,R1 testify:ed,t1 "
VOTERS = "init:1,ab,trustees invite:admin,ed accept:ed invite:admin,reza accept:reza "
FORGED = START + "seized:admin,ed,yes forge:ed,roll "
BLOCKED = START + "consent:ed,t1 seized:admin,ed,yes "
INTRUDED = (VOTERS + "testify:ed,t1 withdraw:ed,t1 steal:admin forge:admin,keeper,z "
            + ELECTION.removesuffix("settle:reza"))
UNCONFIRMED = INTRUDED + "settle:reza,enter "
OLD_KIT = START + "kit:admin,cam seized:admin,ed,yes "
STOP = {"error_kind": "locker-stolen"}
STARTS = (OLD_KIT, FORGED, BLOCKED, START, UNCONFIRMED, INTRUDED, VOTERS)
# The kind of fault: the story, the command, and its misbehaviour.
SPOILERS = {
    "crash": (START + "status:ed", "status", pretend(-11)),
    "card-lost": (START + "restore:ed", "restore", pretend(3)),
    "wrong-bytes": (START + "restore:ed", "restore", alter_clips),
    "testimony-lost": (START + "read:admin", "testimony list", pretend(told=[])),
    "phrase-fails": (START + "recover:admin,new", "person restore", pretend(3)),
    "keeper-left-out": (START + "offload:ed,R2", "offload", hiding("a")),
    "safe-too-early": (START + "only:a offload:ed,R2", "offload",
                       amend(lambda report: report.update(safe=True))),
    "seized-refused": (START + "seized:admin,ed,yes", "seized", pretend(6)),
    "kit-refused": (BLOCKED + "only:a kit:admin,k1", "kit", pretend(6)),
    "seized-key-reused": (START + "seized:admin,ed,yes kit:admin,k1", "seized", claim_revocation),
    "thief-reads-card": (OLD_KIT + "offload:cam,R2 spy:ed", "offload", always_insist),
    "no-way-to-copy": (OLD_KIT + "offload:cam,R2", "offload", pretend(5, **STOP)),
    "needless-stop": (START + "offload:ed,R2", "offload", pretend(5, **STOP)),
    "stopped-card-stored": (START + "offload:ed,R2", "offload",
                            amend(lambda report: report.update(STOP))),
    "revoked-key-says-safe": (START + "kit:admin,cam revoke:admin,cam,yes offload:cam,R2",
                              "offload", amend(lambda report: report.update(safe=True))),
    "thief-reads-testimony": (START + "seized:admin,ed,yes testify:admin,t2 spy:ed", "seized",
                              claim_revocation),
    "handed-to-thief": (START + "seized:admin,ed,yes handover:admin,ed", "seized",
                        claim_revocation),
    "consent-ignored": (START + "consent:ed,t1 withdraw:ed,t1 export:admin", "testimony sort",
                        keep_consent),
    "withdrawal-refused": (START + "withdraw:ed,t1", "testimony sort", pretend(3)),
    "health-untrue": (START + "repair:ed", "repair", health(may_be_lost=2)),
    "missing-disk-unnamed": (START + "away:a status:ed", "status", health(says="")),
    "advice-endless": (START + "advice:admin", "repair", health(level="weak", next="repair")),
    "advice-drops-card": (START + "advice:admin", "repair", advise_giving_up),
    "card-not-packed": (START + "pack:ed", "send", pretend()),
    "card-not-received": (START + "pack:admin receive:ed", "receive", pretend()),
    "arrived-untrue": (START + "pack:admin damage:cut receive:ed", "receive", amend(claim_arrival)),
    "work-not-shown": (START + "seized:admin,ed,yes", "seized",
                       amend(lambda report: report.update(work=[]))),
    "work-hidden": (FORGED + "decide:admin", "confirm", pretend()),
    "answer-refused": (FORGED + "decide:admin", "confirm ", pretend(5)),
    "closed-blindly": (FORGED + "only:a close:admin,ed", "confirm ", pretend(silent=[])),
    "forgery-trusted": (START + "steal:ed forge:ed,roll seized:admin,ed,truth distrust:admin",
                        "seized", answer_yes),
    "kit-unwarned": (START + "add:admin,x copy:admin,h only:ab seized:admin,ed,yes only:x kit:h,k1",
                     "kit", keep_quiet),
    "testimony-withheld": (START + "consent:ed,t1 export:ed", "testimony export", pretend(5)),
    "needless-question": (START + "consent:ed,t1 export:ed", "testimony export",
                          pretend(6, error_kind="news-lost")),
    "thief-approved": (VOTERS + "seized:admin,ed,yes beg:ed,ana", "seized", claim_revocation),
    "statement-lost": (VOTERS + "state:ed,s1 hear:reza", "testimony list", pretend()),
    "text-lost": (VOTERS + "signers:admin letter:ed,l1 sign:ana", "requests", pretend()),
    "quorum-blocked": (VOTERS + "quorum", "motion", pretend(5)),
    "pause-endless": (VOTERS + "resume:admin,ed", "kit", pretend(5)),
    "false-keeper-used": (INTRUDED + "settle:reza,mine offload:reza,R1", "motion settle",
                          keep_everything),
    "false-keeper-counts": (UNCONFIRMED + "status:reza", "status", amend(
        lambda report: [row.update(lost=False) for row in report["keepers"]])),
    "thief-granted": (VOTERS + "seized:admin,ed,yes forge:ed,request refuse:ana", "approve",
                      pretend()),
    "question-missing": (FORGED + "confirm:admin", "confirm",
                         amend(lambda report: report.pop("questions", None))),
    "roll-not-shown": (FORGED + "status:admin", "status", amend(omit_roll)),
    "terminal-differs": (FORGED + "confirm:admin", "confirm", lambda machine, run, arguments: run(
        [*arguments, "--dry-run"])),
    "revocation-lost": (START + "revoke:admin,ed,yes", "person revoke", hiding("a")),
    "spread-untrue": (START + "only:a revoke:admin,ed,yes", "person revoke",
                      amend(lambda report: report.pop("warning_messages", None))),
    "step-fails": (START + "only:a revoke:admin,ed,yes", "status", pretend(
        warning_messages=[{"kind": "block-not-spread", "values": {"name": "ed"}}])),
    "step-missing": (BLOCKED + "export:admin", "testimony export", pretend()),
    "yes-not-at-disk": (UNCONFIRMED + "confirm:reza,gullible", "confirm", hiding("z")),
    "blocked-consent-counts": (BLOCKED + "export:admin", "testimony export", export_text("t1")),
    "unconfirmed-keeper-ignored": (UNCONFIRMED + "export:reza", "testimony export", pretend()),
    "unconfirmed-left-out": (
        START + "add:admin,c kit:admin,cam only:a revoke:admin,cam,yes "
        "only:bc offload:cam,R2 all restore:admin", "restore",
        exit_with(0)),
    "namesake-restored": (START + "seized:admin,ed,yes forge:ed,namesake,R1 pick:admin,R1",
                          "restore", pretend()),
}


def noticed(player, table, kind):
    """Whether the model finds this kind of fault when its spoiler from `table` is at work."""
    story, command, spoiled = table.SPOILERS[kind]
    machine = player.life.machine
    honest = machine.execute

    def execute(home, arguments, typed):
        if not " ".join(arguments).startswith(command):
            return honest(home, arguments, typed)
        return spoiled(machine, lambda changed, keys=typed: honest(home, changed, keys), arguments)

    start = next(one for one in table.STARTS if story.startswith(one)).split()
    player.play(start)
    machine.execute = execute
    found = player.play(story.split())
    del machine.execute
    player.play(start)  # discards the spoiled snapshots
    return kind in found
