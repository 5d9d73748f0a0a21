/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects rollback: reads the home's record of entries seen before, compares it with the loaded
 * journal, adds the new entries and saves it. Also opens and saves the other state in seen/ that a
 * load uses.
 */
#include "journal/rollback_check.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "durable/store.h"
#include "format/field_writer.h"
#include "home/seen_folder.h"
#include "journal/from_parcels.h"
#include "journal/internal.h"
#include "journal/untrusted_work.h"

#define MAGIC        "SLSEEN\n\0"
#define SEEN_FILE    "seen.age"
#define LISTED_FILE  "listed.age"
#define DROPPED_FILE "passed.age"
#define SUSPECT_FILE "doubted.age"
#define DAMAGED_FILE "damaged.age"

/* ---- encoding and decoding the record ---- */

void sl_rollback_record_clear(struct sl_rollback_record *record)
{
    free(record->rows);
    *record = (struct sl_rollback_record){ 0 };
}

sl_rc sl_rollback_record_write(const struct sl_rollback_record *record,
                               const uint8_t production[SL_PRODUCTION_BYTES], struct sl_buf *out,
                               struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, (uint32_t)record->count);
    sl_writer_bytes(&writer, production, SL_PRODUCTION_BYTES);
    for (size_t i = 0; i < record->count; i++) {
        sl_writer_bytes(&writer, record->rows[i].session, sizeof record->rows[i].session);
        sl_writer_u64(&writer, record->rows[i].number);
        sl_writer_bytes(&writer, record->rows[i].hash, sizeof record->rows[i].hash);
    }
    return sl_writer_finish(&writer);
}

static int compare_by_session(const void *a, const void *b)
{
    const struct sl_session_head *const *x = a, *const *y = b;

    return memcmp((*x)->session, (*y)->session, SL_SESSION_BYTES);
}

/* Returns pointers to the rows, sorted by session for binary search, or NULL if memory runs out.
 * The caller frees the array. */
static const struct sl_session_head **sort_rows_by_session(const struct sl_rollback_record *record)
{
    const struct sl_session_head **rows =
        calloc(record->count + 1, sizeof(const struct sl_session_head *));

    for (size_t i = 0; rows != NULL && i < record->count; i++)
        rows[i] = &record->rows[i];
    if (rows != NULL)
        qsort(rows, record->count, sizeof(const struct sl_session_head *), compare_by_session);
    return rows;
}

static sl_rc require_unique_nonempty_sessions(const struct sl_rollback_record *record,
                                              struct sl_err *err)
{
    const struct sl_session_head **rows = sort_rows_by_session(record);
    bool valid = true;

    SL_TRY(sl_check_alloc(rows, err));
    for (size_t i = 0; i < record->count; i++)
        valid = valid && rows[i]->number > 0 &&
                (i == 0 || compare_by_session(&rows[i - 1], &rows[i]) != 0);
    free(rows);
    if (!valid)
        return sl_fail(err, SL_E_BROKEN,
                       _("this key folder's list of the journal entries that it has seen is "
                         "damaged: an item is repeated or empty"));
    return SL_OK;
}

static sl_rc read_rows(struct sl_cur *c, struct sl_rollback_record *record, struct sl_err *err)
{
    const char *what = _("the list of journal entries seen earlier");

    record->rows = calloc(record->count + 1, sizeof *record->rows);
    SL_TRY(sl_check_alloc(record->rows, err));
    for (size_t i = 0; i < record->count; i++) {
        sl_cur_copy(c, record->rows[i].session, sizeof record->rows[i].session);
        record->rows[i].number = sl_cur_u64(c);
        sl_cur_copy(c, record->rows[i].hash, sizeof record->rows[i].hash);
    }
    SL_TRY(sl_cur_end(c, what, err));
    return require_unique_nonempty_sessions(record, err);
}

sl_rc sl_rollback_record_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                              struct sl_rollback_record *ret, struct sl_err *err)
{
    const char *what = _("the list of journal entries seen earlier");
    struct sl_cur c = sl_cur_over(in);
    struct sl_rollback_record record = { 0 };
    uint8_t stored_production[SL_PRODUCTION_BYTES];

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    record.count = sl_cur_u32(&c);
    sl_cur_copy(&c, stored_production, sizeof stored_production);
    if (c.failed || record.count > SL_ROLLBACK_SESSIONS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("this key folder's list of the journal entries that it has seen is "
                         "incomplete, or too long (%zu items; the limit is %u)"),
                       record.count, SL_ROLLBACK_SESSIONS_MAX);
    if (memcmp(stored_production, production, sizeof stored_production) != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this key folder's list of the journal entries that it has seen belongs "
                         "to another production"));
    sl_rc rc = read_rows(&c, &record, err);
    if (rc == SL_OK)
        *ret = record;
    else
        sl_rollback_record_clear(&record);
    return rc;
}

/* ---- reading and writing the files in seen/ ---- */

static sl_rc load_record_file(const struct sl_seen_folder *folder, const char *name,
                              const struct sl_vault *v, struct sl_rollback_record *ret,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_ROLLBACK_BYTES_MAX);

    SL_TRY(sl_seen_folder_load(folder, name, &plain, err));
    return sl_rollback_record_read(sl_buf_view(&plain), v->production, ret, err);
}

static sl_rc save_record_file(const struct sl_seen_folder *folder, const char *name,
                              const struct sl_vault *v, const struct sl_rollback_record *record,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_ROLLBACK_BYTES_MAX);

    SL_TRY(sl_rollback_record_write(record, v->production, &plain, err));
    return sl_seen_folder_save(folder, name, sl_buf_view(&plain), err);
}

/* ---- merging the saved record with the loaded journal ---- */

static const struct sl_session_head *find_session_row(const struct sl_session_head **rows,
                                                      size_t count,
                                                      const struct sl_session_head *wanted)
{
    const struct sl_session_head **at = NULL;

    if (count > 0)
        at = bsearch(&wanted, rows, count, sizeof(const struct sl_session_head *),
                     compare_by_session);
    return at != NULL ? *at : NULL;
}

/* Fills *ret with the session's entry count and the hash of its newest entry. ret->number stays 0
 * if the session has no trusted entry. */
static sl_rc make_newest_entry_row(const struct sl_journal *j, size_t session,
                                   struct sl_session_head *ret, struct sl_err *err)
{
    const struct sl_journal_session s = sl_journal_session_at(j, session);

    if (s.newest == SIZE_MAX || sl_journal_entry_at(j, s.newest).number == UINT64_MAX)
        return SL_OK;
    const struct sl_journal_entry newest = sl_journal_entry_at(j, s.newest);
    ret->number = newest.number + 1;
    return sl_journal_entry_hash(j, &newest, ret->hash, err);
}

/* Sets ret->number to the number of the session's entries that keepers list, but only if the newest
 * of them was not read. */
static sl_rc set_entry_count_if_newest_unread(const struct sl_journal *j, size_t session,
                                              struct sl_session_head *ret, struct sl_err *err)
{
    const struct sl_journal_session s = sl_journal_session_at(j, session);
    uint64_t entries = s.entry_count < s.trusted_below ? s.entry_count : s.trusted_below;

    (void)err;
    if (j->control_only && s.trusted &&
        (s.newest == SIZE_MAX || entries > sl_journal_entry_at(j, s.newest).number + 1))
        ret->number = entries;
    return SL_OK;
}

/* A file in seen/, and the function that makes its row for a session. */
static const struct record_file {
    const char *name;
    sl_rc (*make_row)(const struct sl_journal *j, size_t session, struct sl_session_head *ret,
                      struct sl_err *err);
} RECORD_FILES[] = { { SEEN_FILE, make_newest_entry_row },
                     { LISTED_FILE, set_entry_count_if_newest_unread } };

/* A row of the record, and the author of its session. */
struct row_owner {
    bool author_known; /* false if no keeper returned the session */
    uint8_t author[SL_SIGN_PUBLIC_BYTES];
    size_t row;
};

static int compare_by_author(const struct row_owner *a, const struct row_owner *b)
{
    return a->author_known != b->author_known ? a->author_known - b->author_known
                                              : memcmp(a->author, b->author, sizeof a->author);
}

static int compare_by_author_newest_first(const void *x, const void *y, void *unused)
{
    const struct row_owner *a = x, *b = y;
    const int cmp = compare_by_author(a, b);

    (void)unused;
    return cmp != 0 ? cmp : a->row > b->row ? -1 : 1;
}

/* Returns how many rows remain if each author keeps at most `per_author`. If `rows` is not NULL,
 * the other rows are zeroed in it. */
static size_t limit_rows_per_author(const struct sl_table *owners, size_t per_author,
                                    struct sl_table *rows)
{
    struct row_owner before = { 0 }, owner;
    size_t kept = 0, first = 0;

    for (size_t i = 0; i < owners->count; i++, before = owner) {
        sl_table_get(owners, i, &owner);
        first = i > 0 && compare_by_author(&before, &owner) == 0 ? first : i;
        if (i - first < per_author)
            kept++;
        else if (rows != NULL)
            sl_table_set(rows, owner.row, &(struct sl_session_head){ 0 });
    }
    return kept;
}

/* Shrinks a record that has too many rows: the authors with the most sessions lose their oldest. A
 * flood by one key therefore cannot make this key folder forget other authors' sessions. */
static sl_rc evict_oldest_rows(const struct sl_journal *j, struct sl_table *rows,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(table) owners = sl_table_new(j->pager, sizeof(struct row_owner));
    size_t from = 0, to = SL_ROLLBACK_SESSIONS_MAX;

    for (size_t i = 0; i < rows->count; i++) {
        struct sl_session_head row;
        sl_table_get(rows, i, &row);
        const size_t session = sl_journal_session_by_key(j, row.session);
        struct row_owner owner = { .author_known = session < j->session_count, .row = i };
        if (owner.author_known)
            memcpy(owner.author, sl_journal_session_at(j, session).summary.author,
                   sizeof owner.author);
        SL_TRY(sl_table_add(&owners, &owner, err));
    }
    SL_TRY(sl_table_sort(&owners, compare_by_author_newest_first, NULL, err));
    while (from < to) { /* Find the largest limit per author that fits, by binary search. */
        size_t middle = to - (to - from) / 2;
        if (limit_rows_per_author(&owners, middle, NULL) <= SL_ROLLBACK_SESSIONS_MAX)
            from = middle;
        else
            to = middle - 1;
    }
    (void)limit_rows_per_author(&owners, from, rows);
    return SL_OK;
}

/* Fills *ret with the saved rows, raised to the journal's current entry counts, followed by rows
 * for new sessions. Sets *changed if any row was raised or added. */
static sl_rc merge_record_with_journal(const struct sl_journal *j, const struct record_file *file,
                                       const struct sl_rollback_record *old, struct sl_table *ret,
                                       bool *changed, struct sl_err *err)
{
    const struct sl_session_head **rows = sort_rows_by_session(old);

    SL_TRY(sl_check_alloc(rows, err));
    sl_rc rc = sl_table_add_rows(ret, old->rows, old->count, err);
    for (size_t i = 0; rc == SL_OK && i < j->session_count; i++) {
        struct sl_session_head current = { 0 };
        if (sl_journal_session_at(j, i).outranked || sl_journal_is_roll_from_parcels(j, i))
            continue;
        memcpy(current.session, sl_journal_session_at(j, i).summary.session,
               sizeof current.session);
        rc = file->make_row(j, i, &current, err);
        const struct sl_session_head *saved = find_session_row(rows, old->count, &current);
        /* New keepers may not get a rejected session, so it must not be missed there. */
        if (saved != NULL && current.number == 0 && sl_untrusted_work_is_rejected(j, i)) {
            sl_table_set(ret, (size_t)(saved - old->rows), &current);
            *changed = true;
        }
        if (rc != SL_OK || current.number == 0)
            continue;
        if (saved == NULL)
            rc = sl_table_add(ret, &current, err);
        else if (saved->number < current.number)
            sl_table_set(ret, (size_t)(saved - old->rows), &current);
        *changed |= saved == NULL || saved->number < current.number;
    }
    free(rows);
    return rc;
}

/* Copies at most SL_ROLLBACK_SESSIONS_MAX rows to *ret. The caller clears *ret, even after a
 * failure. */
static sl_rc build_rollback_record_evicting_oldest(const struct sl_journal *j,
                                                   struct sl_table *rows,
                                                   struct sl_rollback_record *ret,
                                                   struct sl_err *err)
{
    const size_t max =
        rows->count < SL_ROLLBACK_SESSIONS_MAX ? rows->count : SL_ROLLBACK_SESSIONS_MAX;

    if (rows->count > max)
        SL_TRY(evict_oldest_rows(j, rows, err));
    ret->rows = calloc(max + 1, sizeof *ret->rows);
    SL_TRY(sl_check_alloc(ret->rows, err));
    for (size_t i = 0; i < rows->count && ret->count < max; i++) {
        sl_table_get(rows, i, &ret->rows[ret->count]);
        ret->count += ret->rows[ret->count].number > 0 ? 1 : 0;
    }
    return sl_journal_io_status(j, err);
}

/* ---- checking for rollback ---- */

/* Renames a damaged record, so that a new one can be saved without overwriting it. */
static sl_rc rename_damaged_file(const struct sl_seen_folder *folder, const char *name,
                                 struct sl_err *err)
{
    int dir = sl_filestore_dir_fd(folder->store);

    if (folder->os->renameat(folder->os->self, dir, name, dir, DAMAGED_FILE, true) != 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    return SL_OK;
}

/* Loads a record, or leaves *ret empty. Sets *preserve_file if an unreadable file is still there
 * and must not be overwritten. */
static void try_load_record(const struct sl_seen_folder *folder, const char *name,
                            struct sl_journal *j, const struct sl_reporter *reporter,
                            struct sl_rollback_record *ret, bool *preserve_file)
{
    struct sl_err cause = { 0 };
    sl_rc rc = load_record_file(folder, name, j->vault, ret, &cause);

    if (rc == SL_OK || rc == SL_E_MISSING)
        return;
    *preserve_file = true;
    j->home_partly_read |= sl_is_io_error(rc);
    sl_reporter_warn(reporter, SL_TAG("key-records-damaged", .cause = &cause),
                     _("cannot read this key folder's list of journal entries seen earlier: %s"),
                     cause.text);
    if (rc != SL_E_BROKEN && rc != SL_E_REFUSED)
        return; /* After an I/O error, the file itself may be intact. */
    rc = folder->locked ? rename_damaged_file(folder, name, &cause) : SL_E_RETRY;
    *preserve_file = rc != SL_OK;
    if (folder->locked && rc != SL_OK)
        sl_reporter_warn(
            reporter, SL_TAG("key-not-updated", .cause = &cause),
            _("this key folder's list of the journal entries that it has seen is damaged, and "
              "cannot be renamed to make way for a new one: %s"),
            cause.text);
}

static sl_rc count_seen_entries_now_missing(struct sl_journal *j,
                                            const struct sl_rollback_record *old,
                                            struct sl_err *err)
{
    for (size_t i = 0; i < old->count; i++)
        SL_TRY(sl_journal_expect_entries_up_to_head(j, &old->rows[i], SEEN_BY_HOME, err));
    return sl_journal_recount_missing_entries(j, err);
}

/* `lock_error` is the result of locking the folder. If that failed, the record is compared but not
 * saved. */
static sl_rc reconcile_record(struct sl_journal *j, const struct sl_seen_folder *folder,
                              const struct record_file *file, const struct sl_reporter *reporter,
                              const struct sl_err *lock_error, struct sl_err *err)
{
    SL_AUTO_CLEAR(rollback_record) old = { 0 }, current = { 0 };
    SL_AUTO_CLEAR(table) merged = sl_table_new(j->pager, sizeof(struct sl_session_head));
    struct sl_err cause = *lock_error;
    bool preserve_file = false, changed = false;

    try_load_record(folder, file->name, j, reporter, &old, &preserve_file);
    SL_TRY(count_seen_entries_now_missing(j, &old, err));
    SL_TRY(merge_record_with_journal(j, file, &old, &merged, &changed, err));
    if (!changed)
        return SL_OK;
    sl_rollback_record_clear(&old);
    SL_TRY(build_rollback_record_evicting_oldest(j, &merged, &current, err));
    if (cause.rc == SL_OK && !preserve_file)
        (void)save_record_file(folder, file->name, j->vault, &current, &cause);
    if (cause.rc != SL_OK)
        sl_reporter_warn(reporter, SL_TAG("key-not-updated", .cause = &cause),
                         _("cannot save the list of journal entries seen so far: %s"), cause.text);
    return SL_OK;
}

/* Returns SL_E_MISSING if the folder is absent and cannot be made, as in a read-only key folder. */
static sl_rc open_or_create_folder(struct sl_seen_folder *ret, struct sl_home *home,
                                   const struct sl_vault *v, struct sl_err *err)
{
    return sl_seen_folder_open(ret, home, v, true, err) == SL_OK
               ? SL_OK
               : sl_seen_folder_open(ret, home, v, false, NULL);
}

sl_rc sl_rollback_reconcile(struct sl_journal *j, struct sl_home *home,
                            const struct sl_reporter *reporter, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) folder = { 0 };
    struct sl_err cause = { 0 };

    const sl_rc rc = open_or_create_folder(&folder, home, j->vault, &cause);
    if (rc != SL_OK) {
        j->home_partly_read |= rc != SL_E_MISSING;
        sl_reporter_warn(reporter, SL_TAG("key-not-updated", .cause = &cause),
                         _("cannot save the list of journal entries seen so far: %s"), cause.text);
        return SL_OK;
    }
    cause.rc = sl_seen_folder_lock(&folder, &cause);
    for (size_t i = 0; i < sizeof RECORD_FILES / sizeof *RECORD_FILES; i++)
        SL_TRY(reconcile_record(j, &folder, &RECORD_FILES[i], reporter, &cause, err));
    return SL_OK;
}

sl_rc sl_journal_count_rolled_back(struct sl_journal *j, struct sl_home *home, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) folder = { 0 };

    sl_rc rc = sl_seen_folder_open(&folder, home, j->vault, false, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    for (size_t i = 0; i < sizeof RECORD_FILES / sizeof *RECORD_FILES; i++) {
        SL_AUTO_CLEAR(rollback_record) old = { 0 };
        /* A damaged record is reported and replaced by sl_rollback_reconcile(). */
        SL_TRY(
            sl_only_io_error(load_record_file(&folder, RECORD_FILES[i].name, j->vault, &old, err)));
        SL_TRY(count_seen_entries_now_missing(j, &old, err));
    }
    return SL_OK;
}

/* ---- saved state: which entries the next load can skip, and which it must fetch ---- */

/* A failure is not reported. The next load then only fetches more than it needs, or does not check
 * a suspect name again. */
static void save_record_if_changed(const struct sl_seen_folder *folder, const char *name,
                                   const struct sl_journal *j,
                                   const struct sl_rollback_record *before,
                                   const struct sl_rollback_record *current)
{
    if (current->count != before->count ||
        (current->count > 0 &&
         memcmp(current->rows, before->rows, current->count * sizeof *current->rows) != 0))
        (void)save_record_file(folder, name, j->vault, current, NULL);
}

static void save_load_state(const struct sl_seen_folder *folder, struct sl_journal *j,
                            const struct sl_journal_state *state)
{
    struct sl_rollback_record current = { 0 };

    if (sl_journal_list_flood_entries_to_skip(j, &current, NULL) == SL_OK &&
        (j->tables->dropped_count > 0 || current.count != state->dropped.count))
        (void)save_record_file(folder, DROPPED_FILE, j->vault, &current, NULL);
    sl_rollback_record_clear(&current);
    if (sl_journal_list_bad_copies_to_recheck(j, &state->suspect, &current, NULL) == SL_OK &&
        sl_journal_io_status(j, NULL) == SL_OK)
        save_record_if_changed(folder, SUSPECT_FILE, j, &state->suspect, &current);
    sl_rollback_record_clear(&current);
    if (j->cache != NULL)
        sl_cache_save(j->cache, j);
}

void sl_journal_state_read(struct sl_journal_state *state, struct sl_home *home,
                           const struct sl_vault *v, bool thorough,
                           const struct sl_reporter *reporter)
{
    SL_AUTO_CLEAR(seen_folder) folder = { 0 };

    if (v->journal_identity == NULL || open_or_create_folder(&folder, home, v, NULL) != SL_OK)
        return;
    state->home = home;
    if (!thorough)
        (void)load_record_file(&folder, DROPPED_FILE, v, &state->dropped, NULL);
    struct sl_err cause = { 0 };
    if (sl_is_io_error(load_record_file(&folder, SUSPECT_FILE, v, &state->suspect, &cause)))
        sl_reporter_warn(
            reporter, SL_TAG("key-records-damaged", .cause = &cause),
            _("cannot read this key folder's list of journal entries seen earlier: %s"),
            cause.text);
    if (sl_is_io_error(sl_cache_open(home, v, reporter, &state->cache, &cause)))
        sl_reporter_warn(reporter, SL_TAG("key-records-damaged", .cause = &cause),
                         _("part of the journal cache in this key folder is unusable, and will be "
                           "fetched again: %s"),
                         cause.text);
}

void sl_journal_state_move_caches_to(struct sl_journal_state *state, struct sl_journal *j)
{
    if (state->spare != NULL) {
        j->tables->spare.set = *state->spare;
        *state->spare = (struct sl_entry_set){ 0 };
    }
    j->cache = SL_TAKE(state->cache);
    if (j->cache != NULL)
        sl_cache_set_pager(j->cache, j->pager);
}

void sl_journal_state_save(const struct sl_journal_state *state, struct sl_home *home,
                           struct sl_journal *j)
{
    SL_AUTO_CLEAR(seen_folder) folder = { 0 };

    if (j->vault->journal_identity != NULL &&
        open_or_create_folder(&folder, home, j->vault, NULL) == SL_OK)
        save_load_state(&folder, j, state);
}

void sl_journal_state_clear(struct sl_journal_state *state)
{

    sl_cache_free(state->cache);
    sl_rollback_record_clear(&state->dropped);
    sl_rollback_record_clear(&state->suspect);
}
