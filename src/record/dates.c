/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Pages of dates, judged and looked through. See dates.h.
 */
#include "record/dates.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/say.h"
#include "record/inside.h"

struct sl_day sl_day_of(int64_t seconds)
{
    struct sl_day day = { "" };
    struct sl_utc at;

    if (seconds != 0 && sl_utc_of(seconds, &at))
        (void)snprintf(day.text, sizeof day.text, "%04u-%02u-%02u", at.year % 10000u,
                       at.month % 100u, at.day % 100u);
    return day;
}

/* ---- one page ---- */

struct judging { /* who has signed it when, each once */
    struct sl_stamp by[SL_DATED_PROOFS_MAX];
    size_t count;
};

/* Of one authority the earliest counts. */
static void note(struct judging *j, const struct sl_stamp *s)
{
    for (size_t i = 0; i < j->count; i++) {
        if (strcmp(j->by[i].signer, s->signer) != 0)
            continue;
        if (s->time < j->by[i].time)
            j->by[i] = *s;
        return;
    }
    j->by[j->count++] = *s;
}

/* The second of them in time: then two had signed. */
static int64_t second(const struct judging *j)
{
    int64_t first = INT64_MAX, next = INT64_MAX;

    for (size_t i = 0; i < j->count; i++) {
        int64_t time = j->by[i].time;
        next = time < first ? first : time < next ? time : next;
        first = time < first ? time : first;
    }
    return j->count < 2 ? 0 : next;
}

sl_rc sl_dated_judge(const struct sl_dated *d, struct sl_view roots, int64_t *since,
                     struct sl_err *err)
{
    uint8_t *page = malloc(SL_DATED_PAGE_BYTES), hash[SL_SHA256_BYTES];
    struct judging j = { .count = 0 };
    sl_rc rc = SL_E_REFUSED;

    SL_TRY(sl_have(page, err));
    sl_dated_page(d, page);
    sl_sha256_of((struct sl_view){ page, SL_DATED_PAGE_BYTES }, hash);
    free(page);
    for (size_t i = 0; i < d->count; i++) {
        struct sl_stamp s;
        if (d->proofs[i].kind != SL_DATED_RFC3161) /* of a later version */
            continue;
        rc = sl_stamp_check(d->proofs[i].bytes, hash, NULL, roots, &s, err);
        if (rc == SL_OK)
            note(&j, &s);
    }
    if (j.count == 0)
        return rc == SL_E_REFUSED || rc == SL_E_BROKEN
                   ? sl_fail(err, SL_E_REFUSED, _("nobody who is known has signed this page"))
                   : rc;
    *since = second(&j);
    return SL_OK;
}

/* ---- all of them ---- */

void sl_dates_clear(struct sl_dates *d)
{
    for (size_t i = 0; i < d->count; i++)
        sl_buf_clear(&d->at[i].bytes);
    free(d->at);
    *d = (struct sl_dates){ 0 };
}

static sl_rc read_one(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_view roots,
                      struct sl_dated_page *ret, struct sl_err *err)
{
    ret->bytes = sl_buf_upto(SL_SLIP_BYTES);
    SL_TRY(sl_journal_care(j, e, &ret->bytes, err));
    SL_TRY(sl_dated_read(sl_buf_view(&ret->bytes), &ret->d, err));
    return sl_dated_judge(&ret->d, roots, &ret->since, err);
}

/* Whoever wrote the entry, a date is that of its proofs (DATED-5). */
sl_rc sl_dates_read(struct sl *sl, struct sl_journal *j, struct sl_view roots, struct sl_dates *ret,
                    struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        void *at = ret->at;
        if (e.kind != SL_ENTRY_DATED || e.unread || e.malformed)
            continue;
        SL_TRY(sl_go_on(sl, err));
        SL_TRY(sl_grow(&at, ret->count, &ret->room, sizeof *ret->at, err));
        ret->at = at;
        struct sl_dated_page *page = &ret->at[ret->count];
        *page = (struct sl_dated_page){ 0 };
        if (read_one(j, &e, roots, page, NULL) == SL_OK)
            ret->count++;
        else
            sl_buf_clear(&page->bytes);
    }
    return sl_journal_sound(j, err);
}

/* ---- lines ---- */

/* DATED-2 */
sl_rc sl_entry_line_of(const struct sl_vault *v, const struct sl_journal_entry *e,
                       struct sl_told_lines *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *care = NULL;

    SL_TRY(sl_age_identity_secret(v->care_identity, &care, err));
    sl_dated_salt(sl_secret_expose(care), e->says->hash, ret->entry_salt);
    sl_dated_line(ret->entry_salt, (struct sl_view){ e->says->hash, SL_SHA256_BYTES }, ret->entry);
    return SL_OK;
}

/* DATED-3 */
sl_rc sl_told_lines_of(const struct sl_vault *v, const struct sl_told *t, struct sl_told_lines *ret,
                       struct sl_err *err)
{
    const struct sl_age_identity *by = t->locker >= 0 ? v->locker_identities[t->locker] : v->person;
    SL_AUTO_FREE(secret) *own = NULL;

    SL_TRY(sl_entry_line_of(v, t->entry, ret, err));
    SL_TRY(sl_age_identity_secret(by, &own, err));
    sl_dated_salt(sl_secret_expose(own), t->entry->says->hash, ret->salt);
    sl_dated_line(ret->salt, sl_buf_view(&t->body), ret->text);
    return SL_OK;
}

const struct sl_dated_page *sl_dates_of(const struct sl_dates *d, const struct sl_told_lines *l,
                                        bool entry)
{
    const struct sl_dated_page *found = NULL;

    for (size_t i = 0; i < d->count; i++)
        if (d->at[i].since > 0 && (found == NULL || d->at[i].since < found->since) &&
            sl_dated_has(&d->at[i].d, entry ? l->entry : l->text))
            found = &d->at[i];
    return found;
}
