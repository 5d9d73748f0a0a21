/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the timestamped pages for an export (DATED-9). Padding is random, so a line that appears
 * on two pages belongs to a real testimony, and a reader can count such lines.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "testimony/export_proof.h"

#define DAY_S 86400

/* Checked pages come first: a verifier takes the first page that has a line, and a forged date must
 * not hide a valid one. */
static int by_age(const void *a, const void *b)
{
    const struct sl_dated_page *x = *(const struct sl_dated_page *const *)a,
                               *y = *(const struct sl_dated_page *const *)b;

    if ((x->since > 0) != (y->since > 0))
        return x->since > 0 ? -1 : 1;
    if (sl_dated_time(x) != sl_dated_time(y))
        return sl_dated_time(x) < sl_dated_time(y) ? -1 : 1;
    return memcmp(x->hash, y->hash, sizeof x->hash);
}

static void use_page(struct sl_proofs *p, const struct sl_dated_page *page)
{
    size_t i = 0;

    while (i < p->page_count && p->pages[i] != page)
        i++;
    if (page != NULL && i == p->page_count)
        p->pages[p->page_count++] = page;
}

static void list_pages(struct sl_proofs *p)
{
    p->page_count = 0;
    for (size_t i = 0; i < p->count; i++) {
        use_page(p, p->at[i].date.checked);
        use_page(p, p->at[i].date.unchecked);
    }
    qsort(p->pages, p->page_count, sizeof(void *), by_age);
}

/* ---- two pages of one day ---- */

static const struct sl_dated_page **slot_for(struct sl_text_proof *one,
                                             const struct sl_dated_page *page)
{
    return page->since > 0 ? &one->date.checked : &one->date.unchecked;
}

/* Whether `to` can replace `from` without changing a day or revealing another entry. */
static bool can_replace(struct sl_proofs *p, const struct sl_dated_page *from,
                        const struct sl_dated_page *to)
{
    if (from == to || (from->since > 0) != (to->since > 0) ||
        sl_dated_time(from) / DAY_S != sl_dated_time(to) / DAY_S)
        return false;
    for (size_t i = 0; i < p->count; i++) {
        const struct sl_told_lines *l = &p->at[i].lines;
        const uint8_t *line = sl_dated_has(&from->d, l->text) ? l->text : l->entry;
        if (*slot_for(&p->at[i], from) == from && !sl_dated_has(&to->d, line))
            return false;
    }
    return true;
}

/* Two homes that date at about the same time put the same lines on two pages. */
static bool drop_repeated(struct sl_proofs *p, size_t which)
{
    const struct sl_dated_page *from = p->pages[which];

    for (size_t k = which + 1; k < p->page_count; k++) {
        if (!can_replace(p, from, p->pages[k]))
            continue;
        for (size_t i = 0; i < p->count; i++)
            if (*slot_for(&p->at[i], from) == from)
                *slot_for(&p->at[i], from) = p->pages[k];
        return true;
    }
    return false;
}

/* ---- what remains shared ---- */

struct line {
    uint8_t bytes[SL_SHA256_BYTES];
    const uint8_t *page; /* its hash; NULL: the line belongs to something in the export */
};

static int by_line(const void *a, const void *b)
{
    const struct line *x = a, *y = b;

    return memcmp(x->bytes, y->bytes, sizeof x->bytes);
}

static void add_line(struct line *all, size_t *count, const uint8_t *bytes, const uint8_t *page)
{
    memcpy(all[*count].bytes, bytes, SL_SHA256_BYTES);
    all[(*count)++].page = page;
}

/* How many lines appear on two different pages and belong to nothing in the export. */
static sl_rc count_shared(const struct sl_proofs *p, size_t *ret, struct sl_err *err)
{
    struct line *all = calloc(p->page_count * SL_DATED_LINES + 2 * p->count + 1, sizeof *all);
    size_t count = 0;

    SL_TRY(sl_have(all, err));
    for (size_t i = 0; i < p->page_count; i++)
        for (size_t k = 0; k < SL_DATED_LINES; k++)
            add_line(all, &count, p->pages[i]->d.lines[k], p->pages[i]->hash);
    for (size_t i = 0; i < p->count; i++) {
        add_line(all, &count, p->at[i].lines.text, NULL);
        add_line(all, &count, p->at[i].lines.entry, NULL);
    }
    qsort(all, count, sizeof *all, by_line);
    *ret = 0;
    for (size_t first = 0, i = 0; first < count; first = i) {
        bool exported = false, shared = false;
        for (; i < count && by_line(&all[first], &all[i]) == 0; i++) {
            exported |= all[i].page == NULL;
            shared |= !exported && memcmp(all[first].page, all[i].page, SL_SHA256_BYTES) != 0;
        }
        *ret += shared && !exported ? 1 : 0;
    }
    free(all);
    return SL_OK;
}

sl_rc sl_proofs_choose_pages(struct sl *sl, struct sl_proofs *p, struct sl_err *err)
{
    bool dropped = false;
    size_t shared = 0;

    list_pages(p);
    for (size_t i = 0; i < p->page_count; i++)
        dropped |= drop_repeated(p, i);
    if (dropped) {
        list_pages(p);
        sl_tell(sl, SL_SAY_INFO, "%s",
                _("some testimonies were timestamped twice on one day: only the later timestamp is "
                  "exported, because the recipient could compare the two and work out how many "
                  "other testimonies exist"));
    }
    SL_TRY(count_shared(p, &shared, err));
    if (shared > 0)
        sl_tell(sl, SL_SAY_WARNING,
                _("this export reveals roughly how many other testimonies exist: its recipient can "
                  "estimate their number, because two of its timestamps cover %zu of the same "
                  "checksums\n"
                  "  before you hand it over, read DATES in: man safelight-testimony"),
                shared);
    return SL_OK;
}
