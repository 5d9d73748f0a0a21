// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens of remote_keeper.ts: address, login, fingerprint, name, and the result.

import { part } from "../../common/basics";
import { replaceDocumentFolder } from "../../common/containers";
import { type Attributes, type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button, field, fileButton, form, submit, typed } from "../core/controls";
import { resultOf } from "../core/jobs";
import { details, failedWith, problemOf, problemText } from "../core/messages";
import { big, heading, small, soft, warning, wrong } from "../core/parts";
import { stopButton } from "../core/progress";
import { type Back, BACK, draw, question, stage, type View } from "../core/screen";
import { alias, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { makeCrewKit } from "../people/kit";
import { codeCheck } from "../people/parts";
import { raidLines } from "../shoot/raid_lines";
import { type TriedServer } from "./answers";
import { taskButton } from "./parts";
import { type KnownKeeper, type ServerFailure, type ServerLogin } from "./remote_keeper";
import { keeperNameProblem } from "./replace_disk";
import { keeperJobProgress, outdatedKitsWarning } from "./runs";

/** Owns the second login's fields, because browsers expect one login in each form. */
const WRITE_FORM = "write-form";

function serverProblemText(answer: ServerFailure) {
    const invitation = _("This invitation does not work. Ask your friend for a new one.");
    const unconfirmed = _("The server's identity is not confirmed. No password was sent.");
    const readOnly = _("This account cannot store files there. It may be read-only, or full.");
    const all: Record<string, string> = {
        "bad-address": _("This is not a server's address. Copy it again, without any password."),
        "cloud-link": _("A cloud drive cannot be a keeper. Use “Send abroad” to make files for it."),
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
    return !failedWith(answer, "rich-text", "archive") && all[answer.error_kind ?? ""];
}

export function serverProblem(answer?: ServerFailure) {
    return answer && make("div", { id: "server-problem", "data-kind": answer.error_kind },
        wrong(serverProblemText(answer) || problemText(answer)), details([answer.error]));
}

/** Returns an address, or an invitation's file. */
export async function askServerAddress(address: string, failed?: ServerFailure) {
    const { onDrop } = stage;
    stage.onDrop = undefined; // A dropped file goes to the file field.
    const given = await question<string | Blob | Back>("server-address", (done) => [
        form("server-address", () => done(typed("address")),
            heading(_("Add a keeper on the internet")),
            big(_("Paste the address as your provider shows it, or a friend's invitation.")),
            serverProblem(failed),
            field("address", _("Server address"), { value: address, dir: "ltr", required: "" }),
            soft(_("Nextcloud, WebDAV, SFTP and S3 all work.")), submit(_("Continue"))),
        fileButton("file", _("Or choose the invitation's file"),
            ([file]) => done(replaceDocumentFolder(file))),
        back(done)]);
    Object.assign(stage, { onDrop });
    return given;
}

/** Returns "" if the user goes back. */
export function askServerKind(server: TriedServer): Promise<string> {
    return question("server-kind", (done) => [
        heading(say(_("Which kind of server is %s?"), server.host)),
        big(_("Look for one of these words on your provider's page.")),
        ["SFTP", "WebDAV", "S3"].map((name) =>
            button(name.toLowerCase(), name, () => done(name.toLowerCase()))),
        soft(_("For Nextcloud: open a folder there, and paste the address from your browser.")),
        back(() => done(""))]);
}

/** Shows a form whose text fields start with, and are saved to, `keeper.fields`. */
export function askKeeperFields(name: string, keeper: ServerLogin, view: View, action: View) {
    const inputs = () => [...part(name).querySelectorAll("input")]
        .filter((input) => input.type !== "file");
    const answer = question<true | Back>(name, (done) => [form(name, () => {
        inputs().forEach((input) => { keeper.fields[input.id] = input.value.trim(); });
        done(true);
    }, view(), actions(submit(action()), back(done))),
    form(WRITE_FORM, () => (part(name) as HTMLFormElement).requestSubmit())]);
    inputs().forEach((input) => { input.value = keeper.fields[input.id] || ""; });
    return answer;
}

/** @param secret the attributes of its passphrase's field */
function keyFileField(keeper: ServerLogin, id: string, secret: Attributes) {
    const file = keeper.keyFiles[id];
    const choose = (chosen: File | undefined) => {
        keeper.keyFiles[id] = chosen;
        draw();
    };
    return make("div", { id: id + "-box" }, file ? [
        make("p", {}, say(_("Key file: %s"), file.name), " ",
            button("without-" + id, _("Do not use this file"), () => choose(undefined), "link")),
        field(id + "-words", _("The key file's passphrase, if it has one"), secret)]
        : fileButton(id, _("Or a private key file"), ([chosen]) => choose(chosen)));
}

function loginFields(keeper: ServerLogin, prefix: "" | "write-") {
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

/** @param first the fields before the password */
export function loginColumns(keeper: ServerLogin, ...first: Content[]) {
    return make("div two", { id: "logins" }, make("div stack", {}, first, loginFields(keeper, "")),
        make("details", { id: "write-login" },
            make("summary", {}, _("Safer: a second login that can only write")),
            small(_("Laptops on set get only this login. Without it, they get the main one.")),
            loginFields(keeper, "write-")));
}

export async function askServerLogin(keeper: ServerLogin) {
    const { kind, host, account, missing } = keeper.server, needed = { dir: "ltr", required: "" };
    const { onDrop } = stage;
    stage.onDrop = undefined; // A dropped file is the private key.
    keeper.fields.account = keeper.fields.account ?? account;
    const answer = await askKeeperFields("server-login", keeper, () => [
        heading(say(_("Test the server %s"), host)), serverProblem(keeper.failed),
        warning(_("The server sees this laptop's internet address. It cannot see the footage.")),
        kind === "keep" ? big(_("The invitation needs no password.")) : loginColumns(keeper,
            kind !== "s3" && field("account", _("User name"), needed),
            missing?.includes("bucket") && field("folder", _("Name of the bucket"), needed))],
    () => _("Test the server"));
    Object.assign(stage, { onDrop });
    return answer;
}

/** @returns whether the user has found it to be the same */
export function askServerFingerprint(server: TriedServer): Promise<boolean> {
    const shown = server.kind === "sftp" ? server.fingerprint
        : server.fingerprint.toUpperCase().match(/../g)?.join(":") + " SHA-256";
    const [fingerprint, type] = shown.split(" ");
    return question("server-fingerprint", (done) => [form("compare", () => done(true),
        heading(say(_("Is this really %s?"), server.host)),
        big(_("Compare this fingerprint with your provider's page, or call the operator.")),
        make("div box", { lang: "en", dir: "ltr" },
            big(make("code", { id: "fingerprint" }, fingerprint)), soft(type)),
        warning(_("If it differs, stop: somebody may be listening. No password was sent yet.")),
        codeCheck("compared", _("I compared it. Every character is the same.")),
        actions(submit(_("Continue")), button("no", _("No: cancel"), () => done(false))))]);
}

export function labelsInUse(label: "country" | "operator", keepers: KnownKeeper[]) {
    return [...new Set(keepers.map((one) => one[label] ??
        ("," + one.labels).split("," + label + "=")[1]?.split(",")[0]).filter(Boolean))];
}

/** Offers the spellings in use, because a raid takes the keepers whose labels are equal. */
function keeperLabelField(label: "country" | "operator", text: string, others: KnownKeeper[]) {
    return [field(label, text, { list: label + "-used", maxlength: 30 }),
        make("datalist", { id: label + "-used" },
            labelsInUse(label, others).map((value) => make("option", { value })))];
}

/** @param hasName it has a name in the checklist already */
export async function askServerName(keeper: ServerLogin, tested: TriedServer,
    others: KnownKeeper[], hasName: boolean) {
    const problem = () => keeperNameProblem(keeper.fields.keeper, others);
    keeper.fields.keeper ||= alias(tested.host);
    for (let again = false; ; again = true) {
        const answer = await askKeeperFields("server-name", keeper, () => [
            keeper.failed ? [heading(_("Add a keeper on the internet")),
                serverProblem(keeper.failed)] : [heading(_("The server works")),
                big(tested.written ? _("A test file was stored and read back.")
                    : _("The server accepts the invitation.")), warningNotes(tested)],
            !hasName && field("keeper", _("Name of the new keeper")),
            make("div", { id: "name-problem" }, wrong(again && problem())),
            make("div two", { id: "labels" },
                keeperLabelField("country", _("In which country is the server?"), others),
                keeperLabelField("operator", _("Which company or person runs it?"), others)),
            soft(_("One raid can take all keepers in one country, or at one company."))],
        () => _("Add this keeper"));
        Object.assign(keeper.fields, { keeper: alias(keeper.fields.keeper) });
        if (answer === BACK || !problem())
            return answer;
    }
}

/** Shows a run until it has an answer. */
export function showKeeperFilling(id: number) {
    return question<AnswerOf<"add-server">>("server-filling", (done) => {
        const one = world.runs.find((other) => other.run === id);
        const answer = one ? resultOf<"add-server">(one) : { exit: -1 };
        return [answer && done(answer), heading(_("Leave all disks plugged in")),
            one && [keeperJobProgress(one), actions(stopButton(one))]];
    });
}

/** @param after the checklist or status */
export function showKeeperAdded(name: string, after: AnswerOf<"setup-server" | "status">,
    filled?: AnswerOf<"add-server">) {
    return question("server-added", (done) => [heading(say(_("The keeper %s was added"), name)),
        outdatedKitsWarning(filled?.kits),
        actions(button("continue", _("Continue"), done, "main"), Boolean(filled?.kits?.length) &&
            taskButton("new-kit", _("Make a new kit"), makeCrewKit)),
        warningNotes(filled ?? after), heading(_("What would one raid take?")),
        after.exit !== 0 ? problemOf(after) : raidLines({ ...after,
            raids: "copies" in after ? after.copies.raids : after.raids ?? [] })]);
}
