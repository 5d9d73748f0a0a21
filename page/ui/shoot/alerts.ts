// SPDX-License-Identifier: GPL-3.0-or-later
//
// A screen has one banner, so that its main button stays in view. The most urgent alert gets it,
// and the others become tasks below that button.

import { type Attributes } from "../../common/dom";
import { banner, type Banner } from "../core/banner";
import { noticeAlert } from "./kit_notice";
import { type KeyStatus } from "./other_kits";
import { type Routine } from "./routine";
import { redAlert } from "./stopped";
import { type Task } from "./task_list";

export interface Alert extends Banner {
    /** Identifies it for tests. */
    state: string;
    attributes?: Attributes;
}

const ABOUT_THE_NEXT_CARD = ["unplugged", "unknown-disks", "empty"];

function asTask({ state, colour, sign = "alert", title, lines = [], tools }: Alert): Task {
    return { kind: state, sign: [sign, colour === "amber" ? "warn" : "act"], title, tool: tools,
        text: lines.filter(Boolean).map((line) => [line, " "]) };
}

/**
 * Good news is left out beside any other alert.
 * @param alerts the most urgent first; a card that must not be formatted comes before them all,
 *     and then a notice
 * @param tasks those that remain if the routine is not among the alerts
 */
export function arrangeAlerts(all: KeyStatus[], alerts: (Alert | Routine | false | undefined)[],
    tasks: Task[]) {
    const red = redAlert(all), notice = noticeAlert(all);
    const [first, ...others] = [red.banner && { ...red.banner, state: "unfinished" }, notice,
        ...alerts].flatMap((one) => one || [])
        .filter((one, i) => i === 0 || one.colour !== "green")
        .filter(({ state }) => !notice || !ABOUT_THE_NEXT_CARD.includes(state));
    const routine = [first, ...others].find((one) => one && "tasks" in one) as Routine | undefined;
    return {
        banner: first && banner(first,
            { id: "banner", "data-state": first.state, ...(first as Alert).attributes }),
        tasks: [...red.tasks, ...others.map(asTask), ...routine?.tasks ?? tasks],
    };
}
