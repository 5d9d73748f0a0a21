// SPDX-License-Identifier: GPL-3.0-or-later
//
// Offers the pages that other people need: the trustee's page, the app, and the page for testimony.

import { type Content, make } from "../common/dom";
import { type Icon } from "../common/icons";
import { _ } from "../common/language";
import { type AnswerOf } from "../ui/core/answers";
import { actions, back, button } from "../ui/core/controls";
import { host } from "../ui/core/host";
import { answerOf, begin, ending } from "../ui/core/jobs";
import { type Key, readers, writers } from "../ui/core/keys";
import { messageList, problemOf } from "../ui/core/messages";
import { big, heading, pageHead, small, tile, warning } from "../ui/core/parts";
import { type Back, BACK, moment, question, within } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { lockerContents } from "../ui/core/terms";
import { named, say } from "../ui/core/text";
import { warningNotes } from "../ui/core/warnings";
import { type PageJob } from "../ui/people/answers";
import { appComparison } from "../ui/people/app_comparison";

/** `address` opens the page, and is absent if the job failed. */
type WrittenPage = AnswerOf<PageJob> & { address?: string };

async function writePage(job: PageJob, key?: Key): Promise<WrittenPage> {
    const begun = await within(begin(job, {}, key));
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

/** Testimony is encrypted only to the locker `notes`, never to the footage's. */
function hasNotesLocker(key: Key) {
    return key.lockers.some((one) => one.locker === "notes");
}

function testimonyLinks(page?: WrittenPage) {
    return page ? [pageLinks(page, "tell.html"),
        page.locker && small(_("Encrypted for:"), " ", named(lockerContents(page.locker))),
            page.doubt_message && [
            warning(_("Give this page to nobody until the trustees have accepted.")),
            messageList([page.doubt_message])]]
        : big(_("This film was set up without testimony, which needs a key of its own."), " ",
            _("Otherwise all who can unlock the footage, even the editor, could read testimony."),
            " ", _("Ask a friend abroad to set up a film with testimony and send you its page."));
}

export async function showPagesForOthers(key = session.key): Promise<void> {
    moment();
    const trustee = await writePage("trustee-page"), app = await writePage("app-page");
    const testimony = key && hasNotesLocker(key) ? await writePage("tell-page", key) : undefined;
    const panel = (sign: Icon, title: string, content: Content) =>
        make("section card stack", {}, tile(sign), heading(title), content);
    if (await question<void | Back>("others", (done) => [pageHead(_("Pages for other people"),
        _("Each page is one file. It opens in any browser, without installing Safelight.")),
    make("div three", {},
        panel("shield", _("For a trustee, or the recipient of an encrypted clip"),
            pageLinks(trustee, "safelight.html")),
        panel("laptop", _("For an editor on a Mac or Windows, or a trustee who votes"),
            pageLinks(app, "app.html")),
        panel("paper", _("For a witness who wants to give testimony"),
            key ? testimonyLinks(testimony) : button("unlock", _("Continue"), done))),
    back(done)]) === BACK)
        return;
    const chosen =
        await host.chooseKey({ among: () => [...new Set([...writers(), ...readers()])] });
    await showPagesForOthers(chosen === BACK ? undefined : chosen);
}
