/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the files for `restore --proxies`. A clip's proxy comes from a proxy roll if there is
 * one, because that is uploaded first. Otherwise the camera's own proxy comes from the original
 * roll, under the name that it would have in a proxy roll. Sound that was not shrunk is its own
 * proxy.
 */
#include "select/proxy_selection.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "card/clip_parts.h"
#include "card/proxy_pairs.h"
#include "journal/answered.h"
#include "journal/missing_parts.h"
#include "select/proxy_versions.h"

enum file_group { ORIGINAL_FILES, FRAME_FOLDERS, PROXY_ROLL_FILES };

struct stored_file {
    struct sl_selection_path info;
    size_t roll; /* index in the journal */
    int64_t mtime_s;
};

/* The state of the search for the proxy clips of one original roll. */
struct proxy_search {
    struct sl *sl;
    const struct sl_production *prod;
    const struct sl_selection *from;
    struct sl_selection *to;
    struct sl_proxy_selection *result;
    struct sl_selection_roll selected;
    struct sl_roll roll;
    size_t listed_roll;         /* the roll whose files are being listed */
    struct sl_name_index files; /* struct stored_file by path, grouped by enum file_group */
    struct sl_proxy_scan *scan;
    struct sl_card_item item;           /* the file, or folder of frames, that was listed last */
    struct sl_name_index without_proxy; /* paths of clips without a proxy */
    bool found, selects_each_file;
    bool is_awaited; /* so it is no fault if the roll cannot be listed yet */
};

void sl_proxy_selection_clear(struct sl_proxy_selection *s)
{
    sl_name_index_clear(&s->renames.stored);
    sl_name_index_clear(&s->renames.earlier);
    sl_paged_clear(&s->renames.paths);
}

/* ---- listing a card's original and proxy rolls ---- */

/* Visits the proxy rolls of every offload of this roll's card. *position starts at 0. */
static bool next_proxy_roll(const struct sl_selection *selection, const struct sl_roll *roll,
                            size_t *position, size_t *ret)
{
    const struct sl_view card = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };
    const uint32_t locker = (uint32_t)roll->locker;
    const size_t row =
        sl_name_index_lower_bound(&selection->proxy_rolls, locker, card) + (*position)++;

    return sl_name_index_row_matches(&selection->proxy_rolls, row, locker, card) &&
           sl_name_index_get_value(&selection->proxy_rolls, row, ret);
}

static bool is_proxy_roll(const struct sl_selection *selection, const struct sl_roll *roll)
{
    for (size_t position = 0, index = 0; next_proxy_roll(selection, roll, &position, &index);)
        if (index == roll->index)
            return true;
    return false;
}

static sl_rc index_file(void *search, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct proxy_search *s = search;
    struct stored_file file = { { .is_file = true, .bytes = line->size },
                                s->listed_roll,
                                line->mtime_s };
    struct sl_view path = { line->path, line->path_bytes };
    const uint8_t *slash = memrchr(path.at, '/', path.len);

    /* Skip hidden files: they belong to an operating system ("._C0001.MP4"), or are in its
     * trash. */
    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0' || path.at[0] == '.' ||
        memmem(path.at, path.len, "/.", 2) != NULL)
        return SL_OK;
    memcpy(&file.info.hash_prefix, line->sha256, sizeof file.info.hash_prefix);
    if (s->listed_roll != s->roll.index)
        return sl_name_index_add(&s->files, PROXY_ROLL_FILES, path, &file, err);
    const bool frame = slash != NULL && sl_clip_parts_is_frame(path);
    if (frame)
        path.len = (size_t)(slash - path.at);
    if (path.len == s->item.path_bytes && memcmp(path.at, s->item.path, path.len) == 0)
        return SL_OK;
    s->item.type = frame ? SL_CARD_FOLDER : SL_CARD_FILE;
    s->item.stamp.size = line->size;
    s->item.path_bytes = path.len;
    memcpy(s->item.path, path.at, path.len);
    s->item.path[path.len] = '\0';
    sl_proxy_scan_add_if_media(s->scan, &s->item);
    return sl_name_index_add(&s->files, frame ? FRAME_FOLDERS : ORIGINAL_FILES, path, &file, err);
}

/* If the roll is damaged or not uploaded yet, collects the files that can be listed and sets
 * *list_error. */
static sl_rc collect_roll_files(struct proxy_search *s, const struct sl_roll *roll,
                                struct sl_err *list_error, struct sl_err *err)
{
    const struct sl_restore_args args =
        sl_restore_setup_args(s->sl, s->prod, s->from->journal, roll);

    s->listed_roll = roll->index;
    const sl_rc rc = sl_restore_list_files(&args, index_file, s, list_error);
    list_error->rc = rc; /* A listing that succeeds may leave a harmless error there. */
    return rc == SL_E_CANCELLED || rc == SL_E_SYSTEM ? sl_fail_from(err, rc, list_error) : SL_OK;
}

/* Abroad, the end of an original comes long after its proxy clips. */
static bool is_left_unfinished(const struct sl_journal *j, const struct sl_roll *roll)
{
    return sl_missing_parts_is_unfinished(roll) && !sl_journal_is_only_from_parcels(j) &&
           !sl_missing_parts_are_given_up(j, roll) && !sl_missing_parts_has_whole_namesake(j, roll);
}

static sl_rc build_file_index(struct proxy_search *s, struct sl_err *err)
{
    struct sl_err list_error = { 0 };
    bool has_proxy_roll = false;

    for (size_t position = 0, index = 0; next_proxy_roll(s->from, &s->roll, &position, &index);) {
        const struct sl_roll proxies = sl_journal_roll_at(s->from->journal, index);
        /* An unreadable proxy roll needs no message here, because each clip without a proxy gets a
         * warning later. */
        struct sl_err ignored = { 0 };
        if (proxies.revoked != s->roll.revoked)
            continue;
        has_proxy_roll |= strcmp(proxies.name, s->roll.name) == 0;
        SL_TRY(collect_roll_files(s, &proxies, &ignored, err));
    }
    SL_TRY(collect_roll_files(s, &s->roll, &list_error, err));
    if (s->is_awaited)
        list_error.rc = SL_OK;
    else if (list_error.rc == SL_OK && !has_proxy_roll && s->selected.all_files &&
             is_left_unfinished(s->from->journal, &s->roll))
        s->to->lacking_roll = s->roll;
    s->found = has_proxy_roll || list_error.rc != SL_OK;
    /* An unreadable original is not reported if it has a proxy roll, because originals are often
     * uploaded much later. */
    if (list_error.rc != SL_OK && !has_proxy_roll) {
        (void)sl_fail_as(&s->result->list_error, list_error.rc,
                         SL_TAG("roll-unreadable", .roll = s->roll.name, .cause = &list_error),
                         _("cannot list roll '%s': %s"), s->roll.name, list_error.text);
        sl_warn(s->sl, SL_CAUSE(&s->result->list_error), "%s", s->result->list_error.text);
    }
    return sl_name_index_build(&s->files, err);
}

/* ---- choosing each clip's proxy ---- */

static bool is_path_selected(const struct proxy_search *s, const char *path)
{
    bool selected = s->selected.all_files;

    for (size_t len = strlen(path); len > 0 && !selected; len--)
        selected = (path[len] == '\0' || path[len] == '/') &&
                   sl_name_index_has(&s->from->paths, s->selected.group,
                                     (struct sl_view){ (const uint8_t *)path, len });
    return selected;
}

static sl_rc select_file(struct proxy_search *s, const char *path, const struct stored_file *file,
                         struct sl_err *err)
{
    const struct sl_roll roll = sl_journal_roll_at(s->from->journal, file->roll);

    s->found = true;
    return sl_selection_add_path(s->to, &roll, sl_view_of(path), &file->info, err);
}

static sl_rc note_earlier_proxy(struct proxy_search *s, const char *path,
                                const struct stored_file *file, struct sl_err *err)
{
    const struct sl_restore_earlier_proxy earlier = { file->info.bytes, file->info.hash_prefix,
                                                      file->mtime_s };

    return sl_name_index_add(&s->result->renames.earlier, (uint32_t)s->roll.locker,
                             sl_view_of(path), &earlier, err);
}

static bool has_namesake(const struct proxy_search *s)
{
    char second[SL_ROLL_NAME_TEXT + 2];
    struct sl_roll found;

    (void)snprintf(second, sizeof second, "%.*s~2", (int)strcspn(s->roll.name, "~"), s->roll.name);
    return sl_journal_find_roll(s->from->journal, s->roll.locker, sl_view_of(second), &found);
}

/* Two cards can share a roll name, so a proxy must equal the card's file `source`, or belong to the
 * same offload. A file that was shrunk from `source` has its time. */
static bool is_proxy_of(const struct proxy_search *s, const struct stored_file *proxy,
                        const struct stored_file *source)
{
    if (source != NULL && proxy->info.hash_prefix == source->info.hash_prefix)
        return true;
    const bool is_shrunk = source != NULL && proxy->mtime_s == source->mtime_s &&
                           proxy->info.bytes != source->info.bytes;
    /* After a stop, the suffixes of a card's rolls no longer match. The card's own file is then the
     * better choice, unless it may not have arrived. */
    if (strcmp(sl_journal_roll_at(s->from->journal, proxy->roll).name, s->roll.name) != 0)
        return is_shrunk && sl_journal_is_only_from_parcels(s->from->journal);
    return source == NULL || is_shrunk || !has_namesake(s);
}

/* Looks in the proxy rolls for `name` with any extension of its kind. `source` is NULL for a clip
 * that has no proxy on the card. The same offload's proxy roll is preferred. */
static bool find_in_proxy_rolls(const struct proxy_search *s, const char *name,
                                const struct stored_file *source,
                                char path[SL_NAME_INDEX_NAME_MAX + 1], struct stored_file *ret)
{
    const struct sl_view stem = { (const uint8_t *)name, (size_t)(strrchr(name, '.') - name) + 1 };
    size_t best = SIZE_MAX;

    for (size_t row = sl_name_index_lower_bound(&s->files, PROXY_ROLL_FILES, stem);
         row < s->files.count; row++) {
        if (sl_name_index_get_name(&s->files, row, path) < stem.len ||
            memcmp(path, name, stem.len) != 0)
            break;
        (void)sl_name_index_get_value(&s->files, row, ret);
        const struct sl_roll roll = sl_journal_roll_at(s->from->journal, ret->roll);
        if (strchr(path + stem.len, '.') == NULL &&
            sl_proxy_pairs_is_audio(path) == sl_proxy_pairs_is_audio(name) &&
            is_proxy_of(s, ret, source) && !sl_proxy_versions_is_replaced(s->from, &roll, path) &&
            (best == SIZE_MAX || strcmp(roll.name, s->roll.name) == 0))
            best = row;
    }
    return best != SIZE_MAX && sl_name_index_get_name(&s->files, best, path) > 0 &&
           sl_name_index_get_value(&s->files, best, ret);
}

static sl_rc select_camera_proxy(struct proxy_search *s, const struct sl_proxy_pair *clip,
                                 const struct stored_file *file, struct sl_err *err)
{
    struct sl_restore_renames *renames = &s->result->renames;
    char path[SL_NAME_INDEX_NAME_MAX + 1];
    struct stored_file other;

    /* The camera's proxy clip keeps its own path if that is already the path it would have in a
     * proxy roll, or if another file has that path. */
    if (clip->roll_path == NULL || strcasecmp(clip->roll_path, clip->proxy) == 0 ||
        sl_name_index_has(&s->files, ORIGINAL_FILES, sl_view_of(clip->roll_path)) ||
        find_in_proxy_rolls(s, clip->roll_path, NULL, path, &other))
        return select_file(s, clip->proxy, file, err);
    const struct sl_restore_rename to = { renames->paths.len, strlen(clip->roll_path) };
    SL_TRY(sl_paged_append(&renames->paths, clip->roll_path, to.bytes, err));
    SL_TRY(sl_name_index_add(&renames->stored, (uint32_t)s->roll.index, sl_view_of(clip->proxy),
                             &to, err));
    return select_file(s, clip->roll_path, file, err);
}

static sl_rc select_proxy_for_clip(struct proxy_search *s, const struct sl_proxy_pair *clip,
                                   struct sl_err *err)
{
    char path[SL_NAME_INDEX_NAME_MAX + 1];
    struct stored_file from_camera = { 0 }, uploaded;
    const bool paired = clip->proxy != NULL;

    if (!is_path_selected(s, clip->path) && !(paired && is_path_selected(s, clip->proxy)))
        return SL_OK;
    if (paired) {
        const size_t row =
            sl_name_index_lower_bound(&s->files, ORIGINAL_FILES, sl_view_of(clip->proxy));
        SL_TRY(sl_name_index_check_io_error(&s->files, err));
        (void)sl_name_index_get_value(&s->files, row, &from_camera);
        sl_name_index_mark_deleted(&s->files, row);
    }
    if (clip->roll_path != NULL &&
        find_in_proxy_rolls(s, clip->roll_path, paired ? &from_camera : NULL, path, &uploaded)) {
        if (paired)
            SL_TRY(note_earlier_proxy(s, path, &from_camera, err));
        return select_file(s, path, &uploaded, err);
    }
    if (paired)
        return select_camera_proxy(s, clip, &from_camera, err);
    return sl_proxy_pairs_is_proxy(clip->path)
               ? SL_OK
               : sl_name_index_add(&s->without_proxy, 0, sl_view_of(clip->path), NULL, err);
}

/* A proxy roll has a copy of the sound at its own path, or a smaller one in the folder "Proxy". */
static sl_rc select_sound(struct proxy_search *s, const char *original,
                          const struct stored_file *file, struct sl_err *err)
{
    const char *slash = strrchr(original, '/'), *name = slash != NULL ? slash + 1 : original;
    char shrunk[SL_NAME_INDEX_NAME_MAX + sizeof SL_PROXY_FOLDER "/"];
    char path[SL_NAME_INDEX_NAME_MAX + 1];
    struct stored_file proxy;

    const int length = snprintf(shrunk, sizeof shrunk, "%.*s" SL_PROXY_FOLDER "/%s",
                                (int)(name - original), original, name);
    if ((find_in_proxy_rolls(s, original, file, path, &proxy) && strcmp(path, original) == 0) ||
        ((size_t)length < sizeof shrunk && find_in_proxy_rolls(s, shrunk, file, path, &proxy)))
        return select_file(s, path, &proxy, err);
    return select_file(s, original, file, err);
}

/* Selects sound files, and proxy clips whose originals are on the camera's other card. */
static sl_rc select_unpaired_files(struct proxy_search *s, struct sl_err *err)
{
    const size_t frames = sl_name_index_lower_bound(&s->files, FRAME_FOLDERS, sl_view_of(""));
    const size_t end = sl_name_index_lower_bound(&s->files, PROXY_ROLL_FILES, sl_view_of(""));
    char path[SL_NAME_INDEX_NAME_MAX + 1];
    struct stored_file file;

    for (size_t row = 0; row < end; row++) {
        (void)sl_name_index_get_name(&s->files, row, path);
        if (!sl_name_index_get_value(&s->files, row, &file) || !is_path_selected(s, path))
            continue;
        if (row >= frames)
            SL_TRY(sl_name_index_add(&s->without_proxy, 0, sl_view_of(path), NULL, err));
        else if (sl_proxy_pairs_is_audio(path))
            SL_TRY(select_sound(s, path, &file, err));
        else if (sl_proxy_pairs_is_proxy(path))
            SL_TRY(select_file(s, path, &file, err));
    }
    return SL_OK;
}

static sl_rc warn_of_missing_proxies(struct proxy_search *s, struct sl_err *err)
{
    char path[SL_NAME_INDEX_NAME_MAX + 1];

    SL_TRY(sl_name_index_build(&s->without_proxy, err));
    if (!s->found && (s->selected.all_files || s->without_proxy.count == 0)) {
        sl_warn(s->sl, SL_TAG("no-proxy", .file = s->roll.name),
                s->selected.all_files ? _("roll '%s' has no proxy clips")
                                      : _("the chosen files of roll '%s' have no proxy clips"),
                s->roll.name);
        return SL_OK;
    }
    for (size_t row = 0; row < s->without_proxy.count; row++) {
        (void)sl_name_index_get_name(&s->without_proxy, row, path);
        sl_warn(s->sl, SL_TAG("no-proxy", .file = sl_printable(path).text),
                _("roll '%s' has no proxy clip for '%s'"), s->roll.name, sl_printable(path).text);
    }
    return sl_name_index_check_io_error(&s->without_proxy, err);
}

static sl_rc select_proxies_for_roll(struct proxy_search *s, struct sl_proxy_pairs *clips,
                                     struct sl_err *err)
{
    SL_TRY(sl_proxy_scan_new(&s->scan, err));
    SL_TRY(build_file_index(s, err));
    SL_TRY(sl_proxy_pairs_find(s->scan, clips, err));
    for (size_t i = 0; i < clips->count; i++)
        SL_TRY(select_proxy_for_clip(s, &clips->at[i], err));
    SL_TRY(select_unpaired_files(s, err));
    return warn_of_missing_proxies(s, err);
}

static sl_rc note_if_replaced(void *search, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct proxy_search *s = search;
    struct stored_file file = { .info = { .is_file = true, .bytes = line->size },
                                .roll = s->roll.index,
                                .mtime_s = line->mtime_s };
    char path[SL_PATH_MAX + 1];

    (void)snprintf(path, sizeof path, "%.*s", (int)line->path_bytes, (const char *)line->path);
    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0' ||
        !is_path_selected(s, path))
        return SL_OK;
    memcpy(&file.info.hash_prefix, line->sha256, sizeof file.info.hash_prefix);
    if (!sl_proxy_versions_is_replaced(s->from, &s->roll, path))
        return sl_name_index_add(&s->files, PROXY_ROLL_FILES, sl_view_of(path), &file, err);
    s->selects_each_file = true;
    return note_earlier_proxy(s, path, &file, err);
}

/* If a later roll replaces some of the selected files, this selects the others one by one. A roll
 * that cannot be listed stays as it is, so that its restore reports the failure. */
static sl_rc select_files_not_replaced(struct proxy_search *s, struct sl_err *err)
{
    const struct sl_restore_args args =
        sl_restore_setup_args(s->sl, s->prod, s->from->journal, &s->roll);
    char path[SL_NAME_INDEX_NAME_MAX + 1];
    struct sl_err ignored = { 0 };
    struct stored_file file;

    if (sl_restore_list_files(&args, note_if_replaced, s, &ignored) != SL_OK)
        s->selects_each_file = false;
    SL_TRY(sl_name_index_build(&s->files, err));
    for (size_t row = 0; s->selects_each_file && row < s->files.count; row++) {
        (void)sl_name_index_get_name(&s->files, row, path);
        (void)sl_name_index_get_value(&s->files, row, &file);
        SL_TRY(select_file(s, path, &file, err));
    }
    return SL_OK;
}

static sl_rc copy_proxy_roll_selection(struct proxy_search *s, struct sl_err *err)
{
    const struct sl_name_index *paths = &s->from->paths;
    const size_t end = sl_name_index_lower_bound(paths, s->selected.group + 1, sl_view_of(""));
    struct stored_file file = { .roll = s->roll.index };
    char path[SL_NAME_INDEX_NAME_MAX + 1];

    /* Of a card that was offloaded twice, only single files can be left out as duplicates. From
     * parcels both come, because the later one may not have arrived. */
    s->selects_each_file =
        s->roll.complete && has_namesake(s) && !sl_journal_is_only_from_parcels(s->from->journal);
    if (s->selects_each_file || s->from->proxy_versions.count > 0)
        SL_TRY(select_files_not_replaced(s, err));
    if (s->selects_each_file)
        return SL_OK;
    if (s->selected.all_files)
        return sl_selection_add_roll(s->to, &s->roll, err);
    for (size_t row = sl_name_index_lower_bound(paths, s->selected.group, sl_view_of(""));
         row < end; row++) {
        (void)sl_name_index_get_name(paths, row, path);
        if (sl_name_index_get_value(paths, row, &file.info))
            SL_TRY(select_file(s, path, &file, err));
    }
    return SL_OK;
}

struct sl_restore_renames sl_proxy_selection_empty_renames(struct sl_pager *pager)
{
    return (struct sl_restore_renames){
        .stored = sl_name_index_new(pager, sizeof(struct sl_restore_rename)),
        .paths.pager = pager,
        .earlier = sl_name_index_new(pager, sizeof(struct sl_restore_earlier_proxy)),
        .stand_ins = sl_name_index_new(pager, sizeof(struct sl_restore_earlier_proxy)),
    };
}

static struct proxy_search new_search(struct sl *sl, const struct sl_production *prod,
                                      const struct sl_selection *from, struct sl_selection *to,
                                      struct sl_proxy_selection *result,
                                      struct sl_selection_roll selected)
{
    return (struct proxy_search){
        .sl = sl,
        .prod = prod,
        .from = from,
        .to = to,
        .result = result,
        .selected = selected,
        .roll = sl_journal_roll_at(from->journal, selected.roll),
        .files = sl_name_index_new(from->pager, sizeof(struct stored_file)),
        .without_proxy = sl_name_index_new(from->pager, 0),
    };
}

static sl_rc run_and_end_search(struct proxy_search *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(proxy_pairs) clips = { 0 };

    SL_TRY(sl_selection_io_status(s->from, err));
    const sl_rc rc = is_proxy_roll(s->from, &s->roll) ? copy_proxy_roll_selection(s, err)
                                                      : select_proxies_for_roll(s, &clips, err);
    sl_proxy_scan_free(s->scan);
    sl_name_index_clear(&s->files);
    sl_name_index_clear(&s->without_proxy);
    return rc;
}

sl_rc sl_proxy_selection_warn_of_clips_without(struct sl *sl, const struct sl_production *prod,
                                               const struct sl_selection *selection, size_t index,
                                               bool *holds_proxies, struct sl_err *err)
{
    SL_AUTO_CLEAR(selection) found = sl_selection_empty(selection->pager);
    SL_AUTO_CLEAR(proxy_selection) unused = { .renames = sl_proxy_selection_empty_renames(
                                                  selection->pager) };
    const struct sl_selection_roll whole = { .roll = index, .all_files = true };
    struct proxy_search s = new_search(sl, prod, selection, &found, &unused, whole);

    s.is_awaited = true;
    SL_TRY(run_and_end_search(&s, err));
    *holds_proxies = false;
    for (size_t i = 0; i < found.rolls.count; i++)
        *holds_proxies |= sl_selection_roll_at(&found, i).roll == index;
    return SL_OK;
}

sl_rc sl_proxy_selection_swap_in_proxies(struct sl *sl, const struct sl_production *prod,
                                         struct sl_selection *selection,
                                         struct sl_proxy_selection *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(selection) proxies = sl_selection_empty(selection->pager);

    ret->renames = sl_proxy_selection_empty_renames(selection->pager);
    for (size_t i = 0; i < selection->rolls.count; i++) {
        struct proxy_search s =
            new_search(sl, prod, selection, &proxies, ret, sl_selection_roll_at(selection, i));
        SL_TRY(run_and_end_search(&s, err));
    }
    SL_TRY(sl_name_index_build(&ret->renames.stored, err));
    SL_TRY(sl_name_index_build(&ret->renames.earlier, err));
    if (proxies.rolls.count == 0 && ret->list_error.rc != SL_OK)
        return sl_fail_from(err, ret->list_error.rc, &ret->list_error);
    if (proxies.rolls.count == 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("no-proxies"),
                          _("there are no proxy clips of this footage\n"
                            "  to restore the originals, leave out --proxies"));
    proxies.proxies = proxies.in_folders = true;
    proxies.renames = &ret->renames;
    proxies.journal = SL_TAKE(selection->journal);
    sl_selection_clear(selection);
    *selection = proxies;
    proxies = sl_selection_empty(selection->pager);
    return sl_selection_finish(sl, prod, selection, err);
}
