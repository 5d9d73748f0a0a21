/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the journal of an open production, and brings the key folder up to date with it.
 */
#pragma once

#include "production/production.h"

/* Loads the journal of an open production, and writes what follows from it, even for a command
 * that only reads. The home gets new keepers (which may append to the vault's), grants, roles and
 * the entries that were seen. Unless this is a dry run, the keepers get entries that they lack, and
 * append rights. It may load the journal several times. The caller owns *ret. */
sl_rc sl_production_sync_journal(struct sl *sl, struct sl_production *prod, bool thorough,
                                 struct sl_journal **ret, struct sl_err *err);
/* Waits for keepers only as long as `policy` allows, and does not end by forwarding entries or
 * publishing append rights. */
sl_rc sl_production_sync_journal_with_timeout(struct sl *sl, struct sl_production *prod,
                                              bool thorough, enum sl_timeout_policy policy,
                                              struct sl_journal **ret, struct sl_err *err);
/* Works like sl_production_sync_journal(), but uses the home's copy if no keeper is
 * reachable. The copy has no rolls, so this is only for commands about people, requests and
 * motions. */
sl_rc sl_production_sync_journal_or_mail(struct sl *sl, struct sl_production *prod,
                                         struct sl_journal **ret, struct sl_err *err);

/* Saves the locker keys that `j` grants to this person. If that sets *changed, load it again. */
sl_rc sl_production_accept_grants(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                  bool *changed, struct sl_err *err);
