// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that the keepers screens run (docs/reference/json.md).

export interface KeepersAnswers {
}
