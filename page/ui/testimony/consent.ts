// SPDX-License-Identifier: GPL-3.0-or-later
//
// Records or withdraws a witness's consent, and says whether enough disks have stored that.

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, back, button, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, soft, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { explainFailure, failureBox, journalNotes, tell } from "../people/parts";
import { type Account, type Reader } from "./answers";
import { optionList, sources } from "./parts";

const NOBODY = "nobody";
const TOO_FEW_KEEPERS = 6;

/** `heard` is left out of a withdrawal, which needs no conversation. */
type Consent = { may: string, heard?: string };

function unsafeTitle({ may }: Consent) {
    return may === NOBODY ? _("The withdrawal is not safe yet")
        : _("The witness's answer is not safe yet");
}

function askForMoreDisks(consent: Consent, answer: Answer) {
    return question<boolean>("consent-unstored", (done) => [
        heading(unsafeTitle(consent)),
        warning(_("Too few disks have stored it, so a colleague could still export this testimony. Tell your colleagues not to.")),
        failureBox(answer),
        big(_("More than half of the disks must store it. If you cannot connect them now, repeat this step when you can.")),
        actions(button("again", _("Connect more disks"), () => done(true), "main"),
            button("later", _("Not now"), () => done(false))),
        journalNotes(answer)]);
}

/** A file that was added twice has become two testimonies. */
function isCopyOf(account: Account, other: Account) {
    const content = ({ text, files }: Account) => [text, ...files.map((one) => one.bytes)].join();
    return other.full_id !== account.full_id && content(other) === content(account);
}

/** A withdrawal also covers each copy, which would otherwise be exported in its place. */
async function writeConsent(account: Account, consent: Consent, key: Key): Promise<Answer> {
    const write = ({ full_id: id }: Account) => run("record-consent", { id, ...consent }, key);
    let answer = await write(account);
    if (consent.may !== NOBODY || ![0, TOO_FEW_KEEPERS].includes(answer.exit))
        return answer;
    const list = await run("testimonies", {}, key);
    for (const copy of list.told?.filter((one) => isCopyOf(account, one)) ?? []) {
        const written = await write(copy);
        answer = answer.exit === 0 ? written : answer;
    }
    return answer.exit === 0 && list.exit !== 0 ? list : answer;
}

async function storeConsent(account: Account, consent: Consent, key: Key): Promise<void> {
    moment(() => _("Leave all disks plugged in"));
    const answer = await writeConsent(account, consent, key);
    if (answer.exit === TOO_FEW_KEEPERS) {
        while (await askForMoreDisks(consent, answer))
            if (await host.people.chooseKeepers(true) !== BACK)
                return storeConsent(account, consent, key);
        return;
    }
    if (answer.exit !== 0)
        await explainFailure(() => unsafeTitle(consent), answer);
    else if (consent.may === NOBODY || journalNotes(answer))
        await tell("consent-stored", () => [
            consent.may !== NOBODY ? heading(_("Consent is recorded")) : [
                heading(_("Consent is withdrawn")),
                big(_("No new export will have this testimony. Ask those who got an earlier export to delete it."))],
            journalNotes(answer)]);
}

export function withdrawConsent(account: Account, key: Key) {
    return storeConsent(account, { may: NOBODY }, key);
}

function typedConsent(): Consent {
    const ticked = ["court", "fund"].filter((id) => (part(id) as HTMLInputElement).checked);
    return { may: ticked.join() || NOBODY, heard: typed("heard") };
}

/** No earlier answer is suggested, because a thief may have recorded it (ASK-5). */
export async function recordConsent(account: Account, key: Key) {
    const box = (id: Reader, text: string) =>
        make("label check", {}, make("input", { id, type: "checkbox" }), make("span", {}, text));
    const consent = await question<Consent | Back>("testimony-consent", (done) =>
        form("consent-form", () => done(typedConsent()), heading(_("Record consent")),
            warning(_("Speak with the witness first, and ask for your code word.")),
            !account.believed && warning(_("A thief may have sent this testimony. Recording consent confirms it.")),
            optionList("heard", _("Whom have you spoken with?"), [["", ""], ...sources()],
                { required: true }),
            make("fieldset", {}, make("legend", {}, _("Who may see it, according to the witness?")),
                box("court", _("A court or a lawyer: the witness's own words, and the files")),
                box("fund", _("A fund, a festival or the press: only the summary"))),
            soft(_("This replaces the earlier answer. With nothing ticked, nobody may see it.")),
            actions(submit(_("Record consent")), back(done))));
    if (consent !== BACK)
        await storeConsent(account, consent, key);
}
