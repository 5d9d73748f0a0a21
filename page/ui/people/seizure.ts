// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer to a seized laptop, key or kit: shows what `seized --dry-run` would do, runs `seized`
// once the user confirms, and offers the steps that are left.

import { part } from "../../common/basics";
import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, back, button, choice } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key, type Locker } from "../core/keys";
import { big, heading, pageHead, row, small, soft, tile, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { type Keeper, loadStatus } from "../core/status";
import { lockerContents } from "../core/terms";
import { facts, listed, named, say } from "../core/text";
import { changeCredentials } from "../keepers/credentials";
import { startRaidPath } from "../raid/path";
import {
    type Holder, type ListedKit, type ListedPerson, type OldKits, type Seizure,
} from "./answers";
import { eachField, makeCrewKit } from "./kit";
import { decisionColumns, failureBox } from "./parts";
import { readLockers } from "./request";
import { blockedTitle, keptWorkNote, revocationNotes, revocationTitle } from "./revocation";
import { distinctName, holderRole } from "./roster";
import { takeOffice } from "./take_office";
import {
    askToRevoke, grantLockers, replaceAdministrator, replaceTrustee,
} from "./team_changes";
import { loadTeam, mayTakeOffice } from "./team_state";

/** @param answer of `status` or `seized` */
export function oldKitNames(answer: OldKits) {
    return (answer.old_kits || []).map((one) => one.alias);
}

/** @param answer of `status` or `seized` */
export function oldKitsWarning(answer: OldKits) {
    return oldKitNames(answer).length > 0 && warning(say(
        _("These kits may still encrypt for the key that was taken, and must be replaced: %s."),
        listed(oldKitNames(answer))));
}

/** A blocked key is listed too, so that an interrupted run can be continued. */
function askWhose(holders: Holder[]) {
    return question<Holder | Back>("whose-key", (done) => [
        heading(_("Whose laptop or key was taken?")),
        make("div two", {}, holders.map((one) => choice("holder-" + one.key,
            one.role === "kit" ? "card" : "person", distinctName(one, holders),
            facts(holderRole(one), one.revoked && _("blocked")), () => done(one)))), back(done)]);
}

function lockerLines({ lockers, role }: Seizure) {
    return [lockers.filter((one) => one.state === "doubtful").map((one) => warning(say(
        _("The key for %s is not replaced, although this person may have received it."),
            lockerContents(one.locker)))),
    lockers.filter((one) => one.state !== "doubtful").map((one) => row(tile("lock", "warn"),
        say(one.certain ? _("Whoever has this key can read %s for ever.")
            : _("Whoever has this key may be able to read %s."),
                lockerContents(one.locker)),
        one.state === "replaced" ? say(_("New kits write to %s, which has a new key."),
            lockerContents(one.replacement))
            : _("Future cards will get a new key."))),
    role === "kit" ? big(_("A kit cannot read footage, so it is only revoked."))
        : lockers.length === 0 && big(_("The journal shows nothing that this key could read."))];
}

/**
 * The plan has every locker that the program cannot rule out. The user may know of a copied key.
 * @param plan of `seized --dry-run`
 * @param lockers of `locker list`
 * @returns more lockers to replace; nothing: cancel
 */
function confirmSeizure(plan: Seizure, lockers: Locker[]): Promise<string[] | undefined> {
    const planned = plan.lockers.filter((one) => one.state !== "doubtful")
        .flatMap((one) => [one.locker, one.replacement]);
    const others = plan.role === "kit" ? [] : lockers.filter((one) =>
        !one.replaced_by && !planned.includes(one.locker)).map((one) => one.locker);
    const ticked = () => others.filter((locker, i) =>
        (part("also-" + i) as HTMLInputElement).checked);
    return question("confirm-seizure", (done) => [
        pageHead(revocationTitle(plan)),
        decisionColumns([lockerLines(plan), others.length > 0 && make("fieldset", {},
            make("legend", {},
                _("Could this person read any of these? Each one that you tick gets a new key.")),
            others.map((locker, i) => make("label check", {},
                make("input", { id: "also-" + i, type: "checkbox" }),
                    named(lockerContents(locker)))))],
        [keptWorkNote(plan), warning(_("This cannot be undone. Nothing has been changed yet.")),
            actions(button("yes", _("Revoke the key"), () => done(ticked()), "main"),
                button("no", _("No: cancel"), () => done(undefined))),
            revocationNotes(plan)])]);
}

/** @param step as `seized` names it */
function seizureStepText(step: string) {
    const texts: Record<string, string> = {
        "credentials": _("Have the keepers' passwords changed, and enter the new ones."),
        "new-kit": _("Give the crew a new kit. They must not use the old one."),
        "request": _("Each editor asks the trustees for the new footage."),
        "grant": _("Give each editor access to the new footage."),
        "revoke-kit":
            _("Revoke an old kit only when its crew has the new one, and has sent everything."),
        "connect": _("Some keepers did not answer. When they are back, repeat these steps."),
    };
    return texts[step];
}

interface Holders {
    people: ListedPerson[];
    kits: ListedKit[];
}

/** The steps that are left, each with the buttons that do it. */
function stepList(answer: Seizure, { people, kits }: Holders, keepers: Keeper[], key: Key,
    done: (task: () => unknown) => void) {
    const remains = (one: Holder) => !one.revoked && one.key !== answer.key;
    const buttons: Record<string, Content> = {
        "credentials": !host.team.reachesServers()
            ? soft(_("Do this in the Safelight window, on a Linux computer."))
            : keepers.filter((one) => one.kind !== "folder" && !one.lost).map((one) =>
                button("credentials-" + one.name,
                    make("span", {}, _("Enter new credentials"), ": ", named(one.name)),
                    () => done(() => changeCredentials(one, key)))),
        "connect": button("raided", _("Disks were taken too"), startRaidPath),
        "new-kit": button("make-kit", _("Make a kit"), () => done(() => makeCrewKit(key))),
        "grant": people.filter((one) => one.role === "member" && remains(one)).map((one) =>
            button("grant-" + one.key, say(_("Give %s access"), one.alias),
                () => done(() => grantLockers(one, key)))),
        "revoke-kit": kits.filter((one) => remains(one) && oldKitNames(answer).includes(one.alias))
            .map((one) => button("revoke-" + one.key,
                make("span", {}, _("Revoke"), ": ", named(one.alias)), () => done(async () =>
                    Object.assign(one, { revoked: await askToRevoke(one, key) })))),
    };
    return make("ol task-steps", {}, [...new Set(answer.steps.map((one) => one.step))].map((step) =>
        make("li", { "data-step": step }, big(seizureStepText(step)),
            actions(buttons[step]))));
}

async function showSteps(answer: Seizure, holders: Holders, key: Key) {
    const replaced = answer.lockers.filter((one) => one.state === "replaced");
    const footage = replaced.find((one) => one.kit_name === "camera");
    const { keepers = [] } = await loadStatus(key), { newKitHere } = host.team;
    const offersKit = answer.steps.some(({ step }) => step === "new-kit");
    let kit: Key | undefined;
    const renew = footage && offersKit && newKitHere && (async () => {
        kit = await newKitHere(footage, [...holders.people, ...holders.kits], key);
    });
    const pagesWarning = () => replaced.length > 0 && warning(
        _("Give each witness a new page, and each person who backs up cards a new kit."));
    for (;;) {
        const task = await question<(() => unknown) | Back>("seizure-steps", (done) => [
            pageHead(blockedTitle(answer)),
            decisionColumns([keptWorkNote(answer), oldKitsWarning(answer), pagesWarning(),
                revocationNotes(answer), lockerLines(answer)], [
                heading(_("What to do next")),
                kit ? big(say(_("From now on, back up cards with %s."), kit.name)) : renew &&
                    button("new-kit", _("Make a new kit for this laptop"), () => done(renew),
                        "main"),
                stepList(answer, holders, keepers, key, done),
                small(say(_("You find these buttons again under “%s”."), _("Lost or taken?"))),
                button("read", _("OK"), () => done(BACK))])]);
        if (task === BACK)
            return;
        await task();
    }
}

/** @param answer of `seized`, or of a list */
function seizureFailed(answer: Answer & { revoked?: boolean }) {
    return question("seizure-failed", (done) => [heading(_("The work was not finished")),
        answer.revoked && big(_("The key is blocked. Repeat these steps to protect future cards.")),
        failureBox(answer), button("read", _("OK"), done, "main"), revocationNotes(answer)]);
}

/** The keys of an administrator and of a trustee cannot simply be revoked. */
async function replaceByVote(plan: Seizure, key: Key) {
    const team = await loadTeam(key);
    if (plan.role === "trustee")
        return replaceTrustee(team);
    return mayTakeOffice(team) && plan.key !== team.me?.key ? takeOffice(team)
        : replaceAdministrator(team);
}

/** The path after a raid adds the disks first, and then offers the new lockers and the kit. */
async function showStepsWithinRaid(answer: Seizure, holders: Holders, key: Key) {
    if (answer.exit !== 0)
        return seizureFailed(answer);
    const steps = answer.steps.filter(({ step }) => step !== "new-kit");
    return (steps.length > 0 || revocationNotes(answer)) &&
        showSteps({ ...answer, steps }, holders, key);
}

/** @param whose a person or kit; without it, the user is asked */
export async function afterSeizure(key: Key, whose?: Holder, withinRaid = false): Promise<unknown> {
    moment();
    const lists = [await run("people", {}, key), await run("kits", {}, key),
        await run("unlock", {}, key)] as const;
    const failed = lists.find((list) => list.exit !== 0);
    if (failed)
        return seizureFailed(failed);
    const [{ people = [] }, { kits = [] }, { lockers }] = lists;
    const holder = whose ?? await askWhose([...people, ...kits]);
    if (holder === BACK)
        return undefined;
    moment();
    const plan = await run("try-seized", { holder: holder.key }, key);
    if (plan.exit !== 0)
        return ["trustee", "maker"].includes(plan.role) ? replaceByVote(plan, key)
            : seizureFailed(plan);
    const more = withinRaid && plan.revoked ? [] : await confirmSeizure(plan, lockers);
    if (!more)
        return undefined;
    moment(() => _("Leave all disks plugged in"));
    const answer = await run("seized", { holder: holder.key, ...eachField(more) }, key);
    host.team.noteOldKits(answer);
    await readLockers(key); // The next card must go to the new locker.
    if (withinRaid)
        return showStepsWithinRaid(answer, { people, kits }, key);
    return answer.exit === 0 ? showSteps(answer, { people, kits }, key) : seizureFailed(answer);
}
