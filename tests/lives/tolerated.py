# SPDX-License-Identifier: GPL-3.0-or-later
"""Every bad outcome that the model tolerates, with the threat model's risks that admit it."""
import pathlib
import re

HERE = pathlib.Path(__file__).parent
PAGE = HERE / "../../docs/security/threat-model.md"

TOLERATED = {
    "no-trustees": ["RISK-1"],
    "no-news": ["RISK-2"],
    "insisted": ["RISK-2"],
    "unspread-seizure": ["RISK-3"],
    "warned-kit": ["RISK-3"],
    "thief-before-news": ["RISK-4"],
    "wrong-yes": ["RISK-6"],
    "lost-disks": ["RISK-14", "RISK-24"],
    "mistaken-loss": ["RISK-16"],
    "server-rollback": ["RISK-16"],
    "unnoticed-rot": ["RISK-24"],
    "closed-set": ["RISK-26"],
    "courier": ["RISK-28"],
    "kept-work": ["RISK-33"],
    "wrong-no": ["RISK-40"],
    "final-revocation": ["RISK-41"],
    "unconfirmed-disks": ["RISK-41"],
    "unknown-key": ["RISK-42"],
    "untrusted-work": ["RISK-42"],
    "pause": ["RISK-43"],
    "lost-consent": ["RISK-44"],
    "no-connection": ["RISK-46"],
    "old-trustees": ["RISK-47"],
    "cautious-restore": ["RISK-50"],
}

# The numbers of the risks that excuse no outcome in the model.
NOT_TOLERATED = [
    5, 7, 8, 9, 10, 11, 12, 13, 17, 18, 19, 20, 21, 22, 23, 25, 27, 29, 30, 31, 32, 34, 35, 36, 37,
    38, 39, 45, 48, 49,
]


def differences():
    """Where the page, these lists and the model's calls of tolerate() disagree."""
    stated = re.findall(r"^- \*\*(RISK-[0-9]+)\*\*", PAGE.read_text(encoding="utf-8"), re.M)
    cited = {risk for risks in TOLERATED.values() for risk in risks}
    others = {f"RISK-{number}" for number in NOT_TOLERATED}
    used = {name for path in HERE.glob("*.py")
            for name in re.findall(r'tolerate\("([a-z-]+)"', path.read_text(encoding="utf-8"))}
    faults = {
        "is on the page twice": {risk for risk in stated if stated.count(risk) > 1},
        "is not on the page": (cited | others) - set(stated),
        "is in neither list of tolerated.py": set(stated) - cited - others,
        "is in both lists of tolerated.py": cited & others,
        "cites no risk": {name for name in used if not TOLERATED.get(name)},
        "is never tolerated": TOLERATED.keys() - used,
    }
    return [f"{name} {fault}" for fault, names in faults.items() for name in sorted(names)]
