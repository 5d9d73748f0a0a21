// SPDX-License-Identifier: GPL-3.0-or-later
//
// Explains why the app and safelight.html save a file only while the computer is offline.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "./controls";
import { big, soft } from "./parts";
import { say } from "./text";

/** @param confirmOff the user says that the browser's reports are off */
export function offlineAdvice(confirmOff: () => unknown) {
    return [big(_("Turn off Wi-Fi, and unplug the network cable. The page then continues.")),
        make("p", {}, _("A browser can report the name and fingerprint of each file it saves."),
            " ", _("Chrome sends them to Google. Without a network, nothing is sent.")),
        make("details", {}, make("summary", {}, _("I cannot go offline, or the page still waits")),
            make("p", {}, _("A VPN can make a computer seem connected. Turn the VPN off.")),
            make("p", {}, _("Or turn the reports off in the browser's privacy settings:")),
            make("ul", {},
                make("li", {}, say(_("In Chrome, set %1$s to %2$s."), "Safe Browsing",
                    "No protection")),
                make("li", {}, say(_("In %1$s, turn off %2$s."), "Edge",
                    "Microsoft Defender SmartScreen")),
                make("li", {}, say(_("In %1$s, turn off %2$s."), "Firefox",
                    "Block dangerous and deceptive content"))),
            soft(_("This page cannot check that setting. It relies on your answer.")),
            button("reports-off", _("I have turned the reports off"), confirmOff))];
}
