/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper that lies about more names than a home remembers.
 */
#include "check.h"
#include "journal/internal.h"

#define NAMES (5 * SL_ROLLBACK_SESSIONS_MAX + 3)

static void put_number(uint8_t name[SL_NAME_BYTES], uint32_t number)
{
    for (unsigned i = 0; i < 4; i++)
        name[i] = (uint8_t)(number >> (24 - 8 * i));
}

static void doubted__are_the_first_names_however_many_are_wrong(void)
{
    SL_AUTO_CLEAR(pager) pager = { 0 };
    static struct entry_listing listing;
    static struct sl_journal j = { .keeper_count = 1, .keepers[0].listing = &listing };
    const struct sl_rollback_record before = { 0 };
    struct sl_rollback_record now = { 0 };
    unsigned wrong = 0;

    listing.rows = sl_table_new(&pager, offsetof(struct listing_row, row));
    for (uint32_t i = 0; i < NAMES; i++) { /* the first come last */
        struct listing_row at = { .state = LISTED_WRONG };
        put_number(at.name, NAMES - 1 - i);
        CHECK(sl_table_add(&listing.rows, &at, NULL) == SL_OK);
    }
    CHECK_EQ(sl_journal_list_bad_copies_to_recheck(&j, &before, &now, NULL), SL_OK);
    sl_table_clear(&listing.rows);
    CHECK_EQ(now.count, SL_ROLLBACK_SESSIONS_MAX);
    for (uint32_t i = 0; i < now.count; i++) {
        uint8_t want[SL_SESSION_BYTES] = { 0 };
        put_number(want, i);
        wrong += memcmp(now.rows[i].session, want, sizeof want) != 0 || now.rows[i].number != 1;
    }
    CHECK_EQ(wrong, 0);
    sl_rollback_record_clear(&now);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(doubted__are_the_first_names_however_many_are_wrong),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
