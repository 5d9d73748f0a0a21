// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one question before a card's copy (PAGE-8). It is on the card's form, below its clips.

import { part } from "../../common/basics";
import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button, form } from "../core/controls";
import { small } from "../core/parts";
import { world } from "../core/world";
import { type CardAnswer } from "../shoot/cards";

/** The window offers only whole cards and disks, so only the app needs it. */
export function localFolderButton(onclick: () => unknown) {
    return button("stays", _("It is a folder on this computer"), onclick, "link");
}

/** "Yes" submits the form that this is in. */
export function cardQuestion(answer: (reply: CardAnswer["reply"]) => unknown, isMain = true) {
    return make("div stack card-question", {},
        make("h2 title", { tabindex: -1 },
            _("Did you choose the whole card, and did it appear as one drive?")),
        small(_("If the computer offered to format a second drive, refuse, and answer no here.")),
        actions(make(isMain ? "button main large" : "button large",
            { type: "submit", "data-does": "yes" }, _("Yes, back up")),
        button("not-both", _("No, or I am not sure"), () => answer("unsure"), "large"),
        make("div col other-sources", {},
            button("folder", _("It is a phone, disk or USB stick, not a camera card"),
                () => answer("folder"), "link"),
            world.choosesDisks && localFolderButton(() => answer("local")))));
}

/** For a part of a card or disk, which can never be safe to format. */
export function folderQuestion(answer: (reply: CardAnswer["reply"]) => unknown) {
    return make("div stack card-question", {},
        make("h2 title", { tabindex: -1 }, _("Where is this folder?")),
        actions(button("stays", _("On this computer"), () => answer("local"), "large"),
            button("folder", _("On a disk, card or phone"), () => answer("folder"), "large")));
}

/** The verdict rests on the answer, so Enter after the card's name must not give it. */
export function questionForm(id: string, yes: () => unknown, ...content: Content[]) {
    const onkeydown = (event: KeyboardEvent) => {
        if (event.key !== "Enter" || !(event.target as Element).matches("input, select"))
            return;
        event.preventDefault();
        part(id).querySelector<HTMLElement>(".card-question h2")?.focus();
    };
    return Object.assign(form(id, yes, content), { onkeydown });
}
