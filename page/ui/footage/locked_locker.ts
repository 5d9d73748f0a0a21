// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks the trustees to unlock a locker, and collects their answers.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { failedWith, problemOf } from "../core/messages";
import { big, heading, warning } from "../core/parts";
import { nameOf, pathOf } from "../core/paths";
import { type Back, BACK, go, moment, never, question, within } from "../core/screen";
import { lockerContents } from "../core/terms";
import { say } from "../core/text";
import { unlock } from "../core/unlock";
import { warningNotes } from "../core/warnings";
import { isRefused, pendingView, readLockers, reasonForm, saveRequest } from "../people/request";
import { OVERVIEW } from "../people/team_state";
import { confirmUnlocking } from "../people/unlock_warning";
import { showFootage } from "./footage";

type NextStep = { reason?: string, saveFile?: boolean } | Back;

function requestView(asking: AnswerOf<"collect">, key: Key, done: (next: NextStep) => void) {
    if (!asking.request || isRefused(asking))
        return [asking.request ? warning(_("Too many trustees have refused."))
            : !failedWith(asking, "reason-needed") && make("div box", {}, problemOf(asking)),
        reasonForm((reason) => done({ reason })), back(done)];
    return [key.memory && warning(
        _("Your key is only in memory. If this page is closed or locked, you must ask again.")),
    actions(button("again", _("Check for answers"), () => done({}), "main"), back(done)),
    pendingView(asking, key, () => done({ saveFile: true }))];
}

/** Returns only if the locker stays locked. */
export async function askToUnlock(locker: string, key: Key) {
    const title = () => heading(say(_("Locked: %s"), lockerContents(nameOf(locker))));
    if (!key.lockers.some((one) => pathOf(one, "locker") === locker)) // Only the journal has it.
        await readLockers(key, OVERVIEW);
    if (!key.lockers.some((one) => pathOf(one, "locker") === locker && one.quorum))
        return question<Back>("locker", (done) => [title(),
            big(_("Ask the film's administrator to give you access.")), back(done)]);
    if (!await confirmUnlocking(nameOf(locker), key))
        return BACK;
    let next: NextStep = await within(host.footage.mayAsk(key)) === BACK ? BACK : {};
    while (next !== BACK) {
        moment();
        const asking: AnswerOf<"collect"> =
            await run(next.reason ? "ask" : "collect", { locker, text: next.reason }, key);
        if (asking.open) {
            go(showFootage, await unlock(key) ?? key);
            return never();
        }
        next = await question<NextStep>("locker",
            (done) => [title(), requestView(asking, key, done), warningNotes(asking)]);
        if (next !== BACK && next.saveFile)
            await saveRequest(asking, key);
    }
    return BACK;
}
