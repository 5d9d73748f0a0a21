// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Home and Keepers ask the user to do with the disks, the most urgent first.

import { _ } from "../../common/language";
import { button } from "../core/controls";
import { type Key } from "../core/keys";
import { goTo } from "../core/navigation";
import { type Status } from "../core/status";
import { type DiskTask, roomTasks, tripTasks, updateTasks } from "../shoot/disk_tasks";
import { keysOfFilm } from "../shoot/other_kits";
import { tasksOfKeys } from "../shoot/tasks_of_kits";
import { addDiskSet, closeFullSet, closingText, disksAlreadyAdded } from "./new_set";
import { taskButton } from "./parts";
import { disksOfSet } from "./rows";

/** What the administrator has postponed while adding a set. */
function setTasks(status: Status): DiskTask[] {
    const added = disksAlreadyAdded(status).length;
    if (added > 0 && added + disksOfSet(status, 0).length <= status.need)
        return [{ kind: "finish-set", sign: ["plus", "warn"],
            title: _("The new set has too few disks"),
            tool: button("finish-set", _("Continue"), () => goTo("keepers", addDiskSet)) }];
    return !status.close_set ? [] : [{ kind: "close-set", sign: ["lock", "act"],
        title: _("The full set is not closed yet"), text: closingText(),
        tool: taskButton("close-set", _("Close the set"), closeFullSet) }];
}

/** Until the status is fresh, no disk is sent away: it may lack a roll that is not known yet. */
export function diskTasks(key: Key, status: Status, fresh: boolean): DiskTask[] {
    if (key.kit)
        return tasksOfKeys(keysOfFilm({ key, status }), fresh);
    const { rotation } = status;
    return !rotation ? [] : [...updateTasks(key, rotation), ...fresh ? tripTasks(rotation) : [],
        ...roomTasks(key, rotation), ...fresh && status.administrator ? setTasks(status) : []];
}
