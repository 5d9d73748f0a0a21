/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records and queries in the ledger which keepers were verified, overall and for each roll.
 */
#include "transfer/ledger_verified.h"

#include "transfer/ledger.h"

static sl_rc record_facts_in_ledger(struct sl_home *h, const struct sl_vault *v,
                                    const struct sl_ledger_fact *facts, size_t count,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(ledger) *l = NULL;

    SL_TRY(sl_ledger_open(h, v, &l, err));
    return sl_ledger_record(l, facts, count, err);
}

/* Opens the ledger, and reads the rows that other processes have written since this command
 * began. */
static sl_rc open_fresh_ledger(struct sl_home *h, const struct sl_vault *v, struct sl_ledger **ret)
{
    uint32_t last = 0;

    SL_TRY(sl_ledger_open(h, v, ret, NULL));
    return sl_ledger_refresh(*ret, &last, NULL);
}

/* Returns true if the ledger records this state for the keeper, and also if the ledger cannot be
 * read. */
static bool keeper_may_have_state(struct sl_home *h, const struct sl_vault *v,
                                  enum sl_copy_state state, const struct sl_id *keeper,
                                  int64_t *when)
{
    SL_AUTO_FREE(ledger) *l = NULL;
    enum sl_copy_state ret;

    return open_fresh_ledger(h, v, &l) != SL_OK ||
           sl_ledger_find_state(l, SL_STATE_BIT(state), keeper, SL_SUBJECT_KEEPER, NULL, &ret,
                                when);
}

void sl_ledger_mark_keeper_verified(struct sl_home *h, const struct sl_vault *v,
                                    const struct sl_id *keeper)
{
    const struct sl_ledger_fact f = { .state = SL_COPY_VERIFIED,
                                      .keeper = keeper,
                                      .subject = SL_SUBJECT_KEEPER };

    (void)record_facts_in_ledger(h, v, &f, 1, NULL);
}

int64_t sl_ledger_keeper_verified_time(struct sl_home *h, const struct sl_vault *v,
                                       const struct sl_id *keeper)
{
    int64_t when = 0;

    (void)keeper_may_have_state(h, v, SL_COPY_VERIFIED, keeper, &when);
    return when;
}

sl_rc sl_ledger_mark_unverified_send(struct sl_home *h, const struct sl_vault *v,
                                     const struct sl_id *keeper, struct sl_err *err)
{
    const struct sl_ledger_fact f = { .state = SL_COPY_ACCEPTED,
                                      .keeper = keeper,
                                      .subject = SL_SUBJECT_KEEPER };
    SL_AUTO_FREE(ledger) *l = NULL;
    enum sl_copy_state known;

    SL_TRY(sl_ledger_open(h, v, &l, err));
    if (sl_ledger_find_state(l, SL_STATE_BIT(f.state), keeper, f.subject, NULL, &known, NULL) &&
        known == f.state)
        return SL_OK;
    return sl_ledger_record(l, &f, 1, err);
}

bool sl_ledger_has_unverified_send(struct sl_home *h, const struct sl_vault *v,
                                   const struct sl_id *keeper)
{
    return keeper_may_have_state(h, v, SL_COPY_ACCEPTED, keeper, NULL);
}

/* ---- Reading and saving each keeper's state for one roll ---- */

/* Only the states that sl_ledger_save_roll_keeper_states() writes are looked up, because each state
 * costs one hash. */
#define CARD_STATES (SL_STATE_BIT(SL_COPY_VERIFIED) | SL_STATE_BIT(SL_COPY_MISSING))
#define ROLL_STATES (CARD_STATES | SL_STATE_BIT(SL_COPY_SPOOLED))

static uint32_t *select_mask_for_keeper_state(struct sl_ledger_roll_record *r, struct sl_ledger *l,
                                              const struct sl_id *keeper, const uint8_t *last_part)
{
    enum sl_copy_state state, card_state;

    if (sl_ledger_find_state(l, CARD_STATES, keeper, SL_SUBJECT_CARD, last_part, &card_state,
                             NULL) &&
        card_state == SL_COPY_MISSING)
        return &r->on_card;
    if (!sl_ledger_find_state(l, ROLL_STATES, keeper, SL_SUBJECT_ROLL, last_part, &state, NULL))
        return NULL;
    return state == SL_COPY_VERIFIED  ? &r->verified
           : state == SL_COPY_SPOOLED ? &r->pending
                                      : &r->failed;
}

static struct sl_ledger_roll_record
read_roll_keeper_states(const struct sl_vault *v, struct sl_ledger *l, const uint8_t *last_part)
{
    struct sl_ledger_roll_record r = { 0 };

    for (size_t i = 0; i < v->keeper_count; i++) {
        uint32_t *set = select_mask_for_keeper_state(&r, l, &v->keepers[i].id, last_part);
        if (set != NULL)
            *set |= 1u << i;
    }
    return r;
}

struct sl_ledger_roll_record
sl_ledger_get_roll_keeper_states(struct sl_home *h, const struct sl_vault *v,
                                 const uint8_t last_part[SL_SHA256_BYTES])
{
    SL_AUTO_FREE(ledger) *l = NULL;

    return open_fresh_ledger(h, v, &l) == SL_OK
               ? read_roll_keeper_states(v, l, last_part)
               : (struct sl_ledger_roll_record){ .failed = UINT32_MAX };
}

struct sl_ledger_roll_record
sl_ledger_get_roll_keeper_states_cached(struct sl_home *h, const struct sl_vault *v,
                                        const uint8_t last_part[SL_SHA256_BYTES])
{
    SL_AUTO_FREE(ledger) *l = NULL;

    return sl_ledger_open(h, v, &l, NULL) == SL_OK
               ? read_roll_keeper_states(v, l, last_part)
               : (struct sl_ledger_roll_record){ .failed = UINT32_MAX };
}

static struct sl_ledger_roll_record
merge_roll_keeper_states(struct sl_ledger_roll_record r, const struct sl_ledger_roll_record *update,
                         bool fully_checked)
{
    if (!fully_checked)
        r.on_card &= ~(update->verified | update->failed | update->pending);
    r.on_card |= update->on_card;
    r.failed = (fully_checked ? r.failed & ~update->verified : r.failed) | update->failed;
    r.verified = (r.verified | update->verified) & ~r.failed;
    r.pending = (r.pending | update->pending) & ~r.failed & ~r.verified;
    r.verified &= ~r.on_card;
    r.failed &= ~r.on_card;
    r.pending &= ~r.on_card;
    return r;
}

/* Only changes are written, with a row for each keeper whose state changed. */
void sl_ledger_save_roll_keeper_states(struct sl_home *h, const struct sl_vault *v,
                                       const uint8_t last_part[SL_SHA256_BYTES],
                                       const struct sl_ledger_roll_record *update,
                                       bool fully_checked)
{
    const struct sl_ledger_roll_record old = sl_ledger_get_roll_keeper_states(h, v, last_part),
                                       merged =
                                           merge_roll_keeper_states(old, update, fully_checked);
    const struct { /* the keepers whose state changed, and the fact to record for them */
        uint32_t keepers;
        enum sl_copy_state state;
        enum sl_ledger_subject subject;
    } changes[] = { { merged.on_card & ~old.on_card, SL_COPY_MISSING, SL_SUBJECT_CARD },
                    { old.on_card & ~merged.on_card, SL_COPY_VERIFIED, SL_SUBJECT_CARD },
                    { merged.verified & ~old.verified, SL_COPY_VERIFIED, SL_SUBJECT_ROLL },
                    { merged.pending & ~old.pending, SL_COPY_SPOOLED, SL_SUBJECT_ROLL },
                    { merged.failed & ~old.failed, SL_COPY_MISSING, SL_SUBJECT_ROLL } };
    struct sl_ledger_fact facts[2 * SL_KEEPERS_MAX];
    size_t count = 0;

    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
        for (size_t k = 0; k < v->keeper_count; k++)
            if ((changes[i].keepers >> k & 1) != 0)
                facts[count++] = (struct sl_ledger_fact){ changes[i].state, &v->keepers[k].id,
                                                          changes[i].subject, last_part };
    (void)record_facts_in_ledger(h, v, facts, count, NULL);
}
