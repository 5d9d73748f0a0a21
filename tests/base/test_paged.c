/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Paged bytes are what plain memory would be, wherever they lay meanwhile; few lie in memory; and a
 * page that is lost does not go unnoticed.
 */
#include "base/paged.h"

#include "base/own.h"
#include "fake/spill.h"

#define PAGE      ((size_t)SL_SPILL_PAGE_BYTES)
#define HELD      ((size_t)3)
#define SHARES    3u
#define MAX_BYTES (40 * PAGE)

struct twin { /* paged bytes, and the same in memory */
    struct sl_paged paged;
    uint8_t plain[MAX_BYTES];
};

static size_t draw(uint64_t *seed, size_t below)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return (size_t)(*seed >> 33) % below;
}

/* One thing is done to both. False: they differ. */
static bool step(struct twin *t, uint64_t *seed)
{
    static uint8_t bytes[3 * PAGE];
    const size_t len = t->paged.len, what = draw(seed, 200), at = draw(seed, len + 1);
    size_t count = draw(seed, what % 2 == 0 ? 20 : sizeof bytes);

    memset(bytes, (int)(1 + draw(seed, 255)), count);
    if (what == 0 || len + count > MAX_BYTES) {
        sl_paged_clear(&t->paged);
        return t->paged.len == 0;
    }
    if (what < 20) {
        memcpy(t->plain + len, bytes, count);
        return sl_paged_append(&t->paged, bytes, count, NULL) == SL_OK;
    }
    if (what < 30) { /* also on pages that others have given back */
        memset(t->plain + len, 0, count);
        return sl_paged_append_zeros(&t->paged, count, NULL) == SL_OK;
    }
    count = count < len - at ? count : len - at;
    if (what < 100) {
        memcpy(t->plain + at, bytes, count);
        sl_paged_write(&t->paged, at, bytes, count);
        return true;
    }
    const int is = sl_paged_compare(&t->paged, at, (struct sl_view){ bytes, count });
    const int want = memcmp(t->plain + at, bytes, count);
    sl_paged_read(&t->paged, at, bytes, count);
    return (is < 0) == (want < 0) && (is > 0) == (want > 0) &&
           memcmp(bytes, t->plain + at, count) == 0;
}

/* The most pages that were in memory. */
static size_t play(const struct sl_spill *spill, size_t room, uint64_t seed)
{
    static struct twin twins[SHARES];
    struct sl_pager pager = { .spill = spill, .max_cached = HELD };
    size_t max = 0;
    bool same = true;

    spill_disk = (struct spill_disk){ .room = room };
    for (unsigned i = 0; i < SHARES; i++)
        twins[i].paged = (struct sl_paged){ .pager = &pager };
    for (unsigned i = 0; i < 30000 && same; i++) {
        same = step(&twins[draw(&seed, SHARES)], &seed);
        max = pager.frame_count > max ? pager.frame_count : max;
    }
    CHECK(same);
    CHECK_EQ(sl_pager_status(&pager, NULL), SL_OK);
    CHECK(pager.page_count <= SHARES * MAX_BYTES / PAGE); /* those given back are used again */
    for (unsigned i = 0; i < SHARES; i++)
        sl_paged_clear(&twins[i].paged);
    CHECK_EQ(pager.frame_count, 0);
    sl_pager_clear(&pager);
    CHECK_EQ(spill_disk.open, 0);
    return max;
}

static void paged__is_as_memory_is_and_holds_little(void)
{
    CHECK_EQ(play(&SPILL, 0, check_seed(1)), HELD);
    CHECK(spill_disk.reads > 1000);
}

static void paged__stays_in_memory_without_a_place_or_without_room(void)
{
    const uint64_t seed = check_seed(1);

    CHECK(play(NULL, 0, seed) > 10 * HELD);
    CHECK_EQ(spill_disk.writes, 0);
    CHECK(play(&SPILL, 12 * PAGE, seed) > 10 * HELD);
    CHECK(spill_disk.writes > 0);
}

static void paged__writes_nothing_that_was_only_read(void)
{
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = HELD };
    SL_AUTO_CLEAR(paged) b = { .pager = &pager };
    uint8_t byte = 7;

    spill_disk = (struct spill_disk){ 0 };
    CHECK_EQ(sl_paged_append_zeros(&b, MAX_BYTES, NULL), SL_OK);
    sl_paged_write(&b, 0, &byte, 1);
    for (size_t at = 0; at < 3 * MAX_BYTES; at += PAGE) {
        sl_paged_read(&b, at % MAX_BYTES, &byte, 1);
        CHECK_EQ(byte, at % MAX_BYTES == 0 ? 7 : 0);
    }
    CHECK_EQ(spill_disk.writes, 1);
}

static void page__that_is_lost_spoils_the_pager_for_good(void)
{
    static uint8_t all[MAX_BYTES];
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = HELD };
    SL_AUTO_CLEAR(paged) b = { .pager = &pager };
    SL_AUTO_CLEAR(buf) copy = sl_buf_upto(MAX_BYTES);
    struct sl_err err = { 0 };

    spill_disk = (struct spill_disk){ .fails_at = 2 };
    memset(all, 7, sizeof all);
    CHECK_EQ(sl_paged_append(&b, all, sizeof all, NULL), SL_OK);
    sl_paged_read(&b, 0, all, 2 * PAGE);
    CHECK(all[0] == 0 && all[PAGE] == 0); /* not half of it */
    sl_paged_read(&b, 0, all + 2 * PAGE, 1);
    CHECK_EQ(all[2 * PAGE], 0);
    CHECK_EQ(sl_pager_status(&pager, &err), SL_E_SYSTEM);
    CHECK(strstr(err.text, "a bad sector") != NULL);
    CHECK_EQ(sl_paged_append(&b, all, 1, NULL), SL_E_SYSTEM);
    CHECK_EQ(sl_paged_copy_to_buf(&b, 0, 1, &copy, NULL), SL_E_SYSTEM);
}

/* Every 1000th byte of 24 MiB is what its place makes it. */
static bool goes_through(struct sl_paged *b, bool writes)
{
    bool right = true;

    for (size_t i = 0; i < b->len / 1000; i++) {
        const size_t at = i * 7919 % (b->len / 1000) * 1000;
        uint8_t byte = (uint8_t)(at / 1000 % 251);
        if (writes)
            sl_paged_write(b, at, &byte, 1);
        else
            right &= sl_paged_compare(b, at, (struct sl_view){ &byte, 1 }) == 0;
    }
    return right;
}

static void many_bytes__leave_next_to_nothing_in_memory(void)
{
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 2000 };
    SL_AUTO_CLEAR(paged) b = { .pager = &pager };
    uint8_t byte = 1;

    spill_disk = (struct spill_disk){ 0 };
    CHECK_EQ(sl_paged_append_zeros(&b, 24u << 20, NULL), SL_OK);
    CHECK(goes_through(&b, true) && goes_through(&b, false) && pager.frame_count == 2000);
    CHECK_EQ(pager.page_count, 256 + 23); /* those of the first MiB, and one for each other */
    sl_pager_shrink(&pager, HELD);
    CHECK_EQ(pager.frame_count, 0);
    CHECK(goes_through(&b, false) && pager.frame_count == HELD);
    sl_paged_truncate(&b, 1500000);
    CHECK(goes_through(&b, false) && sl_paged_append_zeros(&b, 8u << 20, NULL) == SL_OK);
    for (size_t at = 1500000; at < b.len && byte == 1; at += 1000)
        byte = sl_paged_compare(&b, at, (struct sl_view){ (const uint8_t *)"", 1 }) == 0;
    CHECK(byte == 1 && pager.page_count == 256 + 23);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(paged__is_as_memory_is_and_holds_little),
        CASE(paged__stays_in_memory_without_a_place_or_without_room),
        CASE(paged__writes_nothing_that_was_only_read),
        CASE(page__that_is_lost_spoils_the_pager_for_good),
        CASE(many_bytes__leave_next_to_nothing_in_memory),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
