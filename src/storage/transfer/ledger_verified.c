/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records and queries in the ledger which keepers were verified, overall and for each roll.
 */
#include "transfer/ledger_verified.h"

#include "transfer/ledger.h"

static sl_rc note(struct sl_home *h, const struct sl_vault *v, const struct sl_fact *facts,
                  size_t count, struct sl_err *err)
{
    SL_AUTO_FREE(ledger) *l = NULL;

    SL_TRY(sl_ledger_open(h, v, &l, err));
    return sl_ledger_note(l, facts, count, err);
}

/* The ledger, with what others wrote since this command began. */
static sl_rc open_now(struct sl_home *h, const struct sl_vault *v, struct sl_ledger **ret)
{
    uint32_t last = 0;

    SL_TRY(sl_ledger_open(h, v, ret, NULL));
    return sl_ledger_stands(*ret, &last, NULL);
}

/* Also where the home cannot be read. */
static bool is_noted(struct sl_home *h, const struct sl_vault *v, enum sl_held held,
                     const struct sl_id *keeper, int64_t *when)
{
    SL_AUTO_FREE(ledger) *l = NULL;
    enum sl_held ret;

    return open_now(h, v, &l) != SL_OK ||
           sl_ledger_find(l, SL_AMONG(held), keeper, SL_THING_KEEPER, NULL, &ret, when);
}

void sl_proved_note(struct sl_home *h, const struct sl_vault *v, const struct sl_id *keeper)
{
    const struct sl_fact f = { .held = SL_HELD_PROVED, .keeper = keeper, .thing = SL_THING_KEEPER };

    (void)note(h, v, &f, 1, NULL);
}

int64_t sl_proved_when(struct sl_home *h, const struct sl_vault *v, const struct sl_id *keeper)
{
    int64_t when = 0;

    (void)is_noted(h, v, SL_HELD_PROVED, keeper, &when);
    return when;
}

sl_rc sl_proved_doubt(struct sl_home *h, const struct sl_vault *v, const struct sl_id *keeper,
                      struct sl_err *err)
{
    const struct sl_fact f = { .held = SL_HELD_TAKEN, .keeper = keeper, .thing = SL_THING_KEEPER };
    SL_AUTO_FREE(ledger) *l = NULL;
    enum sl_held known;

    SL_TRY(sl_ledger_open(h, v, &l, err));
    if (sl_ledger_find(l, SL_AMONG(f.held), keeper, f.thing, NULL, &known, NULL) && known == f.held)
        return SL_OK;
    return sl_ledger_note(l, &f, 1, err);
}

bool sl_proved_is_doubted(struct sl_home *h, const struct sl_vault *v, const struct sl_id *keeper)
{
    return is_noted(h, v, SL_HELD_TAKEN, keeper, NULL);
}

/* ---- of one roll ---- */

/* What sl_proved_roll_note() writes, and nothing else: each word costs a hash to look for. */
#define OF_CARDS (SL_AMONG(SL_HELD_PROVED) | SL_AMONG(SL_HELD_LACKS))
#define OF_ROLLS (OF_CARDS | SL_AMONG(SL_HELD_WAITS))

static uint32_t *set_of(struct sl_proved_roll *r, struct sl_ledger *l, const struct sl_id *keeper,
                        const uint8_t *last_part)
{
    enum sl_held held, card;

    if (sl_ledger_find(l, OF_CARDS, keeper, SL_THING_CARD, last_part, &card, NULL) &&
        card == SL_HELD_LACKS)
        return &r->on_card;
    if (!sl_ledger_find(l, OF_ROLLS, keeper, SL_THING_ROLL, last_part, &held, NULL))
        return NULL;
    return held == SL_HELD_PROVED ? &r->all : held == SL_HELD_WAITS ? &r->all_but : &r->not_all;
}

static struct sl_proved_roll find(const struct sl_vault *v, struct sl_ledger *l,
                                  const uint8_t *last_part)
{
    struct sl_proved_roll r = { 0 };

    for (size_t i = 0; i < v->keeper_count; i++) {
        uint32_t *set = set_of(&r, l, &v->keepers[i].id, last_part);
        if (set != NULL)
            *set |= 1u << i;
    }
    return r;
}

struct sl_proved_roll sl_proved_roll(struct sl_home *h, const struct sl_vault *v,
                                     const uint8_t last_part[SL_SHA256_BYTES])
{
    SL_AUTO_FREE(ledger) *l = NULL;

    return open_now(h, v, &l) == SL_OK ? find(v, l, last_part)
                                       : (struct sl_proved_roll){ .not_all = UINT32_MAX };
}

struct sl_proved_roll sl_proved_roll_before(struct sl_home *h, const struct sl_vault *v,
                                            const uint8_t last_part[SL_SHA256_BYTES])
{
    SL_AUTO_FREE(ledger) *l = NULL;

    return sl_ledger_open(h, v, &l, NULL) == SL_OK
               ? find(v, l, last_part)
               : (struct sl_proved_roll){ .not_all = UINT32_MAX };
}

static struct sl_proved_roll mixed(struct sl_proved_roll r, const struct sl_proved_roll *fresh,
                                   bool asked)
{
    if (!asked)
        r.on_card &= ~(fresh->all | fresh->not_all | fresh->all_but);
    r.on_card |= fresh->on_card;
    r.not_all = (asked ? r.not_all & ~fresh->all : r.not_all) | fresh->not_all;
    r.all = (r.all | fresh->all) & ~r.not_all;
    r.all_but = (r.all_but | fresh->all_but) & ~r.not_all & ~r.all;
    r.all &= ~r.on_card;
    r.not_all &= ~r.on_card;
    r.all_but &= ~r.on_card;
    return r;
}

/* Only what is new is written down: a row a keeper. */
void sl_proved_roll_note(struct sl_home *h, const struct sl_vault *v,
                         const uint8_t last_part[SL_SHA256_BYTES],
                         const struct sl_proved_roll *fresh, bool asked)
{
    const struct sl_proved_roll old = sl_proved_roll(h, v, last_part),
                                now = mixed(old, fresh, asked);
    const struct { /* what came to a set, or left it */
        uint32_t who;
        enum sl_held held;
        enum sl_thing thing;
    } news[] = { { now.on_card & ~old.on_card, SL_HELD_LACKS, SL_THING_CARD },
                 { old.on_card & ~now.on_card, SL_HELD_PROVED, SL_THING_CARD },
                 { now.all & ~old.all, SL_HELD_PROVED, SL_THING_ROLL },
                 { now.all_but & ~old.all_but, SL_HELD_WAITS, SL_THING_ROLL },
                 { now.not_all & ~old.not_all, SL_HELD_LACKS, SL_THING_ROLL } };
    struct sl_fact facts[2 * SL_KEEPERS_MAX];
    size_t count = 0;

    for (size_t i = 0; i < sizeof news / sizeof *news; i++)
        for (size_t k = 0; k < v->keeper_count; k++)
            if ((news[i].who >> k & 1) != 0)
                facts[count++] =
                    (struct sl_fact){ news[i].held, &v->keepers[k].id, news[i].thing, last_part };
    (void)note(h, v, facts, count, NULL);
}
