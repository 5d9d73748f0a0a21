// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Home and Keepers ask the user to do with the disks, the most urgent first.

import { _ } from "../../common/language";
import { type Key } from "../core/keys";
import { type Status } from "../core/status";
import { type DiskTask, roomTasks, tripTasks, updateTasks } from "../rotation/tasks";
import { closeFullSet, closingText } from "./new_set";
import { taskButton } from "./parts";

function closingTask(): DiskTask {
    return { kind: "close-set", sign: ["lock", "act"], title: _("The full set is not closed yet"),
        text: closingText(), tool: taskButton("close-set", _("Close the set"), closeFullSet) };
}

/** Until the status is fresh, no disk is sent away: it may lack a roll that is not known yet. */
export function diskTasks(key: Key, status: Status, fresh: boolean): DiskTask[] {
    const { rotation } = status;
    return !rotation ? [] : [...updateTasks(key, rotation), ...fresh ? tripTasks(rotation) : [],
        ...roomTasks(key, rotation), ...status.close_set ? [closingTask()] : []];
}
