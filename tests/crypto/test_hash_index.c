/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Places give every row that has a key, and few others, however the keys are made and wherever the
 * pages lie.
 */
#include "crypto/hash_index.h"

#include "base/os.h"
#include "base/own.h"
#include "crypto/secret.h"
#include "fake/spill.h"

#define MANY 20000u

/* How many rows are given for a key; *has: `row` is among them. */
static size_t given(const struct sl_hash_index *p, struct sl_hash_index_key key, size_t row,
                    bool *has)
{
    struct sl_hash_index_lookup look = sl_hash_index_begin_lookup(p, key);
    size_t count = 0;

    *has = false;
    for (size_t at = 0; sl_hash_index_next_candidate(&look, &at); count++)
        *has |= at == row;
    return count;
}

/* Numbers that follow each other, and such that differ in their highest bits alone. */
static struct sl_hash_index_key key_of(size_t row)
{
    return row % 2 == 0 ? (struct sl_hash_index_key){ row, 7 }
                        : (struct sl_hash_index_key){ (uint64_t)row << 44, 0 };
}

static void places__give_the_row_of_a_key_and_few_others(void)
{
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 8 };
    SL_AUTO_CLEAR(hash_index) p = sl_hash_index_new(&pager);
    size_t found = 0, all = 0, strangers = 0;
    bool has = false;

    CHECK_EQ(given(&p, key_of(0), 0, &has), 0);
    for (size_t i = 0; i < MANY; i++)
        CHECK(sl_hash_index_add(&p, key_of(i), i, NULL) == SL_OK);
    spill_disk.reads = 0;
    for (size_t i = 0; i < MANY; i++) {
        all += given(&p, key_of(i), i, &has);
        found += has;
        strangers += given(&p, key_of(MANY + i), 0, &has);
    }
    CHECK_EQ(found, MANY);
    CHECK(all < MANY + 50 && strangers < 50);
    CHECK(spill_disk.reads > MANY && spill_disk.reads < 3 * MANY); /* a page for each, at most */
    CHECK_EQ(pager.frame_count, 8);
}

static void rows__of_one_key_are_all_given(void)
{
    SL_AUTO_CLEAR(pager) pager = { 0 };
    SL_AUTO_CLEAR(hash_index) p = sl_hash_index_new(&pager);
    bool has = false;

    for (size_t i = 0; i < 1000; i++)
        CHECK(sl_hash_index_add(&p, key_of(4), i, NULL) == SL_OK);
    CHECK(given(&p, key_of(4), 999, &has) == 1000 && has);
    CHECK_EQ(sl_hash_index_add(&p, key_of(4), (size_t)INT32_MAX + 1, NULL), SL_E_SYSTEM);
    sl_hash_index_clear(&p);
    CHECK_EQ(given(&p, key_of(4), 0, &has), 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(places__give_the_row_of_a_key_and_few_others),
        CASE(rows__of_one_key_are_all_given),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
