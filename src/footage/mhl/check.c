/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares each file with the open MHL histories (those from the card's root down to the current
 * folder), and reports altered, missing and new files.
 */
#include "mhl/check.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/camera_index.h"
#include "mhl/internal.h"
#include "mhl/paths.h"
#include "mhl/text.h"

sl_rc sl_mhl_check_new(const struct sl_mhl_check_args *args, struct sl_mhl_check **ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(mhl_check) *c = calloc(1, sizeof *c);

    SL_TRY(sl_check_alloc(c, err));
    struct sl_pager *pager = args->locations->pager;
    c->findings = (struct sl_mhl_finding_sink){ .on_finding = args->on_finding,
                                                .ctx = args->ctx,
                                                .pager = pager };
    c->env = (struct sl_mhl_check_env){ .card = args->card,
                                        .os = args->os,
                                        .locations = args->locations,
                                        .pager = pager,
                                        .head = args->head,
                                        .xml = &c->xml,
                                        .on_reread = args->on_reread,
                                        .ctx = args->ctx };
    c->xml = (struct sl_xml_parser){ .check_cancel = args->check_cancel, .ctx = args->ctx };
    c->reads_all = args->reads_all;
    if (args->os->random(args->os->self, c->env.key, sizeof c->env.key) != 0)
        return sl_fail_errno(err, _("cannot get random bytes"));
    c->moved = sl_mhl_moved_new(&c->env);
    c->unreadable = sl_mhl_index_new(pager, c->env.key);
    c->path = sl_buf_upto(SL_PATH_MAX);
    c->folders.may_omit_hashes = true;
    c->folders.spill = pager->spill;
    SL_TRY(sl_digest_set_new(&c->env.hashes, err));
    SL_TRY(sl_digest_set_new(&c->folders.set, err));
    SL_TRY(sl_mhl_raise_roots_for_dot_dot_paths(&c->env, args->locations, err));
    sl_mhl_locations_sort(args->locations);
    *ret = SL_TAKE(c);
    return SL_OK;
}

void sl_mhl_check_free(struct sl_mhl_check *c)
{
    if (c == NULL)
        return;
    for (size_t i = 0; i < c->count; i++)
        sl_mhl_history_free(c->histories[i]);
    free(c->histories);
    sl_xml_parser_clear(&c->xml);
    sl_digest_set_free(c->env.hashes);
    sl_mhl_folders_clear(&c->folders);
    sl_mhl_index_clear(&c->unreadable);
    sl_mhl_moved_clear(&c->moved);
    sl_buf_clear(&c->path);
    free(c);
}

/* ---- opening and closing MHL histories ---- */

/* Returns whether `path` or one of its parent folders could not be read. */
static bool is_in_unreadable_folder(struct sl_mhl_check *c, struct sl_view path)
{
    while (c->unreadable.count > 0 && path.len > 0) {
        if (sl_mhl_index_has_path(&c->unreadable, path))
            return true;
        path.len -= sl_mhl_path_basename(path).len;
        path.len -= path.len > 0; /* This removes the trailing slash. */
    }
    return false;
}

/* Returns whether a path is exempt from the check. A manifest's ignore patterns do not apply to a
 * file for which a hash is recorded, because a pattern could then hide an altered clip. The default
 * patterns always apply, because macOS rewrites ".DS_Store". */
static bool is_entry_ignored(const struct sl_mhl_history *h, const struct sl_mhl_entry *entry,
                             struct sl_view relative, bool is_folder)
{
    static const struct sl_mhl_ignore default_patterns;
    bool has_hash =
        entry != NULL && (entry->hash_mask != 0 || entry->has_unparsed_hash || entry->failed);

    return sl_mhl_ignore_matches(has_hash ? &default_patterns : &h->ignore, relative, is_folder);
}

/* On a disk that is not formatted for a Mac, macOS stores extra attributes in a sidecar file
 * ("._c.mov" next to "c.mov"), which it may rewrite or delete at any time. A larger file than this
 * does not count as a sidecar. */
#define MAC_SIDECAR_BYTES_MAX (UINT64_C(17) << 20)

static sl_rc is_mac_sidecar(struct sl_mhl_check *c, struct sl_mhl_history *h,
                            const struct sl_mhl_entry *entry, struct sl_view relative, bool *ret,
                            struct sl_err *err)
{
    const struct sl_view name = sl_mhl_path_basename_any_slash(relative);
    SL_AUTO_CLEAR(buf) main_path = sl_buf_upto(relative.len);
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)3 * SL_PATH_MAX);
    SL_AUTO_CLEAR(buf) normalized = sl_buf_upto((size_t)3 * SL_PATH_MAX * SL_MHL_PATH_GROWTH_MAX);

    *ret = false;
    if (name.len < 3 || memcmp(name.at, "._", 2) != 0 ||
        sl_mhl_index_max_file_size(&h->files, entry) > MAC_SIDECAR_BYTES_MAX)
        return SL_OK;
    SL_TRY(sl_buf_put(&main_path, (struct sl_view){ relative.at, relative.len - name.len }, err));
    SL_TRY(sl_buf_put(&main_path, (struct sl_view){ name.at + 2, name.len - 2 }, err));
    /* A "._" file counts as a sidecar if its main file is a hidden system file (".Trashes"), or is
     * listed in a manifest and so is checked separately. */
    *ret = name.at[2] == '.' || sl_mhl_index_ever_had_path(&h->files, sl_buf_view(&main_path));
    if (*ret)
        return SL_OK;
    SL_TRY(sl_mhl_history_full_path(h, sl_buf_view(&main_path), &path, err));
    SL_TRY(sl_mhl_path_normalize(sl_buf_view(&path), &normalized, err));
    SL_AUTO_FD main_file = {
        .os = c->env.os, .fd = sl_card_open_path(c->env.card, sl_buf_view(&normalized), O_NONBLOCK)
    };
    *ret = main_file.fd >= 0;
    return SL_OK;
}

/* Sets *ret if the absence of a listed file is not an error: an ignore pattern covers it, or it is
 * a sidecar file that macOS may have deleted. */
static sl_rc may_be_absent(struct sl_mhl_check *c, struct sl_mhl_history *h,
                           struct sl_mhl_index *idx, const struct sl_mhl_entry *entry,
                           struct sl_view relative, bool *ret, struct sl_err *err)
{
    const bool is_folder = idx == &h->contents;

    *ret =
        idx != &h->references && is_entry_ignored(h, is_folder ? NULL : entry, relative, is_folder);
    return *ret || idx != &h->files ? SL_OK : is_mac_sidecar(c, h, entry, relative, ret, err);
}

/* A missing file may have been moved. If its content can be identified, the report is deferred
 * until the whole card has been read. */
static sl_rc note_missing(struct sl_mhl_check *c, const struct sl_mhl_index *idx,
                          const struct sl_mhl_entry *entry, struct sl_view path, struct sl_err *err)
{
    struct sl_mhl_content_id content_id;
    bool deferred = false;

    if (sl_mhl_index_get_content_id(idx, entry, &content_id))
        SL_TRY(sl_mhl_moved_add_missing(&c->moved, path, &content_id, &deferred, err));
    return deferred ? SL_OK : sl_mhl_report_finding(&c->findings, SL_MHL_MISSING, path, "", err);
}

/* Reports the entries of one of the history's indexes that were not found on the card. */
static sl_rc report_unseen_entries(struct sl_mhl_check *c, struct sl_mhl_history *h,
                                   struct sl_mhl_index *idx, enum sl_mhl_finding finding,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)3 * SL_PATH_MAX);
    const bool is_folder_index = idx == &h->contents;

    for (uint32_t number = 1; number <= idx->count; number++) {
        const struct sl_mhl_entry entry = sl_mhl_index_get_entry(idx, number);
        SL_AUTO_CLEAR(buf) relative = { 0 };
        bool optional = false;
        if (entry.seen || entry.obsolete || entry.explained)
            continue;
        SL_TRY(sl_mhl_index_get_path(idx, &entry, &relative, err));
        SL_TRY(may_be_absent(c, h, idx, &entry, sl_buf_view(&relative), &optional, err));
        SL_TRY(sl_mhl_history_full_path(h, sl_buf_view(&relative), &path, err));
        bool unreadable = is_in_unreadable_folder(c, sl_buf_view(&path));
        if (unreadable && is_folder_index)
            continue;
        if (!optional && unreadable)
            SL_TRY(sl_mhl_report_finding(&c->findings, SL_MHL_UNCOMPARED, sl_buf_view(&path),
                                         _("the file's folder cannot be read"), err));
        else if (!optional && idx == &h->files)
            SL_TRY(note_missing(c, idx, &entry, sl_buf_view(&path), err));
        else if (!optional)
            SL_TRY(sl_mhl_report_finding(&c->findings, finding, sl_buf_view(&path), "", err));
        for (size_t k = 0; k < c->count; k++)
            sl_mhl_folders_mute_parent_findings(c->histories[k], sl_buf_view(&path));
    }
    return SL_OK;
}

static uint64_t count_hash_table_probes(const struct sl_mhl_history *h)
{
    return h->files.paths.probes + h->manifest_names.paths.probes + h->references.paths.probes +
           h->contents.paths.probes + h->structures.paths.probes;
}

/* Reports a history's missing files and altered folders, once. The walk must have left the
 * history's folder and all its subfolders. */
static sl_rc report_history_differences(struct sl_mhl_check *c, struct sl_mhl_history *h,
                                        struct sl_err *err)
{
    const uint64_t *found = c->findings.counts.found;

    if (h->reported)
        return SL_OK;
    h->reported = true;
    SL_TRY(report_unseen_entries(c, h, &h->files, SL_MHL_MISSING, err));
    SL_TRY(report_unseen_entries(c, h, &h->references, SL_MHL_MANIFEST_MISSING, err));
    const uint64_t before = found[SL_MHL_MISSING] + found[SL_MHL_FOLDER_ALTERED];
    /* A missing folder is reported only if it was empty; otherwise its files were reported
     * above. */
    SL_TRY(report_unseen_entries(c, h, &h->contents, SL_MHL_MISSING, err));
    SL_TRY(sl_mhl_folders_report_altered(c, h, err));
    h->folders_differ = found[SL_MHL_MISSING] + found[SL_MHL_FOLDER_ALTERED] > before;
    return SL_OK;
}

static sl_rc finish_deepest_history(struct sl_mhl_check *c, struct sl_err *err)
{
    SL_TRY(report_history_differences(c, c->histories[c->count - 1], err));
    SL_AUTO_FREE(mhl_history) *h = c->histories[--c->count];
    c->probes += count_hash_table_probes(h);
    return SL_OK;
}

sl_rc sl_mhl_check_report_finished_folders(struct sl_mhl_check *c, struct sl_view next_path,
                                           struct sl_err *err)
{
    struct sl_view relative;

    SL_TRY(sl_mhl_folders_finish_outside(c, next_path, err));
    for (size_t i = c->count; i-- > 0;)
        if (next_path.len == 0 ||
            !sl_mhl_history_covers_path(c->histories[i], next_path, &relative))
            SL_TRY(report_history_differences(c, c->histories[i], err));
    return sl_pager_status(c->env.pager, err);
}

/* Closes the open folders and MHL histories that do not contain `path`. */
static sl_rc finish_histories_outside(struct sl_mhl_check *c, struct sl_view path,
                                      struct sl_err *err)
{
    struct sl_view relative;

    SL_TRY(sl_mhl_folders_finish_outside(c, path, err));
    while (c->count > 0 && !sl_mhl_history_covers_path(c->histories[c->count - 1], path, &relative))
        SL_TRY(finish_deepest_history(c, err));
    return SL_OK;
}

/* Loads the checksum manifests that belong to this folder, if it has any. */
static sl_rc open_history_if_present(struct sl_mhl_check *c, struct sl_view path,
                                     struct sl_err *err)
{
    SL_AUTO_FREE(mhl_history) *h = NULL;
    const struct sl_mhl_location *locations = NULL;
    struct sl_view root = sl_mhl_path_is_dot(path) ? (struct sl_view){ path.at, 0 } : path;
    void *at = c->histories;

    bool head_known = root.len == 0 && c->env.head.generations > 0;
    if (sl_mhl_locations_in_folder(c->env.locations, root, &locations) == 0 && !head_known)
        return SL_OK;
    SL_TRY(sl_array_grow(&at, c->count, &c->capacity, sizeof(struct sl_mhl_history *), err));
    c->histories = at;
    c->env.parents = c->histories;
    c->env.parent_count = c->count;
    SL_TRY(sl_mhl_history_load(&c->env, root, &c->findings, &h, err));
    c->histories[c->count++] = SL_TAKE(h);
    return SL_OK;
}

/* Manifests may spell `path` differently (backslashes, decomposed accents). Their records are
 * applied to `path`, unless another file on the card matches those spellings too. */
static sl_rc merge_path_spellings(struct sl_mhl_check *c, struct sl_view path, bool is_folder,
                                  struct sl_err *err)
{
    bool is_unique = false;

    SL_TRY(sl_mhl_is_spelling_unique(c->env.locations, path, &is_unique, err));
    for (size_t i = 0; i < c->count && is_unique; i++) {
        struct sl_mhl_history *h = c->histories[i];
        struct sl_view relative;
        if (!sl_mhl_history_covers_path(h, path, &relative))
            continue;
        SL_TRY(sl_mhl_index_merge_spellings(is_folder ? &h->contents : &h->files, relative, err));
        if (is_folder)
            SL_TRY(sl_mhl_index_merge_spellings(&h->structures, relative, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_check_enter_folder(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    SL_TRY(finish_histories_outside(c, path, err));
    SL_TRY(open_history_if_present(c, path, err));
    SL_TRY(merge_path_spellings(c, path, true, err));
    SL_TRY(sl_mhl_folders_enter(c, path, err));
    return sl_pager_status(c->env.pager, err);
}

sl_rc sl_mhl_check_note_unreadable_folder(struct sl_mhl_check *c, struct sl_view path,
                                          struct sl_err *err)
{
    struct sl_mhl_record r = { .path = path };

    SL_TRY(finish_histories_outside(c, path, err));
    SL_TRY(merge_path_spellings(c, path, true, err));
    SL_TRY(sl_mhl_index_add_record(&c->unreadable, &r, err));
    SL_TRY(sl_mhl_folders_add_unreadable(c, path, err));
    return sl_pager_status(c->env.pager, err);
}

/* ---- comparing each file with the manifests that list it ---- */

sl_rc sl_mhl_check_begin_file_get_hash_kinds(struct sl_mhl_check *c, struct sl_view path,
                                             unsigned *ret, struct sl_err *err)
{
    unsigned needed = 0, all_hashes = 0;
    bool listed = false;

    SL_TRY(finish_histories_outside(c, path, err));
    SL_TRY(merge_path_spellings(c, path, false, err));
    for (size_t i = 0; i < c->count; i++) {
        struct sl_mhl_entry found;
        struct sl_view relative;
        if (!sl_mhl_history_covers_path(c->histories[i], path, &relative))
            continue;
        const struct sl_mhl_entry *entry =
            sl_mhl_index_find(&c->histories[i]->files, relative, &found);
        needed |= entry != NULL && !is_entry_ignored(c->histories[i], entry, relative, false)
                      ? entry->hash_mask
                      : 0;
        listed |= entry != NULL;
        all_hashes |= c->histories[i]->files.hash_mask;
    }
    /* An unlisted file may be a listed one that was moved. If it is read anyway, it is hashed with
     * every algorithm that the manifests use. */
    *ret = listed || !c->reads_all ? needed : all_hashes;
    return sl_pager_status(c->env.pager, err);
}

/* The outcome of comparing a file with one MHL history that lists it. */
struct file_outcome {
    enum sl_mhl_file_result result;
    struct sl_mhl_comparison comparison;
    const char *reason; /* why the file could not be compared */
};

static struct file_outcome compare_file_with_entry(const struct sl_mhl_index *idx,
                                                   const struct sl_mhl_entry *entry, uint64_t size,
                                                   const struct sl_digests *d)
{
    struct file_outcome outcome = { SL_MHL_FILE_UNCOMPARED,
                                    sl_mhl_index_compare_entry(idx, entry, d, &size), "" };

    if (outcome.comparison.differs)
        outcome.result = SL_MHL_FILE_ALTERED;
    else if (outcome.comparison.same)
        outcome.result = SL_MHL_FILE_MATCHES;
    else if (entry->hash_mask != 0)
        outcome.reason = _("the file cannot be read");
    else if (entry->has_unparsed_hash)
        outcome.reason = _("none of the file's checksums is in a supported format");
    else if (entry->failed)
        outcome.reason =
            _("the manifest (MHL) records that this file failed an earlier checksum check");
    else
        outcome.result = entry->existence_only ? SL_MHL_FILE_EXISTS : SL_MHL_FILE_UNHASHED;
    return outcome;
}

/* Returns the result that takes priority when several MHL histories list the same file. */
static enum sl_mhl_file_result more_significant_result(enum sl_mhl_file_result a,
                                                       enum sl_mhl_file_result b)
{
    static const int priority[] = {
        [SL_MHL_FILE_IGNORED] = 0,   [SL_MHL_FILE_NEW] = 1,        [SL_MHL_FILE_EXISTS] = 2,
        [SL_MHL_FILE_UNHASHED] = 3,  [SL_MHL_FILE_UNCOMPARED] = 4, [SL_MHL_FILE_MATCHES] = 5,
        [SL_MHL_FILE_REWRITTEN] = 6, [SL_MHL_FILE_ALTERED] = 7,
    };

    return priority[a] >= priority[b] ? a : b;
}

static sl_rc report_altered_file(struct sl_mhl_check *c, const struct sl_mhl_comparison *comparison,
                                 struct sl_view path, struct sl_err *err)
{
    char manifest[SL_ESCAPED_BYTES(SL_NAME_MAX)], text[sizeof manifest + 100];

    (void)sl_message_escape(sl_view_of(comparison->manifest), manifest, sizeof manifest);
    if (comparison->kind == SL_HASH_COUNT)
        (void)snprintf(text, sizeof text,
                       _("the file's size differs from the checksum manifest '%s'"), manifest);
    else
        (void)snprintf(text, sizeof text, _("%s in '%s'"),
                       sl_mhl_hash_name((enum sl_digest_kind)comparison->kind), manifest);
    return sl_mhl_report_finding(&c->findings, SL_MHL_ALTERED, path, text, err);
}

static sl_rc report_file_outcome(struct sl_mhl_check *c, const struct file_outcome *outcome,
                                 struct sl_view path, struct sl_err *err)
{
    switch (outcome->result) {
    case SL_MHL_FILE_IGNORED: break;
    case SL_MHL_FILE_MATCHES: c->findings.counts.matched++; break;
    case SL_MHL_FILE_EXISTS: c->findings.counts.existed++; break;
    case SL_MHL_FILE_ALTERED: return report_altered_file(c, &outcome->comparison, path, err);
    case SL_MHL_FILE_REWRITTEN:
        return sl_mhl_report_finding(&c->findings, SL_MHL_REWRITTEN, path, "", err);
    case SL_MHL_FILE_NEW: return sl_mhl_report_finding(&c->findings, SL_MHL_NEW, path, "", err);
    case SL_MHL_FILE_UNCOMPARED:
        return sl_mhl_report_finding(&c->findings, SL_MHL_UNCOMPARED, path, outcome->reason, err);
    case SL_MHL_FILE_UNHASHED:
        return sl_mhl_report_finding(&c->findings, SL_MHL_UNHASHED, path, "", err);
    }
    return SL_OK;
}

/* If the card has any manifest, an unlisted file is reported as new, in whichever folder it is. */
static bool has_manifests(const struct sl_mhl_check *c)
{
    return c->env.locations->count > 0 || c->env.head.generations > 0;
}

sl_rc sl_mhl_check_file(struct sl_mhl_check *c, struct sl_view path, uint64_t size,
                        const struct sl_digests *d, enum sl_mhl_file_result *result,
                        struct sl_err *err)
{
    struct file_outcome combined = { .result = SL_MHL_FILE_IGNORED };
    /* This becomes the number of the oldest manifest, in any history, that lists the file. */
    uint32_t first_generation = UINT32_MAX;
    static const struct sl_mhl_ignore default_patterns;
    bool any_match = false;
    bool ignored = !has_manifests(c) || sl_mhl_is_manifest_path(path) ||
                   sl_mhl_ignore_matches(&default_patterns, path, false);

    SL_TRY(finish_histories_outside(c, path, err));
    for (size_t i = c->count; i-- > 0;) {
        struct sl_mhl_entry found;
        struct sl_view relative;
        if (!sl_mhl_history_covers_path(c->histories[i], path, &relative))
            continue;
        struct sl_mhl_entry *entry = sl_mhl_index_find(&c->histories[i]->files, relative, &found);
        if (is_entry_ignored(c->histories[i], entry, relative, false)) {
            ignored = true;
            continue;
        }
        if (entry == NULL)
            continue;
        entry->seen = true;
        sl_mhl_index_store_entry(&c->histories[i]->files, entry);
        struct file_outcome outcome =
            compare_file_with_entry(&c->histories[i]->files, entry, size, d);
        bool is_sidecar = false;
        if (outcome.result == SL_MHL_FILE_ALTERED && size <= MAC_SIDECAR_BYTES_MAX)
            SL_TRY(is_mac_sidecar(c, c->histories[i], entry, relative, &is_sidecar, err));
        if (is_sidecar) {
            ignored = true;
            continue;
        }
        any_match |= outcome.comparison.same;
        if (more_significant_result(outcome.result, combined.result) != combined.result)
            combined = outcome;
        first_generation =
            entry->first_generation < first_generation ? entry->first_generation : first_generation;
    }
    if (combined.result == SL_MHL_FILE_ALTERED && any_match && sl_camera_is_index_file(path, size))
        combined.result = SL_MHL_FILE_REWRITTEN;
    c->findings.counts.added_later +=
        first_generation > 1 && combined.result == SL_MHL_FILE_MATCHES;
    if (combined.result == SL_MHL_FILE_IGNORED && !ignored)
        combined.result = SL_MHL_FILE_NEW;
    *result = combined.result;
    if (has_manifests(c) && !sl_mhl_is_manifest_path(path))
        SL_TRY(sl_mhl_moved_add_present(&c->moved, path, size, d, err));
    SL_TRY(sl_mhl_folders_add_file_to_hash(c, path, d, combined.result, err));
    SL_TRY(sl_pager_status(c->env.pager, err));
    return report_file_outcome(c, &combined, path, err);
}

enum sl_mhl_action sl_mhl_action_for_result(enum sl_mhl_file_result result)
{
    if (result == SL_MHL_FILE_MATCHES)
        return SL_MHL_VERIFIED;
    return result == SL_MHL_FILE_ALTERED || result == SL_MHL_FILE_UNCOMPARED ? SL_MHL_FAILED
                                                                             : SL_MHL_ORIGINAL;
}

sl_rc sl_mhl_check_finish(struct sl_mhl_check *c, struct sl_err *err)
{
    SL_TRY(sl_mhl_folders_finish_outside(c, (struct sl_view){ NULL, 0 }, err));
    while (c->count > 0)
        SL_TRY(finish_deepest_history(c, err));
    SL_TRY(sl_mhl_moved_resolve(&c->moved, &c->env, &c->findings, err));
    return sl_pager_status(c->env.pager, err);
}

const struct sl_mhl_counts *sl_mhl_check_get_counts(const struct sl_mhl_check *c)
{
    return &c->findings.counts;
}

bool sl_mhl_check_has_passed(const struct sl_mhl_check *c)
{
    const struct sl_mhl_counts *counts = &c->findings.counts;

    for (int i = 0; i < SL_MHL_FINDING_COUNT; i++) {
        if (i != SL_MHL_NEW && i != SL_MHL_MOVED && i != SL_MHL_REWRITTEN && counts->found[i] > 0)
            return false;
    }
    return counts->generations + counts->standalone > 0;
}

uint64_t sl_mhl_check_hash_table_probe_count(const struct sl_mhl_check *c)
{
    uint64_t probes = c->probes;

    for (size_t i = 0; i < c->count; i++)
        probes += count_hash_table_probes(c->histories[i]);
    return probes;
}

struct sl_mhl_history *sl_mhl_find_open_history(const struct sl_mhl_check *c, struct sl_view root)
{
    struct sl_view relative;

    for (size_t i = 0; i < c->count; i++)
        if (sl_mhl_history_covers_path(c->histories[i], root, &relative) &&
            sl_mhl_path_is_dot(relative))
            return c->histories[i];
    return NULL;
}

bool sl_mhl_check_get_history(const struct sl_mhl_check *c, struct sl_view root,
                              struct sl_mhl_history_view *ret)
{
    const struct sl_mhl_history *h = sl_mhl_find_open_history(c, root);

    if (h == NULL)
        return false;
    *ret = (struct sl_mhl_history_view){ &h->chain, &h->ignore, h->intact };
    return h->has_chain;
}
