// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks how much to send tonight, and proposes enough for the proxy clips and the sound.

import { make } from "../../common/dom";
import { _, locale } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { typed } from "../core/controls";
import { amount, APART } from "../core/text";

const BYTES_PER_SECOND = 250_000; // 2 Mbit/s, as in src/programs/cli/send_parcels.c
export const HOUR_BYTES = 3600 * BYTES_PER_SECOND;
const NIGHT_BYTES = 12 * HOUR_BYTES;
const EVERYTHING = 1e15;
const BUDGETS = [1 / 12, 0.25, 0.5, 1, 1.5, 2, 3, 4, 6, 8, 12, 24, 60, 120]
    .map((hours) => Math.round(hours * HOUR_BYTES));

export function uploadTime(bytes: number) {
    const seconds = bytes / BYTES_PER_SECOND;
    const [unit, size] = seconds > 72 * 3600 ? ["day", 86400]
        : seconds > 5400 ? ["hour", 3600] : ["minute", 60];
    return new Intl.NumberFormat(locale(), { style: "unit", unit, unitDisplay: "long" })
        .format(Math.ceil(seconds / size));
}

/** It adds few originals: any that are not uploaded tonight would delay tomorrow's proxy clips. */
export function proposedBudget(earlyBytes = 0) {
    const wanted = Math.min(Math.max(earlyBytes, HOUR_BYTES), NIGHT_BYTES);
    return BUDGETS.find((bytes) => bytes >= wanted) ?? NIGHT_BYTES;
}

export function budgetField(plan: AnswerOf<"try-parcels">, budget: number,
    choose: (budget: number) => void) {
    const all = plan.bytes + plan.left_bytes, isAll = plan.left_bytes === 0;
    const text = (bytes: number) => amount(bytes) + APART + uploadTime(bytes);
    const offered = BUDGETS.filter((bytes) => bytes < all || (bytes === budget && !isAll));
    return make("label field", {}, _("How much can you upload tonight?"),
        make("select", { id: "budget", onchange: () => choose(Number(typed("budget"))) },
            offered.map((value) =>
                make("option", { value, selected: value === budget }, text(value))),
            make("option", { value: EVERYTHING, selected: !offered.includes(budget) },
                _("All that is waiting") + APART + text(all))));
}
