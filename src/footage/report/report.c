/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes each item to the writers of all report formats, and buffers their output for the sinks.
 */
#include "report/report.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/limits.h"
#include "base/message.h"
#include "base/utf8.h"
#include "report/internal.h"

#define PIECE_BYTES       (64u << 10) /* Output is passed to a sink in pieces of about this size. */
/* The buffer must hold the whole header. One file's text has at most 100 KiB. */
#define PENDING_BYTES_MAX (4u << 20)

struct sl_report {
    struct sl_report_sink sinks[SL_REPORT_FORMATS];
    struct sl_buf pending[SL_REPORT_FORMATS];
    struct report_state states[SL_REPORT_FORMATS];
};

static const struct report_format_ops *get_format_ops(enum sl_report_format format)
{
    static const struct report_format_ops *const ops[SL_REPORT_FORMATS] = {
        [SL_REPORT_HTML] = &report_html,
        [SL_REPORT_CSV] = &report_csv,
        [SL_REPORT_JSON] = &report_json,
    };

    return ops[format];
}

const char *sl_report_format_name(enum sl_report_format format)
{
    return get_format_ops(format)->name;
}

/* ---- writing text, numbers and times for all report formats ---- */

struct sl_view report_drop_partial_char_check_utf8(struct report_writer *w, const char *text)
{
    struct sl_view trimmed = sl_utf8_trim_partial_char(text);

    if (w->rc == SL_OK && !sl_utf8_is_valid(trimmed))
        w->rc = sl_fail(w->err, SL_E_USAGE,
                        _("the offload report cannot be written: one of its texts is not UTF-8"));
    return trimmed;
}

void report_put_bytes(struct report_writer *w, struct sl_view bytes)
{
    if (w->rc == SL_OK)
        w->rc = sl_buf_put(w->out, bytes, w->err);
}

void report_put_raw(struct report_writer *w, const char *text)
{
    report_put_bytes(w, sl_view_of(text));
}

void report_put_number(struct report_writer *w, uint64_t number)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, number);
    report_put_raw(w, text);
}

struct report_time_text report_format_time(int64_t seconds)
{
    struct report_time_text when;
    struct sl_utc t;

    if (sl_utc_from_unix(seconds, &t))
        (void)snprintf(when.text, sizeof when.text, "%04u-%02u-%02u %02u:%02u:%02u", t.year,
                       t.month, t.day, t.hour, t.minute, t.second);
    else
        (void)snprintf(when.text, sizeof when.text, "%" PRId64, seconds);
    return when;
}

/* ---- writing a report ---- */

static sl_rc flush_if_above_threshold(struct sl_report *r, unsigned format, size_t threshold,
                                      struct sl_err *err)
{
    struct sl_buf *pending = &r->pending[format];

    if (pending->len <= threshold)
        return SL_OK;
    SL_TRY(r->sinks[format].put(r->sinks[format].ctx, sl_buf_view(pending), err));
    pending->len = 0;
    return SL_OK;
}

sl_rc sl_report_new(const struct sl_report_facts *facts,
                    const struct sl_report_sink sinks[SL_REPORT_FORMATS], struct sl_report **ret,
                    struct sl_err *err)
{
    SL_AUTO_FREE(report) *r = calloc(1, sizeof *r);

    SL_TRY(sl_check_alloc(r, err));
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        struct report_writer w = { &r->pending[k], err, SL_OK };
        r->sinks[k] = sinks[k];
        r->pending[k] = sl_buf_upto(PENDING_BYTES_MAX);
        r->states[k] = (struct report_state){ .hashes = facts->hashes,
                                              .hash_count = facts->hash_count,
                                              .folder = sl_buf_upto(SL_PATH_MAX) };
        if (sinks[k].put == NULL)
            continue;
        get_format_ops(k)->put_header(&w, facts);
        SL_TRY(w.rc);
        SL_TRY(flush_if_above_threshold(r, k, 0, err));
    }
    *ret = SL_TAKE(r);
    return SL_OK;
}

void sl_report_free(struct sl_report *r)
{
    if (r == NULL)
        return;
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        sl_buf_clear(&r->pending[k]);
        sl_buf_clear(&r->states[k].folder);
    }
    free(r);
}

sl_rc sl_report_add_clip_to_html(struct sl_report *r, const struct sl_report_clip *clip,
                                 struct sl_view jpeg, struct sl_err *err)
{
    struct report_writer w = { &r->pending[SL_REPORT_HTML], err, SL_OK };

    assert(r->states[SL_REPORT_HTML].items == 0);
    if (r->sinks[SL_REPORT_HTML].put == NULL)
        return SL_OK;
    report_html_put_clip(&w, &r->states[SL_REPORT_HTML], clip, jpeg);
    SL_TRY(w.rc);
    return flush_if_above_threshold(r, SL_REPORT_HTML, PIECE_BYTES, err);
}

sl_rc sl_report_add_item(struct sl_report *r, const struct sl_report_item *item, struct sl_err *err)
{
    assert(item->path.len > 0 && item->path.len <= SL_PATH_MAX);
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        struct report_writer w = { &r->pending[k], err, SL_OK };
        if (r->sinks[k].put == NULL)
            continue;
        get_format_ops(k)->put_item(&w, &r->states[k], item);
        r->states[k].items++;
        SL_TRY(w.rc);
        SL_TRY(flush_if_above_threshold(r, k, PIECE_BYTES, err));
    }
    return SL_OK;
}

sl_rc sl_report_end(struct sl_report *r, struct sl_err *err)
{
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        struct report_writer w = { &r->pending[k], err, SL_OK };
        if (r->sinks[k].put == NULL)
            continue;
        get_format_ops(k)->put_footer(&w, &r->states[k]);
        SL_TRY(w.rc);
        SL_TRY(flush_if_above_threshold(r, k, 0, err));
    }
    return SL_OK;
}

/* ---- inserting the verdict ---- */

bool report_already_has_remark(const struct sl_report_verdict *verdict_info, const char *remark)
{
    for (size_t i = 0; verdict_info->facts != NULL && i < verdict_info->facts->remark_count; i++)
        if (strcmp(verdict_info->facts->remarks[i], remark) == 0)
            return true;
    return false;
}

sl_rc sl_report_format_verdict_to_insert(enum sl_report_format format, struct sl_view header,
                                         const struct sl_report_verdict *verdict_info, size_t *at,
                                         struct sl_buf *piece, struct sl_err *err)
{
    const size_t old_len = piece->len;
    struct report_writer w = { piece, err, SL_OK };

    if (header.len > SL_REPORT_HEADER_BYTES)
        header.len = SL_REPORT_HEADER_BYTES;
    size_t offset = get_format_ops(format)->find_verdict_offset(header);
    if (offset == 0)
        return sl_fail(err, SL_E_BROKEN, _("this is not an offload report in %s format"),
                       sl_report_format_name(format));
    get_format_ops(format)->put_verdict(&w, header, verdict_info);
    if (w.rc == SL_OK)
        *at = offset;
    else
        piece->len = old_len;
    return w.rc;
}
