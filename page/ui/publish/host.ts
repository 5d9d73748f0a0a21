// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Publish needs from the window or the app.

import { type JobFields } from "../core/jobs";
import { type Back, type View } from "../core/screen";

export interface PublishHost {
    /** How a job gets this text, and a newline, on its standard input and in no file. */
    pipe(text: string): { fields?: JobFields, lines?: string[] };
    /** Where small files are saved. Each function that chooses returns a path. */
    choosePlace(view: View): Promise<string | Back>;
    chooseFilmFolder(view: View): Promise<string | Back>;
    /** Resolves once the commands are known to see every file in the film's folder. */
    requireAllFiles?(folder: string): Promise<true | Back>;
    chooseVideo(view: View): Promise<string | Back>;
}

declare module "../core/host" {
    interface Host {
        publish: PublishHost;
    }
}
