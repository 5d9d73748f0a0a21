// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens of remote_keeper.js: address, login, fingerprint, name, and the result.

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, field, form, submit, typed } from "../core/controls";
import { progressOf } from "../core/jobs";
import { details, problemOf } from "../core/messages";
import { big, heading, progressRow, soft, warning, wrong } from "../core/parts";
import { stopButton, timeLeft } from "../core/progress";
import { draw, question, stage, type View } from "../core/screen";
import { session } from "../core/session";
import { alias, listed, noAlias, say } from "../core/text";
import { type Told } from "../core/told";
import { world } from "../core/world";
import { raidLines } from "../home/raid_lines";
import { codeCheck, tell } from "../people/parts";
import { type NewKeeper } from "./remote_keeper";

const WRITE_FORM = "write-form"; // owns the second login's fields: browsers expect one in each form

function serverProblemText(answer: Told) {
    const invitation = _("This invitation does not work. Ask your friend for a new one.");
    const unconfirmed = _("The server's identity is not confirmed. No password was sent.");
    const readOnly = _("This account cannot store files there. It may be read-only, or full.");
    const all: Record<string, string> = {
        "bad-address": _("This is not a server's address. Copy it again, without any password."),
        "unreachable": _("The server does not answer. Check the address and your connection."),
        "wrong-login": answer.kind === "keep" ? invitation
            : _("The user name, password or key is wrong."),
        "incomplete": answer.kind === "keep" ? invitation : _("A password or key is missing."),
        "bad-credentials": _("The key or password cannot be read. Check the file and passphrase."),
        "no-folder": _("This folder does not exist. Create it at the provider, and test again."),
        "no-permission": readOnly, "cannot-write": readOnly,
        "cannot-read": _("This account can store files, but cannot read them back."),
        "unknown-key": unconfirmed, "unknown-cert": unconfirmed, "bad-cert": unconfirmed,
        "wrong-server": _("A different server answered. Stop, and call the server's operator."),
        "invitation-used": invitation,
        "not-in-browser": _("A page cannot reach servers. Use the installed program."),
    };
    return all[answer.error_kind];
}

export function serverProblem(answer?: Told) {
    const text = answer && serverProblemText(answer);
    return answer && make("div", { id: "server-problem", "data-kind": answer.error_kind },
        wrong(text || _("The work was not finished")), !text ? problemOf(answer)
            : make("details", {}, make("summary", {}, _("Details, in English")),
                details([answer.error])));
}

/** @returns an address, or an invitation's file */
export async function askServerAddress(address: string, failed?: Told): Promise<string | Blob | -1> {
    const { onDrop } = stage as Told;
    Object.assign(stage, { onDrop: undefined }); // a dropped file goes to the file field
    const given = await question("server-address", (done) => [
        form("server-address", () => done(typed("address")),
            heading(_("Add a keeper on the internet")),
            big(_("Paste the address as your provider shows it, or a friend's invitation.")),
            serverProblem(failed),
            field("address", _("Server address"), { value: address, dir: "ltr", required: "" }),
            soft(_("Nextcloud, WebDAV, SFTP and S3 all work.")), submit(_("Continue"))),
        field("file", _("Or choose the invitation's file"), { type: "file",
            onchange: ({ target }: any) => target.files[0] && done(target.files[0]),
        }), back(done)]);
    Object.assign(stage, { onDrop });
    return given;
}

/** @returns "": back */
export function askServerKind(server: Told): Promise<string> {
    return question("server-kind", (done) => [
        heading(say(_("Which kind of server is %s?"), server.host)),
        big(_("Look for one of these words on your provider's page.")),
        ["SFTP", "WebDAV", "S3"].map((name) =>
            button(name.toLowerCase(), name, () => done(name.toLowerCase()))),
        soft(_("For Nextcloud: open a folder there, and paste the address from your browser.")),
        back(() => done(""))]);
}

/**
 * Shows a form whose text fields start with, and are saved to, `keeper.fields`.
 * @param name of the screen
 * @returns -1: back
 */
export function askKeeperFields(name: string, keeper: NewKeeper, view: View): Promise<any> {
    const inputs = () => [...part(name).querySelectorAll("input")]
        .filter((input) => input.type !== "file");
    const answer = question(name, (done) => [form(name, () => {
        inputs().forEach((input) => { keeper.fields[input.id] = input.value.trim(); });
        done();
    }, view(), back(done)),
    form(WRITE_FORM, () => (part(name) as HTMLFormElement).requestSubmit())]);
    inputs().forEach((input) => { input.value = keeper.fields[input.id] || ""; });
    return answer;
}

/** @param secret the attributes of its passphrase's field */
function keyFileField(keeper: NewKeeper, id: string, secret: Told) {
    const file = keeper.keyFiles[id];
    const choose = (chosen: File | undefined) => {
        keeper.keyFiles[id] = chosen;
        draw();
    };
    return make("div", { id: id + "-box" }, file ? [
        make("p", {}, say(_("Key file: %s"), file.name), " ",
            button("without-" + id, _("Do not use this file"), () => choose(undefined), "link")),
        field(id + "-words", _("The key file's passphrase, if it has one"), secret)]
        : field(id, _("Or a private key file"), { type: "file",
            onchange: (event: any) => choose(event.target.files[0]) }));
}

export function loginFields(keeper: NewKeeper, prefix: "" | "write-") {
    const { kind } = keeper.server;
    const has = { dir: "ltr", required: prefix === "" && kind !== "sftp" && "",
        form: prefix !== "" && WRITE_FORM };
    const secret = { ...has, type: "password" };
    if (kind === "s3")
        return [field(prefix + "access-key", _("Access key"), has),
            field(prefix + "secret-key", _("Secret key"), secret)];
    return [prefix !== "" && kind === "webdav" && field(prefix + "user", _("User name"), has),
        field(prefix + "password", _("Password at the server"), secret),
        kind === "sftp" && keyFileField(keeper, prefix + "key", secret)];
}

export async function askServerLogin(keeper: NewKeeper) {
    const { kind, host, account, missing } = keeper.server, needed = { dir: "ltr", required: "" };
    const { onDrop } = stage as Told;
    Object.assign(stage, { onDrop: undefined }); // a dropped file is the private key
    keeper.fields.account = keeper.fields.account ?? account;
    const answer = await askKeeperFields("server-login", keeper, () => [
        heading(say(_("Test the server %s"), host)), serverProblem(keeper.failed),
        kind === "keep" ? big(_("The invitation needs no password.")) : [
            kind !== "s3" && field("account", _("User name"), needed),
            missing.includes("bucket") && field("folder", _("Name of the bucket"), needed),
            loginFields(keeper, ""),
            make("details", { id: "write-login" },
                make("summary", {}, _("Safer: a second login that can only write")),
                soft(_("Laptops on set get only this login. Without it, they get the one above.")),
                loginFields(keeper, "write-"))],
        warning(_("The server sees this laptop's internet address. It cannot see the footage.")),
        submit(_("Test the server"))]);
    Object.assign(stage, { onDrop });
    return answer;
}

/** @returns whether the user has found it to be the same */
export function askServerFingerprint(server: Told): Promise<boolean> {
    const shown = server.kind === "sftp" ? server.fingerprint
        : server.fingerprint.toUpperCase().match(/../g).join(":") + " SHA-256";
    const [fingerprint, type] = shown.split(" ");
    return question("server-fingerprint", (done) => [form("compare", () => done(true),
        heading(say(_("Is this really %s?"), server.host)),
        big(_("Compare this fingerprint with your provider's page, or call the operator.")),
        make("div box", { lang: "en", dir: "ltr" },
            big(make("code", { id: "fingerprint" }, fingerprint)), soft(type)),
        warning(_("If it differs, stop: somebody may be listening. No password was sent yet.")),
        codeCheck("compared", _("I compared it. Every character is the same.")),
        submit(_("Continue")), button("no", _("No: cancel"), () => done(false)))]);
}

/** Offers the spellings in use, because a raid takes the keepers whose labels are equal. */
function keeperLabelField(label: string, text: string, others: Told[]) {
    const used = others.map((one) => one[label] ??
        ("," + one.labels).split("," + label + "=")[1]?.split(",")[0]).filter(Boolean);
    return [field(label, text, { list: label + "-used", maxlength: 30 }),
        make("datalist", { id: label + "-used" },
            [...new Set(used)].map((value) => make("option", { value })))];
}

/**
 * @param named it has a name in the checklist already
 * @returns -1: back
 */
export async function askServerName(keeper: NewKeeper, tested: Told, others: Told[], named: boolean): Promise<any> {
    let problem: (() => string) | undefined;
    keeper.fields.keeper = keeper.fields.keeper || alias(tested.host);
    for (;;) {
        const answer = await askKeeperFields("server-name", keeper, () => [
            keeper.failed ? [heading(_("Add a keeper on the internet")),
                serverProblem(keeper.failed)] : [heading(_("The server works")),
                big(tested.written ? _("A test file was stored and read back.")
                    : _("The server accepts the invitation."))],
            make("div", { id: "name-problem" }, wrong(problem?.())),
            !named && field("keeper", _("Name of the new keeper")),
            keeperLabelField("country", _("In which country is the server?"), others),
            keeperLabelField("operator", _("Which company or person runs it?"), others),
            soft(_("One raid can take all keepers in one country, or at one company.")),
            submit(_("Add this keeper"))]);
        const name = alias(keeper.fields.keeper);
        Object.assign(keeper.fields, { keeper: name });
        if (answer === -1 || (name !== "" && !others.some((one) => one.name === name)))
            return answer;
        problem = name === "" ? noAlias : () => _("Another keeper already has this name.");
    }
}

/**
 * @param id of the run
 * @returns its answer
 */
export function showKeeperFilling(id: number): Promise<Told> {
    return question("server-filling", (done) => {
        const one = world.runs.find((run) => run.run === id), at = progressOf(one || {});
        if (!one || session.answers.has(id))
            done(session.answers.get(id) || { exit: -1 });
        return [heading(_("Leave all disks plugged in")),
            progressRow(_("Filling the new keeper"), at.done_bytes || 0, at.all_bytes || 0, timeLeft(at)),
            one && stopButton(one)];
    });
}

/** @param after the checklist or status */
export function showKeeperAdded(name: string, after: Told) {
    return tell("server-added", () => [heading(say(_("The keeper %s was added"), name)),
        after.kits?.length > 0 && warning(
            say(_("These kits cannot write to the new keeper, and must be replaced: %s."),
                listed(after.kits.map((one: Told) => one.kit)))),
        heading(_("What would one raid take?")),
        after.raids ? raidLines(after) : problemOf(after)]);
}
