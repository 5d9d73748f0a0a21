/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps a home's findings in seen/findings.age. A command remembers the content that it loaded. To
 * save, it takes the folder's lock, reads the file again, and applies the difference between that
 * content and its own, so that it never undoes the changes of another command.
 */
#include "transfer/findings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "home/seen_folder.h"
#include "pipeline/threads.h"
#include "transfer/findings_format.h"

#define FILE_NAME "findings.age"

struct sl_findings {
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_reporter voice;
    struct sl_gate *gate; /* protects the members below */
    bool loaded, changed, warned;
    uint32_t rounds_set;           /* bit i: the round of keeper i changed since the last save */
    struct sl_finding_list stored; /* as last read or written */
    struct sl_finding_list now;
};

static const struct sl_id NO_KEEPER;

struct sl_item sl_item_of(const uint8_t session[SL_SESSION_BYTES], uint64_t number)
{
    struct sl_item item = { .number = number };

    memcpy(item.session, session, SL_SESSION_BYTES);
    return item;
}

/* ---- the list in memory ---- */

/* Returns the index of the first row that does not sort before `key`. */
static size_t seek(const struct sl_finding_list *l, const struct sl_finding_row *key)
{
    size_t from = 0, until = l->count;

    while (from < until) {
        const size_t middle = from + (until - from) / 2;
        if (sl_finding_order(&l->rows[middle], key) < 0)
            from = middle + 1;
        else
            until = middle;
    }
    return from;
}

/* Whether there is a row for any of `count` items, starting with that of `first`. */
static bool has(const struct sl_finding_list *l, const struct sl_finding_row *first, uint64_t count)
{
    const size_t at = seek(l, first);
    struct sl_finding_row last = *first;

    last.item.number += count - 1;
    return count > 0 && at < l->count && sl_finding_order(&l->rows[at], &last) <= 0;
}

/* Returns false if there is no space for the row. */
static bool insert(struct sl_finding_list *l, const struct sl_finding_row *row)
{
    const struct sl_finding_row from = { .keeper = row->keeper, .what = row->what };
    const struct sl_finding_row until = { .keeper = row->keeper, .what = (uint8_t)(row->what + 1) };
    const size_t at = seek(l, row);
    void *rows = l->rows;

    if (has(l, row, 1))
        return true;
    if (l->count == SL_FINDINGS_ROWS_MAX ||
        seek(l, &until) - seek(l, &from) >= SL_FINDINGS_EACH_MAX ||
        sl_grow(&rows, l->count, &l->room, sizeof *row, NULL) != SL_OK)
        return false;
    l->rows = rows;
    memmove(&l->rows[at + 1], &l->rows[at], (l->count++ - at) * sizeof *row);
    l->rows[at] = *row;
    return true;
}

static void erase(struct sl_finding_list *l, const struct sl_finding_row *row)
{
    const size_t at = seek(l, row);

    if (has(l, row, 1))
        memmove(&l->rows[at], &l->rows[at + 1], (--l->count - at) * sizeof *row);
}

/* Adds the record if it is missing. Returns NULL if there is no space for it. */
static struct sl_keeper_record *record_of(struct sl_finding_list *l, const struct sl_id *keeper)
{
    for (size_t i = 0; i < l->keeper_count; i++)
        if (memcmp(&l->keepers[i].keeper, keeper, sizeof *keeper) == 0)
            return &l->keepers[i];
    if (l->keeper_count == SL_KEEPERS_MAX)
        return NULL;
    l->keepers[l->keeper_count] = (struct sl_keeper_record){ .keeper = *keeper };
    return &l->keepers[l->keeper_count++];
}

/* If a keeper's row does not fit, all its copies become doubtful instead. A dispute that does not
 * fit is dropped: the others keep the production disputed. */
static void add(const struct sl_findings *f, struct sl_finding_list *l,
                const struct sl_finding_row *row)
{
    const struct sl_os *os = sl_home_os(f->home);
    struct timespec now = { 0 };

    if (insert(l, row) || row->what >= SL_FOUND_DISPUTED_PACK)
        return;
    struct sl_keeper_record *k = record_of(l, &row->keeper);
    (void)os->clock(os->self, &now);
    if (k != NULL)
        k->overflowed = now.tv_sec > k->round.verified_since ? now.tv_sec : k->round.verified_since;
}

static sl_rc copy(const struct sl_finding_list *from, struct sl_finding_list *to,
                  struct sl_err *err)
{
    struct sl_finding_row *rows = calloc(from->count + 1, sizeof *rows);

    SL_TRY(sl_have(rows, err));
    if (from->count > 0)
        memcpy(rows, from->rows, from->count * sizeof *rows);
    sl_finding_list_clear(to);
    *to = *from;
    to->rows = rows;
    to->room = from->count + 1;
    return SL_OK;
}

/* ---- the file ---- */

/* A missing file is an empty list. */
static sl_rc read_file(const struct sl_findings *f, struct sl_finding_list *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_FINDINGS_BYTES_MAX);
    SL_AUTO_CLEAR(seen_folder) folder = { 0 };

    sl_rc rc = sl_seen_folder_open(&folder, f->home, f->vault, false, err);
    if (rc == SL_OK)
        rc = sl_seen_folder_read(&folder, FILE_NAME, &plain, err);
    if (rc == SL_OK)
        return sl_finding_list_read(sl_buf_view(&plain), ret, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

static void warn(const struct sl_findings *f, const char *what, const struct sl_err *why)
{
    char text[sizeof why->text + 400];

    (void)snprintf(text, sizeof text, "%s\n  %s", what, why->text);
    if (f->voice.say != NULL)
        f->voice.say(f->voice.who, SL_SAY_WARNING, text);
}

/* Locks the mutex, and loads the file at the first use. */
static void enter(struct sl_findings *f)
{
    struct sl_err why = { 0 };

    sl_gate_lock(f->gate);
    if (f->loaded)
        return;
    f->loaded = true;
    if (read_file(f, &f->stored, &why) == SL_OK && copy(&f->stored, &f->now, &why) == SL_OK)
        return;
    sl_finding_list_clear(&f->stored);
    warn(f,
         _("this key folder cannot read its record of damage found earlier; to verify everything "
           "again: safelight repair"),
         &why);
}

static void apply_changes(struct sl_findings *f, struct sl_finding_list *to)
{
    for (size_t i = 0; i < f->stored.count; i++)
        if (!has(&f->now, &f->stored.rows[i], 1))
            erase(to, &f->stored.rows[i]);
    for (size_t i = 0; i < f->now.count; i++)
        if (!has(&f->stored, &f->now.rows[i], 1))
            add(f, to, &f->now.rows[i]);
    for (size_t i = 0; i < f->vault->keeper_count; i++) {
        const struct sl_keeper_record *ours = record_of(&f->now, &f->vault->keepers[i].id);
        struct sl_keeper_record *theirs = record_of(to, &f->vault->keepers[i].id);
        if (ours == NULL || theirs == NULL)
            continue;
        if (ours->overflowed > theirs->overflowed)
            theirs->overflowed = ours->overflowed;
        if ((f->rounds_set >> i & 1) != 0)
            theirs->round = ours->round;
    }
}

static sl_rc save(struct sl_findings *f, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_FINDINGS_BYTES_MAX);
    SL_AUTO_CLEAR(seen_folder) folder = { 0 };
    SL_AUTO_CLEAR(finding_list) merged = { 0 };
    struct sl_err why = { 0 };

    SL_TRY(sl_seen_folder_open(&folder, f->home, f->vault, true, err));
    SL_TRY(sl_seen_folder_lock(&folder, err));
    const sl_rc rc = read_file(f, &merged, &why);
    if (rc == SL_E_SYSTEM || rc == SL_E_RETRY) /* the file itself may be intact */
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        SL_TRY(copy(&f->stored, &merged, err));
    apply_changes(f, &merged);
    SL_TRY(sl_finding_list_write(&merged, &plain, err));
    SL_TRY(sl_seen_folder_replace(&folder, FILE_NAME, sl_buf_view(&plain), err));
    SL_TRY(copy(&merged, &f->now, err));
    SL_TRY(copy(&merged, &f->stored, err));
    f->changed = false;
    f->rounds_set = 0;
    return SL_OK;
}

sl_rc sl_findings_save(struct sl_findings *f, struct sl_err *err)
{
    if (f == NULL)
        return SL_OK;
    sl_gate_lock(f->gate);
    const sl_rc rc = f->changed ? save(f, err) : SL_OK;
    sl_gate_unlock(f->gate);
    return rc;
}

void sl_findings_save_or_warn(struct sl_findings *f)
{
    struct sl_err why = { 0 };

    if (sl_findings_save(f, &why) != SL_OK &&
        !__atomic_exchange_n(&f->warned, true, __ATOMIC_RELAXED))
        warn(f,
             _("this key folder cannot record the results of verifying the keepers, so 'safelight "
               "status' will not show them"),
             &why);
}

sl_rc sl_findings_new(struct sl_home *h, const struct sl_vault *v, const struct sl_reporter *voice,
                      struct sl_findings **ret, struct sl_err *err)
{
    SL_AUTO_FREE(findings) *f = calloc(1, sizeof *f);

    SL_TRY(sl_have(f, err));
    f->home = h;
    f->vault = v;
    if (voice != NULL)
        f->voice = *voice;
    SL_TRY(sl_gate_new(&f->gate, err));
    *ret = SL_TAKE(f);
    return SL_OK;
}

void sl_findings_free(struct sl_findings *f)
{
    if (f == NULL)
        return;
    sl_finding_list_clear(&f->stored);
    sl_finding_list_clear(&f->now);
    sl_gate_free(f->gate);
    free(f);
}

/* ---- single findings ---- */

static void set(struct sl_findings *f, const struct sl_id *keeper, enum sl_finding what,
                struct sl_item item, bool present)
{
    const struct sl_finding_row row = { *keeper, (uint8_t)what, item };

    enter(f);
    f->changed |= has(&f->now, &row, 1) != present;
    if (present)
        add(f, &f->now, &row);
    else
        erase(&f->now, &row);
    sl_gate_unlock(f->gate);
}

static bool is_set(struct sl_findings *f, const struct sl_id *keeper, enum sl_finding what,
                   struct sl_item first, uint64_t count)
{
    const struct sl_finding_row row = { *keeper, (uint8_t)what, first };

    enter(f);
    const bool found = has(&f->now, &row, count);
    sl_gate_unlock(f->gate);
    return found;
}

void sl_findings_damage(struct sl_findings *f, enum sl_finding what, size_t place,
                        struct sl_item item, bool damaged)
{
    if (f != NULL)
        set(f, &f->vault->keepers[place].id, what, item, damaged);
}

void sl_findings_forgery(struct sl_findings *f, size_t place, struct sl_item pack)
{
    if (f == NULL)
        return;
    set(f, &f->vault->keepers[place].id, SL_FOUND_FORGED_SHARD, pack, true);
    set(f, &NO_KEEPER, SL_FOUND_DISPUTED_PACK, pack, true);
}

uint32_t sl_findings_keepers_in(struct sl_findings *f, enum sl_finding what, struct sl_item first,
                                uint64_t count)
{
    uint32_t keepers = 0;

    for (size_t i = 0; f != NULL && i < f->vault->keeper_count; i++)
        if (is_set(f, &f->vault->keepers[i].id, what, first, count))
            keepers |= 1u << i;
    return keepers;
}

uint32_t sl_findings_keepers(struct sl_findings *f, enum sl_finding what, struct sl_item item)
{
    return sl_findings_keepers_in(f, what, item, 1);
}

/* If a dispute goes on without the lost keepers, their forgeries do not explain it. */
void sl_findings_dispute(struct sl_findings *f, struct sl_item pack, bool disputed)
{
    if (f == NULL || (!disputed && !sl_findings_disputed(f, pack, 1)))
        return;
    set(f, &NO_KEEPER, SL_FOUND_DISPUTED_PACK, pack, disputed);
    for (size_t i = 0; i < f->vault->keeper_count; i++)
        if (disputed == sl_vault_lost(f->vault, i))
            set(f, &f->vault->keepers[i].id, SL_FOUND_FORGED_SHARD, pack, false);
}

bool sl_findings_disputed(struct sl_findings *f, struct sl_item first, uint64_t count)
{
    return f != NULL && is_set(f, &NO_KEEPER, SL_FOUND_DISPUTED_PACK, first, count);
}

void sl_findings_dispute_entry(struct sl_findings *f, struct sl_item entry, bool disputed)
{
    if (f != NULL)
        set(f, &NO_KEEPER, SL_FOUND_DISPUTED_ENTRY, entry, disputed);
}

bool sl_findings_entry_disputed(struct sl_findings *f, struct sl_item entry)
{
    return f != NULL && is_set(f, &NO_KEEPER, SL_FOUND_DISPUTED_ENTRY, entry, 1);
}

sl_rc sl_findings_give_up(struct sl_findings *f, struct sl_item roll, bool given_up,
                          struct sl_err *err)
{
    if (f != NULL)
        set(f, &NO_KEEPER, SL_FOUND_GIVEN_UP_ROLL, roll, given_up);
    if (sl_findings_given_up(f, roll) != given_up)
        return sl_fail(err, SL_E_REFUSED,
                       _("a key folder can give up at most %u rolls that are beyond repair"),
                       SL_FINDINGS_EACH_MAX);
    return SL_OK;
}

bool sl_findings_given_up(struct sl_findings *f, struct sl_item roll)
{
    return f != NULL && is_set(f, &NO_KEEPER, SL_FOUND_GIVEN_UP_ROLL, roll, 1);
}

sl_rc sl_findings_give_up_entries(struct sl_findings *f, uint64_t count, struct sl_err *err)
{
    struct sl_item old = { 0 };

    while ((old.number = sl_findings_given_up_entries(f)) != 0)
        set(f, &NO_KEEPER, SL_FOUND_GIVEN_UP_ENTRIES, old, false);
    if (f != NULL && count > 0)
        set(f, &NO_KEEPER, SL_FOUND_GIVEN_UP_ENTRIES, (struct sl_item){ .number = count }, true);
    if (sl_findings_given_up_entries(f) != count)
        return sl_fail(err, SL_E_REFUSED, _("this key folder's record of damage is full"));
    return SL_OK;
}

/* Two commands at once may leave two rows. The smaller number hides less. */
uint64_t sl_findings_given_up_entries(struct sl_findings *f)
{
    const struct sl_finding_row first = { .what = SL_FOUND_GIVEN_UP_ENTRIES, .item.number = 1 };

    if (f == NULL)
        return 0;
    enter(f);
    const uint64_t count =
        has(&f->now, &first, UINT64_MAX) ? f->now.rows[seek(&f->now, &first)].item.number : 0;
    sl_gate_unlock(f->gate);
    return count;
}

/* ---- whole keepers ---- */

enum sl_repair_obstacle sl_findings_obstacle(struct sl_findings *f, size_t place)
{
    for (unsigned i = SL_OBSTACLE_NAMES; f != NULL && i != SL_OBSTACLE_NONE; i--)
        if (is_set(f, &f->vault->keepers[place].id, SL_FOUND_OBSTACLE,
                   (struct sl_item){ .number = i }, 1))
            return (enum sl_repair_obstacle)i;
    return SL_OBSTACLE_NONE;
}

void sl_findings_set_obstacle(struct sl_findings *f, size_t place, enum sl_repair_obstacle now)
{
    for (unsigned i = SL_OBSTACLE_NAMES; f != NULL && i != SL_OBSTACLE_NONE; i--)
        set(f, &f->vault->keepers[place].id, SL_FOUND_OBSTACLE, (struct sl_item){ .number = i },
            i == (unsigned)now);
}

static struct sl_keeper_record get_record(struct sl_findings *f, size_t place)
{
    struct sl_keeper_record record = { 0 };

    if (f == NULL)
        return record;
    enter(f);
    const struct sl_keeper_record *k = record_of(&f->now, &f->vault->keepers[place].id);
    if (k != NULL)
        record = *k;
    sl_gate_unlock(f->gate);
    return record;
}

uint32_t sl_findings_overflowed(struct sl_findings *f)
{
    uint32_t keepers = 0;

    for (size_t i = 0; f != NULL && i < f->vault->keeper_count; i++) {
        const struct sl_keeper_record k = get_record(f, i);
        if (k.overflowed != 0 && k.overflowed >= k.round.verified_since)
            keepers |= 1u << i;
    }
    return keepers;
}

struct sl_round sl_findings_round(struct sl_findings *f, size_t place)
{
    return get_record(f, place).round;
}

void sl_findings_set_round(struct sl_findings *f, size_t place, const struct sl_round *round)
{
    if (f == NULL)
        return;
    enter(f);
    struct sl_keeper_record *k = record_of(&f->now, &f->vault->keepers[place].id);
    if (k != NULL)
        k->round = *round;
    f->rounds_set |= 1u << place;
    f->changed = true;
    sl_gate_unlock(f->gate);
}
