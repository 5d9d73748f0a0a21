/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether an administrator who gave her key to trustees may destroy it. As for "safe to
 * format", the caller fills one struct with facts, and one function decides, without I/O, clock or
 * state. The numbered conditions are in docs/reference/entrust.md.
 */
#pragma once

#include <stdbool.h>

/* A struct of zeros permits nothing. */
struct sl_destroy_key_facts {
    bool is_original, is_only_film, is_alone_on_stick;
    bool codes_agreed; /* no call has found two different codes */
    unsigned trustees, threshold;
    unsigned called, accepted; /* `accepted` is from the trust's journal */
    bool deputy_was_called;
    bool deposit_is_own_key;
    bool film_was_read; /* from a keeper that is no received copy */
    bool backup_has_every_locker;
    bool deputy_is_member;
    bool daily_key_works;
    bool spool_is_empty;
    bool receipt_matches;
    bool trustees_saved_file;
};

/* The first condition that fails. sl_destroy_key_codes has a stable name for each. */
enum sl_destroy_key_answer {
    SL_KEEP_KEY_SPARE,
    SL_KEEP_KEY_OTHER_FILMS,
    SL_KEEP_KEY_CALLS,
    SL_KEEP_KEY_NOT_DEPOSITED,
    SL_KEEP_KEY_RECEIPT,
    SL_KEEP_KEY_NOT_SAVED,
    SL_KEEP_KEY_NO_KEEPER,
    SL_KEEP_KEY_BACKUP,
    SL_KEEP_KEY_DEPUTY,
    SL_KEEP_KEY_DAILY,
    SL_KEEP_KEY_SPOOL,
    SL_KEEP_KEY_STICK,
    SL_DESTROY_KEY,
};
extern const char *const sl_destroy_key_codes[SL_DESTROY_KEY + 1];

/* Judges the conditions that the deposit needs too. */
bool sl_verdict_has_called_everybody(const struct sl_destroy_key_facts *f);
enum sl_destroy_key_answer sl_verdict_decide_destroy_key(const struct sl_destroy_key_facts *f);
