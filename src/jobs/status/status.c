/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight status`: reports each keeper's details and contents, the rolls, and what each possible
 * raid would leave.
 */
#include <safelight.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/audit.h"
#include "base/message.h"
#include "entry_writing/access_copies.h"
#include "home/lost_keepers.h"
#include "home/state.h"
#include "journal/later_lockers.h"
#include "journal/motions.h"
#include "journal/remembered.h"
#include "keeper_changes/misplaced_files.h"
#include "keeper_changes/received.h"
#include "keepers/list.h"
#include "keepers/raids.h"
#include "lockers/quorum.h"
#include "members/home_copies.h"
#include "members/old_kits.h"
#include "members/revoked_rolls.h"
#include "members/work_list.h"
#include "open_production/duplicate_names.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/lost_news.h"
#include "production/production.h"
#include "production/set_state.h"
#include "status/copies.h"
#include "status/health.h"
#include "status/holdings.h"
#include "status/parcels.h"
#include "status/received_surplus.h"
#include "status/roll_lookup.h"
#include "status/rotation_report.h"
#include "transfer/samples.h"
#include "transfer/spool.h"

/* ---- Each roll's size and verdict, found without unlocking a locker ---- */

struct roll_assessment {
    uint64_t max_bytes;
    struct sl_audit_roll_summary verdict; /* with the disks that are away */
    struct sl_audit_roll_summary verdict_here;
};

struct sl_status_rolls {
    const struct sl_status *status;
    struct sl_journal *journal; /* NULL if this key folder can only write */
    struct sl_holdings holdings;
    struct sl_table assessments;
    struct sl_survey survey;
    struct sl_health health;
    struct sl_parcels_overview parcels;
    bool has_received_copy;
};

static void sl_status_rolls_clear(struct sl_status_rolls *rolls)
{
    sl_holdings_clear(&rolls->holdings);
    sl_table_clear(&rolls->assessments);
    sl_parcels_overview_clear(&rolls->parcels);
    sl_survey_clear(&rolls->survey);
    sl_journal_free(rolls->journal);
}

/* Returns the keepers that hold all of a roll, and at which none of it was found damaged. */
static uint32_t get_intact_keepers(const struct sl_status_rolls *rolls, size_t roll_index)
{
    const struct sl_roll_holders at =
        sl_copies_describe_roll(&rolls->holdings, &rolls->survey, rolls->status, roll_index);

    return at.verified | at.copied;
}

/* A key folder that cannot read the roll knows only its packs, and the packs of earlier rolls that
 * it refers to. Their total size is an upper bound. */
static sl_rc estimate_max_roll_size(const struct sl_journal *j, const struct sl_roll *roll,
                                    uint64_t *max_bytes, struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };

    if (roll->complete && roll->locker >= 0)
        return SL_OK;
    SL_TRY(sl_journal_list_roll_packs(j, roll, &packs, err));
    for (size_t i = 0; i < packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&packs, i);
        *max_bytes += run.count * sl_journal_session_at(j, run.session).summary.need *
                      (uint64_t)SL_SLICE_BYTES;
    }
    return SL_OK;
}

static sl_rc summarise_rolls(struct sl *sl, const struct sl_production *prod, bool only_key,
                             struct sl_status_rolls *rolls, struct sl_err *err)
{
    struct sl_journal *j = rolls->journal;
    struct sl_err unlock_problem = { 0 };
    const struct sl_audit_args args = { .os = sl_context_os(sl),
                                        .unlock_problem = &unlock_problem,
                                        .only_key = only_key,
                                        .reporter = &prod->reporter,
                                        .home = prod->home,
                                        .vault = prod->vault,
                                        .journal = j,
                                        .find_keepers_on_cards = sl_roll_lookup_keepers_on_cards };
    SL_AUTO_FREE(audit_overview) *overview = NULL;

    sl_quorum_format_too_few_accepted_warning(prod->vault, j, &unlock_problem);
    SL_TRY(sl_audit_overview_new(&args, &overview, err));
    rolls->assessments = sl_table_new(j->pager, sizeof(struct roll_assessment));
    for (size_t i = 0; i < rolls->holdings.rolls.count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        const uint32_t complete_keepers = get_intact_keepers(rolls, i);
        struct roll_assessment assessment = { 0 };
        SL_TRY(estimate_max_roll_size(j, &roll, &assessment.max_bytes, err));
        SL_TRY(
            sl_audit_summarize_roll(overview, &roll, ~complete_keepers, &assessment.verdict, err));
        assessment.verdict_here = assessment.verdict;
        if ((complete_keepers & ~rolls->status->here) != 0)
            SL_TRY(sl_audit_summarize_roll(overview, &roll,
                                           ~(complete_keepers & rolls->status->here),
                                           &assessment.verdict_here, err));
        SL_TRY(sl_table_add(&rolls->assessments, &assessment, err));
    }
    return sl_journal_io_status(j, err);
}

static sl_rc fail_no_such_roll(size_t roll_index, struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE, _("the production's status lists no roll at position %zu"),
                   roll_index);
}

sl_rc sl_status_roll_at(const struct sl_status_rolls *rolls, size_t roll_index,
                        struct sl_status_roll *ret, struct sl_err *err)
{
    const struct sl_status *status = rolls->status;
    struct sl_status_roll result = { 0 };
    struct roll_assessment assessment;

    if (roll_index >= status->roll_count)
        return fail_no_such_roll(roll_index, err);
    const struct sl_roll roll = sl_journal_roll_at(rolls->journal, roll_index);
    const struct sl_holders at = sl_holdings_roll_at(&rolls->holdings, roll_index).at;
    const uint32_t complete_keepers = (at.verified | at.copied) & ~rolls->survey.unreachable;
    sl_table_get(&rolls->assessments, roll_index, &assessment);
    SL_TRY(sl_journal_io_status(rolls->journal, err));
    sl_members_describe_roll(&result, rolls->journal, &roll);
    for (unsigned i = 0; i < status->keeper_count; i++)
        result.keepers_full += (complete_keepers >> i & 1) != 0 && !status->keepers[i].lost;
    result.full = get_intact_keepers(rolls, roll_index) & status->here;
    const unsigned intact_count = (unsigned)__builtin_popcount(result.full);
    result.may_be_lost = intact_count > status->need ? intact_count - status->need : 0;
    result.max_bytes = assessment.max_bytes;
    result.safe_by_lists = assessment.verdict_here.passed;
    result.kept = assessment.verdict_here.kept;
    result.declared_disks = result.safe_by_lists ? assessment.verdict_here.declared_disks
                                                 : assessment.verdict.declared_disks;
    *ret = result;
    return SL_OK;
}

sl_rc sl_status_roll_unplugged(const struct sl_status_rolls *rolls, size_t roll_index,
                               struct sl_unplugged *ret, struct sl_err *err)
{
    struct roll_assessment assessment;

    if (roll_index >= rolls->status->roll_count)
        return fail_no_such_roll(roll_index, err);
    sl_table_get(&rolls->assessments, roll_index, &assessment);
    SL_TRY(sl_journal_io_status(rolls->journal, err));
    *ret = assessment.verdict.unplugged;
    return SL_OK;
}

sl_rc sl_status_roll_holders(const struct sl_status_rolls *rolls, size_t roll_index,
                             struct sl_roll_holders *ret, struct sl_err *err)
{
    struct roll_assessment assessment;

    if (roll_index >= rolls->status->roll_count)
        return fail_no_such_roll(roll_index, err);
    *ret = sl_copies_describe_roll(&rolls->holdings, &rolls->survey, rolls->status, roll_index);
    sl_table_get(&rolls->assessments, roll_index, &assessment);
    ret->safe_as_last_seen = assessment.verdict.passed;
    ret->kept = assessment.verdict.kept;
    ret->declared_disks = assessment.verdict.declared_disks;
    return sl_journal_io_status(rolls->journal, err);
}

const struct sl_status_disks *sl_status_get_disks(const struct sl_status_rolls *rolls)
{
    return &rolls->holdings.disks;
}

sl_rc sl_status_roll_misread(const struct sl_status_rolls *rolls, size_t roll_index, bool *ret,
                             struct sl_err *err)
{
    if (roll_index >= rolls->status->roll_count + rolls->status->revoked_count)
        return fail_no_such_roll(roll_index, err);
    *ret = sl_journal_roll_at(rolls->journal, roll_index).misread;
    return sl_journal_io_status(rolls->journal, err);
}

size_t sl_status_parcels_count(const struct sl_status_rolls *rolls)
{
    return rolls->parcels.roll_count;
}

struct sl_wrap_count sl_status_count_abroad(const struct sl_status_rolls *rolls)
{
    return rolls->parcels.abroad;
}

sl_rc sl_status_parcels_at(const struct sl_status_rolls *rolls, size_t index,
                           struct sl_status_parcels *ret, struct sl_err *err)
{
    if (index >= rolls->parcels.roll_count)
        return fail_no_such_roll(index, err);
    return sl_parcels_overview_get_roll(&rolls->parcels, index, ret, err);
}

const struct sl_health *sl_status_health(const struct sl_status_rolls *rolls)
{
    return rolls->journal != NULL ? &rolls->health : NULL;
}

const struct sl_health_detail *sl_status_health_detail(const struct sl_status_rolls *rolls)
{
    return rolls->journal != NULL ? &rolls->survey.detail : NULL;
}

sl_rc sl_status_roll_health(const struct sl_status_rolls *rolls, size_t roll_index,
                            struct sl_roll_health *ret, struct sl_err *err)
{
    if (roll_index >= rolls->status->roll_count)
        return fail_no_such_roll(roll_index, err);
    const struct sl_roll roll = sl_journal_roll_at(rolls->journal, roll_index);
    return sl_survey_roll_health(&rolls->survey, &roll, ret, err);
}

sl_rc sl_status_revoked_at(const struct sl_status_rolls *rolls, size_t roll_index,
                           struct sl_revoked_roll *ret, struct sl_err *err)
{
    if (roll_index >= rolls->status->revoked_count)
        return fail_no_such_roll(roll_index, err);
    const struct sl_roll roll =
        sl_journal_roll_at(rolls->journal, rolls->status->roll_count + roll_index);
    SL_TRY(sl_journal_io_status(rolls->journal, err));
    sl_revoked_roll_describe(ret, rolls->journal, &roll);
    return SL_OK;
}

sl_rc sl_status_old_key_use(const struct sl_status_rolls *rolls, struct sl_old_key_use *ret,
                            struct sl_err *err)
{
    *ret = (struct sl_old_key_use){ 0 };
    return rolls->journal != NULL ? sl_old_kits_list_use(rolls->journal, ret, err) : SL_OK;
}

sl_rc sl_status_undecided_work(const struct sl_status_rolls *rolls, struct sl_work_list *ret,
                               struct sl_err *err)
{
    *ret = (struct sl_work_list){ 0 };
    return rolls->journal != NULL ? sl_work_list_describe_undecided(rolls->journal, ret, err)
                                  : SL_OK;
}

sl_rc sl_status_exposure(const struct sl_status_rolls *rolls, struct sl_exposure *ret,
                         struct sl_err *err)
{
    *ret = (struct sl_exposure){ 0 };
    return rolls->journal != NULL ? sl_members_find_exposed_lockers(rolls->journal, ret, err)
                                  : SL_OK;
}

/* ---- The status of the spool, the trustees and the journal ---- */

static sl_rc count_pending_work(const struct sl_production *prod, struct sl_status *status,
                                struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    SL_TRY(sl_spool_open(prod->home, prod->vault, &spool, err));
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        const struct sl_id *keeper = &prod->vault->keepers[i].id;
        if (sl_vault_keeper_is_lost(prod->vault, i))
            continue;
        SL_TRY(sl_spool_count_waiting(spool, keeper, &status->lines[i].waiting, err));
        SL_TRY(sl_spool_count_unverified(spool, keeper, &status->lines[i].answered, err));
        status->waiting_objects += status->lines[i].waiting;
    }
    SL_TRY(sl_state_list_times(prod->home, prod->vault, &status->unfinished_times,
                               &status->unfinished, err));
    return SL_OK;
}

static void fill_keeper_reachability(struct sl_status *status)
{
    for (unsigned i = 0; i < status->keeper_count; i++) {
        status->keepers[i].unreachable = status->lines[i].unreachable;
        SL_SET_FIRST_LINE(status->keepers[i].first_trouble,
                          SL_MESSAGE_AS_ERROR(status->lines[i].trouble));
    }
}

static bool can_decrypt_entry(struct sl_journal *j, const struct sl_journal_entry *e)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    return sl_journal_fetch_body(j, e, &body, NULL) != SL_E_REFUSED;
}

/* For a trustee, counts the requests that they have not answered. For anybody else, counts their
 * own requests for lockers that are still locked. */
static unsigned count_pending_requests(const struct sl_vault *v, struct sl_journal *j)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    unsigned count = 0;

    sl_sign_get_public_key(&v->sign_key, own_key);
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        bool answered = false;
        if (e->kind != SL_ENTRY_REQUEST || e->trust != SL_TRUST_YES || e->fields->author.revoked)
            continue;
        for (size_t k = 0; k < j->control.count && v->role == SL_ROLE_TRUSTEE; k++)
            answered |=
                j->control.at[k].kind == SL_ENTRY_ANSWER &&
                sl_constant_time_equal(j->control.at[k].fields->subject_hash,
                                       e->fields->subject_hash, sizeof e->fields->subject_hash) &&
                sl_constant_time_equal(j->control.at[k].fields->author.key, own_key,
                                       sizeof own_key);
        /* Skip a request that is encrypted to an earlier or later group of trustees. */
        if (v->role == SL_ROLE_TRUSTEE && !answered && v->successors.quorum_bytes > 0)
            answered = !can_decrypt_entry(j, e);
        bool is_own_request =
            sl_constant_time_equal(e->fields->author.key, own_key, sizeof own_key) &&
            e->locker >= 0 && v->locker_identities[e->locker] == NULL;
        count += v->role == SL_ROLE_TRUSTEE ? !answered : is_own_request;
    }
    return count;
}

/* Lists the trustees who handed their share over to more than one group of successors (DEAL-7). */
static void list_conflicting_dealers(const struct sl_journal *j, struct sl_status *status)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    const unsigned max = sizeof status->torn / sizeof *status->torn;

    for (size_t q = 0; q < chain->quorum_count; q++) {
        uint32_t conflicting = sl_motions_trustees_in_two_handovers(j, q);
        for (unsigned i = 0; i < chain->quorums[q].block.count && status->torn_count < max; i++)
            if ((conflicting >> (i + 1) & 1) != 0)
                (void)snprintf(status->torn[status->torn_count++], sizeof *status->torn, "%s",
                               chain->quorums[q].aliases[i]);
    }
}

static sl_rc fill_trustee_status(const struct sl_production *prod, struct sl_journal *j,
                                 struct sl_status *status, struct sl_err *err)
{
    struct sl_acceptances acceptances;
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_current_trustees(prod->vault, &count);

    if (prod->vault->quorum_bytes == 0)
        return SL_OK;
    SL_TRY(sl_quorum_tally_acceptances(prod->vault, j, &acceptances, err));
    status->quorum = acceptances.quorum.need;
    status->trustee_count = acceptances.quorum.count;
    status->accepted = acceptances.count;
    status->test_unlocked = acceptances.unlocked;
    status->successors = prod->vault->successors.quorum_bytes > 0;
    list_conflicting_dealers(j, status);
    for (unsigned i = 0; i < status->trustee_count; i++) {
        (void)snprintf(status->trustees[i].alias, sizeof status->trustees[i].alias, "%s",
                       trustees[i].alias);
        status->trustees[i].accepted = (acceptances.accepted >> (i + 1) & 1) != 0;
        status->trustees[i].lied = (acceptances.lied >> (i + 1) & 1) != 0;
    }
    status->requests = count_pending_requests(prod->vault, j);
    return SL_OK;
}

static void fill_production_settings(const struct sl_production *prod, struct sl_status *status)
{
    (void)snprintf(status->production, sizeof status->production, "%s", prod->vault->alias);
    status->need = prod->vault->need;
    status->keeper_count = (unsigned)prod->vault->keeper_count;
    status->locker_count = (unsigned)prod->vault->locker_count;
    status->can_read = prod->vault->journal_identity != NULL;
    status->admin = prod->vault->role == SL_ROLE_ADMIN;
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        (void)snprintf(status->keepers[i].alias, sizeof status->keepers[i].alias, "%s",
                       prod->vault->keepers[i].alias);
        sl_keepers_describe(prod, i, &status->lines[i]);
        status->keepers[i].lost = status->lines[i].lost;
    }
}

static void fill_journal_counts(const struct sl_journal *j, struct sl_status *status)
{
    status->locker_count = (unsigned)j->vault->locker_count;
    for (size_t i = 0; i < j->later_lockers.count; i++)
        status->locker_count +=
            sl_vault_find_locker_by_id(j->vault, &j->later_lockers.at[i].announced.id, 0) < 0 ? 1
                                                                                              : 0;
    status->roll_count = sl_journal_trusted_roll_count(j);
    status->revoked_count = j->revoked_count;
    status->entries = j->entry_count;
    for (size_t i = 0; i < j->session_count; i++)
        status->sessions += sl_journal_session_at(j, i).dropped ? 0 : 1;
    status->unknown_entries = j->unknown_kinds;
    status->locked_parts = sl_production_count_locked_parts(j);
    status->untrusted = j->untrusted;
    if (__builtin_add_overflow(j->missing, sl_remembered_count_held_by_no_keeper(j),
                               &status->missing_entries))
        status->missing_entries = UINT64_MAX;
    status->convicted = j->convicted;
    status->over_sessions = j->dropped_sessions;
    status->over_entries = j->dropped_entries;
    status->over_heads = j->heads_skipped;
    (void)snprintf(status->over_by, sizeof status->over_by, "%s", j->flood_author);
    for (size_t i = 0; i < j->keeper_count; i++)
        status->foreign_entries += j->keepers[i].unrecognised;
}

static void report_access_gaps(struct sl *sl, const struct sl_production *prod,
                               struct sl_status_rolls *rolls)
{
    const struct sl_access_gaps gaps = sl_access_copies_update(prod->home, rolls->journal);

    rolls->holdings.disks.lack_recovery_record = gaps.recovery_record;
    rolls->holdings.disks.lack_grant = gaps.grant;
    sl_access_copies_warn(sl, prod->vault, SL_ENTRY_RECOVERY_RECORD, gaps.recovery_record);
    /* A grant can be given again, so it is no reason to bring full disks out of hiding. */
    sl_access_copies_warn(sl, prod->vault, SL_ENTRY_GRANT,
                          gaps.grant & ~sl_set_state_resting_disks(prod->vault));
    sl_access_copies_warn_of_revocations(sl, prod->home, rolls->journal);
}

/* Returns NULL if this key cannot know what is abroad. */
static const struct sl_parcel_record *load_parcels(struct sl *sl, struct sl_production *prod,
                                                   struct sl_status_rolls *rolls)
{
    if (rolls->holdings.disks.known_only)
        return NULL;
    const bool is_known = sl_parcels_overview_load(sl, prod, rolls->journal, &rolls->parcels);
    return is_known ? &rolls->parcels.record : NULL;
}

static sl_rc collect_full_status(struct sl *sl, struct sl_production *prod, bool list_all,
                                 struct sl_status *status, struct sl_status_rolls *rolls,
                                 struct sl_err *err)
{
    SL_TRY(sl_production_sync_journal(sl, prod, list_all, &rolls->journal, err));
    /* Read the settings again, because the journal may have added or moved keepers. */
    fill_production_settings(prod, status);
    sl_samples_warn_of_counterfeits(prod->vault, &prod->reporter);
    sl_lost_news_warn(sl, prod, rolls->journal);
    fill_journal_counts(rolls->journal, status);
    SL_TRY(sl_duplicate_names_count(rolls->journal, &status->same_name_keys, err));
    SL_TRY(fill_trustee_status(prod, rolls->journal, status, err));
    SL_TRY(sl_holdings_query_keepers(prod, rolls->journal, list_all, status, &rolls->survey,
                                     &rolls->holdings, err));
    SL_TRY(sl_check_cancelled(sl, err));
    SL_TRY(sl_survey_production_health(&rolls->survey, &rolls->health, err));
    sl_health_advise_repair_if_new_keeper(prod, &rolls->health);
    if (list_all || rolls->health.level == SL_HEALTH_DAMAGED)
        sl_misplaced_files_warn(sl, rolls->journal);
    sl_keepers_group_by_shared_risk(prod->vault, status->lines, rolls->survey.locations,
                                    status->raids, &status->raid_count);
    SL_TRY(sl_copies_from_holdings(&rolls->holdings, &rolls->survey, load_parcels(sl, prod, rolls),
                                   status, err));
    report_access_gaps(sl, prod, rolls);
    return summarise_rolls(sl, prod, status->only_key != SL_KEY_ELSEWHERE, rolls, err);
}

static sl_rc collect_status_without_journal(struct sl *sl, struct sl_production *prod,
                                            struct sl_status *status, struct sl_status_rolls *rolls,
                                            struct sl_err *err)
{
    struct sl_keeper_location locations[SL_KEEPERS_MAX] = { 0 };

    sl_keepers_inspect_all(sl, prod, false, status->lines, locations);
    SL_TRY(sl_check_cancelled(sl, err));
    sl_keepers_group_by_shared_risk(prod->vault, status->lines, locations, status->raids,
                                    &status->raid_count);
    fill_keeper_reachability(status);
    rolls->holdings.disks.known_only = status->can_read;
    return sl_copies_from_own_records(&rolls->holdings, prod, load_parcels(sl, prod, rolls), status,
                                      err);
}

static sl_rc fill_table_from_journal(struct sl *sl, struct sl_production *prod,
                                     const struct sl_parcel_record *parcels,
                                     struct sl_status *status, struct sl_status_rolls *rolls,
                                     struct sl_err *err)
{
    SL_TRY(sl_production_sync_journal_with_timeout(sl, prod, false, SL_TIMEOUT_SKIP_SLOW,
                                                   &rolls->journal, err));
    fill_production_settings(prod, status);
    SL_TRY(sl_holdings_query_keepers(prod, rolls->journal, false, status, &rolls->survey,
                                     &rolls->holdings, err));
    SL_TRY(sl_survey_production_health(&rolls->survey, &rolls->health, err));
    return sl_copies_from_holdings(&rolls->holdings, &rolls->survey, parcels, status, err);
}

/* Without the record of parcels, the advice is only more cautious. */
static sl_rc report_rotation(struct sl *sl, struct sl_production *prod, bool reads_journal,
                             struct sl_rotation *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_record) record = { 0 };
    SL_AUTO_CLEAR(status_rolls) rolls = { 0 };
    struct sl_status *status = calloc(1, sizeof *status);

    if (status == NULL)
        return sl_fail_memory(err);
    const struct sl_parcel_record *parcels =
        sl_parcel_record_load(prod->home, prod->vault, &record, NULL) == SL_OK ? &record : NULL;
    const sl_rc rc = reads_journal
                         ? fill_table_from_journal(sl, prod, parcels, status, &rolls, err)
                         : sl_copies_from_own_records(&rolls.holdings, prod, parcels, status, err);
    free(status);
    if (rc == SL_OK)
        *ret = rolls.holdings.disks.rotation;
    return rc;
}

sl_rc sl_status_report_rotation(struct sl *sl, struct sl_production *prod, struct sl_rotation *ret,
                                struct sl_err *err)
{
    bool any_here = false, any_elsewhere = false;

    SL_TRY(report_rotation(sl, prod, false, ret, err));
    for (unsigned i = 0; i < ret->disk_count; i++) {
        any_here |= ret->disks[i].location == SL_DISK_CONNECTED;
        any_elsewhere |= ret->disks[i].location == SL_DISK_ELSEWHERE;
    }
    if (prod->vault->journal_identity != NULL && any_here && any_elsewhere &&
        report_rotation(sl, prod, true, ret, NULL) != SL_OK)
        ret->incomplete = true;
    return SL_OK;
}

static sl_rc run_status(struct sl *sl, const struct sl_key_location *at, enum sl_status_depth depth,
                        struct sl_status *status, sl_status_shown *show, void *ctx,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(status_rolls) rolls = { .status = status };

    SL_TRY(sl_production_open(sl, at, &prod, err));
    if (depth != SL_STATUS_WITHOUT_JOURNAL)
        sl_received_allow_unless_keepers_suffice(sl, &prod);
    fill_production_settings(&prod, status);
    SL_TRY(sl_copies_read_only_key_status(prod.home, prod.vault, &status->only_key, err));
    sl_copies_warn_if_key_in_ram(sl, prod.home, prod.vault);
    SL_TRY(status->can_read && depth != SL_STATUS_WITHOUT_JOURNAL
               ? collect_full_status(sl, &prod, depth == SL_STATUS_LIST_ALL, status, &rolls, err)
               : collect_status_without_journal(sl, &prod, status, &rolls, err));
    for (unsigned i = 0; i < status->keeper_count; i++)
        sl_id_text(&prod.vault->keepers[i].id, rolls.holdings.disks.folders[i]);
    /* A replaced administrator was warned while the journal was loaded. */
    if (rolls.journal != NULL && !status->admin &&
        sl_production_is_own_key_revoked(prod.vault, rolls.journal))
        sl_warn(sl, SL_TAG("key-revoked"),
                _("the administrator revoked the key of this key folder, so nothing that it "
                  "writes is trusted"));
    sl_keepers_warn_of_renamed(sl, prod.vault, status->lines);
    SL_TRY(count_pending_work(&prod, status, err));
    if (status->waiting_objects > 0)
        sl_spool_warn_if_in_memory(prod.home, prod.vault, &prod.reporter);
    rolls.has_received_copy = status->can_read && sl_received_is_any_copy_available(sl, &prod);
    rolls.survey.detail.parcels_exhausted = rolls.has_received_copy && rolls.journal != NULL &&
                                            !rolls.health.restorable &&
                                            !sl_received_has_surplus(sl, &prod, rolls.journal);
    if (rolls.has_received_copy && !rolls.survey.detail.parcels_exhausted)
        sl_warn(sl, SL_TAG("received-is-no-keeper"), "%s",
                _("this status counts only the keepers; `safelight restore` also reads the rolls "
                  "that arrived in parcels"));
    if (rolls.has_received_copy && rolls.journal != NULL && rolls.health.restorable &&
        !rolls.survey.omits_later_sets)
        sl_received_advise_fill(sl, &prod, rolls.journal);
    return show(ctx, status, &rolls, err);
}

bool sl_status_has_received_copy(const struct sl_status_rolls *rolls)
{
    return rolls->has_received_copy;
}

sl_rc sl_status_show(struct sl *sl, const struct sl_key_location *at, enum sl_status_depth depth,
                     sl_status_shown *show, void *ctx, struct sl_err *err)
{
    struct sl_status status = { 0 };
    const sl_rc rc = run_status(sl, at, depth, &status, show, ctx, err);

    free(status.unfinished_times);
    return rc;
}
