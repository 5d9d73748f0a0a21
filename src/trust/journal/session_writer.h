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

struct sl_session_writer { /* a session that this process is writing */
    const struct sl_os *os;
    struct sl_sign_key sign_key;
    struct sl_name_key name_key;
    struct sl_tag_key tag_key;
    struct sl_session session; /* the session block, with its two keys zeroed */
    struct sl_secret *block;   /* the encoded session block, including the keys */
    struct sl_age_recipient journal_recipient;
    struct sl_buf heads; /* encoded list of the heads seen */
    size_t copied_seats; /* the first so many slots get a copy of each entry; at first all */
    struct sl_id extra_keepers[SL_KEEPERS_MAX]; /* their copies follow those of the slots */
    size_t extra_count;
    uint64_t next_number;
    uint8_t previous[SL_SHA256_BYTES];
    bool round_to_day; /* claimed times are rounded down to whole days (TELL-5) */
};

/* Generates a session for a production. Keeper slot i is keeper i of the vault. The caller owns
 * *ret. */
sl_rc sl_session_writer_new(const struct sl_os *os, const struct sl_vault *v,
                            struct sl_session_writer **ret, struct sl_err *err);
/* Does the same with a given name key, which is copied (BACK-3). If `name_key` is NULL, a random
 * key is used. */
sl_rc sl_session_writer_new_with_name_key(const struct sl_os *os, const struct sl_vault *v,
                                          const struct sl_name_key *name_key,
                                          struct sl_session_writer **ret, struct sl_err *err);
void sl_session_writer_free(struct sl_session_writer *w); /* wipes the session's keys */
SL_OWNED(session_writer)
/* Encrypts the following entries also for another keeper of the production. */
void sl_session_writer_add_copy(struct sl_session_writer *w, const struct sl_id *keeper);

/* For a setup entry, the production id is the hash of the journal body written by
 * sl_stored_entry_salt_body(); until then, `v` is complete except for that id. */
struct sl_entry_args { /* the content of a new entry */
    uint32_t kind;
    struct sl_view encrypted_body;      /* from sl_stored_entry_encrypt_body(), or empty */
    uint8_t body_hash[SL_SHA256_BYTES]; /* zero if there is no body */
    struct sl_view journal_body;        /* salted, from sl_stored_entry_salt_body(), or empty */
    uint8_t journal_body_hash[SL_SHA256_BYTES];
    const struct sl_age_key *file_key; /* file key to use at every keeper (BACK-4); NULL: random */
};

struct sl_encrypted_entry { /* an entry ready for its keepers */
    uint64_t number;
    uint8_t hash[SL_SHA256_BYTES]; /* as later entries cite it */
    size_t count;
    struct sl_id keepers[SL_KEEPERS_MAX];
    struct sl_object names[SL_KEEPERS_MAX];
    uint8_t *copies; /* count x SL_STORED_ENTRY_BYTES; freed by sl_encrypted_entry_clear() */
};
void sl_encrypted_entry_clear(struct sl_encrypted_entry *entry);

/* Creates the next entry. After SL_OK the session has advanced, so the caller must either send the
 * entry or stop writing. */
sl_rc sl_session_writer_make_entry(struct sl_session_writer *w, const struct sl_entry_args *args,
                                   struct sl_encrypted_entry *ret, struct sl_err *err);

/* Sets the heads (from sl_journal_list_heads()) that all following entries carry, replacing the
 * previous list. Returns SL_E_USAGE if there are more than SL_HEADS_MAX, or they are not sorted by
 * session. */
sl_rc sl_session_writer_set_heads(struct sl_session_writer *w, const struct sl_session_head *heads,
                                  size_t count, struct sl_err *err);

/* Returns the bytes available for the encrypted body and the journal body together. Set the heads
 * first. */
size_t sl_session_writer_body_capacity(const struct sl_session_writer *w);
