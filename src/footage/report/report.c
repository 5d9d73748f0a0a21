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

#define PIECE_BYTES   (64u << 10) /* what a sink gets at a time, about */
#define WAITING_BYTES (4u << 20)  /* head and all; one item has 100 KiB at most */

struct sl_report {
    struct sl_report_sink sinks[SL_REPORT_KINDS];
    struct sl_buf waiting[SL_REPORT_KINDS];
    struct report_place at[SL_REPORT_KINDS];
};

static const struct report_form *form_of(enum sl_report_kind kind)
{
    static const struct report_form *const forms[SL_REPORT_KINDS] = {
        [SL_REPORT_HTML] = &report_html,
        [SL_REPORT_CSV] = &report_csv,
        [SL_REPORT_JSON] = &report_json,
    };

    return forms[kind];
}

const char *sl_report_word(enum sl_report_kind kind)
{
    return form_of(kind)->word;
}

/* ---- the pen ---- */

struct sl_view report_sentence(struct report_pen *p, const char *text)
{
    struct sl_view said = sl_utf8_sentence(text);

    if (p->rc == SL_OK && !sl_utf8_valid(said))
        p->rc = sl_fail(p->err, SL_E_USAGE,
                        _("the offload report cannot be written: one of its texts is not UTF-8"));
    return said;
}

void report_bytes(struct report_pen *p, struct sl_view bytes)
{
    if (p->rc == SL_OK)
        p->rc = sl_buf_put(p->out, bytes, p->err);
}

void report_put(struct report_pen *p, const char *text)
{
    report_bytes(p, sl_view_of(text));
}

void report_number(struct report_pen *p, uint64_t number)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, number);
    report_put(p, text);
}

struct report_when report_when(int64_t seconds)
{
    struct report_when when;
    struct sl_utc t;

    if (sl_utc_of(seconds, &t))
        (void)snprintf(when.text, sizeof when.text, "%04u-%02u-%02u %02u:%02u:%02u", t.year,
                       t.month, t.day, t.hour, t.minute, t.second);
    else
        (void)snprintf(when.text, sizeof when.text, "%" PRId64, seconds);
    return when;
}

/* ---- the report ---- */

static sl_rc drain(struct sl_report *r, unsigned kind, size_t most, struct sl_err *err)
{
    struct sl_buf *waiting = &r->waiting[kind];

    if (waiting->len <= most)
        return SL_OK;
    SL_TRY(r->sinks[kind].put(r->sinks[kind].who, sl_buf_view(waiting), err));
    waiting->len = 0;
    return SL_OK;
}

sl_rc sl_report_new(const struct sl_report_facts *facts,
                    const struct sl_report_sink sinks[SL_REPORT_KINDS], struct sl_report **ret,
                    struct sl_err *err)
{
    SL_AUTO_FREE(report) *r = calloc(1, sizeof *r);

    SL_TRY(sl_have(r, err));
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++) {
        struct report_pen p = { &r->waiting[k], err, SL_OK };
        r->sinks[k] = sinks[k];
        r->waiting[k] = sl_buf_upto(WAITING_BYTES);
        r->at[k] = (struct report_place){ .hashes = facts->hashes,
                                          .hash_count = facts->hash_count,
                                          .folder = sl_buf_upto(SL_PATH_MAX) };
        if (sinks[k].put == NULL)
            continue;
        form_of(k)->head(&p, facts);
        SL_TRY(p.rc);
        SL_TRY(drain(r, k, 0, err));
    }
    *ret = SL_TAKE(r);
    return SL_OK;
}

void sl_report_free(struct sl_report *r)
{
    if (r == NULL)
        return;
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++) {
        sl_buf_clear(&r->waiting[k]);
        sl_buf_clear(&r->at[k].folder);
    }
    free(r);
}

sl_rc sl_report_show(struct sl_report *r, const struct sl_report_clip *clip, struct sl_view jpeg,
                     struct sl_err *err)
{
    struct report_pen p = { &r->waiting[SL_REPORT_HTML], err, SL_OK };

    assert(r->at[SL_REPORT_HTML].items == 0);
    if (r->sinks[SL_REPORT_HTML].put == NULL)
        return SL_OK;
    report_html_clip(&p, &r->at[SL_REPORT_HTML], clip, jpeg);
    SL_TRY(p.rc);
    return drain(r, SL_REPORT_HTML, PIECE_BYTES, err);
}

sl_rc sl_report_add(struct sl_report *r, const struct sl_report_item *item, struct sl_err *err)
{
    assert(item->path.len > 0 && item->path.len <= SL_PATH_MAX);
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++) {
        struct report_pen p = { &r->waiting[k], err, SL_OK };
        if (r->sinks[k].put == NULL)
            continue;
        form_of(k)->item(&p, &r->at[k], item);
        r->at[k].items++;
        SL_TRY(p.rc);
        SL_TRY(drain(r, k, PIECE_BYTES, err));
    }
    return SL_OK;
}

sl_rc sl_report_end(struct sl_report *r, struct sl_err *err)
{
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++) {
        struct report_pen p = { &r->waiting[k], err, SL_OK };
        if (r->sinks[k].put == NULL)
            continue;
        form_of(k)->end(&p, &r->at[k]);
        SL_TRY(p.rc);
        SL_TRY(drain(r, k, 0, err));
    }
    return SL_OK;
}

/* ---- the verdict ---- */

bool report_has_said(const struct sl_report_verdict *said, const char *remark)
{
    for (size_t i = 0; said->facts != NULL && i < said->facts->remark_count; i++)
        if (strcmp(said->facts->remarks[i], remark) == 0)
            return true;
    return false;
}

sl_rc sl_report_put_verdict(enum sl_report_kind kind, struct sl_view head,
                            const struct sl_report_verdict *said, size_t *at, struct sl_buf *piece,
                            struct sl_err *err)
{
    const size_t before = piece->len;
    struct report_pen p = { piece, err, SL_OK };

    if (head.len > SL_REPORT_VERDICT_WITHIN)
        head.len = SL_REPORT_VERDICT_WITHIN;
    size_t place = form_of(kind)->verdict_at(head);
    if (place == 0)
        return sl_fail(err, SL_E_BROKEN, _("this is not an offload report in %s format"),
                       sl_report_word(kind));
    form_of(kind)->verdict(&p, head, said);
    if (p.rc == SL_OK)
        *at = place;
    else
        piece->len = before;
    return p.rc;
}
