/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight split: restores a large clip in pieces, and verifies the pieces.
 */
#include <safelight.h>

#include <limits.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/split_batch.h"

const char *sl_cmd_split_help(void)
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
             "                     are the clip (may be repeated)\n"
             "      --batch        for programs: answer requests on standard input\n");
}

sl_rc sl_cmd_split(struct sl_cli *c, struct sl_err *err)
{
    struct sl_split job = { 0 };
    struct sl_split_done result = { 0 };
    unsigned size = 0, piece = 0;
    bool batch = false;
    const struct sl_cli_option options[] = {
        { "size", .number = &size, .max = UINT_MAX },
        { "piece", .number = &piece, .max = UINT_MAX },
        { "out", .text = &job.out, .is_path = true },
        { "verify", .list = &job.files, .count = &job.file_count, .is_path = true },
        { "batch", .flag = &batch },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (batch &&
        (optind < c->argc || size > 0 || piece > 0 || job.out != NULL || job.file_count > 0))
        return sl_fail(err, SL_E_USAGE, _("--batch takes no other arguments"));
    if (batch)
        return sl_cli_split_batch(c, err);
    SL_TRY(sl_cli_get_args(c, 1, 1, "WHAT", &job.what, err));
    const bool is_verify = job.file_count > 0;
    if (is_verify && (size > 0 || piece > 0 || job.out != NULL))
        return sl_fail(err, SL_E_USAGE,
                       _("--verify cannot be combined with --size, --piece or --out"));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job.out, err));
    job.at = c->at;
    job.piece_bytes = size;
    job.piece = piece;
    sl_rc rc = (is_verify ? sl_split_verify : sl_split_piece)(c->sl, &job, &result, err);
    sl_cli_erase_progress(&c->out);
    SL_TRY(rc);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "split");
    sl_json_put_u64(writer, "clip_bytes", result.clip_bytes);
    sl_json_put_u64(writer, "bytes", result.bytes);
    if (is_verify) {
        sl_cli_print(&c->out, _("every byte matches '%s'\n"), sl_cli_escape(job.what).text);
        return SL_OK;
    }
    sl_json_put_u64(writer, "pieces", result.pieces);
    sl_cli_print(&c->out, _("restored: piece %u of %llu to '%s'\n"), piece,
                 (unsigned long long)result.pieces, sl_cli_escape(job.out).text);
    return SL_OK;
}
