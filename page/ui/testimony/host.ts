// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the testimony screens need from the window or the app.

import { type Back, type View } from "../core/screen";

export interface TestimonyHost {
    /** The app has no code for the timestamp authorities' signatures. */
    checksTimestamps: boolean;
    /** Calls `use` with the paths by which a job reads these files. They are never copied. */
    withPaths<T>(files: File[], use: (paths: string[]) => Promise<T>): Promise<T | Back>;
    /** Where unencrypted testimony is saved. */
    choosePrivatePlace(view: View): Promise<string | Back>;
}

declare module "../core/host" {
    interface Host {
        testimony: TestimonyHost;
    }
}
