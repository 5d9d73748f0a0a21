/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles standalone MHL files that are in a report folder next to the footage, and whose paths
 * begin with "../". They are read relative to the folder that contains both, if that folder is on
 * the card.
 */
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "mhl/internal.h"
#include "mhl/paths.h"

#define PIECE_BYTES (16u << 10)
#define SAMPLES_MAX 64u

struct level_counter {
    unsigned levels, samples;
};

/* Removes a leading "../" from a path, also if it is written with a backslash. Returns false if
 * there is none. */
static bool strip_leading_dot_dot(struct sl_view *path)
{
    if (path->len < 4 || memcmp(path->at, "..", 2) != 0 ||
        (path->at[2] != '/' && path->at[2] != '\\'))
        return false;
    *path = (struct sl_view){ path->at + 3, path->len - 3 };
    return true;
}

static struct sl_view parent_folder(struct sl_view folder)
{
    const size_t name = sl_mhl_path_basename(folder).len;

    return (struct sl_view){ folder.at, folder.len > name ? folder.len - name - 1 : 0 };
}

static sl_rc count_leading_dot_dots_in_record(void *ctx, const struct sl_mhl_record *r,
                                              struct sl_err *err)
{
    struct level_counter *c = ctx;
    struct sl_view path = r->path;
    unsigned levels = 0;

    while (strip_leading_dot_dot(&path))
        levels++;
    c->levels = levels > c->levels ? levels : c->levels;
    return levels > 0 && ++c->samples < SAMPLES_MAX
               ? SL_OK
               : sl_fail(
                     err, SL_E_CANCELLED,
                     _("stopped reading the checksum manifest (MHL): enough records were read"));
}

/* Finds how many "../" the manifest's first paths begin with. Parse errors are ignored here,
 * because history.c reports them later. */
static sl_rc max_leading_dot_dots_in_manifest(const struct sl_mhl_check_env *env,
                                              struct sl_view manifest, unsigned *ret,
                                              struct sl_err *err)
{
    SL_AUTO_FD file = { .os = env->os,
                        .fd = sl_card_open_path(env->card, manifest, O_NOFOLLOW | O_NONBLOCK) };
    struct level_counter c = { 0 };
    struct sl_mhl_manifest_callbacks callbacks = { .ctx = &c,
                                                   .on_record = count_leading_dot_dots_in_record };
    SL_AUTO_FREE(mhl_manifest) *m = NULL;
    uint8_t piece[PIECE_BYTES];
    struct sl_err parse_err = { 0 };
    ssize_t got = 1;

    SL_TRY(sl_mhl_manifest_parser_new(env->xml, &callbacks, &m, err));
    for (uint64_t at = 0; file.fd >= 0 && got > 0 && parse_err.rc == SL_OK; at += (uint64_t)got) {
        got = sl_os_pread_all(env->os, file.fd, piece, sizeof piece, (off_t)at);
        if (got > 0)
            (void)sl_mhl_manifest_parse(m, (struct sl_view){ piece, (size_t)got }, &parse_err);
    }
    SL_TRY(sl_xml_parser_status(env->xml, err));
    *ret = c.levels;
    return parse_err.rc == SL_E_SYSTEM ? sl_fail_from(err, parse_err.rc, &parse_err) : SL_OK;
}

sl_rc sl_mhl_raise_roots_for_dot_dot_paths(const struct sl_mhl_check_env *env,
                                           struct sl_mhl_locations *locations, struct sl_err *err)
{
    for (size_t i = 0; i < locations->count; i++) {
        struct sl_mhl_location *location = &locations->at[i];
        const struct sl_view manifest = sl_mhl_location_path(locations, location);
        struct sl_view root = parent_folder(manifest);
        unsigned levels = 0;
        if (!location->standalone || root.len == 0)
            continue;
        SL_TRY(max_leading_dot_dots_in_manifest(env, manifest, &levels, err));
        for (; levels > 0 && root.len > 0; levels--)
            root = parent_folder(root);
        locations->sorted &= location->root_bytes == root.len;
        location->root_bytes = (uint32_t)root.len;
    }
    return SL_OK;
}

sl_rc sl_mhl_resolve_dot_dot_path(struct sl_view manifest_dir, struct sl_view path,
                                  struct sl_buf *ret, struct sl_err *err)
{
    while (manifest_dir.len > 0 && strip_leading_dot_dot(&path))
        manifest_dir = parent_folder(manifest_dir);
    ret->len = 0;
    SL_TRY(sl_buf_put(ret, manifest_dir, err));
    return sl_mhl_path_append(ret, path, err);
}
