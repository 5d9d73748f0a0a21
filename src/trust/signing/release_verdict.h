/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The verdict on a received release folder, from the signatures on its list and the state of its
 * files. No I/O: the command and the browser page share this code, so they give the same verdict.
 */
#pragma once

#include "signing/verify.h"
#include "signing/withdrawal.h"

struct sl_release_facts {
    struct sl_weighed list;        /* RELEASE.txt */
    size_t files, altered, others; /* files listed; altered or missing; present but not listed */
    size_t missing;                /* how many of `altered` are missing */
    const char *first_altered, *first_other; /* safe to display; NULL if none */
    /* the signers file, if it came with the film; empty if known before */
    struct sl_view came_with;
    bool asked_back; /* the folder has a withdrawal, evaluated in `back` */
    struct sl_withdrawing back;
};

/* Writes the verdict as a sentence. Returns SL_OK, SL_E_REFUSED, SL_E_BROKEN, or SL_E_UNSAFE if
 * nothing proves whose film it is or if the film is being withdrawn. */
#define SL_RELEASE_SENTENCE 1024u
sl_rc sl_release_sentence(const struct sl_release_facts *f, char ret[SL_RELEASE_SENTENCE]);
