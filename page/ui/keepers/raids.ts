// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen that shows what each possible raid would take, and what to do about it.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { countUnsent, hasAbsentKeeper, whereaboutsOf } from "../core/copies";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { goHome, goTo } from "../core/navigation";
import { big, pageHead, soft, warning } from "../core/parts";
import { type RollNumbers } from "../core/rotation";
import { BACK, go, show } from "../core/screen";
import { sharedStatus, statusPending } from "../core/shared_status";
import { type Raid, type Status } from "../core/status";
import { say } from "../core/text";
import { enterCodes } from "../parcels/codes";
import { sendAbroad } from "../parcels/send";
import { protectKey } from "../setup/finish";
import { raidSentences } from "../shoot/disk_facts";
import { taskPanel } from "../shoot/disk_tasks";
import { awayWords, unmountedDisks } from "../shoot/disk_trouble";
import { oneKeeperWarning, raidLines } from "../shoot/raid_lines";
import { diskTasks } from "./disk_tasks";
import { addKeeper } from "./replace_disk";
import { isServer } from "./rows";
import { updateDisk } from "./update_disk";

/** The raids leave out such a roll, so they alone could promise too much. */
export function hasUnrestorableRoll({ health }: Status) {
    return health !== undefined && !health.entry &&
        (!health.restorable || health.level === "damaged");
}

/** Once a disk or a card has left, the table describes a raid here better: card by card. */
export function otherRaids(status: Status) {
    const { cards, raids, after_raid: remains } = status.copies;
    const isDescribed = cards.length > 0 && (remains === "abroad" ||
        (hasAbsentKeeper(status) && ["unknown", "nowhere"].includes(remains)));
    return raids.filter((raid) => raid.what !== "machine" || !isDescribed);
}

/** A roll keeps its number if this key cannot read its name. */
export function withNames({ rolls }: Status, { count, numbers }: RollNumbers): RollNumbers {
    return { count, numbers: numbers.map((number) =>
        rolls.find((roll) => roll.number === number && roll.readable)?.roll ?? number) };
}

async function countArrivals(key: Key) {
    if (await host.allowWriting() !== BACK)
        await enterCodes(key);
    goHome();
}

function raidView(key: Key, status: Status) {
    const { rotation } = status;
    const here = !rotation ? [] : raidSentences({ ...rotation, cards: { ...rotation.cards,
        at_risk: withNames(status, rotation.cards.at_risk),
        uncertain: withNames(status, rotation.cards.uncertain) } });
    const needs = (count: (raid: Raid) => number) =>
        status.copies.raids.some((raid) => count(raid) > 0);
    const away = status.keepers.filter((one) => one.away && !one.lost);
    const pluggedIn = away.filter((one) => whereaboutsOf(status, one)?.place !== "away");
    const failing = away.filter((one) => isServer(one) || pluggedIn.includes(one));
    const unsent = countUnsent(status);
    return [
        pageHead(_("What would one raid take?"), "",
            needs((raid) => raid.add_keepers + raid.add_on_set) &&
                button("add-keeper", _("Add a keeper"), () => goTo("keepers", addKeeper)),
            needs((raid) => raid.move_disks + raid.update_keepers) &&
                button("update-disk", _("Update a disk"), () => goTo("keepers", updateDisk)),
            button("send-abroad", _("Send abroad"), () => goTo("keepers", sendAbroad))),
        failing.length > 0 &&
            warning(awayWords(failing.map((one) => one.name), pluggedIn.length > 0)),
        away.length > 0 && unmountedDisks(),
        status.only_key !== "no" && warning(_("If the only key is lost, the film is lost."), " ",
            button("protect-key", _("Back up the key"), protectKey, "link")),
        hasUnrestorableRoll(status) && away.length === 0 &&
            warning(_("Part of the film cannot be restored even now.")),
        here.length > 0 && make("section card stack", { id: "raid-here" },
            make("h2", {}, _("If everything here is taken")), here.map((line) => big(line))),
        unsent > 0 && soft(say(_("Rolls not sent abroad with this key: %s."), unsent), " ",
            _("Parcels of other keys are not counted."), " ",
            button("arrived", _("Enter the receiver's codes"), () => go(countArrivals, key),
                "link")),
        taskPanel(diskTasks(key, status, true)),
        raidLines({ ...status, raids: otherRaids(status) }), oneKeeperWarning(status.need),
        big(_("Keep the recovery phrase or a spare key in another place too.")),
        !status.can_read && soft(_("A kit cannot read what the keepers hold."))];
}

/** A kit can use it too. */
export function showRaids(key: Key) {
    show("raid", () => {
        const { status, fresh } = sharedStatus(key, false);
        return fresh && status?.exit === 0 ? raidView(key, status)
            : [pageHead(_("What would one raid take?")),
                statusPending(fresh ? status : undefined, () => go(showRaids, key))];
    });
}
