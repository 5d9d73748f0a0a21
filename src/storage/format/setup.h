/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Journal bodies of the basic entries (docs/format/production-entries.md): SETUP, OPENED, CLOSED,
 * AUTHOR, VERDICT, QUALIFICATION and CHECKPOINT, which is only decoded. Every holder of the journal
 * key can read these bodies. Text fields are length-prefixed UTF-8 and must not be assumed to be
 * printable.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "crypto/age.h"
#include "crypto/sign.h"
#include "format/entry.h"
#include "format/object_name.h"

#define SL_KEEPER_URL_MAX    1024u
#define SL_KEEPER_LABELS_MAX 256u
#define SL_LOCKERS_MAX       64u

struct sl_keeper_info {
    struct sl_id id;
    uint8_t shard; /* number of the shard that this keeper gets from every pack */
    char alias[SL_ALIAS_MAX + 1];
    char url[SL_KEEPER_URL_MAX + 1];       /* without credentials */
    char labels[SL_KEEPER_LABELS_MAX + 1]; /* "device=...,operator=...,country=..." */
};

struct sl_locker_info {
    struct sl_id id;
    uint32_t epoch;
    char alias[SL_ALIAS_MAX + 1];
    struct sl_age_recipient recipient;
};

/* Maximum size of a quorum's public block (docs/format/quorum.md). This module treats the block as
 * opaque, except for t, m, its length and the position of the keys. */
#define SL_QUORUM_BLOCK_MAX (20u + 64u * SL_TRUSTEES_MAX)

struct sl_trustee_info { /* trustee i is at index i - 1; the signing key is in the quorum's block */
    char alias[SL_ALIAS_MAX + 1];
    struct sl_age_recipient recipient; /* requests are encrypted to this key */
};

struct sl_setup_entry {
    uint8_t admin[SL_SIGN_PUBLIC_BYTES];
    uint8_t need;
    uint32_t quorum_suite; /* 0: no quorum (the key folder that ran the setup holds the keys) */
    size_t quorum_bytes;   /* size of the public block; 0 if the suite is 0 */
    uint8_t quorum[SL_QUORUM_BLOCK_MAX];
    size_t trustee_count; /* m, as in the block */
    struct sl_trustee_info trustees[SL_TRUSTEES_MAX];
    struct sl_age_recipient journal_recipient; /* public journal key, epoch 0 */
    size_t keeper_count, locker_count;
    struct sl_keeper_info keepers[SL_KEEPERS_MAX];
    struct sl_locker_info lockers[SL_LOCKERS_MAX];
};
sl_rc sl_setup_entry_write(const struct sl_setup_entry *setup, struct sl_buf *out,
                           struct sl_err *err);
sl_rc sl_setup_entry_read(struct sl_view in, struct sl_setup_entry *ret, struct sl_err *err);
/* Extracts the signing key of trustee `number` (1 to m) from a public block. Returns SL_E_BROKEN if
 * the block's length does not match its t and m, and SL_E_MISSING if there is no such trustee. */
sl_rc sl_setup_entry_trustee_key(const uint8_t *block, size_t bytes, unsigned number,
                                 uint8_t ret[SL_SIGN_PUBLIC_BYTES], struct sl_err *err);
/* Computes the production's id: SHA-256 over a fixed string and the journal body of the setup entry
 * as stored. The body includes its salt, so the id cannot be guessed from known facts. */
void sl_setup_production_id(struct sl_view salted_setup, uint8_t ret[SL_PRODUCTION_BYTES]);

enum sl_role {
    SL_ROLE_ADMIN = 1,
    SL_ROLE_CAPTURE = 2,
    SL_ROLE_MEMBER = 3,
    SL_ROLE_TRUSTEE = 4,
    SL_ROLE_LAST = 4,
};

struct sl_session_start_body { /* body of OPENED */
    uint32_t role;             /* enum sl_role */
    bool resumes;              /* this session resumes the roll of an interrupted session */
    uint8_t resumed_session[SL_SESSION_BYTES]; /* the interrupted session */
    uint64_t resumed_entries; /* number of its entries that are known to be durable */
    uint64_t resumed_packs;   /* its packs from this number on were abandoned */
};
sl_rc sl_session_start_body_write(const struct sl_session_start_body *body, struct sl_buf *out,
                                  struct sl_err *err);
sl_rc sl_session_start_body_read(struct sl_view in, struct sl_session_start_body *ret,
                                 struct sl_err *err);

struct sl_session_end_body { /* body of CLOSED */
    uint64_t packs;          /* packs that the session has sent, including discarded numbers */
};
sl_rc sl_session_end_body_write(const struct sl_session_end_body *c, struct sl_buf *out,
                                struct sl_err *err);
sl_rc sl_session_end_body_read(struct sl_view in, struct sl_session_end_body *ret,
                               struct sl_err *err);

struct sl_author_body { /* body of AUTHOR: a key that the administrator allows to write */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    uint32_t role; /* SL_ROLE_CAPTURE or SL_ROLE_MEMBER; other roles come from the setup entry */
    char alias[SL_ALIAS_MAX + 1];
};
sl_rc sl_author_body_write(const struct sl_author_body *a, struct sl_buf *out, struct sl_err *err);
sl_rc sl_author_body_read(struct sl_view in, struct sl_author_body *ret, struct sl_err *err);

/* Verdict flags: what the offloading machine has established about the card (SAFE-18 in
 * docs/reference/safe-to-format.md). */
/* both reads agree, bypassing the cache; so does the card's own manifest, if any */
#define SL_VERDICT_READS_AGREE     1u
#define SL_VERDICT_PACKS_CHECKED   2u /* every pack was decoded, decrypted and compared */
#define SL_VERDICT_NOTHING_SKIPPED 4u
/* the last part is written, and the card was unchanged afterwards */
#define SL_VERDICT_COMPLETE        8u
#define SL_VERDICT_ALL             15u

/* the flags that a guided offload takes from its user, and leaves to the qualification */
#define SL_VERDICT_DECLARABLE (SL_VERDICT_READS_AGREE | SL_VERDICT_NOTHING_SKIPPED)

struct sl_verdict_body { /* journal body of VERDICT; contains no name of a person or film */
    uint32_t flags;
    struct sl_id roll;
    uint8_t last_part[SL_SHA256_BYTES]; /* hash of the entry with the roll's last part */
    uint64_t parts, packs;              /* totals for the roll, over all its sessions */
    uint32_t need;
    uint32_t verified; /* bit i: keeper i of this session has a verified copy of the whole roll */
};
sl_rc sl_verdict_body_write(const struct sl_verdict_body *v, struct sl_buf *out,
                            struct sl_err *err);
sl_rc sl_verdict_body_read(struct sl_view in, struct sl_verdict_body *ret, struct sl_err *err);

/* The source of a roll. Exactly one of the first three flags is set. */
#define SL_QUALIFIED_CARD       1u
#define SL_QUALIFIED_FOLDER     2u /* the user's own files */
#define SL_QUALIFIED_PROXIES    4u /* proxy clips; the card's clips are another roll */
#define SL_QUALIFIED_DELETED    8u /* the user declared that listed files were deleted on purpose */
#define SL_QUALIFIED_UNPLUGGED  16u /* a guided offload */
/* the user declared that the card's empty or missing clips are not needed */
#define SL_QUALIFIED_NOT_NEEDED 32u
#define SL_QUALIFIED_SET_FULL   64u /* the writer knew that the roll's set of disks was full */

struct sl_qualification { /* journal body of QUALIFICATION */
    uint32_t flags;
    /* Bit i: keeper i of this session seemed to be on the card's disk, but its device= label
     * declares that it is not. */
    uint32_t declared_separate;
    /* The rest is stored only with SL_QUALIFIED_UNPLUGGED, and is zero otherwise. */
    uint32_t declared_flags;  /* SL_VERDICT_... flags that hold if the user's answers are true */
    uint32_t read_back;       /* bit i: keeper i was unplugged, and then returned the whole roll */
    uint32_t on_card;         /* bit i: keeper i would be lost with the card */
    uint32_t unplugged_disks; /* the number of different disks in `read_back` */
};
sl_rc sl_qualification_write(const struct sl_qualification *q, struct sl_buf *out,
                             struct sl_err *err);
sl_rc sl_qualification_read(struct sl_view in, struct sl_qualification *ret, struct sl_err *err);
/* Returns whether a roll is named like the proxy clips of a card: "A001-proxies", "A001-proxies~2".
 * The name decides only if there is no qualification (BODY-27). */
bool sl_is_proxy_roll_name(const char *roll);

#define SL_CHECKPOINT_ENTRIES_MAX (UINT64_C(1) << 32)
#define SL_CHECKPOINT_BYTES_MAX   (UINT64_C(1) << 40)
#define SL_CHECKPOINT_PACKS_MAX   65536u

/* body of CHECKPOINT: the entries that one member knew; the list is stored in packs */
struct sl_checkpoint {
    uint64_t entries;                /* number of entries listed */
    uint64_t bytes;                  /* uncompressed size of the list */
    uint8_t hash[SL_SHA256_BYTES];   /* hash of the uncompressed list */
    uint64_t first_pack, pack_count; /* packs in the entry's own session */
};
sl_rc sl_checkpoint_read(struct sl_view in, struct sl_checkpoint *ret, struct sl_err *err);
