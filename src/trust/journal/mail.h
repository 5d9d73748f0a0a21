/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal in a mail file (docs/format/mail.md): chooses the entries for a file, and loads a
 * journal from one. Such a journal has no rolls, and every keeper counts as unreachable in it, so
 * nothing happens that needs an answer from most keepers.
 */
#pragma once

#include "format/mail_file.h"
#include "journal/load.h"

struct sl_journal_mail_counts {
    uint64_t entries; /* written to the file */
    uint64_t omitted; /* untrusted entries over the limit */
};
/* Adds to *w what a member or trustee needs of `j`, which must have been loaded with its rolls
 * (mail_select.c). */
sl_rc sl_journal_export_to_mail(struct sl_journal *j, const struct sl_reporter *reporter,
                                struct sl_mail_writer *w, struct sl_journal_mail_counts *ret,
                                struct sl_err *err);

/* Verifies and loads the entries of *mail, and empties it. If there is a `home`, (*ret)->missing
 * includes the entries that it saw earlier; nothing is written to it. Returns SL_E_BROKEN if any
 * entry is invalid. The caller owns *ret (mail_load.c). */
sl_rc sl_journal_load_mail(const struct sl_os *os, struct sl_home *home, const struct sl_vault *v,
                           struct sl_mail *mail, struct sl_journal **ret, struct sl_err *err);
bool sl_journal_is_from_mail(const struct sl_journal *j);

/* Returns the latest time that a trusted entry claims, or 0. Entries by the key `ignored_author`
 * (may be NULL), and times more than a day after `now`, do not count: they would make an old file
 * look new. */
int64_t sl_journal_newest_entry_time(const struct sl_journal *j, const uint8_t *ignored_author,
                                     int64_t now);
