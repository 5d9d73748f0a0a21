/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The hunt for a wrong "safe to format" where every keeper has a thread of its own (in_hunt has one
 * for all, so that it can be repeated call by call). Keepers go away and come back meanwhile, some
 * share a disk, calls fail. Whoever is told "safe" may lose as many disks as the verdict says, and
 * every keeper that does not hold all of the roll, and still gets everything back. In some worlds
 * the last keeper is a folder beside the card's clips, and is formatted with them. `send` runs
 * between two tries, and the offloading home is revoked before the first, before the second, or
 * once it has said "safe".
 */
#include <pthread.h>

#include "fake/world.h"
#include "sample.h"

#define WORLDS  sample_size(16, 5) /* five have each time of revocation */
#define KEEPERS 5u
#define TRIES   3u /* of the same offload; the last without trouble */

struct hunt {
    struct world w;
    struct world_os os;
    uint64_t seed;
    unsigned need, disks;
    bool on_card;                              /* the last keeper */
    bool away[KEEPERS + 1], gone[KEEPERS + 1]; /* gone: away until the run has ended */
    atomic_bool over;
};

static unsigned draw(struct hunt *h, unsigned below)
{
    h->seed++;
    return (unsigned)(fault_mix(h->seed) >> 33) % below;
}

static unsigned disk_of(const struct hunt *h, unsigned keeper)
{
    return (keeper - 1) % h->disks;
}

/* world_hide() is for one thread. */
static void move(struct hunt *h, unsigned keeper, bool away)
{
    char here[FOLDER_TEXT + 32], gone[FOLDER_TEXT + 32];

    if (h->away[keeper] == away)
        return;
    (void)snprintf(here, sizeof here, "%s/keepers/%u", h->w.dir, keeper);
    (void)snprintf(gone, sizeof gone, "%s/keepers/away-%u", h->w.dir, keeper);
    if (rename(away ? here : gone, away ? gone : here) == 0)
        h->away[keeper] = away;
}

static void *meddle(void *self)
{
    struct hunt *h = self;

    while (!atomic_load(&h->over)) {
        unsigned keeper = 1 + draw(h, KEEPERS);
        move(h, keeper, h->gone[keeper] || (!h->away[keeper] && draw(h, 3) == 0));
        (void)usleep(1000 + draw(h, 20000));
    }
    return NULL;
}

static sl_rc offload(struct hunt *h, bool trouble, struct sl_verdict *v)
{
    const struct sl_os *os = world_os_start(&h->os);
    pthread_t meddler;

    if (trouble && draw(h, 2) == 0)
        os = world_os_trouble(&h->os, FAULT_WRITES, FAULT_ERRNO, 1 + draw(h, 400), EIO);
    for (unsigned i = 1; i <= KEEPERS; i++)
        h->gone[i] = trouble && draw(h, 3) == 0;
    h->os.jump_ns = UINT64_C(1000000000); /* who is away is looked for every tenth look */
    atomic_store(&h->over, !trouble);
    world_must(pthread_create(&meddler, NULL, meddle, h) == 0, "a thread");
    sl_rc rc = world_offload(&h->w, os, "A001", v);
    atomic_store(&h->over, true);
    world_must(pthread_join(meddler, NULL) == 0, "a thread's end");
    for (unsigned i = 1; i <= KEEPERS; i++)
        move(h, i, false);
    return rc;
}

/* All that has not everything of the roll goes, and then as many disks as may be lost. */
static void lose(struct hunt *h, const struct sl_verdict *v)
{
    unsigned first = draw(h, h->disks), lost = 0;
    size_t most = 0, slips[KEEPERS + 1];
    char name[32];

    for (unsigned i = 1; i <= KEEPERS; i++) {
        (void)snprintf(name, sizeof name, "keepers/%u", i);
        slips[i] = world_count(&h->w, name, "s");
        most = slips[i] > most ? slips[i] : most;
    }
    if (h->on_card)
        move(h, KEEPERS, true);
    for (unsigned i = 1; i <= KEEPERS; i++) {
        (void)snprintf(name, sizeof name, "keepers/%u", i);
        if (world_count(&h->w, name, "f") < v->packs || slips[i] < most)
            move(h, i, true);
    }
    for (unsigned d = 0; d < h->disks && lost < v->may_be_lost; d++) {
        bool had = false;
        for (unsigned i = 1; i <= KEEPERS; i++) {
            if (disk_of(h, i) != (first + d) % h->disks || h->away[i])
                continue;
            move(h, i, true);
            had = true;
        }
        lost += had ? 1 : 0;
    }
}

/* Is the word true? It is of the newest roll: an earlier try may have been begun afresh, and what
 * was believed of one before its home was revoked stands apart. */
static bool comes_back(struct hunt *h, const struct sl_verdict *v)
{
    char roll[32];
    sl_rc rc = SL_E_MISSING;

    lose(h, v);
    for (unsigned i = 2 * TRIES; i > 0 && rc == SL_E_MISSING; i--) {
        (void)snprintf(roll, sizeof roll, i > 1 ? "camera/A001~%u" : "camera/A001", i);
        folder_remove(world_path(&h->w, "back"));
        rc = world_restore(&h->w, NULL, roll, "back", NULL);
    }
    return rc == SL_OK && world_same(&h->w, "card/DCIM", "back");
}

static void found(struct hunt *h)
{
    static const char *const labels[] = { ",device=d1", ",device=d2", ",device=d3", ",device=d4",
                                          ",device=d5" };

    h->need = 1 + draw(h, 2);
    h->disks = h->need + 1 + draw(h, KEEPERS - h->need);
    world_bare(&h->w, KEEPERS, h->need);
    for (unsigned i = 0; i < KEEPERS; i++)
        h->w.labels[i] = labels[disk_of(h, i + 1)];
    h->on_card = draw(h, 3) == 0;
    if (h->on_card) {
        world_folder(&h->w, "card/keeper");
        world_must(rmdir(world_keeper(&h->w, KEEPERS)) == 0 &&
                       symlink("../card/keeper", world_keeper(&h->w, KEEPERS)) == 0,
                   "a keeper on the card");
    }
    world_must(world_found(&h->w, NULL) == SL_OK, "a production");
    world_must(world_home(&h->w, NULL, SL_KEY_FOLDER_ON_SET, "on-set") == SL_OK, "a home on set");
    h->w.threads = true;
    h->w.card = "card/DCIM";
    world_file(&h->w, "card/DCIM/CLIP/a.bin", 1, 1000000 + draw(h, sample_size(40000000, 9000000)));
    world_file(&h->w, "card/DCIM/b", 2, 3);
}

/* Before try `tried` of this world, or behind the last: `when` says which is the revocation's. */
static void between_tries(struct hunt *h, unsigned tried, uint64_t when)
{
    if (tried > 0 && tried < TRIES)
        (void)world_send(&h->w, NULL, NULL);
    if (tried != when)
        return;
    CHECK_EQ(world_revoke(&h->w, NULL), SL_OK);
    h->w.revoked = true;
}

/* 1: told "safe", and it was; 0: never told so. */
static unsigned hunt_once(uint64_t number)
{
    static struct hunt h;
    struct sl_verdict v = { 0 };
    unsigned told = 0, tried = 0;

    h = (struct hunt){ .seed = number << 32 };
    found(&h);
    while (told == 0 && tried < TRIES) {
        between_tries(&h, tried, number % 5);
        told = offload(&h, ++tried < TRIES, &v) == SL_OK ? 1 : 0;
        CHECK_EQ(v.safe, told != 0);
    }
    between_tries(&h, TRIES, number % 5);
    if (told != 0)
        CHECK(comes_back(&h, &v));
    if (check_failures != 0)
        printf("# world %ju, try %u: %s\n# %s\n", (uintmax_t)number, tried, v.sentence,
               h.w.err.text);
    world_end(&h.w);
    return told;
}

static void safe__is_never_said_wrongly_by_threads(void)
{
    const char *wanted = getenv("WORLDS");
    uint64_t worlds = wanted != NULL ? strtoull(wanted, NULL, 10) : WORLDS / CHECK_SPARSE;
    const uint64_t first = check_seed(1) - 1;
    unsigned safe = 0;

    for (uint64_t i = 0; i < worlds && check_failures == 0; i++)
        safe += hunt_once(first + i);
    printf("#> %ju worlds, %u safe\n", (uintmax_t)worlds, safe);
    CHECK(safe * 3u >= worlds);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(safe__is_never_said_wrongly_by_threads),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
