/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes a removed card from one with a bad sector, and retries failed reads. Both give the
 * same errors, so a location that was readable before is read again, bypassing the cache.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "card/internal.h"

#define PATIENCE_NS UINT64_C(5000000000)
#define TRIES_MORE  3u
#define PAUSE_MS    20u /* the first; each is three times the one before */

bool sl_card_is_bad(int why)
{
    static const int all[] = { EIO,     ENODATA, ETIMEDOUT, EREMOTEIO, EILSEQ,
                               EUCLEAN, EBADMSG, ENOLINK,   ETIME };

    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        if (all[i] == why)
            return true;
    return false;
}

bool sl_card_is_bad_place(const struct sl_err *err)
{
    return err->rc == SL_E_SYSTEM && strcmp(err->kind, SL_CARD_BAD_PLACE) == 0;
}

void sl_card_note_good(struct sl_card *card, struct sl_view path, uint64_t at)
{
    char *good = card->good == NULL ? calloc(1, path.len + 1) : NULL;

    if (good == NULL)
        return;
    memcpy(good, path.at, path.len);
    card->good = good;
    card->good_at = (off_t)(at & ~(uint64_t)(SL_PAGE_BYTES - 1));
}

static bool can_read_again(struct sl_card *card)
{
    const struct sl_os *os = card->os;
    struct sl_view path = sl_view_of(card->good);
    SL_AUTO_FD fd = { os, sl_card_reach(card, path, O_DIRECT | O_NONBLOCK) };
    uint8_t *page = sl_pages_new(SL_PAGE_BYTES);
    struct iovec to = { page, SL_PAGE_BYTES };

    if (page == NULL)
        return true; /* that says nothing of the card */
    ssize_t got = fd.fd >= 0 ? os->preadv(os->self, fd.fd, &to, 1, card->good_at) : -1;
    if (got < 0 && errno == EINVAL) { /* not past the cache, which is emptied as far as we may */
        sl_fd_clear(&fd);
        fd.fd = sl_card_reach(card, path, O_NONBLOCK);
        if (fd.fd >= 0)
            (void)os->forget(os->self, fd.fd, card->good_at, SL_PAGE_BYTES);
        got = fd.fd >= 0 ? os->preadv(os->self, fd.fd, &to, 1, card->good_at) : -1;
    }
    sl_wipe(page, SL_PAGE_BYTES);
    free(page);
    return got > 0;
}

bool sl_card_is_gone(struct sl_card *card)
{
    char disk[SL_OS_DISK_TEXT] = "";

    if (card->os->disk(card->os->self, card->root.fd, disk) != 0 || strcmp(disk, card->disk) != 0)
        return true;
    return card->good != NULL && !can_read_again(card);
}

bool sl_card_passes(struct sl_card *card)
{
    int why = errno;
    bool passes = card->goes_past && sl_card_is_bad(why) && !sl_card_is_gone(card);

    errno = why;
    return passes;
}

struct sl_card_patience sl_card_patience(const struct sl_card *card)
{
    return (struct sl_card_patience){ .began_ns = card->os->monotonic_ns(card->os->self) };
}

bool sl_card_gives_again(struct sl_card *card, struct sl_card_patience *p)
{
    const struct sl_os *os = card->os;
    unsigned pause_ms = PAUSE_MS;
    int why = errno;
    bool again = card->goes_past && sl_card_is_bad(why) && p->tries < TRIES_MORE &&
                 os->monotonic_ns(os->self) - p->began_ns < PATIENCE_NS;

    for (unsigned i = 0; i < p->tries; i++)
        pause_ms *= 3;
    p->tries++;
    if (again)
        os->sleep_ms(os->self, pause_ms);
    errno = why;
    return again;
}
