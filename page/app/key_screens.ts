// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for a key: a key folder or kit on a disk, or the recovery phrase, with an invitation if no
// keeper has a recovery record. A key from a recovery phrase stays in memory.

import { _ } from "../common/language";
import { type AnswerOf } from "../ui/core/answers";
import { actions, back, button, fileButton, form, submit } from "../ui/core/controls";
import { run, UPLOAD_BYTES } from "../ui/core/jobs";
import { type Key, type KeyFile, keyOf, type KeyRequest } from "../ui/core/keys";
import { details, failedWith, problemText } from "../ui/core/messages";
import { goOutside } from "../ui/core/navigation";
import { big, heading, sixNumbers, soft, wrong } from "../ui/core/parts";
import { pathOf } from "../ui/core/paths";
import { PhraseField } from "../ui/core/phrase_field";
import {
    type Back, BACK, draw, moment, never, question, type View, waitingBar, within,
} from "../ui/core/screen";
import { say } from "../ui/core/text";
import { keyChoices, unlock } from "../ui/core/unlock";
import { world } from "../ui/core/world";
import { askSomebodyElse } from "../ui/people/parts";
import { phraseProblem, wrongPosition } from "../ui/people/recovery_phrase";
import { continueSetup } from "../ui/setup/setup";
import { askKeepers, folderChooser } from "./folder_screens";
import { canWriteFolders, type Folder, folders } from "./folders";
import { memoryOwners, newMemoryHome } from "./homes";
import { addJobs } from "./job_table";
import { loadKitSettings } from "./kit_settings";

type Recovered = AnswerOf<"recover-in-memory">;

const NO_RECORD: Recovered = { exit: 3, recipient: "" };

addJobs({
    "recover-in-memory": { is: [], words: ["person", "restore", "--keeper={keeper}",
        "--out=/tmp/me.card", "--words-fd=0", "--no-passphrase"] },
    "identity-in-memory": { is: [], words: ["person", "restore", "--out=/tmp/me.card",
        "--words-fd=0", "--no-passphrase"] },
    "accept-in-memory": { is: [], words: ["person", "accept", "--yes", "--mail={parcels?}", "--",
        "{upload}"] },
});

/** @param film with its `production` */
function addMemoryKey(home: string, film: { production?: string }) {
    const key = { ...keyOf({ home, production64: btoa(pathOf(film, "production")) }),
        memory: true };
    world.keys.push(key);
    return key;
}

/**
 * The invitation is accepted in memory only, and is dropped unless its code was compared.
 * @param home has the person's keys
 * @param noRecord the user had hoped to do without an invitation
 * @returns the keys; none: back
 */
async function askInvitation(home: string, noRecord: boolean, parcels?: string):
    Promise<KeyFile[]> {
    let answer: AnswerOf<"accept-in-memory"> | undefined;
    while (answer === undefined || answer.production === undefined) {
        const refused = answer;
        const file: File | Back = await question<File | Back>("invitation-file", (done) => [
            heading(_("Choose your invitation")),
            noRecord && big(_("These keepers have no recovery record for that recovery phrase.")),
            big(_("An invitation is a file that the film's administrator made for you.")),
            refused && [wrong(failedWith(refused, "newer-version") ? problemText(refused)
                : _("That file is not an invitation for this recovery phrase.")),
            details([refused.error?.split("\n")[0]])],
            fileButton("invitation", _("Choose the invitation"), ([chosen]) => done(chosen)),
            soft(_("If you have none, ask the film's administrator to invite you again.")),
            back(done)]);
        if (file === -1)
            return [];
        moment();
        answer = await run("accept-in-memory", { upload: file.slice(0, UPLOAD_BYTES), parcels },
            { paths: { home } });
    }
    const accepted = answer;
    const same = await question<boolean>("invitation-code", (done) => [
        heading(_("Call the person who invited you")),
        askSomebodyElse(),
        big(_("Ask them to read out the verification code of the invitation. Does it match?")),
        sixNumbers(accepted), button("yes", _("Yes, it matches"), () => done(true), "main"),
        button("no", _("No: cancel"), () => done(false))]);
    return same ? [addMemoryKey(home, accepted)] : [];
}

/**
 * The first keeper that has a recovery record is enough.
 * @returns exit 3: none has one
 */
async function recoverInMemory(phrase: string, home: string, parcels?: string): Promise<Recovered> {
    let answer = NO_RECORD;
    for (const disk of folders().filter((one) => one.keepers > 0 || one.path === parcels)) {
        answer = await run("recover-in-memory", { keeper: disk.path },
            { paths: { home } }, [phrase]);
        if (answer.exit === 0 || answer.exit === 2 || wrongPosition(answer))
            break;
    }
    return answer;
}

/**
 * @param invited the user has an invitation
 * @returns the keys; none: back
 */
async function askPhrase(invited: boolean, parcels?: string): Promise<KeyFile[]> {
    let refused: Recovered | undefined;
    let busy = false;
    const home = newMemoryHome(), input = new PhraseField("phrase");
    const check = async (done: (answer: Recovered) => void) => {
        const phrase = input.read();
        busy = true;
        draw();
        const record = invited ? NO_RECORD : await recoverInMemory(phrase, home, parcels);
        const answer = record.exit !== 3 ? record : await run("identity-in-memory",
            {}, { paths: { home } }, [phrase]);
        busy = false;
        refused = answer.exit === 0 ? undefined : answer;
        input.mark(wrongPosition(refused));
        if (refused)
            return draw();
        memoryOwners().set(home, answer.recipient);
        return done(answer);
    };
    const found = await question<Recovered | Back>("phrase", (done) => [form("phrase-form",
        () => busy || check(done),
        heading(_("Type your recovery phrase")),
        invited &&
            big(_("An invitation opens only with your key. Your recovery phrase is that key.")),
        big(_("Type the 24 words, or their numbers, from your paper. Put spaces between them.")),
        refused && phraseProblem(refused),
        input.view(_("Recovery phrase")),
        soft(_("The key stays in memory. Nothing is stored on this computer.")),
        busy ? [big(_("One moment.")), waitingBar()] : submit(_("Continue")), back(done))]);
    return found === -1 ? [] : found.films?.map((film: { production?: string }) =>
        addMemoryKey(home, film)) || askInvitation(home, !invited, parcels);
}

/** Its owner has begun a film, but the production does not exist yet. */
function hasOnlyChecklist(disk: Folder) {
    return !disk.files && disk.homes.length > 0 &&
        disk.homes.every((home) => home.checklist && home.productions?.length === 0);
}

function noKeyIn(among: () => KeyFile[], disk: Folder) {
    if (among().some((key) => key.disk === disk) || hasOnlyChecklist(disk))
        return "";
    if (disk.kits.length > 0)
        return say(_("%s has only a kit. A kit backs up cards, but cannot read the film."),
            disk.name);
    if (disk.homes.some((home) => home.productions?.length === 0))
        return say(_("The key in %s has not joined a film yet."), disk.name);
    return say(_("No key was found in %s. Choose the USB stick, or the key's folder."), disk.name);
}

/** @returns the keys that were added */
async function askKeyFolder(wanted: KeyRequest, hiddenNames = false): Promise<KeyFile[] | Back> {
    const { among, view, more, fromPhrase } = wanted;
    // A kit saves its progress on its stick. Asking for that later would be a second prompt.
    const how = { refuse: (disk: Folder) => noKeyIn(among, disk), hiddenNames,
        prefersWriting: true };
    for (;;) {
        let chooser: View;
        const answer = await question<Folder | Back | string>("key", (done) => [
            view ? view() : [heading(_("Choose the USB stick with your key or kit")),
                big(_("Plug in the stick, and choose it."))],
            (chooser ??= folderChooser(how, done))(),
            fromPhrase && actions(
                button("phrase", _("I have a recovery phrase"), () => done("phrase")),
                button("invited", _("I have an invitation"), () => done("invited"))),
            fromPhrase && canWriteFolders && !hiddenNames && button("hidden-names",
                _("My key is on the stick, but this page does not find it"), () => done("list"),
                "link"),
            more?.(), back(done)]);
        if (typeof answer === "object" && hasOnlyChecklist(answer)) {
            goOutside(continueSetup);
            return never();
        }
        if (typeof answer !== "string")
            return answer === BACK ? BACK : among().filter((key) => key.disk === answer);
        if (answer === "list")
            return askKeyFolder(wanted, true);
        const keys = !wanted.parcels && await askKeepers() === BACK ? []
            : await askPhrase(answer === "invited", wanted.parcels);
        if (keys.length > 0)
            return keys;
    }
}

/** The only key needs no question. */
export async function askKey(wanted: KeyRequest): Promise<Key | Back> {
    for (let asks = wanted.always; ; asks = true) {
        const keys = wanted.among();
        const key = keys.length === 0 ? "other" : keys.length === 1 && !asks ? keys[0]
            : await question<KeyFile | Back | "other">("which-key", (done) => [
                keyChoices(keys, done),
                actions(button("other-key", _("It is not in this list"), () => done("other")),
                    back(done)),
                wanted.more?.()]);
        if (key === BACK)
            return BACK;
        const added = key === "other" ? await askKeyFolder(wanted) : [key];
        if (added === BACK && keys.length === 0)
            return BACK;
        if (added !== BACK && added.length > 0) {
            moment();
            await within(loadKitSettings(added[0]));
        }
        const open = added !== BACK && added.length === 1 && await unlock(added[0]);
        if (open)
            return open;
    }
}
