/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the rolls of a set in every wanted format, and adds up their totals. See set.h.
 */
#include "report/set.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/table.h"
#include "base/verdict_line.h"
#include "crypto/derive.h"
#include "report/internal.h"
#include "report/stored.h"

#define PIECE_BYTES (64u << 10)
#define TEXT_MAX    (4u << 20) /* the longest stored line and a verdict, escaped */

static const struct report_set_form *const FORMS[SL_REPORT_KINDS] = {
    [SL_REPORT_HTML] = &report_set_html,
    [SL_REPORT_CSV] = &report_set_csv,
    [SL_REPORT_JSON] = &report_set_json,
};

struct listed_file {
    uint8_t key[SL_SHA256_BYTES]; /* of its path, time and content */
    uint64_t bytes;
};

struct sl_report_set {
    bool wanted[SL_REPORT_KINDS], pictures;
    struct sl_report_totals totals;
    struct sl_table files;    /* of struct listed_file */
    struct sl_paged overview; /* the rows of the page's first table */
    struct sl_paged bodies[SL_REPORT_KINDS];
    struct sl_buf text; /* the piece that is being written */
    struct report_stored stored;
};

sl_rc sl_report_set_new(struct sl_pager *pager, const bool wanted[SL_REPORT_KINDS], bool pictures,
                        struct sl_report_set **ret, struct sl_err *err)
{
    struct sl_report_set *s = calloc(1, sizeof *s);

    SL_TRY(sl_have(s, err));
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++) {
        s->wanted[k] = wanted[k];
        s->bodies[k].pager = pager;
    }
    s->pictures = pictures;
    s->files = sl_table_new(pager, sizeof(struct listed_file));
    s->overview.pager = s->stored.json.pager = s->stored.html.pager = pager;
    s->text = sl_buf_upto(TEXT_MAX);
    *ret = s;
    return SL_OK;
}

void sl_report_set_free(struct sl_report_set *s)
{
    if (s == NULL)
        return;
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++)
        sl_paged_clear(&s->bodies[k]);
    sl_paged_clear(&s->overview);
    sl_table_clear(&s->files);
    sl_buf_clear(&s->text);
    report_stored_clear(&s->stored);
    free(s);
}

sl_rc sl_report_set_put(struct sl_report_set *s, enum sl_report_kind kind, struct sl_view text,
                        struct sl_err *err)
{
    if (kind == SL_REPORT_JSON)
        return sl_paged_put(&s->stored.json, text.at, text.len, err);
    if (kind == SL_REPORT_HTML && s->pictures)
        return sl_paged_put(&s->stored.html, text.at, text.len, err);
    return SL_OK;
}

/* ---- one roll ---- */

static sl_rc flush(struct report_pen *p, struct sl_paged *to)
{
    SL_TRY(p->rc);
    if (p->out->len > 0)
        SL_TRY(sl_paged_put(to, p->out->at, p->out->len, p->err));
    p->out->len = 0;
    return SL_OK;
}

/* The stored page has its pictures in the order of the clips. */
static sl_rc picture_of_item(struct sl_report_set *s, struct sl_view *ret, struct sl_err *err)
{
    const struct sl_report_clip *clip = s->stored.item.clip;

    *ret = (struct sl_view){ 0 };
    if (!s->pictures || clip == NULL || strcmp(clip->look, "picture") != 0)
        return SL_OK;
    return report_stored_picture(&s->stored, ret, err);
}

/* Reads the whole stored report before any of it is written, and counts its files and clips. */
static sl_rc validate(struct sl_report_set *s, uint64_t *clips, struct sl_err *err)
{
    const struct sl_report_item *i = &s->stored.item;
    struct sl_view jpeg;

    SL_TRY(report_stored_rewind(&s->stored, err));
    for (bool end = false;;) {
        SL_TRY(report_stored_next(&s->stored, &end, err));
        if (end)
            return SL_OK;
        SL_TRY(picture_of_item(s, &jpeg, err));
        *clips += i->clip != NULL;
        if (i->folder || i->hashes[0] == NULL)
            continue;
        const struct sl_view pieces[] = { sl_view_of(i->hashes[0]),
                                          { (const uint8_t *)&i->mtime_s, sizeof i->mtime_s },
                                          i->path };
        struct listed_file file = { .bytes = i->size };
        sl_sha256_of_pieces(pieces, 3, file.key);
        SL_TRY(sl_table_add(&s->files, &file, err));
    }
}

static sl_rc put_clips(struct sl_report_set *s, struct report_pen *p, struct report_place *at)
{
    struct sl_view jpeg;

    SL_TRY(report_stored_rewind(&s->stored, p->err));
    for (bool end = false;;) {
        SL_TRY(report_stored_next(&s->stored, &end, p->err));
        if (end)
            return SL_OK;
        SL_TRY(picture_of_item(s, &jpeg, p->err));
        if (s->stored.item.clip != NULL)
            report_html_clip(p, at, s->stored.item.clip, jpeg);
        SL_TRY(flush(p, &s->bodies[SL_REPORT_HTML]));
    }
}

static sl_rc put_items(struct sl_report_set *s, unsigned kind, struct report_pen *p,
                       struct report_place *at)
{
    if (kind == SL_REPORT_HTML)
        SL_TRY(put_clips(s, p, at));
    SL_TRY(report_stored_rewind(&s->stored, p->err));
    for (bool end = false;; at->items++) {
        SL_TRY(report_stored_next(&s->stored, &end, p->err));
        if (end)
            return SL_OK;
        FORMS[kind]->single->item(p, at, &s->stored.item);
        SL_TRY(flush(p, &s->bodies[kind]));
    }
}

/* As in the report of one roll, only the verdict is in the user's language. */
static sl_rc put_section(struct sl_report_set *s, unsigned kind, const struct report_section *roll,
                         struct sl_err *err)
{
    struct report_pen p = { &s->text, err, SL_OK };
    struct report_place at = { .hashes = report_hashes,
                               .hash_count = REPORT_HASHES,
                               .folder = sl_buf_upto(SL_PATH_MAX),
                               .roll = roll->member->roll.path };

    FORMS[kind]->begin_roll(&p, roll);
    SL_TRY(p.rc);
    locale_t language = sl_words_of_source();
    if (roll->facts != NULL) {
        FORMS[kind]->facts(&p, roll);
        if (p.rc == SL_OK)
            p.rc = put_items(s, kind, &p, &at);
    }
    FORMS[kind]->end_roll(&p, &at, roll);
    sl_words_back(language);
    sl_buf_clear(&at.folder);
    return flush(&p, &s->bodies[kind]);
}

static struct sl_verdict_line_text verdict_line_of(const struct sl_report_roll *roll)
{
    const struct sl_verdict *v = roll->verdict;
    struct sl_verdict_line line = { 0 };

    (v != NULL && v->kept ? sl_verdict_line_keep : sl_verdict_line_add)(&line, roll->path,
                                                                        v != NULL && v->safe);
    if (v != NULL)
        sl_verdict_line_conditions(&line, v->said_disks, &roll->unplugged);
    return sl_verdict_line_text(&line, true);
}

static sl_rc add_roll(struct sl_report_set *s, const struct sl_report_member *m, struct sl_err *err)
{
    const struct sl_verdict_line_text line = verdict_line_of(&m->roll);
    struct report_section section = { .member = m, .index = s->totals.rolls, .line = line.text };
    struct report_pen p = { &s->text, err, SL_OK };

    if (m->roll.problem == NULL && !m->roll.proxies) {
        SL_TRY(validate(s, &section.clips, err));
        section.facts = &s->stored.facts;
        if (section.facts->clips > 0) /* 0 for an unrecognised type of card */
            section.clips = section.facts->clips;
        s->totals.clips += section.clips;
        s->totals.files += section.facts->files;
        s->totals.bytes += section.facts->bytes;
    }
    s->totals.rolls++;
    s->totals.unread_rolls += m->roll.problem != NULL;
    s->totals.proxy_rolls += m->roll.proxies;
    s->totals.unsafe_rolls += line.says == SL_VERDICT_LINE_NOT;
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++)
        if (s->wanted[k])
            SL_TRY(put_section(s, k, &section, err));
    report_html_overview_row(&p, &section);
    return flush(&p, &s->overview);
}

sl_rc sl_report_set_add(struct sl_report_set *s, const struct sl_report_member *member,
                        struct sl_err *err)
{
    const size_t files = s->files.count;
    const sl_rc rc = add_roll(s, member, err);

    if (rc != SL_OK)
        sl_table_cut(&s->files, files);
    report_stored_clear(&s->stored);
    return rc;
}

/* ---- the whole report ---- */

static int by_key(const void *a, const void *b, void *)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

static sl_rc count_repeated(struct sl_report_set *s, struct sl_err *err)
{
    struct listed_file pair[2];

    SL_TRY(sl_table_sort(&s->files, by_key, NULL, err));
    for (size_t i = 1; i < s->files.count; i++) {
        sl_table_get_rows(&s->files, i - 1, 2, pair);
        if (by_key(&pair[0], &pair[1], NULL) != 0)
            continue;
        s->totals.repeated_files++;
        s->totals.repeated_bytes += pair[1].bytes;
    }
    return sl_pager_sound(s->overview.pager, err);
}

static sl_rc copy_out(struct sl_report_set *s, const struct sl_paged *text, unsigned kind,
                      const struct sl_report_taker *to, struct sl_err *err)
{
    for (size_t at = 0; at < text->len; at += PIECE_BYTES) {
        const size_t left = text->len - at;
        SL_TRY(sl_paged_copy(text, at, left < PIECE_BYTES ? left : PIECE_BYTES, &s->text, err));
        SL_TRY(to->put(to->who, kind, sl_buf_view(&s->text), err));
    }
    s->text.len = 0;
    return SL_OK;
}

sl_rc sl_report_set_write(struct sl_report_set *s, const struct sl_report_heading *heading,
                          const struct sl_report_taker *to, struct sl_report_totals *ret,
                          struct sl_err *err)
{
    struct report_pen p = { &s->text, err, SL_OK };

    SL_TRY(count_repeated(s, err));
    report_html_overview_end(&p);
    SL_TRY(flush(&p, &s->overview));
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++) {
        if (!s->wanted[k])
            continue;
        report_put(&p, FORMS[k]->ending);
        SL_TRY(flush(&p, &s->bodies[k]));
        locale_t language = sl_words_of_source();
        FORMS[k]->head(&p, heading, &s->totals);
        sl_words_back(language);
        SL_TRY(p.rc);
        SL_TRY(to->put(to->who, k, sl_buf_view(&s->text), err));
        if (k == SL_REPORT_HTML)
            SL_TRY(copy_out(s, &s->overview, k, to, err));
        SL_TRY(copy_out(s, &s->bodies[k], k, to, err));
        SL_TRY(to->end(to->who, k, err));
    }
    *ret = s->totals;
    return SL_OK;
}
