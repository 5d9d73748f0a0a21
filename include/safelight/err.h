/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How every Safelight function reports failure. The code says what to do next, and the text says
 * what happened. See safelight.h.
 */
#ifndef SAFELIGHT_ERR_H
#define SAFELIGHT_ERR_H

/* For a type whose value must not be ignored. Frama-C reads C11, which has no such attribute, and
 * clang-format 14 cannot parse its brackets outside a macro. */
#if __STDC_VERSION__ > 201710L
#define SL_MUST_USE [[nodiscard]]
#else
#define SL_MUST_USE
#endif

typedef enum SL_MUST_USE sl_rc {
    SL_OK = 0,
    SL_E_USAGE,   /* the request is invalid */
    SL_E_MISSING, /* the requested item does not exist */
    SL_E_BROKEN,  /* data differs from what was written: never retried, always recorded */
    /* rejected: a signature, quorum or passphrase check failed, or a keeper refused */
    SL_E_REFUSED,
    SL_E_RETRY,     /* a network or keeper problem that may be temporary */
    SL_E_SYSTEM,    /* an errno failure: disk full, permissions, out of memory */
    SL_E_CANCELLED, /* stopped on request */
    SL_E_UNSAFE,    /* finished locally, but not yet safe: do not format the card */
} sl_rc;

#define SL_MEANING_DEPTH 4u

/* What a message says, for programs that act on it or translate it. docs/reference/json.md lists
 * the kinds and values. A member named x_meaning belongs to the text in the member x. */
struct sl_meaning {
    /* the stable kind of the message, then of its cause, and so on; "": none */
    char kinds[SL_MEANING_DEPTH][32];
    /* A series of strings that ends with an empty one. Each has an index into `kinds`, a name, and
     * text or a number: "0keeper=red", "0count#2". The value "text" is a cause's first line. */
    char values[1024];
};

struct sl_err { /* holds its text inline: needs no allocation, and can be copied between threads */
    sl_rc rc;
    char text[480];
    /* a stable code for programs to act on, such as "card-read" (docs/reference/json.md), or "" */
    char kind[16];
    int system_error; /* the errno of the system call that caused it, or 0 */
    struct sl_meaning meaning;
};

#endif
