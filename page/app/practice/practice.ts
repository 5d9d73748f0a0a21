// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts practice. A bar above every screen marks it as practice, and says what to try next.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { setWantsProxies } from "../../ui/backup/proxy_choice";
import { button, stateCard } from "../../ui/core/controls";
import { host } from "../../ui/core/host";
import { problemOf } from "../../ui/core/messages";
import { goHome, goTo, navigation } from "../../ui/core/navigation";
import { heading, soft } from "../../ui/core/parts";
import { moment, show } from "../../ui/core/screen";
import { say } from "../../ui/core/text";
import { guidedRun } from "../../ui/shoot/cards";
import { isWorking } from "../jobs";
import { replaceFileDialogs } from "./dialogs";
import { practiceHands } from "./hands";
import { beginLesson, currentLesson, handOverKit, type Lesson, raidTheSet } from "./lessons";
import { isInWindow, leavePractice } from "./mode";
import { makePracticeProduction } from "./production";

function instruction(lesson: Lesson) {
    if (guidedRun())
        return lesson === "backup" ? _("Copy both A001 and A002. Violet buttons are your hands.")
            : _("Violet buttons are your hands.");
    return {
        "prepare": "",
        "kit": _("This is the director's view. The crew gets only a kit, which cannot read the film."),
        "backup": _("Day 1: back up the cards A001 and A002. Leave real cards and disks alone."),
        "swap": _("Format no real card. Now carry a disk to the safe place, as the list below says."),
        "second-day": _("Day 2: choose the disk that came back. It is updated by itself. Then back up A003."),
        "raid": _("What if everything on the set is taken before tonight's swap?"),
        "save": say(_("Your key and one disk are left. Open “%s”, and save the film to EDITOR."),
            _("Lost or taken?")),
        "rebuild": _("The film is saved. Follow the steps after a raid, until the card A004 is safe."),
        "done": _("You came through a raid. Only what had not left the set is lost."),
    }[lesson];
}

function kitButton(kind = "") {
    return button("practice-kit", _("Continue with the kit"), handOverKit, kind);
}

/** Home's main button would otherwise back up the first card with the key that reads the film. */
function offerKitOnHome() {
    const { firstCard } = host.backup;
    host.backup.firstCard = (key, isMain) => currentLesson() !== "kit" ? firstCard(key, isMain)
        : stateCard({}, { sign: ["stick", "act"], title: _("Back up a card"), marked: isMain,
            text: soft(_("A kit backs up cards, but cannot read the film.")),
            buttons: kitButton(isMain ? "main large" : "large") });
}

function lessonButton(lesson: Lesson) {
    return lesson === "kit" ? navigation().place !== "home" && kitButton()
        : lesson === "raid" && button("practice-raid", _("Simulate a raid"), raidTheSet);
}

export function practiceBar() {
    const lesson = currentLesson();
    return make("div", { id: "practice", "data-lesson": lesson }, make("b", {}, _("Practice")),
        make("span grow", { role: "status" }, instruction(lesson)),
        !isWorking("SHARED") && lessonButton(lesson),
        button("practice-leave", _("Leave practice"), leavePractice, "link"));
}

export async function startPractice() {
    replaceFileDialogs();
    offerKitOnHome();
    host.hands = practiceHands;
    host.footage.isPrivate = true; // The sample clips are no secret.
    setWantsProxies(!isInWindow); // The converter fails in the window's sandboxed page.
    moment(() => _("Preparing the practice disks"));
    const failure = await makePracticeProduction();
    if (failure)
        return show("practice-failed",
            () => [heading(_("Practice cannot start")), problemOf(failure)]);
    beginLesson("kit");
    return goTo("home", goHome); // Only a journey asks for the key, and not the kit.
}
