// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Lost or taken?" leads from what has happened to the task that answers it. Its first screens need
// no key, and show no name.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button, choice } from "../core/controls";
import { host } from "../core/host";
import { type Key, readers } from "../core/keys";
import { goOutside, goTo, useChrome } from "../core/navigation";
import { openFilm } from "../core/open_key";
import { big, heading, pageHead, soft, warning } from "../core/parts";
import { show } from "../core/screen";
import { startRaidPath } from "../raid/path";
import { helpSomebody } from "./help";
import { makeKeys } from "./join";
import { makeCrewKit } from "./kit";
import { explainFailure, tell } from "./parts";
import { restoreKey } from "./recovery_phrase";
import { afterSeizure } from "./seizure";
import { connectedTeam, showPeople } from "./team";
import { replaceAdministrator, replaceTrustee } from "./team_changes";
import { hasKeeper, isAdministrator, type TeamTask } from "./team_state";

/** Goes to People, and begins with this task. */
function goToTask(task: TeamTask, suffices = hasKeeper) {
    goTo("people", async (key) => {
        const team = await connectedTeam(key, suffices);
        if (team)
            await task(team);
        return showPeople(key);
    });
}

function goToVote(task: TeamTask) {
    goToTask(task, (team) => team.journal !== undefined || team.state.quorum === 0);
}

function goToAdministration(task: (key: Key) => unknown) {
    goToTask((team) => isAdministrator(team) ? task(team.key)
        : team.failedList ? explainFailure(() => _("The journal cannot be read"), team.failedList)
            : tell("ask-administrator", () => [
                heading(_("Call the administrator today, unless they may be arrested")),
                big(_("Only the administrator can revoke a key or make a kit.")),
                button("propose-administrator", _("The administrator is gone"),
                    () => goToVote(replaceAdministrator))]));
}

function showLostDisk() {
    show("lost-disk", () => [heading(_("A disk with the film is gone")),
        big(_("Without a key, a disk shows no footage.")),
        warning(_("Do not format a card until you know that the other disks are enough.")),
        big(_("Plug in the disks that you still have, and an empty one to replace the lost disk.")),
        soft(_("If too few are left, you need parcels, if any exist.")),
        actions(button("keepers", _("Check the keepers"), () => goTo("keepers"), "main"),
            back(showLostOrTaken))]);
}

export function showNoKeyLeft(goBack = showLostKey) {
    show("no-key-left", () => [heading(_("Ask the others for help")),
        big(_("Make a new key, and send its contact file to the administrator.")),
        big(_("If you are the administrator or a trustee, the trustees must vote for your new key.")),
        warning(_("If you work alone, nobody can open the film without your key or recovery phrase. Keep all cards and disks.")),
        actions(button("new-key", _("Make a new key"),
            () => goWriting(() => helpSomebody(makeKeys)), "main"), back(() => goBack()))]);
}

function goWriting(journey: () => unknown) {
    goOutside(host.canWrite ? journey : () => show("use-chrome", useChrome));
}

function showLostKey() {
    show("lost-key", () => [heading(_("I lost my key or my passphrase")),
        choice("come-back", "paper", _("I have a recovery phrase"),
            _("It puts your key on a new USB stick."),
            () => goWriting(() => restoreKey().then(showLostKey)), true),
        choice("second-stick", "stick", _("I have a second USB stick with the key"), "",
            () => goOutside(() => openFilm({ among: readers, always: true }))),
        choice("neither", "x", _("I have neither"), "", showNoKeyLeft), back(showLostOrTaken)]);
}

export function showLostOrTaken() {
    show("lost", () => [
        pageHead(_("Lost or taken?"),
            _("Choose what happened. Nothing changes until you confirm.")),
        choice("raided", "alert", _("We were raided"),
            _("See what survives, save the film, and replace what was taken."), startRaidPath, true),
        make("div two", {},
            choice("lost-disk", "disk", _("A disk with the film is gone"),
                _("See whether the others are enough, and replace it."), showLostDisk),
            choice("lost-key", "key", _("I lost my key or my passphrase"),
                _("Use your recovery phrase, or a second USB stick."), showLostKey),
            choice("seized", "laptop", _("A laptop or key was taken"),
                _("Revoke it, and protect future cards."), () => goToAdministration(afterSeizure)),
            choice("make-kit", "card", _("A kit is broken, or its passphrase is forgotten"),
                _("The administrator makes a new kit."), () => goToAdministration(makeCrewKit)),
            choice("propose-administrator", "person", _("The administrator is gone"),
                _("The trustees vote for a replacement."), () => goToVote(replaceAdministrator)),
            choice("propose-trustees", "people", _("A trustee is gone"),
                _("The trustees vote for a replacement."), () => goToVote(replaceTrustee)))]);
}
