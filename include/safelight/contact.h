/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Contact files, which hold a person's name and public keys.
 */
#ifndef SAFELIGHT_CONTACT_H
#define SAFELIGHT_CONTACT_H

#include <stdbool.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_person_new {
    struct sl_key_location at; /* at.production is ignored */
    const char *name;          /* name for the contact file: 1 to 64 bytes of plain text */
    const char *out;           /* path of the contact file; must not exist */
};
struct sl_person_shown {
    bool found;    /* the key folder already had an identity, which the contact file uses */
    char name[65]; /* safe to print */
    char code[SL_CODE_TEXT]; /* verification code of the contact file, to compare aloud */
    char recipient[64];      /* "age1..." */
};
/* A motion for a new administrator holds only the key, so the trustees compare the verification
 * code of the key, and not that of the file. */
struct sl_contact_shown {
    struct sl_person_shown person;
    char key_code[SL_CODE_TEXT]; /* the same in all contact files of one key */
};
/* Create the person's identity in the key folder, unless it exists, and write its contact file. The
 * contact file is public; the identity never leaves the key folder. */
sl_rc sl_contact_make_file(struct sl *sl, const struct sl_person_new *job,
                           struct sl_contact_shown *ret, struct sl_err *err);

/* Read a contact file. SL_E_BROKEN: it is not a contact file, or it was altered. */
sl_rc sl_contact_read_file(struct sl *sl, const char *path, struct sl_contact_shown *ret,
                           struct sl_err *err);

#endif
