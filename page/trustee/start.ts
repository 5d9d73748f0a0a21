// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first screen, to which every task returns, and the lock.

import { part } from "../common/basics";
import { make } from "../common/dom";
import { icon, type Icon } from "../common/icons";
import { _ } from "../common/language";
import { button, choice, typed } from "../ui/core/controls";
import { folded, heading, pageHead, pill, small } from "../ui/core/parts";
import { go, reveal, within } from "../ui/core/screen";
import { named } from "../ui/core/text";
import { makeContact, resumeContact } from "./contact";
import { asProblem, type Problem } from "./problems";
import { openReceived } from "./received";
import { recoverKey } from "./recovery";
import { fileButton, notice, paragraph, pasteField, problemLine, step, title } from "./screens";
import { closeKey, session } from "./session";

/** Another key file may solve these problems. */
const KEY_PROBLEMS = ["other-film", "for-another", "clip-for-another", "not-yours-to-order"];

/** Abandons the current task. A key that is only half made or half accepted is erased. */
function leaveFor(next: () => unknown) {
    part("busy").hidden = true;
    go(() => {
        if (!session.key)
            closeKey();
        next();
    });
}

/** @param file the file that the task is about */
export function beginTask(task: () => Promise<void>, file?: File) {
    leaveFor(async () => showStart(await within(task().then(() => undefined, asProblem)), file));
}

function open(file: File) {
    beginTask(() => openReceived(file), file);
}

function cautions() {
    const line = (sign: Icon, first: string, second = "") =>
        make("div row", {}, icon(sign), make("p grow", {}, first, " ", second));
    return make("div card list cautions", {}, heading(_("Before you begin")),
        line("shield", _("This page works without the internet, and sends nothing."),
            _("But if somebody changed this file before you got it, they can read your key. Get it from a person you know.")),
        line("laptop", _("Use a private window: add-ons can read every page.")),
        line("phone", _("A phone may copy your files to a cloud, and its keyboard learns what you type. Switch that off, or use a computer."),
            _("When you are done, close this window.")));
}

function dropZone(problem?: Problem, file?: File) {
    return make("div card first stack", {},
        problem && file?.name && paragraph(make("b", {}, named(file.name))), problemLine(problem),
        problem && file && KEY_PROBLEMS.includes(problem.code) &&
            button("other-key", _("Use another key file"), () => {
                closeKey();
                open(file);
            }),
        fileButton([icon("mail"), _("Open the file that you received")],
            ([chosen]) => open(chosen)),
        small(_("You can also drop it here. Open only files that you expect.")),
        folded(_("Did you receive it as text?"), pasteField("pasted"),
            button("paste", _("Open it"), () => open(new File([typed("pasted")], "")))));
}

export function showStart(problem?: Problem, file?: File) {
    leaveFor(() => {
        reveal(problem ? "#problem" : "");
        step("start", () => [
            pageHead(_("Did somebody send you a file?"), "",
                session.key && pill(_("Your key is open"), "key", "act")),
            make("div two", {}, cautions(), make("div col", {}, dropZone(problem, file),
                session.key?.hasShare === false && session.owner
                    ? choice("resume", "person", _("Save my contact file again"), "",
                        () => beginTask(resumeContact))
                    : choice("contact", "plus", _("First time: make my contact file"), "",
                        () => beginTask(makeContact)),
                button("recover", _("Restore my key from paper"), () => beginTask(recoverKey),
                    "link")))]);
    });
}

export function lock() {
    session.key = undefined;
    beginTask(() => notice("locked", () => [title("lock", _("Safelight is locked")),
        paragraph(_("To continue, open the file that you received, or your key file, again."))]));
}
