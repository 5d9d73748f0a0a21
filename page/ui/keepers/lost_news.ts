// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keepers that are gone may have held the only record of an arrest, or of a withdrawal of consent.
// The user confirms once that they know of every such event (ARREST-7). Somebody who works alone
// does so too, because a recovered key may not know which kits were revoked.

import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, soft } from "../core/parts";
import { moment, question } from "../core/screen";
import { explainFailure } from "../people/parts";

/** @returns the confirmation is saved */
export async function confirmTeamWasAsked(key: Key) {
    const asked = await question<boolean>("lost-news", (done) => [
        heading(_("Check for lost records")),
        big(_("Keepers that are gone may hold the only record of an arrest, or of a witness who withdrew consent.")),
        big(_("If other people work on this film, ask them.")),
        big(_("If a key was taken, report that again under People, and make new kits. A reviewer records each withdrawal again.")),
        soft(_("If a keeper is only unplugged, connect it instead.")),
        actions(button("asked", _("I checked who was arrested, and who withdrew consent"),
            () => done(true)),
        button("not-yet", _("Later"), () => done(false), "main"))]);
    moment();
    if (!asked)
        return false;
    const answer = await run("confirm-asked", {}, key);
    if (answer.exit !== 0)
        await explainFailure(() => _("The work was not finished"), answer);
    return answer.exit === 0;
}
