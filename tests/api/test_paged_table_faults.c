/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A paged table returns zeros once a page cannot be read back. Each read of `check`, `repair` and
 * `approve` fails in turn, in a production where the true answer is "no": it must never become
 * "yes". These journals are too short to be spilled, so the linker redirects the reads to here.
 */
#include "api/repair.h"
#include "api/trustee_production.h"
#include "base/paged.h"
#include "sample.h"

#define SHORT_STRIDE 53

static unsigned reads, failing_read; /* counted from 1; 0: none fails */

void real_read(const struct sl_paged *b, size_t at, void *to,
               size_t count) __asm__("__real_sl_paged_read");
void faulty_read(const struct sl_paged *b, size_t at, void *to,
                 size_t count) __asm__("__wrap_sl_paged_read");

void faulty_read(const struct sl_paged *b, size_t at, void *to, size_t count)
{
    if (__atomic_add_fetch(&reads, 1, __ATOMIC_RELAXED) == failing_read)
        (void)sl_fail(&b->pager->error, SL_E_SYSTEM, "a page cannot be read back");
    real_read(b, at, to, count);
}

/* Each round starts from the same key folder: a growing ledger would add reads for ever. */
static void fail_each_read(const struct world *w, const char *home, sl_rc (*command)(void),
                           sl_rc truth)
{
    unsigned reported = 0;

    CHECK_EQ(command(), truth);
    world_copy(world_path(w, home), world_path(w, "saved"));
    for (unsigned at = sample_first(1, SHORT_STRIDE);; at += sample_step(1, SHORT_STRIDE)) {
        folder_remove(world_path(w, home));
        world_copy(world_path(w, "saved"), world_path(w, home));
        reads = 0;
        failing_read = at;
        const sl_rc rc = command();
        failing_read = 0;
        if (reads < at)
            break;
        if (rc != truth && rc != SL_E_SYSTEM)
            printf("# read %u gave code %d\n", at, (int)rc);
        CHECK(rc == truth || rc == SL_E_SYSTEM);
        reported += rc == SL_E_SYSTEM ? 1 : 0;
        CHECK_EQ(command(), truth); /* the failure left nothing false in the key folder */
    }
    printf("# %u reads; %u failures were reported\n", reads, reported);
    CHECK(reported > 0);
}

static struct site site;
static struct team team;

static sl_rc expect_unsafe(void *who, const struct sl_checked *roll, struct sl_err *err)
{
    (void)who;
    (void)err;
    CHECK(!roll->verdict.safe);
    return SL_OK;
}

static sl_rc check_roll(void)
{
    const struct sl_check job = { .at = world_at(&site.w, "abroad"), .one_thread = true };
    struct sl *sl = world_start(&site.w, NULL);

    return world_finish(&site.w, sl, sl_check_rolls(sl, &job, expect_unsafe, NULL, &site.w.err));
}

static void check__never_calls_a_roll_with_one_copy_safe(void)
{
    site_new(&site, 2, 1, 1);
    CHECK_EQ(unlink(site_path(&site, 2, 0, 0)), 0);
    fail_each_read(&site.w, "abroad", check_roll, SL_E_UNSAFE);
    site_end(&site);
}

static sl_rc repair(void)
{
    const sl_rc rc = site_repair(&site);

    CHECK(!site.done.ran || site.done.health.level != SL_HEALTH_GOOD);
    return rc;
}

static void repair__never_calls_a_lost_roll_good(void)
{
    site_new(&site, 2, 1, 1);
    CHECK_EQ(unlink(site_path(&site, 1, 0, 0)), 0);
    CHECK_EQ(unlink(site_path(&site, 2, 0, 0)), 0);
    fail_each_read(&site.w, "abroad", repair, SL_E_BROKEN);
    site_end(&site);
}

static sl_rc approve(void)
{
    return team_answer(&team, NULL, team_trustee(1), true);
}

static void approve__never_answers_a_revoked_member(void)
{
    static struct sl_unlock_result asked;
    struct sl_member_revoked revoked;

    team_whole(&team, 2, 3);
    CHECK_EQ(team_open(&team, NULL, "the edit", &asked), SL_OK);
    struct sl *sl = world_start(&team.w, NULL);
    const struct sl_key_location at = world_at(&team.w, "maker");
    const struct sl_key_revoke revocation = { .at = at, .name = TEAM_EDITOR };
    const sl_rc rc = sl_key_revoke(sl, &revocation, &revoked, &team.w.err);
    CHECK_EQ(world_finish(&team.w, sl, rc), SL_OK);

    const size_t stored = world_count(&team.w, "keepers", "s");
    fail_each_read(&team.w, "t1", approve, SL_E_REFUSED);
    CHECK_EQ(world_count(&team.w, "keepers", "s"), stored);
    team_end(&team);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(check__never_calls_a_roll_with_one_copy_safe),
        CASE(repair__never_calls_a_lost_roll_good),
        CASE(approve__never_answers_a_revoked_member),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
