// SPDX-License-Identifier: GPL-3.0-or-later
//
// The places, and the journeys to which the layers below them lead.

import { _ } from "../../common/language";
import { openCard, showBackup } from "../backup/backup";
import { unpluggingView } from "../backup/unplugging";
import { actions, button } from "../core/controls";
import { isTrust } from "../core/keys";
import { goOutside, type Place, type Routes } from "../core/navigation";
import { session } from "../core/session";
import { showTrust } from "../entrust/abroad";
import { showFootage } from "../footage/footage";
import { showHome } from "../home/home";
import { showKeepers } from "../keepers/keepers";
import { addDiskSet } from "../keepers/new_set";
import { updateDisk } from "../keepers/update_disk";
import { openFromParcels } from "../parcels/receive";
import { showLostOrTaken } from "../people/lost";
import { showPeople } from "../people/team";
import { showPublish } from "../publish/publish";
import { continueSetupLink, newFilmLink } from "../setup/setup";
import { isBackingUpBehindLock, showLockScreen } from "./lock";
import { showStart } from "./start";

function allPlaces(): Place[] {
    return [
        { name: "home", icon: "home", title: _("Home"), withKit: true,
            show: (key) => isTrust(key) ? showTrust(key) : showHome(key) },
        { name: "backup", icon: "card", title: _("Back up"), show: showBackup, withKit: true,
            writes: true, needsFilm: true },
        { name: "footage", icon: "film", title: _("Footage"), show: showFootage, needsFilm: true },
        { name: "keepers", icon: "disk", title: _("Keepers"), show: showKeepers, withKit: true,
            needsFilm: true },
        { name: "people", icon: "people", title: _("People"), show: showPeople, writes: true },
        { name: "publish", icon: "mail", title: _("Publish"), show: showPublish, writes: true },
    ];
}

function otherWaysToOpen() {
    return actions(
        continueSetupLink(), session.key && newFilmLink(),
        button("have-parcels", _("I have parcels"), () => goOutside(openFromParcels), "link"),
        button("no-key", _("My key is lost"), () => goOutside(showLostOrTaken), "link"),
    );
}

export const shellRoutes: Routes = {
    places: allPlaces, otherWaysToOpen, addDiskSet, updateDisk, showCard: openCard, unpluggingView,
    showLockScreen,
    outside: () => isBackingUpBehindLock() ? showLockScreen() : showStart(),
};
