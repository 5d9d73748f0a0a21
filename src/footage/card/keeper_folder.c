/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes a keeper's folder from other files and folders with such a name.
 */
#include "card/keeper_folder.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>

#define ID_DIGITS       32u
#define NAMES_PER_BATCH 16u

/* A sync client may have renamed "f" or "s", for example to "f (1)". */
static bool is_object_folder(const struct sl_os *os, int dir, const char *name)
{
    struct stat st;

    return (name[0] == 'f' || name[0] == 's') &&
           (name[1] == '\0' || name[1] == ' ' || name[1] == '(' ||
            strstr(name, "onflict") != NULL) &&
           (os->fstatat(os->self, dir, name, &st) != 0 || S_ISDIR(st.st_mode));
}

bool sl_card_is_keeper_name(const char *name)
{
    return strspn(name, "0123456789abcdef") == ID_DIGITS && name[ID_DIGITS] == '\0';
}

bool sl_card_is_keeper_folder(const struct sl_os *os, struct sl_card *card, const char *path)
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    struct sl_os_entry names[NAMES_PER_BATCH];
    ssize_t count = 0;

    if (!sl_card_is_keeper_name(name))
        return false;
    SL_AUTO_FD dir = { os, sl_card_open_path(card, sl_view_of(path), O_DIRECTORY) };
    if (dir.fd < 0)
        return errno != ENOTDIR && errno != ELOOP;
    while ((count = os->list(os->self, dir.fd, names, NAMES_PER_BATCH)) > 0)
        for (ssize_t i = 0; i < count; i++)
            if (is_object_folder(os, dir.fd, names[i].name))
                return true;
    return count < 0;
}
