/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rules of health (REPAIR-8): a table of cases, and properties of seeded random cases.
 */
#include <string.h>

#include "audit/health.h"
#include "check.h"

#define KEEPERS 6u
#define DAY     INT64_C(86400)
#define NOW     (20000 * DAY)

static struct sl_keeper_info info[KEEPERS];
static struct sl_keeper_location where[KEEPERS];

/* One letter for each keeper. Upper case: it is reachable; lower case: it is away.
 * G good, M missing, D damaged, F forged, U still in a spool, L good but marked lost,
 * X forged and marked lost, O good but with too much damage to record,
 * B missing and the last repair failed there, H in this home's spool,
 * S good and on the first keeper's disk, N good and with the first keeper's shard number. */
static struct sl_health_grade grade_of(const char *letters, struct sl_health_copies *c,
                                       struct sl_health_keepers *k)
{
    *k = (struct sl_health_keepers){ .count = (unsigned)strlen(letters), .now = NOW };
    for (unsigned i = 0; i < k->count; i++) {
        const char is = (char)(letters[i] & ~0x20);
        const uint32_t bit = 1u << i;
        where[i] =
            (struct sl_keeper_location){ .disk = { 'd', (char)('a' + (is == 'S' ? 0 : i)) } };
        k->domain_keepers[i] = (struct sl_domain_keeper){ &info[i], &where[i] };
        k->rounds[i].verified_since = NOW - DAY;
        k->unreachable |= is != letters[i] ? bit : 0;
        k->lost |= is == 'L' || is == 'X' ? bit : 0;
        k->overflowed |= is == 'O' ? bit : 0;
        c->eligible |= bit;
        c->shard[i] = (uint8_t)(is == 'N' ? 0 : i);
        c->listed |= is == letters[i] && strchr("MUBH", is) == NULL ? bit : 0;
        k->blocked |= is == 'B' ? bit : 0;
        c->spooled |= is == 'H' ? bit : 0;
        c->damaged |= is == 'D' ? bit : 0;
        c->forged |= is == 'F' || is == 'X' ? bit : 0;
        c->unsent |= is == 'U' ? bit : 0;
    }
    c->disputed |= c->forged != 0;
    return sl_health_grade_copies(k, c);
}

static struct sl_health_grade grade(const char *letters, unsigned need, bool entry)
{
    struct sl_health_copies c = { .need = need, .is_entry = entry };
    struct sl_health_keepers k;

    return grade_of(letters, &c, &k);
}

static void health__grades_a_pack_or_entry_by_its_copies(void)
{
    static const struct {
        const char *keepers;
        bool entry;
        enum sl_health_level level;
        enum sl_health_step next;
        int margin;
    } rows[] = {
        { "GGG", false, SL_HEALTH_GOOD, SL_STEP_NONE, 1 },
        { "GGGGD", false, SL_HEALTH_GOOD, SL_STEP_NONE, 2 },
        { "GGGg", false, SL_HEALTH_GOOD, SL_STEP_NONE, 1 },
        { "GG", false, SL_HEALTH_WEAK, SL_STEP_ADD_KEEPER, 0 },
        { "GGS", false, SL_HEALTH_WEAK, SL_STEP_ADD_KEEPER, 0 },
        { "GGN", false, SL_HEALTH_WEAK, SL_STEP_ADD_KEEPER, 0 },
        { "GGL", false, SL_HEALTH_WEAK, SL_STEP_ADD_KEEPER, 0 },
        { "GGD", false, SL_HEALTH_WEAK, SL_STEP_REPAIR, 0 },
        { "GGM", false, SL_HEALTH_WEAK, SL_STEP_REPAIR, 0 },
        { "GGO", false, SL_HEALTH_WEAK, SL_STEP_REPAIR, 0 },
        { "GLM", false, SL_HEALTH_WEAK, SL_STEP_FILL, -1 }, /* repair reads no lost keeper */
        { "GGMg", false, SL_HEALTH_WEAK, SL_STEP_FILL, 0 },
        { "GGB", false, SL_HEALTH_WEAK, SL_STEP_FIX_KEEPER, 0 }, /* REPAIR-11 */
        { "GGBM", false, SL_HEALTH_WEAK, SL_STEP_REPAIR, 0 },
        { "GGHg", false, SL_HEALTH_WEAK, SL_STEP_REPAIR, 0 },
        { "GMH", false, SL_HEALTH_WEAK, SL_STEP_REPAIR, -1 },
        { "GGDg", false, SL_HEALTH_WEAK, SL_STEP_FILL, 0 }, /* repair would wait (REPAIR-4) */
        { "GGg", false, SL_HEALTH_WEAK, SL_STEP_RECONNECT, 0 },
        { "GDg", false, SL_HEALTH_WEAK, SL_STEP_RECONNECT, -1 },
        { "GUU", false, SL_HEALTH_WEAK, SL_STEP_SEND, -1 },
        { "GDD", false, SL_HEALTH_DAMAGED, SL_STEP_SALVAGE, -1 },
        { "GDd", false, SL_HEALTH_DAMAGED, SL_STEP_SALVAGE, -1 },
        { "GMl", false, SL_HEALTH_DAMAGED, SL_STEP_SALVAGE, -1 },
        { "GNM", false, SL_HEALTH_DAMAGED, SL_STEP_SALVAGE, -1 },
        { "GGGF", false, SL_HEALTH_DISPUTED, SL_STEP_MARK_LOST, 1 },
        { "GGGX", false, SL_HEALTH_GOOD, SL_STEP_NONE, 1 },
        { "GDX", false, SL_HEALTH_DAMAGED, SL_STEP_SALVAGE, -1 },
        { "GGN", true, SL_HEALTH_GOOD, SL_STEP_NONE, 1 },
        { "GDDg", true, SL_HEALTH_WEAK, SL_STEP_FILL, -1 },
        { "GGDg", true, SL_HEALTH_WEAK, SL_STEP_REPAIR, 0 },
        { "DMg", true, SL_HEALTH_WEAK, SL_STEP_RECONNECT, -2 },
        { "DMD", true, SL_HEALTH_DAMAGED, SL_STEP_SALVAGE, -2 },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        const struct sl_health_grade g = grade(rows[i].keepers, 2, rows[i].entry);
        if (g.level != rows[i].level || g.next_step != rows[i].next || g.margin != rows[i].margin)
            (void)printf("# keepers %s\n", rows[i].keepers);
        CHECK_EQ(g.level, rows[i].level);
        CHECK_EQ(g.next_step, rows[i].next);
        CHECK_EQ(g.margin, rows[i].margin);
    }
    CHECK_EQ(grade("GdGg", 2, false).keeper, 3); /* the keeper whose return helps */
    CHECK_EQ(grade("GXGF", 2, false).keeper, 3);
}

static void health__blames_nobody_for_a_dispute_and_counts_nobody(void)
{
    struct sl_health_copies c = { .need = 2, .disputed = true };
    struct sl_health_keepers k;
    const struct sl_health_grade g = grade_of("GGGG", &c, &k);

    CHECK_EQ(g.level, SL_HEALTH_DISPUTED);
    CHECK_EQ(g.next_step, SL_STEP_RESTORE);
    CHECK_EQ(g.margin, -2);
    CHECK_EQ(sl_health_distrusted_keepers(&k, &c), 15);
}

static void health__is_unknown_without_a_recent_round_at_every_keeper(void)
{
    static const struct {
        struct sl_verify_round round; /* of the last of four keepers */
        const char *keepers;
        unsigned percent;
        enum sl_health_step next;
    } rows[] = {
        { { .verified_since = NOW - 365 * DAY }, "GGGG", 0, SL_STEP_NONE },
        { { .verified_since = NOW - 366 * DAY }, "GGGG", 25, SL_STEP_REPAIR },
        { { .verified_since = NOW + 2 * DAY }, "GGGG", 25, SL_STEP_REPAIR },
        { { .began = NOW - DAY, .done = 6, .total = 10 }, "GGGG", 10, SL_STEP_REPAIR },
        { { .began = NOW - DAY, .done = 10, .total = 10 }, "GGGG", 1, SL_STEP_REPAIR },
        { { .began = NOW - 400 * DAY, .done = 6, .total = 10 }, "GGGG", 25, SL_STEP_REPAIR },
        { { 0 }, "GGGg", 25, SL_STEP_RECONNECT },
        { { 0 }, "GGGl", 0, SL_STEP_NONE },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_health_copies c = { .need = 2 };
        struct sl_health_tally tally = { 0 };
        struct sl_health_keepers k;
        struct sl_health h;
        sl_health_tally_add(&tally, grade_of(rows[i].keepers, &c, &k), 1);
        k.rounds[3] = rows[i].round;
        CHECK_EQ(sl_health_evaluate(&k, &tally, tally.min_margin, &h),
                 rows[i].next == SL_STEP_RECONNECT ? 3 : -1);
        CHECK_EQ(h.level, rows[i].percent > 0 ? SL_HEALTH_UNKNOWN : SL_HEALTH_GOOD);
        CHECK_EQ(h.unverified_percent, rows[i].percent);
        CHECK_EQ(h.next, rows[i].next);
        CHECK_EQ(sl_health_rc(&h), rows[i].percent > 0 ? SL_E_UNSAFE : SL_OK);
    }
}

/* ---- seeded random cases ---- */

static unsigned below(uint64_t *seed, unsigned limit)
{
    *seed = *seed * UINT64_C(6364136223846793005) + 1442695040888963407u;
    return (unsigned)(*seed >> 33) % limit;
}

static void random_letters(uint64_t *seed, char ret[KEEPERS + 1])
{
    static const char ALL[] = "GGGGGGGGggMDdULlOSN";
    const unsigned count = 2 + below(seed, KEEPERS - 1);

    for (unsigned i = 0; i < count; i++)
        ret[i] = ALL[below(seed, sizeof ALL - 1)];
    ret[count] = '\0';
}

/* Counts what is left after losing the disks in `gone`, without the code under test. */
static unsigned shards_left(const char *letters, unsigned gone)
{
    unsigned numbers = 0;

    for (unsigned i = 0; letters[i] != '\0'; i++)
        if (strchr("GSN", letters[i]) != NULL && (gone >> (letters[i] == 'S' ? 0 : i) & 1) == 0)
            numbers |= 1u << (letters[i] == 'N' ? 0 : i);
    return (unsigned)__builtin_popcount(numbers);
}

static void health__never_promises_a_loss_that_would_be_fatal(void)
{
    unsigned good = 0;

    for (uint64_t n = 0, seed = check_seed(1); n < 4000; n++) {
        char letters[KEEPERS + 1];
        random_letters(&seed, letters);
        const unsigned need = 1 + below(&seed, 3);
        const struct sl_health_grade g = grade(letters, need, false);
        good += g.level == SL_HEALTH_GOOD ? 1 : 0;
        CHECK_EQ(g.level == SL_HEALTH_GOOD, g.margin >= 1);
        for (unsigned gone = 0; gone < 1u << KEEPERS; gone++)
            if (__builtin_popcount(gone) <= g.margin)
                CHECK(shards_left(letters, gone) >= need);
        if (shards_left(letters, 0) >= need)
            CHECK(g.restorable && g.level < SL_HEALTH_DAMAGED);
    }
    CHECK(good > 400);
}

static void health__is_never_damaged_by_unplugging_a_disk(void)
{
    for (uint64_t n = 0, seed = check_seed(2); n < 4000; n++) {
        char letters[KEEPERS + 1];
        random_letters(&seed, letters);
        const unsigned need = 1 + below(&seed, 3);
        const bool entry = below(&seed, 2) == 0;
        const struct sl_health_grade before = grade(letters, need, entry);
        for (char *one = letters; *one != '\0'; one++)
            if (*one != 'L' && below(&seed, 2) == 0)
                *one |= 0x20;
        CHECK(before.level == SL_HEALTH_DAMAGED ||
              grade(letters, need, entry).level != SL_HEALTH_DAMAGED);
    }
}

static void health__does_not_depend_on_the_order_of_packs(void)
{
    for (uint64_t n = 0, seed = check_seed(3); n < 500; n++) {
        struct sl_health_tally forward = { 0 }, backward = { 0 };
        struct sl_health_grade grades[5];
        uint64_t at_worst = 0;
        for (unsigned i = 0; i < 5; i++) {
            char letters[KEEPERS + 1];
            random_letters(&seed, letters);
            grades[i] = grade(letters, 2, below(&seed, 3) == 0);
            sl_health_tally_add(&forward, grades[i], 3);
        }
        for (unsigned i = 5; i-- > 0;) {
            sl_health_tally_add(&backward, grades[i], 3);
            CHECK(grades[i].level <= forward.worst.level);
            CHECK(grades[i].margin >= forward.min_margin);
            at_worst += grades[i].level == forward.worst.level ? 3 : 0;
        }
        CHECK(!sl_health_tally_is_worse(&forward, &backward) &&
              !sl_health_tally_is_worse(&backward, &forward));
        CHECK_EQ(forward.packs, backward.packs);
        CHECK_EQ(forward.packs + forward.entries, at_worst);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(health__grades_a_pack_or_entry_by_its_copies),
        CASE(health__blames_nobody_for_a_dispute_and_counts_nobody),
        CASE(health__is_unknown_without_a_recent_round_at_every_keeper),
        CASE(health__never_promises_a_loss_that_would_be_fatal),
        CASE(health__is_never_damaged_by_unplugging_a_disk),
        CASE(health__does_not_depend_on_the_order_of_packs),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
