// SPDX-License-Identifier: GPL-3.0-or-later
//
// Draws the checklist in People: the next step on one side, and everybody's state on the other.

import { make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { goTo } from "../core/navigation";
import { listPanel, pageHead, pill, row, small, soft, tile, warning } from "../core/parts";
import { moment } from "../core/screen";
import { listed, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { sparesAndSigners } from "../entrust/steps";
import { dropZone } from "../people/drop";
import { showTeam } from "../people/team";
import { type Checklist } from "./answers";
import { addSetupDisks } from "./checklist_disks";
import { addSetupPeople, askFriend } from "./people";
import {
    checklistRows, nextSetupStep, openStep, type SetupRow, type SetupStep, type SetupTask,
    type StepCard, thenReload,
} from "./rows";
import { reloadSetup, type Setup } from "./setup";
import { changeRules, closeSetup, fewTrusteesRisk, setupRaids, setupRules } from "./steps";

type Choose = (task: SetupTask) => void;

const AWAITS_FILE = ["wait-contact", "wait-acceptance", "wait-request", "wait-answer",
    "wait-invitation"];

function checklistRow({ id, sign, title, about, next, state, more }: SetupRow, isOpen: boolean,
    done: Choose) {
    return make("div", { "data-row": id, "data-next": next, "aria-current": isOpen && "step" },
        row(tile(sign, isOpen ? "act" : ""), [title, about && make("span about", {}, " ", about)],
            typeof state === "string" ? state
                : button(id, make("span", {}, state.title()), () => done(openStep(state)),
                    "link"),
            next === "done" && pill(_("Done"), "check"),
            more && button("more-" + id, more[0], () => done(more[1]), "link")));
}

function nextStepBox(step: SetupStep | undefined, card: StepCard | undefined, done: Choose) {
    if (!step)
        return make("section card", { id: "setup-next" }, row(tile("clock"),
            make("span title", {}, _("Nothing to do now")),
            _("You can close this window. The list is saved.")));
    return make("section card first stack", { id: "setup-next", "data-step": step.id },
        make("div row", {}, tile(step.icon, "act"), make("div grow", {}, small(_("Do this next:")),
            make("h2 title", {}, step.title()))), step.about?.(),
        card ? card(done) : button("next", _("Continue"), () => done(openStep(step)), "main"));
}

function checklistPanels(list: Checklist, open: string | undefined, done: Choose) {
    const rows = checklistRows(list), { addServer } = host.setup;
    const drawn = (some: SetupRow[]) => some.map((one) => checklistRow(one, one.id === open, done));
    const link = (does: string, text: string, task: SetupTask) =>
        button(does, text, () => done(task), "link");
    return make("div col", {},
        rows.people.length > 0 && listPanel(_("People"), false, drawn(rows.people)),
        !list.entrust && listPanel(_("Keepers: where the film is stored"), false,
            drawn(rows.keepers),
            list.stage === "collecting" && actions(link("add-disks", _("Add disks"), addSetupDisks),
                addServer && [link("add-server", _("Add a server"), thenReload(addServer)),
                    link("add-friend", _("Ask a friend who has a computer"), askFriend)])),
        listPanel(_("Your own steps"), false, drawn(rows.own),
            list.entrust && sparesAndSigners(list, done)),
        actions((list.stage !== "collecting" || list.entrust) &&
            link("team", _("Everything else about people"), () => goTo("people", showTeam)),
        link("close", _("Close the checklist"), closeSetup)));
}

function protectionPanel(list: Checklist, done: Choose) {
    return listPanel(_("How the film is protected"),
        list.stage === "collecting" &&
            button("change", _("Change"), () => done(changeRules), "link"),
        setupRules(list), list.stage === "collecting" && soft(fewTrusteesRisk(list)),
        setupRaids(list), list.previous && soft(say(
            _("The earlier film is kept as “%s”, because it may hold footage."),
            list.previous)));
}

function awaitedFiles(list: Checklist, done: Choose) {
    const names = [...list.people, ...list.keepers].filter((one) => AWAITS_FILE.includes(one.next))
        .map((one) => one.name);
    return names.length > 0 && actions(soft(say(_("Waiting for a file from: %s."), listed(names))),
        list.stage !== "collecting" && !list.entrust &&
            button("again", _("Look for replies at the keepers"), () => done(reloadSetup), "link"));
}

function keepersAway(list: Checklist, done: Choose) {
    const connect = thenReload(() => host.chooseKeepers(true));
    return list.stage !== "collecting" && !list.journal && warning(
        _("Too few keepers are reachable. Plug in their disks, or check the network."), " ",
        button("connect", _("Try again"), () => done(connect), "link"));
}

/** Fetches what the next step needs, such as a message, and returns the screen. */
export async function prepareChecklist(setup: Setup, onDrop: (files: Blob[]) => void) {
    moment(); // Nothing of the last step may remain, least of all the tick of another call.
    const step = setup.opened ?? nextSetupStep(setup);
    const card = await step?.card?.(setup);
    const { list, results, warnings } = setup;
    return (done: Choose) => [
        pageHead(list.entrust ? _("Give my key to trustees") : _("People"),
            say(_("Checklist for “%s”"), list.entrust?.film ?? list.production),
            (!list.entrust || list.stage === "collecting") &&
                button("add-people", [icon("plus"), _("Add people")], () => done(addSetupPeople))),
        make("div setup-columns", {}, make("div col", {}, keepersAway(list, done),
            nextStepBox(step, card, done), dropZone(onDrop), awaitedFiles(list, done),
            warningNotes({ warning_messages: warnings }, "one-trustee-blocks"),
            protectionPanel(list, done)),
        make("div col", {},
            make("div col", { id: "setup-results", role: "status" }, results.map((view) => view())),
            checklistPanels(list, step?.id, done)))];
}
