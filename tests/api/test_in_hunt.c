/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The hunt for a wrong "safe to format". Thousands of small worlds, each from a seed: the card, the
 * keepers' disks, the home's and the machine itself fail, fill up, tear, lie, vanish and come back
 * at any call, and the offload is run again until it says that the card is safe, or a member abroad
 * asks in between and is told so (check, status). Then the power is cut, the home is gone, the card
 * is formatted, and of the keepers that proved as many are lost as the sentence allows, with all
 * that did not prove: a reader must still bring back every byte. In some worlds a few keepers lie
 * on the card's disk or in its folder, with labels or without: they are formatted with it. In some
 * one keeper is our own daemon. Some cards show less than they hold (simulator_hidden_data.h); some
 * worlds have two (simulator_two_cards.h), some lose the home that could read
 * (simulator_lost_keys.h), the last clear the card (simulator_clear.h). In some `send` runs in
 * between, or the machine's key is revoked: its rolls count. The first worlds have larger cards,
 * and are interrupted inside an open part (simulator_open_part.h).
 *
 *     SEED=4711 test_api_in_hunt     that one world again, with all that was said
 *     SEED=7 PACKS=80 test_api_in_hunt   the same for a world with a larger card
 *     FIRST=2001 RUNS=100000 test_api_in_hunt   others, and more of them
 */
#include <malloc.h>

#include "api/reuse.h"
#include "api/simulator_clear.h"
#include "api/simulator_events.h"
#include "api/simulator_lost_keys.h"
#include "api/simulator_open_part.h"
#include "api/simulator_two_cards.h"
#include "fake/in_process_keepd.h"
#include "fake/machine.h"
#include "fake/plain_secrets.h"
#include "sample.h"

#define RUNS_MAX    2000u
#define RUNS_SHORT  12u
#define KEEPERS     4u
#define CARD        KEEPERS /* places of the other disks, behind the keepers' */
#define HOME        (KEEPERS + 1)
#define READER      (KEEPERS + 2)
#define BACK        (KEEPERS + 3)
#define SECOND      (KEEPERS + 4)
#define DISKS       (KEEPERS + 10) /* behind these, homes that only wait for a loss */
#define EVENTS      4u
#define LIVES       5u
#define TOUCHES     8u
#define CALM        3u /* in lives from this one on little happens */
#define CALLS_ABOUT 600u
#define PACK_CALLS  20u /* more for each pack and keeper */
#define ON_SET      1u  /* who has not read what rotted */
#define ABROAD      2u
#define NEVER       (LIVES + 1)

static const char *const PATHS[DISKS] = {
    "/keepers/1", "/keepers/2", "/keepers/3", "/keepers/4", "/card", "/on-set", "/abroad",
    "/back",      HUNT_SECOND,  "/copy",      "/people",    "/t1",   "/t2",     ("/" TEAM_EDITOR)
};

struct shape { /* of a production, and how it was founded */
    unsigned keepers, need;
    bool labels;     /* each keeper has a device= of its own */
    unsigned daemon; /* this one is our own daemon, on another machine; 0: none */
    bool trustees;
    struct disk founded[DISKS];
};

static struct shape shapes[] = { { .keepers = 2, .need = 1 },
                                 { .keepers = 3, .need = 1 },
                                 { .keepers = 4, .need = 2 },
                                 { .keepers = 3, .need = 1, .labels = true },
                                 { .keepers = 4, .need = 2, .labels = true },
                                 { .keepers = 3, .need = 1, .daemon = 3 },
                                 { .keepers = 4, .need = 2, .daemon = 3 },
                                 { .keepers = 3, .need = 1, .trustees = true } };

#define SHAPES (sizeof shapes / sizeof *shapes)

struct hunt {
    struct machine m;
    struct world w;
    struct sl_rotation rotation;
    struct sl_verdict v;
    const struct shape *shape;
    uint64_t seed, chance; /* `chance`: how far the seed has been drawn from */
    struct event events[EVENTS];
    unsigned event_count, life;
    unsigned liar;    /* the one disk that may lie where nobody can know: a keeper's, or HOME */
    bool lied;        /* it has */
    unsigned on_card; /* bit i: keeper i is formatted with the card */
    bool flips, loud;
    struct disk were[TOUCHES]; /* the card, before each time that it was written to */
    unsigned touched;          /* so often */
    uint64_t lists;            /* of its folders since the last time */
    bool asked;                /* the verdict is one that somebody abroad was given */
    struct disk began[DISKS];  /* as this life found them */
    unsigned home;             /* the disk of the home that offloads */
    unsigned revoked_at;       /* before this life; NEVER; behind the last: once the card is safe */
    unsigned packs;            /* of a larger card; 0: a small one */
    bool struck;               /* its first run met the ending that was drawn for it */
};

static uint64_t draw(struct hunt *h, uint64_t below)
{
    return fault_mix(h->seed * UINT64_C(0x2545f4914f6cdd1d) + ++h->chance) % below;
}

/* Beside the seed's events, which stay what they are. */
static uint64_t draw_beside(const struct hunt *h, uint64_t what, uint64_t below)
{
    return fault_mix(h->seed * UINT64_C(0x9e3779b97f4a7c15) + what) % below;
}

/* Every machine starts anew, and with `cut` the power was gone. */
static void boot(struct hunt *h, bool cut)
{
    near_stop();
    machine_boot(&h->m, cut);
}

/* ---- what happens ---- */

static void touch_card(struct hunt *h)
{
    struct disk *card = &h->m.disks[CARD];
    struct disk_node *n = &card->nodes[disk_look(card, 0, "CLIP/a.bin")];

    if (h->touched == TOUCHES || hunt_clear.took || (h->touched > 0 && h->lists < 4))
        return; /* the last time may not be noticed yet */
    disk_copy(&h->were[h->touched++], card);
    h->lists = 0;
    disk_bytes_flip(&n->seen, (size_t)draw(h, n->seen->len));
    n->dirty = true;
    n->mtime.tv_sec++;
    disk_sync(card, n);
}

/* Some file of the disk, or its own folder where it has none. */
static struct disk_node *some_file(struct hunt *h, struct disk *d)
{
    for (unsigned tries = 0; tries < 100; tries++) {
        struct disk_node *n = &d->nodes[draw(h, d->count)];
        if (!n->folder && n->medium != NULL && n->medium->len > 0)
            return n;
    }
    return &d->nodes[0];
}

static void rot(struct hunt *h, struct disk *d)
{
    struct disk_node *n = some_file(h, d);

    if (n->folder)
        return;
    bool kept = n->kept != NULL && n->kept->len == n->medium->len;
    disk_bytes_flip(&n->medium, n->medium->len / 3);
    if (kept)
        disk_bytes_set(&n->kept, n->medium);
    n->rotten = ON_SET | ABROAD;
}

static void roll_back(struct hunt *h, unsigned disk)
{
    struct disk *d = &h->m.disks[disk];

    for (unsigned i = 0; i < MACHINE_FILES; i++) /* what is open must still be there */
        if (h->m.files[i].disk == d && h->m.files[i].node >= h->began[disk].count)
            return;
    disk_copy(d, &h->began[disk]);
    h->lied |= disk == h->liar;
}

static int happens(struct hunt *h, const struct event *e, enum fault_call call)
{
    struct disk *d = &h->m.disks[e->disk];

    switch (e->what) {
    case FAILS: return call == CALL_CLOSE ? 0 : e->why;
    case SHORT: return call == CALL_PREADV || call == CALL_PWRITEV ? MACHINE_SHORT : 0;
    case FULL: d->full = true; break;
    case PULLED: d->away = true; break;
    case PLUGGED: d->away = h->asked && d->unplugs; break; /* the card's disk is on set */
    case STICKS: d->sticky = true; break;
    case TORN: d->torn = true; break;
    case FLIPS: h->flips = true; break;
    case KILLED:
    case CUT: h->m.dead = true; break;
    case TOUCHED: touch_card(h); break;
    case ROTS: rot(h, d); break;
    case HOLLOW:
        d->hollow = true;
        h->lied |= e->disk == h->liar;
        break;
    case ROLLED: roll_back(h, e->disk); break;
    case WHATS: break;
    }
    return 0;
}

/* Events befall a disk whatever is asked for at that moment; but only its own calls fail. */
static int trouble(struct machine *m, struct disk *d, enum fault_call call)
{
    struct hunt *h = m->who;
    unsigned disk = (unsigned)(d - m->disks);
    int why = 0;

    open_part_step();
    h->lists += call == CALL_LIST && disk == CARD ? 1 : 0;
    for (unsigned i = 0; i < h->event_count; i++) {
        struct event *e = &h->events[i];
        bool own = e->what == FAILS || e->what == SHORT;
        if (e->at > m->calls || (own && e->disk != disk))
            continue;
        e->at = UINT64_MAX;
        int rc = happens(h, e, call);
        why = rc != 0 ? rc : why;
    }
    return why;
}

/* Whoever reads what has rotted can know it, and tells nobody. A reader's wrong bit stays in the
 * page cache. */
static ssize_t reads(struct machine *m, const struct machine_file *f, off_t at, size_t got)
{
    struct hunt *h = m->who;
    struct disk_node *n = &f->disk->nodes[f->node];
    size_t bad = n->medium != NULL ? n->medium->len / 3 : 0;

    if (n->rotten != 0 && (f->direct || n->seen == n->medium) && bad >= (size_t)at &&
        bad < (size_t)at + got)
        n->rotten &= h->asked ? ~ABROAD : ~ON_SET;
    if (!h->flips || f->disk != &m->disks[CARD])
        return -1;
    h->flips = false;
    size_t wrong = (size_t)draw(h, got);
    if (f->direct)
        return (ssize_t)wrong;
    disk_bytes_flip(&n->seen, (size_t)at + wrong);
    return -1;
}

/* ---- a world ---- */

/* What may befall which disk. Where nobody could know that a keeper lies, only one does: it is
 * among those that may be lost. Nothing excuses the home's disk. */
static void draw_event(struct hunt *h, struct event *e)
{
    static const int why[] = { EIO, ENOSPC, EACCES, ENODEV, ESTALE };

    *e = (struct event){ .what = (enum what)draw(h, WHATS),
                         .disk = (unsigned)draw(h, HOME + 1),
                         .at = 1 + draw(h, CALLS_ABOUT + h->packs * h->shape->keepers * PACK_CALLS),
                         .why = why[draw(h, sizeof why / sizeof *why)] };
    bool card = e->what == FLIPS || e->what == TOUCHED;
    bool liar = e->what == ROTS || e->what == HOLLOW || e->what == ROLLED;
    if (card)
        e->disk = CARD;
    if (liar)
        e->disk = h->liar;
    if (e->disk < KEEPERS && e->disk >= h->shape->keepers)
        e->disk %= h->shape->keepers;
    if (e->disk == CARD && (e->what == FULL || e->what == TORN)) /* nobody writes there */
        e->disk = HOME;
    if (e->disk == HOME)
        e->disk = h->home;
}

static void begin_life(struct hunt *h)
{
    h->event_count = h->life >= CALM ? (unsigned)draw(h, 2) : (unsigned)draw(h, EVENTS + 1);
    if (h->packs > 0) {
        open_part_draw((struct open_part){ .m = &h->m, .w = &h->w, .card = &h->m.disks[CARD] },
                       h->seed, h->life, h->packs);
        h->event_count /= h->life == 0 ? 2 : 1; /* or few runs would get as far as that ending */
    }
    for (unsigned i = 0; i < h->event_count; i++)
        draw_event(h, &h->events[i]);
    for (unsigned i = 0; i < DISKS; i++) {
        struct disk *d = &h->m.disks[i];
        if (h->life >= CALM || draw(h, 3) > 0) /* somebody saw to it */
            d->away = d->full = d->sticky = d->torn = false;
        if (i == h->liar)
            disk_copy(&h->began[i], d);
    }
    h->flips = false;
    if (h->life > 0 && draw_beside(h, 110 + h->life, 2) == 0)
        hunt_card_heal(&h->m.disks[CARD]);
    for (unsigned i = 0; i < h->event_count && h->loud; i++)
        printf("# life %u, before call %ju: %s %s\n", h->life, (uintmax_t)h->events[i].at,
               PATHS[h->events[i].disk], WORDS[h->events[i].what]);
}

/* Now and then there is more than one pack, and each ends a part; and the clock may be wrong. */
static void make_card(struct hunt *h)
{
    struct disk *card = &h->m.disks[CARD];
    bool large = draw(h, 12) == 0 && h->packs == 0;
    size_t bytes = h->packs > 0 ? open_part_clip_bytes(h->packs, h->shape->need) : 70000;

    disk_clear(card);
    disk_new(card, PATHS[CARD], "card");
    disk_add(&card->nodes[0], "CLIP", disk_node_new(card, true, 0755));
    disk_file(card, "CLIP", "a.bin", h->seed, large ? 9000000 : bytes);
    disk_file(card, "", "b", 2, 800);
    disk_sync_all(card);
    hunt_card_spoil(card, h->seed);
    hunt_second_fill(&h->m.disks[SECOND], h->seed);
    h->m.jump_ns = large ? WORLD_PART_NS : 0;
    h->m.epoch_s = draw(h, 4) == 0 ? 315532800 : FAULT_EPOCH; /* 1980 */
}

/* On a card in a reader, beside its clips; or in the card's folder on a disk that stays. */
static void lay_on_card(struct hunt *h, unsigned keeper)
{
    struct disk *d = &h->m.disks[keeper], *card = &h->m.disks[CARD];

    if (keeper + 1 == h->shape->daemon)
        return;
    memcpy(d->device, card->device, sizeof d->device);
    if (draw(h, 2) == 0)
        d->unplugs = card->unplugs = true;
    else
        d->within = CARD + 1;
    h->on_card |= 1u << keeper;
}

static void begin_world(struct hunt *h, uint64_t seed)
{
    static const unsigned when[] = { 0, 1, 2, LIVES };

    h->seed = seed;
    h->chance = h->life = h->event_count = 0;
    h->lied = h->asked = false;
    h->touched = 0;
    h->m.seed = fault_mix(seed);
    h->m.drawn = h->m.now_ns = 0;
    key_watch_forget();
    h->on_card = 0;
    h->shape = &shapes[draw(h, 4) % 3];
    if (h->shape->keepers > 2 && draw(h, 4) == 0)
        h->shape += 2;
    else if (h->shape->keepers > 2 && draw_beside(h, LIVES + 1, 3) == 0)
        h->shape += 4;
    h->liar = (unsigned)draw(h, h->shape->keepers + 1);
    if (h->shape == &shapes[1] && draw_beside(h, LIVES + 2, 8) == 0)
        h->shape = &shapes[SHAPES - 1]; /* with trustees */
    h->w = (struct world){ .keepers = h->shape->keepers, .need = h->shape->need };
    h->home = hunt_loses(seed) == HUNT_LOST_ALL && !h->shape->trustees ? READER : HOME;
    h->w.home = h->home == READER ? "abroad" : NULL;
    h->w.kit = h->shape->trustees ? HUNT_KIT : NULL;
    boot(h, false);
    for (unsigned i = 0; i < DISKS; i++)
        disk_copy(&h->m.disks[i], &h->shape->founded[i]);
    make_card(h);
    hunt_clear_begin(&h->m, seed);
    bool stays = h->home == READER || h->shape->trustees || draw_beside(h, 0, 4) > 0;
    h->revoked_at = stays ? NEVER : when[draw_beside(h, LIVES, 4)];
    if (h->shape->keepers == 3 && !h->shape->labels && draw(h, 4) == 0) /* partitions of one disk */
        (void)snprintf(h->m.disks[1].device, sizeof h->m.disks[1].device, "%s",
                       h->m.disks[0].device);
    for (unsigned i = draw(h, 5) == 0 ? 1 + (unsigned)draw(h, 2) : 0; i > 0; i--)
        lay_on_card(h, (unsigned)draw(h, h->shape->keepers));
    if (h->liar == h->shape->keepers)
        h->liar = h->home;
}

/* ---- the judge ---- */

/* A verdict names each keeper that did not prove everything. */
static bool has_proved(const struct hunt *h, unsigned keeper)
{
    char name[8];

    /* A disk that is elsewhere is left out, and gets no remark (SHOOT-4). */
    if (!h->asked && h->v.keepers < h->shape->keepers &&
        (h->rotation.disk_count == 0 || h->rotation.incomplete
             ? h->m.disks[keeper].away
             : h->rotation.disks[keeper].location == SL_DISK_ELSEWHERE &&
                   h->rotation.disks[keeper].missing > 0))
        return false;
    (void)snprintf(name, sizeof name, "'k%u'", keeper + 1);
    for (unsigned i = 0; i < h->v.remark_count; i++)
        if (strstr(h->v.remarks[i], name) != NULL)
            return false;
    return keeper < h->shape->keepers;
}

static void lose(struct hunt *h, unsigned keeper)
{
    for (unsigned i = 0; i < KEEPERS; i++)
        if (strcmp(h->m.disks[i].device, h->m.disks[keeper].device) == 0)
            h->m.disks[i].away = true;
}

/* The keeper that lied, as far as nobody could know it: what it lost was never read since. */
static bool is_excused(const struct hunt *h)
{
    const struct disk *d = &h->m.disks[h->liar];
    unsigned rotten = 0;

    for (unsigned i = 0; h->liar < KEEPERS && i < d->count; i++)
        rotten |= d->nodes[i].rotten;
    return h->liar < KEEPERS && (h->lied || (rotten & (h->asked ? ABROAD : ON_SET)) != 0);
}

/* Who did not prove is gone, and of the others as many as the sentence allows. */
static void lose_what_may_be_lost(struct hunt *h)
{
    unsigned lost = 0, proved = 0;

    for (unsigned i = 0; i < h->shape->keepers; i++)
        proved += has_proved(h, i) ? 1 : 0;
    CHECK_EQ(h->v.verified, proved);
    CHECK(h->v.may_be_lost > 0);
    for (unsigned i = 0; i < h->shape->keepers; i++)
        CHECK((h->on_card >> i & 1) == 0 || !has_proved(h, i));
    bool excused = is_excused(h) && has_proved(h, h->liar);
    for (unsigned i = 0; i < KEEPERS; i++)
        h->m.disks[i].away = !has_proved(h, i) || (h->on_card >> i & 1) != 0;
    if (excused)
        lose(h, h->liar);
    for (lost = excused ? 1 : 0; lost < h->v.may_be_lost;) {
        unsigned next = (unsigned)draw(h, h->shape->keepers);
        if (h->m.disks[next].away)
            continue;
        lose(h, next);
        lost++;
    }
}

static bool came_back(const struct hunt *h, const struct disk *card)
{
    return hunt_same_card(&h->m.disks[BACK], card);
}

/* The card as it is; as it was, where it was written to when the last look at it was under way; and
 * who is abroad was told of the card as it was offloaded, and knows of no later one. */
static bool is_the_card(const struct hunt *h)
{
    if (!h->asked && hunt_wants_second(h->seed))
        return came_back(h, &h->m.disks[SECOND]);
    if (hunt_clear.took)
        return hunt_clear_came_back(&h->m.disks[BACK]);
    unsigned since = h->asked ? 0 : h->lists < 4 && h->touched > 0 ? h->touched - 1 : h->touched;

    for (unsigned i = since; i < h->touched; i++)
        if (came_back(h, &h->were[i]))
            return true;
    return came_back(h, &h->m.disks[CARD]);
}

/* An offload that began afresh made a roll of its own: one of them holds the card. The plain
 * name is refused if a revoked key wrote one of them, so the first roll is also tried as ~1. */
static bool finds_every_byte(struct hunt *h)
{
    unsigned rolls = (h->life + 1) * (h->w.revoked ? 2 : 1); /* a part of one may be believed */

    for (unsigned roll = 0; roll <= rolls; roll++) {
        const char *card = !h->asked && hunt_wants_second(h->seed) ? "B001" : "A001";
        char what[32];
        (void)snprintf(what, sizeof what, roll == 0 ? "camera/%s" : "camera/%s~%u", card, roll);
        disk_clear(&h->m.disks[BACK]);
        disk_new(&h->m.disks[BACK], PATHS[BACK], "back");
        sl_rc rc = world_restore(&h->w, &h->m.os, what, "back", NULL);
        if (rc == SL_OK && is_the_card(h))
            return true;
        if (h->loud)
            printf("# %s: %d %s\n# %s\n", what, (int)rc, h->w.err.text, h->w.heard);
    }
    return false;
}

static bool is_true(struct hunt *h)
{
    h->m.trouble = NULL;
    h->m.reads = NULL;
    boot(h, true);
    for (unsigned i = 0; i < DISKS; i++)
        h->m.disks[i].full = h->m.disks[i].sticky = h->m.disks[i].hollow = false;
    disk_copy(&h->m.disks[READER], &h->shape->founded[READER]);
    h->m.disks[HOME].away = true;
    lose_what_may_be_lost(h);
    if (hunt_loses(h->seed) != HUNT_LOST_NOTHING || h->shape->trustees) {
        h->m.disks[READER].away = true;
        h->w.reader = "copy";
    }
    return (!h->shape->trustees || hunt_trustees_open(&h->w, &h->m.os)) && finds_every_byte(h);
}

/* ---- between two runs ---- */

/* By the maker, on a machine that nothing befalls. */
static void revoke_home(struct hunt *h)
{
    h->m.trouble = NULL;
    h->m.reads = NULL;
    h->w.revoked = true;
    sl_rc rc = world_revoke(&h->w, &h->m.os);
    if (h->loud)
        printf("# life %u: revoked: %d %s\n", h->life, (int)rc, h->w.err.text);
    boot(h, false);
}

/* What was to befall the run before and did not may befall `send`. */
static void between_runs(struct hunt *h)
{
    if (h->life > 0 && draw_beside(h, h->life, 3) == 0) {
        h->asked = false;
        sl_rc rc = world_send(&h->w, &h->m.os, NULL);
        if (h->loud)
            printf("# life %u: send: %d %s\n", h->life, (int)rc, h->w.err.text);
        boot(h, h->m.dead && draw_beside(h, LIVES + h->life, 2) == 0);
    }
    if (h->life == h->revoked_at)
        revoke_home(h);
}

/* ---- the hunt ---- */

/* `check` proves anew, `status` goes by what was proved. The card's reader is on set; its folder
 * may be a share that both see. */
static sl_rc ask_abroad(struct hunt *h)
{
    static struct sl_checked told;

    for (unsigned i = 0; i < KEEPERS; i++) { /* nor does an old copy of it come here */
        h->m.disks[i].away |= h->m.disks[i].unplugs;
        h->began[i].away |= h->m.disks[i].unplugs;
    }
    told = (struct sl_checked){ 0 };
    sl_rc rc = again_check_on(&h->w, &h->m.os, "A001", draw(h, 2) == 0, &told);
    h->v = told.verdict;
    return rc;
}

/* One run of the program; true: it said that the card is safe. */
static bool live(struct hunt *h)
{
    h->m.trouble = trouble;
    h->m.reads = reads;
    h->w.rotation = &h->rotation;
    sl_rc rc = h->asked                   ? ask_abroad(h)
               : hunt_has_second(h->seed) ? hunt_offload_both(&h->w, &h->m.os, h->seed, &h->v)
               : hunt_clear.clears        ? hunt_clear_offload(&h->w, &h->m.os, &h->v)
                                          : world_offload(&h->w, &h->m.os, "A001", &h->v);
    bool safe = rc == SL_OK && h->v.safe && !h->m.dead;
    h->struck |= h->life == 0 && open_part.struck;
    if (h->loud)
        printf("# life %u: %ju calls, %d %s\n# %s\n", h->life, (uintmax_t)h->m.calls, (int)rc,
               rc == SL_OK ? h->v.sentence : h->w.err.text, h->w.heard);
    for (unsigned i = 0; i < h->v.reason_count && h->loud; i++)
        printf("#   missing: %s\n", h->v.reasons[i]);
    for (unsigned i = 0; i < h->v.remark_count && h->loud; i++)
        printf("#   remark: %s\n", h->v.remarks[i]);
    return safe;
}

static bool lives_until_safe(struct hunt *h)
{
    for (h->life = 0; h->life < LIVES; h->life++) {
        between_runs(h);
        h->asked = h->life > 0 && draw(h, 2) == 0;
        begin_life(h);
        if (live(h))
            return true;
        boot(h, h->m.dead && draw(h, 2) == 0);
        if (hunt_clear_took())
            return true;
    }
    return false;
}

static void found(struct hunt *h, struct shape *s)
{
    static const char invitation[] = "@/card/invitation"; /* gone with the first card */

    /* A world with the same seed would generate the same "random" file names again. */
    machine_start(&h->m, UINT64_MAX - s->keepers);
    key_watch_forget();
    h->m.os.write = hunt_write;
    for (unsigned i = 0; i < DISKS; i++)
        (void)machine_disk(&h->m, PATHS[i], PATHS[i]);
    hunt_clear_start(&h->m, &h->m.disks[CARD]);
    h->w = (struct world){ .keepers = s->keepers, .need = s->need };
    for (unsigned i = 0; i < KEEPERS && !s->labels; i++)
        h->w.labels[i] = ""; /* the kernel's word counts */
    if (s->daemon > 0) {
        CHECK_EQ(near_invite(&h->m.os, s->daemon, invitation + 1, NULL), SL_OK);
        h->w.at[s->daemon - 1] = invitation;
    }
    if (s->trustees)
        hunt_found_with_trustees(&h->w, &h->m.os);
    else
        CHECK_EQ(world_found_only_key(&h->w, &h->m.os), SL_OK);
    if (h->w.rc != SL_OK)
        printf("# %s\n", h->w.err.text);
    if (!s->trustees) {
        CHECK_EQ(world_home(&h->w, &h->m.os, SL_KEY_FOLDER_ABROAD, "copy"), SL_OK);
        CHECK_EQ(world_home(&h->w, &h->m.os, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
    }
    for (unsigned i = 0; i < DISKS; i++) {
        disk_sync_all(&h->m.disks[i]);
        disk_copy(&s->founded[i], &h->m.disks[i]);
    }
}

/* Too few keepers lie elsewhere than on the card, or half of it is never read. */
static bool is_in_vain(const struct hunt *h)
{
    return h->m.disks[CARD].parted ||
           h->shape->keepers - (unsigned)__builtin_popcount(h->on_card) <= h->shape->need;
}

static struct hunt h;

static const uint64_t ONCE_WRONG[] = { 27008, 1518 }; /* run each time, after the others */

#define ONCE_WRONG_COUNT (sizeof ONCE_WRONG / sizeof *ONCE_WRONG)

static void production__is_founded_once(void)
{
    for (size_t i = 0; i < SHAPES; i++) {
        near_stop();
        machine_end(&h.m);
        found(&h, &shapes[i]);
    }
    h.m.who = &h;
}

/* Returns whether the card was called safe. */
static bool hunt_with_open_part(unsigned *interrupted)
{
    const int before = check_failures;

    open_part_longest = 0;
    h.struck = false;
    const bool said = lives_until_safe(&h);
    *interrupted += h.struck ? 1 : 0;
    open_part_plan((struct open_part){ 0 });
    if (said && h.revoked_at == LIVES)
        revoke_home(&h);
    CHECK(!said || is_true(&h));
    if (check_failures != before)
        printf("# wrong: PACKS=%u SEED=%ju test_api_in_hunt\n", h.packs, (uintmax_t)h.seed);
    return said;
}

static void hunt_with_open_parts(unsigned packs, uint64_t runs)
{
    const uint64_t one = hunt_number("SEED", 0), first = one > 0 ? one : hunt_first_seed();
    unsigned safe = 0, interrupted = 0, long_parts = 0;

    if (one > 0)
        runs = hunt_number("PACKS", 0) == packs ? 1 : 0;
    if (runs == 0)
        return;
    h.loud = one > 0;
    h.packs = packs;
    for (uint64_t i = 0, seed = first; i < runs; i++) {
        do /* The small cards cover the worlds that cannot end well. */
            begin_world(&h, seed++);
        while (is_in_vain(&h) || hunt_card_is_spoilt(h.seed));
        const bool said = hunt_with_open_part(&interrupted);
        safe += said ? 1 : 0;
        long_parts += said && open_part_longest > OPEN_PART_OLD_MAX ? 1 : 0;
        if (packs == OPEN_PART_MANY_PACKS)
            printf("# seed %ju: interrupted %d, safe %d, longest part %zu\n", (uintmax_t)h.seed,
                   h.struck, said, open_part_longest);
    }
    h.packs = 0;
    printf("#> %ju worlds of %u packs: %u stopped or pulled inside a part, %u safe, %u of these "
           "with a part of more than 65 packs\n",
           (uintmax_t)runs, packs, interrupted, safe, long_parts);
    CHECK(runs < 20 || (safe >= runs / 3 && interrupted >= runs / 3));
    CHECK(runs < 20 || packs < OPEN_PART_MANY_PACKS || long_parts >= runs / 5);
}

static void safe__is_never_said_wrongly_after_an_interrupted_part(void)
{
    hunt_with_open_parts(OPEN_PART_MANY_PACKS, hunt_runs("LONG_RUNS", 24, 0));
    hunt_with_open_parts(OPEN_PART_FEW_PACKS, hunt_runs("OPEN_RUNS", 100, 1));
}

/* What waits for a keeper lies in the home: where that is pulled out, at any call, nobody knows any
 * more whether something does. */
static void safe__is_not_said_by_a_home_that_went_away(void)
{
    for (uint64_t at = sample_first(3, 71); at < 500 && check_failures == 0;
         at += sample_step(6, 71)) {
        begin_world(&h, 4); /* one of two keepers */
        h.shape = &shapes[0];
        for (unsigned i = 0; i < DISKS; i++)
            if (i != CARD)
                disk_copy(&h.m.disks[i], &h.shape->founded[i]);
        h.w.keepers = h.shape->keepers;
        h.home = h.liar = HOME;
        h.w.home = h.w.kit = NULL;
        h.m.disks[0].away = true;
        CHECK(!live(&h));
        boot(&h, false);
        h.life = 1;
        h.events[0] = (struct event){ .what = PULLED, .disk = HOME, .at = at };
        h.event_count = 1;
        bool safe = live(&h);
        CHECK(!safe);
        if (safe)
            printf("# that was before call %ju\n", (uintmax_t)at);
    }
}

static void safe__is_never_said_wrongly(void)
{
    uint64_t one = hunt_number("SEED", 0), first = hunt_first_seed(),
             runs = one > 0 ? 1 : hunt_runs("RUNS", RUNS_MAX / CHECK_SPARSE, RUNS_SHORT);
    uint64_t safe = 0, abroad = 0, revoked = 0, wrong = 0, lives = 0;
    uint64_t on_card = 0, vain = 0, hoped = 0, daemons = 0, safe_there = 0, lost = 0, opened = 0;
    bool few = one > 0 || check_short_form(); /* too few worlds to expect each kind among them */
    uint64_t tried = 0;

    h.loud = one > 0;
    for (uint64_t i = 0, more = one > 0 ? 0 : ONCE_WRONG_COUNT + HUNT_CLEARS; i < runs + more;
         i++) {
        int before = check_failures;
        bool clears = i >= runs + ONCE_WRONG_COUNT;
        hunt_clear.wanted = clears || hunt_number("CLEARS", 0) > 0;
        begin_world(&h, one > 0 ? one : i >= runs && !clears ? ONCE_WRONG[i - runs] : first + i);
        bool said = lives_until_safe(&h);
        tried += i < runs ? 1 : 0;
        lives += h.life + 1;
        /* A revoked key that meets its notice calls no card safe (NOTICE-4). */
        hoped +=
            is_in_vain(&h) || hunt_card_is_spoilt(h.seed) || h.revoked_at < LIVES ? 0 : h.life + 1;
        safe += said ? 1 : 0;
        abroad += said && h.asked ? 1 : 0;
        on_card += h.on_card != 0 ? 1 : 0;
        vain += is_in_vain(&h) && !h.m.disks[CARD].parted ? 1 : 0;
        daemons += h.shape->daemon > 0 ? 1 : 0;
        safe_there += said && h.shape->daemon > 0 ? 1 : 0;
        if (said && h.revoked_at == LIVES)
            revoke_home(&h);
        bool lie = said && (is_in_vain(&h) || !is_true(&h));
        revoked += said && h.w.revoked ? 1 : 0;
        lost += said && hunt_loses(h.seed) != HUNT_LOST_NOTHING ? 1 : 0;
        opened += said && h.shape->trustees ? 1 : 0;
        wrong += lie ? 1 : 0;
        if (lie || check_failures != before)
            printf("# wrong: CLEARS=%d SEED=%ju test_api_in_hunt\n", hunt_clear.wanted,
                   (uintmax_t)h.seed);
    }
    printf("#> %ju worlds, %ju runs: %ju safe to format (%ju said abroad, %ju of a home that was "
           "revoked), %ju of them wrongly\n",
           (uintmax_t)tried, (uintmax_t)lives, (uintmax_t)safe, (uintmax_t)abroad,
           (uintmax_t)revoked, (uintmax_t)wrong);
    printf("#> in %ju worlds keepers lay on the card, and in %ju of these too few elsewhere\n",
           (uintmax_t)on_card, (uintmax_t)vain);
    printf("#> in %ju worlds one keeper was our daemon, and %ju of these ended safe\n",
           (uintmax_t)daemons, (uintmax_t)safe_there);
    hunt_clear_tell(few);
    printf("#> after %ju of these orders the reader's home was lost, after %ju trustees opened\n",
           (uintmax_t)lost, (uintmax_t)opened);
    CHECK_EQ(wrong, 0);
    CHECK(few || (lost * 10 >= safe && opened > 0));
    CHECK(one > 0 || (few ? safe > 0 && hunt_clear.taken > 0 : safe * 10 >= hoped * 3));
    CHECK(few || abroad * 100 >= runs); /* some 20 of 1,000, by chance */
    CHECK(few || revoked * 20 >= runs);
    CHECK(few || safe_there * 2 >= daemons);
}

#include "api/simulator_windows.h"

int main(void)
{
    /* Packs come and go by the thousand: their memory is kept, and no page cleared again. */
    (void)mallopt(M_MMAP_MAX, 0);
    (void)mallopt(M_TRIM_THRESHOLD, 1 << 30);
    static const struct check_case cases[] = {
        CASE(production__is_founded_once),
        CASE(safe__is_never_said_wrongly_after_an_interrupted_part),
        CASE(safe__is_not_said_by_a_home_that_went_away),
        CASE(safe__is_never_said_wrongly),
        CASE(safe__is_not_said_on_windows_and_is_true_when_linux_continues),
        CASE(packs__never_share_a_number_and_a_file_key),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
