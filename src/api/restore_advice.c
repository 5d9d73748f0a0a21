/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes an unfinished upload from a loss. A shard that is absent looks the same in both
 * cases, so an upload is assumed only where nothing shows that the keeper ever had the roll.
 */
#include "api/restore_advice.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/answered.h"
#include "journal/missing_parts.h"
#include "journal/newer_entries.h"
#include "journal/news_count.h"
#include "journal/unsent_entries.h"
#include "keeper_changes/received.h"
#include "restore/holders.h"
#include "select/hidden_rolls.h"
#include "select/plug_in.h"
#include "select/proxies.h"
#include "select/untrusted_rolls.h"
#include "transfer/ledger_seen.h"
#include "transfer/ledger_verified.h"
#include "transfer/spool.h"
#include "update/whereabouts.h"

#define KEEPER_NAMES_TEXT (SL_KEEPERS_MAX * (SL_ALIAS_MAX + 4) + 1)

static unsigned count_keepers(uint32_t mask)
{
    return (unsigned)__builtin_popcount(mask);
}

static bool format_keepers_to_connect(const struct sl_production *prod, const struct sl_journal *j,
                                      const struct sl_roll *roll, const struct sl_restored *result,
                                      char *ret, size_t size)
{
    uint32_t absent = 0;

    for (size_t i = 0; i < result->keeper_count; i++)
        absent |= result->keepers[i].unreachable ? 1u << i : 0;
    const struct sl_plug_in keepers = sl_plug_in_find(prod->home, j, roll, absent);
    ret[0] = '\0';
    for (size_t i = 0, used = 0; i < keepers.count; i++, used = strlen(ret))
        (void)snprintf(ret + used, size - used, "%s'%s'", used > 0 ? ", " : "", keepers.names[i]);
    return keepers.count > 0;
}

/* Returns the largest number N such that at least `need` keepers each list N shards of the roll. */
static uint64_t count_restorable_packs(const uint64_t shard_counts[SL_KEEPERS_MAX], unsigned need)
{
    uint64_t max = 0;

    for (size_t i = 0; i < SL_KEEPERS_MAX; i++) {
        unsigned keepers = 0;
        for (size_t k = 0; k < SL_KEEPERS_MAX; k++)
            keepers += shard_counts[k] >= shard_counts[i] ? 1 : 0;
        if (keepers >= need && shard_counts[i] > max)
            max = shard_counts[i];
    }
    return max;
}

static void explain_missing_shards(const struct sl_production *prod, const struct sl_journal *j,
                                   const struct sl_roll *roll,
                                   const uint64_t missing_before[SL_KEEPERS_MAX],
                                   const struct sl_restored *result, struct sl_err *failure)
{
    const struct sl_ledger_roll_record local =
        sl_ledger_get_roll_keeper_states(prod->home, prod->vault, roll->last_part_hash);
    const uint32_t verified = roll->verified_keepers | roll->read_back | local.verified;
    const uint32_t members = sl_holders_recall(prod->home, j, roll).members;
    const unsigned need = prod->vault->need;
    uint64_t shard_counts[SL_KEEPERS_MAX] = { 0 };
    uint32_t complete = 0, incomplete = 0, unreachable = 0;

    for (unsigned i = 0; i < result->keeper_count; i++) {
        const uint64_t missing = result->keepers[i].missing_shards - missing_before[i];
        if ((members >> i & 1) == 0)
            continue;
        unreachable |= result->keepers[i].unreachable && !result->keepers[i].lost ? 1u << i : 0;
        if (result->keepers[i].unreachable || result->keepers[i].lost ||
            result->keepers[i].lied_shards > 0)
            continue;
        shard_counts[i] = missing < roll->packs ? roll->packs - missing : 0;
        *(missing == 0 ? &complete : &incomplete) |= 1u << i;
    }
    if (count_keepers(complete) >= need ||
        count_keepers(complete | (incomplete & ~verified)) < need)
        return;
    /* Find the keepers that may once have had the shards. One that has the roll's last part may
     * have had them. If this key folder spooled the missing shards, they were sent, because the
     * restore would otherwise have found them in the spool. */
    const uint32_t maybe_uploaded =
        verified | local.pending | sl_journal_roll_part(j, roll, roll->part_count - 1).held_by;
    if (unreachable != 0 || count_keepers(verified) >= need || (incomplete & maybe_uploaded) != 0)
        (void)sl_advise(failure, failure->rc, SL_TAG("not-uploaded"),
                        _("the keepers lack data of roll '%s'; if the machine that offloaded it "
                          "still has data in its spool, run there: safelight send"),
                        roll->name);
    else
        (void)sl_fail_as(
            failure, failure->rc, SL_TAG("not-uploaded"),
            _("roll '%s' is not fully uploaded yet: %u %% has arrived\n"
              "  run 'safelight send' on the machine that offloaded it, and restore "
              "again; if nothing waits there, offload the card again"),
            roll->name, (unsigned)(count_restorable_packs(shard_counts, need) * 100 / roll->packs));
}

/* Returns a keeper whose server refused, unless too many others have real faults for it to help. */
static const struct sl_keeper_report *find_refusing_keeper(const struct sl_restored *result,
                                                           unsigned need)
{
    const struct sl_keeper_report *refusing = NULL;
    unsigned faultless = 0;

    for (unsigned i = 0; i < result->keeper_count; i++) {
        const struct sl_keeper_report *k = &result->keepers[i];
        if (k->lost || k->lied_shards + k->missing_shards > 0)
            continue;
        faultless++;
        if (k->unreachable && sl_meaning_is_refusal(&k->first_trouble_meaning))
            refusing = k;
    }
    return faultless >= need ? refusing : NULL;
}

bool sl_restore_advice_may_get_more(const struct sl_production *prod, const struct sl_journal *j,
                                    const struct sl_roll *roll, const struct sl_restored *result,
                                    const struct sl_err *failure)
{
    char names[KEEPER_NAMES_TEXT];

    return !sl_meaning_has_kind(&failure->meaning, "roll-incomplete") &&
           format_keepers_to_connect(prod, j, roll, result, names, sizeof names);
}

void sl_restore_advice_explain_failed_roll(const struct sl_production *prod,
                                           const struct sl_journal *j, const struct sl_roll *roll,
                                           const uint64_t missing_before[SL_KEEPERS_MAX],
                                           const struct sl_restored *result, struct sl_err *failure)
{
    char names[KEEPER_NAMES_TEXT];

    if (sl_received_keepers_replaced_by_copy(prod->vault) != 0) {
        (void)sl_advise(
            failure, failure->rc, SL_TAG("parcels-missing"),
            _("the copy from parcels does not have all of roll '%s': `safelight "
              "receive` says which parcels are missing\n"
              "  if none is, ask the sender for roll %s, or for the clips that you need"),
            roll->name, roll->number);
        if (!sl_missing_parts_are_given_up(j, roll))
            sl_selection_advise_on_unfinished(roll, failure);
        return;
    }
    const struct sl_keeper_report *refusing = find_refusing_keeper(result, prod->vault->need);
    if (refusing != NULL && roll->complete && !sl_missing_parts_are_given_up(j, roll)) {
        (void)sl_advise(
            failure, SL_E_RETRY, SL_CAUSE(SL_MESSAGE_AS_ERROR(refusing->first_trouble)),
            _("%s\n"
              "  restore again when keeper '%s' allows it: restored files are not fetched again"),
            refusing->first_trouble, refusing->alias);
        return;
    }
    if (format_keepers_to_connect(prod, j, roll, result, names, sizeof names))
        (void)sl_advise(
            failure, failure->rc, SL_TAG("connect-keepers", .keepers = names),
            _("connect the keepers that may have the missing data, and restore again: %s"), names);
    const bool lacks_only_end = sl_meaning_has_kind(&failure->meaning, "roll-incomplete");
    const bool is_given_up = sl_missing_parts_are_given_up(j, roll);
    if (sl_missing_parts_is_damage_accepted(j, roll) || (is_given_up && lacks_only_end))
        (void)sl_advise(
            failure, failure->rc, SL_TAG("roll-given-up"),
            _("roll '%s' was given up as lost: use a later roll of its card, or offload "
              "the card again"),
            roll->name);
    else if (sl_missing_parts_is_unfinished(roll) && !roll->revoked &&
             (lacks_only_end || is_given_up))
        sl_selection_advise_on_unfinished(roll, failure);
    else if (roll->packs > 0)
        explain_missing_shards(prod, j, roll, missing_before, result, failure);
}

void sl_restore_advice_warn_unsent(struct sl *sl, const struct sl_production *prod,
                                   const struct sl_journal *j)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    bool unsent = false;

    if (j != NULL && sl_spool_open_for_reading(prod->home, prod->vault, &spool, NULL) == SL_OK &&
        spool != NULL && sl_journal_has_unsent_entries(j, spool, &unsent, NULL) == SL_OK && unsent)
        sl_warn(sl, SL_TAG("data-waiting"),
                _("this key folder's spool has journal entries that no reachable keeper has, and "
                  "the missing footage may be among them\n"
                  "  run 'safelight send', and restore again"));
}

void sl_restore_advice_explain_not_found(struct sl *sl, const struct sl_production *prod,
                                         const struct sl_journal *j)
{
    sl_restore_advice_warn_unsent(sl, prod, j);
    if (j != NULL && sl_journal_is_only_from_parcels(j))
        sl_received_warn_may_be_unsent(sl);
    else if (j != NULL)
        sl_hidden_rolls_warn(sl, prod->vault, sl_hidden_rolls_find(prod, j, SL_HIDING_SETS_OPEN));
}

/* A cut names its clips, and reports those that it misses. */
static bool may_mean_unlisted_rolls(const struct sl_restore *job, const struct sl_journal *j)
{
    const char *const *args = job->paths;
    const size_t count = job->path_count;
    bool is_open_ended = count == 0;

    for (size_t i = 0; i < count; i++) {
        char first[SL_ALIAS_MAX + 2];
        const char *roll = args[i] + strcspn(args[i], "/");
        (void)snprintf(first, sizeof first, "%.*s", (int)(roll - args[i]), args[i]);
        roll += strspn(roll, "/");
        const int locker = sl_vault_find_locker(j->vault, first);
        if (locker < 0)
            roll = args[i];
        const struct sl_view name = { (const uint8_t *)roll, strcspn(roll, "/") };
        /* A roll's own name may look like a pattern. */
        if (locker < 0 || !sl_journal_find_roll(j, locker, name, &(struct sl_roll){ 0 }))
            is_open_ended |= roll[0] == '\0' || strcspn(roll, "*?[") < name.len;
    }
    return is_open_ended && job->used_in_count == 0;
}

uint32_t sl_restore_advice_disks_not_to_name(const struct sl_journal *j)
{
    uint32_t disks = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].unreachable && sl_whereabouts_is_unplugged(j->os, j->vault, i, NULL))
            disks |= 1u << i;
    return disks;
}

void sl_restore_advice_warn_of_unsent_original(struct sl *sl, const struct sl_restore *job,
                                               const struct sl_journal *j,
                                               const struct sl_roll *roll)
{
    char name[SL_ROLL_NAME_TEXT];
    struct sl_roll original;

    if (!sl_proxies_is_proxy_roll(roll->name) || !sl_journal_is_only_from_parcels(j) ||
        !may_mean_unlisted_rolls(job, j))
        return;
    sl_proxies_original_roll_name(roll->name, name);
    if (strchr(name, '~') == NULL &&
        !sl_journal_find_roll(j, roll->locker, sl_view_of(name), &original))
        sl_warn(sl, SL_TAG("not-in-parcels"),
                _("only the proxy clips of roll '%s' have come in parcels"), name);
}

/* An argument that does not begin with a locker may mean any of them. */
static bool may_mean_newer_parts(const struct sl_restore *job, const struct sl_journal *j)
{
    const char *const *args = job->paths;
    const size_t count = job->path_count;

    for (size_t i = 0; i < count; i++) {
        char first[SL_ALIAS_MAX + 2];
        (void)snprintf(first, sizeof first, "%.*s", (int)strcspn(args[i], "/"), args[i]);
        if (sl_newer_entries_may_hide_parts(j, sl_vault_find_locker(j->vault, first)))
            return true;
    }
    return count == 0 && sl_newer_entries_may_hide_parts(j, -1);
}

sl_rc sl_restore_advice_fail_entries_missing(struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("journal-incomplete"),
        _("some journal entries are known to exist, but no reachable keeper has them\n"
          "  connect the other keepers"));
}

static sl_rc fail_if_server_refuses(const struct sl_journal *j, struct sl_err *err)
{
    const uint32_t refusing = sl_news_count_refusing_servers(j);

    if (refusing == 0)
        return SL_OK;
    const char *alias = j->vault->keepers[__builtin_ctz(refusing)].alias;
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("server-may-have-news", .keeper = alias),
                      _("do not trust these rolls yet: only keeper '%s' may know of a seized key\n"
                        "  enter its new password or key, and restore again; if it is gone for "
                        "ever, run: safelight keeper lost %s"),
                      alias, sl_shell_quoted(alias).text);
}

sl_rc sl_restore_advice_require_keepers(struct sl *sl, const struct sl_production *prod,
                                        const struct sl_journal *j, bool will_run_again, sl_rc rc,
                                        struct sl_err *err)
{
    const struct sl_hidden_rolls hidden =
        sl_hidden_rolls_find_at_keepers(prod, j, SL_HIDING_SETS_OPEN);

    if (rc == SL_OK)
        rc = fail_if_server_refuses(j, err);
    if (rc == SL_OK && sl_hidden_rolls_are_possible(hidden) &&
        (hidden.whole_set || !will_run_again))
        return sl_hidden_rolls_fail(prod->vault, hidden, err);
    sl_hidden_rolls_warn(sl, prod->vault, hidden);
    return rc;
}

sl_rc sl_restore_advice_require_every_roll(struct sl *sl, const struct sl_production *prod,
                                           const struct sl_restore *job,
                                           const struct sl_selection *selection, sl_rc rc,
                                           struct sl_err *err)
{
    if (!may_mean_unlisted_rolls(job, selection->journal))
        return rc;
    rc = sl_restore_advice_require_keepers(sl, prod, selection->journal, job->dry_run, rc, err);
    if (rc == SL_OK && may_mean_newer_parts(job, selection->journal))
        return sl_newer_entries_fail(selection->journal, err);
    if (rc == SL_OK && !sl_journal_is_only_from_parcels(selection->journal) &&
        sl_missing_parts_may_hide_roll(selection->journal))
        return sl_restore_advice_fail_entries_missing(err);
    /* Rolls that are known to be left out have an error of their own. */
    if (rc == SL_OK && selection->unconfirmed == 0)
        return sl_left_out_fail_if_dropped(selection->journal, job->revoked, err);
    return rc;
}

/* A spot check would seldom find the same gap again, so `status` relies on this record. A received
 * copy hides the gaps of the keeper that it completes. */
void sl_restore_advice_record_gaps(const struct sl_production *prod, const struct sl_roll *roll,
                                   const uint64_t missing_before[SL_KEEPERS_MAX],
                                   const struct sl_restored *result)
{
    struct sl_ledger_seen_roll seen = { .partial =
                                            sl_received_keepers_with_copy_in_use(prod->vault) };

    memcpy(seen.last_part, roll->last_part_hash, sizeof seen.last_part);
    for (unsigned i = 0; i < result->keeper_count; i++)
        if (!result->keepers[i].unreachable &&
            result->keepers[i].missing_shards > missing_before[i])
            seen.partial |= 1u << i;
    seen.partial &= ~sl_received_keepers_replaced_by_copy(prod->vault);
    if (seen.partial != 0)
        sl_ledger_seen_save_rolls(prod->home, prod->vault, &seen, 1);
}
