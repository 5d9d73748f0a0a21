// SPDX-License-Identifier: GPL-3.0-or-later
//
// The checklist's screens about people: naming them, the message and file for one of them, the
// call, and what to do about somebody who never answers.

import { make } from "../../common/dom";
import { copy, save } from "../../common/hand_on";
import { _, language, languages } from "../../common/language";
import { back, button, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { draw, question } from "../core/screen";
import { alias, named, noAlias, say } from "../core/text";
import { type Told } from "../core/told";
import { codeOf, explainFailure, runForFile } from "../people/parts";
import { type SetupTask } from "./checklist";
import { changeSetup, peopleWithRole, restartSetup, runSetup, type Setup } from "./setup";

export function setupRoleName(role: string) {
    return role === "trustee" ? _("Trustee") : role === "editor" ? _("Editor")
        : _("Camera assistant");
}

function languageChoice(id: string, chosen: string = language) {
    return make("label", {}, _("Their language"), make("select", { id }, languages.map((value) =>
        make("option", { value, lang: value, selected: value === chosen },
            new Intl.DisplayNames([value], { type: "language" }).of(value)))));
}

/**
 * The command would take a name that is in the list as a change of that row.
 * @param names new ones, from alias()
 */
export function setupNameProblem(names: string[], list: Told): (() => string) | undefined {
    const all = [...names, ...[...list.people, ...list.keepers].map((one) => one.name)];
    if (names.includes(""))
        return noAlias;
    return new Set(all).size < all.length
        ? () => _("Give each person and each keeper a different name.") : undefined;
}

/** How many empty lines the form starts with, by role. */
function emptyLines(list: Told): Record<string, number> {
    const have = peopleWithRole(list, "trustee").length;
    const trustee = list.stage !== "collecting" || list.situation === "alone" ? 0
        : list.situation === "abroad" ? 1 - have : Math.max(1, 5 - have);
    return { trustee, editor: 1, crew: 1 };
}

export async function addSetupPeople(setup: Setup) {
    const { list } = setup, lines = emptyLines(list), single = list.situation === "abroad";
    const ids = (role: string) =>
        Array.from({ length: lines[role] }, (unused, i) => role + "-" + i);
    const group = (role: string, about: string) => lines[role] > 0 &&
        make("div", { id: "lines-" + role }, heading(setupRoleName(role)), soft(about),
            ids(role).map((id) => make("div pair", {}, field(id, _("Name")),
                languageChoice(id + "-language"))),
            !(single && role === "trustee") && button("another-" + role, _("One more"), () => {
                lines[role]++;
                draw();
            }, "link"));
    let problem = setupNameProblem([], list);
    const people = await question("setup-people", (done) => [form("people", () => {
        const all = Object.keys(lines).flatMap((role) => ids(role).filter((id) => typed(id).trim())
            .map((id) => ({ who: alias(typed(id)), role, language: typed(id + "-language") })));
        problem = setupNameProblem(all.map((one) => one.who), list);
        return problem ? draw() : done(all);
    }, heading(_("Who takes part?")),
    big(_("Nicknames are safer than real names. You can leave lines empty.")),
    group("trustee", single ? _("The person abroad who holds the key.")
        : _("Each holds a share of the key. Choose five, most of them abroad.")),
    group("editor", _("Needs to see the film.")),
    group("crew", _("Backs up cards on set. If you do that yourself, type your own name.")),
    wrong(problem?.()), submit(_("Continue")), back(() => done([])))]);
    for (const person of people)
        await changeSetup(setup, "person", { ...person, who: bytesOf(person.who) });
}

/** @param id of the field with a keeper's country */
export function countryLabel(id: string) {
    const country = alias(typed(id).replace(/[,=/]/g, " "));
    return country && "country=" + country;
}

export async function askFriend(setup: Setup) {
    let problem = setupNameProblem([], setup.list);
    const fields = await question("setup-friend", (done) => [form("friend", () => {
        const name = alias(typed("name"));
        problem = setupNameProblem([name], setup.list);
        return problem ? draw() : done({ keeper: bytesOf(name), language: typed("language"),
            labels: bytesOf(countryLabel("country")) });
    }, heading(_("Ask a friend who has a computer")),
    big(_("Their computer stores a part of the encrypted film. They cannot watch it.")),
    wrong(problem?.()), field("name", _("Name")), field("country", _("Country")),
    languageChoice("language"), submit(_("Continue")), back(done))]);
    if (fields !== -1)
        await changeSetup(setup, "friend", fields);
}

export async function removeFromSetup(setup: Setup, name: string) {
    if (await question("setup-remove", (done) => [heading(say(_("Remove %s from the list?"), name)),
        button("yes", _("Remove"), () => done(1), "main"), back(done)]) === 1)
        await changeSetup(setup, "remove", { who: bytesOf(name) });
}

/** @returns with `blob` if a file goes with the message */
function writeMessage(setup: Setup, row: Told): Promise<Told> {
    const who = bytesOf(row.name);
    if (host.setup.messageWithPage && ["app", "trustee-page"].includes(row.send))
        return host.setup.messageWithPage(setup, row);
    return !row.send || row.send === "kit" ? runSetup(setup, "message", { who })
        : runForFile("setup-file", { setup: setup.path, who }, { passphrase: setup.passphrase });
}

/** @param row of a person, or of a friend who is asked to be a keeper */
export async function sendToPerson(setup: Setup, row: Told) {
    const who = bytesOf(row.name), made = await writeMessage(setup, row);
    const hasFile = Boolean(made.blob);
    if (made.exit !== 0)
        return explainFailure(() => _("This step did not work"), made);
    let copied = false, saved = false;
    const saveFile = () => {
        save(new Blob([made.blob], { type: "application/octet-stream" }), row.file_name);
        saved = true;
        draw();
    };
    const sent = await question("setup-send", (done) => [
        heading(say(_("Send this to %s"), row.name)),
        soft(_("Safelight sends nothing itself. Use your messenger or your mail.")),
        make("textarea message", { id: "message", readonly: "", rows: 8, lang: row.language,
            dir: ["fa", "ar"].includes(row.language) ? "rtl" : "ltr", "aria-label": _("Message") },
        made.message),
        make("ol sending", {}, make("li", {}, button("copy", _("Copy the message"), () => {
            copied = copy("message");
            draw();
        }, copied || saved ? "" : "main"), copied && _("Copied. Paste it into your message.")),
        row.send === "app" && !hasFile && make("li", {},
            say(_("Attach the file of this page: %s."), row.file_name)),
        hasFile && !host.setup.maySave() && make("li", {}, _("First, disconnect from the internet")),
        hasFile && host.setup.maySave() && make("li", {},
            button("save", _("Save the file"), saveFile, copied && !saved ? "main" : ""),
            saved ? say(_("Attach %s from your Downloads folder."), row.file_name)
                : named(row.file_name)),
        row.send === "kit" && make("li", {},
            _("Hand over the kit. Say its passphrase in a call; never write it in a message.")),
        make("li", {}, button("sent", _("I have sent it"), () => done(1),
            (hasFile ? saved : copied) ? "main" : ""))), back(done)]);
    return sent === 1 && changeSetup(setup, "sent", { who });
}

async function codesDiffer(setup: Setup, person: Told) {
    if (await question("setup-differ", (done) => [heading(_("The codes differ")),
        big(say(_("Somebody may have replaced a file between you and %s."), person.name)),
        big(_("Tell them to stop. Use another messenger for their next contact file.")),
        soft(_("If you may have misheard, go back and compare once more.")),
        button("yes", _("They really differ"), () => done(1), "main"), back(done)]) === -1)
        return;
    if (await changeSetup(setup, "differ", { who: bytesOf(person.name) }) &&
            setup.list.stage === "compromised")
        await restartSetup(setup);
}

export async function callPerson(setup: Setup, person: Told) {
    const editors = person.role !== "trustee" ? [] : peopleWithRole(setup.list, "editor")
        .filter((one) => one.confirmed && one.request_words);
    const answer = await question("setup-call", (done) => [heading(say(_("Call %s"), person.name)),
        big(_("Make sure that you know the voice. They open the file that you sent.")),
        big(_("Read them these numbers. Does their screen show the same?")),
        make("div codes", {},
            make("div", {}, heading(_("The invitation")), codeOf(person, "words")),
            editors.map((one) => make("div", {},
                heading(say(_("Then the request of %s"), one.name)),
                codeOf(one, "request_words")))),
        button("same", _("All numbers are the same"), () => done("same"), "main"),
        button("differ", _("The codes differ"), () => done("differ")),
        setup.list.maker_words && make("details", {},
            make("summary", {}, _("The code of your own key")), codeOf(setup.list, "maker_words")),
        back(done)]);
    if (answer === "same")
        await changeSetup(setup, "confirm", { who: bytesOf(person.name) });
    else if (answer === "differ")
        await codesDiffer(setup, person);
}

/** Their share exists already, so the row cannot simply be removed. */
function silentTrustee(list: Told, done: (task: SetupTask | number) => void) {
    const trustees = peopleWithRole(list, "trustee").length;
    return make("div box", {}, heading(_("If this trustee never answers")),
        make("p", {}, say(_("Trustees who have accepted: %1$s. Needed: %2$s."), list.accepted,
            list.quorum)),
        trustees > list.quorum && [make("p", {},
            _("You can go on without them, but then you have one trustee less to spare.")),
        button("without", _("Go on without them"), () => done(-1))],
        make("p", {}, _("To choose somebody else, start again. Then remove this trustee.")),
        button("restart", _("Start again with new keys"), () => done(restartSetup)));
}

export async function personOptions(setup: Setup, person: Told) {
    const { list } = setup, { name, role } = person, early = person.next === "wait-editor";
    const hasShare = role === "trustee" && list.stage !== "collecting";
    const task = await question("setup-person", (done) => [heading(named(name)),
        soft(setupRoleName(role)),
        early && warning(_("If you do not wait for the editor, you will need a second call.")),
        person.send && button("send", early ? say(_("Send %s the invitation"), name)
            : _("Send the message again"), () => done(() => sendToPerson(setup, person))),
        person.words && button("call", say(_("Call %s"), name),
            () => done(() => callPerson(setup, person))),
        !hasShare && button("remove", _("Remove"), () => done(() => removeFromSetup(setup, name))),
        hasShare && !person.accepted && silentTrustee(list, done),
        make("div", { onchange: () => done(() => changeSetup(setup, "person",
            { who: bytesOf(name), role, language: typed("language") })) },
        languageChoice("language", person.language)), back(done)]);
    if (task !== -1)
        await task(setup);
}
