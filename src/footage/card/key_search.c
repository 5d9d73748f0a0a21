/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises keys by their first bytes, and searches a folder for one.
 */
#include "card/key_search.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/system_files.h"
#include "card/camera.h"
#include "card/clip_kind.h"
#include "card/internal.h"
#include "card/keeper_folder.h"

#define KEY_FILE_BYTES_MAX (2u << 20) /* twice the largest size of a key folder's own file */
#define PREFIX_BYTES       2048u
#define IDENTITY_CHARS     "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-"
#define DEPTH_MAX          64u

enum content { UNREADABLE, ORDINARY, OTHER_SECRET, KEY };

/* A key under a passphrase looks like any other small file under a passphrase. */
static const struct {
    const char *text;
    bool is_at_start;
    enum content content;
} SIGNS[] = {
    { "safelight-home ", true, KEY },
    { "age-encryption.org/v1\n-> scrypt ", true, KEY },
    { "YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IHNjcnlw", false, KEY }, /* the same in ASCII armor */
    { "AGE-SECRET-KEY-", false, OTHER_SECRET },
    { "age-encryption.org/", true, OTHER_SECRET },
    { "safelight-", true, OTHER_SECRET },
    { "-----BEGIN ", true, OTHER_SECRET },
};

static enum content classify_file(const struct sl_os *os, int fd)
{
    char prefix[PREFIX_BYTES + 1], *end = prefix;
    const ssize_t got = fd >= 0 ? sl_os_pread_all(os, fd, prefix, PREFIX_BYTES, 0) : -1;
    enum content content = got < 0 ? UNREADABLE : ORDINARY;

    for (ssize_t i = 0; i < got; i++) /* UTF-16 adds zeros and a byte order mark to ASCII. */
        if (prefix[i] != '\0' && (uint8_t)prefix[i] < 0xfe)
            *end++ = prefix[i];
    *end = '\0';
    for (const char *at = prefix; (at = strstr(at, "AGE-SECRET-KEY-")) != NULL; at++)
        if (strspn(at, IDENTITY_CHARS) >= 32) /* Manuals quote only the first characters. */
            content = KEY;
    for (size_t i = 0; content == ORDINARY && i < sizeof SIGNS / sizeof *SIGNS; i++) {
        const char *at = strstr(prefix, SIGNS[i].text);
        if (at == prefix || (at != NULL && !SIGNS[i].is_at_start))
            content = SIGNS[i].content;
    }
    sl_wipe(prefix, sizeof prefix);
    return content;
}

bool sl_key_search_may_be_key(struct sl_card *card, const struct sl_card_item *item)
{
    if (item->stamp.size > KEY_FILE_BYTES_MAX || sl_camera_is_known_name(item))
        return false;
    SL_AUTO_FD file = { card->os, sl_card_open_path(card, sl_card_item_path(item), O_NONBLOCK) };
    return classify_file(card->os, file.fd) != ORDINARY;
}

/* Most disks have a system folder, or another user's trash, that no ordinary user can read. Systems
 * and browsers refuse these with various errors. */
static sl_rc fail_unless_system_file(const struct sl_key_search *search, struct sl_err *err)
{
    const char *path = search->item.path;
    char shown[SL_CARD_SHOWN_BYTES];

    if (search->skips_unreadable || sl_system_files_find_folder(path) != NULL ||
        sl_system_files_match_path(path) ||
        (errno == EACCES && strncmp(path, ".Trash", strlen(".Trash")) == 0))
        return SL_OK;
    return sl_fail_errno(err, _("cannot read '%s', which may hold a key"),
                         sl_card_display_path(sl_view_of(path), shown));
}

static sl_rc search_file(struct sl_key_search *search, int dir, const char *name,
                         const struct stat *st, struct sl_err *err)
{
    const struct sl_os *os = search->os;
    const bool is_clip = sl_clip_kind_of(search->item.path) != SL_CLIP_KIND_NONE &&
                         !sl_card_is_os_file(name, (uint64_t)st->st_size);

    if (is_clip && search->clip[0] == '\0')
        (void)snprintf(search->clip, sizeof search->clip, "%s", search->item.path);
    if (search->camera_file[0] == '\0' && sl_camera_is_known_name(&search->item))
        (void)snprintf(search->camera_file, sizeof search->camera_file, "%s", search->item.path);
    if (!S_ISREG(st->st_mode) || st->st_size > KEY_FILE_BYTES_MAX)
        return SL_OK;
    SL_AUTO_FD file = { os, os->open(os->self, dir, name, O_RDONLY | O_NONBLOCK, 0, 0) };
    const enum content content = classify_file(os, file.fd);
    search->has_key = content == KEY;
    return content == UNREADABLE ? fail_unless_system_file(search, err) : SL_OK;
}

static sl_rc search_folder(struct sl_key_search *search, int parent, const char *name,
                           unsigned depth, struct sl_err *err)
{
    const struct sl_os *os = search->os;
    SL_AUTO_FD dir = { os, sl_card_open_subfolder(os, parent, name) };
    char *path = search->item.path;
    const size_t len = depth > 0 ? strlen(path) : 0;
    struct sl_os_entry entry;
    struct stat st;
    ssize_t got = -1;

    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, &entry, 1)) > 0) {
        SL_TRY(sl_reporter_check_cancelled(&search->reporter, err));
        (void)snprintf(path + len, sizeof search->item.path - len, "%s%s", len > 0 ? "/" : "",
                       entry.name);
        search->item.path_bytes = strlen(path);
        errno = E2BIG;
        if (depth == DEPTH_MAX || search->names_left == 0)
            return fail_unless_system_file(search, err);
        search->names_left--;
        if (entry.type != DT_DIR && os->fstatat(os->self, dir.fd, entry.name, &st) != 0)
            SL_TRY(fail_unless_system_file(search, err));
        else if (entry.type != DT_DIR && !S_ISDIR(st.st_mode))
            SL_TRY(search_file(search, dir.fd, entry.name, &st, err));
        else if (!sl_card_is_keeper_name(name) || strlen(entry.name) > 1) /* not its many objects */
            SL_TRY(search_folder(search, dir.fd, entry.name, depth + 1, err));
        if (search->has_key)
            return SL_OK;
    }
    (void)snprintf(path + len, sizeof search->item.path - len, "%s", len > 0 ? "" : ".");
    return got == 0 || errno == EXDEV ? SL_OK : fail_unless_system_file(search, err);
}

sl_rc sl_key_search_run(struct sl_key_search *search, int folder, struct sl_err *err)
{
    return search_folder(search, folder, ".", 0, err);
}
