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
/* The buffer must hold the longest stored line and a verdict, after escaping. */
#define TEXT_MAX    (4u << 20)

static const struct report_set_format_ops *const FORMAT_OPS[SL_REPORT_FORMATS] = {
    [SL_REPORT_HTML] = &report_set_html,
    [SL_REPORT_CSV] = &report_set_csv,
    [SL_REPORT_JSON] = &report_set_json,
};

struct listed_file {
    uint8_t key[SL_SHA256_BYTES]; /* hash of the file's path, modification time and content hash */
    uint64_t bytes;
};

struct sl_report_set {
    bool enabled[SL_REPORT_FORMATS], pictures;
    struct sl_report_totals totals;
    struct sl_table files;    /* rows of struct listed_file */
    struct sl_paged overview; /* the rows of the page's first table */
    struct sl_paged bodies[SL_REPORT_FORMATS];
    struct sl_buf text; /* the piece that is being written */
    struct report_stored stored;
};

sl_rc sl_report_set_new(struct sl_pager *pager, const bool enabled[SL_REPORT_FORMATS],
                        bool pictures, struct sl_report_set **ret, struct sl_err *err)
{
    struct sl_report_set *s = calloc(1, sizeof *s);

    SL_TRY(sl_check_alloc(s, err));
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        s->enabled[k] = enabled[k];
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
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        sl_paged_clear(&s->bodies[k]);
    sl_paged_clear(&s->overview);
    sl_table_clear(&s->files);
    sl_buf_clear(&s->text);
    report_stored_clear(&s->stored);
    free(s);
}

sl_rc sl_report_set_buffer_roll_report(struct sl_report_set *s, enum sl_report_format format,
                                       struct sl_view text, struct sl_err *err)
{
    if (format == SL_REPORT_JSON)
        return sl_paged_append(&s->stored.json, text.at, text.len, err);
    if (format == SL_REPORT_HTML && s->pictures)
        return sl_paged_append(&s->stored.html, text.at, text.len, err);
    return SL_OK;
}

/* ---- adding one roll's section to the combined report ---- */

static sl_rc flush_to_paged(struct report_writer *w, struct sl_paged *to)
{
    SL_TRY(w->rc);
    if (w->out->len > 0)
        SL_TRY(sl_paged_append(to, w->out->at, w->out->len, w->err));
    w->out->len = 0;
    return SL_OK;
}

/* Gets the current item's thumbnail, if it has one. The stored HTML page has the thumbnails in the
 * order of the clips, so one pass finds them all. */
static sl_rc read_item_thumbnail(struct sl_report_set *s, struct sl_view *ret, struct sl_err *err)
{
    const struct sl_report_clip *clip = s->stored.item.clip;

    *ret = (struct sl_view){ 0 };
    if (!s->pictures || clip == NULL || strcmp(clip->status, "picture") != 0)
        return SL_OK;
    return report_stored_read_thumbnail(&s->stored, ret, err);
}

/* Reads the whole stored report before any of it is written, and counts its files and clips. */
static sl_rc tally_stored_report(struct sl_report_set *s, uint64_t *clips, struct sl_err *err)
{
    const struct sl_report_item *item = &s->stored.item;
    struct sl_view jpeg;

    SL_TRY(report_stored_start_reading(&s->stored, err));
    for (bool end = false;;) {
        SL_TRY(report_stored_next_item(&s->stored, &end, err));
        if (end)
            return SL_OK;
        SL_TRY(read_item_thumbnail(s, &jpeg, err));
        *clips += item->clip != NULL;
        if (item->is_folder || item->hashes[0] == NULL)
            continue;
        const struct sl_view pieces[] = { sl_view_of(item->hashes[0]),
                                          { (const uint8_t *)&item->mtime_s, sizeof item->mtime_s },
                                          item->path };
        struct listed_file file = { .bytes = item->size };
        sl_sha256_of_pieces(pieces, 3, file.key);
        SL_TRY(sl_table_add(&s->files, &file, err));
    }
}

static sl_rc put_clip_section(struct sl_report_set *s, struct report_writer *w,
                              struct report_state *state)
{
    struct sl_view jpeg;

    SL_TRY(report_stored_start_reading(&s->stored, w->err));
    for (bool end = false;;) {
        SL_TRY(report_stored_next_item(&s->stored, &end, w->err));
        if (end)
            return SL_OK;
        SL_TRY(read_item_thumbnail(s, &jpeg, w->err));
        if (s->stored.item.clip != NULL)
            report_html_put_clip(w, state, s->stored.item.clip, jpeg);
        SL_TRY(flush_to_paged(w, &s->bodies[SL_REPORT_HTML]));
    }
}

static sl_rc put_files_from_stored_report(struct sl_report_set *s, unsigned format,
                                          struct report_writer *w, struct report_state *state)
{
    if (format == SL_REPORT_HTML)
        SL_TRY(put_clip_section(s, w, state));
    SL_TRY(report_stored_start_reading(&s->stored, w->err));
    for (bool end = false;; state->items++) {
        SL_TRY(report_stored_next_item(&s->stored, &end, w->err));
        if (end)
            return SL_OK;
        FORMAT_OPS[format]->single->put_item(w, state, &s->stored.item);
        SL_TRY(flush_to_paged(w, &s->bodies[format]));
    }
}

/* As in the report of one roll, only the verdict is in the user's language. */
static sl_rc put_roll_section(struct sl_report_set *s, unsigned format,
                              const struct report_section *roll, struct sl_err *err)
{
    struct report_writer w = { &s->text, err, SL_OK };
    struct report_state state = { .hashes = report_hashes,
                                  .hash_count = REPORT_HASHES,
                                  .folder = sl_buf_upto(SL_PATH_MAX),
                                  .roll = roll->member->roll.path };

    FORMAT_OPS[format]->begin_roll(&w, roll);
    SL_TRY(w.rc);
    locale_t language = sl_message_pause_translation();
    if (roll->facts != NULL) {
        FORMAT_OPS[format]->put_facts(&w, roll);
        if (w.rc == SL_OK)
            w.rc = put_files_from_stored_report(s, format, &w, &state);
    }
    FORMAT_OPS[format]->end_roll(&w, &state, roll);
    sl_message_resume_translation(language);
    sl_buf_clear(&state.folder);
    return flush_to_paged(&w, &s->bodies[format]);
}

static struct sl_verdict_line_text format_verdict_line(const struct sl_report_roll *roll)
{
    const struct sl_verdict *v = roll->verdict;
    struct sl_verdict_line line = { 0 };

    (v != NULL && v->kept ? sl_verdict_line_add_folder : sl_verdict_line_add_card)(
        &line, roll->path, v != NULL && (v->safe || v->kept));
    if (v != NULL)
        sl_verdict_line_add_conditions(&line, v->declared_disks, &roll->unplugged);
    return sl_verdict_line_build_text(&line, true);
}

static sl_rc append_roll_to_report(struct sl_report_set *s, const struct sl_report_set_member *m,
                                   struct sl_err *err)
{
    const struct sl_verdict_line_text line = format_verdict_line(&m->roll);
    struct report_section section = { .member = m,
                                      .index = s->totals.rolls,
                                      .verdict_line = line.text };
    struct report_writer w = { &s->text, err, SL_OK };

    if (m->roll.problem == NULL && !m->roll.proxies) {
        SL_TRY(tally_stored_report(s, &section.clips, err));
        section.facts = &s->stored.facts;
        /* Earlier releases stored 0 clips if the type of card was not recognised. */
        if (section.facts->clips > 0)
            section.clips = section.facts->clips;
        s->totals.clips += section.clips;
        s->totals.files += section.facts->files;
        s->totals.bytes += section.facts->bytes;
    }
    s->totals.rolls++;
    s->totals.unread_rolls += m->roll.problem != NULL;
    s->totals.proxy_rolls += m->roll.proxies;
    s->totals.unsafe_rolls += line.result == SL_VERDICT_LINE_UNSAFE;
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        if (s->enabled[k])
            SL_TRY(put_roll_section(s, k, &section, err));
    report_html_put_overview_row(&w, &section);
    return flush_to_paged(&w, &s->overview);
}

sl_rc sl_report_set_add_roll(struct sl_report_set *s, const struct sl_report_set_member *member,
                             struct sl_err *err)
{
    const size_t files = s->files.count;
    const sl_rc rc = append_roll_to_report(s, member, err);

    if (rc != SL_OK)
        sl_table_truncate(&s->files, files);
    report_stored_clear(&s->stored);
    return rc;
}

/* ---- writing the whole report ---- */

static int compare_file_keys(const void *a, const void *b, void *)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

static sl_rc count_repeated_files(struct sl_report_set *s, struct sl_err *err)
{
    struct listed_file pair[2];

    SL_TRY(sl_table_sort(&s->files, compare_file_keys, NULL, err));
    for (size_t i = 1; i < s->files.count; i++) {
        sl_table_get_rows(&s->files, i - 1, 2, pair);
        if (compare_file_keys(&pair[0], &pair[1], NULL) != 0)
            continue;
        s->totals.repeated_files++;
        s->totals.repeated_bytes += pair[1].bytes;
    }
    return sl_pager_status(s->overview.pager, err);
}

static sl_rc copy_to_receiver(struct sl_report_set *s, const struct sl_paged *text, unsigned format,
                              const struct sl_report_receiver *receiver, struct sl_err *err)
{
    for (size_t at = 0; at < text->len; at += PIECE_BYTES) {
        const size_t left = text->len - at;
        SL_TRY(
            sl_paged_copy_to_buf(text, at, left < PIECE_BYTES ? left : PIECE_BYTES, &s->text, err));
        SL_TRY(receiver->put(receiver->ctx, format, sl_buf_view(&s->text), err));
    }
    s->text.len = 0;
    return SL_OK;
}

sl_rc sl_report_set_write(struct sl_report_set *s, const struct sl_report_set_heading *heading,
                          const struct sl_report_receiver *receiver, struct sl_report_totals *ret,
                          struct sl_err *err)
{
    struct report_writer w = { &s->text, err, SL_OK };

    SL_TRY(count_repeated_files(s, err));
    report_html_end_overview(&w);
    SL_TRY(flush_to_paged(&w, &s->overview));
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        if (!s->enabled[k])
            continue;
        report_put_raw(&w, FORMAT_OPS[k]->footer);
        SL_TRY(flush_to_paged(&w, &s->bodies[k]));
        locale_t language = sl_message_pause_translation();
        FORMAT_OPS[k]->put_header(&w, heading, &s->totals);
        sl_message_resume_translation(language);
        SL_TRY(w.rc);
        SL_TRY(receiver->put(receiver->ctx, k, sl_buf_view(&s->text), err));
        if (k == SL_REPORT_HTML)
            SL_TRY(copy_to_receiver(s, &s->overview, k, receiver, err));
        SL_TRY(copy_to_receiver(s, &s->bodies[k], k, receiver, err));
        SL_TRY(receiver->end(receiver->ctx, k, err));
    }
    *ret = s->totals;
    return SL_OK;
}
