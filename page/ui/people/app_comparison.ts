// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tells people who send or receive app.html to compare it, and how. The app never shows its own
// SHA-256, because an altered app would show the right one.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { folded, soft } from "../core/parts";

const COMMANDS = [["Windows: PowerShell", "Get-FileHash"], ["Mac: Terminal", "shasum -a 256"],
    ["Linux: Terminal", "sha256sum"]];

export function compareReceivedApp() {
    return _("Before you open the app, call the sender, and compare its SHA-256.");
}

export function howToSeeSha256() {
    return folded(_("How to see a file's SHA-256"),
        soft(_("Open the program for your system. Type its command and a space, drag the file into that window, and press Enter.")),
        COMMANDS.map(([program, command]) => make("p", { lang: "en", dir: "ltr" }, program,
            make("br", {}), make("code", {}, command))));
}

/** For the sender. */
export function appComparison() {
    return [make("p", { id: "compare-app" },
        _("An altered app could steal keys. Before they open it, call them, and compare the file's SHA-256.")),
    howToSeeSha256()];
}
