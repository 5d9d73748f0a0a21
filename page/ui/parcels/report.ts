// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the receiver reports to the sender: the codes, and the parcels that are missing.

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { save } from "../../common/hand_on";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, button } from "../core/controls";
import { folded, listPanel, pill, row, small, tile } from "../core/parts";
import { draw } from "../core/screen";
import { sessionState } from "../core/session";
import { facts, percent, say } from "../core/text";
import { type ReceivedRoll } from "./answers";
import { lateParcelRow } from "./arrivals";
import { firstRows, readOut } from "./parts";

const copying = sessionState(() => ({ message: "", worked: false }));

/** The message of `receive`, in the screen's language. `send --arrived` reads it in any. */
function messageForSender({ rolls = [], series, closing }: AnswerOf<"receive">) {
    const line = (text: string, ...values: unknown[]) =>
        text.replace(/%s/g, () => String(values.shift()));
    return [...rolls.map((roll) => roll.code),
        rolls.some((roll) => roll.code && roll.opened_by === "nobody") &&
            _("no key known here opens some rolls: tell the administrator"),
        ...series.map((one) => one.again
            ? line(_("parcel numbers to send again: %s (series %s)"), one.again, one.series)
            : one.count_is_last && line(_("last parcel: %s (series %s)"), one.count, one.series)),
        closing].filter(Boolean).join("\n");
}

/** The text stays selected, in case the browser refuses to copy it. */
export function messageToCopy(answer: AnswerOf<"receive">, kind = "") {
    const words = messageForSender(answer), request = answer.cut?.request ?? "";
    const message = words + "\n" + request;
    const copy = () => {
        getSelection()?.selectAllChildren(part("message"));
        Object.assign(copying(), { message, worked: document.execCommand("copy") });
        draw();
    };
    return make("div stack parcel-message", {},
        actions(button("copy-message", _("Copy the message"), copy, kind),
            button("save-message", _("Save the message as a file"),
                () => save(message, "message.txt")),
            make("small", { role: "status" }, copying().message === message &&
                (copying().worked ? _("Copied. Paste it into a message to the sender.")
                    : _("Press Ctrl+C to copy it.")))),
        make("p paper", { id: "message", tabindex: 0 },
            words.split(/(\s)/).map((word) => !word.trim() ? word
                : make("span", /^([\d,-]+$|\[)/.test(word) ? { dir: "ltr" } : {}, word)),
            request && ["\n", _("The cut needs these originals:"), " ",
                make("code request-lines", { dir: "ltr" }, request)]));
}

function receivedRollRow(roll: ReceivedRoll) {
    const name = [_("Roll"), " ", readOut(roll.number)];
    if (roll.state === "arrived")
        return row(tile("film"), make("bdi arrival-code", { dir: "ltr" }, roll.code), name,
            pill(_("Arrived"), "check"));
    const isOrdinary = roll.state === "absent" || roll.state === "partial";
    return make("div row", {}, make("div grow", {}, small(name)), pill({
        absent: _("Has not come"),
        partial: facts(_("Incomplete"),
            roll.arrived_packs < roll.packs && percent(roll.arrived_packs / roll.packs)),
        unfinished: _("Backup not finished"),
        untrusted: _("Unconfirmed or blocked"),
        misread: _("The card was misread"),
    }[roll.state], isOrdinary ? "clock" : "alert", isOrdinary ? "" : "warn"));
}

/** @param kind of the button that copies the message */
export function reportPanel(answer: AnswerOf<"receive">, kind = "") {
    const { rolls = [] } = answer, hasOtherSets = Boolean(answer.keepers?.other_sets.length);
    const absent = rolls.filter((roll) => roll.state === "absent" && !hasOtherSets);
    return listPanel(_("Send this to the sender"), "",
        messageToCopy(answer, kind),
        answer.series.map((one) => one.again !== "" && lateParcelRow(one.series, one.again)),
        firstRows(rolls.filter((roll) => roll.state === "arrived" && roll.new)
            .map(receivedRollRow)),
        firstRows(rolls.filter((roll) => roll.state !== "arrived" && roll.state !== "absent")
            .map(receivedRollRow)),
        absent.length > 0 && folded(facts(_("Has not come"), say(_("Rolls: %s"), absent.length)),
            absent.map(receivedRollRow)));
}
