/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The verdict on a received release folder, from the signatures on its list and the state of its
 * files. No I/O: the command and the browser page share this code, so they give the same verdict.
 */
#pragma once

#include "signing/verify.h"
#include "signing/withdrawal.h"

struct sl_release_facts {
    struct sl_verify_result signatures; /* the result of verifying RELEASE.txt */
    size_t files, altered, unlisted; /* files listed; altered or missing; present but not listed */
    size_t missing;                  /* how many of `altered` are missing */
    const char *first_altered, *first_unlisted; /* safe to display; NULL if none */
    /* the signers file, if it came with the film; empty if known before */
    struct sl_view enclosed_signers;
    bool has_withdrawal; /* the folder has a withdrawal, evaluated in `withdrawal` */
    struct sl_withdrawal_tally withdrawal;
};

/* Writes the verdict as a sentence. Returns SL_OK, SL_E_REFUSED, SL_E_BROKEN, or SL_E_UNSAFE if
 * nothing proves whose film it is or if the film is being withdrawn. */
#define SL_RELEASE_VERDICT_SIZE 1024u
sl_rc sl_release_verdict_describe(const struct sl_release_facts *f,
                                  char ret[SL_RELEASE_VERDICT_SIZE]);
