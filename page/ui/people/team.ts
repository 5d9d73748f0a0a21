// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place People: what waits for the owner of the key, and then everybody's state. It offers only
// the changes that the key's role may make.

import { make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { button, choice } from "../core/controls";
import { host } from "../core/host";
import { filmName, isTrust, type Key } from "../core/keys";
import { goOutside, goTo, navigation } from "../core/navigation";
import { useKey } from "../core/open_key";
import { folded, heading, pageHead, row, tile, warning } from "../core/parts";
import { BACK, never, question } from "../core/screen";
import { facts, named } from "../core/text";
import { world } from "../core/world";
import { giveKeyToTrustees } from "../entrust/start";
import { exchangeButton } from "../exchange/exchange";
import { hasUnfinishedSetup, showChecklist } from "../setup/setup";
import { decideRequest, requestPanel, requestWarnings, tryAnswer } from "./answer";
import { type Preview } from "./answers";
import { dropZone, routeFiles } from "./drop";
import { helpSomebody } from "./help";
import { makeKeys } from "./join";
import { carryReplies, makeJournalFile } from "./mail";
import { showOpenQuestions } from "./open_questions";
import { journalNotes, leaveFor, ownKeyCode } from "./parts";
import { invitePerson } from "./propose";
import { writeOwnPhrase } from "./recovery_phrase";
import { roster } from "./roster";
import { oldKitsWarning } from "./seizure";
import { replaceAdministrator, replaceTrustee } from "./team_changes";
import {
    hasKeeper, isAdministrator, loadTeam, OVERVIEW, type StartTask, type Team, type TeamTask,
} from "./team_state";
import { isRequestDue, mailPanels, type WaitingItem, waitingItems } from "./waiting";

function worksAlone({ state, people }: Team) {
    return state.quorum === 0 && people.length === 1;
}

function peopleHead(team: Team, start: StartTask) {
    const { role } = team.state, { dropListings } = host;
    return pageHead(_("People"), facts(named(filmName(team.key)),
        role === "trustee" ? _("You are a trustee")
            : role === "maker" ? _("You are the administrator") : _("You are in the team")),
    dropListings && button("refresh", _("Refresh"), () => start(dropListings), "link"),
    isAdministrator(team) &&
        button("invite", [icon("plus"), _("Invite somebody")], () => start(invitePerson)));
}

function otherTasks(team: Team, start: StartTask) {
    const { key, state } = team, { showPages } = host.team;
    const link = (does: string, sign: Icon, text: string, task: TeamTask) =>
        button(does, [icon(sign), text], () => start(task), "link");
    return make("section card other-tasks", {}, heading(_("Other tasks")),
        state.role === "maker" && state.quorum === 0 &&
            link("entrust", "shield", _("Give my key to trustees"), () => giveKeyToTrustees(key)),
        hasKeeper(team) && [
            link("write-phrase", "paper", _("Write down my recovery phrase"), writeOwnPhrase),
            !worksAlone(team) && [
                link("make-journal", "mail", _("Make a journal file"), makeJournalFile),
                link("carry", "save", _("Add a reply that you received"), () => carryReplies(key))],
            !isAdministrator(team) && !team.me?.revoked && link("invite-again", "plus",
                _("Invite a returning or elected person"), invitePerson)],
        team.journal && state.quorum > 0 && !team.me?.revoked && [
            link("propose-administrator", "person", _("Replace the administrator"),
                replaceAdministrator),
            link("propose-trustees", "people", _("Replace a trustee"), replaceTrustee)],
        hasKeeper(team) && team.questions.length === 0 &&
            link("open-questions", "alert", _("Open questions"), () => showOpenQuestions(key)),
        showPages && link("pages-for-others", "globe", _("Pages for others"), () => showPages()),
        isTrust(key) && exchangeButton(), // People is the Home of a trust's trustee.
        link("help", "film", _("Join another film"), () => leaveFor(helpSomebody)),
        state.quorum > 0 && ownKeyCode(state));
}

function waitingColumn(team: Team, start: StartTask, first?: Preview) {
    const items = waitingItems(team), due = items.filter((one) => one.due);
    const opened = first?.would_approve;
    const entry = (one: WaitingItem) => one.does !== "request-" + opened?.request &&
        choice(one.does, one.sign, one.title, one.about, () => start(one.task),
            one === due.find((item) => !item.optional) && !opened && team.state.waiting === 0);
    return [team.me?.revoked && warning(_("Your key is blocked. Ask for a new invitation."), " ",
        button("new-key", _("Make a new key"), () => goOutside(() => helpSomebody(makeKeys)))),
    oldKitsWarning(team.oldKits), mailPanels(team, start),
    due.length > 0 ? make("section col", { id: "due" },
        opened && requestPanel(opened, (decision) =>
            start(() => decideRequest(decision, opened, team.key, first))), due.map(entry))
        : team.journal && team.state.waiting === 0 && make("section card", {}, worksAlone(team)
            ? row(tile("person"), _("You work alone"),
                _("Invite an editor to share footage. Make a kit for somebody who backs up cards."))
            : row(tile("check"), _("Nothing is waiting for you"))),
    !worksAlone(team) && dropZone((files) => routeFiles(files, team.key)),
    journalNotes(team.journal ?? team.state),
    items.length > due.length &&
        folded(_("Earlier requests and motions"), items.filter((one) => !one.due).map(entry))];
}

/** The first request is answered in place, unless it needs room for warnings. */
async function previewFirstRequest(team: Team) {
    const first = hasKeeper(team) && team.state.waiting === 0 && team.requests.find(isRequestDue);
    const tried = first ? await tryAnswer("try-approve", first.request, team.key) : undefined;
    const request = tried?.exit === 0 && tried.would_approve;
    return request && isRequestDue(request) && !requestWarnings(request).some(Boolean) &&
        !journalNotes(tried) ? tried : undefined;
}

async function askTask(team: Team) {
    const { plugs } = world, first = await previewFirstRequest(team);
    navigation().counts.set("people",
        waitingItems(team).filter((one) => one.due && !one.optional).length);
    return question<TeamTask>("people", (start) => [
        !hasKeeper(team) && world.plugs !== plugs && start(() => {}), peopleHead(team, start),
        make("div people-columns", {},
            make("div col", {}, waitingColumn(team, start, first), otherTasks(team, start)),
            make("div col", {}, roster(team, start)))]);
}

/** People, even if the key has an unfinished checklist. */
export async function showTeam(key: Key) {
    for (;;) {
        const team = await loadTeam(key, OVERVIEW);
        await (await askTask(team))(team);
    }
}

export function showPeople(key: Key) {
    return hasUnfinishedSetup(key) ? showChecklist(key) : showTeam(key);
}

/** Opens this key for all places, and leaves the current journey for People, or a trust's Home. */
export function enterPeople(key: Key) {
    useKey(key);
    goTo(isTrust(key) ? "home" : "people");
    return never();
}

/** Reads the team, and asks for a keeper until it `suffices`. Returns nothing after "Back". */
export async function connectedTeam(key: Key, suffices = hasKeeper) {
    for (;;) {
        const team = await loadTeam(key);
        if (suffices(team))
            return team;
        if (await host.people.chooseKeepers(true) === BACK)
            return undefined;
    }
}
