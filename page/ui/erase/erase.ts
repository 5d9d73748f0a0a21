// SPDX-License-Identifier: GPL-3.0-or-later
//
// Erases an empty card or disk, or tests a new one: chooses it, asks once, and runs the job.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { actions, back, button, field, form, submit, typed } from "../core/controls";
import { parseSize } from "../core/disk_size";
import { host } from "../core/host";
import { begin, resultOf, run } from "../core/jobs";
import { failedWith } from "../core/messages";
import { goHome, goOutside, goTo, routes } from "../core/navigation";
import { big, heading, pill, small, soft, warning, wrong } from "../core/parts";
import { pathOf } from "../core/paths";
import { poll } from "../core/poll";
import {
    type Back, BACK, draw, moment, onLeave, question, show, stage, within,
} from "../core/screen";
import { session } from "../core/session";
import { amount, say } from "../core/text";
import { type Disk } from "../core/world";
import { codeCheck } from "../people/parts";
import {
    aboutSeconds, demandedCardWarning, dismiss, eraseRun, eraseView, hasPassed, needsUser,
    notErasedBanner, titleOf,
} from "./running";

/** Usual speeds of a card and of a disk, for writing and again for reading. */
const BYTES_S = { "erase": 50e6, "test-capacity": 100e6 };
type Job = keyof typeof BYTES_S;

function choosingView(job: Job) {
    return job === "erase"
        ? [heading(_("Erase a card or disk")),
            big(_("After formatting, free programs can still recover the footage.")),
            big(_("Format it first. Then plug it in, and choose it."))]
        : [heading(_("Test a new disk")), big(_("Plug in an empty disk, and choose it."))];
}

function confirm(job: Job, disk: Disk, plan: AnswerOf<"try-erase">) {
    let isWrong = false;
    const size = () => plan.bytes || parseSize(typed("size"));
    const estimate = (bytes?: number) => bytes ? aboutSeconds(2 * bytes / BYTES_S[job]) : "";
    let known = plan.bytes || undefined;
    return question<number | Back>("erase-confirm", (done) => form("erase", () => {
        isWrong = !size();
        return isWrong ? draw() : done(size() ?? 0);
    }, heading(say(job === "erase" ? _("Erase %s?") : _("Test %s?"), disk.name)),
    plan.resumed && big(_("This was interrupted before. It continues where it stopped.")),
    warning(_("If it was formatted by mistake and you continue, its footage is lost for good.")),
    job === "erase" && demandedCardWarning(),
    plan.bytes > 0 ? soft(amount(plan.bytes))
        : field("size", _("The size on its label"), { dir: "ltr", placeholder: "… GB",
            oninput: () => {
                known = size();
                draw();
            } }),
    make("div", { id: "erase-time" }, isWrong && !known
        ? wrong(_("Type a number and its unit, such as 4 TB or 500 GB.")) : soft(estimate(known))),
    codeCheck("whole", _("I formatted it, I chose its top folder, and only one drive appears when I plug it in.")),
    actions(submit(job === "erase" ? _("Erase") : _("Test")), back(done))));
}

function followRun() {
    let counterfeit: string | undefined;
    return question<string | undefined>("erase", (done) => {
        const one = eraseRun(), answer = one && resultOf(one);
        if (answer && failedWith(answer, "erase-counterfeit"))
            counterfeit = pathOf(one, "disk");
        return one ? eraseView(one, () => done(counterfeit)) : done(counterfeit);
    });
}

/** Returns whether a run has begun. */
async function start(job: Job, disk: Disk) {
    const fields = { disk: disk.path };
    const refuse = (answer: Answer) => question<Back>("erase-refused", (done) => [
        heading(disk.name), notErasedBanner(job !== "erase", answer), back(done)]);
    moment();
    const plan = await run(`try-${job}`, fields);
    const size = await (plan.exit === 0 ? confirm(job, disk, plan) : refuse(plan));
    if (size === BACK)
        return false;
    moment();
    const begun = await within(begin(job, { ...fields, size: plan.bytes ? undefined : size }));
    await within<unknown>(begun.run ? poll() : refuse(begun));
    return Boolean(begun.run);
}

/**
 * Only one runs at a time. An earlier success must never be read for the card that is there now.
 * @returns the path of a disk that proved counterfeit
 */
export async function eraseVolume(job: Job = "erase") {
    const earlier = eraseRun();
    if (earlier?.ended)
        await (hasPassed(earlier) ? within(dismiss(earlier)) : followRun());
    onLeave(() => eraseRun() || host.erase.release?.());
    while (!eraseRun()) {
        const disk = await host.erase.chooseVolume(() => choosingView(job));
        if (disk === BACK)
            return undefined;
        if (await start(job, disk))
            break;
        host.erase.release?.();
    }
    return followRun();
}

/** For Back up, to which it returns, also behind the lock. */
export function eraseButton(text: string, kind = "") {
    const erase = () => session.key ? goTo("backup", () => eraseVolume().then(() => goTo("backup")))
        : goOutside(() => eraseVolume().then(routes.showLockScreen));
    return !host.hands && host.canWrite && button("erase", text, erase, kind);
}

/** For a screen that takes new disks. It returns to that screen. */
export function diskTestOffer(onCounterfeit?: (path: string) => unknown) {
    const test = async () => {
        const { name, view } = stage, counterfeit = await eraseVolume("test-capacity");
        if (counterfeit)
            onCounterfeit?.(counterfeit);
        show(name, view);
    };
    return make("div", {},
        small(_("A counterfeit disk loses footage. Testing an empty disk takes about six hours for each terabyte.")),
        " ", button("test-disk", _("Test a new disk"), test, "link"));
}

/** Above the other screens, because the run may be waiting for the user. */
export function eraseReminder() {
    const one = eraseRun(), open = () => goOutside(() => followRun().then(goHome));
    return one && !/^(erase|locked|moment)/.test(stage.name) &&
        make("div card row", { id: "erasing" }, make("b grow", {}, titleOf(one)),
            needsUser(one) ? pill(_("It is waiting for you"), "clock", "act")
                : pill(_("Leave it plugged in."), "clock"),
            button("open-erase", _("Show"), open));
}
