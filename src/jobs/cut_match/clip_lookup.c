/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the stored files that a reference in an edited timeline may mean: by its file name, else by
 * its clip name, else by its reel name, which may be a clip's name, the start of one, or a roll.
 */
#include <stdio.h>
#include <string.h>

#include "cut_match/card_hints.h"
#include "cut_match/clip_match.h"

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
                                   .by_proxy_name = key->traits.role == SL_CLIP_PROXY };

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

static sl_rc add_candidates_with_key(struct sl_clip_match *m, enum sl_used_kind kind,
                                     const struct sl_clip_key *key, const char *text,
                                     struct sl_err *err)
{
    const struct sl_name_index *rows = &m->index->rows;
    const size_t first = sl_name_index_lower_bound(rows, 0, sl_view_of(text));

    for (size_t row = first; sl_name_index_row_matches(rows, row, 0, sl_view_of(text)); row++)
        SL_TRY(add_candidate(m, kind, key, row, first, err));
    return SL_OK;
}

/* Tries each form of the name until a usable file is found. Unusable matches, such as thumbnails,
 * are kept unless a later form matches, because they help to explain why the clip is missing. */
static sl_rc find_candidates_by_name(struct sl_clip_match *m, enum sl_used_kind kind,
                                     const char *name, struct sl_err *err)
{
    char stored[SL_PATH_MAX + 1];

    SL_TRY(sl_clip_name_make_lookup_keys(name, &m->keys, err));
    for (size_t i = 0; name[0] != '\0' && i < m->keys.count && !has_usable_candidate(m); i++) {
        const struct sl_clip_key *key = &m->keys.at[i];
        const bool is_marked = sl_clip_index_find_marked_key(m->index, key->key, stored);
        if (!is_marked && !sl_name_index_has(&m->index->rows, 0, sl_view_of(key->key)))
            continue;
        m->count = 0;
        /* A restored folder may have been backed up again, so the marked name may be stored too. */
        SL_TRY(add_candidates_with_key(m, kind, key, key->key, err));
        if (is_marked)
            SL_TRY(add_candidates_with_key(m, kind, key, stored, err));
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

/* A card may also be a folder in a roll. resolve_sound_roll() has its own rule for those. */
static sl_rc find_candidates_by_roll(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                                     const char *reel, struct sl_err *err)
{
    const struct sl_clip_index *index = m->index;
    const size_t len = strlen(reel), compared = len == EDL_REEL_CHARS ? len : len + 1;
    const size_t card = sl_name_index_lower_bound(&index->cards, 0, sl_view_of(reel));
    char text[SL_NAME_INDEX_NAME_MAX + 1];
    const bool is_roll = card < index->cards.count &&
                         sl_name_index_get_name(&index->cards, card, text) >= len &&
                         strncmp(text, reel, compared) == 0;
    const bool is_folder =
        !ref->is_sound_reel && sl_name_index_has(&index->folders, 0, sl_view_of(reel));

    if (!is_roll && !is_folder)
        return SL_OK;
    m->count = 0;
    for (size_t row = 0; row < index->rows.count; row++) {
        const struct sl_clip_index_entry file = sl_clip_index_get(index, row);
        if (strncmp(sl_clip_index_copy_text(index, file.card, text), reel, compared) != 0 &&
            !(is_folder &&
              sl_card_hints_mention_roll(sl_clip_index_copy_text(index, file.folder, text), reel)))
            continue;
        (void)sl_name_index_get_name(&index->rows, row, text);
        SL_TRY(add_candidate(m, ref->kind, &ANY_FILE, row,
                             sl_name_index_lower_bound(&index->rows, 0, sl_view_of(text)), err));
    }
    return SL_OK;
}

/* Rejects a roll with video, which is a camera's. Without a roll, it takes the sound in folders of
 * the reel's name, because a recorder's card has a folder for each sound roll. */
static sl_rc resolve_sound_roll(struct sl_clip_match *m, const char *reel, struct sl_err *err)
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
        SL_TRY(find_candidates_by_roll(m, ref, reel, err));
        if (starts_with_card && len == 4)
            SL_TRY(find_candidates_by_prefix(m, ref->kind, reel, true, err));
        if (ref->is_sound_reel)
            SL_TRY(resolve_sound_roll(m, reel, err));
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

/* Normalising removes brackets, but "door (2).mov" and "door 2.mov" are two files. */
static bool has_bracket(const char *path)
{
    return strchr(sl_card_hints_basename(path), '(') != NULL;
}

struct closest_file {
    struct sl_clip_candidate *candidate; /* NULL if none was chosen */
    char stem[SL_CLIP_KEY_BYTES];
};

/* Finds the chosen file that fits the cut's file best: by the start of its name, else by its part
 * of the clip, and then by its extension. */
static sl_rc find_closest_chosen_file(struct sl_clip_match *m, const char *written,
                                      const struct sl_clip_file *file, struct closest_file *ret,
                                      struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    struct sl_clip_file stored;
    size_t best = 0;
    uint64_t size = 0;

    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        struct sl_clip_index_span files = c->file.files;
        if (c->primary == 0 || c->rank == 0 ||
            !sl_clip_index_next_file(m->index, &files, path, &size))
            continue;
        SL_TRY(sl_clip_name_describe(path, &stored, err));
        size_t score = has_bracket(path) == has_bracket(written) ? 2 : 1;
        score += strcmp(stored.traits.extension, file->traits.extension) == 0 ? 2 : 0;
        score += sl_clip_name_starts_with(file->stem, stored.stem) ? 4 * strlen(stored.stem) : 0;
        if (score > best) {
            best = score;
            ret->candidate = c;
            memcpy(ret->stem, stored.stem, sizeof ret->stem);
        }
    }
    return SL_OK;
}

/* `latest` is one of the hashes in `stored`. */
static void note_if_different(struct sl_clip_index_entry *stored, uint64_t *latest,
                              const char *text)
{
    const uint64_t hash = sl_clip_index_hash_name(text);

    stored->several_names |= *latest != 0 && *latest != hash;
    *latest = hash;
}

static sl_rc get_identifying_name(const struct sl_clip_match *m, const struct sl_cut_reference *ref,
                                  const char **ret, struct sl_err *err)
{
    bool generated = false;

    if (m->found_by != SL_BY_FILE_NAME)
        SL_TRY(is_editor_generated_copy(ref->path, &generated, err));
    if (ref->path[0] != '\0' && !generated)
        *ret = ref->path;
    else
        *ret = ref->name[0] != '\0' ? ref->name : ref->reel;
    return SL_OK;
}

/* Records which stored file stands for the cut's file, to notice if C0001.MOV leads to the same one
 * as C0001.MXF or "C0001 copy.MOV". A proxy clip is expected to lead to its original, and frames to
 * their sequence, so only their suffixes are compared. */
static sl_rc record_name_in_cut(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                                struct sl_err *err)
{
    char name[SL_CLIP_KEY_BYTES + SL_CLIP_EXTENSION_BYTES + 1];
    const char *written = "";
    struct closest_file closest = { 0 };
    struct sl_clip_file file;
    struct sl_clip_suffix suffix;

    SL_TRY(get_identifying_name(m, ref, &written, err));
    SL_TRY(sl_clip_name_describe(written, &file, err));
    SL_TRY(find_closest_chosen_file(m, written, &file, &closest, err));
    struct sl_clip_candidate *c = closest.candidate;
    if (c == NULL || (ref->seeks_take && c->file.traits.role != SL_CLIP_SOUND))
        return SL_OK;
    /* An editor's own name for a clip, such as "12A-3.new.01", says nothing about its file. */
    if (m->found_by == SL_BY_REEL && written == ref->name &&
        !sl_clip_name_starts_with(file.stem, closest.stem))
        written = ref->reel;
    /* A camera's mark for a proxy clip is no suffix, nor is an extension that is unknown here. */
    const bool only_known = c->by_proxy_name || c->file.traits.role == SL_CLIP_OTHER;
    SL_TRY(sl_clip_name_find_suffix(written, only_known ? NULL : closest.stem, &suffix, err));
    const enum sl_clip_role role = file.traits.role;
    const bool is_proxy =
        suffix.names_proxy || c->by_proxy_name || role == SL_CLIP_PROXY || file.is_shrunk_sound;
    const bool same_stem = strcmp(closest.stem, file.stem) == 0;
    m->names_original = !is_proxy && m->found_by == SL_BY_FILE_NAME;
    m->file_row = c->row + 1;
    /* A scan of "C0001 copy.MP4" also finds its first word. */
    if (ref->source != SL_FROM_PARSER && file.traits.extension[0] == '\0')
        return SL_OK;
    note_if_different(&c->file, &c->file.copy_suffix, suffix.of_copy);
    if (is_proxy)
        note_if_different(&c->file, &c->file.proxy_suffix, suffix.of_proxy);
    if (m->names_original &&
        (role == SL_CLIP_VIDEO || role == SL_CLIP_SOUND || (role == SL_CLIP_STILL && same_stem))) {
        (void)snprintf(name, sizeof name, "%s%s.%s", has_bracket(written) ? "(" : "", file.stem,
                       file.traits.extension);
        note_if_different(&c->file, &c->file.name_in_cut, name);
        /* Only other tracks of this take are stored. */
        if (role == SL_CLIP_SOUND && !same_stem && strcmp(file.stem, file.key) != 0 && !m->proxies)
            m->reason = SL_USED_SIMILAR;
    }
    sl_name_index_set_value(&m->index->rows, c->row, &c->file);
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
    sl_clip_index_unmark_folders(m->index, folders);
    m->folder_bytes = strlen(folders);
    SL_TRY(sl_clip_name_normalise(ref->reel, reel, sizeof reel, err));
    (void)snprintf(m->hints, sizeof m->hints, "%s%s%s", folders, reel, reel[0] != '\0' ? "/" : "");
    m->origin =
        m->hints[1] == '\0' ? 0 : sl_clip_index_hash_name(folders[1] != '\0' ? folders : reel);
    SL_TRY(find_stored_files_for_reference(m, ref, reel, err));
    record_referring_cuts(m, ref);
    enum sl_used_reason chosen = SL_USED_CERTAIN;
    SL_TRY(sl_clip_match_choose_files(m, ref, &chosen, err));
    if (m->reason == SL_USED_CERTAIN ||
        (chosen >= SL_USED_NOT_STORED && chosen != SL_USED_PART_MISSING))
        m->reason = chosen;
    /* A clip that only the extra scan finds may be unused, so it must not cause a failure. */
    if (ref->source == SL_FROM_EXTRA_SCAN && m->reason == SL_USED_UNKNOWN_CARD)
        m->reason = SL_USED_SIMILAR;
    if (ref->source == SL_FROM_EXTRA_SCAN || m->reason != SL_USED_CERTAIN)
        return SL_OK;
    return record_name_in_cut(m, ref, err);
}
