// SPDX-License-Identifier: GPL-3.0-or-later
//
// Accepts a trustee's invitation, and answers the requests that came in the same file.

import { numberedName } from "../common/hand_on";
import { _ } from "../common/language";
import { actions, button, choice } from "../ui/core/controls";
import { row, small, tile, warning } from "../ui/core/parts";
import { phoneAdvice } from "../ui/core/terms";
import { say } from "../ui/core/text";
import { call } from "./calls";
import { openKeyFile, saveKeyFile } from "./key_file";
import { decideEach, isAnswerable, readRequests, warnOfDifferentCodes } from "./requests";
import { codeGrid, decide, notice, Output, paragraph, step, title } from "./screens";
import { nameFilesAfter, session } from "./session";

/** The reply may have been lost, so an accepted invitation can be accepted again. */
export function wantsOnlyRequests() {
    return step<boolean>("known-invitation", (done) => [
        title("check", _("You have already accepted this invitation.")),
        choice("answer", "key", _("Answer the requests in this file"), "", () => done(true), true),
        choice("accept", "mail", _("Accept it again"),
            _("Choose this if the administrator did not get your reply."), () => done(false))]);
}

/** The invitation is the only other copy of the share, so the key file must have this very one. */
async function checkSavedKey(invitation: string) {
    await openKeyFile({ needsShare: true, invitation });
    await notice("key-works", () => [title("check", _("Your key file works.")),
        warning(_("Now delete the invitation and the message that contained it."))]);
}

export async function acceptInvitation(file: Uint8Array) {
    const hadShare = session.key?.hasShare;
    // The C now replaces its share with one that is not accepted yet. No other task may use that.
    session.key = undefined;
    const invitation = await call("page_read_invitation", file);
    nameFilesAfter(invitation.name);
    const requests = await readRequests(file);
    // Anybody can make a file that looks like a key file, so only its owner knows about the call.
    const inKeyFile = invitation["key-file"] !== undefined;
    const decision = await decide("invited", ({ tick, buttons }) => inKeyFile ? [
        title("key", _("Is this your own old key file?")),
        paragraph(_("Then you compared this code before you saved it, and need not call again.")),
        codeGrid("code", invitation), tick(_("I saved this file myself. Nobody sent it to me.")),
        buttons(_("Yes, accept"), _("No"))] : [
        title("mail", _("Did the film's administrator invite you?")),
        row(tile("phone"), _("Call the administrator, and listen to the code"),
            _("Use a number that you already have.")),
        codeGrid("code", invitation), tick(_("I called. All six numbers are the same.")),
        warning(_("If any number differs, do not accept. Tell the administrator that the codes differ.")),
        requests.some(isAnswerable) &&
            paragraph(_("Stay on the call. There is more to compare after this.")),
        buttons(_("Yes, accept"), _("No"))]);
    if (decision === "differ")
        return warnOfDifferentCodes(!inKeyFile);
    if (decision !== "yes")
        return notice("declined", () => [title("x", _("Nothing was accepted.")),
            paragraph(_("If the codes differ, tell the administrator now: somebody may have replaced a file. Keep your key file. It will also open a new invitation."))]);

    const { answers, postponed } = await decideEach(requests, !inKeyFile);
    const accepted = await call("page_accept");
    await saveKeyFile(accepted.key, "film-key", () => hadShare
        ? _("Keep both key files. The new one is for this film, and your older one may be the only key to another film.")
        : _("Use this key file from now on: only it contains your share. Your passphrase stays the same."));
    const reply = new Output(numberedName("safelight-accepted"),
        [accepted, ...answers].map(({ text }) => text).join(""));
    await step("accepted", (done) => [
        title("mail", _("Send this reply to the administrator."), inKeyFile && phoneAdvice()),
        paragraph(invitation.need === "1"
            ? _("Your share of the key is valid. Your approval alone unlocks the footage, so guard your key file well.")
            : say(_("Your share of the key is valid. Any %1$s of the %2$s trustees can unlock the footage. You cannot unlock anything alone."),
                Number(invitation.need), Number(invitation.count))),
        small(_("This text tells the administrator that you accepted. Nobody outside the team can read it."),
            " ", answers.length > 0 && _("It also contains your answers. The administrator passes them on.")),
        reply.view(),
        warning(postponed
            ? _("A request still waits for your answer. When you have decided, open the invitation here again. Then delete it and the message that contained it.")
            : _("Open your key file here once more. If that works, delete the invitation and the message that contained it.")),
        !postponed && (reply.saved || reply.copied) &&
            actions(button("on", _("Check my key file"), done, "main"))]);
    // Without its first part, the identity, the key file is exactly the accepted invitation.
    await checkSavedKey(accepted.key.slice(accepted.key.lastIndexOf("-----BEGIN")));
}
