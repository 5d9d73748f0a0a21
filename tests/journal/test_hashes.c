/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hashes that are not in memory are found by few questions, also where they all begin alike.
 */
#include "journal/hashes.h"

#include "check.h"

#define COUNT 1000u

struct kept {
    unsigned alike; /* so many first bytes are the same in all */
    bool fails;
};

static unsigned asked;

static void make(const struct kept *k, uint32_t number, uint8_t ret[SL_SHA256_BYTES])
{
    for (unsigned i = 0; i < SL_SHA256_BYTES; i++) /* no two numbers end alike */
        ret[i] = (uint8_t)((number + 1) * 2654435761u >> (24 - i % 4 * 8));
    memset(ret, 0x80, k->alike);
}

static sl_rc hash_of(const void *who, uint32_t number, uint8_t ret[SL_SHA256_BYTES],
                     struct sl_err *err)
{
    const struct kept *k = who;

    asked++;
    make(k, number, ret);
    return k->fails ? sl_fail(err, SL_E_SYSTEM, "unread") : SL_OK;
}

static struct sl_hashes add_all(const struct kept *k)
{
    struct sl_hashes h = { .hash_of = hash_of, .who = k };
    uint8_t hash[SL_SHA256_BYTES];

    for (uint32_t i = 0; i < COUNT; i++) {
        make(k, i, hash);
        CHECK_EQ(sl_hashes_add(&h, hash, i, NULL), SL_OK);
    }
    return h;
}

static void hashes__are_in_order_and_found_however_they_begin(void)
{
    for (unsigned alike = 0; alike <= 6; alike += 3) {
        const struct kept k = { .alike = alike };
        struct sl_hashes h = add_all(&k);
        uint8_t hash[SL_SHA256_BYTES], before[SL_SHA256_BYTES] = { 0 };
        size_t found = 0;
        CHECK_EQ(sl_hashes_sort(&h, NULL), SL_OK);
        for (size_t i = 0; i < h.count; i++) {
            make(&k, h.at[i].number, hash);
            CHECK(memcmp(before, hash, sizeof hash) < 0);
            memcpy(before, hash, sizeof hash);
        }
        for (uint32_t i = 0; i < COUNT; i++) {
            make(&k, i, hash);
            asked = 0;
            CHECK_EQ(sl_hashes_find(&h, hash, &found, NULL), SL_OK);
            CHECK(found == i && asked <= (alike == 0 ? 1 : 10));
            hash[SL_SHA256_BYTES - 1] ^= 1;
            CHECK_EQ(sl_hashes_find(&h, hash, &found, NULL), SL_OK);
            CHECK(found == SL_HASHES_NONE);
        }
        sl_hashes_clear(&h);
        CHECK(sl_hashes_find(&h, before, &found, NULL) == SL_OK && found == SL_HASHES_NONE);
    }
}

static void hashes__that_cannot_be_read_are_not_said_to_be_missing(void)
{
    const struct kept k = { .alike = 4, .fails = true };
    struct sl_hashes h = add_all(&k);
    uint8_t hash[SL_SHA256_BYTES];
    size_t found = 0;

    make(&k, 7, hash);
    CHECK_EQ(sl_hashes_sort(&h, NULL), SL_E_SYSTEM);
    CHECK_EQ(sl_hashes_find(&h, hash, &found, NULL), SL_E_SYSTEM);
    sl_hashes_clear(&h);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(hashes__are_in_order_and_found_however_they_begin),
        CASE(hashes__that_cannot_be_read_are_not_said_to_be_missing),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
