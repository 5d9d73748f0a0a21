// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the disks have told a kit: that it is blocked or out of date (NOTICE-3).

import { _ } from "../../common/language";
import { type Alert } from "./alerts";
import { hasNotice, type KeyStatus, openKitButton } from "./other_kits";

/** @param all the key for the next card first; an old kit beside a new one needs no notice */
export function noticeAlert([first]: KeyStatus[]): Alert | false {
    if (!first || !hasNotice(first))
        return false;
    const { notice } = first.status, call = _("Call the film's administrator for a new kit.");
    const [title, ...lines] = notice === "revoked"
        ? [_("This kit is blocked"), _("It can copy cards, but none of them is safe to format.")]
        : [_("This kit is out of date"), notice === "full"
            ? _("The film continues on new disks. A new card on these disks is not safe to format.")
            : _("A key of the film may be stolen. The thief could read new cards.")];
    return { state: "notice", colour: "amber", sign: "key", title, lines: [...lines, call],
        tools: openKitButton(first.key), attributes: { "data-notice": notice } };
}
