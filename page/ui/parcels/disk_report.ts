// SPDX-License-Identifier: GPL-3.0-or-later
//
// Somebody abroad makes the message for the sender from the keepers' disks (WRAP-4).

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { button } from "../core/controls";
import { host } from "../core/host";
import { resultOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { details, problemText } from "../core/messages";
import { goTo, mayChangeKeepers, routes } from "../core/navigation";
import { big, heading, pageHead, warning, wrong } from "../core/parts";
import { whoStopped } from "../core/progress";
import { BACK, question, within } from "../core/screen";
import { facts, listed, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Run, world } from "../core/world";
import { hasMovedOn, stepOf } from "../shoot/cards";
import { acknowledgeRun, numberedSteps, parcelRun, runProgress, startParcelRun } from "./parts";
import { reportPanel } from "./report";

/** The report names the disks that count. The others are usually in another country. */
const EXPLAINED = ["keeper-unreachable", "keeper-cached"];

function runningView(started: Run, done: (one?: Run) => undefined) {
    const one = world.runs.find(({ run }) => run === started.run), step = one && stepOf(one);
    const notes = (run: Run) => warningNotes(run, ...EXPLAINED);
    return !one || !step || one.ended || hasMovedOn(one)
        ? runProgress(started, _("Reading the disks"), done, notes)
        : [routes.unpluggingView(one, step, (stop) => pageHead(
            _("Make the message for the sender"),
            _("Unplug each disk once. That proves that the film is really on it."), stop)),
        notes(one)];
}

function resultView(one: Run, answer: AnswerOf<"receive-keepers">, done: () => void) {
    const { keepers } = answer, close = button("done", _("Done"), done);
    if (!keepers || !answer.closing)
        return [heading(_("The work was not finished")),
            wrong(one.stopped ? whoStopped(one) : problemText(answer)),
            warningNotes(answer), details([answer.error]), close];
    const { read, incomplete, unproved, spare, other_sets: otherSets } = keepers;
    return [
        pageHead(_("Send this message only if these disks are abroad"),
            facts(read.length > 0 && say(_("Disks read: %s"), listed(read)),
                spare > 0 ? _("with a spare copy") : _("without a spare copy"),
                keepers.unplugged && _("You confirmed the unplugging.")), close),
        incomplete.length > 0 && warning(say(
            _("Data is missing or damaged on %s. Click “Update a disk” under Keepers, and make the message again."),
            listed(incomplete))),
        unproved.length > 0 && warning(say(
            _("Not unplugged, so not counted: %s. Make the message again."), listed(unproved))),
        spare === 0 && incomplete.length + unproved.length === 0 && warning(
            _("One dead disk would lose footage. Connect or add another disk, and make the message again.")),
        warningNotes(answer, ...EXPLAINED),
        big(otherSets.length > 0
            ? say(_("The film also has the disks %s. Make a message for each set of disks, and send them all."),
                listed(otherSets))
            : _("Only the sender can see whether a card is missing.")),
        make("div two parcel-report", {}, reportPanel(answer, "main"), numberedSteps(
            [_("Send the message"), _("It contains no names.")],
            [_("Save the whole film, and play it"),
                _("Only that shows that your key can decrypt it.")],
            [_("Call the sender, unless they may be arrested"),
                _("The sender keeps every disk until then.")]))];
}

export async function reportDisks(key: Key) {
    if (!parcelRun("receive-keepers") && await host.chooseKeepers() !== BACK &&
        await mayChangeKeepers()) {
        await within(Promise.resolve(host.parcels.watchDisks?.()));
        await startParcelRun("receive-keepers", {}, key);
    }
    const started = parcelRun("receive-keepers");
    const one = started &&
        await question<Run | undefined>("disks-reading", (done) => runningView(started, done));
    const answer = one && resultOf<"receive-keepers">(one);
    if (one && answer) {
        await question("disks-read", (done) => resultView(one, answer, done));
        await acknowledgeRun(one);
    }
    goTo("keepers");
}
