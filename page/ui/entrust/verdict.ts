// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows whether the key may be destroyed. The program decides that (docs/reference/entrust.md), and
// nothing here does.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { details, problemText } from "../core/messages";
import { big, heading, listPanel, pageHead, row, soft, tile } from "../core/parts";
import { type Back, BACK, question } from "../core/screen";
import { personName } from "../core/terms";
import { named, say } from "../core/text";
import { type Disk } from "../core/world";
import { type KeyVerdict } from "./answers";
import { forgottenCopyWarning } from "./start";

function causeOf(answer: Answer): Content {
    const all: Record<string, Content> = {
        "spare-key": _("This is a spare key. Use the original, or restore it from your recovery phrase."),
        "other-films": _("This key also belongs to another film, which would be destroyed with it."),
        "calls": _("Call everybody first, and wait until every trustee has accepted."),
        "not-deposited": _("The trustees do not hold your key yet."),
        "receipt": _("Your person abroad has not read you the right numbers yet."),
        "code-differs": _("These are not the right numbers. Have them read again. If they still differ, send the file again."),
        "not-saved": _("Two trustees must first save the file outside their messenger."),
        "no-keeper": _("Plug in a disk of the film."),
        "backup": _("The trustees could not give back all of the film. Plug in its other disks. If that does not help, close the checklist, and begin again."),
        "deputy": _("The key of your person abroad is blocked, or these disks do not know it. Plug in the other disks, or name another person."),
        "daily-key": _("You need a key that cannot read. If you have made one, plug in the other disks, or make a new one."),
        "spool": _("Some data is still only on this USB stick. Plug in the disks, and click “Send waiting data” under Keepers."),
        "stick": say(_("A kit or another key would be destroyed with yours: %s. Move it to another USB stick."),
            String(answer.error_message?.values?.file)),
    };
    return all[answer.error_kind ?? ""] ?? problemText(answer);
}

/** @param remedies buttons, by their names @returns the one that was chosen */
export function explainKeptKey(answer: Answer, remedies: () => [string, string][] = () => []) {
    return question<string | Back>("entrust-keep", (done) => [heading(_("Keep your key")),
        make("div box", { "data-kind": answer.error_kind }, big(causeOf(answer)),
            details([answer.error, answer.crash])),
        actions(remedies().map(([does, text], i) =>
            button(does, text, () => done(does), i === 0 ? "main" : "")), back(done))]);
}

function readersPanel(readers: string[]) {
    return readers.length > 0 && listPanel(_("These people can still read the film"), false,
        readers.map((name) => row(tile("person"), named(personName(name)))),
        soft(_("Each of these keys must be abroad, or be destroyed too.")));
}

export function showWhatToDestroy({ readers = [] }: KeyVerdict, stick?: Disk) {
    return question<"signers" | Back>("entrust-destroy", (done) => [
        pageHead(_("Now destroy your key"), _("The trustees can give it back.")),
        make("div card row wrap", {},
            make("b grow", {}, _("First hand out the signers file, while people can still call you.")),
            button("signers", _("The film's signers file"), () => done("signers"))),
        make("div setup-columns", {}, make("div col", {}, listPanel(_("Destroy these"), false,
            row(tile("stick", "act"), stick ? say(_("The USB stick %s, with this key"), stick.name)
                : _("This laptop's disk, with this key"), _("Break it. Deleting is not enough.")),
            row(tile("paper", "act"), _("The papers with your recovery phrase and this passphrase"),
                _("Also any photograph of them.")),
            row(tile("key", "act"), _("Every spare key in the country"))),
        forgottenCopyWarning(), back(() => done(BACK))),
        make("div col", {}, listPanel(_("Keep these"), false,
            row(tile("stick"), _("The key that cannot read, and the kits"),
                _("With their passphrases.")),
            row(tile("disk"), _("Your disks and cards"),
                _("This list does not mean that your footage is abroad."))),
        readersPanel(readers)))]);
}
