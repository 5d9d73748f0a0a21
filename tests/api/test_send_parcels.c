/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `send --parcels` after a kill or a full disk at each write, and its plans for a large production.
 */
#include "fake/os_fault.h"
#include "fake/world.h"
#include "packing/run.h"
#include "parcel/reader.h"
#include "sample.h"

#define SHORT_STRIDE 11u
#define LARGE_PACKS  480000u /* 2 TB at k = 1 */

static size_t entries_before_roll;

static void start_with_two_packs(struct world *w)
{
    struct sl_verdict verdict;

    world_new(w, 2, 1);
    entries_before_roll = world_count(w, "keepers", "s");
    world_file(w, "card/a", 1, 5000000);
    CHECK_EQ(world_offload(w, NULL, "A001", &verdict), SL_OK);
}

static sl_rc send_parcels(struct world *w, const struct sl_os *os, const char *folder, bool courier,
                          struct sl_parcels_sent *ret)
{
    const struct sl_parcels_send job = { .at = world_on_set(w),
                                         .folder = world_path(w, folder),
                                         .parcel_bytes = SL_SHARD_BYTES,
                                         .courier = courier };
    struct sl *sl = world_start(w, os);

    sl_parcels_sent_clear(ret);
    return sl == NULL ? w->rc : world_finish(w, sl, sl_write_parcels(sl, &job, ret, &w->err));
}

/* Every file in the folder must be a whole parcel. */
static size_t count_objects(const struct world *w, const char *folder, enum sl_object_kind kind)
{
    char *names[16];
    const size_t files = world_names(world_path(w, folder), names, 16);
    size_t count = 0;

    for (size_t i = 0; i < files; i++) {
        SL_AUTO_CLEAR(parcel_reader) reader = { 0 };
        CHECK_EQ(sl_parcel_reader_open(sl_os_real(), SL_OS_CWD,
                                       folder_path(world_path(w, folder), names[i]), &reader, NULL),
                 SL_OK);
        CHECK(reader.whole_count > 0 && reader.whole_count == reader.label.capacity);
        for (size_t k = 0; k < reader.whole_count; k++)
            count += reader.label.objects[k].object.kind == kind;
        free(names[i]);
    }
    return count;
}

static void check_folder(const struct world *w, const char *folder, size_t shards)
{
    CHECK_EQ(count_objects(w, folder, SL_OBJECT_SHARD), shards);
    /* Each twin has one copy of the roll's entries, and both copies of the others. */
    CHECK_EQ(count_objects(w, folder, SL_OBJECT_ENTRY),
             world_count(w, "keepers", "s") + entries_before_roll);
}

static void fail_each_write(enum fault_how how, int error, bool courier)
{
    static struct os_fault fault;
    SL_AUTO_CLEAR(parcels_sent) sent = { 0 };
    struct world w;
    unsigned at = sample_first(1, SHORT_STRIDE);

    start_with_two_packs(&w);
    world_freeze(&w);
    for (bool was_hit = true; was_hit; at += sample_step(1, SHORT_STRIDE)) {
        os_fault_start(&fault, FAULT_WRITES & ~FAULT_BIT(CALL_OPEN), how, at, error);
        if (send_parcels(&w, &fault.os, "out", courier, &sent) != SL_OK)
            CHECK_EQ(send_parcels(&w, NULL, "out", courier, &sent), SL_OK);
        was_hit = os_fault_hit(&fault);
        CHECK(sent.roll_count == 1 && sent.rolls[0].state == SL_PARCELS_PACKED &&
              sent.rolls[0].last_parcel == (courier ? SL_PARCEL_COURIER_BASE : 0) + 4);
        check_folder(&w, "out", 2);
        folder_remove(world_path(&w, "out"));
        world_thaw(&w);
    }
    CHECK(at > 40);
    world_end(&w);
}

static void send__continues_after_a_kill_at_each_write(void)
{
    fail_each_write(FAULT_KILL, EIO, false);
}

static void courier__continues_after_a_full_disk_at_each_write(void)
{
    fail_each_write(FAULT_EVER, ENOSPC, true);
}

static uint64_t free_bytes;

static int report_space(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = sl_os_real()->space(self, fd, ret);

    ret->free_bytes = free_bytes;
    return rc;
}

static void courier__fills_one_disk_after_another(void)
{
    SL_AUTO_CLEAR(parcels_sent) sent = { 0 };
    struct sl_os os = *sl_os_real();
    struct world w;

    start_with_two_packs(&w);
    os.space = report_space;
    free_bytes = 0;
    CHECK_EQ(send_parcels(&w, &os, "none", true, &sent), SL_E_RETRY);
    CHECK(sent.full && sent.parcel_count == 0);
    free_bytes = 10000000;
    CHECK_EQ(send_parcels(&w, &os, "first", true, &sent), SL_E_RETRY);
    CHECK(sent.full && sent.left_bytes >= SL_SHARD_BYTES);
    CHECK_EQ(send_parcels(&w, &os, "second", true, &sent), SL_OK);
    CHECK(sent.roll_count == 1 && sent.rolls[0].state == SL_PARCELS_PACKED);
    check_folder(&w, "first", 1);
    check_folder(&w, "second", 1);
    world_end(&w);
}

/* The ids count from the roll's end, so a longer roll shifts the position of every pack. */
static sl_rc get_invented_id(struct sl_source *s, size_t roll, uint64_t pack, struct sl_id *ret,
                             struct sl_err *)
{
    const uint64_t from_end = s->rolls[roll].packs - pack;

    *ret = (struct sl_id){ 0 };
    memcpy(ret->bytes, &from_end, sizeof from_end);
    return SL_OK;
}

/* Plans a roll of invented packs, and records its parcels as written. Returns how many packs it
 * planned, of which the first must be the roll's first. */
static size_t plan_invented_roll(struct sl *sl, const struct world *w, uint64_t packs)
{
    const struct sl_parcels_send job = { .at = world_on_set(w),
                                         .folder = world_path(w, "out"),
                                         .budget = UINT64_MAX };
    static struct sl_source_kind kind;
    SL_AUTO_CLEAR(parcels_sent) sent = { 0 };
    SL_AUTO_CLEAR(packing) run = { 0 };

    world_must(sl_packing_open(sl, &job, &sent, &run, NULL) == SL_OK, "open");
    kind = *run.source->kind;
    kind.get_pack_id = get_invented_id;
    kind.count_unknown_packs = NULL;
    run.source->kind = &kind;
    run.source->rolls[0].packs = packs;
    world_must(sl_packing_index_packs(&run, NULL) == SL_OK &&
                   sl_packing_open_output_folder(&run, NULL) == SL_OK &&
                   sl_packing_prepare_output_folder(&run, NULL) == SL_OK &&
                   sl_entry_listing_scan_keepers(&run, NULL) == SL_OK &&
                   sl_packing_plan_parcels_to_write(&run, NULL) == SL_OK,
               "plan");
    CHECK(sent.left_bytes == 0 && run.rolls[0].waiting.at[0] == 0);
    for (size_t i = 0; i < run.record.parcel_count; i++)
        run.record.parcels[i].state = SL_RECORDED_WRITTEN;
    CHECK_EQ(sl_packing_save_parcel_record(&run, NULL), SL_OK);
    return run.rolls[0].waiting.count;
}

static void plan__knows_two_terabytes_by_id_in_little_memory(void)
{
    struct sl_os os = *sl_os_real();
    struct world w;

    start_with_two_packs(&w);
    os.space = report_space;
    free_bytes = UINT64_C(1) << 50;
    struct sl *sl = world_start(&w, &os);
    CHECK_EQ(plan_invented_roll(sl, &w, LARGE_PACKS), LARGE_PACKS);
    CHECK_EQ(plan_invented_roll(sl, &w, LARGE_PACKS + 64), 64);
    CHECK_EQ(world_finish(&w, sl, SL_OK), SL_OK);
#ifndef CHECK_SANITIZED
    printf("# peak: %u MiB\n", (unsigned)(os.peak_bytes(os.self) >> 20));
    CHECK(os.peak_bytes(os.self) < UINT64_C(128) << 20);
#endif
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(plan__knows_two_terabytes_by_id_in_little_memory),
        CASE(courier__fills_one_disk_after_another),
        CASE(send__continues_after_a_kill_at_each_write),
        CASE(courier__continues_after_a_full_disk_at_each_write),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
