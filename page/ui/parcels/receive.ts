// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Receive parcels": verifies them, and shows what to read out to the sender.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { button } from "../core/controls";
import { host } from "../core/host";
import { resultOf, runsOf } from "../core/jobs";
import { type Key, readers } from "../core/keys";
import { details, failedWith, problemOf, problemText } from "../core/messages";
import { goHome, goOutside, goTo, useChrome } from "../core/navigation";
import { useKey } from "../core/open_key";
import { big, heading, pageHead, warning, wrong } from "../core/parts";
import { pathOf } from "../core/paths";
import { poll } from "../core/poll";
import { whoStopped } from "../core/progress";
import { BACK, question, show, within } from "../core/screen";
import { session } from "../core/session";
import { amount, facts, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Run } from "../core/world";
import { saveNewRolls } from "../footage/save_all";
import { showLostOrTaken } from "../people/lost";
import { cutProgress } from "./cut_request";
import { type DroppedParcels } from "./dropped";
import {
    acknowledgeRun, folderWords, followRun, numberedSteps, parcelRun, readReports, startParcelRun,
} from "./parts";
import { messageToCopy, reportPanel } from "./report";

type ReceiveAnswer = AnswerOf<"receive">;
type AfterReceiving = "more" | "footage" | "save";

function chooseParcels() {
    return host.parcels.chooseSource(() => [heading(_("Where are the parcels?")),
        big(_("Download them into a folder of their own, and extract any zip file. Or plug in the courier's disk."))]);
}

function receivedView(one: Run, answer: ReceiveAnswer, done: (next: AfterReceiving) => void) {
    // On an ordinary night, the parcels end in the middle of an original.
    const { rolls } = answer;
    const isComplete = answer.exit === 0 || failedWith(answer, "rolls-continue");
    const more = (text: string, kind: string) => button("more", text, () => done("more"), kind);
    if (rolls === undefined || answer.code === "missing")
        return [heading(_("The parcels were not received")),
            wrong(one.stopped ? whoStopped(one) : problemText(answer)),
            warningNotes(answer), details([answer.error]), more(_("Try again"), "main"),
            rolls?.some((roll) => roll.code) && answer.closing && messageToCopy(answer)];
    const hasFootage = rolls.some((roll) => roll.arrived_packs > 0);
    const isAll = rolls.length > 0 && rolls.every((roll) => roll.state === "arrived");
    const footageFirst = isComplete && hasFootage;
    return [
        pageHead(isComplete && isAll ? _("Every known roll has arrived")
            : isComplete ? _("These parcels are stored. More footage is still to come")
                : _("Not everything has arrived"),
        facts(say(_("Parcels: %s"), answer.parcels),
            say(_("Newly stored: %s"), amount(answer.stored_bytes))),
        more(_("Receive more parcels"), footageFirst ? "" : "main"),
        hasFootage && [button("footage", _("Open the footage"), () => done("footage")),
            button("save-new", _("Save all new rolls"), () => done("save"),
                footageFirst ? "main" : "")]),
        answer.waiting > 0 &&
            warning(_("Do not delete any parcel yet. Some cannot be verified until others come.")),
        !isComplete && problemOf(answer), warningNotes(answer), cutProgress(answer),
        make("div two parcel-report", {}, reportPanel(answer), numberedSteps(
            [_("Call the sender, unless they may be arrested"),
                _("Send the message, or read out each code and any missing parcels.")],
            [_("Copy the stored film to a second disk"),
                folderWords(one, host.parcels.storeFolder)],
            [_("Save each roll once"), _("Only that shows that your key can decrypt it.")]))];
}

async function followReceiving(started: Run) {
    const one = await followRun(started, () => _("Verifying the parcels"));
    const answer = one && resultOf<"receive">(one);
    if (!one || !answer)
        return goHome();
    session.status = undefined;
    await within(host.parcels.noteReceived(pathOf(one, "disk")));
    readReports().add(one.run);
    const next = await question<AfterReceiving>("parcels-received",
        (done) => receivedView(one, answer, done));
    await acknowledgeRun(one);
    if (next === "save")
        return goTo("home", (key) => saveNewRolls(key).then(goHome));
    return next === "more" ? goTo("home", receiveParcels) : goTo("footage");
}

async function receiveFrom(source: string, key: Key) {
    const place = await host.parcels.chooseStore(() => [
        heading(_("Where shall the film be stored?")),
        big(_("It stays encrypted, and needs as much space as the parcels. Choose the same place every time.")),
        warning(_("Do not choose a shared or cloud folder. Others could delete the film there."))],
    source);
    if (place !== BACK && await host.allowWriting() !== BACK) {
        for (const earlier of runsOf(key, ["receive"])) {
            await followRun(earlier, () => _("Verifying the parcels"));
            await acknowledgeRun(earlier);
        }
        await startParcelRun("receive", { source, place }, key);
    }
    goTo("home", receiveParcels);
}

export async function receiveParcels(key: Key): Promise<unknown> {
    if (key.kit)
        return openFromParcels();
    const running = parcelRun("receive");
    if (running)
        return followReceiving(running);
    if (!host.canWrite)
        return show("use-chrome", useChrome);
    const source = await chooseParcels();
    return source === BACK ? goHome() : receiveFrom(source, key);
}

/** The parcels come before the key, because a recovery phrase needs the record that is in them. */
export async function openFromParcels(dropped?: DroppedParcels): Promise<unknown> {
    if (!host.canWrite)
        return show("use-chrome", useChrome);
    const source = await (dropped ? host.parcels.takeDropped(dropped) : chooseParcels());
    const key = source === BACK ? BACK : await host.chooseKey({
        among: readers, fromPhrase: true, parcels: source,
        view: () => [heading(_("Your key is needed to receive these parcels")),
            big(_("Plug in the USB stick with your key."))],
        more: () => button("no-key", _("My key is lost"), () => goOutside(showLostOrTaken), "link"),
    });
    if (source === BACK || key === BACK)
        return goHome();
    useKey(key);
    await within(poll()); // A run from before a lock is visible again.
    return goTo("home",
        parcelRun("receive") && !dropped ? receiveParcels : () => receiveFrom(source, key));
}

export function lastReportButton(key: Key) {
    const one = runsOf(key, ["receive"]).find(({ run }) => readReports().has(run));
    return one && button("last-report", _("Show the message for the sender"),
        () => goTo("home", () => followReceiving(one)), "link");
}

export function receiveDropped(parcels: DroppedParcels) {
    if (!session.key || session.key.kit || !host.canWrite)
        return goOutside(() => openFromParcels(parcels));
    return goTo("home", async (key) => {
        const source = await host.parcels.takeDropped(parcels);
        return source === BACK ? goHome() : receiveFrom(source, key);
    });
}
