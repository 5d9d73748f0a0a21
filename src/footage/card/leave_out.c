/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles the paths that the user excludes with --leave-out, so that a bad sector does not prevent
 * saving the rest. Paths are normalised, because users type them as a shell completes them and the
 * walk compares bytes.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/internal.h"

/* Writes `path` in the form that the walk uses: without "./" and without doubled or trailing
 * slashes. Returns false for an absolute path, one with "..", or the card's root. `to` must be as
 * large as `path`. */
static bool normalize_path(const char *path, char *to)
{
    char *at = to;

    for (const char *part = path; *part != '\0';) {
        size_t len = strcspn(part, "/");
        if (len == 2 && memcmp(part, "..", 2) == 0)
            return false;
        if (len > 0 && !(len == 1 && part[0] == '.')) {
            if (at > to)
                *at++ = '/';
            memcpy(at, part, len);
            at += len;
        }
        part += len + (part[len] == '/');
    }
    *at = '\0';
    return path[0] != '/' && at > to;
}

sl_rc sl_card_exclude_paths(struct sl_card *card, const char *const *paths, size_t count,
                            struct sl_err *err)
{
    char shown[SL_CARD_SHOWN_BYTES];
    struct stat st;

    if (count == 0)
        return SL_OK;
    card->exclusions = calloc(count, sizeof *card->exclusions);
    if (card->exclusions == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for the card"));
    for (size_t i = 0; i < count; i++) {
        char *path = card->exclusions[i].path = malloc(strlen(paths[i]) + 1);
        card->exclusion_count = i + 1;
        if (path == NULL)
            return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                              _("out of memory for the card"));
        if (normalize_path(paths[i], path) &&
            (card->os->fstatat(card->os->self, card->root.fd, path, &st) == 0 ||
             (errno != ENOENT && errno != ENOTDIR))) /* A path that cannot be read still exists. */
            continue;
        return sl_fail(err, SL_E_MISSING,
                       _("cannot leave out '%s': it is not on the card\n"
                         "  give its path on the card, for example DCIM/100CANON/MVI_0001.MP4"),
                       sl_card_display_path(sl_view_of(paths[i]), shown));
    }
    return SL_OK;
}

void sl_card_free_exclusions(struct sl_card *card)
{
    for (size_t i = 0; i < card->exclusion_count; i++)
        free(card->exclusions[i].path);
    free(card->exclusions);
}

/* The walk never enters an excluded folder, so any exclusions inside it are also marked as
 * found. */
bool sl_card_apply_exclusions(struct sl_card *card, const char *path)
{
    size_t len = strlen(path);
    bool excluded = false;

    for (size_t i = 0; i < card->exclusion_count && !excluded; i++)
        excluded = strcmp(path, card->exclusions[i].path) == 0;
    for (size_t i = 0; i < card->exclusion_count && excluded; i++) {
        const char *other = card->exclusions[i].path;
        if (strncmp(path, other, len) == 0 && (other[len] == '\0' || other[len] == '/'))
            atomic_store(&card->exclusions[i].found, true);
    }
    return excluded;
}

/* Finds the item whose path equals `path` ignoring ASCII case, or sets ret->path to "". This costs
 * an extra walk, but runs only for an error message. */
static void find_path_ignoring_case(struct sl_card *card, const char *path,
                                    struct sl_card_item *ret)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    bool more = sl_card_walk_new(card, &walk, NULL) == SL_OK;

    if (more)
        sl_card_walk_skip_denied(walk);
    while (more && sl_card_walk_next(walk, ret, &more, NULL) == SL_OK && more)
        if (strcasecmp(ret->path, path) == 0)
            return;
    ret->path[0] = '\0';
}

/* An excluded path may exist and yet never appear in the walk: FAT and exFAT also accept a name in
 * different case, or in its short form (MVI_00~1.MP4). */
sl_rc sl_card_check_exclusions_found(struct sl_card *card, struct sl_err *err)
{
    char wrong[SL_CARD_SHOWN_BYTES], right[SL_CARD_SHOWN_BYTES];
    struct sl_card_item item;

    for (size_t i = 0; i < card->exclusion_count; i++) {
        const char *path = card->exclusions[i].path;
        if (atomic_load(&card->exclusions[i].found))
            continue;
        (void)sl_card_display_path(sl_view_of(path), wrong);
        find_path_ignoring_case(card, path, &item);
        if (item.path[0] == '\0')
            return sl_fail(
                err, SL_E_USAGE,
                _("cannot leave out '%s': the card lists nothing with exactly that name\n"
                  "  spell it as the card does, for example DCIM/100CANON/MVI_0001.MP4"),
                wrong);
        return sl_fail(err, SL_E_USAGE,
                       _("cannot leave out '%s': spell it as the card does\n"
                         "  --leave-out '%s'"),
                       wrong, sl_card_display_path(sl_view_of(item.path), right));
    }
    return SL_OK;
}
