/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines what a request would unlock, for the trustee who decides: a locker, or a statement and
 * its author. The information comes from this home, the journal or a verified LOCKER text, and
 * never from the requester's claim.
 */
#pragma once

#include "lockers/testimony_keys.h"
#include "quorum/request.h"
#include "trustees/requesters.h"

struct sl_subject_sources { /* where to look; only `statements` is owned */
    const struct sl_vault *vault;
    const struct sl_quorum *quorum;
    const struct sl_requesters *requesters; /* includes the journal, which may be NULL */
    struct sl_testimony_key_ids statements; /* loaded when a request is about a statement */
};

struct sl_subject {
    struct sl_locker_key key;    /* its proof has been checked */
    char name[SL_ALIAS_MAX + 1]; /* "?" for an unnamed locker that only the journal has */
    int locker;                  /* index in the vault, or -1 */
    unsigned decision;           /* on a statement's entry */
    struct sl_request_subject shown;
};

/* Finds the subject of a request. `file_text` is the content of the file that contained the
 * request, or empty if it came from the journal. */
sl_rc sl_subject_find(struct sl_subject_sources *sources, const struct sl_request *r,
                      struct sl_view file_text, struct sl_subject *ret, struct sl_err *err);

/* Returns whether an approval would give away a director's own key. The answer comes from the
 * encrypted key, whose id binds the locker's name (LTEXT-3). */
bool sl_subject_is_entrusted_key(const struct sl_subject *subject);
