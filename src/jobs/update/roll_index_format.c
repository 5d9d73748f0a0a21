/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and parses the index of rolls (roll_index.h).
 */
#include "base/message.h"
#include "format/field_writer.h"
#include "keeper/sets.h"
#include "update/roll_index.h"

#define MAGIC   "SLROLLS\n"
#define VERSION 2u

static void write_copy(struct sl_writer *w, const struct sl_indexed_copy *copy)
{
    sl_writer_u8(w, (uint8_t)copy->state);
    sl_writer_u8(w, copy->was_given);
    sl_writer_u8(w, copy->is_updatable);
    sl_writer_u8(w, copy->is_pending);
    sl_writer_u64(w, (uint64_t)copy->verified_at);
    sl_writer_u32(w, copy->sampled);
    sl_writer_bytes(w, &copy->names, sizeof copy->names);
}

static bool read_copy(struct sl_cur *c, struct sl_indexed_copy *copy)
{
    const uint8_t state = sl_cur_u8(c);

    copy->state = (enum sl_holding)state;
    copy->was_given = sl_cur_u8(c) != 0;
    copy->is_updatable = sl_cur_u8(c) != 0;
    copy->is_pending = sl_cur_u8(c) != 0;
    copy->verified_at = (int64_t)sl_cur_u64(c);
    copy->sampled = sl_cur_u32(c);
    sl_cur_copy(c, (uint8_t *)&copy->names, sizeof copy->names);
    return state <= SL_HOLDING_VERIFIED;
}

static void write_roll(struct sl_writer *w, const struct sl_vault *v,
                       const struct sl_indexed_roll *roll)
{
    const uint32_t keepers = sl_sets_members(v->keepers, v->keeper_count, roll->set);
    const uint8_t flags[] = { roll->goes_early, roll->reuses_packs,  roll->is_noted,
                              roll->is_dropped, roll->has_top_lists, roll->has_gaps,
                              roll->is_finished };

    sl_writer_bytes(w, roll->id.bytes, SL_ID_BYTES);
    sl_writer_bytes(w, roll->folder.bytes, SL_ID_BYTES);
    sl_writer_bytes(w, roll->number, SL_ROLL_NUMBER_TEXT - 1);
    sl_writer_u64(w, roll->order);
    sl_writer_u64(w, roll->noted_packs);
    sl_writer_u64(w, roll->packs);
    sl_writer_u32(w, roll->lists);
    sl_writer_u32(w, roll->damaged);
    sl_writer_u8(w, roll->set);
    sl_writer_bytes(w, flags, sizeof flags);
    sl_writer_u8(w, roll->is_proxy);
    sl_writer_bytes(w, roll->card, SL_ROLL_NUMBER_TEXT - 1);
    sl_writer_u8(w, (uint8_t)__builtin_popcount(keepers));
    for (size_t i = 0; i < v->keeper_count; i++) {
        if ((keepers >> i & 1) == 0)
            continue;
        sl_writer_bytes(w, v->keepers[i].id.bytes, SL_ID_BYTES);
        write_copy(w, &roll->copies[i]);
    }
}

/* A number that is not known is all zeros. */
static bool read_number(struct sl_cur *c, char ret[SL_ROLL_NUMBER_TEXT])
{
    char number[SL_ROLL_NUMBER_TEXT] = "";

    sl_cur_copy(c, (uint8_t *)number, sizeof number - 1);
    return number[0] == '\0' || sl_session_parse_roll_number(number, ret);
}

static bool read_roll(struct sl_cur *c, const struct sl_vault *v, uint32_t version,
                      struct sl_indexed_roll *roll)
{
    bool *const flags[] = { &roll->goes_early, &roll->reuses_packs,  &roll->is_noted,
                            &roll->is_dropped, &roll->has_top_lists, &roll->has_gaps,
                            &roll->is_finished };

    *roll = (struct sl_indexed_roll){ 0 };
    sl_cur_copy(c, roll->id.bytes, SL_ID_BYTES);
    sl_cur_copy(c, roll->folder.bytes, SL_ID_BYTES);
    bool has_numbers = read_number(c, roll->number);
    roll->order = sl_cur_u64(c);
    roll->noted_packs = sl_cur_u64(c);
    roll->packs = sl_cur_u64(c);
    roll->lists = sl_cur_u32(c);
    roll->damaged = sl_cur_u32(c);
    roll->set = sl_cur_u8(c);
    for (size_t i = 0; i < sizeof flags / sizeof *flags; i++)
        *flags[i] = sl_cur_u8(c) != 0;
    if (version >= 2) {
        roll->is_proxy = sl_cur_u8(c) != 0;
        has_numbers &= read_number(c, roll->card);
    }
    for (unsigned left = sl_cur_u8(c); left > 0; left--) {
        struct sl_indexed_copy copy = { 0 };
        struct sl_id keeper = { 0 };
        sl_cur_copy(c, keeper.bytes, SL_ID_BYTES);
        if (!read_copy(c, &copy))
            return false;
        for (size_t i = 0; i < v->keeper_count; i++)
            if (sl_id_equal(&v->keepers[i].id, &keeper))
                roll->copies[i] = copy;
    }
    return roll->set >= 1 && roll->set <= SL_SETS_MAX && has_numbers;
}

sl_rc sl_roll_index_encode(const struct sl_roll_index *index, struct sl_buf *out,
                           struct sl_err *err)
{
    struct sl_writer w = sl_writer_to(out, err);

    sl_writer_versioned_magic(&w, MAGIC, VERSION);
    sl_writer_u32(&w, index->top_lists);
    sl_writer_u32(&w, index->top_damaged);
    sl_writer_u32(&w, (uint32_t)index->count);
    for (size_t i = 0; i < index->count; i++)
        write_roll(&w, index->vault, &index->rolls[i]);
    return sl_writer_finish(&w);
}

sl_rc sl_roll_index_parse(struct sl_view plain, struct sl_roll_index *index, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plain);
    uint32_t version = 0;

    SL_TRY(sl_field_read_magic_upto(&c, MAGIC, VERSION, _("packing list"), &version, err));
    const uint32_t top_lists = sl_cur_u32(&c);
    const uint32_t top_damaged = sl_cur_u32(&c);
    const uint32_t count = sl_cur_u32(&c);
    bool is_valid = count <= SL_ROLL_INDEX_ROLLS_MAX;
    for (size_t i = 0; i < count && is_valid; i++) {
        SL_TRY(
            sl_array_grow((void **)&index->rolls, i, &index->capacity, sizeof *index->rolls, err));
        is_valid = read_roll(&c, index->vault, version, &index->rolls[i]);
    }
    if (!is_valid || !sl_cur_done(&c))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("no-packing-list"),
                          _("a packing list in the key folder is damaged"));
    index->top_lists = top_lists;
    index->top_damaged = top_damaged;
    index->count = count;
    return SL_OK;
}
