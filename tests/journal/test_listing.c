/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a keeper lists: a slip of another length was cut, one whose length is not said is asked for.
 * Names that are put aside are found as those in memory are.
 */
#include "fake/spill.h"
#include "journal/listing.h"

static const uint64_t SAID[] = { SL_STORED_ENTRY_BYTES, 100, UINT64_MAX, UINT64_MAX };
static const bool WHOLE[] = { true, false, true, false };
#define KINDS (sizeof SAID / sizeof *SAID)

static size_t listed;

/* In the order of their numbers. Slip i has the name 2i + 1. */
static struct sl_object name_of(size_t number)
{
    return (struct sl_object){ .kind = SL_OBJECT_ENTRY,
                               .name = { (uint8_t)(number >> 8), (uint8_t)number } };
}

static sl_rc list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                  void *who, uint64_t *odd, struct sl_err *err)
{
    (void)k;
    (void)kind;
    if (odd != NULL)
        *odd = 0;
    for (size_t i = listed; i > 0; i--) {
        const struct sl_object o = name_of(2 * i - 1);
        SL_TRY(each(who, &o, SAID[(i - 1) % KINDS], err));
    }
    return SL_OK;
}

static sl_rc get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                 uint8_t *to, struct sl_err *err)
{
    const size_t kind = name->name[1] / 2 % KINDS;

    (void)k;
    CHECK(from == 0 && count == 0 && SAID[kind] == UINT64_MAX);
    if (count > 0)
        memset(to, 0, count);
    return WHOLE[kind] ? SL_OK : sl_fail(err, SL_E_BROKEN, "another length");
}

static struct entry_listing *read_so_many(struct sl_pager *pager, size_t count)
{
    static const struct sl_keeper_kind kind = { .scheme = "fake", .list = list, .get = get };
    struct sl_keeper handle = { .kind = &kind };
    struct entry_listing *l = NULL;

    listed = count;
    CHECK_EQ(sl_listing_read(&handle, pager, NULL, &l, NULL), SL_OK);
    if (l == NULL)
        abort();
    CHECK_EQ(sl_listing_build_index(l, NULL), SL_OK);
    return l;
}

/* Each under its name, and nothing before, between or behind them. */
static bool has_all(struct entry_listing *l)
{
    struct listing_row at;
    bool all = l->rows.count == listed && !sl_listing_find(l, name_of(2 * listed).name, &at);

    for (size_t i = 0; i < listed && all; i++)
        all = !sl_listing_find(l, name_of(2 * i).name, &at) &&
              sl_listing_find(l, name_of(2 * i + 1).name, &at) && at.row == i &&
              at.wrong_size != WHOLE[i % KINDS] &&
              memcmp(sl_listing_row_at(l, i).name, name_of(2 * i + 1).name, sizeof at.name) == 0;
    return all && sl_pager_status(l->rows.bytes.pager, NULL) == SL_OK;
}

static void listing__asks_how_long_a_stored_entry_is_where_that_is_not_said(void)
{
    SL_AUTO_CLEAR(pager) pager = { 0 };
    struct entry_listing *l = read_so_many(&pager, KINDS);

    CHECK(has_all(l));
    sl_listing_free(l);
}

/* ---- aside ---- */

/* These names begin alike, as a keeper's would that makes them up. */
static void spilled_names__are_found_alike(void)
{
    static const size_t counts[] = { 0, 1, 31, 32, 33, 64, 128, 1000, 20000 };

    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++) {
        SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 2 };
        struct entry_listing *l = read_so_many(&pager, counts[i]);
        CHECK(has_all(l) && pager.frame_count <= 2);
        CHECK_EQ(sl_listing_compact_verified_rows(l, 0, NULL), SL_OK); /* none of them is usual */
        CHECK(has_all(l));
        sl_listing_free(l);
    }
}

static void names__stay_where_the_home_takes_none(void)
{
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 2 };

    spill_disk = (struct spill_disk){ .room = (size_t)2 * SL_SPILL_PAGE_BYTES };
    struct entry_listing *l = read_so_many(&pager, 1000);
    CHECK(pager.file_full && has_all(l));
    sl_listing_free(l);
}

static void names__that_cannot_be_read_back_are_not_just_absent(void)
{
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 2 };
    struct listing_row at;

    spill_disk = (struct spill_disk){ 0 };
    struct entry_listing *l = read_so_many(&pager, 1000);
    spill_disk.fails_at = spill_disk.reads + 1;
    CHECK(!sl_listing_find(l, name_of(1).name, &at));
    CHECK_EQ(sl_pager_status(&pager, NULL), SL_E_SYSTEM);
    sl_listing_free(l);
}

static bool is_third_question(void *asked)
{
    return ++*(unsigned *)asked >= 3;
}

static void listing__ends_at_the_next_name_after_a_stop(void)
{
    static const struct sl_keeper_kind kind = { .scheme = "fake", .list = list, .get = get };
    struct sl_keeper handle = { .kind = &kind };
    SL_AUTO_CLEAR(pager) pager = { 0 };
    unsigned asked = 0;
    const struct sl_reporter reporter = { .ctx = &asked, .is_cancelled = is_third_question };
    struct entry_listing *l = NULL;

    listed = 100;
    CHECK_EQ(sl_listing_read(&handle, &pager, &reporter, &l, NULL), SL_E_CANCELLED);
    CHECK(l == NULL && asked == 3);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(listing__asks_how_long_a_stored_entry_is_where_that_is_not_said),
        CASE(listing__ends_at_the_next_name_after_a_stop),
        CASE(spilled_names__are_found_alike),
        CASE(names__stay_where_the_home_takes_none),
        CASE(names__that_cannot_be_read_back_are_not_just_absent),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
