// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the screens say about a revocation, which asks nothing about the key's work (ASK-2), and
// about the keepers that lack it (ASK-4).

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { button, stateCard } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { hasKind, messageLines } from "../core/messages";
import { goTo } from "../core/navigation";
import { soft } from "../core/parts";
import { BACK } from "../core/screen";
import { personName } from "../core/terms";
import { listed, say } from "../core/text";
import { warningNotes, warningsOf } from "../core/warnings";
import { taskButton } from "../keepers/parts";
import { startKeeperJob } from "../keepers/runs";
import { type Holder } from "./answers";

type Named = Pick<Holder, "role" | "alias">;

/** The first kit has the film's name, and must not be taken for the film's key. */
export function revocationTitle({ role, alias }: Named) {
    return role === "kit" ? say(_("Revoke the kit “%s”?"), alias)
        : say(_("Revoke the key of %s?"), personName(alias));
}

export function blockedTitle({ role, alias }: Named) {
    return role === "kit" ? say(_("The kit “%s” is blocked"), alias)
        : say(_("The key of %s is blocked"), personName(alias));
}

/** A kit cannot record consent. */
export function keptWorkText(holders: Named[]): Content {
    return holders.length > 0 && [_("The footage and testimony that were stored so far are kept."),
        holders.some((one) => one.role !== "kit") && [" ",
            _("If a blocked person recorded consent, another reviewer must record it again.")]];
}

export function keptWorkNote(holder: Named) {
    return make("p big", { id: "kept-work" }, keptWorkText([holder]));
}

/** An absent disk may have been seized with the key, so only ASK-4's warning asks for one. */
export function revocationNotes(answer: Answer): Content {
    const away = warningsOf(answer).filter((one) => one.kind === "keeper-away-at-revocation")
        .map((one) => String(one.values?.keeper));
    const others = warningNotes({ warning_messages: warningsOf(answer).filter((one) =>
        !(one.kind === "keeper-spooled" && hasKind(one, "disk-gone"))) },
    "keeper-away-at-revocation", "keeper-unreachable");
    return away.length === 0 ? others : [others, soft(say(
        _("Not connected: %s. If more work of this key is found there, it is unconfirmed."),
        listed(away)))];
}

async function sendRevocation(key: Key) {
    if (await host.chooseKeepers(true) !== BACK)
        await startKeeperJob("send", {}, key);
}

/** For Home, where the warning sends the user. */
export function unsentRevocationCard(status: Answer) {
    const warnings = warningsOf(status).filter((one) => hasKind(one, "block-not-spread"));
    return warnings.length > 0 && stateCard({ id: "unsent-revocation" }, {
        sign: ["alert", "warn"], title: _("A blocked key may still work"),
        text: messageLines(warnings),
        buttons: [taskButton("send-revocation", _("Send the revocation"), sendRevocation),
            button("lost-keeper", _("See the keepers"), () => goTo("keepers"), "link")] });
}
