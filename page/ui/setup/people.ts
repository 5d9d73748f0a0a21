// SPDX-License-Identifier: GPL-3.0-or-later
//
// The checklist's screens about people: naming them, removing them, and what to do about somebody
// who never answers.

import { make } from "../../common/dom";
import { _, language, languages } from "../../common/language";
import { actions, back, button, field, form, submit, typed } from "../core/controls";
import { type JobFields } from "../core/jobs";
import { big, heading, pageHead, small, soft, warning, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, draw, question, type View } from "../core/screen";
import { alias, languageName, named, noAlias, say } from "../core/text";
import { type Checklist, type SetupPerson, type SetupRole } from "./answers";
import { callStep, sendStep } from "./contact";
import { openStep, type SetupTask } from "./rows";
import { changeSetup, highestNeed, peopleWithRole, type Setup } from "./setup";
import { restartSetup } from "./steps";

export function setupRoleName(role: SetupRole, list: Checklist) {
    return { trustee: _("Trustee"), editor: list.entrust ? _("Your person abroad") : _("Editor"),
        crew: _("Camera assistant") }[role];
}

function languageChoice(id: string, chosen: string = language) {
    return make("label field", {}, make("span", {}, _("Their language")),
        make("select", { id }, languages.map((value) => make("option",
            { value, lang: value, selected: value === chosen }, languageName(value)))));
}

/**
 * The command would take a name that is in the list as a change of that row.
 * @param names new ones, from alias()
 */
export function setupNameProblem(names: string[], list: Checklist): (() => string) | undefined {
    const all = [...names, ...[...list.people, ...list.keepers].map((one) => one.name)];
    if (names.includes(""))
        return noAlias;
    return new Set(all).size < all.length
        ? () => _("Give each person and each keeper a different name.") : undefined;
}

/** How many empty lines the form starts with. */
function emptyLines(list: Checklist): Record<SetupRole, number> {
    const have = peopleWithRole(list, "trustee").length;
    const trustee = list.stage !== "collecting" || list.situation === "alone" ? 0
        : list.situation === "abroad" ? 1 - have : Math.max(1, 5 - have);
    return list.entrust ? { trustee, editor: 1 - peopleWithRole(list, "editor").length, crew: 0 }
        : { trustee, editor: 1, crew: 1 };
}

export async function addSetupPeople(setup: Setup) {
    const { list } = setup, lines = emptyLines(list), single = list.situation === "abroad";
    const roles: SetupRole[] = ["trustee", "editor", "crew"];
    const ids = (role: SetupRole) =>
        Array.from({ length: lines[role] }, (unused, i) => role + "-" + i);
    const group = (role: SetupRole, about: string) => lines[role] > 0 &&
        make("div card", { id: "lines-" + role },
            make("div row", {}, make("h2 grow", {}, setupRoleName(role, list)),
                !(role === "trustee" ? single : list.entrust) &&
                    button("another-" + role, _("One more"), () => {
                        lines[role]++;
                        draw();
                    }, "link")), small(about),
            ids(role).map((id) => make("div person-line", {},
                field(id, make("span", {}, _("Name"))), languageChoice(id + "-language"))));
    let problem: View | undefined;
    const people = await question<JobFields[]>("setup-people", (done) => form("people", () => {
        const all = roles.flatMap((role) => ids(role).filter((id) => typed(id).trim())
            .map((id) => ({ who: alias(typed(id)), role, language: typed(id + "-language") })));
        problem = setupNameProblem(all.map((one) => one.who), list);
        return problem ? draw() : done(all.map((one) => ({ ...one, who: bytesOf(one.who) })));
    }, pageHead(_("Who takes part?"),
        _("Nicknames are safer than real names. You can leave lines empty.")),
    make("div two setup-review", {},
        group("trustee", single ? _("The person abroad who holds the key.")
            : _("Each holds a share of the key. Choose five, most of them abroad.")),
        make("div col", {}, group("editor", !list.entrust ? _("Needs to see the film.")
            : _("Takes your place when the trustees agree. Choose your editor, or a friend.")),
            group("crew", _("Backs up cards on set. If you do that yourself, leave this empty.")))),
    actions(submit(_("Continue")), back(() => done([])), wrong(problem?.()))));
    for (const person of people)
        await changeSetup(setup, "setup-person", person);
}

/** The keeper's label for a country that was typed. */
export function countryLabel(text: string) {
    const country = alias(text.replace(/[,=/]/g, " "));
    return country && "country=" + country;
}

export async function askFriend(setup: Setup) {
    let problem: View | undefined;
    const fields = await question<JobFields | Back>("setup-friend", (done) => form("friend", () => {
        const name = alias(typed("name"));
        problem = setupNameProblem([name], setup.list);
        return problem ? draw() : done({ keeper: bytesOf(name), language: typed("language"),
            labels: bytesOf(countryLabel(typed("country"))) });
    }, heading(_("Ask a friend who has a computer")),
    big(_("Their computer stores a part of the encrypted film. They cannot watch it.")),
    field("name", _("Name")), wrong(problem?.()), field("country", _("Country")),
    languageChoice("language"), actions(submit(_("Continue")), back(done))));
    if (fields !== BACK)
        await changeSetup(setup, "setup-friend", fields);
}

export async function removeFromSetup(setup: Setup, name: string) {
    if (await question<true | Back>("setup-remove", (done) => [
        heading(say(_("Remove %s from the list?"), name)),
        setup.list.entrust?.deposited && warning(say(
            _("%s keeps the file, and can still ask for your key. Tell every trustee to refuse. Then block that person's key under People."),
            name)),
        actions(button("yes", _("Remove"), () => done(true), "main"), back(done))]) === BACK)
        return;
    const keepers = setup.list.keepers.length;
    await changeSetup(setup, "setup-remove", { who: bytesOf(name) });
    const { list } = setup;
    if (list.keepers.length < keepers && list.need_chosen && list.need > highestNeed(list))
        await changeSetup(setup, "setup-set", { need: 0 });
}

/** Their share exists already, so the row cannot simply be removed. */
function silentTrustee(list: Checklist, done: (task: SetupTask | Back) => void) {
    return make("div box", {}, heading(_("If this trustee never answers")),
        big(say(_("Trustees who have accepted: %1$s. Needed: %2$s."), list.accepted,
            list.entrust ? peopleWithRole(list, "trustee").length : list.quorum)),
        !list.entrust && peopleWithRole(list, "trustee").length > list.quorum && [
            big(_("You can go on without them, but then you have one trustee less to spare.")),
            button("without", _("Go on without them"), () => done(BACK))],
        big(_("To choose somebody else, start again. Then remove this trustee.")),
        button("restart", _("Start again with new keys"), () => done(restartSetup)));
}

export async function personOptions(setup: Setup, person: SetupPerson) {
    const { list } = setup, { name, role } = person, early = person.next === "wait-editor";
    const hasShare = role === "trustee" && list.stage !== "collecting";
    const send = sendStep("person-" + name, person, () => say(_("Send this to %s"), name));
    const task = await question<SetupTask | Back>("setup-person", (done) => [heading(named(name)),
        soft(setupRoleName(role, list)),
        early && warning(list.entrust
            ? _("If you do not wait for your person abroad, you will need a second call.")
            : _("If you do not wait for the editor, you will need a second call.")),
        actions(person.send && button("send", early ? say(_("Send %s the invitation"), name)
            : _("Send the message again"), () => done(openStep(send))),
        person.words &&
            button("call", say(_("Call %s"), name), () => done(openStep(callStep(person)))),
        !hasShare && button("remove", _("Remove"), () => done(() => removeFromSetup(setup, name)))),
        hasShare && !person.accepted && silentTrustee(list, done),
        make("div", { onchange: () => done(() => changeSetup(setup, "setup-person",
            { who: bytesOf(name), role, language: typed("language") })) },
        languageChoice("language", person.language)), back(done)]);
    if (task !== BACK)
        await task(setup);
}
