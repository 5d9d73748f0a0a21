/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores what was last seen at each keeper as rows of the ledger (ledger.h).
 */
#include "transfer/ledger_seen.h"

#include <stdlib.h>
#include <string.h>

#include "transfer/ledger.h"

/* The ledger never drops a row, so not every command may add one. */
#define SEEN_INTERVAL_SECONDS 3600

#define WHOLE       SL_COPY_ACCEPTED
#define PARTIAL     SL_COPY_ALTERED
#define ABSENT      SL_COPY_MISSING
#define OWN_DISK    SL_COPY_ACCEPTED
#define SHARED_DISK SL_COPY_ALTERED

static enum sl_copy_state find_state(struct sl_ledger *l, const struct sl_id *keeper,
                                     const uint8_t *id, int64_t *when)
{
    enum sl_copy_state state = SL_COPY_UNKNOWN;

    (void)sl_ledger_find_state(l,
                               SL_STATE_BIT(WHOLE) | SL_STATE_BIT(PARTIAL) | SL_STATE_BIT(ABSENT),
                               keeper, SL_SUBJECT_LISTED, id, &state, when);
    return state;
}

static void save_facts(struct sl_ledger *l, const struct sl_ledger_fact *facts, size_t count)
{
    if (count > 0 && sl_ledger_record(l, facts, count, NULL) == SL_OK)
        (void)sl_ledger_compact(l, false, NULL);
}

struct sl_ledger_seen_roll sl_ledger_seen_get_roll(struct sl_home *h, const struct sl_vault *v,
                                                   const uint8_t last_part[SL_SHA256_BYTES])
{
    SL_AUTO_FREE(ledger) *l = NULL;
    struct sl_ledger_seen_roll seen = { 0 };

    memcpy(seen.last_part, last_part, sizeof seen.last_part);
    if (sl_ledger_open(h, v, &l, NULL) != SL_OK)
        return seen;
    for (size_t k = 0; k < v->keeper_count; k++) {
        const enum sl_copy_state state = find_state(l, &v->keepers[k].id, last_part, NULL);
        seen.whole |= state == WHOLE ? 1u << k : 0;
        seen.partial |= state == PARTIAL ? 1u << k : 0;
        seen.absent |= state == ABSENT ? 1u << k : 0;
    }
    return seen;
}

void sl_ledger_seen_save_rolls(struct sl_home *h, const struct sl_vault *v,
                               const struct sl_ledger_seen_roll *rolls, size_t count)
{
    SL_AUTO_FREE(ledger) *l = NULL;
    size_t changes = 0;

    if (count == 0 || v->journal_identity == NULL || sl_ledger_open(h, v, &l, NULL) != SL_OK)
        return;
    struct sl_ledger_fact *facts = calloc(count, SL_KEEPERS_MAX * sizeof *facts);
    for (size_t i = 0; facts != NULL && i < count; i++)
        for (size_t k = 0; k < v->keeper_count; k++) {
            const struct sl_id *keeper = &v->keepers[k].id;
            const enum sl_copy_state state = (rolls[i].absent >> k & 1) != 0    ? ABSENT
                                             : (rolls[i].partial >> k & 1) != 0 ? PARTIAL
                                             : (rolls[i].whole >> k & 1) != 0   ? WHOLE
                                                                                : SL_COPY_UNKNOWN;
            if (state != SL_COPY_UNKNOWN &&
                state != find_state(l, keeper, rolls[i].last_part, NULL))
                facts[changes++] =
                    (struct sl_ledger_fact){ state, keeper, SL_SUBJECT_LISTED, rolls[i].last_part };
        }
    save_facts(l, facts, changes);
    free(facts);
}

void sl_ledger_seen_save_whole(struct sl_home *h, const struct sl_vault *v,
                               const uint8_t last_part[SL_SHA256_BYTES], uint32_t keepers)
{
    struct sl_ledger_seen_roll seen = { .whole = keepers };

    memcpy(seen.last_part, last_part, sizeof seen.last_part);
    sl_ledger_seen_save_rolls(h, v, &seen, 1);
}

struct sl_ledger_seen_keepers sl_ledger_seen_get_keepers(struct sl_home *h,
                                                         const struct sl_vault *v)
{
    SL_AUTO_FREE(ledger) *l = NULL;
    struct sl_ledger_seen_keepers seen = { 0 };

    if (sl_ledger_open(h, v, &l, NULL) != SL_OK)
        return seen;
    for (size_t k = 0; k < v->keeper_count; k++)
        if (find_state(l, &v->keepers[k].id, NULL, &seen.at[k]) == SHARED_DISK)
            seen.sharing |= 1u << k;
    return seen;
}

void sl_ledger_seen_save_keepers(struct sl_home *h, const struct sl_vault *v, uint32_t connected,
                                 uint32_t sharing, int64_t now)
{
    SL_AUTO_FREE(ledger) *l = NULL;
    struct sl_ledger_fact facts[SL_KEEPERS_MAX];
    size_t changes = 0;

    if (v->journal_identity == NULL || sl_ledger_open(h, v, &l, NULL) != SL_OK)
        return;
    for (size_t k = 0; k < v->keeper_count; k++) {
        const enum sl_copy_state state = (sharing >> k & 1) != 0 ? SHARED_DISK : OWN_DISK;
        int64_t when = 0;
        if ((connected >> k & 1) != 0 && (find_state(l, &v->keepers[k].id, NULL, &when) != state ||
                                          llabs(now - when) >= SEEN_INTERVAL_SECONDS))
            facts[changes++] =
                (struct sl_ledger_fact){ state, &v->keepers[k].id, SL_SUBJECT_LISTED, NULL };
    }
    save_facts(l, facts, changes);
}

void sl_ledger_seen_coverage_name(const uint8_t last_part[SL_SHA256_BYTES],
                                  uint8_t ret[SL_SHA256_BYTES])
{
    const struct sl_view pieces[] = { sl_view_of("safelight/1 roll coverage"),
                                      { last_part, SL_SHA256_BYTES } };

    sl_sha256_of_pieces(pieces, 2, ret);
}
