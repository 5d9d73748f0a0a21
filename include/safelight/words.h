/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: the recovery phrase, 24 words that encode a person's identity, and how it restores
 * their access on a new machine. Include this file in addition to safelight.h if you need it.
 */
#ifndef SAFELIGHT_WORDS_H
#define SAFELIGHT_WORDS_H

#include <safelight.h>

#define SL_KEY_WORDS 24

/* ---- "person words" ---- */
struct sl_key_words { /* secret: anyone who has it can act as this person. The caller wipes it */
    char word[SL_KEY_WORDS][9];
    unsigned number[SL_KEY_WORDS]; /* 1 to 2048: the same words as numbers */
};
/* Get the recovery phrase of a home's identity. SL_E_MISSING: the home has no identity. */
sl_rc sl_words_show(struct sl *sl, const struct sl_home_at *at, struct sl_key_words *ret,
                    struct sl_err *err);

/* The source of a recovery phrase. It is never a command-line argument, because other programs can
 * see those. */
struct sl_words_from {
    int fd; /* read it from this descriptor; -1: ask on the terminal, without echo */
    /* the person's contact file, used to find one wrong or unreadable word, or two swapped words;
     * may be NULL */
    const char *card;
};
/* Check that a recovery phrase belongs to this home's identity, without showing or changing
 * anything. SL_E_REFUSED: it does not, and the message gives the wrong positions. SL_E_USAGE: there
 * are not 24 words, or a word is not in the list; the message gives its position and
 * suggestions. */
sl_rc sl_words_test(struct sl *sl, const struct sl_home_at *at, const struct sl_words_from *from,
                    struct sl_err *err);

/* ---- recovery records: "--way-back" ---- */
struct sl_way_back_left {
    unsigned number; /* index among this person's recovery records, from 0 */
    unsigned lacking_count;
    char lacking[32][65]; /* the keepers that did not get the record, and are not marked as lost */
};
/* Store a recovery record at every keeper of an unlocked production. The person's recovery phrase
 * and a keeper that has the record can then restore their access, and this cannot be undone.
 * SL_E_RETRY: no keeper answers, or none has accepted it yet. SL_E_REFUSED: there is no space for
 * it. */
sl_rc sl_way_back_leave(struct sl *sl, const struct sl_home_at *at, struct sl_way_back_left *ret,
                        struct sl_err *err);

/* ---- "person restore" ---- */
struct sl_back {
    struct sl_home_at at; /* a new home, or one that already has this identity */
    struct sl_words_from words;
    /* name for the contact file; NULL: the name in words.card, or the file name without ".card" */
    const char *name;
    /* write the person's contact file again; any member can answer it with an invitation */
    const char *out;
    /* Look for the recovery record in this keeper's folder, or in a folder that contains several
     * keepers. NULL: no keeper is available, and `out` must be set. */
    const char *keeper;
    const char *proxy; /* network proxy for the keepers from then on, as in struct sl_init */
    /* Called for each recovered production. Grants are recovered by the next command. */
    sl_rc (*film)(void *who, const struct sl_accepted *film, struct sl_err *err);
    void *who;
};
struct sl_back_come {
    struct sl_person_shown card; /* set if `out` was given */
    unsigned films;
};
/* Rebuild a home from a recovery phrase. SL_E_REFUSED: the phrase is invalid, or the home belongs
 * to someone else. SL_E_MISSING: this person has no recovery record in that folder. Nothing is
 * stored in these cases. */
sl_rc sl_person_back(struct sl *sl, const struct sl_back *job, struct sl_back_come *ret,
                     struct sl_err *err);

#endif
