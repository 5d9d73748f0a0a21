// SPDX-License-Identifier: GPL-3.0-or-later
//
// Changes that begin in People: revoking a key, granting lockers, taking received files, and
// explaining a vote before it is proposed.

import { part } from "../../common/basics";
import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { back, button, form, submit } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key, type Locker } from "../core/keys";
import { big, folded, heading, warning } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, moment, question } from "../core/screen";
import { lockerContents } from "../core/terms";
import { listed, named, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { confirmOrCancel } from "../keepers/parts";
import { addRemoteKeeper } from "../keepers/remote_keeper";
import { startNewFilm } from "../setup/start";
import { type Holder, type ListedPerson } from "./answers";
import { appComparison } from "./app_comparison";
import { askFiles, explainFailure, leaveFor, NOT_FOR_ME, tell } from "./parts";
import {
    compareContactCode, contactFields, invitePerson, proposeAdministrator, proposeTrustees,
} from "./propose";
import { blockedTitle, keptWorkNote, revocationNotes, revocationTitle } from "./revocation";
import { isAdministrator, type Team } from "./team_state";

function confirmRevocation(holder: Holder, plan: Answer) {
    return question<boolean>("confirm-revoke", (done) => [heading(revocationTitle(holder)),
        big(_("Revoke an old kit only when its crew has the new one, and has sent everything.")),
        big(_("Tell the crew. Their kit learns of this only from a disk that is plugged in here.")),
        keptWorkNote(holder), warning(_("This cannot be undone. Nothing has been changed yet.")),
        confirmOrCancel(_("Revoke the key"), done), revocationNotes(plan)]);
}

/**
 * The command gets the key, because two holders can have one name.
 * @param holder a kit; afterSeizure() revokes a person, whose lockers must be replaced
 * @returns it was revoked
 */
export async function askToRevoke(holder: Holder, key: Key): Promise<boolean> {
    moment();
    const plan = await run("try-revoke-kit", { holder: holder.key }, key);
    if (plan.exit === 0 && !await confirmRevocation(holder, plan))
        return false;
    moment();
    const answer = plan.exit !== 0 ? plan : await run("revoke-kit", { holder: holder.key }, key);
    await (answer.exit !== 0 ? explainFailure(() => _("The work was not finished"), answer)
        : tell("revoked", () =>
            [heading(blockedTitle(holder)), keptWorkNote(holder), revocationNotes(answer)]));
    return answer.exit === 0;
}

// ---- grants, in a production without trustees ----

/**
 * @param lockers of `locker list`
 * @param person whose lockers are left out
 */
export function lockersToGrant(lockers: Locker[], person?: ListedPerson): string[] {
    return lockers.filter((one) => one.state !== "shut").map((one) => one.locker).filter((name) =>
        !person?.lockers.some((has) => has.granted && has.locker === name));
}

/** @param name of the person */
export function askGrants(name: string, lockers: string[]): Promise<string[] | Back> {
    const ticked = () => lockers.filter((locker, i) =>
        (part("locker-" + i) as HTMLInputElement).checked);
    return question("grants", (done) => [form("grants", () => done(ticked()),
        heading(say(_("What may %s read?"), name)),
        make("fieldset", {},
            make("legend", {}, _("Tick what they may read. With nothing ticked, they get no access.")),
            lockers.map((locker, i) => make("label check", {},
                make("input", { id: "locker-" + i, type: "checkbox" }),
                    named(lockerContents(locker))))),
        warning(_("They can read what you tick for ever, even future cards.")),
        submit(_("Continue")), back(done))]);
}

export async function grantLockers(person: ListedPerson, key: Key) {
    const failed = () => _("The work was not finished");
    const [file] = await askFiles("contact-file", () => [
        heading(say(_("Give %s access"), person.alias)),
        big(_("Choose that person's contact file."))]);
    if (!file)
        return undefined;
    const card = await run("show-contact", { upload: file });
    if (card.key_words !== person.words)
        return explainFailure(failed, card.exit !== 0 ? card : NOT_FOR_ME);
    const contact = { ...card, file, alias: person.alias }, list = await run("unlock", {}, key);
    if (list.exit !== 0)
        return explainFailure(failed, list);
    const lockers = await compareContactCode(contact)
        ? await askGrants(person.alias, lockersToGrant(list.lockers, person)) : BACK;
    if (lockers === BACK || lockers.length === 0)
        return undefined;
    moment();
    let answer: Answer | undefined;
    for (const locker of lockers) {
        answer = await run("grant", { locker: bytesOf(locker), ...contactFields([contact]) },
            key);
        if (answer.exit !== 0)
            return explainFailure(failed, answer);
    }
    return tell("granted", () => [
        heading(say(_("%1$s can now read %2$s"), person.alias,
            listed(lockers.map(lockerContents)))),
        warningNotes(answer, "keeper-spooled")]);
}

// ---- received files ----

async function takeAcceptance(file: Blob, key: Key) {
    const answer = await run("take-acceptance", { upload: file }, key);
    if (answer.exit !== 0)
        return explainFailure(() => _("This file cannot be used here"), answer);
    return tell("acceptance-taken", () => [
        heading(answer.acks.every((one) => one.known)
            ? _("You had this file already") : _("The file is recorded in the journal")),
        answer.acks.map((one) =>
            one.accepted && big(named(one.trustee), ": ", _("This person has accepted.")))]);
}

export async function takeTeamFile(file: Blob, team: Team) {
    const { key } = team;
    moment();
    if ((await run("show-contact", { upload: file })).exit === 0)
        return invitePerson(team, file);
    const { found = [] } = await run("identify", { upload: file });
    const has = (kind: string) =>
        found.some((one) => one.kind === kind);
    if (has("keeper-invitation") && isAdministrator(team) && host.team.reachesServers())
        return addRemoteKeeper({ key, invitation: file });
    if (has("request"))
        return tell("request-for-trustees", () => [heading(_("Send this file to the trustees")),
            big(_("It asks to unlock footage. Only the trustees can approve that."))]);
    return takeAcceptance(file, key);
}

// ---- votes ----

/**
 * @param name of the screen
 * @returns the user goes on
 */
async function explainVote(name: string, title: () => string, steps: () => string[]) {
    const list = (items: Content[]) =>
        make("ol task-steps", {}, items.map((item) => make("li", {}, item)));
    return await question<void | Back>(name, (done) => [heading(title()), list(steps()),
        folded(say(_("For each trustee who has only %s"), "safelight.html"),
            list([say(_("That page cannot vote. Send them %s and a journal file."), "app.html"),
                say(_("They open it in Chrome or Edge, and click “%1$s”, then “%2$s”."),
                    _("Somebody asked me to help"),
                    _("I have a key file from %s").replace("%s", "safelight.html")),
                _("They send you a reply file. Each of their steps needs a new journal file.")]),
            appComparison()),
        button("continue", _("Continue"), done, "main"), back(done)]) !== BACK;
}

async function explainNoVote(aboutAdministrator: boolean) {
    if (await question<void | Back>("no-trustees", (done) => [
        heading(_("This film has no trustees")), aboutAdministrator && [
            big(_("Nobody can replace the administrator's key. A copy or its recovery phrase still works.")),
            warning(_("Whoever took that key and its passphrase can read all cards, even future ones. Start a new film for those.")),
            button("new-film", _("Start a new film"), done, "main")], back(done)]) !== BACK)
        await leaveFor(startNewFilm);
}

export async function replaceAdministrator(team: Team) {
    if (team.state.quorum === 0)
        return explainNoVote(true);
    return await explainVote("replace-administrator", () => _("Replace the administrator"), () => [
        _("You choose the new administrator's contact file."),
        _("More than half of today's trustees vote yes, each after a call."),
        _("You invite the new administrator, unless they are in the team already."),
        _("The new administrator takes office. That revokes the old key.")]) &&
        proposeAdministrator(team);
}

export async function replaceTrustee(team: Team) {
    if (team.state.quorum === 0)
        return explainNoVote(false);
    return await explainVote("replace-trustee", () => _("Replace a trustee"), () => [
        _("All trustees are replaced. Those who stay make a new key, on another stick."),
        _("You choose the contact files of all the new trustees."),
        _("More than half of today's trustees vote yes, each after a call."),
        _("They hand their shares on. You invite the new trustees, who accept."),
        _("The old trustees confirm. Once the new keys work, they destroy their old ones.")]) &&
        proposeTrustees(team);
}
