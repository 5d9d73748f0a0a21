/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses between the files that two copies of a keeper have for one entry.
 */
#include "journal/second_copy.h"

#include "keeper/other_copies.h"

static bool decrypts(const struct sl_journal *j, const uint8_t *bytes)
{
    SL_AUTO_CLEAR(slip_room) room = { 0 };
    struct sl_age_identity *const journal_key[] = { j->vault->care_identity };
    struct sl_slip slip;

    return sl_slip_room_make(&room, NULL) == SL_OK &&
           sl_slip_open((struct sl_view){ bytes, SL_SLIP_BYTES }, journal_key, 1, &room.plain,
                        &slip, NULL) == SL_OK;
}

sl_rc sl_journal_get_entry(const struct sl_journal *j, struct sl_keeper *k,
                           const struct sl_object *name, uint8_t *to, struct sl_err *err)
{
    for (bool more = k->copy[0] != '\0'; more; more = sl_keeper_try_other_copy(k, name))
        if (sl_keeper_get(k, name, 0, SL_SLIP_BYTES, to, NULL) == SL_OK && decrypts(j, to))
            return SL_OK;
    return sl_keeper_get(k, name, 0, SL_SLIP_BYTES, to, err);
}

bool sl_journal_keeper_is_copied(const struct sl_journal *j, size_t place)
{
    const struct sl_keeper *k = j->keepers[place].handle;

    return k != NULL && k->copy[0] != '\0';
}
