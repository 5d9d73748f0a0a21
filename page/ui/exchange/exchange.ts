// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Send or open files": the way into both tasks. They need no film.

import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { actions, back, button, choice } from "../core/controls";
import { host } from "../core/host";
import { goHome, goOutside, useChrome } from "../core/navigation";
import { big, heading, pill } from "../core/parts";
import { type Back, BACK, onLeave, question, show } from "../core/screen";
import { world } from "../core/world";
import { openFiles, showOpened } from "./open";
import { showOwnCode } from "./own_contact";
import { earlierOutcome, hasExchangeNews, isExchangeRun, isSending, showFailure } from "./runs";
import { sendFiles, showSent } from "./send";

type Task = () => Promise<unknown>;

function askTask() {
    return question<Task | Back>("exchange", (done) => [heading(_("Send or open files")),
        big(_("Safelight sends nothing itself. Use your messenger or your mail.")),
        choice("send-files", "lock", _("Send files"),
            _("Encrypt files or a folder for one person."), () => done(sendFiles)),
        choice("open-files", "save", _("Open files that you were sent"),
            _("Or make the contact file that the sender needs."), () => done(openFiles)),
        actions(back(done),
            button("own-code", _("Show the code of my contact file"), () => done(showOwnCode),
                "link"))]);
}

/** @returns whether there was a job whose journey was left */
async function showEarlier() {
    const earlier = await earlierOutcome();
    if (!earlier)
        return false;
    const { job, answer, hadWarnings } = earlier;
    await (answer.exit !== 0 ? showFailure(job, answer, false)
        : isSending(job) ? showSent(answer) : showOpened(answer, hadWarnings));
    return true;
}

function releaseItems() {
    if (!world.working && !world.runs.some((one) => isExchangeRun(one) && !one.ended))
        host.exchange.release?.();
}

/** @param first a task to begin with */
export function goToExchange(first?: Task) {
    goOutside(async () => {
        if (!host.canWrite)
            return show("use-chrome", useChrome);
        onLeave(releaseItems);
        const hadEarlier = await showEarlier();
        const task = first ?? (hadEarlier ? BACK : await askTask());
        if (task !== BACK)
            await task();
        return goHome();
    });
}

/** For every Home. */
export function exchangeButton() {
    return button("exchange", [icon("parcel"), _("Send or open files"),
        hasExchangeNews() && pill(_("Show the result"), undefined, "act")],
    () => goToExchange(), "link");
}

export function openDroppedFiles(files: Blob[]) {
    const dropped = files.filter((file): file is File => file instanceof File);
    goToExchange(() => openFiles(dropped));
}
