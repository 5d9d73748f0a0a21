/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A person's requests to the trustees and their answers, from the journal and from files. Answers
 * for the same epoch of the same locker add up, whichever request they answer.
 *
 * Answers remain in the journal for ever, so they are encrypted to a temporary key. Each request
 * generates one, the home stores it in its folder "asked", and locking the locker deletes it.
 * Requests by earlier versions named the person's own key, which can always decrypt their answers.
 */
#pragma once

#include "lockers/quorum.h"
#include "quorum/answer.h"

struct sl_unlock_request {
    struct sl_request request;
    struct sl_buf bytes;                /* as it was signed */
    struct sl_age_identity *answer_key; /* decrypts its answers; NULL if the key is not here */
    /* `answer_key` was generated for this request; otherwise it is the person's key, borrowed from
     * the vault */
    bool owns_answer_key;
};

struct sl_unlock_state { /* all of this person's requests for one locker */
    struct sl *sl;
    struct sl_production *prod;
    struct sl_journal *journal; /* NULL if no keeper was asked */
    int locker;
    struct sl_quorum quorum;
    struct sl_locker_key encrypted_key;
    struct sl_combiner answers;
    struct sl_unlock_request *requests;
    size_t count, capacity;
};
/* Finds the locker and the quorum, checks the locker's proof, and collects the requests and
 * answers. The caller clears *unlock, also after a failure. */
sl_rc sl_unlock_load(struct sl_unlock_state *unlock, struct sl_err *err);
void sl_unlock_state_clear(struct sl_unlock_state *unlock);

/* Reads the answers in a file, and stores the valid ones. Returns SL_E_REFUSED if an answer is
 * encrypted to somebody else or belongs to none of these requests. A false answer is recorded in
 * unlock->answers and reported. */
sl_rc sl_unlock_import_answers(struct sl_unlock_state *unlock, const char *path,
                               struct sl_err *err);

/* Returns the newest pending request, or NULL. */
const struct sl_unlock_request *sl_unlock_find_pending_request(const struct sl_unlock_state *unlock,
                                                               int64_t now);
/* Returns true if a request would be pending, but no key here decrypts its answers: the locker has
 * been locked since, or another machine sent the request. */
bool sl_unlock_is_answer_key_lost(const struct sl_unlock_state *unlock, int64_t now);

/* Returns SL_E_USAGE if the reason (may be NULL) is too long for a request. */
sl_rc sl_unlock_check_reason_length(const char *reason, struct sl_err *err);
/* Creates a request and sends it to the keepers or, with `out`, writes it to a text file. The
 * reason must not be too long. */
sl_rc sl_unlock_send_new_request(struct sl_unlock_state *unlock, const char *reason,
                                 int64_t expires, const char *out, struct sl_err *err);
/* Writes a pending request to a text file. */
sl_rc sl_unlock_write_request_file(struct sl_unlock_state *unlock,
                                   const struct sl_unlock_request *r, const char *out,
                                   struct sl_err *err);

/* ---- request keys stored in the home (unlock_keys.c) ---- */

/* Generates and stores a key for the answers to this request, and puts its recipient in *r. */
sl_rc sl_unlock_create_answer_key(struct sl_production *prod, struct sl_request *r,
                                  struct sl_err *err);
/* Finds the key that decrypts the answers to a parsed request. Fails only on a disk error. */
sl_rc sl_unlock_find_answer_key(struct sl_production *prod, struct sl_unlock_request *r,
                                struct sl_err *err);
/* Deletes everything stored about one locker: request keys, and requests and answers that were
 * exchanged as files. *key_count receives the number of keys deleted. */
sl_rc sl_unlock_delete_requests_answers_keys(struct sl_production *prod, int locker,
                                             unsigned *key_count, struct sl_err *err);
