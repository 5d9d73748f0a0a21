/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rows come back as they were, wherever they lay; few take memory, and none is in the clear on a
 * disk. A home without room costs memory, and nothing else.
 */
#include "home/rows.h"

#include "home/a_home.h"

#define COUNT 103u
#define WORD  "A001-in-the-clear"

struct row {
    uint32_t number;
    char name[20];
};

static struct os_fault disk;

static struct sl_home *home_holding(size_t rows)
{
    struct sl_home *h = NULL;

    CHECK_EQ(sl_home_open(&disk.os, dir, false, &h, NULL), SL_OK);
    sl_home_rows_held(h, rows * sizeof(struct row));
    return h;
}

static struct sl_rows *add_all(struct sl_home *h)
{
    struct sl_rows *r = NULL;

    CHECK_EQ(sl_rows_new(h, vault, sizeof(struct row), &r, NULL), SL_OK);
    for (uint32_t i = 0; i < COUNT; i++) {
        const struct row row = { i, WORD };
        uint32_t number = 0;
        CHECK(sl_rows_add(r, &row, &number, NULL) == SL_OK && number == i);
    }
    return r;
}

/* How many cannot be read; all others are right. */
static unsigned unread(const struct sl_rows *r)
{
    unsigned count = 0;

    for (uint32_t i = 0; i < COUNT; i++) {
        const uint32_t number = i * 37 % COUNT;
        struct row row = { 0 };
        sl_rc rc = sl_rows_get(r, number, &row, NULL);
        CHECK(rc == SL_OK ? row.number == number && strcmp(row.name, WORD) == 0
                          : rc == SL_E_SYSTEM);
        count += rc == SL_OK ? 0 : 1;
    }
    return count;
}

static void rows__take_the_memory_that_the_home_holds(void)
{
    static const size_t held[] = { 0, 1, 50, COUNT - 1, COUNT, 1000 };

    for (size_t i = 0; i < sizeof held / sizeof *held; i++) {
        os_fault_start(&disk, FAULT_WRITES, FAULT_ERRNO, 0, 0);
        SL_AUTO_FREE(home) *h = home_holding(held[i]);
        const uint64_t before = atomic_load(&disk.calls);
        SL_AUTO_FREE(rows) *r = add_all(h);
        CHECK_EQ(unread(r), 0);
        CHECK_EQ(sl_rows_memory(r), (held[i] < COUNT ? held[i] : COUNT) * sizeof(struct row));
        CHECK(held[i] < COUNT || atomic_load(&disk.calls) == before);
    }
}

static void rows__without_a_home_stay_in_memory(void)
{
    SL_AUTO_FREE(rows) *r = add_all(NULL);

    CHECK_EQ(unread(r), 0);
    CHECK_EQ(sl_rows_memory(r), COUNT * sizeof(struct row));
}

static void rows__stay_in_memory_from_where_the_home_is_full(void)
{
    bool hit = true;

    for (uint64_t n = 1; hit; n++) {
        os_fault_start(&disk, 0, FAULT_EVER, 0, 0);
        SL_AUTO_FREE(home) *h = home_holding(10);
        disk.chosen = FAULT_BIT(CALL_OPEN) | FAULT_BIT(CALL_PWRITEV);
        disk.at = n;
        disk.why = ENOSPC;
        SL_AUTO_FREE(rows) *r = add_all(h);
        hit = os_fault_hit(&disk);
        CHECK_EQ(unread(r), 0);
        CHECK_EQ(sl_rows_memory(r) > 10 * sizeof(struct row), hit);
        CHECK(hit ? n < 100 : n > 20);
    }
}

static struct {
    unsigned writes, in_the_clear;
    int fd;
} seen;

static ssize_t watch(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    (void)self;
    seen.writes++;
    seen.fd = fd;
    for (int i = 0; i < count; i++)
        seen.in_the_clear += memmem(from[i].iov_base, from[i].iov_len, WORD, 8) != NULL;
    return sl_os_real()->pwritev(NULL, fd, from, count, at);
}

static void rows__lie_sealed_in_a_file_without_a_name(void)
{
    struct stat st;
    uint8_t byte = 0;

    os_fault_start(&disk, 0, FAULT_ERRNO, 0, 0);
    disk.os.pwritev = watch;
    SL_AUTO_FREE(home) *h = home_holding(0);
    SL_AUTO_FREE(rows) *r = add_all(h);
    CHECK(seen.writes > 0 && seen.in_the_clear == 0);
    CHECK(fstat(seen.fd, &st) == 0 && st.st_nlink == 0);

    CHECK_EQ(pread(seen.fd, &byte, 1, 200), 1);
    byte ^= 1;
    CHECK_EQ(pwrite(seen.fd, &byte, 1, 200), 1);
    CHECK_EQ(unread(r), 4); /* those that were sealed together */
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(rows__take_the_memory_that_the_home_holds),
        CASE(rows__without_a_home_stay_in_memory),
        CASE(rows__stay_in_memory_from_where_the_home_is_full),
        CASE(rows__lie_sealed_in_a_file_without_a_name),
    };

    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
