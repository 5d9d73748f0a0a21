/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A write-only machine finds k good shards of each pack through its packing lists, however the
 * offload went (home/packing_list.h).
 */
#include <glob.h>

#include "api/guided_offload_fixture.h"
#include "open_production/open.h"
#include "packing/source.h"
#include "update/roll_index.h"
#include "update/update.h"

#define TWO_PACKS 4500000u /* with k = 1 */
#define ENTRIES   "keepers/1/*/s/*/*"

static struct world w;
static struct world_os os;
static struct sl_verdict verdict;
static struct {
    struct sl_source_roll rolls[4];
    size_t roll_count, unreadable, shards, described;
    struct sl_id pack_ids[8];
    uint64_t packs, unknown;
    uint32_t damaged;
} found;

static sl_rc count_shard(void *, const struct sl_source_shard *, struct sl_view bytes,
                         struct sl_err *)
{
    CHECK_EQ(bytes.len, SL_SHARD_BYTES);
    found.shards++;
    return SL_OK;
}

/* Counts the described copies that the first keeper has. */
static sl_rc count_entry(void *ctx, const struct sl_source_entry *entry, struct sl_err *)
{
    struct sl_source *s = ctx;
    struct sl_object name = { .kind = SL_OBJECT_ENTRY };
    struct sl_keeper *first = sl_source_get_disk_keeper(s, 0);
    bool exists = false;

    memcpy(name.name, entry->name, sizeof name.name);
    if (first != NULL && sl_id_equal(&entry->keeper, &s->prod->vault->keepers[0].id))
        CHECK_EQ(sl_keeper_has_object(first, &name, &exists, NULL), SL_OK);
    found.described += exists;
    return SL_OK;
}

static sl_rc read_source(struct sl *sl, const struct sl_key_location *at, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(source) *s = NULL;

    memset(&found, 0, sizeof found);
    SL_TRY(sl_production_open(sl, at, &prod, err));
    SL_TRY(sl_source_open_sendable_rolls(sl, &prod, &s, err));
    SL_TRY(sl_source_count_footage_left_out(s, &found.unknown, err));
    SL_TRY(s->kind->describe_entries(s, count_entry, s, err));
    found.roll_count = s->roll_count;
    found.unreadable = s->unreadable_rolls;
    for (size_t i = 0; i < s->roll_count; i++) {
        found.rolls[i] = s->rolls[i];
        for (uint64_t pack = 0; pack < s->rolls[i].packs; pack++) {
            SL_TRY(sl_source_get_pack_id(s, i, pack, &found.pack_ids[found.packs++], err));
            SL_TRY(sl_source_read_shards_of_pack(s, i, pack, count_shard, NULL, err));
        }
    }
    found.damaged = s->damaged;
    CHECK_EQ(found.shards, found.packs * prod.vault->need);
    return SL_OK;
}

/* Reads every pack of every roll, and fills `found`. */
static sl_rc read_all(struct world *world, const struct sl_os *system)
{
    const struct sl_key_location at = world_on_set(world);
    struct sl *sl = world_start(world, system);

    return world_finish(world, sl, read_source(sl, &at, &world->err));
}

static bool newest_roll_is(const struct sl_verdict *v)
{
    const struct sl_source_roll *r = &found.rolls[found.roll_count > 0 ? found.roll_count - 1 : 0];

    return strcmp(r->number, v->number) == 0 && r->packs == v->packs && r->is_finished &&
           !r->has_gaps && !r->is_proxy;
}

static void begin(unsigned keepers, unsigned need, size_t bytes)
{
    world_new(&w, keepers, need);
    world_file(&w, "card/a.bin", 1, bytes);
    (void)world_os_start(&os);
}

/* Flips one bit of a file that matches the pattern. */
static void flip(const char *pattern, size_t index)
{
    glob_t files = { 0 };
    uint8_t byte = 0;

    world_must(glob(world_path(&w, pattern), 0, NULL, &files) == 0, pattern);
    const int fd = open(files.gl_pathv[index], O_RDWR | O_CLOEXEC);
    CHECK_EQ(pread(fd, &byte, 1, 4200), 1);
    byte ^= 1;
    CHECK_EQ(pwrite(fd, &byte, 1, 4200), 1);
    (void)close(fd);
    globfree(&files);
}

static size_t count_files(const char *pattern)
{
    glob_t files = { 0 };

    (void)glob(world_path(&w, pattern), 0, NULL, &files);
    const size_t count = files.gl_pathc;
    globfree(&files);
    return count;
}

/* PLIST-9 */
static void source__describes_entries_without_the_lists_or_else_from_them(void)
{
    begin(2, 1, 1000);
    const size_t of_setup = count_files(ENTRIES);
    CHECK_EQ(world_offload(&w, NULL, "A001", &verdict), SL_OK);
    for (int is_old = 0; is_old <= 1; is_old++) {
        const size_t expected = is_old ? verdict.parts : count_files(ENTRIES) - of_setup;
        glob_t files = { 0 };
        CHECK_EQ(read_all(&w, NULL), SL_OK);
        CHECK(found.described == expected && found.rolls[0].has_undescribed_entries == is_old);
        flip("on-set/*/*/packing/*/*.list", 0);
        CHECK_EQ(read_all(&w, NULL), SL_E_MISSING);
        CHECK(found.described == expected && found.rolls[0].has_undescribed_entries == is_old);
        flip("on-set/*/*/packing/*/*.list", 0);
        world_must(glob(world_path(&w, "on-set/*/*/packing/*/entries"), 0, NULL, &files) == 0,
                   "names");
        CHECK_EQ(unlink(files.gl_pathv[0]), 0);
        globfree(&files);
    }
    world_end(&w);
}

/* PLIST-1 */
static void sound__goes_early_until_it_has_proxies(void)
{
    struct sl_production prod = { 0 };

    begin(2, 1, 1000);
    world_file(&w, "card/take.WAV", 2, 9000);
    CHECK_EQ(world_offload(&w, NULL, "S001", &verdict), SL_OK);
    CHECK(read_all(&w, NULL) == SL_OK && found.rolls[0].goes_early);
    const struct sl_key_location at = world_on_set(&w);
    struct sl *sl = world_start(&w, NULL);
    world_must(sl_production_open(sl, &at, &prod, &w.err) == SL_OK, "key folder");
    const sl_rc rc = sl_update_clear_early_flag(prod.home, prod.vault, verdict.number, &w.err);
    sl_production_clear(&prod);
    CHECK_EQ(world_finish(&w, sl, rc), SL_OK);
    CHECK(read_all(&w, NULL) == SL_OK && !found.rolls[0].goes_early);
    world_end(&w);
}

/* PLIST-4 */
static void source__replaces_a_rotten_shard_or_names_the_disk_to_plug_in(void)
{
    begin(3, 2, 1000);
    CHECK_EQ(world_offload(&w, NULL, "A001", &verdict), SL_OK);
    flip("keepers/1/*/f/*/*", 0);
    CHECK_EQ(read_all(&w, NULL), SL_OK);
    CHECK(newest_roll_is(&verdict) && found.damaged == 1 && world_said(&w, "'k1'"));
    world_hide(&w, 3, true);
    CHECK_EQ(read_all(&w, NULL), SL_E_RETRY);
    CHECK(world_said(&w, "'k3'"));
    flip("keepers/2/*/f/*/*", 0);
    CHECK_EQ(read_all(&w, NULL), SL_E_BROKEN);
    world_end(&w);
}

static void source__follows_the_spool_and_skips_a_left_out_disk(void)
{
    begin(3, 1, 1000);
    struct sl_offload job = world_offload_job(&w);
    job.without = (const char *[]){ "k1" };
    job.without_count = 1;
    world_hide(&w, 2, true);
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &verdict), SL_E_UNSAFE);
    world_hide(&w, 2, false);
    world_hide(&w, 3, true);
    CHECK_EQ(read_all(&w, NULL), SL_OK);
    CHECK(newest_roll_is(&verdict) && found.damaged == 0 && found.rolls[0].keepers == 6);
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
    world_hide(&w, 2, true); /* SHOOT-3: that send has updated the disk that was left out. */
    CHECK_EQ(read_all(&w, NULL), SL_OK);
    CHECK(found.packs == 1 && found.damaged == 0 && found.unknown == 0);
    world_end(&w);
}

static void misread_first_shard(struct world_os *self, const char *path, const struct iovec *to,
                                ssize_t, off_t)
{
    if (strstr(path, "/keepers/1/") == NULL || strstr(path, "/f/") == NULL)
        return;
    *(uint8_t *)to->iov_base ^= 1;
    self->saw = NULL;
    flip("keepers/1/*/f/*/*", 0);
}

/* PLIST-14: the first attempt stays at the keeper. */
static void list__has_the_name_of_a_second_attempt(void)
{
    begin(2, 1, 1000);
    os.saw = misread_first_shard;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &verdict), SL_OK);
    CHECK_EQ(read_all(&w, NULL), SL_OK);
    CHECK(os.saw == NULL && newest_roll_is(&verdict) && found.damaged == 0);
    CHECK(count_files("keepers/1/*/f/*/*") == 2 && found.unknown == 0);
    world_end(&w);
}

/* With many keepers and little memory, the upload threads compute the parity shards. */
static void list__has_parity_that_was_computed_late(void)
{
    begin(12, 3, 1000);
    w.low_memory = w.threads = true;
    CHECK_EQ(world_offload(&w, NULL, "A001", &verdict), SL_OK);
    for (unsigned keeper = 1; keeper <= 9; keeper++)
        world_hide(&w, keeper, true);
    CHECK_EQ(read_all(&w, NULL), SL_OK);
    CHECK(newest_roll_is(&verdict));
    world_end(&w);
}

static void list__is_written_by_a_guided_offload_in_a_browser(void)
{
    desk_found();
    desk_reset();
    desk_system(true);
    CHECK_EQ(desk_offload("A001"), SL_OK);
    desk_plug_all();
    CHECK_EQ(read_all(&desk.w, &desk.m.os), SL_OK);
    CHECK(newest_roll_is(&desk.v) && found.damaged == 0 && found.unknown == 0);
    CHECK(found.described >= desk.v.parts + 3 && !found.rolls[0].has_undescribed_entries);
    desk_end();
}

static unsigned steps_left;

/* A step is the moment before or after a rename among the lists. A plan needs no steps of its own,
 * because a list follows it. */
static int rename_or_die(void *self, int dir, const char *from, int to_dir, const char *to,
                         bool replace)
{
    const bool counts =
        strstr(world_os_path(to_dir), "/packing") != NULL && strstr(to, ".plan") == NULL;

    if (counts && --steps_left == 0)
        _exit(WORLD_KILLED);
    const int rc = world_os_renameat(self, dir, from, to_dir, to, replace);
    if (counts && --steps_left == 0)
        _exit(WORLD_KILLED);
    return rc;
}

static void offload_until_killed(void *)
{
    os.jump_ns = WORLD_PART_NS;
    os.fault.os.renameat = rename_or_die;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_OK);
}

/* PLIST-2, PLIST-14 */
static void list__is_whole_after_a_kill_and_no_pack_changes(void)
{
    begin(2, 1, TWO_PACKS);
    world_freeze(&w);
    for (steps_left = 1; world_apart(offload_until_killed, NULL) == WORLD_KILLED; steps_left++) {
        CHECK_EQ(read_all(&w, NULL), SL_OK);
        const typeof(found) before = found;
        if (found.rolls[0].is_finished)
            CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
        CHECK_EQ(world_offload(&w, NULL, "A001", &verdict), SL_OK);
        CHECK(strstr(w.heard, "packing list") == NULL);
        CHECK_EQ(read_all(&w, NULL), SL_OK);
        CHECK(found.roll_count == 1 && newest_roll_is(&verdict));
        CHECK(before.unknown == 0 && found.unknown == 0);
        CHECK(memcmp(before.pack_ids, found.pack_ids, before.packs * sizeof(struct sl_id)) == 0);
        CHECK(found.described >= verdict.parts + 3); /* The others: opening, verdict and closing. */
        world_thaw(&w);
    }
    CHECK(steps_left > 8);
    world_end(&w);
}

/* PLIST-3, PLIST-5 */
static void offload__is_safe_without_a_list_and_the_source_says_so(void)
{
    begin(2, 1, 1000);
    os.full[0] = "/packing";
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_OK);
    CHECK(world_said(&w, "packing list"));
    for (size_t rolls = 1; rolls <= 3; rolls++) {
        world_file(&w, "card/a.bin", 2, rolls);
        CHECK_EQ(world_offload(&w, NULL, "A002", &verdict), SL_OK);
        CHECK_EQ(read_all(&w, NULL), SL_OK);
        CHECK(found.roll_count == rolls && newest_roll_is(&verdict) && found.unknown == 1);
    }
    /* The same key on another computer has no lists at all. */
    folder_remove(world_path(&w, "on-set/productions/film/packing"));
    CHECK_EQ(read_all(&w, NULL), SL_OK);
    CHECK(found.roll_count == 0 && found.unknown == 4);
    world_end(&w);
}

/* PLIST-5 */
static void source__never_takes_a_roll_with_a_damaged_list_for_whole(void)
{
    begin(2, 1, TWO_PACKS);
    os.jump_ns = WORLD_PART_NS;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &verdict), SL_OK);
    CHECK(verdict.parts >= 2);
    for (size_t i = 0; i < verdict.parts; i++) {
        flip("on-set/*/*/packing/*/*.list", i);
        /* The index still knows the roll's size, and a last part without packs is not needed. */
        const sl_rc rc = read_all(&w, NULL);
        CHECK(rc == SL_E_MISSING || (rc == SL_OK && found.shards == verdict.packs));
        flip("on-set/*/*/packing/*/*.list", i);
    }
    CHECK_EQ(unlink(world_path(&w, "on-set/productions/film/packing/index")), 0);
    for (size_t i = 0; i < verdict.parts; i++) {
        flip("on-set/*/*/packing/*/*.list", i);
        CHECK_EQ(read_all(&w, NULL), SL_OK);
        CHECK(found.unreadable == 1 && (found.rolls[0].has_gaps || !found.rolls[0].is_finished));
        flip("on-set/*/*/packing/*/*.list", i);
    }
    world_end(&w);
}

/* Version 1 kept the lists of all rolls in one folder, without an index. */
static void source__finds_lists_in_the_top_folder(void)
{
    glob_t files = { 0 };
    char to[100];

    begin(2, 1, 1000);
    CHECK_EQ(world_offload(&w, NULL, "A001", &verdict), SL_OK);
    world_must(glob(world_path(&w, "on-set/*/*/packing/*/*.list"), 0, NULL, &files) == 0, "list");
    (void)snprintf(to, sizeof to, "on-set/productions/film/packing%s",
                   strrchr(files.gl_pathv[0], '/'));
    CHECK_EQ(rename(files.gl_pathv[0], world_path(&w, to)), 0);
    CHECK_EQ(unlink(world_path(&w, "on-set/productions/film/packing/index")), 0);
    globfree(&files);
    CHECK_EQ(read_all(&w, NULL), SL_OK);
    CHECK(found.roll_count == 1 && newest_roll_is(&verdict) && found.unknown == 0);
    world_end(&w);
}

static void plant_shard(const uint8_t prefix[SL_PACKING_LIST_PREFIX_BYTES])
{
    glob_t folders = { 0 };
    struct sl_object name = { .kind = SL_OBJECT_SHARD };
    char text[SL_OBJECT_TEXT], path[200];

    memcpy(name.name, prefix, SL_PACKING_LIST_PREFIX_BYTES);
    sl_object_name_text(&name, text);
    world_must(glob(world_path(&w, "keepers/1/*/f"), 0, NULL, &folders) == 0, "keeper");
    (void)snprintf(path, sizeof path, "%s%s", strstr(folders.gl_pathv[0], "keepers/1/"), text + 1);
    world_file(&w, path, 1, 1);
    globfree(&folders);
}

/* The plan's first two names may be those of real shards. */
static void plant_sample_of_plan(void *ctx, struct sl_view names)
{
    for (size_t i = 2; i < names.len / SL_PACKING_LIST_PREFIX_BYTES; i++) {
        const uint8_t *name = names.at + i * SL_PACKING_LIST_PREFIX_BYTES;
        if (name[0] >= SL_ROLL_INDEX_SAMPLE_PREFIXES)
            continue;
        plant_shard(name);
        ++*(size_t *)ctx;
    }
}

static size_t plant_abandoned_shards(void)
{
    struct sl_production prod = { 0 };
    struct sl_packing_lists *lists = NULL;
    const struct sl_key_location at = world_on_set(&w);
    struct sl *sl = world_start(&w, NULL);
    size_t count = 0;

    world_must(sl_production_open(sl, &at, &prod, &w.err) == SL_OK &&
                   sl_packing_lists_open(prod.home, prod.vault, false, &lists, &w.err) == SL_OK,
               "key folder");
    const sl_rc rc = sl_packing_lists_each_plan(lists, plant_sample_of_plan, &count, &w.err);
    sl_packing_lists_free(lists);
    sl_production_clear(&prod);
    CHECK_EQ(world_finish(&w, sl, rc), SL_OK);
    return count;
}

static int report_a_large_disk(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = world_os_space(self, fd, ret);

    ret->free_bytes = ret->total_bytes = UINT64_C(1) << 40;
    return rc;
}

static void die_at_second_keeper(struct world_os *, const char *path, const struct iovec *, ssize_t,
                                 off_t)
{
    if (strstr(path, "/keepers/2/") != NULL && strstr(path, "/f/") != NULL)
        _exit(WORLD_KILLED);
}

static void offload_one_pack(void *)
{
    os.fault.os.space = report_a_large_disk;
    os.saw = die_at_second_keeper;
    (void)world_offload(&w, &os.fault.os, "A001", NULL);
}

/* PLIST-14, and SHOOT-11: a full listing would count 9. The killed offload is never resumed. */
static void source__counts_other_footage_but_no_abandoned_shards(void)
{
    begin(2, 1, 1000);
    CHECK_EQ(truncate(world_path(&w, "card/a.bin"), INT64_C(30) << 30), 0);
    CHECK_EQ(world_apart(offload_one_pack, NULL), WORLD_KILLED);
    CHECK(plant_abandoned_shards() > 9);
    world_file(&w, "card/a.bin", 1, 1000);
    CHECK_EQ(world_offload(&w, NULL, "A002", &verdict), SL_OK);
    CHECK_EQ(count_files("on-set/*/*/packing/*.plan"), 1);
    CHECK(read_all(&w, NULL) == SL_OK && found.unknown == 0);
    for (uint8_t i = 1; i <= 9; i++) {
        plant_shard((const uint8_t[SL_PACKING_LIST_PREFIX_BYTES]){ 0, i });
        if (i == 1)
            CHECK(read_all(&w, NULL) == SL_OK && found.unknown == 1);
    }
    CHECK_EQ(read_all(&w, NULL), SL_OK);
    CHECK_EQ(found.unknown, 9 * 128);
    world_end(&w);
}

static void resumed_offload__drops_abandoned_shards_from_the_spool(void)
{
    static const char spooled[] = "on-set/*/*/spool/*/f/*/*";

    begin(2, 1, 1000);
    world_hide(&w, 1, true);
    CHECK_EQ(world_apart(offload_one_pack, NULL), WORLD_KILLED);
    CHECK_EQ(count_files(spooled), 1);
    CHECK_EQ(world_offload(&w, NULL, "A001", &verdict), SL_E_UNSAFE);
    CHECK_EQ(count_files(spooled), verdict.packs);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(source__describes_entries_without_the_lists_or_else_from_them),
        CASE(sound__goes_early_until_it_has_proxies),
        CASE(source__replaces_a_rotten_shard_or_names_the_disk_to_plug_in),
        CASE(source__follows_the_spool_and_skips_a_left_out_disk),
        CASE(list__has_the_name_of_a_second_attempt),
        CASE(list__has_parity_that_was_computed_late),
        CASE(list__is_written_by_a_guided_offload_in_a_browser),
        CASE(list__is_whole_after_a_kill_and_no_pack_changes),
        CASE(offload__is_safe_without_a_list_and_the_source_says_so),
        CASE(source__never_takes_a_roll_with_a_damaged_list_for_whole),
        CASE(source__finds_lists_in_the_top_folder),
        CASE(source__counts_other_footage_but_no_abandoned_shards),
        CASE(resumed_offload__drops_abandoned_shards_from_the_spool),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
