/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the stored files that a reference in an edited timeline may mean: by its file name, else by
 * its clip name, else by its reel name, which may be a clip's name, the start of one, or a roll.
 */
#include <stdio.h>
#include <string.h>

#include "select/card_hints.h"
#include "select/clip_match.h"

#define EDL_REEL_CHARS 8u /* an edit decision list (CMX 3600) shortens reel names to this length */
#define DIGITS         "0123456789"

static const struct sl_clip_key ANY_FILE = { .scope = SL_CLIP_ANY };

static unsigned rank_candidate_by_media_kind(const struct sl_clip_match *m, enum sl_used_kind kind,
                                             const struct sl_clip_key *key,
                                             const struct sl_clip_candidate *c)
{
    const struct sl_clip_traits *traits = &c->file.traits;

    if (c->file.in_proxy_roll || (traits->role == SL_CLIP_PROXY && !m->proxies) ||
        !sl_clip_name_key_matches(key, traits))
        return 0;
    if (key->traits.part > 0 && traits->part > 0 && key->traits.part != traits->part)
        return 0;
    if (traits->role == SL_CLIP_VIDEO || traits->role == SL_CLIP_FRAME ||
        traits->role == SL_CLIP_PROXY)
        return key->traits.role == SL_CLIP_SOUND && !c->file.is_p2 ? 0 : 2;
    if (traits->role == SL_CLIP_SOUND) {
        if (key->traits.role == SL_CLIP_SOUND)
            return 3;
        return kind == SL_USED_SOUND && (key->traits.role == SL_CLIP_OTHER || c->same_extension)
                   ? 2
                   : 0;
    }
    if (traits->role == SL_CLIP_STILL)
        return c->same_extension || kind == SL_USED_STILL || key->scope == SL_CLIP_SERIES ? 3 : 0;
    /* An unknown extension may be that of a video format. */
    return kind == SL_USED_OTHER || (c->same_extension && traits->role == SL_CLIP_OTHER) ? 1 : 0;
}

static sl_rc add_candidate(struct sl_clip_match *m, enum sl_used_kind kind,
                           const struct sl_clip_key *key, size_t row, size_t key_row,
                           struct sl_err *err)
{
    struct sl_clip_candidate c = { .file = sl_clip_index_get(m->index, row),
                                   .row = row,
                                   .key_row = key_row,
                                   .derived = key->derived };

    c.same_extension = !key->derived && key->traits.extension[0] != '\0' &&
                       strcmp(key->traits.extension, c.file.traits.extension) == 0;
    c.rank = rank_candidate_by_media_kind(m, kind, key, &c);
    SL_TRY(sl_array_grow((void **)&m->candidates, m->count, &m->capacity, sizeof c, err));
    m->candidates[m->count++] = c;
    return SL_OK;
}

static bool has_usable_candidate(const struct sl_clip_match *m)
{
    for (size_t i = 0; i < m->count; i++)
        if (m->candidates[i].rank > 0 || m->candidates[i].file.in_proxy_roll)
            return true;
    return false;
}

/* Tries each form of the name until a usable file is found. Unusable matches, such as thumbnails,
 * are kept unless a later form matches, because they help to explain why the clip is missing. */
static sl_rc find_candidates_by_name(struct sl_clip_match *m, enum sl_used_kind kind,
                                     const char *name, struct sl_err *err)
{
    const struct sl_name_index *rows = &m->index->rows;

    SL_TRY(sl_clip_name_make_lookup_keys(name, &m->keys, err));
    for (size_t i = 0; name[0] != '\0' && i < m->keys.count && !has_usable_candidate(m); i++) {
        const struct sl_view key = sl_view_of(m->keys.at[i].key);
        const size_t first = sl_name_index_lower_bound(rows, 0, key);
        for (size_t row = first; sl_name_index_row_matches(rows, row, 0, key); row++) {
            m->count = row - first;
            SL_TRY(add_candidate(m, kind, &m->keys.at[i], row, first, err));
        }
    }
    return SL_OK;
}

/* The prefix must end at a separator: "a001c003" matches A001C003_230101_R1AB. With `mid_word` it
 * may end anywhere: "a001_c00" matches A001_C001 to A001_C009. */
static sl_rc find_candidates_by_prefix(struct sl_clip_match *m, enum sl_used_kind kind,
                                       const char *prefix, bool mid_word, struct sl_err *err)
{
    const struct sl_name_index *rows = &m->index->rows;
    const size_t len = strlen(prefix);
    char key[SL_NAME_INDEX_NAME_MAX + 1];

    if (has_usable_candidate(m))
        return SL_OK;
    m->count = 0;
    for (size_t row = sl_name_index_lower_bound(rows, 0, sl_view_of(prefix)), key_row = row;
         row < rows->count; row++) {
        if (sl_name_index_get_name(rows, row, key) < len || strncmp(key, prefix, len) != 0)
            break;
        if (!sl_name_index_row_matches(rows, key_row, 0, sl_view_of(key)))
            key_row = row;
        if (mid_word || strchr(" ._-", key[len]) != NULL)
            SL_TRY(add_candidate(m, kind, &ANY_FILE, row, key_row, err));
    }
    return SL_OK;
}

static sl_rc find_candidates_by_roll(struct sl_clip_match *m, enum sl_used_kind kind,
                                     const char *reel, struct sl_err *err)
{
    const struct sl_clip_index *index = m->index;
    const size_t len = strlen(reel), compared = len == EDL_REEL_CHARS ? len : len + 1;
    const size_t card = sl_name_index_lower_bound(&index->cards, 0, sl_view_of(reel));
    char text[SL_NAME_INDEX_NAME_MAX + 1];

    if (card == index->cards.count || sl_name_index_get_name(&index->cards, card, text) < len ||
        strncmp(text, reel, compared) != 0)
        return SL_OK;
    m->count = 0;
    for (size_t row = 0; row < index->rows.count; row++) {
        if (strncmp(sl_clip_index_copy_text(index, sl_clip_index_get(index, row).card, text), reel,
                    compared) != 0)
            continue;
        (void)sl_name_index_get_name(&index->rows, row, text);
        SL_TRY(add_candidate(m, kind, &ANY_FILE, row,
                             sl_name_index_lower_bound(&index->rows, 0, sl_view_of(text)), err));
    }
    return SL_OK;
}

/* Rejects a roll with video, which is a camera's. Without a roll, it takes the sound in folders of
 * the reel's name, because a recorder's card has a folder for each sound roll. */
static sl_rc keep_or_find_sound_of_roll(struct sl_clip_match *m, const char *reel,
                                        struct sl_err *err)
{
    const struct sl_name_index *rows = &m->index->rows;
    const bool found = has_usable_candidate(m);
    bool has_video = false;
    char text[SL_NAME_INDEX_NAME_MAX + 1];

    if (!found)
        m->count = 0;
    for (size_t row = 0; !found && row < rows->count; row++) {
        const struct sl_clip_index_entry file = sl_clip_index_get(m->index, row);
        if (file.traits.role != SL_CLIP_SOUND ||
            !sl_card_hints_mention_roll(sl_clip_index_copy_text(m->index, file.folder, text), reel))
            continue;
        (void)sl_name_index_get_name(rows, row, text);
        SL_TRY(add_candidate(m, SL_USED_SOUND, &ANY_FILE, row,
                             sl_name_index_lower_bound(rows, 0, sl_view_of(text)), err));
    }
    for (size_t i = 0; i < m->count; i++)
        has_video |=
            m->candidates[i].rank > 0 && m->candidates[i].file.traits.role != SL_CLIP_SOUND;
    for (size_t i = 0; i < m->count && has_video; i++)
        m->candidates[i].rank = 0;
    return SL_OK;
}

/* `name` is the normalised file or clip name that was already searched for in vain, or "". */
static sl_rc find_candidates_by_reel(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                                     const char *reel, const char *name, struct sl_err *err)
{
    const size_t len = strlen(reel);
    const bool only_reel = name[0] == '\0' || strcmp(name, reel) == 0;
    const bool starts_with_card = strspn(reel + 1, DIGITS) == 3;
    char red_name[EDL_REEL_CHARS + 2];

    /* If the reel name is only the start of the name that was not found, anything that matches it
     * is a different clip. */
    if (!only_reel && strncmp(name, reel, len) == 0 && name[len] != ' ')
        return SL_OK;
    SL_TRY(find_candidates_by_name(m, ref->kind, reel, err));
    if (only_reel && !has_usable_candidate(m) && ref->source == SL_FROM_PARSER) {
        SL_TRY(find_candidates_by_roll(m, ref->kind, reel, err));
        if (starts_with_card && len == 4)
            SL_TRY(find_candidates_by_prefix(m, ref->kind, reel, true, err));
        if (ref->is_sound_reel)
            SL_TRY(keep_or_find_sound_of_roll(m, reel, err));
        if (has_usable_candidate(m))
            m->reason = SL_USED_WHOLE_ROLL;
    }
    if (len < EDL_REEL_CHARS)
        return SL_OK;
    SL_TRY(find_candidates_by_prefix(m, ref->kind, reel, false, err));
    /* For RED cameras, the reel name A001C003 means the clip A001_C003. */
    if (starts_with_card && len == EDL_REEL_CHARS) {
        (void)snprintf(red_name, sizeof red_name, "%.4s_%.4s", reel, reel + 4);
        SL_TRY(find_candidates_by_prefix(m, ref->kind, red_name, false, err));
    }
    /* Some variants of the EDL format shorten reel names to 16 or 32 characters instead of 8. */
    return len % EDL_REEL_CHARS == 0 ? find_candidates_by_prefix(m, ref->kind, reel, true, err)
                                     : SL_OK;
}

/* Editing programs invent the file names of the copies that they make, so such a name does not
 * identify the original. */
static sl_rc is_editor_generated_copy(const char *path, bool *ret, struct sl_err *err)
{
    char normalised[SL_PATH_MAX + 1];

    SL_TRY(sl_clip_name_normalise(path, normalised, sizeof normalised, err));
    *ret = strstr(normalised, "avid mediafiles/") != NULL ||
           strstr(normalised, "optimizedmedia/") != NULL;
    return SL_OK;
}

static sl_rc find_stored_files_for_reference(struct sl_clip_match *m,
                                             const struct sl_cut_reference *ref, const char *reel,
                                             struct sl_err *err)
{
    const char *written = ref->path[0] != '\0' ? ref->path : ref->name;
    char name[SL_CLIP_KEY_BYTES];
    bool generated = false;

    SL_TRY(find_candidates_by_name(m, ref->kind, written, err));
    m->names_sound_file = m->keys.at[0].traits.role == SL_CLIP_SOUND;
    m->found_by = SL_BY_FILE_NAME;
    if (has_usable_candidate(m))
        return SL_OK;
    m->found_by = SL_BY_CLIP_NAME;
    SL_TRY(is_editor_generated_copy(ref->path, &generated, err));
    /* If the reference names a file that is missing, its clip name is not tried instead, because an
     * editor can give a clip any name. */
    const bool names_file = m->keys.at[0].traits.role != SL_CLIP_OTHER && !generated;
    if (!names_file)
        SL_TRY(find_candidates_by_name(m, ref->kind, ref->name, err));
    if (has_usable_candidate(m) || reel[0] == '\0')
        return SL_OK;
    SL_TRY(sl_clip_name_normalise(sl_card_hints_basename(written), name, sizeof name, err));
    if (names_file)
        m->reason = SL_USED_SIMILAR;
    m->found_by = SL_BY_REEL;
    return find_candidates_by_reel(m, ref, reel, name, err);
}

static void record_referring_cuts(struct sl_clip_match *m, const struct sl_cut_reference *ref)
{
    m->repeated = false;
    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        if (c->rank == 0 && !c->file.in_proxy_roll && ref->source != SL_FROM_PARSER)
            continue;
        if ((ref->cuts & ~c->file.referring_cuts) == 0) {
            m->repeated = true;
        } else if (ref->source < SL_FROM_SCAN) {
            c->file.referring_cuts |= ref->cuts & ~SL_LATER_CUTS;
            sl_name_index_set_value(&m->index->rows, c->row, &c->file);
        }
    }
}

/* Finds the chosen file that fits the cut's file best: by its name, else by its part of the clip,
 * and then by its extension. */
static sl_rc find_closest_chosen_file(struct sl_clip_match *m, const char *stem,
                                      struct sl_clip_candidate **ret, bool *same_stem,
                                      struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    struct sl_clip_file stored;
    unsigned best = 0;
    uint64_t size = 0;

    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        struct sl_clip_index_span files = c->file.files;
        if (c->primary == 0 || c->rank == 0 ||
            !sl_clip_index_next_file(m->index, &files, path, &size))
            continue;
        SL_TRY(sl_clip_name_get_key_and_traits(path, &stored, err));
        const bool same = strcmp(stored.stem, stem) == 0;
        const unsigned score = (same ? 3u : 1u) + (c->same_extension ? 1u : 0u);
        if (score > best) {
            best = score;
            *ret = c;
            *same_stem = same;
        }
    }
    return SL_OK;
}

/* Records which stored file stands for the cut's file, to notice if C0001.MOV and C0001.MXF both
 * lead to it. A proxy clip is expected to lead to its original, and frames to their sequence. */
static sl_rc record_name_in_cut(struct sl_clip_match *m, const char *written, struct sl_err *err)
{
    char name[SL_CLIP_KEY_BYTES + SL_CLIP_EXTENSION_BYTES];
    struct sl_clip_candidate *c = NULL;
    struct sl_clip_file file;
    bool same_stem = false;

    SL_TRY(sl_clip_name_get_key_and_traits(written, &file, err));
    SL_TRY(find_closest_chosen_file(m, file.stem, &c, &same_stem, err));
    m->names_original = c != NULL && !c->derived && file.traits.role != SL_CLIP_PROXY;
    if (!m->names_original)
        return SL_OK;
    if (file.traits.role != SL_CLIP_VIDEO && file.traits.role != SL_CLIP_SOUND &&
        (file.traits.role != SL_CLIP_STILL || !same_stem))
        return SL_OK;
    /* Only other tracks of this take are stored. */
    if (file.traits.role == SL_CLIP_SOUND && !same_stem && strcmp(file.stem, file.key) != 0 &&
        !m->proxies)
        m->reason = SL_USED_SIMILAR;
    (void)snprintf(name, sizeof name, "%s.%s", file.stem, file.traits.extension);
    const uint64_t hash = sl_clip_index_hash_name(name);
    c->file.several_names |= c->file.name_in_cut != 0 && c->file.name_in_cut != hash;
    c->file.name_in_cut = hash;
    sl_name_index_set_value(&m->index->rows, c->row, &c->file);
    m->file_row = c->row + 1;
    return SL_OK;
}

sl_rc sl_clip_match_resolve_reference(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                                      struct sl_err *err)
{
    char folders[SL_PATH_MAX + 1], reel[SL_CLIP_KEY_BYTES];

    m->count = m->file_row = 0;
    m->names_original = false;
    m->reason = SL_USED_CERTAIN;
    SL_TRY(
        sl_card_hints_folders_of_path(ref->path[0] != '\0' ? ref->path : ref->name, folders, err));
    (void)sl_card_hints_strip_p2_folder(folders);
    SL_TRY(sl_clip_name_normalise(ref->reel, reel, sizeof reel, err));
    (void)snprintf(m->hints, sizeof m->hints, "%s%s%s", folders, reel, reel[0] != '\0' ? "/" : "");
    m->origin =
        m->hints[1] == '\0' ? 0 : sl_clip_index_hash_name(folders[1] != '\0' ? folders : reel);
    SL_TRY(find_stored_files_for_reference(m, ref, reel, err));
    record_referring_cuts(m, ref);
    const enum sl_used_reason chosen = sl_clip_match_choose_files(m, ref->kind);
    if (m->reason == SL_USED_CERTAIN || chosen >= SL_USED_NOT_STORED)
        m->reason = chosen;
    /* A clip that only the extra scan finds may be unused, so it must not cause a failure. */
    if (ref->source == SL_FROM_EXTRA_SCAN && m->reason == SL_USED_UNKNOWN_CARD)
        m->reason = SL_USED_SIMILAR;
    if (ref->source == SL_FROM_EXTRA_SCAN || m->reason != SL_USED_CERTAIN ||
        m->found_by != SL_BY_FILE_NAME)
        return SL_OK;
    return record_name_in_cut(m, ref->path[0] != '\0' ? ref->path : ref->name, err);
}
