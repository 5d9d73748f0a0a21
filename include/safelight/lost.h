/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: keepers that are gone may have held the only record of a seizure or of a withdrawal
 * of consent (ARREST-7). Include this file in addition to safelight.h if you need it.
 */
#ifndef SAFELIGHT_LOST_H
#define SAFELIGHT_LOST_H

#include <safelight.h>

struct sl_keeper_loss {
    struct sl_home_at at;
    const char *name; /* the keeper to mark as lost, or NULL */
    bool asked;       /* the user has asked who was arrested, and who withdrew consent */
    /* If set, it is called when only that confirmation can end the doubt, and returns the
     * answer. */
    bool (*ask)(void *who);
    void *who;
};
struct sl_keeper_doubt {
    unsigned unread_count; /* 0: no doubt remains */
    char unread[32][65];   /* the keepers that may hold such a record */
    bool must_ask;         /* connecting those that are not lost would not be enough */
    bool confirmed;        /* this call has recorded the confirmation */
    bool until_seen;       /* the key is write-only, so its mark ends when the disk is found */
};
/* Mark a keeper as permanently lost, in this home only, and then read the keepers that answer.
 * Nothing waits for a lost keeper, it is not counted, and new kits omit it. Its data is still read
 * whenever it answers, and sl_keeper_fill_one() removes the mark. SL_E_REFUSED: no keeper would
 * remain, or a write-only key names a server or a connected disk. */
sl_rc sl_keeper_loss_record(struct sl *sl, const struct sl_keeper_loss *job,
                            struct sl_keeper_doubt *ret, struct sl_err *err);
/* Removes the mark of a keeper that need not be reachable, such as a disk that went abroad. */
sl_rc sl_keeper_undo_loss(struct sl *sl, const struct sl_home_at *at, const char *alias,
                          struct sl_err *err);

#endif
