/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: a contact file together with the verification code of its key. A motion for a new
 * administrator holds only the key, so the trustees compare that code, and not the code of the
 * file. Include this file in addition to safelight.h if you need it.
 */
#ifndef SAFELIGHT_CONTACT_H
#define SAFELIGHT_CONTACT_H

#include <safelight.h>

struct sl_contact_shown {
    struct sl_person_shown person;
    char key_words[SL_WORDS_TEXT]; /* the same in all contact files of one key */
};

/* Works like sl_person_make(). */
sl_rc sl_contact_make(struct sl *sl, const struct sl_person_new *job, struct sl_contact_shown *ret,
                      struct sl_err *err);

/* Works like sl_card_look(). */
sl_rc sl_contact_look(struct sl *sl, const char *path, struct sl_contact_shown *ret,
                      struct sl_err *err);

#endif
