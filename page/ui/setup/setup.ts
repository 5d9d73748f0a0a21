// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opens the checklist of `safelight setup`, and runs what the user chooses on it. The command keeps
// the list, and decides what comes next.

import { _ } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { actions, back, button, choice, field, form, submit, typed } from "../core/controls";
import { host, type KeyFolder } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { isTrust, type Key, type KeyFile, keyOf } from "../core/keys";
import { type Message, needsPassphrase } from "../core/messages";
import { goHome, goOutside, navigation } from "../core/navigation";
import { useKey } from "../core/open_key";
import { heading, soft } from "../core/parts";
import { wrongPassphrase } from "../core/passphrase_parts";
import { type Back, BACK, go, moment, question, stage, type View } from "../core/screen";
import { session } from "../core/session";
import { named } from "../core/text";
import { warningsOf } from "../core/warnings";
import { world } from "../core/world";
import { explainFailure } from "../people/parts";
import { showTeam } from "../people/team";
import { type Checklist, type ChecklistAnswers, type SetupRole } from "./answers";
import { prepareChecklist } from "./checklist";
import { takeSetupFiles } from "./files";
import { finishSetup } from "./finish";
import { type SetupStep, type SetupTask } from "./rows";
import { startNewFilm } from "./start";

/** An unlocked checklist. */
export interface Setup extends KeyFolder {
    passphrase: string;
    /** The command's last successful answer. */
    list: Checklist;
    /** What the last step or the last dropped files have brought, with the warnings. */
    results: View[];
    warnings: Message[];
    /** The step that the user has chosen in place of the proposed one. */
    opened?: SetupStep;
}

export function hasSetup() {
    return host.setupFolders().length > 0;
}

export function hasUnfinishedSetup(key: KeyFile) {
    return host.setupFolders().some((folder) => folder.path === key.paths.home);
}

export function openedSetup({ path, disk }: KeyFolder, passphrase: string,
    list: Answer & Checklist): Setup {
    session.setupPassphrases.set(path, passphrase);
    return { path, disk, passphrase, list, results: [], warnings: [...warningsOf(list)] };
}

/** The administrator's key, for the commands that work on the film. */
export function setupKey({ path, passphrase, list }: Setup): Key {
    const file = keyOf({ home64: btoa(path), production: list.entrust?.film ?? list.production });
    if (list.entrust && session.key?.id === file.id)
        return session.key;
    return { ...world.keys.find((key) => key.id === file.id) ?? file, passphrase,
        lockers: list.lockers.map((locker) => ({ locker })) };
}

export function peopleWithRole(list: Checklist, role: SetupRole) {
    return list.people.filter((one) => one.role === role);
}

export async function runSetup<J extends keyof ChecklistAnswers>(setup: Setup, job: J,
    fields: JobFields = {}, lines?: string[]): Promise<AnswerOf<J>> {
    moment();
    const answer: AnswerOf<J> =
        await run(job, { setup: setup.path, ...fields }, { passphrase: setup.passphrase }, lines);
    if (answer.exit === 0 && answer.people)
        Object.assign(setup, { list: answer });
    setup.warnings.push(...warningsOf(answer));
    return answer;
}

/** Like runSetup(), but explains a failure. Returns whether the step succeeded. */
export async function changeSetup(setup: Setup, job: keyof ChecklistAnswers, fields?: JobFields) {
    const answer = await runSetup(setup, job, fields);
    if (["setup-restart", "setup-close"].includes(job))
        await host.setup.refresh();
    if (answer.exit !== 0)
        await explainFailure(() => _("This step did not work"), answer);
    return answer.exit === 0;
}

/**
 * The most keepers that a restore may need. A backup needs one more than that, while as many as a
 * restore needs are away from the set. Only a server counts for both.
 */
export function highestNeed({ keepers }: Checklist) {
    const all = keepers.length, servers = keepers.filter((one) => one.remote).length;
    return Math.max(1, Math.min(all - 1, Math.floor((all + servers - 1) / 2)));
}

export function reloadSetup(setup: Setup) {
    return changeSetup(setup, "setup-show");
}

/** The side bar has the places only while the production exists. A restart removes it again. */
async function updateOpenKey(setup: Setup) {
    const key = setupKey(setup);
    if (setup.list.stage === "collecting" && !setup.list.entrust) {
        session.unlocked.delete(key.id);
        session.key = session.status = undefined;
    } else if (session.key?.id !== key.id) {
        moment();
        const { lockers = key.lockers } = await run("unlock", {}, key);
        useKey({ ...key, lockers });
    }
    navigation().place = "people";
}

/** @param waiting files that were dropped before the checklist was open */
export async function workOnSetup(setup: Setup, waiting: Blob[] = []) {
    const journey = stage.journey;
    // A drop abandons the question that is open, but must not interrupt a running step.
    const onDrop = (dropped: Blob[]) => {
        waiting.push(...dropped);
        if (stage.name !== "moment")
            go(workOnSetup, setup, waiting);
    };
    while (journey === stage.journey) {
        if (await host.allowWriting() === BACK)
            return goHome();
        Object.assign(stage, { onDrop });
        await takeSetupFiles(setup, waiting);
        await updateOpenKey(setup);
        const view = await prepareChecklist(setup, onDrop);
        if (waiting.length > 0)
            continue;
        const task = await question<SetupTask>("checklist", view);
        Object.assign(setup, { results: [], warnings: [], opened: undefined });
        await task(setup);
    }
    return undefined;
}

async function unlockSetup(folder: KeyFolder): Promise<Setup | void> {
    const known = [...session.unlocked.values()].find((key) => key.paths.home === folder.path);
    let passphrase: string | Back =
        known?.passphrase ?? session.setupPassphrases.get(folder.path) ?? "";
    while (passphrase !== BACK && await host.allowWriting() !== BACK) {
        moment();
        const list = await run("setup-show", { setup: folder.path }, { passphrase });
        if (list.exit === 0)
            return openedSetup(folder, passphrase, list);
        if (!needsPassphrase(list))
            return explainFailure(() => _("This step did not work"), list);
        const wasWrong: boolean = passphrase !== "";
        passphrase = await question<string | Back>("setup-passphrase", (done) => form("unlock",
            () => done(typed("passphrase")), heading(_("Continue setting up your film")),
            field("passphrase", _("Type the passphrase of the film"),
                { type: "password", required: true }),
            wasWrong && wrongPassphrase(),
            actions(submit(_("Continue")), back(done))));
    }
    return undefined;
}

/** People, while the key folder has a checklist. That may be for another of its productions. */
export async function showChecklist(key: Key): Promise<unknown> {
    const setup = await unlockSetup({ path: key.paths.home ?? "", disk: key.disk });
    return setup && setupKey(setup).id === key.id ? workOnSetup(setup) : showTeam(key);
}

async function chooseSetup(): Promise<KeyFolder | KeyFile | Back> {
    const all = host.setupFolders();
    if (all.length < 2)
        return all[0] ?? host.setup.findUnfinished();
    return question<KeyFolder | Back>("which-setup", (done) => [
        heading(_("Which film is this for?")), all.map((one, i) =>
            choice("setup-" + i, one.disk ? "stick" : "laptop",
                one.disk ? named(one.disk.name) : _("On this laptop"), "", () => done(one))),
        back(done)]);
}

/** @param files were dropped on another screen */
export async function continueSetup(files: Blob[] = []): Promise<void> {
    const found = await chooseSetup();
    if (found === BACK)
        return goHome();
    if ("paths" in found)
        return finishSetup(found);
    const productions = world.keys.filter((key) => key.paths.home === found.path);
    if (productions.length > 0 && !productions.some(isTrust))
        await host.chooseKeepers();
    const setup = await unlockSetup(found);
    return setup ? workOnSetup(setup, [...files]) : goHome();
}

export function continueSetupLink() {
    return host.canWrite && button("continue-setup", _("Continue an unfinished setup"),
        () => goOutside(continueSetup), "link");
}

export function newFilmLink() {
    return host.canWrite &&
        button("new-film", _("Start a new film"), () => goOutside(startNewFilm), "link");
}

export function nothingCreatedYet() {
    return actions(soft(_("If the USB stick has no key yet, nothing was created.")), newFilmLink());
}
