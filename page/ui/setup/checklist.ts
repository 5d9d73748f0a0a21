// SPDX-License-Identifier: GPL-3.0-or-later
//
// Draws the checklist: a row for each person, keeper and remaining step, with the next thing to do
// above them. Each row only puts the command's `next`, `create_missing` or `kit_missing` in words.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { big, heading, soft, warning } from "../core/parts";
import { stage } from "../core/screen";
import { APART, listed, named, say } from "../core/text";
import { type Told } from "../core/told";
import { oneKeeperWarning, raidLines } from "../home/raid_lines";
import { dropZone } from "../people/drop";
import { makeCrewKit } from "../people/kit";
import { writePhrase } from "../people/recovery_phrase";
import {
    addSetupPeople, askFriend, callPerson, personOptions, removeFromSetup, sendToPerson,
    setupRoleName,
} from "./people";
import {
    changeRules, changeSetup, closeSetup, createProduction, peopleWithRole, restartSetup,
    type Setup, setupKey,
} from "./setup";
import { lockerTitle } from "./start";

export type SetupTask = (setup: Setup) => any;
/** A row with a `task` is due, and `state` is then the text of its button. */
type SetupRow = {id: string, title: any, about?: any, next: string, state: any, task?: SetupTask, more?: [any, SetupTask] | false};

/** For screens that change the list by other commands, and handle dropped files themselves. */
function thenReload(task: SetupTask): SetupTask {
    return async (setup) => {
        Object.assign(stage, { onDrop: undefined });
        await task(setup);
        await changeSetup(setup, "show");
    };
}

/** @param missing `create_missing` or `kit_missing` */
function whatIsMissing(missing: string[]) {
    const all: Record<string, string> = {
        "keepers": _("Waiting for more keepers"),
        "keeper-address": _("Waiting for a keeper's address or credentials"),
        "trustees": _("Waiting for more trustees"),
        "contacts": _("Waiting for contact files"),
        "production": _("Waiting until the production is created"),
        "calls": _("Waiting for your calls to the trustees"),
        "acceptances": _("Waiting until enough trustees have accepted"),
        "restart": _("Waiting for new keys"),
    };
    return all[missing[0]];
}

function setupPersonRow(person: Told, list: Told): SetupRow {
    const { name, next } = person;
    const send = (setup: Setup) => sendToPerson(setup, person);
    const all: Record<string, [any, SetupTask?]> = {
        "ask": [say(_("Ask %s for a contact file"), name), send],
        "wait-contact": [_("Waiting for their contact file")],
        "wait-create": [_("Their contact file has arrived")],
        "wait-editor": [_("Waiting for the editor's request, so that one call is enough")],
        "send-invitation": [say(_("Send %s the invitation"), name), send],
        "call": [say(_("Call %s"), name), (setup) => callPerson(setup, person)],
        "wait-acceptance": [_("Waiting for their reply")],
        "wait-request": [_("Waiting for their request to see the film")],
        "send-request": [say(_("Send %s the editor's request"), name), send],
        "wait-answer": [_("Waiting for their reply")],
        "wait-answers": [_("Waiting for the trustees' answers")],
        "send-answers": [say(_("Send %s the trustees' answers"), name), send],
        "wait-kit": [whatIsMissing(list.kit_missing)],
        "make-kit": [say(_("Make a kit for %s"), name),
            thenReload((setup) => makeCrewKit(setupKey(setup), name))],
        "send-kit": [say(_("Give %s the kit"), name), send],
        "restart": [_("Waiting for new keys")], "revoked": [_("revoked")], "done": [_("Done")],
    };
    const [state, task] = all[next];
    return { id: "person-" + name, title: named(name), about: setupRoleName(person.role), next,
        state, task, more: [_("More"), (setup) => personOptions(setup, person)] };
}

function setupKeeperRow(keeper: Told, list: Told): SetupRow {
    const { name, next } = keeper;
    const all: Record<string, [any, SetupTask?]> = {
        "ask": [say(_("Ask %s to be a keeper"), name), (setup) => sendToPerson(setup, keeper)],
        "wait-invitation": [_("Waiting for their keeper invitation")],
        "credentials": [say(_("Enter the credentials of %s again"), name),
            thenReload((setup) => host.setup.addServer?.(setup, keeper))],
        "done": [_("Done")],
    };
    const [state, task] = all[next];
    return { id: "keeper-" + name, title: named(name), next, state, task,
        about: keeper.remote || !keeper.place ? _("Server") : _("Disk"),
        more: list.stage === "collecting" &&
            [_("Remove"), (setup) => removeFromSetup(setup, name)] };
}

function setupStepRows(list: Told): SetupRow[] {
    const step: (id: string, title: string, action: string, done: boolean, missing: string[], task: SetupTask) => SetupRow = (id, title, action, done, missing, task) => ({ id, title,
        ...done ? { next: "done", state: _("Done") }
            : missing.length > 0 ? { next: "wait", state: whatIsMissing(missing) }
                : { next: id, state: action, task } });
    return [
        step("create", _("Production"), _("Create the production"), list.stage !== "collecting",
            list.create_missing, createProduction),
        step("copy", _("Copy abroad"), _("Copy your key folder for somebody abroad"), list.copy,
            list.kit_missing, thenReload((setup) => host.setup.copyAbroad(setupKey(setup)))),
        step("phrase", _("Recovery phrase"), _("Write down the recovery phrase"), list.phrase,
            list.kit_missing, thenReload((setup) => writePhrase(setupKey(setup))))];
}

export function setupRules(list: Told) {
    const trustees = peopleWithRole(list, "trustee");
    return make("ul", { id: "setup-rules" },
        list.keepers.length > 0 && make("li", {}, say(
            _("Keepers needed to restore the film: any %1$s of %2$s."), list.need,
            list.keepers.length), " ",
        say(_("Each stores about %s percent of the film's size."), Math.ceil(100 / list.need)),
        oneKeeperWarning(list.need)),
        trustees.length > 0 && make("li", {}, list.situation === "abroad"
            ? say(_("Only %s can unlock the film."), trustees[0].name)
            : say(_("Trustees needed to unlock the film: any %1$s of %2$s."), list.quorum,
                trustees.length)),
        make("li", {}, say(_("Separate lockers: %s."), list.lockers.map(lockerTitle).join(APART))));
}

/** Unfolded only if some raid would cost the film. */
export function setupRaids(list: Told) {
    const fatal = list.raids?.some((raid: Told) => !raid.suffice);
    return list.keepers.length > 0 && list.raids?.length > 0 &&
        make("details", { id: "setup-raids", open: fatal && "" }, make("summary", {},
            fatal ? _("What would one raid take?")
                : _("The film would survive each of these raids.")),
        raidLines(list));
}

/** @param rows in the order in which they are best done */
function nextSetupStep(list: Told, rows: SetupRow[]): {id?: string, state: any, task?: SetupTask} | undefined {
    const missing = list.stage === "collecting" ? list.create_missing : [];
    if (list.stage === "compromised")
        return { state: _("Start again with new keys"), task: restartSetup };
    if (list.stage === "done")
        return { state: _("Finish the setup"), task: closeSetup };
    if (missing.includes("trustees"))
        return { state: _("Add people"), task: addSetupPeople };
    // Calls come last, so that somebody who never answers hides no other step.
    const due = rows.filter((row) => row.task);
    return due.find((row) => row.next.startsWith("send-")) ||
        due.find((row) => row.next !== "call") || due[0] ||
        (missing.includes("keepers") ? { state: _("Add disks"), task: host.setup.addDisks }
            : undefined);
}

function setupRowView({ id, title, about, next, state, task, more }: SetupRow, isNext: boolean, done: (task?: SetupTask) => void) {
    return make("li", { "data-row": id, "data-next": next, "aria-current": isNext && "step" },
        make("span mark", { "aria-hidden": "true" }, next === "done" ? "✓" : task ? "●" : "○"),
        make("span", {}, make("b", {}, title), " ", make("small soft", {}, about)),
        make("span state", {}, task ? button(id, state, () => done(task)) : state),
        more && button("more-" + id, more[0], () => done(more[1]), "link"));
}

export function checklistView({ list, results }: Setup, done: (task?: SetupTask) => void, onDrop: (blobs: Blob[]) => any) {
    const collecting = list.stage === "collecting", { addDisks, addServer } = host.setup;
    const people = ["editor", "trustee", "crew"].flatMap((role) => peopleWithRole(list, role))
        .map((one) => setupPersonRow(one, list));
    const keepers = list.keepers.map((one: Told) => setupKeeperRow(one, list));
    const steps = setupStepRows(list);
    const next = nextSetupStep(list, [...people, ...keepers, ...steps]);
    // Cloned, because its row shows the same nodes.
    const nextText = make("span", {}, [next?.state].flat().map((piece) =>
        piece instanceof Node ? piece.cloneNode(true) : piece));
    const awaited = [...list.people, ...list.keepers].filter((one) =>
        /^wait-(contact|acceptance|request|answer|invitation)$/.test(one.next));
    const table = (rows: SetupRow[]) => rows.length > 0 &&
        make("ul checklist", {}, rows.map((row) => setupRowView(row, row === next, done)));
    const offer: (does: string, words: any, task?: SetupTask, kind?: string) => any = (does, words, task, kind = "small") =>
        button(does, words, () => done(task), kind);
    return [heading(say(_("Checklist for “%s”"), list.production)),
        make("div", { id: "setup-results", role: "status" }, results.map((view) => view())),
        list.stage === "compromised" &&
            make("p tape", {}, _("The codes differed. Do not use these keys.")),
        !collecting && !list.journal &&
            warning(_("Too few keepers are reachable. Plug in their disks, or check the network.")),
        make("div", { id: "setup-top" }, make("div box", {},
            next ? [soft(_("Do this next:")), offer("next", nextText, next.task, "main")]
                : big(_("Nothing to do now")),
            awaited.length > 0 && make("p", {},
                say(_("Waiting for a file from: %s."), listed(awaited.map((one) => one.name)))),
            soft(_("You can close this window. The list is saved."))), dropZone(onDrop)),
        heading(_("People")), table(people), offer("add-people", _("Add people"), addSetupPeople),
        heading(_("Keepers: where the film is stored")), table(keepers),
        collecting && [offer("add-disks", _("Add disks"), addDisks), addServer && [
            offer("add-server", _("Add a server"), thenReload(addServer)),
            offer("add-friend", _("Ask a friend who has a computer"), askFriend)]],
        heading(_("Your own steps")), table(steps),
        heading(_("How the film is protected")), setupRules(list),
        collecting && offer("change", _("Change"), changeRules), setupRaids(list),
        list.previous && soft(say(
            _("The earlier production is kept as “%s”, because it may hold footage."),
            list.previous)),
        make("div foot", {}, offer("again", _("Check again"), (one) => changeSetup(one, "show")),
            offer("close", _("Close the checklist"), closeSetup, "link"))];
}
