// SPDX-License-Identifier: GPL-3.0-or-later
//
// The camera assistant's sheet, as a screen that prints on one page. page/sheet.py takes its text
// from the manual. It shows nothing of the open film.

import { part } from "../../common/basics";
import { type Content, make } from "../../common/dom";
import { _, language } from "../../common/language";
import { back, button } from "../core/controls";
import { goTo } from "../core/navigation";
import { pageHead } from "../core/parts";
import { show } from "../core/screen";

/** A text, or an element's tag and then its content. */
type Piece = string | [string, ...Piece[]];

const sheets: Record<string, { title: string, blocks: Piece[] }> =
    JSON.parse(part("sheets").textContent || "{}");

function render(piece: Piece): Content {
    if (typeof piece === "string")
        return piece;
    const [tag, ...content] = piece;
    return make(tag, {}, content.map(render));
}

function sheetView() {
    const isTranslated = language in sheets;
    const { title, blocks } = sheets[isTranslated ? language : "en"];
    return [pageHead(title, "", back(() => goTo("backup")),
        button("print", _("Print"), () => window.print(), "main")),
    make("article card", { id: "sheet", ...!isTranslated && { lang: "en", dir: "ltr" } },
        blocks.map(render))];
}

export function sheetLink() {
    return button("sheet", _("Sheet for the camera assistant"),
        () => goTo("backup", () => show("sheet", sheetView)), "link");
}
