/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * For programs that let their user sign in steps: show the exact text, ask the trustees, and
 * collect the signatures later.
 */
#ifndef SAFELIGHT_PUBLISH_H
#define SAFELIGHT_PUBLISH_H

#include <safelight.h>

/* Every member may be zero. A file may be "-", which is read after the passphrase. */
struct sl_sign_options {
    /* file with the lines "# film: ", "# cut: " and "# contact: " of a release, or "# reason: " of
     * a withdrawal */
    const char *details;
    const char *expect;    /* refuse a release whose list has another SHA-256 */
    const char *signature; /* file or saved mail whose valid signatures are stored with the text */
    bool collect;          /* do not ask the trustees */
    /* Gets the exact text, and whether the journal had a request to sign it before this call. */
    void (*text)(void *who, const char *text, size_t len, bool requested);
    void *who;
};

/* These work like the functions without "_with". */
sl_rc sl_say_letter_with(struct sl *sl, const struct sl_say *job,
                         const struct sl_sign_options *options, struct sl_said_letter *ret,
                         struct sl_err *err);
sl_rc sl_make_release_with(struct sl *sl, const struct sl_release_make *job,
                           const struct sl_sign_options *options, struct sl_release_made *ret,
                           struct sl_err *err);
sl_rc sl_withdraw_release_with(struct sl *sl, const struct sl_release_against *job,
                               const struct sl_sign_options *options, struct sl_said_letter *ret,
                               struct sl_err *err);

/* This person's entries of one kind, at the keepers that answer. */
struct sl_own_entries {
    unsigned count;
    int64_t newest; /* in seconds since 1970, by this person's clock */
    bool at_server; /* a remote keeper has the newest */
};
struct sl_activity {
    struct sl_own_entries check_ins, statements, texts;
    /* the film-makers' signers file: "none", "current", or "outdated" if only replaced trustees
     * have one */
    const char *signers;
};
/* Read what this person has left for the trustees. Writes no entry. */
sl_rc sl_read_activity(struct sl *sl, const struct sl_home_at *at, struct sl_activity *ret,
                       struct sl_err *err);

#endif
