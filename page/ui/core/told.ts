// SPDX-License-Identifier: GPL-3.0-or-later
//
// An answer whose type is not declared yet.

export type Told = Record<string, any>;
