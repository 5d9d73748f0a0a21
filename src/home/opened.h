/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lockers that a home reads because they were opened or granted: one file each in the drawer "open"
 * (drawer.h), and nowhere else, so that closing one leaves no key of it. A locker that its person
 * closed keeps its file, which says just that: no grant opens it again before they do.
 */
#pragma once

#include "home/home.h"

/* Keep the identity of locker number `locker`; where that one was closed it stays closed, and
 * nothing is kept. SL_E_BROKEN: it is another locker's. */
sl_rc sl_opened_keep(struct sl_home *h, const struct sl_vault *v, int locker,
                     const struct sl_age_identity *identity, struct sl_err *err);
/* SL_E_MISSING: it was never opened or granted here. *ret stays NULL where it was closed; else the
 * caller owns it. */
sl_rc sl_opened_load(struct sl_home *h, const struct sl_vault *v, int locker,
                     struct sl_age_identity **ret, struct sl_err *err);
/* Whether the drawer has a key for a locker that need not be in the vault. */
bool sl_opened_has_key(struct sl_home *h, const struct sl_vault *v, const struct sl_id *locker,
                       uint32_t epoch);

/* Forget its key and remember that it was closed, in one step. */
sl_rc sl_opened_close(struct sl_home *h, const struct sl_vault *v, int locker, struct sl_err *err);
bool sl_opened_is_closed(struct sl_home *h, const struct sl_vault *v, int locker);
/* Whether this home, as it is on disk at this moment, still reads that locker. */
bool sl_opened_is_open(struct sl_home *h, const struct sl_vault *v, int locker);
/* Its person wants it open again: nothing else ends a closing. */
sl_rc sl_opened_want(struct sl_home *h, const struct sl_vault *v, int locker, struct sl_err *err);

/* Earlier versions wrote keys of opened lockers into the vault file as well. Move them where they
 * belong and write the file anew; most homes have none, and nothing is written. */
sl_rc sl_opened_tidy(struct sl_home *h, struct sl_vault *v, const struct sl_secret *words,
                     bool low_memory, struct sl_err *err);
