// SPDX-License-Identifier: GPL-3.0-or-later
//
// Remembers the crew's language and their choice about proxy clips beside the kit, because a
// private window forgets everything. The file is not encrypted: the language is needed to ask for
// the passphrase.

import { languages } from "../common/language";
import { proxyAnswer, setWantsProxies } from "../ui/backup/proxy_choice";
import { type KeyFile } from "../ui/core/keys";
import { chooseLanguage, chosenLanguage } from "../ui/shell/shell";
import { diskOfKey, kitStateFolder, pluggedKit } from "./kit_state";
import { isPermitted } from "./offline";
import { isPractice } from "./practice/mode";
import { mayWrite, writeInWorker } from "./runner";

const FILE_NAME = "screens.json", FILE_BYTES_MAX = 4096;

interface Settings {
    language?: string;
    proxies?: boolean;
}

/** The kit that was chosen last. It outlasts the lock, where the language can be changed too. */
const state: { current?: { kit: KeyFile, stored: string } } = {};

function settingsText() {
    return JSON.stringify({ language: chosenLanguage(), proxies: proxyAnswer() } as Settings);
}

async function readSettings(kit: KeyFile): Promise<Settings> {
    const file = await (await kitStateFolder(kit))?.getFileHandle(FILE_NAME);
    return file ? { ...JSON.parse(await (await file.getFile()).slice(0, FILE_BYTES_MAX).text()) }
        : {};
}

/** A language that the user has chosen in this page stays. A damaged file only costs two clicks. */
export async function loadKitSettings(kit: KeyFile) {
    if (!kit.kit || isPractice || kit.id === state.current?.kit.id)
        return;
    const { language, proxies } = await readSettings(kit).catch((): Settings => ({}));
    if (language && languages.includes(language) && !chosenLanguage())
        chooseLanguage(language);
    setWantsProxies(typeof proxies === "boolean" ? proxies : undefined);
    Object.assign(state, { current: { kit, stored: JSON.stringify({ language, proxies }) } });
}

/** Call it every second. It waits until it can write to the stick, and tries each change once. */
export async function saveKitSettings() {
    const { current } = state, text = settingsText(), disk = current && diskOfKey(current.kit);
    if (!current || !disk || text === current.stored || !mayWrite() ||
        !await isPermitted(disk) || !await pluggedKit(current.kit))
        return;
    Object.assign(current, { stored: text });
    const folder = await kitStateFolder(current.kit, true);
    if (folder)
        await writeInWorker(folder, FILE_NAME, text);
}
