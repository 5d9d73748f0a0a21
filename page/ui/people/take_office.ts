// SPDX-License-Identifier: GPL-3.0-or-later
//
// The new administrator answers for the work of the previous key, and revokes it (ARREST-3).

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button, form, submit } from "../core/controls";
import { run } from "../core/jobs";
import { big, heading, pageHead, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { warningNotes } from "../core/warnings";
import { type Takeover } from "./answers";
import { codeCheck, decisionColumns, explainFailure } from "./parts";
import { afterSeizure } from "./seizure";
import { type Team } from "./team_state";
import { silentKeepersWarning, undecidedNote } from "./undecided_work";
import {
    groupWork, workAnswerField, type WorkGroup, workQuestion, workTotals,
} from "./work_question";

function confirmOffice(work: WorkGroup[], plan: Takeover) {
    return question<void | Back>("take-office", (done) => {
        const title = _("Take office as administrator");
        const decision = form("take-office", done, workTotals(work), silentKeepersWarning(plan),
            warning(_("The previous administrator's key will be revoked, for ever.")),
            codeCheck("connected", _("I have connected every keeper that I can.")),
            actions(submit(_("Take office")), back(done)),
            warningNotes(plan, "keeper-unreachable"));
        return work.length === 0 ? [heading(title), decision]
            : [pageHead(title), decisionColumns(workQuestion(work), decision)];
    });
}

/** Says whether the key is closed, or what prevented that (ARREST-5). */
function oldKeyState(result: Takeover) {
    return [make("p big", { id: "old-key", "data-closed": String(result.closed) }, result.closed
        ? _("The old key is closed: anything more that it writes is rejected.")
        : _("The old key is revoked, but not closed: you will be asked about any more of its work.")),
    silentKeepersWarning(result), result.missing > 0 &&
        warning(_("Part of the journal is missing. Ask the others which keys were revoked.")),
    undecidedNote(result)];
}

export async function takeOffice({ key }: Team) {
    const refused = () => _("Nothing was changed");
    moment();
    const plan = await run("try-settle", {}, key);
    if (plan.exit !== 0)
        return explainFailure(refused, plan);
    const work = groupWork(plan.work);
    if (await confirmOffice(work, plan) === BACK)
        return undefined;
    moment();
    const result = await run("settle-answered", workAnswerField(work), key);
    if (result.exit !== 0)
        return explainFailure(() => _("You have not taken office yet"), result);
    const taken = await question<boolean>("in-office", (done) => [
        result.ended === 0 ? heading(refused()) : [heading(_("You are now the only administrator")),
            oldKeyState(result), big(_("If the old key was taken, new footage needs new keys.")),
            button("seized", _("A laptop or key was taken"), () => done(true))],
        button("continue", _("Continue"), () => done(false), "main"),
        warningNotes(result, "keeper-unreachable")]);
    return taken && afterSeizure(key);
}
