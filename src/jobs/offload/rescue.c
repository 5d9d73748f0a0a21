/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recovers what it can of partly unreadable files. Each file is read again in windows. A window
 * that fails is halved, down to one page, and unreadable pages become zeros. Every good byte keeps
 * its offset, so that players and repair tools can use the file. A list records the missing ranges.
 *
 * A failing card may take half a minute for each read. After LOST_FINE_NS spent on failed reads,
 * windows are not halved; after LOST_ALL_NS, nothing more is tried. After entirely unreadable
 * windows, increasingly long ranges are skipped.
 */
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/amount.h"
#include "base/message.h"
#include "offload/internal.h"

#define MINUTE_NS    (UINT64_C(60) * 1000000000u)
#define LOST_FINE_NS (5 * MINUTE_NS)
#define LOST_ALL_NS  (15 * MINUTE_NS)
#define WINDOW_TRIES 40u /* in vain */
#define FARTHEST     20u /* windows are passed over by powers of two */
#define GAPS_LISTED  10000u
#define WORD         SL_MANIFEST_PARTLY

/* ---- the list ---- */

static sl_rc put_text(struct rescue *r, const char *text, struct sl_err *err)
{
    return sl_scratch_put(r->list.text, sl_view_of(text), err);
}

static sl_rc put_path(struct rescue *r, const char *before, struct sl_view path, struct sl_err *err)
{
    SL_TRY(put_text(r, before, err));
    SL_TRY(sl_scratch_put(r->list.text, path, err));
    return put_text(r, "\n", err);
}

/* A gap is over when a byte behind it was there, or the file is at its end. */
static sl_rc end_gap(struct rescue *r, struct sl_err *err)
{
    char row[80];

    if (r->gap_until == r->gap_from)
        return SL_OK;
    (void)snprintf(row, sizeof row, "    %" PRIu64 " - %" PRIu64 "\n", r->gap_from, r->gap_until);
    r->missing += r->gap_until - r->gap_from;
    r->gap_from = r->gap_until;
    return r->gaps++ < GAPS_LISTED ? put_text(r, row, err) : SL_OK;
}

static sl_rc note_gap(struct rescue *r, uint64_t from, uint64_t bytes, struct sl_err *err)
{
    if (r->gap_until != from) {
        SL_TRY(end_gap(r, err));
        r->gap_from = from;
    }
    r->gap_until = from + bytes;
    return SL_OK;
}

/* ---- one window ---- */

/* *there: all of these bytes are. */
static sl_rc try_range(struct rescue *r, uint64_t at, size_t bytes, bool *there, struct sl_err *err)
{
    struct offload *o = r->of;
    struct sl_err why = { 0 };
    uint64_t began = o->os->monotonic_ns(o->os->self);

    SL_TRY(sl_reporter_go_on(o->in->voice, err));
    *there = false;
    for (size_t done = 0; done < bytes;) {
        const uint8_t *piece = NULL;
        size_t got = 0;
        sl_rc rc = sl_second_read(o->seconds[CHECK_WORKERS], sl_view_of(r->path), &r->thing.stamp,
                                  at + done, bytes - done, &piece, &got, &why);
        if (rc != SL_OK && !sl_card_is_bad_place(&why))
            return sl_fail(err, rc, "%s", why.text);
        if (rc != SL_OK) {
            r->failed++;
            r->lost_ns += o->os->monotonic_ns(o->os->self) - began;
            memset(r->window + (at - r->window_at), 0, bytes);
            return SL_OK;
        }
        memcpy(r->window + (at - r->window_at) + done, piece, got);
        done += got;
    }
    *there = r->gave = true;
    return SL_OK;
}

static bool is_worth_halving(const struct rescue *r, size_t bytes)
{
    return bytes > SL_PAGE_BYTES && r->failed < WINDOW_TRIES && r->lost_ns < LOST_FINE_NS;
}

static sl_rc read_range(struct rescue *r, uint64_t at, size_t bytes, struct sl_err *err)
{
    bool there = false;

    if (r->failed < WINDOW_TRIES)
        SL_TRY(try_range(r, at, bytes, &there, err));
    if (there)
        return SL_OK;
    if (!is_worth_halving(r, bytes))
        return note_gap(r, at, bytes, err);
    size_t half = (bytes / 2 + SL_PAGE_BYTES - 1) & ~(size_t)(SL_PAGE_BYTES - 1);
    half = half < bytes ? half : SL_PAGE_BYTES;
    SL_TRY(read_range(r, at, half, err));
    return read_range(r, at + half, bytes - half, err);
}

static sl_rc fill_window(struct rescue *r, uint64_t at, struct sl_err *err)
{
    uint64_t left = r->thing.stamp.size - at;
    size_t bytes = left < SL_BAD_WINDOW ? (size_t)left : SL_BAD_WINDOW;

    memset(r->window, 0, SL_BAD_WINDOW);
    r->window_at = at;
    r->failed = 0;
    r->gave = false;
    if (at < r->pass_to || r->lost_ns >= LOST_ALL_NS)
        return note_gap(r, at, bytes, err);
    SL_TRY(read_range(r, at, bytes, err));
    if (r->gave) {
        r->in_row = 0;
        return SL_OK;
    }
    if (sl_card_is_gone(r->of->card))
        return sl_fail(
            err, SL_E_SYSTEM,
            _("the card was disconnected while its unreadable areas were being retried\n"
              "  do not format the card; insert it again and run the same offload to continue"));
    r->pass_to = at + ((uint64_t)SL_BAD_WINDOW << r->in_row);
    r->in_row += r->in_row < FARTHEST ? 1 : 0;
    return SL_OK;
}

sl_rc sl_rescue_read(struct rescue *r, uint64_t at, const struct iovec *to, int count, size_t *got,
                     struct sl_err *err)
{
    uint64_t size = r->thing.stamp.size;
    size_t done = 0;

    for (int i = 0; i < count; i++)
        for (size_t in = 0; in < to[i].iov_len && at < size;) {
            uint64_t window = at & ~(uint64_t)(SL_BAD_WINDOW - 1);
            if (window != r->window_at)
                SL_TRY(fill_window(r, window, err));
            uint64_t end = window + SL_BAD_WINDOW < size ? window + SL_BAD_WINDOW : size;
            size_t some = to[i].iov_len - in;
            some = some < end - at ? some : (size_t)(end - at);
            memcpy((uint8_t *)to[i].iov_base + in, r->window + (at - window), some);
            in += some;
            at += some;
            done += some;
        }
    *got = done;
    return SL_OK;
}

/* ---- one file after the other ---- */

/* "MVI_0001.partly.MP4"; "MVI_0001.partly2.MP4" where the card has one of that name. */
static bool name_it(struct offload *o, const char *path, char ret[SL_PATH_MAX + 1])
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    size_t front = dot != NULL && dot > name ? (size_t)(dot - path) : strlen(path);

    for (unsigned i = 1; i < 100; i++) {
        char number[8] = "";
        if (i > 1)
            (void)snprintf(number, sizeof number, "%u", i);
        int len = snprintf(ret, SL_PATH_MAX + 1, "%.*s." WORD "%s%s", (int)front, path, number,
                           path + front);
        if (len < 0 || (unsigned)len > SL_PATH_MAX)
            return false;
        SL_AUTO_FD there = { o->os, sl_card_reach(o->card, sl_view_of(ret), O_PATH) };
        if (there.fd < 0)
            return true;
    }
    return false;
}

static void become_item(struct offload *o, const struct made *m, const char *path,
                        const struct sl_card_stamp *stamp, uint32_t mode)
{
    struct sl_card_item *item = o->reader.item;

    o->reader.at_made = m;
    item->type = SL_CARD_FILE;
    item->stamp = *stamp;
    item->mode = mode;
    item->of_system = item->cut_short = false;
    item->path_bytes = strlen(path);
    memcpy(item->path, path, item->path_bytes + 1);
}

/* Is anything of it there? Its beginning, middle and end are tried; else the roll would get nothing
 * but zeros. */
static sl_rc gives_anything(struct rescue *r, bool *ret, struct sl_err *err)
{
    uint64_t size = r->thing.stamp.size, last = size > 0 ? (size - 1) / SL_BAD_WINDOW : 0;
    const uint64_t tried[] = { 0, last / 2, last };

    *ret = false;
    for (size_t i = 0; i < sizeof tried / sizeof *tried && size > 0 && !*ret; i++) {
        uint64_t at = tried[i] * SL_BAD_WINDOW;
        if (r->lost_ns >= LOST_ALL_NS)
            break;
        r->window_at = at;
        r->failed = 0;
        r->gave = false;
        for (unsigned k = 0; k < 3 && !r->gave; k++) {
            uint64_t left = size - at, from = (uint64_t)k * (SL_BAD_WINDOW / 4);
            bool there = false;
            if (from < left)
                SL_TRY(
                    try_range(r, at + from,
                              left - from < SL_PAGE_BYTES ? (size_t)(left - from) : SL_PAGE_BYTES,
                              &there, err));
        }
        *ret = r->gave;
    }
    r->window_at = UINT64_MAX;
    return SL_OK;
}

static sl_rc begin_list(struct offload *o, struct sl_err *err)
{
    struct rescue *r = &o->rescue;
    char text[300];

    r->begun = true;
    r->of = o;
    r->window_at = UINT64_MAX;
    r->clip = (struct made){ .word = WORD, .rescue = r };
    r->list = (struct made){ .word = WORD };
    r->window = malloc(SL_BAD_WINDOW);
    SL_TRY(sl_have(r->window, err));
    if (o->seconds[CHECK_WORKERS] == NULL)
        SL_TRY(sl_second_new(o->card, &o->seconds[CHECK_WORKERS], err));
    SL_TRY(sl_scratch_new(o->in->home, o->in->vault, &r->list.text, err));
    (void)snprintf(text, sizeof text,
                   _("retrying the unreadable areas of the card (files: %zu); this stops after %u "
                     "minutes of failed reads, or when you press Ctrl-C"),
                   sl_bad_count(o), (unsigned)(LOST_ALL_NS / MINUTE_NS));
    o->in->voice->say(o->in->voice->who, SL_SAY_INFO, text);
    return put_text(r,
                    "What the card did not give when it was offloaded.\n"
                    "Where a file was kept in part, its missing bytes are zeros: from - up to.\n\n",
                    err);
}

static sl_rc end_clip(struct offload *o, struct sl_err *err)
{
    struct rescue *r = &o->rescue;
    char text[400], shown[200];

    if (r->kept[0] == '\0')
        return SL_OK;
    SL_TRY(end_gap(r, err));
    if (r->gaps > GAPS_LISTED)
        SL_TRY(put_text(r, "    and more\n", err));
    (void)snprintf(
        text, sizeof text, _("'%s' is stored, but %s of it could not be read (gaps: %" PRIu64 ")"),
        sl_plain(sl_view_of(r->kept), shown, sizeof shown), sl_amount_of(r->missing).text, r->gaps);
    r->kept[0] = '\0';
    if (r->missing == 0) {
        sl_bad_late(o, r->next - 1);
        return put_text(r, "    nothing is missing\n\n", err);
    }
    o->in->voice->say(o->in->voice->who, SL_SAY_INFO, text);
    return put_text(r, "\n", err);
}

/* *is: there is something of it, and it is the reader's item now. */
static sl_rc begin_clip(struct offload *o, bool *is, struct sl_err *err)
{
    struct rescue *r = &o->rescue;
    char path[SL_PATH_MAX + 1];

    sl_gate_lock(o->gate);
    r->thing = o->bad.at[r->next++];
    memcpy(r->path, o->bad.paths.at + r->thing.path_at, r->thing.path_bytes);
    sl_gate_unlock(o->gate);
    r->path[r->thing.path_bytes] = '\0';
    *is = false;
    if (r->thing.how == SL_BAD_SECOND)
        return SL_OK;
    SL_TRY(put_path(r, "", sl_view_of(r->path), err));
    if (r->thing.how == SL_BAD_FILE)
        SL_TRY(gives_anything(r, is, err));
    *is = *is && name_it(o, r->path, path);
    if (!*is)
        return put_text(r,
                        r->thing.how == SL_BAD_FOLDER ? "  not all names in this folder\n\n"
                                                      : "  nothing of it\n\n",
                        err);
    r->pass_to = r->in_row = 0;
    r->gap_from = r->gap_until = r->missing = r->gaps = 0;
    (void)snprintf(r->kept, sizeof r->kept, "%s", path);
    become_item(o, &r->clip, path, &r->thing.stamp, r->thing.mode);
    return put_path(r, "  kept as ", sl_view_of(path), err);
}

static sl_rc end_list(struct offload *o, struct sl_err *err)
{
    struct rescue *r = &o->rescue;
    char path[SL_NAME_MAX + 1] = WORD ".txt";
    struct sl_card_stamp stamp = { .mtime_s = o->state.begun_s };

    r->ended = true;
    if (o->bad.more > 0)
        SL_TRY(put_text(r, "and more, which had no room here\n", err));
    for (unsigned i = 2; i < 100; i++) {
        SL_AUTO_FD there = { o->os, sl_card_reach(o->card, sl_view_of(path), O_PATH) };
        if (there.fd < 0)
            break;
        (void)snprintf(path, sizeof path, WORD "%u.txt", i);
    }
    stamp.size = sl_scratch_bytes(r->list.text);
    become_item(o, &r->list, path, &stamp, 0644);
    return SL_OK;
}

sl_rc sl_rescue_next(struct offload *o, bool *more, struct sl_err *err)
{
    struct rescue *r = &o->rescue;

    *more = false;
    if (!sl_bad_any(o) || r->ended)
        return SL_OK;
    if (!r->begun)
        SL_TRY(begin_list(o, err));
    SL_TRY(end_clip(o, err));
    while (!*more && r->next < sl_bad_count(o))
        SL_TRY(begin_clip(o, more, err));
    if (*more)
        return SL_OK;
    *more = true;
    return end_list(o, err);
}

void sl_rescue_clear(struct offload *o)
{
    struct rescue *r = &o->rescue;

    sl_scratch_free(r->list.text);
    if (r->window != NULL)
        sl_wipe(r->window, SL_BAD_WINDOW);
    free(r->window);
    sl_wipe(r, sizeof *r);
}
