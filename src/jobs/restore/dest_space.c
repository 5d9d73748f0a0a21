/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts the bytes that a restore still has to write, and checks beforehand that the destination
 * has enough free space.
 */
#include <fcntl.h>

#include "base/amount.h"
#include "base/message.h"
#include "restore/internal.h"

/* Bytes that are wanted and not there yet, by name and length. Parts that cannot be read are told
 * when their turn comes. */
static sl_rc count_wanted(struct restore *r, uint64_t *bytes, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;

    for (size_t i = 0; i < roll->part_count; i++) {
        SL_TRY(sl_reporter_go_on(r->in->voice, err));
        if (sl_plan_part(r, i, NULL) != SL_OK)
            continue;
        for (size_t n = 0; n < r->plan->count; n++) {
            const struct plan_line *l = &r->plan->lines[n];
            char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
            struct sl_view name = sl_plan_path(r->plan, l);
            if (l->type == SL_MANIFEST_FILE && sl_plan_matches(r, name) && !sl_plan_stays(r, l) &&
                sl_dest_path(r, name, path, sizeof path, NULL) == SL_OK &&
                !sl_dest_has(r, path, l->size))
                *bytes += l->until - l->from;
        }
    }
    return sl_plan_matched_soundly(r, err);
}

sl_rc sl_restore_lacking(const struct sl_restore_in *in, uint64_t *ret, struct sl_err *err)
{
    struct sl_restored unread = { 0 };
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_prepare(in, false, &unread, &r, err));
    r->dest.fd = in->os->open(in->os->self, SL_OS_CWD, in->dest, O_RDONLY | O_DIRECTORY, 0, 0);
    return sl_journal_unless_lost(in->journal, count_wanted(r, ret, err), err);
}

/* Room for the whole roll suffices. Without it, or where the roll is not whole, the wanted files
 * are counted. */
sl_rc sl_dest_check_space(struct restore *r, struct sl_err *err)
{
    struct sl_os_space space;
    uint64_t bytes = 0;

    if (r->os->space(r->os->self, r->dest.fd, &space) != 0 ||
        (r->in->roll->whole && r->in->roll->bytes <= space.free_bytes))
        return SL_OK;
    SL_TRY(count_wanted(r, &bytes, err));
    if (bytes <= space.free_bytes)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM,
                   _("the destination has only %s free, but the restore needs %s\n"
                     "  free some space, or restore to another disk"),
                   sl_amount_of(space.free_bytes).text, sl_amount_of(bytes).text);
}
