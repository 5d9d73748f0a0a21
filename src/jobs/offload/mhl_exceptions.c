/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which differences from a checksum manifest (MHL) on the card are harmless: clips that the
 * user declared as deleted, index files that the camera rewrites, and everything removed by an
 * interrupted clearing.
 */
#include <string.h>

#include "base/message.h"
#include "mhl/paths.h"
#include "offload/internal.h"

static sl_rc normalize_mhl_path(const char *path, struct sl_buf *ret, struct sl_err *err)
{
    *ret = sl_buf_upto(strlen(path) * SL_MHL_PATH_GROWTH_MAX + 1);
    return sl_mhl_path_normalize(sl_view_of(path), ret, err);
}

/* If a path declared as deleted still exists, the user has made a mistake, which is reported before
 * anything is read. */
sl_rc sl_offload_check_deleted_are_gone(const struct offload *o, struct sl_err *err)
{
    char shown[SL_ESCAPED_BYTES(90)];

    for (size_t i = 0; i < o->args->deleted_count; i++) {
        const char *declared = o->args->deleted[i];
        SL_AUTO_CLEAR(buf) path = { 0 };
        SL_TRY(normalize_mhl_path(declared, &path, err));
        if (path.len == 0 || declared[0] == '/')
            return sl_fail(err, SL_E_USAGE,
                           _("--deleted '%s' is not a valid path on the card\n"
                             "  write it as in the checksum manifest (MHL), for example "
                             "DCIM/100CANON/MVI_0001.MP4"),
                           sl_message_escape(sl_view_of(declared), shown, sizeof shown));
        SL_AUTO_FD existing = { .os = o->os,
                                .fd = sl_card_open_path(o->card, sl_buf_view(&path), 0) };
        if (existing.fd >= 0)
            return sl_fail(
                err, SL_E_USAGE,
                _("'%s' is still on the card: --deleted is only for files that you have deleted"),
                sl_message_escape(sl_view_of(declared), shown, sizeof shown));
    }
    return SL_OK;
}

/* An interrupted clearing may have deleted clips and MHL files, but only after the keepers had
 * them. The remaining files are still compared. */
bool sl_offload_mhl_is_due_to_clearing(const struct offload *o, enum sl_mhl_finding finding)
{
    return o->identity.totals.fillers > 0 &&
           (finding == SL_MHL_MISSING || finding == SL_MHL_FOLDER_ALTERED ||
            !sl_mhl_finding_is_about_file(finding));
}

bool sl_offload_mhl_is_declared_deleted(const struct offload *o, struct sl_view path)
{
    bool ret = false;

    for (size_t i = 0; i < o->args->deleted_count && !ret; i++) {
        SL_AUTO_CLEAR(buf) declared = { 0 };
        SL_AUTO_CLEAR(buf) normalized = sl_buf_upto(path.len * SL_MHL_PATH_GROWTH_MAX + 1);
        if (normalize_mhl_path(o->args->deleted[i], &declared, NULL) != SL_OK ||
            sl_mhl_path_normalize(path, &normalized, NULL) != SL_OK)
            return false; /* If memory runs out, the missing file is not excused. */
        const struct sl_view folder = sl_buf_view(&declared), file = sl_buf_view(&normalized);
        ret = sl_mhl_path_equals(file, folder) || sl_mhl_path_is_inside(file, folder);
    }
    return ret;
}

/* An index that is newer than the manifest was rewritten, because damage does not change a file's
 * time. But a camera's clock is often behind the computer's, so new or deleted clips also count as
 * evidence that the card was in the camera again. */
bool sl_offload_camera_rewrote_indexes(const struct offload *o)
{
    const struct offload_mhl *mhl = &o->mhl;

    return mhl->older_indexes == 0 || mhl->has_new_clips || mhl->deleted > 0;
}
