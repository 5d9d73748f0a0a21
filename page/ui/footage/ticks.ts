// SPDX-License-Identifier: GPL-3.0-or-later
//
// The user ticks files in any folders and rolls, and saves them together.

import { make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { draw } from "../core/screen";
import { amount, facts, plain, say } from "../core/text";
import { type Library } from "./footage";
import { type Clip } from "./rolls";
import { saveClips } from "./save";
import { wholeBytes } from "./sequences";

/** It is a button, because a redraw cannot change an <input> that the user has clicked. */
export function tickBox({ ticked }: Library, clip: Clip) {
    const toggle = () => {
        if (!ticked.delete(clip))
            ticked.add(clip);
        draw();
    };
    return make("button tick", { type: "button", role: "checkbox", "data-does": "tick",
        "aria-checked": String(ticked.has(clip)), "aria-label": plain(clip.name), onclick: toggle },
    icon("check"));
}

export function tickedBar({ ticked, key, aside }: Library) {
    const clips = [...ticked];
    const untick = () => {
        ticked.clear();
        draw();
    };
    const save = async () => {
        if (await saveClips(clips, key))
            ticked.clear();
    };
    return clips.length > 0 && make("div row", { id: "ticked" },
        make("span grow", { role: "status" }, facts(say(_("Ticked: %s"), clips.length),
            amount(clips.reduce((sum, clip) => sum + wholeBytes(clip), 0)))),
        button("untick", _("Untick all"), untick, "link"),
        button("save-ticked", [icon("save"), _("Save the ticked files")], () => aside(save)));
}
