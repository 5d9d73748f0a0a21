// SPDX-License-Identifier: GPL-3.0-or-later
//
// What screens call the names that the program stores. The glossary maps them to the terminal's.

import { _, digits } from "../../common/language";

/** The first administrator has this alias in every film, and nobody else can be given it. */
const FIRST_ADMINISTRATOR = "maker";

/** SL_ENTRUSTED_KEY_LOCKER: the key of this locker is a director's own key. */
export const ENTRUSTED_KEY_LOCKER = "film-key";

/** SL_DEFAULT_LOCKER_NAME */
export const TESTIMONY_LOCKER = "notes";

/** SL_REHEARSAL_LOCKER: in a trust, the person abroad unlocks this empty locker as a test. */
export const REHEARSAL_LOCKER = "rehearsal";

export function personName(alias: string): string {
    return alias === FIRST_ADMINISTRATOR ? _("Administrator")
        : alias.replace(/^daily-key(?=(-\d+)?$)/, _("A key that cannot read"));
}

export function phoneAdvice(): string {
    return _("Never call or write to the phone of a person who may be arrested.");
}

/** Goes with every advice to call `alias`: a thief with the administrator's key uses that name. */
export function phoneAdviceAbout(alias = "") {
    return alias === FIRST_ADMINISTRATOR && phoneAdvice();
}

/** Lockers that share a name are called NAME~DIGITS. */
export function isEntrustedKey(locker = ""): boolean {
    return locker.split("~")[0] === ENTRUSTED_KEY_LOCKER;
}

/** LTEXT-6 */
export function entrustedKeyWarning(): string {
    return _("This person will read everything and act as the director, for ever. Never approve for somebody in the country, or because she asks from there.");
}

/** What a locker holds: "camera footage (part 2)". A name that the user chose stays as it is. */
export function lockerContents(locker: string): string {
    if (isEntrustedKey(locker))
        return _("the director's key");
    const [, first, part] = /^([a-z]+)(?:-([1-9]\d{0,3}))?$/.exec(locker) ?? [];
    const contents = new Map([["camera", _("camera footage")], ["sound", _("sound recordings")],
        ["interviews", _("interviews")], ["notes", _("testimony")]]).get(first);
    if (!contents)
        return locker;
    return part ? _("%s (part %s)").replace("%s", contents).replace("%s", digits(part)) : contents;
}

/**
 * What a trustee's approval allows. It ends the sentence "Somebody asks to".
 * @param locker undefined for a single statement
 */
export function accessTo(locker: string | undefined): string {
    if (locker === undefined)
        return _("read one person's testimony, for ever");
    if (isEntrustedKey(locker))
        return _("get the director's key, for ever");
    const access = new Map([["camera", _("watch all camera footage, for ever")],
        ["sound", _("hear all sound recordings, for ever")],
        ["interviews", _("watch all interviews, for ever")],
        ["notes", _("read all testimony, for ever")]]);
    return access.get(locker) ??
        _("see everything in “%s”, for ever").replace("%s", () => lockerContents(locker));
}
