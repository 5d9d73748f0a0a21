// SPDX-License-Identifier: GPL-3.0-or-later
//
// A request has no field for a name, and a trustee without the journal cannot look its key up. The
// screens therefore put the requester's name at the start of the reason, where every release shows
// it and the verification code covers it. Anybody can type any name.

import { _ } from "../../common/language";
import { say } from "./text";

export const CLAIMED_NAME_MAX = 20;
// xgettext would take a plain quotation mark in a pattern for the start of a string.
const CLAIM = new RegExp(`^\\(from: ([^()“”«»\x22\\n]{1,${CLAIMED_NAME_MAX}})\\) `);

export function withClaimedName(name: string, reason: string): string {
    const claimed = name.replace(/[()“”«»\x22]/g, "").trim();
    return claimed ? `(from: ${claimed}) ${reason}` : reason;
}

export function withoutClaimedName(reason: string): string {
    return reason.replace(CLAIM, "");
}

/**
 * The title of a request whose key is not known.
 * @param access from accessTo()
 */
export function unknownRequesterTitle(reason: string, access: string) {
    const name = CLAIM.exec(reason)?.[1];
    return name ? say(_("Somebody who claims to be “%1$s” asks to %2$s"), name, access)
        : say(_("Somebody asks to %s"), access);
}
