/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Presents individual files from any location as a card, so that they need not be copied into one
 * folder first.
 */
#include <fcntl.h>
#include <string.h>

#include "card/internal.h"

void sl_card_set_file_list(struct sl_card *card, const struct sl_card_listed_file *files,
                           size_t count)
{
    card->listed_files = files;
    card->listed_count = count;
}

const struct sl_card_listed_file *sl_card_find_listed_file(const struct sl_card *card,
                                                           struct sl_view name)
{
    for (size_t i = 0; i < card->listed_count; i++)
        if (sl_view_is(name, card->listed_files[i].name))
            return &card->listed_files[i];
    return NULL;
}

int sl_card_stat(const struct sl_card *card, int dir, const char *name, struct stat *ret)
{
    const struct sl_card_listed_file *listed = sl_card_find_listed_file(card, sl_view_of(name));
    const struct sl_os *os = card->os;

    if (listed == NULL)
        return os->fstatat(os->self, dir, name, ret);
    SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, listed->path, O_PATH, 0, 0) };
    return file.fd < 0 ? -1 : os->fstat(os->self, file.fd, ret);
}
