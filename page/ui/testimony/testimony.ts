// SPDX-License-Identifier: GPL-3.0-or-later
//
// The list of testimonies, and the tasks that begin there.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button, choice } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { familyOf, type Key, type Locker, writable } from "../core/keys";
import { goTo } from "../core/navigation";
import { big, heading, pageHead, row, soft, tile } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { lockerContents, TESTIMONY_LOCKER } from "../core/terms";
import { facts, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { explainFailure, failureBox } from "../people/parts";
import { confirmationRows, confirmLocker } from "../people/replacement";
import { askForLocker, needsTrustees } from "../people/request";
import { connectedTeam } from "../people/team";
import { isAdministrator, type StartTask, type Team, type TeamTask } from "../people/team_state";
import { showAccount } from "./account";
import { addTestimony, saveWitnessPage } from "./collect";
import { exportTestimony } from "./export";
import { accountTitle, consentText, dayText, timestampNote } from "./parts";

function testimonyLockers(key: Key) {
    return key.lockers.filter((one) =>
        familyOf(one) === TESTIMONY_LOCKER && !one.waiting && one.trusted !== false);
}

function isShut(locker: Locker) {
    return locker.state === "shut";
}

async function offerLocker(team: Team): Promise<undefined | Back> {
    const mayAdd = isAdministrator(team);
    if (await question<true | Back>("testimony-locker", (done) => [
        heading(_("This film has no key for testimony")),
        big(_("Testimony needs a key of its own, so that an editor cannot read it.")),
        big(_("A reviewer needs most of the film's disks. It is best to set up a separate film for testimony, abroad.")),
        !mayAdd && big(_("Only the film's administrator can add that key.")),
        actions(mayAdd && button("add-locker", _("Add that key to this film"),
            () => done(true), "main"), back(done))]) === BACK)
        return BACK;
    moment(() => _("Leave all disks plugged in"));
    const made = await run("add-testimony-locker", {}, team.key);
    return made.exit === 0 ? undefined
        : explainFailure(() => _("The work was not finished"), made);
}

function lockedCard(locker: Locker, start: StartTask) {
    const byTrustees = needsTrustees(locker);
    return make("section card list", { id: "locked-" + locker.locker },
        row(tile("lock", "warn"), say(_("Locked: %s"), lockerContents(locker.locker)),
            byTrustees ? _("Only a reviewer in a safe place should unlock it.")
                : _("Ask the film's administrator to give you access."),
            byTrustees && button("unlock-" + locker.locker, _("Ask the trustees"),
                () => start(({ key }) => askForLocker(locker, key)))));
}

function accountList(key: Key, list: AnswerOf<"testimonies">, start: StartTask) {
    if (list.exit !== 0)
        return failureBox(list);
    const { told = [] } = list;
    const locked = testimonyLockers(key).filter(isShut);
    return [locked.map((one) => lockedCard(one, start)),
        list.shut > 0 && soft(say(_("Records that your key cannot read: %s."), list.shut)),
        told.length + list.shut === 0 && soft(_("None so far.")),
        [...told].reverse().map((one, i) => choice("account-" + i, "paper", accountTitle(one),
            facts(dayText(one.day), consentText(one)), () => start(() => showAccount(one, key))))];
}

function tasks({ key }: Team, list: AnswerOf<"testimonies">, start: StartTask) {
    const lockers = testimonyLockers(key), mayWrite = writable(lockers).length > 0;
    return [confirmationRows({ ...key, lockers }, (one) => start(() => confirmLocker(one, key))),
        mayWrite && choice("witness-page", "globe", _("Save the page for witnesses"),
            _("A witness writes on it with a phone. It encrypts the account."),
            () => start(() => saveWitnessPage(key))),
        // A file from the page stays in its locker, so reading that locker is enough.
        choice("add", "plus", _("Add what a witness sent"),
            mayWrite ? _("A file from the page, a message, a voice message or a photo.")
                : _("Your key can add only what was written on the page. Ask the administrator to save that page, and to add anything else."),
            () => start(() => addTestimony(key, lockers.some(isShut)))),
        Boolean(list.told?.length) && choice("export", "save", _("Export testimony"),
            _("Summaries for a fund, or originals for a court."),
            () => start(() => exportTestimony(key))),
        soft(timestampNote())];
}

async function askTask(team: Team) {
    moment();
    const list = await run("testimonies", {}, team.key);
    return question<TeamTask | Back>("testimony", (start) => [
        pageHead(_("Testimony"), "", back(start), button("keepers", _("Connect a keeper"),
            () => start(() => host.people.chooseKeepers(true)))),
        make("div two", {},
            make("section col", { id: "accounts" }, accountList(team.key, list, start)),
            make("section col", {}, tasks(team, list, start))),
        warningNotes(list, "keeper-unreachable", "testimony-held")]);
}

export async function showTestimony(key: Key) {
    for (let team; (team = await connectedTeam(key));) {
        const task = testimonyLockers(key).length > 0 ? await askTask(team)
            : await offerLocker(team);
        if (task === BACK)
            break;
        await task?.(team);
    }
    goTo("publish");
}
