/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streaming reader for POSIX.1-1988 (ustar) archives, which tell.html writes and every system
 * reads. Anything that is not a file (folders, links, extra headers) is skipped.
 */
#pragma once

#include "format/tar.h"

struct sl_tar_reader_sink {
    void *ctx;
    sl_rc (*begin)(void *ctx, const char *name, uint64_t bytes, struct sl_err *err);
    sl_rc (*put)(void *ctx, struct sl_view bytes, struct sl_err *err);
    sl_rc (*end)(void *ctx, struct sl_err *err);
};
/* initialise with {.sink = ...} */
struct sl_tar_reader {
    struct sl_tar_reader_sink sink;
    uint8_t header[SL_TAR_BLOCK];
    size_t header_len; /* bytes of the next header read so far */
    /* remaining bytes of the current content, and of its padding */
    uint64_t content_left, padding_left;
    bool in_file, ended;
};

/* Process the next bytes. SL_E_BROKEN: the input is not a tar archive. */
sl_rc sl_tar_reader_put(struct sl_tar_reader *reader, struct sl_view in, struct sl_err *err);
/* Finish at the end of the input. SL_E_BROKEN: the archive is truncated. */
sl_rc sl_tar_reader_finish(const struct sl_tar_reader *reader, struct sl_err *err);
