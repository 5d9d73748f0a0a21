// SPDX-License-Identifier: GPL-3.0-or-later
//
// For each kind of a key's work: the effect of each answer, and whom to call (ARREST-2, ARREST-4).

import { _ } from "../../common/language";
import { type WorkAnswer, type WorkKind } from "./answers";

function effects(yes: string, no: string, unsure = no): Record<WorkAnswer, string> {
    return { yes, no, unsure };
}

export function workEffects(kind: WorkKind) {
    const forTrustees = effects(_("The trustees can approve it as usual."),
        _("A trustee must vouch for it before approving it."));
    return {
        revocation: effects(_("The named key is revoked."), _("The named key works as before."),
            _("The named key is paused: it is given no new access and no clip.")),
        locker: effects(_("This footage key is trusted. New kits still need one that you create."),
            _("New kits do not use this footage key."),
            _("No kit can be made for this footage key, or the one that it replaces. Backups go on.")),
        keeper: effects(_("Backups follow this change of keepers."),
            _("A new keeper or address gets no backups, and is not counted.")),
        invitation: effects(_("This person or kit belongs to the film."),
            _("This person or kit is not trusted, and neither are their rolls.")),
        decision: effects(_("It counts."), _("It is ignored.")),
        grant: effects(_("It counts."),
            _("It is ignored, but the person may already have the footage key.")),
        text: forTrustees,
        statement: forTrustees,
        consent: effects(_("The testimony can be shown, unless consent was withdrawn."),
            _("This consent does not count. A reviewer can record it again.")),
        withdrawal: effects(_("The consent is withdrawn."),
            _("The testimony can be exported as before."), _("The export is held back.")),
        testimony: effects(_("The testimony is part of the record."), _("It is ignored."),
            _("The testimony can be read, but not exported.")),
        encrypted: effects(_("It counts."), _("It is ignored, even if it withdraws consent."),
            _("It is not exported. If it withdraws consent, the export is held back.")),
        roll: effects(_("The roll is part of the film."),
            _("The roll is not deleted, but it is no longer repaired."),
            _("The roll is kept, but cannot be played or saved here.")),
    }[kind];
}

export function whomToCall(kind: WorkKind) {
    if (kind === "roll")
        return _("Ask the crew whether this roll is theirs. They must not format its card.");
    if (["consent", "withdrawal", "testimony", "encrypted"].includes(kind))
        return _("Call the person who reviews testimony. They can ask the witness.");
    return ["text", "statement"].includes(kind)
        ? _("Call a trustee, or the author's lawyer.")
        : _("Call somebody who worked with the owner of this key, on a number that you know.");
}
