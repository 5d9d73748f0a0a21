/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is put aside while a card is read: comes back as it was from any place and for any reader,
 * and leaves neither a name nor a byte in the clear in the home.
 */
#include "home/scratch.h"

#include "home/fixture.h"

/* Byte `at` of the text that these tests write. */
static uint8_t byte_at(uint64_t at)
{
    return (uint8_t)(at * 31 + (at >> 8) * 7 + (at >> 16));
}

static sl_rc write_text(struct sl_scratch *s, uint64_t bytes, size_t step)
{
    static uint8_t piece[1u << 20];

    for (uint64_t at = sl_scratch_bytes(s); at < bytes;) {
        size_t now = bytes - at < step ? (size_t)(bytes - at) : step;
        for (size_t i = 0; i < now; i++)
            piece[i] = byte_at(at + i);
        SL_TRY(sl_scratch_append(s, (struct sl_view){ piece, now }, NULL));
        at += now;
    }
    return SL_OK;
}

static bool reads_back(const struct sl_scratch *s, uint64_t from, size_t step)
{
    static uint8_t piece[1u << 20];
    uint64_t all = sl_scratch_bytes(s);

    for (uint64_t at = from; at < all;) {
        size_t now = all - at < step ? (size_t)(all - at) : step;
        if (sl_scratch_read(s, at, piece, now, NULL) != SL_OK)
            return false;
        for (size_t i = 0; i < now; i++)
            if (piece[i] != byte_at(at + i))
                return false;
        at += now;
    }
    return true;
}

static int names_in_state(void)
{
    return folder_names(folder_path(dir, "productions/film/state/."));
}

static void scratch__gives_back_what_was_written(void)
{
    static const uint64_t sizes[] = { 0,      1,      262143, 262144,  262145,
                                      327679, 327680, 327681, 3000001, 5u << 20 };
    static const size_t steps[] = { 999, 65536, 1u << 20 };

    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        for (size_t k = 0; k < sizeof steps / sizeof *steps; k++) {
            SL_AUTO_FREE(scratch) *s = NULL;
            CHECK_EQ(sl_scratch_new(home, vault, &s, NULL), SL_OK);
            CHECK_EQ(write_text(s, sizes[i], steps[k]), SL_OK);
            CHECK_EQ(sl_scratch_bytes(s), sizes[i]);
            CHECK(reads_back(s, 0, steps[(k + 1) % 3]));
            CHECK(reads_back(s, sizes[i] / 3, 65537));
        }
    }
}

static void scratch__takes_its_first_bytes_anew(void)
{
    SL_AUTO_FREE(scratch) *s = NULL;
    static uint8_t first[400000], back[400001];

    CHECK_EQ(sl_scratch_new(home, vault, &s, NULL), SL_OK);
    CHECK_EQ(sl_scratch_append(s, (struct sl_view){ first, sizeof first }, NULL), SL_OK);
    CHECK_EQ(write_text(s, 1000000, 70000), SL_OK);
    memset(first, 'x', sizeof first);
    sl_scratch_overwrite_start(s, (struct sl_view){ first, sizeof first });
    CHECK_EQ(sl_scratch_read(s, 0, back, sizeof back, NULL), SL_OK);
    CHECK(memcmp(back, first, sizeof first) == 0 && back[400000] == byte_at(400000));
    CHECK(reads_back(s, sizeof first, 65536));
}

/* A small text never touches the disk; of a large one there is no name, and nothing to read. */
static void scratch__leaves_nothing_in_the_home(void)
{
    static struct os_fault f;
    SL_AUTO_FREE(home) *watched = NULL;
    SL_AUTO_FREE(scratch) *s = NULL;

    os_fault_start(&f, FAULT_WRITES, FAULT_ERRNO, 0, 0);
    CHECK_EQ(sl_home_open(&f.os, dir, false, &watched, NULL), SL_OK);
    CHECK_EQ(sl_scratch_new(watched, vault, &s, NULL), SL_OK);
    uint64_t before = atomic_load(&f.calls);
    int names = names_in_state();
    CHECK_EQ(write_text(s, SL_SCRATCH_IN_MEMORY_BYTES + 65535, 5000), SL_OK);
    CHECK_EQ(atomic_load(&f.calls), before);
    CHECK_EQ(write_text(s, 2u << 20, 5000), SL_OK);
    CHECK(atomic_load(&f.calls) > before);
    CHECK_EQ(names_in_state(), names);
}

static void scratch__fails_where_the_home_does(void)
{
    static struct os_fault f;
    bool hit = true;

    for (uint64_t n = 1; hit; n++) {
        SL_AUTO_FREE(home) *broken = NULL;
        SL_AUTO_FREE(scratch) *s = NULL;
        os_fault_start(&f, 0, FAULT_ERRNO, 0, 0);
        CHECK_EQ(sl_home_open(&f.os, dir, false, &broken, NULL), SL_OK);
        CHECK_EQ(sl_scratch_new(broken, vault, &s, NULL), SL_OK);
        f.chosen = FAULT_BIT(CALL_OPEN) | FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_PREADV);
        f.at = n;
        f.why = ENOSPC;
        bool well = write_text(s, 600000, 65536) == SL_OK && reads_back(s, 0, 65536);
        hit = os_fault_hit(&f);
        CHECK_EQ(well, !hit);
        CHECK(n < 100);
    }
}

static struct {
    struct os_fault fault;
    uint8_t last[SL_SPILL_PAGE_BYTES];
} seen;

static ssize_t see_write(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    (void)self;
    CHECK(from[0].iov_len >= sizeof seen.last);
    memcpy(seen.last, from[0].iov_base, sizeof seen.last);
    return sl_os_real()->pwritev(sl_os_real()->self, fd, from, count, at);
}

/* The same bytes at the same place never look the same, and only the last writing opens. */
static void pages__are_sealed_anew_each_time_with_a_home_and_without(void)
{
    static const uint8_t page[SL_SPILL_PAGE_BYTES] = { 1, 2, 3 };
    uint8_t before[sizeof page], back[sizeof page];
    SL_AUTO_FREE(home) *watched = NULL;
    struct sl_scratch_spill place;

    os_fault_start(&seen.fault, 0, FAULT_ERRNO, 0, 0);
    CHECK_EQ(sl_home_open(&seen.fault.os, dir, false, &watched, NULL), SL_OK);
    seen.fault.os.pwritev = see_write;
    for (int homeless = 0; homeless < 2; homeless++) {
        const struct sl_spill *a = homeless ? sl_scratch_spill_in_temp_dir(&place, &seen.fault.os)
                                            : sl_scratch_spill_in_home(&place, watched, vault);
        uint64_t first = 0, second = 0, other = 0;
        void *file = NULL;
        CHECK_EQ(a->open(a->ctx, &file, NULL), SL_OK);
        CHECK_EQ(a->write_page(file, 5, page, &first, NULL), SL_OK);
        memcpy(before, seen.last, sizeof before);
        CHECK_EQ(a->write_page(file, 5, page, &second, NULL), SL_OK);
        CHECK(memcmp(before, page, 16) != 0 && memcmp(before, seen.last, 16) != 0);
        CHECK_EQ(a->write_page(file, 0, before, &other, NULL), SL_OK);
        CHECK_EQ(a->read_page(file, 5, second, back, NULL), SL_OK);
        CHECK(memcmp(back, page, sizeof page) == 0);
        CHECK_EQ(a->read_page(file, 5, first, back, NULL), SL_E_SYSTEM);
        CHECK_EQ(a->read_page(file, 5, other, back, NULL), SL_E_SYSTEM);
        a->close(file);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(scratch__gives_back_what_was_written),
        CASE(scratch__takes_its_first_bytes_anew),
        CASE(scratch__leaves_nothing_in_the_home),
        CASE(scratch__fails_where_the_home_does),
        CASE(pages__are_sealed_anew_each_time_with_a_home_and_without),
    };

    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
