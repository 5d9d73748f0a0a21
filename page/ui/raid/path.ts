// SPDX-License-Identifier: GPL-3.0-or-later
//
// "We were raided": one screen with the steps from the loss to the next safe card, and beside them
// the rolls that survive. Every step returns to it, and it reads the state anew each time.

import { type Content, make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _, digits } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, button, stateCard } from "../core/controls";
import { host } from "../core/host";
import { resultOf, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { problemOf } from "../core/messages";
import { goHome, goOutside, goTo, mayChangeKeepers } from "../core/navigation";
import { listPanel, pageHead, small, soft, tile, warning } from "../core/parts";
import { BACK, question, reveal, show } from "../core/screen";
import { session } from "../core/session";
import { lookingForRolls } from "../core/shared_status";
import { loadStatus } from "../core/status";
import { warningNotes, warningsOf } from "../core/warnings";
import { type Run, world } from "../core/world";
import { saveWholeFilm } from "../footage/save_all";
import { keeperRuns, resultCard, runCard } from "../keepers/runs";
import { receiveParcels } from "../parcels/receive";
import { OVERVIEW } from "../people/team_state";
import { moveKeyToStick, openKeyAfterRaid } from "./key";
import { type Aftermath, raidReport } from "./state";
import { type RaidAction, type RaidStep, raidSteps } from "./steps";
import { survivorRows } from "./survivors";

type Task = () => unknown;
type Start = (task: Task) => undefined;

/** The steps and the list of rolls say these in their own way. */
const EXPLAINED = ["keeper-unreachable", "keeper-missing", "news-lost", "news-may-be-missing",
    "journal-incomplete", "keeper-unverified"];

function readAgain() {}

/** @returns the state, or the answer that failed */
async function readAftermath(key: Key): Promise<Aftermath | Answer> {
    show("moment", () => [pathHead(key), lookingForRolls()]);
    const status = await loadStatus(key);
    const state = { key, status, people: [], kits: [], report: raidReport(key) };
    if (status.exit !== 0 || !status.administrator)
        return status.exit !== 0 ? status : state;
    const persons = await run("people", OVERVIEW, key), crews = await run("kits", OVERVIEW, key);
    return [persons, crews].find((list) => list.exit !== 0) ??
        { ...state, people: persons.people ?? [], kits: crews.kits ?? [] };
}

async function perform({ task }: RaidAction, state: Aftermath) {
    if (!await mayChangeKeepers())
        return;
    const key = state.key.memory && state.status.administrator
        ? await moveKeyToStick(state.key) : state.key;
    if (key)
        await task({ ...state, key, report: raidReport(key) });
}

function stepRows(state: Aftermath, start: Start) {
    const steps = raidSteps(state), current = steps.findIndex((step) => step.due);
    const offer = (action: RaidAction | false | undefined, kind: string) => action &&
        button(action.does, action.label, () => start(() => perform(action, state)), kind);
    const sign = (step: RaidStep, i: number) => i >= current
        ? tile({ text: digits(i + 1) }, i === current ? "now" : "")
        : step.unfinished ? tile("alert", "warn") : tile("check", "act");
    return steps.map((step, i) => make("li row",
        { "data-step": step.name, "aria-current": i === current && "step" }, sign(step, i),
        make("div grow", {}, make(i > current ? "b soft" : "b", {}, step.title),
            step.alert && warning(step.alert),
            i <= current && [step.lines.map((line) => line && small(line)),
                actions(offer(step.due, steps.length > 1 ? "main" : ""),
                    step.others?.map((other) => offer(other, "link")))])));
}

function pathHead(key: Key) {
    return pageHead(_("After a raid"), _("You can stop at any step, and continue later."),
        button("save-film", [icon("save"), _("Save the whole film")],
            () => goOutside(() => saveWholeFilm(key).then(continueRaidPath))));
}

function moreDisksButton(start: Start, kind: string) {
    return button("connect", world.choosesDisks ? _("Choose another disk") : _("Refresh"),
        () => start(() => host.chooseKeepers(true)), kind);
}

function pathView(state: Aftermath, start: Start): Content {
    return [make("div two raid-path", {},
        make("ol card list", { id: "raid-steps" }, stepRows(state, start)),
        listPanel(_("What survives"), moreDisksButton(start, "link"), survivorRows(state.status))),
    warningNotes(state.status, ...EXPLAINED)];
}

function unreadableView(failed: Answer, start: Start) {
    return stateCard({ id: "no-status" }, { sign: ["disk", "warn"], marked: true,
        title: _("Plug in your key, and a disk that you still have"),
        text: [problemOf(failed), soft(_("If too few are left, you need parcels, if any exist."))],
        buttons: [moreDisksButton(start, "main"), button("receive-parcels", _("Receive parcels"),
            () => goTo("keepers", receiveParcels))] });
}

/**
 * A disk that no kit knows was just filled, and was unplugged to free its socket, so it has no roll
 * of its own. The kit is a later step.
 */
function fillResult(one: Run, { kits }: Aftermath) {
    const answer = resultOf<"add-keeper">(one);
    const isNew = (name: unknown) => kits.length > 0 && !kits.some((kit) =>
        kit.keepers.some((keeper) => keeper.known && keeper.name === name));
    return answer && resultCard(one, { ...answer, kits: [],
        fill_with: answer.fill_with?.filter((name) => !isNew(name)),
        warning_messages: warningsOf(answer).filter(({ kind = "", values }) =>
            !EXPLAINED.includes(kind) && !(isNew(values?.keeper) &&
                ["only-copy-elsewhere", "keeper-spooled"].includes(kind))) });
}

async function askTask(key: Key): Promise<Task> {
    const running = () => keeperRuns(key).find((one) => !resultOf(one));
    if (running())
        return question<Task>("raid-copying", (start) => {
            const one = running();
            return [pathHead(key), one ? runCard(one) : start(readAgain)];
        });
    const { plugs } = world, state = await readAftermath(key);
    reveal("#raid-steps [aria-current]");
    return question<Task>("raid-path", (start) => {
        const ended = keeperRuns(key).pop();
        if (world.plugs !== plugs)
            start(readAgain);
        return [pathHead(key), "exit" in state ? unreadableView(state, start)
            : (ended && fillResult(ended, state)) || pathView(state, start)];
    });
}

async function followPath(isNewLoss: boolean) {
    const key = await openKeyAfterRaid(startRaidPath);
    if (key === BACK)
        return goHome();
    raidReport(key).answered &&= !isNewLoss;
    for (;;)
        await (await askTask(session.key ?? key))();
}

/** Asks for a key if none is open, and always asks what was taken. */
export function startRaidPath() {
    goOutside(() => followPath(true));
}

export function continueRaidPath() {
    goOutside(() => followPath(false));
}
