// SPDX-License-Identifier: GPL-3.0-or-later
//
// Leaves an advance statement, which only a quorum of trustees can unlock.

import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { familyOf, type Key, writable } from "../core/keys";
import { big, heading, row, soft, tile, warning } from "../core/parts";
import { bytesOf, nameOf } from "../core/paths";
import { type Back, BACK, question } from "../core/screen";
import { named, say } from "../core/text";
import { failureBox, journalNotes, tell } from "../people/parts";
import { type Team } from "../people/team_state";
import { runJob } from "./runs";
import { explainStop } from "./signatures";
import { askText, confirmText } from "./texts";

function riskWarning() {
    return warning(_("Whoever gets it unlocked by force has proof that you knew the film. It is safest to make none."));
}

/** The locker only stores the video, which is encrypted for the trustees before that. */
function lockerOf(key: Key) {
    const names = [...writable(key.lockers), ...key.lockers].map(familyOf);
    return bytesOf(names.includes("notes") ? "notes" : names[0] ?? "camera");
}

/** @returns its path, or "" for none */
async function askVideo(): Promise<string | Back> {
    const wanted = await question<boolean | Back>("statement-video", (done) => [
        heading(_("Add a video?")),
        big(_("A short video with your face and voice is worth more than a text.")),
        actions(button("yes", _("Choose the video"), () => done(true), "main"),
            button("no", _("Only the text"), () => done(false)), back(done))]);
    return wanted === true ? host.publish.chooseVideo(() => heading(_("Choose the video")))
        : wanted || "";
}

function confirmStatement(team: Team, text: string, video: string) {
    return confirmText("statement-confirm", text, () => ({
        title: _("Exactly this will be left for the trustees"), yes: _("Encrypt and store it"),
        about: video && row(tile("film"), named(nameOf(video))),
        effect: [big(say(_("Any %s trustees together can unlock it and show it. You cannot read it again, change it or delete it."),
            team.state.quorum)), riskWarning()],
    }));
}

/** @returns whether the text is stored */
export async function showStatementResult({ key }: Team, made: AnswerOf<"statement">) {
    const [stored] = made.told ?? [];
    if (!stored)
        return explainStop(made);
    const activity = await runJob("activity", {}, key);
    const atServer = activity.exit === 0 && activity.statements.at_server;
    const failed = made.exit !== 0 && !(stored.waits && made.exit === 7); // 7: it only waits
    await tell("statement-stored", () => [
        failed ? [heading(_("Only the text of your statement is stored")), failureBox(made)]
            : heading(_("Your statement is encrypted")),
        stored.waits ? warning(_("It is only beside your key. Connect a keeper, and check in to store it there."))
            : !atServer && warning(_("It is only on the disks that are here."), " ",
                _("Get them to a safe place, where the trustees can reach them.")),
        big(_("Agree with your trustees today when they should unlock it.")),
        big(_("It has no timestamp yet. Somebody of the film who has a keeper and Safelight on Linux can get one. Ask this week.")),
        !failed && soft(_("If you used a saved text or a video, delete that file yourself, also from your phone.")),
        journalNotes(made)]);
    return true;
}

export async function makeStatement(team: Team) {
    const { key, state } = team;
    for (let draft = ""; ;) {
        const text = await askText("statement", () => [heading(_("Advance statement")),
            riskWarning(),
            soft(_("Say that you take part freely, and that anything else you say in custody is forced. Name no other person and no place."))],
        draft);
        if (text === BACK)
            return;
        draft = text;
        const item = state.role === "trustee" ? "" : await askVideo(); // Trustees store no files.
        if (item === BACK || !await confirmStatement(team, text, item) ||
            await host.allowWriting() === BACK)
            continue;
        const made = await runJob("statement", { item, locker: lockerOf(key) }, key, text);
        if (await showStatementResult(team, made))
            return;
    }
}
