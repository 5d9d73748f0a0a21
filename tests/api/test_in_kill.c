/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The process dies before each call of an offload that changes a disk (between two of them a kill
 * leaves the same behind wherever it comes), and in the middle of each write; running the same
 * offload again ends safe, everything comes back, nothing is left lying about and the journal
 * accuses nobody.
 */
#include "fake/world.h"
#include "sample.h"

#define STEPS_MAX 4000u

/* A file that was made and is still empty is what a write that did nothing leaves. */
#define CHANGES                                                                                    \
    (FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_WRITE) | FAULT_BIT(CALL_FTRUNCATE) |                 \
     FAULT_BIT(CALL_MKDIRAT) | FAULT_BIT(CALL_LINKAT) | FAULT_BIT(CALL_RENAMEAT) |                 \
     FAULT_BIT(CALL_UNLINKAT))

#ifndef CUTS_EVERY /* of a long journey; by hand, every single one: CFLAGS=-DCUTS_EVERY=1u */
#define CUTS_EVERY 5u
#endif

struct attempt {
    struct world *w;
    uint64_t at, jump_ns;
};

static void dying(void *who)
{
    static struct world_os os;
    struct attempt *a = who;

    (void)world_os_start(&os);
    os.dies_at = a->at;
    os.chosen = CHANGES;
    os.jump_ns = a->jump_ns;
    CHECK_EQ(world_offload(a->w, &os.fault.os, "A001", NULL), SL_OK);
}

/* However often it was killed, and wherever: the machine with the card and the journal have one
 * number for the roll. */
static void journal_accuses_nobody(struct world *w, const char *number)
{
    struct sl_status s;
    unsigned called = 0;

    CHECK_EQ(world_status(w, NULL, &s), SL_OK);
    CHECK_EQ(s.foreign_entries, 0);
    CHECK_EQ(s.unknown_entries, 0);
    CHECK_EQ(s.waiting_objects, 0);
    for (unsigned i = 0; i < s.keeper_count; i++) {
        CHECK_EQ(s.keepers[i].lied_entries, 0);
        CHECK_EQ(s.keepers[i].missing_entries, 0);
        CHECK(s.keepers[i].first_trouble[0] == '\0');
    }
    for (size_t i = 0; i < s.roll_count; i++)
        called += strcmp(world_shown.rolls[i].number, number) == 0 ? 1 : 0;
    CHECK_EQ(called, 1);
}

static void goes_on(struct world *w)
{
    struct sl_verdict v;
    struct sl_restored r;
    size_t before = world_count(w, "keepers", "f");

    CHECK_EQ(world_offload(w, NULL, "A001", &v), SL_OK);
    CHECK(strstr(w->heard, "the card differs from the data") == NULL); /* it is what it holds */
    /* Each pack is a part here: what is done twice is the one that was under way. */
    bool was_done = v.resumed_bytes == 0 && before >= v.packs * w->keepers; /* but for its end */
    CHECK(was_done || world_count(w, "keepers", "f") <= (v.packs + 1) * w->keepers);
    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", &r), SL_OK);
    CHECK(world_same(w, "card", "back"));
    for (unsigned i = 0; i < r.keeper_count; i++)
        CHECK_EQ(r.keepers[i].lied_shards + r.keepers[i].missing_shards, 0);
    CHECK(world_tidy(w));
    CHECK_EQ(world_count(w, "on-set", "spool"), 0);
    CHECK_EQ(world_count(w, "on-set", "state"), 0);
    journal_accuses_nobody(w, v.number);
}

/* Every `stride`-th change; ends where the journey does. */
static void die_everywhere(struct world *w, uint64_t stride, unsigned short_stride,
                           uint64_t jump_ns)
{
    uint64_t at = sample_first(1, short_stride);
    int before = check_failures;

    world_freeze(w);
    for (int ended = WORLD_KILLED; ended == WORLD_KILLED && at < STEPS_MAX;
         at += sample_step(stride, short_stride)) {
        struct attempt a = { w, at, jump_ns };
        world_thaw(w);
        ended = world_apart(dying, &a);
        CHECK(ended == WORLD_KILLED || ended == 0);
        if (ended == WORLD_KILLED)
            goes_on(w);
        if (check_failures != before) {
            printf("# that was with the kill at change %ju; %s\n# %s\n", (uintmax_t)at, w->err.text,
                   w->heard);
            return;
        }
    }
    printf("# the journey has about %ju such calls\n", (uintmax_t)at);
    CHECK(at > 50 && at < STEPS_MAX && sample_injected(at, 1, short_stride));
}

static void offload__killed_before_any_change_goes_on(void)
{
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "card/CLIP/a.bin", 1, 70000);
    world_file(&w, "card/b", 2, 3);
    world_folder(&w, "card/nothing");
    die_everywhere(&w, 1, 11, 0);
    world_end(&w);
}

/* The clock jumps, so that every pack ends a part: the file is cut. */
static void offload__killed_between_parts_goes_on(void)
{
    struct world w;

    world_new(&w, 3, 2);
    world_file(&w, "card/CLIP/a.bin", 1, 20000000);
    world_file(&w, "card/CLIP/b.bin", 2, 5000);
    die_everywhere(&w, CUTS_EVERY, 61, WORLD_PART_NS);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__killed_before_any_change_goes_on),
        CASE(offload__killed_between_parts_goes_on),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
