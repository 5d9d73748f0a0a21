/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Overwrites a card whose clips have been deleted. The deleted data is in free space, which is
 * filled with zeros until the card is full. Old file names remain in directory slots. Subfolders
 * are free space by then; the root's slots are filled with meaningless names while the full card
 * keeps the root from growing.
 */
#include <errno.h>
#include <fcntl.h>

#include "base/amount.h"
#include "base/message.h"
#include "clear/internal.h"

/* Sync this often, so that cancelling does not have to wait a minute for buffered writes. */
#define SYNC_BYTES   (UINT64_C(64) << 20)
#define SECTOR_BYTES 512u
/* The size of one file of zeros: below FAT's limit of 4 GiB, and a multiple of every cluster
 * size. */
#define FILLER_BYTES ((UINT64_C(4) << 30) - (UINT64_C(64) << 20))

/* ---- Overwriting free space ---- */

static void report_progress(const struct clear_state *c)
{
    uint64_t total = c->approved->bytes;
    struct sl_progress p = { .task = "clear",
                             .done_bytes = c->written_bytes < total ? c->written_bytes : total,
                             .all_bytes = total };

    if (c->args->reporter->progress != NULL)
        c->args->reporter->progress(c->args->reporter->ctx, &p);
}

/* Creates a file to fill the card with, or opens an existing one. Sets *full if there is no space
 * for its name. */
static sl_rc open_filler_file(struct clear_state *c, const char *name, int *ret, bool *full,
                              struct sl_err *err)
{
    SL_TRY(sl_clear_check_same_card(c, err));
    *ret =
        c->os->open(c->os->self, c->root_fd, name, O_CREAT | O_WRONLY, 0600, CLEAR_RESOLVE_FLAGS);
    *full = *ret < 0 && errno == ENOSPC;
    return *ret >= 0 || *full ? SL_OK : sl_clear_fail_io(err);
}

/* A write that does not fit is retried in smaller sizes, down to one sector, so that every cluster
 * is written to its end. */
static sl_rc write_zeros(struct clear_state *c, int fd, bool *full, struct sl_err *err)
{
    const struct sl_os *os = c->os;
    size_t chunk_bytes = CLEAR_WRITE_BYTES;

    for (uint64_t at = 0; at < FILLER_BYTES && !*full;) {
        struct iovec piece = { c->zeros,
                               FILLER_BYTES - at < chunk_bytes ? FILLER_BYTES - at : chunk_bytes };
        SL_TRY(sl_clear_check_same_card(c, err));
        ssize_t written = os->pwritev(os->self, fd, &piece, 1, (off_t)at);
        if (written < 0 && errno == ENOSPC) {
            chunk_bytes /= 2;
            *full = chunk_bytes < SECTOR_BYTES;
            continue;
        }
        if (written <= 0)
            return sl_clear_fail_io(err);
        at += (uint64_t)written;
        c->written_bytes += (uint64_t)written;
        c->unsynced_bytes += (uint64_t)written;
        /* The first write is synced at once, so that the directory entry points to the file's data
         * even if the run is interrupted. */
        if (c->unsynced_bytes >= SYNC_BYTES || at == (uint64_t)written)
            SL_TRY(sl_clear_sync_card(c, err));
        report_progress(c);
    }
    return SL_OK;
}

static sl_rc fill_free_space_with_zeros(struct clear_state *c, uint32_t *count, struct sl_err *err)
{
    char name[SL_FILLER_NAME_BYTES];
    struct sl_os_space space;

    for (bool full = false; !full;) {
        SL_AUTO_FD fd = { c->os, -1 };
        if (*count == SL_FILLERS_MAX)
            return sl_fail(err, SL_E_USAGE, _("the card is too large for Safelight to overwrite"));
        sl_card_filler_name(*count, name);
        SL_TRY(open_filler_file(c, name, &fd.fd, &full, err));
        if (full)
            break;
        ++*count;
        SL_TRY(write_zeros(c, fd.fd, &full, err));
    }
    SL_TRY(sl_clear_sync_card(c, err));
    if (c->os->space(c->os->self, c->root_fd, &space) != 0)
        return sl_clear_fail_io(err);
    return space.free_bytes == 0 ? SL_OK
                                 : sl_fail(err, SL_E_SYSTEM,
                                           _("%s of the card cannot be overwritten, so old footage "
                                             "may still be recoverable from that part"),
                                           sl_amount_format_bytes(space.free_bytes).text);
}

/* ---- Overwriting old file names ---- */

/* The marker file was created among the clips' directory slots, and may leave a gap beside it that
 * is too small for a name. So it is created again in the first free slots. Meanwhile filler file
 * number 1 marks the card. */
static sl_rc recreate_marker_in_first_slots(struct clear_state *c, struct sl_err *err)
{
    static const uint32_t numbers[] = { SL_FILLER_MARKER + 1, SL_FILLER_MARKER };
    char name[SL_FILLER_NAME_BYTES];
    bool full = false;

    for (size_t i = 0; i < 2; i++) {
        SL_AUTO_FD fd = { c->os, -1 };
        if (i == 1) {
            sl_card_filler_name(SL_FILLER_MARKER, name);
            SL_TRY(sl_clear_unlink_on_card(c, name, 0, err));
        }
        sl_card_filler_name(numbers[i], name);
        SL_TRY(open_filler_file(c, name, &fd.fd, &full, err));
        if (full)
            return sl_clear_fail_io(err);
        SL_TRY(sl_clear_sync_card(c, err));
    }
    return SL_OK;
}

/* On exFAT a name uses at least three directory slots, so one or two slots may be left at the end
 * of the folder. The first name is `extra_slots` longer, so that one of three passes leaves
 * none. */
static sl_rc overwrite_directory_slots(struct clear_state *c, unsigned extra_slots,
                                       struct sl_err *err)
{
    char name[SL_FILLER_SLOT_NAME_BYTES];
    uint32_t created = 0;

    for (bool full = false; !full; created += full ? 0 : 1) {
        SL_AUTO_FD fd = { c->os, -1 };
        sl_card_directory_slot_filler_name(created, created == 0 ? extra_slots : 0, name);
        SL_TRY(open_filler_file(c, name, &fd.fd, &full, err));
    }
    SL_TRY(sl_clear_sync_card(c, err));
    while (created-- > 0) {
        sl_card_directory_slot_filler_name(created, created == 0 ? extra_slots : 0, name);
        SL_TRY(sl_clear_unlink_on_card(c, name, 0, err));
    }
    return sl_clear_sync_card(c, err);
}

sl_rc sl_clear_overwrite_remnants(struct clear_state *c, struct sl_err *err)
{
    uint32_t count = SL_FILLER_MARKER + 1;
    char name[SL_FILLER_NAME_BYTES];

    SL_TRY(recreate_marker_in_first_slots(c, err));
    SL_TRY(fill_free_space_with_zeros(c, &count, err));
    for (unsigned extra_slots = 0; extra_slots <= SL_FILLER_EXTRA_SLOTS_MAX; extra_slots++)
        SL_TRY(overwrite_directory_slots(c, extra_slots, err));
    while (count-- > SL_FILLER_MARKER) {
        /* The marker file must be deleted last, so sync the other deletions first (CLEAR-11). */
        if (count == SL_FILLER_MARKER)
            SL_TRY(sl_clear_sync_card(c, err));
        sl_card_filler_name(count, name);
        SL_TRY(sl_clear_unlink_on_card(c, name, 0, err));
    }
    return sl_clear_sync_card(c, err);
}
