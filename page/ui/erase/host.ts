// SPDX-License-Identifier: GPL-3.0-or-later
//
// What erasing needs from the host, and the answers of its jobs.

import { type Content } from "../../common/dom";
import { type Back, type View } from "../core/screen";
import { type Disk } from "../core/world";

export interface EraseHost {
    /** It must write nothing: the card may have been formatted by mistake. */
    chooseVolume(view: View): Promise<Disk | Back>;
    /** The app needs the card chosen again: as a list of files, or at another drive letter. */
    chooserFor?(task: string): Content;
    /** Forgets the folders that were chosen only for this. */
    release?(): void;
}

interface Erased {
    erased: boolean;
    tested: boolean;
    bytes: number;
    /** Only from a dry run. */
    resumed?: boolean;
    unplug?: boolean;
}

declare module "../core/host" {
    interface Host { erase: EraseHost }
}

declare module "../core/answers" {
    interface JobAnswers {
        "erase": Erased;
        "try-erase": Erased;
        "test-capacity": Erased;
        "try-test-capacity": Erased;
    }
}
