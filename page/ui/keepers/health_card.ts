// SPDX-License-Identifier: GPL-3.0-or-later
//
// The film's health, with the buttons that carry out its next step.

import { type Content } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { button, stateCard } from "../core/controls";
import { goTo } from "../core/navigation";
import { big, soft, type Tone } from "../core/parts";
import { pathOf } from "../core/paths";
import { type Health, type HealthLevel, type Status } from "../core/status";
import { listed, say } from "../core/text";
import { world } from "../core/world";
import { showFootage } from "../footage/footage";
import { openQuestionsText, showOpenQuestions } from "../people/open_questions";
import { decide, type Decision, decisionLabel } from "./give_up";
import {
    absentDisksText, healthAdvice, healthReason, healthTitle, lacksOnlyAbsentDisks, laterSetsText,
} from "./health";
import { connectButton, otherKeyButton, taskButton } from "./parts";
import { addKeeper, replaceKeeper } from "./replace_disk";
import { activeKeepers } from "./rows";
import { fillKeeper, verifyFilm } from "./runs";
import { updateDisk } from "./update_disk";

const LEVEL_SIGNS: Record<HealthLevel, [Icon, Tone]> = {
    good: ["shield", ""], unknown: ["clock", "act"], weak: ["alert", "warn"],
    damaged: ["alert", "bad"], disputed: ["alert", "bad"],
};

function questionsButton(kind = "") {
    return taskButton("open-questions", _("See the questions"), showOpenQuestions, kind);
}

/** @param kind of the button for the next step */
function nextStepButtons(status: Status, health: Health, kind: string): Content {
    const keeper = status.keepers.find((one) => one.name === health.keeper);
    const decision = (job: Decision) =>
        taskButton(job, decisionLabel(job),
            (key) => decide(key, job, health.number, () => healthReason(health)));
    const verify = button("next-step", _("Verify and repair"),
        () => goTo("keepers", verifyFilm), kind);
    const replace = (look = "") => taskButton("replace-named",
        say(_("Replace %s"), health.keeper), (key) => replaceKeeper(key, status, keeper), look);
    const save = button("next-step", _("Go to the footage"),
        () => goTo("footage", (key) => showFootage(key, pathOf(health, "roll"))), kind);
    const giveUp = health.number !== "" && decision("give-up-roll");
    return {
        "none": false,
        "repair": verify,
        "send": giveUp,
        "reconnect": [connectButton(kind), replace()],
        "add-keeper": keeper?.lost ? replace(kind) // The new disk must join that keeper's set.
            : button("next-step", _("Add a keeper"), () => goTo("keepers", addKeeper), kind),
        "salvage": health.roll === "" ? [verify, decision("give-up-entries")] : [save, giveUp],
        "restore": save,
        "mark-lost": replace(kind),
        "fill": keeper && taskButton("next-step", say(_("Update %s"), keeper.name),
            (key) => fillKeeper(key, keeper), kind),
        "fix-keeper": health.obstacle === "copies" ? connectButton(kind)
            : health.obstacle === "credentials" ? otherKeyButton(kind) : [verify, replace()],
        "give-up": [button("next-step", _("Back up"), () => goTo("backup"), kind), giveUp],
        "decide": questionsButton(kind),
        "update": false,
    }[health.next];
}

/** The health does not count the copy from parcels, but keepers can be filled from it. */
function parcelsOnlyCard(status: Status, health: Health, isFirst: boolean) {
    const connected = activeKeepers(status).filter((one) => !one.away).length >= status.need;
    const kind = isFirst ? "main" : "";
    return stateCard({ id: "health", "data-level": health.level }, {
        sign: LEVEL_SIGNS[health.level], title: healthTitle(health), marked: isFirst,
        text: [soft(healthReason(health)),
            big(_("The copy from parcels is not counted here. Keep it: keepers can be filled from it."))],
        buttons: connected
            ? button("next-step", _("Update a disk"), () => goTo("keepers", updateDisk), kind)
            : status.administrator &&
                button("next-step", _("Add a keeper"), () => goTo("keepers", addKeeper), kind),
    });
}

/** @param isFirst no job's result is above it */
export function healthCard(status: Status, health: Health, isFirst: boolean) {
    if (status.received_copy && !health.restorable && !health.parcels_exhausted &&
        health.next !== "decide" && ["weak", "damaged"].includes(health.level))
        return parcelsOnlyCard(status, health, isFirst);
    const open = status.questions?.length ?? 0;
    const questions = health.next !== "decide" && open > 0 && questionsButton();
    if (lacksOnlyAbsentDisks(status)) {
        const { title, text } = absentDisksText();
        return stateCard({ id: "health", "data-level": health.level }, {
            sign: ["pin", ""], title, text: big(text), buttons: [connectButton(), questions] });
    }
    const advice = healthAdvice(health), { stored = [] } = health;
    return stateCard({ id: "health", "data-level": health.level }, {
        sign: LEVEL_SIGNS[health.level], title: healthTitle(health),
        marked: isFirst && health.level !== "good",
        text: [soft(healthReason(health),
            health.rolls > 1 && [" ", say(_("Rolls affected: %s."), health.rolls)]),
        advice && big(advice), open > 0 && big(openQuestionsText(open)),
        health.omits_later_sets && big(laterSetsText()),
        stored.length > 0 && soft(say(_("Stored away, and counted as last seen: %s."),
            listed(stored.map((one) => one.name)))),
        world.choosesDisks && health.level === "good" &&
            soft(_("Each keeper needs a disk of its own. This page cannot check that.")),
        world.choosesDisks && health.next === "add-keeper" &&
            world.disks.some((disk) => disk.keepers > 1) &&
            soft(_("Keepers in one chosen folder count as one disk.")),
        health.given_up > 0 &&
            soft(say(_("Rolls that were given up, and are not counted: %s."), health.given_up))],
        buttons: [nextStepButtons(status, health, isFirst ? "main" : ""), questions],
    });
}
