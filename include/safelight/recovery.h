/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The recovery phrase, 24 words that encode a person's identity, and how it restores their access
 * on a new machine.
 */
#ifndef SAFELIGHT_RECOVERY_H
#define SAFELIGHT_RECOVERY_H

#include <safelight/contact.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/invitations.h>
#include <safelight/key_location.h>

#define SL_PHRASE_LENGTH 24

/* ---- the recovery phrase ---- */
struct sl_phrase { /* secret: anyone who has it can act as this person. The caller wipes it */
    char word[SL_PHRASE_LENGTH][9];
    unsigned number[SL_PHRASE_LENGTH]; /* 1 to 2048: the same words as numbers */
};
/* Get the recovery phrase of a key folder's identity. SL_E_MISSING: the key folder has no
 * identity. */
sl_rc sl_phrase_show(struct sl *sl, const struct sl_key_location *at, struct sl_phrase *ret,
                     struct sl_err *err);

/* The source of a recovery phrase. It is never a command-line argument, because other programs can
 * see those. */
struct sl_phrase_from {
    int fd; /* read it from this descriptor; -1: ask on the terminal, without echo */
    /* the person's contact file, used to find one wrong or unreadable word, or two swapped words;
     * may be NULL */
    const char *contact;
};
/* Check that a recovery phrase belongs to this key folder's identity, without showing or changing
 * anything. SL_E_REFUSED: it does not, and the message gives the wrong positions. SL_E_USAGE: there
 * are not 24 words, or a word is not in the list; the message gives its position and
 * suggestions. */
sl_rc sl_phrase_test(struct sl *sl, const struct sl_key_location *at,
                     const struct sl_phrase_from *from, struct sl_err *err);

/* ---- recovery records ---- */
struct sl_recovery_record_stored {
    unsigned number; /* index among this person's recovery records, from 0 */
    unsigned lacking_count;
    char lacking[32][65]; /* the keepers that did not get the record, and are not marked as lost */
};
/* Store a recovery record at every keeper of an unlocked production. The person's recovery phrase
 * and a keeper that has the record can then restore their access, and this cannot be undone.
 * SL_E_RETRY: no keeper answers, or none has accepted it yet. SL_E_REFUSED: there is no space for
 * it. */
sl_rc sl_store_recovery_record(struct sl *sl, const struct sl_key_location *at,
                               struct sl_recovery_record_stored *ret, struct sl_err *err);

/* ---- restoring a person ---- */
struct sl_person_restore {
    struct sl_key_location at; /* a new key folder, or one that already has this identity */
    struct sl_phrase_from phrase;
    /* name for the contact file; NULL: the name in phrase.contact, or the file name without
     * ".card" */
    const char *name;
    /* write the person's contact file again; any member can answer it with an invitation */
    const char *out;
    /* Look for the recovery record in this keeper's folder, or in a folder that contains several
     * keepers. NULL: no keeper is available, and `out` must be set. */
    const char *keeper;
    const char *proxy; /* network proxy for the keepers from then on, as in struct sl_init */
    /* Called for each recovered production. Grants are recovered by the next command. */
    sl_rc (*film)(void *ctx, const struct sl_accepted *film, struct sl_err *err);
    void *ctx;
};
struct sl_person_restored {
    struct sl_person_shown contact; /* set if `out` was given */
    unsigned films;
};
/* Rebuild a key folder from a recovery phrase. SL_E_REFUSED: the phrase is invalid, or the key
 * folder belongs to someone else. SL_E_MISSING: this person has no recovery record in that folder.
 * Nothing is stored in these cases. */
sl_rc sl_person_restore(struct sl *sl, const struct sl_person_restore *job,
                        struct sl_person_restored *ret, struct sl_err *err);

#endif
