// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses the key that opens received files: a film's key, a key on a USB stick that belongs to no
// film, or the key file of safelight.html.

import { _ } from "../../common/language";
import { back, choice } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, type JobKey } from "../core/jobs";
import { type Key, type KeyFile, keyWords, readers } from "../core/keys";
import { heading, wrong } from "../core/parts";
import { type Back, BACK, question } from "../core/screen";
import { say } from "../core/text";
import { unlock } from "../core/unlock";
import { askOwnPassphrase } from "../people/join";
import { askFiles } from "../people/parts";
import { type OpenJob } from "./answers";

export interface OpeningKey {
    job: OpenJob;
    fields: JobFields;
    key: JobKey;
}

export function filmKey(key: Key): OpeningKey {
    return { job: "open-files", fields: {}, key };
}

/** Only the job can tell whether the passphrase is right. */
export async function withTypedPassphrase(opening: Omit<OpeningKey, "key">, wasWrong = false) {
    const passphrase = await askOwnPassphrase(wasWrong);
    return passphrase === BACK ? undefined : { ...opening, key: { passphrase } };
}

async function useFilmKey(file: KeyFile) {
    const key = await unlock(file);
    return key && filmKey(key);
}

async function useStick() {
    const stick = await host.people.chooseStick(false);
    return stick === BACK ? undefined
        : withTypedPassphrase({ job: "open-files-with-stick", fields: { stick } });
}

async function useKeyFile() {
    const [upload] = await askFiles("key-file", () => heading(_("Choose your key file")));
    return upload && withTypedPassphrase({ job: "open-files-with-key-file", fields: { upload } });
}

/** All films in one key folder have the same key. */
function knownKeys() {
    return [...new Map(readers().map((key) => [key.paths.home, key])).values()];
}

/** @param wasWrong the files are not for the key that was tried */
export async function chooseOpeningKey(wasWrong: boolean): Promise<OpeningKey | undefined> {
    for (;;) {
        const way = await question<(() => Promise<OpeningKey | undefined>) | Back>("open-key",
            (done) => [heading(_("Which key opens the files?")),
                wrong(wasWrong && _("The files were encrypted for another key. Choose the key whose contact file the sender has.")),
                knownKeys().map((key, i) => choice("key-" + i, "key", keyWords(key), "",
                    () => done(() => useFilmKey(key)))),
                choice("stick", "stick", _("Choose the USB stick with your key"), "",
                    () => done(useStick)),
                choice("key-file", "paper", say(_("I have a key file from %s"), "safelight.html"),
                    "", () => done(useKeyFile)),
                back(done)]);
        const key = way === BACK ? undefined : await way();
        if (key || way === BACK)
            return key;
    }
}
