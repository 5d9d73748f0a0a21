// SPDX-License-Identifier: GPL-3.0-or-later
//
// The checklist's steps that concern the whole production: its rules, its creation, the copy of
// the key folder, a restart, and the end.

import { make } from "../../common/dom";
import { _, digits } from "../../common/language";
import { actions, back, button, form, submit, typed } from "../core/controls";
import { shelfOf, stickPicture } from "../core/disks";
import { host } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { goHome, goTo } from "../core/navigation";
import { big, heading, pageHead, small, warning } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, go, moment, question, type View } from "../core/screen";
import { loadStatus } from "../core/status";
import { lockerContents } from "../core/terms";
import { listed, say } from "../core/text";
import { type Disk } from "../core/world";
import { PEOPLE_SENTENCES } from "../messages/people";
import { tell } from "../people/parts";
import { oneKeeperWarning, raidLines } from "../shoot/raid_lines";
import { type Checklist } from "./answers";
import { createOnDisks } from "./checklist_disks";
import { finishSetup, writeKeyCopy } from "./finish";
import { firstTripAdvice } from "./first_trip";
import { type StepCard, thenReload } from "./rows";
import { changeSetup, highestNeed, peopleWithRole, type Setup, setupKey } from "./setup";
import { freeSocketAdvice, hubNote } from "./sockets";
import { noRushes, storedBoxes, tickedStored } from "./start";

/** @param chosen 0 leaves the number to the command */
function numberChoice(id: string, label: string, least: number, most: number, chosen: number) {
    return make("label field", {}, label, make("select", { id },
        Array.from({ length: Math.max(most, chosen) + 1 }, (unused, value) =>
            (value === 0 || value === chosen || (value >= least && value <= most)) &&
            make("option", { value, selected: value === chosen },
                value === 0 ? _("Let Safelight choose") : digits(value)))));
}

export async function changeRules(setup: Setup) {
    const { list } = setup, shared = list.situation === "trustees";
    const most = highestNeed(list), chosen = list.need_chosen ? list.need : 0;
    const hasChoice = Math.max(most, chosen) > 1, isFilm = !list.entrust;
    const fields = await question<JobFields | Back>("setup-rules", (done) => form("rules",
        () => done({ quorum: shared ? typed("quorum") : 0, ...isFilm &&
            { need: hasChoice ? typed("need") : 0, lockers: bytesOf(tickedStored().join()) } }),
        heading(_("How the film is protected")),
        hasChoice && [numberChoice("need", _("How many keepers are needed to restore the film?"),
            1, most, chosen),
        small(_("With a lower number, more keepers may be lost, but each needs more space."))],
        shared && [numberChoice("quorum", _("How many trustees are needed to unlock the film?"),
            2, peopleWithRole(list, "trustee").length, list.quorum_chosen ? list.quorum : 0),
        small(_("With a lower number, more trustees may be absent, but fewer must be forced."))],
        isFilm && storedBoxes(list.lockers), actions(submit(_("Continue")), back(done))));
    if (fields !== BACK)
        await changeSetup(setup, "setup-set", fields);
}

export function setupRules(list: Checklist) {
    const trustees = peopleWithRole(list, "trustee");
    return make("ul", { id: "setup-rules" },
        list.keepers.length > 0 && make("li", {}, say(
            _("Keepers needed to restore the film: any %1$s of %2$s."), list.need,
            list.keepers.length), " ",
        say(_("Each stores about %s percent of the film's size."), Math.ceil(100 / list.need)),
        oneKeeperWarning(list.need)),
        trustees.length > 0 && make("li", {}, list.situation === "abroad"
            ? say(_("Only %s can unlock the film."), trustees[0].name)
            : trustees.length < list.quorum ? _("Waiting for more trustees")
                : say(_("Trustees needed to unlock the film: any %1$s of %2$s."), list.quorum,
                    trustees.length)),
        !list.entrust && make("li", {}, say(_("What is stored: %s."),
            listed(list.lockers.map(lockerContents)))));
}

/** Unfolded only if some raid would cost the film. */
export function setupRaids({ raids = [], keepers, need }: Checklist) {
    const fatal = raids.some((raid) => !raid.suffice);
    return keepers.length > 0 && raids.length > 0 &&
        make("details", { id: "setup-raids", open: fatal && "" }, make("summary", {},
            fatal ? _("What would one raid take?")
                : _("The film would survive each of these raids.")),
        raidLines({ raids, keepers, need }));
}

export function fewTrusteesRisk(list: Checklist) {
    return list.one_trustee_blocks && PEOPLE_SENTENCES["one-trustee-blocks"]?.()[0];
}

export async function createProduction(setup: Setup) {
    const { list } = setup, trustees = peopleWithRole(list, "trustee");
    const names = (rows: { name: string }[]) => listed(rows.map((one) => one.name));
    const agreed = await question<true | Back>("setup-create", (done) => [
        list.entrust ? pageHead(_("Make the invitations"))
            : pageHead(say(_("Create the film “%s”?"), list.production),
                _("Leave all disks plugged in")),
        make("div setup-columns", {}, make("div card first stack", {},
            trustees.length > 0 && big(say(_("Trustees: %s."), names(trustees))),
            !list.entrust && big(say(_("Keepers: %s."), names(list.keepers))), setupRules(list),
            warning(list.entrust ? _("Every one of these trustees must answer. To change them later, you must start again.")
                : _("Is anybody or any keeper missing? Go back and add them first.")),
            actions(button("yes", list.entrust ? _("Continue") : _("Yes, create it"),
                () => done(true), "main"), back(done))),
        make("div col", {}, trustees.length > 0 && !list.entrust && warning(noRushes()),
            list.one_trustee_blocks && warning(fewTrusteesRisk(list)),
            hubNote(list.need, list.keepers.filter((one) => !one.remote).length),
            setupRaids(list)))]);
    if (agreed !== BACK && await host.setup.reconnectKeepers(setup))
        await createOnDisks(setup);
}

export function copyAbroadCard(): StepCard {
    let chooser: View;
    const copyTo = (disk: Disk) => thenReload(async (setup) => {
        if (await writeKeyCopy(setupKey(setup), disk))
            await tell("setup-copied", () => [
                heading(_("Unplug this copy, and have it taken abroad")),
                shelfOf(stickPicture(disk, _("holds the key; store it elsewhere"))),
                warning(_("Eject the stick first, or the copy may be incomplete.")),
                big(_("It has the passphrase of the film. Never let the two travel together."))]);
    });
    return (done) => [
        big(_("If your key folder is lost or taken, somebody abroad carries on with this copy.")),
        big(_("Which disk will hold the second copy of the key?")), freeSocketAdvice(),
        (chooser ??= host.setup.stickChooser((disk) => done(copyTo(disk)), true))()];
}

/** `deposited` is false again once her person abroad is removed, so it cannot decide this. */
function sentKeyWarning({ entrust, stage }: Checklist) {
    return entrust && stage !== "collecting" &&
        warning(_("Once you have sent the file, you cannot take this back."), " ",
            _("The same trustees can still give your key to somebody."));
}

export async function restartSetup(setup: Setup) {
    if (await question<true | Back>("setup-restart", (done) => [
        heading(_("Start again with new keys?")),
        big(_("The invitations that you sent become useless. Everybody gets a new one.")),
        big(_("Your list of people and keepers stays. You will call everybody again.")),
        sentKeyWarning(setup.list),
        setup.list.keepers.some((one) => one.remote) && warning(setup.list.stage === "compromised"
            ? _("A stranger may have your servers' credentials. Change them at each provider.")
            : _("Each friend who is a keeper must send a new keeper invitation.")),
        actions(button("yes", _("Start again with new keys"), () => done(true), "main"),
            back(done))]) !== BACK)
        await changeSetup(setup, "setup-restart");
}

async function closingAdvice(setup: Setup): Promise<View> {
    if (setup.list.stage === "collecting" || setup.list.entrust)
        return () => sentKeyWarning(setup.list);
    moment();
    const status = await loadStatus(setupKey(setup));
    return () => [firstTripAdvice(status),
        setup.disk && warning(_("Store the USB stick with your key away from this laptop."))];
}

function confirmUnfinished(advice: View) {
    return question<true | Back>("setup-close", (done) => [
        heading(_("Close the unfinished checklist?")),
        warning(_("The list is deleted. It will not remind you of missing steps.")), advice(),
        actions(button("yes", _("Close the checklist"), () => done(true)), back(done))]);
}

export async function closeSetup(setup: Setup) {
    const { list } = setup, key = setupKey(setup);
    const agreed = list.stage === "done" || await confirmUnfinished(await closingAdvice(setup));
    if (agreed === BACK || !await changeSetup(setup, "setup-close"))
        return undefined;
    if (list.stage === "collecting" || list.entrust)
        return goHome();
    // A complete setup never ends without a kit, even if nobody was named to back up cards.
    moment();
    const { kits = [] } = await run("kits", {}, key);
    return list.stage === "done" && kits.every((kit) => kit.revoked) ? go(finishSetup, key)
        : goTo("people");
}

export async function closingCard(setup: Setup): Promise<StepCard> {
    const advice = await closingAdvice(setup);
    return (done) => [advice(), button("next", _("Continue"), () => done(closeSetup), "main")];
}
