/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streaming reader for tar archives: ustar, the names, sizes and times of pax, and GNU's long
 * names. It does not judge a path, so a caller that creates files must.
 */
#pragma once

#include "base/limits.h"
#include "format/tar.h"

#define SL_TAR_EXTRA_HEADER_MAX 16384u /* bytes of a pax header, or of a long name */

struct sl_tar_member {
    const char *path;      /* any bytes; without a leading "./" or a trailing slash; may be empty */
    enum sl_tar_type type; /* SL_TAR_FILE, SL_TAR_FOLDER or SL_TAR_OTHER */
    uint32_t mode;
    int64_t mtime_s;
    uint64_t bytes, offset; /* the size of its content, and its position in the archive */
};

/* Every member gets `begin`. Only a file also gets `put` and `end`. */
struct sl_tar_reader_sink {
    void *ctx;
    sl_rc (*begin)(void *ctx, const struct sl_tar_member *member, struct sl_err *err);
    sl_rc (*put)(void *ctx, struct sl_view bytes, struct sl_err *err);
    sl_rc (*end)(void *ctx, struct sl_err *err);
};

/* initialise with {.sink = ...} */
struct sl_tar_reader {
    struct sl_tar_reader_sink sink;
    bool needs_end_mark; /* optional: an archive without one counts as truncated */
    uint64_t offset;
    uint8_t header[SL_TAR_BLOCK], extra[SL_TAR_EXTRA_HEADER_MAX];
    size_t header_len, extra_len; /* bytes of each that were read so far */
    /* the type of the current content, and the remaining bytes of it and of its padding */
    enum sl_tar_type type;
    uint64_t content_left, padding_left;
    bool ended;
    struct { /* what extra headers have said about the next member */
        bool is_announced, has_bytes, has_mtime, is_sparse;
        uint64_t bytes;
        int64_t mtime_s;
        char path[SL_PATH_MAX + 1];
    } next;
};

/* Process the next bytes. SL_E_BROKEN: the input is not a tar archive. */
sl_rc sl_tar_reader_put(struct sl_tar_reader *reader, struct sl_view in, struct sl_err *err);
/* Finish at the end of the input. SL_E_BROKEN: the archive is truncated. */
sl_rc sl_tar_reader_finish(const struct sl_tar_reader *reader, struct sl_err *err);
