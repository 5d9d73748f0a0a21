/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the files for `restore --proxies`. A clip's proxy comes from a proxy roll if there is
 * one, because that is uploaded first. Otherwise the camera's own proxy comes from the original
 * roll, under the name that it would have in a proxy roll. Sound files are their own proxies.
 */
#include "select/proxy_selection.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "card/clip_parts.h"
#include "card/proxy_pairs.h"

enum group { ORIGINAL_FILES, FRAME_FOLDERS, PROXY_ROLL_FILES };

struct stored_file {
    struct sl_wanted_path is;
    size_t roll; /* index in the journal */
};

struct search { /* in one original roll */
    struct sl *sl;
    const struct sl_vault_open *open;
    const struct sl_wanted *from;
    struct sl_wanted *to;
    struct sl_proxy_selection *result;
    struct sl_wanted_roll selected;
    struct sl_roll roll;
    size_t listing;         /* the roll whose files are being listed */
    struct sl_roster files; /* of stored_file, by enum group */
    struct sl_clips_seen *seen;
    struct sl_card_item item; /* the last file or frame folder */
    struct sl_roster lacking; /* paths of clips without a proxy */
    bool found;
};

void sl_proxy_selection_clear(struct sl_proxy_selection *s)
{
    sl_roster_clear(&s->renames.stored);
    sl_paged_clear(&s->renames.paths);
}

/* ---- listing ---- */

/* Visits the proxy rolls of every offload of this roll's card. *position starts at 0. */
static bool next_proxy_roll(const struct sl_wanted *w, const struct sl_roll *roll, size_t *position,
                            size_t *ret)
{
    const struct sl_view card = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };
    const uint32_t locker = (uint32_t)roll->locker;
    const size_t row = sl_roster_seek(&w->proxy_rolls, locker, card) + (*position)++;

    return sl_roster_is(&w->proxy_rolls, row, locker, card) &&
           sl_roster_note(&w->proxy_rolls, row, ret);
}

static bool is_proxy_roll(const struct sl_wanted *w, const struct sl_roll *roll)
{
    for (size_t position = 0, index = 0; next_proxy_roll(w, roll, &position, &index);)
        if (index == roll->index)
            return true;
    return false;
}

static sl_rc list_file(void *search, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct search *s = search;
    struct stored_file file = { { .file = true, .bytes = line->size }, s->listing };
    struct sl_view path = { line->path, line->path_bytes };
    const uint8_t *slash = memrchr(path.at, '/', path.len);

    /* Hidden files are a system's own ("._C0001.MP4"), or in its trash. */
    if (line->type != SL_MANIFEST_FILE || line->made[0] != '\0' || path.at[0] == '.' ||
        memmem(path.at, path.len, "/.", 2) != NULL)
        return SL_OK;
    memcpy(&file.is.sum, line->sha256, sizeof file.is.sum);
    if (s->listing != s->roll.index)
        return sl_roster_add(&s->files, PROXY_ROLL_FILES, path, &file, err);
    const bool frame = slash != NULL && sl_parts_is_frame(path);
    if (frame)
        path.len = (size_t)(slash - path.at);
    if (path.len == s->item.path_bytes && memcmp(path.at, s->item.path, path.len) == 0)
        return SL_OK;
    s->item.type = frame ? SL_CARD_FOLDER : SL_CARD_FILE;
    s->item.stamp.size = line->size;
    s->item.path_bytes = path.len;
    memcpy(s->item.path, path.at, path.len);
    s->item.path[path.len] = '\0';
    sl_clips_see(s->seen, &s->item);
    return sl_roster_add(&s->files, frame ? FRAME_FOLDERS : ORIGINAL_FILES, path, &file, err);
}

/* If the roll is damaged or not uploaded yet, lists what there is and sets *unread. */
static sl_rc list_roll(struct search *s, const struct sl_roll *roll, struct sl_err *unread,
                       struct sl_err *err)
{
    const struct sl_restore_in in = sl_restore_of(s->sl, s->open, s->from->journal, roll);

    s->listing = roll->index;
    const sl_rc rc = sl_restore_walk(&in, list_file, s, unread);
    return rc == SL_E_CANCELLED || rc == SL_E_SYSTEM ? sl_fail(err, rc, "%s", unread->text) : SL_OK;
}

static sl_rc list_card(struct search *s, struct sl_err *err)
{
    struct sl_err unread = { 0 };
    bool has_proxy_roll = false;

    for (size_t position = 0, index = 0; next_proxy_roll(s->from, &s->roll, &position, &index);) {
        const struct sl_roll proxies = sl_roll_at(s->from->journal, index);
        struct sl_err ignored = { 0 }; /* a clip whose proxy is not listed gets a warning */
        if (proxies.revoked != s->roll.revoked)
            continue;
        has_proxy_roll |= strcmp(proxies.name, s->roll.name) == 0;
        SL_TRY(list_roll(s, &proxies, &ignored, err));
    }
    SL_TRY(list_roll(s, &s->roll, &unread, err));
    s->found = has_proxy_roll || unread.rc != SL_OK;
    /* It is normal for originals to arrive long after their proxy roll. */
    if (unread.rc != SL_OK && !has_proxy_roll) {
        (void)sl_fail(&s->result->unread, unread.rc, _("cannot list roll '%s': %s"), s->roll.name,
                      unread.text);
        sl_tell(s->sl, SL_SAY_WARNING, "%s", s->result->unread.text);
    }
    return sl_roster_settle(&s->files, err);
}

/* ---- choosing ---- */

static bool is_selected(const struct search *s, const char *path)
{
    bool selected = s->selected.whole;

    for (size_t len = strlen(path); len > 0 && !selected; len--)
        selected = (path[len] == '\0' || path[len] == '/') &&
                   sl_roster_has(&s->from->paths, s->selected.group,
                                 (struct sl_view){ (const uint8_t *)path, len });
    return selected;
}

static sl_rc select_file(struct search *s, const char *path, const struct stored_file *file,
                         struct sl_err *err)
{
    const struct sl_roll roll = sl_roll_at(s->from->journal, file->roll);

    s->found = true;
    return sl_wanted_add(s->to, &roll, sl_view_of(path), &file->is, err);
}

/* Looks in the proxy rolls for `name` with any extension. Two cards can share a roll name, so the
 * file must equal the camera's proxy, or if there is none, belong to the same offload. */
static bool find_in_proxy_rolls(const struct search *s, const char *name,
                                const struct stored_file *from_camera,
                                char path[SL_ROSTER_NAME_MAX + 1], struct stored_file *ret)
{
    const struct sl_view stem = { (const uint8_t *)name, (size_t)(strrchr(name, '.') - name) + 1 };

    for (size_t row = sl_roster_seek(&s->files, PROXY_ROLL_FILES, stem); row < s->files.count;
         row++) {
        if (sl_roster_name(&s->files, row, path) < stem.len || memcmp(path, name, stem.len) != 0)
            break;
        (void)sl_roster_note(&s->files, row, ret);
        const struct sl_roll roll = sl_roll_at(s->from->journal, ret->roll);
        if (from_camera != NULL
                ? ret->is.sum == from_camera->is.sum
                : strcmp(roll.name, s->roll.name) == 0 && strchr(path + stem.len, '.') == NULL)
            return true;
    }
    return false;
}

static sl_rc select_camera_proxy(struct search *s, const struct sl_clip *clip,
                                 const struct stored_file *file, struct sl_err *err)
{
    struct sl_restore_renames *renames = &s->result->renames;
    char path[SL_ROSTER_NAME_MAX + 1];
    struct stored_file other;

    /* It keeps its path if that is the usual one already, or if another file has the usual one. */
    if (clip->as == NULL || strcasecmp(clip->as, clip->copy) == 0 ||
        sl_roster_has(&s->files, ORIGINAL_FILES, sl_view_of(clip->as)) ||
        find_in_proxy_rolls(s, clip->as, NULL, path, &other))
        return select_file(s, clip->copy, file, err);
    const struct sl_restore_rename to = { renames->paths.len, strlen(clip->as) };
    SL_TRY(sl_paged_put(&renames->paths, clip->as, to.bytes, err));
    SL_TRY(
        sl_roster_add(&renames->stored, (uint32_t)s->roll.index, sl_view_of(clip->copy), &to, err));
    return select_file(s, clip->as, file, err);
}

static sl_rc select_proxy_of(struct search *s, const struct sl_clip *clip, struct sl_err *err)
{
    char path[SL_ROSTER_NAME_MAX + 1];
    struct stored_file from_camera = { 0 }, sent;
    const bool paired = clip->copy != NULL;

    if (!is_selected(s, clip->path) && !(paired && is_selected(s, clip->copy)))
        return SL_OK;
    if (paired) {
        const size_t row = sl_roster_seek(&s->files, ORIGINAL_FILES, sl_view_of(clip->copy));
        SL_TRY(sl_roster_sound(&s->files, err));
        (void)sl_roster_note(&s->files, row, &from_camera);
        sl_roster_strike(&s->files, row);
    }
    if (clip->as != NULL &&
        find_in_proxy_rolls(s, clip->as, paired ? &from_camera : NULL, path, &sent))
        return select_file(s, path, &sent, err);
    if (paired)
        return select_camera_proxy(s, clip, &from_camera, err);
    return sl_clips_is_proxy(clip->path)
               ? SL_OK
               : sl_roster_add(&s->lacking, 0, sl_view_of(clip->path), NULL, err);
}

/* Sound files, and proxy clips whose originals are on the camera's other card. */
static sl_rc select_unpaired(struct search *s, struct sl_err *err)
{
    const size_t frames = sl_roster_seek(&s->files, FRAME_FOLDERS, sl_view_of(""));
    const size_t end = sl_roster_seek(&s->files, PROXY_ROLL_FILES, sl_view_of(""));
    char path[SL_ROSTER_NAME_MAX + 1];
    struct stored_file file;

    for (size_t row = 0; row < end; row++) {
        (void)sl_roster_name(&s->files, row, path);
        if (!sl_roster_note(&s->files, row, &file) || !is_selected(s, path))
            continue;
        if (row >= frames)
            SL_TRY(sl_roster_add(&s->lacking, 0, sl_view_of(path), NULL, err));
        else if (sl_clips_is_sound(path) || sl_clips_is_proxy(path))
            SL_TRY(select_file(s, path, &file, err));
    }
    return SL_OK;
}

static sl_rc warn_about_lacking(struct search *s, struct sl_err *err)
{
    char path[SL_ROSTER_NAME_MAX + 1];

    SL_TRY(sl_roster_settle(&s->lacking, err));
    if (!s->found && (s->selected.whole || s->lacking.count == 0)) {
        sl_tell(s->sl, SL_SAY_WARNING,
                s->selected.whole ? _("roll '%s' has no proxy clips")
                                  : _("the chosen files of roll '%s' have no proxy clips"),
                s->roll.name);
        return SL_OK;
    }
    for (size_t row = 0; row < s->lacking.count; row++) {
        (void)sl_roster_name(&s->lacking, row, path);
        sl_tell(s->sl, SL_SAY_WARNING, _("roll '%s' has no proxy clip for '%s'"), s->roll.name,
                sl_show(path).text);
    }
    return sl_roster_sound(&s->lacking, err);
}

static sl_rc search_original_roll(struct search *s, struct sl_clips *clips, struct sl_err *err)
{
    SL_TRY(sl_clips_seen_new(&s->seen, err));
    SL_TRY(list_card(s, err));
    SL_TRY(sl_clips_find(s->seen, clips, err));
    for (size_t i = 0; i < clips->count; i++)
        SL_TRY(select_proxy_of(s, &clips->at[i], err));
    SL_TRY(select_unpaired(s, err));
    return warn_about_lacking(s, err);
}

static sl_rc keep_proxy_roll(struct search *s, struct sl_err *err)
{
    const struct sl_roster *paths = &s->from->paths;
    const size_t end = sl_roster_seek(paths, s->selected.group + 1, sl_view_of(""));
    struct stored_file file = { .roll = s->roll.index };
    char path[SL_ROSTER_NAME_MAX + 1];

    if (s->selected.whole)
        return sl_wanted_add_roll(s->to, &s->roll, err);
    for (size_t row = sl_roster_seek(paths, s->selected.group, sl_view_of("")); row < end; row++) {
        (void)sl_roster_name(paths, row, path);
        if (sl_roster_note(paths, row, &file.is))
            SL_TRY(select_file(s, path, &file, err));
    }
    return SL_OK;
}

sl_rc sl_select_proxies(struct sl *sl, const struct sl_vault_open *o, struct sl_wanted *w,
                        struct sl_proxy_selection *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(wanted) proxies = sl_wanted_none(w->pager);

    ret->renames.stored = sl_roster_new(w->pager, sizeof(struct sl_restore_rename));
    ret->renames.paths.pager = w->pager;
    for (size_t i = 0; i < w->rolls.count; i++) {
        SL_AUTO_CLEAR(clips) clips = { 0 };
        struct search s = { .sl = sl,
                            .open = o,
                            .from = w,
                            .to = &proxies,
                            .result = ret,
                            .selected = sl_wanted_at(w, i),
                            .roll = sl_wanted_roll(w, i),
                            .files = sl_roster_new(w->pager, sizeof(struct stored_file)),
                            .lacking = sl_roster_new(w->pager, 0) };
        SL_TRY(sl_wanted_sound(w, err));
        const sl_rc rc = is_proxy_roll(w, &s.roll) ? keep_proxy_roll(&s, err)
                                                   : search_original_roll(&s, &clips, err);
        sl_clips_seen_free(s.seen);
        sl_roster_clear(&s.files);
        sl_roster_clear(&s.lacking);
        SL_TRY(rc);
    }
    SL_TRY(sl_roster_settle(&ret->renames.stored, err));
    if (proxies.rolls.count == 0 && ret->unread.rc != SL_OK)
        return sl_fail(err, ret->unread.rc, "%s", ret->unread.text);
    if (proxies.rolls.count == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("there are no proxy clips of this footage\n"
                         "  to restore the originals, leave out --proxies"));
    proxies.proxies = proxies.in_folders = true;
    proxies.renames = &ret->renames;
    proxies.journal = SL_TAKE(w->journal);
    sl_wanted_clear(w);
    *w = proxies;
    proxies = sl_wanted_none(w->pager);
    return sl_wanted_settle(sl, o, w, err);
}
