/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recovers what it can of partly unreadable files. Each file is read again in windows. A window
 * that fails is halved, down to one page, and unreadable pages become zeros. Every good byte keeps
 * its offset, so that players and repair tools can use the file. A list records the missing ranges.
 *
 * A failing card may take half a minute for each read. After STOP_HALVING_NS spent on failed reads,
 * windows are not halved; after GIVE_UP_NS, nothing more is tried. After entirely unreadable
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

#define MINUTE_NS           (UINT64_C(60) * 1000000000u)
#define STOP_HALVING_NS     (5 * MINUTE_NS)
#define GIVE_UP_NS          (15 * MINUTE_NS)
#define WINDOW_FAILURES_MAX 40u /* maximum number of failed reads in one window */
/* The distance skipped after an unreadable window doubles at most this many times. */
#define SKIP_SHIFT_MAX      20u
#define GAPS_LISTED         10000u
#define PARTLY              SL_MANIFEST_PARTLY_READ

/* ---- the list of missing ranges (gaps) ---- */

static sl_rc append_to_gap_list(struct rescue *r, const char *text, struct sl_err *err)
{
    return sl_scratch_append(r->gap_list.content, sl_view_of(text), err);
}

static sl_rc append_path_to_gap_list(struct rescue *r, const char *prefix, struct sl_view path,
                                     struct sl_err *err)
{
    SL_TRY(append_to_gap_list(r, prefix, err));
    SL_TRY(sl_scratch_append(r->gap_list.content, path, err));
    return append_to_gap_list(r, "\n", err);
}

/* Writes the current gap to the list. A gap is complete when a later byte was readable, or the file
 * has ended. */
static sl_rc flush_gap_to_list(struct rescue *r, struct sl_err *err)
{
    char row[80];

    if (r->gap_until == r->gap_from)
        return SL_OK;
    (void)snprintf(row, sizeof row, "    %" PRIu64 " - %" PRIu64 "\n", r->gap_from, r->gap_until);
    r->missing_bytes += r->gap_until - r->gap_from;
    r->gap_from = r->gap_until;
    return r->gap_count++ < GAPS_LISTED ? append_to_gap_list(r, row, err) : SL_OK;
}

static sl_rc record_unreadable_range(struct rescue *r, uint64_t from, uint64_t bytes,
                                     struct sl_err *err)
{
    if (r->gap_until != from) {
        SL_TRY(flush_gap_to_list(r, err));
        r->gap_from = from;
    }
    r->gap_until = from + bytes;
    return SL_OK;
}

/* ---- reading one window of a damaged file around its bad sectors ---- */

/* Sets *readable if the whole range was read. Otherwise the range is zeroed in the window. */
static sl_rc try_read_range(struct rescue *r, uint64_t at, size_t bytes, bool *readable,
                            struct sl_err *err)
{
    struct offload *o = r->offload;
    struct sl_err cause = { 0 };
    uint64_t start_ns = o->os->monotonic_ns(o->os->self);

    SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
    *readable = false;
    for (size_t done = 0; done < bytes;) {
        const uint8_t *piece = NULL;
        size_t got = 0;
        sl_rc rc =
            sl_second_read_range(o->second_reads[CHECK_WORKERS], sl_view_of(r->path),
                                 &r->item.stamp, at + done, bytes - done, &piece, &got, &cause);
        if (rc != SL_OK && !sl_card_is_bad_sector_error(&cause))
            return sl_fail_from(err, rc, &cause);
        if (rc != SL_OK) {
            r->failed_reads++;
            r->lost_ns += o->os->monotonic_ns(o->os->self) - start_ns;
            memset(r->window + (at - r->window_at), 0, bytes);
            return SL_OK;
        }
        memcpy(r->window + (at - r->window_at) + done, piece, got);
        done += got;
    }
    *readable = r->got_data = true;
    return SL_OK;
}

static bool is_worth_halving(const struct rescue *r, size_t bytes)
{
    return bytes > SL_PAGE_BYTES && r->failed_reads < WINDOW_FAILURES_MAX &&
           r->lost_ns < STOP_HALVING_NS;
}

static sl_rc read_range_by_halving(struct rescue *r, uint64_t at, size_t bytes, struct sl_err *err)
{
    bool readable = false;

    if (r->failed_reads < WINDOW_FAILURES_MAX)
        SL_TRY(try_read_range(r, at, bytes, &readable, err));
    if (readable)
        return SL_OK;
    if (!is_worth_halving(r, bytes))
        return record_unreadable_range(r, at, bytes, err);
    size_t half = (bytes / 2 + SL_PAGE_BYTES - 1) & ~(size_t)(SL_PAGE_BYTES - 1);
    half = half < bytes ? half : SL_PAGE_BYTES;
    SL_TRY(read_range_by_halving(r, at, half, err));
    return read_range_by_halving(r, at + half, bytes - half, err);
}

static sl_rc read_around_bad_sectors(struct rescue *r, uint64_t at, struct sl_err *err)
{
    uint64_t left = r->item.stamp.size - at;
    size_t bytes = left < SL_RESCUE_WINDOW_BYTES ? (size_t)left : SL_RESCUE_WINDOW_BYTES;

    memset(r->window, 0, SL_RESCUE_WINDOW_BYTES);
    r->window_at = at;
    r->failed_reads = 0;
    r->got_data = false;
    if (at < r->skip_to || r->lost_ns >= GIVE_UP_NS)
        return record_unreadable_range(r, at, bytes, err);
    SL_TRY(read_range_by_halving(r, at, bytes, err));
    if (r->got_data) {
        r->bad_windows = 0;
        return SL_OK;
    }
    if (sl_card_is_gone(r->offload->card))
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("card-gone"),
            _("the card was disconnected while its unreadable areas were being retried\n"
              "  do not format the card; insert it again and run the same offload to continue"));
    r->skip_to = at + ((uint64_t)SL_RESCUE_WINDOW_BYTES << r->bad_windows);
    r->bad_windows += r->bad_windows < SKIP_SHIFT_MAX ? 1 : 0;
    return SL_OK;
}

sl_rc sl_unreadable_rescue_read(struct rescue *r, uint64_t at, const struct iovec *to, int count,
                                size_t *got, struct sl_err *err)
{
    uint64_t size = r->item.stamp.size;
    size_t done = 0;

    for (int i = 0; i < count; i++)
        for (size_t filled = 0; filled < to[i].iov_len && at < size;) {
            uint64_t window = at & ~(uint64_t)(SL_RESCUE_WINDOW_BYTES - 1);
            if (window != r->window_at)
                SL_TRY(read_around_bad_sectors(r, window, err));
            uint64_t end =
                window + SL_RESCUE_WINDOW_BYTES < size ? window + SL_RESCUE_WINDOW_BYTES : size;
            size_t len = to[i].iov_len - filled;
            len = len < end - at ? len : (size_t)(end - at);
            memcpy((uint8_t *)to[i].iov_base + filled, r->window + (at - window), len);
            filled += len;
            at += len;
            done += len;
        }
    *got = done;
    return SL_OK;
}

/* ---- recovering each file in turn ---- */

/* A file that cannot be opened is not in the roll either, so its name is free. */
static bool is_name_taken(struct offload *o, const char *path)
{
    SL_AUTO_FD existing = { o->os, sl_card_open_path(o->card, sl_view_of(path), O_NONBLOCK) };

    return existing.fd >= 0;
}

/* MVI_0001.MP4 becomes "MVI_0001.partly.MP4", or "MVI_0001.partly2.MP4" if the card already has
 * that name. */
static bool make_recovered_file_name(struct offload *o, const char *path, char ret[SL_PATH_MAX + 1])
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    size_t stem_len = dot != NULL && dot > name ? (size_t)(dot - path) : strlen(path);

    for (unsigned i = 1; i < 100; i++) {
        char number[8] = "";
        if (i > 1)
            (void)snprintf(number, sizeof number, "%u", i);
        int len = snprintf(ret, SL_PATH_MAX + 1, "%.*s." PARTLY "%s%s", (int)stem_len, path, number,
                           path + stem_len);
        if (len < 0 || (unsigned)len > SL_PATH_MAX)
            return false;
        if (!is_name_taken(o, ret))
            return true;
    }
    return false;
}

static void point_reader_at_generated_file(struct offload *o, const struct generated_file *file,
                                           const char *path, const struct sl_card_stamp *stamp,
                                           uint32_t mode)
{
    struct sl_card_item *item = o->reader.item;

    o->reader.generated_item = file;
    item->type = SL_CARD_FILE;
    item->stamp = *stamp;
    item->mode = mode;
    item->is_os_file = item->listing_failed = false;
    item->path_bytes = strlen(path);
    memcpy(item->path, path, item->path_bytes + 1);
}

/* Tries a few pages at the file's beginning, middle and end, to avoid storing a file of nothing but
 * zeros. */
static sl_rc probe_for_readable_data(struct rescue *r, bool *ret, struct sl_err *err)
{
    uint64_t size = r->item.stamp.size, last = size > 0 ? (size - 1) / SL_RESCUE_WINDOW_BYTES : 0;
    const uint64_t tried[] = { 0, last / 2, last };

    *ret = false;
    for (size_t i = 0; i < sizeof tried / sizeof *tried && size > 0 && !*ret; i++) {
        uint64_t at = tried[i] * SL_RESCUE_WINDOW_BYTES;
        if (r->lost_ns >= GIVE_UP_NS)
            break;
        r->window_at = at;
        r->failed_reads = 0;
        r->got_data = false;
        for (unsigned k = 0; k < 3 && !r->got_data; k++) {
            uint64_t left = size - at, from = (uint64_t)k * (SL_RESCUE_WINDOW_BYTES / 4);
            bool readable = false;
            if (from < left)
                SL_TRY(try_read_range(r, at + from,
                                      left - from < SL_PAGE_BYTES ? (size_t)(left - from)
                                                                  : SL_PAGE_BYTES,
                                      &readable, err));
        }
        *ret = r->got_data;
    }
    r->window_at = UINT64_MAX;
    return SL_OK;
}

static sl_rc begin_damaged_file_rescue(struct offload *o, struct sl_err *err)
{
    struct rescue *r = &o->rescue;

    r->started = true;
    r->offload = o;
    r->window_at = UINT64_MAX;
    r->clip = (struct generated_file){ .kind = PARTLY, .rescue = r };
    r->gap_list = (struct generated_file){ .kind = PARTLY };
    r->window = malloc(SL_RESCUE_WINDOW_BYTES);
    SL_TRY(sl_check_alloc(r->window, err));
    if (o->second_reads[CHECK_WORKERS] == NULL)
        SL_TRY(sl_second_read_new(o->card, &o->second_reads[CHECK_WORKERS], err));
    SL_TRY(sl_scratch_new(o->args->home, o->args->vault, &r->gap_list.content, err));
    sl_reporter_say(o->args->reporter, SL_LEVEL_INFO, NULL,
                    _("retrying the unreadable areas of the card (files: %zu); this stops after %u "
                      "minutes of failed reads, or when you press Ctrl-C"),
                    sl_unreadable_count(o), (unsigned)(GIVE_UP_NS / MINUTE_NS));
    return append_to_gap_list(
        r,
        "What the card did not give when it was offloaded.\n"
        "Where a file was kept in part, its missing bytes are zeros: from - up to.\n\n",
        err);
}

static sl_rc report_gaps_of_recovered_file(struct offload *o, struct sl_err *err)
{
    struct rescue *r = &o->rescue;
    char shown[200];

    if (r->roll_path[0] == '\0')
        return SL_OK;
    SL_TRY(flush_gap_to_list(r, err));
    if (r->gap_count > GAPS_LISTED)
        SL_TRY(append_to_gap_list(r, "    and more\n", err));
    (void)sl_message_escape(sl_view_of(r->roll_path), shown, sizeof shown);
    r->roll_path[0] = '\0';
    if (r->missing_bytes == 0) {
        sl_unreadable_mark_recovered(o, r->next - 1);
        return append_to_gap_list(r, "    nothing is missing\n\n", err);
    }
    sl_reporter_say(o->args->reporter, SL_LEVEL_INFO, SL_TAG("card-file-unreadable", .file = shown),
                    _("'%s' is stored, but %s of it could not be read (gaps: %" PRIu64 ")"), shown,
                    sl_amount_format_bytes(r->missing_bytes).text, r->gap_count);
    return append_to_gap_list(r, "\n", err);
}

/* Sets *recoverable if some of the next bad file is readable. The file is then the reader's current
 * item. */
static sl_rc begin_recovering_next_bad_file(struct offload *o, bool *recoverable,
                                            struct sl_err *err)
{
    struct rescue *r = &o->rescue;
    char path[SL_PATH_MAX + 1];

    sl_mutex_lock(o->mutex);
    r->item = o->unreadable.at[r->next++];
    memcpy(r->path, o->unreadable.paths.at + r->item.path_at, r->item.path_bytes);
    sl_mutex_unlock(o->mutex);
    r->path[r->item.path_bytes] = '\0';
    *recoverable = false;
    if (r->item.kind == SL_UNREADABLE_SECOND_READ)
        return SL_OK;
    SL_TRY(append_path_to_gap_list(r, "", sl_view_of(r->path), err));
    if (r->item.kind == SL_UNREADABLE_FILE)
        SL_TRY(probe_for_readable_data(r, recoverable, err));
    *recoverable = *recoverable && make_recovered_file_name(o, r->path, path);
    if (!*recoverable)
        return append_to_gap_list(r,
                                  r->item.kind == SL_UNREADABLE_FOLDER
                                      ? "  not all names in this folder\n\n"
                                      : "  nothing of it\n\n",
                                  err);
    r->skip_to = r->bad_windows = 0;
    r->gap_from = r->gap_until = r->missing_bytes = r->gap_count = 0;
    (void)snprintf(r->roll_path, sizeof r->roll_path, "%s", path);
    point_reader_at_generated_file(o, &r->clip, path, &r->item.stamp, r->item.mode);
    return append_path_to_gap_list(r, "  kept as ", sl_view_of(path), err);
}

static sl_rc add_gap_list_file_to_roll(struct offload *o, struct sl_err *err)
{
    struct rescue *r = &o->rescue;
    char path[SL_NAME_MAX + 1] = PARTLY ".txt";
    struct sl_card_stamp stamp = { .mtime_s = o->state.started_s };

    r->ended = true;
    if (o->unreadable.omitted > 0)
        SL_TRY(append_to_gap_list(r, "and more, which had no room here\n", err));
    for (unsigned i = 2; i < 100 && is_name_taken(o, path); i++)
        (void)snprintf(path, sizeof path, PARTLY "%u.txt", i);
    stamp.size = sl_scratch_bytes(r->gap_list.content);
    point_reader_at_generated_file(o, &r->gap_list, path, &stamp, 0644);
    return SL_OK;
}

sl_rc sl_unreadable_select_next_to_rescue(struct offload *o, bool *more, struct sl_err *err)
{
    struct rescue *r = &o->rescue;

    *more = false;
    if (!sl_unreadable_has_any(o) || r->ended)
        return SL_OK;
    if (!r->started)
        SL_TRY(begin_damaged_file_rescue(o, err));
    SL_TRY(report_gaps_of_recovered_file(o, err));
    while (!*more && r->next < sl_unreadable_count(o))
        SL_TRY(begin_recovering_next_bad_file(o, more, err));
    if (*more)
        return SL_OK;
    *more = true;
    return add_gap_list_file_to_roll(o, err);
}

void sl_unreadable_rescue_clear(struct offload *o)
{
    struct rescue *r = &o->rescue;

    sl_scratch_free(r->gap_list.content);
    if (r->window != NULL)
        sl_wipe(r->window, SL_RESCUE_WINDOW_BYTES);
    free(r->window);
    sl_wipe(r, sizeof *r);
}
