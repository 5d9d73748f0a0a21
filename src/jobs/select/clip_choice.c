/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses among the stored files that fit a reference: first the card, then the folder on it, then
 * all files of that clip. Where the cut does not decide, every candidate is chosen.
 */
#include <string.h>

#include "select/card_hints.h"
#include "select/clip_match.h"

#define ROLL_SCORE    4096u /* more than any number of folders */
#define UNIQUE_DIGITS 10u   /* a name with so many has a date, and two cards rarely share it */

static unsigned larger(unsigned a, unsigned b)
{
    return a > b ? a : b;
}

/* Returns the best card score. A proxy clip counts too: it shows where the original belongs. */
static unsigned score_candidates(struct sl_clip_match *m)
{
    char text[SL_PATH_MAX + 1];
    unsigned best = 0;

    for (size_t i = 0; i < m->count; i++) {
        struct sl_candidate *c = &m->candidates[i];
        const struct sl_indexed *f = &c->file;
        (void)sl_clip_index_text(m->index, f->folder, text);
        c->folder_score = sl_hints_count_folders(m->hints, text, true);
        c->card_score =
            c->rank > 0 || f->in_proxy_roll ? sl_hints_count_folders(m->hints, text, false) : 0;
        if (sl_hints_name_roll(m->hints, sl_clip_index_text(m->index, f->card, text)))
            c->card_score = ROLL_SCORE;
        if (f->roll_name.bytes > f->card.bytes && c->rank > 0 &&
            sl_hints_name_roll(m->hints, sl_clip_index_text(m->index, f->roll_name, text)))
            c->card_score = ROLL_SCORE + 1;
        best = larger(best, c->card_score);
    }
    return best;
}

static bool has_unique_name(const char *key)
{
    size_t digits = 0;

    for (; *key != '\0'; key++)
        digits += *key >= '0' && *key <= '9' ? 1 : 0;
    return digits >= UNIQUE_DIGITS;
}

/* Removes the candidates on cards that the cut does not mean. */
static enum sl_other_card choose_cards(struct sl_clip_match *m, enum sl_used_kind kind,
                                       unsigned best)
{
    char key[SL_ROSTER_NAME_MAX + 1], card[SL_PATH_MAX + 1], folder[SL_PATH_MAX + 1];
    enum sl_other_card doubt = SL_OTHER_CARD_NO;

    for (size_t i = 0; i < m->count; i++) {
        struct sl_candidate *c = &m->candidates[i];
        if (c->card_score < best)
            c->rank = 0;
        if (c->rank == 0 || best >= ROLL_SCORE)
            continue;
        (void)sl_roster_name(&m->index->rows, c->row, key);
        const enum sl_other_card other = sl_hints_other_card(
            m->hints, sl_clip_index_text(m->index, c->file.card, card),
            sl_clip_index_text(m->index, c->file.folder, folder), key, &m->index->cards);
        /* Editors file sound and stills with the picture, under the picture's card. */
        if (other == SL_OTHER_CARD_YES && kind == SL_USED_VIDEO && !has_unique_name(key))
            c->rank = 0;
        if (other > doubt)
            doubt = other;
    }
    return doubt;
}

static bool is_other_part(const struct sl_indexed *lead, const struct sl_indexed *f)
{
    return f->is.part != lead->is.part && f->is.role == lead->is.role &&
           f->is.codec == lead->is.codec && strcmp(f->is.ending, lead->is.ending) == 0 &&
           !f->in_proxy_roll;
}

static bool belongs_to(const struct sl_candidate *lead, const struct sl_candidate *c)
{
    const enum sl_clip_role role = c->file.is.role;

    if (is_other_part(&lead->file, &c->file)) /* a camera may start a new folder within a clip */
        return true;
    if (c->file.folder_id != lead->file.folder_id)
        return false;
    if (c->rank >= lead->rank &&
        (c->exact || !lead->exact || c->file.is.raw || role == SL_CLIP_FRAME))
        return c->exact || !lead->exact || lead->file.is.role != SL_CLIP_FRAME;
    if (role == SL_CLIP_VIDEO)
        return c->file.p2;
    return (role == SL_CLIP_SOUND || role == SL_CLIP_INDEX) && lead->file.is.role != SL_CLIP_STILL;
}

/* The candidates from `first` to before `end` have one key and one roll. */
static void choose_in_roll(struct sl_clip_match *m, size_t first, size_t end)
{
    struct sl_candidate *all = m->candidates;
    unsigned rank = 0, folder_score = 0;

    for (size_t i = first; i < end; i++)
        rank = larger(rank, all[i].rank);
    for (size_t i = first; i < end; i++)
        if (all[i].rank == rank)
            folder_score = larger(folder_score, all[i].folder_score);
    for (size_t i = first; i < end && rank > 0; i++) {
        if (all[i].lead > 0 || all[i].rank < rank || all[i].folder_score < folder_score)
            continue;
        bool outdone = false; /* by a neighbour, or a sequence, with the cut's extension */
        for (size_t k = first; k < end && !all[i].exact; k++)
            outdone |=
                all[k].exact && all[k].rank == rank &&
                (all[k].file.folder_id == all[i].file.folder_id ||
                 (all[k].file.is.role == SL_CLIP_FRAME && all[k].folder_score == folder_score));
        for (size_t k = first; k < end && !outdone; k++)
            if (all[k].lead == 0 && belongs_to(&all[i], &all[k])) {
                all[k].lead = i + 1;
                all[i].sum += all[k].file.sum;
            }
    }
}

/* A card that was offloaded twice has its clips in A001 and A001~2. The later one is used. */
static void drop_earlier_offloads(struct sl_clip_match *m)
{
    struct sl_candidate *all = m->candidates;

    for (size_t i = 0; i < m->count; i++) {
        if (all[i].lead != i + 1 || all[i].file.roll_name.bytes == all[i].file.card.bytes)
            continue;
        for (size_t k = i; k-- > 0 && all[k].key_row == all[i].key_row;)
            if (all[k].lead > 0 && all[all[k].lead - 1].sum == all[i].sum &&
                all[k].file.roll != all[i].file.roll && all[k].file.card_id == all[i].file.card_id)
                all[k].lead = 0;
    }
}

/* A long take continues on the next card. Only a unique name proves that it is the same take. */
static void add_parts_on_other_cards(struct sl_clip_match *m, size_t lead)
{
    struct sl_candidate *all = m->candidates;
    char key[SL_ROSTER_NAME_MAX + 1];

    (void)sl_roster_name(&m->index->rows, all[lead].row, key);
    for (size_t k = 0; k < m->count && all[lead].file.is.part > 0 && has_unique_name(key); k++)
        if (all[k].lead == 0 && all[k].key_row == all[lead].key_row &&
            all[k].file.card_id != all[lead].file.card_id &&
            is_other_part(&all[lead].file, &all[k].file))
            all[k].lead = lead + 1;
}

/* Whether the cut may mean a proxy clip whose card has no original in storage. */
static bool awaits_original(const struct sl_clip_match *m, unsigned best)
{
    const struct sl_candidate *all = m->candidates;

    for (size_t i = 0; i < m->count; i++) {
        bool waits = all[i].file.in_proxy_roll && all[i].card_score == best;
        for (size_t k = 0; k < m->count && waits; k++)
            waits = all[k].file.in_proxy_roll || all[k].key_row != all[i].key_row ||
                    all[k].file.card_id != all[i].file.card_id;
        if (waits)
            return true;
    }
    return false;
}

enum sl_used_reason sl_clip_choose(struct sl_clip_match *m, enum sl_used_kind kind)
{
    const struct sl_candidate *all = m->candidates;
    const unsigned best = score_candidates(m);
    const enum sl_other_card doubt = choose_cards(m, kind, best);
    bool has_video = false;
    size_t clips = 0;

    m->placed = best > 0;
    for (size_t first = 0, end = 0; first < m->count; first = end) {
        while (end < m->count && all[end].key_row == all[first].key_row &&
               all[end].file.roll == all[first].file.roll)
            end++;
        choose_in_roll(m, first, end);
    }
    drop_earlier_offloads(m);
    for (size_t i = 0; i < m->count; i++) {
        has_video |= all[i].file.is.role == SL_CLIP_VIDEO && all[i].card_score == best;
        if (all[i].lead == i + 1) {
            add_parts_on_other_cards(m, i);
            clips++;
        }
    }
    if (awaits_original(m, best))
        return m->index->has_loss ? SL_USED_NOT_STORED : SL_USED_NOT_UPLOADED;
    if (clips > 1)
        return SL_USED_SEVERAL;
    if (clips == 1)
        return doubt == SL_OTHER_CARD_NO ? SL_USED_CERTAIN : SL_USED_SIMILAR;
    if (doubt == SL_OTHER_CARD_YES)
        return SL_USED_OTHER_CARD;
    return m->count > 0 && kind == SL_USED_VIDEO && !has_video ? SL_USED_NO_ORIGINAL
                                                               : SL_USED_NOT_STORED;
}
