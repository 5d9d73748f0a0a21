// SPDX-License-Identifier: GPL-3.0-or-later
//
// The box on a card's form with which the user declares that the card's empty or missing clips are
// not needed (SAFE-36).

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { hasKind } from "../core/messages";
import { small } from "../core/parts";
import { sessionState } from "../core/session";
import { type Disk } from "../core/world";

/** Differs for each card that is put in, so that no declaration passes to the next one. */
type FormIdentity = string | symbol;

const declared = sessionState(() => new Set<FormIdentity>());

export function hasLostClips(card?: Partial<Disk>) {
    return card?.notice_messages?.some((message) => hasKind(message, "card-lost-clips")) ?? false;
}

export function areClipsNotNeeded(card: Partial<Disk>, form: FormIdentity) {
    return hasLostClips(card) && declared().has(form);
}

/** Put this below the notices, which name the clips. */
export function lostClipsChoice(card: Partial<Disk>, form: FormIdentity) {
    const onchange = ({ target }: Event) =>
        (target as HTMLInputElement).checked ? declared().add(form) : declared().delete(form);
    return hasLostClips(card) && make("label check lost-clips", {},
        make("input", { type: "checkbox", autocomplete: "off", "data-does": "not-needed",
            checked: declared().has(form), onchange }),
        make("span", {}, make("b", {}, _("The empty or missing clips are not needed")),
            small(_("Otherwise the other clips are copied, but the card will not be safe to format."))));
}
