/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The work that a guided offload leaves out, counted on the desk of guided_offload_fixture.h, and
 * what must still hold after a kill or a power cut.
 */
#include "api/guided_offload_fixture.h"
#include "crypto/derive.h"
#include "sample.h"

#define TWO_PACKS 9000000u

static struct counts {
    uint64_t hashed, hashed_at_return; /* bytes given to SHA-256 */
    uint64_t shard_bytes_read, card_bytes_read;
    unsigned folder_syncs, whole_syncs, shard_renames;
} counts;
static bool faulty_memory;

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker chooses these names */
void __real_sl_sha256_update(struct sl_sha256 *h, struct sl_view in);
void __wrap_sl_sha256_update(struct sl_sha256 *h, struct sl_view in);
void __wrap_sl_sha256_update(struct sl_sha256 *h, struct sl_view in)
{
    counts.hashed += in.len;
    __real_sl_sha256_update(h, in);
    if (faulty_memory && in.len > 60000) { /* after the clip's hashes, before its encryption */
        ((uint8_t *)(uintptr_t)in.at)[100] ^= 1;
        faulty_memory = false;
    }
}

/* NOLINTEND(bugprone-reserved-identifier) */

static bool is_copying(void)
{
    return desk.asked_for[SL_UNPLUG_BEGIN] > 0 && desk.asked_for[SL_UNPLUG_PULL_CARD] == 0;
}

static ssize_t count_read(struct machine *m, const struct machine_file *f, off_t at, size_t got)
{
    if (is_copying() && f->disk->nodes[f->node].seen->len == SL_SHARD_BYTES)
        counts.shard_bytes_read += got;
    if (is_copying() && f->disk == &m->disks[CARD])
        counts.card_bytes_read += got;
    return desk_count_read(m, f, at, got);
}

static bool holds_a_shard(const struct disk *d, const struct disk_node *folder)
{
    for (unsigned i = 0; folder->folder && i < folder->names.count; i++) {
        const struct disk_node *n = &d->nodes[folder->names.at[i].node];
        if (!n->folder && n->seen->len == SL_SHARD_BYTES)
            return true;
    }
    return false;
}

static int count_fsync(void *self, int fd)
{
    const struct machine_file *f = machine_file(self, fd);

    counts.folder_syncs += holds_a_shard(f->disk, &f->disk->nodes[f->node]) ? 1 : 0;
    return machine_fsync(self, fd);
}

static int count_syncfs(void *self, int fd)
{
    counts.whole_syncs++;
    return browser_syncfs(self, fd); /* On Linux, no close is pending. */
}

static int count_rename(void *self, int dir, const char *from, int to_dir, const char *to,
                        bool replace)
{
    struct machine_at at;
    const int node = machine_find(self, dir, from, &at) == 0 ? machine_node(&at) : -1;

    if (node >= 0 && at.disk->nodes[node].seen->len == SL_SHARD_BYTES)
        counts.shard_renames++;
    return machine_renameat(self, dir, from, to_dir, to, replace);
}

static void note_return(unsigned disk)
{
    if (disk == CARD)
        counts.hashed_at_return = counts.hashed;
}

static void begin(bool browser, size_t card_bytes)
{
    desk_reset();
    desk_card(1, card_bytes);
    desk_system(browser);
    counts = (struct counts){ 0 };
    desk.m.reads = count_read;
    desk.m.os.renameat = count_rename;
    desk.m.os.syncfs = count_syncfs;
    if (!browser)
        desk.m.os.fsync = count_fsync;
}

/* Files at a keeper that are empty, or a browser's swap files, outside the temporary folder. */
static unsigned leftovers(unsigned keeper)
{
    const struct disk *d = &desk.m.disks[keeper];
    unsigned count = 0;

    for (unsigned folder = 0; folder < d->count; folder++)
        for (unsigned i = 0; i < d->nodes[folder].names.count; i++) {
            const struct disk_name *name = &d->nodes[folder].names.at[i];
            const struct disk_node *n = &d->nodes[name->node];
            if (!n->folder && disk_above(d, disk_above(d, folder)) != 0 &&
                (n->seen->len == 0 || strstr(name->text, ".crswap") != NULL))
                count++;
        }
    return count;
}

/* ---- counts ---- */

/* PAGE-3, PAGE-12 */
static void copying__reads_no_shard_and_the_card_only_once(void)
{
    begin(false, TWO_PACKS);
    CHECK(desk_offload("A001") == SL_OK && desk.v.verified == KEEPERS);
    CHECK_EQ(counts.shard_bytes_read, 0);
    CHECK(counts.card_bytes_read < TWO_PACKS + 1000000); /* and the samples that identify it */
    CHECK(desk.read_back[CARD] >= TWO_PACKS && desk.read_back[0] >= UINT64_C(2) * SL_SHARD_BYTES);
    CHECK_EQ(desk_shards(HOME), 0);
}

static int memory_fails_once(struct machine *, struct disk *d, enum fault_call call)
{
    if (is_copying() && d == &desk.m.disks[CARD] && call == CALL_PREADV)
        faulty_memory = true;
    return 0;
}

/* PAGE-12, SAFE-3 */
static void bit_that_flips_before_the_encryption__never_reaches_a_keeper(void)
{
    begin(true, 70000);
    desk.m.trouble = memory_fails_once;
    CHECK(desk_offload("A001") == SL_E_BROKEN && world_said(&desk.w, "memory is faulty"));
    CHECK_EQ(desk_shards(0), 0);
    faulty_memory = false;
}

/* PAGE-12 */
static void folders__are_synced_once_for_each_part(void)
{
    begin(false, TWO_PACKS);
    CHECK(desk_offload("A001") == SL_OK && desk.v.packs == 2 && desk.v.parts == 1);
    CHECK(counts.folder_syncs == 0 && counts.whole_syncs == KEEPERS);
}

static int fuse_space(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = machine_space(self, fd, ret);

    ret->fuse = machine_file(self, fd)->disk == &desk.m.disks[0];
    return rc;
}

static void fuse_disk__still_syncs_the_folder_of_each_shard(void)
{
    begin(false, TWO_PACKS);
    desk.m.os.space = fuse_space;
    CHECK(desk_offload("A001") == SL_OK && counts.folder_syncs == 2);
}

/* PAGE-7 */
static void read_back__gives_no_footage_to_sha256(void)
{
    begin(true, TWO_PACKS);
    desk.user.returning = note_return;
    CHECK_EQ(desk_offload("A001"), SL_OK);
    CHECK(counts.hashed_at_return >= TWO_PACKS);
    CHECK(counts.hashed - counts.hashed_at_return < TWO_PACKS / 10);
}

static void browser__renames_no_shard_but_linux_does(void)
{
    begin(true, 70000);
    CHECK(desk_offload("A001") == SL_OK && counts.shard_renames == 0);
    begin(false, 70000);
    CHECK(desk_offload("A001") == SL_OK && counts.shard_renames == KEEPERS);
}

/* ---- kills and power cuts ---- */

static unsigned changes, dies_at;

static int die_at_a_change(struct machine *m, struct disk *, enum fault_call call)
{
    if (desk_shards(0) > 0 && is_copying() &&
        (call == CALL_PWRITEV || call == CALL_FSYNC || call == CALL_SYNCFS ||
         call == CALL_RENAMEAT))
        m->dead = ++changes == dies_at;
    return 0;
}

/* Returns false if the copying ended first. Each pack ends a part. */
static bool copy_until_change(bool browser, unsigned at)
{
    begin(browser, TWO_PACKS);
    desk.m.jump_ns = WORLD_PART_NS;
    desk.m.trouble = die_at_a_change;
    desk.user.refuses = 1u << SL_UNPLUG_PULL_CARD;
    changes = 0;
    dies_at = at;
    CHECK(desk_offload("A001") != SL_OK);
    desk.m.trouble = NULL;
    desk.user.refuses = 0;
    return desk.m.dead;
}

static void check_same_offload_finishes_the_roll(void)
{
    desk_plug_all();
    CHECK(desk_offload("A001") == SL_OK && desk.v.verified == KEEPERS);
    CHECK(strstr(desk.w.heard, "from the beginning") == NULL);
}

/* PAGE-12: a part is saved only after its shards are durable. */
static void power_cut_at_each_step__never_loses_a_finished_part(void)
{
    unsigned at = sample_first(1, 19), resumed = 0;

    for (; copy_until_change(false, at) && check_failures == 0; at += sample_size(1, 19)) {
        for (unsigned i = 0; i < DISKS; i++)
            disk_cut(&desk.m.disks[i], 0);
        check_same_offload_finishes_the_roll();
        resumed += desk.v.resumed_bytes > 0 ? 1 : 0;
    }
    CHECK(at > 40 && resumed > 0);
}

static void browser_killed_at_each_step__leaves_nothing_after_the_next_run(void)
{
    unsigned at = sample_size(1, 3), left = 0;

    for (; copy_until_change(true, at) && check_failures == 0; at += sample_size(1, 15)) {
        for (unsigned i = 0; i < KEEPERS; i++)
            left += leftovers(i);
        check_same_offload_finishes_the_roll();
        for (unsigned i = 0; i < KEEPERS; i++)
            CHECK_EQ(leftovers(i), 0);
    }
    CHECK(at > 40 && left > 0);
}

static void leftovers_of_a_killed_browser__are_no_damage_to_another_roll(void)
{
    unsigned at = 1;

    while (copy_until_change(true, at) && leftovers(1) < 2)
        at++;
    CHECK_EQ(leftovers(1), 2);
    desk_plug_all();
    desk_card(2, 70000);
    CHECK_EQ(desk_offload("B001"), SL_OK);
    CHECK(desk_check("B001", false, false) == SL_OK && desk.v.verified == KEEPERS);
    CHECK(desk_restores("camera/B001") && leftovers(1) == 2);
}

/* The disk goes while the shard's swap file is written, and is back before the part ends. */
static int loose_cable(struct machine *m, struct disk *d, enum fault_call call)
{
    m->disks[1].away = desk_shards(HOME) == 0 && desk_shards(2) == 0 && desk_shards(0) == 1 &&
                       (m->disks[1].away || (d == &m->disks[1] && call == CALL_PWRITEV));
    return 0;
}

static void empty_shard__is_filled_from_the_spool(void)
{
    for (unsigned browser = 0; browser < 2; browser++) {
        begin(true, 70000);
        desk.m.trouble = loose_cable;
        CHECK(desk_offload("A001") == SL_E_RETRY && leftovers(1) == 2);
        desk.m.trouble = NULL;
        desk_system(browser == 1);
        check_same_offload_finishes_the_roll();
        CHECK(desk.v.resumed_bytes > 0 && leftovers(1) == 0);
    }
}

static int unplugged_before_the_sync(struct machine *m, struct disk *d, enum fault_call call)
{
    if (d == &m->disks[2] && call == CALL_SYNCFS && !d->away) {
        disk_cut(d, 0);
        d->away = true;
    }
    return 0;
}

static void disk_unplugged_before_its_sync__stops_the_offload_before_the_part(void)
{
    begin(false, 70000);
    desk.m.trouble = unplugged_before_the_sync;
    CHECK(desk_offload("A001") == SL_E_RETRY && strcmp(desk.w.err.kind, "keepers-away") == 0);
    desk.m.trouble = NULL;
    check_same_offload_finishes_the_roll();
}

/* ---- an ordinary offload that continues a guided one ---- */

static void copy_without_unplugging(bool browser)
{
    begin(browser, 70000);
    desk.user.refuses = 1u << SL_UNPLUG_PULL_CARD;
    CHECK_EQ(desk_offload("A001"), SL_E_UNSAFE);
    desk_system(false);
}

static sl_rc ordinary_offload(void)
{
    return world_offload(&desk.w, &desk.m.os, "A001", &desk.v);
}

/* PAGE-12, SAFE-10 */
static void ordinary_offload__verifies_the_unread_shards_and_sends_nothing_again(void)
{
    for (unsigned browser = 0; browser < 2; browser++) {
        copy_without_unplugging(browser == 1);
        CHECK(ordinary_offload() == SL_OK && desk.v.verified == KEEPERS && desk_shards(0) == 1);
        for (unsigned i = 0; i < DISKS; i++)
            disk_cut(&desk.m.disks[i], 0);
        desk.m.disks[0].away = desk.m.disks[1].away = true;
        CHECK(desk_restores("camera/A001"));
    }
}

static void ordinary_offload__sends_the_card_again_if_an_unread_shard_is_damaged(void)
{
    copy_without_unplugging(false);
    desk_flip(desk_object(1, SL_SHARD_BYTES), 9);
    CHECK(ordinary_offload() == SL_OK && desk_shards(1) == 2);
    CHECK(world_said(&desk.w, "from the beginning"));
}

static void ordinary_offload__counts_no_unread_shard_that_it_cannot_verify(void)
{
    copy_without_unplugging(false);
    desk.m.disks[0].away = true;
    desk.m.disks[1].sticky = true;
    CHECK(ordinary_offload() == SL_E_UNSAFE && desk.v.verified == 2);
    desk.m.disks[0].away = false;
    CHECK(ordinary_offload() == SL_OK && desk.v.verified == 3 && desk_shards(0) == 1);

    /* Neither keeper was taken for verified, so the next run still reads its shard. */
    for (unsigned keeper = 0; keeper < 2; keeper++) {
        copy_without_unplugging(false);
        desk.m.disks[0].away = desk.m.disks[1].sticky = true;
        CHECK_EQ(ordinary_offload(), SL_E_UNSAFE);
        desk.m.disks[0].away = desk.m.disks[1].sticky = false;
        desk_flip(desk_object(keeper, SL_SHARD_BYTES), 9);
        CHECK(ordinary_offload() == SL_OK && desk_shards(keeper) == 2);
    }
}

/* The second run adds a part, while the keeper with unread shards is away. */
static void ordinary_offload__verifies_a_keeper_that_was_away_for_the_rest_of_the_roll(void)
{
    unsigned at = 1;

    while (copy_until_change(false, at) && desk_shards(0) < 2)
        at += 10;
    desk_plug_all();
    desk.m.disks[0].away = true;
    desk.m.disks[1].away = true;
    CHECK(ordinary_offload() == SL_E_UNSAFE && desk.v.resumed_bytes > 0);
    CHECK(desk.v.resumed_bytes < TWO_PACKS);
    desk_plug_all();
    CHECK(ordinary_offload() == SL_OK && desk.v.verified == KEEPERS);
}

/* ---- a card that cannot become safe ---- */

static ssize_t misread_once(struct machine *m, const struct machine_file *f, off_t at, size_t got)
{
    const bool strikes = is_copying() && f->disk == &m->disks[CARD] && got > 60000;

    m->reads = strikes ? desk_count_read : misread_once;
    return strikes ? 5000 : desk_count_read(m, f, at, got);
}

/* PAGE-12, MISREAD-2 */
static void card_without_steps__is_still_read_twice_on_linux(void)
{
    for (unsigned damaged = 0; damaged < 2; damaged++)
        for (unsigned misread = 0; misread < 2; misread++) {
            struct disk *card = &desk.m.disks[CARD];
            begin(false, 70000);
            desk.user.refuses = damaged ? 0 : 1u << SL_UNPLUG_ONE_DRIVE;
            card->bad_node = (unsigned)disk_look(card, 0, "b");
            card->bad_until = damaged ? 100 : 0;
            desk.m.reads = misread ? misread_once : desk_count_read;
            CHECK(desk_offload("A001") == SL_E_UNSAFE && desk.asked_for[SL_UNPLUG_PULL_CARD] == 0);
            CHECK(desk.read_back[CARD] >= (misread ? 70000 : 140000));
            unsigned differs = 0;
            for (unsigned i = 0; i < desk.v.reason_count; i++)
                differs += strcmp(desk.v.reason_kinds[i], "card-differs") == 0 ? 1 : 0;
            CHECK_EQ(differs, misread);
            if (misread && !damaged)
                CHECK_EQ(world_restore(&desk.w, &desk.m.os, "camera/A001", "back", NULL),
                         SL_E_BROKEN);
        }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(copying__reads_no_shard_and_the_card_only_once),
        CASE(bit_that_flips_before_the_encryption__never_reaches_a_keeper),
        CASE(folders__are_synced_once_for_each_part),
        CASE(fuse_disk__still_syncs_the_folder_of_each_shard),
        CASE(read_back__gives_no_footage_to_sha256),
        CASE(browser__renames_no_shard_but_linux_does),
        CASE(power_cut_at_each_step__never_loses_a_finished_part),
        CASE(browser_killed_at_each_step__leaves_nothing_after_the_next_run),
        CASE(leftovers_of_a_killed_browser__are_no_damage_to_another_roll),
        CASE(empty_shard__is_filled_from_the_spool),
        CASE(disk_unplugged_before_its_sync__stops_the_offload_before_the_part),
        CASE(ordinary_offload__verifies_the_unread_shards_and_sends_nothing_again),
        CASE(ordinary_offload__sends_the_card_again_if_an_unread_shard_is_damaged),
        CASE(ordinary_offload__counts_no_unread_shard_that_it_cannot_verify),
        CASE(ordinary_offload__verifies_a_keeper_that_was_away_for_the_rest_of_the_roll),
        CASE(card_without_steps__is_still_read_twice_on_linux),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    desk_end();
    return status;
}
