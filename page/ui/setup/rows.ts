// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rows of the checklist, and the choice of the next step. Each row only puts the command's
// `next`, `create_missing` or `kit_missing` into words.

import { type Content } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { host } from "../core/host";
import { big, warning, wrong } from "../core/parts";
import { go, stage, type View } from "../core/screen";
import { named, plain, say } from "../core/text";
import { world } from "../core/world";
import { entrustRows } from "../entrust/steps";
import { makeCrewKit } from "../people/kit";
import { writePhrase } from "../people/recovery_phrase";
import {
    type Checklist, type SetupKeeper, type SetupObstacle, type SetupPerson, type SetupRole,
} from "./answers";
import { addSetupDisks } from "./checklist_disks";
import { callStep, sendStep } from "./contact";
import { finishSetup } from "./finish";
import { addSetupPeople, personOptions, removeFromSetup, setupRoleName } from "./people";
import { peopleWithRole, reloadSetup, type Setup, setupKey } from "./setup";
import { completeDisks } from "./sockets";
import { closingCard, copyAbroadCard, createProduction, restartSetup } from "./steps";

export type SetupTask = (setup: Setup) => unknown;
export type StepCard = (done: (task: SetupTask) => void) => Content;

/** A step is done either on the checklist itself (`card`), or on screens of its own (`task`). */
export interface SetupStep {
    id: string;
    title: View;
    icon: Icon;
    about?: View;
    card?: (setup: Setup) => StepCard | Promise<StepCard>;
    task?: SetupTask;
}

export interface SetupRow {
    id: string;
    sign: Icon | { text: string };
    title: Content;
    about?: string;
    next: string;
    /** The step that is due, or what the row is waiting for. */
    state: SetupStep | string;
    more?: [string, SetupTask] | false;
}

/** For screens that change the list by other commands, and handle dropped files themselves. */
export function thenReload(task: SetupTask): SetupTask {
    return async (setup) => {
        stage.onDrop = undefined;
        await task(setup);
        await reloadSetup(setup);
    };
}

export function openStep(step: SetupStep): SetupTask {
    return step.task ?? ((setup) => {
        setup.opened = step;
    });
}

type Obstacle = SetupObstacle | "deposit" | "earlier";

function whatIsMissing([first]: Obstacle[]) {
    return {
        "keepers": _("Waiting for more keepers"),
        "keeper-address": _("Waiting for a keeper's address or credentials"),
        "trustees": _("Waiting for more trustees"),
        "contacts": _("Waiting for contact files"),
        "production": _("Waiting until the film is created"),
        "calls": _("Waiting for your calls to the trustees"),
        "acceptances": _("Waiting until enough trustees have accepted"),
        "restart": _("Waiting for new keys"),
        "deputy": _("Waiting until you name your person abroad"),
        "everybody": _("Waiting until you have called everybody, and every trustee has accepted"),
        "answers": _("Waiting for the trustees' answers"),
        "deposit": _("Waiting until you have given the key"),
        "earlier": _("Waiting for the steps above"),
    }[first] ?? "";
}

function checklistPerson(person: SetupPerson, list: Checklist): SetupRow {
    const { name, next } = person, id = "person-" + name;
    const send = (title: () => string) => sendStep(id, person, () => say(title(), name));
    const states: Record<SetupPerson["next"], SetupRow["state"]> = {
        "ask": send(() => _("Ask %s for a contact file")),
        "wait-contact": _("Waiting for their contact file"),
        "wait-create": _("Their contact file has arrived"),
        "wait-editor": _("Waiting for the editor's request, so that one call is enough"),
        "send-invitation": send(() => _("Send %s the invitation")),
        "call": callStep(person),
        "wait-acceptance": _("Waiting for their reply"),
        "wait-request": _("Waiting for their request to see the film"),
        "send-request": send(() => _("Send %s the editor's request")),
        "wait-answer": _("Waiting for their reply"),
        "wait-answers": _("Waiting for the trustees' answers"),
        "send-answers": send(() => _("Send %s the trustees' answers")),
        "wait-kit": whatIsMissing(list.kit_missing),
        "make-kit": { id, icon: "card", title: () => say(_("Make a kit for %s"), name),
            about: () => big(_("A kit backs up cards, but cannot read the film.")),
            task: thenReload((setup) => makeCrewKit(setupKey(setup), name)) },
        "send-kit": send(() => _("Give %s the kit")),
        "send-deposit": send(() => _("Send %s the file with your key")),
        "restart": _("Waiting for new keys"), "revoked": _("blocked"), "done": "",
        ...list.entrust && {
            "wait-editor": _("Waiting for your person abroad, so that one call is enough"),
            "wait-request": _("Waiting for their reply"),
            "send-request": send(() => _("Send %s the test request")) },
    };
    return { id, sign: { text: [...plain(name)][0].toUpperCase() }, title: named(name),
        about: setupRoleName(person.role, list), next, state: states[next],
        more: [_("More"), (setup) => personOptions(setup, person)] };
}

function checklistKeeper(keeper: SetupKeeper, list: Checklist): SetupRow {
    const { name, next, remote } = keeper, id = "keeper-" + name;
    const states: Record<SetupKeeper["next"], SetupRow["state"]> = {
        "ask": sendStep(id, keeper, () => say(_("Ask %s to be a keeper"), name)),
        "wait-invitation": _("Waiting for their keeper invitation"),
        "credentials": { id, icon: "key",
            title: () => say(_("Enter the credentials of %s again"), name),
            task: thenReload((setup) => host.setup.addServer?.(setup, keeper)) },
        "done": "",
    };
    return { id, sign: remote ? "globe" : "disk", title: named(name), next, state: states[next],
        about: remote ? _("Server") : _("Disk"), more: list.stage === "collecting" &&
            [_("Remove"), (setup) => removeFromSetup(setup, name)] };
}

export function ownRow(title: string, done: boolean, missing: Obstacle[], step: SetupStep) {
    return { id: step.id, sign: step.icon, title,
        next: done ? "done" : missing.length > 0 ? "wait" : step.id,
        state: done ? "" : whatIsMissing(missing) || step };
}

function ownSteps(list: Checklist): SetupRow[] {
    if (list.entrust)
        return [ownRow(_("Invitations"), list.stage !== "collecting", list.create_missing,
            { id: "create", icon: "mail", title: () => _("Make the invitations"),
                task: createProduction }),
        ...entrustRows(list, { ...list.entrust, deposit_missing: list.stage === "collecting"
            ? ["everybody"] : list.entrust.deposit_missing })];
    const hasKit = world.keys.some((key) => key.name === list.production + ".kit");
    return [
        ownRow(_("Film"), list.stage !== "collecting", list.create_missing, { id: "create",
            icon: "film", title: () => _("Create the film"), task: createProduction }),
        ownRow(_("Copy abroad"), list.copy, list.kit_missing, { id: "copy", icon: "stick",
            title: () => _("Copy your key folder for somebody abroad"), card: copyAbroadCard }),
        ownRow(_("Recovery phrase"), list.phrase, list.kit_missing, { id: "phrase", icon: "paper",
            title: () => _("Write down the recovery phrase"), about: () => [
                big(_("If you lose your key, 24 words and one keeper's disk restore it.")),
                warning(_("Anybody who gets both can act as you. You cannot undo this."))],
            task: thenReload((setup) => writePhrase(setupKey(setup), completeDisks)) }),
        ...peopleWithRole(list, "crew").length > 0 ? [] : [
            ownRow(_("Kit"), hasKit, list.kit_missing, { id: "own-kit", icon: "card",
                title: () => _("Make your own kit"),
                about: () => big(_("A kit backs up cards, but cannot read the film.")),
                task: (setup) => go(finishSetup, setupKey(setup)) })]];
}

/** In the order in which they are best done. */
export function checklistRows(list: Checklist) {
    const roles: SetupRole[] = ["editor", "trustee", "crew"];
    return {
        people: roles.flatMap((role) => peopleWithRole(list, role))
            .map((person) => checklistPerson(person, list)),
        keepers: list.keepers.map((keeper) => checklistKeeper(keeper, list)),
        own: ownSteps(list),
    };
}

export function nextSetupStep(setup: Setup): SetupStep | undefined {
    const { list } = setup, missing = list.stage === "collecting" ? list.create_missing : [];
    if (list.stage === "compromised")
        return { id: "restart", icon: "alert", title: () => _("Start again with new keys"),
            about: () => wrong(_("The codes differed. Do not use these keys.")),
            task: restartSetup };
    if (list.stage === "done")
        return { id: "close", icon: "check", title: () => _("Finish the setup"),
            card: closingCard };
    const lacking = missing.filter((one) => ["trustees", "deputy"].includes(one));
    if (lacking.length > 0 || (list.entrust && peopleWithRole(list, "editor").length === 0))
        return { id: "people", icon: "people", title: () => _("Add people"),
            about: () => big(whatIsMissing([...lacking, "deputy"])), task: addSetupPeople };
    const due = Object.values(checklistRows(list)).flat().flatMap(({ next, state }) =>
        typeof state === "string" ? [] : [{ next, state }]);
    // Calls come last, so that somebody who never answers hides no other step.
    const first = due.find(({ next }) => next.startsWith("send-")) ??
        due.find(({ next }) => next !== "call") ?? due[0];
    return first || !missing.includes("keepers") ? first?.state : { id: "disks", icon: "disk",
        title: () => _("Add disks"), task: addSetupDisks, about: () =>
            big(_("The film is stored in encrypted pieces on several disks, called keepers.")) };
}
