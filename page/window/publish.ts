// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's part of Publish. A browser's dialog reveals no path, so the user chooses a disk and
// types a name.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { actions, back, field, form, submit, typed } from "../ui/core/controls";
import { wrong } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { type Back, draw, question, type View } from "../ui/core/screen";
import { plain } from "../ui/core/text";
import { world } from "../ui/core/world";
import { type PublishHost } from "../ui/publish/host";
import { choosePlace } from "./parcels";

function placeList() {
    return make("label field", {}, _("Where is it?"), make("select", { id: "place" },
        world.person !== "" && make("option", { value: world.person }, _("On this computer")),
        world.disks.filter((disk) => !disk.trouble)
            .map((disk) => make("option", { value: disk.path }, plain(disk.name)))));
}

export function chooseItem(view: View, example: string) {
    let refused = false;
    const check = (done: (path: string) => void) => {
        const names = typed("item").trim().replace(/[\\/]$/, "").split(/[\\/]/);
        refused = names.some((name) => /^\.*$|:/.test(name));
        return refused ? draw() : done(typed("place") + "/" + bytesOf(names.join("/")));
    };
    return question<string | Back>("publish-item", (done) => form("item-form", () => check(done),
        view(), placeList(),
        field("item", _("Its name, after the folders that it is in"),
            { required: true, placeholder: example }),
        wrong(refused && _("Begin with a folder on that disk, or in your personal folder.")),
        actions(submit(_("Continue")), back(done))));
}

export const publishHost: PublishHost = {
    pipe: (text) => ({ fields: { upload: new Blob([text, "\n"]) } }),
    choosePlace: (view) => choosePlace("publish-place", view, true,
        (disk) => disk.keepers > 0 && _("already stores a film")),
    chooseFilmFolder: (view) => chooseItem(view, "Videos/festival"),
    chooseVideo: (view) => chooseItem(view, "Videos/me.mp4"),
};
