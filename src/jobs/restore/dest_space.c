/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts the bytes that a restore still has to write, and checks beforehand that the destination
 * has enough free space.
 */
#include <fcntl.h>

#include "base/amount.h"
#include "base/message.h"
#include "restore/internal.h"

/* Adds up the requested files that are not at the destination yet, judging by name and length.
 * Unreadable parts are skipped here, and reported when they are restored. */
static sl_rc count_bytes_to_write(struct restore *r, uint64_t *bytes, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;

    for (size_t i = 0; i < roll->part_count; i++) {
        SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
        if (sl_restore_plan_load_part(r, i, NULL) != SL_OK)
            continue;
        for (size_t n = 0; n < r->plan->count; n++) {
            const struct plan_line *l = &r->plan->lines[n];
            char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
            struct sl_view name = sl_restore_line_path(r->plan, l);
            if (l->type == SL_MANIFEST_FILE && sl_restore_wants_path(r, name) &&
                !sl_restore_skips_generated(r, l) &&
                sl_restore_dest_path(r, name, path, sizeof path, NULL) == SL_OK &&
                !sl_restore_dest_has_file_of_size(r, path, l->size))
                *bytes += l->until - l->from;
        }
    }
    return sl_restore_path_index_io_status(r, err);
}

sl_rc sl_restore_count_bytes_needed(const struct sl_restore_args *args, uint64_t *ret,
                                    struct sl_err *err)
{
    struct sl_restored unused_result = { 0 };
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_new_state(args, false, &unused_result, &r, err));
    r->dest.fd =
        args->os->open(args->os->self, SL_OS_CWD, args->dest, O_RDONLY | O_DIRECTORY, 0, 0);
    return sl_journal_final_status(args->journal, count_bytes_to_write(r, ret, err), err);
}

/* If the whole roll fits, no manifest needs to be read. If it does not, or the roll is incomplete,
 * the sizes of the requested files are added up. */
sl_rc sl_restore_dest_check_space(struct restore *r, struct sl_err *err)
{
    struct sl_os_space space;
    uint64_t bytes = 0;

    if (r->os->space(r->os->self, r->dest.fd, &space) != 0 ||
        (r->args->roll->complete && r->args->roll->bytes <= space.free_bytes))
        return SL_OK;
    SL_TRY(count_bytes_to_write(r, &bytes, err));
    if (bytes <= space.free_bytes)
        return SL_OK;
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disk-full"),
                      _("the destination has only %s free, but the restore needs %s\n"
                        "  free some space, or restore to another disk"),
                      sl_amount_format_bytes(space.free_bytes).text,
                      sl_amount_format_bytes(bytes).text);
}
