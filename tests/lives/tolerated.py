# SPDX-License-Identifier: GPL-3.0-or-later
"""Every bad outcome that the model tolerates, with the threat model's sentence for it."""
import pathlib
import re

HERE = pathlib.Path(__file__).parent
PAGE, HEADING = HERE / "../../docs/security/threat-model.md", "### Accepted risks"

TOLERATED = {
    "thief-before-news":
        "A stolen key acts as its owner for everybody who has not read of its revocation. "
        "A voted-out administrator's key works until `motion settle`.",
    "wrong-yes":
        "Nothing proves who held a key, or when. A thief chooses the names in the questions, and a "
        "wrong yes is final. A script that takes office answers yes by default.",
    "kept-work":
        "What a thief stored before the revocation stays trusted, including statements.",
    "final-revocation":
        "Enter at `motion settle` makes a thief's revocation final, so that person needs a "
        "new key.",
    "unconfirmed-disks":
        "Enter on your own disks stops exports and writing to those disks, until `confirm`. If no "
        "other keeper answers, it also stops `seized maker`.",
    "lost-consent":
        "A reviewer who is blocked, even one who leaves in peace, loses the consent that she "
        "recorded. Another reviewer must ask again.",
    "wrong-no":
        "A wrong no, or `--reject-all` too early, cancels its owner's work, even a seizure or a "
        "withdrawal of consent.",
    "pause":
        "A thief who can still write can raise questions, repeat withdrawals, and hold up people, "
        "kits or exports, until `--reject-all`.",
    "untrusted-work":
        "An unconfirmed roll is restored only with `--revoked`, and may be left out of parcels. "
        "Unconfirmed testimony is not exported until a reviewer records consent.",
    "no-news":
        "Old kits, old pages and people without the news act as before, so the thief may read "
        "what they write. Call them.",
    "warned-kit":
        "A key folder that reaches no record of a seizure can make a kit or a page for an old "
        "locker, after a warning about the unread keepers.",
    "unspread-seizure":
        "Until most keepers have that record, such a key folder may get no warning. `seized` names "
        "the keepers that still need it.",
    "no-replacement":
        "A key folder that cannot use a locker's replacement offloads to the old locker, with a "
        "warning.",
    "lost-disks":
        "What only lost disks held is gone. Once you confirm that you have asked everybody, a "
        "withdrawal of consent on those disks no longer stops an export.",
    "unknown-key":
        "While a person's invitation is unconfirmed, the trustees do not see that person's texts "
        "to sign.",
    "no-trustees":
        "Without trustees, nothing protects against a thief with the administrator's key.",
    "old-trustees":
        "If the reachable keepers lack a handover, a request may need the former trustees.",
    "unnoticed-rot":
        "The health does not show damage that no check or repair has read yet.",
    "courier":
        "A courier's disk omits the rolls that were reported as arrived. A second receiver is only "
        "told that they are absent.",
    "emptied-keeper":
        "A keeper that was emptied still counts for an export, with a warning. If the only other "
        "keeper with a withdrawal of consent is away, the export misses that withdrawal.",
    "server-rollback":
        "A server that rolls back can hide a withdrawal of consent, a check-in or a roll from "
        "somebody who reads no other keeper that has it. Use two servers.",
    "mistaken-loss":
        "A key folder that has marked a working server as lost withdraws consent and checks in "
        "without it, after a warning. People who read only that server miss this.",
    "closed-set":
        "`restore --all` does not wait for the disks of a closed set. It can miss, without a "
        "warning, a roll that an old kit added later, or that the closing did not find.",
    "no-connection":
        "Without a connection, a production with a server can neither confirm a withdrawal of "
        "consent nor export testimony.",
    "cautious-restore":
        "`restore --all` exits 6 while more than k keepers of a set are silent, even if it has "
        "restored every roll.",
}


def differences():
    """The sentences that only the page or only this list has, and the entries without a use."""
    section = PAGE.read_text(encoding="utf-8").partition(HEADING)[2].partition("\n#")[0]
    documented = {" ".join(item.split()) for item in section.split("\n- ")[1:]}
    used = {name for path in HERE.glob("*.py")
            for name in re.findall(r'tolerate\("([a-z-]+)"', path.read_text(encoding="utf-8"))}
    return sorted(documented ^ set(TOLERATED.values())) + sorted(used ^ TOLERATED.keys())
