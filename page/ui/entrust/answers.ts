// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that give a key to trustees, and get it back (docs/schema/entrust.json).

import { type Answer } from "../core/answers";

export interface Receipt {
    /** The trust's name in this key folder, or "". */
    production: string;
    /** Empty unless the key is the deputy's. */
    words: string;
    words_numbers: string;
}

export interface KeyVerdict extends Answer {
    destroy: boolean;
    readers?: string[];
}

declare module "../core/answers" {
    interface JobAnswers extends Record<`entrust-${"check" | "heard" | "saved"}`, KeyVerdict> {
        "entrust-try-start": object;
        "entrust-store": Receipt;
        "entrust-receipt": Receipt;
        "entrust-open": { production: string };
    }
}
