// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps after a raid. Each says what is done or left, and starts a journey of another place.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { host } from "../core/host";
import { writers } from "../core/keys";
import { goTo } from "../core/navigation";
import { openKey } from "../core/open_key";
import { heading } from "../core/parts";
import { BACK } from "../core/screen";
import { personName } from "../core/terms";
import { listed, say } from "../core/text";
import { warnedOf } from "../core/warnings";
import { healthTitle } from "../keepers/health";
import { confirmTeamWasAsked } from "../keepers/lost_news";
import { replaceKeeper } from "../keepers/replace_disk";
import { keepersOfSet, rotationDisk } from "../keepers/rows";
import { fillKeeper, startKeeperJob } from "../keepers/runs";
import { type Holder } from "../people/answers";
import { makeCrewKit } from "../people/kit";
import { openQuestionsText, showOpenQuestions } from "../people/open_questions";
import { leaveFor } from "../people/parts";
import { keptWorkText } from "../people/revocation";
import { afterSeizure } from "../people/seizure";
import { replaceAdministrator } from "../people/team_changes";
import { loadTeam } from "../people/team_state";
import { startNewFilm } from "../setup/start";
import {
    type Aftermath, allHolders, hasTooFewDisks, isRevocable, keepersToReplace, lostKeepers,
    needsNewFilm, sortKits, takenButValid, unfilledKeeper,
} from "./state";
import { reportTaken, revokeTaken } from "./taken";

export interface RaidAction {
    does: string;
    label: Content;
    task: (state: Aftermath) => unknown;
}

export interface RaidStep {
    name: string;
    title: string;
    lines: Content[];
    /** A step without it is done. */
    due?: RaidAction | false;
    others?: (RaidAction | false)[];
    /** The path goes on, although something is left to do here. */
    unfinished?: boolean;
    /** It is shown even before the step's turn. */
    alert?: string;
}

function action(does: string, label: Content, task: RaidAction["task"]): RaidAction {
    return { does, label, task };
}

/** Nothing, if there are no names. */
function naming(sentence: string, all: (Holder | { name: string })[]) {
    return all.length > 0 &&
        say(sentence, listed(all.map((one) => "alias" in one ? personName(one.alias) : one.name)));
}

function takenStep(state: Aftermath): RaidStep {
    const { status, report, key } = state, lost = lostKeepers(status);
    const revoked = allHolders(state).filter((one) => one.revoked);
    const begun = lost.length + revoked.length > 0;
    const step = { name: "taken", title: _("What was taken?"),
        lines: [naming(_("Disks that are gone: %s."), lost)] };
    if (report.answered)
        return { ...step, others: [action("what-was-taken", _("Something else was taken"),
            reportTaken), warnedOf(status, "news-lost") && action("lost-news",
            _("Check for lost records"), () => confirmTeamWasAsked(key))] };
    return { ...step, title: begun ? _("Was anything else taken?") : step.title,
        lines: [...step.lines, naming(_("Blocked: %s."), revoked),
            key.memory && _("You need an empty USB stick for your key. Saving the film needs none.")],
        due: action("what-was-taken", _("Choose what was taken"), reportTaken),
        others: [begun && action("nothing-else", _("Nothing else"),
            (now) => Object.assign(now.report, { answered: true }))] };
}

function revokeStep(state: Aftermath): RaidStep {
    const { key, report, status } = state, valid = takenButValid(state);
    const blocked = allHolders(state).filter((one) => one.revoked);
    const questions = status.questions?.length ?? 0;
    const byVote = status.quorum > 0 ? valid.filter((one) => !isRevocable(one)) : [];
    const vote = (one: Holder) => action("vote-" + one.alias,
        say(_("Replace %s"), personName(one.alias)), () => {
            report.explained.add(one.key);
            return afterSeizure(key, one);
        });
    const wasExplained = (one: Holder) => report.explained.has(one.key);
    return { name: "revoke", title: _("Revoke the keys that were taken"),
        unfinished: valid.length + questions > 0,
        lines: [naming(_("Blocked: %s."), blocked), keptWorkText(blocked),
            naming(_("Taken, and still valid: %s."), valid),
            byVote.length > 0 && _("The trustees vote for a replacement."),
            questions > 0 && openQuestionsText(questions)],
        due: valid.some(isRevocable) ? action("revoke", _("Revoke the key"), revokeTaken)
            : byVote.filter((one) => !wasExplained(one)).map(vote)[0],
        others: [...byVote.filter(wasExplained).map(vote), questions > 0 &&
            action("open-questions", _("See the questions"), () => showOpenQuestions(key))] };
}

function disksStep(state: Aftermath): RaidStep {
    const { status, report } = state, wanted = keepersToReplace(status);
    const unfilled = unfilledKeeper(status);
    const step = { name: "disks", title: _("Copy the film to new disks") };
    const verify = !hasTooFewDisks(status) && (status.health?.unverified_percent ?? 0) > 0 &&
        action("verify", _("Verify and repair"), ({ key }) => startKeeperJob("repair", {}, key));
    if (!unfilled && wanted.length === 0)
        return { ...step, others: [verify],
            lines: [naming(_("Disks in use: %s."), keepersOfSet(status))] };
    const sources = keepersOfSet(status,
        rotationDisk(status, unfilled ?? wanted[0])?.set || undefined);
    const lacksSources = sources.length >= status.need && !status.received_copy &&
        sources.filter((one) => !one.away).length < status.need;
    const add = action("new-disk", _("Add a disk"),
        ({ key }) => replaceKeeper(key, status, wanted[0]));
    const next = unfilled ? action("fill", say(_("Update %s"), unfilled.name),
        ({ key }) => fillKeeper(key, unfilled)) : lacksSources
        ? action("connect-source", _("Connect a keeper"), () => host.people.chooseKeepers(true))
        : add;
    const lines = [wanted.length > 0 && (wanted.length === 1 ? _("You need one more empty disk.")
        : say(_("You need %s empty disks, one after another."), wanted.length)),
    lacksSources && naming(_("A new disk is filled from: %s."), sources)];
    return report.postponesDisks ? { ...step, lines, unfinished: true, others: [next, verify] } : {
        ...step, lines, due: next,
        others: [verify, hasTooFewDisks(status) ? next !== add && wanted.length > 0 && add
            : action("later", _("Later"), () => Object.assign(report, { postponesDisks: true }))] };
}

function kitStep(state: Aftermath): RaidStep {
    const { status, people, report } = state, { current, outdated } = sortKits(state);
    const step = { name: "kit", title: _("Make a new kit") };
    const reader = people.find((one) => one.revoked &&
        status.exposed_lockers.some(({ alias }) => alias === one.alias));
    const protect = (label: string, person: Holder) =>
        action("protect", label, ({ key }) => afterSeizure(key, person, true));
    if (reader)
        return { ...step, lines: [_("A blocked key may read new footage")],
            due: protect(_("Protect future cards"), reader) };
    const forTeam = people.filter((one) => one.revoked && isRevocable(one)).slice(-1)
        .map((one) => protect(_("Editors and witnesses need the new key too"), one));
    const make = (label: string) => action("new-kit", label, ({ key }) => makeCrewKit(key));
    const lines = [naming(_("Kits that are ready: %s."), current),
        naming(_("Kits that are out of date: %s."), outdated)];
    return current.some((kit) => !report.earlierKits.has(kit.key))
        ? { ...step, lines, others: [make(_("Make a kit for another crew")), ...forTeam] }
        : { ...step, due: make(_("Make a kit")), others: forTeam,
            lines: [...lines, _("Use a stick that holds neither a key nor the film.")] };
}

async function backUpWithNewKit(state: Aftermath) {
    const { current } = sortKits(state);
    const unusable = state.kits.filter((kit) => !current.includes(kit))
        .map((kit) => kit.alias + ".kit");
    const kit = await openKey({ fromPhrase: false, more: undefined,
        among: () => writers().filter((one) => one.kit && !unusable.includes(one.name)),
        view: () => heading(_("Choose the USB stick with the kit")) });
    return kit !== BACK && leaveFor(() => goTo("backup"));
}

function cardStep({ status }: Aftermath): RaidStep {
    const { health } = status;
    return { name: "card", title: _("Back up the next card"),
        lines: [_("Your key can read the film. Store it away from the laptop and the disks."),
            // All disks have just met, and the new kit does not know that they hold older rolls.
            !keepersOfSet(status).some((one) => one.far) &&
                say(_("To survive a raid, keep %s of the disks up to date in another place."),
                    status.need)],
        due: action("back-up", _("Back up a card"), backUpWithNewKit),
        others: [health?.level === "damaged" &&
            action("keepers", healthTitle(health), () => leaveFor(() => goTo("keepers")))] };
}

function newFilmStep(): RaidStep {
    return { name: "new-film", title: _("Your key cannot be replaced"), lines: [],
        alert: _("Whoever took that key and its passphrase can read all cards, even future ones. Start a new film for those."),
        due: action("new-film", _("Start a new film"), () => leaveFor(startNewFilm)) };
}

function administratorStep({ status }: Aftermath): RaidStep {
    return { name: "administrator",
        title: _("Call the administrator today, unless they may be arrested"),
        lines: [_("Only the administrator can revoke a key or make a kit."),
            _("Never call or write to the phone of a person who may be arrested.")],
        due: action("propose-administrator", _("The administrator is gone"),
            async ({ key }) => replaceAdministrator(await loadTeam(key))),
        others: [status.quorum > 0 && action("appointed", _("The trustees have appointed me"),
            () => leaveFor(() => goTo("people")))] };
}

export function raidSteps(state: Aftermath): RaidStep[] {
    if (!state.status.administrator || warnedOf(state.status, "key-revoked"))
        return [administratorStep(state)];
    return [takenStep(state), revokeStep(state), disksStep(state),
        ...needsNewFilm(state) ? [newFilmStep()] : [kitStep(state), cardStep(state)]];
}
