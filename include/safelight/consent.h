/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: consent that must be recorded again, because it depends on a blocked or unconfirmed
 * key (ASK-5). <safelight.h> does not include this file.
 */
#ifndef SAFELIGHT_CONSENT_H
#define SAFELIGHT_CONSENT_H

#include <safelight.h>

/* A testimony that is left out of an export until a trusted reviewer has asked its witness, or has
 * reviewed an addition to it. */
struct sl_consent_held {
    const char *id;     /* its name for sl_consent_review(): the id, or ID~FINGERPRINT */
    const char *reason; /* "consent-lost"; "undecided" (withdrawal, file); "addition-unreviewed" */
    const char *author; /* alias of the key that is not trusted; "" if it is unknown */
    const char *entry;  /* the ID of that key's entry if it is undecided, or "" */
};
typedef void sl_consent_each_held(void *who, const struct sl_consent_held *held);

/* Like sl_record_hand_out(). `each` is called before anything is written, also if the export is
 * then refused. It may be NULL. */
sl_rc sl_consent_export(struct sl *sl, const struct sl_record_export *job,
                        sl_consent_each_held *each, void *who, struct sl_record_exported *ret,
                        struct sl_err *err);

/* Like sl_record_sort_as(). *ask_again is set before job->ask is called. If it is true, the
 * callback must change as->may only for an answer that the reviewer has chosen anew: any other
 * pointer there says that the witness was asked. */
sl_rc sl_consent_review(struct sl *sl, const struct sl_record_sorting *job, bool *ask_again,
                        struct sl_err *err);

#endif
