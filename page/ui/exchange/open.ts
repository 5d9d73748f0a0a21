// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Open files that you were sent": collects the pieces, and decrypts them into a new folder.

import { make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { actions, back, button, fileButton } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { details, failedWith, needsPassphrase, problemText } from "../core/messages";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { bytesOf, nameOf, pathOf } from "../core/paths";
import { type Back, BACK, moment, question } from "../core/screen";
import { amount, facts, named, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { routeFiles } from "../people/drop";
import { copyFiles } from "../people/parts";
import { type Item } from "./host";
import { itemFields, itemList } from "./items";
import { chooseOpeningKey, filmKey, type OpeningKey, withTypedPassphrase } from "./opening_key";
import { prepareToReceive } from "./own_contact";
import { hasEncryptedName } from "./pieces";
import { openMemberKey } from "./recipient";
import { markRead, type Outcome, runToEnd, showFailure } from "./runs";
import { sendFiles } from "./send";

type Plan = AnswerOf<"try-open-files">;
type Change = () => Item[] | Promise<Item[]>;

/** What the user has chosen so far. It stays while a piece is replaced. */
interface Opening {
    items: Item[];
    key?: OpeningKey;
    place?: string;
    /** The run that has found a piece damaged or missing. */
    failed?: Answer;
}

/** The command tries each copy of a piece, so a damaged one may stay in the list. */
function withAdded(items: Item[], added: Item[]) {
    return [...new Map([...items, ...added].map((item) => [item.path, item])).values()];
}

function problemNote(answer: Answer & { missing?: string[] }) {
    return answer.missing?.length
        ? [wrong(_("These pieces are missing. Add them, or ask the sender for them:")),
            make("ul card-names", { id: "missing", tabindex: 0, "aria-label": _("Still missing") },
                answer.missing.map((name) => make("li", {}, named(name))))]
        : [wrong(problemText(answer)), details([answer.error])];
}

function askPieces({ items, failed }: Opening, plan?: Plan) {
    const { exchange } = host, isReady = plan?.exit === 0;
    const problem = plan && (isReady ? failed : plan);
    // An invitation or a request is also a file that somebody has sent.
    const take = async (files: File[], done: (change: Change) => void) =>
        files.some(({ name }) => hasEncryptedName(name))
            ? done(async () => withAdded(items, await exchange.locate(files)))
            : routeFiles(await copyFiles(files));
    return question<Change | "open" | Back>("open-pieces", (done) => [
        heading(_("Choose the files that you were sent")),
        items.length === 0 &&
            big(_("Their names end in .age. Choose all of them, or drop them on this page.")),
        itemList(items, (left) => done(() => left)), problem && problemNote(problem),
        actions(fileButton("exchange-files", _("Add files"), (files) => take(files, done), true),
            button("add-folder", [icon("folder"), _("Add a folder")],
                () => done(async () => withAdded(items, await exchange.chooseToOpen())))),
        actions(isReady && button("continue", failed ? _("Try again") : _("Continue"),
            () => done("open"), failed ? "" : "main"), back(done),
        items.length === 0 && button("new-key", _("First time: make my contact file"),
            () => done(() => prepareToReceive().then(() => [])), "link"))]);
}

async function choosePieces(opening: Opening): Promise<Plan | Back> {
    for (;;) {
        moment();
        const plan = opening.items.length === 0 ? undefined
            : await run("try-open-files", itemFields(opening.items));
        const answer = await askPieces(opening, plan);
        if (typeof answer !== "function")
            return answer === "open" && plan ? plan : BACK;
        Object.assign(opening, { items: await answer(), failed: undefined });
    }
}

/** It differs from the folder of the pieces, and has no sign that a browser refuses. */
function folderName(plan: Plan) {
    return bytesOf(nameOf(pathOf(plan, "name")).replace(/[^\p{L}\p{N}]+/gu, "-") + "-opened");
}

function choosePlace(plan: Plan) {
    return host.exchange.choosePlace(() => [heading(_("Where do you want to save the files?")),
        big(say(_("This needs %s of free space."), amount(plan.encrypted_bytes))),
        warning(_("The saved files are not encrypted: anyone who takes that disk can read them.")),
        soft(_("To continue an interrupted save, choose the same folder as before."))], true);
}

/** @param hadWarnings the lock has discarded them */
export async function showOpened(opened: Outcome, hadWarnings = false) {
    const contact = opened.reply_contact;
    const replies = await question<boolean>("files-opened", (done) => [
        heading(opened.numbered ? _("All files are opened") : _("These files are opened")),
        make("p paper", { dir: "ltr" }, named(host.footage.shownPath(opened.out))),
        soft(facts(say(_("Files: %s"), opened.files), amount(opened.bytes))),
        !opened.numbered && make("div", { id: "not-numbered" }, warning(
            _("What you chose has no numbers such as 3-of-7, so a part may be missing. Ask the sender how many files they sent."))),
        warning(_("Encryption does not prove who sent this. Anybody who has your contact file can send you files. Ask the sender before you trust them.")),
        hadWarnings && warning(_("There were warnings. To read them, open the files again into the same place.")),
        host.footage.afterSave(),
        actions(button("done", _("Done"), () => done(false), "main"),
            contact && button("reply", _("Reply with files"), () => done(true))),
        warningNotes(opened)]);
    markRead();
    if (replies && contact)
        await sendFiles(new Blob([contact]));
}

/** @returns nothing, to go back to the pieces */
async function decryptPieces(opening: Opening, plan: Plan) {
    let key = opening.key ?? await chooseOpeningKey(false), { place } = opening;
    while (key) {
        const chosen = place ?? await choosePlace(plan);
        if (chosen === BACK)
            break;
        place = chosen;
        const fields = { place, name: folderName(plan), ...itemFields(opening.items) };
        const answer = await runToEnd(key.job, { ...key.fields, ...fields }, key.key);
        if (answer.exit === 0)
            return answer;
        if (failedWith(answer, "piece-damaged", "piece-missing")) {
            markRead();
            Object.assign(opening, { key, place, failed: answer });
            break;
        }
        if (needsPassphrase(answer) || failedWith(answer, "wrong-key")) {
            markRead();
            key = needsPassphrase(answer) ? await withTypedPassphrase(key, true)
                : await chooseOpeningKey(true);
            continue;
        }
        if (!await showFailure(key.job, answer))
            break;
        place = undefined;
    }
    return undefined;
}

/** @param dropped the first pieces */
export async function openFiles(dropped: File[] = []) {
    const key = openMemberKey();
    const opening: Opening = { key: key && filmKey(key),
        items: dropped.length > 0 ? await host.exchange.locate(dropped) : [] };
    for (;;) {
        const plan = await choosePieces(opening);
        if (plan === BACK)
            return undefined;
        const opened = await decryptPieces(opening, plan);
        if (opened)
            return showOpened(opened);
    }
}
