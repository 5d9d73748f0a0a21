/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Selects the clips that cuts (edited timelines) use. select_used_clips() has the steps: index the
 * rolls, read the cuts, resolve each reference, and then look for different references that led to
 * the same clip.
 */
#include "cut_match/used_in.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cut_match/card_hints.h"
#include "cut_match/clip_match.h"
#include "cut_match/sound_reels.h"
#include "journal/answered.h"
#include "keeper_changes/received.h"

/* Records from which folder or reel the references to one stored clip came. The arrays are indexed
 * by whether a reference identifies the card. */
struct clip_use {
    uint64_t origin[2];
    bool several_origins[2];
    /* The cuts that give its path without and with folders. In one cut, these are two files. */
    uint64_t cuts_without_folder, cuts_with_folder;
    uint64_t cuts_with_file[2]; /* the cuts in which a folder or reel leads only to this clip */
    size_t last_media; /* index of the last media in the report that used this clip, plus 1 */
};
struct media_origin {
    bool known, card_known;
    size_t file_row; /* see struct sl_clip_match */
};

struct selector {
    const struct sl_production *prod;
    const struct sl_selection *from;
    struct sl_selection *to;
    struct sl_cut_report *report;
    size_t media_capacity, clip_capacity;
    /* `uses` has a row for each clip of the report, and `origins` one for each piece of media. */
    struct sl_table uses, origins;
    struct sl_clip_times times;
    struct sl_clip_match match;
    struct sl_cut_reference reference;
    struct sl_roll incomplete_roll; /* one that a cut uses as a whole, if its name is not "" */
};

static sl_rc add_clip_to_report(struct selector *s, const struct sl_clip_index_entry *primary,
                                struct sl_err *err)
{
    struct sl_cut_report *r = s->report;
    const struct sl_roll roll = sl_selection_journal_roll(s->from, primary->roll);
    char file[SL_PATH_MAX + 1] = "", path[SL_PATH_MAX + SL_ALIAS_MAX + SL_ROLL_NAME_TEXT + 3];
    struct sl_clip_index_span files = primary->files;
    uint64_t size = 0;

    (void)sl_clip_index_next_file(s->match.index, &files, file, &size);
    SL_TRY(sl_selection_io_status(s->from, err));
    (void)snprintf(path, sizeof path, "%s/%s/%s", s->prod->vault->lockers[roll.locker].alias,
                   roll.name, file);
    SL_TRY(
        sl_array_grow((void **)&r->clips, r->clip_count, &s->clip_capacity, sizeof *r->clips, err));
    r->clips[r->clip_count] = (struct sl_used_clip){ .path = strdup(path) };
    SL_TRY(sl_check_alloc(r->clips[r->clip_count].path, err));
    r->clip_count++;
    return sl_table_grow_to_row_count(&s->uses, r->clip_count, err);
}

static sl_rc select_candidate_files(struct selector *s, struct sl_clip_candidate *c, uint32_t clip,
                                    struct sl_err *err)
{
    const struct sl_roll roll = sl_selection_journal_roll(s->from, c->file.roll);
    struct sl_selection_path info = { .is_file = true, .clip = clip };
    struct sl_clip_index_span files = c->file.files;
    char path[SL_PATH_MAX + 1];

    if (s->match.reason == SL_USED_WHOLE_ROLL && !roll.complete)
        s->incomplete_roll = roll;
    c->file.clip = clip;
    sl_name_index_set_value(&s->match.index->rows, c->row, &c->file);
    while (sl_clip_index_next_file(s->match.index, &files, path, &info.bytes)) {
        SL_TRY(sl_selection_add_path(s->to, &roll, sl_view_of(path), &info, err));
        s->report->clips[clip - 1].files++;
    }
    return SL_OK;
}

/* Adds a clip to the media that was added to the report last, unless it is already listed there. */
static void link_clip_to_media(struct selector *s, struct sl_used_media *media, size_t clip)
{
    const struct sl_clip_match *m = &s->match;
    struct clip_use use;

    sl_table_get(&s->uses, clip, &use);
    if (use.last_media == s->report->media_count)
        return;
    use.last_media = s->report->media_count;
    media->clips[media->clip_count++] = clip;
    if (!media->scanned && strchr(media->path, '/') != NULL)
        use.cuts_with_folder |= s->reference.cuts;
    else if (!media->scanned && media->path[0] != '\0')
        use.cuts_without_folder |= s->reference.cuts;
    if (m->origin != 0 && (m->reason == SL_USED_CERTAIN || m->reason == SL_USED_SIMILAR ||
                           m->reason == SL_USED_UNKNOWN_CARD)) {
        use.several_origins[m->card_known] |=
            use.origin[m->card_known] != 0 && use.origin[m->card_known] != m->origin;
        use.origin[m->card_known] = m->origin;
        /* A proxy clip raises no doubt about its original. */
        if (!media->scanned && (m->names_original || m->reason != SL_USED_CERTAIN))
            use.cuts_with_file[m->card_known] |= s->reference.cuts;
    }
    sl_table_set(&s->uses, clip, &use);
}

static sl_rc select_chosen_candidates(struct selector *s, struct sl_used_media *media,
                                      struct sl_err *err)
{
    struct sl_clip_match *m = &s->match;
    size_t chosen = 0;

    for (size_t i = 0; i < m->count; i++)
        chosen += m->candidates[i].primary > 0 ? 1 : 0;
    media->clips = calloc(chosen + 1, sizeof *media->clips);
    SL_TRY(sl_check_alloc(media->clips, err));
    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        if (c->primary == 0)
            continue;
        struct sl_clip_candidate *primary = &m->candidates[c->primary - 1];
        if (primary->file.clip == 0) {
            SL_TRY(add_clip_to_report(s, &primary->file, err));
            SL_TRY(select_candidate_files(s, primary, (uint32_t)s->report->clip_count, err));
        }
        if (c->file.clip == 0)
            SL_TRY(select_candidate_files(s, c, primary->file.clip, err));
        link_clip_to_media(s, media, c->file.clip - 1);
    }
    return SL_OK;
}

static enum sl_used_result result_for_reason(enum sl_used_reason reason)
{
    if (reason == SL_USED_CERTAIN)
        return SL_USED_RESTORED;
    return reason < SL_USED_NOT_STORED || reason >= SL_USED_UNKNOWN_CARD ? SL_USED_AMBIGUOUS
                                                                         : SL_USED_MISSING;
}

static sl_rc add_used_media(struct selector *s, const struct sl_cut_reference *ref,
                            struct sl_err *err)
{
    const enum sl_used_reason reason = s->match.reason;
    const struct media_origin origin = { s->match.origin != 0, s->match.card_known,
                                         s->match.file_row };
    struct sl_cut_report *r = s->report;
    const char *name = sl_card_hints_basename(ref->path);

    if (name[0] == '\0')
        name = ref->name[0] != '\0' ? ref->name : ref->reel[0] != '\0' ? ref->reel : ref->path;
    SL_TRY(sl_array_grow((void **)&r->media, r->media_count, &s->media_capacity, sizeof *r->media,
                         err));
    struct sl_used_media *media = &r->media[r->media_count++];
    *media = (struct sl_used_media){
        .name = strdup(name),
        .path = strdup(ref->path),
        .reel = strdup(ref->reel),
        .kind = ref->kind,
        .result = result_for_reason(reason),
        .reason = reason,
        .scanned = ref->source != SL_FROM_PARSER,
    };
    if (media->name == NULL || media->path == NULL || media->reel == NULL)
        return sl_fail_memory(err);
    SL_TRY(sl_table_add(&s->origins, &origin, err));
    return select_chosen_candidates(s, media, err);
}

/* A timeline mentions a clip many times, mostly without the folder that identifies its card. Such
 * repeats must not select clips of the same name on other cards. */
static bool is_redundant_reference(struct selector *s, const struct sl_cut_reference *ref)
{
    const struct sl_clip_match *m = &s->match;
    bool new_files = false;

    for (size_t i = 0; i < m->count; i++)
        new_files |= m->candidates[i].primary > 0 && m->candidates[i].file.clip == 0;
    if (ref->source == SL_FROM_EXTRA_SCAN)
        return !new_files || (m->repeated && !(ref->path[0] != '\0' && m->card_known &&
                                               m->reason == SL_USED_CERTAIN));
    if (ref->source == SL_FROM_SCAN)
        return m->repeated;
    if (new_files || s->report->media_count == 0 || strchr(ref->path, '.') == NULL)
        return false;
    /* A file that the timeline uses under several clip names is reported only once. */
    struct sl_used_media *last = &s->report->media[s->report->media_count - 1];
    if (strcmp(last->path, ref->path) != 0 || strcmp(last->reel, ref->reel) != 0 ||
        last->reason != m->reason)
        return false;
    if (ref->kind < last->kind)
        last->kind = ref->kind;
    return true;
}

static sl_rc report_unless_redundant(void *ctx, const struct sl_cut_reference *ref,
                                     struct sl_err *err)
{
    struct selector *s = ctx;

    SL_TRY(sl_selection_io_status(s->from, err));
    return is_redundant_reference(s, ref) ? SL_OK : add_used_media(s, ref, err);
}

static bool is_clip_shared(const struct selector *s, const struct media_origin *origin,
                           const struct clip_use *use)
{
    if (origin->file_row > 0 &&
        sl_clip_index_get(s->match.index, origin->file_row - 1).several_names)
        return true;
    if ((use->cuts_with_folder & use->cuts_without_folder) != 0 ||
        (use->cuts_with_file[true] & use->cuts_with_file[false]) != 0)
        return true;
    if (origin->card_known)
        return use->several_origins[true];
    return origin->known && (use->several_origins[false] || use->origin[true] != 0);
}

/* If monday/C0001 and tuesday/C0001, or C0001.MOV and C0001.MXF, lead to the same stored clip, they
 * may be two clips of which only one is stored. */
static void mark_shared_clips_ambiguous(struct selector *s)
{
    for (size_t i = 0; i < s->report->media_count; i++) {
        struct sl_used_media *media = &s->report->media[i];
        struct media_origin origin;
        struct clip_use use;
        sl_table_get(&s->origins, i, &origin);
        if (media->result != SL_USED_RESTORED)
            continue;
        sl_table_get(&s->uses, media->clips[0], &use);
        if (is_clip_shared(s, &origin, &use)) {
            media->result = SL_USED_AMBIGUOUS;
            media->reason = SL_USED_SHARED;
        }
    }
}

static sl_rc select_used_clips(struct sl *sl, const struct sl_restore *job, struct selector *s,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(name_index) references = sl_name_index_new(s->from->pager, 0);
    SL_AUTO_CLEAR(sound_reels) reels = { .match = &s->match,
                                         .report = report_unless_redundant,
                                         .ctx = s };

    SL_TRY(sl_cut_references_check_readable(sl, job, err));
    s->report->files = calloc(job->used_in_count, sizeof *s->report->files);
    SL_TRY(sl_check_alloc(s->report->files, err));
    s->report->file_count = job->used_in_count;
    SL_TRY(sl_clip_index_build(sl, s->prod, s->from, s->match.index, err));
    SL_TRY(sl_cut_references_read(sl, job, s->match.index, s->report->files, &references, err));
    SL_TRY(sl_sound_reels_collect(&reels, &references, err));
    for (size_t row = 0; sl_cut_references_next(&references, &row, &s->reference);) {
        SL_TRY(sl_check_cancelled(sl, err));
        SL_TRY(sl_clip_match_resolve_reference(&s->match, &s->reference, err));
        SL_TRY(sl_sound_reels_is_separate(&reels, &s->reference)
                   ? sl_sound_reels_report_media(&reels, &s->reference, err)
                   : report_unless_redundant(s, &s->reference, err));
    }
    mark_shared_clips_ambiguous(s);
    if (sl_used_in_misses_media(s->report) && sl_journal_is_only_from_parcels(s->from->journal))
        sl_received_warn_may_be_unsent(sl);
    return sl_selection_io_status(s->from, err);
}

sl_rc sl_used_in_keep_clips_of_cuts(struct sl *sl, const struct sl_production *prod,
                                    const struct sl_restore *job, struct sl_selection *selection,
                                    struct sl_cut_report *report, struct sl_err *err)
{
    SL_AUTO_CLEAR(clip_index) index = { 0 };
    struct sl_selection used = sl_selection_empty(selection->pager);
    struct selector *s = calloc(1, sizeof *s);

    SL_TRY(sl_check_alloc(s, err));
    used.in_folders = selection->in_folders || selection->rolls.count > 1;
    used.proxies = s->match.proxies = selection->proxies;
    used.renames = selection->renames;
    s->prod = prod;
    s->from = selection;
    s->to = &used;
    s->report = report;
    s->uses = sl_table_new(selection->pager, sizeof(struct clip_use));
    s->origins = sl_table_new(selection->pager, sizeof(struct media_origin));
    s->match.index = &index;
    s->times = (struct sl_clip_times){ .sl = sl, .prod = prod, .selection = selection };
    s->match.times = &s->times;
    const sl_rc rc = select_used_clips(sl, job, s, err);
    sl_clip_times_clear(&s->times);
    if (rc != SL_OK)
        sl_cut_report_clear(report);
    sl_table_clear(&s->uses);
    sl_table_clear(&s->origins);
    used.journal = SL_TAKE(selection->journal);
    if (s->incomplete_roll.name[0] != '\0')
        sl_selection_note_roll_with_gap(&used, &s->incomplete_roll);
    free(s->match.candidates);
    free(s);
    sl_selection_clear(selection);
    *selection = used;
    return rc;
}
