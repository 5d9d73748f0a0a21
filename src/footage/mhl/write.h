/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes one generation of an ASC MHL v2.0 history while a tree is walked. Items must come in the
 * order of card/card.h: depth first, "." first, each folder before its content, and names in byte
 * order. The manifest is valid against ASCMHL.xsd, and has hashes for every folder and the root.
 * The same input gives the same bytes.
 *
 * Author, location, comment and machine name are written only on request. The schema requires
 * `hostname`, so it defaults to "localhost", which is always true and identifies no machine. Dates
 * are UTC, in whole seconds. Paths are relative to the history's folder, never absolute.
 *
 * A name that XML 1.0 cannot represent (control characters, invalid UTF-8) is omitted from records
 * and folder hashes, with everything inside it. sl_mhl_writer_omitted_count() returns how many were
 * omitted.
 *
 * Memory holds the hashes of the children of open folders: at most SL_MHL_CHILDREN_BYTES_MAX, or a
 * few MiB if they can be spilled to a temporary file.
 */
#pragma once

#include "base/external_sort.h"
#include "card/digests.h"
#include "mhl/ignore.h"
#include "mhl/manifest.h"

#define SL_MHL_CHILDREN_BYTES_MAX ((size_t)192 << 20)
#define SL_MHL_HOSTNAME           "localhost"

/* The destination of the manifest. `put` receives its bytes in order. `patch` is called once, at
 * the end, to replace the bytes of the first `put` with the same number of bytes that include the
 * root's hashes. */
struct sl_mhl_sink {
    void *ctx;
    sl_rc (*put)(void *ctx, struct sl_view bytes, struct sl_err *err);
    sl_rc (*patch)(void *ctx, struct sl_view first_bytes, struct sl_err *err);
};

struct sl_mhl_writer_args {
    int64_t now_s; /* start of the operation, also used as the date of every hash */
    bool transfer; /* the process is "transfer"; otherwise "in-place" */
    /* SL_HASH_BIT mask of the hashes for every file and folder; not 0, and without XXH32 */
    unsigned hashes;
    const char *tool, *tool_version;
    const char *hostname, *author, *location, *comment; /* UTF-8; NULL to omit (see above) */
    const struct sl_mhl_ignore *ignore;                 /* additional patterns; may be NULL */
    const struct sl_spill *spill;                       /* spill space; may be NULL */
};

struct sl_mhl_writer;
/* Creates a writer; the caller owns *ret. `args` is copied, except `ignore` and `spill`, which must
 * outlive the writer. Returns SL_E_USAGE for text that XML cannot represent, or a time outside the
 * years 1 to 9999. */
sl_rc sl_mhl_writer_new(const struct sl_mhl_writer_args *args, const struct sl_mhl_sink *sink,
                        struct sl_mhl_writer **ret, struct sl_err *err);
void sl_mhl_writer_free(struct sl_mhl_writer *w);
SL_OWNED(mhl_writer)

/* Adds a folder. The first must be ".". */
sl_rc sl_mhl_writer_add_folder(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                               struct sl_err *err);

struct sl_mhl_file_info { /* a file to record */
    struct sl_view path;
    uint64_t size;
    int64_t mtime_s;
    const struct sl_digests *digests; /* must include `hashes`; all except XXH32 are written */
    enum sl_mhl_action action;
};
sl_rc sl_mhl_writer_add_file(struct sl_mhl_writer *w, const struct sl_mhl_file_info *file,
                             struct sl_err *err);

/* sl_mhl_writer_add_nested_history() adds a folder that has its own history. Its content is not
 * passed to this writer; its hashes come from sl_mhl_writer_end() of its own writer. Its new
 * manifest is referenced by C4 and by its path relative to this history's folder. */
struct sl_mhl_folder_hashes {
    struct sl_digests content, structure;
};
sl_rc sl_mhl_writer_add_nested_history(struct sl_mhl_writer *w, struct sl_view path,
                                       int64_t mtime_s, const struct sl_mhl_folder_hashes *hashes,
                                       struct sl_view manifest, const uint8_t c4[64],
                                       struct sl_err *err);

/* Finishes the manifest: closes all folders and patches the header. */
sl_rc sl_mhl_writer_end(struct sl_mhl_writer *w, struct sl_mhl_folder_hashes *ret,
                        struct sl_err *err);
uint64_t sl_mhl_writer_omitted_count(const struct sl_mhl_writer *w);

/* Builds a file name such as "0001_A001_2026-11-28_080901Z.mhl". Returns SL_E_USAGE if `folder` is
 * not a name that XML can represent, or the result is longer than SL_NAME_MAX bytes. */
sl_rc sl_mhl_make_manifest_name(uint32_t number, struct sl_view folder, int64_t now_s,
                                char ret[SL_NAME_MAX + 1], struct sl_err *err);
