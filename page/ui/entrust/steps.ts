// SPDX-License-Identifier: GPL-3.0-or-later
//
// The administrator's own steps on the checklist that gives her key to trustees.

import { _ } from "../../common/language";
import { actions, button, field, form, submit, typed } from "../core/controls";
import { shelfOf, stickPicture } from "../core/disks";
import { host } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { keyOf } from "../core/keys";
import { failedWith } from "../core/messages";
import { big, heading, soft, warning } from "../core/parts";
import { bytesOf } from "../core/paths";
import { BACK, moment } from "../core/screen";
import { loadStatus } from "../core/status";
import { listed, say } from "../core/text";
import { addSet } from "../keepers/new_set";
import { makeCrewKit } from "../people/kit";
import { codeCheck, explainFailure, tell } from "../people/parts";
import { loadTeam } from "../people/team_state";
import { saveFilmSigners } from "../publish/signers";
import { type Checklist, type Entrusting } from "../setup/answers";
import { askEmptyStick } from "../setup/finish";
import { newPassphrase } from "../setup/passphrase";
import {
    ownRow, type SetupRow, type SetupStep, type SetupTask, type StepCard, thenReload,
} from "../setup/rows";
import { changeSetup, peopleWithRole, runSetup, type Setup, setupKey } from "../setup/setup";
import { freeSocketAdvice } from "../setup/sockets";
import { explainKeptKey, showWhatToDestroy } from "./verdict";

// ---- what she cannot do afterwards ----

async function prepareSpareDisks(setup: Setup) {
    if (await host.people.chooseKeepers() === BACK)
        return undefined;
    moment();
    const key = setupKey(setup), status = await loadStatus(key);
    return status.exit === 0 ? addSet(key, status, "in-advance")
        : explainFailure(() => _("This step did not work"), status);
}

async function makeSpareKit(setup: Setup) {
    return await host.people.chooseKeepers() !== BACK && makeCrewKit(setupKey(setup));
}

async function saveSigners({ path, passphrase, list }: Setup) {
    const trust = keyOf({ home64: btoa(path), production: list.production });
    await saveFilmSigners(await loadTeam({ ...trust, passphrase, lockers: [] }));
}

/** Nobody has to do these, so they are no steps. */
export function sparesAndSigners(list: Checklist, done: (task: SetupTask) => void, kind = "link") {
    const offer = (does: string, text: string, task: SetupTask) =>
        button(does + (kind && "-" + kind), text, () => done(thenReload(task)), kind);
    return actions(offer("spare-disks", _("Prepare spare disks"), prepareSpareDisks),
        offer("spare-kit", _("Make a spare kit"), makeSpareKit),
        list.entrust?.deposited && kind === "link" &&
            offer("signers", _("The film's signers file"), saveSigners));
}

// ---- the key that cannot read ----

async function makeDailyKey(setup: Setup) {
    const disk = await host.people.chooseKeepers() === BACK ? BACK
        : await askEmptyStick("entrust-daily-stick", () => [
            heading(_("Choose an empty USB stick")),
            big(_("It must be another stick than the one with your key, which you will destroy.")),
            freeSocketAdvice()]);
    if (disk === BACK)
        return;
    if (setup.disk && await host.setup.isOnSameStick?.(disk, setup.disk)) {
        await explainFailure(() => _("This step did not work"),
            { exit: -1, error_message: { kind: "entrust-same-stick", text: "" } });
        return;
    }
    const passphrase = await newPassphrase("entrust-daily-passphrase", () => [
        heading(_("Write down the passphrase of the new key")),
        big(_("Use a new sheet of paper. You keep this one."))]);
    if (passphrase === BACK || await host.allowWriting() === BACK)
        return;
    const made = await runSetup(setup, "entrust-daily", { disk: disk.path }, [passphrase]);
    host.setup.release(disk);
    await (made.exit !== 0 ? explainFailure(() => _("This step did not work"), made)
        : tell("entrust-daily-made", () => [heading(_("Label this USB stick, and keep it")),
            shelfOf(stickPicture(disk, _("a key that cannot read"))),
            big(_("With it, you update and repair the disks, and send the film abroad.")),
            soft(_("Eject the stick first, or the copy may be incomplete."))]));
}

function dailyKeyCard({ list }: Setup): StepCard {
    return (done) => [
        big(_("With it, you update and repair the disks, and send the film abroad.")),
        button("next", _("Continue"), () => done(thenReload(makeDailyKey)), "main"),
        warning(_("Without your key, you cannot add disks or kits. Prepare them now.")),
        sparesAndSigners(list, done, "")];
}

// ---- giving the key ----

async function deposit(setup: Setup) {
    if (await host.people.chooseKeepers() !== BACK)
        await changeSetup(setup, "entrust-deposit");
}

function depositCard({ list }: Setup): StepCard {
    const names = listed(peopleWithRole(list, "trustee").map((one) => one.name));
    return (done) => [
        big(say(_("Any %1$s of these trustees together can then give your key to somebody: %2$s."),
            list.quorum, names)),
        warning(_("Once you have sent the file, you cannot take this back.")),
        button("next", _("Give the key"), () => done(deposit), "main")];
}

// ---- the permission to destroy it ----

function remediesFor(kind = ""): [string, string][] {
    const needsDisks = ["no-keeper", "backup", "deputy", "daily-key", "spool"].includes(kind);
    const all: ([string, string] | false)[] = [
        needsDisks && ["connect", _("Connect a keeper")],
        kind === "daily-key" && ["daily", _("Make a key that cannot read")],
        kind === "stick" && ["again", _("Try again")]];
    return all.filter((one): one is [string, string] => one !== false);
}

async function check(setup: Setup, job: "entrust-check" | "entrust-heard" | "entrust-saved",
    fields: JobFields = {}): Promise<unknown> {
    moment();
    const answer = await run(job, { setup: setup.path, ...fields },
        { passphrase: setup.passphrase });
    if (answer.exit === 0 && answer.destroy)
        return await showWhatToDestroy(answer, setup.disk) !== BACK &&
            saveSigners(setup).then(() => check(setup, "entrust-check"));
    if (failedWith(answer, "not-saved")) // That is the checklist's next step.
        return undefined;
    const remedy = await explainKeptKey(answer, () => remediesFor(answer.error_kind));
    if (remedy === "daily")
        await makeDailyKey(setup);
    if (remedy === BACK || (remedy === "connect" && await host.people.chooseKeepers(true) === BACK))
        return undefined;
    return check(setup, "entrust-check");
}

function receiptCard(): StepCard {
    const heard = (code: string) =>
        thenReload((setup) => check(setup, "entrust-heard", { code: bytesOf(code) }));
    return (done) => form("receipt", () => done(heard(typed("code"))),
        big(_("Make sure that you know the voice. They open the file that you sent."), " ",
            _("They read you six numbers.")),
        field("code", _("Type the six numbers, with spaces between them"),
            { required: true, maxlength: 200 }), submit(_("Continue")),
        soft(_("If they see no numbers, too few trustees have approved the test request. Drop any late answers here.")));
}

/** A request does not show a trustee whom she chose, and no mail should name that person. */
function savedCard({ list }: Setup): StepCard {
    const deputy = peopleWithRole(list, "editor")[0]?.name ?? "";
    return (done) => form("saved",
        () => done(thenReload((setup) => check(setup, "entrust-saved"))),
        big(_("If your person abroad loses the file, only their copies can bring your key back.")),
        codeCheck("saved-tick", _("Two trustees have told me that they saved the file outside their mail or messenger.")),
        codeCheck("deputy-tick", say(_("I have told every trustee to give my key only to %s, and how to call that person."), deputy)),
        submit(_("Continue")));
}

export function entrustRows(list: Checklist, state: Entrusting): SetupRow[] {
    const deputy = peopleWithRole(list, "editor")[0]?.name ?? "";
    const step = (id: string, icon: SetupStep["icon"], title: SetupStep["title"],
        card: SetupStep["card"]): SetupStep => ({ id, icon, title, card });
    const afterDeposit = state.deposited ? [] : ["deposit" as const];
    return [
        ownRow(_("A key that cannot read"), state.daily_key, state.deposit_missing,
            step("daily", "stick", () => _("Make a key that cannot read"), dailyKeyCard)),
        ownRow(_("Your key"), state.deposited, state.deposit_missing,
            step("deposit", "key", () => _("Give the key"), depositCard)),
        ownRow(_("Second call"), state.receipt, afterDeposit,
            step("receipt", "phone", () => say(_("Call %s"), deputy), receiptCard)),
        ownRow(_("The trustees' copies"), state.saved, afterDeposit,
            step("saved", "save", () => _("Wait until two trustees have saved the file"),
                savedCard)),
        ownRow(_("Last step"), false, state.receipt && state.saved ? [] : ["earlier"],
            { id: "destroy", icon: "alert", title: () => _("Check whether I may destroy my key"),
                task: thenReload((setup) => check(setup, "entrust-check")) })];
}
