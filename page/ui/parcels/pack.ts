// SPDX-License-Identifier: GPL-3.0-or-later
//
// One run of packing parcels: its destination, its size, and what to do with the files.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, resultOf, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { details, failedWith, problemText } from "../core/messages";
import { big, heading, pageHead, warning, wrong } from "../core/parts";
import { whoStopped } from "../core/progress";
import { type Back, BACK, moment, question } from "../core/screen";
import { lookingForRolls, sharedStatus } from "../core/shared_status";
import { amount, facts, say } from "../core/text";
import { warningNotes, warningsOf } from "../core/warnings";
import { type Run, world } from "../core/world";
import { taskPanel } from "../shoot/task_list";
import { keysInUse, tasksOfKeys } from "../shoot/tasks_of_kits";
import { budgetField, HOUR_BYTES, proposedBudget, uploadTime } from "./amount";
import { requestNotes } from "./cut_request";
import { acknowledgeRun, folderWords, followRun, numberedSteps, startParcelRun } from "./parts";

type PackAnswer = AnswerOf<"pack-parcels">;

const PARCEL_FOLDER = "parcels"; // as in src/programs/web/job_table.c

function packedFacts(answer: PackAnswer) {
    return facts(amount(answer.bytes), say(_("Parcels: %s"), answer.parcels),
        answer.left_bytes > 0 && say(_("Left for later: %s"), amount(answer.left_bytes)));
}

function packingProblem(answer: PackAnswer): Content {
    if (answer.full || failedWith(answer, "disk-full"))
        return warning(_("The disk has no space for all parcels. Pack the rest onto another disk."));
    if (failedWith(answer, "left-out")) // A warning names each omission.
        return answer.parcels > 0 && warning(_("Some footage is left out of these parcels."));
    return answer.exit !== 0 && [wrong(problemText(answer)), details([answer.error])];
}

/** Says whether tonight's amount holds what must not wait. */
function earlyRollsNote(plan: PackAnswer, hasTicked: boolean): Content {
    if (plan.early_rolls_left > 0)
        return warning(say(hasTicked
            ? _("The ticked rolls, proxy clips and sound need %s, and do not all fit.")
            : _("The proxy clips and sound need %s, and do not all fit."),
        amount(plan.early_bytes)));
    if (plan.exit !== 0 || plan.left_bytes === 0 || hasTicked || plan.request?.bytes)
        return false;
    return big(plan.rolls?.some((roll) => roll.early && roll.state !== "arrived")
        ? _("All waiting proxy clips and sound fit. Originals fill the rest.")
        : _("No proxy clips are waiting, so this is only a part of the originals. Make proxy clips when you back up a card."));
}

/** What to make again if the user expected parcels, but they were all made before. */
function earlierParcels({ rolls = [], last_batch: lastBatch }: PackAnswer) {
    return rolls.filter((roll) => roll.packed_earlier).map((roll) => roll.number).join() ||
        (rolls.some((roll) => roll.state !== "arrived") ? lastBatch : "");
}

type PlanChoice = "pack" | "retry" | "elsewhere" | "again" | { budget: number } | Back;

/** @param budget 0 if the amount cannot be chosen */
function askToPack(plan: PackAnswer, courier: boolean, budget: number, hasTicked: boolean) {
    const canPack = plan.parcels > 0, failed = plan.exit !== 0;
    return question<PlanChoice>("parcels-plan", (done) => [
        heading(canPack ? _("Ready to pack") : failed ? _("Nothing can be packed yet")
            : plan.all_arrived ? _("Every roll of this key has arrived")
                : _("There is nothing new to pack")),
        canPack && plan.all_arrived &&
            big(_("Every roll of this key has arrived. These parcels hold only the film's records.")),
        canPack && [budget > 0 && budgetField(plan, budget, (bytes) => done({ budget: bytes })),
            make("p paper", {}, packedFacts(plan)), !courier &&
            big(say(_("Uploading takes about %s at 2 Mbit/s."), uploadTime(plan.bytes))),
            budget > 0 && earlyRollsNote(plan, hasTicked)],
        requestNotes(plan.request),
        packingProblem(plan), !canPack && warningNotes(plan),
        actions(canPack && button("pack", _("Pack the parcels"), () => done("pack"), "main"),
            budget > 0 && !failed && (!canPack || plan.rolls?.some((one) => one.packed_earlier)) &&
                earlierParcels(plan) &&
                button("again", _("Make the earlier parcels again"), () => done("again")),
            (failed || warningsOf(plan).length > 0) && [
                !failedWith(plan, "parcels-folder") &&
                    button("retry", _("I have plugged in more disks"), () => done("retry")),
                button("elsewhere", _("Choose another place"), () => done("elsewhere"))],
            back(done)),
        canPack && warningNotes(plan)]); // A long list must not push the button out of view.
}

/** The proxy clips, and the originals that the editor has asked for. */
function urgentBytes({ early_bytes: early = 0, bytes, request }: PackAnswer) {
    return request?.left_bytes ? Math.max(early, bytes) + request.left_bytes : early;
}

/** Without a chosen budget, an upload gets the proposed one. */
async function planParcels(key: Key, courier: boolean, order: JobFields, chosen?: number) {
    const attempt = async (budget: number) => {
        const fields = budget > 0 ? { ...order, budget: String(budget) } : order;
        const plan = await run(courier ? "try-courier" : "try-parcels", fields, key);
        return { budget, fields, plan };
    };
    if (courier || order.again)
        return attempt(0);
    const first = await attempt(chosen ?? HOUR_BYTES);
    const budget = chosen ?? proposedBudget(urgentBytes(first.plan));
    return budget === first.budget ? first : attempt(budget);
}

/** Starts the run, unless the user goes back. `order` has rolls, or the numbers to repeat. */
export async function packParcels(key: Key, courier: boolean, order: JobFields): Promise<void> {
    const place = await host.parcels.chooseOutbox(() => courier
        ? [heading(_("Choose the courier's disk")),
            warning(_("A courier must never carry a key or a recovery phrase together with parcels."))]
        : heading(_("Where shall the parcels wait for the upload?")), courier);
    let wanted = order, chosen: number | undefined;
    while (place !== BACK && await host.allowWriting() !== BACK) {
        moment();
        const { budget, fields, plan } =
            await planParcels(key, courier, { ...wanted, place }, chosen);
        const next = await askToPack(plan, courier, budget, "each0" in wanted);
        if (next === "pack")
            return startParcelRun(courier ? "pack-courier" : "pack-parcels", fields, key);
        if (next === "elsewhere")
            return packParcels(key, courier, wanted);
        if (next === BACK)
            break;
        if (next === "retry")
            await host.chooseKeepers(true);
        else if (next === "again")
            wanted = { again: earlierParcels(plan) };
        else
            chosen = next.budget;
    }
    return undefined;
}

function deliverySteps(one: Run, diskSteps: Content) {
    const folder = folderWords(one, PARCEL_FOLDER);
    const call: [Content, Content] = [_("Call the receiver"),
        _("Then enter the receiver's message here.")];
    return one.errand === "pack-courier" ? [
        warning(_("A courier must never carry a key or a recovery phrase together with parcels.")),
        numberedSteps([_("Eject the disk, and give it to the courier"), folder], call), diskSteps,
    ] : [
        warning(_("Do not sign in to a cloud drive here. Anyone who takes this computer could delete the parcels.")),
        diskSteps,
        numberedSteps([!world.choosesDisks ? _("Go online")
            : _("When the disks are done, close this page, and go online"),
            _("Open the receiver's upload link in a private window. The provider sees your network address.")],
        [_("Upload the parcels, lowest number first, and then delete them here"), folder], call)];
}

/** The upload may close this page, so what is left to do with the disks comes first. */
function diskStepsLeft(key: Key) {
    const { fresh } = sharedStatus(key);
    return fresh ? taskPanel(tasksOfKeys(keysInUse(key), true).filter((task) => !task.isDone))
        : lookingForRolls();
}

/** Returns whether all that must not wait was packed. */
export async function followPacking(started: Run, key: Key) {
    const one = await followRun(started, () => _("Packing the parcels"));
    const answer = one && resultOf<"pack-parcels">(one);
    if (!one || !answer)
        return false;
    const hasParcels = answer.parcels > 0;
    const isComplete = answer.exit === 0 && !answer.early_rolls_left;
    await question("parcels-packed", (done) => [
        pageHead(hasParcels ? _("The parcels are packed, but not abroad yet")
            : _("The work was not finished"),
        hasParcels && facts(packedFacts(answer), say(_("Series %s"), answer.series)),
        button("done", _("Continue"), done, "main")),
        one.stopped && answer.exit !== 0 ? warning(whoStopped(one))
            : packingProblem(answer),
        requestNotes(answer.request),
        hasParcels && deliverySteps(one, diskStepsLeft(key)),
        !isComplete ? big(_("This is not everything. Pack again to continue."))
            : one.errand === "pack-parcels" &&
                big(_("Send again every night, after the day's last card.")),
        hasParcels && answer.needs_earlier && big(_("The receiver needs the earlier parcels too.")),
        warningNotes(answer)]);
    await acknowledgeRun(one);
    return isComplete;
}
