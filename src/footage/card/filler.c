/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names and recognises the filler files that clearing writes to a card and leaves there if it is
 * interrupted: files of zeros, with names that no camera uses.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "card/internal.h"

#define DIGITS "0123456789"

void sl_filler_name(uint32_t number, char ret[SL_FILLER_NAME])
{
    (void)snprintf(ret, SL_FILLER_NAME, "FILL%04u.BIN", number % SL_FILLERS_MAX);
}

void sl_filler_place(uint32_t number, unsigned more, char ret[SL_FILLER_PLACE])
{
    (void)snprintf(ret, SL_FILLER_PLACE, "%0*u", (int)(8 + 15 * more), number);
}

/* FAT may show them in small letters. */
static bool is_name(const char *name)
{
    return strlen(name) == SL_FILLER_NAME - 1 && strncasecmp(name, "FILL", 4) == 0 &&
           strspn(name + 4, DIGITS) == 4 && strcasecmp(name + 8, ".BIN") == 0;
}

static bool is_place(const char *name)
{
    size_t len = strlen(name);

    return len < SL_FILLER_PLACE && len % 15 == 8 && strspn(name, DIGITS) == len;
}

static bool is_marked(const struct sl_card *card)
{
    char name[SL_FILLER_NAME];
    bool marked = false;
    struct stat st;

    for (uint32_t i = SL_FILLER_MARK; i <= SL_FILLER_MARK + 1 && !marked; i++) {
        sl_filler_name(i, name);
        marked = card->os->fstatat(card->os->self, card->root.fd, name, &st) == 0 &&
                 S_ISREG(st.st_mode) && st.st_size == 0;
    }
    return marked;
}

static bool begins_with_zeros(struct sl_card *card, const struct sl_card_item *item)
{
    SL_AUTO_FD fd = { card->os, sl_card_reach(card, sl_card_path(item), O_NONBLOCK) };
    uint8_t begin[SL_FILLER_ZEROS];
    size_t want = item->stamp.size < sizeof begin ? (size_t)item->stamp.size : sizeof begin;
    size_t zeros = 0;

    if (fd.fd < 0 || sl_os_pread_all(card->os, fd.fd, begin, want, 0) != (ssize_t)want)
        return false;
    while (zeros < want && begin[zeros] == 0)
        zeros++;
    sl_wipe(begin, sizeof begin);
    return zeros == want;
}

bool sl_card_is_filler(struct sl_card *card, const struct sl_card_item *item)
{
    bool place = item->stamp.size == 0 && is_place(item->path);

    return item->type == SL_CARD_FILE && (place || is_name(item->path)) && is_marked(card) &&
           begins_with_zeros(card, item);
}
