/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper add`: adds a keeper to an existing production. The steps are ordered so that an
 * interruption loses nothing and the same command resumes: create the keeper's folder, save it in
 * the administrator's home, write a KEEPER entry to the journal, and fill it (audit/fill.c).
 */
#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "base/utf8.h"
#include "home/lost_keepers.h"
#include "home/replaced_keepers.h"
#include "journal/answered.h"
#include "journal/disk_sets.h"
#include "journal/news_count.h"
#include "keeper/keeper.h"
#include "keeper/room.h"
#include "keeper_changes/added_keepers.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "keeper_changes/received.h"
#include "keepers/fill.h"
#include "keepers/free_space.h"
#include "keepers/new_keeper.h"
#include "members/person_list.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/lost_news.h"
#include "production/production_state.h"

/* Other key folders learn of the replacement from this label (AWAY-5). */
static sl_rc label_as_replacement(struct sl_keeper_info *spec, const struct sl_id *old,
                                  struct sl_err *err)
{
    char id[SL_ID_TEXT], labels[sizeof spec->labels] = "";

    sl_id_text(old, id);
    const int len = snprintf(labels, sizeof labels, "replaces=%s%s%s", id,
                             spec->labels[0] != '\0' ? "," : "", spec->labels);
    if (len < 0 || (size_t)len >= sizeof labels)
        return sl_fail(err, SL_E_USAGE, _("a keeper can have at most %u bytes of labels"),
                       SL_KEEPER_LABELS_MAX - (unsigned)sizeof "replaces=" - SL_ID_TEXT + 1);
    memcpy(spec->labels, labels, sizeof labels);
    return SL_OK;
}

/* *ret has the bit of the keeper that the job replaces, or is 0. *spec gets its label. */
static sl_rc find_replaced_keeper(const struct sl_keeper_add *job, const struct sl_vault *v,
                                  struct sl_keeper_info *spec, uint32_t *ret, struct sl_err *err)
{
    size_t old = 0;

    *ret = 0;
    if (job->replaces == NULL)
        return SL_OK;
    if (strcmp(job->replaces, spec->alias) == 0 || sl_sets_skip_label(spec->labels) != spec->labels)
        return sl_fail(err, SL_E_USAGE,
                       _("--replaces needs the name of an existing keeper, and cannot be used with "
                         "the label set="));
    SL_TRY(sl_production_find_keeper(v, job->replaces, &old, err));
    *ret = 1u << old;
    return label_as_replacement(spec, &v->keepers[old].id, err);
}

/* Unreachable keepers are normal after a raid, so they cause only a warning and do not stop the
 * command. With a copy from parcels, the command has named them already. */
static void warn_if_half_unreachable(struct sl *sl, const struct sl_journal *j, uint32_t replaced)
{
    const uint32_t ignored = j->vault->lost | replaced | sl_disk_sets_put_away(j);
    unsigned unreachable_count = 0, total = 0;

    for (size_t i = 0; i < j->keeper_count; i++) {
        if ((ignored >> i & 1) != 0)
            continue;
        total++;
        unreachable_count += sl_journal_keeper_answered(&j->keepers[i]) ? 0 : 1;
    }
    if (unreachable_count > 0 && 2 * unreachable_count >= total && !sl_journal_has_received_copy(j))
        sl_warn(sl, SL_TAG("news-may-be-missing"),
                _("unreachable keepers: %u of %u, so this key folder may not know of recent rolls "
                  "or keepers\n"
                  "  if they come back, run: safelight repair"),
                unreachable_count, total);
}

/* AWAY-5. The connected disks are no guide: after a raid, they may all be of a full set. */
static sl_rc choose_set(const struct sl_keeper_add *job, const struct sl_journal *j,
                        struct sl_keeper_info *k, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    const bool labelled = sl_sets_skip_label(k->labels) != k->labels;
    unsigned set = sl_disk_sets_read(j).current;
    size_t old = 0;

    if (job->replaces != NULL)
        SL_TRY(sl_production_find_keeper(v, job->replaces, &old, err));
    if (sl_sets_number_of(k) > sl_sets_newest(v->keepers, v->keeper_count - 1))
        return sl_fail(
            err, SL_E_USAGE,
            _("there is no set %u of disks\n"
              "  to begin the next set: safelight keeper add --new-set NAME=PLACE NAME=PLACE ..."),
            sl_sets_number_of(k));
    if (labelled || sl_sets_number_of(k) == SL_SET_EVERY)
        return SL_OK;
    if (job->replaces != NULL && sl_sets_number_of(&v->keepers[old]) != SL_SET_EVERY)
        set = sl_sets_number_of(&v->keepers[old]);
    return sl_sets_assign(k, set, err);
}

static sl_rc estimate_data_for_new_keeper(const struct sl_journal *j,
                                          const struct sl_keeper_info *k, struct sl_filled *ret,
                                          struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        const struct sl_journal_session s = sl_journal_session_at(j, e.session);
        ret->entries += s.role != 0 && sl_disk_sets_takes_entries(k, &s.summary) ? 1 : 0;
        if (e.kind == SL_ENTRY_PART && e.trust == SL_TRUST_YES &&
            sl_sets_share_session(k, &s.summary))
            ret->shards += e.pack_count;
    }
    ret->bytes = ret->shards * SL_SHARD_BYTES + ret->entries * SL_STORED_ENTRY_BYTES;
    return sl_journal_io_status(j, err);
}

static uint64_t largest_roll_bytes_at_one_keeper(const struct sl_journal *j)
{
    uint64_t largest = 0;

    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const uint64_t bytes = sl_journal_roll_at(j, i).packs * SL_SHARD_BYTES;
        largest = bytes > largest ? bytes : largest;
    }
    return largest;
}

/* A crew whose disks are full buys more and adds them, and expects room for the next card. Whoever
 * replaces a disk does want the old rolls on it, and is not asked (SHOOT-8). */
static sl_rc confirm_free_space(struct sl *sl, const struct sl_keeper_add *job,
                                const struct sl_journal *j, const struct sl_keeper_info *k,
                                uint64_t bytes, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    const uint64_t card_bytes = largest_roll_bytes_at_one_keeper(j);
    const unsigned set = sl_sets_number_of(k);
    struct sl_os_space space;

    if (set != SL_SET_EVERY && sl_sets_newest(v->keepers, v->keeper_count) > 1)
        sl_log(sl, SL_LEVEL_INFO, _("keeper '%s' joins set %u of disks"), k->alias, set);
    if (card_bytes == 0 || !sl_new_keeper_measure_disk(sl_context_os(sl), k, &space) ||
        space.total_bytes == 0)
        return SL_OK;
    const uint64_t used = bytes + sl_room_reserve_bytes(space.total_bytes);
    const uint64_t left = space.free_bytes > used ? space.free_bytes - used : 0;
    sl_log(sl, SL_LEVEL_INFO,
           _("keeper '%s' gets %s of earlier rolls, which leaves %s for new cards"), k->alias,
           sl_amount_format_bytes(bytes).text, sl_amount_format_bytes(left).text);
    if (left >= card_bytes || job->replaces != NULL || (v->full_sets >> set & 1) != 0)
        return SL_OK;
    sl_warn(sl, SL_TAG("fill-leaves-no-room", .keeper = k->alias),
            _("no further card would fit on keeper '%s'\n"
              "  if your disks are full, add the new ones together, and they stay empty: "
              "safelight keeper add --new-set NAME=PLACE NAME=PLACE ... --out NEW.kit"),
            k->alias);
    if (job->dry_run || job->confirm == NULL ||
        (v->lost & sl_sets_members(v->keepers, v->keeper_count, set)) != 0)
        return SL_OK;
    return job->confirm(job->confirmer, err);
}

/* A blank disk must not get the name of the keeper that it replaces: the journal records what was
 * verified at that keeper, and the old disk may be found again. `typed` is "NAME=PLACE". */
static sl_rc check_not_reusing_lost_name(struct sl *sl, const struct sl_journal *j,
                                         size_t keeper_index, const char *typed, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    const char *alias = v->keepers[keeper_index].alias;
    char name[SL_ALIAS_MAX + 1];
    unsigned number = 2;
    size_t other_index = 0;

    if (sl_journal_keeper_answered(&j->keepers[keeper_index]))
        return SL_OK;
    (void)snprintf(name, sizeof name, "%.*s", (int)SL_ALIAS_MAX - 11, alias);
    const size_t base_len = sl_utf8_trim_partial_char(name).len;
    do {
        (void)snprintf(name + base_len, sizeof name - base_len, "-%u", number++);
    } while (sl_production_find_keeper(v, name, &other_index, NULL) == SL_OK);
    const char *address = typed + strcspn(typed, "=") + 1;
    if (address[0] != '/') /* Do not print a server's address, which may contain a password. */
        address = "PLACE";
    if (sl_vault_keeper_is_lost(v, keeper_index))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("name-taken", .name = alias),
            _("keeper '%s' is marked as lost, and its replacement needs another name\n"
              "  run: safelight keeper add %s=%s"),
            alias, sl_shell_quoted(name).text, sl_shell_quoted(address).text);
    sl_warn(sl, SL_TAG("name-taken", .name = alias),
            _("keeper '%s' already exists, but is unreachable\n"
              "  a replacement needs another name: safelight keeper add %s=%s"),
            alias, sl_shell_quoted(name).text, sl_shell_quoted(address).text);
    return SL_OK;
}

/* A safe roll is at k + 1 keepers. If that many do not answer, the others may know nothing of
 * it. But whoever fills a keeper from parcels is abroad, and must not take a key to those disks. */
static void warn_of_unseen_rolls(struct sl *sl, const struct sl_journal *j, size_t keeper_index,
                                 struct sl_absent_disks *ret)
{
    const struct sl_vault *v = j->vault;
    const unsigned set = sl_sets_number_of(&v->keepers[keeper_index]);
    const uint32_t absent = sl_sets_members(v->keepers, v->keeper_count, set) &
                            ~(sl_disk_sets_answering_keepers(j) | 1u << keeper_index);

    if (sl_journal_has_received_copy(j))
        return;
    for (size_t i = 0; __builtin_popcount(absent) > v->need && i < v->keeper_count; i++) {
        const struct sl_keeper_info *k = &v->keepers[i];
        if (((absent & ~v->lost) >> i & 1) == 0 || sl_keeper_is_server_url(k->url))
            continue;
        if (j->keepers[i].partly_read) {
            sl_warn(sl, SL_TAG("keeper-failed", .keeper = k->alias),
                    _("keep disk '%s': its unreadable part may be the only copy of some rolls"),
                    k->alias);
            continue;
        }
        memcpy(ret->names[ret->count++], k->alias, sizeof k->alias);
        sl_warn(sl, SL_TAG("only-copy-elsewhere", .keeper = k->alias),
                _("disk '%s' is elsewhere, and may hold the only copy of some rolls, whatever an "
                  "old kit says\n"
                  "  before it returns to the set, take the new disk and this key folder to it, "
                  "and run: safelight keeper fill %s --quick"),
                k->alias, sl_shell_quoted(v->keepers[keeper_index].alias).text);
    }
}

/* A dead disk looks like one that is elsewhere, and would count as a copy in a safe place. A lost
 * keeper that still answers remains a source for the fill. */
static sl_rc mark_replaced_keeper_lost(struct sl *sl, struct sl_production *prod, const char *alias,
                                       const struct sl_keeper_info *successor, struct sl_err *err)
{
    size_t old = 0;

    SL_TRY(sl_production_find_keeper(prod->vault, alias, &old, err));
    if (sl_vault_keeper_is_lost(prod->vault, old))
        return SL_OK;
    SL_TRY(sl_lost_news_note_loss(prod, old, err));
    SL_TRY(sl_lost_keepers_mark(prod->home, prod->vault, old, true, err));
    sl_log(sl, SL_LEVEL_INFO,
           _("keeper '%s' is marked as lost, and no longer counts as a copy\n"
             "  to undo this: safelight keeper fill %s"),
           alias, sl_shell_quoted(alias).text);
    /* The entry of a keeper that was added earlier has no label. */
    if (sl_replaced_keepers_named_by(prod->vault, successor) != 1u << old)
        sl_log(sl, SL_LEVEL_INFO,
               _("other key folders still count it; run in each: safelight keeper lost %s"),
               sl_shell_quoted(alias).text);
    if (sl_keeper_is_server_url(prod->vault->keepers[old].url))
        sl_log(sl, SL_LEVEL_INFO, "%s",
               _("existing kits still count it: replace each one (safelight kit)"));
    else
        sl_log(sl, SL_LEVEL_INFO,
               _("existing kits still count it: replace each one (safelight kit)\n"
                 "  until then, the crew runs: safelight keeper lost %s --kit FILE"),
               sl_shell_quoted(alias).text);
    return SL_OK;
}

/* The journal is read again, because before the fill the new keeper looks like an emptied one. */
static sl_rc warn_of_lost_news(struct sl *sl, struct sl_production *prod, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_production_sync_journal(sl, prod, false, &j, err));
    sl_lost_news_warn(sl, prod, j);
    return SL_OK;
}

/* From now on the server alone confirms a withdrawal of consent. Somebody who reads only disks must
 * therefore learn of it (AWAY-3). */
static void warn_if_server_is_unannounced(struct sl *sl, const struct sl_journal *j,
                                          size_t keeper_index)
{
    const struct sl_news_count informed =
        sl_news_count_majority_of_disks(j, sl_disk_sets_answering_keepers(j));

    if (sl_news_count_servers(j->vault) != 1u << keeper_index || informed.lacking == 0)
        return;
    const struct sl_keeper_names names =
        sl_production_list_keeper_names(j->vault, informed.lacking);
    sl_warn(sl, SL_TAG("server-unannounced", .keepers = names.text),
            _("these disks do not know of the server yet: %s\n"
              "  somebody who reads only them may export testimony that was withdrawn since\n"
              "  ask your team not to export, until you have run for each: safelight keeper fill "
              "NAME --quick"),
            names.text);
}

static sl_rc bring_keeper_into_use(struct sl *sl, const struct sl_keeper_add *job,
                                   struct sl_production *prod, size_t keeper_index,
                                   struct sl_filled *ret, struct sl_absent_disks *absent,
                                   struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const uint32_t lost_before = prod->vault->lost;

    if (job->replaces != NULL)
        SL_TRY(mark_replaced_keeper_lost(sl, prod, job->replaces,
                                         &prod->vault->keepers[keeper_index], err));
    const bool has_marked = prod->vault->lost != lost_before;
    SL_TRY(sl_production_sync_journal(sl, prod, false, &j, err));
    if (!sl_new_keeper_is_in_journal(j, &prod->vault->keepers[keeper_index])) {
        SL_TRY(sl_new_keeper_publish(sl, prod, j, 1u << keeper_index, err));
        sl_journal_free(SL_TAKE(j));
        SL_TRY(sl_production_sync_journal(sl, prod, false, &j, err));
    }
    /* No kit needs to write to a full set, or to a keeper that is filled abroad from parcels. */
    if ((prod->vault->full_sets >> sl_sets_number_of(&prod->vault->keepers[keeper_index]) & 1) ==
            0 &&
        !sl_journal_has_received_copy(j))
        SL_TRY(sl_person_list_outdated_kits(j, keeper_index, job->kit, job->ctx, err));
    const sl_rc rc = sl_keepers_fill(sl, prod, j, keeper_index, false, ret, err);
    warn_of_unseen_rolls(sl, j, keeper_index, absent);
    warn_if_server_is_unannounced(sl, j, keeper_index);
    if (!has_marked || rc == SL_E_CANCELLED || sl_journal_has_received_copy(j))
        return rc;
    sl_journal_free(SL_TAKE(j));
    const sl_rc news_rc = warn_of_lost_news(sl, prod, rc == SL_OK ? err : NULL);
    return rc == SL_OK ? news_rc : rc;
}

/* A cancelled folder that is added again keeps its footage, but not the labels that a thief may
 * have chosen. In every other case, only its name is used again. */
static sl_rc reuse_cancelled_name(struct sl_production *prod, const struct sl_journal *j,
                                  const struct sl_keeper_info *spec, bool dry_run,
                                  struct sl_err *err)
{
    size_t i = 0;

    if (sl_production_find_keeper(prod->vault, spec->alias, &i, NULL) != SL_OK ||
        !sl_vault_keeper_is_cancelled(prod->vault, i))
        return SL_OK;
    if (strcmp(prod->vault->keepers[i].url, spec->url) != 0 ||
        !sl_journal_keeper_answered(&j->keepers[i])) {
        sl_cancelled_keepers_free_name(prod->vault, spec->alias);
        return strcmp(prod->vault->keepers[i].alias, spec->alias) != 0
                   ? SL_OK
                   : sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = spec->alias),
                                _("a cancelled keeper has the name '%s': choose another NAME"),
                                spec->alias);
    }
    sl_sets_replace_other_labels(&prod->vault->keepers[i], spec->labels);
    return dry_run ? SL_OK : sl_moved_keeper_save_address(prod, i, err);
}

sl_rc sl_keeper_add(struct sl *sl, const struct sl_keeper_add *job, struct sl_filled *ret,
                    struct sl_absent_disks *absent, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_keeper_info spec = { 0 };
    struct sl_filled estimate = { 0 };
    size_t keeper_index = 0;
    uint32_t replaced = 0;

    *ret = (struct sl_filled){ 0 };
    absent->count = 0;
    SL_TRY(sl_keeper_parse_spec(job->keeper, &spec, err));
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    /* The votes that appoint this person may be only in a received copy. */
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_require_role(sl, &prod, SL_ROLE_ADMIN, err));
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    /* All keepers must be known, so that the new shard number is really unused. */
    SL_TRY(sl_keepers_check_none_deferred(&prod, err));
    SL_TRY(find_replaced_keeper(job, prod.vault, &spec, &replaced, err));
    SL_TRY(reuse_cancelled_name(&prod, j, &spec, job->dry_run, err));
    bool known = sl_production_find_keeper(prod.vault, spec.alias, &keeper_index, NULL) == SL_OK;
    if (known) {
        sl_received_settings_of(prod.vault)->excluded = 1u << keeper_index;
        SL_TRY(check_not_reusing_lost_name(sl, j, keeper_index, job->keeper, err));
        SL_TRY(sl_new_keeper_check_same_address(prod.vault, keeper_index, &spec, err));
    } else {
        warn_if_half_unreachable(sl, j, replaced);
        SL_TRY(sl_new_keeper_pick_shard_number(prod.vault, j, &spec.shard, err));
        if (prod.vault->keeper_count == SL_KEEPERS_MAX)
            SL_TRY(sl_added_keepers_evict_one_if_replaceable(sl, &prod, j, err));
        keeper_index = prod.vault->keeper_count;
        SL_TRY(sl_new_keeper_append(sl, job, prod.vault, &spec, err));
        SL_TRY(sl_moved_keeper_reject_shared_folder(sl, prod.vault, keeper_index, err));
        struct sl_keeper_info *added = &prod.vault->keepers[keeper_index];
        SL_TRY(choose_set(job, j, added, err));
        SL_TRY(estimate_data_for_new_keeper(j, added, &estimate, err));
        SL_TRY(sl_free_space_require_at_place(sl, added, estimate.bytes, err));
        SL_TRY(confirm_free_space(sl, job, j, added, estimate.bytes, err));
        if (job->dry_run && sl_keeper_is_server_url(added->url))
            sl_log(sl, SL_LEVEL_INFO, "%s",
                   _("a dry run does not contact the server; the real run checks its free space "
                     "before it copies"));
    }
    if (job->dry_run) {
        *ret = estimate;
        return known ? sl_keepers_fill(sl, &prod, j, keeper_index, true, ret, err) : SL_OK;
    }
    /* This journal was loaded without the new keeper, and must be loaded again. */
    sl_journal_free(SL_TAKE(j));
    if (!known)
        SL_TRY(sl_new_keeper_set_up(sl, &prod, keeper_index, estimate.bytes, err));
    return bring_keeper_into_use(sl, job, &prod, keeper_index, ret, absent, err);
}
