/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the damage and disputes that a home has found (its findings) in seen/findings.age. A
 * command remembers the content that it loaded. To save, it takes the folder's lock, reads the file
 * again, and applies the difference between that content and its own, so that it never undoes the
 * changes of another command.
 */
#include "transfer/findings.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "home/seen_folder.h"
#include "pipeline/threads.h"
#include "transfer/findings_format.h"
#include "transfer/received_reads.h"

#define FILE_NAME "findings.age"

struct sl_findings {
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_reporter reporter;
    struct sl_mutex *mutex; /* protects the members below */
    bool loaded, changed, warned;
    uint32_t changed_rounds;       /* bit i: the round of keeper i changed since the last save */
    struct sl_finding_list stored; /* the file's content when it was last read or written */
    struct sl_finding_list current;
};

static const struct sl_id NO_KEEPER;

struct sl_item_id sl_item_id_make(const uint8_t session[SL_SESSION_BYTES], uint64_t number)
{
    struct sl_item_id item = { .number = number };

    memcpy(item.session, session, SL_SESSION_BYTES);
    return item;
}

/* ---- Searching and editing the sorted list of findings in memory ---- */

/* Returns the index of the first row that does not sort before `key`. */
static size_t lower_bound(const struct sl_finding_list *l, const struct sl_finding_row *key)
{
    size_t from = 0, until = l->count;

    while (from < until) {
        const size_t middle = from + (until - from) / 2;
        if (sl_finding_compare_keeper_kind_item(&l->rows[middle], key) < 0)
            from = middle + 1;
        else
            until = middle;
    }
    return from;
}

/* Returns whether the list has a row for any of `count` consecutive items, starting with the item
 * of `first`. */
static bool has_row_in_range(const struct sl_finding_list *l, const struct sl_finding_row *first,
                             uint64_t count)
{
    const size_t at = lower_bound(l, first);
    struct sl_finding_row last = *first;

    last.item.number += count - 1;
    return count > 0 && at < l->count &&
           sl_finding_compare_keeper_kind_item(&l->rows[at], &last) <= 0;
}

/* Returns false if there is no space for the row. */
static bool insert_row(struct sl_finding_list *l, const struct sl_finding_row *row)
{
    const struct sl_finding_row from = { .keeper = row->keeper, .kind = row->kind };
    const struct sl_finding_row until = { .keeper = row->keeper, .kind = (uint8_t)(row->kind + 1) };
    const size_t at = lower_bound(l, row);
    void *rows = l->rows;

    if (has_row_in_range(l, row, 1))
        return true;
    if (l->count == SL_FINDINGS_ROWS_MAX ||
        lower_bound(l, &until) - lower_bound(l, &from) >= SL_FINDINGS_PER_KIND_MAX ||
        sl_array_grow(&rows, l->count, &l->capacity, sizeof *row, NULL) != SL_OK)
        return false;
    l->rows = rows;
    memmove(&l->rows[at + 1], &l->rows[at], (l->count++ - at) * sizeof *row);
    l->rows[at] = *row;
    return true;
}

static void erase_row(struct sl_finding_list *l, const struct sl_finding_row *row)
{
    const size_t at = lower_bound(l, row);

    if (has_row_in_range(l, row, 1))
        memmove(&l->rows[at], &l->rows[at + 1], (--l->count - at) * sizeof *row);
}

/* Adds the record if it is missing. Returns NULL if there is no space for it. */
static struct sl_finding_keeper_record *find_or_add_keeper_record(struct sl_finding_list *l,
                                                                  const struct sl_id *keeper)
{
    for (size_t i = 0; i < l->keeper_count; i++)
        if (memcmp(&l->keepers[i].keeper, keeper, sizeof *keeper) == 0)
            return &l->keepers[i];
    if (l->keeper_count == SL_KEEPERS_MAX)
        return NULL;
    l->keepers[l->keeper_count] = (struct sl_finding_keeper_record){ .keeper = *keeper };
    return &l->keepers[l->keeper_count++];
}

/* If the list has no space for a keeper's damage, all copies at that keeper are distrusted instead.
 * A dispute that does not fit is dropped, because the recorded ones already make the health
 * "disputed". */
static void add_finding(const struct sl_findings *f, struct sl_finding_list *l,
                        const struct sl_finding_row *row)
{
    const struct sl_os *os = sl_home_os(f->home);
    struct timespec now = { 0 };

    if (insert_row(l, row) || row->kind >= SL_FOUND_DISPUTED_PACK)
        return;
    struct sl_finding_keeper_record *k = find_or_add_keeper_record(l, &row->keeper);
    (void)os->clock(os->self, &now);
    if (k != NULL)
        k->overflowed_at =
            now.tv_sec > k->round.verified_since ? now.tv_sec : k->round.verified_since;
}

static sl_rc copy_list(const struct sl_finding_list *from, struct sl_finding_list *to,
                       struct sl_err *err)
{
    struct sl_finding_row *rows = calloc(from->count + 1, sizeof *rows);

    SL_TRY(sl_check_alloc(rows, err));
    if (from->count > 0)
        memcpy(rows, from->rows, from->count * sizeof *rows);
    sl_finding_list_clear(to);
    *to = *from;
    to->rows = rows;
    to->capacity = from->count + 1;
    return SL_OK;
}

/* ---- Loading and saving the file of findings ---- */

/* A missing file is an empty list. */
static sl_rc read_findings_file(const struct sl_findings *f, struct sl_finding_list *ret,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_FINDINGS_BYTES_MAX);
    SL_AUTO_CLEAR(seen_folder) folder = { 0 };

    sl_rc rc = sl_seen_folder_open(&folder, f->home, f->vault, false, err);
    if (rc == SL_OK)
        rc = sl_seen_folder_load(&folder, FILE_NAME, &plain, err);
    if (rc == SL_OK)
        return sl_finding_list_read(sl_buf_view(&plain), ret, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

/* Locks the mutex, and loads the file at the first use. */
static void acquire_findings(struct sl_findings *f)
{
    struct sl_err cause = { 0 };

    sl_mutex_lock(f->mutex);
    if (f->loaded)
        return;
    f->loaded = true;
    if (read_findings_file(f, &f->stored, &cause) == SL_OK &&
        copy_list(&f->stored, &f->current, &cause) == SL_OK)
        return;
    sl_finding_list_clear(&f->stored);
    sl_reporter_warn(
        &f->reporter, SL_TAG("key-records-damaged", .cause = &cause),
        _("this key folder cannot read its record of damage found earlier; to verify everything "
          "again: safelight repair\n"
          "  %s"),
        cause.text);
}

static void apply_unsaved_changes_to_list(struct sl_findings *f, struct sl_finding_list *to)
{
    for (size_t i = 0; i < f->stored.count; i++)
        if (!has_row_in_range(&f->current, &f->stored.rows[i], 1))
            erase_row(to, &f->stored.rows[i]);
    for (size_t i = 0; i < f->current.count; i++)
        if (!has_row_in_range(&f->stored, &f->current.rows[i], 1))
            add_finding(f, to, &f->current.rows[i]);
    for (size_t i = 0; i < f->vault->keeper_count; i++) {
        const struct sl_finding_keeper_record *ours =
            find_or_add_keeper_record(&f->current, &f->vault->keepers[i].id);
        struct sl_finding_keeper_record *theirs =
            find_or_add_keeper_record(to, &f->vault->keepers[i].id);
        if (ours == NULL || theirs == NULL)
            continue;
        if (ours->overflowed_at > theirs->overflowed_at)
            theirs->overflowed_at = ours->overflowed_at;
        if ((f->changed_rounds >> i & 1) != 0)
            theirs->round = ours->round;
    }
}

static sl_rc merge_into_file(struct sl_findings *f, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_FINDINGS_BYTES_MAX);
    SL_AUTO_CLEAR(seen_folder) folder = { 0 };
    SL_AUTO_CLEAR(finding_list) merged = { 0 };
    struct sl_err cause = { 0 };

    SL_TRY(sl_seen_folder_open(&folder, f->home, f->vault, true, err));
    SL_TRY(sl_seen_folder_lock(&folder, err));
    const sl_rc rc = read_findings_file(f, &merged, &cause);
    /* The file may be intact despite this read error, so it must not be replaced. */
    if (rc == SL_E_SYSTEM || rc == SL_E_RETRY)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        SL_TRY(copy_list(&f->stored, &merged, err));
    apply_unsaved_changes_to_list(f, &merged);
    SL_TRY(sl_finding_list_write(&merged, &plain, err));
    SL_TRY(sl_seen_folder_save(&folder, FILE_NAME, sl_buf_view(&plain), err));
    SL_TRY(copy_list(&merged, &f->current, err));
    SL_TRY(copy_list(&merged, &f->stored, err));
    f->changed = false;
    f->changed_rounds = 0;
    return SL_OK;
}

sl_rc sl_findings_save(struct sl_findings *f, struct sl_err *err)
{
    if (f == NULL)
        return SL_OK;
    sl_mutex_lock(f->mutex);
    const sl_rc rc = f->changed ? merge_into_file(f, err) : SL_OK;
    sl_mutex_unlock(f->mutex);
    return rc;
}

void sl_findings_try_save(struct sl_findings *f)
{
    struct sl_err cause = { 0 };

    if (sl_findings_save(f, &cause) != SL_OK &&
        !__atomic_exchange_n(&f->warned, true, __ATOMIC_RELAXED))
        sl_reporter_warn(
            &f->reporter, SL_TAG("key-not-updated", .cause = &cause),
            _("this key folder cannot record the results of verifying the keepers, so 'safelight "
              "status' will not show them\n"
              "  %s"),
            cause.text);
}

sl_rc sl_findings_new(struct sl_home *h, const struct sl_vault *v,
                      const struct sl_reporter *reporter, struct sl_findings **ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(findings) *f = calloc(1, sizeof *f);

    SL_TRY(sl_check_alloc(f, err));
    f->home = h;
    f->vault = v;
    if (reporter != NULL)
        f->reporter = *reporter;
    SL_TRY(sl_mutex_new(&f->mutex, err));
    *ret = SL_TAKE(f);
    return SL_OK;
}

void sl_findings_free(struct sl_findings *f)
{
    if (f == NULL)
        return;
    sl_finding_list_clear(&f->stored);
    sl_finding_list_clear(&f->current);
    sl_mutex_free(f->mutex);
    free(f);
}

/* ---- Findings about single packs, entries and rolls ---- */

static void set_finding(struct sl_findings *f, const struct sl_id *keeper,
                        enum sl_finding_kind kind, struct sl_item_id item, bool present)
{
    const struct sl_finding_row row = { *keeper, (uint8_t)kind, item };

    acquire_findings(f);
    f->changed |= has_row_in_range(&f->current, &row, 1) != present;
    if (present)
        add_finding(f, &f->current, &row);
    else
        erase_row(&f->current, &row);
    sl_mutex_unlock(f->mutex);
}

static bool has_finding(struct sl_findings *f, const struct sl_id *keeper,
                        enum sl_finding_kind kind, struct sl_item_id first, uint64_t count)
{
    const struct sl_finding_row row = { *keeper, (uint8_t)kind, first };

    acquire_findings(f);
    const bool found = has_row_in_range(&f->current, &row, count);
    sl_mutex_unlock(f->mutex);
    return found;
}

void sl_findings_set_damaged(struct sl_findings *f, enum sl_finding_kind kind, size_t keeper_index,
                             struct sl_item_id item, bool damaged)
{
    if (f == NULL)
        return;
    /* A read from a received copy shows nothing about the keeper's own file. */
    const uint32_t unknown = damaged ? sl_received_keepers_replaced_by_copy(f->vault)
                                     : sl_received_keepers_with_copy_in_use(f->vault);
    if ((unknown >> keeper_index & 1) == 0)
        set_finding(f, &f->vault->keepers[keeper_index].id, kind, item, damaged);
}

void sl_findings_record_forgery(struct sl_findings *f, size_t keeper_index, struct sl_item_id pack)
{
    if (f == NULL)
        return;
    set_finding(f, &f->vault->keepers[keeper_index].id, SL_FOUND_FORGED_SHARD, pack, true);
    set_finding(f, &NO_KEEPER, SL_FOUND_DISPUTED_PACK, pack, true);
}

uint32_t sl_findings_affected_keepers_in_range(struct sl_findings *f, enum sl_finding_kind kind,
                                               struct sl_item_id first, uint64_t count)
{
    uint32_t keepers = 0;

    for (size_t i = 0; f != NULL && i < f->vault->keeper_count; i++)
        if (has_finding(f, &f->vault->keepers[i].id, kind, first, count))
            keepers |= 1u << i;
    return keepers;
}

uint32_t sl_findings_affected_keepers(struct sl_findings *f, enum sl_finding_kind kind,
                                      struct sl_item_id item)
{
    return sl_findings_affected_keepers_in_range(f, kind, item, 1);
}

/* A received copy cannot take part in the place of a keeper that may still disagree. */
static bool may_end_disputes(const struct sl_findings *f)
{
    return (sl_received_keepers_replaced_by_copy(f->vault) & ~f->vault->lost) == 0;
}

/* When a dispute ends, only the forgeries of lost keepers stay recorded. If the dispute continues
 * although those keepers are left out, their forgeries are not its cause, so those records are
 * removed. */
void sl_findings_set_pack_disputed(struct sl_findings *f, struct sl_item_id pack, bool disputed)
{
    if (f == NULL ||
        (!disputed && !(may_end_disputes(f) && sl_findings_has_disputed_pack(f, pack, 1))))
        return;
    set_finding(f, &NO_KEEPER, SL_FOUND_DISPUTED_PACK, pack, disputed);
    for (size_t i = 0; i < f->vault->keeper_count; i++)
        if (disputed == sl_vault_keeper_is_lost(f->vault, i))
            set_finding(f, &f->vault->keepers[i].id, SL_FOUND_FORGED_SHARD, pack, false);
}

bool sl_findings_has_disputed_pack(struct sl_findings *f, struct sl_item_id first, uint64_t count)
{
    return f != NULL && has_finding(f, &NO_KEEPER, SL_FOUND_DISPUTED_PACK, first, count);
}

void sl_findings_set_entry_disputed(struct sl_findings *f, struct sl_item_id entry, bool disputed)
{
    if (f != NULL && (disputed || may_end_disputes(f)))
        set_finding(f, &NO_KEEPER, SL_FOUND_DISPUTED_ENTRY, entry, disputed);
}

bool sl_findings_is_entry_disputed(struct sl_findings *f, struct sl_item_id entry)
{
    return f != NULL && has_finding(f, &NO_KEEPER, SL_FOUND_DISPUTED_ENTRY, entry, 1);
}

sl_rc sl_findings_set_roll_given_up(struct sl_findings *f, enum sl_finding_kind kind,
                                    struct sl_item_id roll, bool given_up, struct sl_err *err)
{
    if (f != NULL)
        set_finding(f, &NO_KEEPER, kind, roll, given_up);
    if (sl_findings_is_roll_given_up(f, kind, roll) != given_up)
        return sl_fail(err, SL_E_REFUSED,
                       _("a key folder can give up at most %u rolls that are beyond repair"),
                       SL_FINDINGS_PER_KIND_MAX);
    return SL_OK;
}

bool sl_findings_is_roll_given_up(struct sl_findings *f, enum sl_finding_kind kind,
                                  struct sl_item_id roll)
{
    return f != NULL && has_finding(f, &NO_KEEPER, kind, roll, 1);
}

sl_rc sl_findings_set_given_up_entry_count(struct sl_findings *f, uint64_t count,
                                           struct sl_err *err)
{
    struct sl_item_id old = { 0 };

    while ((old.number = sl_findings_given_up_entry_count(f)) != 0)
        set_finding(f, &NO_KEEPER, SL_FOUND_GIVEN_UP_ENTRIES, old, false);
    if (f != NULL && count > 0)
        set_finding(f, &NO_KEEPER, SL_FOUND_GIVEN_UP_ENTRIES,
                    (struct sl_item_id){ .number = count }, true);
    if (sl_findings_given_up_entry_count(f) != count)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-not-updated"),
                          _("this key folder's record of damage is full"));
    return SL_OK;
}

/* Two concurrent commands may each leave a count. The smaller one is used, because it hides fewer
 * lost entries. */
uint64_t sl_findings_given_up_entry_count(struct sl_findings *f)
{
    const struct sl_finding_row first = { .kind = SL_FOUND_GIVEN_UP_ENTRIES, .item.number = 1 };

    if (f == NULL)
        return 0;
    acquire_findings(f);
    const uint64_t count = has_row_in_range(&f->current, &first, UINT64_MAX)
                               ? f->current.rows[lower_bound(&f->current, &first)].item.number
                               : 0;
    sl_mutex_unlock(f->mutex);
    return count;
}

/* ---- Findings about whole keepers ---- */

enum sl_repair_obstacle sl_findings_get_obstacle(struct sl_findings *f, size_t keeper_index)
{
    for (unsigned i = SL_OBSTACLE_NAMES; f != NULL && i != SL_OBSTACLE_NONE; i--)
        if (has_finding(f, &f->vault->keepers[keeper_index].id, SL_FOUND_OBSTACLE,
                        (struct sl_item_id){ .number = i }, 1))
            return (enum sl_repair_obstacle)i;
    return SL_OBSTACLE_NONE;
}

void sl_findings_set_obstacle(struct sl_findings *f, size_t keeper_index,
                              enum sl_repair_obstacle obstacle)
{
    for (unsigned i = SL_OBSTACLE_NAMES; f != NULL && i != SL_OBSTACLE_NONE; i--)
        set_finding(f, &f->vault->keepers[keeper_index].id, SL_FOUND_OBSTACLE,
                    (struct sl_item_id){ .number = i }, i == (unsigned)obstacle);
}

static struct sl_finding_keeper_record get_keeper_record(struct sl_findings *f, size_t keeper_index)
{
    struct sl_finding_keeper_record record = { 0 };

    if (f == NULL)
        return record;
    acquire_findings(f);
    const struct sl_finding_keeper_record *k =
        find_or_add_keeper_record(&f->current, &f->vault->keepers[keeper_index].id);
    if (k != NULL)
        record = *k;
    sl_mutex_unlock(f->mutex);
    return record;
}

uint32_t sl_findings_keepers_with_dropped_findings(struct sl_findings *f)
{
    uint32_t keepers = 0;

    for (size_t i = 0; f != NULL && i < f->vault->keeper_count; i++) {
        const struct sl_finding_keeper_record k = get_keeper_record(f, i);
        if (k.overflowed_at != 0 && k.overflowed_at >= k.round.verified_since)
            keepers |= 1u << i;
    }
    return keepers;
}

struct sl_verify_round sl_findings_get_round(struct sl_findings *f, size_t keeper_index)
{
    return get_keeper_record(f, keeper_index).round;
}

void sl_findings_set_round(struct sl_findings *f, size_t keeper_index,
                           const struct sl_verify_round *round)
{
    if (f == NULL)
        return;
    acquire_findings(f);
    struct sl_finding_keeper_record *k =
        find_or_add_keeper_record(&f->current, &f->vault->keepers[keeper_index].id);
    if (k != NULL)
        k->round = *round;
    f->changed_rounds |= 1u << keeper_index;
    f->changed = true;
    sl_mutex_unlock(f->mutex);
}
