// SPDX-License-Identifier: GPL-3.0-or-later
//
// Setup promises the administrator that a raid on her finds no key that reads the film. Unlocking a
// locker for her own key ends that, so she is asked first.

import { _ } from "../../common/language";
import { actions, button, choice } from "../core/controls";
import { run } from "../core/jobs";
import { isTrust, type Key } from "../core/keys";
import { big, heading, warning } from "../core/parts";
import { moment, question } from "../core/screen";
import { lockerContents } from "../core/terms";
import { say } from "../core/text";
import { invitePerson } from "./propose";
import { connectedTeam } from "./team";
import { OVERVIEW } from "./team_state";

/** A key whose role cannot be read gets the warning too. */
export async function needsUnlockWarning(key: Key): Promise<boolean> {
    if (isTrust(key)) // She has come back for her own key.
        return false;
    moment();
    const { role = "maker" } = await run("mail-state", OVERVIEW, key);
    return role === "maker";
}

export async function confirmUnlocking(locker: string, key: Key): Promise<boolean> {
    if (!await needsUnlockWarning(key))
        return true;
    const answer = await question<"back" | "invite" | "unlock">("unlock-warning", (done) => [
        heading(_("If you unlock this, your key can read it for ever")),
        big(say(_("The trustees protect this from anybody who takes your key: %s."),
            lockerContents(locker))),
        warning(_("Their approval ends that protection. After a raid, whoever has your key and forces the passphrase from you sees all of it, even future cards.")),
        choice("invite-editor", "globe", _("Safer: invite an editor abroad"),
            _("The editor asks the trustees, and watches with their own key. Yours stays locked."),
            () => done("invite")),
        actions(button("back", _("Keep it locked"), () => done("back"), "main"),
            button("unlock-anyway", _("I accept the risk: continue"), () => done("unlock")))]);
    moment();
    const team = answer === "invite" && await connectedTeam(key);
    if (team)
        await invitePerson(team);
    return answer === "unlock";
}
