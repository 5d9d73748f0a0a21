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
#define DEEPEST       8u /* folders in each other, where there are more somebody else made them */

bool sl_card_is_scrap(const char *name, uint64_t size)
{
    return size < SL_CARD_ASTRAY_LEAST && sl_systems_file(name);
}

/* ---- what lies in such a folder ---- */

struct looking {
    struct sl_card *card;
    bool takes;
    char path[SL_PATH_MAX + 1u]; /* of the folder at hand */
};

static bool holds_more(struct looking *l, unsigned depth);

/* A file of a person's, or anything large enough to be a clip. */
static bool is_more(struct looking *l, int folder, const char *name, unsigned depth)
{
    const struct sl_os *os = l->card->os;
    size_t len = strlen(l->path), more = strlen(name);
    struct stat st;

    if (os->fstatat(os->self, folder, name, &st) != 0)
        return errno != EACCES && errno != EPERM;
    if (S_ISREG(st.st_mode))
        return (uint64_t)st.st_size >= SL_CARD_ASTRAY_LEAST ||
               (l->takes && !sl_card_is_scrap(name, (uint64_t)st.st_size));
    if (!S_ISDIR(st.st_mode) || depth == DEEPEST || len + 1 + more > SL_PATH_MAX)
        return true;
    l->path[len] = '/';
    memcpy(l->path + len + 1, name, more + 1);
    bool ret = holds_more(l, depth + 1);
    l->path[len] = '\0';
    return ret;
}

/* What may not be read is the system's: no person put it there. */
static bool holds_more(struct looking *l, unsigned depth)
{
    const struct sl_os *os = l->card->os;
    struct sl_view path = sl_view_of(l->path);
    SL_AUTO_FD fd = { .os = os, .fd = sl_card_reach(l->card, path, O_DIRECTORY) };
    struct sl_os_entry names[NAMES_AT_ONCE];
    ssize_t got = 0;

    if (fd.fd < 0)
        return errno != EACCES && errno != EPERM;
    while ((got = os->list(os->self, fd.fd, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (is_more(l, fd.fd, names[i].name, depth))
                return true;
    return got < 0;
}

enum sl_card_keeps sl_card_keeps(struct sl_card *card, const char *name)
{
    const struct sl_systems_folder *folder = sl_systems_folder(name);
    struct looking l = { .card = card };

    if (folder == NULL)
        return SL_CARD_KEEPS_NOTHING;
    l.takes = folder->takes;
    memcpy(l.path, name, strlen(name) + 1);
    return holds_more(&l, 1) ? SL_CARD_KEEPS_MORE : SL_CARD_KEEPS_ITS_OWN;
}
