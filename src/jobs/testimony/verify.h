/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The parts of `testimony verify`. It applies the same rules as check.sh, in the same three steps:
 * the export's file names, its timestamped pages, and its texts and files
 * (docs/format/timestamps.md).
 */
#pragma once

#include <safelight.h>

#include "base/os.h"
#include "crypto/timestamp.h"
#include "format/testimony.h"
#include "format/timestamps.h"

#define SL_VERIFY_ITEM_TEXT   24u  /* "123456.extension" with NUL */
#define SL_VERIFY_NAME_TEXT   64u  /* any valid path with NUL */
#define SL_VERIFY_ENTRY_BYTES 384u /* size of NAME.entry */

/* ---- verify_format.c: decoders of untrusted bytes, without I/O ---- */

enum sl_verify_path_kind {
    SL_VERIFY_PATH_PAGE,      /* the folder dates/N */
    SL_VERIFY_PATH_REPLY,     /* dates/N/K.tsr */
    SL_VERIFY_PATH_STATEMENT, /* the folder N */
    SL_VERIFY_PATH_ITEM,      /* a text or file in it, or a part of its proof */
    SL_VERIFY_PATH_OTHER,     /* another folder, or page.txt */
    SL_VERIFY_PATH_UNSIGNED,
    SL_VERIFY_PATH_ROOT,
    SL_VERIFY_PATH_INCOMPLETE,
    SL_VERIFY_PATH_UNKNOWN,
};
struct sl_verify_name {
    enum sl_verify_path_kind kind;
    unsigned number, index;         /* N, and K or the number of a file; 0 for a text */
    char item[SL_VERIFY_ITEM_TEXT]; /* "text", "1.jpg" */
};
/* Classify a path, relative to the top of an export, by the fixed pattern of names. */
struct sl_verify_name sl_verify_classify_path(const char *path, bool is_folder);

bool sl_verify_is_well_formed_hash_list(struct sl_view page);
/* `page` must have passed sl_verify_is_well_formed_hash_list(). */
bool sl_verify_hash_list_contains(struct sl_view page, const uint8_t salted_hash[SL_SHA256_BYTES]);

struct sl_verify_proof {
    struct sl_testimony content;
    bool is_file, is_summary;
    char statement[SL_TESTIMONY_HEX_TEXT];
    uint8_t hash[SL_SHA256_BYTES]; /* the salted hash of the body (DATED-3) */
    /* the line that is timestamped: `hash`, or the entry's line (DATED-2) */
    uint8_t line[SL_SHA256_BYTES];
};
/* Decode NAME.bin, and NAME.entry unless `entry` is NULL. The views in *ret point into `bin`.
 * Returns false if one is malformed, or if they do not belong together. */
bool sl_verify_parse_proof(struct sl_view bin, const struct sl_view *entry,
                           struct sl_verify_proof *ret);

/* ---- The state of one run ---- */

struct sl_verify_page {
    unsigned number;
    struct sl_buf lines; /* empty if page.txt is missing or malformed */
    bool used;
    size_t count; /* number of different timestamp authorities */
    struct sl_export_timestamp timestamps[SL_TIMESTAMP_PROOFS_MAX];
};

struct sl_verify_state {
    struct sl *sl;
    struct sl_fd export_dir;
    struct sl_buf roots;
    struct stat roots_file; /* st_mode 0: there is none */
    sl_export_each_finding *callback;
    void *ctx;
    struct sl_export_verified *result;
    struct sl_verify_name *names; /* sorted: each page or statement, then what it holds */
    size_t name_count, name_capacity;
    struct sl_verify_page *pages;
    size_t page_count, page_capacity;
};

/* ---- verify_folder.c: step 1, and what all steps share ---- */

/* Fill v->names, and report every file that is unsigned or does not belong in an export. */
sl_rc sl_verify_scan_folder(struct sl_verify_state *v, struct sl_err *err);
/* Open a regular file of the export, or return SL_E_MISSING. Neither follows a link nor blocks. */
sl_rc sl_verify_open_file(const struct sl_verify_state *v, const char *path, int *ret,
                          struct sl_err *err);
/* Append a whole file to *ret. SL_E_MISSING: no such regular file; SL_E_BROKEN: it is larger than
 * the limit of *ret. Neither of the two fills *err. */
sl_rc sl_verify_read_file(const struct sl_verify_state *v, const char *path, struct sl_buf *ret,
                          struct sl_err *err);
sl_rc sl_verify_report_wrong(struct sl_verify_state *v, const char *path, const char *reason,
                             struct sl_err *err);
sl_rc sl_verify_report_unverified(struct sl_verify_state *v, const char *path, const char *reason,
                                  struct sl_err *err);
/* Report a gap between *last and `number`, and advance *last. */
sl_rc sl_verify_check_numbering(struct sl_verify_state *v, unsigned *last, unsigned number,
                                const char *path, struct sl_err *err);

/* ---- verify_timestamps.c: step 2 ---- */

/* Fill v->pages with each page's signers and their times. */
sl_rc sl_verify_timestamp_pages(struct sl_verify_state *v, struct sl_err *err);
