/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the files and folders that macOS, Windows or Linux creates on every card: search
 * indexes, logs, an empty trash and folder view settings. They change whenever the card is mounted,
 * so they do not identify it, and ordinary users often have no permission to read them.
 */
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "base/system_files.h"
#include "card/internal.h"

#define NAMES_AT_ONCE 16u
#define DEPTH_MAX     8u /* More deeply nested folders are assumed to be a user's. */

bool sl_card_is_os_file(const char *name, uint64_t size)
{
    return size < SL_CARD_CLIP_BYTES_MIN && sl_system_files_match_name(name);
}

/* ---- inspecting an operating system's folder ---- */

struct folder_scan {
    struct sl_card *card;
    bool may_hold_user_files;
    char path[SL_PATH_MAX + 1u]; /* path of the current folder */
};

static bool folder_has_user_data(struct folder_scan *scan, unsigned depth);

/* Returns whether the entry is or contains a user's file, or any file large enough to be a clip. */
static bool entry_has_user_data(struct folder_scan *scan, int folder, const char *name,
                                unsigned depth)
{
    const struct sl_os *os = scan->card->os;
    size_t len = strlen(scan->path), name_len = strlen(name);
    struct stat st;

    if (os->fstatat(os->self, folder, name, &st) != 0)
        return errno != EACCES && errno != EPERM;
    if (S_ISREG(st.st_mode))
        return (uint64_t)st.st_size >= SL_CARD_CLIP_BYTES_MIN ||
               (scan->may_hold_user_files && !sl_card_is_os_file(name, (uint64_t)st.st_size));
    if (!S_ISDIR(st.st_mode) || depth == DEPTH_MAX || len + 1 + name_len > SL_PATH_MAX)
        return true;
    scan->path[len] = '/';
    memcpy(scan->path + len + 1, name, name_len + 1);
    bool ret = folder_has_user_data(scan, depth + 1);
    scan->path[len] = '\0';
    return ret;
}

/* A folder that we have no permission to read is assumed to belong to the operating system, not to
 * a user. */
static bool folder_has_user_data(struct folder_scan *scan, unsigned depth)
{
    const struct sl_os *os = scan->card->os;
    struct sl_view path = sl_view_of(scan->path);
    SL_AUTO_FD fd = { .os = os, .fd = sl_card_open_path(scan->card, path, O_DIRECTORY) };
    struct sl_os_entry names[NAMES_AT_ONCE];
    ssize_t got = 0;

    if (fd.fd < 0)
        return errno != EACCES && errno != EPERM;
    while ((got = os->list(os->self, fd.fd, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (entry_has_user_data(scan, fd.fd, names[i].name, depth))
                return true;
    return got < 0;
}

enum sl_card_folder_owner sl_card_classify_top_folder(struct sl_card *card, const char *name)
{
    const struct sl_system_folder *folder = sl_system_files_find_folder(name);
    struct folder_scan scan = { .card = card };

    if (folder == NULL)
        return SL_CARD_OWNER_USER;
    scan.may_hold_user_files = folder->may_hold_user_files;
    memcpy(scan.path, name, strlen(name) + 1);
    return folder_has_user_data(&scan, 1) ? SL_CARD_OWNER_MIXED : SL_CARD_OWNER_OS;
}
