/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the base folder of a classic MHL file's paths: its own folder, or a sibling folder, as some
 * tools write it ("A001.mhl" next to "A001"). The search runs before the manifest is read, and only
 * if none of its files is in its own folder.
 */
#include <ctype.h>
#include <dirent.h>
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "mhl/internal.h"
#include "mhl/paths.h"
#include "mhl/text.h"

#define PIECE_BYTES    (16u << 10)
#define SAMPLES_MAX    8u /* listed paths to look for in each candidate folder */
/* If the manifest has more sibling folders than this, only one that it is named after can be
 * chosen. */
#define FOLDERS_MAX    64u
#define NAMES_PER_READ 16u

struct folder_search {
    const struct sl_mhl_check_env *env;
    /* the manifest's file name, and its folder ("" for the card's root) */
    struct sl_view name, root;
    struct sl_buf samples; /* paths, each ended by NUL */
    size_t sample_count;
    bool in_own_folder; /* a listed file exists in the manifest's own folder */
    size_t folders_seen, matches;
    bool chosen_by_name; /* the manifest is named after the folder chosen so far */
    struct sl_buf *chosen;
};

/* Sets *ret if "folder/path" exists, relative to the manifest's own folder. */
static sl_rc check_file_exists(const struct folder_search *s, struct sl_view folder,
                               struct sl_view path, bool *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) full_path = sl_buf_upto((size_t)8 * SL_PATH_MAX);

    SL_TRY(sl_mhl_path_append(&full_path, s->root, err));
    SL_TRY(sl_mhl_path_append(&full_path, folder, err));
    SL_TRY(sl_mhl_path_append(&full_path, path, err));
    SL_AUTO_FD file = { .os = s->env->os,
                        .fd =
                            sl_card_open_path(s->env->card, sl_buf_view(&full_path), O_NONBLOCK) };
    *ret = file.fd >= 0;
    return SL_OK;
}

/* ---- sampling the manifest's paths ---- */

static sl_rc sample_listed_path(void *ctx, const struct sl_mhl_record *r, struct sl_err *err)
{
    static const struct sl_view nul = { (const uint8_t *)"", 1 }, here = { NULL, 0 };
    struct folder_search *s = ctx;
    SL_AUTO_CLEAR(buf) normalized = sl_buf_upto(r->path.len * SL_MHL_PATH_GROWTH_MAX);

    SL_TRY(sl_mhl_path_normalize(r->path, &normalized, err));
    if (!sl_mhl_path_is_safe(sl_buf_view(&normalized)))
        return SL_OK;
    if (sl_mhl_path_is_safe(r->path))
        SL_TRY(check_file_exists(s, here, r->path, &s->in_own_folder, err));
    if (!s->in_own_folder)
        SL_TRY(check_file_exists(s, here, sl_buf_view(&normalized), &s->in_own_folder, err));
    if (s->in_own_folder)
        return sl_fail(err, SL_E_CANCELLED,
                       _("stopped reading the checksum manifest (MHL): enough records were read"));
    /* A record without a hash is not used as a sample, because nothing would distinguish its clip
     * from a proxy clip of the same name in another folder. */
    if (s->sample_count == SAMPLES_MAX || r->digests.present == 0)
        return SL_OK;
    s->sample_count++;
    SL_TRY(sl_buf_put(&s->samples, sl_buf_view(&normalized), err));
    return sl_buf_put(&s->samples, nul, err);
}

/* Collects sample paths from the manifest, and stops as soon as a listed file exists in the
 * manifest's own folder. Parse errors are ignored here, because history.c reports them later. */
static sl_rc sample_manifest_paths(struct folder_search *s, int fd, bool needs_decoding,
                                   struct sl_err *err)
{
    struct sl_mhl_manifest_callbacks callbacks = { .ctx = s, .on_record = sample_listed_path };
    SL_AUTO_FREE(mhl_manifest) *m = NULL;
    uint8_t piece[PIECE_BYTES];
    struct sl_err parse_err = { 0 };
    ssize_t got = 1;

    SL_TRY(sl_mhl_manifest_parser_new(s->env->xml, &callbacks, &m, err));
    if (needs_decoding)
        sl_mhl_manifest_allow_non_utf8(m);
    for (uint64_t at = 0; got > 0 && at < SL_MHL_MANIFEST_BYTES_MAX; at += (uint64_t)got) {
        got = sl_os_pread_all(s->env->os, fd, piece, sizeof piece, (off_t)at);
        if (got > 0 &&
            sl_mhl_manifest_parse(m, (struct sl_view){ piece, (size_t)got }, &parse_err) != SL_OK)
            break;
    }
    SL_TRY(sl_xml_parser_status(s->env->xml, err));
    return parse_err.rc == SL_E_SYSTEM ? sl_fail_from(err, parse_err.rc, &parse_err) : SL_OK;
}

/* ---- trying the folders next to the manifest ---- */

/* For example, the manifest "A001_2026-11-28.mhl" is named after the folder "A001". */
static bool is_named_after_folder(struct sl_view manifest, struct sl_view name)
{
    return manifest.len > name.len && memcmp(manifest.at, name.at, name.len) == 0 &&
           !isalnum(manifest.at[name.len]);
}

static sl_rc choose_folder_if_it_has_samples(struct folder_search *s, struct sl_view name,
                                             struct sl_err *err)
{
    const char *sample = (const char *)s->samples.at;
    const bool name_matches = is_named_after_folder(s->name, name);
    bool found = false;

    if (++s->folders_seen > FOLDERS_MAX && !name_matches)
        return SL_OK;
    for (size_t i = 0; i < s->sample_count && !found; i++, sample += strlen(sample) + 1)
        SL_TRY(check_file_exists(s, name, sl_view_of(sample), &found, err));
    if (!found)
        return SL_OK;
    s->matches++;
    if (s->chosen_by_name && (!name_matches || name.len < s->chosen->len))
        return SL_OK;
    s->chosen_by_name = name_matches;
    s->chosen->len = 0;
    return sl_buf_put(s->chosen, name, err);
}

static sl_rc find_base_among_sibling_folders(struct folder_search *s, struct sl_err *err)
{
    const struct sl_os *os = s->env->os;
    const struct sl_view folder = s->root.len > 0 ? s->root : SL_MHL_PATH_DOT;
    SL_AUTO_FD dir = { .os = os, .fd = sl_card_open_path(s->env->card, folder, O_DIRECTORY) };
    struct sl_os_entry names[NAMES_PER_READ];
    ssize_t count = 0;

    while (dir.fd >= 0 && (count = os->list(os->self, dir.fd, names, NAMES_PER_READ)) > 0) {
        for (ssize_t i = 0; i < count; i++)
            if (names[i].type == DT_DIR || names[i].type == DT_UNKNOWN)
                SL_TRY(choose_folder_if_it_has_samples(s, sl_view_of(names[i].name), err));
    }
    return SL_OK;
}

/* The manifest may have been moved into the folder that it describes. Its paths then begin with
 * that folder's original name, so this function tries them without their first component. */
static sl_rc try_stripping_path_prefix(struct folder_search *s, struct sl_mhl_base_folder *ret,
                                       struct sl_err *err)
{
    static const struct sl_view here = { NULL, 0 };
    const char *sample = (const char *)s->samples.at;

    for (size_t i = 0; i < s->sample_count && !ret->is_path_prefix;
         i++, sample += strlen(sample) + 1) {
        const char *slash = strchr(sample, '/');
        if (slash == NULL)
            continue;
        SL_TRY(check_file_exists(s, here, sl_view_of(slash + 1), &ret->is_path_prefix, err));
        ret->folder.len = 0;
        if (ret->is_path_prefix)
            SL_TRY(sl_buf_put(&ret->folder,
                              (struct sl_view){ (const uint8_t *)sample, (size_t)(slash - sample) },
                              err));
    }
    return SL_OK;
}

sl_rc sl_mhl_find_base_folder(const struct sl_mhl_check_env *env, struct sl_view manifest, int fd,
                              bool needs_decoding, struct sl_mhl_base_folder *ret,
                              struct sl_err *err)
{
    const struct sl_view name = sl_mhl_path_basename(manifest);
    const size_t dir_len = manifest.len - name.len;
    struct folder_search s = { .env = env,
                               .name = name,
                               .samples = sl_buf_upto((size_t)SAMPLES_MAX * (SL_PATH_MAX + 1)),
                               .chosen = &ret->folder };

    ret->folder.len = 0;
    ret->is_path_prefix = false;
    s.root = (struct sl_view){ manifest.at, dir_len > 0 ? dir_len - 1 : 0 };
    sl_rc rc = sample_manifest_paths(&s, fd, needs_decoding, err);
    if (rc == SL_OK && !s.in_own_folder && s.sample_count > 0)
        rc = find_base_among_sibling_folders(&s, err);
    if (!s.chosen_by_name && (s.matches != 1 || s.folders_seen > FOLDERS_MAX))
        ret->folder.len = 0;
    if (rc == SL_OK && !s.in_own_folder && s.matches == 0)
        rc = try_stripping_path_prefix(&s, ret, err);
    sl_buf_clear(&s.samples);
    return rc;
}

sl_rc sl_mhl_rebase_path(const struct sl_mhl_base_folder *base, struct sl_view path,
                         struct sl_buf *ret, struct sl_err *err)
{
    const struct sl_view folder = sl_buf_view(&base->folder);

    if (!base->is_path_prefix) {
        SL_TRY(sl_buf_put(ret, folder, err));
        return sl_mhl_path_append(ret, path, err);
    }
    SL_AUTO_CLEAR(buf) normalized = sl_buf_upto(path.len * SL_MHL_PATH_GROWTH_MAX);
    SL_TRY(sl_mhl_path_normalize(path, &normalized, err));
    if (sl_mhl_path_is_inside(sl_buf_view(&normalized), folder))
        path = (struct sl_view){ normalized.at + folder.len + 1, normalized.len - folder.len - 1 };
    return sl_buf_put(ret, path, err);
}
