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
#include "context/production.h"

/* ---- before an offload ---- */

static struct sl_clear_in clear_in(struct sl *sl, const struct sl_reporter *voice, const char *card,
                                   const char *roll)
{
    return (struct sl_clear_in){ .os = sl_os_of(sl), .voice = voice, .card = card, .roll = roll };
}

/* What keeps the card from being read its offload tells better. */
static sl_rc wish(struct sl *sl, const struct sl_offload *job, const struct sl_queued *card,
                  struct sl_clear_wish *ret, struct sl_err *err)
{
    const struct sl_reporter voice = sl_vault_reporter(sl);
    const struct sl_clear_in in = clear_in(sl, &voice, card->card, card->roll);
    bool yes = true;

    ret->no = SL_CLEAR_PART;
    if (sl_clear_look(&in, &ret->seen, NULL) != SL_OK)
        return sl_go_on(sl, err);
    ret->no = sl_clear_judge_card(&ret->seen.facts);
    if (ret->no != SL_CLEAR_MAY)
        sl_tell(sl, SL_SAY_WARNING, _("card '%s' will not be overwritten with zeros: %s"),
                sl_show(card->card).text, sl_clear_words(ret->no));
    else if (job->dry_run)
        sl_tell(sl, SL_SAY_INFO,
                _("card '%s' can be overwritten with zeros once it is safe to format"),
                sl_show(card->card).text);
    else
        SL_TRY(sl_clear_put(&in, &ret->seen, false, job->clear_ask, job->clear_who, &yes, err));
    return yes ? SL_OK
               : sl_fail(err, SL_E_CANCELLED,
                         _("nothing was done: you did not type yes to overwrite the card"));
}

sl_rc sl_clear_wishes(struct sl *sl, const struct sl_offload *job, const struct sl_queued *cards,
                      size_t count, struct sl_clear_wish **ret, struct sl_err *err)
{
    struct sl_clear_wish *all = NULL;
    sl_rc rc = SL_OK;

    *ret = NULL;
    if (!job->clear)
        return SL_OK;
    all = calloc(count, sizeof *all);
    SL_TRY(sl_have(all, err));
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        rc = wish(sl, job, &cards[i], &all[i], err);
    if (rc == SL_OK)
        *ret = all;
    else
        free(all);
    return rc;
}

/* ---- without one ---- */

struct rest {
    struct sl_clear_seen seen, now;
};

static sl_rc clear_rest(const struct sl_clear_in *in, struct rest *r, sl_clear_ask *ask, void *who,
                        struct sl_cleared *ret, struct sl_err *err)
{
    bool begun = false;

    SL_TRY(sl_clear_look(in, &r->seen, err));
    if (r->seen.facts.files > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' contains files, which must be offloaded before it is overwritten\n"
                         "  add --to LOCKER and --roll NAME"),
                       sl_show(in->card).text);
    struct sl_clear_facts f = r->seen.facts;
    f.same = f.yes = true;
    if (sl_clear_judge(&f) == SL_CLEAR_MAY) {
        SL_TRY(sl_clear_put(in, &r->seen, false, ask, who, &f.yes, err));
        SL_TRY(sl_clear_look(in, &r->now, err));
        f.same = sl_clear_is_same(&r->seen, &r->now);
    }
    enum sl_clear_no no = sl_clear_judge(&f);
    if (no != SL_CLEAR_MAY) {
        sl_clear_refuse(ret, no);
        return sl_fail(err, no == SL_CLEAR_UNASKED ? SL_E_CANCELLED : SL_E_REFUSED,
                       _("'%s' was not overwritten with zeros: %s"), sl_show(in->card).text,
                       ret->text);
    }
    struct sl_err why = { 0 };
    sl_rc rc = sl_clear_run(in, &r->now, &begun, &why);
    if (rc == SL_OK) {
        ret->end = SL_CLEARED_ALL;
        return SL_OK;
    }
    sl_clear_failed(ret, begun, &why);
    return sl_fail_kind(err, sl_fail(err, rc, "%s", why.text), why.kind);
}

sl_rc sl_clear_rest(struct sl *sl, const char *card, sl_clear_ask *ask, void *who,
                    struct sl_cleared *ret, struct sl_err *err)
{
    const struct sl_reporter voice = sl_vault_reporter(sl);
    const struct sl_clear_in in = clear_in(sl, &voice, card, NULL);
    struct rest *r = calloc(1, sizeof *r);

    *ret = (struct sl_cleared){ 0 };
    SL_TRY(sl_have(r, err));
    sl_rc rc = clear_rest(&in, r, ask, who, ret, err);
    free(r);
    return rc;
}
