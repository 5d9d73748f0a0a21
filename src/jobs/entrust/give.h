/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps of an administrator who gives her key to trustees. The checklist runs them, and
 * remembers their results.
 */
#pragma once

#include "entrust/deposit.h"
#include "verdict/destroy_key.h"

struct sl_giving {
    struct sl *sl;
    struct sl_key_location film_at;
    /* The open trust and its journal. Both are NULL before the trust exists. */
    struct sl_production *trust;
    struct sl_journal *journal;
    const struct sl_contact_info *deputy; /* NULL: no contact file has come */
    const char *deputy_name;
};

/* Opens the film, and refuses one with trustees, a spare key, and a key folder with other films. */
sl_rc sl_giving_check_start(struct sl *sl, const struct sl_key_location *at,
                            char film[SL_ALIAS_MAX + 1], struct sl_err *err);

/* Makes a member's key folder without grants in job->out. `invitation` names a new file. */
sl_rc sl_giving_make_daily_key(const struct sl_giving *g, const struct sl_key_folder_make *job,
                               const char *invitation, uint8_t ret[SL_SIGN_PUBLIC_BYTES],
                               struct sl_err *err);

/* Encrypts her key to the trustees. `calls` has the checklist's facts. Each part skips what is
 * done. */
sl_rc sl_giving_deposit(const struct sl_giving *g, struct sl_destroy_key_facts calls,
                        struct sl_err *err);
/* Writes the file that goes to the deputy and to every trustee. */
sl_rc sl_giving_write_file(const struct sl_giving *g, struct sl_view answers, const char *out,
                           struct sl_err *err);
/* Computes what the deputy must read out. It is never shown here. SL_E_MISSING: no deposit. */
sl_rc sl_giving_expect_receipt(const struct sl_giving *g, char ret[SL_CODE_TEXT],
                               struct sl_err *err);

struct sl_giving_findings {
    struct sl_buf readers;          /* each other person who can read a locker, with a NUL */
    char on_stick[SL_PATH_MAX + 1]; /* a kit or another key folder that would be destroyed too */
};
/* Completes the checklist's facts. `receipt` is the one that she has heard, or "". The caller
 * clears ret->readers. */
sl_rc sl_giving_collect_facts(const struct sl_giving *g, const char *receipt,
                              const uint8_t daily_key[SL_SIGN_PUBLIC_BYTES],
                              struct sl_destroy_key_facts *f, struct sl_giving_findings *ret,
                              struct sl_err *err);
/* Fails with the cause and the remedy, and with the answer's name as its reason code. */
sl_rc sl_giving_fail_keep_key(enum sl_destroy_key_answer answer, const char *on_stick,
                              struct sl_err *err);
