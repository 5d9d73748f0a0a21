/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How many packs are under way. A run shows its true peak only where keepers happen to lag, so the
 * sharing is tested by itself: any 3 of 5 folders.
 */
#include "check.h"
#include "offload/internal.h"

struct sharing {
    struct sl_vault vault;
    struct sl_offload_args in;
    struct offload o;
};

/* Until the next call. */
static struct offload *card_of(unsigned files, uint64_t bytes_each)
{
    static struct sharing s;
    static struct sl_card_item item = { .type = SL_CARD_FILE, .path_bytes = 20 };

    memset(&s, 0, sizeof s);
    s.vault.need = 3;
    s.in.vault = &s.vault;
    s.o.args = &s.in;
    s.o.slot_count = 5;
    s.o.identity.totals.files = files;
    item.stamp.size = bytes_each;
    for (unsigned i = 0; i < files; i++)
        sl_offload_add_to_memory_estimate(&s.o, &item);
    return &s.o;
}

static void flights__are_all_there_for_clips_and_large_frames(void)
{
    CHECK_EQ(sl_offload_pack_buffer_count(card_of(300, 1u << 30)), PACK_BUFFERS_MAX);
    CHECK_EQ(sl_offload_pack_buffer_count(card_of(300000, 8u << 20)), PACK_BUFFERS_MAX);
    CHECK_EQ(sl_offload_pack_buffer_count(card_of(3000, 1000)), PACK_BUFFERS_MAX);
}

static void flights__give_way_to_the_manifest_of_small_files(void)
{
    CHECK_EQ(sl_offload_pack_buffer_count(card_of(12000, 1000)), PACK_BUFFERS_MAX - 1);
    CHECK_EQ(sl_offload_pack_buffer_count(card_of(1000000, 0)), PACK_BUFFERS_MAX - 1);
    CHECK_EQ(sl_offload_shard_buffer_count(card_of(1000000, 0)), 5);
}

static void flights__give_way_to_what_earlier_rolls_hold(void)
{
    struct offload *o = card_of(60000, 8u << 20);
    struct sl_reuse e = { .file_count = 60000 };

    e.files = calloc(e.file_count, sizeof *e.files);
    for (size_t i = 0; e.files != NULL && i < e.file_count; i++)
        e.files[i].count = 1;
    o->reuse = &e;
    CHECK(e.files != NULL && sl_offload_pack_buffer_count(o) == PACK_BUFFERS_MAX - 1);
    o->reuse = NULL;
    free(e.files);
}

static void shards__are_made_twice_only_where_they_do_not_fit(void)
{
    struct offload *o = card_of(300, 1u << 30);

    CHECK(!sl_offload_uses_lazy_parity(o));
    o->slot_count = SL_KEEPERS_MAX;
    CHECK(sl_offload_uses_lazy_parity(o));
    CHECK_EQ(sl_offload_pack_buffer_count(o), PACK_BUFFERS_MAX);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(flights__are_all_there_for_clips_and_large_frames),
        CASE(flights__give_way_to_the_manifest_of_small_files),
        CASE(flights__give_way_to_what_earlier_rolls_hold),
        CASE(shards__are_made_twice_only_where_they_do_not_fit),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
