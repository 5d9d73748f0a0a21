// SPDX-License-Identifier: GPL-3.0-or-later
//
// The button that chooses a card. Chromium blocks the page while it lists a large folder, before
// any event reports the choice. The page must therefore say that it is busy when the dialog opens.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { soft } from "../ui/core/parts";
import { draw } from "../ui/core/screen";
import { folderChooser } from "./folder_screens";
import { type Folder } from "./folders";

export function cardChooser(took: (card: Folder) => unknown) {
    const chooser = folderChooser({ list: true }, took);
    let isListing = false;
    const follow = ({ type, target }: Event) => {
        if (!(target instanceof HTMLInputElement))
            return;
        target.addEventListener("cancel", follow);
        isListing = type === "click";
        draw();
    };
    return (words?: string) => make("div stack", { onclick: follow, onchange: follow },
        chooser(words), isListing && soft(_("Looking into the folder.")));
}
