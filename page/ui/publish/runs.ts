// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs the jobs of Publish. Those that read a film or a video go on behind the lock, and Publish
// continues with their result when it is opened again.

import { _ } from "../../common/language";
import { type AnswerOf, type JobName } from "../core/answers";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { begin, type Begun, ending, type JobFields, progressOf, run, runsOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading } from "../core/parts";
import { poll } from "../core/poll";
import { jobBar, keepInFrontNote, timeLeft } from "../core/progress";
import { moment, show, within } from "../core/screen";

const LONG_JOBS = ["statement", "try-release", "release", "collect-release", "release-signature"];

export function unfinishedRun(key: Key) {
    return runsOf(key, LONG_JOBS).shift();
}

/** Shows the progress of a long job, and returns its answer once. */
export async function followRun<J extends JobName>(begun: Begun<J>, key: Key) {
    show("publish-reading", () => {
        const one = runsOf(key, LONG_JOBS).find((other) => other.run === begun.run);
        const progress = one ? progressOf(one) : {};
        return [heading(_("Reading the files")),
            big(_("Leave the disks plugged in. If Safelight locks, open Publish again."),
                timeLeft(progress)),
            jobBar(one),
            actions(!one?.stopped && button("stop", _("Stop for now"),
                () => host.post("/stop", { run: begun.run }).then(poll)), keepInFrontNote())];
    });
    const answer = await within<AnswerOf<J>>(ending(begun));
    await within(host.post("/forget", { run: begun.run }).then(poll));
    return answer;
}

/** @param text what the user has written, without its last newline */
export async function runJob<J extends JobName>(job: J, values: JobFields, key: Key,
    text?: string): Promise<AnswerOf<J>> {
    const piped = text === undefined ? {} : host.publish.pipe(text);
    const fields = { ...values, ...piped.fields };
    moment();
    return LONG_JOBS.includes(job)
        ? followRun(await within(begin(job, fields, key, piped.lines)), key)
        : run(job, fields, key, piped.lines);
}
