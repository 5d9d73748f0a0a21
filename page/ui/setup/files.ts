// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gives dropped files to `setup take`, asks what only the director can know, and explains each
// result.

import { make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { button, choice } from "../core/controls";
import { problemOf } from "../core/messages";
import { big, heading, warning } from "../core/parts";
import { bytesOf } from "../core/paths";
import { moment, question } from "../core/screen";
import { named, say } from "../core/text";
import { mailProblem } from "../people/parts";
import { isSecretKeyFile, secretKeyNote } from "../people/secret_key_file";
import { type Checklist, type TakenFile } from "./answers";
import { peopleWithRole, runSetup, type Setup } from "./setup";

function takenSentence({ kind, name, again }: TakenFile) {
    const all: Record<string, string> = {
        contact: _("The contact file of %s has arrived."), acceptance: _("%s has accepted."),
        answer: _("%s has answered the request."), request: _("The request of %s has arrived."),
        keeper: _("The keeper %s is added."), reply: _("The reply of %s has arrived."),
    };
    return make("p taken row act", { "data-kind": kind, "data-again": again }, icon("check"),
        make("span", {}, say(all[kind], name),
            again && [" ", _("You had this already. Nothing has changed.")]));
}

/** @param file its name */
function refusedFile(answer: Answer, file?: string) {
    const all: Record<string, string> = {
        "whose-file": _("It belongs to nobody on the list. Add them, then drop it again."),
        "second-key": _("The earlier contact file stays in use."),
        "key-in-use": _("Another person on the list has this key. Each person needs their own."),
        "foreign": _("It is for another film, or for keys from before a restart."),
        "damaged": _("It was changed or cut short on its way. Ask for it again, as an attachment."),
        "unknown-file": _("It holds nothing that the checklist needs. Is it the right file?"),
        "name-taken": _("Give each person and each keeper a different name."),
        "not-ready": _("It came too early. Do the next step of the list, then drop it again."),
        "already-created": _("The film exists already. Finish the setup, then add this."),
        "code-differs": _("The codes differed. Do not use these keys."),
        "rejected-key": _("Its key cannot be trusted. Ask for a new key, by another messenger."),
        "other-request": _("The editor must send this request to the trustees directly."),
        "place-taken": _("This keeper is on the list already, under another name."),
        "no-checklist": _("A disk was unplugged. Plug it in again."),
    };
    const known = all[answer.error_kind ?? ""] || mailProblem(answer.error_kind);
    return make("div wrong", { "data-kind": answer.error_kind }, make("p", {},
        file ? say(_("The file %s was not used."), file) : _("A file was not used."), " ", known),
    !known && problemOf(answer));
}

/**
 * @param answer with "whose-file"
 * @returns "": nobody's
 */
async function askWhoseFile(list: Checklist, answer: AnswerOf<"setup-take">): Promise<string> {
    const rows: { name: string, contact?: boolean }[] = answer.file_kind?.includes("keeper")
        ? list.keepers.filter((one) => one.next !== "done")
        : list.people.filter((one) => one.role !== "crew");
    return rows.length === 0 ? "" : question<string>("setup-whose", (done) => [
        heading(_("Who sent you this file?")),
        answer.contact_name && big(say(_("The name in the file is “%s”."), answer.contact_name)),
        rows.map((one) => choice("from-" + one.name, "person", named(one.name),
            one.contact && _("Their contact file has arrived"), () => done(one.name))),
        button("back", _("None of these"), () => done(""), "link")]);
}

function askSecondKey(list: Checklist, name: string): Promise<boolean> {
    const restarts = list.stage !== "collecting" &&
        peopleWithRole(list, "trustee").some((one) => one.name === name);
    return question<boolean>("setup-second-key", (done) => [
        heading(say(_("This is a second key for %s"), name)),
        big(_("Ask them whether they made a new key. If not, somebody else sent this file.")),
        restarts && warning([_("With the new key, the setup starts again."), " ",
            _("The invitations that you sent become useless. Everybody gets a new one.")]),
        button("keep", _("Keep the first key"), () => done(false), "main"),
        button("replace", _("Use the new key"), () => done(true))]);
}

async function takeSetupFile(setup: Setup, upload: Blob) {
    const first = await runSetup(setup, "setup-take", { upload, who: "" });
    const who = first.error_kind === "whose-file" && await askWhoseFile(setup.list, first);
    const answer = who ? await runSetup(setup, "setup-take", { upload, who: bytesOf(who) })
        : first;
    return answer.error_kind === "second-key" && await askSecondKey(setup.list, answer.name)
        ? runSetup(setup, "setup-replace", { upload, who: bytesOf(answer.name) }) : answer;
}

/** @param waiting each is removed once it has a result, so that none is lost by a new drop */
export async function takeSetupFiles(setup: Setup, waiting: Blob[]) {
    if (waiting.length > 0)
        Object.assign(setup, { results: [], opened: undefined });
    for (; waiting.length > 0; waiting.shift()) {
        const upload = waiting[0];
        moment();
        if (await isSecretKeyFile(upload)) {
            setup.results.push(() => [secretKeyNote(upload)]);
            continue;
        }
        const answer = await takeSetupFile(setup, upload);
        setup.results.push(() => answer.exit === 0 ? answer.taken.map(takenSentence)
            : [refusedFile(answer, upload instanceof File ? upload.name : undefined)]);
    }
}
