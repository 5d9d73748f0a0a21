/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects and ranks the evidence for each keeper that competes for a slot in a vault: who added
 * it, and whether it is in use (DEED-23).
 */
#include "keeper_changes/keeper_claims.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/lost_keepers.h"
#include "keeper_changes/moved_keepers.h"

void sl_keeper_claims_free(struct sl_keeper_claims *c)
{
    if (c != NULL)
        free(c->added);
    free(c);
}

/* ---- Reading the KEEPER entries ---- */

sl_rc sl_keeper_claims_read_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                  struct sl_secret **buffer, struct sl_keeper_body *ret,
                                  struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, buffer, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(*buffer), SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_journal_read_journal_body(j, e, &body, err));
    return sl_keeper_body_read(sl_buf_view(&body), ret, err);
}

/* If the vault has a keeper with the entry's id, shard number and address, records who added that
 * keeper and returns true. */
static bool merge_claim_into_own_keeper(struct sl_keeper_claims *c,
                                        const struct sl_keeper_claim *claim)
{
    for (size_t i = 0; i < c->own_count; i++) {
        struct sl_keeper_claim *own = &c->own[i];
        if (!sl_id_equal(&own->info.id, &claim->info.id) || own->info.shard != claim->info.shard ||
            strcmp(own->info.url, claim->info.url) != 0)
            continue;
        if (!own->matches_entry || claim->backing > own->backing)
            own->backing = claim->backing;
        own->matches_entry = true;
        return true;
    }
    return false;
}

static sl_rc add_claim_from_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                  struct sl_keeper_claims *c, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_keeper_body body;
    void *at = c->added;

    SL_TRY(sl_keeper_claims_read_entry(j, e, &buffer, &body, err));
    const struct sl_keeper_claim claim = {
        .info = body.keeper,
        .entry = e,
        .backing = e->fields->author.revoked ? SL_BACKED_BY_FORMER : SL_BACKED_BY_CURRENT,
    };
    if (merge_claim_into_own_keeper(c, &claim))
        return SL_OK;
    SL_TRY(sl_array_grow(&at, c->added_count, &c->added_capacity, sizeof claim, err));
    c->added = at;
    c->added[c->added_count++] = claim;
    return SL_OK;
}

sl_rc sl_keeper_claims_read(struct sl *sl, struct sl_journal *j, struct sl_keeper_claims **ret,
                            struct sl_err *err)
{
    SL_AUTO_FREE(keeper_claims) *c = calloc(1, sizeof *c);

    SL_TRY(sl_check_alloc(c, err));
    c->own_count = j->vault->keeper_count;
    for (size_t i = 0; i < c->own_count; i++)
        c->own[i] = (struct sl_keeper_claim){
            .info = j->vault->keepers[i],
            .backing = sl_vault_keeper_is_cancelled(j->vault, i) ? SL_BACKED_BY_NOBODY
                                                                 : SL_BACKED_BY_FORMER,
            .has_entries = !j->keepers[i].unreachable && sl_journal_count_listed_entries(j, i) > 0,
        };
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        struct sl_err cause = { 0 };
        if (e->kind == SL_ENTRY_KEEPER && e->trust == SL_TRUST_YES &&
            add_claim_from_entry(j, e, c, &cause) != SL_OK)
            sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    }
    *ret = SL_TAKE(c);
    return SL_OK;
}

/* ---- Ranking conflicting keepers by who added them and whether they are in use ---- */

/* Marks the keepers that the setup entry lists. If that entry cannot be fetched, all of the vault's
 * keepers are marked, because any may be listed there. */
static sl_rc mark_setup_keepers(struct sl_journal *j, struct sl_keeper_claims *c,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    /* A setup entry has about 60 KiB, which is too large for the stack. */
    struct sl_setup_entry *setup = malloc(sizeof *setup);
    bool known = false;

    SL_TRY(sl_check_alloc(setup, err));
    for (size_t i = 0; i < j->control.count && !known; i++)
        known = j->control.at[i].is_setup &&
                sl_journal_read_journal_body(j, &j->control.at[i], &body, NULL) == SL_OK &&
                sl_setup_entry_read(sl_buf_view(&body), setup, NULL) == SL_OK;
    for (size_t i = 0; i < c->own_count; i++) {
        bool from_setup = !known;
        for (size_t k = 0; known && k < setup->keeper_count; k++)
            from_setup |= sl_id_equal(&setup->keepers[k].id, &c->own[i].info.id);
        if (from_setup)
            c->own[i].backing = SL_BACKED_BY_SETUP;
    }
    free(setup);
    return SL_OK;
}

static sl_rc find_evidence_keepers_were_used(const struct sl_journal *j, struct sl_keeper_claims *c,
                                             struct sl_err *err)
{
    const size_t count = c->own_count + c->added_count;
    struct sl_keeper_use **uses = calloc(count + 1, sizeof(void *));

    SL_TRY(sl_check_alloc(uses, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_keeper_claim *claim = i < c->own_count ? &c->own[i] : &c->added[i - c->own_count];
        claim->use.slot = (struct sl_keeper_slot){ claim->info.id, claim->info.shard };
        uses[i] = &claim->use;
    }
    sl_rc rc = sl_keeper_use_flag_from_trusted_sessions(j, uses, count, err);
    free(uses);
    return rc;
}

/* Lists each candidate's folder to see whether it holds this production's entries. The journal
 * cannot show that: no entry records that a keeper was filled, and a forged entry can copy a true
 * keeper's id. Servers are not asked: a person must see an address before this home connects to
 * it. */
static sl_rc probe_folders_for_entries(struct sl *sl, struct sl_keeper_claims *c,
                                       struct sl_err *err)
{
    SL_AUTO_FREE(vault) *probe_vault = NULL;

    SL_TRY(sl_vault_new(&probe_vault, err));
    probe_vault->keeper_count = 1;
    for (size_t i = 0; i < c->added_count; i++) {
        struct sl_keeper_claim *k = &c->added[i];
        probe_vault->keepers[0] = k->info;
        k->has_entries =
            !sl_moved_keeper_is_network_address(k->info.url) &&
            sl_moved_keeper_probe_address(sl, probe_vault, 0, &k->info.id, NULL) == SL_OK;
    }
    return SL_OK;
}

/* Every home must rank conflicting keepers by the same criteria, in this order. Claimed times have
 * no effect (DEED-23). */
int sl_keeper_claims_compare_strength(const struct sl_keeper_claim *a,
                                      const struct sl_keeper_claim *b)
{
    const int criteria[] = {
        (b->backing != SL_BACKED_BY_NOBODY) - (a->backing != SL_BACKED_BY_NOBODY),
        b->use.has_verified_footage - a->use.has_verified_footage,
        (int)b->backing - (int)a->backing,
        b->has_entries - a->has_entries,
        b->use.used_by_trustee - a->use.used_by_trustee,
        b->use.used - a->use.used,
    };

    for (size_t i = 0; i < sizeof criteria / sizeof *criteria; i++)
        if (criteria[i] != 0)
            return criteria[i];
    return a->entry != NULL && b->entry != NULL
               ? memcmp(a->entry->fields->hash, b->entry->fields->hash, SL_SHA256_BYTES)
               : memcmp(a->info.id.bytes, b->info.id.bytes, SL_ID_BYTES);
}

static int compare_claim_strength(const void *a, const void *b)
{
    return sl_keeper_claims_compare_strength(a, b);
}

sl_rc sl_keeper_claims_rank(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                            enum sl_timeout_policy policy, struct sl_keeper_claims *c,
                            struct sl_err *err)
{
    SL_AUTO_FREE(journal) *with_rolls = NULL;

    if (j->control_only)
        SL_TRY(sl_journal_load_with_home(prod->home, prod->vault, false, policy, &prod->reporter,
                                         &with_rolls, err));
    SL_TRY(find_evidence_keepers_were_used(j->control_only ? with_rolls : j, c, err));
    SL_TRY(mark_setup_keepers(j, c, err));
    SL_TRY(probe_folders_for_entries(sl, c, err));
    if (c->added_count > 0)
        qsort(c->added, c->added_count, sizeof *c->added, compare_claim_strength);
    return SL_OK;
}
