/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Single-pass external merge sort of short byte strings.
 */
#include "base/external_sort.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define LENGTH_BYTES sizeof(uint16_t)
#define WINDOW_BYTES (8u << 10) /* of each run; the longest item fits */

struct sl_sorted_run {
    uint64_t at, end; /* what is left of it in the file */
    uint8_t *window;
    size_t from, until; /* in that: its next item begins at `from` */
};

static struct sl_view item_at(const uint8_t *at)
{
    uint16_t len = 0;

    memcpy(&len, at, sizeof len);
    return (struct sl_view){ at + LENGTH_BYTES, len };
}

static int compare(struct sl_view a, struct sl_view b)
{
    const int order = memcmp(a.at, b.at, a.len < b.len ? a.len : b.len);

    return order != 0 ? order : (a.len > b.len) - (a.len < b.len);
}

/* ---- those in memory ---- */

static int by_item(const void *a, const void *b, void *held)
{
    const uint8_t *at = held;

    return compare(item_at(at + *(const uint32_t *)a), item_at(at + *(const uint32_t *)b));
}

static sl_rc sort_held(struct sl_sorted *s, struct sl_err *err)
{
    size_t at = 0;

    free(s->order);
    s->order = calloc(s->held_count + 1, sizeof *s->order);
    SL_TRY(sl_have(s->order, err));
    for (size_t i = 0; i < s->held_count; i++) {
        s->order[i] = (uint32_t)at;
        at += LENGTH_BYTES + item_at(s->held.at + at).len;
    }
    qsort_r(s->order, s->held_count, sizeof *s->order, by_item, s->held.at);
    return SL_OK;
}

/* They become a run. Where that fails they are as they were. */
static sl_rc put_aside(struct sl_sorted *s)
{
    const uint64_t begin = s->run_count > 0 ? s->runs[s->run_count - 1].end : 0;
    void *runs = s->runs;

    SL_TRY(sl_grow(&runs, s->run_count, &s->run_room, sizeof *s->runs, NULL));
    s->runs = runs;
    SL_TRY(sort_held(s, NULL));
    if (s->file == NULL)
        SL_TRY(s->aside->open(s->aside->who, &s->file, NULL));
    for (size_t i = 0; i < s->held_count; i++) {
        const uint8_t *at = s->held.at + s->order[i];
        SL_TRY(
            s->aside->put(s->file, (struct sl_view){ at, LENGTH_BYTES + item_at(at).len }, NULL));
    }
    s->runs[s->run_count++] = (struct sl_sorted_run){ .at = begin, .end = begin + s->held.len };
    explicit_bzero(s->held.at, s->held.len);
    s->held.len = s->held_count = 0;
    return SL_OK;
}

static size_t run_bytes(const struct sl_aside *a)
{
    return a->run_bytes > 0 ? a->run_bytes : SL_SORTED_HELD_BYTES;
}

sl_rc sl_sorted_add(struct sl_sorted *s, struct sl_view item, struct sl_err *err)
{
    const uint16_t len = (uint16_t)item.len;

    assert(!s->reading && item.len <= SL_SORTED_ITEM_MAX);
    if (s->held.limit == 0)
        s->held = sl_buf_upto(UINT32_MAX);
    if (s->aside != NULL && !s->full && s->held.len + LENGTH_BYTES + len > run_bytes(s->aside))
        s->full = put_aside(s) != SL_OK;
    const size_t before = s->held.len;
    if (sl_buf_put(&s->held, (struct sl_view){ (const uint8_t *)&len, sizeof len }, NULL) !=
            SL_OK ||
        sl_buf_put(&s->held, item, NULL) != SL_OK) {
        s->held.len = before;
        return sl_fail_memory(err);
    }
    s->held_count++;
    s->count++;
    return SL_OK;
}

/* ---- runs ---- */

static struct sl_view next_of(const struct sl_sorted_run *r)
{
    return item_at(r->window + r->from);
}

/* All of its next item comes into the window, unless it is at its end. */
static sl_rc fill(const struct sl_sorted *s, struct sl_sorted_run *r, struct sl_err *err)
{
    const size_t left = r->until - r->from;

    if (r->at == r->end || (left >= LENGTH_BYTES && left - LENGTH_BYTES >= next_of(r).len))
        return SL_OK;
    const size_t room = WINDOW_BYTES - left;
    const size_t more = r->end - r->at < room ? (size_t)(r->end - r->at) : room;
    memmove(r->window, r->window + r->from, left);
    SL_TRY(s->aside->read(s->file, r->at, r->window + left, more, err));
    r->at += more;
    r->from = 0;
    r->until = left + more;
    return SL_OK;
}

static void sink(struct sl_sorted *s, size_t at)
{
    for (size_t child = 2 * at + 1; child < s->run_count; at = child, child = 2 * at + 1) {
        if (child + 1 < s->run_count &&
            compare(next_of(&s->runs[child + 1]), next_of(&s->runs[child])) < 0)
            child++;
        if (compare(next_of(&s->runs[at]), next_of(&s->runs[child])) <= 0)
            return;
        const struct sl_sorted_run above = s->runs[at];
        s->runs[at] = s->runs[child];
        s->runs[child] = above;
    }
}

static void drop_run(struct sl_sorted *s, size_t at)
{
    if (s->runs[at].window != NULL)
        explicit_bzero(s->runs[at].window, WINDOW_BYTES);
    free(s->runs[at].window);
    s->runs[at] = s->runs[--s->run_count];
}

static sl_rc begin_reading(struct sl_sorted *s, struct sl_err *err)
{
    s->reading = true;
    SL_TRY(sort_held(s, err));
    for (size_t i = 0; i < s->run_count; i++) {
        s->runs[i].window = malloc(WINDOW_BYTES);
        SL_TRY(sl_have(s->runs[i].window, err));
        SL_TRY(fill(s, &s->runs[i], err));
    }
    for (size_t i = s->run_count / 2; i > 0; i--)
        sink(s, i - 1);
    return SL_OK;
}

/* Past the item that was given last. */
static sl_rc step(struct sl_sorted *s, struct sl_err *err)
{
    struct sl_sorted_run *first = s->runs;

    if (!s->from_run) {
        s->next++;
        return SL_OK;
    }
    first->from += LENGTH_BYTES + next_of(first).len;
    SL_TRY(fill(s, first, err));
    if (first->from == first->until)
        drop_run(s, 0);
    sink(s, 0);
    return SL_OK;
}

sl_rc sl_sorted_next(struct sl_sorted *s, struct sl_view *ret, struct sl_err *err)
{
    if (s->count == 0) /* as after a failure */
        return sl_fail(
            err, SL_E_SYSTEM,
            _("cannot read back a temporary file in the key folder: its disk may be failing"));
    sl_rc rc = s->reading ? step(s, err) : begin_reading(s, err);
    if (rc != SL_OK) {
        sl_sorted_clear(s);
        return rc;
    }
    const bool held = s->next < s->held_count;
    assert(held || s->run_count > 0);
    if (held)
        *ret = item_at(s->held.at + s->order[s->next]);
    s->from_run = s->run_count > 0 && (!held || compare(next_of(s->runs), *ret) < 0);
    if (s->from_run)
        *ret = next_of(s->runs);
    return SL_OK;
}

void sl_sorted_clear(struct sl_sorted *s)
{
    while (s->run_count > 0)
        drop_run(s, s->run_count - 1);
    if (s->file != NULL)
        s->aside->close(s->file);
    sl_buf_clear(&s->held);
    free(s->order);
    free(s->runs);
    *s = (struct sl_sorted){ .aside = s->aside };
}
