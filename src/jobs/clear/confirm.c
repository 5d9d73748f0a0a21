/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks the user to confirm clearing a card, with its description and a time estimate, and records
 * why clearing was refused or failed.
 */
#include <stdio.h>

#include "base/message.h"
#include "clear/clear.h"

/* The write speeds of the fastest cards and readers, and of ordinary ones. */
#define FAST_BYTES_PER_MINUTE UINT64_C(5400000000)
#define SLOW_BYTES_PER_MINUTE UINT64_C(1800000000)

static unsigned estimate_minutes(uint64_t bytes, uint64_t bytes_per_minute)
{
    uint64_t rounded = (bytes + bytes_per_minute / 2) / bytes_per_minute;

    return rounded == 0 ? 1 : rounded < UINT32_MAX ? (unsigned)rounded : UINT32_MAX;
}

sl_rc sl_clear_ask_user(const struct sl_clear_args *args, const struct sl_clear_snapshot *snapshot,
                        bool offered, sl_clear_ask *ask, void *ctx, bool *confirmed,
                        struct sl_err *err)
{
    const struct sl_clear_about about = {
        .card = args->card,
        .roll = args->roll,
        .vendor = snapshot->camera.display_name,
        .clips = snapshot->camera.clips,
        .bytes = snapshot->bytes,
        .min_minutes = estimate_minutes(snapshot->bytes, FAST_BYTES_PER_MINUTE),
        .max_minutes = estimate_minutes(snapshot->bytes, SLOW_BYTES_PER_MINUTE),
        .offered = offered
    };

    *confirmed = ask == NULL;
    return ask == NULL ? SL_OK : ask(ctx, &about, confirmed, err);
}

void sl_clear_record_refusal(struct sl_cleared *to, enum sl_clear_refusal refusal)
{
    struct sl_err cause = { 0 };

    (void)sl_clear_fail_refused(&cause, SL_E_REFUSED, refusal);
    sl_clear_record_failure(to, false, &cause);
}

void sl_clear_record_failure(struct sl_cleared *to, bool modified, const struct sl_err *cause)
{
    to->end = modified ? SL_CLEARED_HALF : SL_CLEARED_REFUSED;
    (void)snprintf(to->kind, sizeof to->kind, "%s",
                   cause->kind[0] != '\0' ? cause->kind : "failed");
    SL_SET_MESSAGE(to->text, SL_CAUSE(cause), "%s", cause->text);
}
