// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the testimony screens name an account, its act and its consent.

import { type Content, make } from "../../common/dom";
import { _, day } from "../../common/language";
import { host } from "../core/host";
import { facts, listed, named } from "../core/text";
import { type Account, type Reader } from "./answers";

const PREVIEW_CHARACTERS = 60;

/** The ids are those of src/jobs/testimony/abuse_types.c. */
export function acts(): Map<string, string> {
    return new Map([
        ["summons", _("summoned")],
        ["interrogation", _("interrogated")],
        ["arrest", _("arrested")],
        ["detention", _("held in custody or prison")],
        ["house-arrest", _("house arrest")],
        ["raid", _("a home or an office was raided")],
        ["confiscation", _("property was confiscated")],
        ["passport", _("a passport was taken")],
        ["travel-ban", _("not allowed to travel")],
        ["exile", _("driven into exile")],
        ["threat", _("threatened")],
        ["threat-family", _("the family was threatened")],
        ["threat-colleagues", _("colleagues were threatened")],
        ["death-threat", _("threatened with death")],
        ["surveillance", _("placed under surveillance")],
        ["torture", _("tortured")],
        ["flogging", _("flogged")],
        ["charge", _("charged")],
        ["sentence", _("sentenced")],
        ["appeal", _("an appeal was decided")],
        ["censorship", _("censored")],
        ["work-banned", _("the film was banned")],
        ["withdraw", _("pressed to withdraw the film")],
        ["defamation", _("slandered in public")],
        ["work-lost", _("lost their work")],
        ["other", _("something else")]]);
}

export function sources(): Map<string, string> {
    return new Map([["self", _("The witness")], ["colleague", _("A colleague of the witness")],
        ["public", _("Nobody: it is public knowledge")]]);
}

export function optionList(id: string, label: string, options: [string, string][],
    { chosen = "", required = false }) {
    return make("label field", {}, label, make("select", { id, required },
        options.map(([value, text]) =>
            make("option", { value, selected: value === chosen }, text))));
}

export function shortId(id: string) {
    return id.slice(0, 6);
}

/** A day that a forged review names may be no date at all. */
export function dayText(written: string) {
    return Number.isNaN(Date.parse(written + "T00:00Z")) ? named(written) : day(written);
}

export function accountTitle({ id, who, act, text, files }: Account): Content {
    const line = [...(text || listed(files.map((one) => one.name))).trim().replace(/\s+/g, " ")];
    const preview = line.slice(0, PREVIEW_CHARACTERS).join("") +
        (line.length > PREVIEW_CHARACTERS ? "…" : "");
    return facts(named(shortId(id)), who && named(who), acts().get(act),
        !who && !act && preview && named(preview));
}

export function allows(account: Account, reader: Reader) {
    return account.may.split(",").includes(reader);
}

/** Why an export holds this account back, whatever its witness has allowed. */
export function blockedText({ twice, believed, held }: Account) {
    if (held === "addition-unreviewed")
        return _("An addition to it is not reviewed yet, and may withdraw consent.");
    if (held)
        return _("A blocked or unconfirmed key has worked on it. Ask the witness, check the summary, and record consent again.");
    return twice ? _("Nobody may see it: another testimony has the same number.")
        : !believed && _("Nobody may see it: it came from a blocked or unconfirmed key.");
}

export function consentText(account: Account) {
    const court = allows(account, "court"), fund = allows(account, "fund");
    if (account.withdrawal_unconfirmed)
        return _("Too few of the connected disks have the withdrawal. Connect more, and withdraw again.");
    return blockedText(account) || (!account.sorted ? _("Not reviewed yet.")
        : court && fund ? _("A court may see all of it, and a fund the summary.")
            : court ? _("A court may see all of it.")
                : fund ? _("A fund may see the summary.") : _("Nobody may see it."));
}

export function timestampNote() {
    return [_("Getting timestamps needs Safelight's commands on Linux."), " ",
        !host.testimony.checksTimestamps && _("The app checks no timestamps.")];
}

export function savedPath(path: string) {
    return make("p paper", { id: "saved", dir: "ltr" }, named(host.footage.shownPath(path)));
}
