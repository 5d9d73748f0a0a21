# SPDX-License-Identifier: GPL-3.0-or-later
"""Each act that writes an entry x each split of the disks x each later act that depends on it.

The disks are alike at first, so a split is just a number: the act reaches the first few. The later
act has the other disks, or one of the first and k of the others, or all. It ends with a loss,
because `restore` and `read` use only the disks that know least, and another key folder.

A story in which somebody takes office without a policy is played twice: she presses Enter, or
types yes exactly for what is hers.
"""
import re

PLANS = ((1, "abc"), (2, "abcde"))


def unlock(home, locker="camera", by_file=False, trustees=("ana", "bo")):
    approvals = " ".join(f"approve:{trustee},{home}" for trustee in trustees)
    return f"ask:{home},{locker}{',file' if by_file else ''} {approvals} collect:{home}"


def forge(home, acts):
    return " ".join(f"forge:{home},{act}" for act in acts.split())


def rolls_around(thief, reader, answers):
    """The thief stores a roll before and after each answer, and the reader looks for them."""
    return f"forge:{thief},roll " + " ".join(f"{answer} forge:{thief},roll distrust:{reader}"
                                             for answer in answers.split())


def succession(thief, settle="settle:reza", confirm="confirm:reza,careful", voters=("ana", "bo")):
    """Reza takes office and answers, while a thief with that kit goes on storing rolls."""
    votes = " ".join(f"vote:{voter}" for voter in voters)
    return (f"steal:admin steal:{thief} propose:reza {votes} "
            + rolls_around(thief, "reza", f"{settle} seized:reza,admin {confirm}"))


def opening(need, disks, trustees):
    """A copy abroad, two members, a kit and a witness page. All stories share these snapshots."""
    return (f"init:{need},{disks}{',trustees' if trustees else ''} phrase:admin copy:admin,abroad "
            "invite:admin,ed accept:ed invite:admin,reza accept:reza kit:admin,cam page:admin,p0 "
            + (unlock("reza") if trustees else ""))


HANDOVER = "vote:ana vote:bo"
ELECTION = "propose:reza vote:ana vote:bo settle:reza"
NEW_TRUSTEES = ("propose:reza,trustees vote:ana vote:bo vote:ana vote:bo induct:reza,dara "
                "induct:reza,eli induct:reza,fay")
ADMINISTRATOR_ACTS = "invitation kit locker decision move,b keeper,z"
INTRUDERS = forge("admin", "kit,kz invitation,mole keeper,z")
NO_ACCESS = ("forge:kz,roll forge:mole,testimony forge:mole,request back:z offload:{0},R9 "
             "distrust:{0} refuse:ana repair:{0}")
SECOND_ELECTION = "steal:reza {} propose:ed vote:ana vote:bo settle:ed"
REVOKE_ALL = forge("admin", "revocation,ed revocation,reza revocation,cam")
RAID = "lose:admin dead:{first} advice:abroad"
SEIZURE = "seized:admin,ed kit:admin,k1 offload:k1,R1 spy:ed"

# What comes before, with all disks; the act; the later acts. {first} is the disks of the act.
WITHOUT_TRUSTEES = (
    ("", "kit:admin,k1", (
        "offload:k1,R1 restore:abroad", "offload:k1,R1 " + RAID, "testify:k1,t1 read:reza",
        "offload:k1,R1 seized:abroad,k1 restore:reza", "offload:k1,R1 pack:k1 receive:ed")),
    ("", "invite:admin,mo", (
        "accept:mo offload:mo,R1 restore:abroad", "accept:mo testify:mo,t1 read:reza",
        "accept:mo phrase:mo away:{first} recover:mo,mo2",
        "accept:mo seized:abroad,mo kit:abroad,k1")),
    ("invite:admin,mo,bare accept:mo offload:cam,R0", "grant:admin,mo", (
        "seized:abroad,mo kit:abroad,k1", "repair:reza restore:mo")),
    ("", "offload:cam,R1", (
        "send:cam restore:ed", "repair:reza restore:ed", "lose:cam " + RAID,
        "seized:admin,cam advice:admin")),
    ("offload:cam,R0", "phrase:ed", ("add:admin,x only:x recover:ed,ed2 restore:ed2",)),
    ("offload:cam,R0", "add:admin,x", (
        "back:x kit:abroad,k1 offload:k1,R1 restore:ed", "back:x offload:ed,R1",
        "back:x kit:admin,k1 offload:k1,R1 pack:k1 receive:ed",
        "back:x recover:admin,new offload:new,R1",
        "back:x invite:admin,ed accept:ed offload:ed,R1")),
    ("offload:cam,R0", "move:admin,a", (
        "back:a kit:abroad,k1 offload:k1,R1", "back:a recover:admin,new restore:new,{first}")),
    ("offload:cam,R0", "seized:admin,ed", (
        "kit:abroad,k1 page:reza,p1 handover:reza,ed", "offload:abroad,R1 offload:reza,R2 spy:ed",
        "testify:abroad,t1,p0 testify:reza,t2,p0 testify:abroad,t3 spy:ed",
        "recover:admin,new away:{first} kit:new,k1",
        "status:abroad forget:abroad away:{first} kit:abroad,k1 handover:abroad,ed",
        SEIZURE + " pack:k1 receive:abroad",
        SEIZURE + " restore:abroad", "seized:abroad,reza all kit:admin,k1 kit:abroad,k2")),
    ("", "revoke:admin,cam", ("offload:cam,R1 advice:abroad",)),
    ("testify:cam,t0 consent:ed,t0", "withdraw:ed,t0", (
        "export:admin seized:admin,ed all seized:admin,ed export:abroad",)),
)
WITH_TRUSTEES = (
    ("", unlock("ed"), ("seized:admin,ed kit:admin,k1",)),
    ("", unlock("ed", by_file=True), ("seized:admin,ed kit:admin,k1",)),
    (unlock("ed") + " " + unlock("ed", "notes"), "seized:admin,ed", (
        "kit:abroad,k1 page:reza,p1 testify:admin,t1,p0 spy:ed",
        "beg:ed,ana status:ana forget:ana only beg:ed,ana", SEIZURE + " restore:reza")),
    ("", "kit:admin,k1", (f"steal:admin {ELECTION} offload:k1,R1 restore:reza",)),
    ("steal:admin", ELECTION, (
        "status:cy only beg:admin,cy", "kit:reza,k1 offload:k1,R1 restore:ed")),
    ("offload:cam,R0", f"{NEW_TRUSTEES} {HANDOVER} status:ana status:bo", (
        "status:ed restore:ed", "kit:admin,k1 offload:k1,R1 restore:abroad")),
)
# The same for arrests. These rules do not depend on k, so only the first plan plays them.
ARRESTS_WITHOUT_TRUSTEES = (
    ("steal:cam", forge("cam", "roll testimony"), (
        "seized:admin,cam all distrust:ed advice:abroad distrust:ed",
        "seized:admin,cam,truth all distrust:ed advice:abroad distrust:ed")),
    ("kit:admin,k1 offload:k1,R1 steal:cam", forge("cam", "namesake,R1 namesake,R1"), (
        "seized:admin,cam all pick:ed,R1 restore:ed",)),
    ("testify:cam,t0 consent:ed,t0", "annotate:reza,t0", (
        "revoke:admin,ed all export:reza annotate:reza,t0 export:abroad",)),
    ("seized:admin,cam", forge("cam", "roll testimony"), (
        "distrust:ed confirm:admin distrust:ed close:admin,cam forge:cam,roll advice:admin",)),
    ("", "offload:cam,R1", tuple(
        f"steal:cam {rolls_around('cam', 'ed', f'seized:admin,cam {answers}')} restore:ed"
        for answers in ("all confirm:admin,mine", "confirm:admin,enter confirm:admin,careful"))),
    ("", "offload:cam,R1 testify:cam,t1 consent:ed,t1", (
        "seized:admin,cam all export:ed restore:ed repair:ed dead:{first} confirm:admin "
        "restore:ed read:ed export:ed",)),
    ("testify:cam,t0 consent:reza,t0 withdraw:reza,t0 steal:ed", "forge:ed,consent,t0", (
        "seized:admin,ed all decide:admin,yes export:reza",)),
    ("testify:cam,t0 steal:ed", "forge:ed,consent,t0", ("seized:admin,ed all export:reza",)),
    ("testify:cam,t0 consent:reza,t0 seized:admin,ed", "forge:ed,withdrawal,t0", (
        "close:admin,ed all forge:ed,withdrawal,t0 export:reza",)),
    ("testify:cam,t0 consent:ed,t0 testify:cam,t1 consent:ed,t1", "withdraw:ed,t0", (
        "dead:{first} lost:admin,{first} add:admin,x add:admin,y export:admin export:reza",)),
    ("", "seized:admin,ed", (
        "dead:{first} lost:abroad,{first} add:abroad,x add:abroad,y kit:abroad,k1",
        "grant:admin,reza offload:reza,R1 spy:ed")),
    ("invite:admin,mo,bare accept:mo testify:cam,t0 consent:ed,t0", "withdraw:mo,t0", (
        "export:admin",)),
    ("", "phrase:ed", ("recover:ed,ed2",)),
)
ARRESTS_WITH_TRUSTEES = (
    ("signers:admin", "state:ed,s1 letter:ed,l1", (
        "seized:admin,ed all status:reza hear:reza sign:ana decide:admin hear:reza",)),
    ("signers:admin seized:admin,ed", forge("ed", "statement text checkin request phrase motion"), (
        "status:admin quorum",)),
    (unlock("ed"), "seized:admin,ed", (
        f"steal:admin {ELECTION} all kit:reza,k1 beg:ed,cy confirm:reza seized:reza,admin "
        "kit:reza,k2 offload:k2,R1 spy:ed",
        f"{unlock('reza')} adopt:reza offload:reza,R1 spy:ed")),
    (unlock("ed"), "seized:admin,ed status:ana", (
        f"dead:{{first}} steal:admin {ELECTION} kit:reza,k1 beg:ed,cy",)),
    (unlock("admin") + " steal:admin", forge("admin", "grant,ed " + ADMINISTRATOR_ACTS), (
        f"{ELECTION} all offload:ed,R1 advice:reza resume:reza,ed",
        f"{ELECTION},truth all offload:ed,R1 advice:reza resume:reza,ed")),
    ("steal:admin", INTRUDERS, (
        f"back:z {ELECTION} all {NO_ACCESS.format('reza')} advice:reza distrust:reza",
        f"back:z {ELECTION},gullible all {NO_ACCESS.format('reza')} advice:reza")),
    (f"steal:admin {INTRUDERS}", f"{ELECTION},mine", (
        f"{SECOND_ELECTION.format('forge:reza,answer,reza')} all {NO_ACCESS.format('ed')}",
        f"confirm:reza,harsh {SECOND_ELECTION.format('')} all confirm:ed advice:ed")),
    ("testify:cam,t0 consent:ed,t0", "offload:cam,R1 offload:ed,R2", (
        f"steal:admin {ELECTION} all offload:cam,R3 restore:reza export:reza advice:reza",
        f"steal:admin {ELECTION},harsh all restore:reza advice:reza")),
    (f"{unlock('reza', 'notes')} testify:cam,t0 consent:reza,t0", "withdraw:admin,t0", (
        "export:reza",)),
    ("signers:admin", "invite:admin,mo accept:mo state:mo,s1 letter:mo,l1", (
        f"steal:admin {ELECTION} all hear:reza sign:cy decide:reza sign:cy",)),
    ("steal:admin", REVOKE_ALL, ("quorum",)),
    (unlock("admin"), "offload:cam,R1", (
        f"{succession('cam')} kit:reza,k1 all offload:k1,R2 spy:admin restore:reza",)),
    (f"offload:cam,R0 steal:admin only:ab {ELECTION}", REVOKE_ALL + " forge:admin,locker", (
        "quorum restore:ed close:reza,admin forge:admin,locker resume:reza,ed",)),
    ("", "add:admin,x offload:admin,R1", (
        f"back:x steal:admin {ELECTION} seized:reza,admin kit:reza,k1 offload:k1,R2 spy:admin",
        f"steal:admin {ELECTION},keeper all offload:reza,R2 restore:reza,x")),
)
# The same with a second set of disks, which needs a mixed life.
CONSENTED = f"{unlock('reza', 'notes')} testify:cam,t0 consent:reza,t0 offload:cam,R0"
ARRESTS_WITH_SETS = (
    (CONSENTED, "new_set:admin,def,k1 only:de offload:k1,R1", (
        f"back:de steal:admin {ELECTION} seized:reza,admin kit:reza,k2 offload:k2,R2 all "
        "restore_all:reza spy:admin",
        f"back:de steal:admin {ELECTION} only:de withdraw:reza,t0 all export:reza",
        f"only:de steal:admin {ELECTION} forge:admin,roll distrust:reza all export:reza "
        "advice:reza")),
    ("new_set:admin,def,k1,in_advance", "offload:k1,R1 only:de offload:k1,R2", (
        "only:f seized:admin,k1 all restore:reza restore_all:reza confirm:admin restore:reza",)),
)
# The successor reaches only server v. The crew has the disks too.
FINISH_ABROAD = "access:reza,v kit:reza,k1 only:abv offload:k1,R2 only:v spy:admin restore:reza,v"
SUCCESSORS_ABROAD = (
    f"{succession('cam')} {FINISH_ABROAD}",
    f"{succession('cam', 'settle:reza,careful')} {FINISH_ABROAD} advice:reza distrust:reza",
    f"steal:admin forge:admin,kit,kz {succession('kz')} {FINISH_ABROAD}",
    f"steal:admin {ELECTION} seized:reza,admin {FINISH_ABROAD} confirm:reza restore:reza,v",
)
TABLES = ((PLANS, False, WITHOUT_TRUSTEES), (PLANS, True, WITH_TRUSTEES),
          (PLANS[:1], False, ARRESTS_WITHOUT_TRUSTEES), (PLANS[:1], True, ARRESTS_WITH_TRUSTEES),
          (PLANS[:1], True, ARRESTS_WITH_SETS))
# Stories that have found a fault. The short form plays all of them.
ALLOWED = "init:1,abc copy:admin,abroad testify:admin,t1 consent:admin,t1 "
REGRESSIONS = (
    ALLOWED + "only:ab withdraw:admin,t1 rot:a,all only:ac export:abroad",
    ALLOWED + "only:ab withdraw:admin,t1 rot:a,gone only:ac export:abroad",
    ALLOWED + "invite:admin,ed accept:ed only:ab withdraw:ed,t1 only:c seized:admin,ed all "
    "close:admin,ed export:admin",
    ALLOWED + "invite:admin,mo,bare accept:mo only:ab withdraw:mo,t1 all export:admin",
    ALLOWED + "invite:admin,ed accept:ed kit:admin,cam only:a seized:admin,ed only:ab "
    "offload:cam,R1 only:bc offload:cam,R2 spy:ed revoke:admin,cam offload:cam,R3",
)


def with_each_policy(story):
    for policy in ("enter", "mine"):
        yield tuple(f"{one},{policy}" if re.fullmatch(r"settle:\w+", one) else one for one in story)


def stories():
    start = opening(1, "abc", True).replace("init:1,abc", "setup:1,abc,v")
    for later in SUCCESSORS_ABROAD:
        story = f"{start} {unlock('admin')} only:abv offload:cam,R1 only:v {later}".split()
        yield from map(list, dict.fromkeys(with_each_policy(story)))
    for plans, trustees, table in TABLES:
        for need, disks in plans:
            start = opening(need, disks, trustees)
            if table is ARRESTS_WITH_SETS:
                start = start.replace(f"init:{need},{disks}", f"setup:{need},{disks},")
            for before, act, later_acts in table:
                for split in range(1, len(disks)):
                    first, others = disks[:split], disks[split:]
                    for side in sorted({others, first[-1] + others[:need], disks}):
                        for later in later_acts:
                            story = (f"{start} {before} only:{first} {act} only:{side} "
                                     + later.format(first=first)).split()
                            yield from map(list, dict.fromkeys(with_each_policy(story)))
