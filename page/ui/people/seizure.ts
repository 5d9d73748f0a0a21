// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer to a seized laptop, key or kit: shows what `seized --dry-run` would do, runs `seized`
// once the user confirms, and offers the steps that are left.

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { details, problemOf } from "../core/messages";
import { big, heading, soft, warning } from "../core/parts";
import { moment, question } from "../core/screen";
import { listed, named, say } from "../core/text";
import { type Told } from "../core/told";
import { eachField, makeCrewKit } from "./kit";
import { confirmAndRevoke, grantLockers } from "./team_changes";

/** @param answer of `status` or `seized` */
export function oldKitNames(answer: Told) {
    return (answer.old_kits || []).map((one: Told) => one.alias);
}

/** @param answer of `status` or `seized` */
export function oldKitsWarning(answer: Told) {
    return oldKitNames(answer).length > 0 && warning(say(
        _("These kits may still encrypt for the key that was taken, and must be replaced: %s."),
        listed(oldKitNames(answer))));
}

/**
 * A revoked key is listed too, so that an interrupted run can be continued.
 * @param holders people and kits
 */
function askWhose(holders: Told[]): Promise<Told | -1> {
    return question("whose-key", (done) => [heading(_("Whose laptop or key was taken?")),
        holders.map((one) => make("p", {},
            button("holder-" + one.key, named(one.alias), () => done(one)),
            one.role === "kit" && [_("kit"), " "], one.revoked && [_("revoked"), " "],
            holders.some((other) => other !== one && other.alias === one.alias) &&
                named(one.key.slice(0, 8)))),
        back(done)]);
}

/** @param answer of `seized` */
function lockerLines(answer: Told) {
    return answer.lockers.map((one: Told) => one.state === "doubtful"
        ? warning(say(_("The locker %s is not replaced, although this key may have received it."),
            one.locker))
        : make("div raid", {},
            make("p", {}, say(one.certain
                ? _("Whoever has this key can read the locker %s for ever.")
                : _("Whoever has this key may be able to read the locker %s."), one.locker)),
            make("p", {}, one.state === "replaced"
                ? say(_("New kits write to the locker %s."), one.replacement)
                : _("A new locker will replace it for future cards."))));
}

/**
 * The plan has every locker that the program cannot rule out. The user may know of a copied key.
 * @param plan of `seized --dry-run`
 * @param lockers of `locker list`
 * @returns more lockers to replace; nothing: cancel
 */
function confirmSeizure(plan: Told, lockers: Told[]): Promise<string[] | undefined> {
    const planned = plan.lockers.filter((one: Told) => one.state !== "doubtful")
        .flatMap((one: Told) => [one.locker, one.replacement]);
    const others = plan.role === "kit" ? [] : lockers.filter((one) =>
        !one.replaced_by && !planned.includes(one.locker)).map((one) => one.locker);
    const ticked = () => others.filter((locker, i) =>
        (part("also-" + i) as HTMLInputElement).checked);
    return question("confirm-seizure", (done) => [
        heading(say(_("Revoke the key of %s?"), plan.alias)), lockerLines(plan),
        plan.role === "kit" && big(_("A kit cannot read footage, so it is only revoked.")),
        others.length > 0 && make("fieldset", {}, make("legend", {},
            _("Could this person read any of these lockers? Each ticked locker is replaced.")),
        others.map((locker, i) => make("label check", {}, make("input", { id: "also-" + i,
            type: "checkbox" }), named(locker)))),
        warning(_("This cannot be undone. Nothing has been changed yet.")),
        button("yes", _("Revoke the key"), () => done(ticked()), "main"),
        button("no", _("No: cancel"), () => done())]);
}

/** @param step as `seized` names it */
function seizureStepText(step: string) {
    const texts: Record<string, string> = {
        "credentials": _("Have the keepers' passwords changed, and enter the new ones."),
        "new-kit":
            _("Give each crew a new kit. Until it arrives, the crew goes on with the old one."),
        "request": _("Each editor asks the trustees for the new locker."),
        "grant": _("Grant the new locker to each editor."),
        "revoke-kit":
            _("Revoke an old kit only when its crew has the new one, and has sent everything."),
        "connect": _("Some keepers did not answer. When they are back, repeat these steps."),
    };
    return texts[step];
}

/**
 * The steps that are left, each with the buttons that do it.
 * @param answer of `seized`
 */
function stepList(answer: Told, { holders, keepers, home }: {holders: Told[], keepers: Told[], home: Told}, done: (task: () => any) => void) {
    const { servers } = host.team;
    const others = (role: string) =>
        holders.filter((one) => one.role === role && !one.revoked && one.key !== answer.key);
    const buttons: Record<string, any> = {
        "credentials": !servers ? soft(_("Do this in the Safelight window, on a Linux computer."))
            : keepers.filter((one) => one.kind !== "folder" && !one.lost).map((one) =>
                button("credentials-" + one.name, [_("Enter new credentials"), ": ",
                    named(one.name)], () => done(() => servers.changeCredentials(one, home)))),
        "new-kit": button("make-kit", _("Make a kit"), () => done(() => makeCrewKit(home))),
        "grant": others("member").map((one) => button("grant-" + one.key,
            say(_("Grant a locker to %s"), one.alias), () => done(() => grantLockers(one, home)))),
        "revoke-kit": others("kit").filter((one) => oldKitNames(answer).includes(one.alias))
            .map((one) => button("revoke-" + one.key, [_("Revoke"), ": ", named(one.alias)],
                () => done(async () =>
                    Object.assign(one, { revoked: await confirmAndRevoke(one, home) })))),
    };
    const steps = new Set(answer.steps.map((one: Told) => one.step));
    return make("ol steps", {}, [...steps].map((step) =>
        make("li", { "data-step": step }, make("p", {}, seizureStepText(step)), buttons[step])));
}

/** @param answer of `seized` */
async function showSteps(answer: Told, holders: Told[], home: Told) {
    const replaced = answer.lockers.filter((one: Told) => one.state === "replaced");
    const footage = replaced.find((one: Told) => one.kit_name === "camera");
    const { keepers = [] } = await run("status", {}, home);
    let kit: Told | undefined;
    const renew = async () => {
        kit = await host.team.newKitHere?.(footage, holders, home);
    };
    for (;;) {
        const task = await question("seizure-steps", (done) => [
            heading(say(_("The key of %s is revoked"), answer.alias)), lockerLines(answer),
            oldKitsWarning(answer),
            kit ? big(say(_("From now on, back up cards with %s."), kit.name))
                : footage && host.team.keepsKits && button("new-kit",
                    _("Make a new kit for this laptop"), () => done(renew), "main"),
            replaced.length > 0 && warning([
                _("Witnesses' pages and members' key folders still use the old key."), " ",
                _("Give each witness a new page, and each member who backs up cards a new kit.")]),
            answer.steps.length > 0 && [heading(_("What to do next")),
                stepList(answer, { holders, keepers, home }, done),
                soft(say(_("You find these buttons again under “%s”."), _("Manage the team")))],
            button("read", _("OK"), () => done())]);
        if (!task)
            return;
        await task();
    }
}

/** @param answer of `seized`, or of a list */
function seizureFailed(answer: Told) {
    const voted = ["trustee", "maker"].includes(answer.role);
    return question("seizure-failed", (done) => [heading(_("The work was not finished")),
        answer.revoked && big(_("The key is revoked. Repeat these steps to replace its lockers.")),
        make("div box", {}, !voted ? problemOf(answer)
            : [big(_("Only a vote of the trustees can replace this person.")),
                details([answer.error])]),
        button("read", _("OK"), done, "main")]);
}

/** @param whose a person or kit; without it, the user is asked */
export async function afterSeizure(home: Told, whose?: Told) {
    moment();
    const lists = [await run("people", {}, home), await run("kits", {}, home),
        await run("unlock", {}, home)];
    const failed = lists.find((list) => list.exit !== 0);
    if (failed)
        return seizureFailed(failed);
    const holders = [...lists[0].people, ...lists[1].kits];
    const holder = whose || await askWhose(holders);
    if (holder === -1)
        return undefined;
    moment();
    const plan = await run("try-seized", { holder: holder.key }, home);
    if (plan.exit !== 0)
        return seizureFailed(plan);
    const more = await confirmSeizure(plan, lists[2].lockers);
    if (!more)
        return undefined;
    moment(() => _("Leave all disks plugged in"));
    const answer = await run("seized", { holder: holder.key, ...eachField(more) }, home);
    host.team.noteOldKits(answer);
    return answer.exit === 0 ? showSteps(answer, holders, home) : seizureFailed(answer);
}
