/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the stored files that a reference may mean: by its file name, else by its clip name, else
 * by its reel, which may be a clip's name, the start of one, or a roll.
 */
#include <stdio.h>
#include <string.h>

#include "select/card_hints.h"
#include "select/clip_match.h"

#define REEL_LETTERS 8u /* CMX 3600 shortens a reel to this */
#define DIGITS       "0123456789"

static const struct sl_clip_key ANY_FILE = { .scope = SL_CLIP_ANY };

static unsigned rank_of(const struct sl_clip_match *m, enum sl_used_kind kind,
                        const struct sl_clip_key *key, const struct sl_candidate *c)
{
    const struct sl_clip_traits *is = &c->file.is;

    if (c->file.in_proxy_roll || (is->role == SL_CLIP_PROXY && !m->proxies) ||
        !sl_clip_fits(key, is))
        return 0;
    if (key->is.part > 0 && is->part > 0 && key->is.part != is->part)
        return 0;
    if (is->role == SL_CLIP_VIDEO || is->role == SL_CLIP_FRAME || is->role == SL_CLIP_PROXY)
        return key->is.role == SL_CLIP_SOUND && !c->file.p2 ? 0 : 2;
    if (is->role == SL_CLIP_SOUND) {
        if (key->is.role == SL_CLIP_SOUND)
            return 3;
        return kind == SL_USED_SOUND && (key->is.role == SL_CLIP_OTHER || c->exact) ? 2 : 0;
    }
    if (is->role == SL_CLIP_STILL)
        return c->exact || kind == SL_USED_STILL || key->scope == SL_CLIP_SERIES ? 3 : 0;
    /* An unknown extension may be that of a video format. */
    return kind == SL_USED_OTHER || (c->exact && is->role == SL_CLIP_OTHER) ? 1 : 0;
}

static sl_rc add_candidate(struct sl_clip_match *m, enum sl_used_kind kind,
                           const struct sl_clip_key *key, size_t row, size_t key_row,
                           struct sl_err *err)
{
    struct sl_candidate c = { .file = sl_clip_index_row(m->index, row),
                              .row = row,
                              .key_row = key_row };

    c.exact =
        !key->derived && key->is.ending[0] != '\0' && strcmp(key->is.ending, c.file.is.ending) == 0;
    c.rank = rank_of(m, kind, key, &c);
    SL_TRY(sl_grow((void **)&m->candidates, m->count, &m->capacity, sizeof c, err));
    m->candidates[m->count++] = c;
    return SL_OK;
}

static bool is_found(const struct sl_clip_match *m)
{
    for (size_t i = 0; i < m->count; i++)
        if (m->candidates[i].rank > 0 || m->candidates[i].file.in_proxy_roll)
            return true;
    return false;
}

/* Candidates that cannot serve stay until a later key has others: they explain what is missing. */
static sl_rc find_by_name(struct sl_clip_match *m, enum sl_used_kind kind, const char *name,
                          struct sl_err *err)
{
    const struct sl_roster *rows = &m->index->rows;

    SL_TRY(sl_clip_keys_of(name, &m->keys, err));
    for (size_t i = 0; name[0] != '\0' && i < m->keys.count && !is_found(m); i++) {
        const struct sl_view key = sl_view_of(m->keys.at[i].key);
        const size_t first = sl_roster_seek(rows, 0, key);
        for (size_t row = first; sl_roster_is(rows, row, 0, key); row++) {
            m->count = row - first;
            SL_TRY(add_candidate(m, kind, &m->keys.at[i], row, first, err));
        }
    }
    return SL_OK;
}

/* "a001c003" starts A001C003_230101_R1AB. With `mid_word`, "a001_c00" starts C001 to C009. */
static sl_rc find_by_start(struct sl_clip_match *m, enum sl_used_kind kind, const char *start,
                           bool mid_word, struct sl_err *err)
{
    const struct sl_roster *rows = &m->index->rows;
    const size_t len = strlen(start);
    char key[SL_ROSTER_NAME_MAX + 1];

    if (is_found(m))
        return SL_OK;
    m->count = 0;
    for (size_t row = sl_roster_seek(rows, 0, sl_view_of(start)), key_row = row; row < rows->count;
         row++) {
        if (sl_roster_name(rows, row, key) < len || strncmp(key, start, len) != 0)
            break;
        if (!sl_roster_is(rows, key_row, 0, sl_view_of(key)))
            key_row = row;
        if (mid_word || strchr(" ._-", key[len]) != NULL)
            SL_TRY(add_candidate(m, kind, &ANY_FILE, row, key_row, err));
    }
    return SL_OK;
}

static sl_rc find_by_roll(struct sl_clip_match *m, enum sl_used_kind kind, const char *reel,
                          struct sl_err *err)
{
    const struct sl_clip_index *index = m->index;
    const size_t len = strlen(reel), compared = len == REEL_LETTERS ? len : len + 1;
    const size_t card = sl_roster_seek(&index->cards, 0, sl_view_of(reel));
    char text[SL_ROSTER_NAME_MAX + 1];

    if (card == index->cards.count || sl_roster_name(&index->cards, card, text) < len ||
        strncmp(text, reel, compared) != 0)
        return SL_OK;
    m->count = 0;
    for (size_t row = 0; row < index->rows.count; row++) {
        if (strncmp(sl_clip_index_text(index, sl_clip_index_row(index, row).card, text), reel,
                    compared) != 0)
            continue;
        (void)sl_roster_name(&index->rows, row, text);
        SL_TRY(add_candidate(m, kind, &ANY_FILE, row,
                             sl_roster_seek(&index->rows, 0, sl_view_of(text)), err));
    }
    return SL_OK;
}

/* `name` is the folded name that was not found, or "". */
static sl_rc find_by_reel(struct sl_clip_match *m, const struct sl_reference *ref, const char *reel,
                          const char *name, struct sl_err *err)
{
    const size_t len = strlen(reel);
    const bool alone = name[0] == '\0' || strcmp(name, reel) == 0;
    const bool starts_with_card = strspn(reel + 1, DIGITS) == 3;
    char spelled[REEL_LETTERS + 2];

    /* The reel is only the start of a name that is missing, so any match is another clip. */
    if (!alone && strncmp(name, reel, len) == 0 && name[len] != ' ')
        return SL_OK;
    SL_TRY(find_by_name(m, ref->kind, reel, err));
    if (alone && !is_found(m) && ref->source == SL_FROM_PARSER) {
        SL_TRY(find_by_roll(m, ref->kind, reel, err));
        if (starts_with_card && len == 4)
            SL_TRY(find_by_start(m, ref->kind, reel, true, err));
        if (is_found(m))
            m->reason = SL_USED_WHOLE_ROLL;
    }
    if (len < REEL_LETTERS)
        return SL_OK;
    SL_TRY(find_by_start(m, ref->kind, reel, false, err));
    if (starts_with_card && len == REEL_LETTERS) { /* RED's A001_C003 has the reel A001C003 */
        (void)snprintf(spelled, sizeof spelled, "%.4s_%.4s", reel, reel + 4);
        SL_TRY(find_by_start(m, ref->kind, spelled, false, err));
    }
    /* Other dialects shorten a reel to 16 or 32 letters. */
    return len % REEL_LETTERS == 0 ? find_by_start(m, ref->kind, reel, true, err) : SL_OK;
}

/* Editing programs invent the file names of the copies that they make. */
static sl_rc is_generated_copy(const char *path, bool *ret, struct sl_err *err)
{
    char folded[SL_PATH_MAX + 1];

    SL_TRY(sl_clip_fold(path, folded, sizeof folded, err));
    *ret = strstr(folded, "avid mediafiles/") != NULL || strstr(folded, "optimizedmedia/") != NULL;
    return SL_OK;
}

static sl_rc find_candidates(struct sl_clip_match *m, const struct sl_reference *ref,
                             const char *reel, struct sl_err *err)
{
    const char *written = ref->path[0] != '\0' ? ref->path : ref->name;
    char name[SL_CLIP_KEY_BYTES];
    bool generated = false;

    SL_TRY(find_by_name(m, ref->kind, written, err));
    if (is_found(m))
        return SL_OK;
    SL_TRY(is_generated_copy(ref->path, &generated, err));
    /* An editor can call a clip anything, so its name cannot stand in for a missing file. */
    const bool names_file = m->keys.at[0].is.role != SL_CLIP_OTHER && !generated;
    if (!names_file)
        SL_TRY(find_by_name(m, ref->kind, ref->name, err));
    if (is_found(m) || reel[0] == '\0')
        return SL_OK;
    SL_TRY(sl_clip_fold(sl_file_name_in(written), name, sizeof name, err));
    if (names_file)
        m->reason = SL_USED_SIMILAR;
    return find_by_reel(m, ref, reel, name, err);
}

static void note_cuts(struct sl_clip_match *m, const struct sl_reference *ref)
{
    m->repeated = false;
    for (size_t i = 0; i < m->count; i++) {
        struct sl_candidate *c = &m->candidates[i];
        if (c->rank == 0 && !c->file.in_proxy_roll && ref->source != SL_FROM_PARSER)
            continue;
        if ((ref->cuts & ~c->file.named_by) == 0) {
            m->repeated = true;
        } else if (ref->source < SL_FROM_SCAN) {
            c->file.named_by |= ref->cuts & ~SL_LATER_CUTS;
            sl_roster_note_anew(&m->index->rows, c->row, &c->file);
        }
    }
}

sl_rc sl_clip_lookup(struct sl_clip_match *m, const struct sl_reference *ref, struct sl_err *err)
{
    char folders[SL_PATH_MAX + 1], reel[SL_CLIP_KEY_BYTES];

    m->count = 0;
    m->reason = SL_USED_CERTAIN;
    SL_TRY(sl_fold_folders(ref->path[0] != '\0' ? ref->path : ref->name, folders, err));
    (void)sl_leave_p2_folder(folders);
    SL_TRY(sl_clip_fold(ref->reel, reel, sizeof reel, err));
    (void)snprintf(m->hints, sizeof m->hints, "%s%s%s", folders, reel, reel[0] != '\0' ? "/" : "");
    m->origin = m->hints[1] == '\0' ? 0 : sl_name_hash(folders[1] != '\0' ? folders : reel);
    SL_TRY(find_candidates(m, ref, reel, err));
    note_cuts(m, ref);
    const enum sl_used_reason chosen = sl_clip_choose(m, ref->kind);
    if (m->reason == SL_USED_CERTAIN || chosen >= SL_USED_NOT_STORED)
        m->reason = chosen;
    return SL_OK;
}
