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
#define WINDOW_BYTES (8u << 10) /* size of each run's read buffer; the longest item fits */

struct sl_external_sort_run {
    uint64_t offset, end; /* the range of the file that is not read yet */
    uint8_t *window;
    /* the unread range of `window`; the next item starts at `window_pos` */
    size_t window_pos, window_len;
};

static struct sl_view view_length_prefixed_item(const uint8_t *at)
{
    uint16_t len = 0;

    memcpy(&len, at, sizeof len);
    return (struct sl_view){ at + LENGTH_BYTES, len };
}

static int compare_views_bytewise(struct sl_view a, struct sl_view b)
{
    const int cmp = memcmp(a.at, b.at, a.len < b.len ? a.len : b.len);

    return cmp != 0 ? cmp : (a.len > b.len) - (a.len < b.len);
}

/* ---- buffering items in memory, and spilling them as sorted runs ---- */

static int compare_items_at_offsets(const void *a, const void *b, void *buffer)
{
    const uint8_t *at = buffer;

    return compare_views_bytewise(view_length_prefixed_item(at + *(const uint32_t *)a),
                                  view_length_prefixed_item(at + *(const uint32_t *)b));
}

static sl_rc sort_buffered_items(struct sl_external_sort *s, struct sl_err *err)
{
    size_t at = 0;

    free(s->offsets);
    s->offsets = calloc(s->buffered_count + 1, sizeof *s->offsets);
    SL_TRY(sl_check_alloc(s->offsets, err));
    for (size_t i = 0; i < s->buffered_count; i++) {
        s->offsets[i] = (uint32_t)at;
        at += LENGTH_BYTES + view_length_prefixed_item(s->buffer.at + at).len;
    }
    qsort_r(s->offsets, s->buffered_count, sizeof *s->offsets, compare_items_at_offsets,
            s->buffer.at);
    return SL_OK;
}

/* Sorts the buffered items, and moves them to the temporary file as one run. After a failure they
 * are still in memory. */
static sl_rc spill_sorted_run(struct sl_external_sort *s)
{
    const uint64_t begin = s->run_count > 0 ? s->runs[s->run_count - 1].end : 0;
    void *runs = s->runs;

    SL_TRY(sl_array_grow(&runs, s->run_count, &s->run_capacity, sizeof *s->runs, NULL));
    s->runs = runs;
    SL_TRY(sort_buffered_items(s, NULL));
    if (s->file == NULL)
        SL_TRY(s->spill->open(s->spill->ctx, &s->file, NULL));
    for (size_t i = 0; i < s->buffered_count; i++) {
        const uint8_t *at = s->buffer.at + s->offsets[i];
        SL_TRY(s->spill->append(
            s->file, (struct sl_view){ at, LENGTH_BYTES + view_length_prefixed_item(at).len },
            NULL));
    }
    s->runs[s->run_count++] =
        (struct sl_external_sort_run){ .offset = begin, .end = begin + s->buffer.len };
    explicit_bzero(s->buffer.at, s->buffer.len);
    s->buffer.len = s->buffered_count = 0;
    return SL_OK;
}

static size_t max_run_bytes(const struct sl_spill *spill)
{
    return spill->run_bytes > 0 ? spill->run_bytes : SL_EXTERNAL_SORT_BUFFER_BYTES;
}

sl_rc sl_external_sort_add(struct sl_external_sort *s, struct sl_view item, struct sl_err *err)
{
    const uint16_t len = (uint16_t)item.len;

    assert(!s->reading && item.len <= SL_EXTERNAL_SORT_ITEM_MAX);
    if (s->buffer.limit == 0)
        s->buffer = sl_buf_upto(UINT32_MAX);
    if (s->spill != NULL && !s->file_full &&
        s->buffer.len + LENGTH_BYTES + len > max_run_bytes(s->spill))
        s->file_full = spill_sorted_run(s) != SL_OK;
    const size_t old_len = s->buffer.len;
    if (sl_buf_put(&s->buffer, (struct sl_view){ (const uint8_t *)&len, sizeof len }, NULL) !=
            SL_OK ||
        sl_buf_put(&s->buffer, item, NULL) != SL_OK) {
        s->buffer.len = old_len;
        return sl_fail_memory(err);
    }
    s->buffered_count++;
    s->count++;
    return SL_OK;
}

/* ---- merging the sorted runs ---- */

static struct sl_view peek_run_item(const struct sl_external_sort_run *r)
{
    return view_length_prefixed_item(r->window + r->window_pos);
}

/* Ensures that the run's next item, if it has one, is completely in its read buffer. */
static sl_rc refill_run_window(const struct sl_external_sort *s, struct sl_external_sort_run *r,
                               struct sl_err *err)
{
    const size_t left = r->window_len - r->window_pos;

    if (r->offset == r->end ||
        (left >= LENGTH_BYTES && left - LENGTH_BYTES >= peek_run_item(r).len))
        return SL_OK;
    const size_t available = WINDOW_BYTES - left;
    const size_t count = r->end - r->offset < available ? (size_t)(r->end - r->offset) : available;
    memmove(r->window, r->window + r->window_pos, left);
    SL_TRY(s->spill->read(s->file, r->offset, r->window + left, count, err));
    r->offset += count;
    r->window_pos = 0;
    r->window_len = left + count;
    return SL_OK;
}

static void heap_sift_down(struct sl_external_sort *s, size_t at)
{
    for (size_t child = 2 * at + 1; child < s->run_count; at = child, child = 2 * at + 1) {
        if (child + 1 < s->run_count && compare_views_bytewise(peek_run_item(&s->runs[child + 1]),
                                                               peek_run_item(&s->runs[child])) < 0)
            child++;
        if (compare_views_bytewise(peek_run_item(&s->runs[at]), peek_run_item(&s->runs[child])) <=
            0)
            return;
        const struct sl_external_sort_run parent = s->runs[at];
        s->runs[at] = s->runs[child];
        s->runs[child] = parent;
    }
}

static void remove_run(struct sl_external_sort *s, size_t at)
{
    if (s->runs[at].window != NULL)
        explicit_bzero(s->runs[at].window, WINDOW_BYTES);
    free(s->runs[at].window);
    s->runs[at] = s->runs[--s->run_count];
}

static sl_rc start_merge(struct sl_external_sort *s, struct sl_err *err)
{
    s->reading = true;
    SL_TRY(sort_buffered_items(s, err));
    for (size_t i = 0; i < s->run_count; i++) {
        s->runs[i].window = malloc(WINDOW_BYTES);
        SL_TRY(sl_check_alloc(s->runs[i].window, err));
        SL_TRY(refill_run_window(s, &s->runs[i], err));
    }
    for (size_t i = s->run_count / 2; i > 0; i--)
        heap_sift_down(s, i - 1);
    return SL_OK;
}

/* Moves past the item that was returned last. */
static sl_rc advance_to_next_item(struct sl_external_sort *s, struct sl_err *err)
{
    struct sl_external_sort_run *first = s->runs;

    if (!s->from_run) {
        s->next++;
        return SL_OK;
    }
    first->window_pos += LENGTH_BYTES + peek_run_item(first).len;
    SL_TRY(refill_run_window(s, first, err));
    if (first->window_pos == first->window_len)
        remove_run(s, 0);
    heap_sift_down(s, 0);
    return SL_OK;
}

sl_rc sl_external_sort_next(struct sl_external_sort *s, struct sl_view *ret, struct sl_err *err)
{
    if (s->count == 0) /* An earlier failure has cleared all items, so this call must fail too. */
        return sl_fail(
            err, SL_E_SYSTEM,
            _("cannot read back a temporary file in the key folder: its disk may be failing"));
    sl_rc rc = s->reading ? advance_to_next_item(s, err) : start_merge(s, err);
    if (rc != SL_OK) {
        sl_external_sort_clear(s);
        return rc;
    }
    const bool has_buffered = s->next < s->buffered_count;
    assert(has_buffered || s->run_count > 0);
    if (has_buffered)
        *ret = view_length_prefixed_item(s->buffer.at + s->offsets[s->next]);
    s->from_run = s->run_count > 0 &&
                  (!has_buffered || compare_views_bytewise(peek_run_item(s->runs), *ret) < 0);
    if (s->from_run)
        *ret = peek_run_item(s->runs);
    return SL_OK;
}

void sl_external_sort_clear(struct sl_external_sort *s)
{
    while (s->run_count > 0)
        remove_run(s, s->run_count - 1);
    if (s->file != NULL)
        s->spill->close(s->file);
    sl_buf_clear(&s->buffer);
    free(s->offsets);
    free(s->runs);
    *s = (struct sl_external_sort){ .spill = s->spill };
}
