// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saves the signers file and its verification page, with which recipients check a signature.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { type JobFields } from "../core/jobs";
import { failedWith } from "../core/messages";
import { big, heading, small, soft, textCode, warning } from "../core/parts";
import { bytesOf, nameOf } from "../core/paths";
import { type Back, BACK, question } from "../core/screen";
import { listed, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { makeJournalFile } from "../people/mail";
import { failureBox, tell } from "../people/parts";
import { type Team } from "../people/team_state";
import { type SignersFile } from "./answers";
import { runJob } from "./runs";
import { explainStop } from "./signatures";

/** In the form in which recipients get it from their own system's tools. */
function fingerprint(hex: string) {
    return make("p paper", { lang: "en", dir: "ltr" }, hex);
}

function showSaved(made: SignersFile, place: string, name: string) {
    return tell("signers-saved", () => [heading(_("Hand out this folder now")),
        big(say(_("The folder %1$s is in %2$s. It names no film and no person."), name,
            nameOf(place)), " ",
        _("Give it to festivals, newsrooms and your trustees, long before you publish.")),
        big(_("They call you, on a number that they found themselves, and compare a fingerprint:")),
        small(say(_("Signers file, %s"), "VOICE.txt")), fingerprint(made.digits),
        made.page_digits ? [small(say(_("Verification page, %s"), "voice.html")),
            fingerprint(made.page_digits)]
            : soft(_("This copy of Safelight lacks the verification page.")),
        warningNotes(made)]);
}

/** New trustees, and then the previous ones, sign the file under People. */
async function showUnsigned(team: Team, made: SignersFile) {
    if (await question<void | Back>("signers-unsigned", (done) => [
        heading(_("The trustees must first sign the signers file")), failureBox(made),
        big(_("Send a journal file to the trustees who use the app and have no keeper."), " ",
            _("Call each trustee, and read out this code:")), textCode(made.digits),
        actions(button("make-journal", _("Make a journal file"), done, "main"), back(done)),
    ]) !== BACK)
        await makeJournalFile(team);
}

async function save(job: "signers" | "own-signers", team: Team, tried: SignersFile,
    fields: JobFields = {}) {
    const place = await host.publish.choosePlace(() =>
        heading(_("Choose where to save the signers file")));
    if (place === BACK)
        return false;
    const name = job + "-" + tried.digits.slice(0, 4); // New trustees get a new folder.
    const made = await runJob(job, { ...fields, place, name }, team.key);
    if (failedWith(made, "waiting-for-trustees", "handover-unsigned"))
        await showUnsigned(team, made);
    else
        await (made.exit === 0 ? showSaved(made, place, name) : explainStop(made));
    return made.exit === 0;
}

export async function saveOwnSigners(team: Team) {
    const tried = await runJob("try-own-signers", {}, team.key);
    return tried.exit === 0 ? save("own-signers", team, tried) : explainStop(tried);
}

/** @returns the trustees whom the user leaves out; none if she waits for them */
async function askToLeaveOut(team: Team, tried: SignersFile) {
    const names = ` ${tried.error_message?.values?.others} `;
    const goesOn = await question<boolean>("signers-incomplete", (done) => [
        heading(_("The signers file needs every trustee's key")), failureBox(tried),
        actions(button("back", _("Back"), () => done(false), "main"),
            button("without", _("Leave them out for ever"), () => done(true)))]);
    return team.state.trustees.map((one) => one.alias)
        .filter((alias) => goesOn && names.includes(` ${alias} `));
}

function confirmCreation(tried: SignersFile, without: string[]) {
    return question<void | Back>("signers-create", (done) => [
        heading(_("Create the film's signers file")),
        big(say(_("With this file, anybody can check that a letter or the film is from the film-makers. That takes the signatures of %1$s of %2$s trustees."),
            tried.need, tried.keys)),
        warning(_("It cannot be changed until the trustees are replaced."), " ",
            without.length > 0 && say(_("These trustees can never sign: %s."), listed(without))),
        actions(button("yes", _("Create it"), done, "main"), back(done))]);
}

/** @returns whether the film now has a valid signers file */
export async function saveFilmSigners(team: Team, without: string[] = []): Promise<boolean> {
    const fields = Object.fromEntries(without.map((alias, i) => ["each" + i, bytesOf(alias)]));
    const tried = await runJob("try-signers", fields, team.key);
    if (failedWith(tried, "signing-key-missing", "signing-key-doubtful")) {
        const more = await askToLeaveOut(team, tried);
        return more.length > 0 && saveFilmSigners(team, [...without, ...more]);
    }
    if (tried.exit !== 0) {
        await explainStop(tried);
        return false;
    }
    return (!tried.made || await confirmCreation(tried, without) !== BACK) &&
        save("signers", team, tried, fields);
}
