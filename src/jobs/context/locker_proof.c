/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides when a locker that was created after setup can be used: once k + 1 keepers have returned
 * its entries (LATER-6). They need not be connected together, so the key folder records which of
 * them have done so.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/later_lockers.h"
#include "home/later_lockers.h"
#include "home/lost_keepers.h"
#include "home/secret_files.h"
#include "journal/answered.h"
#include "journal/later_lockers.h"
#include "transfer/received_reads.h"

/* Returns the mask of the keepers that returned the locker's entries to earlier commands. If the
 * saved list of their ids is lost, they are simply asked again. */
static uint32_t load_verified_keepers(const struct sl_production *prod, const char *name)
{
    SL_AUTO_FREE(secret) *record = NULL;
    uint32_t keepers = 0;

    if (sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, &record, NULL) !=
        SL_OK)
        return 0;
    const struct sl_view ids = sl_secret_expose(record);
    for (size_t at = 0; at + SL_ID_BYTES <= ids.len; at += SL_ID_BYTES)
        for (size_t i = 0; i < prod->vault->keeper_count; i++)
            if (memcmp(ids.at + at, prod->vault->keepers[i].id.bytes, SL_ID_BYTES) == 0)
                keepers |= 1u << i;
    return keepers;
}

static sl_rc save_verified_keepers(const struct sl_production *prod, const char *name,
                                   uint32_t keepers, struct sl_err *err)
{
    struct sl_id ids[SL_KEEPERS_MAX];
    size_t count = 0;

    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            ids[count++] = prod->vault->keepers[i].id;
    if (count == 0)
        return sl_secret_file_delete(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, err);
    return sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name,
                                (struct sl_view){ (const uint8_t *)ids, count * sizeof *ids }, err);
}

static struct sl_later_locker_copies count_locker_copies(const struct sl_journal *j,
                                                         uint32_t holders)
{
    struct sl_later_locker_copies copies = { .holders = holders,
                                             .verified = (unsigned)__builtin_popcount(holders) };

    for (size_t i = 0; i < j->keeper_count; i++) {
        const bool missing = !sl_vault_keeper_is_lost(j->vault, i) && (holders >> i & 1) == 0;
        copies.missing += missing ? 1 : 0;
        copies.unsent |= missing && sl_journal_keeper_answered(&j->keepers[i]);
    }
    return copies;
}

static sl_rc verify_copies_and_mark_ready(struct sl_production *prod, struct sl_journal *j,
                                          int locker, bool replicate,
                                          struct sl_later_locker_copies *ret, struct sl_err *err)
{
    struct sl_later_locker *l = &prod->vault->later[locker];
    char id[SL_ID_TEXT], name[SL_SECRET_FILE_NAME_MAX + 1];
    uint32_t copies = 0;

    SL_TRY(sl_journal_keepers_with_locker_entries(j, &l->announced.id, !l->ready, &copies, err));
    if (!l->ready && replicate)
        SL_TRY(sl_journal_replicate_locker_entries(j, &l->announced.id, &copies, err));
    sl_id_text(&l->announced.id, id);
    (void)snprintf(name, sizeof name, "e-%s", id);
    const uint32_t saved = load_verified_keepers(prod, name);
    copies &= saved | ~sl_received_keepers_with_copy_in_use(prod->vault);
    for (size_t i = 0; i < j->keeper_count; i++)
        if (!sl_journal_keeper_answered(&j->keepers[i]) && !sl_vault_keeper_is_lost(prod->vault, i))
            copies |= saved & (1u << i);
    *ret = count_locker_copies(j, copies);
    if (l->ready)
        return SL_OK;
    if (ret->verified <= prod->vault->need)
        return copies != saved ? save_verified_keepers(prod, name, copies, err) : SL_OK;
    l->ready = true;
    const sl_rc rc = sl_later_locker_save(prod->home, prod->vault, locker, err);
    /* The locker is ready only once that is saved, because the next command must choose the same
     * locker. */
    l->ready = rc == SL_OK;
    return rc;
}

/* The key folder that created the locker has its entries in the spool for the remaining keepers.
 * Any other key folder copies the entries to those keepers here. */
sl_rc sl_later_locker_verify_mark_ready(struct sl_production *prod, struct sl_journal *j,
                                        int locker, struct sl_later_locker_copies *ret,
                                        struct sl_err *err)
{
    return verify_copies_and_mark_ready(prod, j, locker, !prod->vault->later[locker].created_here,
                                        ret, err);
}

void sl_later_lockers_replicate_own_mark_ready(struct sl_production *prod, struct sl_journal *j)
{
    struct sl_later_locker_copies copies;

    for (int i = 0; i < (int)prod->vault->locker_count; i++)
        if (prod->vault->later[i].created_here && !prod->vault->later[i].ready)
            (void)verify_copies_and_mark_ready(prod, j, i, true, &copies, NULL);
}
