// SPDX-License-Identifier: GPL-3.0-or-later
//
// What has come in parcels. Abroad, a gap means a late parcel, and the keepers' disks are out of
// reach, so the screens ask here before they mention a disk.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { goTo } from "../core/navigation";
import { row, tile } from "../core/parts";
import { session, sessionState } from "../core/session";
import { say } from "../core/text";
import { type SavedFilm } from "../footage/answers";
import { receiveParcels } from "./receive";

const latest = sessionState((): { keyId?: string, film?: SavedFilm } => ({}));

export function noteArrivals(key: Key, film?: SavedFilm) {
    if (!film || film.rolls)
        Object.assign(latest(), { keyId: key.id, film });
}

/** Returns nothing unless the open key reads the film from parcels alone. */
export function arrivals() {
    const { keyId, film } = latest();
    return keyId === session.key?.id && film?.from_parcels ? film : undefined;
}

export function isStillComing(number: string) {
    return arrivals()?.rolls?.some((roll) => roll.number === number &&
        (roll.outcome === "not-arrived" || roll.outcome === "partly-arrived"));
}

/** It runs no job for somebody who has never received parcels. */
export async function readArrivals(key: Key) {
    const mayBeAbroad = session.status?.received_copy ?? host.parcels.mayHaveStore();
    noteArrivals(key, mayBeAbroad ? await run("try-film", {}, key) : undefined);
}

export function receiveButton(kind = "") {
    return button("receive-parcels", _("Receive parcels"), () => goTo("home", receiveParcels),
        kind);
}

/** @param numbers such as "3,4,6-9" */
export function lateParcelRow(series: string, numbers: string) {
    const beginning = `${series}-${String(parseInt(numbers, 10)).padStart(6, "0")}`;
    return row(tile("parcel", "warn"),
        say(/\D/.test(numbers) ? _("The parcels with the numbers %s are missing")
            : _("Parcel number %s is missing"), numbers),
        say(_("Look for a file whose name begins with %s. If it does not come, ask the sender."),
            beginning));
}

export function lateParcels({ late_parcels: late = [] }: SavedFilm): Content {
    return [...new Set(late.map((one) => one.series))].map((series) =>
        make("div late-parcels", {}, lateParcelRow(series,
            late.filter((one) => one.series === series)
                .map(({ first, last }) => first === last ? first : `${first}-${last}`).join())));
}

/** Takes the place of all advice about keepers. */
export function whyNotArrived(): Content {
    const film = arrivals();
    return film && make("div stack", { "data-cause": "parcels" },
        film.late_parcels?.length ? lateParcels(film)
            : make("p", {}, _("Some of this footage has not come in parcels. Ask the sender for it.")));
}
