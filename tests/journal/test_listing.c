/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a keeper lists: a slip of another length was cut, one whose length is not said is asked for.
 * Names that are put aside are found as those in memory are.
 */
#include "check.h"
#include "fake/os_fault.h"
#include "fake/vault.h"
#include "journal/listing.h"

static const uint64_t SAID[] = { SL_SLIP_BYTES, 100, UINT64_MAX, UINT64_MAX };
static const bool WHOLE[] = { true, false, true, false };
#define KINDS (sizeof SAID / sizeof *SAID)

static size_t listed;

/* In the order of their numbers. Slip i has the name 2i + 1. */
static struct sl_object name_of(size_t number)
{
    return (struct sl_object){ .kind = SL_OBJECT_SLIP,
                               .name = { (uint8_t)(number >> 8), (uint8_t)number } };
}

static sl_rc list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each, void *who,
                  uint64_t *odd, struct sl_err *err)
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

static struct listing *read_so_many(size_t count)
{
    static const struct sl_keeper_kind kind = { .scheme = "fake", .list = list, .get = get };
    struct sl_keeper handle = { .kind = &kind };
    struct listing *l = NULL;

    listed = count;
    CHECK_EQ(sl_listing_read(&handle, &l, NULL), SL_OK);
    if (l == NULL)
        abort();
    return l;
}

/* Each under its name, and nothing before, between or behind them. */
static bool has_all(struct listing *l)
{
    bool all = l->count == listed && sl_listing_find(l, name_of(2 * listed).name) == NULL;

    for (size_t i = 0; i < listed && all; i++) {
        uint8_t name[SL_NAME_BYTES];
        all = sl_listing_find(l, name_of(2 * i).name) == NULL &&
              sl_listing_find(l, name_of(2 * i + 1).name) == &l->at[i] &&
              l->at[i].odd_size != WHOLE[i % KINDS] && sl_listing_name(l, i, name, NULL) == SL_OK &&
              memcmp(name, name_of(2 * i + 1).name, sizeof name) == 0;
    }
    return all && l->failed.rc == SL_OK;
}

static void listing__asks_how_long_a_slip_is_where_that_is_not_said(void)
{
    struct listing *l = read_so_many(KINDS);

    CHECK(has_all(l));
    sl_listing_free(l);
}

/* ---- aside ---- */

struct place {
    char dir[FOLDER_TEXT];
    struct os_fault disk;
    struct sl_vault *vault;
    struct sl_home *home;
};

static void place_new(struct place *p, uint64_t calls, uint64_t fails_at)
{
    folder_new(NULL, p->dir);
    p->vault = fake_vault(p->dir, 2, 1);
    os_fault_start(&p->disk, calls, FAULT_ERRNO, fails_at, EIO);
    CHECK_EQ(sl_home_open(&p->disk.os, folder_path(p->dir, "home"), true, &p->home, NULL), SL_OK);
}

static void place_end(struct place *p)
{
    sl_home_free(p->home);
    sl_vault_free(p->vault);
    folder_remove(p->dir);
}

static void names__put_aside_are_found_alike(void)
{
    static const size_t counts[] = { 0, 1, 31, 32, 33, 64, 1000 };
    static struct place p;

    place_new(&p, 0, 0);
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++) {
        struct listing *l = read_so_many(counts[i]);
        const size_t before = sl_listing_memory(l);
        sl_listing_put_aside(l, p.home, p.vault);
        CHECK(has_all(l));
        CHECK(counts[i] < 2 || sl_listing_memory(l) < before / 4);
        CHECK_EQ(sl_listing_thin(l, 0, NULL), SL_OK); /* none of them is usual */
        CHECK(has_all(l) && l->aside == NULL);
        sl_listing_free(l);
    }
    place_end(&p);
}

static void names__stay_where_the_home_takes_none(void)
{
    static struct place p;
    struct listing *l = read_so_many(1000);

    place_new(&p, FAULT_BIT(CALL_PWRITEV), 3);
    sl_listing_put_aside(l, p.home, p.vault);
    CHECK(l->aside == NULL && has_all(l));
    sl_listing_free(l);
    place_end(&p);
}

static void names__that_cannot_be_read_back_are_not_just_absent(void)
{
    static struct place p;
    struct listing *l = read_so_many(1000);

    place_new(&p, FAULT_BIT(CALL_PREADV), 1);
    sl_listing_put_aside(l, p.home, p.vault);
    CHECK(sl_listing_find(l, name_of(1).name) == NULL);
    CHECK_EQ(l->failed.rc, SL_E_SYSTEM);
    sl_listing_free(l);
    place_end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(listing__asks_how_long_a_slip_is_where_that_is_not_said),
        CASE(names__put_aside_are_found_alike),
        CASE(names__stay_where_the_home_takes_none),
        CASE(names__that_cannot_be_read_back_are_not_just_absent),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
