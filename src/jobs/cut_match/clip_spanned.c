/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the rest of a long take that a camera continued on another card.
 */
#include <string.h>

#include "cut_match/clip_match.h"

/* A name with this many digits probably contains a date, so two cards rarely share it. */
#define UNIQUE_DIGITS 10u

bool sl_clip_match_is_name_unique(const char *key)
{
    size_t digits = 0;

    for (; *key != '\0'; key++)
        digits += *key >= '0' && *key <= '9' ? 1 : 0;
    return digits >= UNIQUE_DIGITS;
}

bool sl_clip_match_is_other_part(const struct sl_clip_index_entry *primary,
                                 const struct sl_clip_index_entry *file)
{
    return file->traits.part != primary->traits.part && file->traits.role == primary->traits.role &&
           file->traits.codec == primary->traits.codec &&
           strcmp(file->traits.extension, primary->traits.extension) == 0 && !file->in_proxy_roll;
}

bool sl_clip_match_lacks_original(const struct sl_clip_match *m, size_t proxy)
{
    const struct sl_clip_candidate *candidates = m->candidates;
    bool no_original = candidates[proxy].file.in_proxy_roll;

    for (size_t i = 0; i < m->count && no_original; i++)
        no_original = candidates[i].file.in_proxy_roll ||
                      candidates[i].key_row != candidates[proxy].key_row ||
                      candidates[i].file.card_id != candidates[proxy].file.card_id;
    return no_original;
}

/* The name of a GoPro's proxy clip does not show the codec. */
static bool is_part_of_same_name(const struct sl_clip_candidate *a,
                                 const struct sl_clip_candidate *b)
{
    return a->key_row == b->key_row && b->file.traits.part > 0 &&
           (a->file.traits.codec == b->file.traits.codec || b->file.traits.codec == 0);
}

/* Two cards that have a part with the same number have two takes. */
static bool do_parts_overlap(const struct sl_clip_match *m, const struct sl_clip_candidate *a,
                             const struct sl_clip_candidate *b)
{
    uint32_t first[2] = { UINT32_MAX, UINT32_MAX }, last[2] = { 0, 0 };

    for (size_t i = 0; i < m->count; i++) {
        const struct sl_clip_index_entry *f = &m->candidates[i].file;
        const size_t side = f->roll == b->file.roll ? 1 : 0;
        if ((side == 0 && f->roll != a->file.roll) || !is_part_of_same_name(a, &m->candidates[i]))
            continue;
        first[side] = f->traits.part < first[side] ? f->traits.part : first[side];
        last[side] = f->traits.part > last[side] ? f->traits.part : last[side];
    }
    return first[0] <= last[1] && first[1] <= last[0];
}

/* Blackmagic cameras can write alternate frames to two cards. */
static bool is_second_half(const struct sl_clip_traits *a, const struct sl_clip_traits *b)
{
    return strcmp(a->extension, "braw") == 0 && strcmp(b->extension, "braw2") == 0;
}

bool sl_clip_match_continues(const struct sl_clip_match *m, size_t primary, size_t other)
{
    const struct sl_clip_candidate *a = &m->candidates[primary], *b = &m->candidates[other];
    char key[SL_NAME_INDEX_NAME_MAX + 1];

    if (a->key_row != b->key_row || a->file.roll == b->file.roll)
        return false;
    if (is_second_half(&a->file.traits, &b->file.traits) ||
        is_second_half(&b->file.traits, &a->file.traits))
        return true;
    if (a->file.traits.part == 0 || a->file.traits.part == b->file.traits.part ||
        !(b->file.in_proxy_roll ? is_part_of_same_name(a, b)
                                : sl_clip_match_is_other_part(&a->file, &b->file)))
        return false;
    if (!do_parts_overlap(m, a, b))
        return true;
    (void)sl_name_index_get_name(&m->index->rows, a->row, key);
    return a->file.card_id != b->file.card_id && sl_clip_match_is_name_unique(key);
}

/* Returns a chosen file that is this part of a clip with the same key, or NULL. */
static const struct sl_clip_candidate *find_chosen_part(const struct sl_clip_match *m,
                                                        size_t primary, uint32_t part)
{
    for (size_t i = 0; i < m->count; i++)
        if (m->candidates[i].primary > 0 && m->candidates[i].file.traits.part == part &&
            m->candidates[i].key_row == m->candidates[primary].key_row)
            return &m->candidates[i];
    return NULL;
}

/* No name shows which part is the last one, so only an earlier part can be missed. */
static bool lacks_earlier_part(const struct sl_clip_match *m, size_t primary)
{
    for (size_t i = 0; i < m->count; i++) {
        const uint32_t part = m->candidates[i].file.traits.part;
        if (m->candidates[i].primary == primary + 1 && part > 1 &&
            find_chosen_part(m, primary, part - 1) == NULL)
            return true;
    }
    return false;
}

enum sl_used_reason sl_clip_match_add_rest_of_take(struct sl_clip_match *m, size_t primary)
{
    bool has_rivals = false;

    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        if (c->primary > 0 || c->file.in_proxy_roll || !sl_clip_match_continues(m, primary, i))
            continue;
        const struct sl_clip_candidate *same =
            c->file.traits.part > 0 ? find_chosen_part(m, primary, c->file.traits.part) : NULL;
        if (same != NULL && same->file.hash_sum == c->file.hash_sum)
            continue; /* That card was offloaded twice. */
        has_rivals |= same != NULL;
        c->primary = primary + 1;
    }
    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        c->awaits_original |= sl_clip_match_continues(m, primary, i) &&
                              sl_clip_match_lacks_original(m, i) &&
                              find_chosen_part(m, primary, c->file.traits.part) == NULL;
    }
    if (lacks_earlier_part(m, primary))
        return SL_USED_PART_MISSING;
    return has_rivals ? SL_USED_SEVERAL : SL_USED_CERTAIN;
}
