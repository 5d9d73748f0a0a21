// SPDX-License-Identifier: GPL-3.0-or-later
//
// Records the country of each keeper in the open key folder. A keeper need not be connected.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, field, form, submit, typed } from "../core/controls";
import { type Key } from "../core/keys";
import { big, heading, warning } from "../core/parts";
import { bytesOf, pathOf } from "../core/paths";
import { type Back, BACK, question } from "../core/screen";
import { type Keeper } from "../core/status";
import { named } from "../core/text";
import { runKeeperChange, taskWithStatus } from "./parts";
import { activeKeepers } from "./rows";

/** A raid takes the keepers whose labels are equal, so a spelling that is in use is kept. */
export function labelSpelling(text: string, used: string[]) {
    const simple = (label: string) => label.replace(/[\s,=-]+/g, " ").trim();
    return used.find((one) => simple(one).toLowerCase() === simple(text).toLowerCase()) ??
        simple(text);
}

function askCountries(keepers: Keeper[]) {
    const used = [...new Set(keepers.map((one) => one.country).filter(Boolean))];
    const read = () => keepers.reduce<string[]>((all, _keeper, i) =>
        [...all, labelSpelling(typed("country-" + i), [...used, ...all])], []);
    return question<string[] | Back>("keeper-places", (done) => form("countries",
        () => done(read()), heading(_("In which country is each keeper?")),
        big(_("One raid can take all keepers in one country, or at one company.")),
        warning(_("Write no address and no person's name. Whoever opens this key can read it.")),
        make("div three", {}, keepers.map((keeper, i) => field("country-" + i, named(keeper.name),
            { value: keeper.country, list: "countries-used", maxlength: 30 }))),
        make("datalist", { id: "countries-used" }, used.map((value) => make("option", { value }))),
        actions(submit(_("Save")), back(done))));
}

export function recordPlaces(key: Key) {
    return taskWithStatus(key, async (status) => {
        const keepers = activeKeepers(status), countries = await askCountries(keepers);
        if (countries === BACK)
            return;
        for (const [i, keeper] of keepers.entries())
            if (countries[i] !== keeper.country && !await runKeeperChange("keeper-country",
                { keeper: pathOf(keeper, "name"), country: bytesOf(countries[i] || "-") }, key))
                return;
    });
}
