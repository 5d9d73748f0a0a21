/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A searchable set of a keeper's object names, with bounded memory. Each name becomes a keyed hash
 * (a "mark"), which no keeper can choose. When memory is full, the marks are written to a temporary
 * file as one sorted run. At the end the runs are merged and appended to the file, one leading byte
 * at a time. The first two bytes of a mark then select the few marks to read.
 */
#include "transfer/inventory.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/digest.h"
#include "home/scratch.h"
#include "keeper/object_names.h"

#define MARK    SL_NAME_BYTES
#define FIRSTS  256u            /* by one byte */
#define FRONTS  (FIRSTS * 256u) /* by two */
#define AT_ONCE 256u            /* marks that are read: twice those of a front at 100 TB */

struct run { /* in the file, counted in marks: where each first byte begins, then its end */
    uint64_t from[FIRSTS + 1];
};

struct sl_inventory {
    struct sl_inventory_room room;
    struct sl_secret *key;
    struct sl_names held; /* marks */
    uint64_t count, cut;
    struct sl_fd file;
    bool refused; /* the home took no more */
    struct run *runs;
    size_t run_count, run_room;
    uint64_t *fronts; /* once runs are merged: where each begins, then their end */
};

sl_rc sl_inventory_new(const struct sl_inventory_room *room, struct sl_inventory **ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(inventory) *inv = calloc(1, sizeof *inv);

    SL_TRY(sl_have(inv, err));
    inv->room = *room;
    if (room->names < SL_INVENTORY_LEAST)
        inv->room.names = SL_INVENTORY_LEAST;
    inv->refused = room->home == NULL;
    inv->file = (struct sl_fd){ room->home != NULL ? sl_home_os(room->home) : NULL, -1 };
    SL_TRY(sl_secret_new(SL_SHORT_KEY_BYTES, &inv->key, err));
    *ret = SL_TAKE(inv);
    return SL_OK;
}

void sl_inventory_free(struct sl_inventory *inv)
{
    if (inv == NULL)
        return;
    sl_fd_clear(&inv->file);
    sl_secret_free(inv->key);
    sl_names_clear(&inv->held);
    free(inv->runs);
    free(inv->fronts);
    free(inv);
}

static void mark_of(const struct sl_inventory *inv, const struct sl_object *name, bool whole,
                    uint8_t ret[MARK])
{
    uint8_t said[SL_NAME_BYTES + 2] = { (uint8_t)name->kind, whole ? 1 : 0 };

    static_assert(MARK == SL_WIDE_HASH_BYTES);
    memcpy(said + 2, name->name, SL_NAME_BYTES);
    sl_wide_hash(sl_secret_expose(inv->key).at, (struct sl_view){ said, sizeof said }, ret);
}

/* ---- the file ---- */

static bool put(const struct sl_inventory *inv, const struct sl_names *marks, uint64_t at)
{
    return marks->count == 0 || sl_os_pwrite_all(inv->file.os, inv->file.fd, marks->at,
                                                 marks->count * MARK, (off_t)(at * MARK)) == 0;
}

/* From `from` on, and before `until`: *got of them. */
static sl_rc get(const struct sl_inventory *inv, uint64_t from, uint64_t until,
                 uint8_t ret[AT_ONCE][MARK], size_t *got, struct sl_err *err)
{
    *got = until - from < AT_ONCE ? (size_t)(until - from) : AT_ONCE;
    errno = EIO; /* where it ends early */
    if (sl_os_pread_all(inv->file.os, inv->file.fd, ret, *got * MARK, (off_t)(from * MARK)) !=
        (ssize_t)(*got * MARK))
        return sl_fail_errno(
            err, _("cannot read back a temporary file in the key folder: its disk may be failing"));
    return SL_OK;
}

static sl_rc take_back(const struct sl_inventory *inv, uint64_t from, uint64_t until,
                       struct sl_names *to, struct sl_err *err)
{
    uint8_t some[AT_ONCE][MARK];

    for (size_t got = 0; from < until; from += got) {
        SL_TRY(get(inv, from, until, some, &got, err));
        for (size_t i = 0; i < got; i++)
            SL_TRY(sl_names_add(to, some[i], err));
    }
    return SL_OK;
}

static uint64_t end_of_runs(const struct sl_inventory *inv)
{
    return inv->run_count > 0 ? inv->runs[inv->run_count - 1].from[FIRSTS] : 0;
}

/* Where the marks of each value of that byte begin, if sorted ones are put at `at`. */
static void find_beginnings(const struct sl_names *marks, unsigned byte, uint64_t at,
                            uint64_t ret[FIRSTS + 1])
{
    size_t i = 0;

    for (unsigned value = 0; value <= FIRSTS; value++) {
        while (i < marks->count && marks->at[i][byte] < value)
            i++;
        ret[value] = at + i;
    }
}

/* ---- filling ---- */

static bool put_run(struct sl_inventory *inv)
{
    uint64_t at = end_of_runs(inv);
    void *runs = inv->runs;

    if (inv->file.fd < 0 &&
        sl_scratch_file(inv->room.home, inv->room.vault, &inv->file.fd, NULL) != SL_OK)
        return false;
    if (sl_grow(&runs, inv->run_count, &inv->run_room, sizeof *inv->runs, NULL) != SL_OK)
        return false;
    inv->runs = runs;
    sl_names_sort(&inv->held);
    if (!put(inv, &inv->held, at))
        return false;
    find_beginnings(&inv->held, 0, at, inv->runs[inv->run_count++].from);
    inv->held.count = 0;
    return true;
}

sl_rc sl_inventory_add(struct sl_inventory *inv, const struct sl_object *name, bool whole,
                       struct sl_err *err)
{
    uint8_t mark[MARK];

    if (inv->held.count == inv->room.names && !inv->refused)
        inv->refused = !put_run(inv);
    mark_of(inv, name, whole, mark);
    SL_TRY(sl_names_add(&inv->held, mark, err));
    inv->count++;
    inv->cut += whole ? 0 : 1;
    return SL_OK;
}

static int by_second(const void *a, const void *b)
{
    return ((const uint8_t *)a)[1] - ((const uint8_t *)b)[1];
}

/* inv->refused: the home had no room for it. */
static sl_rc merge(struct sl_inventory *inv, uint64_t fronts[FRONTS + 1], struct sl_err *err)
{
    __attribute__((cleanup(sl_names_clear))) struct sl_names same = { 0 };
    uint64_t at = end_of_runs(inv);

    for (size_t first = 0; first < FIRSTS && !inv->refused; first++) {
        same.count = 0;
        for (size_t r = 0; r < inv->run_count; r++)
            SL_TRY(
                take_back(inv, inv->runs[r].from[first], inv->runs[r].from[first + 1], &same, err));
        if (same.count > 0) /* not by fronts: they all have much the same */
            qsort(same.at, same.count, MARK, by_second);
        find_beginnings(&same, 1, at, fronts + first * FIRSTS);
        inv->refused = !put(inv, &same, at);
        at += same.count;
    }
    return SL_OK;
}

static sl_rc settle_runs(struct sl_inventory *inv, struct sl_err *err)
{
    uint64_t *fronts = calloc(FRONTS + 1, sizeof *fronts);

    SL_TRY(sl_have(fronts, err));
    sl_rc rc = merge(inv, fronts, err);
    if (rc == SL_OK && !inv->refused) {
        inv->fronts = fronts;
        return SL_OK;
    }
    free(fronts);
    if (rc == SL_OK)
        rc = take_back(inv, 0, end_of_runs(inv), &inv->held, err);
    sl_fd_clear(&inv->file); /* others may need the room */
    return rc;
}

sl_rc sl_inventory_complete(struct sl_inventory *inv, struct sl_err *err)
{
    sl_rc rc = inv->run_count > 0 ? settle_runs(inv, err) : SL_OK;

    sl_names_sort(&inv->held);
    return rc;
}

static sl_rc add_listed(void *who, const struct sl_object *name, bool whole, struct sl_err *err)
{
    return sl_inventory_add(who, name, whole, err);
}

sl_rc sl_inventory_read(struct sl_inventory *inv, struct sl_keeper *k, enum sl_object_kind kind,
                        struct sl_err *err)
{
    sl_rc rc = sl_names_each(k, kind, add_listed, inv, err);
    sl_rc end = sl_inventory_complete(inv, rc == SL_OK ? err : NULL);

    return rc != SL_OK ? rc : end;
}

/* ---- asking ---- */

uint64_t sl_inventory_count(const struct sl_inventory *inv)
{
    return inv->count;
}

static sl_rc has(const struct sl_inventory *inv, const struct sl_object *name, bool whole,
                 bool *ret, struct sl_err *err)
{
    uint8_t mark[MARK], some[AT_ONCE][MARK];

    mark_of(inv, name, whole, mark);
    *ret = sl_names_have(&inv->held, mark);
    if (inv->fronts == NULL)
        return SL_OK;
    const uint64_t *front = &inv->fronts[mark[0] * FIRSTS + mark[1]];
    size_t got = 0;
    for (uint64_t from = front[0]; from < front[1] && !*ret; from += got) {
        SL_TRY(get(inv, from, front[1], some, &got, err));
        for (size_t i = 0; i < got && !*ret; i++)
            *ret = memcmp(some[i], mark, MARK) == 0;
    }
    return SL_OK;
}

sl_rc sl_inventory_find(const struct sl_inventory *inv, const struct sl_object *name,
                        enum sl_stock *ret, struct sl_err *err)
{
    bool whole = false, cut = false;

    SL_TRY(has(inv, name, true, &whole, err));
    if (!whole && inv->cut > 0)
        SL_TRY(has(inv, name, false, &cut, err));
    *ret = whole ? SL_STOCK_WHOLE : cut ? SL_STOCK_CUT : SL_STOCK_NONE;
    return SL_OK;
}
