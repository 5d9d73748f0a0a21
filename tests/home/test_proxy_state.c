/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is remembered of a card's small copies: opens with that card alone, and says nothing in the
 * clear.
 */
#include "home/proxy_state.h"

#include <time.h>

#include "home/fixture.h"

static const uint8_t ONE[SL_SHA256_BYTES] = { 1 }, OTHER[SL_SHA256_BYTES] = { 2 };

static void grown__opens_with_its_card_alone(void)
{
    SL_AUTO_CLEAR(buf) got = sl_buf_upto(SL_PROXY_STATE_BYTES_MAX);

    const struct sl_id *locker = &vault->lockers[0].id;
    CHECK_EQ(sl_proxy_state_save(home, vault, ONE, locker, "A001", sl_view_of("eleven"), NULL),
             SL_OK);
    CHECK_EQ(sl_proxy_state_save(home, vault, ONE, locker, "A001", sl_view_of("twelve"), NULL),
             SL_OK);
    CHECK_EQ(sl_proxy_state_load(home, vault, OTHER, locker, "A001", &got, NULL), SL_E_MISSING);
    CHECK_EQ(sl_proxy_state_load(home, vault, ONE, locker, "A002", &got, NULL), SL_E_MISSING);
    CHECK_EQ(sl_proxy_state_load(home, vault, ONE, &vault->lockers[1].id, "A001", &got, NULL),
             SL_E_MISSING);
    CHECK_EQ(got.len, 0);
    CHECK_EQ(sl_proxy_state_load(home, vault, ONE, locker, "A001", &got, NULL), SL_OK);
    CHECK(sl_view_is(sl_buf_view(&got), "twelve"));
    CHECK_EQ(sl_proxy_state_delete(home, vault, ONE, locker, "A001", NULL), SL_OK);
    CHECK_EQ(sl_proxy_state_delete(home, vault, ONE, locker, "A001", NULL), SL_OK);
    CHECK_EQ(sl_proxy_state_load(home, vault, ONE, locker, "A001", &got, NULL), SL_E_MISSING);
}

static void grown__goes_when_nobody_comes_back(void)
{
    static struct os_fault later;
    SL_AUTO_CLEAR(buf) got = sl_buf_upto(SL_PROXY_STATE_BYTES_MAX);
    SL_AUTO_FREE(home) *then = NULL;
    const struct sl_id *locker = &vault->lockers[0].id;

    CHECK_EQ(sl_proxy_state_save(home, vault, ONE, locker, "A001", sl_view_of("x"), NULL), SL_OK);
    CHECK_EQ(sl_proxy_state_save(home, vault, OTHER, locker, "A002", sl_view_of("y"), NULL), SL_OK);
    CHECK_EQ(sl_proxy_state_load(home, vault, ONE, locker, "A001", &got, NULL), SL_OK);
    os_fault_seed(&later, 1);
    const uint64_t in_ten_years = (uint64_t)time(NULL) + UINT64_C(3650) * 86400;
    atomic_store(&later.now_ns, (in_ten_years - FAULT_EPOCH) * UINT64_C(1000000000));
    CHECK_EQ(sl_home_open(&later.os, dir, false, &then, NULL), SL_OK);
    CHECK_EQ(sl_proxy_state_save(then, vault, OTHER, locker, "A002", sl_view_of("z"), NULL), SL_OK);
    CHECK_EQ(sl_proxy_state_load(home, vault, ONE, locker, "A001", &got, NULL), SL_E_MISSING);
    CHECK_EQ(sl_proxy_state_load(home, vault, OTHER, locker, "A002", &got, NULL), SL_OK);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(grown__opens_with_its_card_alone),
                                               CASE(grown__goes_when_nobody_comes_back) };

    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
