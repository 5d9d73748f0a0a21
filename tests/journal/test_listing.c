/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a keeper lists: a slip of another length was cut, one whose length is not said is asked for.
 */
#include "check.h"
#include "journal/inside.h"

static const uint64_t SAID[] = { SL_SLIP_BYTES, 100, UINT64_MAX, UINT64_MAX };
static const bool WHOLE[] = { true, false, true, false };
#define COUNT (sizeof SAID / sizeof *SAID)

static sl_rc list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each, void *who,
                  uint64_t *odd, struct sl_err *err)
{
    (void)k;
    (void)odd;
    for (uint8_t i = 0; i < COUNT; i++) {
        struct sl_object o = { .kind = kind, .name = { i } };
        SL_TRY(each(who, &o, SAID[i], err));
    }
    return SL_OK;
}

static sl_rc get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                 uint8_t *to, struct sl_err *err)
{
    (void)k;
    (void)to;
    CHECK(from == 0 && count == 0 && SAID[name->name[0]] == UINT64_MAX);
    return WHOLE[name->name[0]] ? SL_OK : sl_fail(err, SL_E_BROKEN, "another length");
}

static void listing__asks_how_long_a_slip_is_where_that_is_not_said(void)
{
    static const struct sl_keeper_kind kind = { .scheme = "fake", .list = list, .get = get };
    struct sl_keeper handle = { .kind = &kind };
    struct sl_journal_keeper k = { .handle = &handle };

    CHECK_EQ(sl_listing_read(&k, NULL), SL_OK);
    for (uint8_t i = 0; i < COUNT; i++) {
        const uint8_t name[SL_NAME_BYTES] = { i };
        const struct listed *at = sl_listing_find(&k, name);
        CHECK(at != NULL && at->odd_size != WHOLE[i]);
    }
    sl_listing_free(k.listing);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(listing__asks_how_long_a_slip_is_where_that_is_not_said),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
