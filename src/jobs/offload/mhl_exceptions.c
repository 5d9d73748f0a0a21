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

static sl_rc spell(const char *path, struct sl_buf *ret, struct sl_err *err)
{
    *ret = sl_buf_upto(strlen(path) * SL_MHL_SPELLING_GROWS + 1);
    return sl_mhl_path_spell(sl_view_of(path), ret, err);
}

/* Whoever names what lies there means something else, and is asked before anything is read. */
sl_rc sl_excused_check(const struct offload *o, struct sl_err *err)
{
    char shown[SL_PLAIN_BYTES(90)];

    for (size_t i = 0; i < o->in->deleted_count; i++) {
        const char *said = o->in->deleted[i];
        SL_AUTO_CLEAR(buf) path = { 0 };
        SL_TRY(spell(said, &path, err));
        if (path.len == 0 || said[0] == '/')
            return sl_fail(err, SL_E_USAGE,
                           _("--deleted '%s' is not a valid path on the card\n"
                             "  write it as in the checksum manifest (MHL), for example "
                             "DCIM/100CANON/MVI_0001.MP4"),
                           sl_plain(sl_view_of(said), shown, sizeof shown));
        SL_AUTO_FD there = { .os = o->os, .fd = sl_card_reach(o->card, sl_buf_view(&path), 0) };
        if (there.fd >= 0)
            return sl_fail(
                err, SL_E_USAGE,
                _("'%s' is still on the card: --deleted is only for files that you have deleted"),
                sl_plain(sl_view_of(said), shown, sizeof shown));
    }
    return SL_OK;
}

/* Clips and parts of histories: they went when keepers had them. What is left is still compared. */
bool sl_excused_cleared(const struct offload *o, enum sl_mhl_finding what)
{
    return o->identity.totals.fillers > 0 &&
           (what == SL_MHL_MISSING || what == SL_MHL_FOLDER_ALTERED ||
            !sl_mhl_finding_is_of_file(what));
}

bool sl_excused_deleted(const struct offload *o, struct sl_view path)
{
    bool ret = false;

    for (size_t i = 0; i < o->in->deleted_count && !ret; i++) {
        SL_AUTO_CLEAR(buf) said = { 0 };
        SL_AUTO_CLEAR(buf) one = sl_buf_upto(path.len * SL_MHL_SPELLING_GROWS + 1);
        if (spell(o->in->deleted[i], &said, NULL) != SL_OK ||
            sl_mhl_path_spell(path, &one, NULL) != SL_OK)
            return false; /* without memory nothing is excused */
        const struct sl_view folder = sl_buf_view(&said), file = sl_buf_view(&one);
        ret = sl_mhl_is_equal(file, folder) || sl_mhl_is_beneath(file, folder);
    }
    return ret;
}

/* Damage leaves a file's time as it was. But a camera's clock is often behind the computer's, so
 * new or deleted clips also show that the card was in the camera again. */
bool sl_excused_rewritten(const struct offload *o)
{
    const struct lists *l = &o->lists;

    return l->older_indexes == 0 || l->has_new_clips || l->deleted > 0;
}
