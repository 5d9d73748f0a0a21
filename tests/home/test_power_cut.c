/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The power goes right after a home was made: it is there, with its production.
 */
#include "fake/machine.h"

#include "check.h"
#include "fake/vault.h"

#define PLACE "/disk/people/ana"
#define SEEDS 8u /* which unsynced names a cut leaves is chance */

static void home__lasts_with_the_folders_that_lead_to_it(void)
{
    SL_AUTO_FREE(vault) *v = fake_vault("/keepers", 3, 2);
    const uint64_t first_seed = (check_seed(1) - 1) * SEEDS;

    for (uint64_t seed = first_seed; seed - first_seed < SEEDS; seed++) {
        struct machine m;
        struct sl_home *h = NULL;
        machine_start(&m, seed);
        (void)machine_disk(&m, "/disk", "sda");
        CHECK_EQ(sl_home_open(&m.os, PLACE, true, &h, NULL), SL_OK);
        CHECK_EQ(sl_home_store_new_vault(h, v, NULL, false, NULL), SL_OK);
        sl_home_free(SL_TAKE(h));
        machine_boot(&m, true);
        CHECK_EQ(sl_home_open(&m.os, PLACE, false, &h, NULL), SL_OK);
        CHECK(h != NULL && sl_home_has_production(h, v->alias));
        sl_home_free(h);
        machine_end(&m);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(home__lasts_with_the_folders_that_lead_to_it),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
