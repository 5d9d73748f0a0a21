/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One generation of an ASC MHL v2.0 history, written while a tree is walked: fed in the order of
 * card/card.h (depth first, names in the order of their bytes, a folder before what is in it, "."
 * first), it gives a manifest that ASCMHL.xsd accepts, with the hashes of every folder and of the
 * root. The same input gives the same bytes.
 *
 * What it does not say unless asked: author, place, comment, which machine. `hostname`, which the
 * schema wants, is "localhost": it is true everywhere and names no machine. Dates are UTC in whole
 * seconds. Paths are beneath the history's folder, never absolute.
 *
 * A name that XML 1.0 cannot carry (control characters, no UTF-8) is left out, with all that is
 * beneath it, of records and of folder hashes; sl_mhl_writer_left_out() says how many.
 *
 * Memory: the hashes of the children of folders that are open, at most SL_MHL_CHILDREN_BYTES_MAX;
 * with a place to put them aside, some MiB.
 */
#pragma once

#include "base/sorted.h"
#include "card/digests.h"
#include "mhl/ignore.h"
#include "mhl/manifest.h"

#define SL_MHL_CHILDREN_BYTES_MAX ((size_t)192 << 20)
#define SL_MHL_HOSTNAME           "localhost"

/* Where the file goes: from its first byte to its last, and once, at the end, its first bytes again
 * (as many as came with the first call), which now have the root's hashes. */
struct sl_mhl_sink {
    void *who;
    sl_rc (*put)(void *who, struct sl_view bytes, struct sl_err *err);
    sl_rc (*patch)(void *who, struct sl_view first_bytes, struct sl_err *err);
};

struct sl_mhl_write {
    int64_t now_s;   /* start of the operation; also of every hash */
    bool transfer;   /* process: "transfer", else "in-place" */
    unsigned hashes; /* SL_HASH_BIT of those that every file comes with; of folders too. Not 0,
                            not XXH32 */
    const char *tool, *tool_version;
    const char *hostname, *author, *location, *comment; /* NULL: not said (see above); UTF-8 */
    const struct sl_mhl_ignore *ignore;                 /* further patterns; may be NULL */
    const struct sl_aside *aside;                       /* may be NULL */
};

struct sl_mhl_writer;
/* The caller owns *ret; `how` is copied but for `ignore` and `aside`, which outlive the
 * writer. SL_E_USAGE for
 * words that XML cannot carry, or a clock outside the years 1 to 9999. */
sl_rc sl_mhl_writer_new(const struct sl_mhl_write *how, const struct sl_mhl_sink *sink,
                        struct sl_mhl_writer **ret, struct sl_err *err);
void sl_mhl_writer_free(struct sl_mhl_writer *w);
SL_OWNED(mhl_writer)

/* A folder; "." first. */
sl_rc sl_mhl_writer_folder(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                           struct sl_err *err);

struct sl_mhl_written { /* a file */
    struct sl_view path;
    uint64_t size;
    int64_t mtime_s;
    const struct sl_digests *digests; /* at least `hashes`; all are written but XXH32 */
    enum sl_mhl_action action;
};
sl_rc sl_mhl_writer_file(struct sl_mhl_writer *w, const struct sl_mhl_written *file,
                         struct sl_err *err);

/* A folder that is a history of its own: its content is not fed, its hashes come from its writer's
 * end, and its new manifest is referred to by path beneath this history's folder and C4. */
struct sl_mhl_roots {
    struct sl_digests content, structure;
};
sl_rc sl_mhl_writer_nested(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                           const struct sl_mhl_roots *roots, struct sl_view manifest,
                           const uint8_t c4[64], struct sl_err *err);

/* The end of the tree: folders are closed, the first bytes patched. */
sl_rc sl_mhl_writer_end(struct sl_mhl_writer *w, struct sl_mhl_roots *ret, struct sl_err *err);
uint64_t sl_mhl_writer_left_out(const struct sl_mhl_writer *w);

/* "0001_A001_2026-11-28_080901Z.mhl". SL_E_USAGE where `folder` is no name that XML can carry, or
 * the name is over SL_NAME_MAX bytes. */
sl_rc sl_mhl_manifest_name(uint32_t number, struct sl_view folder, int64_t now_s,
                           char ret[SL_NAME_MAX + 1], struct sl_err *err);
