// SPDX-License-Identifier: GPL-3.0-or-later
//
// What to do when a trustee has sent the key file of safelight.html instead of a contact file or a
// reply. Only its passphrase then protects the key from everybody who saw the message.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button, choice } from "../core/controls";
import { run } from "../core/jobs";
import { big, heading, small, warning } from "../core/parts";
import { question, show, stage } from "../core/screen";
import { named, say } from "../core/text";

export async function isSecretKeyFile(upload: Blob): Promise<boolean> {
    const { found = [] } = await run("identify", { upload });
    return found.some((one) => one.kind === "key-file");
}

function remedies() {
    return [_("Delete this file and its message. Ask the sender to delete the message too, and never to send the passphrase."),
        _("Ask them to make a new key, and to send only the file with “contact” in its name.")];
}

function fileName(file: Blob) {
    return file instanceof File && named(file.name);
}

/** For the checklist, which itself replaces the key when the new contact file arrives. */
export function secretKeyNote(file: Blob) {
    return make("div wrong", { "data-kind": "key-file" }, make("p", {},
        _("This is somebody's secret key file"), ": ", fileName(file),
        remedies().map((step) => small(step))));
}

/**
 * Returns to the current screen afterwards.
 * @param mayBeOwn a trustee can bring their own key file to this screen
 * @returns whether the user says that it is their own
 */
export async function explainSecretKeyFile(file: Blob, mayBeOwn = false): Promise<boolean> {
    const { name, view } = stage;
    const isOwn = await question<boolean>("secret-key-file", (done) => [
        heading(_("This is somebody's secret key file")), big(fileName(file)),
        mayBeOwn && choice("own-key-file", "key", _("It is my own key file"),
            _("Keep it, and never send it to anybody."), () => done(true)),
        warning(_("If it was sent to you, that was a mistake. Only its passphrase protects it now.")),
        make("ol task-steps", {}, [...remedies(),
            say(_("If they are a trustee of a film that is set up, choose “%1$s” under “%2$s”. They keep the old key until that is finished."),
                _("Replace a trustee"), _("People"))].map((step) => make("li", {}, step))),
        button("continue", _("Back"), () => done(false), "main")]);
    show(name, view);
    return isOwn;
}
