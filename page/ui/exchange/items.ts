// SPDX-License-Identifier: GPL-3.0-or-later
//
// The list of chosen files and folders, which grows in several batches.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { type JobFields } from "../core/jobs";
import { folded } from "../core/parts";
import { nameOf } from "../core/paths";
import { named, say } from "../core/text";
import { type Item } from "./host";

const ITEMS_IN_VIEW = 4;

export function itemFields(items: Item[]): JobFields {
    return Object.fromEntries(items.map(({ path }, i) => ["item" + i, path]));
}

/** @param change gets the items that remain after one was removed */
export function itemList(items: Item[], change: (left: Item[]) => unknown) {
    const list = make("ul folders", { id: "items" }, items.map((item, i) => make("li", {},
        named(nameOf(item.path)), button("remove-" + i, _("Remove from list"),
            () => change(items.filter((other) => other !== item)), "link"))));
    return items.length > 0 && [
        items.length > ITEMS_IN_VIEW ? folded(say(_("Chosen: %s"), items.length), list) : list,
        items.map((item) => item.notes?.())];
}
