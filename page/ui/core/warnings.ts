// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the warnings of `safelight`. poll() collects them from every run, and draw() shows them at
// the bottom of every screen until the user has read them, so no screen has to fetch its own.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "./controls";
import { answerOf } from "./jobs";
import { details } from "./messages";
import { nameOf, pathOf } from "./paths";
import { draw } from "./screen";
import { APART, clockTime, listed, named, say } from "./text";
import { type Told } from "./told";
import { world } from "./world";

/**
 * `run` is 0 unless the run is shared. `omitted` counts warnings that the server could not keep.
 */
type Warning = {text: string, omitted: number, run: number, name: string, time: number};

let unread = [] as Warning[]; // newest first
/** By shared run: how many of its warnings were noted, and omitted. */
const noted: Map<number, Told> = new Map();

/** @param one the shared run that it comes from */
export function addWarning(text: string, one: Told = { run: 0 }, omitted: number = 0) {
    const name = nameOf(pathOf(one, "name"));
    unread = [{ text, omitted, run: one.run, name, time: Date.now() },
        ...unread.filter((old) => old.text !== text || old.run !== one.run)];
}

/** @param from the server's state, or a shared run in it */
export function warningsOf(from: Told): string[] {
    return from.warnings.map((line: string) => answerOf(line).text);
}

/** Those of this window's own runs. The server sends each of them once. */
export function noteWarnings(state: Told) {
    warningsOf(state).forEach((text) => addWarning(text));
    if (state.warnings_omitted > 0)
        addWarning("", undefined, state.warnings_omitted);
}

/** Those of shared runs. A run that was repeated or closed takes its warnings with it. */
export function noteRunWarnings() {
    unread = unread.filter((old) => old.run === 0 || world.runs.some((one) => one.run === old.run));
    for (const one of world.runs) {
        const before = noted.get(one.run) || { count: 0, omitted: 0 };
        warningsOf(one).slice(before.count).forEach((text) => addWarning(text, one));
        if (one.warnings_omitted > before.omitted)
            addWarning("", one, one.warnings_omitted);
        noted.set(one.run, { count: one.warnings.length, omitted: one.warnings_omitted });
    }
}

/** @param pattern of warnings that a screen explains better */
export function dropWarnings(pattern: RegExp) {
    unread = unread.filter((old) => !pattern.test(old.text));
}

export function forgetWarnings() {
    unread = [];
    noted.clear();
}

/** @param same from different runs */
function warningRow(same: Warning[]) {
    const { text, omitted, time } = same[0];
    const names = [...new Set(same.map((one) => one.name).filter(Boolean))];
    return make("li", {}, make("span soft", {}, named(clockTime(time)),
        names.length > 0 && [APART, named(listed(names))]),
    omitted > 0 ? make("p", {},
        say(_("Warnings not shown: %s. Run the command in a terminal to see all."), omitted))
        : make("div", {}, text.startsWith("the spool is in memory") && make("b", {},
            _("Before you switch off, click “Send waiting data” under Cards.")),
        details([text])));
}

export function notices() {
    const byText: Map<string, Warning[]> = new Map();
    for (const one of unread)
        byText.set(one.text, [...byText.get(one.text) || [], one]);
    const read = () => {
        unread = [];
        draw();
    };
    return byText.size > 0 && make("section", { id: "warnings", "aria-labelledby": "warned" },
        make("div", {}, make("b", { id: "warned" }, say(_("Warnings: %s"), byText.size)),
            button("warnings-read", _("I have read the warnings"), read)),
        make("ul", { tabindex: 0, "aria-live": "polite" }, [...byText.values()].map(warningRow)));
}
