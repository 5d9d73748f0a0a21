// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place "Keepers": the film's health and its next step, each keeper's state, and the tasks that
// keep the film whole. A kit sees only what is connected and what is waiting (P1).

import { type Content, make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { button, stateCard } from "../core/controls";
import { host } from "../core/host";
import { type Key, readers } from "../core/keys";
import { details, problemOf } from "../core/messages";
import { goHome, goTo, mayChangeKeepers } from "../core/navigation";
import { openKey, requireMemberKey } from "../core/open_key";
import { big, listPanel, pageHead, row, small, tile } from "../core/parts";
import { go, show } from "../core/screen";
import { lookingForRolls, sharedStatus, type SharedStatus } from "../core/shared_status";
import { type Keeper, type ListedKeeper, type Status } from "../core/status";
import { facts, named, plain, say } from "../core/text";
import { warnedOf, warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { reportDisks } from "../parcels/disk_report";
import { receiveParcels } from "../parcels/receive";
import { sendAbroad } from "../parcels/send";
import { oldKitsWarning } from "../people/seizure";
import { explainedByLoss } from "../raid/state";
import { roomText } from "../shoot/disk_facts";
import { awayWords, unmountedDisks } from "../shoot/disk_trouble";
import { taskPanel } from "../shoot/task_list";
import { recordPlaces } from "./countries";
import { tasksOfFilm } from "./disk_tasks";
import { healthCard } from "./health_card";
import { credentialsButton, showKeeper } from "./keeper";
import { confirmTeamWasAsked } from "./lost_news";
import { addDiskSet } from "./new_set";
import { connectButton, startTask, taskButton } from "./parts";
import { addKeeper, replaceDisk } from "./replace_disk";
import {
    activeKeepers, hasDamage, isServer, keeperIcon, keeperRow, keeperRows, keepersOfSet, lacksData,
    setNumbers,
} from "./rows";
import {
    fillKeeper, isKeeperJobRunning, keeperRuns, runCard, sendWaiting, verifyFilm,
} from "./runs";
import { canUpdate, repairButton, updateDisk } from "./update_disk";

/** A keeper's row shows these warnings as its state. */
const SHOWN_IN_ROWS = ["keeper-unreachable", "keeper-missing", "keeper-damaged"];

function cureButton(status: Status, keeper: Keeper) {
    const { name } = keeper;
    if (keeper.away && !keeper.lost)
        return isServer(keeper) ? credentialsButton(keeper, "link")
            : world.choosesDisks && taskButton("connect-" + name, _("Choose its disk"),
                () => host.chooseKeepers(true), "link");
    if (keeper.lost || !status.health)
        return false;
    if (hasDamage(status, keeper))
        return repairButton(status, keeper, "link");
    if (status.rotation?.update.includes(name)) // The tasks above offer that.
        return false;
    return lacksData(status, keeper) && button("update-" + name, _("Update"),
        () => canUpdate(status, keeper) ? startTask((key) => fillKeeper(key, keeper))
            : goTo("keepers", updateDisk), "link");
}

function keeperList(status: Status, idle: boolean) {
    const more = (keeper: Keeper) => make("button keeper-more", { type: "button",
        "data-does": "keeper-" + keeper.name, "aria-label": plain(keeper.name),
        onclick: () => go(showKeeper, status, keeper) }, icon("next"));
    const buttons = (keeper: Keeper) => idle && [cureButton(status, keeper), more(keeper)];
    const active = activeKeepers(status);
    return listPanel(
        say(_("Connected: %s of %s"), active.filter((one) => !one.away).length, active.length),
        idle && status.can_read &&
            button("add-keeper", _("Add a keeper"), () => goTo("keepers", addKeeper), "link"),
        keeperRows(status, buttons),
        status.keepers.filter((one) => one.lost)
            .map((one) => keeperRow(status, one, buttons(one))));
}

function taskRow(does: string, sign: Icon, title: string, subtitle: string,
    journey: (key: Key) => unknown) {
    return make("div", {}, button(does, [tile(sign),
        make("span grow", {}, make("b", {}, title), small(subtitle)), icon("next")],
    () => goTo("keepers", journey), "keeper-task"));
}

async function useMemberKey(key: Key) {
    await (key.kit ? requireMemberKey() : openKey({ among: readers, always: true }));
    goTo("keepers");
}

function keeperTasks(status: Status) {
    return make("section card list", { id: "keeper-tasks" }, status.can_read ? [
        warnedOf(status, "news-lost") &&
            taskRow("lost-news", "alert", _("Check for lost records"), "",
                () => startTask(confirmTeamWasAsked)),
        taskRow("repair", "shield", _("Verify and repair"), _("Reads every copy"), verifyFilm),
        taskRow("update-disk", "save", _("Update a disk"), _("For a disk that was away"),
            updateDisk),
        taskRow("replace", "disk", _("Replace a keeper"), _("For one that is dead or gone"),
            replaceDisk),
        taskRow("places", "pin", _("Where are the keepers?"), _("Record each one's country"),
            recordPlaces),
        taskRow("report-disks", "mail", _("Make the message for the sender"),
            _("For disks that are abroad"), reportDisks),
    ] : taskRow("member-key", "key", _("Verify, repair or replace"),
        _("This needs the film's key"), useMemberKey),
    taskRow("disks-full", "plus", _("The disks are full"), _("Continue the film on new disks"),
        addDiskSet));
}

/** What this computer has not yet stored at the keepers. It names no roll. */
function spoolCard(status: Status, isFirst: boolean) {
    const absent = activeKeepers(status).filter((one) => one.away && one.waiting > 0);
    return status.waiting_objects > 0 && stateCard({ id: "spool" }, {
        sign: ["clock", "warn"], marked: isFirst, title: _("Data is waiting for a keeper"),
        text: absent.length > 0 && big(awayWords(absent.map((one) => one.name))),
        buttons: button("send", _("Send waiting data"), () => goTo("keepers", sendWaiting),
            isFirst ? "main" : ""),
    });
}

function statusFailure(status: Answer, keepers: ListedKeeper[], isFirst: boolean) {
    const away = keepers.filter((one) => one.away && !one.lost);
    return [stateCard({ id: "no-status" }, {
        sign: ["alert", "warn"], title: _("The health cannot be determined"),
        text: [problemOf(status), warningNotes(status, ...SHOWN_IN_ROWS)], marked: isFirst,
        buttons: connectButton(isFirst ? "main" : ""),
    }), unmountedDisks(), away.length > 0 && listPanel(_("Not connected"), false, away.map((one) =>
        row(tile(keeperIcon(one)), named(one.name), named(one.country), credentialsButton(one))))];
}

function stateCards({ status, keepers = [], fresh }: SharedStatus, isFirst: boolean): Content {
    if (!status || !fresh)
        return make("section card", { id: "reading-status" }, lookingForRolls());
    if (status.exit !== 0)
        return statusFailure(status, keepers, isFirst);
    const { health } = status;
    return [health && [oldKitsWarning(status), healthCard(status, health, isFirst)],
        activeKeepers(status).some((one) => one.away) && unmountedDisks(),
        spoolCard(status, isFirst && (!health || ["none", "send"].includes(health.next)))];
}

function restoreRule(status: Status) {
    return setNumbers(status).length > 1
        ? say(_("A roll needs %s of the keepers in its set"), status.need)
        : say(_("Any %1$s of %2$s keepers restore the film, if they are up to date"), status.need,
            keepersOfSet(status).length);
}

function keepersHead(key: Key, status?: Status) {
    return pageHead(_("Keepers"), status &&
        facts(restoreRule(status), status.rotation && roomText(status.rotation)),
    button("send-abroad", [icon("parcel"), _("Send abroad")], () => goTo("keepers", sendAbroad)),
    !key.kit && button("receive-parcels", [icon("save"), _("Receive parcels")],
        () => goTo("keepers", receiveParcels)));
}

export async function showKeepers(key: Key): Promise<void> {
    if (key.kit && !await mayChangeKeepers()) // A kit's state is in a folder on its stick.
        return goHome();
    return show("keepers", () => {
        const runs = keeperRuns(key);
        const job = runs.find((one) => !one.ended) ?? runs.pop(), idle = !isKeeperJobRunning(key);
        const live = sharedStatus(key, !idle);
        // The status from before a job would contradict its result.
        const status = live.status?.exit === 0 && (live.fresh || !job?.ended)
            ? live.status : undefined;
        const current = idle && live.fresh;
        return [keepersHead(key, status), job && runCard(job, current ? status : undefined),
            idle && stateCards(live, !job),
            status && [idle && taskPanel(tasksOfFilm(key, status, live.fresh)),
                make("div keeper-columns", { id: "keeper-columns" },
                    make("div col", {}, keeperList(status, idle),
                        warningNotes(status, ...SHOWN_IN_ROWS, ...explainedByLoss(status))),
                    idle && keeperTasks(status))],
            small(_("This screen does not say whether a card is safe to format.")),
            current && details([status?.health?.says])];
    });
}
