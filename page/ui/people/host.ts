// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the people screens need from the window or the app.

import { type Told } from "../core/told";

export type PeopleHost = Told;
export type TeamHost = Told;
