// SPDX-License-Identifier: GPL-3.0-or-later
//
// The test's one result: what to change, what was measured, and what is estimated from that.

import { type Content, make } from "../../common/dom";
import { copy } from "../../common/hand_on";
import { _ } from "../../common/language";
import { duration } from "../../ui/backup/pace";
import { banner } from "../../ui/core/banner";
import { actions, button } from "../../ui/core/controls";
import { goHome } from "../../ui/core/navigation";
import { folded, listPanel, pageHead, small, soft, warning } from "../../ui/core/parts";
import { draw, show, within } from "../../ui/core/screen";
import { say } from "../../ui/core/text";
import { adviceFor, backupSeconds, leftOverNote, proxyEstimate, workingTrial } from "./advice";
import { bugReport } from "./bug_report";
import { type Measurements } from "./measurements";

function figure(name: string, label: Content, value: Content, note?: Content) {
    return make("div row", { "data-figure": name },
        make("div grow", {}, make("span", {}, label), note && small(note)), make("b", {}, value));
}

function speed(bytes?: number) {
    return bytes ? say(_("%s MB/s"), Math.max(1, Math.round(bytes / 1e6))) : _("Not measured");
}

function measuredPanel(measured: Measurements) {
    const trial = workingTrial(measured);
    return make("div", { id: "measured" }, listPanel(_("Measured here"), false,
        figure("store", _("Storing made-up data"), speed(measured.storing?.speed)),
        figure("restore", _("Restoring the same data"), speed(measured.restoreSpeed)),
        figure("card", _("Reading the card"), speed(measured.card?.speed)),
        figure("proxy", _("Making a proxy clip"), trial ? say(_("Frames a second: %s"),
            Math.ceil(1000 * trial.frames_made / (trial.work_ms || 1))) : _("Not measured"))));
}

function estimatePanel(measured: Measurements) {
    const time = (seconds?: number) => seconds ? duration(seconds) : _("Not known");
    const proxies = proxyEstimate(measured);
    return make("div", { id: "estimated" }, listPanel(_("Estimated for a card of 64 GB"), false,
        figure("backup", _("Backup to two disks"), time(backupSeconds(measured)),
            !measured.card?.speed && _("A slow card or reader would take longer.")),
        figure("proxies", _("Proxy clips, after the backup"), time(proxies?.seconds),
            proxies ? say(_("For %s of footage like your largest clip."), duration(proxies.footage))
                : !measured.card?.proxies?.trial &&
                    _("Test again with a card that has a video clip."))));
}

/** It is never green, because that colour lets a user format a card. */
function resultBanner(measured: Measurements) {
    const advice = adviceFor(measured);
    const marks = { id: "advice", "data-change": advice.map(({ change }) => change).join(" ") };
    if (advice.length === 0)
        return banner({ colour: "plain", sign: "laptop",
            title: _("The test found nothing to change"),
            lines: [_("The data came back whole after the disk was unplugged.")] }, marks);
    return banner({ colour: "amber", lines: advice.map(({ text }) => text),
        title: measured.failure ? _("The test could not finish")
            : _("Change this before the shoot") }, marks);
}

export async function showTestResult(measured: Measurements, again: () => unknown) {
    const report = await within(bugReport(measured));
    let copied = false;
    const copyReport = () => {
        copied = copy("test-report");
        draw();
    };
    show("test-result", () => [
        pageHead(_("Test this computer"), "",
            button("again", _("Test again"), again, measured.failure ? "main" : ""),
            button("done", _("Done"), goHome, measured.failure ? "" : "main")),
        resultBanner(measured),
        measured.card && warning(_("This was only a test. Your card was not backed up.")),
        !measured.failure && make("div test-figures", {}, measuredPanel(measured),
            estimatePanel(measured)),
        measured.leftOver && soft(leftOverNote(measured)),
        folded(_("Details for a bug report"),
            soft(_("This text has no name or path. Anyone who sees it learns that you use Safelight.")),
            make("textarea", { id: "test-report", readonly: "", rows: 17, lang: "en", dir: "ltr",
                "aria-label": _("Details for a bug report") }, report),
            actions(button("copy-report", copied ? _("Copied") : _("Copy"), copyReport)))]);
}
