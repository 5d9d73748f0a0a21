// SPDX-License-Identifier: GPL-3.0-or-later
//
// Two screens: what each possible raid would take, as `status` reports it; and the pages to give to
// trustees and witnesses.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { awayWords, unmountedDisks } from "../backup/disk_trouble";
import { button } from "../core/controls";
import { diskOf } from "../core/disks";
import { host } from "../core/host";
import { answerOf, begin, ending, run } from "../core/jobs";
import { readers, writers } from "../core/keys";
import { details, problemOf, trouble } from "../core/messages";
import { big, heading, soft, warning } from "../core/parts";
import { pathOf } from "../core/paths";
import { go, moment, show, within } from "../core/screen";
import { session } from "../core/session";
import { named, say } from "../core/text";
import { type Told } from "../core/told";
import { raidLines } from "./raid_lines";

/** A kit will do for both. What is unlocked already is taken without a question. */
async function anyKey() {
    const open = readers().map((key) => session.unlocked.get(key.id)).find(Boolean) || session.key;
    return open || chooseKey(() => [...new Set([...writers(), ...readers()])], "no-kit", noKit);
}

async function oneRaid() {
    const key = await anyKey();
    moment();
    const status = await run("status", {}, key);
    if (status.exit !== 0) {
        await trouble(() => _("What would one raid take?"), status);
        return go(oneRaid);
    }
    const away = status.keepers.filter((one: Told) => one.away && !one.lost);
    const present = away.some((one: Told) => diskOf(pathOf(one, "place")));
    return show("raid", () => [heading(_("What would one raid take?")),
        away.length > 0 && [warning([awayWords(away.map((one: Told) => one.name),
            present), " ", _("These keepers are not counted below.")]), unmountedDisks()],
        status.only_key === "yes" && make("div tape", {}, make("p", {},
            _("The key has no copy yet"), ". ", _("If the only key is lost, the film is lost."))),
        raidLines(status),
        button("again", _("Check again"), () => go(oneRaid))]);
}

// ---- for others ----

/**
 * Have a page written, and give the link that opens it.
 * @returns with `address`, or with what failed
 */
async function pageFor(...what: Parameters<typeof begin>): Promise<Told> {
    const begun = await within(begin(...what));
    const answer = await within(ending(begun));
    const { ticket } = answerOf((await within(host.post("/ticket", { run: begun.run }))).text);
    return { ...answer, address: ticket && "/ticket/" + ticket };
}

function links(page: Told, file: string) {
    return !page.address ? [problemOf(page)] : [
        make("a button", { href: page.address, target: "_blank", rel: "noopener" },
            say(_("Open %s"), file)),
        make("a button", { href: page.address, download: file },
            _("Save the page to give to someone")),
        soft(say(_("The page's fingerprint, to read aloud: %s"), page.digits))];
}

function hasNotes(key?: Told) {
    return (key?.lockers || []).some((one: Told) => one.locker === "notes");
}

/** @param key undefined: none is unlocked yet */
function withoutNotes(key?: Told) {
    return key ? make("p", {},
        _("This key has no locker called notes. Testimony needs a locker of its own."), " ",
        _("Otherwise all who can unlock the footage, even the editor, could read testimony."),
        " ",
        _("Ask a friend abroad to set up a locker for testimony and send you its page."))
        : button("unlock", _("Continue"), () => anyKey().then(forOthers));
}

/** @param key testimony is encrypted only to its locker `notes`, never to the footage's */
async function forOthers(key: Told = [session.key, ...session.unlocked.values()].find(hasNotes) || session.key ||
    [...session.unlocked.values()][0]) {
    moment();
    const trustee = await pageFor("trustee-page", {}), app = await pageFor("app-page", {});
    const tell = hasNotes(key) ? await pageFor("tell-page", {}, key) : undefined;
    show("others", () => [heading(_("Pages for other people")),
        big(_("Each page is one file. It opens in any browser, without installing Safelight.")),
        make("div box", {}, heading(_("For a trustee, or the recipient of an encrypted clip")),
            links(trustee, "safelight.html")),
        make("div box", {}, heading(_("For an editor on a Mac or Windows, or a trustee who votes")),
            links(app, "app.html").slice(app.address ? 1 : 0)), // it runs only from a file
        make("div box", {}, heading(_("For a witness who wants to give testimony")),
            tell ? [links(tell, "tell.html"),
                soft(_("Encrypted for:"), " ", named(tell.locker || "")),
                tell.doubt && details([tell.doubt])] : withoutNotes(key))]);
}
