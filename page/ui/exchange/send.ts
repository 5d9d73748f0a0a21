// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Send files": encrypts files and folders for one person, as numbered pieces.

import { make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button, choice, fileButton } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { details, problemText } from "../core/messages";
import { big, heading, soft, wrong } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { amount, facts, named, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { timeName } from "../footage/recipient";
import { type Item } from "./host";
import { itemFields, itemList } from "./items";
import { chooseOwnContact, ownCode, type OwnContact } from "./own_contact";
import { chooseRecipient, type Recipient } from "./recipient";
import { markRead, type Outcome, runToEnd, showFailure } from "./runs";

/** Mail adds a third to an attachment, and many providers take 20 MB. */
const MAIL_BYTES = 14e6;
/** Signal takes 100 MB. */
const MESSENGER_BYTES = 95e6;
/** Free transfer services take 2 GB, and a USB stick with FAT32 takes 4 GB. */
const TRANSFER_BYTES = 1.9e9;
/** Nobody attaches more by hand. */
const PIECES_MAX = 200;

type Plan = AnswerOf<"try-send-files">;
type Change = () => Item[] | Promise<Item[]>;

function askItems(to: Recipient, items: Item[], plan?: Plan) {
    const { exchange } = host, isReady = plan?.exit === 0;
    return question<Change | "send" | Back>("send-items", (done) => [
        heading(say(_("What do you want to send to %s?"), to.name)), to.notes(),
        itemList(items, (left) => done(() => left)),
        plan && (isReady ? [soft(facts(say(_("Files: %s"), plan.files), amount(plan.bytes))),
            warningNotes(plan)] : [wrong(problemText(plan)), details([plan.error])]),
        actions(exchange.sendsDialogFiles && fileButton("exchange-files", _("Add files"),
            (files) => done(async () => [...items, ...await exchange.locate(files)]), true),
        button("add-folder", [icon("folder"),
            exchange.sendsDialogFiles ? _("Add a folder") : _("Add a file or folder")],
        () => done(async () => [...items, ...await exchange.chooseToSend()]))),
        actions(isReady && button("continue", _("Continue"), () => done("send"), "main"),
            back(done))]);
}

/** Changes `items`. */
async function chooseItems(to: Recipient, items: Item[]): Promise<Plan | Back> {
    for (;;) {
        moment();
        const plan = items.length === 0 ? undefined
            : await run("try-send-files", { recipient: to.recipient, ...itemFields(items) });
        const answer = await askItems(to, items, plan);
        if (typeof answer !== "function")
            return answer === "send" && plan ? plan : BACK;
        items.splice(0, items.length, ...await answer());
    }
}

async function choosePieceSize({ encrypted_bytes: bytes }: Plan) {
    const count = (size: number) => Math.ceil(bytes / size);
    if (count(MAIL_BYTES) === 1 || count(MESSENGER_BYTES) > PIECES_MAX)
        return TRANSFER_BYTES;
    return question<number>("send-route", (done) => {
        const route = (does: string, sign: Icon, title: string, size: number) =>
            count(size) <= PIECES_MAX && choice(does, sign, title,
                say(_("Pieces to send: %s"), count(size)), () => done(size));
        return [heading(_("How will the files travel?")),
            big(_("Safelight cuts them into pieces that are small enough.")),
            route("by-mail", "mail", _("By mail"), MAIL_BYTES),
            route("by-messenger", "phone", _("By a messenger, such as Signal"), MESSENGER_BYTES),
            route("by-transfer", "stick", _("By a transfer service, or on a USB stick"),
                TRANSFER_BYTES), back(done)];
    });
}

export async function showSent(sent: Outcome, own?: OwnContact) {
    await question("files-encrypted", (done) => [heading(_("The files are encrypted")),
        big(sent.pieces === 1 ? _("Send the one file in this folder, in any way:")
            : say(_("Send all %s pieces in this folder, in any way. Do not rename them."),
                sent.pieces)),
        make("p paper", { dir: "ltr" }, named(host.footage.shownPath(sent.out))),
        big(say(_("The recipient opens Safelight, and clicks “%s”."), _("Send or open files"))),
        own && ownCode(own), host.footage.afterSave(), warningNotes(sent),
        button("done", _("Done"), done, "main")]);
    markRead();
}

/** @returns false if the user went back */
async function encryptItems(to: Recipient, items: Item[], plan: Plan) {
    const size = await choosePieceSize(plan);
    const own = size === BACK ? BACK : await chooseOwnContact(to.name);
    while (own !== BACK) {
        const place = await host.exchange.choosePlace(() => [
            heading(_("Where do you want to save the encrypted files?")),
            big(say(_("This needs %s of free space."), amount(plan.encrypted_bytes)))], false);
        if (place === BACK)
            break;
        const job = own ? "send-files-and-contact" : "send-files";
        const sent = await runToEnd(job, { place, name: timeName(), size, upload: own?.blob,
            recipient: to.recipient, ...itemFields(items) });
        if (sent.exit === 0)
            return showSent(sent, own).then(() => true);
        if (!await showFailure(job, sent))
            break;
    }
    return false;
}

/** @param cameAlong the contact file among the files that are answered */
export async function sendFiles(cameAlong?: Blob) {
    const to = await chooseRecipient(cameAlong), items: Item[] = [];
    while (to !== BACK) {
        const plan = await chooseItems(to, items);
        if (plan === BACK || await encryptItems(to, items, plan))
            return;
    }
}
