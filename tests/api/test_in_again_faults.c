/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The n-th call of an offload that may refer to an earlier roll fails, for every n: "safe" is never
 * said unless all of the new roll comes back from any n-k keepers fewer; what could not be looked
 * into is sent; running it again without the trouble ends safe.
 */
#include "api/reuse.h"
#include "sample.h"

#define CALLS_MAX 9000u

#ifndef EVERY /* by hand, every single one: CFLAGS=-DEVERY=1u */
#define EVERY 23u
#endif

struct trouble {
    const char *what;
    uint64_t chosen;
    enum fault_how how;
    int why;
    uint64_t first;
    unsigned short_stride;
};

struct tally {
    unsigned safe, referred, sent;
};

/* Any one of three keepers may be gone. */
static void survives_a_loss(struct world *w, unsigned lost)
{
    world_hide(w, lost, true);
    again_comes_back(w, "camera/A001~2", "card");
    world_hide(w, lost, false);
}

/* One run with trouble at call `at`; false when the journey has no such call. */
static bool in_trouble(struct world *w, const struct trouble *t, uint64_t at, struct tally *tally)
{
    static struct world_os os;
    struct sl_verdict v;

    world_thaw(w);
    sl_rc rc = world_offload(w, world_os_trouble(&os, t->chosen, t->how, at, t->why), "A001", &v);
    if (rc == SL_OK) {
        tally->safe++;
        *(v.referred_files > 0 ? &tally->referred : &tally->sent) += 1;
        survives_a_loss(w, 1 + (unsigned)(at % w->keepers));
    }
    CHECK(rc != SL_E_UNSAFE || v.reason_count > 0);
    bool came = os_fault_hit(&os.fault);
    if (rc != SL_OK && check_failures == 0) {
        /* A roll that ended without a file cannot be resumed: the next run begins another. */
        const bool lacks_a_file = rc == SL_E_UNSAFE && strcmp(v.reason_kinds[0], "left-out") == 0;
        again_offload(w, "A001", &v);
        again_comes_back(w, lacks_a_file ? "camera/A001~3" : "camera/A001~2", "card");
    }
    return came;
}

static void fail_everywhere(const struct trouble *t)
{
    struct tally tally = { 0 };
    struct world w;
    struct sl_verdict v;
    uint64_t at = sample_first(t->first, t->short_stride);

    world_new(&w, 3, 2);
    w.home = "abroad";
    world_file(&w, "card/CLIP/a.bin", 1, 1400000);
    world_file(&w, "card/b", 2, 3);
    again_offload(&w, "A001", &v);
    world_freeze(&w);
    for (bool came = true; came && check_failures == 0; at += sample_step(EVERY, t->short_stride)) {
        came = in_trouble(&w, t, at, &tally);
        if (check_failures != 0)
            printf("# that was with %s at call %ju; %d %s\n# %s\n", t->what, (uintmax_t)at,
                   (int)w.rc, w.err.text, w.heard);
    }
    printf("# %s: about %ju such calls; safe at once %u times, %u referred and %u sent all\n",
           t->what, (uintmax_t)at, tally.safe, tally.referred, tally.sent);
    CHECK(at > t->first + EVERY && at < CALLS_MAX &&
          sample_injected(at, t->first, t->short_stride));
    world_end(&w);
}

static void offload__of_a_known_card_survives_an_error_at_any_call(void)
{
    uint64_t all = FAULT_ALL & ~FAULT_BIT(CALL_RANDOM) & ~FAULT_BIT(CALL_FORGET);

    fail_everywhere(&(struct trouble){ "input/output error", all, FAULT_ERRNO, EIO, 2, 149 });
}

static void offload__of_a_known_card_survives_short_reads(void)
{
    fail_everywhere(
        &(struct trouble){ "one byte only", FAULT_BIT(CALL_PREADV), FAULT_SHORT, EIO, 1, 23 });
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__of_a_known_card_survives_an_error_at_any_call),
        CASE(offload__of_a_known_card_survives_short_reads),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
