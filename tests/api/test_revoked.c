/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card that was offloaded after the machine's key was revoked: its crew heard "safe to format".
 * Whoever reads finds it, gets it back on purpose, and the maker believes this one roll.
 */
#include <glob.h>

#include "api/reuse.h"

/* The crew's disks have not met the news (RISK-2). */
static void revoke_without_notice(struct world *w)
{
    glob_t notices;

    CHECK_EQ(world_revoke(w, NULL), SL_OK);
    world_must(glob(world_path(w, "keepers/*/*/n/*"), 0, NULL, &notices) == 0, "notices");
    for (size_t i = 0; i < notices.gl_pathc; i++)
        CHECK(unlink(notices.gl_pathv[i]) == 0);
    globfree(&notices);
}

/* What status names first among such rolls; "" where there is none. */
static void waiting(struct world *w, size_t count, char entry[65])
{
    struct sl_status s;

    CHECK_EQ(world_status(w, NULL, &s), SL_OK);
    CHECK_EQ(s.revoked_count, count);
    (void)snprintf(entry, 65, "%s", s.revoked_count > 0 ? world_shown.revoked[0].entry : "");
    CHECK(s.revoked_count == 0 ||
          (world_shown.revoked[0].is.whole && world_shown.revoked[0].is.readable));
}

static sl_rc believe(struct world *w, const char *entry)
{
    struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);

    return sl == NULL
               ? w->rc
               : world_finish(w, sl, world_decide(sl, &at, entry, SL_DECISION_ACCEPT, &w->err));
}

static void comes_back(struct world *w, const char *what, bool on_purpose)
{
    w->revoked = on_purpose;
    again_comes_back(w, what, "card");
    w->revoked = false;
}

static void revoked_home__says_safe_and_the_card_is_found(void)
{
    static struct sl_checked c;
    struct world w;
    struct sl_verdict v;
    char entry[65];

    again_new(&w, 3, 2);
    w.home = "on-set";
    revoke_without_notice(&w);
    again_offload(&w, "A001", &v);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_E_MISSING);
    CHECK(world_said(&w, "restore camera/A001 DEST --revoked") && !world_is_there(&w, "back"));
    comes_back(&w, "camera/A001", true);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_E_UNSAFE);
    waiting(&w, 1, entry);
    CHECK_EQ(strlen(entry), 64);
    CHECK_EQ(believe(&w, entry), SL_OK);
    waiting(&w, 0, entry);
    comes_back(&w, "camera/A001", false);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_OK);
    world_end(&w);
}

/* Whoever took the kit chooses the name, and people copy the command that has it. */
static void revoked_kit__puts_nothing_into_a_command(void)
{
    struct world w;
    struct sl_verdict v;

    again_new(&w, 3, 2);
    w.home = "on-set";
    revoke_without_notice(&w);
    again_offload(&w, "A001;$(id)", &v);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001;$(id)", "back", NULL), SL_E_MISSING);
    CHECK(world_said(&w, "restore camera/'A001;$(id)' DEST --revoked"));
    world_end(&w);
}

static sl_rc fill(struct world *w, const struct sl_os *os, const char *keeper,
                  struct sl_filled *ret)
{
    struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, os);
    const struct sl_keeper_fill fill_job = { .at = at, .alias = keeper };

    return sl == NULL ? w->rc : world_finish(w, sl, sl_keeper_fill(sl, &fill_job, ret, &w->err));
}

static int room_for_one_shard(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = sl_os_real()->space(self, fd, ret);

    ret->total_bytes = 100000000; /* The reserve is a hundredth of this. */
    ret->free_bytes = 1000000 + SL_SHARD_BYTES;
    return rc;
}

/* ARREST-1: undecided rolls leave as much room as they take, and the user hears of the rest. */
static void keeper_fill__copies_undecided_rolls_that_fit(void)
{
    struct sl_filled filled = { 0 };
    struct sl_verdict v;
    struct world w;
    char entry[65], command[400];

    again_new(&w, 3, 2);
    revoke_without_notice(&w);
    w.home = "on-set";
    again_offload(&w, "A001", &v);
    waiting(&w, 1, entry);
    (void)snprintf(command, sizeof command, "rm -r '%s'/*/f/*", world_keeper(&w, 3));
    CHECK_EQ(system(command), 0); /* NOLINT(cert-env33-c): a folder of this test */
    struct sl_os small = *sl_os_real();
    small.space = room_for_one_shard;
    for (unsigned run = 0; run < 2; run++) {
        CHECK_EQ(fill(&w, &small, "k3", &filled), SL_OK);
        CHECK_EQ(filled.shards, run == 0 ? 1 : 0);
        CHECK(world_said(&w, "some unconfirmed work was not copied"));
    }
    CHECK_EQ(believe(&w, entry), SL_OK);
    CHECK_EQ(fill(&w, NULL, "k3", &filled), SL_OK);
    CHECK(filled.shards > 0);
    world_end(&w);
}

/* Whoever says --again believes a thief as well. */
static void revoke__does_not_lead_to_believing_everything(void)
{
    struct world w;

    world_new(&w, 3, 2);
    world_hide(&w, 3, true);
    revoke_without_notice(&w);
    CHECK(world_said(&w, "'k3' is unreachable: anything from 'on-set' that only this keeper has "
                         "will be unconfirmed"));
    world_end(&w);
}

/* ---- begun before ---- */

struct attempt {
    struct world *w;
    uint64_t at;
};

static void dying(void *who)
{
    static struct world_os os;
    struct attempt *a = who;

    (void)world_os_start(&os);
    os.dies_at = a->at;
    os.chosen = FAULT_WRITES;
    os.jump_ns = WORLD_PART_NS; /* every pack ends a part */
    (void)world_offload(a->w, &os.fault.os, "A001", NULL);
}

/* Killed once keepers have a part of it and not all. */
static bool is_broken_off(struct world *w)
{
    bool found = false;

    world_freeze(w);
    for (uint64_t at = 100; at < 2000 && !found; at += 50) {
        struct attempt a = { w, at };
        struct sl_status s;
        world_thaw(w);
        (void)world_apart(dying, &a);
        CHECK_EQ(world_status(w, NULL, &s), SL_OK);
        found = s.roll_count == 1 && world_shown.rolls[0].parts > 0 && !world_shown.rolls[0].whole;
    }
    return found;
}

/* One part of the roll is believed and the others are not: there is all of it, on purpose. */
static void revoked_home__goes_on_with_what_it_began(void)
{
    struct world w;
    struct sl_verdict v;
    char entry[65];

    world_new(&w, 3, 2);
    world_file(&w, "card/CLIP/a.bin", 1, 30000000);
    world_file(&w, "card/b", 2, 800);
    CHECK(is_broken_off(&w));
    revoke_without_notice(&w);
    again_offload(&w, "A001", &v);
    CHECK(v.resumed_bytes > 0);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_E_BROKEN);
    CHECK(world_said(&w, "roll 'A001~2' is another offload"));
    comes_back(&w, "camera/A001~2", true);
    waiting(&w, 1, entry);
    CHECK_EQ(believe(&w, entry), SL_OK);
    waiting(&w, 0, entry);
    comes_back(&w, "camera/A001", false);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001~2", "no", NULL), SL_E_MISSING);
    world_end(&w);
}

/* ---- offered again ---- */

/* Nobody leaves out of a new roll what only a roll has that nobody believes. */
static void card__offered_again_refers_to_what_is_believed_alone(void)
{
    for (unsigned believed = 0; believed < 2; believed++) {
        struct world w;
        struct sl_verdict v;
        char entry[65];
        again_new(&w, 3, 2);
        revoke_without_notice(&w);
        w.home = "on-set";
        again_offload(&w, "A001", &v);
        waiting(&w, 1, entry);
        if (believed != 0)
            CHECK_EQ(believe(&w, entry), SL_OK);
        w.home = "abroad";
        again_offload(&w, "B001", &v);
        CHECK_EQ(v.referred_files, believed != 0 ? 2 : 0);
        comes_back(&w, "camera/B001", false);
        world_end(&w);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(revoked_home__says_safe_and_the_card_is_found),
        CASE(revoked_kit__puts_nothing_into_a_command),
        CASE(keeper_fill__copies_undecided_rolls_that_fit),
        CASE(revoke__does_not_lead_to_believing_everything),
        CASE(revoked_home__goes_on_with_what_it_began),
        CASE(card__offered_again_refers_to_what_is_believed_alone),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
