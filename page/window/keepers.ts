// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's part of the keepers screens.

import { type KeepersHost } from "../ui/keepers/host";

export const keepersHost: KeepersHost = {};
