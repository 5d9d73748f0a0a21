/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Working by mail, for a trustee or member who reaches no keeper. Somebody who does reach them
 * makes a journal file. The recipient opens it, answers requests and motions with the usual calls,
 * and writes a reply file, which anybody in the production carries to the keepers.  While a key
 * folder works by mail, a call that writes an entry returns SL_E_RETRY, because no keeper has the
 * entry yet. docs/schema/mail.json lists the reason codes, which begin with "mail-".
 */
#ifndef SAFELIGHT_MAIL_H
#define SAFELIGHT_MAIL_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_mail_report {
    char sender[65];         /* open, carry: the sender's name in the journal */
    char code[SL_CODE_TEXT]; /* verification code of the file */
    int64_t made;            /* by the sender's clock */
    int64_t newest;          /* make, open: time of the newest entry, by its author's clock */
    uint64_t bytes;          /* make, reply: size of the file */
    uint64_t entries;        /* in the file */
    uint64_t added;   /* open, carry: entries that the key folder, or the keepers, did not have */
    uint64_t missing; /* make, open: entries that are known to exist, but are not there */
    unsigned keepers, answered; /* make */
};

/* Reads the journal from the keepers, and writes a journal file. One file serves everybody. */
sl_rc sl_mail_make(struct sl *sl, const struct sl_key_location *at, const char *out,
                   struct sl_mail_report *ret, struct sl_err *err);

struct sl_mail_open {
    struct sl_key_location at;
    const char *in;
    bool incomplete; /* accept the file although entries are missing */
    bool dry_run;    /* check and report, but store nothing */
    /* Called after the file is checked and before it is stored, so that its verification code can
     * be compared. SL_OK continues; any other code is returned. NULL: continue. */
    sl_rc (*confirm)(void *ctx, const struct sl_mail_report *shown, struct sl_err *err);
    void *ctx;
};
/* Adds a journal file to the key folder's copy of the journal. Contacts no keeper. Returns
 * SL_E_REFUSED if the sender is unknown or revoked, or if entries are missing; *ret is set in the
 * last case. */
sl_rc sl_mail_open(struct sl *sl, const struct sl_mail_open *job, struct sl_mail_report *ret,
                   struct sl_err *err);

/* Writes a reply file with everything that this key folder wrote and has not itself given to a
 * keeper. Contacts no keeper. Returns SL_E_MISSING if there is nothing. */
sl_rc sl_mail_reply(struct sl *sl, const struct sl_key_location *at, const char *out,
                    struct sl_mail_report *ret, struct sl_err *err);

/* Verifies a reply file, and stores its new entries at the keepers. Doing so twice is harmless. */
sl_rc sl_mail_carry(struct sl *sl, const struct sl_key_location *at, const char *in,
                    struct sl_mail_report *ret, struct sl_err *err);

/* Deletes the key folder's copy of the journal. Its own entries, and its record of the entries that
 * it has seen, stay. *had says whether there was a copy. */
sl_rc sl_mail_forget(struct sl *sl, const struct sl_key_location *at, bool *had,
                     struct sl_err *err);

enum sl_mail_source {
    SL_MAIL_FROM_NOWHERE,  /* no keeper is reachable, and there is no copy */
    SL_MAIL_FROM_OUTDATED, /* likewise, and the copy is older than what this key folder has seen */
    SL_MAIL_FROM_COPY,
    SL_MAIL_FROM_KEEPERS,
    SL_MAIL_FROM_PARCELS, /* only received copies answer */
};
struct sl_mail_state {
    enum sl_mail_source source; /* where commands get the journal now */
    int64_t newest;             /* time of the newest entry by somebody else; 0: unknown */
    uint64_t waiting;           /* own entries that neither the keepers nor the copy have */
    unsigned disks_needed;      /* k + 1 if there is a received copy and no keeper, or else 0 */
    /* Who is who, as far as this key folder knows. Other calls that say so need a keeper. */
    const char *role;            /* of this key folder: "maker", "member" or "trustee" */
    char key_code[SL_CODE_TEXT]; /* verification code of this key folder's key */
    unsigned quorum, trustee_count;
    char trustees[16][65];
};
sl_rc sl_mail_state(struct sl *sl, const struct sl_key_location *at, struct sl_mail_state *ret,
                    struct sl_err *err);

#endif
