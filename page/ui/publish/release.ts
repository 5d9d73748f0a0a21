// SPDX-License-Identifier: GPL-3.0-or-later
//
// Releases the film: lists the files of its folder, and has the trustees sign that list. The folder
// (`item`) holds the state of the release, and is what a festival gets.

import { make } from "../../common/dom";
import { _, digits } from "../../common/language";
import { actions, back, button, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { failedWith } from "../core/messages";
import { big, heading, row, soft, tile, warning } from "../core/parts";
import { nameOf } from "../core/paths";
import { type Back, BACK, question } from "../core/screen";
import { facts, named, say } from "../core/text";
import { warnedOf, warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { codeCheck, tell } from "../people/parts";
import { type Team } from "../people/team_state";
import { type SignedText } from "./answers";
import { runJob } from "./runs";
import {
    collectSignatures, explainStop, finalRequestWarning, isSigned, isWaiting,
} from "./signatures";
import { confirmText, typedLine } from "./texts";
import { continueWithdrawal, withdrawFilm } from "./withdrawal";

const WAITING_DAYS = [14, 30, 60, 90];
const ADDED_FILES = ["READ-ME.txt", "VOICE.txt", "voice.html"];

type Details = Record<"film" | "cut" | "contact", string>;

function filmFiles(list: SignedText) {
    return list.content.split("\n").filter((line) => /^\w/.test(line))
        .map((line) => line.split("  ")[1]).filter((file) => !ADDED_FILES.includes(file));
}

function detailLines(list: SignedText) {
    return list.content.split("\n").filter((line) => /^# (film|cut|contact):/.test(line));
}

function summaryOf(list: SignedText) {
    const [film, ...more] = detailLines(list).map((line) => named(line.replace(/^# \w+: /, "")));
    return [row(tile("film"), film, facts(...more)),
        make("ul", {}, filmFiles(list).map((file) => make("li", {}, named(file))))];
}

async function showReady(team: Team, item: string, list: SignedText) {
    if (await question<boolean>("release-ready", (done) => [
        heading(_("The film is signed, and ready to send")),
        big(say(_("Give the festival the whole folder %s, and change nothing in it. Safelight sends nothing."),
            nameOf(item))),
        big(_("Recipients check it with the film's signers file, which they need in advance.")),
        warning(_("The folder is not encrypted. Whoever carries it can watch the film.")),
        world.choosesDisks && soft(_("The files show the hour at which they were made. Only the installed program can hide that.")),
        actions(button("continue", _("Continue"), () => done(false), "main"),
            button("withdraw", _("Withdraw the film"), () => done(true), "link")),
        warningNotes(list, "release-hidden-files")]))
        await withdrawFilm(team, item);
}

export function collectRelease(team: Team, item: string, list: SignedText, days = 0) {
    return collectSignatures(team, { file: "RELEASE.txt", folder: item,
        note: () => days > 0
            ? warning(say(_("Tell each trustee to sign only after %s days without news from you. Check in every week, and leave a copy of this folder with somebody of the film who is abroad."), days))
            : big(_("The trustees should watch the film before they sign."), " ",
                _("If you chose a waiting time, tell each of them.")),
        collect: (upload) =>
            runJob(upload ? "release-signature" : "collect-release", { item, upload }, team.key),
        finish: (signed, current) => showReady(current, item, signed),
    }, list);
}

function waitingChoice() {
    return make("label field", {}, _("When should the trustees sign?"),
        make("select", { id: "days" }, make("option", { value: "" }, _("Now")),
            WAITING_DAYS.map((value) => make("option", { value },
                _("Only after %s days without a check-in").replace("%s", digits(value))))));
}

/**
 * @param isNew the folder has no list yet, so the release can still be made to wait
 * @returns true unless the user should get her description of the film back
 */
export async function proposeRelease(team: Team, item: string, list: SignedText, isNew = true) {
    if (!isSigned(list) && !isWaiting(list))
        return explainStop(list);
    if (filmFiles(list).length === 0) {
        await tell("release-empty", () => heading(_("That folder is empty. Choose another one.")));
        return true;
    }
    const mayWait = isNew && !list.requested;
    if (!await confirmText("release-confirm", list.content, () => ({
        title: _("Exactly this will be signed"), yes: _("Ask the trustees to sign"),
        about: [warningNotes(list), summaryOf(list)], isSummarised: true,
        effect: [big(_("Safelight searches the files only for your team's names and for location tags. Check the credits, faces and places yourself.")),
            mayWait && waitingChoice(), finalRequestWarning(),
            warnedOf(list, "release-reveals-name") &&
                codeCheck("although", _("The names that were found may become public.")),
            warnedOf(list, "release-reveals-location") && codeCheck("although-location",
                _("The locations that were found may become public."))] })))
        return false;
    const days = mayWait ? typed("days") : "";
    const asked = await runJob("release", { item, id: list.sha256, days }, team.key,
        detailLines(list).join("\n"));
    await collectRelease(team, item, asked, Number(days));
    return true;
}

function askDetails(draft?: Details) {
    const read = () =>
        ({ film: typedLine("film"), cut: typedLine("cut"), contact: typedLine("contact") });
    return question<Details | Back>("release-details", (done) => form("details", () => done(read()),
        heading(_("Describe the film for the public")),
        field("film", _("Title"), { required: true, value: draft?.film }),
        field("cut", _("Version, such as “festival, 98 minutes”"),
            { required: true, value: draft?.cut }),
        field("contact", _("A contact abroad, for questions (optional)"),
            { value: draft?.contact }),
        actions(submit(_("Continue")), back(done))));
}

async function startRelease(team: Team, item: string) {
    if (await host.publish.requireAllFiles?.(item) === BACK)
        return;
    for (let details = await askDetails(); details !== BACK; details = await askDetails(details)) {
        const lines = Object.entries(details).filter(([name, text]) => text || name !== "contact")
            .map(([name, text]) => `# ${name}: ${text}`).join("\n");
        const list = await runJob("try-release", { item }, team.key, lines);
        if (await proposeRelease(team, item, list))
            return;
    }
}

/** @param list the answer of a job that only collects */
export function continueRelease(team: Team, item: string, list: SignedText) {
    if (failedWith(list, "no-title"))
        return startRelease(team, item);
    return isWaiting(list) && !list.requested ? proposeRelease(team, item, list, false)
        : collectRelease(team, item, list);
}

export async function releaseFilm(team: Team) {
    const item = await host.publish.chooseFilmFolder(() => [
        heading(_("Choose the folder of the finished film")),
        big(_("It must hold only what the festival gets, such as the film and its subtitles. Safelight adds the signatures to it."))]);
    if (item === BACK)
        return;
    const withdrawal = await runJob("collect-withdrawal", { item }, team.key);
    await (withdrawal.trustees ? continueWithdrawal(team, item, withdrawal)
        : continueRelease(team, item, await runJob("collect-release", { item }, team.key)));
}
