// SPDX-License-Identifier: GPL-3.0-or-later
//
// Offers the pages that other people need: the trustee's page, and the app.

import { type Content, make } from "../common/dom";
import { type Icon } from "../common/icons";
import { _ } from "../common/language";
import { type AnswerOf } from "../ui/core/answers";
import { actions, back } from "../ui/core/controls";
import { host } from "../ui/core/host";
import { answerOf, begin, ending } from "../ui/core/jobs";
import { problemOf } from "../ui/core/messages";
import { heading, pageHead, small, soft, tile } from "../ui/core/parts";
import { type Back, moment, question, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { warningNotes } from "../ui/core/warnings";
import { type PageJob } from "../ui/people/answers";
import { appComparison } from "../ui/people/app_comparison";

/** `address` opens the page, and is absent if the job failed. */
type WrittenPage = AnswerOf<PageJob> & { address?: string };

async function writePage(job: PageJob): Promise<WrittenPage> {
    const begun = await within(begin(job, {}));
    const answer = await within(ending(begun));
    const { text } = await within(host.post("/ticket", { run: begun.run }));
    const { ticket } = answerOf<{ ticket?: string }>(text);
    return { ...answer, address: ticket && "/ticket/" + ticket };
}

/** The app runs only from a file, and its receiver compares it with the system's own tool. */
function pageLinks(page: WrittenPage, file: string) {
    const isApp = file === "app.html";
    return !page.address ? problemOf(page) : [actions(
        !isApp && make("a button", { href: page.address, target: "_blank", rel: "noopener" },
            say(_("Open %s"), file)),
        make("a button", { href: page.address, download: file },
            _("Save the page to give to someone"))),
    isApp ? [appComparison(), small(make("code", { id: "app-sha256", dir: "ltr" }, page.sha256))]
        : small(say(_("The page's fingerprint, to read aloud: %s"), page.digits)),
    warningNotes(page)];
}

export async function showPagesForOthers(): Promise<void> {
    moment();
    const trustee = await writePage("trustee-page"), app = await writePage("app-page");
    const panel = (sign: Icon, title: string, content: Content) =>
        make("section card stack", {}, tile(sign), heading(title), content);
    await question<Back>("others", (done) => [pageHead(_("Pages for other people"),
        _("Each page is one file. It opens in any browser, without installing Safelight.")),
    make("div two", {},
        panel("shield", _("For a trustee, or the recipient of an encrypted clip"),
            pageLinks(trustee, "safelight.html")),
        panel("laptop", _("For an editor on a Mac or Windows, or a trustee who votes"),
            pageLinks(app, "app.html"))),
    soft(_("The page for witnesses is under Publish, then Testimony.")), back(done)]);
}
