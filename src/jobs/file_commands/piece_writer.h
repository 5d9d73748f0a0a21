/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Cuts an age file of a known size into numbered pieces (PIECES-2).
 */
#pragma once

#include "user_files/stream.h"

struct sl_piece_writer {
    struct sl *sl;
    const char *folder;
    char name[SL_NAME_MAX + 1];                      /* with which each piece's name begins */
    uint64_t total_bytes, header_bytes, chunk_bytes; /* the last: of all chunks of one piece */
    uint64_t written, piece_start;
    unsigned count, done;
    bool made_folder;
    struct sl_stream_out out;
};

/* Writes nothing. The caller clears *ret, even after a failure. */
sl_rc sl_piece_writer_plan(struct sl *sl, const char *folder, uint64_t piece_bytes,
                           size_t header_bytes, uint64_t plain_bytes, struct sl_piece_writer *ret,
                           struct sl_err *err);
/* Creates the folder, and checks its free space. */
sl_rc sl_piece_writer_open(struct sl_piece_writer *w, struct sl_err *err);
/* The bytes must add up to `total_bytes`. Each piece gets its name as soon as it is whole. */
sl_rc sl_piece_writer_put(struct sl_piece_writer *w, struct sl_view bytes, struct sl_err *err);
/* Removes the pieces, unless all are written: those of two runs do not fit together. */
void sl_piece_writer_clear(struct sl_piece_writer *w);
