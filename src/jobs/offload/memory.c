/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Divides the memory budget of an offload. Pack and shard buffers get what remains after the data
 * that grows with the card's files and clips. The figures were measured with /proc/PID/smaps;
 * tests/story/49 checks the total.
 *
 * With any 3 of 5 keepers, an offload holds three packs (60 MiB) and one shard for each keeper.
 * A fourth pack would exceed 128 MiB.
 */
#include "offload/internal.h"
#include "transfer/handle_pool.h"

/* Of 128 MiB, and of 64. The rest is there for any card: libraries, and buffers for the second
 * reading and for proofs. */
#define MEMORY_BYTES      (88u << 20)
#define MEMORY_LOW_BYTES  (34u << 20)
/* With --low-memory, of what keepers take at least: above the first it is tight, the second is all
 * that leaves the card its share. */
#define KEEPERS_TIGHT     (30u << 20)
#define KEEPERS_MOST      (39u << 20)
/* Up to so much of that, a flight has all its shards; with --low-memory: */
#define KEEPERS_WHOLE     (64u << 20)
#define KEEPERS_WHOLE_LOW (36u << 20)
#define LANE_BYTES        (512u << 10) /* its thread, and what it reads back */

#define NAME_BYTES   128u /* of any file, with its hashes, while its folder is under way */
#define FOLDER_BYTES (UINT64_C(7) * SL_SORTED_HELD_BYTES) /* at most: the rest is put aside */
#define SMALL_BYTES  (1u << 20) /* of longer files a part has too few to count */
#define LINE_BYTES   256u       /* of a manifest, without its path */
#define LINE_TIMES   4u         /* as much goes to packing the lines, and to the flights' notes */

static size_t least(uint64_t a, uint64_t b)
{
    return (size_t)(a < b ? a : b);
}

/* ---- the keepers ---- */

/* One flight, and what it takes for its shards to leave. */
static size_t memory_with(const struct offload *o, size_t shards)
{
    return (shards + 1) * SL_FULL_BYTES + o->seat_count * LANE_BYTES +
           sl_hands_memory(o->in->vault, 1);
}

/* To make a shard twice is more work, and lanes wait for rooms: so only where it has to
 * be. The spool gets a room of its own then. */
bool sl_offload_is_lean(const struct offload *o)
{
    return o->in->vault->need + 1u < o->seat_count &&
           memory_with(o, o->seat_count) > (o->in->low_memory ? KEEPERS_WHOLE_LOW : KEEPERS_WHOLE);
}

static size_t flight_bytes(const struct offload *o)
{
    const size_t need = o->in->vault->need;

    return (sl_offload_is_lean(o) || o->seat_count < need ? need : o->seat_count) * SL_FULL_BYTES;
}

static size_t memory_of_keepers(const struct offload *o)
{
    return memory_with(o, flight_bytes(o) / SL_FULL_BYTES + (sl_offload_is_lean(o) ? 1 : 0));
}

void sl_offload_tell_memory(const struct offload *o)
{
    if (o->in->low_memory && memory_of_keepers(o) > KEEPERS_MOST)
        sl_hands_tell_memory(o->in->vault, o->in->voice);
}

/* ---- the card ---- */

/* 4 MiB are some 16,000 files. */
size_t sl_offload_manifest_bytes(const struct offload *o)
{
    if (!o->in->low_memory)
        return 4u << 20;
    return memory_of_keepers(o) > KEEPERS_TIGHT ? 512u << 10 : 2u << 20;
}

void sl_offload_weigh(struct offload *o, const struct sl_card_item *item)
{
    if (item->type != SL_CARD_FILE || item->stamp.size < SMALL_BYTES)
        o->short_lines += LINE_BYTES + sl_card_path(item).len;
}

static size_t memory_of_card(const struct offload *o)
{
    const size_t at_once = o->in->low_memory ? SL_CARD_AT_ONCE_LOW : SL_CARD_AT_ONCE;

    return least(o->identity.totals.files * NAME_BYTES, FOLDER_BYTES) +
           least(o->short_lines, sl_offload_manifest_bytes(o)) * LINE_TIMES +
           least(o->lists.bytes, SL_PAGER_HELD_BYTES) + sl_glances_memory(o->reports.glances) +
           sl_refer_memory(o) + (o->seconds[CHECK_WORKERS] != NULL ? at_once : 0);
}

/* ---- what is left ---- */

static size_t budget_of(const struct offload *o)
{
    size_t all = o->in->low_memory ? MEMORY_LOW_BYTES : MEMORY_BYTES;
    size_t others = memory_of_card(o) + sl_hands_memory(o->in->vault, 1);

    if (sl_offload_is_lean(o)) /* the spool's room; and more lanes than these figures are of */
        others += SL_FULL_BYTES + o->seat_count * LANE_BYTES;

    return all > others ? all - others : 0;
}

/* Room for a shard of its own for every lane, where that leaves a flight; one in any case. */
size_t sl_offload_rooms(const struct offload *o)
{
    size_t budget = budget_of(o), one = flight_bytes(o);

    if (sl_offload_is_lean(o) && budget >= FLIGHTS_MAX * (one + SL_SPOOL_ROOM))
        one *= FLIGHTS_MAX; /* its lanes are too many for a room each: flights come first */
    size_t count = budget > one ? (budget - one) / SL_SPOOL_ROOM : 0;

    if (o->in->one_thread)
        return 1;
    count = count < 1 ? 1 : count;
    return count < o->seat_count ? count : o->seat_count;
}

/* What is left beside the rooms; but one flight there is. One thread never has more than one in
 * hand. */
size_t sl_offload_flights(const struct offload *o)
{
    size_t budget = budget_of(o), one = flight_bytes(o);
    size_t rooms = sl_offload_rooms(o) * SL_SPOOL_ROOM;
    size_t count = budget > rooms ? (budget - rooms) / one : 0;

    return count < 1 || o->in->one_thread ? 1 : count > FLIGHTS_MAX ? FLIGHTS_MAX : count;
}
