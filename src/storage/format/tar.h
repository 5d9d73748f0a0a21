/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tar headers, for sending several files as one. The format is ustar, preceded by a pax header
 * (POSIX.1-2001) when ustar cannot hold a name's length or characters. GNU tar, bsdtar and macOS
 * read both. Tar is never stored at a keeper.
 */
#pragma once

#include "base/bytes.h"

#define SL_TAR_BLOCK     ((size_t)512)
#define SL_TAR_END_BYTES (2 * SL_TAR_BLOCK) /* zeros at the end of the archive */

struct sl_tar_entry {
    struct sl_view path; /* raw bytes; no trailing slash for a folder */
    bool is_folder;
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    uint64_t bytes;
};

/* Appends the headers of a file or folder to `out`. A file's content must follow them. */
sl_rc sl_tar_write_headers(const struct sl_tar_entry *e, struct sl_buf *out, struct sl_err *err);
/* Returns the number of zero bytes that must follow content of this size. */
size_t sl_tar_padding(uint64_t bytes);

#define SL_TAR_NAME_TEXT 101u /* with NUL */

enum sl_tar_type {
    SL_TAR_FILE,
    SL_TAR_FOLDER,
    SL_TAR_OTHER,     /* a link, a device, or an unknown type */
    SL_TAR_PAX,       /* records about the next member */
    SL_TAR_LONG_NAME, /* GNU tar: the path of the next member */
    SL_TAR_IGNORED,   /* records about the whole archive, or the long target of a link */
};

struct sl_tar_header {
    char name[SL_TAR_NAME_TEXT], prefix[156]; /* the path is PREFIX/NAME, or NAME */
    enum sl_tar_type type;
    uint32_t mode;
    int64_t mtime_s;
    uint64_t bytes;
};

/* Returns false if the block is not a header. */
bool sl_tar_header_decode(struct sl_view block, struct sl_tar_header *ret);
