// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place "Back up".

import { host } from "../core/host";
import { type Key } from "../core/keys";

export function showBackup(_key: Key) {
    return host.backup.show();
}
