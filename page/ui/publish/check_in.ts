// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks in, and says whether a trustee can see that. Disks on set reach no trustee, and a journal
// file counts no days (VIGIL-2).

import { _ } from "../../common/language";
import { failedWith, problemText } from "../core/messages";
import { big, heading, soft, warning } from "../core/parts";
import { journalNotes, tell } from "../people/parts";
import { type Team } from "../people/team_state";
import { runJob } from "./runs";
import { explainStop } from "./signatures";

export async function checkIn({ key }: Team) {
    const written = await runJob("check-in", {}, key);
    if (written.exit !== 0 && written.exit !== 6) // 6: too few keepers have it
        return explainStop(written);
    const activity = written.exit === 0 ? await runJob("activity", {}, key) : undefined;
    if (activity?.exit === 0 && activity.check_ins.at_server)
        return tell("checked-in", () => [heading(_("You have checked in")),
            big(_("Trustees with Safelight on Linux can see it on the film's server. Call or message the others."))]);
    return tell("check-in-unseen", () => [heading(_("No trustee has your check-in yet")),
        warning(_("Call or message each trustee today. Otherwise they may think that you were silenced.")),
        big(written.exit === 0 ? _("It is only on the disks that are here.")
            : failedWith(written, "check-in-unseen") ? problemText(written)
                : _("It is only beside your key. Connect a keeper, and check in to store it there.")),
        soft(_("A check-in travels by itself only through a server, from Safelight on Linux.")),
        journalNotes(written)]);
}
