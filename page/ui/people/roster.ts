// SPDX-License-Identifier: GPL-3.0-or-later
//
// The lists of trustees, members and kits with their states, and the administrator's screen for
// one of them.

import { type Content, make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { back, button, choice } from "../core/controls";
import { heading, listPanel, pill, row, small, soft, tile, type Tone } from "../core/parts";
import { type Back, BACK, question } from "../core/screen";
import { type Question } from "../core/status";
import { lockerContents, personName } from "../core/terms";
import { facts, listed, named, plain, say } from "../core/text";
import { type Holder, type ListedKit, type ListedPerson } from "./answers";
import { makeCrewKit } from "./kit";
import { dayOf, failureBox } from "./parts";
import { afterSeizure, oldKitNames } from "./seizure";
import { askToRevoke, grantLockers, lockersToGrant } from "./team_changes";
import { isAdministrator, type StartTask, type Team, type TeamTask } from "./team_state";

export function initialOf(name: string, tone: Tone = "") {
    return tile({ text: [...plain(personName(name))][0]?.toUpperCase() ?? "?" }, tone);
}

/** Two holders can have one name. */
export function distinctName(one: Holder, all: Holder[]) {
    const shared = all.some((other) => other !== one && other.alias === one.alias);
    return facts(named(personName(one.alias)),
        ...shared ? [named(one.key.slice(0, 8)), dayOf(one.named)] : []);
}

export function holderRole({ role }: { role: string }) {
    const names: Record<string, string> =
        { maker: _("administrator"), trustee: _("trustee"), kit: _("kit") };
    return names[role] ?? _("editor or crew");
}

function personFacts(one: ListedPerson, team: Team) {
    const lockers = (granted: boolean) => listed(one.lockers
        .filter((locker) => locker.granted === granted)
        .map((locker) => lockerContents(locker.locker)));
    return facts(holderRole(one), one === team.me && _("your key"),
        lockers(true) && say(_("can read %s"), lockers(true)),
        lockers(false) && say(_("has asked for %s"), lockers(false)));
}

function unconfirmedPill() {
    return pill(_("unconfirmed"), "clock", "warn");
}

function blockedPill() {
    return pill(_("blocked"), "x", "bad");
}

/** @param detail replaces "trusted" */
function holderState(one: Holder, detail: Content) {
    return one.revoked ? blockedPill() : one.paused ? unconfirmedPill()
        : detail || pill(_("trusted"), "check");
}

/** Only a trustee answers an invitation. The journal does not show that an editor has joined. */
function personState(one: ListedPerson) {
    return one.role === "trustee" &&
        (one.accepted ? pill(_("Ready"), "check") : pill(_("no answer yet"), "clock", "warn"));
}

function missedKeepers(kit: ListedKit) {
    return listed(kit.keepers.filter((one) => !one.known || one.moved).map((one) => one.name));
}

function kitFacts(kit: ListedKit) {
    return facts(say(_("Rolls backed up: %s"), kit.rolls),
        !kit.revoked && missedKeepers(kit) && say(_("cannot write to %s"), missedKeepers(kit)));
}

function kitState(kit: ListedKit, team: Team) {
    return (missedKeepers(kit) || oldKitNames(team.oldKits).includes(kit.alias)) &&
        pill(_("must be replaced"), "alert", "warn");
}

/** A person is revoked in one way only, because any key of theirs could read future cards. */
async function manageHolder(one: ListedPerson | ListedKit, team: Team) {
    const { key, state } = team, person = team.people.find((other) => other === one);
    const task = await question<TeamTask | Back>("holder", (done) => [
        heading(distinctName(one, [...team.people, ...team.kits])),
        soft(person ? personFacts(person, team) : "rolls" in one && kitFacts(one)),
        person && state.quorum === 0 && lockersToGrant(key.lockers, person).length > 0 &&
            choice("grant", "film", _("Give access"), _("Choose that person's contact file."),
                () => done(() => grantLockers(person, key))),
        !person && button("make-kit", _("Make a kit"), () => done(() => makeCrewKit(key))),
        !person && heading(_("Revoke the key")),
        choice("taken", "alert",
            person ? _("Revoke the key") : _("It was taken or lost, or I am not sure"),
            _("Revoke it, and protect future cards."), () => done(() => afterSeizure(key, one))),
        !person && choice("unused", "x", _("It is safe, but no longer needed"),
            _("Only revoke it."), () => done(() => askToRevoke(one, key))), back(done)]);
    return task !== BACK && task(team);
}

function holderRow(one: ListedPerson | ListedKit, team: Team, start: StartTask, about: Content,
    state: Content) {
    const isKit = one.role === "kit", id = "row-" + one.key;
    const content = [isKit ? tile("card") : initialOf(one.alias), make("span grow", {},
        make("b", {}, distinctName(one, isKit ? team.kits : team.people)), small(about)),
    holderState(one, state)];
    return isAdministrator(team) && !one.revoked && (isKit || one.role === "member")
        ? make("button row holder", { id, type: "button",
            onclick: () => start(() => manageHolder(one, team)) }, content, icon("next"))
        : make("div row", { id }, content);
}

/** The lists lack a person or kit whose invitation is not trusted. */
function uninvitedRows({ questions, refused }: Team, about: "person" | "kit") {
    const rows = (all: Question[], state: () => Content) => all.filter((one) => one.about === about)
        .map((one) => make("div row", { id: "row-" + one.key },
            about === "kit" ? tile("card") : initialOf(one.name),
            make("b grow", {}, named(one.name)), state()));
    return [rows(questions, unconfirmedPill), rows(refused, blockedPill)];
}

export function roster(team: Team, start: StartTask) {
    const { key, state, people, kits } = team;
    const rows = (trustees: boolean) => people.filter((one) =>
        (one.role === "trustee") === trustees)
        .map((one) => holderRow(one, team, start, personFacts(one, team), personState(one)));
    return [team.failedList && failureBox(team.failedList),
        state.quorum > 0 && listPanel(
            say(_("Trustees: any %1$s of %2$s unlock"), state.quorum,
                state.trustees.length), false,
            people.length > 0 ? rows(true)
                : state.trustees.map((one) => row(initialOf(one.alias), named(one.alias)))),
        people.length > 0 && listPanel(_("Team"), false, rows(false),
            uninvitedRows(team, "person")),
        (kits.length > 0 || isAdministrator(team)) && listPanel(
            [_("Kits"), small(_("A kit backs up cards, but cannot read the film."))],
            isAdministrator(team) &&
                button("make-kit", _("Make a kit"), () => start(() => makeCrewKit(key)), "link"),
            kits.map((one) => holderRow(one, team, start, kitFacts(one), kitState(one, team))),
            uninvitedRows(team, "kit"))];
}
