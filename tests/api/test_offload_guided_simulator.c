/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hunts for a wrong verdict of a guided offload. Each seed gives a desk with keepers that share
 * devices, a careless user, and disks that fail or lose data. Whenever the offload
 * says "safe", the power is cut, the card and the kit are gone, and as many devices are lost
 * as the verdict allows: every byte must still be restored.
 *
 * An evening does the same with several cards, which return in any order, and checks each verdict.
 * Other worlds have a larger card, and are interrupted inside an open part (simulator_open_part.h).
 * In yet others, the card is first copied to only k disks.
 *
 *     FIRST=101 RUNS=5000 EVENINGS=1000 test_api_offload_guided_simulator     other seeds, and more
 */
#include "api/evening_fixture.h"
#include "api/simulator_open_part.h"
#include "sample.h"

#define RUNS      sample_size(100, 24)
#define EVENINGS  sample_size(40, 2)
#define OPEN_RUNS sample_size(20, 0)
#define LONG_RUNS sample_size(6, 0)
#define FEW_RUNS  sample_size(60, 6)
#define LIVES     4u

static uint64_t seed, drawn, trouble_at;
static unsigned life;
static unsigned packs, interrupted; /* of a larger card, or 0; worlds whose first run ended early */
static bool on_linux;               /* it syncs in earnest, and a life may end with a power cut */
static bool has_few_disks;          /* some disks are elsewhere in each life */
static uint32_t elsewhere;
static unsigned finished_later; /* worlds that were safe without copying the card again */
static uint32_t damaged;        /* keepers that a fault has changed */

static unsigned draw(unsigned below)
{
    return (unsigned)(fault_mix(seed * UINT64_C(0x2545f4914f6cdd1d) + ++drawn) % below);
}

static int trouble(struct machine *m, struct disk *, enum fault_call)
{
    open_part_step();
    if (m->calls != trouble_at)
        return 0;
    struct disk *d = &m->disks[draw(CARD + 1)];
    switch (draw(5)) {
    case 0: m->dead = true; break;
    case 1: d->full = true; break;
    case 2: d->torn = true; break;
    case 3: d->away = true; break;
    default: return EIO;
    }
    return 0;
}

/* Only while a disk is out for its step: no verdict can know of damage after the read-back. */
static void returning(unsigned disk)
{
    struct disk *d = &desk.m.disks[disk];

    if (desk.m.dead || desk.asked_for[SL_UNPLUG_RETURN_CARD] > (disk == CARD ? 1u : 0u) ||
        draw(6 + 10 * life) > 0)
        return;
    damaged |= 1u << disk;
    if (disk == CARD) {
        desk_flip(&d->nodes[disk_look(d, 0, "CLIP/a.bin")], draw(70000));
        return;
    }
    struct disk_node *n = desk_object(disk, SL_SHARD_BYTES);
    bool open = false;
    for (unsigned fd = 0; fd < MACHINE_FILES; fd++)
        open |= desk.m.files[fd].disk == d;
    if (n != NULL && draw(2) == 0)
        desk_flip(n, draw(SL_SHARD_BYTES));
    else if (!open)
        disk_copy(d, &desk.founded[disk]);
    desk_system(!on_linux);
}

/* SHOOT-13, SHOOT-14: the first life has only k disks, and a later one may begin with an update. */
static void leave_disks_elsewhere(void)
{
    const int count = life == 0 ? 2 : draw(3) > 0;

    for (elsewhere = 0; __builtin_popcount(elsewhere) < count;)
        elsewhere |= 1u << draw(KEEPERS);
    desk.user.stays_out |= elsewhere;
    for (unsigned i = 0; i < KEEPERS; i++)
        desk.m.disks[i].away |= (elsewhere >> i & 1) != 0;
    if (life > 0 && draw(3) == 0)
        (void)world_send(&desk.w, &desk.m.os, NULL);
}

static void begin_life(unsigned cards)
{
    /* Nobody offloads twice within a second, and such rolls would be in random order (PART-30). */
    desk.m.now_ns += 60000 * FAULT_TICK;
    desk_plug_all();
    for (unsigned i = 0; i <= CARD; i++)
        desk.m.disks[i].full = desk.m.disks[i].torn = false;
    desk.user.pretends = draw(4 + life) == 0 ? 1u << (SL_UNPLUG_PULL_CARD + draw(5)) : 0;
    desk.user.refuses = draw(4 + life) == 0 ? 1u << draw(STEPS) : 0;
    desk.user.stays_out = draw(5) == 0 ? 1u << draw(KEEPERS) : 0;
    desk.user.stops_at = draw(8) == 0 ? 1 + draw(9 + 5 * cards) : 0;
    desk.user.says_nothing = (seed + life) % 3 == 0;
    /* A large card takes long, so its later runs are more likely to reach a verdict. */
    if (packs == OPEN_PART_MANY_PACKS && life >= 2)
        desk.user.pretends = desk.user.refuses = desk.user.stays_out = desk.user.stops_at = 0;
    desk.m.trouble = trouble;
    trouble_at = draw(2 + life) == 0 ? 1 + draw(1500 * cards + 100 * packs) : 0;
    if (packs > 0)
        open_part_draw(
            (struct open_part){ .m = &desk.m, .w = &desk.w, .card = &desk.m.disks[CARD] }, seed,
            life, packs);
    desk_system(!on_linux);
    if (on_linux)
        machine_boot(&desk.m, draw(2) == 0);
    if (!desk.windows)
        return;
    machine_boot(&desk.m, draw(2) == 0);
    windows.file_calls = 0;
    windows.scanner_at = draw(3) == 0 ? 1 + draw(100) : 0;
    if (life == 0 && draw(3) == 0) { /* SAFE-26: the guided offload continues a plain one */
        CHECK(world_offload(&desk.w, &desk.m.os, "A001", &desk.v) != SL_OK);
        machine_boot(&desk.m, true);
    }
}

/* A verdict names each keeper that does not count. */
static bool counts(unsigned keeper)
{
    char name[8];

    (void)snprintf(name, sizeof name, "'k%u'", keeper + 1);
    for (unsigned i = 0; i < desk.v.remark_count; i++)
        if (strstr(desk.v.remarks[i], name) != NULL)
            return false;
    return true;
}

static void lose_device(unsigned device)
{
    for (unsigned i = 0; i < KEEPERS; i++)
        desk.m.disks[i].away |= desk.user.device[i] == device;
}

/* Bit i of `formatted`: card i of an evening is formatted too. */
static bool survives(const char *name, uint32_t formatted)
{
    windows.scanner_at = 0;
    desk.m.trouble = NULL;
    desk_plug_all();
    machine_boot(&desk.m, true);
    for (unsigned i = 0; i < KEEPERS; i++)
        desk.m.disks[i].away = !counts(i) || (elsewhere >> i & 1) != 0;
    desk.m.disks[HOME].away = true;
    lose_device(desk.user.device[CARD]);
    for (unsigned i = 0; i < CARDS; i++)
        if ((formatted >> i & 1) != 0)
            lose_device(evening.cards[i].device);
    for (unsigned lost = 0, tries = 0; lost < desk.v.may_be_lost && tries < 100; tries++) {
        const unsigned k = draw(KEEPERS);
        lost += desk.m.disks[k].away ? 0 : 1;
        if (!desk.m.disks[k].away)
            lose_device(desk.user.device[k]);
    }
    for (unsigned roll = 1; roll <= life + (desk.windows ? 2 : 1);
         roll++) { /* each fresh start is a roll */
        char what[32];
        (void)snprintf(what, sizeof what, roll == 1 ? "camera/%s" : "camera/%s~%u", name, roll);
        if (desk_restores(what))
            return true;
    }
    return false;
}

/* Returns true if the offload said "safe". */
static bool hunt_one(void)
{
    drawn = damaged = 0;
    desk_reset();
    if (packs > 0)
        desk_card(seed, open_part_clip_bytes(packs, NEED));
    desk.m.drawn = desk.m.now_ns = 0;
    desk.m.seed = fault_mix(seed);
    key_watch_forget();
    desk.user.returning = returning;
    if (draw(2) == 0)
        desk.user.device[draw(KEEPERS)] = draw(CARD + 1);
    desk.user.built_in = draw(5) == 0 && packs == 0 ? 1u << draw(KEEPERS) : 0;
    for (life = 0; life < LIVES; life++) {
        begin_life(1);
        if (has_few_disks)
            leave_disks_elsewhere();
        const sl_rc rc = desk_offload("A001");
        interrupted += life == 0 && open_part.struck ? 1 : 0;
        open_part_plan((struct open_part){ 0 });
        if (rc == SL_OK && !desk.m.dead) {
            finished_later += desk.v.resumed_bytes > 0 ? 1 : 0;
            CHECK(desk.v.may_be_lost > 0 && survives("A001", 0));
            return true;
        }
        desk.m.trouble = NULL;
        if (draw(2) == 0 && desk_check("A001", draw(2) == 0, draw(2) == 0) == SL_OK)
            CHECK(desk.unplugged.card && desk.v.declared_disks > 0);
    }
    return false;
}

/* ---- evenings ---- */

/* A card may change whenever it is out, until it has its verdict. A disk may lose any roll. */
static void returning_in_evening(unsigned disk)
{
    struct disk *d = &desk.m.disks[disk];
    const bool card_waits = ((evening.added & ~evening.reported) >> evening.inserted & 1) != 0;

    if (disk == CARD) {
        if (card_waits && desk.asked_for[SL_UNPLUG_PULL_DISK] > 0 && draw(6 + 10 * life) == 0)
            desk_flip(&d->nodes[disk_look(d, 0, "CLIP/a.bin")], draw(CARD_BYTES));
        return;
    }
    struct disk_node *shard = evening_shard(disk, draw(CARDS));
    if (shard != NULL && desk.asked_for[SL_UNPLUG_RETURN_CARD] == 0 && draw(4 + 10 * life) == 0)
        desk_flip(shard, draw(SL_SHARD_BYTES));
    else if (draw(2) == 0)
        returning(disk);
}

/* The user may offer a waiting card as a new one, and puts back any card at all. */
static unsigned take_carelessly(const struct sl_unplug_request *r, unsigned right)
{
    const unsigned waiting = evening_card_of(r->waiting[draw((unsigned)r->waiting_count)]);

    if (r->step == SL_UNPLUG_RETURN_CARD)
        return draw(4) == 0 ? draw(CARDS) : waiting;
    return draw(8) == 0 ? waiting : right;
}

/* Returns the number of cards that were called safe. */
static unsigned hunt_evening(void)
{
    unsigned safe = 0;

    drawn = 0;
    evening_reset();
    evening_insert(0);
    desk.m.drawn = desk.m.now_ns = 0;
    desk.m.seed = fault_mix(seed);
    key_watch_forget();
    evening.takes = take_carelessly;
    if (draw(2) == 0)
        desk.user.device[draw(KEEPERS)] = draw(CARD + CARDS);
    desk.user.built_in = draw(5) == 0 ? 1u << draw(KEEPERS) : 0;
    uint32_t unsafe = (4u << draw(CARDS - 1)) - 1;
    for (life = 0; life < LIVES && __builtin_popcount(unsafe) > 1; life++) {
        begin_life((unsigned)__builtin_popcount(unsafe));
        desk.user.returning = returning_in_evening;
        (void)evening_offload(unsafe);
        desk.user.returning = NULL;
        unsafe &= ~evening.safe;
        for (unsigned i = 0; i < CARDS; i++) {
            if ((evening.safe >> i & 1) == 0)
                continue;
            evening_select(i);
            CHECK(desk.v.may_be_lost > 0 && survives(ROLLS[i], evening.safe));
            safe++;
        }
    }
    return safe;
}

/* ---- the cases ---- */

static uint64_t from_environment(const char *name, uint64_t otherwise)
{
    const char *text = getenv(name);

    return text != NULL ? strtoull(text, NULL, 10) : otherwise;
}

/* PAGE-13, PAGE-14, PAGE-15 */
static void hunt_evenings(uint64_t first)
{
    const uint64_t evenings = from_environment("EVENINGS", EVENINGS);
    uint64_t safe = 0;

    first += evenings * (desk.windows ? 2 : on_linux ? 1 : 0);
    for (seed = first; seed < first + evenings && check_failures == 0; seed++)
        safe += hunt_evening();
    printf("# last evening %ju; safe cards %ju\n", (uintmax_t)seed - 1, (uintmax_t)safe);
    CHECK(evenings < 40 || safe >= evenings);
}

static void hunt_with_open_parts(uint64_t first, unsigned card_packs, uint64_t runs)
{
    unsigned safe = 0, long_parts = 0;

    if (runs == 0)
        return;
    packs = card_packs;
    interrupted = 0;
    first += runs * (desk.windows ? 2 : on_linux ? 1 : 0);
    for (seed = first; seed < first + runs && check_failures == 0; seed++) {
        open_part_longest = 0;
        const bool said = hunt_one();
        safe += said ? 1 : 0;
        long_parts += said && open_part_longest > OPEN_PART_OLD_MAX ? 1 : 0;
        if (packs == OPEN_PART_MANY_PACKS)
            printf("# seed %ju: %s; longest part %zu\n", (uintmax_t)seed,
                   said ? "safe" : desk.w.err.text, open_part_longest);
    }
    printf(
        "# last seed %ju with %u packs; stopped or pulled inside a part %u; safe %u; with a part "
        "of more than 65 packs %u\n",
        (uintmax_t)seed - 1, packs, interrupted, safe, long_parts);
    CHECK(runs < 6 || (interrupted > 0 && (packs == OPEN_PART_MANY_PACKS ? long_parts : safe) > 0));
    packs = 0;
}

static void hunt_with_few_disks(uint64_t first, uint64_t runs)
{
    has_few_disks = true;
    finished_later = 0;
    first += runs * (desk.windows ? 2 : on_linux ? 1 : 0);
    for (seed = first; seed < first + runs && check_failures == 0; seed++)
        (void)hunt_one();
    printf("# last seed %ju with few disks; finished later %u\n", (uintmax_t)seed - 1,
           finished_later);
    CHECK(runs < 60 || finished_later > 0);
    has_few_disks = false;
    elsewhere = 0;
}

/* PAGE-1, PAGE-5, PAGE-6, PAGE-7, PAGE-11 */
static void safe__is_never_said_wrongly(void)
{
    const uint64_t first = from_environment("FIRST", check_seed(1)),
                   runs = from_environment("RUNS", RUNS);
    uint64_t safe = 0, with_damage = 0;

    hunt_with_open_parts(first, OPEN_PART_MANY_PACKS, from_environment("LONG_RUNS", LONG_RUNS));
    hunt_with_open_parts(first, OPEN_PART_FEW_PACKS, from_environment("OPEN_RUNS", OPEN_RUNS));
    for (seed = first; seed < first + runs && check_failures == 0; seed++) {
        safe += hunt_one() ? 1 : 0;
        with_damage += damaged != 0 ? 1 : 0;
    }
    printf("# last seed %ju; safe %ju; with damage %ju\n", (uintmax_t)seed - 1, (uintmax_t)safe,
           (uintmax_t)with_damage);
    CHECK(runs < RUNS || (safe >= runs / 2 && with_damage >= runs / 4));
    hunt_with_few_disks(first, from_environment("FEW_RUNS", FEW_RUNS));
    hunt_evenings(first);
}

static void safe__is_never_said_wrongly_on_linux(void)
{
    on_linux = true;
    safe__is_never_said_wrongly();
    on_linux = false;
}

static void safe__is_never_said_wrongly_on_windows(void)
{
    desk.windows = true;
    safe__is_never_said_wrongly();
    CHECK_EQ(windows.self_blocked, 0);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(desk_found), CASE(safe__is_never_said_wrongly),
                                               CASE(safe__is_never_said_wrongly_on_linux),
                                               CASE(safe__is_never_said_wrongly_on_windows),
                                               CASE(packs__never_share_a_number_and_a_file_key) };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    evening_end();
    return status;
}
