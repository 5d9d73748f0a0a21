# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that each invariant can fail: a story is played while one command is made to misbehave."""
import json
import os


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


def without_disk(machine, run, arguments):
    os.rename(machine.place("a"), machine.place("hidden"))
    result = run(arguments)
    os.rename(machine.place("hidden"), machine.place("a"))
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


START = "init:1,ab phrase:admin invite:admin,ed accept:ed offload:admin,R1 testify:ed,t1 "
# The kind of fault: the story, the command, and its misbehaviour.
SPOILERS = {
    "crash": (START + "status:ed", "status", pretend(-11)),
    "card-lost": (START + "restore:ed", "restore", pretend(3)),
    "wrong-bytes": (START + "restore:ed", "restore", alter_clips),
    "testimony-lost": (START + "read:admin", "record list", pretend(told=[])),
    "phrase-fails": (START + "recover:admin,new", "person restore", pretend(3)),
    "keeper-left-out": (START + "offload:ed,R2", "offload", without_disk),
    "safe-too-early": (START + "only:a offload:ed,R2", "offload",
                       amend(lambda report: report.update(safe=True))),
    "seized-refused": (START + "seized:admin,ed", "seized", pretend(6)),
    "seized-key-reused": (START + "seized:admin,ed kit:admin,k1", "seized", claim_revocation),
    "thief-reads-card": (START + "seized:admin,ed offload:admin,R2 spy:ed", "seized",
                         claim_revocation),
    "thief-reads-testimony": (START + "seized:admin,ed testify:admin,t2 spy:ed", "seized",
                              claim_revocation),
    "handed-to-thief": (START + "seized:admin,ed handover:admin,ed", "seized", claim_revocation),
    "consent-ignored": (START + "consent:ed,t1 withdraw:ed,t1 export:admin", "record sort",
                        keep_consent),
    "health-untrue": (START + "repair:ed", "repair", health(may_be_lost=2)),
    "missing-disk-unnamed": (START + "away:a status:ed", "status", health(says="")),
    "advice-endless": (START + "advice:admin", "repair", health(level="weak", next="repair")),
    "advice-drops-card": (START + "advice:admin", "repair", advise_giving_up),
    "card-not-packed": (START + "pack:ed", "send", pretend()),
    "card-not-received": (START + "pack:admin receive:ed", "receive", pretend()),
    "arrived-untrue": (START + "pack:admin damage:cut receive:ed", "receive", amend(claim_arrival)),
    "thief-approved": ("init:1,ab,trustees invite:admin,ed accept:ed seized:admin,ed beg:ed,ana",
                       "seized", claim_revocation),
}


def noticed(player, kind):
    """Whether the model finds this kind of fault when its spoiler is at work."""
    story, command, spoiled = SPOILERS[kind]
    machine = player.life.machine
    honest = machine.execute

    def execute(home, arguments, typed):
        if not " ".join(arguments).startswith(command):
            return honest(home, arguments, typed)
        return spoiled(machine, lambda changed: honest(home, changed, typed), arguments)

    start = START.split() if story.startswith(START) else []
    player.play(start)
    machine.execute = execute
    found = player.play(story.split())
    del machine.execute
    player.play(start)  # discards the spoiled snapshots
    return kind in found
