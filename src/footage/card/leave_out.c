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

/* As the walk has it: without "./", doubled and trailing slashes. False for what lies nowhere
 * beneath the card, and for the card itself. `to` has room for all of `path`. */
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
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for the card"));
    for (size_t i = 0; i < count; i++) {
        char *path = card->exclusions[i].path = malloc(strlen(paths[i]) + 1);
        card->exclusion_count = i + 1;
        if (path == NULL)
            return sl_fail(err, SL_E_SYSTEM, _("out of memory for the card"));
        if (normalize_path(paths[i], path) &&
            (card->os->fstatat(card->os->self, card->root.fd, path, &st) == 0 ||
             (errno != ENOENT && errno != ENOTDIR))) /* one that cannot be read is there */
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

/* What lies beneath one that is left out is never met, and left out with it. */
bool sl_card_is_excluded(struct sl_card *card, const char *path)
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

/* The path that is `path` but for the case of its letters (ASCII), or "". A walk of its own: only
 * who is told of an error waits for it. */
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

/* FAT and exFAT find a name in other letters too, and by its short form (MVI_00~1.MP4). */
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
