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

void sl_card_filler_name(uint32_t number, char ret[SL_FILLER_NAME_BYTES])
{
    (void)snprintf(ret, SL_FILLER_NAME_BYTES, "FILL%04u.BIN", number % SL_FILLERS_MAX);
}

void sl_card_directory_slot_filler_name(uint32_t number, unsigned extra_slots,
                                        char ret[SL_FILLER_SLOT_NAME_BYTES])
{
    (void)snprintf(ret, SL_FILLER_SLOT_NAME_BYTES, "%0*u", (int)(8 + 15 * extra_slots), number);
}

/* Ignores case, because FAT may list the names in lower case. */
static bool is_filler_name(const char *name)
{
    return strlen(name) == SL_FILLER_NAME_BYTES - 1 && strncasecmp(name, "FILL", 4) == 0 &&
           strspn(name + 4, DIGITS) == 4 && strcasecmp(name + 8, ".BIN") == 0;
}

static bool is_slot_filler_name(const char *name)
{
    size_t len = strlen(name);

    return len < SL_FILLER_SLOT_NAME_BYTES && len % 15 == 8 && strspn(name, DIGITS) == len;
}

static bool has_clearing_marker(const struct sl_card *card)
{
    char name[SL_FILLER_NAME_BYTES];
    bool marked = false;
    struct stat st;

    for (uint32_t i = SL_FILLER_MARKER; i <= SL_FILLER_MARKER + 1 && !marked; i++) {
        sl_card_filler_name(i, name);
        marked = card->os->fstatat(card->os->self, card->root.fd, name, &st) == 0 &&
                 S_ISREG(st.st_mode) && st.st_size == 0;
    }
    return marked;
}

static bool begins_with_zeros(struct sl_card *card, const struct sl_card_item *item)
{
    SL_AUTO_FD fd = { card->os, sl_card_open_path(card, sl_card_item_path(item), O_NONBLOCK) };
    uint8_t first_bytes[SL_FILLER_ZEROS];
    size_t want =
        item->stamp.size < sizeof first_bytes ? (size_t)item->stamp.size : sizeof first_bytes;
    size_t zeros = 0;

    if (fd.fd < 0 || sl_os_pread_all(card->os, fd.fd, first_bytes, want, 0) != (ssize_t)want)
        return false;
    while (zeros < want && first_bytes[zeros] == 0)
        zeros++;
    sl_wipe(first_bytes, sizeof first_bytes);
    return zeros == want;
}

bool sl_card_is_zero_filler_file(struct sl_card *card, const struct sl_card_item *item)
{
    bool is_slot_filler = item->stamp.size == 0 && is_slot_filler_name(item->path);

    return item->type == SL_CARD_FILE && (is_slot_filler || is_filler_name(item->path)) &&
           has_clearing_marker(card) && begins_with_zeros(card, item);
}
