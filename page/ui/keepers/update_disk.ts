// SPDX-License-Identifier: GPL-3.0-or-later
//
// Brings a disk that was away up to date with `keeper fill`, in the window and in the app. Any
// member's key folder will do. The copying continues while the page is locked.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button } from "../core/controls";
import { host } from "../core/host";
import { begin, progressOf, run } from "../core/jobs";
import { problemOf } from "../core/messages";
import { big, heading, progressRow, soft, warning } from "../core/parts";
import { pathOf } from "../core/paths";
import { poll } from "../core/poll";
import { stopButton, timeLeft } from "../core/progress";
import { moment, question, within } from "../core/screen";
import { session } from "../core/session";
import { APART, say } from "../core/text";
import { type Told } from "../core/told";
import { dropWarnings } from "../core/warnings";
import { world } from "../core/world";
import { explainFailure } from "../people/parts";

function fillJob() {
    return world.runs.find((one) => one.errand === "fill-keeper");
}

function fillResult(one: Told, answer: Told) {
    // A browser cannot read past the cache, so even a complete copy ends with exit code 7.
    if (answer.exit !== 0 && !(answer.exit === 7 && answer.weak > 0 && world.choosesDisks))
        return [heading(_("The disk is not up to date")),
            one.stopped ? big(_("You have stopped it.")) : problemOf(answer)];
    return [heading(_("The disk is up to date with the connected keepers")),
        answer.weak > 0 && warning(_("This computer cannot verify the new copy.")),
        big(_("Eject the disk before you unplug it. Otherwise files may be incomplete."))];
}

async function followFill(job: Told) {
    await question("updating-disk", (done) => {
        const one = fillJob(), answer = session.answers.get(job.run), at = progressOf(one || job);
        if (!one || one.run !== job.run) // another window has closed it
            return [done()];
        return answer ? [fillResult(one, answer), button("read", _("OK"), done, "main")]
            : [heading(_("Leave all disks plugged in")),
                progressRow(_("Rebuilding"), at.done_bytes || 0, at.all_bytes || 0, timeLeft(at)),
                stopButton(one)];
    });
    await within(host.post("/forget", { run: job.run }).then(poll));
}

/** @returns a keeper; "again" or "more": look for disks; -1: back */
function askOutdatedKeeper(status: Told): Promise<any> {
    const connected: Told[] = status.keepers.filter((one: Told) => !one.away && !one.lost);
    const lacks = (one: Told) => one.lacks_slips + one.behind > 0 ||
        status.rolls.some(({ health }: Told) =>
            !health.given_up && health.held[status.keepers.indexOf(one)] < health.packs);
    return question("update-disk", (done) => [heading(_("Update a disk")),
        big(say(_("Plug in the disk that was away, and %s of the disks with the newest cards."),
            status.need)),
        connected.length <= status.need ? warning(
            _("Too few keepers are reachable. Plug in their disks, or check the network."))
            : connected.map((one) => make("p", {}, button("update-" + one.name,
                [say(_("Update %s"), one.name), lacks(one) && [APART, _("some data is missing")]],
                () => done(one), lacks(one) ? "main" : ""))),
        soft(_("The disk is filled from the other keepers. Nothing is deleted.")),
        world.choosesDisks ? button("keepers", _("Choose more keepers' disks"), () => done("more"))
            : button("again", _("Check again"), () => done("again")), back(done)]);
}

/** @param key an unlocked key folder */
export async function updateDisk(key: Told) {
    for (;;) {
        moment();
        await within(poll()); // unlocking the key shows its job again
        const job = fillJob();
        if (job)
            return followFill(job);
        const status = await run("status", {}, key);
        if (status.exit !== 0)
            return explainFailure(() => _("The journal cannot be read"), status);
        await within(poll());
        dropWarnings(/^keeper '.*' is (unreachable|missing)/); // both are expected here
        const chosen = await askOutdatedKeeper(status);
        if (chosen === -1 || (chosen === "more" && await host.people.chooseKeepers(true) === -1))
            return undefined;
        if (typeof chosen === "string")
            continue;
        const begun = await within(begin("fill-keeper", { keeper: pathOf(chosen, "name") }, key));
        if (!begun.run)
            await explainFailure(() => _("The disk is not up to date"), begun);
    }
}
