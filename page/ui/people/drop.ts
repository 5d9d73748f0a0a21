// SPDX-License-Identifier: GPL-3.0-or-later
//
// Takes files that are dropped on the window or the app. They go to `stage.onDrop` if a journey has
// set it, else to the screen's file field, else to the screen that their content belongs to.

import { part } from "../../common/basics";
import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { isTrust, type Key } from "../core/keys";
import { failedWith, hasKind, messageText, problemText } from "../core/messages";
import { goOutside } from "../core/navigation";
import { big, heading } from "../core/parts";
import { BACK, go, moment, pause, show, stage, within } from "../core/screen";
import { session } from "../core/session";
import { named, say } from "../core/text";
import { takeDepositFile } from "../entrust/abroad";
import { openDroppedFiles } from "../exchange/exchange";
import { hasEncryptedName, isSentFile } from "../exchange/pieces";
import { type DroppedParcels, findParcels, parcelsAmong } from "../parcels/dropped";
import { receiveDropped } from "../parcels/receive";
import { continueSetup, hasSetup, hasUnfinishedSetup } from "../setup/setup";
import { answerRequestFiles } from "./answer_file";
import { chooseOwnKey, helpSomebody } from "./help";
import { joinWithInvitation, joinWithKeyFile } from "./join";
import { carryReplies, openJournalFile } from "./mail";
import { copyFiles, explainFailure, fileZone, leaveFor, productionsOf, tell } from "./parts";
import { refuseAnswers, takeAnswers } from "./request";
import { explainSecretKeyFile } from "./secret_key_file";
import { connectedTeam } from "./team";
import { takeTeamFile } from "./team_changes";

/** The one place for any received file. */
export function dropZone(then: (files: Blob[]) => unknown) {
    return fileZone("dropped", then);
}

/** Returns to the current screen afterwards. */
async function refuseFile(file: Blob, why: () => Content,
    title = () => _("This file cannot be used here")) {
    const { name, view } = stage;
    await tell("file-refused", () => [heading(title()),
        file instanceof File && big(named(file.name)), big(why())]);
    show(name, view);
}

/** `kinds` are those of `safelight identify` */
type Received = {file: Blob, kinds: string[]};

/** @returns without those that were refused on a screen */
async function identifyFiles(files: Blob[]): Promise<Received[]> {
    const received = [];
    for (const file of files) {
        const answer = await run("identify", { upload: file });
        const kinds = (answer.found || []).map((one) => one.kind);
        const unread = answer.warning_messages?.find((one) => hasKind(one, "rich-text", "archive"));
        if (unread)
            await refuseFile(file, () => messageText(unread),
                () => _("A part of this file was not read"));
        if (failedWith(answer, "rich-text", "archive"))
            await refuseFile(file, () => problemText(answer));
        else if (answer.exit !== 0)
            await refuseFile(file, () =>
                _("That is the wrong file, or it was damaged. Ask for it again."));
        else if (kinds.includes("kit"))
            await refuseFile(file, () =>
                _("That is a kit. Copy it to a USB stick, and use it to back up a card."));
        else
            received.push({ file, kinds });
    }
    return received;
}

function filesWith(received: Received[], ...kinds: string[]) {
    return received.filter((one) => kinds.some((kind) => one.kinds.includes(kind)))
        .map((one) => one.file);
}

function sentFilesLink(files: Blob[]) {
    return files.length > 0 && button("sent-files", _("It is a video or other files for me"),
        () => openDroppedFiles(files), "link");
}

/** Only the key tells a journal file from a reply file, and from a file of `hand-over`. */
async function takeMailFile(upload: Blob, key: Key) {
    moment();
    const tried = await run("try-mail-open", { upload }, key);
    if (failedWith(tried, "mail-damaged", "mail-foreign"))
        await explainFailure(() => _("The file was not opened"), tried,
            () => sentFilesLink([upload]));
    else if (tried.error_kind !== "mail-is-reply")
        await openJournalFile(key, [upload]);
    else if (isTrust(key) || await host.people.chooseKeepers() !== BACK)
        await carryReplies(key, [upload]);
}

/**
 * @param known the key, if the screen had one
 * @returns the key with which People is shown next
 */
async function takeWithKey(received: Received[], known?: Key): Promise<Key | undefined> {
    // These files find their own production in a key folder.
    const findsProduction =
        filesWith(received, "request", "answer", "deposit").length === received.length;
    const key = known || await chooseOwnKey((one) => !findsProduction ||
        !(/^film(-\d+)?$/.test(one.name) || isTrust(one)) ||
        productionsOf({ ...one, passphrase: "", lockers: [] })[0].id === one.id,
    () => sentFilesLink(filesWith(received, "encrypted")));
    if (!key || await host.allowWriting() === BACK)
        return undefined;
    if (!known && hasUnfinishedSetup(key)) // The app has only now seen the stick.
        return leaveFor(() => continueSetup(received.map((one) => one.file)));
    const [deposit] = filesWith(received, "deposit");
    if (deposit) {
        const trust = await takeDepositFile(deposit, key);
        const others = received.filter((one) => !one.kinds.includes("deposit"));
        return others.length > 0 ? takeWithKey(others, trust) : trust;
    }
    moment();
    const { role } = await run("mail-state", {}, key), mail = filesWith(received, "encrypted");
    for (const file of mail)
        await takeMailFile(file, key);
    const own = filesWith(received, role === "trustee" ? "request" : "answer");
    const rest = received.map((one) => one.file).filter((one) => ![...mail, ...own].includes(one));
    if (role === "trustee")
        await answerRequestFiles(own, productionsOf(key));
    else if (own.length > 0 && !await takeAnswers(own, key))
        await (role === "maker" ? rest.push(...own) : refuseAnswers(key));
    for (const file of rest) {
        const team = await connectedTeam(key);
        if (!team)
            break;
        await takeTeamFile(file, team);
    }
    return key;
}

/** @param dropped everything that came with them */
export async function takeParcels(parcels: DroppedParcels, dropped: Blob[]) {
    const other = dropped.find((file) => file instanceof File &&
        !parcels.files?.includes(file) && file.name !== parcels.folder);
    if (other)
        await refuseFile(other, () => _("The parcels come first. Drop everything else afterwards."),
            () => _("One thing at a time"));
    receiveDropped(parcels);
}

async function takeSentFiles(dropped: Blob[]) {
    const encrypted = dropped.filter((file) => file instanceof File && hasEncryptedName(file.name));
    const other = dropped.find((file) => !encrypted.includes(file));
    if (other)
        await refuseFile(other,
            () => _("The encrypted files come first. Drop everything else afterwards."),
            () => _("One thing at a time"));
    openDroppedFiles(encrypted);
}

/** @param key of the screen that they were dropped on */
export async function routeFiles(dropped: Blob[], key?: Key) {
    const parcels = await within(parcelsAmong(dropped));
    if (parcels) {
        await takeParcels(parcels, dropped);
        return;
    }
    if (dropped.some(isSentFile)) {
        await takeSentFiles(dropped);
        return;
    }
    const received = await identifyFiles(dropped), files = received.map((one) => one.file);
    const [keyFile] = filesWith(received, "key-file");
    const [invitation] = filesWith(received, "invitation");
    const rest = received.filter((one) => one.file !== keyFile && one.file !== invitation);
    const join = async () => {
        const joined = await (keyFile ? joinWithKeyFile(keyFile, invitation)
            : joinWithInvitation(invitation));
        return joined && rest.length > 0 ? takeWithKey(rest, joined) : joined;
    };
    const open = key ?? (session.key?.kit ? undefined : session.key);
    if (files.length === 0)
        return;
    if (keyFile && !await explainSecretKeyFile(keyFile, true))
        return;
    if (keyFile || invitation)
        goOutside(() => helpSomebody(join));
    else if (!key && (open ? hasUnfinishedSetup(open) : hasSetup()))
        go(continueSetup, files);
    else
        go(helpSomebody, async () => await takeWithKey(received, open) ?? open);
}

/** @param onlyParcels anything else is ignored */
export async function takeDroppedFiles(event: DragEvent, onlyParcels = false) {
    const dropped = [...event.dataTransfer?.files || []];
    if (dropped.length === 0 && (event.target as Element).matches("input, textarea"))
        return undefined; // text that is dragged into a field
    event.preventDefault(); // else the browser leaves this page, and opens what was dropped
    if (dropped.length === 0)
        return undefined;
    const parcels = await findParcels(event);
    while (stage.name === "moment") // a running step is not interrupted
        await pause(100);
    const input =
        part("screen").querySelector<HTMLInputElement>("input[type=file]:not([webkitdirectory])");
    if (!parcels && onlyParcels && input?.id === "exchange-files")
        return refuseFile(new Blob(),
            () => say(_("To add a folder, click “%s”."), _("Add a folder")),
            () => _("Nothing was added"));
    if (parcels || onlyParcels)
        return parcels && takeParcels(parcels, dropped);
    if (stage.onDrop || !input)
        return (stage.onDrop || routeFiles)(await copyFiles(dropped));
    if (dropped.length > 1 && !input.multiple)
        return refuseFile(dropped[1], () => _("Drop only one file on this screen."));
    const list = new DataTransfer();
    dropped.forEach((file) => list.items.add(file));
    input.files = list.files;
    return input.dispatchEvent(new Event("change"));
}
