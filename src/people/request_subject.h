/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a request would open, for the trustee who decides: a locker, or a statement and its author.
 * It comes from this home, the journal or a verified LOCKER text, and never from the asker's word.
 */
#pragma once

#include "desk/texts.h"
#include "people/askers.h"
#include "quorum/request.h"

struct sl_subjects { /* where to look; only `statements` is owned */
    const struct sl_vault *vault;
    const struct sl_quorum *quorum;
    const struct sl_askers *askers; /* and its journal, which may be NULL */
    struct sl_text_ids statements;  /* read when a request is about one */
};

struct sl_subject {
    struct sl_sealed_locker key; /* its proof is checked */
    char name[SL_ALIAS_MAX + 1]; /* "?": a locker that only the journal has, without a name */
    int locker;                  /* in the vault, or -1 */
    struct sl_request_subject shown;
};

/* `letter` is the file in which the request came by hand, or empty. */
sl_rc sl_subject_of(struct sl_subjects *from, const struct sl_request *r, struct sl_view letter,
                    struct sl_subject *ret, struct sl_err *err);
