/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Proofs of dates. See proof.h.
 *
 *   NAME.bin    32 bytes that blind it, and the body that was told (DATED-3). It leads to no entry
 *   NAME.entry  only where its entry is older: salts of both, record and signature (DATED-2)
 */
#include "record/proof.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/say.h"
#include "record/sheets.h"

sl_rc sl_proofs_begin(struct sl_archive *a, struct sl_bundle *to, bool entries,
                      struct sl_proofs *ret, struct sl_err *err)
{
    *ret = (struct sl_proofs){ .archive = a, .to = to, .entries = entries };
    ret->pages = calloc(a->dates.count + 1, sizeof(void *));
    return sl_have(ret->pages, err);
}

void sl_proofs_clear(struct sl_proofs *p)
{
    free(p->pages);
    *p = (struct sl_proofs){ 0 };
}

static void use_page(struct sl_proofs *p, const struct sl_dated_page *page)
{
    size_t i = 0;

    while (i < p->page_count && p->pages[i] != page)
        i++;
    if (i == p->page_count)
        p->pages[p->page_count++] = page;
}

static sl_rc write_body(struct sl_proofs *p, const struct sl_told *t, const struct sl_told_lines *l,
                        const char *name, struct sl_err *err)
{
    SL_AUTO_WIPED bytes = { 0 };
    char path[SL_STORY_NAME + 32];

    SL_TRY(sl_wiped_new(sizeof l->salt + t->body.len, &bytes, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ l->salt, sizeof l->salt }, err));
    SL_TRY(sl_buf_put(&bytes, sl_buf_view(&t->body), err));
    (void)snprintf(path, sizeof path, "%s.bin", name);
    return sl_bundle_file(p->to, path, sl_buf_view(&bytes), err);
}

struct whole { /* an entry again, which explains its session: all of it is wiped */
    struct sl_buf plain, salted;
    struct sl_slip slip;
    struct sl_record record;
    struct sl_session session;
};

static void whole_clear(struct whole *w)
{
    sl_wiped_clear(&w->plain);
    sl_wiped_clear(&w->salted);
    sl_wipe(w, sizeof *w);
}
#define AUTO_WHOLE __attribute__((cleanup(whole_clear))) struct whole

static sl_rc write_entry(struct sl_proofs *p, const struct sl_told *t,
                         const struct sl_told_lines *l, const char *name, struct sl_err *err)
{
    struct sl_vault *v = p->archive->open.vault;
    struct sl_age_identity *by = t->locker >= 0 ? v->locker_identities[t->locker] : v->person;
    SL_AUTO_WIPED bytes = { 0 };
    AUTO_WHOLE w = { 0 };
    char path[SL_STORY_NAME + 32];

    SL_TRY(sl_wiped_new(SL_SLIP_BYTES, &w.plain, err));
    SL_TRY(sl_wiped_new(SL_SLIP_BYTES, &w.salted, err));
    SL_TRY(sl_journal_whole(p->archive->journal, t->entry, &w.plain, &w.slip, &w.record, &w.session,
                            err));
    SL_TRY(sl_age_open(w.slip.body, &by, 1, &w.salted, err));
    SL_TRY(sl_wiped_new((size_t)2 * SL_SALT_BYTES + SL_RECORD_BYTES + SL_SIGNATURE_BYTES, &bytes,
                        err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ l->entry_salt, sizeof l->entry_salt }, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ w.salted.at, SL_SALT_BYTES }, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ w.slip.record_bytes, SL_RECORD_BYTES }, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ w.slip.signature, SL_SIGNATURE_BYTES }, err));
    (void)snprintf(path, sizeof path, "%s.entry", name);
    return sl_bundle_file(p->to, path, sl_buf_view(&bytes), err);
}

/* Nobody could make the line of a statement that waited for its trustees: then its entry's is the
 * older one. */
sl_rc sl_proofs_write(struct sl_proofs *p, const struct sl_told *t, const char *name,
                      struct sl_err *err)
{
    struct sl_told_lines l;

    SL_TRY(sl_told_lines_of(p->archive->open.vault, t, &l, err));
    const struct sl_dated_page *own = sl_dates_of(&p->archive->dates, &l, false),
                               *entry = sl_dates_of(&p->archive->dates, &l, true);
    if (!p->entries)
        entry = NULL;
    if (own == NULL && entry == NULL) {
        p->undated++;
        return SL_OK;
    }
    SL_TRY(write_body(p, t, &l, name, err));
    if (own != NULL)
        use_page(p, own);
    if (entry == NULL || (own != NULL && own->since <= entry->since))
        return SL_OK;
    use_page(p, entry);
    return write_entry(p, t, &l, name, err);
}

static sl_rc write_page(struct sl_bundle *to, const struct sl_dated_page *page, size_t number,
                        struct sl_err *err)
{
    SL_AUTO_WIPED text = { 0 };
    char path[40];

    SL_TRY(sl_wiped_new(SL_DATED_PAGE_BYTES, &text, err));
    sl_dated_page(&page->d, text.at);
    text.len = SL_DATED_PAGE_BYTES;
    (void)snprintf(path, sizeof path, "dates/%zu/page.txt", number);
    SL_TRY(sl_bundle_file(to, path, sl_buf_view(&text), err));
    for (size_t i = 0; i < page->d.count; i++) {
        if (page->d.proofs[i].kind != SL_DATED_RFC3161)
            continue;
        (void)snprintf(path, sizeof path, "dates/%zu/%zu.tsr", number, i + 1);
        SL_TRY(sl_bundle_file(to, path, page->d.proofs[i].bytes, err));
    }
    return SL_OK;
}

static int by_age(const void *a, const void *b)
{
    const struct sl_dated_page *x = *(const struct sl_dated_page *const *)a,
                               *y = *(const struct sl_dated_page *const *)b;

    return x->since < y->since ? -1 : x->since > y->since ? 1 : 0;
}

/* The oldest first. The line of a statement's entry stands on a second page once it was opened, and
 * check.sh takes the first that has it. */
sl_rc sl_proofs_end(struct sl_proofs *p, struct sl_err *err)
{
    qsort(p->pages, p->page_count, sizeof(void *), by_age);
    for (size_t i = 0; i < p->page_count; i++)
        SL_TRY(write_page(p->to, p->pages[i], i + 1, err));
    return p->page_count == 0
               ? SL_OK
               : sl_bundle_file(p->to, "check.sh", sl_view_of(sl_record_check_sh), err);
}
