/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides when a later locker can be used: once k + 1 keepers have returned its entries (LATER-6).
 * They need not be connected together, so the key folder notes which of them have done so.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/later_lockers.h"
#include "home/later_lockers.h"
#include "home/lost_keepers.h"
#include "home/secret_files.h"
#include "journal/later_lockers.h"

/* The note lists the keepers' ids. Without it, they are only asked again. */
static uint32_t read_note(const struct sl_vault_open *o, const char *name)
{
    SL_AUTO_FREE(secret) *note = NULL;
    uint32_t keepers = 0;

    if (sl_drawer_get(o->home, o->vault, SL_DRAWER_ASKED, name, &note, NULL) != SL_OK)
        return 0;
    const struct sl_view ids = sl_secret_expose(note);
    for (size_t at = 0; at + SL_ID_BYTES <= ids.len; at += SL_ID_BYTES)
        for (size_t i = 0; i < o->vault->keeper_count; i++)
            if (memcmp(ids.at + at, o->vault->keepers[i].id.bytes, SL_ID_BYTES) == 0)
                keepers |= 1u << i;
    return keepers;
}

static sl_rc write_note(const struct sl_vault_open *o, const char *name, uint32_t keepers,
                        struct sl_err *err)
{
    struct sl_id ids[SL_KEEPERS_MAX];
    size_t count = 0;

    for (size_t i = 0; i < o->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            ids[count++] = o->vault->keepers[i].id;
    if (count == 0)
        return sl_drawer_forget(o->home, o->vault, SL_DRAWER_ASKED, name, err);
    return sl_drawer_put(o->home, o->vault, SL_DRAWER_ASKED, name,
                         (struct sl_view){ (const uint8_t *)ids, count * sizeof *ids }, err);
}

static struct sl_later_proof count_copies(const struct sl_journal *j, uint32_t copies)
{
    struct sl_later_proof proof = { .holders = copies,
                                    .proved = (unsigned)__builtin_popcount(copies) };

    for (size_t i = 0; i < j->keeper_count; i++) {
        const bool lacks = !sl_vault_lost(j->vault, i) && (copies >> i & 1) == 0;
        proof.missing += lacks ? 1 : 0;
        proof.unsent |= lacks && !j->keepers[i].away;
    }
    return proof;
}

static sl_rc prove(struct sl_vault_open *o, struct sl_journal *j, int locker, bool spread,
                   struct sl_later_proof *ret, struct sl_err *err)
{
    struct sl_later_locker *l = &o->vault->later[locker];
    char id[SL_FOLDER_TEXT], name[SL_DRAWER_NAME_MAX + 1];
    uint32_t copies = 0;

    SL_TRY(sl_journal_later_copies(j, &l->said.id, !l->ready, &copies, err));
    if (!l->ready && spread)
        SL_TRY(sl_journal_later_spread(j, &l->said.id, &copies, err));
    sl_id_text(&l->said.id, id);
    (void)snprintf(name, sizeof name, "e-%s", id);
    const uint32_t noted = read_note(o, name);
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].away && !sl_vault_lost(o->vault, i))
            copies |= noted & (1u << i);
    *ret = count_copies(j, copies);
    if (l->ready)
        return SL_OK;
    if (ret->proved <= o->vault->need)
        return copies != noted ? write_note(o, name, copies, err) : SL_OK;
    l->ready = true;
    const sl_rc rc = sl_later_save(o->home, o->vault, locker, err);
    l->ready = rc == SL_OK; /* the next command must make the same choice */
    return rc;
}

/* The creator's spool has the entries for the other keepers. Any other key folder copies them. */
sl_rc sl_later_prove(struct sl_vault_open *o, struct sl_journal *j, int locker,
                     struct sl_later_proof *ret, struct sl_err *err)
{
    return prove(o, j, locker, !o->vault->later[locker].own, ret, err);
}

void sl_later_complete_own(struct sl_vault_open *o, struct sl_journal *j)
{
    struct sl_later_proof proof;

    for (int i = 0; i < (int)o->vault->locker_count; i++)
        if (o->vault->later[i].own && !o->vault->later[i].ready)
            (void)prove(o, j, i, true, &proof, NULL);
}
