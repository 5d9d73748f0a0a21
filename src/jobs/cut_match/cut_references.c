/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the media that cuts (edited timelines) refer to. A parser (cut/cut.h) lists the media
 * whether it is stored or not. The scanner (clip_names/name_scanner.h) works on any text, but has
 * to guess which words are clips.
 */
#include "cut_match/cut_references.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/message.h"
#include "base/utf8.h"
#include "text/text.h"
#include "user_files/files.h"
#include "user_files/stream.h"

#define CUT_BYTES_MAX  (256u << 20)
#define PATH_BYTES_MAX 4096u /* path, reel and name together must fit in SL_NAME_INDEX_NAME_MAX */
#define REEL_BYTES_MAX 255u
#define NAME_BYTES_MAX 765u

/* The value of one row in the list of references. The row's key is "PATH\nREEL\nNAME". */
struct reference_row {
    uint64_t cuts;
    uint16_t path_bytes, reel_bytes, source;
    uint8_t kind;
    bool sound_track_only;
    struct sl_cut_time time;
};

struct cut_reader {
    struct sl *sl;
    const struct sl_clip_index *index;
    struct sl_name_index *list;
    struct sl_used_file *file;
    uint64_t cut_bit;
    bool has_unreadable_name;
    /* These two describe the media that the parser is reporting. */
    bool on_sound_track;
    struct sl_cut_time time;
    struct sl_clip_keys keys;
    /* A file name that no roll has. It is not added as missing yet, because a shorter name made of
     * its last words may still match a clip. */
    char unmatched[SL_SCANNED_NAME_BYTES];
    enum sl_used_kind unmatched_kind;
};

static sl_rc add_reference(struct cut_reader *r, enum sl_cut_reference_source source,
                           enum sl_used_kind kind, const char *path, const char *reel,
                           const char *name, struct sl_err *err)
{
    char text[SL_NAME_INDEX_NAME_MAX + 1];
    const size_t len = strlen(path), skipped = len > PATH_BYTES_MAX ? len - PATH_BYTES_MAX : 0;
    const struct reference_row row = { r->cut_bit,
                                       (uint16_t)(len - skipped),
                                       (uint16_t)strnlen(reel, REEL_BYTES_MAX),
                                       (uint16_t)source,
                                       (uint8_t)kind,
                                       source == SL_FROM_PARSER && r->on_sound_track,
                                       source == SL_FROM_PARSER ? r->time
                                                                : (struct sl_cut_time){ 0 } };

    (void)snprintf(text, sizeof text, "%.*s\n%.*s\n%.*s", (int)PATH_BYTES_MAX, path + skipped,
                   (int)REEL_BYTES_MAX, reel, (int)NAME_BYTES_MAX, name);
    if (source != SL_FROM_EXTRA_SCAN || r->file->references == 0)
        r->file->references++;
    SL_TRY(sl_check_cancelled(r->sl, err));
    return sl_name_index_add(r->list, source, sl_view_of(text), &row, err);
}

static sl_rc add_media_as_reference(void *ctx, const struct sl_cut_media *m, struct sl_err *err)
{
    const enum sl_used_kind kind = m->kind == SL_CUT_VIDEO   ? SL_USED_VIDEO
                                   : m->kind == SL_CUT_SOUND ? SL_USED_SOUND
                                                             : SL_USED_STILL;
    struct cut_reader *r = ctx;

    r->has_unreadable_name |= sl_cut_is_unreadable(m->path) || sl_cut_is_unreadable(m->name) ||
                              sl_cut_is_unreadable(m->reel);
    r->on_sound_track = m->on_edl_sound_track;
    r->time = m->time;
    return add_reference(r, SL_FROM_PARSER, kind, m->path, m->reel, m->name, err);
}

/* ---- scanning a text for clip names ---- */

static enum sl_used_kind media_kind_of_role(enum sl_clip_role role)
{
    if (role == SL_CLIP_VIDEO || role == SL_CLIP_FRAME || role == SL_CLIP_PROXY)
        return SL_USED_VIDEO;
    return role == SL_CLIP_SOUND   ? SL_USED_SOUND
           : role == SL_CLIP_STILL ? SL_USED_STILL
                                   : SL_USED_OTHER;
}

/* A word without an extension or a label counts only if it is unlikely to be anything but a clip's
 * name. */
static bool is_plausible_clip_name(const struct sl_scanned_name *scanned)
{
    size_t len = strlen(scanned->name), digits = 0;

    while (len > 0 && scanned->name[len - 1] == '.')
        len--;
    if (scanned->labelled || memchr(scanned->name, '.', len) != NULL)
        return true;
    for (size_t i = 0; i < len; i++)
        digits += scanned->name[i] >= '0' && scanned->name[i] <= '9' ? 1 : 0;
    return !scanned->is_markup && len >= 4 && digits < len &&
           (digits > 0 || scanned->is_whole_value);
}

/* Returns whether a stored file matches r->keys. *kind is the most important kind of media among
 * the matches, with video first. */
static bool matches_stored_file(const struct cut_reader *r, enum sl_used_kind *kind)
{
    const struct sl_name_index *rows = &r->index->rows;
    char stored[SL_PATH_MAX + 1];
    bool found = false;

    *kind = SL_USED_OTHER;
    for (size_t i = 0; i < r->keys.count && !found; i++) {
        const struct sl_clip_key *key = &r->keys.at[i];
        const bool is_marked = sl_clip_index_find_marked_key(r->index, key->key, stored);
        const struct sl_view text = sl_view_of(is_marked ? stored : key->key);
        for (size_t row = sl_name_index_lower_bound(rows, 0, text);
             *kind != SL_USED_VIDEO && sl_name_index_row_matches(rows, row, 0, text); row++) {
            const struct sl_clip_index_entry file = sl_clip_index_get(r->index, row);
            if (!sl_clip_name_key_matches(key, &file.traits))
                continue;
            found = true;
            if (media_kind_of_role(file.traits.role) < *kind)
                *kind = media_kind_of_role(file.traits.role);
        }
    }
    return found;
}

static sl_rc add_unmatched_name_as_reference(struct cut_reader *r, struct sl_err *err)
{
    if (r->unmatched[0] != '\0')
        SL_TRY(add_reference(r, SL_FROM_SCAN, r->unmatched_kind, "", "", r->unmatched, err));
    r->unmatched[0] = '\0';
    return SL_OK;
}

static sl_rc add_scanned_reference(struct cut_reader *r, const struct sl_scanned_name *scanned,
                                   enum sl_used_kind kind, struct sl_err *err)
{
    char path[2 * SL_SCANNED_NAME_BYTES], reel[SL_SCANNED_NAME_BYTES];
    const bool has_folders = strlen(scanned->folders) > 1, has_reel = strlen(scanned->reels) > 2;

    path[0] = reel[0] = '\0';
    if (has_folders)
        (void)snprintf(path, sizeof path, "%s%s", scanned->folders, scanned->written);
    if (r->file->format != NULL)
        return add_reference(r, SL_FROM_EXTRA_SCAN, kind, path, "", scanned->written, err);
    if (has_reel)
        (void)snprintf(reel, sizeof reel, "%.*s", (int)strlen(scanned->reels) - 2,
                       scanned->reels + 1);
    return add_reference(r, has_folders || has_reel ? SL_FROM_SCAN_WITH_HINTS : SL_FROM_SCAN, kind,
                         path, reel, scanned->written, err);
}

static sl_rc add_reference_if_name_is_clip(void *ctx, const struct sl_scanned_name *scanned,
                                           bool *matched, struct sl_err *err)
{
    struct cut_reader *r = ctx;
    const size_t len = strlen(scanned->written), unmatched_len = strlen(r->unmatched);
    enum sl_used_kind stored_kind;

    if ((scanned->is_whole_value && !scanned->labelled) || len >= unmatched_len ||
        strcmp(r->unmatched + unmatched_len - len, scanned->written) != 0)
        SL_TRY(add_unmatched_name_as_reference(r, err));
    if (scanned->is_reel)
        return r->file->format != NULL ? SL_OK
                                       : add_reference(r, SL_FROM_EXTRA_SCAN, SL_USED_VIDEO, "",
                                                       scanned->written, "", err);
    if (!is_plausible_clip_name(scanned))
        return SL_OK;
    SL_TRY(sl_clip_name_make_lookup_keys(scanned->name, &r->keys, err));
    const enum sl_used_kind written_kind = media_kind_of_role(r->keys.at[0].traits.role);
    *matched = matches_stored_file(r, &stored_kind);
    if (*matched) {
        r->unmatched[0] = '\0';
        return add_scanned_reference(
            r, scanned, written_kind <= SL_USED_SOUND ? written_kind : stored_kind, err);
    }
    if (r->file->format == NULL && scanned->is_whole_value && written_kind != SL_USED_OTHER) {
        (void)snprintf(r->unmatched, sizeof r->unmatched, "%s", scanned->written);
        r->unmatched_kind = written_kind;
    }
    return SL_OK;
}

/* ---- reading the files given to --used-in ---- */

/* Final Cut saves a folder, NAME.fcpxmld, with the timeline in Info.fcpxml. Returns that file's
 * path, written to `inner`, or otherwise `path` itself. */
static const char *resolve_fcpxml_bundle(const struct sl_os *os, const char *path,
                                         char inner[SL_PATH_MAX + 1])
{
    struct stat st;

    (void)snprintf(inner, SL_PATH_MAX + 1, "%s/Info.fcpxml", path);
    return os->fstatat(os->self, SL_OS_CWD, inner, &st) == 0 ? inner : path;
}

sl_rc sl_cut_references_check_readable(struct sl *sl, const struct sl_restore *job,
                                       struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);

    for (size_t i = 0; i < job->used_in_count; i++) {
        SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
        char inner[SL_PATH_MAX + 1];
        struct stat st;
        const char *path = resolve_fcpxml_bundle(os, job->used_in[i], inner);
        const bool exists = os->fstatat(os->self, SL_OS_CWD, path, &st) == 0;
        if (exists && S_ISDIR(st.st_mode))
            return sl_fail_as(
                err, SL_E_USAGE, SL_TAG("cut-unusable"),
                _("'%s' is a folder without a file Info.fcpxml\n"
                  "  save the video edit as XML or EDL, and give that file to --used-in"),
                sl_printable(path).text);
        /* A named pipe is not checked in advance, because it can be opened only once. */
        if (exists && S_ISFIFO(st.st_mode))
            continue;
        SL_TRY(sl_stream_in_open(sl, path, &in, err));
        if (in.bytes > CUT_BYTES_MAX)
            return sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file", .code = "cut-too-large"),
                              _("'%s' is too large: %zu bytes is the limit for any %s"),
                              in.display_name.text, (size_t)CUT_BYTES_MAX, _("edit file"));
    }
    return SL_OK;
}

static sl_rc check_cancel(void *ctx, struct sl_err *err)
{
    const struct cut_reader *r = ctx;

    return sl_check_cancelled(r->sl, err);
}

static sl_rc read_references_from_cut(struct cut_reader *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(xml_parser) xml = { .check_cancel = check_cancel, .ctx = r };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(CUT_BYTES_MAX);
    const struct sl_printable_name shown = sl_printable(r->file->path);
    char inner[SL_PATH_MAX + 1];

    SL_TRY(sl_file_read(r->sl, resolve_fcpxml_bundle(sl_context_os(r->sl), r->file->path, inner),
                        _("edit file"), &text, err));
    r->has_unreadable_name = false;
    SL_TRY(sl_cut_list_media(&xml, sl_buf_view(&text), shown.text, add_media_as_reference, r,
                             &r->file->format, err));
    const bool parsed = r->file->references > 0;
    if (r->has_unreadable_name ||
        (!parsed && !sl_text_is_utf16(sl_buf_view(&text)) && !sl_utf8_is_valid(sl_buf_view(&text))))
        sl_warn(r->sl, SL_TAG("cut-not-utf8"),
                _("'%s' is not in UTF-8, so clips with accents or non-Latin letters in their names "
                  "cannot be found\n"
                  "  save the file again as UTF-8"),
                shown.text);
    SL_TRY(sl_name_scanner_find_clip_names(sl_buf_view(&text), r->index->max_words,
                                           add_reference_if_name_is_clip, r, err));
    SL_TRY(add_unmatched_name_as_reference(r, err));
    if (!parsed && r->file->references > 0)
        r->file->format = NULL;
    if (r->file->format == NULL)
        sl_warn(r->sl, SL_TAG("cut-scanned"),
                _("'%s' could only be scanned for names, which can miss clips\n"
                  "  save the video edit as XML or EDL, and give that file to --used-in"),
                shown.text);
    if (r->file->references == 0)
        sl_warn(r->sl, SL_TAG("cut-unusable"), _("no clip was found in '%s'"), shown.text);
    return SL_OK;
}

sl_rc sl_cut_references_read(struct sl *sl, const struct sl_restore *job,
                             const struct sl_clip_index *index, struct sl_used_file *files,
                             struct sl_name_index *ret, struct sl_err *err)
{
    struct cut_reader *r = calloc(1, sizeof *r);
    sl_rc rc = SL_OK;

    SL_TRY(sl_check_alloc(r, err));
    *ret = sl_name_index_new(index->data.pager, sizeof(struct reference_row));
    r->sl = sl;
    r->index = index;
    r->list = ret;
    for (size_t i = 0; rc == SL_OK && i < job->used_in_count; i++) {
        files[i] = (struct sl_used_file){ .path = job->used_in[i] };
        r->file = &files[i];
        r->cut_bit = i < 63 ? UINT64_C(1) << i : SL_LATER_CUTS;
        rc = read_references_from_cut(r, err);
    }
    free(r);
    return rc == SL_OK ? sl_name_index_build(ret, err) : rc;
}

bool sl_cut_references_next(const struct sl_name_index *list, size_t *row,
                            struct sl_cut_reference *ret)
{
    struct reference_row first = { 0 }, repeat = { 0 };

    if (*row >= list->count)
        return false;
    const struct sl_view text = { (const uint8_t *)ret->text,
                                  sl_name_index_get_name(list, *row, ret->text) };
    (void)sl_name_index_get_value(list, *row, &first);
    /* The lengths disagree only after an I/O error in the paged table, for which the caller
     * checks. */
    if (text.len < first.path_bytes + first.reel_bytes + 2u)
        return false;
    ret->list = list;
    ret->first_row = *row;
    while (sl_name_index_row_matches(list, ++*row, first.source, text)) {
        (void)sl_name_index_get_value(list, *row, &repeat);
        first.cuts |= repeat.cuts;
        first.sound_track_only &= repeat.sound_track_only;
        /* A clip that is used on both video and sound tracks counts as video. */
        if (repeat.kind < first.kind)
            first.kind = repeat.kind;
    }
    ret->use_count = *row - ret->first_row;
    ret->source = first.source;
    ret->kind = first.kind;
    ret->cuts = first.cuts;
    ret->sound_track_only = first.sound_track_only;
    ret->is_sound_reel = ret->seeks_take = false;
    ret->text[first.path_bytes] = ret->text[first.path_bytes + 1 + first.reel_bytes] = '\0';
    ret->path = ret->text;
    ret->reel = ret->path + first.path_bytes + 1;
    ret->name = ret->reel + first.reel_bytes + 1;
    return true;
}

struct sl_cut_time sl_cut_references_time_of_use(const struct sl_cut_reference *ref, size_t use)
{
    struct reference_row row = { 0 };

    (void)sl_name_index_get_value(ref->list, ref->first_row + use, &row);
    return row.time;
}
