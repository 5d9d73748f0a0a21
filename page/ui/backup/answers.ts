// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that the backup screens run (docs/reference/json.md).

import { type Told } from "../core/told";

export interface BackupAnswers {
}

/** A step of `offload --unplug`. */
export type Step = Told;
