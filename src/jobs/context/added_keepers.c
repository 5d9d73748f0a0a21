/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the added keepers that a home uses, saves them, and reports the others. keeper_claims.c
 * collects the evidence for the choice.
 */
#include "context/added_keepers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/credentials.h"
#include "context/follow_keepers.h"
#include "context/keeper_claims.h"
#include "context/moved_keepers.h"
#include "format/control_bodies.h"
#include "home/lost_keepers.h"
#include "journal/mail.h"

#define NAMED_MAX 5u /* keepers without footage that are left out, and named one by one */

struct choice { /* the keepers of the vault from the next command on */
    struct sl_keeper_claim *at[SL_KEEPERS_MAX];
    size_t count;
    size_t left_out, named;
    bool quiet;
};

/* ---- choosing ---- */

static bool excludes(const struct sl_keeper_info *a, const struct sl_keeper_info *b)
{
    return sl_id_same(&a->id, &b->id) || a->shard == b->shard || strcmp(a->alias, b->alias) == 0;
}

/* DEED-15: the entry of a keeper that this home has at another address, since it moved for example.
 * That is a conflict only if the home's address came from a rival entry. */
static bool is_known(struct sl_journal *j, const struct sl_keeper_claims *c,
                     const struct sl_keeper_claim *k)
{
    struct sl_keeper_info moved;

    for (const struct sl_keeper_claim *own = c->own; own < c->own + c->own_count; own++)
        if (sl_id_same(&own->info.id, &k->info.id) && own->info.shard == k->info.shard)
            return !own->as_added || (sl_moved_last(j, &k->info.id, &moved) != NULL &&
                                      strcmp(moved.url, own->info.url) == 0);
    return false;
}

/* Such an entry still shows who added the keeper. */
static void pass_over_known(struct sl_journal *j, struct sl_keeper_claims *c)
{
    size_t count = 0;

    for (size_t i = 0; i < c->added_count; i++) {
        const struct sl_keeper_claim *k = &c->added[i];
        if (!is_known(j, c, k)) {
            c->added[count++] = *k;
            continue;
        }
        for (struct sl_keeper_claim *own = c->own; own < c->own + c->own_count; own++)
            if (sl_id_same(&own->info.id, &k->info.id) && own->backing < k->backing)
                own->backing = k->backing;
    }
    c->added_count = count;
}

static bool has_conflict(const struct sl_keeper_claims *c)
{
    bool ret = c->own_count + c->added_count > SL_KEEPERS_MAX;

    for (size_t i = 0; i < c->added_count && !ret; i++) {
        for (size_t k = 0; k < c->own_count; k++)
            ret |= excludes(&c->added[i].info, &c->own[k].info);
        for (size_t k = 0; k < i; k++)
            ret |= excludes(&c->added[i].info, &c->added[k].info);
    }
    return ret;
}

/* DEED-24: a stolen key alone never makes a home drop a keeper. The trustees must have ended the
 * key that added it. Between two addresses of one keeper, the one that has its entries counts. */
static bool gives_way(const struct sl_keeper_claim *own, const struct sl_keeper_claim *to)
{
    if (own->entry != NULL || own->backing == SL_BACKED_BY_FOUNDING)
        return false;
    if (sl_id_same(&own->info.id, &to->info.id))
        return !own->has_entries && (to->has_entries || own->backing == SL_BACKED_BY_NOBODY);
    if (own->backing == SL_BACKED_BY_NOBODY)
        return true;
    return own->backing == SL_BACKED_BY_FORMER && !own->use.proved_footage && !own->has_entries &&
           (to->backing == SL_BACKED_BY_CURRENT || to->use.proved_footage);
}

/* The bit of the weakest keeper that gives way; 0: none does. */
static uint32_t weakest(const struct choice *c, const struct sl_keeper_claim *to)
{
    size_t found = c->count;

    for (size_t i = 0; i < c->count; i++)
        if (gives_way(c->at[i], to) &&
            (found == c->count || sl_keeper_claims_compare(c->at[i], c->at[found]) > 0))
            found = i;
    return found < c->count ? 1u << found : 0;
}

static void drop(struct sl *sl, struct choice *c, uint32_t places)
{
    size_t count = 0;

    for (size_t i = 0; i < c->count; i++)
        if ((places >> i & 1) == 0)
            c->at[count++] = c->at[i];
        else if (!c->quiet)
            sl_tell(sl, SL_SAY_WARNING,
                    _("this key folder can use only a limited number of keepers, and replaces "
                      "keeper '%s' with another: %s\n"
                      "  nothing is deleted there"),
                    c->at[i]->info.alias, sl_show(c->at[i]->info.url).text);
    c->count = count;
}

void sl_keeper_name_by_id(struct sl_keeper_info *k)
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(&k->id, id);
    (void)snprintf(k->alias, sizeof k->alias, "keeper-%.12s", id);
}

/* A name is only this home's label: no footage is out of reach because of one. */
static void rename_if_taken(const struct choice *c, struct sl_keeper_claim *k)
{
    for (size_t i = 0; i < c->count && (k->use.proved_footage || k->has_entries); i++)
        if (strcmp(c->at[i]->info.alias, k->info.alias) == 0 && !gives_way(c->at[i], k))
            sl_keeper_name_by_id(&k->info);
}

static void leave_out(struct sl *sl, struct choice *c, const struct sl_keeper_claim *k)
{
    c->left_out++;
    if (c->quiet || (!k->use.proved_footage && c->named >= NAMED_MAX))
        return;
    c->named++;
    sl_tell(sl, SL_SAY_WARNING,
            k->use.proved_footage ? _("keeper '%s' holds footage but is not used: %s\n"
                                      "  another keeper has the same id or name or holds the same "
                                      "shard number of each pack, or there are already %u keepers")
                                  : _("keeper '%s' is not used: %s\n"
                                      "  another keeper has the same id, name or shard number, or "
                                      "there are already %u keepers"),
            k->info.alias, sl_show(k->info.url).text, SL_KEEPERS_MAX);
}

static void offer(struct sl *sl, struct choice *c, struct sl_keeper_claim *k)
{
    uint32_t dropped = 0;
    bool blocked = false;

    for (size_t i = 0; i < c->count; i++) /* the same entry, written again */
        if (c->at[i]->entry != NULL && sl_id_same(&c->at[i]->info.id, &k->info.id) &&
            c->at[i]->info.shard == k->info.shard && strcmp(c->at[i]->info.url, k->info.url) == 0)
            return;
    rename_if_taken(c, k);
    for (size_t i = 0; i < c->count; i++) {
        if (!excludes(&c->at[i]->info, &k->info))
            continue;
        blocked |= !gives_way(c->at[i], k);
        dropped |= 1u << i;
    }
    if (dropped == 0 && c->count == SL_KEEPERS_MAX) {
        dropped = weakest(c, k);
        blocked = dropped == 0;
    }
    if (blocked) {
        leave_out(sl, c, k);
        return;
    }
    drop(sl, c, dropped);
    c->at[c->count++] = k;
}

/* The vault's own keepers stay in their order. The others follow by shard number. */
static int by_place(const void *a, const void *b)
{
    const struct sl_keeper_claim *x = *(struct sl_keeper_claim *const *)a,
                                 *y = *(struct sl_keeper_claim *const *)b;

    if (x->entry == NULL && y->entry == NULL)
        return (x > y) - (x < y);
    if (x->entry == NULL || y->entry == NULL)
        return x->entry == NULL ? -1 : 1;
    return x->info.shard - y->info.shard;
}

static struct choice choice_of_own(struct sl_keeper_claims *claims)
{
    struct choice c = { 0 };

    for (; c.count < claims->own_count; c.count++)
        c.at[c.count] = &claims->own[c.count];
    return c;
}

static struct choice choose(struct sl *sl, struct sl_keeper_claims *claims, bool quiet)
{
    struct choice c = choice_of_own(claims);

    c.quiet = quiet;
    for (size_t i = 0; i < claims->added_count; i++)
        offer(sl, &c, &claims->added[i]);
    return c;
}

/* ---- saving ---- */

static sl_rc take_access(struct sl *sl, struct sl_journal *j, const struct sl_keeper_claim *k,
                         struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_keeper_deed deed;

    SL_TRY(sl_keeper_entry_read(j, k->entry, &room, &deed, err));
    if (deed.access.len > 0 && sl_access_is_readers(deed.access))
        return sl_secret_copy(deed.access, ret, err);
    if (deed.access.len > 0) /* DEED-14 */
        sl_tell(sl, SL_SAY_WARNING,
                _("the credentials that came with keeper '%s' are damaged, so this key folder "
                  "cannot log in to the keeper with them"),
                k->info.alias);
    return SL_OK;
}

static void swap_keepers(struct sl_vault *a, struct sl_vault *b)
{
    const size_t count = a->keeper_count;

    a->keeper_count = b->keeper_count;
    b->keeper_count = count;
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++) {
        const struct sl_keeper_info info = a->keepers[i];
        struct sl_secret *access = a->access[i];
        a->keepers[i] = b->keepers[i];
        a->access[i] = b->access[i];
        b->keepers[i] = info;
        b->access[i] = access;
    }
}

/* *ret is a vault that has only the chosen keepers and their credentials. `j` gives those of added
 * ones. The caller frees it, after a failure too. */
static sl_rc vault_of(struct sl *sl, struct sl_journal *j, const struct sl_keeper_claims *claims,
                      const struct choice *c, struct sl_vault **ret, struct sl_err *err)
{
    SL_TRY(sl_vault_new(ret, err));
    for (size_t i = 0; i < c->count; i++) {
        const struct sl_keeper_claim *k = c->at[i];
        const struct sl_secret *own = k->entry == NULL ? j->vault->access[k - claims->own] : NULL;
        (*ret)->keepers[(*ret)->keeper_count++] = k->info;
        if (k->entry != NULL)
            SL_TRY(take_access(sl, j, k, &(*ret)->access[i], err));
        else if (own != NULL)
            SL_TRY(sl_secret_copy(sl_secret_expose(own), &(*ret)->access[i], err));
    }
    return SL_OK;
}

bool sl_added_keeper_is_deferred(const struct sl_vault_open *o, const struct sl_id *id)
{
    for (size_t i = 0; i < o->deferred_count; i++)
        if (sl_id_same(&o->deferred[i], id))
            return true;
    return false;
}

static bool is_new(const struct sl_vault_open *o, const struct sl_keeper_claim *k)
{
    return k->entry != NULL && !sl_added_keeper_is_deferred(o, &k->info.id);
}

/* DEED-26. A keeper that replaces another waits too, because the command may hold indices. */
static bool is_usable_now(const struct sl_vault *v, const struct sl_keeper_info *k)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (excludes(&v->keepers[i], k))
            return false;
    return !sl_address_is_server(k->url) && v->keeper_count < SL_KEEPERS_MAX;
}

static void defer(struct sl *sl, struct sl_vault_open *o, const struct sl_keeper_info *k)
{
    sl_tell(sl, SL_SAY_WARNING,
            _("the administrator added keeper '%s': %s\n"
              "  the next command will connect to it; if you did not expect this, speak "
              "with the administrator first"),
            k->alias, sl_show(k->url).text);
    if (o->deferred_count < SL_KEEPERS_MAX)
        o->deferred[o->deferred_count++] = k->id;
    o->met_keepers = true;
}

/* Saves all chosen keepers, and appends those that this command may use to the open vault. Each
 * address is shown before it is saved. */
static sl_rc adopt(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                   const struct sl_keeper_claims *claims, const struct choice *c,
                   struct sl_err *err)
{
    SL_AUTO_FREE(vault) *next = NULL;
    struct sl_vault *v = o->vault;
    struct sl_err why = { 0 };

    SL_TRY(vault_of(sl, j, claims, c, &next, err));
    for (size_t i = 0; i < c->count; i++) {
        const struct sl_keeper_info *k = &next->keepers[i];
        if (!is_new(o, c->at[i]))
            continue;
        if (!is_usable_now(v, k)) {
            defer(sl, o, k);
            continue;
        }
        sl_tell(sl, SL_SAY_WARNING, _("the administrator added keeper '%s': %s"), k->alias,
                sl_show(k->url).text);
        if (next->access[i] != NULL)
            SL_TRY(sl_secret_copy(sl_secret_expose(next->access[i]), &v->access[v->keeper_count],
                                  err));
        v->keepers[v->keeper_count++] = *k;
    }
    swap_keepers(v, next);
    if (sl_home_save(o->home, v, o->words, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, _("cannot save the added keepers in this key folder: %s"),
                why.text);
    swap_keepers(v, next);
    return SL_OK;
}

/* ---- the whole ---- */

sl_rc sl_added_keepers_take(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                            enum sl_patience patience, struct sl_err *err)
{
    SL_AUTO_FREE(keeper_claims) *claims = NULL;

    SL_TRY(sl_keeper_claims_read(sl, j, &claims, err));
    pass_over_known(j, claims);
    if (has_conflict(claims) && sl_journal_is_mail(j))
        return SL_OK; /* only the rolls show which of the keepers is in use */
    if (has_conflict(claims))
        SL_TRY(sl_keeper_claims_rank(sl, o, j, patience, claims, err));
    struct choice c = choose(sl, claims, true);
    bool any_new = false;
    for (size_t i = 0; i < c.count; i++)
        any_new |= is_new(o, c.at[i]);
    if (!any_new && c.left_out == o->left_out)
        return SL_OK;
    c = choose(sl, claims, false);
    o->left_out = c.left_out;
    if (c.left_out > 0)
        sl_tell(
            sl, SL_SAY_WARNING,
            N_("in total, %zu added keeper is not used; if the administrator's key was stolen, "
               "the trustees can replace the administrator: safelight motion maker CONTACT",
               "in total, %zu added keepers are not used; if the administrator's key was "
               "stolen, the trustees can replace the administrator: safelight motion maker CONTACT",
               c.left_out),
            c.left_out);
    qsort(c.at, c.count, sizeof(void *), by_place);
    return any_new ? adopt(sl, o, j, claims, &c, err) : SL_OK;
}

sl_rc sl_added_keepers_make_room(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                                 struct sl_err *err)
{
    const struct sl_keeper_claim new_one = { .backing = SL_BACKED_BY_CURRENT };
    SL_AUTO_FREE(keeper_claims) *claims = NULL;
    SL_AUTO_FREE(vault) *next = NULL;

    SL_TRY(sl_keeper_claims_read(sl, j, &claims, err));
    pass_over_known(j, claims);
    SL_TRY(sl_keeper_claims_rank(sl, o, j, SL_PATIENCE_ANSWER, claims, err));
    struct choice c = choice_of_own(claims);
    drop(sl, &c, weakest(&c, &new_one));
    SL_TRY(vault_of(sl, j, claims, &c, &next, err));
    swap_keepers(o->vault, next);
    for (size_t place = 0; place < SL_KEEPERS_MAX; place++)
        sl_keepers_try_again(sl, o->vault, place);
    sl_lost_load(o->home, o->vault);
    return SL_OK;
}
