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

#define SETTLE_BYTES (UINT64_C(64) << 20) /* so that a stop takes no minute */
#define SECTOR       512u
/* Of one file: below the 4 GiB of FAT, and whole clusters of any size. */
#define FILLER_BYTES ((UINT64_C(4) << 30) - (UINT64_C(64) << 20))

/* ---- free space ---- */

static void show(const struct clearing *c)
{
    uint64_t all = c->judged->bytes;
    struct sl_progress p = { .task = "clear",
                             .done_bytes = c->done < all ? c->done : all,
                             .all_bytes = all };

    if (c->in->voice->progress != NULL)
        c->in->voice->progress(c->in->voice->who, &p);
}

/* A new file of ours, or one that is there already. *full: there is no place for its name. */
static sl_rc open_filler(struct clearing *c, const char *name, int *ret, bool *full,
                         struct sl_err *err)
{
    SL_TRY(sl_clear_still_there(c, err));
    *ret = c->os->open(c->os->self, c->top, name, O_CREAT | O_WRONLY, 0600, CLEAR_INSIDE);
    *full = *ret < 0 && errno == ENOSPC;
    return *ret >= 0 || *full ? SL_OK : sl_clear_broke(err);
}

/* What has no room is tried in smaller pieces, down to a sector: then every cluster is written to
 * its end. */
static sl_rc write_zeros(struct clearing *c, int fd, bool *full, struct sl_err *err)
{
    const struct sl_os *os = c->os;
    size_t most = CLEAR_PIECE;

    for (uint64_t at = 0; at < FILLER_BYTES && !*full;) {
        struct iovec piece = { c->zeros, FILLER_BYTES - at < most ? FILLER_BYTES - at : most };
        SL_TRY(sl_clear_still_there(c, err));
        ssize_t put = os->pwritev(os->self, fd, &piece, 1, (off_t)at);
        if (put < 0 && errno == ENOSPC) {
            most /= 2;
            *full = most < SECTOR;
            continue;
        }
        if (put <= 0)
            return sl_clear_broke(err);
        at += (uint64_t)put;
        c->done += (uint64_t)put;
        c->unsettled += (uint64_t)put;
        /* The first piece at once: so the folder knows where the file lies, should the rest of it
         * be cut off. */
        if (c->unsettled >= SETTLE_BYTES || at == (uint64_t)put)
            SL_TRY(sl_clear_settle(c, err));
        show(c);
    }
    return SL_OK;
}

static sl_rc fill_space(struct clearing *c, uint32_t *count, struct sl_err *err)
{
    char name[SL_FILLER_NAME];
    struct sl_os_space space;

    for (bool full = false; !full;) {
        SL_AUTO_FD fd = { c->os, -1 };
        if (*count == SL_FILLERS_MAX)
            return sl_fail(err, SL_E_USAGE, _("the card is too large for Safelight to overwrite"));
        sl_filler_name(*count, name);
        SL_TRY(open_filler(c, name, &fd.fd, &full, err));
        if (full)
            break;
        ++*count;
        SL_TRY(write_zeros(c, fd.fd, &full, err));
    }
    SL_TRY(sl_clear_settle(c, err));
    if (c->os->space(c->os->self, c->top, &space) != 0)
        return sl_clear_broke(err);
    return space.free_bytes == 0 ? SL_OK
                                 : sl_fail(err, SL_E_SYSTEM,
                                           _("%s of the card cannot be overwritten, so old footage "
                                             "may still be recoverable from that part"),
                                           sl_amount_of(space.free_bytes).text);
}

/* ---- names ---- */

/* The mark was put between the names of clips and folders, and may keep a gap beside it that is too
 * narrow for a name. So it moves to where the free places begin, and number 1 stands for it
 * meanwhile. */
static sl_rc move_mark(struct clearing *c, struct sl_err *err)
{
    static const uint32_t order[] = { SL_FILLER_MARK + 1, SL_FILLER_MARK };
    char name[SL_FILLER_NAME];
    bool full = false;

    for (size_t i = 0; i < 2; i++) {
        SL_AUTO_FD fd = { c->os, -1 };
        if (i == 1) {
            sl_filler_name(SL_FILLER_MARK, name);
            SL_TRY(sl_clear_remove(c, name, 0, err));
        }
        sl_filler_name(order[i], name);
        SL_TRY(open_filler(c, name, &fd.fd, &full, err));
        if (full)
            return sl_clear_broke(err);
        SL_TRY(sl_clear_settle(c, err));
    }
    return SL_OK;
}

/* On exFAT a name takes three places or more, so one or two may stay at the end of the folder. The
 * first name is `more` places longer: in one of three rounds none stays. */
static sl_rc fill_places(struct clearing *c, unsigned more, struct sl_err *err)
{
    char name[SL_FILLER_PLACE];
    uint32_t made = 0;

    for (bool full = false; !full; made += full ? 0 : 1) {
        SL_AUTO_FD fd = { c->os, -1 };
        sl_filler_place(made, made == 0 ? more : 0, name);
        SL_TRY(open_filler(c, name, &fd.fd, &full, err));
    }
    SL_TRY(sl_clear_settle(c, err));
    while (made-- > 0) {
        sl_filler_place(made, made == 0 ? more : 0, name);
        SL_TRY(sl_clear_remove(c, name, 0, err));
    }
    return sl_clear_settle(c, err);
}

sl_rc sl_clear_fill(struct clearing *c, struct sl_err *err)
{
    uint32_t count = SL_FILLER_MARK + 1;
    char name[SL_FILLER_NAME];

    SL_TRY(move_mark(c, err));
    SL_TRY(fill_space(c, &count, err));
    for (unsigned more = 0; more <= SL_FILLER_MORE; more++)
        SL_TRY(fill_places(c, more, err));
    while (count-- > SL_FILLER_MARK) {
        if (count == SL_FILLER_MARK) /* CLEAR-11: it outlives all others */
            SL_TRY(sl_clear_settle(c, err));
        sl_filler_name(count, name);
        SL_TRY(sl_clear_remove(c, name, 0, err));
    }
    return sl_clear_settle(c, err);
}
