/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies the people who ask the trustees to unlock a locker or to sign a text, with the same
 * rules for both: whose key it is, whether it was revoked, whether another key has the same name,
 * and how many requests it sent. An attacker who seized one home can send any number of requests,
 * so each person's newest requests are listed first and cannot hide anybody else's.
 */
#pragma once

#include <safelight.h>

#include "journal/duplicate_names.h"
#include "production/production_state.h"
#include "quorum/request.h"
#include "trustees/doubts.h"

struct sl_requesters {
    struct sl_journal *journal; /* borrowed; NULL if no keeper answered */
    struct sl_journal_author *lookalikes;
    size_t count;
};
sl_rc sl_requesters_load_lookalikes(struct sl_journal *j, struct sl_requesters *ret,
                                    struct sl_err *err);
void sl_requesters_clear(struct sl_requesters *requesters);

struct sl_requester {
    char alias[SL_ALIAS_MAX + 1]; /* "" if the key has no name */
    bool revoked;                 /* the administrator revoked the key */
    unsigned lookalike_count;     /* other keys with this name or a similar one */
    int64_t named_at;             /* if there are lookalikes: when this key was named */
};
void sl_requester_look_up(const struct sl_requesters *requesters,
                          const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_requester *ret);

/* Writes the name of the request's signer, as far as this home knows it. Returns false if the
 * signer is not a current member or administrator. `j` is NULL if no keeper answered. */
bool sl_requester_is_member(const struct sl_journal *j, const struct sl_vault *v,
                            const struct sl_request *r, char alias[SL_ALIAS_MAX + 1]);
/* Checks a request that came as a file. Returns SL_E_REFUSED if the journal knows its key and that
 * key's requests must not be approved. Adds a doubt if the key cannot be confirmed. */
sl_rc sl_requester_check_allowed(const struct sl_production_state *state,
                                 const struct sl_request *r, struct sl_doubts *doubts,
                                 struct sl_err *err);
/* Returns SL_E_REFUSED if the requester is an administrator whom the trustees have voted out. If
 * this trustee voted for that, and cannot know the result, it adds a doubt. */
sl_rc sl_requester_check_not_voted_out(const struct sl_production_state *state,
                                       const struct sl_request *r, struct sl_doubts *doubts,
                                       struct sl_err *err);

/* How far a request is trusted, best first. Only a revoked key's text can be undecided or rejected.
 */
enum sl_requester_trust {
    SL_REQUESTER_TRUSTED,
    SL_REQUESTER_UNDECIDED,
    SL_REQUESTER_REJECTED,
    SL_REQUESTER_IGNORED,
};
enum sl_requester_trust sl_requester_trust_of(const struct sl_journal_entry *e);
/* Like sl_trusted_next_entry(), but down to the trust `worst`. */
const struct sl_journal_entry *sl_requesters_next_entry(const struct sl_journal *j, uint32_t kind,
                                                        enum sl_requester_trust worst,
                                                        const struct sl_journal_entry *e);

struct sl_requester_entry {
    const struct sl_journal_entry *entry;
    const uint8_t *author; /* borrowed from the journal */
    unsigned rank;         /* 0 for its author's newest, by the claimed time */
    unsigned sent;         /* total sent by its author */
};
/* Lists the trusted and undecided entries of that kind: each author's newest, then each author's
 * next, and so on. An item that several people ask for appears once. With `all`, the list is not
 * limited to SL_REQUESTS_NEWEST per author. The caller frees *ret. */
sl_rc sl_requesters_list_ranked_requests(const struct sl_journal *j, uint32_t kind, bool all,
                                         struct sl_requester_entry **ret, size_t *count,
                                         struct sl_err *err);
