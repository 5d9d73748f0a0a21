/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the timestamp proofs of an export. Each text or file NAME gets:
 *   - NAME.bin: a 32-byte salt and the submitted body (DATED-3). It does not point to any entry.
 *   - NAME.entry, only if the entry's timestamp is older: both salts, the record and the signature
 *     (DATED-2).
 */
#include "testimony/export_proof.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "testimony/export_views.h"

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
    free(p->at);
    *p = (struct sl_proofs){ 0 };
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
    struct sl_entry_record record;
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
    SL_TRY(sl_wiped_new((size_t)2 * SL_SALT_BYTES + SL_ENTRY_RECORD_BYTES + SL_SIGNATURE_BYTES,
                        &bytes, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ l->entry_salt, sizeof l->entry_salt }, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ w.salted.at, SL_SALT_BYTES }, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ w.slip.record_bytes, SL_ENTRY_RECORD_BYTES }, err));
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ w.slip.signature, SL_SIGNATURE_BYTES }, err));
    (void)snprintf(path, sizeof path, "%s.entry", name);
    return sl_bundle_file(p->to, path, sl_buf_view(&bytes), err);
}

sl_rc sl_proofs_write(struct sl_proofs *p, const struct sl_told *t, const char *name,
                      struct sl_err *err)
{
    struct sl_text_proof one = { .told = t };
    void *at = p->at;

    SL_TRY(sl_told_lines_of(p->archive->open.vault, t, &one.lines, err));
    one.date = sl_dates_of(&p->archive->dates, &one.lines,
                           p->entries ? SL_BY_TEXT | SL_BY_ENTRY : SL_BY_TEXT);
    if (one.date.checked == NULL && one.date.unchecked == NULL) {
        p->undated++;
        return SL_OK;
    }
    (void)snprintf(one.name, sizeof one.name, "%s", name);
    SL_TRY(sl_grow(&at, p->count, &p->room, sizeof *p->at, err));
    p->at = at;
    p->at[p->count++] = one;
    return write_body(p, t, &one.lines, name, err);
}

/* A page has only the entry's line where the home that dated it could not read the text. A verifier
 * then looks for that line alone, so the checked page must have it. */
static bool needs_entry(const struct sl_text_proof *one)
{
    const struct sl_dated_page *checked = one->date.checked, *unchecked = one->date.unchecked;

    if (checked != NULL && !sl_dated_has(&checked->d, one->lines.text))
        return true;
    return unchecked != NULL && !sl_dated_has(&unchecked->d, one->lines.text) &&
           (checked == NULL || sl_dated_has(&checked->d, one->lines.entry));
}

/* A verifier looks for one line of a text, and fails an export with a page that has none. */
static void drop_unusable(struct sl *sl, struct sl_text_proof *one)
{
    const struct sl_dated_page *page = one->date.unchecked;

    if (page == NULL ||
        sl_dated_has(&page->d, needs_entry(one) ? one->lines.entry : one->lines.text))
        return;
    sl_tell(sl, SL_SAY_WARNING,
            _("testimony '%s' is exported with only its verified timestamp: its other, unverified "
              "timestamp from %s is left out"),
            one->name, sl_day_of(page->unchecked).text);
    one->date.unchecked = NULL;
}

static bool is_new_root(const struct sl_dated_page *page, size_t which)
{
    const struct sl_buf *root = &page->replies[which].root;

    for (size_t i = 0; i < which && root->len > 0; i++)
        if (page->replies[i].root.len == root->len &&
            memcmp(page->replies[i].root.at, root->at, root->len) == 0)
            return false;
    return root->len > 0;
}

static sl_rc write_roots(struct sl_bundle *to, const struct sl_dated_page *page, size_t number,
                         struct sl_err *err)
{
    char path[64];
    size_t written = 0;

    for (size_t i = 0; i < page->d.count; i++) {
        if (!is_new_root(page, i))
            continue;
        (void)snprintf(path, sizeof path, "dates/%zu/root-%zu.pem", number, ++written);
        SL_TRY(sl_bundle_file(to, path, sl_buf_view(&page->replies[i].root), err));
    }
    return SL_OK;
}

static void warn_unchecked(struct sl *sl, const struct sl_dated_page *page, size_t number)
{
    size_t written = 0;

    for (size_t i = 0; i < page->d.count; i++) {
        const struct sl_dated_reply *r = &page->replies[i];
        written += r->state != SL_REPLY_NONE ? 1 : 0;
        if (r->state == SL_REPLY_UNCHECKED)
            sl_tell(
                sl, SL_SAY_WARNING,
                _("the timestamp file dates/%zu/%zu.tsr is exported but not verified: it claims "
                  "the date %s and the signer '%s', whose root certificate is not trusted here"),
                number, written, sl_day_of(r->stamp.time).text, sl_show(r->stamp.signer).text);
        else if (r->state == SL_REPLY_NONE && page->d.proofs[i].kind == SL_DATED_RFC3161)
            sl_tell(sl, SL_SAY_WARNING,
                    _("a damaged timestamp is left out of the export's folder dates/%zu"), number);
    }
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
    for (size_t i = 0, written = 0; i < page->d.count; i++) {
        if (page->replies[i].state == SL_REPLY_NONE) /* it would fail the whole export */
            continue;
        (void)snprintf(path, sizeof path, "dates/%zu/%zu.tsr", number, ++written);
        SL_TRY(sl_bundle_file(to, path, page->d.proofs[i].bytes, err));
    }
    return write_roots(to, page, number, err);
}

sl_rc sl_proofs_end(struct sl *sl, struct sl_proofs *p, struct sl_err *err)
{
    for (size_t i = 0; i < p->count; i++)
        drop_unusable(sl, &p->at[i]);
    SL_TRY(sl_proofs_choose_pages(sl, p, err));
    for (size_t i = 0; i < p->count; i++)
        if (needs_entry(&p->at[i]))
            SL_TRY(write_entry(p, p->at[i].told, &p->at[i].lines, p->at[i].name, err));
    for (size_t i = 0; i < p->page_count; i++) {
        SL_TRY(write_page(p->to, p->pages[i], i + 1, err));
        warn_unchecked(sl, p->pages[i], i + 1);
    }
    return p->page_count == 0
               ? SL_OK
               : sl_bundle_file(p->to, "check.sh", sl_view_of(sl_record_check_sh), err);
}
