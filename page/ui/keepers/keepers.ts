// SPDX-License-Identifier: GPL-3.0-or-later
//
// The health screen: the health that `status` reports and its next step, a table of which keeper
// holds how much of which roll, and the progress of a repair. A repair continues if the window is
// closed.

import { make } from "../../common/dom";
import { _, calendars, digits, locale } from "../../common/language";
import { awayWords, unmountedDisks } from "../backup/disk_trouble";
import { button } from "../core/controls";
import { host } from "../core/host";
import { begin, progressOf, run } from "../core/jobs";
import { readers } from "../core/keys";
import { details, problemOf, trouble } from "../core/messages";
import { big, heading, progressRow, soft, warning } from "../core/parts";
import { poll } from "../core/poll";
import { stopButton, timeLeft } from "../core/progress";
import { draw, go, moment, question, show, within } from "../core/screen";
import { session } from "../core/session";
import { listed, named, say } from "../core/text";
import { type Told } from "../core/told";
import { unlock } from "../core/unlock";
import { world } from "../core/world";
import { afterSeizure, oldKitsWarning } from "../people/seizure";
import { addRemoteKeeper } from "./remote_keeper";
import { replaceDisk } from "./replace_disk";
import { updateDisk } from "./update_disk";

const LEVELS = ["good", "unknown", "weak", "damaged", "disputed"]; // from best to worst
const FIRST_ROLLS = 50; // the table is drawn again several times a second

// ---- the health ----

function levelWords(health: Told) {
    const words: Record<string, string> = {
        good: _("The film is in good health"), unknown: _("The film needs to be verified"),
        weak: _("The film has too few copies"), damaged: _("Part of the film is damaged"),
        disputed: _("The keepers disagree"),
    };
    return words[health.level];
}

function reasonWords(health: Told) {
    if (health.level === "good")
        return say(_("Any %s of %s keepers may be lost. Everything was verified since %s."),
            health.may_be_lost, health.keepers,
            calendars(new Date(health.verified_since * 1000), {})[0]);
    if (health.entry)
        return say(_("The roll %s was written with a revoked or unknown key, and is not repaired."),
            health.roll);
    if (health.level === "unknown")
        return say(_("%s percent was not verified with this key in the last 12 months."),
            health.unverified_percent);
    if (health.roll === "")
        return _("This concerns the journal, which lists the rolls, people and keys.");
    if (health.level === "disputed")
        return say(_("Somebody has altered a copy of the roll %s."), health.roll);
    if (health.level === "damaged")
        return say(_("Part of the roll %s cannot be rebuilt."), health.roll);
    return say(!health.restorable ? _("The connected keepers have too little of the roll %s.")
        : _("One more loss could destroy the roll %s."), health.roll);
}

function nextWords(health: Told) {
    const words: Record<string, any> = {
        "repair": _("Connect every keeper, and start the repair."),
        "send": _("On the laptop that backed up this roll, send the waiting data."),
        "reconnect": say(_("Connect the keeper %s. If it is gone for ever, replace it."),
            health.keeper),
        "add-keeper": _("Add a keeper on another disk."),
        "salvage": health.roll === "" ? _("Connect every keeper, and start the repair.")
            : _("Try to save this roll to a disk, and back up what you get again."),
        "restore": _("Save this roll to a disk. That shows which keeper has the altered copy."),
        "mark-lost": say(_("The keeper %s has the altered copy. Replace it."), health.keeper),
        "fill": say(_("Bring the keeper %s up to date."), health.keeper),
        "fix-keeper": say(health.obstacle === "credentials"
            ? _("This key may not write to the keeper %s. Ask the administrator to repair it.")
            : health.obstacle === "copies"
                ? _("Two copies of the keeper %s are connected. Unplug one.")
                : _("The keeper %s cannot store anything. Free some space on it, or replace it."),
        health.keeper),
        "give-up": _("This backup was never finished. Back up the card again."),
        "decide": _("Ask the crew whether this roll is theirs. The administrator then decides."),
    };
    return words[health.next];
}

function healthBanner(health: Told) {
    const next = nextWords(health);
    const urgent = LEVELS.indexOf(health.level) >= LEVELS.indexOf("damaged");
    return make(urgent ? "div tape" : health.level === "good" ? "div box" : "div warning",
        { id: "health", "data-level": health.level },
        heading(health.entry ? _("A roll needs a decision") : levelWords(health)),
        big(reasonWords(health)),
        health.rolls > 1 && make("p", {}, say(_("Rolls affected: %s."), health.rolls)),
        next && big(make("b", {}, next)));
}

// ---- which keeper holds what ----

/**
 * The words say everything; the bar only repeats them.
 * @param place of the keeper in the status
 */
function holdingCell(roll: Told, keeper: Told, place: number) {
    const { packs, held, damaged } = roll.health;
    const percent = new Intl.NumberFormat(locale(), { style: "percent" });
    const state = keeper.away ? "away" : damaged[place] > 0 ? "damaged"
        : held[place] < packs ? "part" : "all";
    // Rounded down, so that only a complete copy shows as 100 %.
    const share = packs === 0 ? 1 : Math.floor(100 * held[place] / packs) / 100;
    return make("td", { "data-state": state }, keeper.away ? _("not connected") : [
        make("progress", { value: share, max: 1, "aria-hidden": "true" }), percent.format(share),
        state === "damaged" && [" ", make("b", {}, _("damaged"))]]);
}

function holdingRow(roll: Told, keepers: Told[]) {
    const notes: Record<string, string> = { weak: _("too few copies"), damaged: _("damaged"), disputed: _("disputed") };
    const note = roll.health.given_up ? _("given up") : notes[roll.health.level];
    return make("tr", {}, make("th", { scope: "row" },
        named(roll.readable ? roll.locker + "/" + roll.roll : roll.number),
        roll.misread && make("span", {}, _("misread")),
        note && make("span", {}, note)),
    keepers.map((keeper, place) => !keeper.lost && holdingCell(roll, keeper, place)));
}

function holdings(seen: Told) {
    const { keepers, rolls } = seen.status;
    const rank = (roll: Told) =>
        roll.health.given_up ? -1 : LEVELS.indexOf(roll.health.level);
    const sorted = [...rolls].sort((a, b) => rank(b) - rank(a) || b.claimed - a.claimed);
    const shown = seen.allRolls ? sorted : sorted.slice(0, FIRST_ROLLS);
    return rolls.length > 0 && make("section", {},
        make("h2", { id: "holdings-title" }, _("How much of each roll each keeper holds")),
        make("div holdings", { role: "region", tabindex: 0, "aria-labelledby": "holdings-title" },
            make("table", {}, make("thead", {}, make("tr", {},
                make("th", { scope: "col" }, _("Roll")),
                keepers.map((keeper: Told) => !keeper.lost &&
                    make("th", { scope: "col" }, named(keeper.name))))),
            make("tbody", {}, shown.map((roll) => holdingRow(roll, keepers))))),
        shown.length < rolls.length &&
            button("all-rolls", [_("Show all rolls"), " (", digits(rolls.length), ")"], () => {
                seen.allRolls = true;
                draw();
            }));
}

// ---- repairing, and filling a new keeper ----

function healthJobs() {
    return world.runs.filter((one) => ["repair", "add-keeper", "add-server"].includes(one.errand));
}

export async function startJob(...what: Parameters<typeof begin>) {
    const begun = await within(begin(...what));
    await (begun.run ? within(poll()) : trouble(() => _("The work was not finished"), begun));
}

/** @param answer of `repair`, if it ran to its end */
function repaired(answer: Told) {
    const keepers: Told[] = answer.keepers;
    const rebuilt = keepers.filter((one) => one.rebuilt_shards + one.copied_entries > 0);
    const blocked = keepers.filter((one) => one.obstacle !== "none");
    return [heading(_("The repair has ended")),
        big(rebuilt.length === 0 ? _("Nothing was rebuilt.")
            : say(_("Data was rebuilt at: %s."), listed(rebuilt.map((one) => one.name)))),
        blocked.length > 0 && warning(say(_("Cannot store footage: %s."),
            listed(blocked.map((one) => one.name))))];
}

/** @param answer of `keeper add` */
function keeperAdded(answer: Told) {
    return [heading(_("The new keeper is filled")), answer.kits.length > 0 && warning(
        say(_("These kits cannot write to the new keeper, and must be replaced: %s."),
            listed(answer.kits.map((one: Told) => one.kit))))];
}

function jobBox(one: Told) {
    const answer = session.answers.get(one.run), at = progressOf(one), id = "run-" + one.run;
    if (answer === undefined)
        return make("section box", { id }, heading(_("Leave all disks plugged in")),
            progressRow(one.errand === "repair" && at.task !== "rebuild" ? _("Verifying") : _("Rebuilding"),
                at.done_bytes || 0, at.all_bytes || 0, timeLeft(at)), stopButton(one));
    const result = one.errand === "repair" ? answer.health && repaired(answer)
        : answer.exit === 0 && keeperAdded(answer);
    return make("section box", { id }, result || [heading(_("The work was not finished")),
        one.stopped ? big(_("You have stopped it.")) : problemOf(answer),
        big(_("A repair continues where this work stopped."))],
    button("read", _("OK"), () => host.post("/forget", { run: one.run }).then(poll)));
}

// ---- the screen ----

/** None of these steps deletes anything, but each hides a warning, so the user confirms it. */
async function settleRoll(errand: string, label: () => string, health: Told, key: Told) {
    if (!await question("settle-roll", (done) => [heading(named(health.roll)),
        warning(errand === "trust-roll" ? _("This cannot be undone. Nothing has been changed yet.")
            : _("Nothing is deleted, but the film's health will no longer count this roll.")),
        button("yes", label(), () => done(true), "main"),
        button("no", _("No: cancel"), () => done(false))]))
        return;
    moment();
    const answer = await run(errand, { id: health.entry || health.number }, key);
    if (answer.exit !== 0)
        await trouble(() => _("The work was not finished"), answer);
}

function rollButtons(health: Told, key: Told): any[] {
    const offer = (errand: string, label: () => string) =>
        button(errand, label(),
            () => settleRoll(errand, label, health, key).then(() => go(showKeepers, key)));
    if (health.next === "decide")
        return [health.restorable && offer("trust-roll", () => _("Trust this roll")),
            offer("reject-roll", () => _("Reject this roll"))];
    return [["send", "give-up", "salvage"].includes(health.next) && health.number !== "" &&
        offer("give-up-roll", () => _("Give up this roll"))];
}

function lastEndedJob() {
    return Math.max(0, ...healthJobs().filter((one) => one.ended).map((one) => one.run));
}

/** @param seen the status, and the last job that had ended before it was read */
function healthView(seen: Told, key: Told): any[] {
    const { status } = seen, next = status.health.next;
    const away = status.keepers.filter((one: Told) => one.away && !one.lost);
    const jobs = healthJobs().reverse();
    const then = (asked: Promise<any>) => asked.then(() => go(showKeepers, key));
    if (lastEndedJob() > seen.after) { // the job has changed the health
        seen.after = lastEndedJob();
        Promise.resolve().then(() => go(showKeepers, key));
    }
    return [healthBanner(status.health), jobs.map(jobBox), oldKitsWarning(status),
        away.length > 0 &&
            [warning(awayWords(away.map((one: Told) => one.name))), unmountedDisks()],
        make("div", { id: "actions" }, jobs.every((one) => one.ended) && [
            rollButtons(status.health, key),
            button("repair", _("Verify and repair"), () => startJob("repair", {}, key)
                .then(() => show("health", () => healthView(seen, key))),
            next === "repair" ? "main" : ""),
            button("update-disk", _("Update a disk"), () => then(updateDisk(key)),
                next === "fill" ? "main" : ""),
            button("replace", _("Replace or add a disk"), () => then(replaceDisk(status, key)),
                ["add-keeper", "mark-lost"].includes(next) ? "main" : ""),
            !world.noRemoteKeepers && button("add-server", _("Add a keeper on the internet"),
                () => then(addRemoteKeeper({ key, list: status })))],
        button("seized", _("A laptop or key was taken"), () => then(afterSeizure(key))),
        button("again", _("Check again"), () => go(showKeepers, key))),
        holdings(seen), status.health.level !== "good" && make("details", {},
            make("summary", {}, _("Details, in English")), details([status.health.says])),
        soft(_("This screen does not say whether a card is safe to format."))];
}

function noHealthKey() {
    return [heading(_("Plug in the USB stick with the film's key")),
        big(_("A kit cannot read what the keepers hold.")), unmountedDisks()];
}

/** @param again the key that it was shown with a moment ago */
export async function showKeepers(again?: Told) {
    const key = (again && await unlock(again)) ||
        await host.chooseKey({ among: readers, view: noHealthKey });
    moment();
    const after = lastEndedJob();
    const status = await run("status", {}, key);
    if (status.exit !== 0) {
        await trouble(() => _("The health cannot be determined"), status);
        return go(showKeepers);
    }
    if (!status.health) // a write-only key folder
        return show("no-reader", noHealthKey);
    host.team.noteOldKits(status);
    const seen = { status, after };
    return show("health", () => healthView(seen, key));
}
