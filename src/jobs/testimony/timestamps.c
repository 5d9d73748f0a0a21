/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies the timestamped pages in the journal, computes a testimony's lines (salted hashes), and
 * finds the earliest page that has them.
 */
#include "testimony/timestamps.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "testimony/internal.h"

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

void sl_dated_hash(const struct sl_dated *d, uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t text[SL_DATED_PAGE_BYTES];

    sl_dated_page(d, text);
    sl_sha256_of((struct sl_view){ text, sizeof text }, ret);
}

int64_t sl_dated_time(const struct sl_dated_page *page)
{
    return page->since != 0 ? page->since : page->unchecked;
}

bool sl_dated_has_root(const struct sl_dated *d, struct sl_view root)
{
    for (size_t i = 0; i < d->count; i++)
        if (d->proofs[i].kind == SL_DATED_ROOT && d->proofs[i].bytes.len == root.len &&
            memcmp(d->proofs[i].bytes.at, root.at, root.len) == 0)
            return true;
    return false;
}

void sl_dated_page_clear(struct sl_dated_page *page)
{
    for (size_t i = 0; i < SL_DATED_PROOFS_MAX; i++)
        sl_buf_clear(&page->replies[i].root);
    sl_buf_clear(&page->bytes);
}

/* DATED-7. A root in the entry is only passed on to exports: any member can write one. */
static sl_rc judge_reply(struct sl_dated_page *page, size_t which, struct sl_view roots,
                         struct sl_kept_roots *kept, struct sl_err *err)
{
    const struct sl_view bytes = page->d.proofs[which].bytes;
    struct sl_dated_reply *r = &page->replies[which];
    const bool intact = sl_stamp_claim(bytes, page->hash, &r->stamp, NULL) == SL_OK;

    r->root = sl_buf_upto(SL_STAMP_ROOT_MAX);
    if (intact && sl_kept_roots_find(kept, bytes, &r->root)) {
        r->state = SL_REPLY_CHECKED;
    } else if (sl_stamp_check(bytes, page->hash, NULL, roots, &r->stamp, NULL) == SL_OK) {
        r->state = SL_REPLY_CHECKED;
        SL_TRY(sl_stamp_root(bytes, roots, true, &r->root, err));
        sl_kept_roots_add(kept, bytes, sl_buf_view(&r->root));
    } else if (intact) {
        r->state = SL_REPLY_UNCHECKED;
        for (size_t i = 0; i < page->d.count && r->root.len == 0; i++)
            if (page->d.proofs[i].kind == SL_DATED_ROOT)
                (void)sl_stamp_root(bytes, page->d.proofs[i].bytes, false, &r->root, NULL);
    }
    return SL_OK;
}

sl_rc sl_dated_judge(struct sl_dated_page *page, struct sl_view roots, struct sl_kept_roots *kept,
                     struct sl_err *err)
{
    struct judging checked = { .count = 0 }, all = { .count = 0 };

    sl_dated_hash(&page->d, page->hash);
    for (size_t i = 0; i < page->d.count; i++) {
        const struct sl_dated_reply *r = &page->replies[i];
        if (page->d.proofs[i].kind != SL_DATED_RFC3161)
            continue;
        SL_TRY(judge_reply(page, i, roots, kept, err));
        if (r->state == SL_REPLY_CHECKED)
            note(&checked, &r->stamp);
        if (r->state != SL_REPLY_NONE)
            note(&all, &r->stamp);
    }
    page->since = second(&checked);
    page->unchecked = page->since == 0 && page->trusted ? second(&all) : 0;
    return SL_OK;
}

/* ---- all of them ---- */

void sl_dates_clear(struct sl_dates *d)
{
    for (size_t i = 0; i < d->count; i++)
        sl_dated_page_clear(&d->at[i]);
    free(d->at);
    *d = (struct sl_dates){ 0 };
}

/* Whoever wrote the entry, a date is that of its proofs (DATED-5). */
sl_rc sl_dates_read(struct sl_journal *j, struct sl_view roots, struct sl_kept_roots *kept,
                    struct sl_dates *ret, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        void *at = ret->at;
        if (e.kind != SL_ENTRY_DATED || e.unread || e.malformed)
            continue;
        SL_TRY(sl_go_on(kept->sl, err));
        SL_TRY(sl_grow(&at, ret->count, &ret->room, sizeof *ret->at, err));
        ret->at = at;
        struct sl_dated_page *page = &ret->at[ret->count++];
        *page = (struct sl_dated_page){ .bytes = sl_buf_upto(SL_SLIP_BYTES),
                                        .trusted = e.trust == SL_TRUST_YES };
        if (sl_journal_care(j, &e, &page->bytes, NULL) == SL_OK &&
            sl_dated_read(sl_buf_view(&page->bytes), &page->d, NULL) == SL_OK)
            SL_TRY(sl_dated_judge(page, roots, kept, err));
        if (sl_dated_time(page) <= 0)
            sl_dated_page_clear(&ret->at[--ret->count]);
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

/* Several entries may hold one page. A revoked key must not replace it with a damaged copy. */
static unsigned rank(const struct sl_dated_page *page)
{
    unsigned roots = 0;

    for (size_t i = 0; i < page->d.count; i++)
        roots += page->replies[i].root.len > 0 ? 1 : 0;
    return roots + (page->trusted ? SL_DATED_PROOFS_MAX : 0);
}

static bool is_better(const struct sl_dated_page *page, const struct sl_dated_page *than,
                      const struct sl_told_lines *l)
{
    if (than == NULL || sl_dated_time(page) != sl_dated_time(than))
        return than == NULL || sl_dated_time(page) < sl_dated_time(than);
    /* The text's own line does not lead to its author. */
    const bool own = sl_dated_has(&page->d, l->text);
    return own != sl_dated_has(&than->d, l->text) ? own : rank(page) > rank(than);
}

struct sl_text_date sl_dates_of(const struct sl_dates *d, const struct sl_told_lines *l,
                                unsigned by)
{
    struct sl_text_date found = { NULL, NULL };

    for (size_t i = 0; i < d->count; i++) {
        const struct sl_dated_page *page = &d->at[i];
        const struct sl_dated_page **best = page->since > 0 ? &found.checked : &found.unchecked;
        if ((((by & SL_BY_TEXT) != 0 && sl_dated_has(&page->d, l->text)) ||
             ((by & SL_BY_ENTRY) != 0 && sl_dated_has(&page->d, l->entry))) &&
            is_better(page, *best, l))
            *best = page;
    }
    if (found.checked != NULL && found.unchecked != NULL &&
        found.unchecked->unchecked > found.checked->since)
        found.unchecked = NULL;
    return found;
}
