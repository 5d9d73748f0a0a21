/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which shards of a roll a keeper lacks: the same whether they are asked for one by one, as in a
 * large production, or looked up in the keeper's list.
 */
#include "audit/packs.h"
#include "journal/entry_copies.h"
#include "restore/restore.h"

static void gaps__are_the_same_by_question_and_by_list(void)
{
    static const struct sl_inventory_args memory;
    static struct os_fault os;
    struct packs p;

    packs_new(&p, SL_VERDICT_ALL);
    CHECK_EQ(unlink(packs_path(&p, 0, 1, 0)), 0);
    CHECK_EQ(chmod(packs_path(&p, 1, 0, 1), 0600), 0);
    CHECK_EQ(truncate(packs_path(&p, 1, 0, 1), 1000), 0);
    CHECK_EQ(chmod(packs_path(&p, 1, 1, 1), 0600), 0);
    CHECK_EQ(truncate(packs_path(&p, 1, 1, 1), 0), 0);
    for (unsigned many = 0; many < 2; many++) {
        static const struct sl_restore_missing want[KEEPER_SLOTS] = { { .missing = 1 },
                                                                      { .wrong_length = 2 },
                                                                      { 0 } };
        SL_AUTO_FREE(journal) *j = NULL;
        os_fault_start(&os, FAULT_BIT(CALL_LIST), FAULT_ERRNO, 0, 0);
        CHECK_EQ(sl_journal_load(&os.os, p.writer.vault, true, NULL, &j, NULL), SL_OK);
        j->packs += UINT64_C(1000000) * many; /* as if those of other rolls lay at the keepers */
        for (unsigned place = 0; place < KEEPER_SLOTS; place++) {
            struct sl_restore_missing gap;
            /* A keeper that misses a shard searches for misplaced files, but only once. */
            if (want[place].missing + want[place].wrong_length > 0)
                CHECK_EQ(
                    sl_restore_count_missing_shards_of_roll(
                        j, place, &memory, COPY(sl_journal_roll_at(j, j->roll_count)), &gap, NULL),
                    SL_OK);
            const uint64_t lists = atomic_load(&os.calls);
            CHECK_EQ(sl_restore_count_missing_shards_of_roll(
                         j, place, &memory, COPY(sl_journal_roll_at(j, j->roll_count)), &gap, NULL),
                     SL_OK);
            CHECK_EQ(gap.missing, want[place].missing);
            CHECK_EQ(gap.wrong_length, want[place].wrong_length);
            CHECK_EQ(gap.unfilled, 0);
            CHECK_EQ(atomic_load(&os.calls) == lists, many > 0);
        }
        for (unsigned place = 0; place < KEEPER_SLOTS; place++) {
            struct sl_restore_missing_all all = { 0 };
            CHECK_EQ(sl_restore_find_missing_shards_of_all_rolls(j, place, &memory, &all, NULL),
                     SL_OK);
            CHECK(all.sum.missing == want[place].missing &&
                  all.sum.wrong_length == want[place].wrong_length);
            CHECK_EQ(all.rolls.count, want[place].missing + want[place].wrong_length > 0);
            sl_restore_missing_all_clear(&all);
        }
    }
    packs_end(&p);
}

/* So many more names of one whole shard, in its folder. */
static void give_more_names(const char *shard, unsigned count)
{
    const int folder = (int)(strlen(shard) - 8);
    char path[FOLDER_TEXT * 3];

    for (unsigned i = 0; i < count; i++) {
        (void)snprintf(path, sizeof path, "%.*s%08x", folder, shard, i);
        CHECK_EQ(link(shard, path), 0);
    }
}

static void gaps__are_found_in_a_spilled_list(void)
{
    static struct os_fault disk;
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_inventory_args room = { 0 };
    struct sl_restore_missing_all few = { 0 }, many = { 0 };
    struct packs p;

    packs_new(&p, SL_VERDICT_ALL);
    CHECK_EQ(unlink(packs_path(&p, 0, 1, 0)), 0);
    CHECK_EQ(sl_journal_load(sl_os_real(), p.writer.vault, true, NULL, &j, NULL), SL_OK);
    CHECK_EQ(sl_restore_find_missing_shards_of_all_rolls(j, 0, &room, &few, NULL), SL_OK);
    give_more_names(packs_path(&p, 0, 0, 0), SL_INVENTORY_NAMES_MIN);
    os_fault_start(&disk, FAULT_BIT(CALL_PWRITEV), FAULT_ERRNO, 0, 0);
    CHECK_EQ(sl_home_open(&disk.os, folder_path(p.writer.dir, "home"), false, &room.home, NULL),
             SL_OK);
    room.vault = p.writer.vault;
    CHECK_EQ(sl_restore_find_missing_shards_of_all_rolls(j, 0, &room, &many, NULL), SL_OK);
    CHECK(atomic_load(&disk.calls) > 0);
    CHECK_EQ(many.listed, few.listed + SL_INVENTORY_NAMES_MIN);
    CHECK(many.sum.missing == 1 && many.sum.wrong_length == 0 && many.rolls.count == 1);
    sl_restore_missing_all_clear(&few);
    sl_restore_missing_all_clear(&many);
    sl_home_free(room.home);
    packs_end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(gaps__are_the_same_by_question_and_by_list),
        CASE(gaps__are_found_in_a_spilled_list),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
