// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads what People shows: the key's role, what waits for its owner, and everybody's state.

import { _ } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { isTrust, type Key } from "../core/keys";
import { failedWith } from "../core/messages";
import { big, heading } from "../core/parts";
import { BACK, moment, question } from "../core/screen";
import { sessionState } from "../core/session";
import { loadStatus, type Question, type Status } from "../core/status";
import { world } from "../core/world";
import {
    type ListedKit, type ListedPerson, type LockerRequest, type Motion, type OldKits,
    type TextToSign,
} from "./answers";
import { forgetJournalFile } from "./mail";
import { failureBox, tell } from "./parts";
import { notTrusted } from "./questions";
import { restoreKey } from "./recovery_phrase";
import { readLockers } from "./request";

export interface Team {
    key: Key;
    state: AnswerOf<"mail-state">;
    /** The answer that listed the requests. It is absent if there is no journal to read. */
    journal?: Answer;
    requests: LockerRequest[];
    texts: TextToSign[];
    motions: Motion[];
    /** People and kits are listed only while a keeper is connected. */
    people: ListedPerson[];
    kits: ListedKit[];
    me?: ListedPerson;
    oldKits: OldKits;
    /** The open questions, and those whose answer was No. */
    questions: Question[];
    refused: Question[];
    failedList?: Answer;
}

/** What a button of People does. The team is read again afterwards. */
export type TeamTask = (team: Team) => unknown;
export type StartTask = (task: TeamTask) => void;

/** The source is then the copy from parcels, or a journal file that is at least as new. */
export function hasOnlyParcels(team: Team) {
    return team.state.disks_needed > 0;
}

/** A copy from parcels counts here: it lists the team, makes journal files, and stores replies. */
export function hasKeeper(team: Team) {
    return team.state.source === "keepers" || hasOnlyParcels(team);
}

export function isAdministrator(team: Team) {
    return team.state.role === "maker" && team.people.length > 0 && !team.me?.revoked;
}

/** A trustee's key has no lockers, and a trust has no disks. */
export function mayHandleTestimony({ key, state, me }: Team) {
    return state.role !== "trustee" && !isTrust(key) && !me?.revoked;
}

/** Two administrators are in force until the new one revokes the old key. */
export function mayTakeOffice({ state, motions, people }: Team) {
    return state.role === "maker" && motions.some((one) => one.what === "maker" && one.holds) &&
        people.filter((one) => one.role === "maker" && !one.revoked).length > 1;
}

/** For the jobs of a screen that only shows the team. The app may then use its kept listings. */
export const OVERVIEW: JobFields = { overview: 1 };

/** The usual jobs of readTeam(), for its progress bar. */
const STEPS = ["mail-state", "lockers", "requests", "people", "kits", "questions"] as const;

function showStep(step: typeof STEPS[number]) {
    moment(undefined, [STEPS.indexOf(step), STEPS.length]);
}

/** The last status that was loaded for its old kits, and the lists that these follow from. */
const lastStatus = sessionState((): { lists?: string, status?: Status } => ({}));

/** `status` lists every entry, so the overview repeats it only if a kit or a locker has changed. */
async function statusForOldKits(key: Key, kits: ListedKit[], fields: JobFields) {
    const last = lastStatus();
    const lists = JSON.stringify([key.id, key.lockers, kits.map((one) => [one.key, one.revoked])]);
    if (!fields.overview || last.lists !== lists || last.status?.exit !== 0)
        Object.assign(last, { status: await loadStatus(key), lists });
    return last.status;
}

async function withHolders(team: Team, fields: JobFields): Promise<Team> {
    const { key, state } = team;
    showStep("people");
    const persons = await run("people", fields, key);
    showStep("kits");
    const crews = await run("kits", fields, key);
    showStep("questions");
    const { people = [] } = persons, { kits = [] } = crews;
    // `status` is slow, and a kit can be old only if a locker was replaced.
    const status = kits.length > 0 && key.lockers.some((one) => one.replaced_by)
        ? await statusForOldKits(key, kits, fields) : undefined;
    host.team.noteOldKits(status ?? {});
    const mayAsk = !hasOnlyParcels(team); // The questions need a real keeper.
    const work = mayAsk &&
        ([...people, ...kits].some((one) => one.revoked) || persons.untrusted_entries)
        ? await run("undecided-work", fields, key) : undefined;
    // Only a former administrator's key adds people, kits and keepers that can get a No.
    const refused = mayAsk && people.some((one) => one.revoked && one.role === "maker")
        ? await run("rejected-work", fields, key) : undefined;
    return { ...team, people, kits, oldKits: status ?? {},
        questions: work?.questions ?? [], refused: notTrusted(refused?.questions),
        me: people.find((one) => one.words === state.key_words),
        failedList: [persons, crews, status, work, refused].find((one) => one && one.exit !== 0) };
}

/** @returns the team, or the answer that failed */
async function readTeam(key: Key, fields: JobFields): Promise<Team | Answer> {
    showStep("mail-state");
    const state = await run("mail-state", fields, key);
    if (state.exit !== 0)
        return state;
    const team: Team = { key, state, requests: [], texts: [], motions: [], people: [], kits: [],
        oldKits: {}, questions: [], refused: [] };
    if (state.role !== "trustee")
        await readLockers(key, fields, () => showStep("lockers"));
    showStep("requests");
    if (!hasKeeper(team) && state.source !== "mail")
        return team;
    const journal: AnswerOf<"requests"> = state.quorum === 0 ? { ...state, requests: [] }
        : await run(state.role === "trustee" ? "requests" : "motions", fields, key);
    if (journal.exit !== 0)
        return journal;
    const { requests = [], texts = [], orders: motions = [] } = journal;
    Object.assign(team, { journal, requests, texts, motions });
    return hasKeeper(team) ? withHolders(team, fields) : team;
}

/** A key in memory would lose the answers and new lockers that wait in it. */
async function askForStick() {
    await question("key-in-memory", (done) => [heading(_("First put your key on a USB stick")),
        big(_("Your key is only in memory, so your answers and changes could be lost.")),
        big(_("You need your recovery phrase and a USB stick.")),
        button("come-back", _("Continue"), done, "main")]);
    await restoreKey();
}

function unreadableView(answer: Answer, done: (connect: boolean) => void) {
    return [heading(_("The journal cannot be read")), failureBox(answer),
        actions(button("again", _("Try again"), () => done(false), "main"),
            button("keepers", _("Connect a keeper"), () => done(true)))];
}

/** Reads the team, and offers a remedy for each failure until that succeeds. */
export async function loadTeam(key: Key, fields: JobFields = {}): Promise<Team> {
    while (key.memory)
        await askForStick();
    if (await host.allowWriting() === BACK) {
        await tell("people-needs-writing", () => [heading(_("People")),
            big(_("This screen writes to your key and the keepers. Allow that first."))]);
        return loadTeam(key, fields);
    }
    const read = await readTeam(key, fields);
    if (!("exit" in read))
        return read;
    const repaired = failedWith(read, "mail-bad-copy") && await forgetJournalFile(key);
    const { plugs } = world;
    if (!repaired && await question<boolean>("people-unreadable", (done) =>
        [world.plugs !== plugs && done(false), unreadableView(read, done)]))
        await host.people.chooseKeepers(true);
    return loadTeam(key, fields);
}
