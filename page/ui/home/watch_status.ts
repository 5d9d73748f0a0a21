// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps a screen's status up to date, so that the screen needs no button to check again.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { runListing } from "../core/jobs";
import { type Key } from "../core/keys";
import { problemOf } from "../core/messages";
import { soft } from "../core/parts";
import { draw, type View } from "../core/screen";
import { session } from "../core/session";
import { type Status } from "../core/status";
import { world } from "../core/world";
import { navigation } from "../shell/places";

/** Changes whenever a disk comes or goes, or a long job ends. */
function statusCauses() {
    return [world.plugs, world.runs.filter((one) => one.ended).map((one) => one.run)].join();
}

/** The view begins without a status: an earlier one might promise too much. */
export function watchStatus(key: Key, view: (status?: Status) => Content): View {
    let status: Status | undefined, loadedFor = "", isLoading = false;
    const load = async () => {
        loadedFor = statusCauses();
        isLoading = true;
        status = await runListing(() => true, "status", {}, key);
        isLoading = false;
        if (status.exit === 0) {
            session.status = status;
            if (status.requests > (navigation().counts.get("people") ?? 0))
                navigation().counts.set("people", status.requests);
            if (status.can_read)
                host.team.noteOldKits(status);
        }
        draw();
    };
    return () => {
        if (!isLoading && loadedFor !== statusCauses())
            load();
        return view(status);
    };
}

/** Takes the place of a status that has not come yet, or has failed. */
export function statusPending(failed: Status | undefined, retry: () => void) {
    return make("section card stack", {}, failed
        ? [make("h2", {}, _("The health cannot be determined")), problemOf(failed),
            button("again", _("Try again"), retry)]
        : [soft(_("Asking the keepers.")), make("progress", { "aria-hidden": "true" })]);
}
