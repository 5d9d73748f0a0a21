// SPDX-License-Identifier: GPL-3.0-or-later
//
// A list of things to do, in their order.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { digits } from "../../common/language";
import { row, tile, type Tone, warning } from "../core/parts";

export interface Task {
    /** Identifies the task for tests. */
    kind: string;
    /** The disk that is behind. */
    disk?: string;
    sign: [Icon, Tone];
    title: Content;
    text?: Content;
    /** A risk of the task. It stays wherever another text takes the place of `text`. */
    caution?: Content;
    tool?: Content;
    /** It only reports that something is finished. */
    isDone?: boolean;
}

function taskRow({ kind, sign, title, text, caution, tool, isDone }: Task, number?: number) {
    const lead = isDone ? tile("check", "good")
        : tile(number ? { text: digits(number) } : sign[0], sign[1]);
    const line = row(lead, title, [text, caution && warning(caution)], tool);
    line.dataset.task = kind;
    line.classList.toggle("done", Boolean(isDone));
    return line;
}

export function taskPanel(tasks: Task[]): Content {
    return tasks.length > 0 &&
        make("section card list tasks", { id: "disk-tasks" }, tasks.map((task) => taskRow(task)));
}

/** Numbers the tasks that are left. */
export function numberedTasks(all: (Task | false | "" | undefined)[]) {
    const tasks = all.flatMap((task) => task || []), open = tasks.filter((task) => !task.isDone);
    return tasks.length > 0 && make("section card list tasks", { id: "tasks" },
        [...tasks.filter((task) => task.isDone), ...open]
            .map((task) => taskRow(task, open.indexOf(task) + 1)));
}

/** A task that needs nothing but its words. */
export function step(kind: string, title: Content, ...text: Content[]): Task {
    return { kind, sign: ["next", "act"], title, text };
}
