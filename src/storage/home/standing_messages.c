/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces and cancels the receiver's standing messages, in memory.
 */
#include "home/standing_messages.h"

#include <string.h>

#include "keeper/keeper.h"

void sl_standing_clear(struct sl_standing *s)
{
    for (size_t i = 0; i < s->count; i++)
        sl_buf_clear(&s->at[i].codes);
    *s = (struct sl_standing){ 0 };
}

/* The sender may not know a disk that was added abroad, so a report names its sets itself. */
uint32_t sl_standing_slots_of(const struct sl_vault *v, const struct sl_closing *closing)
{
    uint32_t slots = 0;

    if (closing->is_of_parcels)
        return 1u << SL_STANDING_PARCELS;
    for (unsigned set = 1; set <= SL_SETS_MAX; set++)
        if (sl_closing_has_tag(closing, sl_closing_tag_set(v->production, (uint8_t)set)))
            slots |= 1u << set;
    return slots != 0 ? slots : SL_STANDING_ALL_SLOTS;
}

uint32_t sl_standing_keepers_of(const struct sl_vault *v, const struct sl_closing *closing)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_closing_has_tag(closing, sl_closing_tag_keeper(v->production, &v->keepers[i].id)))
            keepers |= 1u << i;
    return keepers;
}

uint32_t sl_standing_all_keepers(const struct sl_standing *s, const struct sl_vault *v)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < s->count; i++)
        keepers |= sl_standing_keepers_of(v, &s->at[i].closing) &
                   sl_sets_disks(v->keepers, v->keeper_count, s->at[i].slots | 1u << SL_SET_EVERY);
    return keepers;
}

const struct sl_standing_message *sl_standing_find(const struct sl_standing *s, unsigned slot)
{
    for (size_t i = 0; i < s->count && slot < SL_STANDING_SLOTS; i++)
        if ((s->at[i].slots >> slot & 1) != 0)
            return &s->at[i];
    return NULL;
}

static void empty_slots(struct sl_standing *s, uint32_t slots)
{
    size_t kept = 0;

    for (size_t i = 0; i < s->count; i++) {
        s->at[i].slots &= ~slots;
        if (s->at[i].slots == 0)
            sl_buf_clear(&s->at[i].codes);
        else
            s->at[kept++] = s->at[i];
    }
    s->count = kept;
    s->is_changed = true;
}

sl_rc sl_standing_add(struct sl_standing *s, uint32_t slots, const struct sl_whole_message *message,
                      int64_t now_ms, struct sl_err *err)
{
    struct sl_buf codes = sl_buf_upto(message->codes.len);
    const int64_t time_ms = message->closing.time_ms;
    int64_t made_by_ms = time_ms < now_ms ? time_ms : now_ms;

    for (size_t i = 0; i < s->count; i++)
        if (s->at[i].closing.time_ms == time_ms && s->at[i].made_by_ms < made_by_ms)
            made_by_ms = s->at[i].made_by_ms;
    SL_TRY(sl_buf_put(&codes, sl_buf_view(&message->codes), err));
    empty_slots(s, slots);
    s->at[s->count++] = (struct sl_standing_message){
        .slots = slots, .made_by_ms = made_by_ms, .closing = message->closing, .codes = codes
    };
    /* Only a doubt from a wrong clock can be as late as a message that was accepted. */
    for (unsigned slot = 0; slot < SL_STANDING_SLOTS; slot++)
        if ((slots >> slot & 1) != 0 && s->doubted_ms[slot] >= time_ms)
            s->doubted_ms[slot] = 0;
    return SL_OK;
}

void sl_standing_doubt(struct sl_standing *s, uint32_t slots, int64_t time_ms)
{
    for (unsigned slot = 0; slot < SL_STANDING_SLOTS; slot++) {
        if ((slots >> slot & 1) != 0 && s->doubted_ms[slot] < time_ms) {
            s->doubted_ms[slot] = time_ms;
            s->is_changed = true;
        }
    }
}

void sl_standing_remove_code(struct sl_standing *s, const char code[SL_ARRIVAL_CODE_TEXT])
{
    for (struct sl_standing_message *m = s->at; m < s->at + s->count; m++) {
        size_t kept = 0;
        for (size_t at = 0; at < m->codes.len; at += SL_ARRIVAL_CODE_TEXT) {
            if (memcmp(m->codes.at + at, code, SL_ARRIVAL_CODE_TEXT) == 0)
                continue;
            memmove(m->codes.at + kept, m->codes.at + at, SL_ARRIVAL_CODE_TEXT);
            kept += SL_ARRIVAL_CODE_TEXT;
        }
        s->is_changed |= kept != m->codes.len;
        m->codes.len = kept;
    }
}

uint32_t sl_standing_find_disks_here(struct sl_home *h, const struct sl_vault *v, uint32_t keepers)
{
    uint32_t here = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((keepers >> i & 1) != 0 && !sl_keeper_is_server_url(v->keepers[i].url) &&
            sl_vault_open_keeper(sl_home_os(h), v, i, false, &k, NULL) == SL_OK && !k->is_received)
            here |= 1u << i;
    }
    return here;
}

void sl_standing_cancel_disproved(struct sl_standing *s, struct sl_home *h,
                                  const struct sl_vault *v)
{
    for (size_t i = s->count; i-- > 0;) {
        const struct sl_standing_message *m = &s->at[i];
        const uint32_t keepers = sl_standing_keepers_of(v, &m->closing);
        if ((keepers & v->lost) == 0 && sl_standing_find_disks_here(h, v, keepers) == 0)
            continue;
        sl_standing_doubt(s, m->slots, m->closing.time_ms);
        empty_slots(s, m->slots);
    }
}
