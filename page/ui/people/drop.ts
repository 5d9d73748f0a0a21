// SPDX-License-Identifier: GPL-3.0-or-later
//
// Takes files that are dropped on the window or the app. They go to `stage.onDrop` if a journey has
// set it, else to the screen's file field, else to the screen that their content belongs to.

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { big, heading } from "../core/parts";
import { go, moment, never, pause, show, stage } from "../core/screen";
import { named } from "../core/text";
import { type Told } from "../core/told";
import { hasSetup, theSetup } from "../setup/setup";
import { answerRequestFiles } from "./answer_file";
import { joinWithInvitation, joinWithKeyFile } from "./join";
import { carryReplies, openJournalFile } from "./mail";
import { copyFiles, productionsOf, tell } from "./parts";
import { helpSomebody } from "./people";
import { refuseAnswers, takeAnswers } from "./request";
import { showPeople } from "./team";

/**
 * A box that invites a drop, with a button for people who do not drag.
 * @param then gets the files that are chosen with the button
 */
export function dropZone(then: (files: Blob[]) => any) {
    const chosen = async (event: any) => {
        const files = [...event.target.files];
        event.target.value = ""; // the same file may be chosen again
        return files.length > 0 && then(await copyFiles(files));
    };
    return make("div drop-zone", { id: "drop-zone" },
        make("p", {}, _("Drop a file that you received here. A saved mail works too.")),
        button("choose-files", _("Choose the files"), () => part("dropped").click()),
        make("input", { id: "dropped", type: "file", multiple: "", hidden: "", autocomplete: "off",
            onchange: chosen }));
}

/** Returns to the current screen afterwards. */
async function refuseFile(file: Blob, why: () => string) {
    const { name, view } = stage;
    await tell("file-refused", () => [heading(_("This file cannot be used here")),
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
        const kinds = (answer.found || []).map((one: Told) => one.kind);
        if (answer.exit !== 0)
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

/** Only the key tells a journal file from a reply file. */
async function takeMailFile(upload: Blob, key: Told) {
    moment();
    const isReply = (await run("try-mail-open", { upload }, key)).error_kind === "mail-is-reply";
    if (!isReply)
        await openJournalFile({ key }, [upload]);
    else if (await host.people.chooseKeepers() !== -1)
        await carryReplies({ key }, [upload]);
}

/**
 * @param known the key, if the screen had one
 * @returns the key whose desk comes next
 */
async function takeWithKey(received: Received[], known?: Told): Promise<Told | undefined> {
    // Requests and answers find their own production in a key folder.
    const findsProduction = filesWith(received, "request", "answer").length === received.length;
    const key = known || await host.people.chooseKey((one) => !findsProduction ||
        !/^film(-\d+)?$/.test(one.name) || productionsOf(one)[0].id === one.id);
    if (!key.paths || await host.people.mayWrite() === -1)
        return undefined;
    if (!known && hasSetup()) { // the app has only now seen the stick
        go(theSetup, received.map((one) => one.file));
        return never();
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
    if (rest.length === 0)
        return key;
    go(() => showPeople(key, rest));
    return never();
}

/** @param key of the screen that they were dropped on */
export async function routeFiles(dropped: Blob[], key?: Told) {
    const received = await identifyFiles(dropped), files = received.map((one) => one.file);
    const [keyFile] = filesWith(received, "key-file");
    const [invitation] = filesWith(received, "invitation");
    const rest = received.filter((one) => one.file !== keyFile && one.file !== invitation);
    const join = async () => {
        const joined = await (keyFile ? joinWithKeyFile(keyFile, invitation)
            : joinWithInvitation(invitation));
        return joined && rest.length > 0 ? takeWithKey(rest, joined) : joined;
    };
    if (keyFile || invitation)
        go(helpSomebody, join);
    else if (files.length > 0 && !key && hasSetup())
        go(theSetup, files);
    else if (files.length > 0)
        go(helpSomebody, () => takeWithKey(received, key));
}

export async function takeDroppedFiles(event: DragEvent) {
    const dropped = [...event.dataTransfer?.files || []];
    if (dropped.length === 0 && (event.target as Element).matches("input, textarea"))
        return undefined; // text that is dragged into a field
    event.preventDefault(); // else the browser leaves this page, and opens what was dropped
    if (dropped.length === 0)
        return undefined;
    while (stage.name === "moment") // a running step is not interrupted
        await pause(100);
    const input: HTMLInputElement | null = part("screen").querySelector("input[type=file]:not([webkitdirectory])");
    if (stage.onDrop || !input)
        return (stage.onDrop || routeFiles)(await copyFiles(dropped));
    if (dropped.length > 1 && !input.multiple)
        return refuseFile(dropped[1], () => _("Drop only one file on this screen."));
    const list = new DataTransfer();
    dropped.forEach((file) => list.items.add(file));
    input.files = list.files;
    return input.dispatchEvent(new Event("change"));
}
