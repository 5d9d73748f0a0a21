// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks what was taken, stops counting those disks, and revokes those keys. The disks come first, so
// that no later step waits for them or asks to plug them in.

import { part } from "../../common/basics";
import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, form, submit } from "../core/controls";
import { run } from "../core/jobs";
import { heading, small, soft, warning } from "../core/parts";
import { pathOf } from "../core/paths";
import { type Back, BACK, moment, question } from "../core/screen";
import { type Keeper } from "../core/status";
import { named } from "../core/text";
import { confirmTeamWasAsked } from "../keepers/lost_news";
import { activeKeepers, isServer } from "../keepers/rows";
import { type Holder } from "../people/answers";
import { explainFailure } from "../people/parts";
import { distinctName, holderRole } from "../people/roster";
import { afterSeizure } from "../people/seizure";
import { type Aftermath, allHolders, isRevocable, takenButValid } from "./state";

interface Taken {
    keepers: Keeper[];
    holders: Holder[];
}

function tickBox(id: string, name: string, label: Content, checked = false) {
    return make("label check", {},
        make("input", { id, type: "checkbox", "data-taken": name, checked }), label);
}

function tickGroup(title: string, boxes: Content[], note: string) {
    return boxes.length > 0 && make("fieldset taken", {}, make("legend", {}, make("b", {}, title)),
        small(note), make("div", {}, boxes));
}

function askWhatWasTaken(state: Aftermath) {
    const { status, report } = state;
    const keepers = activeKeepers(status).filter((one) => one.away || isServer(one));
    const holders = allHolders(state).filter((one) => !one.revoked);
    const ticked = <T>(all: T[], prefix: string) =>
        all.filter((one, i) => (part(prefix + i) as HTMLInputElement).checked);
    const holderBoxes = (kits: boolean) => holders.filter((one) => (one.role === "kit") === kits)
        .map((one) => tickBox("key-" + holders.indexOf(one), one.alias, one.role === "maker"
            ? _("My own key stick or recovery phrase")
            : make("span", {}, distinctName(one, holders), !kits && [" (", holderRole(one), ")"]),
        report.taken.has(one.key)));
    return question<Taken | Back>("what-was-taken", (done) => form("what-was-taken",
        () => done({ keepers: ticked(keepers, "disk-"), holders: ticked(holders, "key-") }),
        heading(_("What was taken?")),
        tickGroup(_("Disks"), keepers.map((one, i) => tickBox("disk-" + i, one.name,
            named(one.name))), _("Do not tick a disk that is safe in another place.")),
        tickGroup(_("Kits and laptops"), holderBoxes(true),
            _("Tick a kit if its USB stick was taken, or a laptop on which it was used.")),
        tickGroup(_("Keys and people"), holderBoxes(false),
            _("Tick a person who was arrested, or whose key or unlocked laptop was taken.")),
        warning(_("A camera card is not encrypted. If one was taken, warn the people in its footage.")),
        actions(submit(_("Continue")), back(done)),
        soft(_("Ticked disks are no longer counted. Nothing is deleted."))));
}

async function markKeepersLost({ key }: Aftermath, keepers: Keeper[]) {
    let mustAsk = false;
    moment();
    for (const keeper of keepers) {
        const answer = await run("lose-keeper", { keeper: pathOf(keeper, "name") }, key);
        if (answer.exit !== 0) {
            await explainFailure(() => _("The work was not finished"), answer);
            return false;
        }
        mustAsk = answer.must_ask === true;
    }
    if (mustAsk)
        await confirmTeamWasAsked(key);
    return true;
}

export async function revokeTaken(state: Aftermath) {
    for (const holder of takenButValid(state).filter(isRevocable))
        await afterSeizure(state.key, holder, true);
}

export async function reportTaken(state: Aftermath) {
    const taken = await askWhatWasTaken(state), { report } = state;
    if (taken === BACK)
        return;
    report.taken = new Set(taken.holders.map((one) => one.key));
    report.postponesDisks = false;
    if (taken.holders.some((one) => one.role === "kit"))
        report.earlierKits = new Set(state.kits.map((one) => one.key));
    report.answered = await markKeepersLost(state, taken.keepers);
    await revokeTaken(state);
}
