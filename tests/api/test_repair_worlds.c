/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Seeded worlds with rot, absent and replaced keepers, and one keeper that forges tags. As long as
 * k true shards exist, repair writes no false one (REPAIR-4), and says "good" only with k + 1 true
 * ones. It never changes a stored file (REPAIR-6). Once the forger is marked lost and the others
 * are back, it completes every keeper (REPAIR-5). FIRST and RUNS choose other seeds.
 */
#include "api/repair.h"
#include "sample.h"

#define PACKS   2u
#define KEEPERS 7u /* at most, with replacements */
#define YEARS   3u

struct model {
    struct site *s;
    uint64_t random;
    unsigned keepers, forger;
    bool away[KEEPERS + 1], lost[KEEPERS + 1];
    enum copy copies[KEEPERS + 1][PACKS][SL_ATTEMPTS_MAX];
};

static struct { /* shows that the seeds reach the cases that matter */
    unsigned rebuilt, disputed, waiting, good, replaced, forged[2];
} seen;

static unsigned below(struct model *m, unsigned limit)
{
    return (unsigned)(fault_mix(++m->random) % limit);
}

/* Readers take the first copy with valid tags. Returns SL_ATTEMPTS_MAX if there is none. */
static uint32_t served(const struct model *m, unsigned keeper, unsigned pack)
{
    uint32_t attempt = 0;

    while (attempt < SL_ATTEMPTS_MAX && m->copies[keeper][pack][attempt] != COPY_TRUE &&
           m->copies[keeper][pack][attempt] != COPY_FORGED)
        attempt++;
    return attempt;
}

static bool is_true(const struct model *m, unsigned keeper, unsigned pack)
{
    const uint32_t attempt = served(m, keeper, pack);

    return !m->lost[keeper] && attempt < SL_ATTEMPTS_MAX &&
           m->copies[keeper][pack][attempt] == COPY_TRUE;
}

static unsigned true_shards(const struct model *m, unsigned pack, unsigned without)
{
    unsigned count = 0;

    for (unsigned keeper = 1; keeper <= m->keepers; keeper++)
        count += keeper != without && is_true(m, keeper, pack) ? 1 : 0;
    return count;
}

/* Every event leaves k true shards at honest keepers, which is all that repair is promised. */
static bool can_spare(const struct model *m, unsigned keeper, unsigned pack)
{
    const bool counts = keeper != m->forger && is_true(m, keeper, pack);

    return true_shards(m, pack, m->forger) >= m->s->w.need + (counts ? 1 : 0);
}

static void damage(struct model *m, unsigned keeper, unsigned pack, enum copy how)
{
    const uint32_t attempt = served(m, keeper, pack);

    if (attempt >= SL_ATTEMPTS_MAX - 1 || !can_spare(m, keeper, pack))
        return;
    if (how == COPY_ROTTEN)
        site_rot(site_path(m->s, keeper, pack, attempt));
    else
        CHECK_EQ(unlink(site_path(m->s, keeper, pack, attempt)), 0);
    m->copies[keeper][pack][attempt] = how;
}

static void forge(struct model *m, unsigned pack)
{
    const uint32_t attempt = below(m, 2);

    if (m->away[m->forger] || m->lost[m->forger])
        return;
    if (attempt == 1 && below(m, 3) != 0) /* otherwise the forgery waits behind the true shard */
        damage(m, m->forger, pack, COPY_ROTTEN);
    site_forge(m->s, m->forger, pack, attempt);
    m->copies[m->forger][pack][attempt] = COPY_FORGED;
    seen.forged[attempt]++;
}

static void set_away(struct model *m, unsigned keeper, bool away)
{
    if (m->away[keeper] != away)
        world_hide(&m->s->w, keeper, away);
    m->away[keeper] = away;
}

/* The new disk is emptied again, because `keeper add` may build on just k shards. */
static void replace(struct model *m, unsigned keeper)
{
    struct world *w = &m->s->w;
    const unsigned new = m->keepers + 1;
    char spec[FOLDER_TEXT * 5];
    struct sl_filled filled = { 0 };

    if (new > KEEPERS || !can_spare(m, keeper, 0) || !can_spare(m, keeper, 1))
        return;
    set_away(m, keeper, true);
    CHECK_EQ(mkdir(world_keeper(w, new), 0755), 0);
    (void)snprintf(spec, sizeof spec, "k%u=%s,device=d%u", new, world_keeper(w, new), new);
    const struct sl_keeper_add job = { .at = world_at(w, "abroad"), .keeper = spec };
    struct sl *sl = world_start(w, NULL);
    const sl_rc rc = world_finish(
        w, sl, sl_keeper_add(sl, &job, &filled, &(struct sl_absent_disks){ 0 }, &w->err));
    CHECK(rc == SL_OK || rc == SL_E_BROKEN);
    site_load_vault(m->s);
    m->keepers = new;
    site_mark_lost(m->s, keeper);
    m->lost[keeper] = true;
    for (unsigned pack = 0; pack < PACKS; pack++)
        (void)unlink(site_path(m->s, new, pack, 0));
    seen.replaced++;
}

static void happen(struct model *m)
{
    const unsigned keeper = 1 + below(m, m->keepers), pack = below(m, PACKS), what = below(m, 16);
    unsigned others = 0;

    for (unsigned i = 1; i <= m->keepers; i++)
        others += i != keeper && !m->away[i] ? 1 : 0;
    if (m->lost[keeper])
        return;
    if (m->away[keeper])
        set_away(m, keeper, false);
    else if (what < 8)
        damage(m, keeper, pack, what < 5 ? COPY_ROTTEN : COPY_ABSENT);
    else if (what < 10)
        forge(m, pack);
    else if (what < 15 && others >= m->s->w.need)
        set_away(m, keeper, true);
    else if (others >= m->s->w.need)
        replace(m, keeper);
}

static void judge_new_files(struct model *m, unsigned keeper, unsigned pack, bool old_ones_too)
{
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        enum copy *known = &m->copies[keeper][pack][attempt];
        if (*known != COPY_ABSENT && !old_ones_too)
            continue;
        const enum copy found = site_judge(m->s, keeper, pack, attempt);
        CHECK(found == *known || (*known == COPY_ABSENT && found == COPY_TRUE));
        *known = found;
    }
}

static void repair(struct model *m, bool last)
{
    const struct sl_repaired *done = &m->s->done;
    const sl_rc rc = site_repair(m->s);

    CHECK(done->ran);
    CHECK(done->health.level != SL_HEALTH_DAMAGED);
    for (unsigned pack = 0; pack < PACKS; pack++) {
        for (unsigned keeper = 1; keeper <= m->keepers; keeper++)
            if (!m->away[keeper])
                judge_new_files(m, keeper, pack, last);
        if (done->health.level == SL_HEALTH_GOOD)
            CHECK(true_shards(m, pack, 0) > m->s->w.need);
    }
    seen.rebuilt += done->written_bytes >= SL_SHARD_BYTES ? 1 : 0;
    seen.disputed += done->disputed_packs > 0 ? 1 : 0;
    seen.waiting += done->waiting_packs > 0 ? 1 : 0;
    seen.good += rc == SL_OK ? 1 : 0;
}

static void end_well(struct model *m)
{
    for (unsigned keeper = 1; keeper <= m->keepers; keeper++)
        set_away(m, keeper, m->lost[keeper]);
    site_mark_lost(m->s, m->forger);
    m->lost[m->forger] = true;
    repair(m, true);
    CHECK_EQ(m->s->done.health.level, SL_HEALTH_GOOD);
    for (unsigned keeper = 1; keeper <= m->keepers; keeper++)
        for (unsigned pack = 0; pack < PACKS; pack++)
            CHECK(m->lost[keeper] || is_true(m, keeper, pack));
}

static void live(struct site *s, unsigned seed)
{
    struct model m = { .s = s, .random = (uint64_t)seed << 32, .keepers = s->w.keepers };

    world_thaw(&s->w);
    site_load_vault(s);
    s->w.threads = seed % 2 != 0;
    m.forger = 1 + below(&m, m.keepers);
    for (unsigned keeper = 1; keeper <= m.keepers; keeper++)
        for (unsigned pack = 0; pack < PACKS; pack++)
            m.copies[keeper][pack][0] = COPY_TRUE;
    for (unsigned year = 0; year < YEARS; year++) {
        for (unsigned events = 1 + below(&m, 5); events > 0; events--)
            happen(&m);
        /* Only a key that cannot decrypt waits. It is not told of lost keepers. */
        s->home = seed % 4 < 2 && m.keepers == s->w.keepers ? "caretaker" : NULL;
        repair(&m, false);
        s->home = NULL;
    }
    end_well(&m);
}

static unsigned setting(const char *name, unsigned otherwise)
{
    const char *text = getenv(name);

    return text != NULL ? (unsigned)strtoul(text, NULL, 10) : otherwise;
}

static void repair__writes_no_false_shard_in_random_worlds(void)
{
    static struct site s;
    const unsigned first = setting("FIRST", (unsigned)check_seed(1)),
                   runs = setting("RUNS", sample_size(12, 6));

    for (unsigned need = 2; need <= 3; need++) {
        site_new(&s, need + 2, need, PACKS);
        site_invite_caretaker(&s);
        world_freeze(&s.w);
        for (unsigned seed = first; seed < first + runs && check_failures == 0; seed++) {
            live(&s, 1000000 * need + seed);
            if (check_failures != 0)
                printf("# seed %u, %u of %u: %s\n", seed, need, need + 2, s.w.err.text);
        }
        site_end(&s);
    }
    printf("# runs that rebuilt %u, disputed %u, waited %u, were good %u; replaced %u\n",
           seen.rebuilt, seen.disputed, seen.waiting, seen.good, seen.replaced);
    CHECK(seen.rebuilt > 0 && seen.disputed > 0 && seen.waiting > 0 && seen.good > 0);
    CHECK(seen.replaced > 0 && seen.forged[0] > 0 && seen.forged[1] > 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(repair__writes_no_false_shard_in_random_worlds),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
