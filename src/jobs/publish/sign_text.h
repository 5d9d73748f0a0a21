/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signs texts for the film-makers, and exports their signers file: `sign` and `signers` without
 * --mine.
 */
#pragma once

#include <safelight.h>

#include "format/signing_bodies.h"
#include "members/signers_state.h"
#include "production/production.h"

sl_rc sl_sign_letter_as_filmmakers(struct sl *sl, const struct sl_sign_letter *job,
                                   const struct sl_sign_options *options,
                                   struct sl_signed_text *ret, struct sl_err *err);
/* Appends the page that accompanies a signers file, if job->out is set. It is the page that this
 * home distributed before, even if a newer program would build a different one. Otherwise a new
 * page is built and stored (VOICE-6). Appends nothing if this program was built without the
 * page. */
sl_rc sl_sign_get_verification_page(struct sl *sl, const struct sl_signers_job *job,
                                    struct sl_home *home, struct sl_age_identity *person,
                                    struct sl_view signers_text, struct sl_buf *page,
                                    struct sl_err *err);

/* ---- any text that the trustees are to sign ---- */

struct sl_sign_collector { /* a member's open home, journal and signers file */
    struct sl *sl;
    struct sl_production prod;
    struct sl_journal *journal; /* NULL if no keeper answered */
    struct sl_signers_state signers_state;
};
/* Returns SL_E_REFUSED if the film-makers have no signers file. The caller clears *ret, also after
 * a failure. */
sl_rc sl_sign_collector_open(struct sl *sl, const struct sl_key_location *at,
                             struct sl_sign_collector *ret, struct sl_err *err);
void sl_sign_collector_clear(struct sl_sign_collector *collector);

/* Appends the film-makers' VOICE.txt, and its page as sl_sign_get_verification_page() does. Creates
 * the file if the current trustees have none. With SL_E_RETRY, *file is the text that awaits
 * signatures. On entry, *collector has `sl` set and may have an open home. The caller clears it,
 * also after a failure. */
sl_rc sl_sign_load_or_create_signers_file(struct sl_sign_collector *collector,
                                          const struct sl_signers_job *job, struct sl_buf *file,
                                          struct sl_buf *page, struct sl_signers_result *ret,
                                          struct sl_err *err);

/* VOICE-15: collects the previous trustees' signatures on this signers file, next to the VOICE.txt
 * at `path`. */
struct sl_sign_handover_count {
    unsigned need, signers; /* by their own signers file; both 0 if they had none */
};
sl_rc sl_sign_collect_old_trustees_signatures(struct sl_sign_collector *collector, const char *path,
                                              bool dry_run, struct sl_sign_handover_count *ret,
                                              struct sl_err *err);

/* Switches to the newest signers file, current or earlier, that `filter` accepts. If it accepts
 * none, the current one stays in use. */
typedef sl_rc sl_sign_signers_filter(void *ctx, const struct sl_signers_state *state, bool *ret,
                                     struct sl_err *err);
sl_rc sl_sign_select_signers_file(struct sl_sign_collector *collector,
                                  sl_sign_signers_filter *filter, void *ctx, struct sl_err *err);

struct sl_sign_text_args {
    struct sl_text_body body;
    const char *path;   /* the text's file; signatures are collected next to it */
    uint32_t objectors; /* for a withdrawal, bit i: trustee i has objected */
    bool dry_run;
    struct sl_sign_options options;
};
/* Collects the signatures. If there are too few and this person has not asked yet, asks the
 * trustees. Returns SL_OK if enough have signed, or if this run was the first to ask (ret->asked).
 * Returns SL_E_RETRY if signatures are missing. */
sl_rc sl_sign_obtain_signatures(struct sl_sign_collector *collector,
                                const struct sl_sign_text_args *args, struct sl_signed_text *ret,
                                struct sl_err *err);

/* Does the same for a text that is useless without enough signatures: it also returns SL_E_RETRY if
 * this run has just asked. */
sl_rc sl_sign_require_signatures(struct sl_sign_collector *collector,
                                 const struct sl_sign_text_args *args, struct sl_signed_text *ret,
                                 struct sl_err *err);

/* Returns true if somebody asked the trustees to sign this text. Sets *by_me if this person did,
 * because only that entry is certain to contain the text that it names. */
bool sl_sign_text_is_requested(const struct sl_vault *v, const struct sl_journal *j,
                               struct sl_view text, bool *by_me);
/* Asks the trustees in `signers_state` to sign a text, or the current trustees if that is NULL. */
sl_rc sl_sign_text_send_request(struct sl *sl, struct sl_production *prod,
                                const struct sl_journal *j, const struct sl_text_body *request,
                                const struct sl_signers_state *signers_state, struct sl_err *err);
