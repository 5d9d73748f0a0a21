// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the screens say about the editor's request for the originals of her cut, on both sides.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { big, folded, progressRow, warning } from "../core/parts";
import { amount, say } from "../core/text";
import { type CutRequest } from "./answers";
import { readOut } from "./parts";

/** For the sender. */
export function requestNotes(request?: CutRequest): Content {
    if (!request)
        return false;
    const { bytes, left_bytes: left, other_rolls: others } = request;
    return make("div stack", { id: "cut-request" },
        bytes > 0 && big(left > 0
            ? say(_("The editor has asked for %s of originals. They go after the proxy clips. Left for later: %s."),
                amount(bytes), amount(left))
            : say(_("The editor has asked for %s of originals. Nothing of that is left for later."),
                amount(bytes))),
        others.length > 0 && [
            warning(_("This key cannot pack some of the requested rolls. Give the message to the kit that backed them up, or to somebody with the film's key.")),
            folded(say(_("Rolls: %s"), others.length), others.map((one) => [readOut(one), " "]))]);
}

/** For the editor. */
export function cutProgress({ cut }: AnswerOf<"receive">): Content {
    const { bytes, missing_bytes: missing, unknown_clips: isUnknown } = cut;
    return (bytes > 0 || isUnknown) && make("section card stack", { id: "cut-progress" },
        bytes > 0 && progressRow(_("The originals of your cut"), bytes - missing, bytes,
            say(_("%s of %s"), amount(bytes - missing), amount(bytes))),
        isUnknown ? big(_("Some clips of the cut are not located yet. Choose the cut again after the next parcels."))
            : missing === 0 && big(_("They have all come. Save them under “Save for editing”.")));
}
