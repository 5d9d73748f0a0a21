/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the added keepers that a home uses, saves them, and reports the others. keeper_claims.c
 * collects the evidence for the choice.
 */
#include "keeper_changes/added_keepers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "journal/mail.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/keeper_claims.h"
#include "keeper_changes/moved_keepers.h"
#include "production/credentials.h"
#include "transfer/received_reads.h"

/* Maximum number of omitted keepers without footage that get a warning of their own. */
#define REPORTED_MAX 5u

/* The keepers that the vault will have from the next command on. */
struct chosen_keepers {
    struct sl_keeper_claim *at[SL_KEEPERS_MAX];
    size_t count;
    size_t omitted, reported;
    bool quiet;
};

/* ---- Choosing which of the known and added keepers this home uses ---- */

static bool keepers_conflict(const struct sl_keeper_info *a, const struct sl_keeper_info *b)
{
    return sl_id_equal(&a->id, &b->id) || a->shard == b->shard || strcmp(a->alias, b->alias) == 0;
}

/* Returns whether the entry adds a keeper that this home already has at another address, for
 * example because it moved (DEED-15). The two addresses conflict only if the home's one came from a
 * rival entry. */
static bool is_known_at_other_address(struct sl_journal *j, const struct sl_keeper_claims *c,
                                      const struct sl_keeper_claim *k)
{
    struct sl_keeper_info moved;

    for (const struct sl_keeper_claim *own = c->own; own < c->own + c->own_count; own++)
        if (sl_id_equal(&own->info.id, &k->info.id) && own->info.shard == k->info.shard)
            return !own->matches_entry ||
                   (sl_moved_keeper_latest_entry(j, &k->info.id, &moved) != NULL &&
                    strcmp(moved.url, own->info.url) == 0);
    return false;
}

/* Removes the candidates that this home already has at another address. Their entries still count
 * as evidence of who added the keeper. */
static void drop_claims_for_known_keepers(struct sl_journal *j, struct sl_keeper_claims *c)
{
    size_t count = 0;

    for (size_t i = 0; i < c->added_count; i++) {
        const struct sl_keeper_claim *k = &c->added[i];
        if (!is_known_at_other_address(j, c, k)) {
            c->added[count++] = *k;
            continue;
        }
        for (struct sl_keeper_claim *own = c->own; own < c->own + c->own_count; own++)
            if (sl_id_equal(&own->info.id, &k->info.id) && own->backing < k->backing)
                own->backing = k->backing;
    }
    c->added_count = count;
}

static bool is_keeper_list_invalid(const struct sl_keeper_claims *c)
{
    bool ret = c->own_count + c->added_count > SL_KEEPERS_MAX;

    for (size_t i = 0; i < c->added_count && !ret; i++) {
        for (size_t k = 0; k < c->own_count; k++)
            ret |= keepers_conflict(&c->added[i].info, &c->own[k].info);
        for (size_t k = 0; k < i; k++)
            ret |= keepers_conflict(&c->added[i].info, &c->added[k].info);
    }
    return ret;
}

/* A stolen key alone must never make a home drop a keeper: the trustees must have replaced the
 * administrator who added it (DEED-24). Of two addresses for one keeper, the address that stores
 * its entries wins. */
static bool can_be_replaced_by(const struct sl_keeper_claim *own,
                               const struct sl_keeper_claim *rival)
{
    if (own->entry != NULL || own->backing == SL_BACKED_BY_SETUP)
        return false;
    if (own->backing == SL_BACKED_BY_NOBODY)
        return true;
    if (sl_id_equal(&own->info.id, &rival->info.id))
        return !own->has_entries && rival->has_entries;
    return own->backing == SL_BACKED_BY_FORMER && !own->use.has_verified_footage &&
           !own->has_entries &&
           (rival->backing == SL_BACKED_BY_CURRENT || rival->use.has_verified_footage);
}

/* Returns the bit of the lowest-ranked keeper that `rival` may replace, or 0 if there is none. */
static uint32_t find_weakest_replaceable(const struct chosen_keepers *c,
                                         const struct sl_keeper_claim *rival)
{
    size_t found = c->count;

    for (size_t i = 0; i < c->count; i++)
        if (can_be_replaced_by(c->at[i], rival) &&
            (found == c->count || sl_keeper_claims_compare_strength(c->at[i], c->at[found]) > 0))
            found = i;
    return found < c->count ? 1u << found : 0;
}

static void drop_keepers(struct sl *sl, struct chosen_keepers *c, uint32_t keeper_mask)
{
    size_t count = 0;

    for (size_t i = 0; i < c->count; i++)
        if ((keeper_mask >> i & 1) == 0)
            c->at[count++] = c->at[i];
        else if (!c->quiet)
            sl_warn(sl, SL_TAG("keeper-unused", .keeper = c->at[i]->info.alias),
                    _("this key folder can use only a limited number of keepers, and replaces "
                      "keeper '%s' with another: %s\n"
                      "  nothing is deleted there"),
                    c->at[i]->info.alias, sl_printable(c->at[i]->info.url).text);
    c->count = count;
}

void sl_added_keepers_name_from_id(struct sl_keeper_info *k)
{
    char id[SL_ID_TEXT];

    sl_id_text(&k->id, id);
    (void)snprintf(k->alias, sizeof k->alias, "keeper-%.12s", id);
}

/* An alias is only a local label, so a duplicate alias must not make footage unreachable. A keeper
 * that holds data gets a new alias instead. */
static void rename_if_alias_taken(const struct chosen_keepers *c, struct sl_keeper_claim *k)
{
    for (size_t i = 0; i < c->count && (k->use.has_verified_footage || k->has_entries); i++)
        if (strcmp(c->at[i]->info.alias, k->info.alias) == 0 && !can_be_replaced_by(c->at[i], k))
            sl_added_keepers_name_from_id(&k->info);
}

static void report_omitted_keeper(struct sl *sl, struct chosen_keepers *c,
                                  const struct sl_keeper_claim *k)
{
    c->omitted++;
    if (c->quiet || (!k->use.has_verified_footage && c->reported >= REPORTED_MAX))
        return;
    c->reported++;
    sl_warn(sl, SL_TAG("keeper-unused", .keeper = k->info.alias),
            k->use.has_verified_footage
                ? _("keeper '%s' holds footage but is not used: %s\n"
                    "  another keeper has the same id or name or holds the same "
                    "shard number of each pack, or there are already %u keepers")
                : _("keeper '%s' is not used: %s\n"
                    "  another keeper has the same id, name or shard number, or "
                    "there are already %u keepers"),
            k->info.alias, sl_printable(k->info.url).text, SL_KEEPERS_MAX);
}

static void add_keeper_evicting_weaker_rivals(struct sl *sl, struct chosen_keepers *c,
                                              struct sl_keeper_claim *k)
{
    uint32_t dropped = 0;
    bool blocked = false;

    /* Ignore an entry that only repeats a keeper that is already chosen. */
    for (size_t i = 0; i < c->count; i++)
        if (c->at[i]->entry != NULL && sl_id_equal(&c->at[i]->info.id, &k->info.id) &&
            c->at[i]->info.shard == k->info.shard && strcmp(c->at[i]->info.url, k->info.url) == 0)
            return;
    rename_if_alias_taken(c, k);
    for (size_t i = 0; i < c->count; i++) {
        if (!keepers_conflict(&c->at[i]->info, &k->info))
            continue;
        blocked |= !can_be_replaced_by(c->at[i], k);
        dropped |= 1u << i;
    }
    if (dropped == 0 && c->count == SL_KEEPERS_MAX) {
        dropped = find_weakest_replaceable(c, k);
        blocked = dropped == 0;
    }
    if (blocked) {
        report_omitted_keeper(sl, c, k);
        return;
    }
    drop_keepers(sl, c, dropped);
    c->at[c->count++] = k;
}

/* The vault's own keepers stay in their order. The others follow by shard number. */
static int compare_known_first_then_shard(const void *a, const void *b)
{
    const struct sl_keeper_claim *x = *(struct sl_keeper_claim *const *)a,
                                 *y = *(struct sl_keeper_claim *const *)b;

    if (x->entry == NULL && y->entry == NULL)
        return (x > y) - (x < y);
    if (x->entry == NULL || y->entry == NULL)
        return x->entry == NULL ? -1 : 1;
    return x->info.shard - y->info.shard;
}

static struct chosen_keepers choose_own_keepers(struct sl_keeper_claims *claims)
{
    struct chosen_keepers c = { 0 };

    for (; c.count < claims->own_count; c.count++)
        c.at[c.count] = &claims->own[c.count];
    return c;
}

static struct chosen_keepers merge_keeper_claims(struct sl *sl, struct sl_keeper_claims *claims,
                                                 bool quiet)
{
    struct chosen_keepers c = choose_own_keepers(claims);

    c.quiet = quiet;
    for (size_t i = 0; i < claims->added_count; i++)
        add_keeper_evicting_weaker_rivals(sl, &c, &claims->added[i]);
    return c;
}

/* ---- Saving the chosen keepers ---- */

static sl_rc read_entry_credentials(struct sl *sl, struct sl_journal *j,
                                    const struct sl_keeper_claim *k, struct sl_secret **ret,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_keeper_body body;

    SL_TRY(sl_keeper_claims_read_entry(j, k->entry, &buffer, &body, err));
    if (body.credentials.len > 0 && sl_credentials_have_only_member_rights(body.credentials))
        return sl_secret_copy(body.credentials, ret, err);
    /* Credentials that are malformed or allow writing must be ignored (DEED-14). */
    if (body.credentials.len > 0)
        sl_warn(sl, SL_TAG("keeper-login-failed", .keeper = k->info.alias),
                _("the credentials that came with keeper '%s' are damaged, so this key folder "
                  "cannot log in to the keeper with them"),
                k->info.alias);
    return SL_OK;
}

sl_rc sl_added_keepers_restore_credentials(struct sl *sl, struct sl_production *prod,
                                           struct sl_journal *j,
                                           const struct sl_journal_entry *addition,
                                           size_t keeper_index, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *saved = NULL;
    const struct sl_keeper_claim claim = { .info = prod->vault->keepers[keeper_index],
                                           .entry = addition };

    SL_TRY(sl_home_load_vault_no_prompt(prod->home, prod->vault->alias, prod->passphrase, &saved,
                                        err));
    const size_t i = sl_keepers_index_of(saved, &claim.info.id);
    if (i == saved->keeper_count)
        return SL_OK;
    memcpy(saved->keepers[i].url, claim.info.url, sizeof claim.info.url);
    memcpy(saved->keepers[i].labels, claim.info.labels, sizeof claim.info.labels);
    sl_secret_free(SL_TAKE(saved->credentials[i]));
    SL_TRY(read_entry_credentials(sl, j, &claim, &saved->credentials[i], err));
    prod->has_deferred_keepers = true;
    return sl_home_overwrite_vault(prod->home, saved, prod->passphrase, err);
}

static void swap_keeper_lists(struct sl_vault *a, struct sl_vault *b)
{
    const size_t count = a->keeper_count;

    a->keeper_count = b->keeper_count;
    b->keeper_count = count;
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++) {
        const struct sl_keeper_info info = a->keepers[i];
        struct sl_secret *credentials = a->credentials[i];
        a->keepers[i] = b->keepers[i];
        a->credentials[i] = b->credentials[i];
        b->keepers[i] = info;
        b->credentials[i] = credentials;
    }
}

/* Creates a vault that has only the chosen keepers and their credentials. The credentials of added
 * keepers come from the journal. The caller frees *ret, even after a failure. */
static sl_rc make_vault_with_chosen_keepers(struct sl *sl, struct sl_journal *j,
                                            const struct sl_keeper_claims *claims,
                                            const struct chosen_keepers *c, struct sl_vault **ret,
                                            struct sl_err *err)
{
    SL_TRY(sl_vault_new(ret, err));
    for (size_t i = 0; i < c->count; i++) {
        const struct sl_keeper_claim *k = c->at[i];
        const struct sl_secret *own =
            k->entry == NULL ? j->vault->credentials[k - claims->own] : NULL;
        (*ret)->keepers[(*ret)->keeper_count++] = k->info;
        if (k->entry != NULL)
            SL_TRY(read_entry_credentials(sl, j, k, &(*ret)->credentials[i], err));
        else if (own != NULL)
            SL_TRY(sl_secret_copy(sl_secret_expose(own), &(*ret)->credentials[i], err));
    }
    return SL_OK;
}

bool sl_added_keepers_is_deferred(const struct sl_production *prod, const struct sl_id *id)
{
    for (size_t i = 0; i < prod->deferred_count; i++)
        if (sl_id_equal(&prod->deferred[i], id))
            return true;
    return false;
}

static bool is_newly_added(const struct sl_production *prod, const struct sl_keeper_claim *k)
{
    return k->entry != NULL && !sl_added_keepers_is_deferred(prod, &k->info.id);
}

/* A new server is not used until the next command, so that the user sees its address first
 * (DEED-26). A keeper that replaces another waits too, because the running command may still use
 * the old keeper indices. */
static bool can_use_keeper_in_this_command(const struct sl_vault *v, const struct sl_keeper_info *k)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (keepers_conflict(&v->keepers[i], k))
            return false;
    const bool contacts_servers = sl_received_copy_read_policy(v) != SL_RECEIVED_ONLY;
    return !(contacts_servers && sl_moved_keeper_is_network_address(k->url)) &&
           v->keeper_count < SL_KEEPERS_MAX;
}

static void defer_to_next_command(struct sl *sl, struct sl_production *prod,
                                  const struct sl_keeper_info *k)
{
    sl_warn(sl, SL_TAG("keeper-added", .keeper = k->alias, .address = sl_printable(k->url).text),
            _("the administrator added keeper '%s': %s\n"
              "  the next command will connect to it; if you did not expect this, speak "
              "with the administrator first"),
            k->alias, sl_printable(k->url).text);
    if (prod->deferred_count < SL_KEEPERS_MAX)
        prod->deferred[prod->deferred_count++] = k->id;
    prod->has_deferred_keepers = true;
}

/* Saves all chosen keepers, and appends those that this command may use to the open vault. Each
 * address is shown before it is saved. */
static sl_rc adopt_chosen_keepers(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                  const struct sl_keeper_claims *claims,
                                  const struct chosen_keepers *c, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *next = NULL;
    struct sl_vault *v = prod->vault;
    struct sl_err cause = { 0 };

    SL_TRY(make_vault_with_chosen_keepers(sl, j, claims, c, &next, err));
    for (size_t i = 0; i < c->count; i++) {
        const struct sl_keeper_info *k = &next->keepers[i];
        if (!is_newly_added(prod, c->at[i]))
            continue;
        if (!can_use_keeper_in_this_command(v, k)) {
            defer_to_next_command(sl, prod, k);
            continue;
        }
        sl_warn(sl,
                SL_TAG("keeper-added", .keeper = k->alias, .address = sl_printable(k->url).text),
                _("the administrator added keeper '%s': %s"), k->alias, sl_printable(k->url).text);
        if (next->credentials[i] != NULL)
            SL_TRY(sl_secret_copy(sl_secret_expose(next->credentials[i]),
                                  &v->credentials[v->keeper_count], err));
        v->keepers[v->keeper_count++] = *k;
    }
    swap_keeper_lists(v, next);
    if (sl_home_overwrite_vault(prod->home, v, prod->passphrase, &cause) != SL_OK)
        sl_warn(sl, SL_TAG("key-not-updated", .cause = &cause),
                _("cannot save the added keepers in this key folder: %s"), cause.text);
    swap_keeper_lists(v, next);
    return SL_OK;
}

/* ---- Adopting added keepers, and freeing a keeper slot ---- */

sl_rc sl_added_keepers_adopt(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                             enum sl_timeout_policy policy, struct sl_err *err)
{
    SL_AUTO_FREE(keeper_claims) *claims = NULL;

    SL_TRY(sl_keeper_claims_read(sl, j, &claims, err));
    drop_claims_for_known_keepers(j, claims);
    /* Only the rolls show which of the conflicting keepers is in use, and a journal that came by
     * mail has none. */
    if (is_keeper_list_invalid(claims) && sl_journal_is_from_mail(j))
        return SL_OK;
    if (is_keeper_list_invalid(claims))
        SL_TRY(sl_keeper_claims_rank(sl, prod, j, policy, claims, err));
    struct chosen_keepers c = merge_keeper_claims(sl, claims, true);
    bool any_new = false;
    for (size_t i = 0; i < c.count; i++)
        any_new |= is_newly_added(prod, c.at[i]);
    if (!any_new && c.omitted == prod->omitted_count)
        return SL_OK;
    c = merge_keeper_claims(sl, claims, false);
    prod->omitted_count = c.omitted;
    if (c.omitted > 0)
        sl_warn(
            sl, SL_TAG("keepers-unused"),
            N_("in total, %zu added keeper is not used; if the administrator's key was stolen, "
               "the trustees can replace the administrator: safelight motion maker CONTACT",
               "in total, %zu added keepers are not used; if the administrator's key was "
               "stolen, the trustees can replace the administrator: safelight motion maker CONTACT",
               c.omitted),
            c.omitted);
    qsort(c.at, c.count, sizeof(void *), compare_known_first_then_shard);
    return any_new ? adopt_chosen_keepers(sl, prod, j, claims, &c, err) : SL_OK;
}

sl_rc sl_added_keepers_evict_one_if_replaceable(struct sl *sl, struct sl_production *prod,
                                                struct sl_journal *j, struct sl_err *err)
{
    const struct sl_keeper_claim new_keeper = { .backing = SL_BACKED_BY_CURRENT };
    SL_AUTO_FREE(keeper_claims) *claims = NULL;
    SL_AUTO_FREE(vault) *next = NULL;

    SL_TRY(sl_keeper_claims_read(sl, j, &claims, err));
    drop_claims_for_known_keepers(j, claims);
    SL_TRY(sl_keeper_claims_rank(sl, prod, j, SL_TIMEOUT_INTERACTIVE, claims, err));
    struct chosen_keepers c = choose_own_keepers(claims);
    drop_keepers(sl, &c, find_weakest_replaceable(&c, &new_keeper));
    SL_TRY(make_vault_with_chosen_keepers(sl, j, claims, &c, &next, err));
    swap_keeper_lists(prod->vault, next);
    for (size_t keeper_index = 0; keeper_index < SL_KEEPERS_MAX; keeper_index++)
        sl_keepers_reset_unreachable(sl, prod->vault, keeper_index);
    return sl_cancelled_keepers_load(sl, prod, err);
}
