// SPDX-License-Identifier: GPL-3.0-or-later
//
// Two screens: what each possible raid would take, as `status` reports it; and the pages to give to
// trustees and witnesses.
"use strict";

/* global _, answerOf, awayWords, begin, big, button, chooseKey, diskOf, ending, go,
   heading, held, itSaid, make, moment, named, noKit, pathOf, post, raidLines, readers, run, say,
   show, soft, trouble, unmountedDisks, warning, whatFailed, within, writers, writing */
/* exported forOthers, oneRaid */

/** A kit will do for both. What is unlocked already is taken without a question. */
async function anyKey() {
    const open = readers().map((key) => held.get(key.id)).find(Boolean) || writing.key;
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
    const away = status.keepers.filter((/** @type {Told} */ one) => one.away && !one.lost);
    const present = away.some((/** @type {Told} */ one) => diskOf(pathOf(one, "place")));
    return show("raid", () => [heading(_("What would one raid take?")),
        away.length > 0 && [warning([awayWords(away.map((/** @type {Told} */ one) => one.name),
            present), " ", _("These keepers are not counted below.")]), unmountedDisks()],
        status.only_key === "yes" && make("div tape", {}, make("p", {},
            _("The key has no copy yet"), ". ", _("If the only key is lost, the film is lost."))),
        raidLines(status),
        button("again", _("Check again"), () => go(oneRaid))]);
}

// ---- for others ----

/**
 * Have a page written, and give the link that opens it.
 * @param {Parameters<typeof begin>} what
 * @returns {Promise<Told>} with `address`, or with what failed
 */
async function pageFor(...what) {
    const begun = await within(begin(...what));
    const answer = await within(ending(begun));
    const { ticket } = answerOf((await within(post("/ticket", { run: begun.run }))).text);
    return { ...answer, address: ticket && "/ticket/" + ticket };
}

/**
 * @param {Told} page
 * @param {string} file
 */
function links(page, file) {
    return !page.address ? [whatFailed(page)] : [
        make("a button", { href: page.address, target: "_blank", rel: "noopener" },
            say(_("Open %s"), file)),
        make("a button", { href: page.address, download: file },
            _("Save the page to give to someone")),
        soft(say(_("The page's fingerprint, to read aloud: %s"), page.digits))];
}

/** @param {Told} [key] */
function hasNotes(key) {
    return (key?.lockers || []).some((/** @type {Told} */ one) => one.locker === "notes");
}

/** @param {Told} [key] undefined: none is unlocked yet */
function withoutNotes(key) {
    return key ? make("p", {},
        _("This key has no locker called notes. Testimony needs a locker of its own."), " ",
        _("Otherwise all who can unlock the footage, even the editor, could read testimony."),
        " ",
        _("Ask a friend abroad to set up a locker for testimony and send you its page."))
        : button("unlock", _("Continue"), () => anyKey().then(forOthers));
}

/** @param {Told} [key] testimony is encrypted only to its locker `notes`, never to the footage's */
async function forOthers(key = [writing.key, ...held.values()].find(hasNotes) || writing.key ||
    [...held.values()][0]) {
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
                tell.doubt && itSaid([tell.doubt])] : withoutNotes(key))]);
}
