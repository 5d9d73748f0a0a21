/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Repair through safelight.h: what it rebuilds, what it refuses, where it continues, and how it
 * meets a kill, a full or absent keeper, and a second repair.
 */
#include "api/repair.h"
#include "sample.h"

#define DAY_S (24u * 3600u)

static struct site s;

static size_t objects(void)
{
    return world_count(&s.w, "keepers", "f") + world_count(&s.w, "keepers", "s");
}

static const char *entry_path(unsigned keeper, size_t index)
{
    const struct sl_journal_entry e = sl_journal_entry_at(s.keys.journal, index);
    const struct sl_journal_session session = sl_journal_session_at(s.keys.journal, e.session);
    struct sl_object name;

    sl_object_derive_name_wrapped(&session.name_key, SL_OBJECT_ENTRY,
                                  &s.vault->keepers[keeper - 1].id, e.number, 0, 0, &name);
    return insider_path(&s.keys, keeper, &name);
}

static sl_rc repair_within(uint64_t budget)
{
    return site_repair_as(&s, NULL, "abroad",
                          (struct sl_repair){ .limited = true, .budget = budget });
}

static sl_rc fill(const char *keeper, struct sl_filled *ret)
{
    const struct sl_key_location at = world_at(&s.w, site_home(&s));
    struct sl *sl = world_start(&s.w, NULL);

    *ret = (struct sl_filled){ 0 };
    const struct sl_keeper_fill fill_job = { .at = at, .alias = keeper };
    return world_finish(&s.w, sl, sl_keeper_fill(sl, &fill_job, ret, &s.w.err));
}

static sl_rc keep_roll(void *who, const struct sl_checked *roll, struct sl_err *err)
{
    (void)err;
    *(struct sl_checked *)who = *roll;
    return SL_OK;
}

static sl_rc check_roll(bool recall, struct sl_checked *ret)
{
    const struct sl_check job = { .at = world_at(&s.w, "abroad"),
                                  .roll = "A001",
                                  .recall = recall };
    struct sl *sl = world_start(&s.w, NULL);

    return world_finish(&s.w, sl, sl_check_rolls(sl, &job, keep_roll, ret, &s.w.err));
}

static sl_rc give_up(const char *roll, bool dry_run, struct sl_given_up *ret)
{
    const struct sl_give_up job = { world_at(&s.w, "abroad"), roll, dry_run };
    struct sl *sl = world_start(&s.w, NULL);

    return world_finish(&s.w, sl, sl_repair_give_up(sl, &job, ret, &s.w.err));
}

/* ---- rebuilding ---- */

/* REPAIR-1: with the founding entry among them. */
static void repair__puts_back_every_rotten_entry_and_shard(void)
{
    site_new(&s, 3, 2, 1);
    const size_t entries = s.keys.journal->entry_count;
    CHECK_EQ(site_repair(&s), SL_OK); /* the entries are now cached, and loading reads none */
    for (size_t i = 0; i < entries; i++)
        site_rot(entry_path(1, i));
    site_rot(site_path(&s, 1, 0, 0));
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK(s.done.keepers[0].damaged_entries == entries && s.done.keepers[0].damaged_shards == 1);
    CHECK(s.done.keepers[0].copied_entries == entries && s.done.keepers[0].rebuilt_shards == 1);
    CHECK_EQ(site_judge(&s, 1, 0, 0), COPY_ROTTEN);
    CHECK_EQ(site_judge(&s, 1, 0, 1), COPY_TRUE);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK_EQ(s.done.written_bytes, 0);

    world_hide(&s.w, 2, true);
    world_hide(&s.w, 3, true);
    struct sl_journal *alone = NULL;
    CHECK_EQ(sl_journal_load(sl_os_real(), s.vault, true, NULL, &alone, NULL), SL_OK);
    CHECK(alone != NULL && alone->entry_count == entries);
    sl_journal_free(alone);
    site_end(&s);
}

/* REPAIR-6 */
static void repair__gives_up_on_a_keeper_after_the_fourth_rot_of_one_shard(void)
{
    site_new(&s, 4, 2, 1);
    for (uint32_t attempt = 0; attempt + 1 < SL_ATTEMPTS_MAX; attempt++) {
        site_rot(site_path(&s, 2, 0, attempt));
        CHECK_EQ(site_repair(&s), SL_OK);
        CHECK_EQ(site_judge(&s, 2, 0, attempt + 1), COPY_TRUE);
    }
    site_rot(site_path(&s, 2, 0, SL_ATTEMPTS_MAX - 1));
    CHECK_EQ(unlink(site_path(&s, 3, 0, 0)), 0);
    CHECK_EQ(site_repair(&s), SL_E_UNSAFE);
    CHECK_EQ(s.done.keepers[1].obstacle, SL_OBSTACLE_NAMES);
    CHECK_EQ(site_judge(&s, 3, 0, 0), COPY_TRUE);
    CHECK_EQ(site_repair(&s), SL_E_UNSAFE);
    CHECK(s.done.keepers[1].obstacle == SL_OBSTACLE_NAMES && s.done.written_bytes == 0);
    site_mark_lost(&s, 2);
    CHECK_EQ(site_repair(&s), SL_OK);
    site_end(&s);
}

static void repair__first_rebuilds_what_check_found_and_a_dry_run_changes_nothing(void)
{
    static struct sl_checked checked;

    site_new(&s, 3, 2, 1);
    site_rot(site_path(&s, 3, 0, 0));
    CHECK_EQ(unlink(entry_path(2, 0)), 0);
    CHECK_EQ(check_roll(false, &checked), SL_E_UNSAFE);
    const size_t before = objects();
    CHECK_EQ(site_repair_as(&s, NULL, "abroad", (struct sl_repair){ .dry_run = true }),
             SL_E_UNSAFE);
    CHECK(s.done.keepers[2].rebuilt_shards == 1 && s.done.keepers[1].copied_entries == 1);
    CHECK(objects() == before && s.done.health.verified_since == 0);
    CHECK_EQ(repair_within(0), SL_E_UNSAFE);
    CHECK(objects() == before + 2 && s.done.health.level == SL_HEALTH_UNKNOWN);
    CHECK_EQ(check_roll(true, &checked), SL_OK);
    site_end(&s);
}

/* AWAY-9, for a program that sets only the job's `dry_run`. */
static void a_dry_run__copies_no_entry_and_ends_with_its_job(void)
{
    struct sl_filled filled = { 0 };
    struct sl_kit_made made = { 0 };

    site_new(&s, 3, 1, 1);
    const struct sl_kit_make kit = { .at = world_at(&s.w, "abroad"),
                                     .lockers = (const char *const[]){ "camera" },
                                     .locker_count = 1,
                                     .out = world_path(&s.w, "cam.kit"),
                                     .new_no_passphrase = true };
    CHECK_EQ(rename(world_keeper(&s.w, 3), world_path(&s.w, "away")), 0);
    struct sl *sl = world_start(&s.w, NULL);
    CHECK_EQ(sl_kit_make(sl, &kit, &made, &s.w.err), SL_OK);
    CHECK_EQ(rename(world_path(&s.w, "away"), world_keeper(&s.w, 3)), 0);
    const size_t before = objects();
    const struct sl_key_location at = world_at(&s.w, "abroad");
    const struct sl_keeper_fill dry = { .at = at, .alias = "k2", .dry_run = true };
    CHECK_EQ(sl_keeper_fill(sl, &dry, &filled, &s.w.err), SL_OK);
    CHECK_EQ(objects(), before);
    const struct sl_keeper_fill fill_job = { .at = at, .alias = "k2" };
    CHECK_EQ(world_finish(&s.w, sl, sl_keeper_fill(sl, &fill_job, &filled, &s.w.err)), SL_OK);
    CHECK(objects() > before);
    site_end(&s);
}

static void note_first_pack(struct world_os *os, const char *path, const struct iovec *to,
                            ssize_t got, off_t at)
{
    int *first = os->who;

    (void)to, (void)got, (void)at;
    for (unsigned pack = 0; pack < s.packs; pack++)
        for (unsigned keeper = 1; *first < 0 && keeper <= s.w.keepers; keeper++)
            *first = strcmp(path, site_path(&s, keeper, pack, 0)) == 0 ? (int)pack : -1;
}

/* REPAIR-1 */
static void repair__begins_with_the_pack_that_has_the_smallest_margin(void)
{
    static struct world_os os;
    int first = -1;

    site_new(&s, 3, 1, 3);
    for (unsigned pack = 0; pack < 3; pack++)
        CHECK_EQ(unlink(site_path(&s, 1, pack, 0)), 0);
    CHECK_EQ(unlink(site_path(&s, 2, 1, 0)), 0);
    (void)world_os_start(&os);
    os.saw = note_first_pack;
    os.who = &first;
    CHECK_EQ(site_repair_as(&s, &os.fault.os, "abroad", (struct sl_repair){ 0 }), SL_OK);
    CHECK_EQ(first, 1);
    CHECK_EQ(s.done.verified_packs, 3); /* none twice */
    site_end(&s);
}

/* ---- forgeries ---- */

/* REPAIR-3, REPAIR-4, REPAIR-5 */
static void forgery__blames_nobody_and_is_not_copied_until_the_liar_is_lost(void)
{
    static struct sl_checked checked;
    struct sl_filled filled;

    site_new(&s, 5, 2, 1);
    site_forge(&s, 1, 0, 0);
    CHECK_EQ(check_roll(false, &checked), SL_E_UNSAFE);
    CHECK_EQ(checked.disputed, 1);
    for (unsigned i = 0; i < 5; i++)
        CHECK(checked.keepers[i].lied_shards == 0 && !checked.keepers[i].verified);
    CHECK_EQ(unlink(site_path(&s, 5, 0, 0)), 0);
    CHECK_EQ(fill("k5", &filled), SL_E_BROKEN);
    CHECK_EQ(filled.disputed, 1);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK(s.done.disputed_packs == 1 && s.done.health.level == SL_HEALTH_DISPUTED);
    CHECK(s.done.keepers[0].damaged_shards + s.done.keepers[1].damaged_shards == 0);

    world_hide(&s.w, 1, true); /* three agree now, but no vote settles a dispute */
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK_EQ(fill("k5", &filled), SL_E_BROKEN);
    CHECK_EQ(site_judge(&s, 5, 0, 0), COPY_ABSENT);
    world_hide(&s.w, 1, false);
    CHECK_EQ(world_restore(&s.w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK(s.done.health.next == SL_STEP_MARK_LOST && strcmp(s.done.health.keeper, "k1") == 0);
    site_mark_lost(&s, 1);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK_EQ(site_judge(&s, 5, 0, 0), COPY_TRUE);
    site_end(&s);
}

static void forgery__stays_disputed_when_the_witness_rots(void)
{
    site_new(&s, 3, 2, 1);
    site_forge(&s, 1, 0, 0);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    site_rot(site_path(&s, 3, 0, 0));
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK(s.done.disputed_packs == 1 && s.done.written_bytes == 0);
    site_end(&s);
}

static void forgery__is_never_a_source_after_its_dispute_has_ended(void)
{
    struct sl_filled filled;

    site_new(&s, 4, 2, 1);
    site_forge(&s, 1, 0, 0);
    CHECK_EQ(world_restore(&s.w, NULL, "camera/A001", "back", NULL), SL_OK);
    site_mark_lost(&s, 1);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK(unlink(site_path(&s, 2, 0, 0)) == 0 && unlink(site_path(&s, 3, 0, 0)) == 0);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK_EQ(s.done.health.level, SL_HEALTH_DAMAGED);
    CHECK_EQ(fill("k2", &filled), SL_E_BROKEN);
    CHECK_EQ(site_judge(&s, 2, 0, 0), COPY_ABSENT);
    site_end(&s);
}

static void restore__ends_a_dispute_if_every_keeper_answers_and_none_lies(void)
{
    const struct sl_repair dry = { .dry_run = true };

    site_new(&s, 4, 2, 1);
    CHECK_EQ(rename(site_path(&s, 1, 0, 0), world_path(&s.w, "true")), 0);
    site_forge(&s, 1, 0, 0);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK_EQ(rename(world_path(&s.w, "true"), site_path(&s, 1, 0, 0)), 0);
    world_hide(&s.w, 1, true);
    CHECK_EQ(world_restore(&s.w, NULL, "camera/A001", "back", NULL), SL_OK);
    world_hide(&s.w, 1, false);
    CHECK_EQ(site_repair_as(&s, NULL, "abroad", dry), SL_E_BROKEN);
    CHECK_EQ(world_restore(&s.w, NULL, "camera/A001", "again", NULL), SL_OK);
    CHECK_EQ(site_repair_as(&s, NULL, "abroad", dry), SL_OK);
    site_end(&s);
}

static void rot_all_entries(unsigned keeper)
{
    for (size_t i = 0; i < s.keys.journal->entry_count; i++)
        site_rot(entry_path(keeper, i));
}

/* REPAIR-4 */
static void repair__by_a_key_that_reads_needs_no_spare_copy(void)
{
    static struct sl_checked checked;

    for (unsigned need = 1; need <= 2; need++) {
        site_new(&s, need + 2, need, 2);
        s.w.threads = true;
        world_hide(&s.w, need + 2, true);
        site_rot(site_path(&s, 1, 0, 0));
        CHECK_EQ(unlink(site_path(&s, 1, 1, 0)), 0);
        rot_all_entries(1);
        CHECK_EQ(check_roll(false, &checked), SL_E_UNSAFE);
        (void)site_repair_as(&s, NULL, "abroad", (struct sl_repair){ .dry_run = true });
        CHECK(s.done.health.next == SL_STEP_REPAIR && s.done.keepers[0].rebuilt_shards == 2);
        (void)site_repair(&s);
        CHECK(s.done.health.level == SL_HEALTH_UNKNOWN && s.done.health.may_be_lost == 1);
        CHECK_EQ(s.done.keepers[0].copied_entries, s.keys.journal->entry_count);
        CHECK(site_judge(&s, 1, 0, 1) == COPY_TRUE && site_judge(&s, 1, 1, 0) == COPY_TRUE);
        site_end(&s);
    }
}

/* REPAIR-4: with k = 2, the forged bit is in the second half of the pack. */
static void repair__by_a_key_that_reads_spreads_no_forged_shard(void)
{
    struct sl_filled filled;

    for (unsigned need = 1; need <= 2; need++) {
        site_new(&s, need + 2, need, 1);
        world_hide(&s.w, need + 2, true);
        site_forge(&s, need, 0, 0);
        site_rot(site_path(&s, need + 1, 0, 0));
        CHECK_EQ(site_repair(&s), SL_E_BROKEN);
        CHECK(s.done.disputed_packs == 1 && s.done.health.level == SL_HEALTH_DISPUTED);
        CHECK_EQ(fill(need == 1 ? "k2" : "k3", &filled), SL_E_BROKEN);
        CHECK_EQ(site_judge(&s, need + 1, 0, 1), COPY_ABSENT);

        world_hide(&s.w, need + 2, false);
        CHECK_EQ(world_restore(&s.w, NULL, "camera/A001", "back", NULL), SL_OK);
        site_mark_lost(&s, need);
        CHECK_EQ(site_repair(&s), SL_OK);
        CHECK_EQ(site_judge(&s, need + 1, 0, 1), COPY_TRUE);
        site_end(&s);
    }
}

/* REPAIR-4 */
static void repair__by_a_key_that_reads_spreads_no_forged_part(void)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_stored_entry stored;
    struct sl_entry_record record;
    struct sl_session session;

    site_new(&s, 3, 1, 1);
    CHECK_EQ(site_repair(&s), SL_OK);
    const struct sl_journal_entry part = *insider_part(&s.keys);
    CHECK_EQ(sl_journal_fetch_full_entry(s.keys.journal, &part, &plain, &stored, &record, &session,
                                         NULL),
             SL_OK);
    plain.at[(size_t)(stored.body.at - plain.at) + stored.body.len - 1] ^= 1;
    CHECK_EQ(sl_stored_entry_encrypt_with_key(&stored, &s.vault->journal_recipient, NULL,
                                              site_buffer, NULL),
             SL_OK);
    CHECK_EQ(unlink(entry_path(2, part.index)), 0);
    CHECK_EQ(folder_write(entry_path(2, part.index), site_buffer, SL_STORED_ENTRY_BYTES), 0);
    site_rot(entry_path(1, part.index));
    world_hide(&s.w, 3, true);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK(s.done.disputed_entries == 1 && s.done.written_bytes == 0);
    site_end(&s);
}

/* REPAIR-4, REPAIR-7, REPAIR-11 */
static void repair__by_any_other_key_waits_and_advises_a_fill_that_ends_the_damage(void)
{
    struct sl_filled filled;

    site_new(&s, 3, 1, 1);
    site_invite_caretaker(&s);
    s.home = "caretaker";
    CHECK_EQ(site_repair(&s), SL_OK);
    world_hide(&s.w, 3, true);
    site_rot(site_path(&s, 1, 0, 0));
    rot_all_entries(1);
    CHECK_EQ(site_repair(&s), SL_E_UNSAFE);
    CHECK(s.done.waiting_packs == 1 && s.done.waiting_entries == 1 &&
          s.done.keepers[2].unreachable);
    CHECK_EQ(site_judge(&s, 1, 0, 1), COPY_ABSENT);
    CHECK(world_said(&s.w, "safelight keeper fill k1"));
    CHECK(s.done.health.next == SL_STEP_FILL && strcmp(s.done.health.keeper, "k1") == 0);
    CHECK_EQ(fill("k1", &filled), SL_OK);
    CHECK(world_said(&s.w, "no spare keeper could confirm"));
    CHECK_EQ(site_repair_as(&s, NULL, s.home, (struct sl_repair){ .dry_run = true }), SL_OK);
    CHECK_EQ(s.done.health.distrusted, 0);

    CHECK_EQ(unlink(site_path(&s, 1, 0, 1)), 0);
    site_mark_lost(&s, 3);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK_EQ(site_judge(&s, 1, 0, 1), COPY_TRUE);
    site_end(&s);
}

/* ---- rounds ---- */

static uint64_t packs_in_runs(unsigned runs)
{
    uint64_t packs = 0;

    for (unsigned i = 0; i < runs; i++) {
        (void)repair_within(SL_SHARD_BYTES);
        CHECK(s.done.ran && s.done.verified_packs <= 1);
        packs += s.done.verified_packs;
    }
    return packs;
}

/* REPAIR-2 */
static void budget__verifies_each_pack_once_also_for_a_keeper_that_was_away(void)
{
    site_new(&s, 3, 1, 4);
    CHECK_EQ(repair_within(1), SL_E_UNSAFE);
    CHECK(s.done.verified_entries == 1 && s.done.verified_packs == 0);
    CHECK_EQ(packs_in_runs(1), 1);
    CHECK_EQ(s.done.verified_entries, s.keys.journal->entry_count - 1);
    world_hide(&s.w, 3, true);
    CHECK_EQ(packs_in_runs(2), 2);
    world_hide(&s.w, 3, false);
    for (unsigned pack = 0; pack < 4; pack++)
        site_rot(site_path(&s, 3, pack, 0));
    CHECK_EQ(packs_in_runs(2), 2);
    CHECK(!s.done.finished && s.done.health.level == SL_HEALTH_UNKNOWN);
    CHECK_EQ(packs_in_runs(1), 1);
    CHECK(s.done.finished && s.w.rc == SL_OK);
    CHECK_EQ(world_count(&s.w, "keepers/3", "f"), 4 + 3);
    site_end(&s);
}

static void die_at_third_pack(struct world_os *os, const char *path, const struct iovec *to,
                              ssize_t got, off_t at)
{
    unsigned *packs = os->who;

    (void)to, (void)got, (void)at;
    for (unsigned pack = 0; pack < s.packs; pack++)
        *packs |= strcmp(path, site_path(&s, 1, pack, 0)) == 0 ? 1u << pack : 0;
    if (__builtin_popcount(*packs) == 3)
        _exit(WORLD_KILLED);
}

static void repair_slowly(void *packs)
{
    static struct world_os os;

    (void)world_os_start(&os);
    os.jump_ns = UINT64_C(31000000000);
    os.saw = die_at_third_pack;
    os.who = packs;
    (void)site_repair_as(&s, &os.fault.os, "abroad", (struct sl_repair){ 0 });
}

/* REPAIR-2 */
static void round__continues_where_a_long_run_was_killed(void)
{
    unsigned packs = 0;

    site_new(&s, 2, 1, 4);
    CHECK_EQ(world_apart(repair_slowly, &packs), WORLD_KILLED);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK(s.done.verified_packs == 2 && s.done.verified_entries == 0);
    site_end(&s);
}

static sl_rc repair_after(unsigned days)
{
    static struct world_os os;

    (void)world_os_start(&os);
    os.later_s += days * DAY_S;
    return site_repair_as(&s, &os.fault.os, "abroad", (struct sl_repair){ 0 });
}

/* REPAIR-9 */
static void repair__names_a_keeper_that_is_away_for_months_and_fills_it_afterwards(void)
{
    site_new(&s, 4, 2, 1);
    CHECK_EQ(site_repair(&s), SL_OK);
    const int64_t reached = s.done.keepers[3].reached;
    world_hide(&s.w, 4, true);
    CHECK_EQ(repair_after(100), SL_OK);
    CHECK_EQ(repair_after(400), SL_E_UNSAFE);
    CHECK(s.done.keepers[3].unreachable && !s.done.keepers[3].lost && s.done.finished);
    CHECK(reached != 0 && s.done.keepers[3].reached == reached);
    world_hide(&s.w, 4, false);
    site_rot(site_path(&s, 4, 0, 0));
    CHECK_EQ(repair_after(401), SL_OK);
    CHECK_EQ(s.done.keepers[3].rebuilt_shards, 1);
    site_end(&s);
}

/* ---- trouble ---- */

/* REPAIR-9 */
static void repair__goes_on_past_a_full_keeper(void)
{
    static struct world_os os;

    site_new(&s, 3, 1, 2);
    for (unsigned i = 0; i < 4; i++)
        CHECK_EQ(unlink(site_path(&s, 1 + i / 2, i % 2, 0)), 0);
    CHECK_EQ(unlink(entry_path(1, 0)), 0);
    CHECK_EQ(unlink(entry_path(2, 1)), 0);
    (void)world_os_start(&os);
    os.full[0] = "keepers/1/";
    CHECK_EQ(site_repair_as(&s, &os.fault.os, "abroad", (struct sl_repair){ 0 }), SL_E_UNSAFE);
    CHECK(s.done.keepers[0].obstacle == SL_OBSTACLE_STORAGE && s.done.finished);
    CHECK(s.done.health.next != SL_STEP_REPAIR || s.done.health.level != SL_HEALTH_WEAK);
    CHECK(s.done.keepers[0].missing_shards == 2 && s.done.keepers[0].rebuilt_shards == 0);
    CHECK(s.done.keepers[1].rebuilt_shards == 2 && s.done.keepers[1].copied_entries == 1);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK(s.done.keepers[0].rebuilt_shards == 2 && s.done.keepers[0].copied_entries == 1);
    site_end(&s);
}

static void repair_until_killed(void *step)
{
    static struct world_os os;

    (void)world_os_start(&os);
    os.chosen = FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_FSYNC) | FAULT_BIT(CALL_LINKAT) |
                FAULT_BIT(CALL_RENAMEAT) | FAULT_BIT(CALL_UNLINKAT);
    os.dies_at = *(uint64_t *)step;
    CHECK_EQ(site_repair_as(&s, &os.fault.os, "abroad", (struct sl_repair){ 0 }), SL_OK);
}

static void repair__loses_nothing_and_stores_nothing_twice_if_killed_at_any_write(void)
{
    int ended = WORLD_KILLED;
    uint64_t step = 0;

    site_new(&s, 2, 1, 1);
    site_rot(site_path(&s, 1, 0, 0));
    site_rot(entry_path(2, 0));
    const size_t before = objects();
    world_freeze(&s.w);
    while (ended == WORLD_KILLED && check_failures == 0) {
        step = step == 0 ? sample_first(1, 7) : step + sample_size(1, 7);
        world_thaw(&s.w);
        ended = world_apart(repair_until_killed, &step);
        CHECK_EQ(site_repair(&s), SL_OK);
        CHECK_EQ(site_judge(&s, 1, 0, 1), COPY_TRUE);
        CHECK_EQ(objects(), before + 2);
    }
    printf("# killed at %llu writes\n", (unsigned long long)step - 1);
    CHECK(ended == 0 && step > 10);
    site_end(&s);
}

static void repair_meanwhile(void *nobody)
{
    (void)nobody;
    CHECK_EQ(site_repair(&s), SL_E_RETRY);
    CHECK(strcmp(s.w.err.kind, "repair-running") == 0);
    CHECK_EQ(site_repair_as(&s, NULL, "second", (struct sl_repair){ 0 }), SL_OK);
    CHECK_EQ(s.done.keepers[0].rebuilt_shards, 1);
}

/* At the moment when the first run has found the rot, and looks for a free name. */
static void interrupt(struct world_os *os, int dir, const char *path, int flags)
{
    unsigned *looks = os->who;

    (void)dir, (void)flags;
    if (strstr(path, strrchr(site_path(&s, 1, 0, 1), '/') + 1) != NULL && ++*looks == 2)
        CHECK_EQ(world_apart(repair_meanwhile, NULL), 0);
}

static void repair__by_two_homes_at_once_stores_one_shard_and_one_home_runs_once(void)
{
    static struct world_os os;
    unsigned looks = 0;

    site_new(&s, 3, 2, 1);
    world_copy(world_path(&s.w, "abroad"), world_path(&s.w, "second"));
    site_rot(site_path(&s, 1, 0, 0));
    (void)world_os_start(&os);
    os.opening = interrupt;
    os.who = &looks;
    CHECK_EQ(site_repair_as(&s, &os.fault.os, "abroad", (struct sl_repair){ 0 }), SL_OK);
    CHECK(looks >= 2);
    CHECK_EQ(site_judge(&s, 1, 0, 1), COPY_TRUE);
    CHECK_EQ(world_count(&s.w, "keepers/1", "f"), 2);
    site_end(&s);
}

static void repair__does_not_get_in_the_way_of_a_spool(void)
{
    site_new(&s, 4, 2, 1);
    world_file(&s.w, "card/clip.mov", 2, 1000);
    world_hide(&s.w, 4, true);
    (void)world_offload(&s.w, NULL, "A002", NULL);
    world_hide(&s.w, 4, false);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK(s.done.keepers[3].rebuilt_shards == 1 && s.done.keepers[3].copied_entries > 0);
    CHECK_EQ(world_send(&s.w, NULL, NULL), SL_OK);
    CHECK_EQ(world_count(&s.w, "keepers/4", "f"), 2);
    CHECK_EQ(site_repair(&s), SL_OK);
    site_end(&s);
}

/* REPAIR-9 */
static void repair__counts_the_rolls_of_a_revoked_key_and_copies_them(void)
{
    site_new(&s, 3, 2, 1);
    CHECK_EQ(world_revoke(&s.w, NULL), SL_OK);
    world_file(&s.w, "card/clip.mov", 2, 1000);
    world_hide(&s.w, 3, true);
    (void)world_offload(&s.w, NULL, "A002", NULL);
    world_hide(&s.w, 3, false);
    CHECK_EQ(unlink(site_path(&s, 3, 0, 0)), 0);
    CHECK_EQ(site_repair(&s), SL_E_UNSAFE);
    CHECK(s.done.health.next == SL_STEP_DECIDE && s.done.detail.undecided == 1);
    CHECK(s.done.revoked_rolls == 1 && s.done.verified_packs == 1);
    CHECK_EQ(world_count(&s.w, "keepers/3", "f"), 2); /* ARREST-1 */
    CHECK_EQ(site_repair_as(&s, NULL, "on-set", (struct sl_repair){ 0 }), SL_E_REFUSED);
    site_end(&s);
}

static void lost__takes_only_a_roll_beyond_repair_until_it_is_whole_again(void)
{
    struct sl_given_up done;

    site_new(&s, 3, 2, 1);
    CHECK_EQ(give_up("B001", false, &done), SL_E_MISSING);
    CHECK_EQ(give_up("A001", false, &done), SL_E_REFUSED);
    CHECK_EQ(unlink(site_path(&s, 1, 0, 0)), 0);
    world_hide(&s.w, 2, true);
    CHECK_EQ(give_up("A001", false, &done), SL_E_REFUSED);
    world_hide(&s.w, 2, false);
    CHECK_EQ(rename(site_path(&s, 2, 0, 0), world_path(&s.w, "old")), 0);
    CHECK_EQ(give_up("A001", true, &done), SL_OK);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK(s.done.unbuilt_packs == 1 && s.done.health.level == SL_HEALTH_DAMAGED);
    CHECK_EQ(give_up(s.done.health.number, false, &done), SL_OK);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK_EQ(s.done.health.given_up, 1);
    CHECK_EQ(rename(world_path(&s.w, "old"), site_path(&s, 2, 0, 0)), 0);
    CHECK_EQ(site_repair(&s), SL_OK);
    CHECK(s.done.health.given_up == 0 && s.done.keepers[0].rebuilt_shards == 1);
    site_end(&s);
}

static void lose_entry(unsigned keeper, size_t index, bool lost)
{
    char name[32];

    (void)snprintf(name, sizeof name, "entry-%u-%zu", keeper, index);
    const char *stored = entry_path(keeper, index), *kept = world_path(&s.w, name);
    CHECK_EQ(lost ? rename(stored, kept) : rename(kept, stored), 0);
}

static void lost_entries__waits_for_every_keeper_and_hides_no_later_loss(void)
{
    struct sl_given_up done;

    site_new(&s, 2, 1, 1);
    const size_t part = insider_part(&s.keys)->index;
    CHECK_EQ(site_repair(&s), SL_OK);
    lose_entry(1, part, true);
    world_hide(&s.w, 2, true);
    CHECK_EQ(give_up(NULL, false, &done), SL_E_REFUSED);
    world_hide(&s.w, 2, false);
    lose_entry(2, part, true);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    CHECK_EQ(give_up(NULL, false, &done), SL_OK);
    CHECK_EQ(site_repair(&s), SL_OK);
    for (unsigned keeper = 1; keeper <= 2; keeper++)
        lose_entry(keeper, part, false);
    CHECK_EQ(site_repair(&s), SL_OK);
    for (unsigned keeper = 1; keeper <= 2; keeper++)
        lose_entry(keeper, part, true);
    CHECK_EQ(site_repair(&s), SL_E_BROKEN);
    site_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(repair__puts_back_every_rotten_entry_and_shard),
        CASE(repair__gives_up_on_a_keeper_after_the_fourth_rot_of_one_shard),
        CASE(repair__first_rebuilds_what_check_found_and_a_dry_run_changes_nothing),
        CASE(a_dry_run__copies_no_entry_and_ends_with_its_job),
        CASE(repair__begins_with_the_pack_that_has_the_smallest_margin),
        CASE(forgery__blames_nobody_and_is_not_copied_until_the_liar_is_lost),
        CASE(forgery__stays_disputed_when_the_witness_rots),
        CASE(forgery__is_never_a_source_after_its_dispute_has_ended),
        CASE(restore__ends_a_dispute_if_every_keeper_answers_and_none_lies),
        CASE(repair__by_a_key_that_reads_needs_no_spare_copy),
        CASE(repair__by_a_key_that_reads_spreads_no_forged_shard),
        CASE(repair__by_a_key_that_reads_spreads_no_forged_part),
        CASE(repair__by_any_other_key_waits_and_advises_a_fill_that_ends_the_damage),
        CASE(budget__verifies_each_pack_once_also_for_a_keeper_that_was_away),
        CASE(round__continues_where_a_long_run_was_killed),
        CASE(repair__names_a_keeper_that_is_away_for_months_and_fills_it_afterwards),
        CASE(repair__goes_on_past_a_full_keeper),
        CASE(repair__loses_nothing_and_stores_nothing_twice_if_killed_at_any_write),
        CASE(repair__by_two_homes_at_once_stores_one_shard_and_one_home_runs_once),
        CASE(repair__does_not_get_in_the_way_of_a_spool),
        CASE(repair__counts_the_rolls_of_a_revoked_key_and_copies_them),
        CASE(lost__takes_only_a_roll_beyond_repair_until_it_is_whole_again),
        CASE(lost_entries__waits_for_every_keeper_and_hides_no_later_loss),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
