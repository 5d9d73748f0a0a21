// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer to a seized laptop, key or kit: shows what `seized --dry-run` would do, runs `seized`
// once the user confirms, and lists the steps that are left.
"use strict";

/* global _, back, big, button, bytesOf, heading, itSaid, keyOf, laptopPassphrase, listed,
   lookAround, make, moment, named, oldKits, pathOf, plain, question, run, say, soft, trouble,
   warning, whatFailed, within, world, writing */
/* exported afterSeizure, oldKitsWarning */

/** @param {Told} answer of `status` or `seized` */
function oldKitNames(answer) {
    return (answer.old_kits || []).map((/** @type {Told} */ one) => one.alias);
}

/** @param {Told} answer of `status` or `seized` */
function noteOldKits(answer) {
    for (const name of oldKitNames(answer))
        oldKits.add(name + ".kit");
    if (writing.key?.kit && oldKits.has(writing.key.name))
        writing.key = undefined;
}

/** @param {Told} answer of `status` or `seized` */
function oldKitsWarning(answer) {
    return oldKitNames(answer).length > 0 && warning(say(
        _("These kits may still encrypt for the key that was taken, and must be replaced: %s."),
        listed(oldKitNames(answer))));
}

/**
 * A revoked key is listed too, so that an interrupted run can be continued.
 * @param {Told[]} holders people and kits
 * @returns {Promise<Told | -1>}
 */
function askWhose(holders) {
    return question("whose-key", (done) => [heading(_("Whose laptop or key was taken?")),
        holders.map((one) => make("p", {},
            button("holder-" + one.key, named(one.alias), () => done(one)),
            one.role === "kit" && [_("kit"), " "], one.revoked && [_("revoked"), " "],
            holders.some((other) => other !== one && other.alias === one.alias) &&
                named(one.key.slice(0, 8)))),
        back(done)]);
}

/** @param {Told} answer of `seized` */
function lockerLines(answer) {
    return answer.lockers.map((/** @type {Told} */ one) => one.state === "doubtful"
        ? warning(say(_("The locker %s is not replaced, although this key may have received it."),
            one.locker))
        : make("div raid", {},
            make("p", {}, say(_("Whoever has this key can read the locker %s for ever."),
                one.locker)),
            make("p", {}, one.state === "replaced"
                ? say(_("New kits write to the locker %s."), one.replacement)
                : _("A new locker will replace it for future cards."))));
}

/** @param {Told} plan of `seized --dry-run` */
function confirmSeizure(plan) {
    return question("confirm-seizure", (done) => [
        heading(say(_("Revoke the key of %s?"), plan.alias)), lockerLines(plan),
        plan.role === "kit" && big(_("A kit cannot read footage, so it is only revoked.")),
        warning(_("This cannot be undone. Nothing has been changed yet.")),
        button("yes", _("Revoke the key"), () => done(true), "main"),
        button("no", _("No: cancel"), () => done(false))]);
}

/** @param {Told[]} steps one for each command */
function stepList(steps) {
    /** @type {Object<string, string>} */
    const words = {
        "credentials": _("Have the keepers' passwords changed, and enter the new ones."),
        "new-kit":
            _("Give each crew a new kit. Until it arrives, the crew goes on with the old one."),
        "request": _("Each editor asks the trustees for the new locker."),
        "grant": _("Grant the new locker to each editor."),
        "revoke-kit":
            _("Revoke an old kit only when its crew has the new one, and has sent everything."),
    };
    return make("ol steps", {}, [...new Set(steps.map((one) => one.step))].map((step) =>
        make("li", { "data-step": step }, make("p", {}, words[step]),
            steps.filter((one) => one.step === step).map((one) =>
                make("code", { lang: "en", dir: "ltr" }, plain(one.command))))));
}

/**
 * The kit gets a name that no kit has had, so the old one can still send what waits for it.
 * @param {Told} locker a replaced one, as `seized` reports it
 * @param {Told[]} holders
 * @param {Told} home
 * @returns {Promise<Told | undefined>} the new kit
 */
async function newKitHere(locker, holders, home) {
    const passphrase = await laptopPassphrase(home.passphrase);
    if (typeof passphrase === "number")
        return undefined;
    const taken = [...holders.map((one) => one.alias + ".kit"),
        ...world.keys.map((one) => one.name)];
    let number = 2;
    while (taken.includes(`${home.name}-${number}.kit`))
        number++;
    moment();
    const made = await run("kit",
        { name: bytesOf(`${home.name}-${number}`), locker: pathOf(locker, "kit_name") },
        home, [passphrase]);
    if (made.exit !== 0)
        return trouble(() => _("The work was not finished"), made).then(() => undefined);
    await within(lookAround());
    writing.key = { ...keyOf({ kit: made.out, kit64: made.out64 }), passphrase,
        lockers: [{ locker: locker.kit_name }] };
    return writing.key;
}

/**
 * @param {Told} answer of `seized`
 * @param {Told[]} holders
 * @param {Told} home
 */
async function showSteps(answer, holders, home) {
    const replaced = answer.lockers.filter((/** @type {Told} */ one) => one.state === "replaced");
    const footage = replaced.find((/** @type {Told} */ one) => one.kit_name === "camera");
    /** @type {Told | undefined} */
    let kit;
    while (await question("seizure-steps", (done) => [
        heading(say(_("The key of %s is revoked"), answer.alias)), lockerLines(answer),
        oldKitsWarning(answer), kit ? big(say(_("From now on, back up cards with %s."), kit.name))
            : footage &&
                button("new-kit", _("Make a new kit for this laptop"), () => done(true), "main"),
        replaced.length > 0 && warning([
            _("Witnesses' pages and members' key folders still use the old key."), " ",
            _("Give each witness a new page, and each member who backs up cards a new kit.")]),
        answer.steps.length > 0 &&
            [heading(_("What to do next, in a terminal")), stepList(answer.steps)],
        answer.role !== "kit" &&
            soft(_("If this person could read another locker, see this command:"), " ",
                named("safelight seized --help")),
        button("read", _("OK"), () => done(false))]))
        kit = await newKitHere(footage, holders, home);
}

/** @param {Told} answer of `seized`, or of a list */
function seizureFailed(answer) {
    const voted = ["trustee", "maker"].includes(answer.role);
    return question("seizure-failed", (done) => [heading(_("The work was not finished")),
        answer.revoked && big(_("The key is revoked. Repeat these steps to replace its lockers.")),
        make("div box", {}, !voted ? whatFailed(answer)
            : [big(_("Only a vote of the trustees can replace this person.")),
                itSaid([answer.error])]),
        button("read", _("OK"), done, "main")]);
}

/** @param {Told} home */
async function afterSeizure(home) {
    moment();
    const lists = [await run("people", {}, home), await run("kits", {}, home)];
    const failed = lists.find((list) => list.exit !== 0);
    if (failed)
        return seizureFailed(failed);
    const holders = [...lists[0].people, ...lists[1].kits];
    const holder = await askWhose(holders);
    if (holder === -1)
        return undefined;
    moment();
    const plan = await run("try-seized", { holder: holder.key }, home);
    if (plan.exit !== 0)
        return seizureFailed(plan);
    if (!await confirmSeizure(plan))
        return undefined;
    moment(() => _("Leave all disks plugged in"));
    const answer = await run("seized", { holder: holder.key }, home);
    noteOldKits(answer);
    return answer.exit === 0 ? showSteps(answer, holders, home) : seizureFailed(answer);
}
