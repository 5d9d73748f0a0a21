// SPDX-License-Identifier: GPL-3.0-or-later
//
// The banner that says how things are. A screen has at most one.

import { type Attributes, type Content, make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";

/** Green: nothing is wrong. Amber: a step is due. Red: do not format. Plain: no judgement. */
export type Colour = "green" | "amber" | "red" | "plain";

export interface Banner {
    colour: Colour;
    title: Content;
    /** One paragraph each. */
    lines?: Content[];
    tools?: Content;
    /** Takes the place of the colour's own icon. */
    sign?: Icon;
}

const SIGNS: Record<Colour, Icon> = { green: "check", amber: "alert", red: "x", plain: "clock" };

/** @param classes more of them, separated by spaces */
export function banner({ colour, title, lines = [], tools, sign }: Banner, attributes: Attributes,
    classes = "") {
    return make(`section row banner ${colour} ${classes}`, { role: "status", ...attributes },
        icon(sign ?? SIGNS[colour]), make("div grow", {}, make("h2", {}, title),
            lines.filter(Boolean).map((line) => make("p", {}, line))), tools);
}
