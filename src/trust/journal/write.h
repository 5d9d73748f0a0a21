/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes journal entries. Each run that writes generates a session: a signing key, a name key and a
 * tag key, held only in guarded memory and certified by the home's author key. Each entry is
 * encrypted separately for every keeper. The caller sends the results.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "format/stored_entry.h"
#include "home/home.h"
#include "keeper/keeper.h"

struct sl_writing { /* a session that this process is writing */
    const struct sl_os *os;
    struct sl_sign_key sign;
    struct sl_name_key names;
    struct sl_tag_key tags;
    struct sl_session session; /* the session block, with its two keys zeroed */
    struct sl_secret *block;   /* the encoded session block, including the keys */
    struct sl_age_recipient care;
    struct sl_buf heads; /* encoded list of the heads seen */
    uint64_t number;     /* of the next entry */
    uint8_t previous[SL_SHA256_BYTES];
    bool by_day; /* claimed times are rounded down to whole days (TELL-5) */
};

/* Generates a session for a production. Seat i is keeper i of the vault. The caller owns *ret. */
sl_rc sl_writing_new(const struct sl_os *os, const struct sl_vault *v, struct sl_writing **ret,
                     struct sl_err *err);
/* Does the same with a given name key, which is copied (BACK-3). If `names` is NULL, a random key
 * is used. */
sl_rc sl_writing_new_named(const struct sl_os *os, const struct sl_vault *v,
                           const struct sl_name_key *names, struct sl_writing **ret,
                           struct sl_err *err);
void sl_writing_free(struct sl_writing *w); /* wipes the session's keys */
SL_OWNED(writing)

/* For a setup entry, the production id is the hash of the journal body written by
 * sl_care_body_write(); until then, `v` is complete except for that id. */
struct sl_entry_in { /* the content of a new entry */
    uint32_t kind;
    struct sl_view sealed_body;         /* from sl_body_seal(), or empty */
    uint8_t body_hash[SL_SHA256_BYTES]; /* zero if there is no body */
    struct sl_view care_body;           /* salted, from sl_care_body_write(), or empty */
    uint8_t care_hash[SL_SHA256_BYTES];
    const struct sl_age_key *file_key; /* file key to use at every keeper (BACK-4); NULL: random */
};

struct sl_entry_out { /* an entry ready for its keepers */
    uint64_t number;
    uint8_t hash[SL_SHA256_BYTES]; /* as later entries cite it */
    size_t count;
    struct sl_id keepers[SL_KEEPERS_MAX];
    struct sl_object names[SL_KEEPERS_MAX];
    uint8_t *slips; /* count x SL_SLIP_BYTES; freed by sl_entry_out_clear() */
};
void sl_entry_out_clear(struct sl_entry_out *o);

/* Creates the next entry. After SL_OK the session has advanced, so the caller must either send the
 * entry or stop writing. */
sl_rc sl_writing_entry(struct sl_writing *w, const struct sl_entry_in *in, struct sl_entry_out *ret,
                       struct sl_err *err);

/* Sets the heads (from sl_journal_heads()) that all following entries carry, replacing the previous
 * list. Returns SL_E_USAGE if there are more than SL_HEADS_MAX, or they are not sorted by
 * session. */
sl_rc sl_writing_saw(struct sl_writing *w, const struct sl_head *heads, size_t count,
                     struct sl_err *err);

/* Returns the bytes available for the encrypted body and the journal body together. Set the heads
 * first. */
size_t sl_writing_room(const struct sl_writing *w);
