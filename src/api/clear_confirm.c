/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight offload --clear`: asks for confirmation before an offload, and finishes an interrupted
 * clearing of a card that has no clips left. offload/clearing.c does the clearing that follows a
 * verdict.
 */
#include "api/clear_confirm.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "production/production.h"

/* ---- Asking, before an offload, whether to overwrite the card ---- */

static struct sl_clear_args make_clear_args(struct sl *sl, const struct sl_reporter *reporter,
                                            const char *card, const char *roll)
{
    return (struct sl_clear_args){
        .os = sl_context_os(sl), .reporter = reporter, .card = card, .roll = roll
    };
}

/* Decides whether the card can be overwritten, and asks the user. An unreadable card is not an
 * error here, because its offload reports the cause more precisely. */
static sl_rc confirm_card_overwrite(struct sl *sl, const struct sl_offload *job,
                                    const struct sl_queued *card, struct sl_clear_consent *ret,
                                    struct sl_err *err)
{
    const struct sl_reporter reporter = sl_context_reporter(sl);
    const struct sl_clear_args args = make_clear_args(sl, &reporter, card->card, card->roll);
    bool confirmed = true;

    ret->refusal = SL_CLEAR_NOT_WHOLE_CARD;
    if (sl_clear_inspect_card(&args, &ret->snapshot, NULL) != SL_OK)
        return sl_check_cancelled(sl, err);
    ret->refusal = sl_clear_check_card_conditions(&ret->snapshot.facts);
    if (ret->refusal != SL_CLEAR_ALLOWED)
        sl_warn(sl, SL_TAG("card-not-cleared"),
                _("card '%s' will not be overwritten with zeros: %s"),
                sl_printable(card->card).text, sl_clear_refusal_message(ret->refusal));
    else if (job->dry_run)
        sl_log(sl, SL_LEVEL_INFO,
               _("card '%s' can be overwritten with zeros once it is safe to format"),
               sl_printable(card->card).text);
    else
        SL_TRY(sl_clear_ask_user(&args, &ret->snapshot, false, job->clear_ask, job->clear_ctx,
                                 &confirmed, err));
    return confirmed ? SL_OK
                     : sl_fail(err, SL_E_CANCELLED,
                               _("nothing was done: you did not type yes to overwrite the card"));
}

sl_rc sl_clear_ask_to_overwrite_cards(struct sl *sl, const struct sl_offload *job,
                                      const struct sl_queued *cards, size_t count,
                                      struct sl_clear_consent **ret, struct sl_err *err)
{
    struct sl_clear_consent *consents = NULL;
    sl_rc rc = SL_OK;

    *ret = NULL;
    if (!job->clear)
        return SL_OK;
    consents = calloc(count, sizeof *consents);
    SL_TRY(sl_check_alloc(consents, err));
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        rc = confirm_card_overwrite(sl, job, &cards[i], &consents[i], err);
    if (rc == SL_OK)
        *ret = consents;
    else
        free(consents);
    return rc;
}

/* ---- Overwriting an empty card without an offload ---- */

struct card_snapshots {
    struct sl_clear_snapshot before, after;
};

static sl_rc overwrite_empty_card(const struct sl_clear_args *args,
                                  struct card_snapshots *snapshots, sl_clear_ask *ask, void *ctx,
                                  struct sl_cleared *ret, struct sl_err *err)
{
    bool started = false;

    SL_TRY(sl_clear_inspect_card(args, &snapshots->before, err));
    if (snapshots->before.facts.files > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' contains files, which must be offloaded before it is overwritten\n"
                         "  add --to LOCKER and --roll NAME"),
                       sl_printable(args->card).text);
    struct sl_clear_facts facts = snapshots->before.facts;
    facts.same_card = facts.confirmed = true;
    if (sl_clear_check_all_conditions(&facts) == SL_CLEAR_ALLOWED) {
        SL_TRY(sl_clear_ask_user(args, &snapshots->before, false, ask, ctx, &facts.confirmed, err));
        SL_TRY(sl_clear_inspect_card(args, &snapshots->after, err));
        facts.same_card = sl_clear_is_same_card(&snapshots->before, &snapshots->after);
    }
    enum sl_clear_refusal refusal = sl_clear_check_all_conditions(&facts);
    if (refusal != SL_CLEAR_ALLOWED) {
        sl_clear_record_refusal(ret, refusal);
        return sl_fail_as(err, refusal == SL_CLEAR_UNCONFIRMED ? SL_E_CANCELLED : SL_E_REFUSED,
                          SL_TAG("card-not-cleared"), _("'%s' was not overwritten with zeros: %s"),
                          sl_printable(args->card).text, ret->text);
    }
    struct sl_err cause = { 0 };
    sl_rc rc = sl_clear_erase_card(args, &snapshots->after, &started, &cause);
    if (rc == SL_OK) {
        ret->end = SL_CLEARED_ALL;
        return SL_OK;
    }
    sl_clear_record_failure(ret, started, &cause);
    return sl_fail_from(err, rc, &cause);
}

/* Finishes an interrupted clearing: overwrites a card that has no files left. */
sl_rc sl_clear_resume(struct sl *sl, const char *card, sl_clear_ask *ask, void *ctx,
                      struct sl_cleared *ret, struct sl_err *err)
{
    const struct sl_reporter reporter = sl_context_reporter(sl);
    const struct sl_clear_args args = make_clear_args(sl, &reporter, card, NULL);
    struct card_snapshots *snapshots = calloc(1, sizeof *snapshots);

    *ret = (struct sl_cleared){ 0 };
    SL_TRY(sl_check_alloc(snapshots, err));
    sl_rc rc = overwrite_empty_card(&args, snapshots, ask, ctx, ret, err);
    free(snapshots);
    return rc;
}
