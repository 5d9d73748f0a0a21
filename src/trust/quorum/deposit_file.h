/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The one file that carries a trust abroad: a signed tar archive (docs/format/trust.md). No I/O.
 */
#pragma once

#include "base/limits.h"
#include "crypto/sign.h"
#include "format/entry.h"
#include "format/object_name.h"

#define SL_DEPOSIT_FILE_MAX (32u << 20)

struct sl_deposit_head {
    uint8_t trust[SL_PRODUCTION_BYTES], film[SL_PRODUCTION_BYTES];
    struct sl_view backup;     /* the administrator's invitation to herself */
    struct sl_view invitation; /* the deputy's, to the film */
    struct sl_view answers;    /* the trustees', to the deputy's rehearsal */
};

struct sl_deposit_entry { /* a stored entry of the trust's journal */
    unsigned keeper;      /* 0 to 9 */
    struct sl_object name;
    struct sl_view bytes;
};

/* These append the three parts of a file, in this order. */
sl_rc sl_deposit_file_write_head(const struct sl_deposit_head *head, struct sl_buf *file,
                                 struct sl_err *err);
sl_rc sl_deposit_file_write_entry(const struct sl_deposit_entry *entry, struct sl_buf *file,
                                  struct sl_err *err);
sl_rc sl_deposit_file_sign(const struct sl_sign_key *key, struct sl_buf *file, struct sl_err *err);

/* Copies the deposit file that `input` is, or that is attached to it as a saved mail. It looks only
 * at the first name. *ret is empty if there is none, and the caller clears it. */
sl_rc sl_deposit_file_extract(struct sl_view input, struct sl_buf *ret, struct sl_err *err);

struct sl_deposit_file { /* All views point into the file. */
    struct sl_deposit_head head;
    struct sl_view entries; /* for sl_deposit_file_next_entry() */
    struct sl_view signed_part, signature;
};
/* Returns false if the file is damaged or cut off. */
bool sl_deposit_file_read(struct sl_view in, struct sl_deposit_file *ret);
bool sl_deposit_file_verify(const struct sl_deposit_file *file,
                            const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Takes the first entry from `rest`. Returns false at the end. */
bool sl_deposit_file_next_entry(struct sl_view *rest, struct sl_deposit_entry *ret);
