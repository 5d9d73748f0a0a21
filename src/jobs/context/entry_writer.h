/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a short session of control entries: setup, invitations, grants, requests, answers,
 * acceptances and revocations. All entries go into the spool in one durable step before any keeper
 * sees one, so a crash loses either all of them or none. An entry that a keeper does not accept
 * waits in the spool. One that a keeper accepted but cannot verify stays there until k+1 other
 * copies are verified.
 */
#pragma once

#include "context/production.h"
#include "journal/write.h"

struct sl_scribe;
struct sl_entry_set;

/* Begins a session. If `j` is not NULL, every entry carries its heads. The first entry is OPENED,
 * except in the setup session. The caller frees *ret. */
sl_rc sl_scribe_open(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                     const struct sl_journal *j, bool founding, struct sl_scribe **ret,
                     struct sl_err *err);
/* Does the same with a given name key (BACK-3). */
sl_rc sl_scribe_open_named(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                           const struct sl_journal *j, const struct sl_name_key *names,
                           struct sl_scribe **ret, struct sl_err *err);
/* Does the same, but the entries claim only the day (TELL-5), because the hour of a testimony could
 * identify the witness. The session stores the author's bundle (journal/bundle.h). */
sl_rc sl_scribe_open_by_day(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                            const struct sl_journal *j, struct sl_scribe **ret, struct sl_err *err);
/* Copies the session's public key. */
void sl_scribe_session(const struct sl_scribe *b, uint8_t ret[SL_SIGN_PUBLIC_BYTES]);
/* Returns the entries written so far that a key folder remembers. */
const struct sl_entry_set *sl_scribe_written(const struct sl_scribe *b);
void sl_scribe_free(struct sl_scribe *b);
SL_OWNED(scribe)

/* The content of an entry: a body, which is encrypted here to `to`, and a journal body (`care`),
 * which every member can read. */
struct sl_saying {
    uint32_t kind;
    struct sl_view body; /* empty: none */
    const struct sl_age_recipient *to;
    size_t to_count;
    struct sl_view care;               /* without salt; empty: none */
    const struct sl_age_key *file_key; /* file key of its stored entries (BACK-4); NULL: random */
    const uint8_t *care_salt;          /* SL_SALT_BYTES (TELL-16); NULL: random */
};
sl_rc sl_scribe_say(struct sl_scribe *b, const struct sl_saying *s, struct sl_err *err);
/* Adds an entry whose journal body is already salted. The setup entry needs this, because that
 * body's hash is the production id. */
sl_rc sl_scribe_say_salted(struct sl_scribe *b, uint32_t kind, struct sl_view salted,
                           const uint8_t hash[SL_SHA256_BYTES], struct sl_err *err);

/* Adds the administrator's AUTHOR entry, which allows a person or machine to write. */
sl_rc sl_scribe_say_author(struct sl_scribe *b, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                           enum sl_role role, const char *alias, struct sl_err *err);

/* Adds an entry that somebody else wrote, and takes entry->slips. `absent` marks the keepers for
 * which it has no copy. Open the writer as for a setup, so that it adds no entry of its own, and
 * end with sl_scribe_commit() instead of sl_scribe_close(). */
sl_rc sl_scribe_forward(struct sl_scribe *b, struct sl_entry_out *entry, uint32_t absent,
                        struct sl_err *err);
sl_rc sl_scribe_commit(struct sl_scribe *b, struct sl_err *err);

/* Writes the last entry and commits the session to the spool. Nothing has been sent yet; if this
 * command fails, the next one sends it. */
sl_rc sl_scribe_close(struct sl_scribe *b, struct sl_err *err);
/* Sends the entries to the keepers. A failure at one keeper is reported, and its entries wait in
 * the spool. */
sl_rc sl_scribe_send(struct sl_scribe *b, struct sl_err *err);
void sl_scribe_tell_away(const struct sl *sl, const struct sl_vault *v, size_t place,
                         const struct sl_err *why);
/* Returns SL_E_RETRY if some entry has reached no keeper; it then waits in the spool. Once one
 * keeper has a member's or trustee's entry, it is not kept for keepers that refuse it. */
sl_rc sl_scribe_arrived(struct sl_scribe *b, struct sl_err *err);
/* Returns that SL_E_RETRY error, with the reason `why`, which may be "". */
sl_rc sl_scribe_waits(const char *why, struct sl_err *err);

/* Writes and sends a session that authorises a write-only machine. Call it before the machine gets
 * its keys, because nobody would trust a machine that was never authorised. It also gives the
 * machine its bundle. */
sl_rc sl_scribe_announce(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                         struct sl_vault *machine, const char *alias, struct sl_err *err);

/* Opens a session, adds these entries, closes and sends it, and returns the result of
 * sl_scribe_arrived(). */
sl_rc sl_scribe_once(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                     const struct sl_saying *says, size_t count, struct sl_err *err);
