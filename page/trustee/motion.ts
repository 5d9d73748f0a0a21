// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows a motion to replace the administrator or the trustees. The page cannot vote.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { heading, warning } from "../ui/core/parts";
import { named, say } from "../ui/core/text";
import { compareReceivedApp, howToSeeSha256 } from "../ui/people/app_comparison";
import { call } from "./calls";
import { codeGrid, paragraph, step, title } from "./screens";

export async function showMotion(file: Uint8Array) {
    const motion = await call("page_read_motion", file);
    const people = Array.from({ length: Number(motion.count ?? 1) }, (_unused, i) => i + 1);
    await step("motion", () => [
        title("people", motion.need
            ? _("Motion: new trustees replace you and the other current trustees")
            : say(_("Motion: %s replaces all current administrators of the film"),
                motion["who-1"])),
        paragraph(motion.need
            ? say(_("Any %1$s of these %2$s people will be able to unlock the whole film, for ever."),
                Number(motion.need), people.length)
            : _("An administrator decides who works on the film, and where it is stored. An administrator cannot unlock the footage alone.")),
        paragraph(_("These people are proposed. Call each of them, on a number that you already have. Each must read you the verification code under their name:")),
        warning(_("If any number differs, do not vote for the motion, and tell the other trustees.")),
        people.map((i) => make("div stack", {}, heading(named(motion[`who-${i}`])),
            codeGrid("code-" + i,
                { words: motion[`words-${i}`], numbers: motion[`numbers-${i}`] }))),
        heading(_("If you want to vote for the motion")),
        paragraph(_("You cannot vote on this page. To vote, ask anybody in the team for the Safelight app and a journal file. The app accepts your key file."),
            " ", compareReceivedApp()),
        howToSeeSha256(),
        paragraph(_("To oppose the motion, do nothing. You do not have to tell anybody."))]);
}
