// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the sender and the receiver do after "Keep your disks", if one button is not enough.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { facts, listed, say } from "../core/text";
import { type Comparison } from "./answers";
import { numberedSteps } from "./parts";

type Step = [Content, Content];

function accessStep({ has_trustees: hasTrustees, cannot_grant: cannotGrant }: Comparison): Step {
    if (cannotGrant && !hasTrustees)
        return [_("The receiver needs a key for every card"),
            _("The administrator gives access. If the key was given to trustees, the person abroad asks them for it, clicks “Open the entrusted film”, and makes the message with that key.")];
    if (hasTrustees)
        return [_("Have enough trustees accept their invitations"),
            _("With these disks plugged in, add their replies. The trustees can then give the receiver access.")];
    return [_("Give the receiver access"),
        _("With these disks plugged in, click “Give access” under People.")];
}

function parcelsStep({ answer, has_report: hasReport }: Comparison): Step {
    return [answer === "cards-missing" && hasReport
        ? _("Send the cards that are on no disk abroad") : _("Send the rest in parcels"),
    _("Click “Continue”, and pack for uploading or for a courier.")];
}

function updateStep(): Step {
    return [_("The receiver updates the disks abroad"),
        _("With the stored parcels open, the receiver clicks “Update a disk” for each disk.")];
}

function moreDisksStep({ disks_needed: needed }: Comparison): Step {
    return [say(_("Make sure that %s disks of each set are abroad"), needed),
        _("Carry updated disks there. Or the administrator clicks “Replace a keeper” there, for each disk.")];
}

function reportStep({ report_again: disks }: Comparison): Step {
    return [_("Ask the receiver for a new message"), facts(
        _("The receiver clicks “Make the message for the sender”, once for each set."),
        disks.length > 0 && say(_("Disks: %s"), listed(disks)))];
}

function otherSetStep({ disks_needed: needed }: Comparison, disks: string[]): Step {
    return [_("Enter the message about the other set too"),
        say(_("The receiver makes it from %s of these disks, once they are abroad: %s."), needed, listed(disks))];
}

/** During a shoot there is no report yet, and the disks abroad come later. */
function stepsOf(abroad: Comparison): Step[] {
    const byParcels = [parcelsStep(abroad),
        ...abroad.has_report ? [updateStep(), reportStep(abroad)] : []];
    const unreported = abroad.report_again.filter((disk) => abroad.not_compared.includes(disk));
    switch (abroad.answer) {
    case "cards-missing":
        if (abroad.missing.every((roll) => roll.reason !== "not-reported"))
            return [];
        return abroad.has_report && unreported.length > 0
            ? [otherSetStep(abroad, unreported)] : byParcels;
    case "one-copy":
        return [moreDisksStep(abroad), updateStep(), reportStep(abroad)];
    case "no-key":
        return [accessStep(abroad), ...byParcels];
    case "no-recovery-record":
        return byParcels;
    case "stale":
        return [reportStep(abroad)];
    default:
        return [];
    }
}

export function nextSteps(abroad: Comparison) {
    const steps = stepsOf(abroad);
    return steps.length > 0 && make("div", { id: "next-steps" }, numberedSteps(...steps));
}
