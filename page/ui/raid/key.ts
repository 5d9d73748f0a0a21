// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gets the film's key after a raid: from a USB stick, or from the recovery phrase.

import { _ } from "../../common/language";
import { actions, back, button } from "../core/controls";
import { diskOf } from "../core/disks";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key, readers } from "../core/keys";
import { goOutside } from "../core/navigation";
import { openKey, useKey } from "../core/open_key";
import { big, heading, warning } from "../core/parts";
import { type Back, BACK, moment, show } from "../core/screen";
import { session } from "../core/session";
import { world } from "../core/world";
import { openFromParcels } from "../parcels/receive";
import { showNoKeyLeft } from "../people/lost";
import { explainFailure, keyOnStick } from "../people/parts";
import { phoneWarning } from "../people/questions";
import { restoreKey } from "../people/recovery_phrase";
import { readLockers } from "../people/request";
import { filmPassphrase } from "../setup/passphrase";

function showKitOnly(again: () => void) {
    show("kit-only", () => [heading(_("Call the administrator today, unless they may be arrested")),
        big(_("Only the administrator can revoke a key or make a kit."), " ",
            _("Say which disks, kits and laptops were taken. If the administrator was arrested, call a trustee.")),
        warning(_("Format no card until you have a new kit. Hide the disks that are left.")),
        phoneWarning(), back(again)]);
}

/** @param again begins the path anew */
export async function openKeyAfterRaid(again: () => void): Promise<Key | Back> {
    if (session.key && !session.key.kit)
        return session.key;
    const link = (does: string, text: string, journey: () => unknown, kind = "link") =>
        button(does, text, () => goOutside(journey), kind);
    return openKey({ among: readers,
        view: () => [heading(_("First, open the film")),
            big(_("Go to a safe place. Use a computer that was never out of your hands.")),
            big(_("Plug in the USB stick with your key, or use your recovery phrase."))],
        more: () => [!world.choosesDisks && actions(link("phrase", _("I have a recovery phrase"),
            () => restoreKey(again).then(again), "")),
        actions(link("kit-only", _("I have only a kit"), () => showKitOnly(again)),
            link("have-parcels", _("I have parcels"), openFromParcels),
            link("neither", _("I have neither"), () => showNoKeyLeft(again)))] });
}

/** A key in memory would forget which disks are gone. Copying it spares typing the phrase again. */
export async function moveKeyToStick(inMemory: Key): Promise<Key | undefined> {
    const stick = await host.people.chooseStick(true);
    const passphrase = stick === BACK ? BACK : await filmPassphrase();
    if (stick === BACK || passphrase === BACK)
        return undefined;
    moment();
    const copied = await run("copy", { disk: diskOf(stick)?.path }, inMemory, [passphrase]);
    if (copied.exit !== 0)
        return explainFailure(() => _("Your key was not restored"), copied);
    const key = await keyOnStick(stick, passphrase, { production: inMemory.name });
    await readLockers(key);
    useKey(key);
    host.people.dropMemoryKey?.(inMemory);
    return key;
}
