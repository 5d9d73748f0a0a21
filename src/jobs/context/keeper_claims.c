/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects and ranks the evidence for each keeper that competes for a slot in a vault: who added
 * it, and whether it is in use (DEED-23).
 */
#include "context/keeper_claims.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/moved_keepers.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"

void sl_keeper_claims_free(struct sl_keeper_claims *c)
{
    if (c != NULL)
        free(c->added);
    free(c);
}

/* ---- the entries ---- */

sl_rc sl_keeper_entry_read(struct sl_journal *j, const struct sl_journal_entry *e,
                           struct sl_secret **room, struct sl_keeper_deed *ret, struct sl_err *err)
{
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, room, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(*room), SL_SLIP_BYTES);
    SL_TRY(sl_journal_care(j, e, &body, err));
    return sl_keeper_deed_read(sl_buf_view(&body), ret, err);
}

/* An entry backs the vault's keeper with the same id, shard number and address. */
static bool backs_own(struct sl_keeper_claims *c, const struct sl_keeper_claim *said)
{
    for (size_t i = 0; i < c->own_count; i++) {
        struct sl_keeper_claim *own = &c->own[i];
        if (!sl_id_same(&own->info.id, &said->info.id) || own->info.shard != said->info.shard ||
            strcmp(own->info.url, said->info.url) != 0)
            continue;
        if (!own->as_added || said->backing > own->backing)
            own->backing = said->backing;
        own->as_added = true;
        return true;
    }
    return false;
}

static sl_rc read_claim(struct sl_journal *j, const struct sl_journal_entry *e,
                        struct sl_keeper_claims *c, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_keeper_deed deed;
    void *at = c->added;

    SL_TRY(sl_keeper_entry_read(j, e, &room, &deed, err));
    const struct sl_keeper_claim said = {
        .info = deed.keeper,
        .entry = e,
        .backing = e->trust != SL_TRUST_YES ? SL_BACKED_BY_NOBODY
                   : e->says->by.revoked    ? SL_BACKED_BY_FORMER
                                            : SL_BACKED_BY_CURRENT,
    };
    if (backs_own(c, &said) || said.backing == SL_BACKED_BY_NOBODY)
        return SL_OK;
    SL_TRY(sl_grow(&at, c->added_count, &c->added_room, sizeof said, err));
    c->added = at;
    c->added[c->added_count++] = said;
    return SL_OK;
}

sl_rc sl_keeper_claims_read(struct sl *sl, struct sl_journal *j, struct sl_keeper_claims **ret,
                            struct sl_err *err)
{
    SL_AUTO_FREE(keeper_claims) *c = calloc(1, sizeof *c);

    SL_TRY(sl_have(c, err));
    c->own_count = j->vault->keeper_count;
    for (size_t i = 0; i < c->own_count; i++)
        c->own[i] = (struct sl_keeper_claim){
            .info = j->vault->keepers[i],
            .backing = SL_BACKED_BY_FORMER,
            .has_entries = !j->keepers[i].away && sl_journal_listed(j, i) > 0,
        };
    for (size_t i = 0; i < j->words.count; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        const bool trusted = e->trust == SL_TRUST_YES;
        const bool cancelled = e->trust == SL_TRUST_REVOKED && e->says->by.role == SL_ROLE_MAKER;
        struct sl_err why = { 0 };
        if (e->kind == SL_ENTRY_KEEPER && (trusted || cancelled) &&
            read_claim(j, e, c, &why) != SL_OK && trusted)
            sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    }
    *ret = SL_TAKE(c);
    return SL_OK;
}

/* ---- the evidence ---- */

/* If no keeper gives the founding, any keeper of the vault may be one of its keepers. */
static sl_rc mark_founding(struct sl_journal *j, struct sl_keeper_claims *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_founding *f = malloc(sizeof *f); /* some 60 KiB */
    bool known = false;

    SL_TRY(sl_have(f, err));
    for (size_t i = 0; i < j->words.count && !known; i++)
        known = j->words.at[i].founds &&
                sl_journal_care(j, &j->words.at[i], &care, NULL) == SL_OK &&
                sl_founding_read(sl_buf_view(&care), f, NULL) == SL_OK;
    for (size_t i = 0; i < c->own_count; i++) {
        bool founded = !known;
        for (size_t k = 0; known && k < f->keeper_count; k++)
            founded |= sl_id_same(&f->keepers[k].id, &c->own[i].info.id);
        if (founded)
            c->own[i].backing = SL_BACKED_BY_FOUNDING;
    }
    free(f);
    return SL_OK;
}

static sl_rc find_use(const struct sl_journal *j, struct sl_keeper_claims *c, struct sl_err *err)
{
    const size_t count = c->own_count + c->added_count;
    struct sl_keeper_use **asked = calloc(count + 1, sizeof(void *));

    SL_TRY(sl_have(asked, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_keeper_claim *one = i < c->own_count ? &c->own[i] : &c->added[i - c->own_count];
        one->use.seat = (struct sl_seat){ one->info.id, one->info.shard };
        asked[i] = &one->use;
    }
    sl_rc rc = sl_journal_keeper_use(j, asked, count, err);
    free(asked);
    return rc;
}

/* No entry records that a keeper was filled, and a forged entry can copy a true keeper's id. A look
 * at a folder settles both. Servers are not asked: a person must see an address before this home
 * connects to it. */
static sl_rc look_at_folders(struct sl *sl, struct sl_keeper_claims *c, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *one = NULL;

    SL_TRY(sl_vault_new(&one, err));
    one->keeper_count = 1;
    for (size_t i = 0; i < c->added_count; i++) {
        struct sl_keeper_claim *k = &c->added[i];
        one->keepers[0] = k->info;
        k->has_entries = !sl_address_is_server(k->info.url) &&
                         sl_moved_answers(sl, one, 0, &k->info.id, NULL) == SL_OK;
    }
    return SL_OK;
}

/* DEED-23 */
int sl_keeper_claims_compare(const struct sl_keeper_claim *a, const struct sl_keeper_claim *b)
{
    const int order[] = {
        (b->backing != SL_BACKED_BY_NOBODY) - (a->backing != SL_BACKED_BY_NOBODY),
        b->use.proved_footage - a->use.proved_footage,
        (int)b->backing - (int)a->backing,
        b->has_entries - a->has_entries,
        b->use.used_by_trustee - a->use.used_by_trustee,
        b->use.used - a->use.used,
    };

    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        if (order[i] != 0)
            return order[i];
    return a->entry != NULL && b->entry != NULL
               ? memcmp(a->entry->says->hash, b->entry->says->hash, SL_SHA256_BYTES)
               : memcmp(a->info.id.bytes, b->info.id.bytes, SL_ID_BYTES);
}

static int by_strength(const void *a, const void *b)
{
    return sl_keeper_claims_compare(a, b);
}

sl_rc sl_keeper_claims_rank(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                            enum sl_patience patience, struct sl_keeper_claims *c,
                            struct sl_err *err)
{
    SL_AUTO_FREE(journal) *with_rolls = NULL;

    if (j->people)
        SL_TRY(sl_journal_load_at(o->home, o->vault, false, patience, &o->voice, &with_rolls, err));
    SL_TRY(find_use(j->people ? with_rolls : j, c, err));
    SL_TRY(mark_founding(j, c, err));
    SL_TRY(look_at_folders(sl, c, err));
    if (c->added_count > 0)
        qsort(c->added, c->added_count, sizeof *c->added, by_strength);
    return SL_OK;
}
