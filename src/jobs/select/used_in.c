/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Selects the clips that cuts use. select_clips() has the steps: index the rolls, read the cuts,
 * resolve each reference, and then look for different references that led to the same clip.
 */
#include "select/used_in.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "select/card_hints.h"
#include "select/clip_match.h"

struct clip_use { /* the arrays are indexed by whether a reference says which card it means */
    uint64_t origin[2];
    bool several_origins[2];
    size_t last_media; /* index plus 1 */
};
struct media_origin {
    bool known, placed;
};

struct selector {
    const struct sl_vault_open *open;
    const struct sl_wanted *from;
    struct sl_wanted *to;
    struct sl_cut_report *report;
    size_t media_capacity, clip_capacity;
    struct sl_table uses, origins; /* one row for each clip, and for each piece of media */
    struct sl_clip_match match;
    struct sl_reference reference;
};

static sl_rc add_clip(struct selector *s, const struct sl_indexed *lead, struct sl_err *err)
{
    struct sl_cut_report *r = s->report;
    const struct sl_roll roll = sl_wanted_roll(s->from, lead->roll);
    char file[SL_PATH_MAX + 1] = "", path[SL_PATH_MAX + SL_ALIAS_MAX + SL_ROLL_NAME_TEXT + 3];
    struct sl_index_span files = lead->files;
    uint64_t size = 0;

    (void)sl_clip_index_next_file(s->match.index, &files, file, &size);
    SL_TRY(sl_wanted_sound(s->from, err));
    (void)snprintf(path, sizeof path, "%s/%s/%s", s->open->vault->lockers[roll.locker].alias,
                   roll.name, file);
    SL_TRY(sl_grow((void **)&r->clips, r->clip_count, &s->clip_capacity, sizeof *r->clips, err));
    r->clips[r->clip_count] = (struct sl_used_clip){ .path = strdup(path) };
    SL_TRY(sl_have(r->clips[r->clip_count].path, err));
    r->clip_count++;
    return sl_table_grow(&s->uses, r->clip_count, err);
}

static sl_rc select_files(struct selector *s, struct sl_candidate *c, uint32_t clip,
                          struct sl_err *err)
{
    const struct sl_roll roll = sl_wanted_roll(s->from, c->file.roll);
    struct sl_wanted_path is = { .file = true, .clip = clip };
    struct sl_index_span files = c->file.files;
    char path[SL_PATH_MAX + 1];

    c->file.clip = clip;
    sl_roster_note_anew(&s->match.index->rows, c->row, &c->file);
    while (sl_clip_index_next_file(s->match.index, &files, path, &is.bytes)) {
        SL_TRY(sl_wanted_add(s->to, &roll, sl_view_of(path), &is, err));
        s->report->clips[clip - 1].files++;
    }
    return SL_OK;
}

/* Adds a clip to the newest media, once. */
static void link_clip(struct selector *s, struct sl_used_media *media, size_t clip)
{
    const struct sl_clip_match *m = &s->match;
    struct clip_use use;

    sl_table_get(&s->uses, clip, &use);
    if (use.last_media == s->report->media_count)
        return;
    use.last_media = s->report->media_count;
    media->clips[media->clip_count++] = clip;
    if (m->origin != 0 && m->reason == SL_USED_CERTAIN) {
        use.several_origins[m->placed] |=
            use.origin[m->placed] != 0 && use.origin[m->placed] != m->origin;
        use.origin[m->placed] = m->origin;
    }
    sl_table_set(&s->uses, clip, &use);
}

static sl_rc select_chosen(struct selector *s, struct sl_used_media *media, struct sl_err *err)
{
    struct sl_clip_match *m = &s->match;
    size_t chosen = 0;

    for (size_t i = 0; i < m->count; i++)
        chosen += m->candidates[i].lead > 0 ? 1 : 0;
    media->clips = calloc(chosen + 1, sizeof *media->clips);
    SL_TRY(sl_have(media->clips, err));
    for (size_t i = 0; i < m->count; i++) {
        struct sl_candidate *c = &m->candidates[i];
        if (c->lead == 0)
            continue;
        struct sl_candidate *lead = &m->candidates[c->lead - 1];
        if (lead->file.clip == 0) {
            SL_TRY(add_clip(s, &lead->file, err));
            SL_TRY(select_files(s, lead, (uint32_t)s->report->clip_count, err));
        }
        if (c->file.clip == 0)
            SL_TRY(select_files(s, c, lead->file.clip, err));
        link_clip(s, media, c->file.clip - 1);
    }
    return SL_OK;
}

static sl_rc add_media(struct selector *s, struct sl_err *err)
{
    const struct sl_reference *ref = &s->reference;
    const enum sl_used_reason reason = s->match.reason;
    const struct media_origin origin = { s->match.origin != 0, s->match.placed };
    struct sl_cut_report *r = s->report;
    const char *name = sl_file_name_in(ref->path);

    if (name[0] == '\0')
        name = ref->name[0] != '\0' ? ref->name : ref->reel[0] != '\0' ? ref->reel : ref->path;
    SL_TRY(sl_grow((void **)&r->media, r->media_count, &s->media_capacity, sizeof *r->media, err));
    struct sl_used_media *media = &r->media[r->media_count++];
    *media = (struct sl_used_media){
        .name = strdup(name),
        .path = strdup(ref->path),
        .reel = strdup(ref->reel),
        .kind = ref->kind,
        .result = reason == SL_USED_CERTAIN     ? SL_USED_RESTORED
                  : reason < SL_USED_NOT_STORED ? SL_USED_AMBIGUOUS
                                                : SL_USED_MISSING,
        .reason = reason,
        .scanned = ref->source != SL_FROM_PARSER,
    };
    if (media->name == NULL || media->path == NULL || media->reel == NULL)
        return sl_fail_memory(err);
    SL_TRY(sl_table_add(&s->origins, &origin, err));
    return select_chosen(s, media, err);
}

/* A cut mentions a clip in many places, and most of them lack the folder that tells its card. */
static bool adds_nothing(struct selector *s)
{
    const struct sl_reference *ref = &s->reference;
    const struct sl_clip_match *m = &s->match;
    bool new_files = false;

    for (size_t i = 0; i < m->count; i++)
        new_files |= m->candidates[i].lead > 0 && m->candidates[i].file.clip == 0;
    if (ref->source == SL_FROM_EXTRA_SCAN)
        return !new_files || (m->repeated &&
                              !(ref->path[0] != '\0' && m->placed && m->reason == SL_USED_CERTAIN));
    if (ref->source == SL_FROM_SCAN)
        return m->repeated;
    if (new_files || s->report->media_count == 0 || strchr(ref->path, '.') == NULL)
        return false;
    /* One file under several clip names is one piece of media. */
    struct sl_used_media *last = &s->report->media[s->report->media_count - 1];
    if (strcmp(last->path, ref->path) != 0 || strcmp(last->reel, ref->reel) != 0 ||
        last->reason != m->reason)
        return false;
    if (ref->kind < last->kind)
        last->kind = ref->kind;
    return true;
}

/* monday/C0001 and tuesday/C0001 may be two clips, of which only one is stored. */
static void mark_shared(struct selector *s)
{
    for (size_t i = 0; i < s->report->media_count; i++) {
        struct sl_used_media *media = &s->report->media[i];
        struct media_origin origin;
        struct clip_use use;
        sl_table_get(&s->origins, i, &origin);
        if (media->result != SL_USED_RESTORED || !origin.known)
            continue;
        sl_table_get(&s->uses, media->clips[0], &use);
        if (use.several_origins[origin.placed] || (!origin.placed && use.origin[true] != 0)) {
            media->result = SL_USED_AMBIGUOUS;
            media->reason = SL_USED_SHARED;
        }
    }
}

static sl_rc select_clips(struct sl *sl, const struct sl_restore *job, struct selector *s,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(roster) references = sl_roster_new(s->from->pager, 0);

    SL_TRY(sl_cuts_check(sl, job, err));
    s->report->files = calloc(job->used_in_count, sizeof *s->report->files);
    SL_TRY(sl_have(s->report->files, err));
    s->report->file_count = job->used_in_count;
    SL_TRY(sl_clip_index_build(sl, s->open, s->from, s->match.index, err));
    SL_TRY(sl_references_read(sl, job, s->match.index, s->report->files, &references, err));
    for (size_t row = 0; sl_references_next(&references, &row, &s->reference);) {
        SL_TRY(sl_go_on(sl, err));
        SL_TRY(sl_clip_lookup(&s->match, &s->reference, err));
        SL_TRY(sl_wanted_sound(s->from, err));
        if (!adds_nothing(s))
            SL_TRY(add_media(s, err));
    }
    mark_shared(s);
    return sl_wanted_sound(s->from, err);
}

sl_rc sl_used_in(struct sl *sl, const struct sl_vault_open *o, const struct sl_restore *job,
                 struct sl_wanted *w, struct sl_cut_report *report, struct sl_err *err)
{
    SL_AUTO_CLEAR(clip_index) index = { 0 };
    struct sl_wanted used = sl_wanted_none(w->pager);
    struct selector *s = calloc(1, sizeof *s);

    SL_TRY(sl_have(s, err));
    used.in_folders = w->in_folders || w->rolls.count > 1;
    used.proxies = s->match.proxies = w->proxies;
    used.renames = w->renames;
    s->open = o;
    s->from = w;
    s->to = &used;
    s->report = report;
    s->uses = sl_table_new(w->pager, sizeof(struct clip_use));
    s->origins = sl_table_new(w->pager, sizeof(struct media_origin));
    s->match.index = &index;
    const sl_rc rc = select_clips(sl, job, s, err);
    if (rc != SL_OK)
        sl_cut_report_clear(report);
    sl_table_clear(&s->uses);
    sl_table_clear(&s->origins);
    free(s->match.candidates);
    free(s);
    used.journal = SL_TAKE(w->journal);
    sl_wanted_clear(w);
    *w = used;
    return rc;
}
