// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place Publish: what this key can sign or leave for the trustees, with the state of each.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { button, choice } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { goHome } from "../core/navigation";
import { heading, pageHead, row, soft, tile, warning } from "../core/parts";
import { nameOf, pathOf } from "../core/paths";
import { BACK, question } from "../core/screen";
import { dateOf, daysAgo, facts, named, say } from "../core/text";
import { type Run } from "../core/world";
import { dayOf, failureBox } from "../people/parts";
import {
    hasKeeper, loadTeam, mayHandleTestimony, OVERVIEW, type StartTask, type Team, type TeamTask,
} from "../people/team_state";
import { showTestimony } from "../testimony/testimony";
import { type Activity, type OwnEntries } from "./answers";
import { checkIn } from "./check_in";
import { letterTitle, signLetter } from "./letter";
import { collectRelease, continueRelease, proposeRelease, releaseFilm } from "./release";
import { followRun, unfinishedRun } from "./runs";
import { collectSignatures, isSigned, openedTexts, signatureCount } from "./signatures";
import { saveFilmSigners, saveOwnSigners } from "./signers";
import { makeStatement, showStatementResult } from "./statement";

const CHECK_IN_SECONDS = 7 * 86400;

interface Item {
    does: string;
    sign: Icon;
    title: string;
    state: Content;
    task: TeamTask;
    /** The first item that is due is the next step. */
    due?: boolean;
}

function newestEntry(own: OwnEntries | undefined, when: (seconds: number) => string) {
    if (!own)
        return _("Connect a keeper to see the state.");
    return own.count === 0 ? _("None so far.") : say(own.at_server ? _("Latest: %s, on a server.")
        : _("Latest: %s, on disks only. The trustees may not have it."), when(own.newest));
}

function openedItems(team: Team): Item[] {
    return openedTexts(team).map(({ collection, text }) => ({
        does: "text-" + text.sha256, sign: isSigned(text) ? "check" : "clock", due: !isSigned(text),
        title: isSigned(text) ? _("Signed, and ready to send") : _("Get the trustees' signatures"),
        state: facts(named(nameOf(collection.folder) + "/" + collection.file),
            !isSigned(text) && signatureCount(text)),
        task: async () => collectSignatures(team, collection, await collection.collect()),
    }));
}

function filmItems(team: Team, activity?: Activity): Item[] {
    const afterSigners = (task: () => unknown) => async () =>
        (activity?.signers !== "none" || await saveFilmSigners(team)) && task();
    const states = { none: _("Not created yet. Festivals need it long before the film."),
        outdated: _("The new trustees need a new one."),
        current: _("Created. Save a copy to hand out.") };
    return [
        { does: "signers", sign: "shield", title: _("The film's signers file"),
            state: activity ? states[activity.signers] : _("Connect a keeper to see the state."),
            due: activity && activity.signers !== "current", task: () => saveFilmSigners(team) },
        { does: "letter", sign: "mail", title: letterTitle("letter"),
            state: _("Ask the trustees to sign, or collect their signatures."),
            task: afterSigners(() => signLetter("letter", team)) },
        { does: "release", sign: "film", title: _("Release the film"),
            state: _("Have it signed for a festival, continue a release, or withdraw it."),
            task: afterSigners(() => releaseFilm(team)) },
        ...openedItems(team)];
}

function silenceItems(activity?: Activity): Item[] {
    return [
        { does: "statement", sign: "lock", title: _("Advance statement"), task: makeStatement,
            state: [_("For the day when you cannot speak freely."), " ",
                newestEntry(activity?.statements, dayOf)] },
        { does: "check-in", sign: "clock", title: _("Check in"), task: checkIn,
            state: [_("Shows the trustees that you are free."), " ",
                newestEntry(activity?.check_ins, daysAgo)],
            due: activity && activity.texts.count + activity.statements.count > 0 &&
                Date.now() / 1000 - activity.check_ins.newest > CHECK_IN_SECONDS }];
}

function ownItems(team: Team): Item[] {
    return [
        { does: "own-signers", sign: "shield", title: _("Your own signers file"),
            state: _("Newsrooms need it to check the letters in your own name."),
            due: team.state.quorum === 0, task: saveOwnSigners },
        { does: "own-letter", sign: "paper", title: letterTitle("own-letter"),
            state: _("You sign at once. It speaks only for you."),
            task: () => signLetter("own-letter", team) }];
}

function witnessItems(start: StartTask) {
    return [heading(_("With witnesses")),
        choice("testimony", "people", _("Testimony"),
            _("Collect accounts, record consent, and export them."),
            () => start(({ key }) => showTestimony(key))),
        soft(_("Collecting names for a joint letter needs Safelight's commands on Linux."))];
}

/** Why this key can act only in its owner's name, if so. */
function obstacle({ state, me }: Team) {
    if (me?.revoked)
        return warning(_("Your key is blocked. Ask for a new invitation."));
    return state.quorum === 0 && make("section card stack", { id: "no-trustees" },
        row(tile("person"), _("This film has no trustees.")),
        soft(_("A signed release, an advance statement and a check-in all need trustees. You can send the film as it is, and leave a signed letter with a friend abroad.")));
}

function publishView(team: Team, answer: Activity | undefined, start: StartTask) {
    const activity = answer?.exit === 0 ? answer : undefined, blocked = obstacle(team);
    const film = blocked ? [] : filmItems(team, activity);
    const own = [...blocked ? [] : silenceItems(activity), ...ownItems(team)];
    const next = [...film, ...own].find((one) => one.due);
    const entry = (one: Item) =>
        choice(one.does, one.sign, one.title, one.state, () => start(one.task), one === next);
    return [pageHead(_("Publish"), next && [_("Next step:"), " ", next.title],
        !blocked && !hasKeeper(team) && button("keepers", _("Connect a keeper"),
            () => start(() => host.people.chooseKeepers(true)), "main")),
    make("div two", {},
        make("section col", {}, heading(_("With the trustees, for the film-makers")), blocked,
            film.map(entry), activity && activity.texts.count > 0 &&
                soft(say(_("You last asked for signatures on %s."),
                    dateOf(activity.texts.newest))),
            mayHandleTestimony(team) && witnessItems(start)),
        make("section col", {}, heading(_("For yourself")), own.map(entry))),
    answer && !activity && failureBox(answer)];
}

/** Continues after a lock, or a visit to another place. */
async function resume(team: Team, one: Run) {
    const item = pathOf(one, "name"), begun = { run: one.run, exit: 0 };
    if (one.errand === "statement")
        return showStatementResult(team, await followRun({ ...begun, job: "statement" }, team.key));
    const next = one.errand === "try-release" ? proposeRelease
        : one.errand === "collect-release" ? continueRelease : collectRelease;
    return next(team, item, await followRun({ ...begun, job: "release" }, team.key));
}

export async function showPublish(key: Key) {
    while (await host.allowWriting() !== BACK) {
        const team = await loadTeam(key, OVERVIEW), unfinished = unfinishedRun(key);
        if (unfinished) {
            await resume(team, unfinished);
            continue;
        }
        const activity = hasKeeper(team) && team.state.quorum > 0
            ? await run("activity", {}, key) : undefined;
        const task = await question<TeamTask>("publish",
            (start) => publishView(team, activity, start));
        await task(team);
    }
    goHome();
}
