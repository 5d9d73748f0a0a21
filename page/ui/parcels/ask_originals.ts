// SPDX-License-Identifier: GPL-3.0-or-later
//
// The editor asks the sender for the originals that her cut still lacks.

import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { trouble } from "../core/messages";
import { big, heading, listPanel, pageHead, small } from "../core/parts";
import { BACK, moment, question } from "../core/screen";
import { warnedOf, warningNotes } from "../core/warnings";
import { cutProgress } from "./cut_request";
import { messageToCopy } from "./report";

/** Shows the message for the cut that was noted last. */
export async function showRequest(key: Key) {
    const place = await host.parcels.chooseStore(() => [
        heading(_("Where is the film that you received?")),
        big(_("Connect the disk or folder in which you stored the earlier parcels."))], "");
    if (place === BACK || await host.allowWriting() === BACK)
        return;
    moment();
    const answer = await run("receive-report", { place }, key);
    if (answer.rolls === undefined || answer.code === "missing") {
        await trouble(() => _("The work was not finished"), answer);
        return;
    }
    await question("cut-request", (done) => [
        pageHead(_("Ask for the missing originals"), false,
            button("done", _("Done"), done, "main")),
        cutProgress(answer), warningNotes(answer),
        answer.cut.request && listPanel(_("Send this to the sender"), "", messageToCopy(answer),
            small(_("It names no clip. Each later message asks for what is still missing.")))]);
}

/** @param cut the fields of a job that reads the cut */
export async function askForOriginals(cut: JobFields, key: Key) {
    if (await host.allowWriting() === BACK)
        return;
    moment();
    const noted = await run("ask-cut", cut, key);
    await (noted.awaited === undefined || warnedOf(noted, "cut-request-failed")
        ? trouble(() => _("The work was not finished"), noted) : showRequest(key));
}
