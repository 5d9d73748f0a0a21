// SPDX-License-Identifier: GPL-3.0-or-later
//
// Protects a key with a passphrase, saves its key file, and opens one.

import { type Content, make } from "../common/dom";
import { icon } from "../common/icons";
import { _, asciiDigits } from "../common/language";
import { actions, button, field, form, submit, typed } from "../ui/core/controls";
import { folded, small, warning } from "../ui/core/parts";
import { Suggestion } from "../ui/core/passphrase_parts";
import { draw } from "../ui/core/screen";
import { named } from "../ui/core/text";
import { call, readBeginning } from "./calls";
import { Problem } from "./problems";
import { recoverKey } from "./recovery";
import {
    fileBox, fileButton, Output, paragraph, pasteField, step, stepUntilValid, title,
} from "./screens";
import { closeKey, fileName, session } from "./session";
import { beginTask } from "./start";

/** Encrypts the key that the C holds with a generated passphrase, and returns the key file. */
export async function choosePassphrase() {
    const { words, numbers } = await call("page_suggest_passphrase");
    const suggestion = new Suggestion(words, numbers);
    const encrypt = async () => {
        const passphrase = suggestion.match(typed("new"));
        if (!passphrase)
            throw new Problem("not-suggested");
        if (passphrase !== suggestion.match(typed("new-again")))
            throw new Problem("differ");
        return (await call("page_lock", passphrase)).key;
    };
    return stepUntilValid<string>("passphrase", (attempt, problem) => [
        title("lock", _("Write down your passphrase.")),
        warning(_("It protects your key file. If you forget it, nobody can reset it.")),
        small(_("We made this passphrase at random. Nobody can guess it. Write it down, and type it from your paper:")),
        suggestion.view(),
        form("form", () => attempt(encrypt), make("div two", {},
            field("new", _("Passphrase"), { type: "password" }),
            field("new-again", _("Repeat the passphrase"), { type: "password" })),
        problem, actions(submit(_("Continue")), suggestion.shown.button("link")))]);
}

/** @param kind begins the file's name, so that a person's key files do not look alike */
export function saveKeyFile(text: string, kind: "key" | "first-key" | "film-key" | "restored-key",
    advice?: () => string) {
    // The key file of a second film must not overwrite that of the first.
    const number = 1000 + crypto.getRandomValues(new Uint16Array(1))[0] % 9000;
    const file = new Output(fileName(`${kind}-${number}`), text);
    return step("key", (done) => {
        const kept = file.saved || file.copied;
        return [
            title("key", kind === "film-key" ? _("Save your key file for this film.")
                : _("Save your key file.")),
            advice && paragraph(advice()),
            fileBox("key", file.name, _("Never send this file to anybody.")),
            warning(_("Guard your key file like your passport. Keep copies on two USB sticks, in two places.")),
            actions(file.saveButton(_("Save the key file")),
                make(kept ? "button main" : "button",
                    { "data-does": "on", disabled: !kept, onclick: () => done() },
                    _("It is saved. Continue"))),
            file.asText(_("Copy this text into a new file, and keep that file. It is protected by your passphrase."))];
    });
}

interface WantedKey {
    /** The key file must contain an accepted invitation. */
    needsShare?: boolean;
    /** The key file must contain this invitation. */
    invitation?: string;
    /** Shows what the key is needed for. */
    purpose?: () => Content;
    /** A key file that the user has already given. */
    chosen?: File;
}

export async function openKeyFile({ needsShare, invitation, purpose, chosen }: WantedKey) {
    closeKey();
    const choose = (file?: File) => {
        chosen = file;
        draw();
    };
    const unlock = async () => {
        const key = await call("page_unlock",
            chosen ? await readBeginning(chosen) : typed("key-pasted"), asciiDigits(typed("pass")));
        if (needsShare && key.trustee === undefined)
            throw new Problem("not-accepted");
        if (invitation &&
            (await call("page_classify_file", invitation)).kind !== "known-invitation")
            throw new Problem("other-film");
        session.key = { hasShare: key.trustee !== undefined };
        session.owner = key.name;
    };
    await stepUntilValid<void>("unlock", (attempt, problem) => [
        purpose?.(), title("key", _("Open your key file.")),
        form("form", () => attempt(unlock),
            fileButton(chosen ? [icon("check"), chosen.name ? named(chosen.name) : _("Pasted text")]
                : [icon("folder"), _("Choose your key file")], ([file]) => choose(file), ""),
            field("pass", _("Passphrase"), { type: "password" }), problem,
            actions(submit(_("Open it")),
                button("recover", _("Restore my key from paper"), () => beginTask(recoverKey),
                    "link")),
            folded(_("Do you have your key file as text?"),
                pasteField("key-pasted", () => choose())))]);
}
