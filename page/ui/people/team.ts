// SPDX-License-Identifier: GPL-3.0-or-later
//
// The team's screen: what is waiting, and all people, kits and keepers with their state. It offers
// only the changes that the key's role may make; team_changes.js carries them out.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { heading, soft, warning } from "../core/parts";
import { go, question } from "../core/screen";
import { APART, listed, named, say } from "../core/text";
import { type Told } from "../core/told";
import { unlock } from "../core/unlock";
import { makeCrewKit, teamChoice } from "./kit";
import { carryReplies, forgetJournalFile, makeJournalFile } from "./mail";
import { dayOf, explainFailure, ownKeyCode } from "./parts";
import { deskItems, readDesk, sourceBoxes, type Task } from "./people";
import { invitePerson } from "./propose";
import { comeBack, writeOwnPhrase } from "./recovery_phrase";
import { afterSeizure, oldKitNames, oldKitsWarning } from "./seizure";
import {
    chooseTeamFiles, grantLockers, lockersToGrant, replaceAdministrator, replaceTrustee,
    revokeHolder, takeTeamFile,
} from "./team_changes";

/** a button */
type Offer = (does: string, label: any, task: Task, kind?: string) => any;

/** @returns a desk (people.js), with the lists if a keeper is connected */
async function readTeam(key: Told): Promise<Told> {
    const desk = await readDesk(key);
    if (desk.failed)
        return desk;
    if (desk.state.source !== "keepers") // perhaps because their credentials have changed
        return { ...desk, status: await run("keeper-list", {}, key) };
    const answers = [];
    for (const job of ["people", "kits", "status"]) {
        const answer = await run(job, {}, key);
        if (answer.exit !== 0)
            return { ...desk, failed: answer };
        answers.push(answer);
    }
    const [{ people }, { kits }, status] = answers;
    const me = people.find((one: Told) => one.words === desk.state.key_words);
    host.team.noteOldKits(status);
    return { ...desk, people, kits, status, me,
        manages: desk.state.role === "maker" && !me?.revoked };
}

function teamRow(id: string, name: any, facts: any[], buttons: any) {
    return make("div team-row", { id }, make("div", {}, make("b", {}, name),
        make("p", {}, facts.filter(Boolean).map((fact, i) => [i > 0 && APART, fact]))),
    make("div", {}, buttons));
}

/** @param text a state that somebody should do something about */
function needsAttention(text: string) {
    return make("strong", {}, text);
}

/**
 * @param one a person or kit
 * @param all of its kind
 */
function distinctName(one: Told, all: Told[]) {
    return [named(one.alias), all.some((other) => other !== one && other.alias === one.alias) &&
        [APART, named(one.key.slice(0, 8)), APART, dayOf(one.named)]];
}

function personFacts(one: Told, team: Told) {
    const lockers = (granted: boolean) => listed(one.lockers
        .filter((locker: Told) => locker.granted === granted)
        .map((locker: Told) => locker.locker));
    const invited = one.role === "trustee" ? !one.accepted : one.role === "member" && !one.wrote;
    return [one.role === "maker" ? _("administrator")
        : one.role === "trustee" ? _("trustee") : _("member"),
    one === team.me && _("your key"),
    one.revoked ? needsAttention(_("revoked")) : invited && needsAttention(_("no answer yet")),
    lockers(true) && say(_("can read %s"), lockers(true)),
    lockers(false) && say(_("has asked for %s"), lockers(false))];
}

function teamPeople(team: Told, offer: Offer) {
    const { people, manages, state } = team;
    return make("section", {}, heading(_("People")),
        state.quorum > 0 &&
            soft(say(_("Approvals needed: %1$s of %2$s."), state.quorum, state.trustees.length)),
        people.map((one: Told) => teamRow("row-" + one.key, distinctName(one, people),
            personFacts(one, team), manages && one.role === "member" && !one.revoked && [
                state.quorum === 0 && lockersToGrant(team.lockers, one).length > 0 && offer(
                    "grant-" + one.key, _("Grant a locker"), () => grantLockers(one, team.key)),
                offer("revoke-" + one.key, _("Revoke"), () => revokeHolder(one, team.key))])),
        manages && [offer("invite", _("Invite somebody"), (desk) => invitePerson(desk)),
            offer("received", _("Open a file that you received"), chooseTeamFiles)]);
}

function kitFacts(kit: Told, status: Told) {
    const missed = kit.keepers.filter((one: Told) => !one.known || one.moved)
        .map((one: Told) => one.name);
    return [say(_("Rolls backed up: %s"), kit.rolls), kit.revoked ? needsAttention(_("revoked"))
        : (missed.length > 0 || oldKitNames(status).includes(kit.alias)) &&
            needsAttention(_("must be replaced")),
    !kit.revoked && missed.length > 0 && say(_("cannot write to %s"), listed(missed))];
}

function teamKits({ kits, status, manages, key }: Told, offer: Offer) {
    return make("section", {}, heading(_("Kits")),
        soft(_("A kit backs up cards, but cannot read the film.")), oldKitsWarning(status),
        kits.map((one: Told) => teamRow("row-" + one.key, distinctName(one, kits),
            kitFacts(one, status), manages && !one.revoked &&
                offer("revoke-" + one.key, _("Revoke"), () => revokeHolder(one, key)))),
        manages && offer("make-kit", _("Make a kit"), () => makeCrewKit(key)));
}

function teamKeepers({ status, manages, key }: Told, offer: Offer) {
    const { servers } = host.team;
    return make("section", {}, heading(_("Keepers")),
        status.keepers.map((one: Told, i: number) =>
            teamRow("keeper-" + i, named(one.name), [
                one.kind === "folder" ? _("disk") : _("server"), one.country && named(one.country),
                one.lost ? _("lost for ever")
                    : one.away ? needsAttention(_("not connected")) : _("connected")],
            servers && one.kind !== "folder" && !one.lost && offer("credentials-" + one.name,
                _("Enter new credentials"), () => servers.changeCredentials(one, key)))),
        manages && [offer("add-disk", _("Add a disk"), () => host.team.addDisk(status, key)),
            servers && offer("add-server", _("Add a server"), () => servers.add({ key }))]);
}

function teamLosses({ state, manages, ready, people, me, key }: Told, offer: Offer) {
    return make("section", {}, heading(_("When something is lost or taken")),
        manages && offer("seized", _("A laptop or key was taken"), () => afterSeizure(key)),
        ready && state.quorum > 0 && !me?.revoked && [
            offer("propose-administrator", _("Replace the administrator"), replaceAdministrator),
            offer("propose-trustees", _("Replace a trustee"), replaceTrustee)],
        people && !manages && !me?.revoked && offer("invite-again",
            _("Invite a returning or elected person"), (desk) => invitePerson(desk)),
        people && offer("write-phrase", _("Write down my recovery phrase"), writeOwnPhrase),
        comeBackButton(), state.quorum > 0 && ownKeyCode(state));
}

/** Also offered while no key is plugged in. */
export function comeBackButton() {
    return button("come-back", _("I have a recovery phrase"),
        () => go(async () => go(showPeople, await comeBack())));
}

function teamView(team: Told, done: (task: Task) => void) {
    const offer: Offer = (does, label, task, kind) => button(does, label, () => done(task), kind);
    const due = deskItems(team).filter((one) => one.due);
    return [heading(say(_("The team of %s"), team.key.name)),
        team.me?.revoked && warning(_("Your key is revoked. Ask for a new invitation.")),
        sourceBoxes(team.state, offer),
        due.length > 0 && make("section", { id: "due" }, heading(_("What is waiting")),
            due.map((one) => teamChoice(one.does, one.title, one.about, () => done(one.task)))),
        team.people && [teamPeople(team, offer), teamKits(team, offer)],
        team.status.keepers && teamKeepers(team, offer), teamLosses(team, offer),
        make("section", {}, offer("again", _("Check again"), () => {}),
            team.people && team.state.quorum > 0 && [
                offer("make-journal", _("Make a journal file"), makeJournalFile),
                offer("carry", _("Carry in a reply file"), carryReplies)])];
}

/**
 * @param given a key; without it, the user chooses one
 * @param dropped files that were dropped on the window
 */
export async function showPeople(given?: Told, dropped: Blob[] = []) {
    const key = (given && await unlock(given)) || await host.team.chooseKey();
    const waiting = [...dropped]; // until a keeper is connected
    while (key?.paths && await host.people.mayWrite() !== -1) {
        const team = await readTeam(key);
        if (team.failed?.error_kind === "mail-bad-copy" && await forgetJournalFile(key))
            continue;
        if (team.failed) {
            await explainFailure(() => _("The journal cannot be read"), team.failed);
            break;
        }
        const file = team.people && waiting.shift();
        const task = file ? () => takeTeamFile(file, team)
            : await question("team", (done) => teamView(team, done));
        await task(team);
    }
    host.team.leave();
}
