/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who gets the memory of an offload. Flights and rooms have what is left by all that grows with the
 * card's files and clips. The figures are by /proc/PID/smaps; tests/story/49 holds the sum.
 */
#include <stdio.h>

#include "base/say.h"
#include "fleet/handles.h"
#include "offload/inside.h"

/* Of 128 MiB, and of 64. The rest is there for any card: libraries, and buffers for the second
 * reading and for proofs. */
#define MEMORY_BYTES     (88u << 20)
#define MEMORY_LOW_BYTES (34u << 20)
/* With --low-memory, of what keepers take at least: above the first it is tight, the second is all
 * that leaves the card its share. */
#define KEEPERS_TIGHT    (30u << 20)
#define KEEPERS_MOST     (39u << 20)
#define LANE_BYTES       (512u << 10) /* its thread, and what it reads back */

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

static size_t flight_bytes(const struct offload *o)
{
    unsigned need = o->in->vault->need;
    size_t more = o->seat_count > need ? o->seat_count - need : 0;

    return (need + more) * (size_t)SL_FULL_BYTES;
}

static size_t memory_of_keepers(const struct offload *o)
{
    return flight_bytes(o) + SL_SPOOL_ROOM + o->seat_count * LANE_BYTES +
           sl_hands_memory(o->in->vault, 1);
}

void sl_offload_tell_memory(const struct offload *o)
{
    char text[300];

    if (!o->in->low_memory || memory_of_keepers(o) <= KEEPERS_MOST)
        return;
    (void)snprintf(text, sizeof text,
                   _("--low-memory may take more than 64 MiB here: each keeper takes 4 MiB, and "
                     "there are %zu"),
                   o->seat_count);
    o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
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

    return all > others ? all - others : 0;
}

/* Room for a shard of its own for every lane, where that leaves a flight; one in any case. */
size_t sl_offload_rooms(const struct offload *o)
{
    size_t budget = budget_of(o), one = flight_bytes(o);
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
