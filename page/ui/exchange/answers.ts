// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that send files to a person, and open them.

import { type ContactFile } from "../people/answers";

export interface SentFiles {
    out: string;
    files: number;
    bytes: number;
    encrypted_bytes: number;
    pieces: number;
}

export interface OpenedFiles extends SentFiles {
    /** False if a file had no "N-of-M" in its name. */
    numbered: boolean;
    missing?: string[];
    /** The text of the contact file that came along. */
    reply_contact?: string;
}

export type SendJob = "send-files" | "send-files-and-contact";
export type OpenJob = "open-files" | "open-files-with-stick" | "open-files-with-key-file";

declare module "../core/answers" {
    interface JobAnswers extends Record<SendJob | "try-send-files" | "try-recipient", SentFiles>,
        Record<OpenJob | "try-open-files", OpenedFiles> {
        "own-contact": ContactFile;
    }
}
