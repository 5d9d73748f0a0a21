// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks the trustees to withdraw a released film.

import { _ } from "../../common/language";
import { actions, back, field, form, submit } from "../core/controls";
import { big, heading } from "../core/parts";
import { nameOf } from "../core/paths";
import { type Back, BACK, question } from "../core/screen";
import { named, say } from "../core/text";
import { tell } from "../people/parts";
import { type Team } from "../people/team_state";
import { type SignedText } from "./answers";
import { runJob } from "./runs";
import {
    collectSignatures, explainStop, finalRequestWarning, forgetOpenedText, isWaiting,
} from "./signatures";
import { confirmText, typedLine } from "./texts";

function effectOfWithdrawal() {
    return big(_("A withdrawal deletes no copy. It takes effect after 14 days, unless a trustee objects."));
}

/** @param item the film's folder */
function collectWithdrawal(team: Team, item: string, text: SignedText) {
    forgetOpenedText(item, "RELEASE.txt"); // It is no longer ready to send.
    return collectSignatures(team, { file: "WITHDRAWAL.txt", folder: item,
        note: () => big(_("These signatures withdraw the film.")),
        collect: (upload) => runJob(upload ? "withdrawal-signature" : "collect-withdrawal",
            { item, upload }, team.key),
        finish: () => tell("withdrawal-signed", () => [
            heading(_("Send the withdrawal to everybody who has the film")),
            big(say(_("In the folder %1$s, attach every file whose name begins with %2$s. Do not edit them."),
                nameOf(item), "WITHDRAWAL")), effectOfWithdrawal()]),
    }, text);
}

async function proposeWithdrawal(team: Team, item: string, { content }: SignedText) {
    const reason = content.match(/^# reason: .*/m)?.[0];
    if (await confirmText("withdrawal-confirm", content, () => ({
        title: _("Exactly this will be signed"), yes: _("Ask the trustees to sign"),
        isSummarised: true, about: [...content.matchAll(/^# (?:film|reason): (.*)/gm)]
            .map(([, value]) => big(named(value))),
        effect: [big(_("These signatures withdraw the film.")), finalRequestWarning()] })))
        await collectWithdrawal(team, item, await runJob("withdrawal", { item }, team.key, reason));
}

/** A withdrawal that was written without a keeper is not in the journal yet. */
export function continueWithdrawal(team: Team, item: string, text: SignedText) {
    return isWaiting(text) && !text.requested ? proposeWithdrawal(team, item, text)
        : collectWithdrawal(team, item, text);
}

export async function withdrawFilm(team: Team, item: string) {
    const details = await question<string | Back>("withdrawal", (done) =>
        form("withdraw", () => done("# reason: " + typedLine("reason")),
            heading(_("Withdraw the film")), effectOfWithdrawal(),
            field("reason", _("Your reason, which everybody can read"), { required: true }),
            actions(submit(_("Continue")), back(done))));
    if (details === BACK)
        return;
    const tried = await runJob("try-withdrawal", { item }, team.key, details);
    await (tried.content ? proposeWithdrawal(team, item, tried) : explainStop(tried));
}
