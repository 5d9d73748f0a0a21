/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper add --new-set`: adds empty disks for a film that has outgrown its disks
 * (SHOOT-8). Each step skips what is done, so the same command resumes after an interruption, or
 * after the user has swapped disks.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "journal/disk_sets.h"
#include "journal/remembered.h"
#include "keeper_changes/added_keepers.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "keepers/close_set.h"
#include "keepers/new_keeper.h"
#include "members/set_kit.h"
#include "open_production/open.h"

/* Disks that are sold with the same size differ by less than this fraction. */
#define SIZE_TOLERANCE 20u

/* The new disks may occupy all USB sockets. What the key folder remembers is enough to add them. */
static sl_rc load_available_journal(struct sl_set_run *run, struct sl_err *err)
{
    const sl_rc rc = sl_close_set_reload(run, err);

    if (rc != SL_E_RETRY || run->journal != NULL)
        return rc;
    return sl_remembered_load_journal(run->prod.home, run->prod.vault, &run->journal, err);
}

/* ---- Checking the request, before anything is changed ---- */

static bool has_enough_disks(const struct sl_vault *v, unsigned set)
{
    return __builtin_popcount(sl_sets_disks(v->keepers, v->keeper_count, 1u << set) & ~v->lost) >
           v->need;
}

static size_t count_disks(const struct sl_set_add *job)
{
    return job->disk_count + job->other_count;
}

/* A disk that is only named gets an empty place. */
static sl_rc parse_disk(const struct sl_set_add *job, size_t i, struct sl_keeper_info *ret,
                        struct sl_err *err)
{
    *ret = (struct sl_keeper_info){ 0 };
    if (i < job->disk_count)
        return sl_keeper_parse_spec(job->disks[i], ret, err);
    SL_TRY(sl_alias_check(sl_view_of(job->others[i - job->disk_count]), _("keeper"), err));
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", job->others[i - job->disk_count]);
    return SL_OK;
}

/* Finds the named disks that an earlier run has added. */
static sl_rc find_known_disks(const struct sl_vault *v, const struct sl_set_add *job, uint32_t *ret,
                              struct sl_err *err)
{
    for (size_t i = 0; i < count_disks(job); i++) {
        struct sl_keeper_info spec, earlier;
        size_t index = 0;
        SL_TRY(parse_disk(job, i, &spec, err));
        for (size_t other = 0; other < i; other++) {
            SL_TRY(parse_disk(job, other, &earlier, err));
            if (strcmp(earlier.alias, spec.alias) == 0)
                return sl_fail_as(err, SL_E_USAGE, SL_TAG("name-taken", .name = spec.alias),
                                  _("keeper '%s' is named twice"), spec.alias);
        }
        if (sl_sets_skip_label(spec.labels) != spec.labels)
            return sl_fail(err, SL_E_USAGE,
                           _("--new-set chooses the set's number: leave out the label set="));
        if (sl_production_find_keeper(v, spec.alias, &index, NULL) == SL_OK)
            *ret |= 1u << index;
    }
    return SL_OK;
}

static sl_rc fail_name_in_use(const char *alias, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = alias),
                      _("keeper '%s' already belongs to a set of disks\n"
                        "  give each new disk a new name"),
                      alias);
}

/* Cancelled keepers give up their names and, in a full vault, their slots. */
static sl_rc displace_cancelled_keepers(struct sl_set_run *run, const struct sl_set_add *job,
                                        struct sl_err *err)
{
    struct sl_vault *v = run->prod.vault;

    for (size_t i = 0; i < count_disks(job) && v->cancelled != 0; i++) {
        struct sl_keeper_info spec;
        SL_TRY(parse_disk(job, i, &spec, err));
        sl_cancelled_keepers_free_name(v, spec.alias);
        if (v->keeper_count + count_disks(job) <= SL_KEEPERS_MAX)
            continue;
        SL_TRY(sl_added_keepers_evict_one_if_replaceable(run->sl, &run->prod, run->journal, err));
        SL_TRY(load_available_journal(run, err));
    }
    return SL_OK;
}

static sl_rc choose_set_number(struct sl_set_run *run, const struct sl_set_add *job,
                               struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    const unsigned newest = sl_sets_newest_without(v->keepers, v->keeper_count, v->cancelled);
    const unsigned current = sl_disk_sets_read(run->journal).current;
    uint32_t known = 0;

    SL_TRY(displace_cancelled_keepers(run, job, err));
    SL_TRY(find_known_disks(v, job, &known, err));
    if (count_disks(job) <= v->need)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("set-too-small", .count = SL_NUMBER(v->need + 1u)),
            _("a new set needs at least %u disks, and more if one is always elsewhere\n"
              "  name all of them, even if you cannot connect them together"),
            v->need + 1u);
    const size_t new_count = count_disks(job) - (size_t)__builtin_popcount(known);
    if (known != 0)
        run->set = sl_sets_number_of(&v->keepers[__builtin_ctz(known)]);
    else
        run->set = newest > current && !has_enough_disks(v, newest) ? newest : newest + 1;
    /* Blank disks with the names and paths of the last set must not pass for that set. */
    const bool connected = (known & sl_disk_sets_answering_keepers(run->journal)) != 0;
    const bool resumes =
        run->set > current || (new_count == 0 && connected && run->set == current && current > 1);
    for (size_t i = 0; i < v->keeper_count; i++)
        if ((known >> i & 1) != 0 && (!resumes || sl_sets_number_of(&v->keepers[i]) != run->set))
            return fail_name_in_use(v->keepers[i].alias, err);
    if (run->set > SL_SETS_MAX || v->keeper_count + new_count > SL_KEEPERS_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("limit-reached"),
                          _("a production can have at most %u keepers"), SL_KEEPERS_MAX);
    if (!job->in_advance && run->set > current + 1 && has_enough_disks(v, run->set - 1))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("set-prepared"),
            _("set %u of disks is prepared, and the connected keepers show no card on it\n"
              "  plug in its disks and back up the next card, or add --in-advance"),
            run->set - 1);
    return SL_OK;
}

/* Two disks that take turns at one socket may get the same path, but two folders at once may
 * not. */
static sl_rc reject_same_place(const struct sl_vault *v, size_t first_new, struct sl_err *err)
{
    const struct sl_keeper_info *last = &v->keepers[v->keeper_count - 1];

    for (const struct sl_keeper_info *k = &v->keepers[first_new]; k < last; k++)
        if (strcmp(k->url, last->url) == 0)
            return sl_fail_as(
                err, SL_E_USAGE, SL_TAG("place-taken"),
                _("keeper '%s' is already in '%s': both keepers would be lost together\n"
                  "  choose another location, preferably on another disk"),
                k->alias, sl_printable(k->url).text);
    return SL_OK;
}

/* A disk that an earlier run added may be mounted elsewhere this time. */
static bool is_same_disk(const struct sl_set_run *run, size_t index,
                         const struct sl_keeper_info *spec)
{
    const struct sl_os *os = sl_context_os(run->sl);
    char id[SL_ID_TEXT], path[sizeof spec->url + sizeof id];
    struct stat st;

    sl_id_text(&run->prod.vault->keepers[index].id, id);
    (void)snprintf(path, sizeof path, "%s/%s", spec->url, id);
    return sl_new_keeper_check_same_address(run->prod.vault, index, spec, NULL) == SL_OK ||
           os->fstatat(os->self, SL_OS_CWD, path, &st) == 0;
}

/* Appends the new disks that are connected to the vault in memory. */
static sl_rc append_connected_disks(struct sl_set_run *run, const struct sl_set_add *job,
                                    struct sl_err *err)
{
    const struct sl_keeper_add add = { .at = job->kit.at };
    struct sl_vault *v = run->prod.vault;
    const size_t first_new = v->keeper_count;

    for (size_t i = 0; i < job->disk_count; i++) {
        struct sl_keeper_info spec;
        struct sl_os_space space;
        size_t index = 0;
        SL_TRY(parse_disk(job, i, &spec, err));
        if (sl_production_find_keeper(v, spec.alias, &index, NULL) == SL_OK) {
            if (!is_same_disk(run, index, &spec))
                return fail_name_in_use(spec.alias, err);
            continue;
        }
        if (spec.url[0] == '/' &&
            !sl_new_keeper_measure_disk(sl_context_os(run->sl), &spec, &space))
            continue;
        SL_TRY(sl_new_keeper_pick_shard_number(v, run->journal, &spec.shard, err));
        SL_TRY(sl_new_keeper_append(run->sl, &add, v, &spec, err));
        SL_TRY(sl_sets_assign(&v->keepers[v->keeper_count - 1], run->set, err));
        SL_TRY(sl_moved_keeper_reject_shared_folder(run->sl, v, v->keeper_count - 1, err));
        SL_TRY(reject_same_place(v, first_new, err));
    }
    return SL_OK;
}

/* In the report, the disks that are not added yet follow the vault's keepers. */
static sl_rc report_waiting_disks(struct sl_set_run *run, const struct sl_set_add *job,
                                  struct sl_err *err)
{
    struct sl_set_report *r = run->report;
    size_t next = run->prod.vault->keeper_count, index = 0;

    for (size_t i = 0; i < count_disks(job); i++) {
        struct sl_keeper_info spec;
        SL_TRY(parse_disk(job, i, &spec, err));
        if (sl_production_find_keeper(run->prod.vault, spec.alias, &index, NULL) == SL_OK)
            continue;
        memcpy(r->names[next], spec.alias, sizeof spec.alias);
        r->waiting |= 1u << next++;
    }
    r->disks |= r->waiting;
    return SL_OK;
}

/* A guided setup puts the kit into the laptop's own key folder, so the next one goes beside it. */
static const char *choose_kit_path(const struct sl_set_run *run, const struct sl_set_add *job,
                                   char *path, size_t capacity)
{
    const struct sl_os *os = sl_context_os(run->sl);
    const char *name = run->prod.vault->alias;

    if (job->kit.out != NULL || job->kit_folder == NULL)
        return job->kit.out;
    (void)snprintf(path, capacity, "%s/%s.kit", job->kit_folder, name);
    bool found = false;
    for (unsigned set = 2; set <= run->set; set++) {
        found |= !sl_path_is_absent(os, SL_OS_CWD, path);
        (void)snprintf(path, capacity, "%s/%s-set%u.kit", job->kit_folder, name, set);
    }
    return found ? path : NULL;
}

static uint32_t find_smaller_disks(const struct sl_set_run *run)
{
    const struct sl_vault *v = run->prod.vault;
    const uint32_t measured = run->report->disks | sl_disk_sets_answering_keepers(run->journal);
    uint64_t sizes[SL_KEEPERS_MAX] = { 0 }, largest = 0;
    uint32_t smaller = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        struct sl_os_space space;
        if ((measured >> i & 1) != 0 &&
            sl_new_keeper_measure_disk(sl_context_os(run->sl), &v->keepers[i], &space))
            sizes[i] = space.total_bytes;
        largest = sizes[i] > largest ? sizes[i] : largest;
    }
    for (size_t i = 0; i < v->keeper_count; i++)
        smaller |= sizes[i] > 0 && sizes[i] < largest - largest / SIZE_TOLERANCE ? 1u << i : 0;
    return smaller & run->report->disks;
}

static sl_rc estimate_entries(struct sl_set_run *run, struct sl_err *err)
{
    struct sl_set_report *r = run->report;

    for (size_t i = 0; i < run->journal->entry_count; i++)
        r->entries +=
            (unsigned)__builtin_popcount(r->disks & ~sl_journal_entry_at(run->journal, i).held_by);
    r->bytes = r->entries * SL_STORED_ENTRY_BYTES;
    return sl_journal_io_status(run->journal, err);
}

/* ---- Adding the set ---- */

/* Each disk is saved only once it has passed its test. */
static sl_rc add_new_disks(struct sl_set_run *run, const struct sl_set_add *job, size_t first_new,
                           struct sl_err *err)
{
    struct sl_vault *v = run->prod.vault;
    const size_t end = v->keeper_count;
    uint32_t unannounced = 0;

    sl_journal_free(SL_TAKE(run->journal));
    for (v->keeper_count = first_new; v->keeper_count < end;) {
        const size_t index = v->keeper_count++;
        SL_TRY(sl_moved_keeper_reject_shared_folder(run->sl, v, index, err));
        SL_TRY(sl_new_keeper_set_up(run->sl, &run->prod, index, 0, err));
    }
    SL_TRY(load_available_journal(run, err));
    for (size_t i = 0; i < end; i++)
        if ((run->report->disks >> i & 1) != 0 &&
            !sl_new_keeper_is_in_journal(run->journal, &v->keepers[i]))
            unannounced |= 1u << i;
    if (unannounced == 0)
        return SL_OK;
    if (!job->in_advance) /* These entries must not wait for the full disks. */
        v->full_sets = (1u << run->set) - 2;
    SL_TRY(sl_new_keeper_publish(run->sl, &run->prod, run->journal, unannounced, err));
    return sl_close_set_reload(run, err);
}

static sl_rc make_kit(struct sl_set_run *run, const struct sl_kit_make *kit, struct sl_err *err)
{
    const bool only_new_disks =
        run->journal != NULL &&
        (sl_disk_sets_answering_keepers(run->journal) & ~run->report->disks) == 0;
    struct sl_kit_made made;

    sl_journal_free(SL_TAKE(run->journal));
    const sl_rc rc = sl_set_kit_make(run->sl, &run->prod, kit, run->set, &made, err);
    if (rc == SL_E_REFUSED && made.accepted < made.need && only_new_disks)
        return sl_fail(
            err, SL_E_RETRY,
            _("the kit is not made yet: the trustees' acceptances are on the older disks\n"
              "  plug in one old disk and one new disk, and run the same command again"));
    SL_TRY(rc);
    (void)snprintf(run->report->kit_path, sizeof run->report->kit_path, "%s", kit->out);
    memcpy(run->report->kit_name, made.alias, sizeof made.alias);
    return SL_OK;
}

/* Backups never wait for the closing, so the kit is made even if the copying fails. */
static sl_rc bring_set_into_use(struct sl_set_run *run, bool in_advance,
                                const struct sl_kit_make *kit, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    const sl_rc rc =
        in_advance ? sl_close_set_copy_entries(run, &cause) : sl_close_set_advance(run, &cause);

    if (kit->out != NULL && rc != SL_E_CANCELLED)
        SL_TRY(make_kit(run, kit, err));
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}

sl_rc sl_set_add(struct sl *sl, const struct sl_set_add *job, struct sl_set_report *ret,
                 struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(set_run) run = { .sl = sl, .report = ret };
    struct sl_kit_make kit = job->kit;
    char default_path[sizeof ret->kit_path];

    *ret = (struct sl_set_report){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, &kit.at, SL_ROLE_ADMIN, &run.prod, err));
    SL_TRY(load_available_journal(&run, err));
    SL_TRY(choose_set_number(&run, job, err));
    const size_t first_new = run.prod.vault->keeper_count;
    SL_TRY(append_connected_disks(&run, job, err));
    kit.out = choose_kit_path(&run, job, default_path, sizeof default_path);
    if (kit.out != NULL)
        SL_TRY(sl_set_kit_check(sl, &run.prod, &kit, err));
    sl_close_set_begin_report(&run);
    SL_TRY(report_waiting_disks(&run, job, err));
    ret->smaller = find_smaller_disks(&run);
    if (job->dry_run)
        return estimate_entries(&run, err);

    SL_TRY(add_new_disks(&run, job, first_new, err));
    if (ret->waiting == 0)
        return bring_set_into_use(&run, job->in_advance, &kit, err);
    SL_TRY(sl_close_set_copy_entries(&run, err));
    return sl_fail_as(
        err, SL_E_RETRY,
        SL_TAG("set-disks-waiting", .keeper = ret->names[__builtin_ctz(ret->waiting)],
               .code = "set-disks-waiting"),
        _("the new set is not complete yet: disk '%s' is not connected, or its folder does not "
          "exist\n"
          "  plug it in, leave one of the other disks connected, and run the same command again"),
        ret->names[__builtin_ctz(ret->waiting)]);
}
