/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Spare copies: signed entries that a load has apart from the keepers' own copies, because a bundle
 * encloses them or the key folder remembers them. Those that no keeper returned join the journal,
 * and are evaluated like all others. This header is internal; other modules use remembered.h and
 * bundle.h.
 */
#pragma once

#include "format/entry_set.h"
#include "journal/load.h"

struct decrypted_entry;

enum {                     /* marks of a spare copy */
       SPARE_IMPORTED = 1, /* it was offered to the journal */
       SPARE_SAVED = 2,    /* it came from the key folder */
       SPARE_SELECTED = 4, /* the key folder should have it */
};

struct unread_bundle {
    size_t session;
    uint8_t id[SL_SHA256_BYTES];
};

struct spare_copies {
    struct sl_entry_set set;
    size_t read_bytes;      /* total size of the copies made from entries that keepers returned */
    bool new_bundles;       /* this load has read a bundle */
    struct sl_table unread; /* bundle_read.c: bundles that have to be fetched */
    unsigned failures;      /* bundles that were fetched in vain */
};

/* Returns whether there can be a spare copy of such an entry (BUNDLE-5). `grantee` is for a
 * GRANT. */
bool sl_spare_is_allowed_kind(const struct sl_vault *v, uint32_t kind, const uint8_t *grantee);
/* Adds a verified entry to a set, if there can be a spare copy of it. */
sl_rc sl_spare_add_copy_if_eligible(const struct sl_vault *v, struct sl_entry_set *to,
                                    const struct sl_stored_entry *stored,
                                    const struct sl_entry_record *record, struct sl_err *err);
/* Verifies a copy's signatures, hashes and production. The views in *ret point into its set. */
sl_rc sl_spare_verify_copy(const struct sl_vault *v, const struct sl_entry_set_item *copy,
                           struct decrypted_entry *ret, struct sl_err *err);
/* Returns NULL if the entry has no spare copy. */
struct sl_entry_set_item *sl_spare_find_copy(const struct sl_journal *j,
                                             const struct sl_journal_entry *e);
/* Returns whether the key folder remembered the entry before this load. */
bool sl_spare_is_saved(const struct sl_journal *j, const struct sl_journal_entry *e);

/* Returns whether the entry is of a kind that answers a seizure. */
static inline bool sl_spare_is_seizure(const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_REVOKED || e->kind == SL_ENTRY_LOCKER_NAME;
}

/* Call this for each entry that is added to the journal. */
sl_rc sl_spare_note_entry(struct sl_journal *j, size_t session,
                          const struct decrypted_entry *decrypted, struct sl_err *err);
/* Adds the spare copies of unknown entries to the journal. Call it after the keepers were read. */
sl_rc sl_spare_import_copies(struct sl_journal *j, const struct sl_reporter *reporter,
                             struct sl_err *err);

/* Read the bundle that begins in this entry, or queue it for later; and fetch the queued ones
 * (bundle_read.c). */
sl_rc sl_spare_accept_bundle(struct sl_journal *j, size_t session,
                             const struct decrypted_entry *decrypted, struct sl_err *err);
sl_rc sl_spare_fetch_queued_bundles(struct sl_journal *j, const struct sl_reporter *reporter,
                                    struct sl_err *err);

/* Fills an empty set with what the key folder remembers, which may be nothing (remembered.c). */
sl_rc sl_remembered_read(struct sl_home *home, const struct sl_vault *v, struct sl_entry_set *ret,
                         struct sl_err *err);
/* Does the same, and turns a failure into a warning. Returns false after an I/O error. */
bool sl_remembered_try_read(struct sl_home *home, const struct sl_vault *v,
                            const struct sl_reporter *reporter, struct sl_entry_set *ret);
/* Loads a journal from these entries alone. It may take them; the caller clears *entries. */
sl_rc sl_journal_load_from_set(struct sl_home *home, const struct sl_vault *v,
                               struct sl_entry_set *entries, struct sl_journal **ret,
                               struct sl_err *err);

/* The order in which sessions are kept when space runs out (spare_choice.c). */
enum spare_rank { RANK_NONE, RANK_LAST, RANK_USEFUL, RANK_NEEDED, RANK_FIRST };
/* Returns a rank for each session: `rank` for the setup and the chain of authority, and RANK_NONE
 * for all others. The caller frees it. NULL: out of memory. */
uint8_t *sl_spare_rank_authority(const struct sl_journal *j, enum spare_rank rank);
void sl_spare_raise_session_priority(uint8_t *ranks, size_t session, enum spare_rank rank);
/* Marks the copies that a key folder should remember, and fetches those that the journal lacks.
 * Sets *full if trusted entries are left out. */
sl_rc sl_spare_select_copies_to_save(struct sl_journal *j, const struct sl_reporter *reporter,
                                     bool *full, struct sl_err *err);
