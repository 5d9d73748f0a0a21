/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A home that works by mail (docs/format/mail.md). It keeps the entries of every journal file that
 * it has opened in one copy, seen/mail.age. Its own entries wait in the spool, as they do whenever
 * no keeper is reachable.
 */
#pragma once

#include "format/mail_file.h"
#include "production/production.h"

/* ---- mail_copy.c ---- */

/* Reads and decrypts a mail file of this kind and production, and verifies its signature. The
 * caller must still check who the sender is. */
sl_rc sl_mail_file_load(struct sl *sl, const char *path, const struct sl_vault *v,
                        enum sl_mail_kind kind, struct sl_mail *ret, struct sl_err *err);
/* Signs and encrypts content, and writes it to a new file of *bytes bytes. */
sl_rc sl_mail_file_sign_encrypt_write(struct sl *sl, const char *path, const struct sl_vault *v,
                                      struct sl_view content, uint8_t digest[SL_SHA256_BYTES],
                                      uint64_t *bytes, struct sl_err *err);
/* Returns SL_E_REFUSED unless the journal knows the sender as a person whose key is not revoked. */
sl_rc sl_mail_check_sender(const struct sl_journal *j, const struct sl_mail *file,
                           char alias[SL_ALIAS_MAX + 1], struct sl_err *err);

/* Reads the home's copy. If there is none, *ret stays empty and its kind is 0. */
sl_rc sl_mail_copy_read(const struct sl_production *prod, struct sl_mail *ret, struct sl_err *err);
/* Adds a file's entries to the home's copy. `accepted_missing_entries` is the number of missing
 * entries that the user has accepted. */
sl_rc sl_mail_copy_update(const struct sl_production *prod, const struct sl_mail *file,
                          uint64_t accepted_missing_entries, struct sl_err *err);
/* Deletes the copy. Returns SL_E_MISSING if there is none. */
sl_rc sl_mail_copy_delete(const struct sl_production *prod, struct sl_err *err);

/* Loads a journal from these entries and the home's own waiting ones. The caller owns *ret. */
sl_rc sl_mail_load_journal(const struct sl_production *prod, const struct sl_mail *entries,
                           struct sl_journal **ret, struct sl_err *err);
/* Loads a journal from a journal file together with all that this home knows, so that the file
 * cannot hide a revocation that an earlier one showed. Then checks the file's sender. */
sl_rc sl_mail_load_journal_with_file(const struct sl_production *prod, const struct sl_mail *file,
                                     char sender[SL_ALIAS_MAX + 1], size_t *added,
                                     struct sl_journal **ret, struct sl_err *err);
/* Loads the journal from the home's copy, after the keepers failed with the error in *err. That
 * error is returned if there is no copy. */
sl_rc sl_mail_load_saved_journal_as_fallback(struct sl *sl, const struct sl_production *prod,
                                             struct sl_journal **ret, struct sl_err *err);

/* ---- mail_outbox.c ---- */

/* Collects this person's entries that wait in the spool, as a reply. Entries of rolls are not
 * included, because they must go with their shards; *has_rolls (may be NULL) is set if any wait. */
sl_rc sl_mail_build_reply_from_spool(const struct sl_production *prod, int64_t now,
                                     struct sl_mail *ret, bool *has_rolls, struct sl_err *err);
