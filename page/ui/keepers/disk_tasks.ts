// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Home and Keepers ask the user to do with the disks, the most urgent first.

import { _ } from "../../common/language";
import { button } from "../core/controls";
import { type Key } from "../core/keys";
import { goTo } from "../core/navigation";
import { type Status } from "../core/status";
import { say } from "../core/text";
import { keysOfFilm } from "../shoot/other_kits";
import { type Task } from "../shoot/task_list";
import { tasksOfKeys } from "../shoot/tasks_of_kits";
import { addDiskSet, closeFullSet, closingText, disksAlreadyAdded } from "./new_set";
import { taskButton } from "./parts";
import { disksOfSet, hasDamage } from "./rows";
import { repairButton } from "./update_disk";

/** What the administrator has postponed while adding a set. */
function setTasks(status: Status): Task[] {
    const added = disksAlreadyAdded(status).length;
    if (added > 0 && added + disksOfSet(status, 0).length <= status.need)
        return [{ kind: "finish-set", sign: ["plus", "warn"],
            title: _("The new set has too few disks"),
            tool: button("finish-set", _("Continue"), () => goTo("keepers", addDiskSet)) }];
    return !status.close_set ? [] : [{ kind: "close-set", sign: ["lock", "act"],
        title: _("The full set is not closed yet"), text: closingText(),
        tool: taskButton("close-set", _("Close the set"), closeFullSet) }];
}

/** The rotation counts a damaged copy as a missing one, but a disk has one state on a screen. */
function withDamage(status: Status, task: Task): Task {
    const keeper = status.keepers.find((one) => one.name === task.disk);
    return keeper && hasDamage(status, keeper) ? { kind: task.kind, sign: ["disk", "bad"],
        title: say(_("The disk %s is damaged"), keeper.name),
        tool: status.can_read ? repairButton(status, keeper) : task.tool } : task;
}

/** Until the status is fresh, no disk is sent away: it may lack a roll that is not known yet. */
export function tasksOfFilm(key: Key, status: Status, fresh: boolean): Task[] {
    return [...fresh && status.rotation && status.administrator ? setTasks(status) : [],
        ...tasksOfKeys(keysOfFilm({ key, status }), fresh).map((task) => withDamage(status, task))];
}
