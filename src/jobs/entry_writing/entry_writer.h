/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a short session of control entries: setup, invitations, grants, requests, answers,
 * acceptances and revocations. All entries go into the spool in one durable step before any keeper
 * sees one, so a crash loses either all of them or none. An entry that a keeper does not accept
 * waits in the spool. One that a keeper accepted but cannot verify stays there until k+1 other
 * copies are verified.
 */
#pragma once

#include "journal/session_writer.h"
#include "production/production.h"

struct sl_entry_writer;
struct sl_entry_set;

/* Begins a session. If `j` is not NULL, every entry carries its heads. The first entry is OPENED,
 * except in the setup session. The caller frees *ret. */
sl_rc sl_entry_writer_open(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                           const struct sl_journal *j, bool is_setup, struct sl_entry_writer **ret,
                           struct sl_err *err);
/* Does the same with a given name key (BACK-3). */
sl_rc sl_entry_writer_open_with_name_key(struct sl *sl, struct sl_home *home,
                                         const struct sl_vault *v, const struct sl_journal *j,
                                         const struct sl_name_key *name_key,
                                         struct sl_entry_writer **ret, struct sl_err *err);
/* Does the same, but the entries claim only the day (TELL-5), because the hour of a testimony could
 * identify the witness. The session stores the author's bundle (journal/bundle.h). */
sl_rc sl_entry_writer_open_date_only(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                                     const struct sl_journal *j, struct sl_entry_writer **ret,
                                     struct sl_err *err);
/* Copies the session's public key. */
void sl_entry_writer_session_key(const struct sl_entry_writer *writer,
                                 uint8_t ret[SL_SIGN_PUBLIC_BYTES]);
/* Returns the entries written so far that a key folder remembers. */
const struct sl_entry_set *sl_entry_writer_get_written(const struct sl_entry_writer *writer);
void sl_entry_writer_free(struct sl_entry_writer *writer);
SL_OWNED(entry_writer)

/* The content of an entry: a body, which is encrypted here to `recipients`, and a journal body,
 * which every member can read. */
struct sl_entry_content {
    uint32_t kind;
    struct sl_view body; /* empty: none */
    const struct sl_age_recipient *recipients;
    size_t recipient_count;
    struct sl_view journal_body;       /* without salt; empty: none */
    const struct sl_age_key *file_key; /* file key of its stored entries (BACK-4); NULL: random */
    const uint8_t *journal_body_salt;  /* SL_SALT_BYTES (TELL-16); NULL: random */
};
sl_rc sl_entry_writer_add(struct sl_entry_writer *writer, const struct sl_entry_content *content,
                          struct sl_err *err);
/* Adds an entry whose journal body is already salted. The setup entry needs this, because that
 * body's hash is the production id. */
sl_rc sl_entry_writer_add_salted(struct sl_entry_writer *writer, uint32_t kind,
                                 struct sl_view salted, const uint8_t hash[SL_SHA256_BYTES],
                                 struct sl_err *err);

/* Adds the administrator's AUTHOR entry, which allows a person or machine to write. */
sl_rc sl_entry_writer_add_author(struct sl_entry_writer *writer,
                                 const uint8_t key[SL_SIGN_PUBLIC_BYTES], enum sl_role role,
                                 const char *alias, struct sl_err *err);

/* Adds an entry that somebody else wrote, and takes ownership of its stored entries.
 * `skipped_keepers` marks the keepers for which it has no copy. Open the writer as for a setup, so
 * that it adds no entry of its own, and end with sl_entry_writer_commit_to_spool() instead of
 * sl_entry_writer_commit(). */
sl_rc sl_entry_writer_queue_forwarded(struct sl_entry_writer *writer,
                                      struct sl_encrypted_entry *entry, uint32_t skipped_keepers,
                                      struct sl_err *err);
sl_rc sl_entry_writer_commit_to_spool(struct sl_entry_writer *writer, struct sl_err *err);

/* Writes the last entry and commits the session to the spool. Nothing has been sent yet; if this
 * command fails, the next one sends it. */
sl_rc sl_entry_writer_commit(struct sl_entry_writer *writer, struct sl_err *err);
/* Sends the entries to the keepers. A failure at one keeper is reported, and its entries wait in
 * the spool. */
sl_rc sl_entry_writer_send(struct sl_entry_writer *writer, struct sl_err *err);
/* After sending, returns the keepers that did not take the entries and are not marked as lost. */
uint32_t sl_entry_writer_lacking_keepers(const struct sl_entry_writer *writer);
void sl_entry_writer_warn_unreachable(const struct sl *sl, const struct sl_vault *v,
                                      size_t keeper_index, const struct sl_err *cause);
/* Returns SL_E_RETRY if some entry has reached no keeper; it then waits in the spool. Once one
 * keeper has a member's or trustee's entry, it is not kept for keepers that refuse it. */
sl_rc sl_entry_writer_check_delivered(struct sl_entry_writer *writer, struct sl_err *err);
/* Returns SL_E_RETRY with the message that an entry has reached no keeper yet. `cause` may be
 * NULL. */
sl_rc sl_entry_writer_fail_unsent(const struct sl_err *cause, struct sl_err *err);

/* Writes and sends a session that authorises a write-only machine. Call it before the machine gets
 * its keys, because nobody would trust a machine that was never authorised. It also gives the
 * machine its bundle. */
sl_rc sl_entry_writer_authorise_kit(struct sl *sl, struct sl_production *prod,
                                    const struct sl_journal *j, struct sl_vault *kit,
                                    const char *alias, struct sl_err *err);

/* Opens a session, adds these entries, closes and sends it, and returns the result of
 * sl_entry_writer_check_delivered(). */
sl_rc sl_entries_publish(struct sl *sl, struct sl_production *prod, const struct sl_journal *j,
                         const struct sl_entry_content *entries, size_t count, struct sl_err *err);
/* Does the same, and also returns the keepers that took all entries. `stored` may be NULL. */
sl_rc sl_entries_publish_counted(struct sl *sl, struct sl_production *prod,
                                 const struct sl_journal *j, const struct sl_entry_content *entries,
                                 size_t count, uint32_t *stored, struct sl_err *err);
