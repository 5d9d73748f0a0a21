// SPDX-License-Identifier: GPL-3.0-or-later
//
// The film screens (film.js, give.js) in the window: a clip plays from `safelight mount`, and is
// saved to a disk that is plugged in. app/film.js is the app's counterpart.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { unmountedDisks } from "../ui/backup/disk_trouble";
import { back, button } from "../ui/core/controls";
import { blankDisks, diskPicture, shelfOf } from "../ui/core/disks";
import { host } from "../ui/core/host";
import { begin, ending } from "../ui/core/jobs";
import { readers } from "../ui/core/keys";
import { big, heading } from "../ui/core/parts";
import { systemPath } from "../ui/core/paths";
import { pause, question, within } from "../ui/core/screen";
import { amount, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { world } from "../ui/core/world";
import { aside } from "../ui/footage/footage";
import { type FootageHost } from "../ui/footage/host";
import { notEncrypted } from "../ui/footage/save";
import { sealClip } from "./footage_encrypt";

/** It ends when the user leaves the film screen. */
let filmMount = {} as Told;

/** Neither on a card, nor beside the film's own shards. */
export function plainDisks() {
    return blankDisks().filter((disk) => disk.keepers === 0);
}

function noReader() {
    return [heading(_("Plug in the USB stick with the film's key")),
        big(_("Without the key, this laptop cannot show the film to you or to anyone else.")),
        unmountedDisks()];
}

function cannotPlay() {
    return make("div box", { id: "unplayed" },
        heading(_("On Windows, this window cannot play clips.")),
        big(_("Save the clip to a disk, and play it from there.")));
}

export const footageHost: FootageHost = {
    chooseKey: () => host.chooseKey({ among: readers, view: noReader }),
    async open(key) {
        filmMount = world.noMount ? {} : await within(begin("mount", {}, key));
    },
    close() {
        const mount = filmMount;
        if (mount.run)
            host.post("/stop", { run: mount.run }).then(() => ending(mount));
        filmMount = {};
    },
    async fetch(file) {
        if (world.noMount)
            return { question: cannotPlay };
        for (const mount = filmMount; ; await pause(100)) {
            const { status, text } = await within(host.post("/ticket",
                { run: mount.run, path: btoa(file.path) }));
            if (status === 200)
                return { address: "/ticket/" + JSON.parse(text).ticket };
            if (status === 410)
                return { failed: mount.answer = mount.answer || await within(ending(mount)) };
            if (status !== 202)
                return { failed: { exit: 6 } };
        }
    },
    fetching: () => big(_("One moment.")),
    async isReachable(address) {
        const comes = (Range: string) => fetch(address, { headers: { Range } })
            .then((reply) => reply.arrayBuffer().then(() => reply.ok)).catch(() => false);
        return await comes("bytes=0-65535") && await comes("bytes=-65536");
    },
    isSaved: () => false,
    noteSaved: () => {},
    afterSave: () => [],
    destination: (order) => question("save", (done) => [heading(plainDisks().length > 0
        ? say(_("Choose a disk for %s"), order.title())
        : _("Plug in a disk to save the footage on")),
    big(say(_("This needs %s of free space."), amount(order.bytes))),
    notEncrypted(),
    shelfOf(plainDisks().map((one) => one.free_bytes < order.bytes
        ? diskPicture(one, _("too small for footage"))
        : diskPicture(one, "", { onclick: () => done(one) }))),
    unmountedDisks(), back(done)]),
    shownPath: systemPath,
    moreKeepers: () => false,
    shelfActions: () => false,
    mayAsk: async () => true,
    clipActions: (clip, key) => button("seal", _("Encrypt this clip for someone"),
        () => aside(sealClip(clip, key))),
};
