/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Plans and writes the pieces. They end where a chunk of the age file ends, so that the receiver
 * can tell which piece is damaged.
 */
#include "file_commands/piece_writer.h"
#include "base/path_probe.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>

#include "base/amount.h"
#include "base/message.h"
#include "file_commands/piece_list.h"
#include "user_files/files.h"

struct piece_path {
    char text[SL_PATH_MAX + SL_PIECE_NAME_TEXT + 1];
};

static struct piece_path path_of_piece(const struct sl_piece_writer *w, unsigned number)
{
    struct piece_path path;
    char name[SL_PIECE_NAME_TEXT];

    sl_piece_name_format(sl_view_of(w->name), number, w->count, name);
    (void)snprintf(path.text, sizeof path.text, "%s/%s", w->folder, name);
    return path;
}

sl_rc sl_piece_writer_plan(struct sl *sl, const char *folder, uint64_t piece_bytes,
                           size_t header_bytes, uint64_t plain_bytes, struct sl_piece_writer *ret,
                           struct sl_err *err)
{
    const uint64_t start = header_bytes + SL_AGE_NONCE_BYTES;
    const uint64_t payload = sl_age_payload_size(plain_bytes);
    const uint64_t chunks =
        piece_bytes > start ? (piece_bytes - start) / SL_AGE_ENCRYPTED_CHUNK_BYTES : 0;

    *ret = (struct sl_piece_writer){ .sl = sl,
                                     .folder = folder,
                                     .total_bytes = start + payload,
                                     .header_bytes = start,
                                     .chunk_bytes = chunks * SL_AGE_ENCRYPTED_CHUNK_BYTES,
                                     .out.fd = -1 };
    if (chunks == 0 || (payload - 1) / ret->chunk_bytes >= SL_PIECES_MAX)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("pieces-too-small"),
            _("pieces of %s are too small for these files: the least is %s"),
            sl_amount_format_bytes(piece_bytes).text,
            sl_amount_format_bytes((payload / SL_PIECES_MAX + start) * 11 / 10 + 100000).text);
    ret->count = (unsigned)((payload - 1) / ret->chunk_bytes + 1);
    SL_TRY(sl_file_last_name(sl, folder, ret->name, sizeof ret->name, err));
    if (sl_path_is_absent(sl_context_os(sl), SL_OS_CWD, folder))
        return SL_OK;
    for (unsigned number = 1; number <= ret->count; number++)
        SL_TRY(sl_file_must_be_new(sl, path_of_piece(ret, number).text, err));
    return SL_OK;
}

sl_rc sl_piece_writer_open(struct sl_piece_writer *w, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(w->sl);

    w->made_folder = os->mkdirat(os->self, SL_OS_CWD, w->folder, 0777) == 0;
    if (!w->made_folder && errno != EEXIST)
        return sl_fail_errno(err, _("cannot create the folder '%s'"), sl_printable(w->folder).text);
    return sl_file_require_free_space(w->sl, w->folder, w->total_bytes, err);
}

sl_rc sl_piece_writer_put(struct sl_piece_writer *w, struct sl_view bytes, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(w->sl);

    for (struct sl_cur c = sl_cur_over(bytes); c.left > 0;) {
        const uint64_t end = w->done + 1 < w->count
                                 ? w->header_bytes + (w->done + 1) * w->chunk_bytes
                                 : w->total_bytes;
        const struct sl_view part =
            sl_cur_take(&c, end - w->written < c.left ? (size_t)(end - w->written) : c.left);
        if (w->out.fd < 0) {
            SL_TRY(sl_stream_out_prepare(w->sl, path_of_piece(w, w->done + 1).text, false, &w->out,
                                         err));
            SL_TRY(sl_stream_out_open(w->sl, &w->out, err));
            w->piece_start = w->written;
        }
        SL_TRY(sl_stream_out_write(w->sl, &w->out, part, err));
        os->write_back(os->self, w->out.fd, (off_t)(w->written - w->piece_start), part.len);
        w->written += part.len;
        if (w->written < end)
            continue;
        SL_TRY(sl_stream_out_commit(&w->out, err));
        sl_stream_out_clear(&w->out);
        w->done++;
    }
    return SL_OK;
}

void sl_piece_writer_clear(struct sl_piece_writer *w)
{
    if (w->sl == NULL || w->done == w->count)
        return;
    const struct sl_os *os = sl_context_os(w->sl);
    sl_stream_out_clear(&w->out);
    for (; w->done > 0; w->done--)
        (void)os->unlinkat(os->self, SL_OS_CWD, path_of_piece(w, w->done).text, 0);
    if (w->made_folder)
        (void)os->unlinkat(os->self, SL_OS_CWD, w->folder, AT_REMOVEDIR);
}
