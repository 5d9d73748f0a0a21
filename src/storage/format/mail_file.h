/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The content of a mail file (docs/format/mail.md): journal entries without their padding,
 * compressed, and signed by the sender. The caller encrypts it to the journal key. There is no I/O
 * here.
 */
#pragma once

#include "format/stored_entry.h"

#define SL_MAIL_PACKED_MAX         (15u << 20)
#define SL_MAIL_CONTENT_MAX        (64u << 20)
#define SL_MAIL_SKIPPED_MAX        (1u << 21) /* entries that one file may leave out, in total */
#define SL_MAIL_ENTRY_PREFIX_BYTES 184u       /* the age header and nonce of a stored entry */
#define SL_MAIL_COPY_BYTES         (SL_ID_BYTES + SL_MAIL_ENTRY_PREFIX_BYTES)

enum sl_mail_kind {
    SL_MAIL_JOURNAL = 1, /* the journal, for somebody who reaches no keeper */
    SL_MAIL_REPLY = 2,   /* the entries that this person wrote */
};

struct sl_mail_header {
    enum sl_mail_kind kind;
    uint8_t production[SL_PRODUCTION_BYTES];
    int64_t created_at; /* by the sender's clock */
    uint64_t missing;   /* entries that the sender knew to exist, but did not have */
};

struct sl_mail_entry {
    struct sl_stored_entry stored;
    /* entries directly before this one that belong to a roll, and are left out (MAIL-6) */
    uint32_t skipped;
    struct sl_view copies; /* in a reply: SL_MAIL_COPY_BYTES for each keeper (MAIL-9) */
    /* Filled in by the reader: the hashes of the entry and of its session block. Only both together
     * identify an entry, because the record's signature does not cover the block. */
    uint8_t hash[SL_SHA256_BYTES], block[SL_SHA256_BYTES];
};

/* Whether entries of this kind are written only by an offload. */
bool sl_mail_is_offload_entry_kind(uint32_t kind);
/* Whether a journal file leaves out the encrypted body of this kind (MAIL-5). */
bool sl_mail_omits_body(uint32_t kind);

/* ---- writing ---- */

struct sl_mail_writer {
    struct sl_buf content;
    struct {
        size_t at, len;
    } block, heads; /* of the previous entry, in `content` */
};
/* The caller clears *w, even after a failure. */
sl_rc sl_mail_writer_begin(struct sl_mail_writer *w, const struct sl_mail_header *header,
                           struct sl_err *err);
sl_rc sl_mail_writer_add(struct sl_mail_writer *w, const struct sl_mail_entry *e,
                         struct sl_err *err);
void sl_mail_writer_clear(struct sl_mail_writer *w);

/* Compresses, signs and pads the content, and appends the result to *out. `digest` receives the
 * hash that was signed. */
sl_rc sl_mail_encode_signed(struct sl_view content, const struct sl_sign_key *sender,
                            struct sl_buf *out, uint8_t digest[SL_SHA256_BYTES],
                            struct sl_err *err);

/* ---- reading ---- */

struct sl_mail {
    struct sl_mail_header header;
    struct sl_buf content; /* the entries point into it */
    struct sl_mail_entry *entries;
    size_t count, capacity;
    /* set by sl_mail_decode_signed() */
    uint8_t sender[SL_SIGN_PUBLIC_BYTES], digest[SL_SHA256_BYTES];
};
void sl_mail_clear(struct sl_mail *m);

/* Parses content, and takes the buffer on success. No signature is checked. */
sl_rc sl_mail_parse_content(struct sl_buf *content, struct sl_mail *ret, struct sl_err *err);
/* Verifies the sender's signature, decompresses and parses. It does not check who the sender is. */
sl_rc sl_mail_decode_signed(struct sl_view packed, struct sl_mail *ret, struct sl_err *err);

/* Verifies one entry, as sl_stored_entry_verify() does, and that it belongs to the file's
 * production. `previous` is an entry that was verified already, or NULL. The caller wipes
 * *session. */
sl_rc sl_mail_verify_entry(const struct sl_mail *m, const struct sl_mail_entry *e,
                           const struct sl_mail_entry *previous, struct sl_entry_record *record,
                           struct sl_session *session, struct sl_err *err);

/* Makes a journal file with the header of `first` and the entries of both, each once. `added` (may
 * be NULL) receives the number of entries that only `first` has. */
sl_rc sl_mail_merge(const struct sl_mail *first, const struct sl_mail *second, struct sl_mail *ret,
                    size_t *added, struct sl_err *err);

/* Rebuilds the stored entry that the author made for this keeper, byte for byte. Returns
 * SL_E_MISSING if the entry has no copy for it. */
sl_rc sl_mail_rebuild_stored_entry(const struct sl_mail_entry *e, const struct sl_id *keeper,
                                   struct sl_age_identity *journal_key,
                                   uint8_t ret[SL_STORED_ENTRY_BYTES], struct sl_err *err);
