/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The one scanner for age files in a saved mail, a mailbox, a chat export or pasted text. It has no
 * key, so a file that it calls whole may still fail to decrypt.
 */
#pragma once

#include "base/bytes.h"

enum sl_age_scan_state {
    SL_AGE_SCAN_WHOLE,
    SL_AGE_SCAN_CUT,       /* its start or its END line is missing */
    SL_AGE_SCAN_DAMAGED,   /* it has stray characters, invalid Base64 or an invalid header */
    SL_AGE_SCAN_CONTAINER, /* it is inside a document or an archive, and cannot be read there */
};

struct sl_age_scan_file {
    enum sl_age_scan_state state;
    struct sl_view bytes; /* without armor; empty if the start is lost */
    size_t header_len;    /* 0 if the header is invalid */
    bool armored, needs_passphrase, in_archive;
    struct sl_buf storage; /* in a list: the memory of `bytes` */
};

struct sl_age_scanner {
    sl_rc (*visit)(void *ctx, const struct sl_age_scan_file *file, struct sl_err *err);
    void *ctx;
    size_t known_len; /* If not 0, binary files of this length may be anywhere in a text. */
    bool binary_only; /* The search for armor would copy a plain secret out of guarded memory. */
};

/* Visits every copy of every age file, in order. Fails if `visit` fails or if out of memory. */
sl_rc sl_age_scan_each(struct sl_age_scanner scanner, struct sl_view message, struct sl_err *err);

/* The different age files of a message, in order, except that pieces of unknown files come last. */
struct sl_age_scan {
    struct sl_age_scan_file *files;
    size_t count, capacity;
    bool copies_differ; /* a file may be damaged although another copy of it is intact */
};
void sl_age_scan_clear(struct sl_age_scan *scan);
/* Of a file that is repeated or quoted, keeps the most complete copy. Adds to *ret, which the
 * caller clears even after a failure. SL_E_USAGE: there are too many files. */
sl_rc sl_age_scan_list(struct sl_view message, struct sl_age_scan *ret, struct sl_err *err);
/* Returns NULL if there is none. */
const struct sl_age_scan_file *sl_age_scan_first_armored(const struct sl_age_scan *scan);

/* Returns SL_E_USAGE with advice unless the file is worth decrypting. A damaged binary file is,
 * because the age reader then names the damage. */
sl_rc sl_age_scan_check(const struct sl_age_scan_file *file, struct sl_err *err);
