/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a keeper lists is found again, in memory or put aside; the home shows nothing of it, and one
 * that fails makes nothing seem to be there.
 */
#include "transfer/inventory.h"

#include "home/fixture.h"

#define FEW  (SL_INVENTORY_NAMES_MIN + 1)
#define MANY (5 * SL_INVENTORY_NAMES_MIN + 77)

/* As a keeper might make them up: all begin alike. */
static struct sl_object numbered(uint32_t number)
{
    struct sl_object o = { .kind = SL_OBJECT_SHARD };

    memset(o.name, 0xa5, sizeof o.name);
    memcpy(o.name + sizeof o.name - sizeof number, &number, sizeof number);
    return o;
}

static enum sl_inventory_presence stock_of(uint32_t number, uint32_t count)
{
    return number >= count    ? SL_INVENTORY_ABSENT
           : number % 97 == 5 ? SL_INVENTORY_WRONG_SIZE
                              : SL_INVENTORY_PRESENT;
}

static sl_rc list(struct sl_home *at, size_t held, uint32_t count, struct sl_inventory **ret)
{
    const struct sl_inventory_args room = { .home = at, .vault = vault, .max_names = held };

    SL_TRY(sl_inventory_new(&room, ret, NULL));
    for (uint32_t n = 0; n < count; n++) {
        const struct sl_object o = numbered(n);
        SL_TRY(sl_inventory_add(*ret, &o, stock_of(n, count) == SL_INVENTORY_PRESENT, NULL));
    }
    return sl_inventory_sort_for_lookup(*ret, NULL);
}

static unsigned wrong_answers(const struct sl_inventory *inv, uint32_t count, uint32_t step)
{
    unsigned wrong = 0;

    for (uint32_t n = 0; n < count + 1000; n += step) {
        const struct sl_object o = numbered(n);
        enum sl_inventory_presence stock = SL_INVENTORY_ABSENT;
        wrong += sl_inventory_find(inv, &o, &stock, NULL) != SL_OK || stock != stock_of(n, count);
    }
    return wrong;
}

static void inventory__finds_what_was_listed_and_nothing_else(void)
{
    static const uint32_t counts[] = {
        0, 1, SL_INVENTORY_NAMES_MIN, FEW, 2 * SL_INVENTORY_NAMES_MIN, MANY
    };

    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++) {
        for (unsigned homeless = 0; homeless < 2; homeless++) {
            SL_AUTO_FREE(inventory) *inv = NULL;
            struct sl_object stored_entry = numbered(0);
            enum sl_inventory_presence stock = SL_INVENTORY_PRESENT;
            CHECK_EQ(list(homeless ? NULL : home, 0, counts[i], &inv), SL_OK);
            CHECK_EQ(sl_inventory_count(inv), counts[i]);
            CHECK_EQ(wrong_answers(inv, counts[i], 1), 0);
            stored_entry.kind = SL_OBJECT_ENTRY;
            CHECK_EQ(sl_inventory_find(inv, &stored_entry, &stock, NULL), SL_OK);
            CHECK_EQ(stock, SL_INVENTORY_ABSENT);
        }
    }
}

static void inventory__takes_one_name_again_and_again(void)
{
    const struct sl_inventory_args room = { .home = home, .vault = vault };
    SL_AUTO_FREE(inventory) *inv = NULL;

    CHECK_EQ(sl_inventory_new(&room, &inv, NULL), SL_OK);
    for (uint32_t n = 0; n < MANY; n++) {
        const struct sl_object o = numbered(n % 2 == 0 ? 0 : n / 2);
        CHECK_EQ(sl_inventory_add(inv, &o, stock_of(n % 2 * (n / 2), MANY) == SL_INVENTORY_PRESENT,
                                  NULL),
                 SL_OK);
    }
    CHECK_EQ(sl_inventory_sort_for_lookup(inv, NULL), SL_OK);
    CHECK_EQ(wrong_answers(inv, MANY / 2, 1), 0);
}

/* ---- the home ---- */

static struct os_fault disk;
static uint64_t written;
static bool name_was_written;

static ssize_t look_and_write(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    const struct sl_object o = numbered(0);

    (void)self;
    for (int i = 0; i < count; i++) {
        written += from[i].iov_len;
        name_was_written |= memmem(from[i].iov_base, from[i].iov_len, o.name, 8) != NULL;
    }
    return disk.real->pwritev(disk.real->self, fd, from, count, at);
}

static void inventory__spills_what_is_too_many_and_no_name(void)
{
    SL_AUTO_FREE(inventory) *fits = NULL, *more = NULL;
    SL_AUTO_FREE(home) *watched = NULL;

    os_fault_start(&disk, 0, FAULT_ERRNO, 0, 0);
    CHECK_EQ(sl_home_open(&disk.os, dir, false, &watched, NULL), SL_OK);
    disk.os.pwritev = look_and_write;
    CHECK_EQ(list(watched, MANY, MANY, &fits), SL_OK);
    CHECK_EQ(written, 0);
    CHECK_EQ(list(watched, 0, MANY, &more), SL_OK);
    CHECK(written >= (uint64_t)(MANY - SL_INVENTORY_NAMES_MIN) * SL_NAME_BYTES);
    CHECK(!name_was_written);
    CHECK_EQ(folder_names(folder_path(dir, "productions/film/state/.")), 0);
}

/* The home, of which the n-th of these calls fails from here on. */
static struct sl_home *failing(uint64_t calls, enum fault_how how, uint64_t n, int why)
{
    struct sl_home *ret = NULL;

    os_fault_start(&disk, 0, how, 0, why);
    CHECK_EQ(sl_home_open(&disk.os, dir, false, &ret, NULL), SL_OK);
    disk.chosen = calls;
    disk.at = n;
    return ret;
}

static void inventory__stays_in_memory_where_the_home_is_full(void)
{
    const uint64_t calls = FAULT_BIT(CALL_OPEN) | FAULT_BIT(CALL_PWRITEV);
    bool hit = true;

    for (uint64_t n = 1; hit; n += n < 12 ? 1 : 83) {
        SL_AUTO_FREE(home) *full = failing(calls, FAULT_EVER, n, ENOSPC);
        SL_AUTO_FREE(inventory) *inv = NULL;
        CHECK_EQ(list(full, 0, 2 * FEW, &inv), SL_OK);
        CHECK_EQ(wrong_answers(inv, 2 * FEW, 7), 0);
        hit = os_fault_hit(&disk);
        CHECK(hit || n > 256);
    }
}

static void inventory__says_when_the_home_gives_nothing_back(void)
{
    SL_AUTO_FREE(home) *broken = failing(FAULT_BIT(CALL_PREADV), FAULT_ERRNO, 100, EIO);
    SL_AUTO_FREE(inventory) *half = NULL, *inv = NULL;
    const struct sl_object o = numbered(0);
    enum sl_inventory_presence stock = SL_INVENTORY_ABSENT;

    CHECK_EQ(list(broken, 0, FEW, &half), SL_E_SYSTEM);
    CHECK_EQ(list(broken, 0, FEW, &inv), SL_OK);
    disk.at = atomic_load(&disk.calls) + 1;
    CHECK_EQ(sl_inventory_find(inv, &o, &stock, NULL), SL_E_SYSTEM);
    CHECK_EQ(stock, SL_INVENTORY_ABSENT);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(inventory__finds_what_was_listed_and_nothing_else),
        CASE(inventory__takes_one_name_again_and_again),
        CASE(inventory__spills_what_is_too_many_and_no_name),
        CASE(inventory__stays_in_memory_where_the_home_is_full),
        CASE(inventory__says_when_the_home_gives_nothing_back),
    };

    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
