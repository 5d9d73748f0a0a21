/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight split: restores a large clip in pieces, and verifies the pieces.
 */
#include <safelight/split.h>

#include <limits.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_split_page(void)
{
    return _("restore a large clip in pieces\n"
             "\n"
             "usage: safelight split WHAT --size BYTES --piece N --out FILE\n"
             "       safelight split WHAT --verify FILE [--verify FILE...]\n"
             "\n"
             "WHAT is a file's whole path, as `safelight ls -r` shows it. Use pieces for a\n"
             "disk that cannot hold so large a file, such as FAT32. Joined in order, with\n"
             "cat, the pieces are the clip.\n"
             "\n"
             "      --size BYTES   the size of every piece but the last\n"
             "      --piece N      which piece to restore, counted from 1\n"
             "      --out FILE     where to write it; the file must not exist\n"
             "      --verify FILE  restore nothing; check that these files, in this order,\n"
             "                     are the clip (may be repeated)\n");
}

sl_rc sl_cli_split(struct sl_cli *c, struct sl_err *err)
{
    struct sl_split job = { 0 };
    struct sl_split_done done = { 0 };
    unsigned size = 0, piece = 0;
    const struct sl_cli_option own[] = {
        { "size", .number = &size, .most = UINT_MAX },
        { "piece", .number = &piece, .most = UINT_MAX },
        { "out", .word = &job.out },
        { "verify", .list = &job.files, .count = &job.file_count },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 1, 1, "WHAT", &job.what, err));
    const bool verifies = job.file_count > 0;
    if (verifies && (size > 0 || piece > 0 || job.out != NULL))
        return sl_fail(err, SL_E_USAGE,
                       _("--verify cannot be combined with --size, --piece or --out"));
    SL_TRY(sl_cli_take_stdout(&c->out, job.out, err));
    job.at = c->at;
    job.piece_bytes = size;
    job.piece = piece;
    sl_rc rc = (verifies ? sl_split_verify : sl_split_piece)(c->sl, &job, &done, err);
    sl_cli_bar_off(&c->out);
    SL_TRY(rc);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "split");
    sl_json_u64(pen, "clip_bytes", done.clip_bytes);
    sl_json_u64(pen, "bytes", done.bytes);
    if (verifies) {
        sl_cli_print(&c->out, _("every byte matches '%s'\n"), sl_cli_show(job.what).text);
        return SL_OK;
    }
    sl_json_u64(pen, "pieces", done.pieces);
    sl_cli_print(&c->out, _("restored: piece %u of %llu to '%s'\n"), piece,
                 (unsigned long long)done.pieces, sl_cli_show(job.out).text);
    return SL_OK;
}
