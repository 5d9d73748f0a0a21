// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of one keeper: its state, and what can be done with it.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { details, messageList } from "../core/messages";
import { goTo } from "../core/navigation";
import { big, heading, small, tile, warning } from "../core/parts";
import { pathOf } from "../core/paths";
import { question, show } from "../core/screen";
import { session } from "../core/session";
import { type Keeper, type ListedKeeper, type Status } from "../core/status";
import { daysAgo, named, say } from "../core/text";
import { warningsAbout } from "../core/warnings";
import { changeCredentials } from "./credentials";
import {
    canReachServers, confirmOrCancel, connectButton, runKeeperChange, taskButton, taskWithStatus,
} from "./parts";
import { replaceKeeper } from "./replace_disk";
import { isServer, keeperBadge, keeperFacts, keeperIcon } from "./rows";
import { fillKeeper } from "./runs";

export async function markLost(key: Key, keeper: ListedKeeper) {
    const view = () => [heading(say(_("Is %s gone for ever?"), keeper.name)),
        big(_("A disk that is only unplugged does not need to be replaced.")),
        warning(say(_("The keeper %s will no longer be counted."), keeper.name)),
        big(key.kit ? _("It counts again when it is plugged in. Tell the administrator.")
            : _("Nothing is deleted. Kits still wait for this keeper, so make new ones afterwards."))];
    if (!await question<boolean>("lose-keeper",
        (done) => [view(), confirmOrCancel(_("Stop counting it"), done)]))
        return;
    await host.backup.prepareState(key);
    await runKeeperChange("lose-keeper", { keeper: pathOf(keeper, "name") }, key);
}

function loseButton(keeper: Keeper) {
    return taskButton("lose", _("Stop counting it"), (key) => markLost(key, keeper));
}

function keeperActions(keeper: Keeper): Content {
    const fill = !keeper.away && !keeper.cancelled && taskButton("update",
        keeper.lost ? _("Use it again") : _("Update"), (key) => fillKeeper(key, keeper));
    return keeper.lost ? fill : [fill,
        button("replace", say(_("Replace %s"), keeper.name), () => goTo("keepers",
            (key) => taskWithStatus(key, (status) => replaceKeeper(key, status, keeper)))),
        loseButton(keeper)];
}

export function credentialsButton(keeper: ListedKeeper, kind = "") {
    return isServer(keeper) && canReachServers() && !keeper.lost && !session.key?.kit &&
        taskButton("credentials-" + keeper.name, _("Enter new credentials"),
            (key) => changeCredentials(keeper, key), kind);
}

export function showKeeper(status: Status, keeper: Keeper) {
    const warnings = warningsAbout(status, keeper.name);
    show("keeper", () => [
        make("div row wrap", {}, tile(keeperIcon(keeper)),
            make("div grow", {}, heading(named(keeper.name)), small(keeperFacts(status, keeper))),
            keeperBadge(status, keeper)),
        keeper.cancelled && [
            big(_("It gets no data and is not counted. Kits that have it must be replaced.")),
            big(_("If it is yours, the administrator confirms it in Open questions, under People."))],
        keeper.proved > 0 && big(say(_("Last verified: %s"), daysAgo(keeper.proved))),
        warnings.length > 0 ? messageList(warnings) : details([keeper.first_trouble]),
        actions(keeper.away && !keeper.cancelled && connectButton("main"),
            status.can_read ? keeperActions(keeper)
                : keeper.away && !keeper.lost && !isServer(keeper) && loseButton(keeper),
            credentialsButton(keeper)),
        back(() => goTo("keepers"))]);
}
